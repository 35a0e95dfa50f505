/** The arrangement by node while it is being drawn: the sheet, and the ways along which messages and requests travel. */
import type { Detail, Thing } from '../../../pictures/facts/thing.ts';
import type { ByNodeScene } from '../../../pictures/scene/cluster-scene.ts';
import type { Point } from '../../canvas.ts';
import type { Brush } from '../parts/look.ts';
import type { Sheet } from '../parts/sheet.ts';
import type { Words } from './words.ts';

export interface NodeBrush extends Brush {
  readonly scene: ByNodeScene;
  readonly words: Words;
  /** The names of the pods begin with their workloads. */
  readonly hasGroups?: boolean;
}

/** The things and details whose words stand in the picture. */
export type Said = readonly (Detail | Thing)[];

export interface Sketch extends NodeBrush {
  readonly sheet: Sheet;
  /** To the API server, as corner points: from a copy of a component by its key, from a node by its name, and from `laptop`. */
  readonly ways: Map<string, readonly Point[]>;
  /** From the Service to each pod, by the pod's key. */
  readonly wires: Map<string, readonly Point[]>;
}
