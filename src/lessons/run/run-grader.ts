/** Checks the goals and the short cuts of a run when that is due, and records the results in its state. */

import { hasGoals, lastTask } from '../format/lesson/tasks.ts';
import { CheckSchedule } from '../goals/check-schedule.ts';
import { checkGoal, type GoalResult, sendsRequests } from '../goals/goal-check.ts';
import { type GoalState, MET_GOAL, rewoundGoal, unseen, updatedGoal } from '../goals/goal-state.ts';
import { check } from '../goals/goals.ts';
import { firstShortCut } from '../goals/goals-in-copy.ts';
import { isOnlyMirror } from '../goals/mirror-pod.ts';
import { type ExpectedGoals, lookAhead } from '../goals/predict-goals.ts';
import { unaskedHints, weakFixRemarks } from './hints.ts';
import { type UntilRestart, watchRestarts } from './restart-watch.ts';
import { lastChangeUs, type Rewind } from './rewinds.ts';
import type { RunCore } from './run-core.ts';
import { goalGroupsOf, isAchieved, isUnrecorded, type SavedRun, unsolved } from './run-state.ts';
import { refusalAmong, type TakenShortCut } from './short-cuts/notice.ts';
import type { watchShortCuts } from './short-cuts/watch.ts';
import { awaitedPredictions } from './verdicts.ts';

export class RunGrader {
  readonly schedule = new CheckSchedule();
  readonly #core: RunCore;
  readonly #shortCuts: ReturnType<typeof watchShortCuts>;
  readonly #tryRestarts: ReturnType<typeof watchRestarts>;
  readonly #deletedPods: () => readonly string[];
  /** Solved goal → virtual time since when. */
  readonly #solvedAtUs: Map<string, number>;
  /** Whether the goals counted at the last check. */
  #wasGraded: boolean;

  /** @param deletedPods  gives the pods that kubectl has reported as deleted */
  constructor(
    core: RunCore,
    shortCuts: ReturnType<typeof watchShortCuts>,
    deletedPods: () => readonly string[],
    kept: SavedRun | undefined,
  ) {
    const { world } = core.prepared;
    this.#core = core;
    this.#shortCuts = shortCuts;
    this.#tryRestarts = watchRestarts(world);
    this.#deletedPods = deletedPods;
    this.#solvedAtUs = new Map(core.state.solved.map((goal) => [goal, world.now]));
    this.#wasGraded = (kept?.state.solved.length ?? 0) > 0 || core.lesson.review !== undefined;
  }

