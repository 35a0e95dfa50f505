/**
 * A step that shows something speaks only of the cluster for which it was verified. While the learner experiments or reads an earlier step, the
 * lesson's own cluster is parked and stands still. The run reads only that cluster, so nothing that happens meanwhile gets a tick or a verdict.
 */

import type { World } from '../../../sim/cluster/world.ts';
import type { Lesson } from '../../format/lesson/lesson.ts';
import { LONGEST_WAIT_US, writesIn } from '../commands/writes.ts';
import type { ClusterMoment } from '../rewinds.ts';
import { copyAt, lastChangeUs, watchRewinds } from '../rewinds.ts';
import type { KeptTimeline, RunState } from '../run-state.ts';
import type { Watchers } from '../watchers.ts';
import { type Branch, type KeptExperiment, momentOf, type Stage, sharedInputs } from './branch.ts';
import { taskAt } from './task-steps.ts';

export interface Experiment {
  /** The time and the last change of the cluster from which it began. `undo` ends it by going back there. */
  readonly from: { readonly atUs: number; readonly changedAtUs: number };
  /** Set if the learner has changed nothing, and this premise has ended with time. */
  readonly premise?: string;
  /** It meets the lesson's goals. */
  readonly isRepair?: boolean;
}

/** The run, whose state must be read without a look for rewinds. */
interface Host {
  lesson(): Lesson;
  state(): RunState;
  watchers(): Watchers;
}

export class Timeline {
  /** The lesson's own cluster, also while it is parked. */
  readonly world: World;
  /** The cluster that the learner sees and types into. */
  readonly shown: World;
  readonly #host: Host;
  /** Until `open` has given it, the lesson has no timeline and the learner is free on all steps. */
  #stage: Stage | undefined;
  #takeRewind: ReturnType<typeof watchRewinds> | undefined;
  #parked: Branch | undefined;
  #experiment: Experiment | undefined;
  #kept: KeptExperiment | undefined;
  /** When the farthest step began, or the task to which it belongs. */
  #start: ClusterMoment;
  /** A copy from since then, because `rewind` may discard that moment. */
  #spare: Branch | undefined;
  readonly #ends: Map<string, ClusterMoment>;
  /** The number of the shown cluster's inputs that are known to begin no experiment. */
  #judged: number;
  /** Counts the changes of the shown cluster's role, so that a command can tell whether one has overtaken it. */
  #turn = 0;

  constructor(shown: World, host: Host, kept: KeptTimeline | undefined) {
    this.shown = shown;
    this.world = new Proxy(shown, { get: (_, name) => Reflect.get(this.ownWorld, name) });
    this.#host = host;
    this.#start = kept?.start ?? momentOf(shown);
    this.#ends = new Map(Object.entries(kept?.ends ?? {}));
    this.#judged = shown.inputCount;
  }

  /** The world for which `world` stands now. */
  get ownWorld(): World {
    return this.#parked?.world ?? this.shown;
  }

  get isOpen(): boolean {
    return this.#stage !== undefined;
  }

  /** The lesson's own cluster is parked. */
  get isAway(): boolean {
    return this.#parked !== undefined;
  }

  get experiment(): Experiment | undefined {
    return this.#experiment;
  }

  get start(): ClusterMoment {
    return this.#start;
  }

  get turn(): number {
    return this.#turn;
  }

