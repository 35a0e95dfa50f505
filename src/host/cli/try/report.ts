/** What `try` prints: a verdict on each stage and what to do next, or one JSON document. */

import { join } from 'node:path';
import type { Lesson, WrittenLesson } from '../../../lessons/format/lesson/lesson.ts';
import type { Project, Stage, StageResult } from '../../../lessons/format/lesson/project.ts';
import { takesCommand } from '../../../lessons/projects/outside-command.ts';
import { effortText, remarksOn } from '../../../lessons/projects/remarks.ts';
import { longWaitText, type StartWait } from '../../../lessons/projects/start-wait.ts';
import type { Language } from '../../../sim/lib/language.ts';
import { logLines } from '../../../ui/tutor/modes/project/programs/program-output.ts';
import { withoutBash } from '../../../ui/tutor/modes/project/without-bash.ts';
import { wrap } from '../../../ui/words/line.ts';
import { composeMarkdown } from '../../../ui/words/markdown-lines.ts';
import { suggestedCommand } from '../return-command.ts';
import type { ProjectRequest } from './own-program.ts';
import { terminalWidth } from './progress-line.ts';
import { TRY_TEXT } from './words.ts';

export interface Report extends ProjectRequest {
  readonly lesson: WrittenLesson;
  readonly project: Project;
  /** Those of the stages that were tried so far. */
  readonly results: StageResult[];
  /** The stages that were asked for, but cannot run the command. */
  readonly unfit: readonly Stage[];
}

const INDENT = '    ';
const TEXT_WIDTH = 80;

export function isPassed({ results }: Report): boolean {
  return results.length > 0 && results.every(({ ok }) => ok);
}

export function numberOf({ project }: Report, id: string): number {
  return project.stages.findIndex((stage) => stage.id === id) + 1;
}

/** Call it before the result is added to the report. */
export function verdictText(report: Report, stage: Stage, result: StageResult): string {
  const { language, project, results } = report;
  const remarks = remarksOn(result, results).map((text) => text[language]);
  const verdict = (mark: string, detail = '') =>
    stageText(report, mark, stage, [detail, ...remarks].filter(Boolean).join('\n'));
  if (result.ok) return verdict('✓', effortText(project, stage, result)?.[language]);
  // A mistake in a file fails every trial in the same way, and is printed once.
  const isRepeated = result.detail[language] === results.at(-1)?.detail[language];
  return verdict('✗', isRepeated ? '' : result.detail[language]);
}

export function waitText({ context, language }: Report, wait: StartWait): string {
  const lines = longWaitText(wait)[language].split('\n');
  return indented(context.stdout.isTTY ? lines.flatMap((line) => wrap(line, terminalWidth() - INDENT.length)) : lines);
}

/** What follows the last verdict. */
export function closingText(report: Report): string {
  const { language, lesson, parsed, project, results, unfit } = report;
  const words = TRY_TEXT[language];
  const failure = results.find(({ ok }) => !ok);
  if (failure) return withVerdictInSight(report, failure, failureText(report, failure));
  if (unfit.length > 0) return unfit.map((stage) => stageText(report, '-', stage, words.needsPod(lesson.id))).join('');
  const next = numberOf(report, results.at(-1)?.id ?? '') + 1;
  return parsed.values.has('stage') && next <= project.stages.length ? `${words.nextStage(next)}\n` : '';
}

export function jsonText(report: Report): string {
  const { language, lesson, project, results, unfit } = report;
  const stages = project.stages.map((stage) => {
    const result = results.find(({ id }) => id === stage.id);
    return {
      id: stage.id,
      ok: result?.ok ?? false,
      tried: result !== undefined,
      detail: unfit.includes(stage) ? TRY_TEXT[language].needsPod(lesson.id) : (result?.detail[language] ?? ''),
      task: taskOf(report, stage.id),
      hints: result?.ok === false ? hintsOf(report, stage.id) : undefined,
      log: logLines(result?.log ?? [], language),
      requests: result?.effort?.requests,
      seconds: result?.effort?.seconds,
      remarks: result?.remarks?.length ? result.remarks.map((text) => text[language]) : undefined,
      leftFiles: result?.leftFiles?.flatMap(({ home, names }) => names.map((name) => join(home, name))),
    };
  });
  return `${JSON.stringify({ project: lesson.id, ok: isPassed(report), stages }, undefined, 2)}\n`;
}

export function taskText(stage: number, markdown: string, language: Language): string {
  const width = Math.min(terminalWidth(), TEXT_WIDTH) - INDENT.length;
  const lines = composeMarkdown(markdown, width, { paint: (_style, text) => text });
  return `${TRY_TEXT[language].task(stage)}\n${indented(lines)}`;
}

/** Repeats the verdict below a text that pushes it off the terminal. */
function withVerdictInSight(report: Report, { detail, id }: StageResult, text: string): string {
  const stage = report.project.stages.find((each) => each.id === id);
  if (!stage || !report.context.stdout.isTTY) return text;
  const repeated = `${text}\n${stageText(report, '✗', stage, detail[report.language])}`;
  return repeated.split('\n').length > process.stdout.rows ? repeated : text;
}

function failureText(report: Report, { id, log = [] }: StageResult): string {
  const { context, language, lesson, parsed } = report;
  const words = TRY_TEXT[language];
  const number = numberOf(report, id);
  const task = taskOf(report, id);
  const tutor = suggestedCommand(['learn', lesson.id], ['run', 'files', 'lessons', 'lang'], parsed, context);
  // The verdict has already said why the program was given up.
  const events = log.filter(({ kind }) => kind !== 'unconnected' && kind !== 'excess');
  return [
    events.length > 0 ? `\n${words.log}\n${indented(logLines(events, language))}` : '',
    task === '' ? '\n' : `\n${taskText(number, task, language)}\n`,
    parsed.values.has('stage') ? '' : `${words.onlyStage(number)}\n`,
    log.length === 0 && takesCommand(report.project) && !parsed.values.has('run') ? `${words.otherLanguage}\n` : '',
    report.project.needsRun ? '' : `${words.hints}\n${indented([tutor])}`,
  ].join('');
}

/** @returns Markdown */
function taskOf(report: Report, id: string): string {
  return lessonAsRead(report).texts[report.language].steps[id] ?? '';
}

/** @returns Markdown */
function hintsOf(report: Report, id: string): string[] {
  const { project, texts } = lessonAsRead(report);
  const { hints = [] } = project?.stages.find((stage) => stage.id === id) ?? {};
  return hints.flatMap(({ say }) => texts[report.language].hints[say] ?? []);
}

function lessonAsRead({ lesson, parsed }: Report): Lesson {
  return parsed.values.has('run') ? withoutBash(lesson) : lesson;
}

function stageText(report: Report, mark: string, { id, title }: Stage, detail: string): string {
  const lines = detail === '' ? [] : detail.split('\n');
  // A script gets each sentence in one line. Indented lines quote a file or a request.
  const fitted = (line: string) =>
    report.context.stdout.isTTY && !line.startsWith(' ') ? wrap(line, terminalWidth() - INDENT.length) : line;
  return `${mark} ${numberOf(report, id)} ${title[report.language]}\n${indented(lines.flatMap(fitted))}`;
}

function indented(lines: readonly string[]): string {
  return lines.map((line) => `${(INDENT + line).trimEnd()}\n`).join('');
}
