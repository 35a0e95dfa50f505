/** An open lesson, incident or exercise: it carries out what the learner does, on a run and a cluster that a restart replaces. */

import { type Lesson, newTermsByStep } from '../../../../../lessons/format/lesson/lesson.ts';
import { seedOf } from '../../../../../lessons/format/lesson/seeds.ts';
import type { AdviceKind } from '../../../../../lessons/run/advice-keys.ts';
import type { Continuation, LessonPlay } from '../../../../../lessons/run/lesson-play.ts';
import { commandsBeforeAnswer } from '../../../../../lessons/run/script/demonstration.ts';
import type { Timeline } from '../../../../../lessons/run/timeline/timeline.ts';
import { type Tried, tryInCopy } from '../../../../../lessons/run/try-in-copy.ts';
import type { Attempt } from '../../../../../lessons/skills/attempt.ts';
import type { SaveProblem } from '../../../../../platform/save-problem.ts';
import type { Language } from '../../../../../sim/lib/language.ts';
import { memoizeLast } from '../../../../../sim/lib/memoize-last.ts';
import type { Leader } from '../../../../cluster/time/leader.ts';
import { componentOf } from '../../../../pictures/scene/component-of.ts';
import type { ClusterProvider } from '../../../live-cluster/cluster-provider.ts';
import type { WorldProvider } from '../../../live-cluster/provider.ts';
import { commandsOfLesson } from '../../../prompt/shell/composing.ts';
import { commandsOfTask } from '../../../prompt/shell/task-words.ts';
import type { OpenedLesson } from '../../../saving/clusters/saved-lesson.ts';
import { progressOf } from '../../../saving/progress/progress-recorder.ts';
import { chooseMode, type Mode } from '../mode.ts';
import { type EndPage, endPagesOf } from '../view/ending.ts';
import { taskOf } from '../view/lesson-view.ts';
import type { LessonView } from '../view/step-view.ts';
import { GoalPredictor } from '../watchers/goal-predictor.ts';
import { type LessonWatchers, watchRun } from '../watchers/lesson-watchers.ts';
import type { Arrival, ArrivalNotes } from './arrival.ts';
import { type Beginning, beginLesson, playedUpTo } from './beginning.ts';
import { clusterOf } from './lesson-cluster.ts';
import { LessonRecords } from './lesson-records.ts';
import { LessonReload } from './lesson-reload.ts';
import type { Extension, OpenLessonOptions } from './options.ts';
import { stageOf } from './timeline-stage.ts';
import { type ViewFacts, wholeViewOf } from './whole-view.ts';

/** The public members of `OpenLesson`, which a test can fake. */
export type LessonRun = Omit<OpenLesson, 'cluster'> & { readonly cluster: ClusterProvider };

/** What to do at a step when the lesson plays automatically. */
interface Autoplay {
  /** Id of the right option. */
  readonly answer: string | undefined;
  /** Commands to run before answering; once the evidence is printed, the rest can be skipped. */
  readonly commands: readonly string[];
}

export async function openLesson(lesson: Lesson, options: OpenLessonOptions): Promise<OpenLesson> {
  const { extension, isTalk = false, linkedStep } = options;
  const mode = chooseMode(lesson, { given: extension?.mode, isAtLinkedStep: linkedStep !== undefined, isTalk });
  return new OpenLesson(lesson, mode, options, await beginLesson(lesson, mode.policy, options));
}

export class OpenLesson {
  readonly id: string;
  /** Commands from before the lesson was saved. */
  readonly typedBefore: readonly string[];
  arrival: Arrival;
  readonly arrivalNotes: ArrivalNotes;
  readonly extension: Extension | undefined;
  #run: LessonPlay;
  #cluster: WorldProvider;
  #watchers: LessonWatchers;
  #typedEarlier: readonly string[];
  readonly #mode: Mode;
  readonly #options: OpenLessonOptions;
  readonly #records: LessonRecords;
  readonly #reload: LessonReload;
  readonly #predictor = new GoalPredictor(() => this.#run);
  readonly #newTerms: readonly (readonly string[])[];
  /** The language of the last view, which the shell and the timeline use too. */
  #language: Language = 'en';
  #showsMore = false;
  #hasReadCause = false;
  #leader: Leader | undefined;
  readonly #lastView = memoizeLast<LessonView>();

