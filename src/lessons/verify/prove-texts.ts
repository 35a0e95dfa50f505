/** Proves the texts of a lesson: their commands run, create what they declare, and print the evidence and outcomes of the questions. */

import { LANGUAGES, type Language } from '../../sim/lib/language.ts';
import type { WrittenLesson } from '../format/lesson/lesson.ts';
import { assignmentAt, standaloneTask, stepsBetween, taskFor } from '../format/lesson/tasks.ts';
import { createEvidenceRecorder } from '../goals/evidence.ts';
import { isCreated } from '../run/script/created.ts';
import { commandsAt, textCommandsAt } from '../run/script/demonstration.ts';
import { type Typed, typeLine } from '../run/script/type-line.ts';
import type { Prepared } from '../start/prepare.ts';
import { commandsIn } from '../texts/commands-in.ts';
import { isSlowly } from '../texts/slowly.ts';
import { type CheckResult, result } from './proving.ts';
import { type Play, type Typist, typistsFor, WAIT } from './typist.ts';

/**
 * @param again      gives a new copy of the lesson's start
 * @param played     the commands that the proofs of the tasks have typed; they do not run again
 * @param withTexts  also run every command; whether they are well-formed does not depend on the seed
 */
export async function proveTexts(
  lesson: WrittenLesson,
  again: () => Prepared,
  played: Play,
  withTexts: boolean,
): Promise<CheckResult[]> {
  const results: CheckResult[] = [];
  const newTypist = typistsFor(again, [played]);
  // Both languages usually have the same commands, which then run once.
  const areSame = JSON.stringify(commandsOf(lesson, 'en')) === JSON.stringify(commandsOf(lesson, 'es'));
  const languages = withTexts && !areSame ? LANGUAGES : LANGUAGES.slice(0, 1);
  if (withTexts) for (const lang of languages) results.push(...(await commandsRun(newTypist(), lesson, lang)));
  for (const [what, wasCreated] of await created(again, lesson))
    results.push(
      result(`${what} is created by its step`, wasCreated, 'it exists from the start, or not even afterwards'),
    );
  for (const lang of languages) {
    for (const { id, ask } of lesson.steps) {
      if (ask === undefined || ask.evidence.length === 0) continue;
      const isSeen = await canBeSeen(newTypist, lesson, id, ask.evidence, lang);
      const detail = `no command of the texts up to this step, nor of a solution, prints ${ask.evidence.join(' or ')}`;
      results.push(result(`evidence for ${id} can be seen`, isSeen, detail, lang));
    }
    for (const { id, ask } of lesson.steps) {
      if (ask === undefined || ask.shownBy.length === 0) continue;
      const isShown = await canBeShown(newTypist(), lesson, id, lang);
      const detail = `no command after it, up to ${ask.observeAt}, prints ${ask.shownBy.join(' or ')}`;
      results.push(result(`how ${id} went can be seen`, isShown, detail, lang));
    }
  }
  return results;
}

/** The commands of a learner who follows the texts, and solves a task only if later steps build on it. */
function readerCommandsAt(lesson: WrittenLesson, index: number, lang: Language): readonly string[] {
  return (taskFor(lesson, index).needsEarlierSteps ? commandsAt : textCommandsAt)(lesson, index, lang);
}

/** Steps that build on a solution begin once it has taken effect. */
function waitAfter(lesson: WrittenLesson, index: number): readonly string[] {
  const { needsEarlierSteps, step } = taskFor(lesson, index);
  return needsEarlierSteps && step === index ? [WAIT.line] : [];
}

/** True if the commands shown before a question, or a solution's own checks, print its evidence. */
export async function canBeSeen(
  newTypist: () => Typist,
  lesson: WrittenLesson,
  stepId: string,
  evidence: readonly string[],
  lang: Language,
): Promise<boolean> {
  const recorder = createEvidenceRecorder(lesson);
  const before = stepsBetween(-1, lesson.steps.findIndex(({ id }) => id === stepId) + 1);
  const shown = before.flatMap((index) => [...readerCommandsAt(lesson, index, lang), ...waitAfter(lesson, index)]);
  for (const script of [shown, ...(standaloneTask(lesson)?.solutions ?? [])]) {
    const type = newTypist();
    for (const line of script) {
      recorder.hear(`${(await type(line)).output}\n`);
      if (recorder.seen(evidence) !== undefined) return true;
    }
  }
  return false;
}

