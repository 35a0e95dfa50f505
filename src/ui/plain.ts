/**
 * The tutor as plain lines of text, for screen readers and terminals without cursor positioning. It is a second view of the same session: it says
 * what the screen shows, but only appends lines and never redraws them.
 */

import type { CommandId } from '../tutor/commands/commands.ts';
import { homeChoices, progressIn } from '../tutor/lessons/home-choices.ts';
import { neutralise } from '../tutor/line.ts';
import { openFirstScreen, startClock } from '../tutor/main-loop.ts';
import type { TutorOptions } from '../tutor/options.ts';
import { describePicture } from '../tutor/pictures/describe-picture.ts';
import { type Remote, until } from '../tutor/remote.ts';
import { createSession, type Session } from '../tutor/session.ts';
import { remoteOf } from '../tutor/session-remote.ts';
import type { Note } from '../tutor/shell/scrollback.ts';
import { commandOnOffer } from '../tutor/step.ts';
import { readWord } from '../tutor/words.ts';
import { composeMarkdown } from './parts/markdown.ts';
import { helpSections, windowLines } from './parts/window.ts';
import { createClusterTeller } from './plain-cluster.ts';
import { createTheme } from './theme.ts';
import { splitQuestion } from './work/pages.ts';
import { pinnedRows, successOf } from './work/pinned.ts';

/** Lines are not wrapped here; the screen reader or terminal does it. */
const width = 10_000;
const theme = createTheme({ hasColour: false, isAscii: false, isPlain: true });
/** Commands after a colon that have another name, or none, among the words. */
const afterColon = new Map(
  Object.entries<CommandId>({
    next: 'nextStep',
    back: 'previousStep',
    goals: 'goal',
    home: 'lessons',
    lang: 'language',
    marks: 'timeline',
    rewind: 'rewind',
  }),
);
const homeKeys = new Map(
  Object.entries<CommandId>({ '': 'start', s: 'sandbox', p: 'placement', l: 'language', q: 'quit' }),
);

