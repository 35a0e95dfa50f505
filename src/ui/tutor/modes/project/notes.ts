/** What a project says between the lines of the shell. A note is put into words when it is printed, in the language of that moment. */

import type { Project, ProjectFiles, Stage, StageResult } from '../../../../lessons/format/lesson/project.ts';
import { excerpt } from '../../../../lessons/goals/lack.ts';
import { hasManifestEnding } from '../../../../lessons/projects/manifests.ts';
import type { LocalizedText } from '../../../../lessons/texts/localized-text.ts';
import { fileList } from '../../../../shell/laptop/text/name-list.ts';
import type { Language } from '../../../../sim/lib/language.ts';
import { literal } from '../../../words/markdown.ts';
import type { OverwrittenFile } from '../../prompt/overwritten.ts';
import type { Note } from '../../prompt/shell/scrollback.ts';
import { describeProjectNotice, type ProjectNotice } from '../../saving/projects/project-notices.ts';
import type { UndoneFiles } from './project-view.ts';
import { differenceOf } from './solution.ts';
import type { ProjectWords } from './words.ts';
import { projectWords } from './words.ts';

export type Telling = (language: Language) => Note;

/** More changes are counted, so that the line stays short. */
const mostChanges = 2;
const mostUndone = 5;
const longestSuccess = 220;

/** @returns `2 Settings` */
export function stageName(stages: readonly Stage[], id: string, language: Language): string {
  const index = stages.findIndex((stage) => stage.id === id);
  return `${index + 1} ${stages[index]?.title[language] ?? id}`;
}

export function remark(sentence: (words: ProjectWords, language: Language) => string): Telling {
  return (language) => ({ tone: 'info', markdown: sentence(projectWords[language], language) });
}

export function noticeNote(notice: ProjectNotice): Telling {
  return (language) => ({ tone: 'remark', markdown: literal(describeProjectNotice(notice, language)) });
}

export function resultNote(stages: readonly Stage[], { detail, id, ok }: StageResult, effort?: LocalizedText): Telling {
  return (language) => {
    const [stage, words] = [literal(stageName(stages, id, language)), projectWords[language]];
    const passed = effort ? `${stage}: ${literal(effort[language])}` : stage;
    if (ok) return { tone: 'right', markdown: `✓ ${passed}`, spoken: words.passed(passed) };
    return {
      tone: 'wrong',
      markdown: `✗ **${stage}**`,
      spoken: words.failed(stage),
      output: indented(detail[language]),
    };
  };
}

/** Names the stages by their numbers. */
export function otherResultsNote(stages: readonly Stage[], results: readonly StageResult[]): Telling {
  const numbers = (ok: boolean) =>
    stages
      .flatMap(({ id }, index) => (results.some((each) => each.id === id && each.ok === ok) ? index + 1 : []))
      .join(', ');
  const [passed, failed] = [numbers(true), numbers(false)];
  return remark((words) => `${passed && words.othersPassed(passed)} ${failed && words.othersFailed(failed)}`.trim());
}

/** @param printed  by the commands that have started the files. */
export function startedNote(printed: string, { programs, start }: Project): Telling {
  const changes = printed.split('\n').filter((line) => / (created|configured)$/.test(line));
  const others = changes.length > mostChanges ? [`+${changes.length - mostChanges}`] : [];
  const listed = literal([...changes.slice(0, mostChanges), ...others].join(', '));
  const files = programs.map(({ file }) => `\`${file}\``);
  return remark((words) => {
    const applied = changes.length > 0 ? [words.applied(listed)] : [];
    const restarted = files.length > 0 ? [words.programsStarted(files.join(', '), files.length)] : [];
    return [...applied, ...restarted].join(' ') || (start ? words.started : words.unchanged);
  });
}

export function overwrittenNote({ isEmpty, lost, path }: OverwrittenFile): Telling {
  return (language) => {
    const words = projectWords[language];
    const what = (isEmpty ? words.emptied : words.overwritten)(literal(path));
    const advice = lost.length > 0 ? words.lostObjects(literal(lost.join(', '))) : words.undoRestores;
    return { tone: 'wrong', markdown: `${what} ${advice}` };
  };
}

export function successNote(sentence: LocalizedText): Telling {
  return (language) => ({ tone: 'right', markdown: literal(excerpt(sentence[language], longestSuccess)) });
}

export function excessNote(sentence: LocalizedText): Telling {
  return (language) => ({ tone: 'wrong', markdown: literal(sentence[language]) });
}

export function notStartedNote(problem: LocalizedText): Telling {
  return (language) => ({
    tone: 'wrong',
    markdown: projectWords[language].notStarted,
    output: indented(problem[language]),
  });
}

export function solutionNotes(files: ProjectFiles, solution: ProjectFiles): Telling[] {
  const output = differenceOf(files, solution);
  if (output.length === 0) return [remark((words) => words.sameAsSolution)];
  return [
    (language) => ({ tone: 'hint', markdown: projectWords[language].solution, output }),
    remark((words) => words.offerSolution),
  ];
}

/** The scripts of a solution with the helpers that they call, for a learner who writes in another language. */
export function modelNotes({ solution }: Stage): Telling[] {
  const scripts = Object.entries(solution).filter(([path]) => !hasManifestEnding(path));
  return [...scripts.map(([path, text]) => fileNote(path, text)), remark((words) => words.onlyModel)];
}

export function fileNote(path: string, text: string): Telling {
  return () => ({ tone: 'hint', markdown: `**${literal(path)}**`, output: indented(text.trimEnd()) });
}

export function solutionUsedNote(copies: readonly string[]): Telling {
  return remark((words) =>
    copies.length === 0 ? words.solutionUsed : `${words.solutionUsed} ${words.copies(literal(copies.join(', ')))}`,
  );
}

/** @returns no note if the command had changed no file */
export function undoneNotes({ copies, edited, restored }: UndoneFiles): Telling[] {
  const about = (kind: 'restored' | 'undoneCopies' | 'notRestored', paths: readonly string[]) =>
    paths.length === 0
      ? []
      : [remark((words, language) => words[kind](literal(fileList(paths, language, mostUndone))))];
  return [...about('restored', restored), ...about('undoneCopies', copies), ...about('notRestored', edited)];
}

function indented(text: string): string[] {
  return text.split('\n').map((line) => `  ${line}`);
}
