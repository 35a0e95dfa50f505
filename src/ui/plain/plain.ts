/**
 * The tutor as plain lines of text, for screen readers and terminals without cursor positioning. It is a second view of the same `Tutor`: it says
 * what the screen shows, but only appends lines and never redraws them.
 */

import type { Conversation } from '../../platform/terminal.ts';
import { isAtShell } from '../../shell/laptop/terminals/place.ts';
import { createTutor } from '../tutor/app/create-tutor.ts';
import { bugStatus } from '../tutor/app/medium/bug-report.ts';
import { remoteOf } from '../tutor/app/medium/remote-of.ts';
import type { TutorOptions } from '../tutor/app/options.ts';
import { openFirstScreen, startClock } from '../tutor/app/start.ts';
import type { Tutor } from '../tutor/app/tutor.ts';
import { wayOutOf } from '../tutor/modes/lesson/notes/way-out.ts';
import { type Remote, until } from '../tutor/modes/workspaces/remote.ts';
import { neutralise } from '../words/line.ts';
import { ClusterAnnouncer } from './plain-cluster.ts';
import { handleLine, plainCommands } from './plain-commands.ts';
import { createNews, type News } from './plain-news.ts';
import { referenceLines, spoken } from './plain-screen.ts';

type PlainOptions = Omit<TutorOptions, 'onQuit'>;

/** Exits the process when the user quits. */
export async function startPlainTutor(options: PlainOptions): Promise<Remote> {
  const { program } = options.platform;
  const conversation = await options.platform.openConversation({
    onLine: (line) => view.takeLine(line),
    onInterrupt: () => view.interrupt(),
    onEscape: () => view.skipReplay(),
    onEnd() {
      stopClock();
      program.exit(0);
    },
    complete: async (line) => tutor.shell?.complete(line, line.length) ?? { from: line.length, candidates: [] },
  });
  const view: PlainTutor = new PlainTutor(options, conversation);
  const { tutor } = view;
  program.onExit((status) => {
    if (status !== bugStatus) tutor.keepAtExit();
  });
  const remote = remoteOf(tutor);
  void view.inTurn(() => {
    openFirstScreen(tutor);
    // The exam itself has run in the plain shell, and this view only reviews it.
    if (options.exam) tutor.give('examLast');
  });
  const stopClock = startClock(tutor);
  return {
    ...remote,
    open: (id) => view.inTurn(() => tutor.state.lesson?.id !== id && tutor.begin(id)),
    turn(direction) {
      remote.turn(direction);
      tutor.view.onChange();
    },
  };
}

class PlainTutor {
  readonly tutor: Tutor;
  readonly news: News = createNews();
  readonly say = (...lines: readonly string[]): void => {
    if (lines.length > 0) this.#write(`${this.#isInLine ? '\n' : ''}${neutralise(lines.join('\n'))}\n`);
  };
  readonly cluster: ClusterAnnouncer = new ClusterAnnouncer(() => this.tutor, this.say);
  readonly #conversation: Conversation;
  /** Input is read while a command runs, for Ctrl-C; lines typed meanwhile are queued here. */
  #work = Promise.resolve();
  #isWorking = false;
  /** The cursor stands behind a prompt, or behind output without a newline. */
  #isInLine = false;
  /** The way to stop the running command is said once. */
  #isWayOutSaid = false;

  constructor(options: PlainOptions, conversation: Conversation) {
    this.#conversation = conversation;
    this.tutor = createTutor(
      { ...options, onQuit: () => conversation.end() },
      {
        pages: () => [0],
        echo: (output) => (typeof output === 'string' ? this.#write(output) : this.news.add(output)),
        printsWholeReplays: conversation.reportsEscape !== true,
        commands: plainCommands(() => this.tutor, this),
        onChange: () => this.#sayChanges(),
      },
    );
  }

  takeLine(line: string): void {
    if (!this.#isWorking) this.#isInLine = false;
    void this.inTurn(() => handleLine(line, this.tutor, this));
  }

  interrupt(): void {
    const { shell } = this.tutor;
    if (shell?.terminal.isBusy) shell.interrupt();
    else if (this.tutor.state.isSlowly) this.skipReplay();
    else if (this.tutor.project?.isTrying) this.tutor.give('stopTry');
    else if (shell && !isAtShell(shell.terminal.place)) void this.inTurn(() => shell.cancelInput());
    else this.#conversation.end();
  }

  skipReplay(): void {
    if (this.tutor.state.isSlowly) void this.inTurn(() => this.tutor.give('endSlowly'));
  }

  /** Runs an action after the earlier ones, says its result, and shows the prompt again. */
  inTurn(action: () => unknown): Promise<void> {
    const { tutor } = this;
    this.#work = this.#work
      .then(async () => {
        this.#isWorking = true;
        this.#isWayOutSaid = false;
        const acting = action();
        if (acting instanceof Promise) await acting;
        if (tutor.model().isLoading) this.say(...spoken(tutor.state.sticky));
        await until(() => !this.#isBusy);
        // The cluster of a replay is that of its hop.
        if (!tutor.state.isSlowly) this.cluster.meet();
        this.say(...this.#newLines(true));
        if (this.#isInLine) this.#write('\n');
        this.#isWorking = false;
        this.#ask();
      })
      .catch(tutor.options.onBug);
    return this.#work;
  }

  get #isBusy(): boolean {
    const { project, shell } = this.tutor;
    return (
      this.tutor.model().isLoading ||
      ['restoring', 'grading'].includes(this.tutor.state.exam.phase) ||
      shell?.terminal.isBusy === true ||
      project?.isTrying === true ||
      this.tutor.cluster.slowly?.isMoving === true ||
      this.tutor.coach?.isTrying === true
    );
  }

  #sayChanges(): void {
    const { tutor } = this;
    const wayOut = this.#isWorking && !this.#isWayOutSaid && tutor.shell?.terminal.isWaiting && wayOutOf(tutor.model());
    if (wayOut) {
      this.#isWayOutSaid = true;
      this.say(...spoken(wayOut.markdown));
    }
    if (tutor.project?.isTrying) this.say(...this.news.take(tutor.model(), false));
    if (this.#isWorking || this.#isBusy || tutor.state.isSlowly || this.#conversation.isTyping) return;
    const lines = [...this.cluster.settledChanges(), ...this.#newLines(false)];
    this.say(...lines);
    if (lines.length > 0) this.#ask();
  }

  /** A message or a reference window is said once, and then closed. */
  #newLines(isAsked: boolean): string[] {
    const { tutor } = this;
    tutor.refresh();
    const model = tutor.model();
    const { state, window } = model;
    const reference = window ? referenceLines(model) : [];
    if (state.message !== '') tutor.send({ type: 'message.dismissed' });
    if (window) tutor.send({ type: 'window.closed' });
    const message = state.message === '' ? [] : [state.message.replaceAll('`', '')];
    return [...message, ...reference, ...this.news.take(tutor.model(), isAsked)];
  }

  #write(output: string): void {
    this.#conversation.write(neutralise(output, true));
    if (output !== '') this.#isInLine = !output.endsWith('\n');
  }

  #ask(): void {
    this.#conversation.ask(neutralise(this.tutor.shell?.terminal.prompt ?? '> '));
    this.#isInLine = true;
  }
}
