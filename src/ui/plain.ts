/**
 * The tutor as plain lines of text, for screen readers and terminals without cursor positioning. Lessons, cluster and shell are the same, but lines are only
 * appended, never redrawn.
 */

import { InputError } from '../platform/input-error.ts';
import { partsInOrder } from '../tutor/cluster/cluster-map.ts';
import { describeChanges, describeCluster } from '../tutor/cluster/cluster-words.ts';
import { createFind } from '../tutor/find.ts';
import { aboutArrival } from '../tutor/lessons/arrival.ts';
import { homeChoices, progressIn } from '../tutor/lessons/home-choices.ts';
import { type Arrangement, arrange } from '../tutor/lessons/lesson-order.ts';
import { neutralise } from '../tutor/line.ts';
import { holds } from '../tutor/matching.ts';
import type { Remote } from '../tutor/remote.ts';
import type { VerdictView } from '../tutor/task-view.ts';
import { type Language, textFor } from '../tutor/text/language.ts';
import type { ClusterProvider, ClusterView, LessonRun, ShellSession } from '../tutor/view.ts';
import { formatMoment, formatTime } from './parts/clock.ts';
import { describeUndone } from './parts/lesson-text.ts';
import { composeMarkdown } from './parts/markdown.ts';
import { composeTab } from './parts/xray/compose-tab.ts';
import type { TutorOptions } from './tutor.ts';

const passEveryMs = 50;
const passBudgetMs = 15;
const rewindUs = 10_000_000;
const traceRows = 10;
/** Wait until nothing has changed for this long, then report all changes together. */
const settleMs = 1_500;
/** Lines are not wrapped here; the screen reader or terminal does it. */
const width = 10_000;
/** Width of tables. */
const tableWidth = 80;

export type PlainOptions = Pick<
  TutorOptions,
  | 'isOnlyLesson'
  | 'isSandbox'
  | 'language'
  | 'lessonId'
  | 'lessons'
  | 'message'
  | 'onBug'
  | 'openCluster'
  | 'platform'
  | 'theme'
>;

