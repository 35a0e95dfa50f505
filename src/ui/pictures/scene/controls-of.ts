/** The controls of a scene. A mechanism names its own, and in a cluster's scene each sits on its thing. */

import type { PictureControl } from '../controls/control.ts';
import type { Subject } from '../subject/subject.ts';
import { mechanismOf } from './mechanism-of.ts';
import { isMechanism, type Scene } from './scene.ts';

/** @param scene  the scene of the subject's world */
export function controlsOf(subject: Subject, scene: Scene): readonly PictureControl[] {
  if (!isMechanism(scene)) return [];
  return mechanismOf(subject.entries)?.controlsOf(subject, scene.kind === 'chart' ? scene.chart : scene.closeUp) ?? [];
}
