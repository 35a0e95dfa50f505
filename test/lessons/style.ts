/** The rules of style that a program can check. */

import { debriefParts } from '../../src/lessons/format/lesson/debrief.ts';
import type { WrittenLesson } from '../../src/lessons/format/lesson/lesson.ts';
import { namesMechanism } from '../../src/lessons/format/lesson/pictures.ts';
import { tasksOf } from '../../src/lessons/format/lesson/tasks.ts';
import { isHypothesis } from '../../src/lessons/run/verdicts.ts';
import { commandsIn, withoutCommands } from '../../src/lessons/texts/commands-in.ts';
import { isSlowly } from '../../src/lessons/texts/slowly.ts';
import { LANGUAGES, type Language } from '../../src/sim/lib/language.ts';
import type { TerminalModel } from '../../src/ui/ink/terminal-model.ts';
import { createTheme } from '../../src/ui/ink/theme.ts';
import { markdownRows } from '../../src/ui/ink/work/pages.ts';
import { pageSizeOf } from '../../src/ui/ink/work/step-text.ts';
import { textFor } from '../../src/ui/tutor/app/text/text.ts';
import { POLICIES } from '../../src/ui/tutor/core/policy.ts';
import { splitQuestion } from '../../src/ui/tutor/modes/lesson/view/sentences.ts';
import { inMode } from '../ui/tutor/modes/lesson/in-mode.ts';

const MAX_WORDS = { step: { en: 75, es: 85 }, cause: { en: 55, es: 65 } };
const theme = createTheme({ hasColour: false, isAscii: false });

const wordsIn = (text: string) =>
  text
    .replace(/```[\s\S]*?```/g, '')
    .split(/\s+/)
    .filter((word) => /[\p{L}\d]/u.test(word)).length;

export function styleFaults(lesson: WrittenLesson): string[] {
  const commands = (language: Language) =>
    Object.values(lesson.texts[language].steps)
      .flatMap(commandsIn)
      .map((line) => (isSlowly(line) ? 'slowly' : line))
      .join();
  return [
    ...LANGUAGES.flatMap((language) => textFaults(lesson, language).map((fault) => `${language}: ${fault}`)),
    ...(commands('en') === commands('es') ? [] : ['the languages show different commands']),
    ...shapeFaults(lesson),
    ...hintFaults(lesson),
  ];
}

