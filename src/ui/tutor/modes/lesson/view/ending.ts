/** The texts of a lesson's last step: the page about the cause, the ending, and what `more` opens. */

import { OPENERS } from '../../../../../lessons/format/lesson/course.ts';
import { namesCause, splitDebrief } from '../../../../../lessons/format/lesson/debrief.ts';
import type { Lesson } from '../../../../../lessons/format/lesson/lesson.ts';
import { lastTask } from '../../../../../lessons/format/lesson/tasks.ts';
import { type Recheck, sentenceToKeep } from '../../../../../lessons/run/recheck.ts';
import type { Language } from '../../../../../sim/lib/language.ts';
import { quoted } from '../../../../words/markdown.ts';
import type { Policy } from '../../../core/policy.ts';
import { commandWords } from '../words/command-words.ts';
import { lessonEndWords } from '../words/lesson-end-words.ts';
import type { PlayReport } from './lesson-end.ts';

/** After a repair, the page about the cause comes before the ending. */
export type EndPage = 'cause' | 'ending';

export interface EndFacts extends PlayReport {
  /** Undefined unless the lesson is finished and has an ending of its own. */
  readonly page: EndPage | undefined;
  /** The command that had failed, with what it prints now. */
  readonly recheck: Recheck | undefined;
}

/** Each part is Markdown, and may be empty. */
export interface EndTexts {
  readonly shown: readonly string[];
  readonly more: readonly string[];
}

/** With more commands than these, a table would not fit below the picture at 80×24. */
const mostRowsOfCommands = 6;
/** With more commands than these, the debrief's first paragraph does not fit beside them. */
const mostCommandsBesideText = 1;

/** @returns the pages of the finished lesson, in order. None if it has no `## success`, or if a speaker or a post-mortem ends it */
export function endPagesOf(lesson: Lesson, { isScripted }: Pick<Policy, 'isScripted'>): readonly EndPage[] {
  const { en } = lesson.texts;
  if (isScripted || en.ticket || lesson.review || sentenceToKeep(en) === '') return [];
  return endsWithRepair(lesson) ? ['cause', 'ending'] : ['ending'];
}

/** An opener breaks things only to show how they work. */
function endsWithRepair(lesson: Lesson): boolean {
  const { id, mode, steps, texts } = lesson;
  if (OPENERS.includes(id)) return false;
  return mode !== 'learn' || lastTask(lesson).marks.length > 0 || namesCause(texts.en.steps[steps.at(-1)?.id ?? '']);
}

/** @param remarks  on the learner's fix, Markdown. They stand on the first page */
export function endTextsOf(lesson: Lesson, language: Language, facts: EndFacts, remarks: readonly string[]): EndTexts {
  const { page, report, route } = facts;
  const texts = lesson.texts[language];
  const debrief = texts.steps[lesson.steps.at(-1)?.id ?? ''] ?? '';
  const keep = sentenceToKeep(texts);
  const recheck = recheckText(facts.recheck, language);
  // A lesson without a sentence to keep shows its whole debrief.
  const [essential, later] = keep === '' ? [[debrief], []] : splitDebrief(debrief, lesson);
  const appendix = texts.ticket?.appendix;
  // A post-mortem has no room for the report.
  if (appendix !== undefined) return { shown: [...remarks, ...essential], more: [appendix, report, route] };
  if (page === undefined) return { shown: [...remarks, ...essential, recheck, report, route], more: later };

  const explanation = essential.join('\n\n');
  const taught = listedCommands(lesson.teaches?.commands ?? [], language);
  const commands = commandsText(taught, language);
  if (endsWithRepair(lesson)) {
    const shown = page === 'cause' ? [...remarks, explanation, recheck] : [inBold(keep), commands, route];
    return { shown, more: [...later, report] };
  }
  const [brief, rest] = taught.length > mostCommandsBesideText ? ['', explanation] : [explanation, ''];
  return { shown: [inBold(keep), ...remarks, brief, commands, route], more: [rest, ...later, recheck, report] };
}

/** `kubectl rollout` is left out beside `kubectl rollout undo`, and `kubectl -l` beside `kubectl get pods -l`, which say more. */
function listedCommands(taught: readonly string[], language: Language): string[] {
  const known = taught.filter((command) => Object.hasOwn(commandWords[language], command));
  const isFiner = (other: string, command: string) =>
    other.startsWith(`${command} `) || (other !== command && other.split(' ').includes(flagOf(command) ?? ''));
  return known.filter((command) => !known.some((other) => isFiner(other, command)));
}

function flagOf(command: string): string | undefined {
  return /^kubectl (-\w)$/.exec(command)?.[1];
}

function inBold(markdown: string): string {
  const paragraphs = markdown.replaceAll('**', '').split(/\n{2,}/);
  return paragraphs.map((paragraph) => `**${paragraph.trim()}**`).join('\n\n');
}

function commandsText(commands: readonly string[], language: Language): string {
  const { canUse } = lessonEndWords[language];
  if (commands.length === 0) return '';
  if (commands.length > mostRowsOfCommands) return `**${canUse}** ${commands.map((each) => quoted(each)).join(', ')}.`;
  const rows = commands.map((command) => `| ${quoted(command)} | ${commandWords[language][command]} |`);
  return [`| ${canUse} | |`, '|---|---|', ...rows].join('\n');
}

/** It says "change", because a last task may break something. */
function recheckText(recheck: Recheck | undefined, language: Language): string {
  if (!recheck) return '';
  const { command, output } = recheck;
  const fence = '`'.repeat(Math.max(2, ...(output.match(/`+/g) ?? []).map(({ length }) => length)) + 1);
  return `**${lessonEndWords[language].afterChange}** ${quoted(`$ ${command}`)}\n\n${fence}text\n${output}\n${fence}`;
}
