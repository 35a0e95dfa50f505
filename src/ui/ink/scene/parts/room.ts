/** What a painter of the scene is given besides the scene. */
import type { TrafficView } from '../../../cluster/time/traffic-view.ts';
import type { PictureControl } from '../../../pictures/controls/control.ts';
import type { PaneSize } from '../../pane.ts';
import type { Theme } from '../../theme.ts';

export interface SceneRoom extends PaneSize {
  readonly theme: Theme;
  /** Large print, for a projector. */
  readonly isLarge?: boolean | undefined;
  readonly controls?: readonly PictureControl[] | undefined;
  /** The index of the most generous form that the painter may still use. It only raises it, so the picture does not change back within a step. */
  readonly held?: { form: number } | undefined;
  /** Without it nothing travels. */
  readonly traffic?: TrafficView | undefined;
}

/** The least room in which a close-up or a statechart is drawn whole. */
export const sceneSize = { width: 66, height: 6 };
