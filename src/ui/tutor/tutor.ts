/**
 * Runs the tutor's machine. `Tutor` holds what is not plain data (the cluster, the lesson's run, the shell), carries out the effects that the
 * machine emits, and reports back what they changed. README.md follows a key through it.
 */

import { type Actor, createActor } from 'xstate';
import { incidentId, planAfter, planOfId } from '../../lessons/incidents/plan.ts';
import { InputError } from '../../platform/input-error.ts';
import type { World } from '../../sim/cluster/world.ts';
import { lastChange } from './cluster/trace-scroll.ts';
import { type CommandId, type Commands, createCommands } from './commands/commands.ts';
import { say } from './decisions/outcome.ts';
import { createExamSession, type ExamSession } from './exam/exam-session.ts';
import { filteredModel, filterLessons } from './filtered-model.ts';
import { withFilter } from './find.ts';
import { createLessonAnnouncer } from './lesson-announcer.ts';
import { aboutArrival } from './lessons/arrival.ts';
import { arrange, lessonAfter, searchedIn } from './lessons/lesson-order.ts';
import { activeStatesOf, type EffectEvent, type TutorEvent, type TutorSnapshot, tutorMachine } from './machine.ts';
import { createMemo } from './memo.ts';
import type { TutorOptions, ViewPort } from './options.ts';
import { policyOf } from './policy.ts';
import { isSeries } from './practice/ids.ts';
import type { SkillsOverview } from './practice/overview.ts';
import type { TalkActor } from './present/talk.machine.ts';
import { type LastCluster, openLastCluster } from './saving/last-cluster.ts';
import { hasLastMoment, lastMoment, sandboxDirectory, savedMoments } from './saving/sandbox-files.ts';
import { keepLastAside } from './saving/unopened-session.ts';
import { openPrompt } from './shell/prompt.ts';
import type { EndedLine, ShellPane } from './shell/shell-pane.ts';
import { createState, type TutorState } from './state.ts';
import type { Text } from './text/en.ts';
import { type Language, textFor } from './text/language.ts';
import type { ClusterProvider, LessonRun, LessonSummary, LessonView, TextPage, TutorShell } from './view.ts';
import type { ViewModel } from './view-model.ts';
import { nameOf } from './words.ts';

export interface Tutor {
  readonly options: TutorOptions;
  readonly view: ViewPort;
  readonly actor: Actor<typeof tutorMachine>;
  readonly state: TutorState;
  /** The current cluster: that of the lesson, or of the first screen and the sandbox. */
  readonly cluster: ClusterProvider;
  /** Undefined on the first screen and in the sandbox. */
  readonly run: LessonRun | undefined;
  readonly shell: ShellPane | undefined;
  readonly exam: ExamSession;
  readonly coach: Coach | undefined;
  /** Undefined until the sandbox is opened. */
  readonly lastCluster: LastCluster | undefined;
  /** Undefined unless a talk is given. */
  readonly talk: TalkActor | undefined;
  text(): Text;
  overview(): SkillsOverview;
  model(snapshot?: TutorSnapshot): ViewModel;
  /** Sends an event to the machine, carries out the effects that it emits, and reports their result. */
  send(event: TutorEvent): void;
  /** Sends the event `command.given`. @param how  the key or word that gave the command */

  give(command: CommandId, how?: string, argument?: string): void;
  /** For an effect: asks to give the same command again before something is lost. @returns true the second time */
  confirms(command: CommandId, question: string): boolean;
  /** Tells the user something: above the prompt if there is one, else in the last row. Backticks mark what can be typed. */
  say(sentence: string): void;
  /** Sends `lesson.changed` if the lesson or its pages have changed, as they do while the cluster runs. @returns whether it did */
  refresh(): boolean;
  /** Opens a lesson, an incident or a series of exercises; without an id, the sandbox. */
  begin(id: string | undefined): void;
  /** Opens a sandbox with this world. @param isOld  true for a saved world, which starts paused */
  openSandbox(world: World, isOld: boolean, lost?: readonly string[]): void;
  /** Saves the sandbox for the next start. */
  keepSandbox(): void;
  /** Saves the sandbox if the user changed something, and prints what `takeCopies` has. Call it after the open lesson is saved. */
  keepAtExit(): void;
  /** @returns a sentence for each cluster that was saved under another name since the last call, because of another tutor */
  takeCopies(): readonly string[];
  restart(): void;
  /** Leaves the lesson or the sandbox for the list of lessons. */
  leave(): void;
  /** Runs a long operation; until it is done, nothing else can be opened. */
  load(work: Promise<void>, sticky?: string): Promise<void>;
  /** Creates a prompt for a shell, at which the tutor's words work. */
  openShell(shell: TutorShell): ShellPane;
}

