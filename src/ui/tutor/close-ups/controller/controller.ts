/** The close-up of a workload's controller: the pods that are wanted against those that it has found, and what it did about the difference. */
import { type Tally, talliesOf } from '../../../../sim/cluster/observe/close-ups/tally.ts';
import { switchedOffControllers } from '../../../../sim/cluster/observe/components.ts';
import { type KernelState, wallMs } from '../../../../sim/cluster/world.ts';
import { parseTime } from '../../../../sim/lib/time/time.ts';
import type { Statement } from '../frame.ts';
import { actingCopy, byAge, eventsAbout, missingTile, standbyNotes, tileOf } from '../pieces.ts';
import type { CloseUpWords } from '../words.ts';
import type { ControllerCloseUp, PodSet } from './data.ts';

type Words = CloseUpWords['controller'];

const tilesShown = 48;

/**
 * @param subject  a manager's machine, or a workload's id; a manager shows a workload in trouble, else the workload that changed last.
 *                 A difference lasts only milliseconds, so with `restsOnCorrection` the sum stays at the last one that was corrected.
 */
export function controllerCloseUp(
  state: KernelState,
  subject: { readonly host?: string; readonly id?: string; readonly restsOnCorrection?: boolean },
  all: CloseUpWords,
): ControllerCloseUp {
  const words = all.controller;
  const acting = actingCopy(state, 'kube-controller-manager');
  const { stored, cached } = talliesOf(state, acting?.memory, subject.id);
  const tally = cached ?? stored;
  const notes = standbyNotes(state, subject.host, acting, all);
  const base = { of: 'controller', notes, actionsTitle: words.lastActions } as const;
  if (!tally || !stored)
    return { ...base, headline: { health: 'off', text: words.noWorkload }, links: [], sum: [], sets: [], actions: [] };

  const { kind, name, namespace, wanted, found } = tally;
  const off = acting && switchedOffControllers(acting).find((each) => tally.controllers.includes(each));
  const stopped = !acting ? words.down : acting.paused ? words.frozen : off && words.switchedOff(off);
  const isStale = cached !== undefined && (cached.wanted !== stored.wanted || cached.found !== stored.found);
  if (isStale) notes.push({ health: 'warning', text: words.stale(stored.wanted, stored.found) });
  if (!cached || !acting) notes.push({ health: 'off', text: words.fromEtcd });
  else if (notes.length === 0) notes.push({ health: 'off', text: words.fromCache(acting.host) });
  const events = eventsAbout(state, namespace, tally.uids);
  const corrected = subject.restsOnCorrection && !stopped ? lastCorrectionOf(tally, events) : 0;
  const counted = found - corrected;
  const point: Statement =
    corrected === 0 ? pointOf(tally, words) : { health: 'good', text: words.corrected(name, wanted, counted) };
  const nowMs = wallMs(state, acting?.host ?? 'cp-1');
  const troubled = tally.sets.flatMap(({ pods }) => pods).find((pod) => /working|broken/.test(tileOf(pod).health));
  return {
    ...base,
    headline: stopped ? { health: 'broken', text: `${words.wants(name, wanted, found)}: ${stopped}` } : point,
    links: [
      ...(subject.id === undefined ? [{ id: tally.id, label: `${kind} ${name}` }] : []),
      ...(troubled ? [{ id: tileOf(troubled).id, label: `Pod ${troubled.metadata.name}` }] : []),
    ],
    sum: [
      { count: wanted, health: 'unrevealed', text: words.wanted },
      { count: counted, health: 'unrevealed', text: words.found },
      differenceOf(wanted - counted, corrected !== 0, words),
    ],
    sets: setsOf(tally, all),
    actions: events
      // A failure that repeats differs only in the pod's name.
      .filter(({ type, reason }, at) => type !== 'Warning' || reason !== events[at - 1]?.reason)
      .slice(0, 6)
      .map(({ type, message = '', count = 1, lastTimestamp }) => ({
        health: type === 'Warning' ? 'broken' : 'good',
        text: `${message.replace('(combined from similar events): ', '')}${count > 1 ? ` (×${count})` : ''}`,
        when: words.ago(Math.max(0, Math.floor((nowMs - (parseTime(lastTimestamp) ?? nowMs)) / 1_000))),
      })),
  };
}

function differenceOf(difference: number, isCorrected: boolean, words: Words): ControllerCloseUp['sum'][number] {
  const count = Math.abs(difference);
  if (difference === 0) return { count, health: 'good', text: words.noDifference };
  if (isCorrected) return { count, health: 'good', text: difference > 0 ? words.created(count) : words.deleted(count) };
  return { count, health: 'warning', text: difference > 0 ? words.tooFew : words.tooMany };
}

/**
 * Reads from the newest events how the controller has reached the wanted number of pods.
 * @returns the number of created pods, or the negative number of deleted pods; 0 if that was the first creation, or cannot be told
 */
function lastCorrectionOf({ wanted, found, sets }: Tally, events: ReturnType<typeof eventsAbout>): number {
  const changes = events.filter(({ reason }) => reason === 'SuccessfulCreate' || reason === 'SuccessfulDelete');
  const [newest] = changes;
  if (!newest || found !== wanted || sets.length > 1) return 0;
  // The timestamps are whole seconds, and a pass may span two of them.
  const sinceMs = (parseTime(newest.lastTimestamp) ?? 0) - 1_000;
  const pass = changes.filter(({ lastTimestamp }) => (parseTime(lastTimestamp) ?? 0) >= sinceMs);
  if (pass.some(({ count = 1, message, reason }) => count > 1 || reason !== newest.reason || message?.startsWith('(')))
    return 0;
  return newest.reason === 'SuccessfulDelete' ? -pass.length : pass.length < found ? pass.length : 0;
}

function pointOf({ name, wanted, found, ready, sets, end }: Tally, words: Words): Statement {
  if (end) return { health: end === 'Failed' ? 'broken' : 'good', text: words.ended[end](name) };
  const old = sets.filter(({ isOld }) => isOld).reduce((sum, set) => sum + set.found, 0);
  if (old > 0) return { health: 'working', text: words.rollsOut(name, found - old, old) };
  const counts = words.wants(name, wanted, found);
  if (found !== wanted) return { health: 'warning', text: `${counts}: ${words.differs(wanted - found)}` };
  if (ready < found) return { health: 'working', text: `${counts}: ${words.unready(found - ready)}` };
  return { health: 'good', text: `${counts}: ${words.content}` };
}

function setsOf({ sets, wanted, found }: Tally, all: CloseUpWords): PodSet[] {
  const words = all.controller;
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