function textFaults(lesson: WrittenLesson, language: Language): string[] {
  const text = lesson.texts[language];
  const faults = lesson.steps.flatMap(({ id }, index) => {
    const isLast = index === lesson.steps.length - 1;
    const markdown = (isLast ? debriefParts(text.steps[id] ?? '')[0] : text.steps[id]) ?? '';
    const most = MAX_WORDS[isLast ? 'cause' : 'step'][language];
    const tooMany = rowsTooMany(lesson, index, markdown, language);
    return [
      ...(wordsIn(markdown) > most ? [`${id} has ${wordsIn(markdown)} words; at most ${most}`] : []),
      ...(tooMany > 0 ? [`${id} does not fit 80×24: ${tooMany} rows too many`] : []),
    ];
  });
  // The situation of a stage stands in the place of its text, and leaves the explanation to that.
  for (const { id } of lesson.project?.stages ?? []) {
    const [situation = '', index] = [text.before?.[id], lesson.steps.findIndex((step) => step.id === id)];
    if (wordsIn(situation) > MAX_WORDS.step[language] || rowsTooMany(lesson, index, situation, language) > 0)
      faults.push(`before ${id} is longer than a step may be`);
    if (commandsIn(situation).length > 0) faults.push(`before ${id} has commands, which nobody is offered`);
  }
  const all = [
    text.summary,
    ...[text.steps, text.hints, text.weak, text.notes, text.before ?? {}].flatMap(Object.values),
  ].join('\n');
  const prose = withoutCommands(all).replace(/`[^`]*`/g, 'code');
  const quoted = [...prose.matchAll(/[“«]([^”»]*)[”»]/g)].filter(([, words = '']) => wordsIn(words) > 5);
  return [...faults, ...quoted.map(([sentence]) => `quotes a sentence: ${sentence}`)];
}

/** Lays the step out as the screen does at 80×24, with its question or goals pinned. */
function rowsTooMany(lesson: WrittenLesson, index: number, markdown: string, language: Language): number {
  const text = lesson.texts[language];
  const { id = '', ask, goals = [] } = lesson.steps[index] ?? {};
  const isLast = index === lesson.steps.length - 1;
  const view = {
    ...inMode('lesson'),
    text: markdown,
    kind: ask ? 'predict' : goals.length > 0 ? 'do' : isLast ? 'debrief' : 'read',
    question: ask && { options: ask.options.map((option) => ({ id: option, text: text.options[`${id}/${option}`] })) },
    goals: goals.map((goal) => ({ text: text.goals[goal], state: 'open', detail: '' })),
    commands: commandsIn(markdown),
    solution: [],
    isFinished: isLast,
  };
  const state = { width: 80, height: 24, language };
  const model = {
    lesson: view,
    screen: 'lesson',
    policy: POLICIES.lesson,
    state,
    text: textFor(language),
    theme,
  } as unknown as TerminalModel;
  const size = pageSizeOf(model, true);
  return (
    markdownRows(ask ? splitQuestion(markdown)[0] : markdown, size.width, theme).length -
    Math.max(0, size.lastRows + (size.borrowed ?? 0))
  );
}

export function givesSymptomAlone({ mode, steps }: WrittenLesson): boolean {
  return mode === 'symptom' || mode === 'incident' || steps.some(({ symptomOnly }) => symptomOnly);
}

/** Such a lesson asks for predictions, because a hypothesis would hide its picture. */
function showsMechanism({ picture }: WrittenLesson): boolean {
  return picture.some(namesMechanism);
}

function shapeFaults(lesson: WrittenLesson): string[] {
  const { decoys, mode, steps, texts } = lesson;
  const questions = steps.flatMap(({ ask }) => ask ?? []);
  const faults: string[] = [];
  if (mode === 'symptom' || mode === 'incident') {
    const before = steps.slice(0, -1).filter(({ creates }) => creates.length === 0);
    if (questions.length > 0) faults.push('gives the symptom alone, but asks a question');
    if (before.length > 2) faults.push('gives the symptom alone, but has more steps than the symptom and the task');
    if (before.flatMap(({ id }) => commandsIn(texts.en.steps[id] ?? '')).length > 3)
      faults.push('gives the symptom alone, but shows more than three commands');
  } else if (mode !== 'learn' && !questions.some((ask) => isHypothesis(ask) || showsMechanism(lesson)))
    faults.push('is guided, but asks for no hypothesis');
  const wrongFiles = lesson.project?.stages.flatMap(({ wrong }) => wrong) ?? [];
  if (decoys.length + steps.flatMap((step) => step.decoys ?? []).length + wrongFiles.length < 2)
    faults.push('has fewer than two decoys');
  return faults;
}

/** Before the solution, a hint names the tool: a command that changes something. */
const TOOL =
  /\b(nano|sed|mv|cp|rm|scp|ln|mkdir|chmod|echo|git|sysctl|modprobe|swapoff|truncate|kill|iptables|conntrack|openssl|ip|date|timedatectl|apt|apt-get|cloud|fault|etcdutl|etcd|kubelet|kube-[\w-]+|(kubectl|helm|systemctl|crictl|kubeadm|etcdctl)( -\S+( [\w-]+)?)* (?!get|describe|logs|status|list|ps|top|events|explain)[a-z-]+)[ `]/;

function hintFaults(lesson: WrittenLesson): string[] {
  // The tool of a stage is the editor, which the row above the prompt names.
  if (lesson.project)
    return lesson.project.stages.flatMap(({ hints, id }) => (hints.length > 0 ? [] : `stage ${id} has no hint`));
  const { hints, steps } = lesson.texts.en;
  return tasksOf(lesson).flatMap(({ step, hints: own = [] }) => {
    const id = lesson.steps[step]?.id;
    if (id === undefined) return [];
    const text = [steps[id] ?? '', ...own.map(({ say }) => hints[say] ?? '')].join('\n');
    const code = [...commandsIn(text), ...(text.replace(/```[\s\S]*?```/g, '').match(/`[^`]+`/g) ?? [])];
    return code.some((each) => TOOL.test(`${each} `))
      ? []
      : [`neither step ${id} nor one of its hints names the tool of the repair`];
  });
}
