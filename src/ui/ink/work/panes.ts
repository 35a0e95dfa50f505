/** Lays out the screen of a lesson, the sandbox and an exam: text, picture, output, what to do now, and the prompt. */

import type { Action } from '../../tutor/input/action.ts';
import { isTyping } from '../../tutor/input/key-context.ts';
import { successOf } from '../../tutor/lessons/to-do.ts';
import { cells, clip } from '../../tutor/line.ts';
import { nameOf } from '../../tutor/words.ts';
import { menuRows } from '../parts/completion-menu.ts';
import { footerRow } from '../parts/footer.ts';
import { joined, type Row, rowsFrom, toHeight } from '../rows.ts';
import type { TerminalModel } from '../terminal-model.ts';
import type { Style } from '../theme.ts';
import { geometryOf } from './geometry.ts';
import { workHeader } from './header.ts';
import { isLongerThan, type Output, outputOf, promptRows } from './output.ts';
import { pictureRowsIn } from './picture-pane.ts';
import { pinnedRows } from './pinned.ts';
import { stepTextOf } from './step-text.ts';

export interface WorkPanes {
  readonly header: Row;
  readonly text: readonly Row[];
  readonly picture: readonly Row[];
  /** These two begin with a rule. */
  readonly output: readonly Row[];
  readonly pinned: readonly Row[];
  readonly prompt: readonly Row[];
  /** The panes above one another, between the header and the footer. */
  readonly main: readonly Row[];
  readonly footer: Row;
  readonly scroll: Omit<Output, 'rows'> & { readonly height: number };
}

const wholePictureRows = 9;
const slowlyBesideTextFrom = 36;

type Panes = Omit<WorkPanes, 'main'>;

export function workPanes(model: TerminalModel): WorkPanes {
  const panes = lessonPanes(model);
  const { text, picture, output, pinned, prompt } = panes;
  return { ...panes, main: [...text, ...picture, ...output, ...pinned, ...prompt] };
}

function lessonPanes(model: TerminalModel): Panes {
  const { state, terminal, theme } = model;
  const { mainWidth, gap } = geometryOf(model);
  // What to do now and the prompt come first, then a row of output, the text, and the picture.
  let room = state.height - 2;
  const take = (rows: readonly Row[]) => {
    const taken = rows.slice(0, Math.max(0, room));
    room -= taken.length;
    return taken;
  };
  const todo = pinnedRows(model, mainWidth).slice(1 - room);
  const promptHeight = Math.max(1, Math.min(Math.ceil(room / 2), room - todo.length));
  const prompt = take(terminal ? promptRows(terminal, isTyping(model), mainWidth, promptHeight, model) : []);
  room -= todo.length;
  const frame = Math.min(3, room);
  room -= frame;
  const text = take(textRows(model));
  const above = toHeight([], text.length > 0 ? gap : 0);
  // The output's first row counts as room too.
  const drawn = pictureRowsIn(model, mainWidth, room + Number(frame === 3) - above.length);
  const picture = drawn.length > 0 ? [...above, ...drawn] : [];
  room -= picture.length;

  const height = Math.max(0, room + frame - 2);
  const menu = terminal?.menu
    ? rowsFrom(menuRows(terminal.menu, mainWidth, Math.ceil(height / 2), theme)).slice(0, height)
    : [];
  const scrollback = terminal?.scrollback;
  const { rows, ...scroll } = scrollback
    ? outputOf(scrollback, mainWidth, height - menu.length, theme, state.find.filters.shell)
    : { rows: [], offset: 0, hiddenColumns: 0 };
  const output = [
    upperRule(
      model,
      scroll.offset === 0 && rows.length > 0 && isLongerThan(terminal?.lastOutput ?? '', mainWidth, height),
      mainWidth,
    ),
    ...toHeight(rows, height - menu.length),
    ...menu,
  ];
  return {
    header: workHeader(model),
    text: indented(text),
    picture: indented(picture),
    output: indented(frame > 1 ? output : []),
    pinned: indented([...(frame > 0 ? [lowerRule(model, scroll, mainWidth)] : []), ...todo]),
    prompt: indented(prompt),
    footer: footerRow(model),
    scroll: { ...scroll, height },
  };
}

export function indented(rows: readonly Row[]): Row[] {
  return rows.map((row) => joined(' ', row));
}

/** @returns the open page */
export function textRows(model: TerminalModel): readonly Row[] {
  const { screen, state } = model;
  if (screen === 'sandbox' || state.isZoomed) return [];
  // On a small screen, a change that is played slowly needs these rows.
  if (state.isSlowly && state.height < slowlyBesideTextFrom) return [];
  const { pages, size } = stepTextOf(model);
  const index = Math.min(model.exam?.openTask ? state.exam.top : state.reading.page, pages.length - 1);
  const { rows = [] } = pages[index] ?? {};
  const most = index === pages.length - 1 ? size.lastRows : size.rows;
  // In large print, empty rows separate the lines if the whole picture still has room.
  return state.isLarge && rows.length * 2 + wholePictureRows <= most
    ? rows.flatMap((row) => [{ text: '' }, row])
    : rows;
}

/** Says that the output begins further up, or names the new terms that the page has no room to explain. */
function upperRule(model: TerminalModel, beginsAbove: boolean, width: number): Row {
  const { policy, state, text } = model;
  if (beginsAbove) return rule(text.shell.above, 'border', model, width, { kind: 'key', name: 'pageup' });
  const terms = policy.explainsTerms ? stepTextOf(model).unexplained : [];
  const label =
    terms.length === 0 ? '' : text.glossary.newWords(terms.join(', '), `${nameOf('word', state.language)} ${terms[0]}`);
  return rule(label, 'border', model, width, { kind: 'command', command: 'word' });
}

/** Announces success, or says that the output is scrolled or cut. */
function lowerRule(model: TerminalModel, { offset, hiddenColumns }: Omit<Output, 'rows'>, width: number): Row {
  const { text, theme } = model;
  if (offset > 0) return rule(text.shell.scrolled(offset), 'warn', model, width);
  const success = successOf(model);
  if (success === undefined)
    return rule(hiddenColumns > 0 ? text.shell.wider(hiddenColumns) : '', 'border', model, width, {
      kind: 'key',
      name: 'pageup',
    });
  const label = ` ${success} `;
  return { text: theme.paint('success', label) + theme.paint('good', '━'.repeat(Math.max(0, width - cells(label)))) };
}

function rule(label: string, style: Style, { theme }: TerminalModel, width: number, click?: Action): Row {
  if (label === '') return { text: theme.paint(style, '─'.repeat(width)) };
  const shown = clip(` ${label} `, width - 4);
  const line = theme.paint(style, `${'─'.repeat(Math.max(0, width - cells(shown) - 2))}${shown}──`);
  return rowsFrom([line], click)[0] ?? { text: '' };
}
