/** Proves the texts of a lesson: their commands run, create what they declare, and print the evidence and outcomes of the questions. */

import { isCreated } from '../created.ts';
import { commandsAt } from '../demonstration.ts';
import { createEvidenceRecorder } from '../goals/evidence.ts';
import { LANGUAGES, type Lesson, type LessonLanguage } from '../lesson.ts';
import type { Prepared } from '../start/prepare.ts';
import { focusOn, isSequence } from '../tasks.ts';
import { commandsIn } from '../texts/commands-in.ts';
import { type CheckResult, result, type Typed, typeLine } from './proving.ts';
import { type Typist, typistsFor } from './typist.ts';

/** In a sequence, time for a solution to take effect before the next step. */
const SETTLE_US = 30_000_000;

/**
 * @param again      gives a new copy of the lesson's start
 * @param withTexts  also run every command; whether they are well-formed does not depend on the seed
 */
export async function proveTexts(lesson: Lesson, again: () => Prepared, withTexts: boolean): Promise<CheckResult[]> {
  const results: CheckResult[] = [];
  const newTypist = typistsFor(again);
  // Both languages usually have the same commands, which then run once.
  const areSame = JSON.stringify(commandsOf(lesson, 'en')) === JSON.stringify(commandsOf(lesson, 'es'));
  const languages = withTexts && !areSame ? LANGUAGES : LANGUAGES.slice(0, 1);
  if (withTexts)
    for (const lang of languages)
      results.push(
        ...(await (isSequence(lesson)
          ? commandsRunInSequence(again(), lesson, lang)
          : commandsRun(newTypist(), lesson, lang))),
      );
  for (const [what, wasCreated] of await created(again, lesson))
    results.push(
      result(`${what} is created by its step`, wasCreated, 'it exists from the start, or not even afterwards'),
    );
  for (const lang of languages) {
    const unseen = isSequence(lesson) ? await unseenInSequence(again(), lesson, lang) : undefined;
    for (const { id, ask } of lesson.steps) {
      if (ask === undefined || ask.evidence.length === 0) continue;
      const isSeen = unseen ? !unseen.has(ask.evidence) : await canBeSeen(newTypist, lesson, id, ask.evidence, lang);
      const detail = `no command of the texts up to this step, nor of a solution, prints ${ask.evidence.join(' or ')}`;
      results.push(result(`evidence for ${id} can be seen`, isSeen, detail, lang));
    }
    for (const { id, ask } of lesson.steps) {
      if (ask === undefined || ask.shownBy.length === 0) continue;
      const isShown = unseen ? !unseen.has(ask.shownBy) : await canBeShown(newTypist(), lesson, id, lang);
      const detail = `no command after it, up to ${ask.observeAt}, prints ${ask.shownBy.join(' or ')}`;
      results.push(result(`how ${id} went can be seen`, isShown, detail, lang));
    }
  }
  return results;
}

/** Plays a sequence once for all its questions. @returns the lists of evidence and outcomes of which nothing was printed in time */
async function unseenInSequence(
  prepared: Prepared,
  lesson: Lesson,
  lang: LessonLanguage,
): Promise<Set<readonly string[]>> {
  const recorder = createEvidenceRecorder(lesson);
  const unseen = new Set<readonly string[]>();
  const questions = lesson.steps.flatMap(({ ask }) => ask ?? []);
  if (questions.every(({ evidence, shownBy }) => evidence.length + shownBy.length === 0)) return unseen;
  for (const [index, { id, ask }] of lesson.steps.entries()) {
    for (const line of commandsAt(lesson, index, lang)) recorder.hear(`${(await typeLine(prepared, line)).output}\n`);
    settleAfter(prepared, lesson, index);
    if (ask && recorder.seen(ask.evidence) === undefined) unseen.add(ask.evidence);
    if (ask) recorder.predicted(ask.shownBy);
    for (const { observeAt, shownBy } of questions)
      if (observeAt === id && recorder.shown(shownBy) === undefined) unseen.add(shownBy);
  }
  return unseen;
}

function settleAfter({ world }: Prepared, { steps }: Lesson, index: number): void {
  if (steps[index]?.goals.length) world.advance(SETTLE_US);
}

