/** The blocks that show a scene or a close-up. */
import type { TrafficView } from '../../cluster/time/traffic-view.ts';
import type { CloseUp } from '../../pictures/close-ups/close-up.ts';
import type { PictureControl } from '../../pictures/controls/control.ts';
import type { ClusterScene } from '../../pictures/scene/cluster-scene.ts';
import type { Caption, EmptyScene } from '../../pictures/scene/scene.ts';
import type { Button } from './controls.ts';

export interface SceneBlock {
  readonly kind: 'scene';
  /** The page lays it out, because only the page knows the room that it gets. */
  readonly scene: ClusterScene | EmptyScene;
  readonly room: {
    readonly controls?: readonly PictureControl[];
    readonly isLarge?: boolean;
    readonly isStory?: boolean;
    readonly traffic?: TrafficView | undefined;
  };
  /** Says that the scene is a trial's. */
  readonly heading?: { readonly state: 'failed' | 'passed' | 'running'; readonly text: string } | undefined;
  /** For screen readers. */
  readonly description: string;
  /** Shows the other arrangement. */
  readonly link?: Button | undefined;
}

/** Stands below a close-up or a statechart. That of a story stands above the prompt. */
export interface CaptionBlock extends Caption {
  readonly kind: 'caption';
  /** The hop's sentence is the remark above it. */
  readonly isStory?: boolean;
}

export interface CloseUpBlock {
  readonly kind: 'closeUp';
  readonly closeUp: CloseUp;
  /** The close-up is shown with the scene, and has only its headline and the main part of its drawing. */
  readonly isCompact?: boolean;
  readonly heading?: SceneBlock['heading'];
  readonly controls?: readonly PictureControl[];
  /** Set in a replay or a motion: the number of the step, and how long its thing travels. */
  readonly travel?: { readonly index: number; readonly ms: number } | undefined;
}
