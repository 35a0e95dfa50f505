/** What the blocks of a scene by owner are made with. */
import type { ByOwnerScene } from '../../../pictures/scene/cluster-scene.ts';
import type { Brush } from '../parts/look.ts';
import type { Form } from './form.ts';
import type { Outline } from './outline.ts';
import type { Status } from './statuses.ts';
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
  /** A block adds its wires while it is drawn. They are painted after all blocks, so that they join the frames. */
  readonly wires: Wire[];
  /** A block adds the statuses of its pods while it is drawn. They are written last, so that no word moves a thing. */
  readonly statuses: Status[];
}
