/** The panorama while it is being drawn: the canvas, and the ways along which messages and requests travel. */
import type { Words } from '../../pictures/panorama/words.ts';
import type { Canvas, Point } from '../canvas.ts';

export interface Sketch {
  readonly canvas: Canvas;
  readonly words: Words;
  /** From a part, a node (`node/node-2`) or `laptop` to the API server, as corner points. */
  readonly ways: Map<string, readonly Point[]>;
  /** From the Service to each pod, by the pod's key. */
  readonly wires: Map<string, readonly Point[]>;
}
