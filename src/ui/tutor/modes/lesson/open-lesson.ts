/** An open lesson, incident or exercise: its run and its cluster. It carries out the effects of `lesson.machine.ts`, and saves after each of them. */

import { type Lesson, newTermsByStep } from '../../../../lessons/format/lesson/lesson.ts';
import { savedNameOf } from '../../../../lessons/format/lesson/saved-name.ts';
import { seedOf } from '../../../../lessons/format/lesson/seeds.ts';
import { savedStep } from '../../../../lessons/format/lesson/step-after-edit.ts';
import { standaloneTask } from '../../../../lessons/format/lesson/tasks.ts';
import type { LessonPlay } from '../../../../lessons/run/lesson-play.ts';
import { runRecheck } from '../../../../lessons/run/recheck.ts';
import { commandsBeforeAnswer } from '../../../../lessons/run/script/demonstration.ts';
import { type Tried, tryInCopy } from '../../../../lessons/run/try-in-copy.ts';
import type { Attempt } from '../../../../lessons/skills/attempt.ts';
import type { SkillStanding } from '../../../../lessons/skills/learner.ts';
import { addNewFiles } from '../../../../lessons/start/new-files.ts';
import type { SaveProblem } from '../../../../platform/save-problem.ts';
import type { Language } from '../../../../sim/lib/language.ts';
import { memoizeLast } from '../../../../sim/lib/memoize-last.ts';
import type { Leader } from '../../../cluster/time/leader.ts';
import { componentOf } from '../../../pictures/scene/component-of.ts';
import type { Focus } from '../../../pictures/subject/focus.ts';
import { POLICIES, type Policy } from '../../core/policy.ts';
import type { WorldProvider } from '../../live-cluster/provider.ts';
import { commandsOfLesson } from '../../prompt/shell/composing.ts';
import { ClusterSaver, hashOfWorld } from '../../saving/clusters/cluster-saver.ts';
import {
  type LessonFile,
  type OpenedLesson,
  openSavedLesson,
  shareLessonFile,
} from '../../saving/clusters/saved-lesson.ts';
import type { KeptAside } from '../../saving/clusters/unopened-session.ts';
import { ProgressRecorder, progressOf } from '../../saving/progress/progress-recorder.ts';
import type { LessonSummary } from '../course/lesson-summary.ts';
import { type ExerciseFrame, exerciseView } from '../practice/exercise-view.ts';
import type { OpenProject } from '../project/open-project.ts';
import { type AttemptKeeper, createAttemptKeeper, type PlayedExercise } from './attempt-keeper.ts';
import { ClusterExchange } from './cluster-exchange.ts';
import { clusterOf } from './lesson-cluster.ts';
import { describeEnd } from './lesson-end.ts';
import { focusOf, framed, hasSeenCause } from './lesson-frame.ts';
import { LessonReload } from './lesson-reload.ts';
import type { Autoplay, LessonRun } from './lesson-run.ts';
import type { LessonServices } from './lesson-services.ts';
import { taskOf, viewOf, withoutAnswers } from './lesson-view.ts';
import { playedUpTo } from './linked-step.ts';
import { chooseMode, type Mode } from './mode.ts';
import { commandsRunAt } from './own-demo.ts';
import type { LessonView } from './step-view.ts';
import { GoalPredictor } from './watchers/goal-predictor.ts';
import { checkedPercents } from './watchers/goal-watch.ts';
import { type LessonWatchers, watchRun } from './watchers/lesson-watchers.ts';

export interface OpenLessonOptions extends LessonServices {
  /** Called with the progress of restoring a saved cluster, 0…1. */
  readonly onShare: (share: number) => void;
  /** The glossary's terms in the lessons that the learner has solved or may skip. */
  readonly knownTerms: ReadonlySet<string>;
  /** Called with the name of this cluster in the sandbox's menu, if another tutor has continued the lesson. */
  readonly onCopy: (name: string) => void;
  /** Set for an exercise: the facts that its result records, and the words of its series. */
  readonly exercise?: PlayedExercise | undefined;
  readonly frame?: ExerciseFrame | undefined;
  /** Set for a task that is opened before its proof has ended. */
  readonly isRefused?: (() => boolean) | undefined;
  /** Whether this tutor has opened the lesson again. A long check that ends after that must not save over the new run. */
  readonly isReopened?: () => boolean;
  /** The index of the step at which a link opens the lesson. */
  readonly linkedStep?: number | undefined;
  /** Set for a project. */
  readonly project?: OpenProject | undefined;
  readonly standings?: () => readonly SkillStanding[];
  readonly list?: (language: Language) => readonly LessonSummary[];
}

