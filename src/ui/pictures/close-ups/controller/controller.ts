/** The close-up of a workload's controller: the pods that are wanted against those that it has found, and what it did about the difference. */

import type { Tally } from '../../../../sim/cluster/observe/close-ups/tally.ts';
import { type KernelState, wallMs } from '../../../../sim/cluster/world.ts';
import type { Language } from '../../../../sim/lib/language.ts';
import { memoizeLast } from '../../../../sim/lib/memoize-last.ts';
import { parseTime } from '../../../../sim/lib/time/time.ts';
import { byAge } from '../../subject/pods.ts';
import type { Statement } from '../frame.ts';
import { eventsAbout, missingTile, podLink, standbyNotes, tileOf } from '../pieces.ts';
import type { ControllerCloseUp, Part, PodSet } from './data.ts';
import { loopOf } from './loop.ts';
import { isSettled, spokenOf } from './sentences.ts';
import { atPresent, type Situation, situationOf } from './situation.ts';
import { sumOf, sumOfTally } from './sum.ts';
import type { ControllerWords } from './words.ts';
import { controllerWords } from './words.ts';

const tilesShown = 48;
const lastSets = memoizeLast<PodSet[]>();

/**
 * For the X-ray, whose headline is about the present.
 * @param subject  a manager's machine, or a workload's id; a manager shows a workload in trouble, else the workload that changed last
 */
export function controllerCloseUp(
  state: KernelState,
  subject: { readonly host?: string; readonly id?: string },
  language: Language,
): ControllerCloseUp {
  const situation = situationOf(state, subject.id);
  const { manager, stored, cached = stored } = situation;
  const closeUp = closeUpOf(atPresent(situation), controllerWords[language]);
  const troubled = cached?.sets.flatMap(({ pods }) => pods).find((pod) => /working|broken/.test(tileOf(pod).health));
  return {
    ...closeUp,
    notes: [...standbyNotes(state, subject.host, manager, language), ...closeUp.notes],
    links: [
      ...(stored && subject.id === undefined ? [{ id: stored.id, label: `${stored.kind} ${stored.name}` }] : []),
      ...(troubled ? [podLink(troubled)] : []),
    ],
  };
}

/** For a lesson: the present, or with `lit` a step of a round. */
export function workloadCloseUp(situation: Situation, words: ControllerWords, lit?: Part): ControllerCloseUp {
  const { round } = situation;
  if (!round || !lit) return closeUpOf(atPresent(situation), words, lit);
  const closeUp = closeUpOf({ ...situation, isPast: true }, words, lit);
  if (round.finding.of !== 'pods') return closeUp;
  return { ...closeUp, sum: sumOf(round.finding.wanted, round.finding.found, false, words) };
}

/** For a slide, which has no replay. A difference lasts only milliseconds, so the picture stays at the last one that was corrected. */
export function correctionCloseUp(situation: Situation, words: ControllerWords): ControllerCloseUp | undefined {
  const { round, stored, name } = situation;
  if (!stored || round?.finding.of !== 'pods' || !round.isOver) return undefined;
  const { wanted, found } = round.finding;
  const gained = round.action.verb === 'create' ? round.written : round.action.verb === 'delete' ? -round.written : 0;
  // A first creation and a scale-down set a scene up or tidy it, so the picture does not stay at them.
  const isSetUp = round.trigger?.type === (gained > 0 ? 'added' : 'scaled');
  const isCorrection = gained !== 0 && found + gained === wanted && !isSetUp;
  if (!isCorrection || wanted !== stored.wanted || !isSettled(stored) || stored.end) return undefined;
  const headline: Statement = { health: 'good', text: words.corrected(name, wanted, found) };
  return { ...closeUpOf({ ...situation, isPast: true }, words), headline, sum: sumOf(wanted, found, true, words) };
}

function closeUpOf(situation: Situation, words: ControllerWords, lit?: Part): ControllerCloseUp {
  const tally = situation.cached ?? situation.stored;
  return {
    of: 'controller',
    headline: headlineOf(situation, words),
    spoken: spokenOf(situation, words),
    notes: notesOf(situation, words),
    links: [],
    loop: loopOf(situation, words.loop, lit),
    sum: tally ? sumOfTally(tally, words) : [],
    sets: tally ? lastSets([tally, words], () => setsOf(tally, words)) : [],
    actionsTitle: words.lastActions,
    actions: tally ? actionsOf(situation, tally, words) : [],
  };
}

