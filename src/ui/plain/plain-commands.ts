/** What a line means to the plain tutor: a key of the first screen, a command after a colon, or a line for the prompt. */

import { commandWordsOf } from '../../lessons/exam/plan.ts';
import type { Tutor } from '../tutor/app/tutor.ts';
import { mainWordsOf, promptEntries } from '../tutor/app/views/help.ts';
import type { Commands } from '../tutor/core/channel.ts';
import { readWord, wordsOf } from '../tutor/core/tutor-words.ts';
import { rowsInSight } from '../tutor/modes/home/lists/list.ts';
import { showList } from '../tutor/modes/home/show-list.ts';
import { commandOnOffer, dueCommand, duePart } from '../tutor/modes/lesson/step.ts';
import { isGraded, planToContinue } from '../tutor/saving/exam/sitting-file.ts';
import type { CommandId } from '../words/command-id.ts';
import type { ClusterAnnouncer } from './plain-cluster.ts';
import type { News } from './plain-news.ts';
import { atResult } from './plain-review.ts';
import { skillLines } from './plain-screen.ts';
import { plainTexts } from './words.ts';

interface PlainView {
  readonly say: (...lines: readonly string[]) => void;
  readonly news: News;
  readonly cluster: ClusterAnnouncer;
}

const homeKeys = new Map(
  Object.entries<CommandId>({
    '': 'start',
    s: 'sandbox',
    i: 'incident',
    p: 'placement',
    l: 'language',
    q: 'quit',
    quit: 'quit',
    salir: 'quit',
  }),
);

export function handleLine(line: string, tutor: Tutor, view: PlainView): void {
  const { shell } = tutor;
  if (line.trim() === '') view.news.forget('action');
  if (tutor.model().screen === 'examResult') atResult(line.trim(), tutor);
  else if (!shell) atHome(line.trim(), tutor, view);
  else if (line.startsWith(':')) afterColon(line, tutor, view);
  else shell.submit(line);
  // The screen shows the speed in its first row.
  if (shell && readWord(line.replace(/^:/, ''))?.word.command === 'speed') view.cluster.clock();
}

/** The commands that this view carries out in its own way. */
export function plainCommands(tutor: () => Tutor, { cluster, say }: PlainView): Partial<Commands> {
  const words = () => plainTexts[tutor().state.language];
  const needsScreen = () => say(words().needsScreen);
  return {
    map: () => cluster.describe(true),
    xray: (_how, name) => cluster.xray(name || (tutor().run?.component() ?? '')),
    trace: (_how, word) => cluster.trace(word),
    timeline: () => cluster.marks(),
    skills: () => say(...skillLines(tutor().model())),
    pause() {
      tutor().cluster.setPaused(!tutor().cluster.clock().isPaused);
      cluster.clock();
    },
    faults: () => tutor().shell?.submit('fault list'),
    exam(_how, name) {
      if (tutor().exam.run) return tutor().exam.show();
      const last = tutor().options.exams?.refresh();
      const continues = last?.certificate === name && !isGraded(last);
      say(words().exam(continues ? commandWordsOf(planToContinue(last)).join(' ') : `exam ${name.toLowerCase()}`));
    },
    sandboxMenu: needsScreen,
    copy: needsScreen,
    filter: needsScreen,
    mouse: needsScreen,
    zoom: needsScreen,
    help(_how, argument) {
      const model = tutor().model();
      const isFull = Boolean(argument);
      const usable = (isFull ? wordsOf(model.policy) : mainWordsOf(model)).filter(
        ({ command }) => !['copy', 'filter', 'mouse', 'sandboxMenu', 'zoom'].includes(command),
      );
      say(
        ...promptEntries(usable, model).map(([name, about]) => `${name}: ${about}`),
        isFull ? words().more : words().fullHelp,
      );
    },
    // There is no picture to follow, so the time passes at once.
    watch() {
      tutor().run?.watch(dueCommand(tutor().state) ?? -1);
      tutor().give('skipWatch');
    },
    // A line cannot be put into this prompt, so Enter runs the command.
    takeCommand() {
      const command = commandOnOffer(tutor().model());
      if (command === undefined) return;
      if (duePart(tutor().state)) tutor().run?.noteOffer(command);
      say(`$ ${command}`);
      tutor().shell?.submit(command);
    },
  };
}

function atHome(line: string, tutor: Tutor, { news }: PlainView): void {
  if (line === 'x') {
    news.forget('goal');
    showList(tutor, 'start');
    tutor.give('breakWebsite');
    return;
  }
  const row = Number(line) - 1;
  const isRow = rowsInSight(tutor.model())[row] !== undefined;
  const isSearch = line.startsWith('/');
  const command = homeKeys.get(line);
  // After an unknown input, the introduction is repeated too.
  if (isRow || isSearch || line === 'b') news.forget('action');
  else news.forget();
  if (isRow) {
    tutor.send({ type: 'row.selected', list: 'lessons', row });
    tutor.give('choose');
  } else if (isSearch) {
    showList(tutor, 'course');
    tutor.send({ type: 'filter.changed', target: 'lessons', query: line.slice(1).trim() });
  } else if (command) tutor.give(command);
  else showList(tutor, 'start');
}

/** These commands act at once, where the words would ask first. Every word also works after a colon. */
function afterColon(line: string, tutor: Tutor, { cluster, news, say }: PlainView): void {
  const [name = '', ...rest] = line.slice(1).trim().split(/\s+/);
  const argument = rest.join(' ');
  const { shell } = tutor;
  const available = tutor.model().policy.words;
  const commands: Readonly<Record<string, () => void>> = {
    next: () => tutor.give('nextStep'),
    back: () => tutor.give('previousStep'),
    text: () => news.forget(),
    goals: () => news.forget('goal', 'detail'),
    peek: () => tutor.give(tutor.state.lesson?.solution.length || tutor.project ? 'solution' : 'showSolution'),
    restart() {
      news.forget();
      tutor.send({ type: 'restart.confirmed' });
    },
    home: () => tutor.workspaces.leave(),
    lang: () => tutor.give('language'),
    cluster: () => cluster.describe(argument !== ''),
    changes: () => cluster.changes(),
    quiet: () => cluster.toggleQuiet(),
    clock: () => cluster.clock(),
    marks: () => cluster.marks(),
    xray: () => cluster.xray(argument),
    why: () => shell?.submit(`why ${argument}`),
    speed: () => argument !== '' && tutor.give('speed', ':speed', argument),
    rewind() {
      tutor.give('rewind');
      cluster.clock();
    },
  };
  const word = (readWord(`${name} ${argument}`, available) ?? readWord(name, available))?.word;
  if (Object.hasOwn(commands, name)) commands[name]?.();
  else if (word) tutor.give(word.command, `:${name}`, argument);
  else say(plainTexts[tutor.state.language].unknown(line));
}