/** True if the commands shown before a question, or a solution's own checks, print its evidence. */
export async function canBeSeen(
  newTypist: () => Typist,
  lesson: Lesson,
  question: string,
  evidence: readonly string[],
  lang: LessonLanguage,
): Promise<boolean> {
  const recorder = createEvidenceRecorder(lesson);
  const before = lesson.steps.slice(0, lesson.steps.findIndex(({ id }) => id === question) + 1);
  const shown = before.flatMap(({ id }) => commandsIn(lesson.texts[lang].steps[id] ?? ''));
  for (const script of [shown, ...lesson.solutions]) {
    const type = newTypist();
    for (const line of script) {
      recorder.hear(`${(await type(line)).output}\n`);
      if (recorder.seen(evidence) !== undefined) return true;
    }
  }
  return false;
}

/** True if the commands between a prediction and the end of the step with its outcome print what the verdict waits for. */
async function canBeShown(type: Typist, lesson: Lesson, question: string, lang: LessonLanguage): Promise<boolean> {
  const recorder = createEvidenceRecorder(lesson);
  const from = lesson.steps.findIndex(({ id }) => id === question);
  const { shownBy = [], observeAt } = lesson.steps[from]?.ask ?? {};
  for (const [index, { id }] of lesson.steps.entries()) {
    for (const line of commandsAt(lesson, index, lang)) recorder.hear(`${(await type(line)).output}\n`);
    if (index === from) recorder.predicted(shownBy);
    if (id === observeAt || (index > from && recorder.shown(shownBy) !== undefined)) break;
  }
  return recorder.shown(shownBy) !== undefined;
}

/** Checks the `creates` of each step: [object, whether its commands created it]. */
async function created(again: () => Prepared, lesson: Lesson): Promise<readonly (readonly [string, boolean])[]> {
  const { steps, texts } = lesson;
  if (steps.every(({ creates }) => creates.length === 0)) return [];
  const prepared = again();
  const exists = (what: string) => isCreated(prepared.world.kernel.state, what);
  const found: [string, boolean][] = [];
  for (const [at, { creates, id }] of steps.entries()) {
    const before = creates.map(exists);
    const lines = isSequence(lesson) ? commandsAt(lesson, at, 'en') : commandsIn(texts.en.steps[id] ?? '');
    for (const line of lines) await typeLine(prepared, line);
    found.push(...creates.map((object, index): [string, boolean] => [object, !before[index] && exists(object)]));
  }
  return found;
}

/** The commands of each step, hint and note. */
function commandsOf({ texts }: Lesson, lang: LessonLanguage): string[][] {
  const { steps, hints, notes } = texts[lang];
  return [steps, hints, notes].flatMap((part) => Object.values(part)).map(commandsIn);
}

async function commandsRun(type: Typist, lesson: Lesson, lang: LessonLanguage): Promise<CheckResult[]> {
  const results: CheckResult[] = [];
  for (const command of new Set(commandsOf(lesson, lang).flat()))
    results.push(commandCheck(command, await type(command), lang));
  return results;
}

async function commandsRunInSequence(prepared: Prepared, lesson: Lesson, lang: LessonLanguage): Promise<CheckResult[]> {
  const results: CheckResult[] = [];
  const { hints, notes } = lesson.texts[lang];
  for (const [index, { id }] of lesson.steps.entries()) {
    const ofHints = focusOn(lesson, index).hints.flatMap(({ say }) => commandsIn(hints[say] ?? ''));
    for (const command of [...ofHints, ...commandsAt(lesson, index, lang), ...commandsIn(notes[id] ?? '')])
      results.push(commandCheck(command, await typeLine(prepared, command), lang));
    settleAfter(prepared, lesson, index);
  }
  return results;
}

/** A command of the texts must exist and be well-formed. It may fail: in a broken cluster that is often the point. */
function commandCheck(command: string, { exitCode, output }: Typed, lang: LessonLanguage): CheckResult {
  const wrong = [2, 64, 126, 127].includes(exitCode) || (exitCode !== 0 && /unknown (flag|command)/.test(output));
  const detail = wrong ? `${command}: ${output.trim().split('\n')[0]}` : command;
  return { name: 'command in the text runs', lang, ok: !wrong, detail };
}
