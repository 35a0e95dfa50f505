/** The tutor's main loop: handles keys, updates the state, draws frames and advances the cluster. */
import type { ExamPlan } from '../lessons/exam-plan.ts';
import type { EditorProblem } from '../platform/outside-editor.ts';
import type { Platform } from '../platform/platform.ts';
import type { Device } from '../platform/terminal.ts';
import type { World } from '../sim/world.ts';
import { autoplay } from '../tutor/autoplay.ts';
import { crashText } from '../tutor/cluster/crash-report.ts';
import type { ExamRun } from '../tutor/exam/exam-state.ts';
import type { Talk } from '../tutor/present/talk.ts';
import type { Remote } from '../tutor/remote.ts';
import { isShellListening, placeOf, type Scene } from '../tutor/scene.ts';
import { createSession } from '../tutor/session.ts';
import { remoteOf } from '../tutor/session-remote.ts';
import { smallestScreen } from '../tutor/state.ts';
import type { Language } from '../tutor/text/language.ts';
import type { ClusterProvider, LessonProvider } from '../tutor/view.ts';
import { createActions } from './actions/actions.ts';
import { clearFilters, pasteFind, typeFind } from './actions/find.ts';
import { createPointer, type Pointer } from './actions/pointer.ts';
import { createFrameGate } from './frame-gate.ts';
import { createGoalWatch, describeGoals } from './goal-watch.ts';
import { listenForKeys } from './input/key-input.ts';
import { bindingFor } from './input/keymap.ts';
import { type Input, pasteLimit } from './input/keys.ts';
import { createTypedAhead } from './input/typed-ahead.ts';
import { isTextInSight } from './lesson-layout.ts';
import type { Painter } from './mount.tsx';
import { ofLessons } from './parts/frame-ends.ts';
import type { Theme } from './theme.ts';
import { createVerdictWatch } from './verdict-watch.ts';

/** The cluster runs every `passEveryMs` for at most `passBudgetMs`; the rest of the time is for keys and drawing. */
export const passEveryMs = 50;
export const passBudgetMs = 15;

export interface TutorOptions {
  readonly platform: Platform;
  readonly theme: Theme;
  readonly language: Language;
  /** Called when the user switches the language. */
  readonly onLanguage?: ((language: Language) => void) | undefined;
  readonly lessons: LessonProvider;
  /** Creates a cluster for the first screen and the sandbox. */
  readonly openCluster: (world?: World, isOld?: boolean, lost?: readonly string[]) => ClusterProvider;
  /** Starts the clock of a practice exam. */
  readonly beginExam?: (plan: ExamPlan) => Promise<ExamRun>;
  /** Start on the page before this exam. */
  readonly exam?: ExamPlan | undefined;
  /** Start in the sandbox. */
  readonly isSandbox?: boolean;
  readonly progressPath: string;
  /** Message in the last row of the first frame. */
  readonly message: string;
  /** Start in this lesson. */
  readonly lessonId?: string | undefined;
  /** The learner cannot leave that lesson, as in a course page. */
  readonly isOnlyLesson?: boolean;
  /** Large print for a projector. */
  readonly isLarge?: boolean;
  /** Play the lesson automatically. */
  readonly isAuto?: boolean;
  /** Present lessons to an audience. */
  readonly talk?: Talk | undefined;
  readonly onQuit: (status: number) => void;
  /** Called with an unexpected error of the tutor itself. */
  readonly onBug: (error: unknown) => void;
}

export interface Tutor {
  /** @returns what the next frame shows */
  scene(): Scene;
  resize(width: number, height: number): void;
  /** Connects the terminal and starts the clock. @returns a function that stops the clock */
  start(device: Device, painter: Painter): () => void;
  input(inputs: readonly Input[]): void;
  readonly pointer: Pointer;
  readonly remote: Remote;
  /** Shows why the user's own editor changed nothing. */
  tellOfEditor(problem: EditorProblem, command: string): void;
  /** @returns what is needed to reproduce a bug */
  repro(): string;
  /** Saves the sandbox for the next start. */
  keepSandbox(): void;
  /** @returns the report about crashed simulated processes; empty if there are none */
  crashReport(): string;
}

