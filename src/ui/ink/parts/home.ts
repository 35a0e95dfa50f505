/** Lays out the first screen and the lists of lessons. */
import { groupsOf } from '../../tutor/lessons/stations.ts';
import { cells, firstAround, neutralise, wrap } from '../../tutor/line.ts';
import { type ListView, listViewOf, outlookOf } from '../../tutor/views/list.ts';
import type { ListRow } from '../../tutor/views/list-rows.ts';
import { type WelcomeOffer, type WelcomeView, welcomeOf } from '../../tutor/views/welcome.ts';
import { drawPanorama } from '../panorama/draw-panorama.ts';
import { joined, type Row, rowsFrom, toHeight } from '../rows.ts';
import type { TerminalModel } from '../terminal-model.ts';
import { footerRow } from './footer.ts';
import { headerLine } from './header.ts';
import { groupLine, rowLine } from './lesson-list.ts';
import { offerRow } from './offers.ts';
import { inside, type PaneSize, type PaneView } from './pane.ts';
import { progressBar } from './progress-bar.ts';

/** From this width on, the description stands beside the list. */
const besideFrom = 130;
const progressCells = 20;

/** One sentence, the running cluster, and the offers. @param hasOffers  false leaves the rows of the offers empty */
export function welcomeRows(model: TerminalModel, hasOffers = true): Row[] {
  const { state, text, theme } = model;
  const width = state.width - 2;
  const space = state.height >= 20 ? [''] : [];
  const above = [...space, ...wrap(text.home.sentence, width).map((line) => theme.paint('bold', line)), ...space];
  const offers = hasOffers ? offerRows(welcomeOf(model, text), width, model) : [];
  const below = [...rowsFrom(space), ...toHeight(offers, state.height >= 14 ? 2 : 1)];
  const height = Math.max(0, state.height - 2 - above.length - below.length);
  return [...rowsFrom(above), ...panoramaRows(model, width, height), ...below];
}

/** @returns exactly `height` rows, with the panorama in their middle */
function panoramaRows({ cluster, state, theme }: TerminalModel, width: number, height: number): Row[] {
  const lines = drawPanorama(cluster.panorama(state.language, true), {
    width,
    height,
    theme,
    traffic: cluster.traffic(),
  });
  return toHeight([...toHeight([], Math.floor((height - lines.length) / 2)), ...rowsFrom(lines)], height);
}

/** The second offer stands beside the first, or else below it in the place of the progress. An incident is offered if there is room. */
function offerRows({ first, incident, progress, second }: WelcomeView, width: number, model: TerminalModel): Row[] {
  const rowOf = (offer: WelcomeOffer | undefined) =>
    offer?.key && offerRow(offer.key[0], neutralise(offer.key[1]), model);
  const withOffer = (row: Row, offer: Row | undefined) =>
    offer && cells(row.text + offer.text) + 3 <= width ? joined(row, '   ', offer) : row;
  const [main, other] = [rowOf(first) ?? { text: '' }, rowOf(second)];
  const both = withOffer(main, other);
  if (other && both === main) return [main, joined(' ', other)];
  const bar = progress && `${progressBar(progress.done, progress.all, progressCells, model.theme)} ${progress.label}`;
  return [withOffer(both, rowOf(incident)), { text: bar ?? '' }];
}

/** @returns all rows of the first screen; they are also shown before Ink is loaded */
export function welcomeLines(model: TerminalModel, hasOffers = true): string[] {
  const { state, theme } = model;
  return [
    headerLine('', '', state.width, theme),
    ...welcomeRows(model, hasOffers).map(({ text }) => ` ${text}`),
    footerRow(model).text,
  ];
}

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
