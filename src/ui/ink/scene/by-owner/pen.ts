/** What the blocks of a scene by owner are made with. */
import type { ByOwnerScene } from '../../../pictures/scene/cluster-scene.ts';
import type { Block } from '../parts/block.ts';
import type { Brush } from '../parts/look.ts';
import type { Form } from './form.ts';
import type { Outline } from './outline.ts';
import type { Wire } from './wires.ts';

export interface Pen extends Brush {
  readonly scene: ByOwnerScene;
  readonly outline: Outline;
  readonly form: Form;
  /** Of the room. */
  readonly width: number;
  readonly isLarge: boolean;
  /** Of a pod in large print. */
  readonly tileHeight: number;
  /** A block adds its wires while it is drawn. They are painted last, so that they join the frames. */
  readonly wires: Wire[];
  /** The blocks that were made at this level. Many forms share them. */
  readonly made: Map<object, Map<string, Block>>;
}

/** @param choices  all that the block reads of the form */
export function once(pen: Pen, subject: object, choices: readonly (boolean | string)[], make: () => Block): Block {
  const known = pen.made.get(subject) ?? new Map<string, Block>();
  const name = choices.join();
  const block = known.get(name) ?? make();
  pen.made.set(subject, known.set(name, block));
  return block;
}
