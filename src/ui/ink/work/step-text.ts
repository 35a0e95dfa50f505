/** The text of a step or of an exam's task, in pages that leave room for the scene, some output and what to do now. */

import { memoizeLast } from '../../../sim/lib/memoize-last.ts';
import { markdownOf } from '../../tutor/app/views/next-action.ts';
import { goalSigns } from '../../tutor/modes/lesson/step-markdown.ts';
import { projectOf } from '../../tutor/modes/project/project-view.ts';
import { cells, neutraliseLine, withLead, wrap } from '../../words/line.ts';
import { button, type Row, rowsFrom } from '../rows.ts';
import type { TerminalModel } from '../terminal-model.ts';
import type { Theme } from '../theme.ts';
import { fitsSideBySide } from './layout.ts';
import { gapRows, pageSizeIn, textWidthOf } from './page-size.ts';
import {
  asPart,
  markdownRows,
  type Page,
  type PageSize,
  paginate,
  paginateFromStart,
  paginateItems,
  spaced,
  splitAfterPage,
} from './pages.ts';
import { commandRows, goalLines, keepRows, questionRows } from './task.ts';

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

const byInputs = memoizeLast<readonly StepPage[]>();
const byContent = memoizeLast<readonly StepPage[]>();

/** @returns at least one page */
export function stepPages(model: TerminalModel): readonly StepPage[] {
  const { exam, lesson, policy, screen, state, textPage, theme } = model;
  const inputs = [lesson, textPage?.text, exam?.openTask?.task, screen, policy, theme];
  const settings = [state.width, state.height, state.isLarge, state.language, state.band === 'briefing'];
  return byInputs([...inputs, ...settings], () => {
    const content = contentOf(model);
    const hasScene = expectsScene(model) && content.fills !== 'screen';
    const [usual, full] = [pageSizeOf(model, hasScene), pageSizeOf(model, false, content.fills !== 'nothing')];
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

/** The scene stands beside the open page. */
export function isSideBySide(model: TerminalModel): boolean {
  const { isAlone, rows } = openPage(model);
  return hasRoomBeside(model) && !isAlone && rows.length > 0;
}

/** The drawing at the end of a project needs the whole width. */
function hasRoomBeside({ lesson, state }: TerminalModel): boolean {
  return fitsSideBySide(state, lesson?.hasMechanism) && !projectOf(lesson)?.showsStage;
}

export function pageIndexOf({ exam, state }: TerminalModel): number {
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
  // The goals are the text of an exam's task, and the row above the prompt shows only one of them.
  if (model.policy.isAfterExam) {
    const goals = lesson.goals.map((goal) =>
      goal.state === 'met' ? `- ${goalSigns.met} ${goal.text}` : `- ${goal.text}`,
    );
    return { ...nothing, markdown: `${markdown}\n\n${goals.join('\n')}` };
  }
  if (lesson.kind === 'debrief')
    return {
      ...nothing,
      markdown,
      fills: 'laterPages',
      pagesBesideScene: lesson.ticket ? 1 : mostPagesBesideScene,
    };
  const isFirst = lesson.stepIndex === 0;
  const isBriefing = isFirst || state.band === 'briefing';
  const { changeLog: changes, summary = '', taskText: task, ticket } = lesson;
  if (!ticket)
    return { ...nothing, markdown, task, changes: isBriefing ? changes : [], lead: `**${text.lesson.changeLog}**` };
  // While the learner works on an incident, its ticket is the header.
  if (!isBriefing && !hasRoomBeside(model)) return nothing;
  const fills = hasRoomBeside(model) ? 'nothing' : 'screen';
  return { markdown: isFirst ? markdown : isBriefing ? summary : '', changes, lead: ticket.task, fills };
}

/** Does not look at the cluster, so that the page breaks stay the same when the scene changes. */
function expectsScene({ lesson, policy }: TerminalModel): boolean {
  return policy.hasScene && (!policy.canSkip || lesson?.isSolved === true || lesson?.kind === 'debrief');
}

/** @param fillsScreen  the text leaves only one row to the scene and one to the output */
export function pageSizeOf(model: TerminalModel, hasScene: boolean, fillsScreen = false): PageSize {
  const { lesson, state } = model;
  const width = textWidthOf(state);
  const commands = lesson?.solution.length ? [] : (lesson?.commands ?? []);
  const rowsOf = (lines: readonly string[]) => Math.max(1, ...lines.map((line) => commandRows(line, model).length));
  const isReading = commands.length === 0 && lesson !== undefined && lesson.kind !== 'do';
  const goal = Math.max(1, ...(lesson?.goals ?? []).map((each) => goalLines(each, model, false, width).length));
  const wholeScene = hasRoomBeside(model) ? 'beside' : 'below';
  const shortScene = expectsScene(model) ? 'row' : 'none';
  const usualOutput = isReading ? 'reading' : 'working';
  return pageSizeIn(state, {
    scene: hasScene ? wholeScene : shortScene,
    output: fillsScreen ? 'oneRow' : usualOutput,
    commandRows: rowsOf(commands),
    solutionRows: rowsOf(lesson?.solution ?? []),
    taskRows: keepRows(model).length + questionRows(model).length + goal - 1,
  });
}

function pagesOf(content: Content, usual: PageSize, full: PageSize, model: TerminalModel): StepPage[] {
  const { theme } = model;
  const { changes, fills, markdown, pagesBesideScene = 0, task } = content;
  const size = fills === 'screen' ? full : usual;
  if (changes.length > 0)
    return withChanges(content, size, fills === 'nothing' && !hasRoomBeside(model) ? gapRows : 0, model);
  const pages = pagesBesideScene > 1 ? paginateFromStart(markdown, size, theme) : paginate(markdown, size, theme, task);
  if (fills !== 'laterPages' || pages.length <= pagesBesideScene) return pages;
  const isOnePage = paginate(markdown, full, theme).length === 1;
  const [first, rest] = isOnePage ? ['', markdown] : splitAfterPage(markdown, usual, theme);
  return [
    ...(first === '' ? [] : paginate(first, { ...usual, lastRows: usual.rows }, theme)),
    ...paginate(rest, full, theme).map((page) => ({ ...page, isAlone: true })),
  ];
}

/** The changes follow the text: on its last page if they fit there, or else on a page of their own. @param spare  rows to leave free there */
function withChanges(
  { changes, lead, markdown, task }: Content,
  size: PageSize,
  spare: number,
  { text, theme }: TerminalModel,
): StepPage[] {
  const open = { ...size, lastRows: size.rows };
  const items = [
    markdownRows(lead, size.width, theme),
    ...changes.map((each) => changeRows(each, size.width, theme)),
  ].map((rows) => asPart('other', rows));
  const pages = paginate(markdown, open, theme, task).filter(({ rows }) => rows.length > 0);
  const last = pages.at(-1);
  const together = [...(last ? [...last.rows, { text: '' }] : []), ...items.flat()];
  if (together.length <= size.lastRows - spare)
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
