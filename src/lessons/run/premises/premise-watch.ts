/** Notices when the learner's cluster differs from the one that the open step expects, and records that in the run. */

import { SECOND } from '../../../sim/lib/units.ts';
import { hasGoals, taskFor } from '../../format/lesson/tasks.ts';
import type { LessonPlay } from '../lesson-play.ts';
import { copyBeforeChange, isUndoable, type Rewind } from '../rewinds.ts';
import { unsolved } from '../run-state.ts';
import { awaitedAt, missingOf } from '../script/awaited.ts';
import { type Difference, type Standing, standingAt } from '../standing.ts';
import { hasShownOutcomes } from '../verdicts.ts';
import type { EndedCommand, Watcher } from '../watchers.ts';
import {
  falsePremise,
  isSolvedByWaiting,
  lastingPremisesAt,
  premiseSendsRequests,
  premisesAt,
  settlePremises,
} from './check-premises.ts';
import { mayEndPremise } from './task-changes.ts';

/** A premise that sends requests costs a copy of the cluster, and so does a look at whether a false one comes true. */
const CHEAP_CHECK_EVERY_US = SECOND;
const COSTLY_CHECK_EVERY_US = 4 * SECOND;

/** The learner's stay at one step. */
interface Visit {
  readonly index: number;
  /** The number of the world's inputs when it began, and the number of those that have been examined. */
  readonly arrivedAt: number;
  inputs: number;
  /** Whether its task was open at the last look. */
  wasOpen: boolean;
  /** Its premises have held at some check. */
  hasHeld?: boolean;
  /** The premise is false, but will come true by itself. */
  isSettling: boolean;
  nextCheckUs: number;
  /** The number of the world's inputs before the learner began the step's work. */
  begunAt?: number | undefined;
  /** For the premises that have turned false during its work: whether that work may need that. */
  readonly mayEnd: Map<string, boolean>;
  /** The learner has changed something that the step's commands do not, before the last of them. */
  hasStrayed?: boolean;
  areCommandsDone?: boolean;
  /** The outcomes that it shows had been seen while its premises held. */
  isDecided?: boolean;
}

/** The first premise that is false now, and the first that stays false. */
interface FalsePremise {
  readonly falseNow: string | undefined;
  readonly name: string | undefined;
}

export class PremiseWatch implements Watcher {
  readonly #run: LessonPlay;
  #visit: Visit;

  constructor(run: LessonPlay) {
    this.#run = run;
    this.#visit = this.#arrive();
  }

