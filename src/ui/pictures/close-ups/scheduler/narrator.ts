/** Tells what a command means for the scheduler: the whole way of the first pod, and the results of the next ones, in the order of the decisions. */
import { clusterStore, type EtcdStore } from '../../../../sim/cluster/observe/etcd.ts';
import type { KernelState } from '../../../../sim/cluster/world.ts';
import type { Pod } from '../../../../sim/k8s/api/types.ts';
import { SECOND } from '../../../../sim/lib/units.ts';
import type { Change } from '../../mechanism/change.ts';
import type { Narrator, TracedEvent } from '../../mechanism/mechanism.ts';
import { storedPods } from '../../subject/pods.ts';
import type { Subject } from '../../subject/subject.ts';
import type { SchedulerCloseUp } from './data.ts';
import { moveOf, sumMove, watchMove } from './moves.ts';
import { isStatic, isWaiting, namedPods, podInFocus, shortName } from './pods.ts';
import { pictureOf } from './scheduler.ts';
import { type Schedulers, type Situation, schedulersIn, situationOf, type Trouble } from './situation.ts';
import { decisionSteps, resultOf, type Stills } from './steps.ts';
import type { SchedulerWords } from './words.ts';

/** Finding the processes costs too much to do after every event. */
const searchEveryUs = 50_000;
const mostOthers = 3;
/** Further pods are only counted. */
const mostFollowed = 12;

type Uid = Pod['metadata']['uid'];

export class SchedulerNarrator implements Narrator<SchedulerCloseUp> {
  private readonly subject: Subject;
  private readonly change: Change;
  private readonly words: SchedulerWords;
  private readonly state: KernelState;
  /** Pods of which there is nothing more to tell. */
  private readonly placed = new Set<Uid>();
  /** The situation of each other pod when it was last told, or before the command. */
  private readonly known = new Map<Uid, Situation>();
  /** The pods that the command has moved. The first is told whole. */
  private readonly moved = new Set<Uid>();
  private schedulers: Schedulers;
  private store: EtcdStore | undefined;
  private trouble: Trouble | undefined;
  private searchedAtUs = 0;
  private progress = 0;
  /** The pods that were decided after the one that is being told. */
  private untold: readonly Pod[] = [];
  private othersTold = 0;
  private lastTold: Situation | undefined;
  /** Told at the end, if nothing else has happened. */
  private retryInVain: Stills | undefined;

  constructor(subject: Subject, change: Change, words: SchedulerWords) {
    this.subject = subject;
    this.change = change;
    this.words = words;
    this.state = subject.world.kernel.state;
    this.schedulers = schedulersIn(this.state);
    this.trouble = this.read(undefined).trouble;
    for (const pod of storedPods(this.state)) {
      if (isWaiting(pod)) this.known.set(pod.metadata.uid, this.read(pod));
      else this.placed.add(pod.metadata.uid);
    }
  }

  after(event: TracedEvent | undefined): Stills {
    const isDue = !event || this.state.now >= this.searchedAtUs + searchEveryUs;
    if (isDue) {
      this.schedulers = schedulersIn(this.state);
      this.store = clusterStore(this.state);
      this.searchedAtUs = this.state.now;
    }
    const progress = this.schedulers.reduce(
      (sum, { memory }) => sum + memory.counts.attempts,
      this.store?.revision ?? 0,
    );
    if (!isDue && progress === this.progress) return [];
    this.progress = progress;
    const open = storedPods(this.state).filter((pod) => !this.placed.has(pod.metadata.uid) && !isStatic(pod));
    return [...this.tellTrouble(), ...this.tellInOrder(open)];
  }

  /** A pod that waits may get its turn after a grace period, or when a Lease has run out. */
  patienceUs(): number {
    const pods = storedPods(this.state);
    const isLeaving = pods.some(({ metadata }) => metadata.deletionTimestamp);
    const mayStart = this.trouble !== undefined && this.change.direct !== undefined;
    if (mayStart || (isLeaving && pods.some(isWaiting))) return 35 * SECOND;
    return (this.moved.size > 0 ? 6 : 2) * SECOND;
  }

  end(): Stills {
    const moved = storedPods(this.state).filter(({ metadata }) => this.moved.has(metadata.uid));
    const live = this.live();
    const picture = pictureOf(this.state, live, this.words);
    if (live.phase === 'queued' && !this.known.has(live.pod?.metadata.uid))
      return [
        {
          picture: { ...picture, move: moveOf(picture, live.phase, this.words) },
          sentence: `${picture.headline.text}.`,
        },
      ];
    if (this.moved.size === 0 && !this.trouble) return this.retryInVain ?? [];
    const isTold = live.pod?.metadata.uid === this.lastTold?.pod?.metadata.uid && moved.length <= this.othersTold + 1;
    if (isTold || moved.length < 2) return [];
    const waiting = moved.filter(isWaiting).length;
    const bound = moved.length - waiting;
    const move = sumMove(bound, waiting, this.words);
    return [{ picture: { ...picture, move }, sentence: this.words.steps.sum(bound, waiting) }];
  }

