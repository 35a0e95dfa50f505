/** The one function from a cluster to its scene. */

import type { World } from '../../../sim/cluster/world.ts';
import type { Language } from '../../../sim/lib/language.ts';
import { isOfMachines } from '../subject/entries.ts';
import type { Focus } from '../subject/focus.ts';
import { type Subject, subjectOf } from '../subject/subject.ts';
import { lastTouchedIn } from './last-touched.ts';
import { machinesOf } from './machines/machines-of.ts';
import { withPrograms } from './machines/programs.ts';
import { mechanismSceneOf } from './mechanism-of.ts';
import { withMoments } from './moments/with-moments.ts';
import { pathOf } from './path/path-of.ts';
import { type ClusterSceneKind, emptyScene, type Scene } from './scene.ts';

/**
 * @param focus       undefined outside a lesson
 * @param isSwitched  the user has asked for the other one of the path and the machines
 * @param chosen      which of the two that was. The sandbox needs it, because its own scene changes with what is touched
 */
export function sceneOf(
  world: World,
  focus: Focus | undefined,
  language: Language,
  isSwitched = false,
  chosen?: ClusterSceneKind,
): Scene {
  if (focus?.isWithheld) return emptyScene(language);
  const subject = subjectOf(world, focus, language);
  const own = ownSceneOf(subject);
  const isOwn = !isSwitched || own.kind === chosen;
  const scene = isOwn ? own : own.kind === 'machines' ? pathOf(subject) : machinesOf(subject);
  return withMoments(withPrograms(scene, subject), subject);
}

function ownSceneOf(subject: Subject): Scene {
  const { entries, focus, language } = subject;
  if (focus && (entries.length === 0 || entries.includes('none'))) return emptyScene(language);
  const mechanism = mechanismSceneOf(subject);
  if (mechanism) return mechanism;
  // An incident has visitors on the laptop. It opens on the path, so that the choice of its scene tells nothing.
  if (isOfMachines(entries) && focus?.lesson.requests !== 'laptop') return machinesOf(subject);
  if (!focus && lastTouchedIn(subject.world) === 'machines') return machinesOf(subject);
  const path = pathOf(subject);
  return path.paths.length > 0 ? path : machinesOf(subject);
}
