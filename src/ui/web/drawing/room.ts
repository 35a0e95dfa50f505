/** What a layout of the scene is given besides the scene. */
import type { TrafficView } from '../../cluster/time/traffic-view.ts';
import type { PictureControl } from '../../pictures/controls/control.ts';

/** In CSS pixels. */
export interface DrawingRoom {
  readonly width: number;
  /** Undefined if the page scrolls, or if the drawing is scaled to its place. */
  readonly height?: number | undefined;
  /** The drawing is for a talk. */
  readonly isLarge?: boolean | undefined;
  /** The sentence of a story's hop is said above the prompt, so the drawing only lights its thing. */
  readonly isStory?: boolean | undefined;
  readonly controls?: readonly PictureControl[] | undefined;
  /** Without it nothing travels. */
  readonly traffic?: TrafficView | undefined;
}
