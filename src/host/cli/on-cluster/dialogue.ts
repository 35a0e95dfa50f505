/** A lesson on a real cluster in plain lines: its steps, the learner's commands, and the tutor's words that begin with a colon. */

import { setTimeout as sleep } from 'node:timers/promises';
import { optionOrder } from '../../../lessons/format/lesson/option-order.ts';
import type { Predicate } from '../../../lessons/format/task/goal.ts';
import { disclosed } from '../../../lessons/goals/lack.ts';
import { nextHint, type Situation, weakFixRemarks } from '../../../lessons/run/hints.ts';
import { simulatedCommandIn } from '../../../lessons/run/real/commands.ts';
import { type Kubectl, unmetOn } from '../../../lessons/run/real/real-goals.ts';
import { isObservable, type RealLesson } from '../../../lessons/run/real/real-lesson.ts';
import { AT_START } from '../../../lessons/run/run-state.ts';
import { textCommandsAt } from '../../../lessons/run/script/demonstration.ts';
import { taskAt } from '../../../lessons/run/timeline/task-steps.ts';
import { commandsEqualTo } from '../../../lessons/texts/same-command.ts';
import type { Language } from '../../../sim/lib/language.ts';
import { createTheme } from '../../../ui/ink/theme.ts';
import { textFor } from '../../../ui/tutor/app/text/text.ts';
import { composeMarkdown } from '../../../ui/words/markdown-lines.ts';
import type { GoalWatch } from './goal-watch.ts';
import type { LearnerShell, ShellPlace } from './learner-shell.ts';
import { pollUntil } from './set-up.ts';
import { ON_CLUSTER_TEXT } from './words.ts';

export interface Dialogue extends RealLesson {
  readonly language: Language;
  readonly shell: LearnerShell;
  readonly kubectl: Kubectl;
  readonly watch: GoalWatch;
  readonly prompt: string;
  readonly place: ShellPlace;
}

interface Progress {
  step: number;
  readonly hints: string[];
  readonly typed: string[];
  /** What the tutor has said last about the goals, so that it says nothing twice. */
  lastNews: string;
  /** The learner has changed the cluster in another way than the steps do. A real cluster has no copy to return to, so the texts are only marked. */
  hasOwnChange: boolean;
}

const WIDTH = 80;
const WATCH_PAUSE_MS = 2_000;
const WAIT_LIMIT_MS = 90_000;
const CHANGE =
  /\b(k|kubectl) (?!.*--dry-run)(\S+ )*?(annotate|apply|create|delete|edit|expose|label|patch|replace|rollout (pause|restart|resume|undo)|run|scale|set)\b/;
const SOLVED = 'solved';
const theme = createTheme({ hasColour: false, isAscii: false, isPlain: true });

