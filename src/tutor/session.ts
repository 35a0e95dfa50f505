/** The open cluster, lesson and shell of the tutor, and switching between screens and lessons. */
import { InputError } from '../platform/input-error.ts';
import type { World } from '../sim/world.ts';
import { offerFromStart } from '../ui/command-offer.ts';
import type { ActionId } from '../ui/input/keymap.ts';
import type { TutorOptions } from '../ui/tutor.ts';
import { createExamSession, type ExamSession } from './exam/exam-session.ts';
import { filteredScene, filterLessons } from './filtered-scene.ts';
import { aboutArrival } from './lessons/arrival.ts';
import { arrange, followUp } from './lessons/lesson-order.ts';
import type { Presenter } from './present/presenter.ts';
import { hasLastMoment, keepLastMoment, sandboxDirectory, savedMoments } from './saving/sandbox-files.ts';
import { keepLastAside } from './saving/unopened-session.ts';
import type { Scene } from './scene.ts';
import { createShellPane, type ShellPane } from './shell/shell-pane.ts';
import { createState, type Screen, type UiState } from './state.ts';
import type { Text } from './text/en.ts';
import { textFor } from './text/language.ts';
import type { ClusterProvider, LessonRun, LessonSummary, ShellSession } from './view.ts';
import { startOver } from './xray/place.ts';

export interface Session {
  readonly options: TutorOptions;
  readonly state: UiState;
  /** The current cluster: that of the lesson, or of the first screen and the sandbox. */
  readonly cluster: ClusterProvider;
  /** Undefined on the first screen and in the sandbox. */
  readonly run: LessonRun | undefined;
  readonly shell: ShellPane | undefined;
  /** The lessons in sight, in order. */
  readonly lessons: readonly LessonSummary[];
  readonly allLessons: readonly LessonSummary[];
  readonly exam: ExamSession;
  /** Set while presenting. */
  presenter: Presenter | undefined;
  text(): Text;
  /** @returns what the next frame shows */
  scene(): Scene;
  /** Shows a message in the last row until the next keypress. */
  say(sentence: string): void;
  /** Asks to press the same key again before something is lost. @returns true on that second press */
  confirms(action: ActionId, question: string): boolean;
  /** Opens a screen; `back` returns to the current one. */
  go(screen: Screen): void;
  back(): void;
  /** Opens a lesson, or the sandbox without an id. */
  begin(id: string | undefined): void;
  /** Opens the placement test. */
  place(): void;
  /** Opens a sandbox with this world. @param isOld  true for a saved world, which starts paused */
  openSandbox(world: World, isOld: boolean, lost?: readonly string[]): void;
  /** Saves the sandbox for the next start if the user changed something. */
  keepSandbox(): void;
  /** Shows a message in the last row until a long operation is done. */
  sayMeanwhile(sentence: string): void;
  /** True while a long operation runs. */
  readonly isPreparing: boolean;
  /** Runs a long operation; until it is done, nothing else can be opened. */
  prepare(work: Promise<void>): Promise<void>;
  restart(): void;
  leaveShell(): void;
  setLanguage(language: UiState['language']): void;
}

/**
 * @param draw        draws a frame, immediately if urgent, otherwise at the normal frame rate
 * @param onPrepared  called when a long operation is done
 */