function headlineOf(situation: Situation, words: ControllerWords): Statement {
  const { stored, kind, name } = situation;
  if (!stored) return { health: 'off', text: name === '' ? words.noWorkload : words.absent(kind, name) };
  const obstacle = obstacleOf(situation, words);
  return obstacle
    ? { ...obstacle, text: `${words.wants(name, stored.wanted, stored.found)}: ${obstacle.text}` }
    : pointOf(stored, words);
}

/** What keeps the controller from correcting a difference. */
function obstacleOf({ halt, controller, round }: Situation, words: ControllerWords): Statement | undefined {
  if (halt === 'switchedOff') return { health: 'broken', text: words.switchedOff(controller) };
  if (halt)
    return { health: halt === 'standby' || halt === 'starting' ? 'working' : 'broken', text: words.halts[halt] };
  return round?.failure && { health: 'broken', text: words.writeFails };
}

function notesOf({ stored, cached, manager, isStale }: Situation, words: ControllerWords): Statement[] {
  if (!stored) return [];
  if (!cached || !manager) return [{ health: 'off', text: words.fromEtcd }];
  return [
    isStale
      ? { health: 'warning', text: words.stale(stored.wanted, stored.found) }
      : { health: 'off', text: words.fromCache(manager.host) },
  ];
}

function actionsOf(
  { state, manager }: Situation,
  { namespace, uids }: Tally,
  words: ControllerWords,
): ControllerCloseUp['actions'] {
  const events = eventsAbout(state, namespace, uids);
  const nowMs = wallMs(state, manager?.host ?? 'cp-1');
  // A failure that repeats differs only in the pod's name.
  const distinct = events.filter(({ type, reason }, at) => type !== 'Warning' || reason !== events[at - 1]?.reason);
  return distinct.slice(0, 6).map(({ type, message = '', count = 1, lastTimestamp }) => ({
    health: type === 'Warning' ? 'broken' : 'good',
    text: `${message.replace('(combined from similar events): ', '')}${count > 1 ? ` (×${count})` : ''}`,
    when: words.ago(Math.max(0, Math.floor((nowMs - (parseTime(lastTimestamp) ?? nowMs)) / 1_000))),
  }));
}

function pointOf({ name, wanted, found, ready, sets, end }: Tally, words: ControllerWords): Statement {
  if (end) return { health: end === 'Failed' ? 'broken' : 'good', text: words.ended[end](name) };
  const old = sets.filter(({ isOld }) => isOld).reduce((sum, set) => sum + set.found, 0);
  if (old > 0) return { health: 'working', text: words.rollsOut(name, found - old, old) };
  const counts = words.wants(name, wanted, found);
  if (found !== wanted) return { health: 'warning', text: `${counts}: ${words.differs(wanted - found)}` };
  if (ready < found) return { health: 'working', text: `${counts}: ${words.unready(found - ready)}` };
  return { health: 'good', text: `${counts}: ${words.content}` };
}

function setsOf({ sets, wanted, found }: Tally, words: ControllerWords): PodSet[] {
  const lacking = (set: Tally['sets'][number]) => Math.max(0, set.wanted - set.found);
  // Pods that the workload wants and no ReplicaSet has been told of yet.
  const unassigned = Math.max(0, wanted - found - sets.reduce((sum, set) => sum + lacking(set), 0));
  return sets.map((set, at) => {
    const missing = lacking(set) + (at === 0 ? unassigned : 0);
    const outlines = Math.min(missing, Math.max(tilesShown / 4, tilesShown - set.pods.length));
    const pods = set.pods
      .toSorted(byAge)
      .slice(outlines - tilesShown || set.pods.length)
      .map(tileOf);
    const age = sets.length > 1 ? [set.isOld ? words.old : words.new] : [];
    return {
      name: `${set.kind} ${set.name || words.notCreated}`,
      about: [...age, set.images.map((image) => image.split('/').at(-1)).join(', ')].join(' · '),
      count: words.count(set.wanted, set.found),
      isOld: set.isOld,
      pods: {
        items: [...pods, ...Array.from({ length: outlines }, () => missingTile(words.missing, 'warning'))],
        more: set.pods.length + missing - pods.length - outlines,
      },
    };
  });
}