/** Returns when the learner quits or interrupts it. */
export async function converse(dialogue: Dialogue): Promise<void> {
  const { shell, lesson, language, namespace, place, prompt } = dialogue;
  const progress: Progress = { step: 0, hints: [], typed: [], lastNews: '', hasOwnChange: false };
  const words = ON_CLUSTER_TEXT[language];
  const { title, summary } = lesson.texts[language];
  show(dialogue, `# ${title}\n\n${summary}\n\n${words.intro(namespace, `\`${place.cwd}\``)}\n\n${words.help}`);
  showStep(dialogue, progress);
  const ended = new AbortController();
  let isAtPrompt = false;
  const watching = (async () => {
    while (await sleep(WATCH_PAUSE_MS, true, { signal: ended.signal }).catch(() => false)) {
      await dialogue.watch.observe();
      if (isAtPrompt) await tellNews(dialogue, progress);
    }
  })();
  try {
    for (;;) {
      isAtPrompt = true;
      const line = (await shell.readLine(prompt))?.trim();
      isAtPrompt = false;
      if (line === undefined || [':quit', ':q', 'exit'].includes(line)) return;
      await follow(dialogue, progress, line);
    }
  } finally {
    ended.abort();
    await watching;
  }
}

async function follow(dialogue: Dialogue, progress: Progress, line: string): Promise<void> {
  const { shell, language, lesson } = dialogue;
  const simulated = simulatedCommandIn(line);
  const { ask, id } = lesson.steps[progress.step]!;
  const chosen = optionOrder(lesson, { id, ask }, lesson.world.seed)[Number(line) - 1];
  if (line.startsWith(':')) await tutorWord(dialogue, progress, line);
  else if (ask !== undefined && chosen !== undefined) {
    const mark = chosen === ask.answer ? '✓' : '✗';
    show(
      dialogue,
      `${mark} ${ON_CLUSTER_TEXT[language].answer(lesson.texts[language].options[`${id}/${ask.answer}`] ?? ask.answer)}`,
    );
  } else if (simulated !== undefined) shell.say(ON_CLUSTER_TEXT[language].simulatedOnly(simulated));
  else if (line !== '') {
    progress.typed.push(line);
    await shell.run(line, dialogue.place);
    if (!CHANGE.test(line) || commandsEqualTo(line, textCommandsAt(lesson, progress.step, 'en')).length > 0) return;
    if (!isShowing(dialogue, progress)) return;
    progress.hasOwnChange = true;
    markText(dialogue, progress);
  }
}

async function tutorWord(dialogue: Dialogue, progress: Progress, word: string): Promise<void> {
  const { shell, language, lesson, watch } = dialogue;
  const words = ON_CLUSTER_TEXT[language];
  switch (word) {
    case ':next':
      if (progress.step === lesson.steps.length - 1) return shell.say(words.lastStep);
      progress.step++;
      return showStep(dialogue, progress);
    case ':back':
      progress.step = Math.max(0, progress.step - 1);
      return showStep(dialogue, progress);
    case ':text':
      return showStep(dialogue, progress);
    case ':goals':
    case ':wait': {
      const isOver = () => watch.observe().then(() => watch.isSolved() || watch.shortCut() !== undefined);
      await pollUntil(isOver, word === ':wait' ? WAIT_LIMIT_MS : 0, shell.signal);
      showGoals(dialogue, Object.keys(lesson.goals));
      progress.lastNews = progress.lastNews === SOLVED ? SOLVED : '';
      return tellNews(dialogue, progress);
    }
    case ':hint':
      return showHint(dialogue, progress);
    case ':peek':
      return shell.say([words.solution, ...(lesson.solutions[0] ?? [])].join('\n  '));
    default:
      return shell.say(words.help);
  }
}

function show({ shell }: Dialogue, markdown: string): void {
  shell.say(
    composeMarkdown(markdown, WIDTH, theme)
      .map((line) => line.trimEnd())
      .join('\n'),
  );
}

function isShowing({ lesson }: Dialogue, { step }: Progress): boolean {
  return taskAt(lesson, AT_START, step) === undefined;
}

function markText(dialogue: Dialogue, progress: Progress): void {
  if (progress.hasOwnChange && isShowing(dialogue, progress))
    show(dialogue, textFor(dialogue.language).learning.timeline.experiment);
}

function showStep(dialogue: Dialogue, progress: Progress): void {
  const [{ shell, lesson, language }, index] = [dialogue, progress.step];
  const text = textFor(language).lesson;
  const { steps, options } = lesson.texts[language];
  const { id, ask, goals } = lesson.steps[index]!;
  shell.say(`\n── ${text.step(index + 1, lesson.steps.length)} ${'─'.repeat(40)}`);
  show(dialogue, steps[id] ?? '');
  if (index === 0 && lesson.changeLog.length > 0)
    shell.say([`\n${text.changeLog}`, ...lesson.changeLog.map((entry) => entry[language])].join('\n· '));
  for (const [number, option] of optionOrder(lesson, { id, ask }, lesson.world.seed).entries())
    shell.say(`  ${number + 1}. ${(options[`${id}/${option}`] ?? option).replaceAll('`', '')}`);
  showGoals(dialogue, goals);
  markText(dialogue, progress);
}

function showGoals({ shell, lesson, language, watch }: Dialogue, goals: readonly string[]): void {
  const states = textFor(language).lesson.goal;
  for (const goal of goals) {
    const lack = watch.lackOf(goal)?.[language];
    const isOpen = lack !== undefined || watch.shortCut() !== undefined;
    const state = isOpen
      ? [states.open, lack].filter(Boolean).join(': ')
      : states[watch.isMet(goal) ? 'met' : 'holding'];
    const line = `${watch.isMet(goal) ? '✓' : '✗'} ${lesson.texts[language].goals[goal] ?? goal} (${state})`;
    shell.say(line.replaceAll('`', '').replaceAll('\n', ' '));
  }
}

/** Says that the lesson is solved, or that a shortcut does not count. */
async function tellNews(dialogue: Dialogue, progress: Progress): Promise<void> {
  const { shell, watch, lesson, language } = dialogue;
  const news = watch.isSolved() ? SOLVED : (watch.shortCut()?.[language] ?? '');
  if (news === progress.lastNews || shell.signal.aborted) return;
  progress.lastNews = news;
  if (news !== SOLVED) return news === '' ? undefined : shell.say(`✗ ${news}`);
  shell.say(ON_CLUSTER_TEXT[language].solved);
  for (const remark of await weakFixRemarks(lesson, await situationOf(dialogue, progress)))
    show(dialogue, lesson.texts[language].weak[remark] ?? '');
}

async function showHint(dialogue: Dialogue, progress: Progress): Promise<void> {
  const { lesson, language, shell } = dialogue;
  await dialogue.watch.observe();
  const hint = nextHint(lesson, await situationOf(dialogue, progress));
  if (hint === undefined) {
    const facts = dialogue.watch.results().map((result) => disclosed(result, 'compared')[language]);
    for (const fact of facts.filter(Boolean)) shell.say(fact);
    return shell.say(textFor(language).lesson.lastHint);
  }
  progress.hints.push(hint.say);
  show(dialogue, lesson.texts[language].hints[hint.say] ?? '');
}

/** A condition that kubectl cannot check does not hold. */
async function situationOf(
  { lesson, kubectl, namespace, watch }: Dialogue,
  { hints, typed }: Progress,
): Promise<Situation> {
  const tries = async (predicate: Predicate) =>
    isObservable(predicate, namespace) &&
    (await unmetOn(kubectl, predicate).then(
      (lack) => lack === undefined,
      () => false,
    ));
  const holding = new Set<Predicate>();
  for (const condition of [
    ...lesson.hints.flatMap(({ when, until = [] }) => [...when, ...until]),
    ...lesson.weak.flatMap(({ when }) => when),
  ])
    if (condition.kind === 'world' && (await tries(condition.predicate))) holding.add(condition.predicate);
  return {
    given: hints,
    typed,
    isMet: (goal) => watch.lackOf(goal) === undefined,
    finds: (predicate) => holding.has(predicate),
    tries,
  };
}