  constructor(lesson: Lesson, mode: Mode, options: OpenLessonOptions, beginning: Beginning) {
    const { arrival, edit, keptAside, left, run } = beginning;
    this.id = options.extension?.id ?? lesson.id;
    this.extension = options.extension;
    this.#run = run;
    this.#mode = mode;
    this.#options = options;
    this.#reload = new LessonReload(lesson, (rewritten) => this.#followFiles(rewritten), options.watch);
    this.#cluster = this.#openCluster(left);
    this.#openTimeline(left);
    this.#records = new LessonRecords(beginning, lesson, mode.policy, options, () =>
      this.timeline.isAway ? this.timeline.branch.past.commands : this.cluster.history.commands,
    );
    this.#watchers = this.#watchRun();
    // The big screen marks no term, but a screen reader lists them in a talk too.
    const { explainsTerms, isScripted } = mode.policy;
    this.#newTerms = explainsTerms || isScripted ? newTermsByStep(lesson, options.knownTerms) : [];
    this.arrival = arrival;
    this.arrivalNotes = {
      ...edit,
      keptAside,
      lost: left?.lost ?? [],
      movedExperiment: left?.movedExperiment,
      demo: lesson.demo,
    };
    this.typedBefore = left?.lesson.run.typed ?? [];
    this.#typedEarlier = edit.movedTo === undefined ? this.typedBefore : [];
    this.#records.recordProgress();
    if ((edit.movedTo ?? left?.movedExperiment) !== undefined) this.#records.saveCluster();
  }

  get cluster(): WorldProvider {
    return this.extension?.cluster ?? this.#cluster;
  }

  get timeline(): Timeline {
    return this.#run.timeline;
  }

  /** True on the last step with no open goal. */
  get isFinished(): boolean {
    return this.#mode.policy.canSkip ? this.#stepKind() === 'debrief' : this.#run.isFinished();
  }

  get autoplay(): Autoplay {
    const { lesson, state } = this.#run;
    const answer = lesson.steps[state.stepIndex]?.ask?.answer;
    return { answer, commands: commandsBeforeAnswer(lesson, state.stepIndex, this.#language) };
  }

  /** Why progress could not be saved, if so. */
  get saveProblem(): SaveProblem | undefined {
    return this.#records.saver.problem;
  }

  /** The recorded result. An exercise has a result once it is solved or answered, or its solution is shown. */
  get attempt(): Attempt | undefined {
    return this.#records.attempts.attempt;
  }

  /** Whether another tutor has saved its own work on this lesson. */
  isContinuedElsewhere(): boolean {
    return this.#records.saver.isTaken();
  }

  /** Whether the task has failed a proof that ended after it was opened. Its id then opens the replacement. A task that has a result stays. */
  isRefused(): boolean {
    return !this.attempt && !this.#run.isSolved() && this.#options.isRefused?.() === true;
  }

  /** @returns the same object until the lesson, its cluster or its shell has changed */
  view(language: Language): LessonView {
    this.#language = language;
    const [run, { extension }] = [this.#run, this];
    // Reading the watchers' revision notices a rewind, which may change the state.
    const revisions = [run.watchers.revision, this.cluster.revision, this.cluster.second, extension?.revision];
    const { lesson, state } = run;
    // The pause between two hints passes in real time.
    const hintInSeconds = state.hints.length > 0 && Math.ceil(run.hintInMs() / 1_000);
    const facts: ViewFacts = {
      run,
      lesson,
      state,
      revision: [...revisions, hintInSeconds].join(),
      mode: this.#mode,
      extension,
      language,
      showsMore: this.#showsMore,
      isFollowing: this.#leader?.step() === state.stepIndex,
      holdsClock: this.#cluster.pauses.isPausedBy('step'),
      isWatching: this.#watchers.timeLapse?.isPlaying,
      result: this.attempt,
      hasUsedView: this.#records.attempts.help.hasUsedView === true,
      fitted: this.#watchers.setbacks?.solution,
      newTerms: this.#newTerms[state.stepIndex],
      typedEarlier: this.#typedEarlier,
      warning: this.#reload.warning(language),
      ending: this.#records.ending(language),
      endPage: this.#endPage(),
      recheck: run.isSolved() ? this.#watchers.rechecks?.recheck : undefined,
    };
    return this.#lastView(Object.values(facts), () => wholeViewOf(facts));
  }

  /** Call it before `next`. @returns undefined if the next step can open at once */
  prepareNext(): Promise<Continuation | undefined> | undefined {
    return this.#run.prepareNext();
  }

  /** Goes to the last page with an experiment that meets the lesson's goals. */
  keepRepair(): void {
    this.#run.keepRepair();
    this.#records.recordProgress();
  }

  next(): void {
    if (this.#endPage() === 'cause') this.#turnEnd(true);
    // The next step shows the commands that answer the question, so leaving it unanswered skips the exercise.
    else if (this.#mode.policy.canSkip && !this.attempt && this.#stepKind() !== 'read') this.skip();
    else this.#openNextStep();
  }

  back(): void {
    const staysAtStep = this.#hasReadCause && this.#endPage() === 'ending';
    this.#turnEnd(false);
    if (!staysAtStep) this.#run.back();
  }

  /** Only in an exercise. Goes to its end, which proves no skill unless the exercise already has a result. */
  skip(): void {
    this.giveUp();
    while (this.#run.state.stepIndex < this.#run.lesson.steps.length - 1) this.#openNextStep();
  }

  /** Call when the learner moves on: an exercise without a result is recorded as skipped. */
  giveUp(): Attempt {
    return this.#records.attempts.giveUp(this.#run);
  }

  /** Replaces the cause on the last step with the rest of the debrief, until the step changes. */
  showMore(isShown = true): void {
    this.#showsMore = isShown;
  }

  answer(option: string): void {
    this.#records.noticeHelp();
    this.#run.answer(option);
    this.#records.recordProgress();
  }

  /** Some hints need an experiment, so call it before `hint`. */
  prepareHint(): Promise<void> | undefined {
    return this.#run.prepareHint()?.then(() => this.#run.watchers.noteChange());
  }

  hint(): void {
    this.#run.hint();
    this.#records.noticeHelp();
  }

  /** Call when a remark of the coach has supplied a part of a command, which counts as a hint. */
  noteAdvice(kind: AdviceKind = 'remark'): void {
    this.#run.noteAdvice(kind);
    this.#records.noticeHelp();
  }

  /** The commands, with solutions and wrong fixes, from which the learner may compose a line. */
  commands(language: Language): readonly string[] {
    const { lesson, state } = this.#run;
    if (this.#mode.policy.composes !== 'everyTask') return commandsOfLesson(lesson, language);
    const { isSecret } = taskOf(this.#run, state.farthest);
    return commandsOfTask({ lesson, stepIndex: state.stepIndex, language, isSecret });
  }

  /** Call before the shell runs a line that the learner has not written, such as that of a picture's control. */
  noteOffer(line: string): void {
    this.#run.noteOffer(line);
  }

  /** Only in an exercise. Call it when the learner opens a view such as the X-ray, which counts as help. */
  noteView(): void {
    this.#records.attempts.noteView(this.#run);
  }

  /** Fits the solution to the learner's cluster, so call it before `peek`. @returns undefined if that needs no trial */
  prepareSolution(): Promise<void> | undefined {
    return this.#watchers.setbacks?.fitSolution();
  }

  /** Shows a solution; the lesson then does not count as solved without help. */
  peek(): void {
    this.#records.noticeHelp();
    this.#run.peek();
    this.#records.noticeHelp();
    // The solution of an exercise's question stands on the step after it.
    if (this.#mode.policy.canSkip && this.#stepKind() === 'predict') this.#openNextStep();
  }

  /** Runs the lines in a copy of the cluster, at the learner's place. @returns undefined if they cannot be tried there */
  tryInCopy(lines: readonly string[]): Promise<Tried | undefined> {
    return tryInCopy(this.#run, lines, (copy) => this.#watchers.setbacks?.goalLostIn(copy));
  }

  /** Call when `why` has revealed the cause; the lesson then does not count as solved without help. */
  nameCause(cause: string): void {
    this.#run.nameCause(cause);
    this.#records.noticeHelp();
  }

  /** @returns the X-ray's id of the component or object that the lesson is about */
  component(): string | undefined {
    return componentOf(this.#run.prepared.world, this.#run.lesson);
  }

  /** Only in an incident: the links to its causes that the learner has seen. */
  linksFound(): readonly number[] {
    return this.#run.linksFound?.() ?? [];
  }

  /** Makes the cluster repeat the speaker's, and leaves the answers to questions to the speaker. */
  follow(leader: Leader): void {
    this.#leader = leader;
    this.#watchers.stopAids();
    this.timeline.close();
    this.cluster.follow(leader, (replay) => this.#run.demonstrate(replay));
  }

  /** Restarts the lesson with a new cluster, which replaces `cluster`. */
  async restart(): Promise<void> {
    const { begin, startsAnew, store, watch } = this.#options;
    const { lesson } = this.#reload;
    // With --watch, the author continues at the same step. That step needs the commands before it.
    const stepIndex = watch && !(lesson.demo && this.isFinished) ? this.#run.state.stepIndex : 0;
    const played = lesson.demo || this.timeline.isOpen ? await playedUpTo(lesson, stepIndex, begin, false) : undefined;
    this.#records.noticeHelp();
    this.#records.seed = seedOf(lesson, startsAnew ? undefined : progressOf(store, lesson.id));
    this.#continueIn(await begin(lesson, this.#records.seed, played), played);
    this.#reload.restart();
    this.#records.restart();
    for (let step = this.#run.state.stepIndex; step < stepIndex; step++) this.#run.next();
  }

  /** Runs at full speed until the goals predicted to be met are met. */
  goToGoal(): Promise<void> {
    return this.#predictor.skipToGoals();
  }

  /** Begins to let the time pass of the `sleep` that is next in the step's command with this index. */
  watch(index: number): void {
    this.#watchers.timeLapse?.begin(index);
  }

  async skipWatch(): Promise<void> {
    await this.#watchers.timeLapse?.skip();
  }

  /** Gives each watcher a tick. @param onChange  is called whenever one of them has changed the view */
  tick(onChange: () => void): Promise<void> {
    return this.#run.watchers.tick(onChange);
  }

  /** Saves the result and the cluster now. @returns the problem if the cluster cannot be saved */
  keep(): SaveProblem | undefined {
    this.#records.keep();
    return this.extension?.keep?.() ?? this.saveProblem;
  }

  #followFiles(rewritten: Lesson | undefined): void {
    this.#run.watchers.noteChange();
    if (!rewritten) return;
    this.#typedEarlier = [...this.#run.prepared.shell.history()];
    this.#run.rewrite(rewritten);
    this.#records.recordProgress();
  }

  /** Replaces the run and its cluster. */
  #continueIn(run: LessonPlay, left?: OpenedLesson): void {
    this.#run = run;
    this.#records.continueIn(run, left);
    this.#cluster = this.#openCluster(left);
    this.#openTimeline(left);
    this.#watchers = this.#watchRun();
    if (this.#leader) this.follow(this.#leader);
    this.#turnEnd(false);
    this.arrival = 'new';
    this.#typedEarlier = [];
  }

  #openTimeline(left: OpenedLesson | undefined): void {
    if (!this.#mode.policy.hasTimeline) return;
    this.timeline.open(stageOf(this.#cluster), left?.experiment);
    if (left?.experiment?.isOpen) this.timeline.bringBackExperiment();
  }

  #endPage(): EndPage | undefined {
    const pages = this.#run.isFinished() ? endPagesOf(this.#run.lesson, this.#mode.policy) : [];
    return pages.at(this.#hasReadCause ? -1 : 0);
  }

  #turnEnd(hasReadCause: boolean): void {
    this.#hasReadCause = hasReadCause;
    this.#showsMore = false;
  }

  #stepKind(): LessonView['kind'] {
    return this.view(this.#language).kind;
  }

  #openNextStep(): void {
    this.#run.next();
    this.#records.recordProgress();
  }

  #watchRun(): LessonWatchers {
    const run = this.#run;
    return watchRun(run, this.#cluster, {
      policy: this.#mode.policy,
      predictor: this.#predictor,
      language: () => this.#language,
      isCurrent: () => run === this.#run && !this.#options.isReopened?.(),
      records: this.#records,
    });
  }

  #openCluster(left: OpenedLesson | undefined): WorldProvider {
    return clusterOf(this.#run, this.#mode.policy, this.#options, left, {
      onCause: (cause) => this.nameCause(cause),
      endPage: () => this.#endPage(),
      language: () => this.#language,
    });
  }
}