  private read(pod: Pod | undefined): Situation {
    return situationOf(this.state, this.schedulers, pod);
  }

  private live(): Situation {
    return this.read(podInFocus(this.state, namedPods(this.subject)));
  }

  private tellTrouble(): Stills {
    const { trouble } = this.read(undefined);
    if (trouble === this.trouble) return [];
    this.trouble = trouble;
    // A scheduler decides in the very event in which it starts to lead, and that decision gets its own steps.
    const picture = pictureOf(this.state, trouble ? this.live() : beforeDecision(this.live()), this.words);
    const move = watchMove(trouble !== undefined);
    return [{ picture: { ...picture, move }, sentence: this.words.turns[trouble ?? 'works'] }];
  }

  /** A binding takes longer than the next decision, so the later pods wait until an earlier one has its result. */
  private tellInOrder(open: readonly Pod[]): Stills {
    const decisions = this.schedulers.flatMap(({ memory }) => memory.decisions).sort((a, b) => a.atUs - b.atUs);
    const ranks = new Map<Uid, number>(decisions.map(({ uid }, at) => [uid, at]));
    const rankOf = ({ metadata }: Pod) => ranks.get(metadata.uid) ?? -1;
    const decided = open.filter((pod) => rankOf(pod) >= 0).sort((a, b) => rankOf(a) - rankOf(b));
    this.untold = decided;
    const stills = open.flatMap((pod) => (rankOf(pod) < 0 ? this.tellPod(pod) : []));
    for (const [at, pod] of decided.entries()) {
      this.untold = decided.slice(at + 1);
      stills.push(...this.tellPod(pod));
      if (this.read(pod).phase === 'chosen') break;
    }
    return stills;
  }

  private resultPicture(now: Situation): SchedulerCloseUp {
    const picture = pictureOf(this.state, now, this.words, this.untold);
    return { ...picture, move: moveOf(picture, now.phase, this.words) };
  }

  private tellPod(pod: Pod): Stills {
    const { uid } = pod.metadata;
    const before = this.known.get(uid);
    const [lead = uid] = this.moved;
    if (uid !== lead && this.moved.size >= mostFollowed) {
      if (!before || pod.spec.nodeName) this.moved.add(uid);
      return [];
    }
    const now = this.read(pod);
    const isNewAttempt = now.decision !== undefined && now.decision !== before?.decision;
    if (now.phase === before?.phase) {
      if (isNewAttempt && now.phase === 'unschedulable') this.retryInVain ??= this.tellWhole(now, true, pod);
      return [];
    }
    if (now.phase === 'queued' || (before && now.phase === 'unattended')) return [];
    if (uid !== lead && now.phase === 'chosen') return [];
    this.moved.add(uid);
    if (pod.spec.nodeName) this.placed.add(uid);
    this.known.set(uid, now);
    const stills = uid === lead ? this.tellWhole(now, isNewAttempt, pod) : this.tellBriefly(now, shortName(pod));
    if (stills.length > 0) this.lastTold = now;
    return stills;
  }

  private tellWhole(now: Situation, isNewAttempt: boolean, pod: Pod): Stills {
    const sentence = resultOf(now, shortName(pod), this.words);
    const steps = isNewAttempt
      ? decisionSteps(pictureOf(this.state, now, this.words, [pod, ...this.untold]), now, this.words)
      : [];
    return sentence === undefined ? steps : [...steps, { picture: this.resultPicture(now), sentence }];
  }

  private tellBriefly(now: Situation, name: string): Stills {
    if (this.othersTold >= mostOthers || (now.phase !== 'bound' && now.phase === this.lastTold?.phase)) return [];
    this.othersTold++;
    const picture = this.resultPicture(now);
    const sentence =
      now.phase === 'bound'
        ? this.words.steps.next(name, now.node, picture.choice?.because ?? '')
        : `${picture.headline.text}.`;
    return [{ picture, sentence }];
  }
}

function beforeDecision(situation: Situation): Situation {
  const isOpen = situation.decision && situation.phase !== 'bound';
  return isOpen ? { ...situation, phase: 'queued', decision: undefined, node: '' } : situation;
}