export function createTutor(options: TutorOptions): Tutor {
  let painter: Painter | undefined;
  let device: Device | undefined;
  const newVerdict = createVerdictWatch();
  const show = () => {
    if (!painter) return;
    const scene = session.scene();
    const part = newVerdict(scene.lesson);
    if (part !== undefined && !state.isPresented) {
      state.scroll.lesson = part;
      if (!isTextInSight(state)) session.say(scene.text.learning.newVerdict);
    }
    painter.show(scene);
  };
  const draw = createFrameGate(show, () => session.cluster.clock().speed < 1);
  const session = createSession(options, draw, () => input(typedAhead.release()));
  const typedAhead = createTypedAhead(session);
  const actions = createActions(session, (sequence) => device?.write(sequence));
  const { state } = session;

  const presentOn = async (talk: Talk) => {
    const [{ present }, { tickMs }] = await Promise.all([
      import('../tutor/present/talk.ts'),
      import('../tutor/present/presenter.ts'),
    ]);
    const presenter = present(session, talk);
    session.presenter = presenter;
    setInterval(() => {
      if (presenter.tick()) draw(false);
    }, tickMs);
  };

  const press = (name: string, typed: string) => {
    if (name === 'ctrl+z') return device?.suspend();
    if (state.width < smallestScreen.width || state.height < smallestScreen.height) {
      return name === 'q' || name === 'ctrl+c' || name === 'ctrl+q' ? actions.quit(name) : undefined;
    }
    const { asking } = state.find;
    if (name === 'esc' && !asking && clearFilters(session)) return;
    const place = asking ? (asking.kind === 'palette' ? 'palette' : 'filter') : placeOf(session.scene());
    if (place === 'shell' || place === 'examShell') {
      state.areLettersKeys = false;
      if (session.shell?.isSearching && session.shell.press(name, typed)) return;
    }
    const binding = bindingFor(name, place);
    // While presenting, ignore the learner's keys: a remote control sends F5.
    if (binding && state.isPresented && session.run && ofLessons.has(binding.action)) return;
    if (binding) actions[binding.action](name);
    else if (asking) typeFind(session, name, typed);
    else if (isShellListening(place) && typeInShell(name, typed)) return;
    else if (/^alt\+.$/.test(name)) pressAfterEsc(name.slice(-1));
    else if (place === 'presented') session.say(session.text().present.noKey);
  };
  /** On a busy machine, Esc and the next key arrive together and look like Alt. If there is no such Alt shortcut, treat them as two keys. */
  const pressAfterEsc = (letter: string) => {
    press('esc', '');
    press(letter, letter);
  };
  /** Typing a letter while reading focuses the shell. @returns whether the shell used the key */
  const typeInShell = (name: string, typed: string): boolean => {
    const { focus } = state;
    state.focus = 'shell';
    const isTaken = session.shell?.press(name, typed) === true;
    if (!isTaken) state.focus = focus;
    return isTaken;
  };

  const input = (inputs: readonly Input[]) => {
    for (const item of inputs) {
      if (typedAhead.holds(item)) continue;
      state.message = '';
      state.wasAsking = state.asking;
      state.asking = undefined;
      if (item.type === 'key') {
        press(item.name, item.text);
      } else if (item.type === 'pasteTooLong') {
        session.say(session.text().shell.pasteTooLong(megabytes(item.size), megabytes(pasteLimit)));
      } else if (state.find.asking) {
        pasteFind(session, item.text);
      } else if (
        ['lesson', 'exam'].includes(state.screen) &&
        !['overlay', 'presented'].includes(placeOf(session.scene()))
      ) {
        // Pasted text always goes to the shell, never to shortcuts.
        state.focus = 'shell';
        session.shell?.paste(item.text);
      }
    }
    draw(true);
  };

  if (options.exam) {
    state.exam.plan = options.exam;
    session.exam.show();
  }
  if (options.isSandbox) session.begin(undefined);
  if (options.lessonId !== undefined)
    session.begin(options.lessonId === 'next' ? session.lessons.find(({ isNext }) => isNext)?.id : options.lessonId);

  return {
    scene: session.scene,
    resize(width, height) {
      state.width = width;
      state.height = height;
    },
    input,
    pointer: createPointer(session, actions, input),
    remote: remoteOf(session, () => draw(true)),
    tellOfEditor(problem, command) {
      session.say(session.text().outsideEditor[problem](command));
    },
    repro: () => session.cluster.repro,
    keepSandbox: session.keepSandbox,
    crashReport: () =>
      session.cluster.crashes
        .slice(0, 1)
        .map((crash) => crashText(crash, session.cluster.repro))
        .join(''),
    start(terminal, screen) {
      device = terminal;
      painter = screen;
      const redraw = () => {
        state.width = terminal.width;
        state.height = terminal.height;
        screen.redraw(state.width, state.height);
        draw(true);
      };
      listenForKeys(terminal, input);
      terminal.onResize(redraw);
      terminal.onResume(redraw);
      if (options.talk) void presentOn(options.talk).catch(options.onBug);
      else if (options.isAuto)
        autoplay({
          run: () => session.run,
          view: () => session.run?.view(state.language),
          isBusy: () => state.terminal.isBusy,
          press: (inputs) => input(inputs),
          isShell: () => state.focus === 'shell',
        });
      let passedAt = performance.now();
      let seen = -1;
      const newsOfGoals = createGoalWatch();
      const clock = setInterval(() => {
        const now = performance.now();
        // While a lesson is being opened, the cluster on the screen stands still, so that the new one boots as fast as possible.
        // After a suspend (Ctrl-Z, a sleeping laptop), do not catch up.
        const running = state.screen === 'exam' ? session.exam : session.cluster;
        if (!session.isPreparing) running.pass(Math.min(now - passedAt, 4 * passEveryMs), passBudgetMs);
        passedAt = now;
        void session.run
          ?.observe()
          .then((changed) => {
            if (!changed) return;
            const view = session.run?.view(state.language);
            const news = newsOfGoals(view);
            if (news === 'goals') state.scroll.lesson = 'goals';
            if (news === 'goals' && view && !isTextInSight(state)) session.say(describeGoals(view, session.text()));
            if (news === 'solved') session.say(session.text().lesson.solved);
            draw(false);
          })
          .catch(options.onBug);
        // Shell commands can also change the cluster between two ticks.
        if (session.cluster.revision !== seen) draw(false);
        seen = session.cluster.revision;
      }, passEveryMs);
      return () => clearInterval(clock);
    },
  };
}

function megabytes(characters: number): string {
  return characters >= 1_000_000 ? `${(characters / 1_000_000).toFixed(1)} MB` : `${Math.round(characters / 1024)} KB`;
}
