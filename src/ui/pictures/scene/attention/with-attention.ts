/** Adds to a scene where to look. */

import type { Subject } from '../../subject/subject.ts';
import type { ClusterScene } from '../cluster-scene.ts';

/** It keeps `attention.solid`, which the stage sets. */
export function withAttention<Scene extends ClusterScene>(scene: Scene, _subject: Subject): Scene {
  return scene;
}
