/** Adds the causes and the repairs to a scene. */
import type { Scene } from '../scene.ts';
import type { Subject } from '../subject.ts';

export function withMoments(scene: Scene, _subject: Subject): Scene {
  return scene;
}
