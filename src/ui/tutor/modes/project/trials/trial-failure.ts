/** Turns the picture of a failed trial to the failure: chooses its moment and its subject, and marks the place. */

import type { FailurePoint } from '../../../../../lessons/format/lesson/project.ts';
import { objectNamed } from '../../../../../sim/cluster/observe/objects.ts';
import { sentPacketsOf } from '../../../../../sim/cluster/observe/packets/connections.ts';
import { serviceCalledBy, serviceIndexOf } from '../../../../../sim/cluster/observe/packets/services.ts';
import type { World } from '../../../../../sim/cluster/world.ts';
import type { KubeObject } from '../../../../../sim/k8s/api/types.ts';
import type { Language } from '../../../../../sim/lib/language.ts';
import { isFailure } from '../../../../pictures/close-ups/packet/branches.ts';
import { isFault } from '../../../../pictures/facts/thing.ts';
import type { Note } from '../../../../pictures/scene/cluster-scene.ts';
import { placeFor } from '../../../../pictures/scene/moments/places.ts';
import { type CloseUpScene, isOfCluster, type Scene } from '../../../../pictures/scene/scene.ts';
import { sceneOf } from '../../../../pictures/scene/scene-of.ts';
import { entriesOf, namesOfEntries } from '../../../../pictures/subject/entries.ts';
import type { Focus } from '../../../../pictures/subject/focus.ts';
import { targetOf } from '../../../../pictures/subject/objects.ts';
import { subjectOf } from '../../../../pictures/subject/subject.ts';
import { projectWords } from '../words.ts';
import { withoutAnsweredRequests } from './trial-visitors.ts';

/** Of the objects with one name, the first kind is meant. */
const kinds = ['pod', 'deployment', 'replicaset', 'service', 'node'];
const mostServices = 4;
/** By then the request's first packet has met the rules. */
const routedUs = 1_000;

/** The cause of a lost request is often gone by the end of the trial. @returns the cluster at the first loss, if the trial failed by one */
export function worldOfFailure(world: World, { firstLoss }: FailurePoint, focus: Focus | undefined): World {
  if (!firstLoss) return world;
  return world.fork(showsRules(focus) ? firstLoss.sentUs + routedUs : firstLoss.endUs);
}

/** @param world  from `worldOfFailure` */
export function sceneOfFailure(
  world: World,
  failure: FailurePoint,
  focus: Focus | undefined,
  language: Language,
  isSwitched = false,
): Scene {
  const object = objectOf(world, failure);
  const scenes = subjectsOf(world, failure, focus, object).map((entry) => {
    const about = focus && { ...focus, lesson: { ...focus.lesson, picture: [...focus.lesson.picture, entry] } };
    return sceneOf(subjectOf(world, about, language), isSwitched);
  });
  const scene = scenes.find(showsTrouble) ?? scenes[0] ?? sceneOf(subjectOf(world, focus, language), isSwitched);
  const words = projectWords[language].drawnTrial;
  const text = failure.firstLoss
    ? words.firstLoss
    : object && !showsRules(focus)
      ? words.failsAt(`${object.kind} ${object.metadata.name}`)
      : words.failsWhen(failure.doing?.[language]);
  const mark: Note = { moment: 'cause', health: 'broken', at: undefined, text };
  // In one row, the notes go before the headline, and a mere fact must not push it out.
  if (scene.kind === 'closeUp')
    return {
      ...withFailingHeadline(scene, text),
      notes: [...(failure.firstLoss ? [mark] : []), ...scene.notes.filter(isFault)],
    };
  const notes = [{ ...mark, at: object && placeFor(scene, targetOf(object), world)?.key }, ...scene.notes];
  return { ...(isOfCluster(scene) ? withoutAnsweredRequests(scene) : scene), notes };
}

function showsRules(focus: Focus | undefined): boolean {
  return closeUpsOf(focus).includes('packet');
}

function closeUpsOf(focus: Focus | undefined): string[] {
  return namesOfEntries(focus ? entriesOf(focus) : [], 'closeUp');
}

function objectOf({ kernel }: World, { names, subject }: FailurePoint): KubeObject | undefined {
  const targets = [...(subject ? [subject] : []), ...names.flatMap((name) => kinds.map((kind) => `${kind}/${name}`))];
  return targets.map((target) => objectNamed(kernel.state, target)).find(Boolean);
}

/** @returns entries of `picture`, one of which may show the failure; the most likely first */
function subjectsOf(world: World, failure: FailurePoint, focus: Focus | undefined, object: KubeObject | undefined) {
  if (showsRules(focus)) return calledServices(world, failure.firstLoss?.sentUs ?? failure.sinceUs);
  // The machines would leave out the other pods, which may be the reason why this one does not belong there.
  const isOneOfMany = object?.kind === 'Pod' && !closeUpsOf(focus).includes('kubelet');
  return object && object.kind !== 'Node' && !isOneOfMany ? [targetOf(object)] : [];
}

/** The latest first. The name server's Service counts only for a lookup that has failed. */
function calledServices({ kernel: { state } }: World, sinceUs: number): string[] {
  const index = serviceIndexOf(state);
  const services = sentPacketsOf(state)
    .filter((sent) => sent.isOfCommand && sent.atUs >= sinceUs && (!sent.isLookup || isFailure(sent)))
    .flatMap(({ attempt }) => serviceCalledBy(state, index, attempt).service ?? []);
  return [...new Set(services.reverse())].slice(0, mostServices).map((service) => `service/${service}`);
}

function showsTrouble(scene: Scene): boolean {
  return scene.kind === 'closeUp' && scene.closeUp.headline.health !== 'good';
}

/** A headline that finds nothing wrong would contradict the verdict. */
function withFailingHeadline(scene: CloseUpScene, otherwise: string): CloseUpScene {
  const text = showsTrouble(scene) ? scene.closeUp.headline.text : otherwise;
  return { ...scene, closeUp: { ...scene.closeUp, headline: { health: 'broken', text } } };
}
