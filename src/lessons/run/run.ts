/** Runs a lesson: updates its state from the learner's actions. `run-grader.ts` checks its goals, and `hint-giver.ts` gives its hints. */

import type { Shell } from '../../shell/laptop/prompt/shell.ts';
import { isChange } from '../../sim/cluster/world.ts';
import type { Lesson, Question } from '../format/lesson/lesson.ts';
import { stepIdsOf } from '../format/lesson/step-after-edit.ts';
import { type Assignment, solutionAt, tasksOf } from '../format/lesson/tasks.ts';
import type { HintCondition } from '../format/task/goal.ts';
import { createEvidenceRecorder, type EvidenceRecorder } from '../goals/evidence.ts';
import { hasChangedSince } from '../goals/last-change.ts';
import type { Prepared } from '../start/prepare.ts';
import { commandsEqualTo } from '../texts/same-command.ts';
import type { RecordedCommand } from './activity.ts';
import { type AdviceKind, keyOfAdvice } from './advice-keys.ts';
import { piecesAt } from './commands/pieces.ts';
import { type BegunLine, StepWork } from './commands/step-work.ts';
import { HintGiver } from './hint-giver.ts';
import { allHold, commandsSeenBy } from './hints.ts';
import type { Continuation, LessonPlay } from './lesson-play.ts';
import type { CommandProgress, NextPart, Wait } from './line-work.ts';
import type { Edit } from './moments/edit.ts';
import type { Moment, Problem } from './moments/moment.ts';
import { MomentWatch } from './moments/moment-watch.ts';
import { prepareNext } from './onward.ts';
import type { OwnCause } from './own-cause.ts';
import { problemsOf } from './problems.ts';
import { isUndoable, type Rewind } from './rewinds.ts';
import { RunCore } from './run-core.ts';
import { RunGrader } from './run-grader.ts';
import { adaptedTo, focusOf, isAchieved, type RunState, type SavedRun, unsolved } from './run-state.ts';
import { offerBlockFiles } from './script/block-files.ts';
import { scriptOf, textCommandsAt } from './script/demonstration.ts';
import { hashOfSteps } from './script/hash-of-steps.ts';
import { remarksOnReboots } from './short-cuts/reboots.ts';
import { watchShortCuts } from './short-cuts/watch.ts';
import { Timeline } from './timeline/timeline.ts';
import { type Experiment, openExperiments, showingCommand } from './verdicts.ts';
import { Watchers } from './watchers.ts';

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
  readonly timeline: Timeline;
  readonly watchers: Watchers;
  readonly #core: RunCore;
  readonly #hints: HintGiver;
  readonly #grader: RunGrader;
  /** The output that shows the answers to the lesson's questions. */
  #evidence: EvidenceRecorder;
  #work: StepWork;
  /** The line that runs, with the evidence from before it, unless it is the step's next command. It may turn out to be an experiment. */
  #unjudged: { readonly inputs: number; readonly evidence: EvidenceRecorder } | undefined;
  #runningLines = 0;
  /** The running line may print their outcome too early, so it counts only when that line has been judged. */
  #doubted: readonly Experiment[] = [];
  /** A speaker has made changes here, which may be those of an experiment. */
  #isDemonstrated = false;
  readonly #shortCuts: ReturnType<typeof watchShortCuts>;
  readonly #moments: MomentWatch;

  constructor(lesson: Lesson, entered: Prepared, clock = () => performance.now(), kept?: SavedRun) {
    const { shell } = entered;
    const host = { lesson: () => this.#core.lesson, state: () => this.#core.state, watchers: () => this.watchers };
    this.timeline = new Timeline(entered.world, host, kept?.timeline);
    // A task with a judge of its own has no timeline, and the judge tells worlds apart by their identity.
    const world = new.target === Run ? this.timeline.world : entered.world;
    const run: Shell['run'] = (...command) => this.#runLine(shell, ...command);
    this.prepared = { ...entered, world, shell: { ...shell, run } };
    this.watchers = new Watchers(world, () => this.timeline.noticeRewind());
    this.#core = new RunCore(this, lesson, kept);
    this.#evidence = createEvidenceRecorder(lesson, kept?.witness);
    this.#work = this.#createWork(kept);
    if (kept && !kept.done && !lesson.demo)
      this.#work.finish(piecesAt(lesson, this.#core.state.farthest).filter(({ command }) => this.hasRun(command)));
    // The goals come first, because the other watchers read their state.
    this.watchers.add({ timeWentBack: (rewind) => this.#forget(rewind) });
    this.watchers.add({ stepOpened: () => this.#offerFiles() });
    this.#offerFiles();
    this.#shortCuts = watchShortCuts(world, kept?.inventory, remarksOnReboots(lesson));
    this.#moments = new MomentWatch(world, kept?.moments);
    this.#hints = new HintGiver(this.#core, clock);
    this.#grader = new RunGrader(this.#core, this.#shortCuts, () => this.#evidence.deletedPods(), kept);
  }

  get lesson(): Lesson {
    return this.#core.lesson;
  }

  get state(): RunState {
    this.watchers.noticeRewind();
    return this.#core.state;
  }

  focus(): Assignment {
    return focusOf(this.#core.lesson, this.state);
  }

  isStepDone(): boolean {
    const { ask, goals, id } = this.#step();
    return (
      (ask === undefined || this.#core.state.answers[id] !== undefined) && unsolved(goals, this.state).length === 0
    );
  }

  isSolved(): boolean {
    return isAchieved(this.#core.lesson, this.state);
  }

  isFinished(): boolean {
    const { goals, steps } = this.#core.lesson;
    return unsolved(Object.keys(goals), this.state).length === 0 && this.#core.state.stepIndex === steps.length - 1;
  }

  prepareNext(): Promise<Continuation | undefined> | undefined {
    const parts = { work: this.#work, grader: this.#grader, moments: this.#moments, shortCuts: this.#shortCuts };
    if (this.#runningLines === 0) this.timeline.catchUp();
    return prepareNext(this.#core, parts);
  }

  next(): void {
    const { farthest, stepIndex } = this.state;
    if (stepIndex === farthest && stepIndex < this.lesson.steps.length - 1) {
      this.timeline.showOpenStep();
      this.timeline.leaveStep();
    }
    this.#openStep(stepIndex + 1);
  }

  keepRepair(): void {
    this.timeline.adoptExperiment();
    this.#openStep(this.lesson.steps.length - 1);
  }

  #openStep(index: number): void {
    const [watched, task, { stepIndex }] = [this.#core.watched(), this.#core.task(), this.#core.state];
    this.#core.change((draft) => {
      draft.stepIndex = Math.max(0, Math.min(index, this.#core.lesson.steps.length - 1));
      draft.farthest = Math.max(draft.farthest, draft.stepIndex);
    });
    this.timeline.showOpenStep();
    if (this.#core.task() !== task) this.#shortCuts.beginTask();
    if (this.#core.watched().some((id) => !watched.includes(id)) || this.#core.task() !== task)
      this.#grader.schedule.checkAgain();
    if (this.#core.state.stepIndex !== stepIndex) this.watchers.stepOpened();
  }

  back(): void {
    this.#openStep(this.state.stepIndex - 1);
  }

  answer(option: string): void {
    const { ask, id } = this.#step();
    const { answers, stepIndex } = this.#core.state;
    if (ask?.options.includes(option) !== true) return;
    // Output from before the prediction does not show its outcome.
    if (answers[id] === undefined) this.#evidence.predicted(ask.shownBy, showingCommand(this.#core.lesson, stepIndex));
    this.#core.change((draft) => {
      draft.answers[id] = option;
    });
  }

  currentHints(): readonly string[] {
    return this.#hints.currentHints();
  }

  ownCause(): OwnCause | undefined {
    return this.#hints.ownCause();
  }

  prepareHint(): Promise<void> | undefined {
    return this.#hints.prepareHint();
  }

  hintInMs(): number {
    return this.#hints.hintInMs(() => this.hasComingHint());
  }

  /** Call it after an attempt that is no command of the shell. */
  endHintPause(): void {
    this.#hints.endHintPause();
  }

  hint(): boolean {
    return this.#hints.hint();
  }

  noteAdvice(kind: AdviceKind): void {
    this.#core.change((draft) => {
      draft.hints.push(keyOfAdvice(kind, draft.hints));
    });
  }

  noteOffer(line: string): void {
    this.#core.activity.noteOffer(line);
  }

  isSolutionShown(): boolean {
    const { stepId } = this.focus();
    return stepId === undefined
      ? this.#core.state.isSolutionShown
      : this.#core.state.solutionsShown?.includes(stepId) === true;
  }

  peek(): void {
    const { stepId } = this.focus();
    this.#core.change((draft) => {
      draft.isSolutionShown = true;
      if (stepId !== undefined) draft.solutionsShown = [...(draft.solutionsShown ?? []), stepId];
    });
  }

  demonstrate(change: () => void): void {
    const isOpen = unsolved(this.#step().goals, this.state).length > 0;
    const { inputCount, inputsSince } = this.prepared.world;
    const [end, excuse] = [this.#core.activity.attribute(true), this.#shortCuts.beforeText(this.#core.task())];
    this.#isDemonstrated = true;
    change();
    end();
    excuse();
    if (isOpen && !this.isSolutionShown() && inputsSince(inputCount).some(({ input }) => isChange(input))) this.peek();
  }

  nameCause(cause: string): void {
    if (this.isSolved()) return;
    this.#core.change((draft) => {
      draft.cause = cause;
    });
  }

  hasOwnChange(): boolean {
    this.watchers.noticeRewind();
    return this.#core.activity.hasOwnChange();
  }

  isFixTyped(): boolean {
    const changing = this.#core.activity.changingCommands();
    // The learner's own kubectl changes the cluster without a command here.
    const isTyped = (command: RecordedCommand) => !command.isOffered && !isOffered(this.#core.lesson, command.line);
    return this.hasOwnChange() && (changing.length === 0 || changing.some(isTyped));
  }

  seen({ evidence }: Question): string | undefined {
    return this.#judgedEvidence().seen(evidence) ?? (this.#core.state.cause || undefined);
  }

  saw(texts: readonly string[]): string | undefined {
    return this.#judgedEvidence().seen(texts);
  }

  shown(question: Question): string | undefined {
    return this.#doubted.some(({ ask }) => ask === question)
      ? undefined
      : this.#judgedEvidence().shown(question.shownBy);
  }

  hasRun(line: string): boolean {
    return this.#evidence.hasRun(line);
  }

  hasBegunStep(): boolean {
    return this.#work.isBegun(this.state.stepIndex);
  }

  progressOf(index: number): CommandProgress | undefined {
    return this.#work.progressOf(this.state.stepIndex, index);
  }

  nextPartOf(index: number): NextPart | undefined {
    return this.#work.nextPartOf(this.state.stepIndex, index);
  }

  beginWait(index: number): Wait | undefined {
    return this.#work.beginWait(this.state.stepIndex, index, (finished) => this.#noteWaited(finished));
  }

  holds(conditions: readonly HintCondition[]): boolean {
    return allHold(conditions, {
      ...this.#core.situation(),
      ...commandsSeenBy(this.#core.lesson, this.#core.activity.commandsRun()),
    });
  }

  rewrite(next: Lesson): void {
    const { stepIndex } = this.#core.state;
    this.#core.state = adaptedTo(this.#core.state, stepIdsOf(this.#core.lesson), next);
    this.#grader.lessonEdited();
    // A command that has run is not due again because its text has other words.
    const kept = hashOfSteps(next) === hashOfSteps(this.#core.lesson) ? { done: this.#work.keep() } : undefined;
    this.#core.lesson = next;
    this.#evidence = createEvidenceRecorder(next);
    this.#work = this.#createWork(kept);
    this.#offerFiles();
    if (this.#core.state.stepIndex !== stepIndex) this.watchers.stepOpened();
  }

  #offerFiles(): void {
    offerBlockFiles(this.prepared.shell, this.#core.lesson, this.#core.state.stepIndex);
  }

  moments(): readonly Moment[] {
    return this.#moments.after([this.state, this.#core.lesson], () => this.problems());
  }

  keep(): SavedRun {
    return {
      state: this.state,
      stepIds: stepIdsOf(this.#core.lesson),
      typed: this.prepared.shell.history(),
      activity: this.#core.activity.keep(),
      inventory: this.#shortCuts.keep(),
      moments: this.#moments.keep(),
      timeline: this.timeline.keep(),
      done: this.#work.keep(),
      witness: this.#judgedEvidence().keep(),
    };
  }

  async observe(): Promise<boolean> {
    if (this.#runningLines === 0) this.timeline.catchUp();
    if (this.#isInDoubt()) return false;
    const before = this.state;
    this.#moments.catchUp(this.#openTask());
    this.#passTime();
    const checking = this.#grader.checkIfDue();
    if (!checking) return false;
    await checking;
    // The moments note when a problem goes, also if no screen asks for them.
    this.moments();
    return this.#core.state !== before;
  }

  lookAhead(isWanted: () => boolean | Promise<boolean>): Promise<void> {
    return this.#grader.lookAhead(isWanted);
  }

  protected hasComingHint(): boolean {
    return this.#hints.hasComing();
  }

  /** Whether the commands of the steps do the same in a copy of the cluster. */
  protected canTryCommands(): boolean {
    return true;
  }

  protected edits(): readonly Edit[] {
    return this.#moments.edits();
  }

  protected problems(): readonly Problem[] {
    return problemsOf(this.#core.lesson, this.#core.state);
  }

  /** Only a line in the lesson's own cluster counts as work. */
  async #runLine(shell: Shell, ...[line, write, signal]: Parameters<Shell['run']>): Promise<number> {
    const { timeline } = this;
    if (this.#runningLines++ === 0) timeline.catchUp();
    try {
      if (timeline.experiment) return await shell.run(line, write, signal);
      if (timeline.isAway) return await this.#runAtEarlierStep(shell, line, write, signal);
      return await this.runCommand(shell, line, write, signal);
    } finally {
      this.#runningLines--;
      this.#unjudged = undefined;
    }
  }

  /** The output is evidence, unless the line changes that step's cluster. */
  async #runAtEarlierStep(shell: Shell, ...[line, write, signal]: Parameters<Shell['run']>): Promise<number> {
    const { evidence } = this.#doubtLine();
    const exitCode = await shell.run(line, this.#hearing(write), signal);
    this.timeline.catchUp();
    if (this.timeline.experiment) this.#evidence = evidence;
    else this.#evidence.ran(line);
    return exitCode;
  }

  #hearing(write: Parameters<Shell['run']>[1]): typeof write {
    return (output, paged) => {
      this.#evidence.hear(output);
      write(output, paged);
    };
  }

  #doubtLine() {
    const evidence = createEvidenceRecorder(this.lesson, this.#evidence.keep());
    this.#unjudged = { inputs: this.timeline.shown.inputCount, evidence };
    return this.#unjudged;
  }

  /** Whether the running line has done something that may begin an experiment. */
  #isInDoubt(): boolean {
    return this.#unjudged !== undefined && this.timeline.shown.inputsSince(this.#unjudged.inputs).some(isUndoable);
  }

  #judgedEvidence(): EvidenceRecorder {
    return this.#unjudged && this.#isInDoubt() ? this.#unjudged.evidence : this.#evidence;
  }

  /** Runs a line of the learner, and records its output and its changes. */
  protected async runCommand(shell: Shell, ...[line, write, signal]: Parameters<Shell['run']>): Promise<number> {
    this.watchers.noticeRewind();
    const equal = commandsEqualTo(line, shownCommands(this.#core.lesson), this.prepared.world.kernel.state);
    this.#passTime();
    const begun = this.#work.begin(line, this.#core.state.stepIndex);
    // From here on the line has the lesson's spelling, because a pod that it names may be gone after it.
    const spelled = equal[0] ?? line;
    const isInText = equal.some((command) => isFromText(this.#core.lesson, command));
    // The line may be another spelling of a command in the text. `#judge` decides that when the line has ended.
    const mayBeText = isInText || begun.due.some(({ command }) => isFromText(this.#core.lesson, command));
    const end = this.#core.activity.begin({ line, spelled }, mayBeText, this.#core.taskInHand());
    const { isShowing, turn } = this.timeline;
    const earlier = isShowing ? this.#doubtLine().evidence : undefined;
    if (begun.due[0] && begun.whole.includes(begun.due[0])) this.#unjudged = undefined;
    const excuse = mayBeText ? this.#shortCuts.beforeText(this.#core.task()) : undefined;
    // The text's commands on the way to a task set it up, and may break something.
    const isBeforeTask = this.#core.state.farthest < this.#core.task().step;
    // The learner may have typed the same command in an earlier step.
    const isDue = !this.hasRun(spelled) || begun.due.some((piece) => begun.whole.includes(piece));
    const record = this.#moments.begin(isInText && isBeforeTask && isDue ? undefined : this.#openTask());
    const experiments = openExperiments(this);
    this.#doubted = experiments.filter(
      ({ step }) => !this.#isDemonstrated && this.#work.skippedBy(begun, step).length > 0,
    );
    let respelled: string | undefined;
    try {
      const exitCode = await shell.run(line, this.#hearing(write), signal);
      const hasFailed = this.#core.activity.noteResult(shell, exitCode);
      // The line may have been `rewind`, or the learner may have opened another step meanwhile.
      this.watchers.noticeRewind();
      if (this.timeline.turn !== turn) return exitCode;
      const work = await this.#judge(begun, equal, experiments, hasFailed);
      if (earlier && (await this.#work.strays(begun, work)) && this.timeline.turn === turn) {
        this.#evidence = earlier;
        this.timeline.beginExperiment(begun);
      }
      this.timeline.accept();
      respelled = mayBeText && !isInText && work?.isPure ? work.commands[0] : undefined;
      return exitCode;
    } finally {
      this.#doubted = [];
      end();
      // A check may have come between a request and its effect, and a replay now stops the clock.
      if (hasChangedSince(this.prepared.world, begun.inputs)) this.#grader.schedule.makeDue();
      record(respelled !== undefined && isBeforeTask);
      if (respelled !== undefined) this.#core.activity.respell(respelled);
      if (isInText || respelled !== undefined) excuse?.();
      else this.#core.activity.claim(begun.inputs);
    }
  }

  /**
   * Records which commands a line has done, and takes back an outcome that it has printed before the experiment took place.
   * @param equal  the commands of all steps that the line equals
   */
  async #judge(begun: BegunLine, equal: readonly string[], experiments: readonly Experiment[], hasFailed: boolean) {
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

  #createWork(kept: Partial<SavedRun> | undefined): StepWork {
    const showsSolution = (step: number) =>
      step === this.#core.state.stepIndex &&
      solutionAt(this.#core.lesson, step) !== undefined &&
      this.isSolutionShown();
    return new StepWork(this.prepared.world, this.#core.lesson, {
      canCopy: this.canTryCommands(),
      ranEarlier: kept?.done ? [] : (kept?.witness?.commands ?? []),
      doneEarlier: kept?.done,
      showsSolution,
    });
  }

  /** Time alone ends a command whose last piece is a wait. */
  #passTime(): void {
    const finished = this.#work.passTime(this.#core.state.stepIndex);
    if (finished !== undefined) this.#noteWaited(finished);
  }

  #noteWaited(finished: readonly string[]): void {
    for (const command of finished) this.#evidence.ran(command);
    this.watchers.noteChange();
  }

  #step() {
    return this.#core.lesson.steps[this.#core.state.stepIndex]!;
  }

  /** @returns the step of that task; undefined once it is solved */
  #openTask(): number | undefined {
    return isAchieved(this.#core.task(), this.#core.state) ? undefined : this.#core.task().step;
  }

  /** Takes back all that was concluded from the part of the history that is gone. */
  #forget(rewind: Rewind): void {
    this.#core.activity.forget(rewind);
    this.#work.forget(rewind);
    this.#shortCuts.forget(rewind);
    this.#moments.forget(rewind);
    this.#evidence.forgetDeletedPods();
    this.#grader.forget(rewind);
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