/** The results of opening a lesson. */
interface Opened {
  readonly mode: Mode;
  readonly run: LessonPlay;
  readonly seed: number;
  /** The lesson's entry in the progress. */
  readonly known: ReturnType<typeof progressOf>;
  readonly file: LessonFile | undefined;
  /** The saved lesson that is continued, or else the saved file that could not be opened. */
  readonly left: OpenedLesson | undefined;
  readonly keptAside: KeptAside | undefined;
}

export async function openLesson(lesson: Lesson, options: OpenLessonOptions): Promise<OpenLesson> {
  const name = savedNameOf(lesson);
  const { files, linkedStep, onCopy, onShare, progressPath, startsAnew } = options;
  const mode = chooseMode(lesson, {
    given: givenMode(lesson, options),
    isAtLinkedStep: linkedStep !== undefined,
    isTalk: options.store === undefined,
  });
  const store = mode.policy.isSaved ? options.store : undefined;
  const known = progressOf(store, name);
  // The file counts as read from now on, so a save of another tutor during the opening is noticed.
  const file = store && shareLessonFile(files, progressPath, name, onCopy);
  const saved = store && !startsAnew ? await openSavedLesson(files, progressPath, name, onShare) : undefined;
  const played = linkedStep === undefined ? undefined : await playedUpTo(lesson, linkedStep, options.begin);
  const left = saved && 'world' in saved ? saved : played;
  const keptAside = saved && 'file' in saved ? saved : undefined;
  const seed = left?.lesson.seed ?? seedOf(lesson, startsAnew ? undefined : known);
  // Once the run has begun, a new file would count as the learner's change.
  if (left && left.lesson.describedAs !== hashOfWorld(lesson)) addNewFiles(lesson, left.world);
  const run = await options.begin(lesson, seed, left);
  return new OpenLesson(lesson, options, { mode, run, seed, known, file, left, keptAside });
}

function givenMode(lesson: Lesson, { exercise, project }: OpenLessonOptions): Mode | undefined {
  if (project)
    return { kind: 'project', policy: POLICIES[lesson.project?.programs?.length ? 'project' : 'projectOfManifests'] };
  return exercise && { kind: 'exercise', policy: POLICIES[exercise.mode] };
}

/** `LessonRun` describes the methods that the tutor calls. */
export class OpenLesson implements LessonRun {
  readonly id: string;
  readonly typedBefore: readonly string[];
  readonly arrivalNotes: NonNullable<LessonRun['arrivalNotes']>;
  arrival: LessonRun['arrival'];
  readonly project: OpenProject | undefined;
  #cluster: WorldProvider;
  #run: LessonPlay;
  #seed: number;
  #watchers: LessonWatchers;
  /** The lines from before this visit, or from before the last edit of the lesson. */
  #typedEarlier: readonly string[];
  readonly #exchange = new ClusterExchange();
  readonly #options: OpenLessonOptions;
  readonly #policy: Policy;
  readonly #mode: Mode;
  readonly #reload: LessonReload;
  readonly #saver: ClusterSaver;
  readonly #progress: ProgressRecorder;
  readonly #attempts: AttemptKeeper;
  readonly #predictor = new GoalPredictor(() => this.#run);
  readonly #newTerms: readonly (readonly string[])[];
  /** The language of the last view, which the shell and the timeline use too. */
  #language: Language = 'en';
  #showsMore = false;
  #leader: Leader | undefined;
  /** Counts the pieces of output and the ends of commands, because each may be the evidence for a question. */
  #shellRevision = 0;
  readonly #lastView = memoizeLast<LessonView>();
  readonly #lastFocus = memoizeLast<Focus>();
  readonly #lastEnding = memoizeLast<string>();

