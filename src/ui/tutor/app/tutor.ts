/**
 * Runs the tutor's machine: carries out the effects that it emits, and reports back what they changed. Its parts hold what is not plain data, such as
 * the clusters and the shells. README.md follows a key through it.
 */

import { type Actor, createActor } from 'xstate';
import { InputError } from '../../../platform/input-error.ts';
import { deepEqual } from '../../../sim/k8s/api/equal.ts';
import { memoizeLast } from '../../../sim/lib/memoize-last.ts';
import type { CommandId } from '../../words/command-id.ts';
import type { Channel, Commands } from '../core/channel.ts';
import { type EffectEvent, say } from '../core/outcomes.ts';
import { policyOf } from '../core/policy.ts';
import type { ClusterProvider } from '../live-cluster/cluster-provider.ts';
import { noCluster } from '../live-cluster/static-cluster.ts';
import { lastChange } from '../live-cluster/trace-scroll.ts';
import { OpenExam } from '../modes/exam/open-exam.ts';
import type { Coach } from '../modes/lesson/notes/coach.ts';
import { LessonAnnouncer } from '../modes/lesson/notes/lesson-announcer.ts';
import type { NoteHost } from '../modes/lesson/notes/note-host.ts';
import type { LessonRun } from '../modes/lesson/open/open-lesson.ts';
import { isOtherStep } from '../modes/lesson/step.ts';
import { withOutcomeOf } from '../modes/lesson/view/held-outcome.ts';
import type { LessonView } from '../modes/lesson/view/step-view.ts';
import { controlsOf, type ProjectControls, projectOf } from '../modes/project/project-view.ts';
import { Sandbox } from '../modes/sandbox/sandbox.ts';
import { describeSandboxNotice } from '../modes/sandbox/words.ts';
import type { TalkActor } from '../modes/talk/talk.machine.ts';
import { WelcomeWebsite } from '../modes/website/welcome-website.ts';
import { LessonList } from '../modes/workspaces/lesson-list.ts';
import { Workspaces } from '../modes/workspaces/workspaces.ts';
import { LongOutput } from '../prompt/shell/long-output.ts';
import type { ShellPane } from '../prompt/shell/shell-pane.ts';
import type { SandboxNotice } from '../saving/clusters/sandbox-saver.ts';
import { goOnAfterLeaving } from './after-leaving.ts';
import { Replays } from './commands/slowly.ts';
import { openPrompt, type PromptParts } from './open-prompt.ts';
import type { TutorOptions } from './options.ts';
import type { TutorEvent } from './statechart/events.ts';
import { activeStatesOf, type TutorSnapshot, tutorMachine } from './statechart/machine.ts';
import { createState, type TutorState } from './statechart/state.ts';
import { type Text, textFor } from './text/text.ts';
import { filteredModel } from './views/filtered-model.ts';
import type { ViewModel } from './views/view-model.ts';
import type { ViewPort } from './views/view-port.ts';

export class Tutor implements Channel<ViewModel, TutorEvent> {
  readonly view: ViewPort;
  readonly actor: Actor<typeof tutorMachine>;
  readonly lessonList: LessonList;
  readonly sandbox: Sandbox;
  readonly website: WelcomeWebsite | undefined;
  readonly workspaces: Workspaces;
  readonly exam: OpenExam;
  readonly replays: Replays;
  /** Replaces the options during a talk from the list. Its lessons neither read nor write the learner's progress. */
  chosenTalk: TutorOptions | undefined;
  readonly longOutput: LongOutput = new LongOutput({
    shell: () => this.shell,
    textTurn: () => (this.model().isLoading ? undefined : this.state.textTurn),
    isLong: () => this.view.isAnswerLong?.(this.model()) === true,
    redraw: () => this.#dispatch({ type: 'frame.requested' }),
  });
  readonly noteHost: NoteHost = {
    shell: () => this.shell,
    run: () => this.run,
    longOutput: this.longOutput,
    isOverflowing: () => Boolean(this.view.overflow?.(this.model()).above),
    progress: () => this.options.lessons,
  };
  readonly announcer: LessonAnnouncer;
  readonly coach: Coach | undefined;
  readonly onChange = (): void => this.view.onChange();
  readonly onBug = (error: unknown): void => this.options.onBug(error);
  readonly #options: TutorOptions;
  readonly #commands: Partial<Commands>;
  readonly #pendingEffects: EffectEvent[] = [];
  /** True from an event until its result is reported; events that are sent meanwhile report on its effects. */
  #isInTurn = false;
  readonly #models = new WeakMap<TutorSnapshot, ViewModel>();
  readonly #lastHeldLesson = memoizeLast<LessonView>();
  readonly #lastPages = memoizeLast<readonly number[]>();

