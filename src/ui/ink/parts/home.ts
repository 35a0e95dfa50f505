/** Lays out the lists of lessons. */
import { groupsOf } from '../../tutor/lessons/stations.ts';
import { firstAround, neutralise, wrap } from '../../tutor/line.ts';
import { type ListView, listViewOf, outlookOf } from '../../tutor/views/list.ts';
import type { ListRow } from '../../tutor/views/list-rows.ts';
import type { TerminalModel } from '../terminal-model.ts';
import { groupLine, rowLine } from './lesson-list.ts';
import { inside, type PaneSize, type PaneView } from './pane.ts';

/** From this width on, the description stands beside the list. */
const besideFrom = 130;

export interface HomeLayout {
  readonly list: PaneView;
  /** For each visible line of the list, the index of its row; undefined for a heading. */
  readonly indexes: readonly (number | undefined)[];
  /** Describes the selected row; absent on a small terminal. */
  readonly about: PaneView | undefined;
  readonly isBeside: boolean;
}

interface ListLine {
  readonly line: string;
  readonly index?: number;
}

export function homeLayout(model: TerminalModel): HomeLayout {
  const { state } = model;
  const view = listViewOf(model);
  const isBeside = state.width >= besideFrom;
  const height = state.height - 2;
  const aboutHeight = isBeside ? height : height >= 30 ? 8 : height >= 18 ? 5 : 0;
  const listSize = isBeside
    ? { width: Math.min(110, Math.floor(state.width * 0.66)), height }
    : { width: state.width, height: height - aboutHeight };
  const aboutWidth = isBeside ? state.width - listSize.width : state.width;
  return {
    ...listPane(view, listSize, model),
    about: aboutHeight > 0 ? aboutPane(view.rows[state.homeRow], aboutWidth, aboutHeight, model) : undefined,
    isBeside,
  };
}

function listPane(view: ListView, size: PaneSize, model: TerminalModel): Pick<HomeLayout, 'indexes' | 'list'> {
  const room = inside(size.width, size.height);
  const all = listLines(view, room, model);
  const marked = all.findIndex(({ index }) => index === model.state.homeRow);
  const first = firstAround(marked, all.length, room.height);
  const shown = all.slice(first, first + room.height);
  const hidden = all.length - first - shown.length;
  const remark = [view.progress, first > 0 && `↑ ${first}`, hidden > 0 && `↓ ${hidden}`].filter(Boolean).join(' · ');
  const outlook = outlookLines(view, room.width, room.height - shown.length, model);
  const lines = [...shown.map(({ line }) => line), ...outlook];
  return {
    list: { ...size, title: view.title, remark, isFocused: true, lines },
    indexes: shown.map(({ index }) => index),
  };
}

function listLines(view: ListView, room: PaneSize, model: TerminalModel): ListLine[] {
  const { layout, lead, none, rows, title, titles } = view;
  const { lessons, state, text, theme } = model;
  const lines: ListLine[] = [];
  const hasLead = layout === 'start' && lead !== undefined;
  const space = room.height >= rows.length + 3 ? [{ line: '' }] : [];
  if (hasLead) lines.push(...space, { line: theme.paint('bold', titles.lead) });
  if (none !== undefined && rows.length === 1) lines.push({ line: theme.paint('dim', none) });
  const groups = layout === 'path' ? groupsOf(lessons, text) : [];
  let heading = '';
  for (const [index, row] of rows.entries()) {
    const group = groups.find((each) => each.title === row.group);
    if (group && group.title !== heading && group.title !== title) {
      heading = group.title;
      lines.push({ line: groupLine(heading, group.lessons, room.width, theme) });
    }
    lines.push({ line: rowLine(row, index === state.homeRow, room.width, model), index });
    if (hasLead && index === 0) lines.push(...space);
  }
  return lines;
}

/** The rows that the paths leave free show the next lessons of the marked path. */
function outlookLines({ layout, rows }: ListView, width: number, freeRows: number, model: TerminalModel): string[] {
  if (layout !== 'paths' || freeRows < 5) return [];
  const outlook = outlookOf(rows[model.state.homeRow], model, model.text);
  const coming = outlook.rows.slice(0, freeRows - 2).map((row) => rowLine(row, false, width, model));
  return coming.length === 0 ? [] : ['', model.theme.paint('bold', outlook.title), ...coming];
}

function aboutPane(row: ListRow | undefined, width: number, height: number, { theme }: TerminalModel): PaneView {
  const { about = '', facts = '', kind, name = '' } = row ?? {};
  const lines = [
    ...wrap(neutralise(about).replaceAll('`', '').replace(/\s+/g, ' '), inside(width, height).width),
    // The facts of a place stand in its row.
    kind === 'place' ? '' : theme.paint('dim', facts),
  ];
  return { title: neutralise(name), width, height, lines };
}
