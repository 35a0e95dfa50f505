/** Runs a lesson: updates its state, with Immer, from the learner's actions and from the cluster. */

import { type Draft, produce } from 'immer';
import type { Shell } from '../../shell/laptop/shell.ts';
import { isChange } from '../../sim/cluster/world.ts';
import type { Lesson, Question } from '../format/lesson/lesson.ts';
import { releasedStepIds, stepIdsOf } from '../format/lesson/step-after-edit.ts';
import { type Assignment, hasGoals, lastTask, solutionAt, taskFor, tasksOf } from '../format/lesson/tasks.ts';
import type { HintCondition } from '../format/task/goal.ts';
import { CheckSchedule } from '../goals/check-schedule.ts';
import { createEvidenceRecorder } from '../goals/evidence.ts';
import { checkGoal, type GoalResult, sendsRequests } from '../goals/goal-check.ts';
import { type GoalState, rewoundGoal, unseen, updatedGoal } from '../goals/goal-state.ts';
import { check } from '../goals/goals.ts';
import { firstShortCut } from '../goals/goals-in-copy.ts';
import { hasChangedSince } from '../goals/last-change.ts';
import { isOnlyMirror } from '../goals/mirror-pod.ts';
import { type ExpectedGoals, lookAhead } from '../goals/predict-goals.ts';
import type { Prepared } from '../start/prepare.ts';
import { commandsEqualTo } from '../texts/same-command.ts';
import { Activity, type KeptActivity, type RecordedCommand } from './activity.ts';
import { type AdviceKind, keyOfAdvice } from './advice-keys.ts';
import { type BegunLine, StepWork } from './commands/step-work.ts';
import {
  allHold,
  checksIn,
  commandsSeenBy,
  currentHints,
  nextHint,
  type Situation,
  unaskedHints,
  weakFixRemarks,
} from './hints.ts';
import type { LessonPlay } from './lesson-play.ts';
import type { CommandProgress, LineWork } from './line-work.ts';
import type { Edit } from './moments/edit.ts';
import type { Moment, Problem } from './moments/moment.ts';
import { MomentWatch } from './moments/moment-watch.ts';
import { findOwnCause, type OwnCause, stuckGoals, suspectsAmong } from './own-cause.ts';
import { problemsOf } from './problems.ts';
import { type UntilRestart, watchRestarts } from './restart-watch.ts';
import type { Rewind } from './rewinds.ts';
import {
  AT_START,
  adaptedTo,
  focusOf,
  goalGroupsOf,
  isAchieved,
  isUnrecorded,
  type RunState,
  type SavedRun,
  unsolved,
  watchedGoals,
} from './run-state.ts';
import { scriptOf, textCommandsAt } from './script/demonstration.ts';
import { refusalAmong, type TakenShortCut } from './short-cuts/notice.ts';
import { remarksOnReboots } from './short-cuts/reboots.ts';
import { watchShortCuts } from './short-cuts/watch.ts';
import type { Standing } from './standing.ts';
import { awaitedPredictions, type Experiment, openExperiments, showingCommand } from './verdicts.ts';
import { Watchers } from './watchers.ts';

const hintPauseMs = 15_000;

/**
 * @param clock  real time, ms, so that hints become available while the cluster is paused
 * @param kept   state to resume, in its cluster
 */
export function createRun(lesson: Lesson, entered: Prepared, clock?: () => number, kept?: SavedRun): LessonPlay {
  return new Run(lesson, entered, clock, kept);
}

/** `LessonPlay` describes the public methods. */
export class Run implements LessonPlay {
  readonly prepared: Prepared;
  readonly watchers: Watchers;
  #lesson: Lesson;
  #state: RunState;
  /** The output that shows the answers to the lesson's questions. */
  #evidence: ReturnType<typeof createEvidenceRecorder>;
  #work: StepWork;
  #lastWork: LineWork | undefined;
  /** The running line may print their outcome too early, so it counts only when that line has been judged. */
  #doubted: readonly Experiment[] = [];
  /** A speaker has made changes here, which may be those of an experiment. */
  #isDemonstrated = false;
  readonly #activity: Activity;
  readonly #shortCuts: ReturnType<typeof watchShortCuts>;
  readonly #tryRestarts: ReturnType<typeof watchRestarts>;
  readonly #moments: MomentWatch;
  readonly #schedule = new CheckSchedule();
  /** Solved goal → virtual time since when. */
  readonly #solvedAtUs: Map<string, number>;
  /** Whether the goals counted at the last check. */
  #wasGraded: boolean;
  readonly #clock: () => number;
  /** The result of the last search for the learner's own mistake, and their last change before it. */
  #examined: { readonly after: string; readonly cause: OwnCause | undefined } | undefined;
  #lastHint: { readonly atMs: number; readonly typed: number } | undefined;