/** True if the commands between a prediction and the end of the step with its outcome print a line of `shownBy`. */
async function canBeShown(type: Typist, lesson: WrittenLesson, stepId: string, lang: Language): Promise<boolean> {
  const recorder = createEvidenceRecorder(lesson);
  const from = lesson.steps.findIndex(({ id }) => id === stepId);
  const { shownBy = [], observeAt } = lesson.steps[from]?.ask ?? {};
  for (const [index, { id }] of lesson.steps.entries()) {
    for (const line of [...commandsAt(lesson, index, lang), ...waitAfter(lesson, index)])
      recorder.hear(`${(await type(line)).output}\n`);
    if (index === from) recorder.predicted(shownBy);
    if (id === observeAt || (index > from && recorder.shown(shownBy) !== undefined)) break;
  }
  return recorder.shown(shownBy) !== undefined;
}

/** Checks the `creates` of each step: [object, whether its commands created it]. */
async function created(again: () => Prepared, lesson: WrittenLesson): Promise<readonly (readonly [string, boolean])[]> {
  const steps = lesson.steps.slice(0, lesson.steps.findLastIndex(({ creates }) => creates.length > 0) + 1);
  if (steps.length === 0) return [];
  const prepared = again();
  const exists = (what: string) => isCreated(prepared.world.kernel.state, what);
  const found: [string, boolean][] = [];
  for (const [at, { creates }] of steps.entries()) {
    const before = creates.map(exists);
    for (const line of readerCommandsAt(lesson, at, 'en')) await typeLine(prepared, line);
    found.push(...creates.map((object, index): [string, boolean] => [object, !before[index] && exists(object)]));
  }
  return found;
}

/** The commands of each step, hint and note. */
function commandsOf({ texts }: WrittenLesson, lang: Language): string[][] {
  const { steps, hints, notes } = texts[lang];
  return [steps, hints, notes]
    .flatMap((part) => Object.values(part))
    .map((text) => commandsIn(text).filter((line) => !isSlowly(line)));
}

/** All commands of the steps, hints and notes. Where a task builds on them, each runs in its place; otherwise each runs once. */
function allCommands(lesson: WrittenLesson, lang: Language): readonly string[] {
  if (standaloneTask(lesson)) return [...new Set(commandsOf(lesson, lang).flat())];
  const { hints, notes } = lesson.texts[lang];
  return lesson.steps.flatMap(({ id }, index) => [
    ...(assignmentAt(lesson, index).hints ?? []).flatMap(({ say }) => commandsIn(hints[say] ?? '')),
    ...commandsAt(lesson, index, lang),
    ...commandsIn(notes[id] ?? ''),
    ...waitAfter(lesson, index),
  ]);
}

async function commandsRun(type: Typist, lesson: WrittenLesson, lang: Language): Promise<CheckResult[]> {
  const results: CheckResult[] = [];
  for (const line of allCommands(lesson, lang)) {
    const typed = await type(line);
    if (typed !== WAIT) results.push(commandCheck(typed, lang));
  }
  return results;
}

/** A command of the texts must exist and be well-formed. It may fail: in a broken cluster that is often the point. */
function commandCheck(typed: Typed, lang: Language): CheckResult {
  const { line: command, output } = typed;
  const wrong = isMalformed(typed);
  const detail = wrong ? `${command}: ${output.trim().split('\n')[0]}` : command;
  return { name: 'command in the text runs', lang, ok: !wrong, detail };
}

export function isMalformed({ exitCode, output }: Typed): boolean {
  return [2, 64, 126, 127].includes(exitCode) || (exitCode !== 0 && /unknown (flag|command)/.test(output));
}