export function createSession(
  options: TutorOptions,
  draw: (isUrgent: boolean) => void,
  onPrepared: () => void,
): Session {
  const { files } = options.platform;
  /** The cluster of the first screen and the sandbox; it is paused while a lesson is open. */
  let home = options.openCluster();
  const state = createState(options.language, options.message);
  state.isLarge = options.isLarge === true;
  state.isPresented = options.talk !== undefined;
  let cluster = home;
  let run: LessonRun | undefined;
  let shell: ShellPane | undefined;
  let sandboxShell: ShellPane | undefined;
  let lessons = options.lessons.list(options.language);
  let history: readonly string[] = [];
  let isPreparing = false;
  /** The last lesson stays in memory until another one is opened. */
  let kept: { readonly id: string; readonly run: LessonRun; readonly shell: ShellPane } | undefined;

  const text = () => textFor(state.language);
  const shownLessons = () => {
    const isSearching = (state.find.filters.lessons ?? '') !== '';
    // A search from the suggestions finds all lessons.
    const arrangement = isSearching && state.arrangement === 'start' ? 'tracks' : state.arrangement;
    return filterLessons(arrange(lessons, arrangement, text()), state.find);
  };
  const mark = (isWanted: (lesson: LessonSummary) => boolean) => {
    const row = shownLessons().findIndex(isWanted);
    if (row >= 0) state.homeRow = row;
  };
  const markNext = () => mark((lesson) => lesson.isNext);
  /** After a lesson on a path, selects the next one there. */
  const markAfter = (id: string) => {
    const next = state.arrangement === 'start' ? undefined : followUp(shownLessons(), id);
    if (next) mark((lesson) => lesson.id === next.id);
    else markNext();
  };
  markNext();

  /** Wraps the shell to tell the user when a paused clock runs for a command. */
  const withClockMessages = (itsCluster: ClusterProvider): ShellSession => {
    const opened = itsCluster.shell();
    return {
      ...opened,
      async run(line, write, signal) {
        const before = itsCluster.clock();
        // Scroll the trace to the end, to show the effects of the command.
        state.scroll.trace = undefined;
        const status = await opened.run(line, write, signal);
        const after = itsCluster.clock();
        const ranUs = after.atUs - before.atUs;
        if (before.isPaused && after.isPaused && ranUs > 0 && itsCluster === cluster && !state.isPresented)
          session.say(text().clock.ranFor((ranUs / 1_000_000).toFixed(ranUs < 1_000_000 ? 3 : 1)));
        return status;
      },
    };
  };
  const openShell = () => {
    if (!run && sandboxShell) shell = sandboxShell;
    else shell = createShellPane(withClockMessages(cluster), history, text, () => draw(false), session.leaveShell);
    state.terminal = shell.terminal;
    state.commandOffer = offerFromStart(state.terminal.editor);
    if (!run) sandboxShell = shell;
  };
  const enter = (started: LessonRun | undefined) => {
    shell?.interrupt();
    run = started;
    cluster = started?.cluster ?? cluster;
    state.cameFrom = ['home'];
    state.screen = 'lesson';
    state.focus = started ? 'lesson' : 'shell';
    state.areLettersKeys = false;
    state.isZoomed = false;
    state.scroll.lesson = 0;
    // The first screen runs fast; the sandbox runs at 1×, so that a fault is visible before the cluster repairs it.
    if (!started && !sandboxShell) {
      cluster.setSpeed(1);
      protectLastCluster();
    }
    openShell();
  };
  const protectLastCluster = () => {
    const aside = keepLastAside(files, sandboxDirectory(options.progressPath));
    if (aside) state.message = `${text().save.lastCluster} ${text().save.keptAside(aside)} ${state.message}`.trim();
  };
  const comeBack = (left: LessonRun, itsShell: ShellPane) => {
    run = left;
    cluster = left.cluster;
    shell = itsShell;
    state.terminal = itsShell.terminal;
    state.cameFrom = ['home'];
    state.screen = 'lesson';
    state.focus = 'lesson';
    state.areLettersKeys = false;
  };
  const goHome = () => {
    if (options.isOnlyLesson) return session.say(text().lesson.onlyLesson);
    const left = run?.view(state.language).id;
    shell?.interrupt();
    options.lessons.keep();
    history = state.terminal.editor.history;
    lessons = options.lessons.list(state.language);
    if (run) cluster = home;
    run = undefined;
    state.screen = 'home';
    state.cameFrom = [];
    state.find.filters.lessons = '';
    if (left === undefined) markNext();
    else markAfter(left);
  };
  const fail = (error: unknown) => (error instanceof InputError ? session.say(error.message) : options.onBug(error));
  /** Until the cluster has booted, nothing else can be opened. */
  const prepare = (work: Promise<void>): Promise<void> => {
    isPreparing = true;
    state.sticky = text().lesson.preparing;
    return work.catch(fail).finally(() => {
      isPreparing = false;
      state.sticky = '';
      onPrepared();
    });
  };

  const sayShare = (share: number) => session.sayMeanwhile(text().lesson.comingBack(Math.floor(100 * share)));

  const exam = createExamSession({
    state,
    begin: async (plan) => options.beginExam?.(plan),
    text,
    draw: () => draw(false),
    leaveShell: () => session.leaveShell(),
    onBug: fail,
  });

  const session: Session = {
    options,
    state,
    get cluster() {
      return cluster;
    },
    get run() {
      return run;
    },
    get shell() {
      return exam.shell ?? shell;
    },
    exam,
    get lessons() {
      return shownLessons();
    },
    get allLessons() {
      return lessons;
    },
    presenter: undefined,
    get isPreparing() {
      return isPreparing;
    },
    text,
    scene: () =>
      filteredScene({
        state,
        theme: options.theme,
        text: text(),
        cluster,
        lessons: session.lessons,
        allLessons: lessons,
        lesson: run?.view(state.language),
        exam: exam.run,
        progressPath: options.platform.download ? text().settings.browser : options.progressPath,
        savedMoments: () => savedMoments(files, sandboxDirectory(options.progressPath)),
      }),
    say(sentence) {
      state.message = sentence;
    },
    confirms(action, question) {
      if (state.wasAsking === action) return true;
      state.asking = action;
      session.say(question);
      return false;
    },
    go(screen) {
      // When returning to a screen already in the history, drop the screens after it, so that `back` does not loop.
      const before = state.cameFrom.indexOf(screen);
      if (before >= 0) state.cameFrom.splice(before);
      else if (screen !== state.screen) state.cameFrom.push(state.screen);
      state.screen = screen;
      startOver(state.xray);
    },
    back() {
      if (state.overlay) state.overlay = undefined;
      else if (state.isZoomed) state.isZoomed = false;
      else if (state.screen === 'map' && state.closeUp !== '') state.closeUp = '';
      else if (state.screen === 'lesson') goHome();
      else state.screen = state.cameFrom.pop() ?? 'home';
    },
    begin(id) {
      if (isPreparing) return;
      if (options.isOnlyLesson && run) return session.say(text().lesson.onlyLesson);
      if (id === undefined) {
        const isFirstVisit = !sandboxShell && !options.isSandbox;
        enter(undefined);
        if (isFirstVisit && hasLastMoment(files, sandboxDirectory(options.progressPath)))
          session.say(text().sandbox.lastKept);
        return;
      }
      if (kept?.id === id && !kept.run.view(state.language).isFinished) return comeBack(kept.run, kept.shell);
      mark((lesson) => lesson.id === id);
      prepare(
        options.lessons.start(id, sayShare).then((started) => {
          if (!started) return;
          enter(started);
          if (shell) kept = { id, run: started, shell };
          if (started.arrival !== 'new') session.say(aboutArrival(started, text(), 'Esc r'));
        }),
      );
    },
    place() {
      if (!isPreparing) prepare(options.lessons.placement(home).then((started) => started && enter(started)));
    },
    sayMeanwhile(sentence) {
      state.sticky = sentence;
      draw(false);
    },
    openSandbox(world, isOld, lost = []) {
      shell?.interrupt();
      home = options.openCluster(world, isOld, lost);
      sandboxShell = undefined;
      cluster = home;
      enter(undefined);
    },
    keepSandbox() {
      if (home.history.marks().some(({ kind }) => kind === 'command'))
        keepLastMoment(files, sandboxDirectory(options.progressPath), home.save());
    },
    prepare,
    restart() {
      const restarting = run;
      if (!restarting || isPreparing) return;
      shell?.interrupt();
      prepare(
        restarting.restart().then(() => {
          if (run !== restarting) return;
          cluster = restarting.cluster;
          openShell();
          if (kept && shell) kept = { ...kept, shell };
          state.scroll.lesson = 0;
          session.say(text().lesson.restarted);
        }),
      );
    },
    leaveShell() {
      state.areLettersKeys = true;
      state.terminal.longestOutput = 0;
      if (state.focus === 'shell') state.focus = run || exam.shell ? 'lesson' : 'cluster';
    },
    setLanguage(language) {
      state.language = language;
      options.onLanguage?.(language);
      lessons = options.lessons.list(language);
    },
  };
  return session;
}
