/**
 * Draws the gates as arches, and each request as a line that runs through their posts until it is stopped or stored. The X-ray draws the same in its larger room.
 * ```
 * API server ● TLS┏authentication┳authorization┳mutate┳validation┳admit┓ etcd
 * delete pod web ✓╂─ ✓ robot ────┫✗ 403 no role allows it        ┃     ┃
 * create cm menu ✓╂─ ✓ admin ────╂───── ✓ ─────╂─ ✓ ──╂─── ✓ ────╂─ ✓ ─╂■ 456
 * ```
 */
import {
  type ApiServerCloseUp,
  markSigns,
  type RequestRow,
  userGate,
} from '../../../pictures/close-ups/api-server/data.ts';
import { cells, clip, neutraliseLine, toWidth, wrap } from '../../../words/line.ts';
import { shortened } from '../../../words/shortened.ts';
import type { PaneSize } from '../../pane.ts';
import { healthStyle, solidStyle, type Theme } from '../../theme.ts';
import { ink } from '../shapes.ts';

/** They depend only on the room and the language. */
interface Layout {
  readonly label: number;
  /** The width inside each gate. */
  readonly widths: readonly number[];
  readonly names: readonly string[];
  /** Each gate has two posts of its own. Otherwise neighbours share a post, and TLS has none. */
  readonly isApart: boolean;
}

const leastWidths = { longNames: 76, apart: 100, user: 9 };
/** From this height on, each gate also shows its question. */
const tallRoom = 9;
const mostEmptyRows = 11;

const sum = (numbers: readonly number[]) => numbers.reduce((total, each) => total + each, 0);

export function apiServerInScene(closeUp: ApiServerCloseUp, { width, height }: PaneSize, theme: Theme): string[] {
  const layout = layoutOf(closeUp, width);
  const head = headOf(closeUp, layout, height >= tallRoom, theme);
  const posts = ' '.repeat(layout.label) + theme.paint('dim', emptyGates(layout).join(''));
  const postsUpTo = (rows: number) => Array.from({ length: Math.max(0, rows) }, () => posts);
  // The gates have their height before the first request, so that they do not grow with each.
  const gateRows = Math.min(mostEmptyRows, height - head.length - (height >= tallRoom ? 2 : 1));
  const first = closeUp.rows.at(-1);
  if (!first) return [...head, ...postsUpTo(gateRows), clip(ink(theme, 'dim', closeUp.whenEmpty), width)];
  // A replay keeps the rows of the detail free, so that the requests do not move.
  const detailRows = first.detail === '' && closeUp.lit === undefined ? 0 : height >= 8 ? 2 : 1;
  const free = Math.max(1, height - head.length - detailRows);
  const isSpaced = free >= 9;
  const rows = closeUp.rows.filter(({ rank }) => rank < (isSpaced ? Math.floor((free - 1) / 2) : free));
  const lines = rows.flatMap((row) => [
    ...(isSpaced ? [posts] : []),
    lineOf(row, layout, row === first && closeUp.lit !== undefined, theme),
  ]);
  const feet = postsUpTo(Math.max(Math.min(free, gateRows) - lines.length, Number(isSpaced)));
  const detail = detailLines(
    first,
    { width, height: Math.min(3, height - head.length - lines.length - feet.length) },
    theme,
  );
  return [...head, ...lines, ...feet, ...detail];
}

function layoutOf({ gates }: ApiServerCloseUp, width: number): Layout {
  const isApart = width >= leastWidths.apart;
  const names = gates.map(({ names }) => names.at(width >= leastWidths.longNames ? 0 : -1) ?? '');
  const widths = gates.map(({ question }, index) => {
    if (index === gates.length - 1) return isApart ? 11 : width < 84 ? 7 : 10;
    if (isApart) return Math.max(cells(names[index] ?? ''), cells(question));
    return index === 0 ? 1 : Math.max(cells(names[index] ?? ''), index === userGate ? leastWidths.user : 5);
  });
  const posts = (gates.length - 1) * (isApart ? 3 : 1);
  return { label: Math.max(8, width - sum(widths) - posts), widths, names, isApart };
}

/**
 * One row through all gates.
 * @param post  the post on that side of a gate
 * @returns     two pieces for each gate: its left post, and the rest
 */
function across(
  { isApart, widths }: Layout,
  inside: (gate: number, room: number) => string,
  post: (gate: number, side: 'left' | 'right') => string,
  gap = ' ',
): string[] {
  return widths.flatMap((room, gate) => {
    if (!isApart) return [gate === 0 ? '' : post(gate, 'left'), inside(gate, room)];
    if (gate === widths.length - 1) return ['', inside(gate, room)];
    return [post(gate, 'left'), inside(gate, room) + post(gate, 'right') + gap];
  });
}

function emptyGates(layout: Layout): string[] {
  return across(
    layout,
    (_, room) => ' '.repeat(room),
    () => '┃',
  );
}