/** Helps a learner who is lost; see `coach/`. */
export interface Coach {
  /** @param index  of the step's command that the line was taken for */
  afterLine(ended: EndedLine, index: number | undefined): void;
  /** Explains what had to wait for an answer, or the state that a goal names. */
  afterChange(): void;
  /** @returns what a word means that the glossary lacks, such as a pod's state, Markdown */
  meaningOf(term: string): string | undefined;
}

/** A cluster with its shell, and the lesson that it belongs to. */
interface Workspace {
  readonly cluster: ClusterProvider;
  readonly shell: ShellPane;
  readonly run?: LessonRun;
  readonly page?: TextPage;
}

export function createTutor(options: TutorOptions, view: ViewPort): Tutor {
  const { files } = options.platform;
  const directory = sandboxDirectory(options.progressPath);
  const actor = createActor(tutorMachine, {
    input: {
      ...createState(options.language),
      isLarge: options.isLarge === true,
      hasViewsBeside: view.hasViewsBeside === true,
      viewCommands: Object.keys(view.commands ?? {}),
    },
  });
  const effects: EffectEvent[] = [];
  actor.on('effect', (effect) => effects.push(effect));
  actor.subscribe({ error: options.onBug });
  actor.start();

  /** The cluster of the first screen and the sandbox; it stands still while a lesson is open. */
  let homeCluster: ClusterProvider | undefined;
  const home = () => {
    homeCluster ??= options.openCluster();
    return homeCluster;
  };
  let open: Workspace | undefined;
  let sandbox: Workspace | undefined;
  let lastCluster: LastCluster | undefined;
  const sandboxCopies: string[] = [];
  /** The last lesson stays in memory until another one is opened. */
  let kept: Workspace | undefined;
  /** Counts the moments at which the learner's progress may have changed. */
  let progress = 0;
  const lastList = createMemo<readonly LessonSummary[]>();
  const lessonsIn = (language: Language) => lastList([language, progress], () => options.lessons.list(language));
  let history: readonly string[] = [];
  const models = new WeakMap<TutorSnapshot, ViewModel>();

  const shownLessons = (state: TutorState) => {
    const isSearching = (state.find.filters.lessons ?? '') !== '';
    const arrangement = isSearching ? searchedIn(state.arrangement) : state.arrangement;
    return filterLessons(arrange(lessonsIn(state.language), arrangement, textFor(state.language)), state.find);
  };
  const modelOf = (snapshot: TutorSnapshot): ViewModel => {
    const { context: state } = snapshot;
    const text = textFor(state.language);
    const where = activeStatesOf(snapshot);
    const { lesson } = state;
    const textPage = open?.page?.view(state.language);
    const lessons = lessonsIn(state.language);
    const after = ({ following, id }: LessonView) => {
      if (following) return following;
      const plan = planOfId(id);
      if (plan) return { id: incidentId(planAfter(plan)), title: text.incident.next };
      return lessonAfter(lessons, id, state.arrangement, text);
    };
    return filteredModel({
      ...where,
      policy: policyOf(where.screen, lesson, textPage),
      state,
      text,
      cluster: tutor.cluster,
      lessons: where.screen === 'welcome' || where.screen === 'list' ? shownLessons(state) : [],
      allLessons: lessons,
      overview: tutor.overview,
      lesson,
      textPage,
      following: lesson?.isFinished ? after(lesson) : textPage?.following,
      terminal: tutor.shell?.terminal,
      exam: exam.run,
      progressPath: options.platform.download ? text.help.browser : options.progressPath,
      savedMoments: () => savedMoments(files, directory),
    });
  };

  /** True from an event until its result is reported; what is sent meanwhile is a report of an effect. */
  let isInTurn = false;
  const carryOut = ({ effect, how, argument }: EffectEvent) => commands[effect]?.(how, argument);
  /** @returns whether the event had effects */
  const dispatch = (event: TutorEvent): boolean => {
    const { language } = tutor.state;
    actor.send(event);
    if (tutor.state.language !== language) options.onLanguage?.(tutor.state.language);
    const emitted = effects.splice(0);
    for (const effect of emitted) carryOut(effect);
    return emitted.length > 0;
  };

  const lastPages = createMemo<readonly number[]>();
  const pagesOf = (model: ViewModel) => {
    const { exam: place, height, isLarge, isZoomed, language, stage, width } = model.state;
    const content = [model.screen, model.lesson, model.textPage?.text, model.exam, place.page, stage, language];
    return lastPages([...content, width, height, isLarge, isZoomed], () => view.pages(model));
  };

  const enter = (workspace: Workspace) => {
    tutor.shell?.interrupt();
    open = workspace;
    const { page, run } = workspace;
    // An exercise cannot be presented.
    const screen = page ? 'textPage' : !run ? 'sandbox' : options.talk?.lessonOf(run.id) ? 'talk' : 'lesson';
    tutor.send({ type: 'workspace.opened', screen });
  };
  const enterLesson = (run: LessonRun) => {
    kept = { run, cluster: run.cluster, shell: tutor.openShell(run.cluster.shell()) };
    enter(kept);
    if (run.arrival !== 'new') tutor.say(aboutArrival(run, tutor.text(), nameOf('restart', tutor.state.language)));
  };
  const enterPage = (page: TextPage) => {
    kept = undefined;
    enter({ page, cluster: page.cluster, shell: tutor.openShell(page.cluster.shell()) });
  };
  const enterSandbox = () => {
    const isNew = sandbox === undefined;
    sandbox ??= { cluster: home(), shell: tutor.openShell(home().shell()) };
    enter(sandbox);
    if (!isNew) return;
    // The first screen runs fast; the sandbox runs at 1×, so that a fault is visible before the cluster repairs it.
    home().setSpeed(1);
    const aside = keepLastAside(files, directory);
    lastCluster?.leaveCopy();
    lastCluster ??= openLastCluster(files, options.progressPath, options.sandboxName ?? lastMoment, (name) =>
      sandboxCopies.push(name),
    );
    const { save } = tutor.text();
    if (aside) tutor.say(`${save.lastCluster} ${save.keptAside(aside)}`);
  };
  const practise = (id: string) => {
    const request = {
      isContinued: (open?.run?.id ?? open?.page?.series) === id,
      language: tutor.state.language,
      cluster: home,
    };
    const opening = options.lessons
      .practise?.(id, request)
      .then((next) => next && ('series' in next ? enterPage(next) : enterLesson(next)));
    if (opening) void tutor.load(opening, tutor.text().practice.preparing);
  };
  const fail = (error: unknown) => (error instanceof InputError ? tutor.say(error.message) : options.onBug(error));

  const tutor: Tutor = {
    options,
    view,
    actor,
    get talk() {
      return actor.getSnapshot().children.talk;
    },
    get state() {
      return actor.getSnapshot().context;
    },
    get cluster() {
      const isWelcome = actor.getSnapshot().value.screen === 'welcome';
      return open?.cluster ?? (isWelcome ? view.welcomeCluster?.() : undefined) ?? home();
    },
    get run() {
      return open?.run;
    },
    get shell() {
      return exam.shell ?? open?.shell;
    },
    get exam() {
      return exam;
    },
    get coach() {
      return coach;
    },
    get lastCluster() {
      return lastCluster;
    },
    text: () => textFor(tutor.state.language),
    overview: () => options.lessons.overview(),
    model(snapshot = actor.getSnapshot()) {
      const model = models.get(snapshot) ?? modelOf(snapshot);
      models.set(snapshot, model);
      return model;
    },
    send(event) {
      if (isInTurn) return void dispatch(event);
      isInTurn = true;
      try {
        const hadEffects = dispatch(event);
        if (!tutor.refresh() && hadEffects) dispatch({ type: 'frame.requested' });
      } finally {
        isInTurn = false;
      }
    },

    give: (command, how = '', argument = '') => tutor.send({ type: 'command.given', command, how, argument }),
    confirms(command, question) {
      if (tutor.state.isConfirmed) return true;
      tutor.send({ type: 'confirmation.asked', command });
      tutor.say(question);
      return false;
    },
    say(message) {
      const outcome = say(tutor.model(), message);
      if (outcome.type === 'effect') carryOut(outcome);
      else tutor.send(outcome);
    },
    refresh() {
      const before = tutor.model();
      const lesson = open?.run?.view(before.state.language);
      const pages = pagesOf({ ...before, lesson });
      if (lesson === before.lesson && pages.join() === before.state.reading.pages.join()) return false;
      if (lesson?.isFinished && !before.lesson?.isFinished) progress++;
      // A step about the trace shows it from the learner's last change on.
      const opensTrace = lesson?.stepIndex !== before.lesson?.stepIndex && lesson?.show.includes('trace');
      dispatch({ type: 'lesson.changed', lesson, pages, trace: opensTrace ? lastChange(tutor.cluster) : undefined });
      announceNews();
      coach?.afterChange();
      return true;
    },
    begin(id) {
      if (tutor.model().isLoading) return;
      if (options.isOnlyLesson && open) return tutor.say(tutor.text().lesson.onlyLesson);
      if (id === undefined) {
        const isFirstVisit = !sandbox && !options.isSandbox;
        enterSandbox();
        if (isFirstVisit && hasLastMoment(files, directory)) tutor.say(tutor.text().sandbox.lastKept);
      } else if (kept?.run?.id === id && !kept.run.isFinished && !kept.run.isContinuedElsewhere?.()) enter(kept);
      else if (isSeries(id) && !tutor.model().allLessons.some((lesson) => lesson.id === id)) practise(id);
      else {
        const onShare = (share: number) =>
          tutor.send({ type: 'loading.progressed', sticky: tutor.text().lesson.comingBack(Math.floor(100 * share)) });
        const opening = options.lessons.start(id, onShare).then((run) => run && enterLesson(run));
        void tutor.load(opening, planOfId(id) && tutor.text().incident.preparing);
      }
    },
    openSandbox(world, isOld, lost = []) {
      homeCluster = options.openCluster(world, isOld, lost);
      sandbox = undefined;
      enterSandbox();
    },
    keepSandbox: () => lastCluster?.save(home()),
    keepAtExit() {
      if (homeCluster?.history.marks().some(({ kind }) => kind === 'command' || kind === 'fault')) tutor.keepSandbox();
      for (const sentence of tutor.takeCopies()) options.platform.program.complain(`${sentence}\n`);
    },
    takeCopies() {
      const { otherTutor } = tutor.text().save;
      const aboutLesson = (name: string) =>
        tutor.run?.isContinuedElsewhere?.() ? otherTutor.openLesson(name) : otherTutor.leftLesson(name);
      const lessonCopies = options.lessons.takeCopies?.() ?? [];
      return [...lessonCopies.map(aboutLesson), ...sandboxCopies.splice(0).map(otherTutor.sandbox)];
    },
    restart() {
      const { page, run } = open ?? {};
      if (tutor.model().isLoading) return;
      if (page) {
        enterPage(page);
        tutor.say(tutor.text().lesson.restarted);
      }
      if (!run) return;
      tutor.shell?.interrupt();
      void tutor.load(
        run.restart().then(() => {
          if (tutor.run !== run) return;
          enterLesson(run);
          tutor.say(tutor.text().lesson.restarted);
        }),
      );
    },
    leave() {
      if (options.isOnlyLesson) return tutor.say(tutor.text().lesson.onlyLesson);
      const { arrangement, find, language, lesson } = tutor.state;
      tutor.shell?.interrupt();
      options.lessons.keep();
      history = open?.shell.terminal.editor.history ?? history;
      const finished = lesson?.isFinished ? lesson.id : open?.page?.series;
      progress++;
      open = undefined;
      const unfiltered = withFilter(find, 'lessons', '');
      const after = finished ? lessonAfter(lessonsIn(language), finished, arrangement, tutor.text()) : lesson;
      const row = shownLessons({ ...tutor.state, find: unfiltered }).findIndex(({ id, isNext }) =>
        after ? id === after.id : isNext,
      );
      tutor.send({ type: 'screen.opened', screen: 'list' });
      tutor.send({ type: 'list.arranged', arrangement, row: Math.max(0, row) });
    },
    load(work, sticky = tutor.text().lesson.preparing) {
      tutor.send({ type: 'loading.began', sticky });
      return work.catch(fail).finally(() => {
        tutor.send({ type: 'loading.ended' });
        view.onLoaded?.();
      });
    },
    openShell: (shell) => openPrompt(tutor, shell, tutor.shell?.terminal.editor.history ?? history),
  };
  const exam = createExamSession(tutor, fail);
  const commands: Partial<Commands> = { ...createCommands(tutor), ...view.commands };
  const announceNews = createLessonAnnouncer(tutor);
  const coach = options.createCoach?.(tutor);
  return tutor;
}