  /** Whether the clock should stand, because the learner reads a step about a timer. Reading an earlier step again keeps it standing. */
  get holdsClock(): boolean {
    const { lesson, state } = this.#run;
    const { index, isSettling } = this.#visit;
    const at = this.#isOpen(index) ? index : state.farthest;
    const step = lesson.steps[at];
    if (!step?.holdClock || isSettling) return false;
    const { difference, isBegun } = standingAt(this.#run, at);
    if (difference) return false;
    const open = unsolved(step.goals, state);
    // A repair needs time to take effect, and goals need time to count.
    return open.length === 0 || (!isBegun && open.some((goal) => state.goals[goal]?.since === undefined));
  }

  stepOpened(): void {
    this.#visit = this.#arrive();
  }

  timeWentBack({ inputs }: Rewind): void {
    const { begunAt } = this.#visit;
    if (begunAt !== undefined && inputs <= begunAt) this.#note({});
    this.#visit = { ...this.#arrive(), ...(this.#standing().isBegun && { begunAt }) };
  }

  /** A part of the step's commands begins its work if it changes something, or waits, or is the last. */
  commandEnded({ inputsBefore, line }: EndedCommand): void {
    const [visit, last] = [this.#visit, this.#run.lastWork()];
    const { hasHeld, index } = visit;
    const work = last?.line === line && last.step === index ? last : undefined;
    visit.hasStrayed ||= !visit.areCommandsDone && !work?.isPure && this.#hasChangeSince(inputsBefore);
    if (!work) return;
    visit.areCommandsDone = work.isLast;
    // The learner's own way to the step's effect may have ended a premise before it got there.
    if (work.hasEffect && hasHeld) this.#note({});
    if (this.#standing().difference) return;
    if (work.hasActed || (work.isLast && !this.#isOpen(index))) this.#begin(inputsBefore);
  }

  /** Notices whether the learner has begun the step's task, or whether it was met without them. */
  goalsChecked(): void {
    const [visit, { lesson, prepared }] = [this.#visit, this.#run];
    const { difference, isBegun } = this.#standing();
    const { index, inputs, wasOpen } = visit;
    const [hasChanged, isOpen] = [this.#hasChangeSince(inputs), this.#isOpen(index)];
    visit.inputs = prepared.world.inputCount;
    visit.wasOpen = isOpen;
    if (hasChanged) visit.nextCheckUs = 0;
    if (isBegun || !(wasOpen || isOpen)) return;
    if (difference?.kind === 'ahead') this.#note({});
    else if (hasChanged && !difference) this.#begin(inputs);
    else if (!isOpen) {
      // The only task of a lesson may be solved at any step.
      const isAhead = taskFor(lesson, index).needsEarlierSteps && !isSolvedByWaiting(lesson, index);
      if (isAhead && !this.#hasChangeSince(visit.arrivedAt))
        this.#note({ difference: difference ?? { kind: 'ahead' } });
      else this.#begin(inputs);
    }
  }

  tick(): Promise<void> | undefined {
    const { prepared, watchers } = this.#run;
    if (watchers.isCommandRunning || prepared.world.now < this.#visit.nextCheckUs) return undefined;
    const names = this.#watchedPremises();
    if (names.length === 0) return undefined;
    const [inputs, { isBegun }] = [prepared.world.inputCount, this.#standing()];
    return watchers.start({
      outdatedBy: ['stepOpened', 'timeWentBack'],
      run: () => this.#check(names),
      keep: (found) => {
        if (this.#standing().isBegun === isBegun && !this.#hasChangeSince(inputs)) this.#record(names, found);
      },
    });
  }

  #watchedPremises(): readonly string[] {
    const [{ index }, { lesson, state }, { difference, isBegun }] = [this.#visit, this.#run, this.#standing()];
    // An earlier step is only read again, unless the learner has left something open there.
    if (index < state.farthest && !differenceOf(this.#run) && !this.#isOpen(index)) return [];
    if (isBegun) return premisesAt(lesson, index).filter((name) => this.#isWatchedDuringWork(name));
    const isSolved = hasGoals(lesson.steps[index]!) && !this.#isOpen(index);
    return isSolved && difference?.kind !== 'premise' ? [] : premisesAt(lesson, index);
  }

  #isWatchedDuringWork(name: string): boolean {
    const [{ areCommandsDone, hasStrayed, index, mayEnd }, { lesson }] = [this.#visit, this.#run];
    const { difference } = this.#standing();
    if (lastingPremisesAt(lesson, index).includes(name)) return true;
    const isTask = hasGoals(lesson.steps[index]!);
    // A premise that has ended after the step's own commands alone may be their late effect.
    if (isTask ? this.#isOpen(index) : hasStrayed && !areCommandsDone) return mayEnd.get(name) !== true;
    // A later change may restore it, such as the one that solves the task.
    return (!isTask || mayEnd.get(name) === false) && difference?.kind === 'premise' && difference.name === name;
  }

  /** @returns the first premise that is false now, other than those that the work of the step may end */
  async #findFalse(names: readonly string[]): Promise<string | undefined> {
    const { lesson, prepared } = this.#run;
    const [{ begunAt, index, mayEnd }, { difference, isBegun }] = [this.#visit, this.#standing()];
    const name = await falsePremise(prepared.world, lesson, names);
    const isKnown = (each: string) =>
      mayEnd.has(each) ||
      lastingPremisesAt(lesson, index).includes(each) ||
      (difference?.kind === 'premise' && difference.name === each);
    if (name === undefined || !isBegun || isKnown(name)) return name;
    // A lesson that was opened again does not know the cluster in which its task began.
    const isLost = begunAt === undefined || begunAt < (prepared.world.forgotten?.count ?? 0);
    mayEnd.set(name, isLost || (await mayEndPremise(copyBeforeChange(prepared.world, begunAt), lesson, index, name)));
    return this.#findFalse(names.filter((each) => !mayEnd.get(each)));
  }

  async #check(names: readonly string[]): Promise<FalsePremise> {
    const { lesson, prepared } = this.#run;
    const { world } = prepared;
    const [visit, before] = [this.#visit, this.#standing()];
    const falseNow = await this.#findFalse(names);
    // The command of the previous step, or the work of this one, may not have taken its whole effect yet.
    const isOnItsWay = before.isBegun || !(visit.hasHeld || differenceOf(this.#run, visit.index - 1));
    const maySettle = falseNow !== undefined && !before.difference && isOnItsWay;
    if (!maySettle) return { falseNow, name: falseNow };
    const later = world.fork();
    const lasting = lastingPremisesAt(lesson, visit.index);
    const watched = before.isBegun ? names.filter((each) => each === falseNow || lasting.includes(each)) : names;
    const name = await settlePremises(later, lesson, watched);
    // A right fix that the lesson does not list may end a premise that its solutions keep.
    const mayBeFix = name !== undefined && before.isBegun && this.#isOpen(visit.index) && !lasting.includes(name);
    const isFix =
      mayBeFix && (this.#areGoalsComing() || (await missingOf(later, awaitedAt(lesson, visit.index))) === undefined);
    return { falseNow, name: isFix ? undefined : name };
  }

  #areGoalsComing(): boolean {
    const { lesson, state } = this.#run;
    const goals = lesson.steps[this.#visit.index]?.goals ?? [];
    return goals.every((id) => (state.goals[id]?.since ?? state.goals[id]?.expectedAt) !== undefined);
  }

  #record(names: readonly string[], { falseNow, name }: FalsePremise): void {
    const [visit, { lesson, prepared }] = [this.#visit, this.#run];
    visit.hasHeld ||= falseNow === undefined;
    visit.isSettling = name !== falseNow && name === undefined;
    const isCostly = visit.isSettling || names.some((each) => premiseSendsRequests(lesson, each));
    visit.nextCheckUs = prepared.world.now + (isCostly ? COSTLY_CHECK_EVERY_US : CHEAP_CHECK_EVERY_US);
    const { difference, isBegun } = this.#standing();
    visit.isDecided ||= falseNow === undefined && isBegun === true && hasShownOutcomes(this.#run, visit.index);
    const isLate = visit.isDecided || this.#standing().isLate;
    if (name !== undefined) this.#note({ difference: { kind: 'premise', name }, isBegun, ...(isLate && { isLate }) });
    else if (difference?.kind === 'premise' && names.includes(difference.name)) this.#note({ isBegun });
  }

  #arrive(): Visit {
    const { prepared, state } = this.#run;
    const [index, inputs] = [state.stepIndex, prepared.world.inputCount];
    return {
      index,
      arrivedAt: inputs,
      inputs,
      wasOpen: this.#isOpen(index),
      isSettling: false,
      nextCheckUs: 0,
      mayEnd: new Map(),
    };
  }

  #begin(inputs: number): void {
    this.#visit.begunAt ??= inputs;
    this.#visit.isSettling = false;
    this.#note({ ...this.#standing(), isBegun: true });
  }

  #hasChangeSince(inputs: number): boolean {
    return this.#run.prepared.world.inputsSince(inputs).some(isUndoable);
  }

  #isOpen(index: number): boolean {
    const { lesson, state } = this.#run;
    return unsolved(lesson.steps[index]?.goals ?? [], state).length > 0;
  }

  #standing(): Standing {
    return standingAt(this.#run, this.#visit.index);
  }

  #note(standing: Standing): void {
    this.#run.noteStanding(this.#run.lesson.steps[this.#visit.index]?.id ?? '', standing);
  }
}

/** @returns how the cluster differs from what a step expects, unless the learner has solved the step's task anyway and the difference ends with it */
export function differenceOf(run: LessonPlay, index = run.state.stepIndex): Difference | undefined {
  const { difference, isBegun } = standingAt(run, index);
  const lasts = difference?.kind === 'premise' && lastingPremisesAt(run.lesson, index).includes(difference.name);
  const goals = run.lesson.steps[index]?.goals ?? [];
  const isUnsolved = difference?.kind === 'premise' && (goals.length === 0 || unsolved(goals, run.state).length > 0);
  return isBegun && !lasts && !isUnsolved ? undefined : difference;
}