function headOf(
  { servers, storageFault, gates, lit }: ApiServerCloseUp,
  layout: Layout,
  isTall: boolean,
  theme: Theme,
): string[] {
  const { isApart, label, names } = layout;
  const last = gates.length - 1;
  const state = servers
    .map(({ health, text }) => (servers.length === 1 && text !== '' ? theme.state(health, text) : theme.glyph(health)))
    .join('');
  // The name of a first gate without posts reaches into the title's room.
  const overhang = isApart ? 0 : cells(names[0] ?? '') - 1;
  const titles = ['API server', 'API'].map((name) => `${theme.paint('bold', name)} ${state}`);
  const title = toWidth(titles.find((each) => cells(each) < label - overhang) ?? state, label - overhang);
  const nameAt = (gate: number) => ink(theme, gate === lit ? 'selected' : 'bold', names[gate] ?? '');
  const store = ` ${nameAt(last)}${storageFault === undefined ? '' : ` ${theme.glyph('broken')}`}`;
  const lintel = (gate: number, room: number) => (gate === last ? store : centred(nameAt(gate), room, '━', theme));
  const corner = (gate: number, side: 'left' | 'right') => {
    if (isApart) return side === 'left' ? '┏' : '┓';
    return gate === 1 ? '┏' : gate === last ? '┓' : '┳';
  };
  const top = across(
    layout,
    (gate, room) => (gate === 0 && !isApart ? nameAt(gate) : lintel(gate, room)),
    (gate, side) => theme.paint('dim', corner(gate, side)),
  );
  const question = (gate: number, room: number) =>
    gate === last
      ? ` ${ink(theme, 'bad', clip(storageFault ?? '', room - 1))}`
      : centred(ink(theme, 'dim', gates[gate]?.question ?? ''), room, ' ', theme);
  const below = ' '.repeat(label) + across(layout, question, () => theme.paint('dim', '┃')).join('');
  return [title + top.join(''), ...(isTall && isApart ? [below] : [])];
}

function lineOf(row: RequestRow, layout: Layout, isLit: boolean, theme: Theme): string {
  const { marks, end, count, rank, isOutdated } = row;
  const { isApart } = layout;
  const passed = (gate: number, room: number) => {
    const mark = marks[gate] ?? 'skipped';
    const name = gate === userGate ? row.user : gate === 0 && isApart ? row.server : '';
    const text =
      theme.paint(isOutdated ? 'dim' : 'good', markSigns[mark]) +
      (name && ` ${ink(theme, undefined, shortened(name, room - 2))}`);
    return centred(text !== '' && cells(text) + 2 <= room ? ` ${text} ` : text, room, '─', theme);
  };
  const post = (gate: number) =>
    gate === marks.length && end.health === 'broken' ? theme.paint('bad', '┫') : theme.paint('dim', '╂');
  const reach = 2 * marks.length + 1;
  const way = across(layout, passed, post, theme.paint('dim', '─')).slice(0, reach).join('');
  const closed = emptyGates(layout).slice(reach).join('');
  const texts = end.texts.map((text) => `${end.sign} ${ink(theme, undefined, text)}`);
  const counted = count > 1 ? texts.map((text) => `${text} ×${count}`) : [];
  const ending = [...counted, ...texts].find((text) => cells(text) <= cells(closed)) ?? end.sign;
  const label = ink(theme, isOutdated ? 'dim' : rank === 0 ? 'bold' : undefined, labelWithin(row, layout.label - 1));
  const style = isOutdated ? 'dim' : (isLit && solidStyle[end.health]) || healthStyle[end.health];
  return `${toWidth(label, layout.label)}${way}${theme.paint(style, ending)}${theme.paint('dim', closed.slice(cells(ending)))}`;
}

function centred(text: string, width: number, filler: string, theme: Theme): string {
  const rest = Math.max(0, width - cells(text));
  const fill = (length: number) => theme.paint('dim', filler.repeat(length));
  return fill(Math.floor(rest / 2)) + text + fill(Math.ceil(rest / 2));
}

/** Gives up the kind's long name first, then the middle of the object's name, then that name, and at last the verb or the kind. */
function labelWithin({ verb, kinds, name }: RequestRow, width: number): string {
  const starts = kinds.map((kind) => `${verb} ${kind}`);
  const shortest = starts.at(-1) ?? verb;
  const labels = [
    ...starts.map((start) => `${start} ${name}`.trim()),
    // A name that is yet to be generated has no middle to lose.
    ...(name.endsWith('…') ? [] : [`${shortest} ${shortened(name, Math.max(6, width - cells(shortest) - 1))}`]),
    ...starts,
    ...(name === '' ? [] : [`${verb} ${name}`]),
    ...kinds,
    verb,
  ];
  return labels.find((label) => cells(label) <= width) ?? clip(shortest, width);
}

function detailLines({ detail, end }: RequestRow, { width, height }: PaneSize, theme: Theme): string[] {
  const lines = detail === '' ? [] : wrap(neutraliseLine(detail), width - 4);
  return lines.slice(0, Math.max(0, height)).map((line, index) => {
    const text = index === height - 1 && lines.length > height ? `${line.trimEnd()} …` : line;
    return `${theme.paint(healthStyle[end.health], index === 0 ? '╰' : ' ')} ${text}`;
  });
}
