/** The text of a step or of an exam's task, in pages that leave room for the picture, the shell and what is pinned. */

import { markdownOf, termsToExplain } from '../../tutor/lessons/step-markdown.ts';
import { wrap } from '../../tutor/line.ts';
import { rowsFrom } from '../rows.ts';
import type { TerminalModel } from '../terminal-model.ts';
import { geometryOf } from './geometry.ts';
import { type Page, type PageSize, paginate } from './pages.ts';
import { commandRows, taskRows } from './pinned.ts';

export interface StepText {
  readonly pages: readonly Page[];
  readonly size: PageSize;
  /** New terms whose explanation found no room on the page. */
  readonly unexplained: readonly string[];
}

let last: { readonly key: string; readonly theme: TerminalModel['theme']; readonly stepText: StepText } | undefined;

export function stepTextOf(model: TerminalModel): StepText {
  const { lesson, state, theme } = model;
  const markdown = markdownOf(model);
  const size = pageSizeOf(model);
  const key = JSON.stringify([markdown, size, state.language, lesson?.newTerms]);
  if (last?.key !== key || last.theme !== theme)
    last = { key, theme, stepText: withTerms(paginate(markdown, size, theme), size, model) };
  return last.stepText;
}

/** @returns for each page, how many commands stand on it and before it */
export function commandsByPage(model: TerminalModel): readonly number[] {
  let count = 0;
  return stepTextOf(model).pages.map(({ commands }) => {
    count += commands;
    return count;
  });
}

function pageSizeOf(model: TerminalModel): PageSize {
  const { lesson, state } = model;
  const { gap, mainWidth, pictureRows, roomForText, textWidth: width } = geometryOf(model);
  const commands = lesson?.solution.length ? [] : (lesson?.commands ?? []);
  const rowsOf = (lines: readonly string[]) =>
    Math.max(1, ...lines.map((command) => commandRows(command, model, mainWidth).length));
  const action = rowsOf(commands);
  const isReading = commands.length === 0 && (lesson?.kind === 'read' || lesson?.kind === 'predict');
  const output = Math.max(isReading ? 2 : 3, Math.floor(state.height / (isReading ? 6 : 4.5)));
  const task = taskRows(model, mainWidth).length;
  // The long command of a solution takes rows from the output and the picture first, and only then from the text.
  const besideSolution = roomForText + pictureRows + gap - rowsOf(lesson?.solution ?? []) - 1;
  const room = lesson?.solution.length
    ? Math.min(roomForText - action - output, besideSolution)
    : roomForText - action - output;
  const rows = Math.max(2, room);
  return { width, rows, lastRows: task === 0 ? rows : room - task };
}

/** Explains the new terms below a text that leaves room for that. */
function withTerms(pages: readonly Page[], size: PageSize, model: TerminalModel): StepText {
  const { theme } = model;
  const { glossary } = model.text;
  const terms = termsToExplain(model);
  const lines = terms.flatMap((term) => wrap(`${glossary.nameOf(term)}: ${glossary.explanations[term]}`, size.width));
  const [only] = pages;
  if (!only || terms.length === 0 || pages.length > 1 || only.rows.length + 1 + lines.length > size.lastRows)
    return { pages, size, unexplained: terms.map(glossary.nameOf) };
  const rows = [...only.rows, ...rowsFrom(['', ...lines].map((line) => theme.paint('dim', line)))];
  return { pages: [{ ...only, rows }], size, unexplained: [] };
}