  /** Use `createTutor`, which knows the commands of all modes. */
  constructor(options: TutorOptions, view: ViewPort, createCommands: (tutor: Tutor) => Partial<Commands>) {
    this.#options = options;
    this.view = view;
    this.announcer = new LessonAnnouncer(this, this.noteHost, view);
    this.replays = new Replays(
      this,
      () => this.shell,
      view,
      () => this.options.isAuto === true,
    );
    this.lessonList = new LessonList(options.lessons);
    this.sandbox = new Sandbox(options);
    this.workspaces = new Workspaces(this, {
      options: () => this.options,
      lessonList: this.lessonList,
      sandbox: this.sandbox,
      shell: () => this.shell,
      openPrompt: (shell, history) => openPrompt(this, this.#promptParts(), shell, history),
      isPresented: (id) => this.options.talk?.lessonOf(id) !== undefined,
      isInChosenTalk: () => this.chosenTalk !== undefined,
      onLeft: (left) => goOnAfterLeaving(this, left, this.lessonList, this.chosenTalk && (() => this.#endChosenTalk())),
    });
    this.website =
      options.openWelcomeWebsite && new WelcomeWebsite(options.openWelcomeWebsite, () => this.#showWebsite());
    this.exam = new OpenExam(this, options, this.workspaces);
    this.actor = createActor(tutorMachine, {
      input: {
        ...createState(options.language),
        isLarge: options.isLarge === true,
        hasViewsBeside: view.hasViewsBeside === true,
        viewCommands: Object.keys(view.commands ?? {}),
      },
    });
    this.actor.on('effect', (effect) => this.#pendingEffects.push(effect));
    this.actor.subscribe({ error: options.onBug });
    this.actor.start();
    this.#commands = { ...createCommands(this), ...view.commands };
    this.coach = options.createCoach?.(this, this.noteHost, Boolean(view.overflow ?? view.echo));
  }

  get options(): TutorOptions {
    return this.chosenTalk ?? this.#options;
  }

  get state(): TutorState {
    return this.actor.getSnapshot().context;
  }

  get cluster(): ClusterProvider {
    if (this.workspaces.open) return (this.run ?? this.workspaces.open).cluster;
    const { overlay, screen } = this.actor.getSnapshot().value;
    // The menu saves and shares the sandbox, also from the first screen.
    if (!this.website || screen !== 'welcome' || overlay === 'menu') return this.sandbox.cluster;
    return this.website.opened?.cluster ?? this.view.websiteStandIn ?? noCluster;
  }

  /** Undefined unless a lesson or an exercise is open. */
  get run(): LessonRun | undefined {
    return this.workspaces.open?.run;
  }

  /** Undefined unless a project is open. */
  get project(): ProjectControls | undefined {
    return controlsOf(this.run);
  }

  get shell(): ShellPane | undefined {
    return this.exam.shell ?? this.workspaces.open?.shell;
  }

  /** Undefined unless a talk is given. */
  get talk(): TalkActor | undefined {
    return this.actor.getSnapshot().children.talk;
  }

  text(): Text {
    return textFor(this.state.language);
  }

  /** @returns the same object for the same snapshot */
  model(snapshot: TutorSnapshot = this.actor.getSnapshot()): ViewModel {
    const model = this.#models.get(snapshot) ?? this.#modelOf(snapshot);
    this.#models.set(snapshot, model);
    return model;
  }

  send(event: TutorEvent): void {
    if (this.#isInTurn) {
      this.#dispatch(event);
      return;
    }
    this.#isInTurn = true;
    try {
      const hadEffects = this.#dispatch(event);
      if (!this.refresh() && hadEffects) this.#dispatch({ type: 'frame.requested' });
    } finally {
      this.#isInTurn = false;
    }
  }

  give(command: CommandId, how = '', argument = ''): void {
    this.send({ type: 'command.given', command, how, argument });
  }

  begin(id: string | undefined, sharedMark?: string): void {
    this.workspaces.begin(id, sharedMark);
  }

  confirms(command: CommandId, warning: string): boolean {
    if (this.state.askedBefore === command) return true;
    this.askFor(command, warning);
    return false;
  }

  askFor(command: CommandId, question: string): void {
    this.send({ type: 'confirmation.asked', command });
    this.say(question);
  }

  say(sentence: string): void {
    const outcome = say(this.model(), sentence);
    if (outcome.type === 'effect') this.#carryOut(outcome);
    else this.send(outcome);
  }

  fail(error: unknown): void {
    if (error instanceof InputError) this.say(error.message);
    else this.options.onBug(error);
  }

  load(work: Promise<void>, sticky: string = this.text().lesson.preparing): Promise<void> {
    this.send({ type: 'loading.began', sticky });
    return work
      .catch((error) => this.fail(error))
      .finally(() => {
        this.send({ type: 'loading.ended' });
        this.view.onLoaded?.();
      });
  }

  refresh(): boolean {
    if (this.shell?.terminal.isWaiting) this.longOutput.makeRoom();
    const before = this.model();
    const lesson = this.#lessonAfter(before);
    const pages = this.#pagesOf({ ...before, lesson });
    if (lesson === before.lesson && pages.join() === before.state.reading.pages.join()) return false;
    const isStagePassed = projectOf(lesson) && lesson?.isStepDone && !before.lesson?.isStepDone;
    if (isStagePassed || (lesson?.isFinished && !before.lesson?.isFinished)) this.lessonList.invalidate();
    // A step about the trace shows it from the learner's last change on.
    const opensTrace = lesson?.stepIndex !== before.lesson?.stepIndex && lesson?.show.includes('trace');
    this.#dispatch({ type: 'lesson.changed', lesson, pages, trace: opensTrace ? lastChange(this.cluster) : undefined });
    const isNewStep = isOtherStep(before.lesson, lesson);
    this.announcer.announce(isNewStep);
    if (isNewStep) this.coach?.watchers.stepOpened();
    this.coach?.watchers.goalsChecked();
    return true;
  }

  /** Time alone asks for a frame only if the screen would differ. The coach counts the seconds either way. */
  noteSecond(): void {
    const model = this.model();
    if (!this.view.holdsStill?.() || !deepEqual(this.#lessonAfter(model), model.lesson)) this.onChange();
    else if (model.lesson) this.coach?.watchers.goalsChecked();
  }

  /** Stops a try and the learner's program, saves the sandbox if the user changed something, and prints what was not saved as usual. Call it after the open lesson is saved. */
  keepAtExit(): void {
    this.project?.stopTry();
    this.project?.setShown(false);
    const problem = this.sandbox.keep();
    const lines = [
      ...this.takeSavingNews(({ kind }) => kind === 'renamed'),
      ...(problem ? [this.text().save.problem(problem)] : []),
    ];
    for (const line of lines) this.options.platform.program.complain(`${line}\n`);
  }

  /** @returns a sentence for each cluster that could not be saved since the last call, or has got another name because of another tutor */
  takeSavingNews(isTold = (_notice: SandboxNotice) => true): readonly string[] {
    const { otherTutor } = this.text().save;
    const aboutLesson = (name: string) =>
      this.run?.isContinuedElsewhere() ? otherTutor.openLesson(name) : otherTutor.leftLesson(name);
    const lessonCopies = this.options.lessons.takeCopies();
    const notices = this.sandbox.takeNotices().filter(isTold);
    return [
      ...lessonCopies.map(aboutLesson),
      ...notices.map((notice) => describeSandboxNotice(notice, this.state.language)),
    ];
  }

  #endChosenTalk(): void {
    this.talk?.getSnapshot().context.presenter.close();
    this.chosenTalk = undefined;
  }

  #promptParts(): PromptParts {
    return {
      openShell: () => this.shell,
      run: () => this.run,
      coach: this.coach,
      longOutput: this.longOutput,
      echo: this.view.echo,
      hasPager: () => this.view.hasPager === true && !this.options.isAuto,
      replays: this.replays,
    };
  }

  /** A view model keeps its cluster until the next event. */
  #showWebsite(): void {
    this.send({ type: 'frame.requested' });
    this.view.onChange();
  }

  /** @returns whether the event had effects */
  #dispatch(event: TutorEvent): boolean {
    const { language } = this.state;
    this.actor.send(event);
    if (this.state.language !== language) this.options.onLanguage?.(this.state.language);
    const effects = this.#pendingEffects.splice(0);
    for (const effect of effects) this.#carryOut(effect);
    return effects.length > 0;
  }

  #carryOut({ effect, how, argument }: EffectEvent): void {
    this.#commands[effect]?.(how, argument);
  }

  #lessonAfter({ lesson: before, state }: ViewModel): LessonView | undefined {
    const view = this.run?.view(state.language);
    if (!view || !before || isOtherStep(before, view) || !this.cluster.slowly?.isBeforeOutcome) return view;
    return this.#lastHeldLesson([view], () => withOutcomeOf(before, view));
  }

  #pagesOf(model: ViewModel): readonly number[] {
    const { height, isLarge, isZoomed, language, bigScreen, width } = model.state;
    const content = [model.screen, model.lesson, model.textPage?.text, model.exam?.openTask?.task, bigScreen, language];
    return this.#lastPages([...content, width, height, isLarge, isZoomed], () => this.view.pages(model));
  }