  /** @returns undefined if no check is due */
  checkIfDue(): Promise<void> | undefined {
    const [nowUs, changedAtUs] = [this.#core.prepared.world.now, this.#core.activity.changedAtUs()];
    if (this.#isGraded() && !this.#wasGraded) this.#beginGrading();
    else if (!this.schedule.isDue(nowUs, changedAtUs)) return undefined;
    this.#wasGraded = this.#isGraded();
    return this.#grade(this.schedule.begin(nowUs, changedAtUs), nowUs);
  }

  async lookAhead(isWanted: () => boolean | Promise<boolean>): Promise<void> {
    const open = unsolved(this.#core.watched(), this.#core.play.state);
    const goals = Object.fromEntries(Object.entries(this.#core.lesson.goals).filter(([id]) => open.includes(id)));
    const note = (expected: ExpectedGoals) =>
      this.#core.change((draft) => {
        for (const [id, goal] of Object.entries(draft.goals))
          if (goal.expectedAt !== expected[id]) goal.expectedAt = expected[id];
      });
    note(await lookAhead(this.#core.prepared.world, { goals, weak: this.#core.lesson.weak }, isWanted, note));
  }

  /** Call it once the state fits the edited lesson. */
  lessonEdited(): void {
    for (const goal of this.#solvedAtUs.keys())
      if (!this.#core.state.solved.includes(goal)) this.#solvedAtUs.delete(goal);
    this.schedule.discardRunning();
    this.schedule.requestAgain();
  }

  forget(rewind: Rewind): void {
    this.schedule.discardRunning();
    this.schedule.checkAgain();
    for (const [goal, atUs] of this.#solvedAtUs) if (atUs > rewind.atUs) this.#solvedAtUs.delete(goal);
    this.#core.change((draft) => {
      for (const [id, goal] of Object.entries(this.#core.state.goals)) draft.goals[id] = rewoundGoal(goal, rewind.atUs);
      draft.solved = this.#core.state.solved.filter((goal) => this.#solvedAtUs.has(goal));
      draft.shortCut = undefined;
      draft.remarks = [];
      draft.weak = [];
      draft.shortCutRemarks = [];
      draft.isMirrorDeleted = false;
    });
  }

  /** Records goals that the lesson's script has met. */
  grant(goals: readonly string[]): void {
    for (const id of goals) this.#solvedAtUs.set(id, this.#core.prepared.world.now);
    this.#core.change((draft) => {
      for (const id of goals) draft.goals[id] = MET_GOAL;
      draft.solved.push(...unsolved(goals, this.#core.state));
    });
  }

  #hasReachedTask(): boolean {
    return this.#core.lesson.steps.slice(0, this.#core.state.farthest + 1).some(hasGoals);
  }

  /** Before the task, only the learner's own changes count: the text's commands may meet the goals on the way. */
  #isGraded(): boolean {
    return this.#hasReachedTask() || (this.#core.activity.hasOwnChange() && !this.#core.play.timeline.isShowing);
  }

  /** Goals that send requests were not watched until now, so nobody knows how long they have held. */
  #beginGrading(): void {
    this.schedule.requestAgain();
    this.#core.change((draft) => {
      for (const [id, goal] of Object.entries(this.#core.state.goals))
        if (goal.since !== undefined && sendsRequests(this.#core.lesson, id))
          draft.goals[id] = { ...goal, since: this.#core.prepared.world.now, met: false };
    });
  }

  /** Checks the goals and the short cuts, and records the result unless a rewind or a later check has overtaken it. */
  async #grade(number: number, nowUs: number): Promise<void> {
    const isOutdated = () => {
      this.#core.watchers.noticeRewind();
      return this.schedule.isOutdated(number);
    };
    const results = new Map<string, GoalResult>();
    await this.#checkGoals(results, false);
    const isComplete = this.#needsCompleteCheck(results, nowUs);
    if (isComplete) {
      this.schedule.requested(nowUs);
      await this.#checkGoals(results, true);
    }
    const isForbidding = this.#isGraded() && lastTask(this.#core.lesson).openFrom <= this.#core.state.farthest;
    const taken = isComplete && this.#core.activity.hasOwnChange() ? this.#shortCuts.taken(this.#core.task()) : [];
    const forbidden =
      isComplete && isForbidding ? await firstShortCut(this.#core.prepared.world, this.#core.lesson) : undefined;
    const refusal = forbidden ?? refusalAmong(taken);
    const check = {
      lesson: this.#core.lesson,
      state: this.#core.state,
      results,
      nowUs,
      situation: this.#core.situation(),
    };
    const fleeting = isComplete && !refusal && this.#core.activity.hasOwnChange() ? await this.#tryRestarts(check) : [];
    const ofFocus = fleeting.filter(({ task }) => task === this.#core.play.focus());
    const shortCut = isComplete ? (refusal ?? refusalAmong(ofFocus)) : this.#core.state.shortCut;
    if (isOutdated()) return;
    this.schedule.apply(number);
    this.#core.change((draft) => {
      if (shortCut?.en !== draft.shortCut?.en) draft.shortCut = shortCut;
    });
    this.#record(results, nowUs, isComplete, fleeting);
    this.#reopenBroken();
    const isFixed =
      this.#core.play.isSolved() && shortCut === undefined && this.#core.watched().every((id) => this.#core.isMet(id));
    const weak = !isFixed
      ? []
      : isComplete
        ? await weakFixRemarks(this.#core.lesson, this.#core.situation(lastTask(this.#core.lesson).stepId))
        : this.#core.state.weak;
    if (isOutdated()) return;
    this.#conclude(weak);
    // The lesson's own remark is more exact than a remark on a general short cut. A reboot gets one even if it has not helped.
    const isJudged = isAchieved(this.#core.task(), this.#core.play.state) && weak.length === 0;
    if (isComplete) this.#remarkOn([...taken, ...ofFocus].filter(({ kind }) => isJudged || kind === 'reboot'));
  }

  /** Adds to `results` either the goals that send requests, or the others. */
  async #checkGoals(results: Map<string, GoalResult>, withRequests: boolean): Promise<void> {
    for (const id of this.#core.watched())
      if (sendsRequests(this.#core.lesson, id) === withRequests)
        results.set(
          id,
          await checkGoal(this.#core.lesson, id, (predicate) => check(this.#core.prepared.world, predicate)),
        );
  }

  #needsCompleteCheck(results: ReadonlyMap<string, GoalResult>, nowUs: number): boolean {
    // A task may be complete now: its other goals and the short cuts must be up to date.
    const hasGoalChanged = [...results].some(([id, { met }]) => met !== this.#core.isMet(id));
    const [isSolved, isGraded] = [this.#core.play.isSolved(), this.#isGraded()];
    const goals = this.#core.watched().flatMap((id) => this.#core.state.goals[id] ?? []);
    return (
      this.schedule.mayRequest(nowUs, { changedAtUs: this.#core.activity.changedAtUs(), goals, isGraded, isSolved }) ||
      (hasGoalChanged && isGraded) ||
      (this.#hasReachedTask() && isUnrecorded(this.#core.lesson, this.#core.state))
    );
  }

  /** @param isComplete  every goal and short cut was checked */
  #record(
    results: ReadonlyMap<string, GoalResult>,
    nowUs: number,
    isComplete: boolean,
    fleeting: readonly UntilRestart[],
  ): void {
    const lesson = this.#core.lesson;
    this.#core.change((draft) => {
      for (const [id, result] of results) {
        const before = this.#core.state.goals[id] ?? unseen;
        // A broken cluster may meet a predicate for a moment; a reason is about the learner's fix.
        const reason = this.#core.activity.hasOwnChange() ? result.reason : undefined;
        const goal = updatedGoal(before, { ...result, reason }, nowUs, lesson.goals[id]?.stableForSeconds ?? 0);
        if (goal !== before) draft.goals[id] = goal;
      }
      if (!isComplete || !this.#isGraded() || draft.shortCut !== undefined) return;
      const done = goalGroupsOf(lesson).filter((goals) => goals.every((id) => draft.goals[id]?.met === true));
      for (const id of done.flat()) {
        const isRefused = fleeting.some(({ ruling, task }) => ruling === 'refuse' && Object.hasOwn(task.goals, id));
        if (isRefused || this.#solvedAtUs.has(id)) continue;
        this.#solvedAtUs.set(id, nowUs);
        draft.solved.push(id);
      }
    });
  }

  /** A task stays solved only if its goals hold when the learner leaves it. The last page keeps the cluster of the task before it. */
  #reopenBroken(): void {
    const { lesson, play, state } = this.#core;
    const isLastPage = state.farthest === lesson.steps.length - 1;
    const goals = lesson.steps[state.farthest - Number(isLastPage)]?.goals ?? [];
    const changedAtUs = lastChangeUs(this.#core.prepared.world);
    const isBroken = (id: string) =>
      state.goals[id]?.since === undefined && changedAtUs >= (this.#solvedAtUs.get(id) ?? Number.POSITIVE_INFINITY);
    if (!play.timeline.isOpen || play.timeline.isAway || !goals.some(isBroken)) return;
    for (const id of goals) this.#solvedAtUs.delete(id);
    this.#core.change((draft) => {
      draft.solved = state.solved.filter((id) => !goals.includes(id));
    });
  }

  /** Updates the remarks, and the list of predictions that can no longer be judged. */
  #conclude(weak: readonly string[]): void {
    const isSolved = this.#core.play.isSolved();
    const { goals, overtaken } = this.#core.state;
    const holds = ({ since, reason }: GoalState) => since !== undefined || reason !== undefined;
    const isRepaired = this.#core.activity.hasOwnChange() && (isSolved || Object.values(goals).every(holds));
    const awaited = awaitedPredictions(this.#core.play);
    const lists = {
      weak,
      remarks: isSolved ? [] : unaskedHints(this.#core.play.focus(), this.#core.situation()),
      overtaken: [...overtaken.filter((id) => !awaited.includes(id)), ...(isRepaired ? awaited : [])].sort(),
    };
    const { world } = this.#core.prepared;
    this.#core.change((draft) => {
      for (const name of ['weak', 'remarks', 'overtaken'] as const)
        if (lists[name].join() !== this.#core.state[name].join()) draft[name] = [...lists[name]];
      draft.isMirrorDeleted = !isSolved && this.#deletedPods().some((pod) => isOnlyMirror(world, pod));
    });
  }

  #remarkOn(taken: readonly TakenShortCut[]): void {
    const texts = taken.map(({ text }) => text);
    if (JSON.stringify(texts) === JSON.stringify(this.#core.state.shortCutRemarks ?? [])) return;
    this.#core.change((draft) => {
      draft.shortCutRemarks = texts;
    });
  }
}
