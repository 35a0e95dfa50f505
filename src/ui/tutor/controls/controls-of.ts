/** The controls that belong to the scene of a cluster. */
import { mechanismOf } from '../scene/mechanism-of.ts';
import type { Subject } from '../scene/subject.ts';
import type { PictureControl } from './control.ts';

/** @param subject  its world is the present one, also while a replay shows the past */
export function controlsOf(subject: Subject): readonly PictureControl[] {
  return mechanismOf(subject.entries)?.controlsOf?.(subject) ?? [];
}