  #modelOf(snapshot: TutorSnapshot): ViewModel {
    const { lessonList, options } = this;
    const { context: state } = snapshot;
    const { language, lesson } = state;
    const text = textFor(language);
    const where = activeStatesOf(snapshot);
    const textPage = this.workspaces.open?.page?.view(language);
    const turn = lesson && !options.isOnlyLesson ? lessonList.turnAfter(lesson, state) : undefined;
    return filteredModel({
      ...where,
      policy: policyOf(where.screen, lesson),
      state,
      text,
      cluster: this.cluster,
      found: () => lessonList.found(state),
      allLessons: lessonList.all(language),
      overview: () => options.lessons.overview(),
      lesson,
      textPage,
      following: turn ?? (lesson?.isFinished ? lessonList.after(lesson, state) : textPage?.following),
      terminal: this.shell?.terminal,
      exam: this.exam.viewOf(state.exam),
      unfinishedExam: options.exams?.unfinished,
      unfinishedIncidents: options.lessons.unfinishedIncidents(),
      savedExams: () => options.exams?.saved,
      progressPath: options.platform.download ? text.help.browser : options.progressPath,
      examEditor: () => options.editors?.examEditor(),
      lastFlip: () => this.website?.opened?.lastFlip(),
      savedMoments: () => this.sandbox.savedMoments(),
      sandboxPath: () => this.sandbox.place.path,
    });
  }
}