  constructor(lesson: Lesson, entered: Prepared, clock = () => performance.now(), kept?: SavedRun) {
    const { shell, world } = entered;
    this.prepared = { ...entered, shell: { ...shell, run: (...command) => this.runCommand(shell, ...command) } };
    this.#lesson = lesson;
    this.#state = adaptedTo({ ...AT_START, ...kept?.state }, kept && (kept.stepIds ?? releasedStepIds(lesson)), lesson);
    this.#evidence = createEvidenceRecorder(lesson, kept?.witness);
    this.#work = this.#createWork(kept?.witness.commands);
    this.watchers = new Watchers(world);
    // The goals come first, because the other watchers read their state.
    this.watchers.add({ timeWentBack: (rewind) => this.#forget(rewind) });
    this.#activity = new Activity(world, kept && (kept.activity ?? activityIn(kept.typed)));
    this.#shortCuts = watchShortCuts(world, kept?.inventory, remarksOnReboots(lesson));
    this.#tryRestarts = watchRestarts(world);
    this.#moments = new MomentWatch(world, kept?.moments);
    this.#solvedAtUs = new Map(this.#state.solved.map((goal) => [goal, world.now]));
    this.#wasGraded = (kept?.state.solved.length ?? 0) > 0 || lesson.review !== undefined;
    this.#clock = clock;
  }

  get lesson(): Lesson {
    return this.#lesson;
  }

  get state(): RunState {
    this.watchers.noticeRewind();
    return this.#state;
  }

  focus(): Assignment {
    return focusOf(this.#lesson, this.state);
  }

  isStepDone(): boolean {
    const { ask, goals, id } = this.#step();
    return (ask === undefined || this.#state.answers[id] !== undefined) && unsolved(goals, this.state).length === 0;
  }

  isSolved(): boolean {
    return isAchieved(this.#lesson, this.state);
  }

  isFinished(): boolean {
    const { goals, steps } = this.#lesson;
    return unsolved(Object.keys(goals), this.state).length === 0 && this.#state.stepIndex === steps.length - 1;
  }

  next(): void {
    const [watched, task, { stepIndex }] = [this.#watched().length, this.#task(), this.#state];
    this.#change((draft) => {
      draft.stepIndex = Math.min(draft.stepIndex + 1, this.#lesson.steps.length - 1);
      draft.farthest = Math.max(draft.farthest, draft.stepIndex);
    });
    if (this.#task() !== task) this.#shortCuts.beginTask();
    if (this.#watched().length > watched || this.#task() !== task) this.#schedule.checkAgain();
    if (this.#state.stepIndex !== stepIndex) this.watchers.stepOpened();
  }

  back(): void {
    if (this.#state.stepIndex === 0) return;
    this.#change((draft) => void draft.stepIndex--);
    this.watchers.stepOpened();
  }

  answer(option: string): void {
    const { ask, id } = this.#step();
    const { answers, stepIndex } = this.#state;
    if (ask?.options.includes(option) !== true) return;
    // Output from before the prediction does not show its outcome.
    if (answers[id] === undefined) this.#evidence.predicted(ask.shownBy, showingCommand(this.#lesson, stepIndex));
    this.#change((draft) => {
      draft.answers[id] = option;
    });
  }

  currentHints(): readonly string[] {
    const cause = this.ownCause()?.say;
    const written = currentHints(this.focus(), this.#situation());
    return [...new Set(this.state.hints)].filter((say) => say === cause || written.includes(say));
  }

  ownCause(): OwnCause | undefined {
    return this.#examined?.after === this.#lastChange() ? this.#examined.cause : undefined;
  }

  prepareHint(): Promise<void> | undefined {
    if (!this.#hasSuspects()) return undefined;
    const [after, changes] = [this.#lastChange(), this.#activity.changingCommands()];
    return findOwnCause(this.prepared.world, this.#lesson, this.state, changes).then((cause) => {
      this.#examined = { after, cause: cause ?? this.ownCause() };
    });
  }

  hintInMs(): number {
    if (this.isSolutionShown() || isAchieved(this.focus(), this.state) || !this.hasComingHint())
      return Number.POSITIVE_INFINITY;
    if (this.#lastHint === undefined || this.prepared.shell.history().length > this.#lastHint.typed) return 0;
    return Math.max(0, this.#lastHint.atMs + hintPauseMs - this.#clock());
  }

  /** Call it after an attempt that is no command of the shell. */
  endHintPause(): void {
    this.#lastHint = undefined;
  }

  hint(): boolean {
    const hint = this.hintInMs() > 0 ? undefined : this.#comingHint();
    if (hint === undefined) return false;
    const { stepId } = this.focus();
    this.#lastHint = { atMs: this.#clock(), typed: this.prepared.shell.history().length };
    this.#change((draft) => {
      draft.hints.push(hint.say);
      if (stepId !== undefined) draft.hintTasks = { ...this.#state.hintTasks, [hint.say]: stepId };
    });
    return true;
  }

  noteAdvice(kind: AdviceKind): void {
    this.#change((draft) => {
      draft.hints.push(keyOfAdvice(kind, draft.hints));
    });
  }

  noteOffer(line: string): void {
    this.#activity.noteOffer(line);
  }

  noteStanding(stepId: string, standing: Standing): void {
    if (JSON.stringify(standing) === JSON.stringify(this.#state.standings?.[stepId] ?? {})) return;
    this.#change((draft) => {
      draft.standings = { ...this.#state.standings, [stepId]: standing };
    });
  }

  isSolutionShown(): boolean {
    const { stepId } = this.focus();
    return stepId === undefined ? this.#state.isSolutionShown : this.#state.solutionsShown?.includes(stepId) === true;
  }

  peek(): void {
    const { stepId } = this.focus();
    this.#change((draft) => {
      draft.isSolutionShown = true;
      if (stepId !== undefined) draft.solutionsShown = [...(draft.solutionsShown ?? []), stepId];
    });
  }

  demonstrate(change: () => void): void {
    const isOpen = unsolved(this.#step().goals, this.state).length > 0;
    const { inputCount, inputsSince } = this.prepared.world;
    const [end, excuse] = [this.#activity.attribute(true), this.#shortCuts.beforeText(this.#task())];
    this.#isDemonstrated = true;
    change();
    end();
    excuse();
    if (isOpen && !this.isSolutionShown() && inputsSince(inputCount).some(({ input }) => isChange(input))) this.peek();
  }

  nameCause(cause: string): void {
    if (this.isSolved()) return;
    this.#change((draft) => {
      draft.cause = cause;
    });
  }

  hasOwnChange(): boolean {
    this.watchers.noticeRewind();
    return this.#activity.hasOwnChange();
  }

  isFixTyped(): boolean {
    const changing = this.#activity.changingCommands();
    // The learner's own kubectl changes the cluster without a command here.
    const isTyped = (command: RecordedCommand) => !command.isOffered && !isOffered(this.#lesson, command.line);
    return this.hasOwnChange() && (changing.length === 0 || changing.some(isTyped));
  }

  seen({ evidence }: Question): string | undefined {
    return this.#evidence.seen(evidence) ?? (this.#state.cause || undefined);
  }

  saw(texts: readonly string[]): string | undefined {
    return this.#evidence.seen(texts);
  }

  shown(question: Question): string | undefined {
    return this.#doubted.some(({ ask }) => ask === question) ? undefined : this.#evidence.shown(question.shownBy);
  }

  hasRun(line: string): boolean {
    return this.#evidence.hasRun(line);
  }

  lastWork(): LineWork | undefined {
    return this.#lastWork;
  }

  progressOf(index: number): CommandProgress | undefined {
    return this.#work.progressOf(this.state.stepIndex, index);
  }

  holds(conditions: readonly HintCondition[]): boolean {
    return allHold(conditions, { ...this.#situation(), ...commandsSeenBy(this.#lesson, this.#activity.commandsRun()) });
  }

  rewrite(next: Lesson): void {
    const { stepIndex } = this.#state;
    this.#state = adaptedTo(this.#state, stepIdsOf(this.#lesson), next);
    for (const goal of this.#solvedAtUs.keys()) if (!this.#state.solved.includes(goal)) this.#solvedAtUs.delete(goal);
    this.#schedule.discardRunning();
    this.#schedule.requestAgain();
    this.#lesson = next;
    this.#evidence = createEvidenceRecorder(next);
    this.#work = this.#createWork();
    if (this.#state.stepIndex !== stepIndex) this.watchers.stepOpened();
  }

  moments(): readonly Moment[] {
    return this.#moments.after([this.state, this.#lesson], () => this.problems());
  }

  keep(): SavedRun {
    return {
      state: this.state,
      stepIds: stepIdsOf(this.#lesson),
      typed: this.prepared.shell.history(),
      activity: this.#activity.keep(),
      inventory: this.#shortCuts.keep(),
      moments: this.#moments.keep(),
      witness: this.#evidence.keep(),
    };
  }

  async observe(): Promise<boolean> {
    const before = this.state;
    this.#moments.catchUp(this.#openTask());
    this.#passTime();
    const [nowUs, changedAtUs] = [this.prepared.world.now, this.#activity.changedAtUs()];
    if (this.#isGraded() && !this.#wasGraded) this.#beginGrading();
    else if (!this.#schedule.isDue(nowUs, changedAtUs)) return false;
    this.#wasGraded = this.#isGraded();
    await this.#grade(this.#schedule.begin(nowUs, changedAtUs), nowUs);
    // The moments note when a problem goes, also if no screen asks for them.
    this.moments();
    return this.#state !== before;
  }

  async lookAhead(isWanted: () => boolean | Promise<boolean>): Promise<void> {
    const open = unsolved(this.#watched(), this.state);
    const goals = Object.fromEntries(Object.entries(this.#lesson.goals).filter(([id]) => open.includes(id)));
    const note = (expected: ExpectedGoals) =>
      this.#change((draft) => {
        for (const [id, goal] of Object.entries(draft.goals))
          if (goal.expectedAt !== expected[id]) goal.expectedAt = expected[id];
      });
    note(await lookAhead(this.prepared.world, { goals, weak: this.#lesson.weak }, isWanted, note));
  }

  protected hasComingHint(): boolean {
    return this.#comingHint() !== undefined || (this.#examined?.after !== this.#lastChange() && this.#hasSuspects());
  }

  /** Whether the commands of the steps do the same in a copy of the cluster. */
  protected canTryCommands(): boolean {
    return true;
  }

  protected edits(): readonly Edit[] {
    return this.#moments.edits();
  }

  protected problems(): readonly Problem[] {
    return problemsOf(this.#lesson, this.#state);
  }

  /** Runs a line of the learner, and records its output and its changes. */
  protected async runCommand(shell: Shell, ...[line, write, signal]: Parameters<Shell['run']>): Promise<number> {
    this.watchers.noticeRewind();
    const equal = commandsEqualTo(line, shownCommands(this.#lesson), this.prepared.world.kernel.state);
    this.#passTime();
    const begun = this.#work.begin(line, this.#state.stepIndex);
    // From here on the line has the lesson's spelling, because a pod that it names may be gone after it.
    const spelled = equal[0] ?? line;
    const isInText = equal.some((command) => isFromText(this.#lesson, command));
    // The line may be another spelling of a command in the text. `#judge` decides that when the line has ended.
    const mayBeText = isInText || begun.due.some(({ command }) => isFromText(this.#lesson, command));
    const end = this.#activity.begin({ line, spelled }, mayBeText, this.#taskInHand());
    const hear: typeof write = (output, paged) => {
      this.#evidence.hear(output);
      write(output, paged);
    };
    const excuse = mayBeText ? this.#shortCuts.beforeText(this.#task()) : undefined;
    // The text's commands on the way to a task set it up, and may break something.
    const isBeforeTask = this.#state.farthest < this.#task().step;
    const record = this.#moments.begin(
      isInText && isBeforeTask && !this.hasRun(spelled) ? undefined : this.#openTask(),
    );
    const experiments = openExperiments(this);
    this.#doubted = experiments.filter(
      ({ step }) => !this.#isDemonstrated && this.#work.skippedBy(begun, step).length > 0,
    );
    this.#lastWork = undefined;
    let respelled: string | undefined;
    try {
      const exitCode = await shell.run(line, hear, signal);
      const work = await this.#judge(begun, equal, experiments, this.#activity.noteResult(shell, exitCode));
      respelled = mayBeText && !isInText && work?.isPure ? work.commands[0] : undefined;
      this.#lastWork = work;
      return exitCode;
    } finally {
      this.#doubted = [];
      end();
      // A check may have come between a request and its effect, and a replay now stops the clock.
      if (hasChangedSince(this.prepared.world, begun.inputs)) this.#schedule.makeDue();
      record(respelled !== undefined && isBeforeTask);
      if (respelled !== undefined) this.#activity.respell(respelled);
      if (isInText || respelled !== undefined) excuse?.();
      else this.#activity.claim(begun.inputs);
    }
  }

  /**
   * Records which commands a line has done, and takes back an outcome that it has printed before the experiment took place.
   * @param equal  the commands of all steps that the line equals
   */
  async #judge(begun: BegunLine, equal: readonly string[], experiments: readonly Experiment[], hasFailed: boolean) {
    // The line may have been `rewind`.
    this.watchers.noticeRewind();
    const isPrinted = ({ shownBy }: Question) => this.#evidence.shown(shownBy) !== undefined;
    const lacksOutcome = experiments.some(
      ({ ask, step }) => step === begun.step && ask.shownBy.length > 0 && !isPrinted(ask),
    );
    const work = await this.#work.end(begun, { hasFailed, lacksOutcome });
    const finished = this.#work.finishedAt(begun.step).filter((command) => work?.commands.includes(command));
    const ran = new Set([begun.line, ...equal, ...finished]);
    for (const { ask, command, step } of this.#doubted) {
      if (!(isPrinted(ask) || ran.has(command)) || !(await this.#work.isEarly(begun, step, ask.shownBy))) continue;
      this.#evidence.predicted(ask.shownBy);
      ran.delete(command);
    }
    for (const command of ran) this.#evidence.ran(command);
    this.#passTime();
    return work;
  }

  #createWork(ranEarlier: readonly string[] = []): StepWork {
    const showsSolution = (step: number) =>
      step === this.#state.stepIndex && solutionAt(this.#lesson, step) !== undefined && this.isSolutionShown();
    return new StepWork(this.prepared.world, this.#lesson, {
      canCopy: this.canTryCommands(),
      ranEarlier,
      showsSolution,
    });
  }

  /** Time alone ends a command whose last piece is a wait. */
  #passTime(): void {
    const finished = this.#work.passTime(this.#state.stepIndex);
    if (finished === undefined) return;
    for (const command of finished) this.#evidence.ran(command);
    this.watchers.noteChange();
  }

  #change(recipe: (draft: Draft<RunState>) => void): void {
    this.#state = produce(this.#state, recipe);
  }

  #step() {
    return this.#lesson.steps[this.#state.stepIndex]!;
  }

  /** The task of the farthest step. */
  #task() {
    return taskFor(this.#lesson, this.#state.farthest);
  }

  /** @returns the step of that task; undefined once it is solved */
  #openTask(): number | undefined {
    return isAchieved(this.#task(), this.#state) ? undefined : this.#task().step;
  }

  #watched(): readonly string[] {
    return watchedGoals(this.#lesson, this.#state);
  }

  #isMet(goal: string): boolean {
    return this.state.goals[goal]?.since !== undefined;
  }

  /** @returns the `stepId` of the task in focus, or of the task that the open step leads to */
  #taskInHand(): string | undefined {
    const { goals, stepId } = this.focus();
    return Object.keys(goals).length > 0 ? stepId : taskFor(this.#lesson, this.#state.stepIndex).stepId;
  }

  /** The commands and the hints of other tasks do not count. */
  #situation(task = this.#taskInHand()): Situation {
    const { hints, hintTasks } = this.state;
    const given = hints.filter((say) => (hintTasks?.[say] ?? task) === task);
    const isMet = (goal: string) => this.#isMet(goal);
    const commands = commandsSeenBy(this.#lesson, this.#activity.commandsRun(task));
    return { given, ...checksIn(this.prepared.world), ...commands, isMet };
  }

  #comingHint(): { readonly say: string } | undefined {
    const cause = this.ownCause();
    return cause && !this.state.hints.includes(cause.say) ? cause : nextHint(this.focus(), this.#situation());
  }

  /** Differs after each change or `undo`, and in each task. */
  #lastChange(): string {
    this.watchers.noticeRewind();
    return `${this.#taskInHand()} ${this.#activity.changedAtUs()} ${this.#activity.changingCommands().length}`;
  }

  #hasSuspects(): boolean {
    const { lesson, state } = this;
    return (
      stuckGoals(lesson, state).length > 0 && suspectsAmong(lesson, state, this.#activity.changingCommands()).length > 0
    );
  }

  #hasReachedTask(): boolean {
    return this.#lesson.steps.slice(0, this.#state.farthest + 1).some(hasGoals);
  }

  /** Before the task, only the learner's own changes count: the text's commands may meet the goals on the way. */
  #isGraded(): boolean {
    return this.#hasReachedTask() || this.#activity.hasOwnChange();
  }

  /** Takes back all that was concluded from the part of the history that is gone. */
  #forget(rewind: Rewind): void {
    this.#activity.forget(rewind);
    this.#work.forget(rewind);
    this.#shortCuts.forget(rewind);
    this.#moments.forget(rewind);
    this.#evidence.forgetDeletedPods();
    this.#schedule.discardRunning();
    this.#schedule.checkAgain();
    for (const [goal, atUs] of this.#solvedAtUs) if (atUs > rewind.atUs) this.#solvedAtUs.delete(goal);
    this.#change((draft) => {
      for (const [id, goal] of Object.entries(this.#state.goals)) draft.goals[id] = rewoundGoal(goal, rewind.atUs);
      draft.solved = this.#state.solved.filter((goal) => this.#solvedAtUs.has(goal));
      draft.shortCut = undefined;
      draft.remarks = [];
      draft.weak = [];
      draft.shortCutRemarks = [];
      draft.isMirrorDeleted = false;
    });
  }

  /** Goals that send requests were not watched until now, so nobody knows how long they have held. */
  #beginGrading(): void {
    this.#schedule.requestAgain();
    this.#change((draft) => {
      for (const [id, goal] of Object.entries(this.#state.goals))
        if (goal.since !== undefined && sendsRequests(this.#lesson, id))
          draft.goals[id] = { ...goal, since: this.prepared.world.now, met: false };
    });
  }

  /** Checks the goals and the short cuts, and records the result unless a rewind or a later check has overtaken it. */
  async #grade(number: number, nowUs: number): Promise<void> {
    const isOutdated = () => {
      this.watchers.noticeRewind();
      return this.#schedule.isOutdated(number);
    };
    const results = new Map<string, GoalResult>();
    await this.#checkGoals(results, false);
    const isComplete = this.#needsCompleteCheck(results, nowUs);
    if (isComplete) {
      this.#schedule.requested(nowUs);
      await this.#checkGoals(results, true);
    }
    const isForbidding = this.#isGraded() && lastTask(this.#lesson).openFrom <= this.#state.farthest;
    const taken = isComplete && this.#activity.hasOwnChange() ? this.#shortCuts.taken(this.#task()) : [];
    const forbidden = isComplete && isForbidding ? await firstShortCut(this.prepared.world, this.#lesson) : undefined;
    const refusal = forbidden ?? refusalAmong(taken);
    const check = { lesson: this.#lesson, state: this.#state, results, nowUs, situation: this.#situation() };
    const fleeting = isComplete && !refusal && this.#activity.hasOwnChange() ? await this.#tryRestarts(check) : [];
    const ofFocus = fleeting.filter(({ task }) => task === this.focus());
    const shortCut = isComplete ? (refusal ?? refusalAmong(ofFocus)) : this.#state.shortCut;
    if (isOutdated()) return;
    this.#schedule.apply(number);
    this.#change((draft) => {
      if (shortCut?.en !== draft.shortCut?.en) draft.shortCut = shortCut;
    });
    this.#record(results, nowUs, isComplete, fleeting);
    const isFixed = this.isSolved() && shortCut === undefined && this.#watched().every((id) => this.#isMet(id));
    const weak = !isFixed
      ? []
      : isComplete
        ? await weakFixRemarks(this.#lesson, this.#situation(lastTask(this.#lesson).stepId))
        : this.#state.weak;
    if (isOutdated()) return;
    this.#conclude(weak);
    // The lesson's own remark is more exact than a remark on a general short cut. A reboot gets one even if it has not helped.
    const isJudged = isAchieved(this.#task(), this.state) && weak.length === 0;
    if (isComplete) this.#remarkOn([...taken, ...ofFocus].filter(({ kind }) => isJudged || kind === 'reboot'));
  }

  /** Adds to `results` either the goals that send requests, or the others. */
  async #checkGoals(results: Map<string, GoalResult>, withRequests: boolean): Promise<void> {
    for (const id of this.#watched())
      if (sendsRequests(this.#lesson, id) === withRequests)
        results.set(id, await checkGoal(this.#lesson, id, (predicate) => check(this.prepared.world, predicate)));
  }

  #needsCompleteCheck(results: ReadonlyMap<string, GoalResult>, nowUs: number): boolean {
    // A task may be complete now: its other goals and the short cuts must be up to date.
    const hasGoalChanged = [...results].some(([id, { met }]) => met !== this.#isMet(id));
    const [isSolved, isGraded] = [this.isSolved(), this.#isGraded()];
    const goals = this.#watched().flatMap((id) => this.#state.goals[id] ?? []);
    return (
      this.#schedule.mayRequest(nowUs, { changedAtUs: this.#activity.changedAtUs(), goals, isGraded, isSolved }) ||
      (hasGoalChanged && isGraded) ||
      (this.#hasReachedTask() && isUnrecorded(this.#lesson, this.#state))
    );
  }

  /** @param isComplete  every goal and short cut was checked */
  #record(
    results: ReadonlyMap<string, GoalResult>,
    nowUs: number,
    isComplete: boolean,
    fleeting: readonly UntilRestart[],
  ): void {
    const lesson = this.#lesson;
    this.#change((draft) => {
      for (const [id, result] of results) {
        const before = this.#state.goals[id] ?? unseen;
        // A broken cluster may meet a predicate for a moment; a reason is about the learner's fix.
        const reason = this.#activity.hasOwnChange() ? result.reason : undefined;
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

  /** Updates the remarks, and the list of predictions that can no longer be judged. */
  #conclude(weak: readonly string[]): void {
    const isSolved = this.isSolved();
    const { goals, overtaken } = this.#state;
    const holds = ({ since, reason }: GoalState) => since !== undefined || reason !== undefined;
    const isRepaired = this.#activity.hasOwnChange() && (isSolved || Object.values(goals).every(holds));
    const awaited = awaitedPredictions(this);
    const lists = {
      weak,
      remarks: isSolved ? [] : unaskedHints(this.focus(), this.#situation()),
      overtaken: [...overtaken.filter((id) => !awaited.includes(id)), ...(isRepaired ? awaited : [])].sort(),
    };
    const { world } = this.prepared;
    this.#change((draft) => {
      for (const name of ['weak', 'remarks', 'overtaken'] as const)
        if (lists[name].join() !== this.#state[name].join()) draft[name] = [...lists[name]];
      draft.isMirrorDeleted = !isSolved && this.#evidence.deletedPods().some((pod) => isOnlyMirror(world, pod));
    });
  }

  #remarkOn(taken: readonly TakenShortCut[]): void {
    const texts = taken.map(({ text }) => text);
    if (JSON.stringify(texts) === JSON.stringify(this.#state.shortCutRemarks ?? [])) return;
    this.#change((draft) => {
      draft.shortCutRemarks = texts;
    });
  }
}

/** All languages show the same commands. */
function shownCommands(lesson: Lesson): string[] {
  return lesson.steps.flatMap((_, index) => textCommandsAt(lesson, index, 'en'));
}

/** True for a command that a step on the way to a task shows. */
function isFromText(lesson: Lesson, line: string): boolean {
  const shown = tasksOf(lesson).flatMap(({ leadIn }) => leadIn.flatMap((index) => textCommandsAt(lesson, index, 'en')));
  return shown.includes(line);
}

/** True for a command of any step, except one that opens an editor, where the learner types. */
function isOffered(lesson: Lesson, line: string): boolean {
  const offered = lesson.steps.flatMap((_, index) => scriptOf(lesson, index, 'en'));
  return commandsEqualTo(line, offered).length > 0;
}

/** Older files have only the shell's history, in which any command may have changed something. */
function activityIn(typed: readonly string[]): KeptActivity {
  return { commands: typed.map((line) => ({ line, inputs: 0 })), ownChange: typed.length > 0 ? 0 : undefined };
}
