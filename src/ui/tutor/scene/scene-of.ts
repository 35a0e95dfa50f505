/** The one function from a cluster to its scene. */
import type { World } from '../../../sim/cluster/world.ts';
import { chartMechanism } from '../charts/mechanism.ts';
import type { Language } from '../text/language.ts';
import { closeUpOf } from './close-up-of.ts';
import { entriesOf, isOfMachines } from './entries.ts';
import type { Focus } from './focus.ts';
import { machinesOf } from './machines/machines-of.ts';
import { withMoments } from './moments/with-moments.ts';
import { pathOf } from './path/path-of.ts';
import { withPrograms } from './programs.ts';
import { emptyScene, type Scene } from './scene.ts';
import type { Subject } from './subject.ts';

/**
 * @param focus       undefined outside a lesson
 * @param isSwitched  the user has asked for the other one of the path and the machines
 */
export function sceneOf(world: World, focus: Focus | undefined, language: Language, isSwitched = false): Scene {
  if (focus?.isWithheld) return emptyScene(language);
  const subject: Subject = { world, language, focus, entries: focus ? entriesOf(focus) : [] };
  const own = ownSceneOf(subject);
  const scene = !isSwitched ? own : own.kind === 'machines' ? pathOf(subject) : machinesOf(subject);
  return withMoments(withPrograms(scene, subject), subject);
}

function ownSceneOf(subject: Subject): Scene {
  const { entries, focus, language } = subject;
  if (focus && (entries.length === 0 || entries.includes('none'))) return emptyScene(language);
  const after = (start: string) => entries.find((entry) => entry.startsWith(start))?.slice(start.length);
  const [program, name] = [after('chart/'), after('close-up/')];
  const chart = program === undefined ? undefined : chartMechanism(program).pictureOf(subject);
  if (chart) return { kind: 'chart', language, chart, notes: [] };
  const closeUp = name === undefined ? undefined : closeUpOf(name, subject);
  if (closeUp) return { kind: 'closeUp', language, closeUp, notes: [] };
  // An incident has visitors on the laptop. It opens on the path, so that the choice of its scene tells nothing.
  if (isOfMachines(entries) && focus?.lesson.requests !== 'laptop') return machinesOf(subject);
  const path = pathOf(subject);
  return path.paths.length > 0 ? path : machinesOf(subject);
}
