/** The text of a step or of an exam's task, in pages that leave room for the picture and the shell. */

import { memoizeLast } from '../../../sim/lib/memoize-last.ts';
import { markdownOf } from '../../tutor/app/views/next-action.ts';
import { cells, neutraliseLine, withLead, wrap } from '../../words/line.ts';
import { button, type Row, rowsFrom } from '../rows.ts';
import type { TerminalModel } from '../terminal-model.ts';
import type { Theme } from '../theme.ts';
import { isWide, pageSizeIn } from './layout.ts';
import {
  markdownRows,
  type Page,
  type PageSize,
  paginate,
  paginateFromStart,
  paginateItems,
  spaced,
  splitAfterPage,
} from './pages.ts';
import { expectsPicture, plannedPictureRows } from './picture-place.ts';
import { taskRows } from './task.ts';

export interface StepPage extends Page {
  /** The page may also use the rows of the scene. */
  readonly isAlone?: boolean;
  readonly hasOnlyChanges?: boolean;
}

interface Content {
  readonly markdown: string;
  /** The paragraph of `markdown` that is the task. */
  readonly task?: string | undefined;
  /** The recent changes, and the Markdown that introduces them. */
  readonly changes: readonly string[];
  readonly lead: string;
  /** Where a text that does not fit beside the scene takes the scene's room: nowhere, from the second page on, or on all pages. */
  readonly fills: 'laterPages' | 'nothing' | 'screen';
  /** With `laterPages`: up to this many pages all stand beside the scene. */
  readonly pagesBesideScene?: number;
}

/** A debrief of more pages takes the rows of the scene and the output after its first page. */
const mostPagesBesideScene = 3;

/** The recent changes take a page of their own before they take the shell's last rows. */
const rowsSparedByChanges = 3;

const byInputs = memoizeLast<readonly StepPage[]>();
const byContent = memoizeLast<readonly StepPage[]>();

/** @returns at least one page */
export function stepPages(model: TerminalModel): readonly StepPage[] {
  const { exam, lesson, policy, screen, state, textPage, theme } = model;
  const inputs = [lesson, textPage?.text, exam?.openTask?.task, screen, policy, theme];
  const settings = [state.width, state.height, state.isLarge, state.language];
  return byInputs([...inputs, ...settings], () => {
    const content = contentOf(model);
    const hasScene = expectsPicture(model) && (content.fills !== 'screen' || isWide(state));
    const [usual, full] = [pageSizeOf(model, hasScene, content.fills === 'screen'), pageSizeOf(model, false, true)];
    return byContent([JSON.stringify([content, usual, full, hasScene, state.isLarge]), theme], () =>
      pagesOf(content, usual, full, model)
        .map((page) => ({ ...page, isAlone: page.isAlone || !hasScene }))
        .map((page) => (state.isLarge ? spaced(page, usual.lastRows) : page)),
    );
  });
}

export function openPage(model: TerminalModel): StepPage {
  const pages = stepPages(model);
  return pages[Math.min(pageIndexOf(model), pages.length - 1)] ?? { rows: [], commands: 0 };
}

function pageIndexOf({ exam, state }: TerminalModel): number {
  return exam?.openTask ? state.exam.top : state.reading.page;
}

export function areChangesNext(model: TerminalModel): boolean {
  return stepPages(model)[pageIndexOf(model) + 1]?.hasOnlyChanges === true;
}

/** @returns for each page, how many commands stand on it and before it */
export function commandsByPage(model: TerminalModel): readonly number[] {
  let count = 0;
  return stepPages(model).map(({ commands }) => {
    count += commands;
    return count;
  });
}