/** Exits the process when the user quits. */
export async function startPlainTutor(options: Omit<TutorOptions, 'onQuit'>): Promise<Remote> {
  /** Input is read while a command runs, for Ctrl-C; lines typed meanwhile are queued here. */
  let work = Promise.resolve();
  let isWorking = false;
  let isInLine = false;
  /** What was said last, to say only what has changed. */
  let told = { page: '', todo: '', picture: '' };
  const conversation = await options.platform.openConversation({
    onLine: (line) => void inTurn(() => (session.shell ? atPrompt(line) : atHome(line.trim()))),
    onInterrupt: () => (session.shell?.terminal.isBusy ? session.shell.interrupt() : conversation.end()),
    onEnd: () => options.platform.program.exit(0),
    complete: async (line) => session.shell?.complete(line, line.length) ?? { from: line.length, candidates: [] },
  });
  let hasSpoken = false;
  const say = (...lines: readonly string[]) => {
    if (lines.length > 0) conversation.write(`${isInLine ? '\n' : ''}${neutralise(lines.join('\n'))}\n`);
    isInLine &&= lines.length === 0;
    hasSpoken ||= lines.length > 0;
  };
  const markdownLines = (markdown: string) => composeMarkdown(markdown, width, theme);
  /** Notes wait for the text of their step. */
  const notes: Note[] = [];
  const echo = (output: Note | string) => {
    if (typeof output !== 'string') return void notes.push(output);
    conversation.write(neutralise(output, true));
    if (output !== '') isInLine = !output.endsWith('\n');
  };
  const ask = () => conversation.ask(neutralise(session.shell?.terminal.prompt ?? '> '));
  const cluster = createClusterTeller(() => session, say, theme);
  const session: Session = createSession(
    { ...options, onQuit: () => conversation.end() },
    {
      pages: () => [0],
      echo,
      onChange() {
        if (isWorking || conversation.isTyping) return;
        hasSpoken = false;
        tellNews();
        cluster.listen();
        if (hasSpoken) ask();
      },
      commands: {
        ...cluster.commands,
        help: () =>
          say(
            ...helpSections(session.scene()).flatMap(([, entries]) => entries.map((entry) => entry.join(': '))),
            session.text().plain.more,
          ),
        // A line cannot be put into this prompt, so Enter runs the command.
        takeCommand() {
          const command = commandOnOffer(session.scene());
          if (command === undefined) return;
          say(`$ ${command}`);
          session.shell?.submit(command);
        },
      },
    },
  );

  const tellNews = () => {
    session.refresh();
    const scene = { ...session.scene(), theme };
    const { lesson, screen, state, text } = scene;
    const page = JSON.stringify([
      screen,
      state.language,
      lesson ? [lesson.id, lesson.stepIndex, lesson.text] : state.arrangement,
    ]);
    const isNewPage = page !== told.page;
    if (state.message !== '') say(state.message);
    if (scene.window) say(...windowLines({ ...scene, state: { ...state, width } }));
    session.send({ type: 'say', message: '' });
    session.send({ type: 'window.close' });
    if (isNewPage && lesson) {
      say(
        '',
        `${[lesson.title, lesson.subject, text.lesson.step(lesson.stepIndex + 1, lesson.stepCount)].filter(Boolean).join('. ')}.`,
      );
      say(...markdownLines(lesson.question ? splitQuestion(lesson.text)[0] : lesson.text));
      say(
        ...(lesson.newTerms ?? []).map((term) => `${text.glossary.nameOf(term)}: ${text.glossary.explanations[term]}`),
      );
    } else if (isNewPage && screen === 'sandbox') {
      say(...markdownLines(text.home.sandboxAbout));
      cluster.commands.map();
    } else if (isNewPage) say(...homeLines(session));
    const picture = lesson?.picture ? describePicture(lesson.picture) : [];
    // The picture is described again only after the learner's own input; other changes are reported when they have settled.
    if (isWorking && picture.join() !== told.picture) say(...picture);
    for (const { markdown, output = [] } of notes.splice(0)) say(...markdownLines(markdown), ...output);
    const todo = session.shell ? [successOf(scene) ?? [], pinnedRows(scene, width).map((row) => row.text)].flat() : [];
    // Seconds that count down are no news.
    const gist = todo.join().replace(/\d+ s\b/g, '');
    if (isNewPage || gist !== told.todo) say(...todo);
    told = { page, todo: gist, picture: isWorking ? picture.join() : told.picture };
  };

  const inTurn = (action: () => void) => {
    work = work
      .then(async () => {
        isWorking = true;
        action();
        if (session.scene().isLoading) say(session.state.sticky);
        await until(() => !session.scene().isLoading && session.shell?.terminal.isBusy !== true);
        if (isInLine) say('');
        tellNews();
        isWorking = false;
        ask();
      })
      .catch(options.onBug);
    return work;
  };
  const atHome = (line: string) => {
    const homeRow = rowsOnOffer(session)[Number(line) - 1];
    const command = homeKeys.get(line);
    told = { ...told, page: '' };
    if (command) return session.give(command);
    if (homeRow === undefined) return session.give('list');
    session.move({ homeRow });
    session.give('choose');
  };
  const atPrompt = (line: string) => {
    if (!line.startsWith(':')) return session.shell?.submit(line);
    const [name = '', ...rest] = line.slice(1).split(/\s+/);
    const command = afterColon.get(name) ?? readWord(name)?.word.command;
    if (name === 'text') told = { page: '', todo: '', picture: '' };
    else if (name === 'peek') session.run?.peek();
    else if (Object.hasOwn(cluster.others, name)) cluster.others[name]?.(rest.join(' '));
    else if (command) session.give(command, `:${name}`, rest.join(' '));
    else say(session.text().plain.unknown(line));
  };

  void inTurn(() => openFirstScreen(session));
  startClock(session);
  return { ...remoteOf(session), open: (id) => inTurn(() => session.state.lesson?.id !== id && session.begin(id)) };
}

/** @returns the rows of the list that a number chooses; the exam and the sandbox have their own command and letter */
function rowsOnOffer(session: Session): number[] {
  return homeChoices(session.scene()).flatMap(({ kind }, row) => (kind === 'lesson' || kind === 'path' ? [row] : []));
}

function homeLines(session: Session): string[] {
  const scene = session.scene();
  const { home, learning, plain } = scene.text;
  const lines = homeChoices(scene).flatMap((choice) => {
    if (choice.kind === 'path')
      return `${learning.arrangements[choice.path]}: ${home.done(progressIn(choice.lessons).done, choice.lessons.length)}.`;
    if (choice.kind !== 'lesson') return [];
    const { title, subject, minutes, standing, isNext } = choice.lesson;
    return `${title}. ${[subject, home.minutes(minutes), isNext ? home.startHere : learning.standing[standing]].filter(Boolean).join(', ')}.`;
  });
  return [home.sentence, plain.intro, ...lines.map((line, index) => `${index + 1}. ${line}`)];
}
