/** A scene as a block of the page. */
import type { Caption, EmptyScene, MachinesScene, PathScene } from '../../pictures/scene/scene.ts';
import type { Drawing } from '../drawing/drawing.ts';
import type { Button } from '../frame/controls.ts';

export interface SceneBlock {
  readonly kind: 'scene';
  readonly scene: EmptyScene | MachinesScene | PathScene;
  /** Says that the scene is a trial's. */
  readonly heading?: { readonly state: 'failed' | 'passed' | 'running'; readonly text: string } | undefined;
  /** For screen readers. */
  readonly description: string;
  /** The panorama, which stands for the machines where it fits without being scaled down. */
  readonly drawing?: Drawing | undefined;
  /** Shows the other scene. */
  readonly link?: Button | undefined;
}

/** Stands below a close-up or a statechart. */
export interface CaptionBlock extends Caption {
  readonly kind: 'caption';
}