/** Exits the process when the user quits. */
export async function startPlainTutor(options: PlainOptions): Promise<Remote> {
  let language: Language = options.language;
  let cluster: ClusterProvider = options.openCluster();
  let run: LessonRun | undefined;
  let shell: ShellSession | undefined;
  let running: AbortController | undefined;
  let wasDone = false;
  let judged: readonly string[] = [];
  let wasWarned = false;
  let wasFinished = false;
  /** The cluster as last reported, and as last seen. */
  let told: ClusterView | undefined;
  let lastSeen: ClusterView | undefined;
  let settledAt = 0;
  let isQuiet = false;
  const text = () => textFor(language);
  /** Input is read while a command runs, for Ctrl-C; lines typed meanwhile are queued here. */
  let work = Promise.resolve();
  const tellMistake = (error: unknown) => {
    if (!(error instanceof InputError)) throw error;
    say(error.message);
  };
  const inTurn = (action: () => void | Promise<void>) => {
    work = work.then(action).catch(tellMistake).then(ask).catch(options.onBug);
    return work;
  };
  const typed: string[] = [];
  const conversation = await options.platform.openConversation({
    onLine: (line) => void inTurn(() => (shell ? inLesson(line) : atHome(line.trim()))),
    onInterrupt() {
      if (running) running.abort();
      else conversation.end();
    },
    onEnd: () => options.platform.program.exit(0),
    complete: async (line) => shell?.complete(line, line.length) ?? { from: line.length, candidates: [] },
  });
  const say = (line: string) => conversation.write(`${neutralise(line)}\n`);
  const ask = () => conversation.ask(shell ? neutralise(shell.prompt()) : '> ');
  const show = (markdown: string) => {
    for (const line of composeMarkdown(markdown, width, options.theme)) say(line);
  };

  /** The open list of lessons. */
  let path: Arrangement = 'start';
  const choices = () => {
    const allLessons = options.lessons.list(language);
    const lessons = arrange(allLessons, path, text());
    const all = homeChoices({ state: { arrangement: path, find: createFind(), language }, lessons, allLessons });
    // In plain lines, the command `exam` offers the practice exam.
    return all.filter(({ kind }) => kind !== 'exam');
  };
  const home = () => {
    if (options.isOnlyLesson) return say(text().lesson.onlyLesson);
    run = undefined;
    shell = undefined;
    say(text().plain.intro);
    const { home: words, learning, tracks } = text();
    for (const [index, choice] of choices().entries()) {
      if (choice.kind === 'path') {
        const { done } = progressIn(choice.lessons);
        say(`${index + 1}. ${learning.arrangements[choice.path]}: ${words.done(done, choice.lessons.length)}.`);
      } else if (choice.kind === 'lesson') {
        const { title, track, minutes, standing, isNext } = choice.lesson;
        const word = isNext ? words.startHere : learning.standing[standing];
        say(`${index + 1}. ${title}. ${tracks[track] ?? track}, ${words.minutes(minutes)}, ${word}.`);
      }
    }
  };
  const tellStep = () => {
    const view = run?.view(language);
    if (!view) return;
    say('');
    say(`${view.title}, ${text().lesson.step(view.stepIndex + 1, view.stepCount)}.`);
    show(view.text);
    for (const [index, option] of (view.question?.options ?? []).entries()) say(`${index + 1}. ${option.text}`);
    if (view.question && view.question.chosen === undefined)
      say(text().lesson.choose(`1–${view.question.options.length}`));
    tellAnswer();
    judged = [];
    tellVerdicts();
    if (view.changeLog.length > 0) say(`${text().lesson.changeLog}:`);
    for (const entry of view.changeLog) say(entry);
    tellGoals();
    wasDone = view.isStepDone;
    wasFinished = view.isFinished;
  };
  const tellAnswer = () => {
    const question = run?.view(language).question;
    if (question?.chosen === undefined) return;
    const { answer, chosen, options: choices, seen } = question;
    const { learning, lesson } = text();
    const right = choices.find((option) => option.id === answer)?.text ?? '';
    const [yes, no] = seen === undefined ? [lesson.wasRight, lesson.wasWrong] : [learning.right, learning.wrong];
    if (answer !== undefined) say(answer === chosen ? yes : `${no} ${right}`);
    else if (seen === '') say(learning.noWitness);
    else if (seen !== undefined) say(learning.doubt);
    if (question.explanation !== '' && answer !== undefined) show(question.explanation);
    if (seen) say(answer === undefined ? seen : `${learning.inOutput} ${seen}`);
  };
  /** Prints the verdicts not yet reported on this page. */
  const tellVerdicts = () => {
    const { verdicts = [] } = run?.view(language) ?? {};
    for (const verdict of verdicts.filter(({ chosen }) => !judged.includes(chosen))) tellVerdict(verdict);
    judged = verdicts.map(({ chosen }) => chosen);
  };
  const tellVerdict = ({ isPrediction, chosen, answer, isRight, seen }: VerdictView) => {
    const { learning, lesson } = text();
    const [right, wrong] = isPrediction ? [lesson.wasRight, lesson.wasWrong] : [learning.right, learning.wrong];
    say(
      `${isPrediction ? learning.expected : learning.suspected} ${chosen}. ${isRight ? right : `${wrong} ${answer}.`}`,
    );
    if (seen !== '') say(`${learning.inOutput} ${seen}`);
  };
  const tellGoals = () => {
    for (const goal of run?.view(language).goals ?? [])
      say(text().plain.goal(goal.text, text().lesson.goal[goal.state], goal.detail));
  };
  const tellCluster = (word: string) => {
    told = cluster.cluster();
    for (const sentence of describeCluster(told, text(), word !== '')) say(sentence);
  };
  /** @returns whether there were changes to report */
  const tellChanges = () => {
    const now = cluster.cluster();
    const changes = told ? describeChanges(told, now, text()) : [];
    told = now;
    if (changes.length > 0) say('');
    for (const change of changes) say(change);
    return changes.length > 0;
  };
  /** Reports changes once the cluster has settled, and not while the user types. */
  const listen = () => {
    if (!shell || isQuiet || running || conversation.isTyping) return;
    const now = cluster.cluster();
    if (now !== lastSeen) {
      if (!lastSeen || !told || describeChanges(lastSeen, now, text()).length > 0)
        settledAt = performance.now() + settleMs;
      lastSeen = now;
    }
    if (performance.now() > settledAt && tellChanges()) ask();
  };
  /** @param asked  subject and optional tab: `cp-1/etcd`, `etcd raft`, `pod/default/web-…` */
  const tellXRay = (asked: string) => {
    const [name = '', wanted = ''] = asked.split(' ');
    const words = text().xray;
    const id = cluster.subjects().find((each) => each === name || each.endsWith(`/${name}`)) ?? '';
    const tabs = cluster.inspect(id)?.tabs ?? [];
    const tab = tabs.find((each) => wanted !== '' && (each === wanted || words.tabs[each].startsWith(wanted)));
    const inspection = tab && cluster.inspect(id, tab);
    if (inspection && tab !== 'machine') {
      const { head = [], lines } = composeTab(inspection.view, tableWidth, options.theme, text());
      for (const line of [...head, ...lines]) say(line.trimEnd());
      return;
    }
    const xray = cluster.xray(id);
    if (tabs.length > 0) say(words.title(`${id}: ${tabs.map((each) => words.tabs[each]).join(', ')}`));
    if (tabs.length > 0 && !xray) return;
    if (!xray)
      return say(
        partsInOrder(cluster.cluster())
          .map(({ id }) => id)
          .join(', '),
      );
    say(text().plain.xray(id, xray.current));
    for (const state of xray.states) {
      const ways = state.transitions.map((way) => `${way.label} → ${way.target}`).join(', ');
      say(`${state.name}${state.name === xray.current ? ` (${text().xray.now})` : ''}: ${ways}`);
    }
  };
  const tellClock = () => {
    const { atUs, speed, isPaused } = cluster.clock();
    say(text().plain.clock(formatTime(atUs, isPaused), speed, isPaused));
  };
  const openLesson = (id: string) => {
    say(text().lesson.preparing);
    return open(options.lessons.start(id));
  };
  const open = async (starting: Promise<LessonRun | undefined>) => {
    const started = await starting;
    if (!started) return;
    run = started;
    cluster = started.cluster;
    shell = cluster.shell();
    told = cluster.cluster();
    if (started.arrival !== 'new') say(aboutArrival(started, text(), ':restart'));
    say(text().plain.lessonHelp);
    tellStep();
  };
  const openSandbox = () => {
    shell = cluster.shell();
    say(text().home.sandboxAbout);
    say(text().plain.lessonHelp);
    tellCluster('');
  };

  const commands: Readonly<Record<string, (word: string) => void | Promise<void>>> = {
    next: () => {
      run?.next();
      tellStep();
    },
    back: () => {
      run?.back();
      tellStep();
    },
    text: tellStep,
    hint: () => {
      if (!run) return;
      const { canHint, hintInSeconds, hints } = run.view(language);
      const { hintPause, noHint } = text().lesson;
      if (!canHint) return say(hintInSeconds === undefined ? noHint : hintPause(hintInSeconds));
      run.hint();
      const { hints: given, solution } = run.view(language);
      for (const hint of given.slice(hints.length)) show(hint);
      for (const command of solution) say(command);
    },
    peek: () => {
      run?.peek();
      for (const command of run?.view(language).solution ?? []) say(command);
    },
    undo: () => {
      const command = cluster.undo();
      cluster.setPaused(false);
      say(command ? describeUndone(command, text()) : text().learning.nothingToUndo);
    },
    goals: tellGoals,
    cluster: tellCluster,
    changes: () => {
      if (!tellChanges()) say(text().words.noChange);
    },
    quiet: () => {
      isQuiet = !isQuiet;
      say(isQuiet ? text().words.quiet : text().words.aloud);
    },
    trace: (word) => {
      const rows = cluster.trace(5_000).filter(({ from, to, what }) => holds(`${from} ${to} ${what}`, word));
      for (const row of rows.slice(-traceRows))
        say(`${formatMoment(row.atUs)} ${row.from}${row.to === '' ? '' : ` → ${row.to}`}: ${row.what}`);
    },
    xray: tellXRay,
    pause: () => {
      cluster.setPaused(!cluster.clock().isPaused);
      tellClock();
    },
    speed: (word) => {
      if (Number(word) > 0) cluster.setSpeed(Number(word));
      tellClock();
    },
    clock: tellClock,
    why: (word) => {
      const isOpen = run !== undefined && !run.view(language).isFinished;
      if (isOpen && !wasWarned) {
        wasWarned = true;
        return say(text().time.why.answerAhead(':why'));
      }
      wasWarned = false;
      const lines = cluster.why(word === '' ? undefined : word, text().why);
      if (lines.length === 0) say(text().why.allWell);
      for (const line of lines) say(`${line.depth === 0 ? '' : '← '}${line.text}`);
      if (isOpen) run?.nameCause(lines.find(({ isRoot }) => isRoot)?.text ?? '');
    },
    marks: () => {
      for (const { atUs, kind, subject, what } of cluster.history.marks().slice(-traceRows))
        say(`${formatTime(atUs, false)} ${text().time.marks[kind]}: ${subject} ${what}`);
    },
    rewind: () => {
      cluster.rewind(Math.min(rewindUs, cluster.clock().atUs - cluster.clock().earliestUs));
      tellClock();
    },
    restart: async () => {
      if (!run) return;
      say(text().lesson.preparing);
      await run.restart();
      cluster = run.cluster;
      told = cluster.cluster();
      shell = cluster.shell();
      tellStep();
    },
    home,
    lang: () => {
      language = language === 'en' ? 'es' : 'en';
      if (run) tellStep();
    },
    help: () => say(text().plain.lessonHelp),
    quit: () => conversation.end(),
  };

  const atHome = async (line: string) => {
    const choice = choices()[Number(line) - 1];
    if (line === 'q') conversation.end();
    else if (line === 's') openSandbox();
    else if (line === 'p') await open(options.lessons.placement(cluster));
    else if (line === 'l') {
      language = language === 'en' ? 'es' : 'en';
      home();
    } else if (choice?.kind === 'lesson') await openLesson(choice.lesson.id);
    else if (line !== '') {
      path = choice?.kind === 'path' ? choice.path : 'start';
      home();
    }
  };
  const inLesson = async (line: string) => {
    const question = run?.view(language).question;
    const option = question?.isOpen ? question.options[Number(line) - 1] : undefined;
    if (line.startsWith(':')) {
      const [name = '', word = ''] = line.slice(1).split(/\s+/);
      const command = commands[name];
      if (command) await command(word);
      else say(text().plain.unknown(line));
    } else if (option) {
      run?.answer(option.id);
      tellAnswer();
    } else if (shell) {
      typed.push(line);
      running = new AbortController();
      let last = '\n';
      const write = (output: string) => {
        conversation.write(neutralise(output, true));
        last = output.at(-1) ?? last;
      };
      await shell.run(line, write, running.signal);
      running = undefined;
      // Start the prompt on a new line if the output did not end with one.
      if (last !== '\n') say('');
      tellVerdicts();
    }
  };

  let passedAt = performance.now();
  setInterval(() => {
    const now = performance.now();
    cluster.pass(Math.min(now - passedAt, 4 * passEveryMs), passBudgetMs);
    passedAt = now;
    listen();
    void run
      ?.observe()
      .then(() => {
        const view = run?.view(language);
        if (!view || (view.isStepDone === wasDone && view.isFinished === wasFinished)) return;
        const isNewlyDone = view.goals.length > 0 && view.isStepDone && !wasDone;
        const isNewlyFinished = view.isFinished && !wasFinished;
        wasDone = view.isStepDone;
        wasFinished = view.isFinished;
        if (!isNewlyDone && !isNewlyFinished) return;
        say('');
        tellGoals();
        tellVerdicts();
        say(view.isFinished ? text().plain.finished : text().plain.stepDone);
        ask();
      })
      .catch(options.onBug);
  }, passEveryMs);

  if (options.message !== '') say(options.message);
  if (options.lessonId === undefined) {
    if (options.isSandbox) openSandbox();
    else home();
    ask();
  } else {
    const { lessonId } = options;
    void inTurn(() => openLesson(lessonId));
  }
  return {
    language: () => language,
    run: () => run,
    cluster: () => cluster,
    isInSandbox: () => shell !== undefined && run === undefined,
    typed: () => typed,
    open: (id) => inTurn(() => (run?.view(language).id === id ? undefined : openLesson(id))),
    turn: (direction) => void commands[direction]?.(''),
    type(line) {
      running?.abort();
      return inTurn(() => {
        say(`$ ${line}`);
        return inLesson(line);
      });
    },
  };
}
