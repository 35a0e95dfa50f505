/**
 * The tutor as plain lines of text, for screen readers and terminals without cursor positioning. It is a second view of the same `Tutor`: it says
 * what the screen shows, but only appends lines and never redraws them.
 */
import { loadLazyFiles } from '../../platform/lazy-files.ts';
import { windowLines } from '../ink/parts/window.ts';
import { shellPrompt } from '../tutor/coach/place.ts';
import { wayOutOf } from '../tutor/coach/way-out.ts';
import { neutralise } from '../tutor/line.ts';
import { openFirstScreen, startClock } from '../tutor/main-loop.ts';
import { bugStatus } from '../tutor/medium/bug-report.ts';
import type { TutorOptions } from '../tutor/options.ts';
import { type Remote, until } from '../tutor/remote.ts';
import { createTutor, type Tutor } from '../tutor/tutor.ts';
import { remoteOf } from '../tutor/tutor-remote.ts';
import { createClusterAnnouncer } from './plain-cluster.ts';
import { handleLine, plainCommands } from './plain-commands.ts';
import { createNews } from './plain-news.ts';
import { plainTheme, spoken, unwrapped } from './plain-screen.ts';

/** Exits the process when the user quits. */
export async function startPlainTutor(options: Omit<TutorOptions, 'onQuit'>): Promise<Remote> {
  /** Input is read while a command runs, for Ctrl-C; lines typed meanwhile are queued here. */
  let work = Promise.resolve();
  let isWorking = false;
  /** The cursor stands behind a prompt, or behind output without a newline. */
  let isInLine = false;
  /** The way to stop the running command is said once. */
  let isWayOutSaid = false;
  const isBusy = () => tutor.model().isLoading || tutor.shell?.terminal.isBusy === true;

  const conversation = await options.platform.openConversation({
    onLine(line) {
      if (!isWorking) isInLine = false;
      work = work.then(() => loadLazyFiles());
      void inTurn(() => handleLine(line, tutor, view));
    },
    onInterrupt() {
      const { shell } = tutor;
      if (shell?.terminal.isBusy) shell.interrupt();
      else if (shell && !shellPrompt.test(shell.terminal.prompt)) void inTurn(() => shell.cancelInput());
      else conversation.end();
    },
    onEnd() {
      stopClock();
      options.platform.program.exit(0);
    },
    complete: async (line) => tutor.shell?.complete(line, line.length) ?? { from: line.length, candidates: [] },
  });
  const write = (output: string) => {
    conversation.write(neutralise(output, true));
    if (output !== '') isInLine = !output.endsWith('\n');
  };
  const say = (...lines: readonly string[]) => {
    if (lines.length > 0) write(`${isInLine ? '\n' : ''}${neutralise(lines.join('\n'))}\n`);
  };
  const ask = () => {
    conversation.ask(neutralise(tutor.shell?.terminal.prompt ?? '> '));
    isInLine = true;
  };

  const view = { say, news: createNews(), cluster: createClusterAnnouncer(() => tutor, say) };
  const tutor: Tutor = createTutor(
    { ...options, onQuit: () => conversation.end() },
    {
      pages: () => [0],
      echo: (output) => (typeof output === 'string' ? write(output) : view.news.add(output)),
      commands: plainCommands(() => tutor, view),
      onChange() {
        const wayOut = isWorking && !isWayOutSaid && tutor.shell?.terminal.isWaiting && wayOutOf(tutor.model());
        if (wayOut) {
          isWayOutSaid = true;
          say(...spoken(wayOut.markdown));
        }
        if (isWorking || isBusy() || conversation.isTyping) return;
        const lines = [...view.cluster.settledChanges(), ...newLines(false)];
        say(...lines);
        if (lines.length > 0) ask();
      },
    },
  );

  /** A message or a reference window is said once, and then closed. */
  const newLines = (isAsked: boolean): string[] => {
    tutor.refresh();
    const model = tutor.model();
    const { state, window } = model;
    const reference = window ? windowLines({ ...model, theme: plainTheme, state: { ...state, width: unwrapped } }) : [];
    if (state.message !== '') tutor.send({ type: 'message.dismissed' });
    if (window) tutor.send({ type: 'window.closed' });
    const message = state.message === '' ? [] : [state.message.replaceAll('`', '')];
    return [...message, ...reference, ...view.news.take(tutor.model(), isAsked)];
  };

  const inTurn = (action: () => unknown) => {
    work = work
      .then(async () => {
        isWorking = true;
        isWayOutSaid = false;
        const acting = action();
        if (acting instanceof Promise) await acting;
        if (tutor.model().isLoading) say(...spoken(tutor.state.sticky));
        await until(() => !isBusy());
        view.cluster.meet();
        say(...newLines(true));
        if (isInLine) write('\n');
        isWorking = false;
        ask();
      })
      .catch(options.onBug);
    return work;
  };

  options.platform.program.onExit((status) => {
    if (status !== bugStatus) tutor.keepAtExit();
  });
  const remote = remoteOf(tutor);
  void inTurn(() => openFirstScreen(tutor));
  const stopClock = startClock(tutor);
  return {
    ...remote,
    open: (id) => inTurn(() => tutor.state.lesson?.id !== id && tutor.begin(id)),
    turn(direction) {
      remote.turn(direction);
      tutor.view.onChange();
    },
  };
}