  /** Whether a change would begin an experiment now. */
  get isShowing(): boolean {
    const state = this.#host.state();
    return this.isOpen && (this.isAway || !taskAt(this.#host.lesson(), state, state.stepIndex));
  }

  /** The open step is an earlier one whose cluster is not known, as in a lesson that an older release has saved. */
  get lacksCluster(): boolean {
    return this.isAway && this.#isEarlierStep() && this.#endOfOpenStep() === undefined;
  }

  /** The lesson's own cluster with its past. */
  get branch(): Branch {
    return this.#parked ?? { world: this.shown, past: this.#stage?.past() ?? { commands: [] } };
  }

  /** The experiment that is under way, or else the last one. */
  get lastExperiment(): KeptExperiment | undefined {
    if (!this.#stage || !this.#experiment || this.#experiment.premise !== undefined) return this.#kept;
    return { world: this.shown, past: this.#stage.past(), afterUs: lastChangeUs(this.world) };
  }

  open(stage: Stage, kept?: KeptExperiment): void {
    this.#stage = stage;
    this.#kept = kept;
    this.#takeRewind = watchRewinds(this.shown);
    this.#spare = this.#copy();
    this.#judged = this.shown.inputCount;
    this.showOpenStep();
  }

  /** A follower's cluster repeats the speaker's instead. */
  close(): void {
    if (this.#parked) this.#showParked();
    this.#stage = undefined;
  }

  keep(): KeptTimeline | undefined {
    return this.#stage && { start: this.#start, ends: Object.fromEntries(this.#ends) };
  }

  /** Call it when the inputs so far have been found to begin no experiment. */
  accept(): void {
    this.#judged = this.shown.inputCount;
  }

  /** Looks at the changes that no line has made, such as those of the learner's own kubectl. Call it between two lines. */
  catchUp(): void {
    this.#host.watchers().noticeRewind();
    if (this.isShowing && !this.#experiment) {
      const inputs = this.shown.inputsSince(this.#judged);
      const place = { lesson: this.#host.lesson(), step: this.#host.state().farthest };
      const index = inputs.findIndex((each) => writesIn(place, this.shown.kernel.state, [each]).size > 0);
      if (index >= 0) this.beginExperiment({ atUs: inputs[index]!.at, inputs: this.#judged + index });
    }
    this.accept();
  }

  /** @param before  the last moment of the shown cluster that belongs to the open step */
  beginExperiment(before: ClusterMoment, premise?: string): void {
    const past = copyAt(this.shown, before);
    if (!this.#parked) {
      this.#parked = { ...this.branch, world: past };
      // The learner may have opened the step while the line was running.
      if (before.atUs < this.#start.atUs) this.#start = momentOf(past);
    }
    this.#setExperiment({ from: originIn(past), ...(premise !== undefined && { premise }) });
  }

  noteRepair(isRepair: boolean): void {
    if (!this.#experiment || (this.#experiment.isRepair === true) === isRepair) return;
    this.#experiment = { ...this.#experiment, isRepair };
    this.#host.watchers().noteChange();
  }

  /** Makes the experiment the lesson's own cluster. */
  adoptExperiment(): void {
    this.#parked = undefined;
    this.#setExperiment(undefined);
    this.accept();
  }

  /** The run's watchers call it first, because a rewind to before the open step must park the lesson's cluster before they read that. */
  noticeRewind(): void {
    const rewind = this.#takeRewind?.();
    if (!rewind || !this.#stage || !this.#spare) return;
    const { shown } = this;
    this.#judged = Math.min(this.#judged, rewind.inputs);
    if (this.#experiment) {
      const [{ atUs, changedAtUs }, now] = [this.#experiment.from, originIn(shown)];
      if (now.changedAtUs !== changedAtUs || now.atUs < atUs || now.atUs > atUs + LONGEST_WAIT_US) return;
      if (!this.#isEarlierStep()) this.#parked = undefined;
      this.#setExperiment(undefined);
      this.accept();
    } else if (this.#parked || rewind.atUs < this.#start.atUs || rewind.inputs < this.#start.inputs) {
      this.#parked ??= { ...this.#spare, world: copyAt(this.#spare.world, this.#start) };
      this.#setExperiment({ from: originIn(this.#parked.world) });
    }
  }

  /** Call it before the farthest step is left, unless it is passed by without its cluster. */
  leaveStep(): void {
    if (!this.#stage) return;
    const [lesson, state] = [this.#host.lesson(), this.#host.state()];
    const [task, next] = [state.farthest, state.farthest + 1].map((index) => taskAt(lesson, state, index));
    this.#ends.set(lesson.steps[state.farthest]?.id ?? '', momentOf(this.shown));
    if (task && task === next) return;
    this.#start = momentOf(this.shown);
    this.#spare = this.#copy();
  }

  /** Ends an experiment, and shows the cluster of the open step. @returns the paths of the copies that keep the learner's texts */
  showOpenStep(): readonly string[] {
    const stage = this.#stage;
    if (!stage || !(this.#parked || this.#isEarlierStep())) return [];
    const kept = this.lastExperiment;
    this.#kept = kept?.world === this.shown ? { ...kept, world: this.shown.fork() } : kept;
    if (!this.#isEarlierStep()) return this.#showParked();
    const typedSince = this.#parked && sharedInputs(this.shown, this.#parked.world);
    const [{ past, world }, end] = [this.#park(), this.#endOfOpenStep()];
    return this.#show({ past, world: end ? copyAt(world, end) : world.fork() }, typedSince);
  }

  /** @returns false if there is no experiment to bring back, or if `undo` has a later change to take back first */
  bringBackExperiment(): boolean {
    const kept = this.#kept;
    if (!kept || !this.#stage || this.#experiment || lastChangeUs(this.world) > kept.afterUs) return false;
    const from = originIn(this.shown);
    this.#park();
    this.#kept = undefined;
    this.#show(kept);
    this.#setExperiment({ from });
    return true;
  }

  /** Goes on in a cluster that the lesson's script has made. @param isKept  `undo` brings the present one back */
  continueIn(branch: Branch, isKept: boolean): readonly string[] {
    if (isKept) this.#kept = { ...this.#copy(), afterUs: lastChangeUs(branch.world) };
    return this.#show(branch, sharedInputs(this.shown, branch.world));
  }

  #park(): Branch {
    this.#host.watchers().noticeRewind();
    this.#parked ??= this.#copy();
    this.#host.watchers().forgetRewind();
    return this.#parked;
  }

  #showParked(): readonly string[] {
    const [parked, watchers] = [this.branch, this.#host.watchers()];
    watchers.noticeRewind();
    const copies = this.#show(parked, sharedInputs(this.shown, parked.world));
    this.#parked = undefined;
    watchers.forgetRewind();
    return copies;
  }

  #show(branch: Branch, typedSince?: number): readonly string[] {
    this.#takeRewind = undefined;
    const copies = this.#stage?.show(branch, typedSince) ?? [];
    this.#takeRewind = watchRewinds(this.shown);
    this.#setExperiment(undefined);
    this.accept();
    return copies;
  }

  #setExperiment(experiment: Experiment | undefined): void {
    this.#experiment = experiment;
    this.#turn++;
    this.#host.watchers().noteChange();
  }

  #copy(): Branch {
    return { ...this.branch, world: this.ownWorld.fork() };
  }

  /** The steps of the open task share its cluster. */
  #isEarlierStep(): boolean {
    const [lesson, state] = [this.#host.lesson(), this.#host.state()];
    const task = taskAt(lesson, state, state.farthest);
    return state.stepIndex < state.farthest && !(task && task === taskAt(lesson, state, state.stepIndex));
  }

  #endOfOpenStep(): ClusterMoment | undefined {
    const end = this.#ends.get(this.#host.lesson().steps[this.#host.state().stepIndex]?.id ?? '');
    return end && end.inputs >= (this.world.forgotten?.count ?? 0) ? end : undefined;
  }
}

/** For a play that nobody watches, and that needs neither `undo` nor the learner's texts. */
export function openWithoutScreen(timeline: Timeline): void {
  timeline.open({
    past: () => ({ commands: [] }),
    show({ world }) {
      timeline.shown.become(world);
      return [];
    },
  });
}

function originIn(world: World): Experiment['from'] {
  return { atUs: world.now, changedAtUs: lastChangeUs(world) };
}