function contentOf(model: TerminalModel): Content {
  const { lesson, screen, state, text } = model;
  const nothing: Content = { markdown: '', changes: [], lead: '', fills: 'nothing' };
  if (screen === 'sandbox') return nothing;
  const markdown = markdownOf(model);
  if (!lesson) return { ...nothing, markdown, fills: screen === 'textPage' ? 'screen' : 'nothing' };
  if (lesson.kind === 'debrief')
    return {
      ...nothing,
      markdown,
      fills: 'laterPages',
      pagesBesideScene: lesson.ticket ? 1 : mostPagesBesideScene,
    };
  const isFirst = lesson.stepIndex === 0;
  const { changeLog, summary = '', taskText: task, ticket } = lesson;
  // `goal` prints the changes again, and a wide window has room for those of an incident.
  const changes = isFirst || (ticket && isWide(state)) ? changeLog : [];
  if (!ticket) return { ...nothing, markdown, task, changes, lead: `**${text.lesson.changeLog}**` };
  return { markdown: isFirst ? markdown : summary, changes, lead: ticket.task, fills: isFirst ? 'screen' : 'nothing' };
}

export function pageSizeOf(model: TerminalModel, hasPicture: boolean, fillsScreen = false): PageSize {
  const { lesson, state } = model;
  return pageSizeIn(state, {
    pictureRows: hasPicture ? plannedPictureRows(model) : 0,
    fillsScreen: fillsScreen || lesson?.kind === 'debrief',
    taskRows: taskRows(model).length,
  });
}

function pagesOf(content: Content, usual: PageSize, full: PageSize, model: TerminalModel): StepPage[] {
  const { theme } = model;
  const { changes, fills, markdown, pagesBesideScene = 0, task } = content;
  if (changes.length > 0) return withChanges(content, usual, model);
  const pages =
    pagesBesideScene > 1 ? paginateFromStart(markdown, usual, theme) : paginate(markdown, usual, theme, task);
  if (fills !== 'laterPages' || pages.length <= pagesBesideScene) return pages;
  const isOnePage = paginate(markdown, full, theme).length === 1;
  const [first, rest] = isOnePage ? ['', markdown] : splitAfterPage(markdown, usual, theme);
  return [
    ...(first === '' ? [] : paginate(first, { ...usual, lastRows: usual.rows }, theme)),
    ...paginate(rest, full, theme).map((page) => ({ ...page, isAlone: true })),
  ];
}

/** The changes follow the text: on its last page if they fit there, or else on a page of their own. */
function withChanges(
  { changes, fills, lead, markdown, task }: Content,
  size: PageSize,
  { state, text, theme }: TerminalModel,
): StepPage[] {
  const open = { ...size, lastRows: size.rows };
  const items = [markdownRows(lead, size.width, theme), ...changes.map((each) => changeRows(each, size.width, theme))];
  const pages = paginate(markdown, open, theme, task).filter(({ rows }) => rows.length > 0);
  const last = pages.at(-1);
  const together = [...(last ? [...last.rows, { text: '' }] : []), ...items.flat()];
  if (together.length <= size.lastRows - (fills === 'screen' || isWide(state) ? 0 : rowsSparedByChanges))
    return [...pages.slice(0, -1), { rows: together, commands: last?.commands ?? 0 }];
  const moreRow = (count: number) =>
    button(theme.paint('key', text.lesson.laterChanges(count)), { kind: 'key', name: 'enter' });
  const own = paginateItems(items, size.rows, moreRow).map((page) => ({ ...page, hasOnlyChanges: true }));
  const leavesRoomForTask = (own.at(-1)?.rows.length ?? 0) <= size.lastRows;
  return [...pages, ...own, ...(leavesRoomForTask ? [] : [{ rows: [], commands: 0 }])];
}

/** The rows of a change are indented as far as its time is wide. */
function changeRows(change: string, width: number, theme: Theme): Row[] {
  const [, time = '', what = ''] = /^([\d:]+ |)(.*)$/s.exec(neutraliseLine(change)) ?? [];
  return rowsFrom(withLead(theme.paint('dim', time), wrap(what, width - cells(time))));
}