  constructor(lesson: Lesson, options: OpenLessonOptions, opened: Opened) {
    const { exercise, linkedStep, now, project, store } = options;
    const { demo } = lesson;
    const { file, keptAside, known, left, mode, run, seed } = opened;
    const { policy } = mode;
    this.id = options.frame?.place.series ?? lesson.id;
    this.project = project;
    this.#run = run;
    this.#seed = seed;
    this.#options = options;
    this.#policy = policy;
    this.#mode = mode;
    this.#reload = new LessonReload(lesson, (rewritten) => this.#rewrite(rewritten), options.watch);
    this.#cluster = this.#openCluster(left);
    // Without its cluster, a task that needs the earlier steps has nothing to build on.
    const isUnfinished = !left && !options.startsAnew && known && !known.done;
    const resumeAt = isUnfinished && !demo && standaloneTask(lesson) ? savedStep(lesson, known) : 0;
    for (let step = 0; step < resumeAt; step++) run.next();
    this.#watchers = this.#watchRun();
    // A file that does not open because of our bug stays, so that a later version can continue from it.
    this.#saver = new ClusterSaver(keptAside?.bug === undefined ? file : undefined, run, left?.lesson);
    const progressStore = policy.recordsProgress ? store : undefined;
    this.#progress = new ProgressRecorder(savedNameOf(lesson), progressStore, now, left?.lesson);
    const { isCounted } = this.#progress;
    this.#attempts = createAttemptKeeper(lesson, {
      exercise,
      now,
      solvedAt: left?.lesson.solvedAt ?? (isCounted ? known?.finishedAt : undefined),
      isRecorded: isCounted,
      store: policy.ratesSkills ? store : undefined,
    });
    this.#newTerms = policy.explainsTerms ? newTermsByStep(lesson, options.knownTerms) : [];
    this.arrival = linkedStep !== undefined ? 'linked' : left ? 'back' : keptAside || resumeAt > 0 ? 'lost' : 'new';
    this.arrivalNotes = { keptAside, lost: left?.lost ?? [], hasOldCluster: this.#saver.hasOtherCluster(lesson), demo };
    this.typedBefore = left?.lesson.run.typed ?? [];
    this.#typedEarlier = this.typedBefore;
    this.#recordProgress();
  }

  get cluster(): WorldProvider {
    return this.project?.trialCluster ?? this.#cluster;
  }

  get isFinished(): boolean {
    return this.#policy.canSkip ? this.#stepKind() === 'debrief' : this.#run.isFinished();
  }

  get autoplay(): Autoplay {
    const { lesson, state } = this.#run;
    const answer = lesson.steps[state.stepIndex]?.ask?.answer;
    return { answer, commands: commandsBeforeAnswer(lesson, state.stepIndex, this.#language) };
  }

  get saveProblem(): SaveProblem | undefined {
    return this.#saver.problem;
  }

  /** The recorded result. An exercise has a result once it is solved or answered, or its solution is shown. */
  get attempt(): Attempt | undefined {
    return this.#attempts.attempt;
  }

  isContinuedElsewhere(): boolean {
    return this.#saver.isTaken();
  }

  /** A task that has a result stays. */
  isRefused(): boolean {
    return !this.attempt && !this.#run.isSolved() && this.#options.isRefused?.() === true;
  }

  view(language: Language): LessonView {
    this.#language = language;
    const run = this.#run;
    // The pause between two hints passes in real time.
    const hintInSeconds = run.state.hints.length > 0 && Math.ceil(run.hintInMs() / 1_000);
    const ofLesson = [run.state, this.#reload.revision, language, this.#showsMore, hintInSeconds, this.attempt];
    const changes = [this.cluster.revision, this.#shellRevision, this.project?.revision, run.watchers.revision];
    const isFollowing = this.#leader?.step() === run.state.stepIndex;
    const { hasUsedView = false } = this.#attempts.help;
    const holdsClock = this.#cluster.pauses.isPausedBy('step');
    return this.#lastView([...ofLesson, isFollowing, hasUsedView, holdsClock, checkedPercents(run), ...changes], () => {
      const ofRun = viewOf(run, run.state.farthest, language, this.#watchers.setbacks?.solution);
      const step = {
        ...ofRun,
        ...(holdsClock && { holdsClock }),
        ...(this.#policy.chainsCommands &&
          !ofRun.ranBefore?.length && { ranBefore: commandsRunAt(run, this.#typedEarlier) }),
        newTerms: this.#newTerms[run.state.stepIndex] ?? [],
      };
      const view = this.#reload.withRemark(
        {
          ...framed(isFollowing ? withoutAnswers(step) : step, run, language, this.#showsMore, this.#ending(language)),
          mode: this.#mode,
        },
        language,
      );
      const { frame } = this.#options;
      const hasBegun = run.prepared.shell.history().length > 0 || run.hasOwnChange();
      if (frame)
        return exerciseView(view, run.lesson, { result: this.attempt, hasBegun, hasUsedView }, frame, language);
      return this.project?.viewOf(view, language) ?? view;
    });
  }

  next(): void {
    // The next step shows the commands that answer the question, so leaving it unanswered skips the exercise.
    if (this.#policy.canSkip && !this.attempt && this.#stepKind() !== 'read') this.skip();
    else this.#openNextStep();
  }

  back(): void {
    this.#showsMore = false;
    this.#run.back();
  }

  skip(): void {
    this.giveUp();
    while (this.#run.state.stepIndex < this.#run.lesson.steps.length - 1) this.#openNextStep();
  }

  /** Call when the learner moves on: an exercise without a result is recorded as skipped. */
  giveUp(): Attempt {
    return this.#attempts.giveUp(this.#run);
  }

  showMore(isShown = true): void {
    this.#showsMore = isShown;
  }

  answer(option: string): void {
    this.#attempts.notice(this.#run);
    this.#run.answer(option);
    this.#recordProgress();
  }

  prepareHint(): Promise<void> | undefined {
    return this.#run.prepareHint()?.then(() => void this.#shellRevision++);
  }

  hint(): void {
    this.#run.hint();
    this.#attempts.notice(this.#run);
  }

  noteAdvice(): void {
    this.#run.noteAdvice();
    this.#attempts.notice(this.#run);
  }

  commands(language: Language): readonly string[] {
    return commandsOfLesson(this.#run.lesson, language);
  }

  noteOffer(line: string): void {
    this.#run.noteOffer(line);
  }

  noteView(): void {
    this.#attempts.noteView(this.#run);
  }

  prepareSolution(): Promise<void> | undefined {
    return this.#watchers.setbacks?.fitSolution();
  }

  peek(): void {
    this.#attempts.notice(this.#run);
    this.#run.peek();
    this.#attempts.notice(this.#run);
    // The solution of an exercise's question stands on the step after it.
    if (this.#policy.canSkip && this.#stepKind() === 'predict') this.#openNextStep();
  }

  tryInCopy(lines: readonly string[]): Promise<Tried | undefined> {
    return tryInCopy(this.#run, lines, (copy) => this.#watchers.setbacks?.goalLostIn(copy));
  }

  nameCause(cause: string): void {
    this.#run.nameCause(cause);
    this.#attempts.notice(this.#run);
  }

  component(): string | undefined {
    return componentOf(this.#run.prepared.world, this.#run.lesson);
  }

  linksFound(): readonly number[] {
    return this.#run.linksFound?.() ?? [];
  }

  recheck(language: Language): ReturnType<LessonRun['recheck']> {
    return runRecheck(this.#run.lesson, this.#run.prepared.world, language);
  }

  follow(leader: Leader): void {
    this.#leader = leader;
    this.#watchers.stopAids();
    this.cluster.follow(leader, (replay) => this.#run.demonstrate(replay));
  }

  async restart(): Promise<void> {
    const { begin, startsAnew, store, watch } = this.#options;
    const { lesson } = this.#reload;
    // With --watch, the author continues at the same step. A demo's step needs the commands before it.
    const stepIndex = watch && !(lesson.demo && this.isFinished) ? this.#run.state.stepIndex : 0;
    const played = lesson.demo && (await playedUpTo(lesson, stepIndex, begin));
    this.#attempts.notice(this.#run);
    this.#seed = seedOf(lesson, startsAnew ? undefined : progressOf(store, lesson.id));
    this.#continueIn(await begin(lesson, this.#seed, played), played);
    this.#reload.restart();
    this.#attempts.restart();
    this.#progress.restart();
    this.#exchange.forget();
    for (let step = this.#run.state.stepIndex; step < stepIndex; step++) this.#run.next();
  }

  async takeExpectedCluster(): Promise<void> {
    const [run, { begin }] = [this.#run, this.#options];
    const { world } = (await begin(run.lesson, this.#seed)).prepared;
    await this.#continueFrom(await this.#exchange.toExpected(run, this.#saver.lessonOf(this.#toSave()), world));
  }

  returnToOwnCluster(): Promise<void> | undefined {
    const own = this.#exchange.toOwn(this.#run);
    return own && this.#continueFrom(own);
  }

  goToGoal(): Promise<void> {
    return this.#predictor.skipToGoals();
  }

  tick(onChange: () => void): Promise<void> {
    return this.#run.watchers.tick(onChange);
  }

  observe(): Promise<boolean> {
    return this.#watchers.goals.check();
  }

  /** Saves the result and the cluster now. @returns the problem if the cluster cannot be saved */
  keep(): SaveProblem | undefined {
    this.#recordResult();
    this.#options.store?.save();
    if (this.#progress.needsCluster) this.#saveCluster();
    else this.#saver.remove();
    return this.project?.keep() ?? this.saveProblem;
  }

  #rewrite(lesson: Lesson): void {
    this.#typedEarlier = [...this.#run.prepared.shell.history()];
    this.#run.rewrite(lesson);
    this.#recordProgress();
  }

  async #continueFrom(left: OpenedLesson): Promise<void> {
    this.#continueIn(await this.#options.begin(this.#run.lesson, this.#seed, left), left);
    this.#attempts.notice(this.#run);
    if (this.#progress.needsCluster) this.#saveCluster();
  }

  /** Replaces the run and its cluster. */
  #continueIn(run: LessonPlay, left?: OpenedLesson): void {
    this.#run = run;
    this.#saver.restart(run, left?.lesson);
    this.#cluster = this.#openCluster(left);
    this.#watchers = this.#watchRun();
    if (this.#leader) this.follow(this.#leader);
    this.#showsMore = false;
    this.arrival = 'new';
    this.#typedEarlier = [];
  }

  #stepKind(): LessonView['kind'] {
    return this.view(this.#language).kind;
  }

  #openNextStep(): void {
    this.#run.next();
    this.#recordProgress();
  }

  /** An exercise may have a result before it is solved. */
  #recordResult(): void {
    if (this.#options.exercise || (!this.#progress.isCounted && this.#run.isSolved())) this.#recordProgress();
  }

  #recordProgress(): void {
    this.#attempts.notice(this.#run);
    // A finished project opens at its end, which is no new success.
    if (this.project && this.#options.store?.progress.lessons[this.id]?.done) this.#progress.isCounted = true;
    this.#progress.record({
      run: this.#run,
      seed: this.#seed,
      attempt: this.attempt,
      ownsFile: !this.#saver.isTaken(),
    });
    if (!this.#progress.needsCluster) this.#saver.remove();
  }

  #saveCluster(): void {
    this.#saver.save(this.#toSave());
  }

  #toSave() {
    return { seed: this.#seed, commands: this.cluster.history.commands, solvedAt: this.attempt?.at };
  }

  /** @returns the paragraph of the last page about this play, Markdown */
  #ending(language: Language): string {
    const { attempt } = this;
    const { list, standings, store } = this.#options;
    if (!store || !this.#policy.isSaved || !attempt || !this.#run.isFinished()) return '';
    return this.#lastEnding([attempt, language], () =>
      describeEnd(this.#run.lesson, attempt, standings?.() ?? [], list?.(language) ?? [], language),
    );
  }

  #focus(language: Language): Focus {
    const [run, { project }] = [this.#run, this];
    const ofProject = [project?.revision, JSON.stringify(project?.programs)];
    return this.#lastFocus([run.state, run.lesson, run.moments(), hasSeenCause(run), language, ...ofProject], () => {
      const isWithheld = this.#policy.withholdsScene && !run.isSolved() && !run.isFinished();
      const focus = { ...focusOf(run, language), isWithheld };
      return project?.focusOf(focus) ?? focus;
    });
  }

  #watchRun(): LessonWatchers {
    const run = this.#run;
    return watchRun(run, this.#cluster, {
      policy: this.#policy,
      predictor: this.#predictor,
      language: () => this.#language,
      isCurrent: () => run === this.#run && !this.#options.isReopened?.(),
      takeReload: () => this.#reload.takeChange(),
      keeper: {
        commandEnded: () => {
          this.#shellRevision++;
          this.#saver.noticeCommand();
          this.#attempts.notice(this.#run);
        },
        goalsChecked: () => {
          this.#recordResult();
          if (this.#progress.needsCluster && this.#saver.isDue()) this.#saveCluster();
        },
      },
    });
  }

  #openCluster(left: OpenedLesson | undefined): WorldProvider {
    // Without a picture, the scene of a project shows what the learner has made.
    const hasFocus = !this.project || this.#run.lesson.picture.length > 0;
    const focus = hasFocus ? (language: Language) => this.#focus(language) : undefined;
    return clusterOf(this.#run, { ...this.#options, isPaused: this.#policy.startsPaused }, left, {
      task: () => taskOf(this.#run, this.#run.state.farthest),
      focus,
      whyGuard: {
        isOpen: () => !this.project && !this.#policy.isAfterExam && !this.#run.isSolved(),
        onCause: (cause) => this.nameCause(cause),
        language: () => this.#language,
      },
      onOutput: () => this.#shellRevision++,
    });
  }
}
