/**
 * The one place that hides the cause which the learner has to find. Both arrangements run inside it.
 * It hands them a reduced view to choose by, and then keeps of their scene only what it lists, so a new detail or link is secret without further code.
 */

import { shortName } from '../../../../lessons/run/moments/target.ts';
import { type Detail, type DetailKind, type Link, type Thing, unrevealed } from '../../facts/thing.ts';
import type { View } from '../../facts/view.ts';
import { effectsOf, hasEntry } from '../../subject/entries.ts';
import type { Subject } from '../../subject/subject.ts';
import { type ClusterScene, thingsOf } from '../cluster-scene.ts';
import { mapThings } from '../map-things.ts';
import { knownLinksOf, tiersIn } from './known-links.ts';
import { knownDetailsOf, printedStateOf, restartsOf } from './known-things.ts';
import { viewOf } from './known-view.ts';

export function withoutSecrets<Scene extends ClusterScene>(subject: Subject, arrange: (view: View) => Scene): Scene {
  const view = viewOf(subject);
  const scene = arrange(view);
  if (subject.focus?.isSecret) return withSymptomAlone(scene, view);
  return isCauseSought(subject) ? withoutClues(scene, subject) : scene;
}

/** Until the learner has named a suspect, the scene has only what `kubectl get` prints. */
function withSymptomAlone<Scene extends ClusterScene>(scene: Scene, subject: Subject): Scene {
  const links = knownLinksOf(scene, thingsOf(scene), subject);
  // If the symptom is that the API fails, the one machine that is not Ready would give the cause away.
  const planes = scene.kind === 'byNode' && !hasEntry(subject.entries, 'node', 'nodes') ? scene.plane.machines : [];
  // Their revisions would tell their owners.
  const lone: readonly Thing[] = tiersIn(scene).flatMap(({ pods }) => pods.listed);
  return mapThings({ ...scene, links }, (thing) => {
    // The wire of a route's rule is broken only once the learner has read both of its ends.
    const deadEnds = links.flatMap(({ from, health, to }) =>
      thing.shape === 'route' && from === thing.key && health === 'broken' ? shortName(to) : [],
    );
    const isKept = ({ isSymptom, kind, value }: Detail) =>
      kind === 'node' || isSymptom === true || thing.shape === 'user' || (kind === 'rule' && deadEnds.includes(value));
    const details = [...restartsOf(subject, thing), ...knownDetailsOf(subject, thing, scene.askedDetails, isKept)];
    const state = planes.includes(thing) ? unrevealed : printedStateOf(subject, thing);
    return { ...state, ...(lone.includes(thing) && { revision: undefined }), details };
  });
}

/** A repair that asks for no suspect has no secret, but finding the cause is still its task. */
function isCauseSought({ focus, world }: Subject): boolean {
  const isOpen = focus?.moments?.some(({ repair }) => repair === undefined || repair.atUs > world.now) === true;
  return isOpen && !focus?.showsCauses && /^(fix|incident|symptom)$/.test(focus?.lesson.mode ?? '');
}

/** The scene shows what is wrong, and not the value that is. */
function withoutClues<Scene extends ClusterScene>(scene: Scene, subject: Subject): Scene {
  const told = effectsOf(subject.entries).flatMap((effect) => ('told' in effect ? effect.told : []));
  const kept: DetailKind[] = ['node', 'remark', ...told];
  const asked = scene.askedDetails.filter((kind) => !kept.includes(kind));
  // The place where a request ends would tell the cause too.
  const links = scene.links.map(
    (link): Link => (link.kind === 'traffic' && link.health === 'broken' ? { ...link, ...unrevealed } : link),
  );
  // The remarks of a release are its values.
  const isKept = ({ shape }: Thing, { kind }: Detail) =>
    shape === 'user' || (shape !== 'release' && kept.includes(kind));
  return mapThings({ ...scene, links }, (thing) => ({
    details: knownDetailsOf(subject, thing, asked, (detail) => isKept(thing, detail)),
  }));
}
