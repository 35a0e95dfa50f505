/** Draws a picture for the terminal: each chain in frames if there is room, else in two rows or in one. */
import { cells, clip, neutralise, splitAt, toWidth, wrap } from '../../tutor/line.ts';
import {
  type Box,
  type Chain,
  hasTrouble,
  isTrouble,
  type Link,
  type Picture,
  type State,
} from '../../tutor/pictures/picture.ts';
import { healthStyle, type Theme } from '../theme.ts';

export interface DrawnPicture {
  readonly lines: string[];
  /** Where a click opens the X-ray: the cells from `from` up to, but without, `to`. */
  readonly targets: { id: string; row: number; from: number; to: number }[];
}

/** One box with its link: lines of the same width. */
interface Column {
  readonly lines: readonly string[];
  readonly id: string | undefined;
  /** Width of the box without its link. */
  readonly boxWidth: number;
}

/** What is left of a chain that has to become narrower. */
interface Cut {
  readonly hasGoodWords: boolean;
  readonly hasKinds: boolean;
  readonly nameCells: number;
  readonly mostMembers: number;
}

const cuts: readonly Cut[] = [
  { hasGoodWords: true, hasKinds: true, nameCells: 32, mostMembers: 10 },
  { hasGoodWords: false, hasKinds: true, nameCells: 16, mostMembers: 6 },
  { hasGoodWords: false, hasKinds: false, nameCells: 16, mostMembers: 6 },
  { hasGoodWords: false, hasKinds: false, nameCells: 11, mostMembers: 3 },
];

const FRAMED_ROWS = 5;

export function drawPicture(picture: Picture, width: number, height: number, theme: Theme): DrawnPicture {
  const drawn: DrawnPicture = { lines: [], targets: [] };
  const chains = width > 0 ? chosen(picture.chains, height) : [];
  for (const [index, chain] of chains.entries()) {
    const later = chains.length - index - 1;
    const left = height - drawn.lines.length;
    const safe = chain.map(withSafeText);
    const framed = left - later * 2 >= FRAMED_ROWS ? framedColumns(safe, width, theme) : undefined;
    const columns = framed ?? rowColumns(safe, width, left - later >= 2, theme);
    const rows = columns[0]?.lines.map((_, row) => columns.map(({ lines }) => lines[row]).join('')) ?? [];
    let from = 0;
    for (const { id, boxWidth, lines } of columns) {
      const to = Math.min(width, from + boxWidth);
      if (id !== undefined && from < to)
        drawn.targets.push(...rows.map((_, row) => ({ id, row: drawn.lines.length + row, from, to })));
      from += cells(lines[0] ?? '');
    }
    drawn.lines.push(...rows.map((row) => clip(row.trimEnd(), width)));
    if (!framed && later > 0 && height - drawn.lines.length > later * 2) drawn.lines.push('');
  }
  return drawn;
}

/** Those with trouble come first, and may get one row each; any other needs two. They keep their order. */
function chosen(chains: readonly Chain[], height: number): readonly Chain[] {
  const troubled = chains.filter(hasTrouble).slice(0, Math.max(0, height));
  const room = height < FRAMED_ROWS ? Math.floor(height / 2) : 1 + Math.floor((height - FRAMED_ROWS) / 2);
  const count = Math.max(troubled.length, room, Math.min(1, height));
  const kept = [...new Set([...troubled, ...chains])].slice(0, count);
  return chains.filter((chain) => kept.includes(chain));
}

function withSafeText(box: Box): Box {
  const safe = (text: string) => neutralise(text.slice(0, 300).replaceAll('\n', ' '));
  return { ...box, kind: safe(box.kind), name: safe(box.name), word: safe(box.word), detail: safe(box.detail) };
}

/** Names and links in the first row, states and details in the second. Healthy boxes go last, the farthest from the trouble first. */
function rowColumns(chain: Chain, width: number, hasSecondRow: boolean, theme: Theme): Column[] {
  const fault = Math.max(
    0,
    chain.findLastIndex((box) => isTrouble(box) || isTrouble(box.link)),
  );
  const weight = (box: Box, index: number) =>
    (isTrouble(box) || isTrouble(box.link) ? 200 : isTrouble(chain[index - 1]?.link) ? 100 : 0) -
    Math.abs(index - fault);
  const leastFirst = chain
    .map((box, index) => ({ box, weight: weight(box, index) }))
    .sort((a, b) => a.weight - b.weight);
  let columns: Column[] = [];
  for (let dropped = 0; dropped < chain.length; dropped++) {
    const gone = leastFirst.slice(0, dropped).map(({ box }) => box);
    const rest = chain.flatMap((box, index) => {
      const isGap = gone.some((each) => each === chain[index + 1]);
      if (gone.includes(box)) return [];
      return isGap && !isTrouble(box.link) ? { ...box, link: undefined, isGap } : { ...box, isGap };
    });
    for (const cut of cuts) {
      columns = cutColumns(rest, cut, width, hasSecondRow, theme);
      if (widthOf(columns) <= width) return columns;
    }
  }
  return columns;
}

function cutColumns(
  chain: readonly (Box & { readonly isGap: boolean })[],
  cut: Cut,
  width: number,
  hasSecondRow: boolean,
  theme: Theme,
): Column[] {
  const parts = chain.map((box, index) => {
    const isLast = index === chain.length - 1;
    const word = cut.hasGoodWords || isTrouble(box) || hasSecondRow ? painted(box, box.word, theme) : '';
    const kind = cut.hasKinds && box.kind !== '' ? `${box.kind} ` : '';
    const title = `${glyphsOf(box, cut, theme)}${kind}${theme.paint('bold', shortened(box.name, cut.nameCells))}`;
    const head = hasSecondRow || word === '' ? title : `${title} ${word}`;
    const hasLink = box.link !== undefined && (!isLast || isTrouble(box.link));
    const tail = (extra: number) => {
      if (box.link && hasLink) return ` ${linkLine(box.link, cut.hasGoodWords, extra, theme)}${isLast ? '' : ' '}`;
      return (box.isGap ? theme.paint('dim', ' … ') : isLast ? '' : '  ') + ' '.repeat(extra);
    };
    const detail = box.detail === '' ? '' : theme.paint('dim', `${word === '' ? '' : ' · '}${box.detail}`);
    const top = cells(head + tail(0));
    const gap = isLast ? 0 : 2;
    const least = hasSecondRow ? Math.max(top, cells(word) + gap) : top;
    return { box, head, tail, word, detail, top, gap, least, wanted: Math.max(least, cells(word + detail) + gap) };
  });
  let spare = width - parts.reduce((sum, { least }) => sum + least, 0);
  // The details nearest to a trouble get their room first.
  const urgency = ({ box }: (typeof parts)[number]) => Number(isTrouble(box) || isTrouble(box.link));
  const widths = new Map(parts.map((part) => [part, part.least]));
  for (const part of hasSecondRow ? parts.toReversed().sort((a, b) => urgency(b) - urgency(a)) : []) {
    if (part.wanted - part.least > spare) continue;
    spare -= part.wanted - part.least;
    widths.set(part, part.wanted);
  }
  return parts.map((part) => {
    const { box, head, tail, word, detail, top, gap, wanted } = part;
    const hasAir = box.link !== undefined && gap > 0 && spare >= parts.length * 2;
    const own = (widths.get(part) ?? 0) + (hasAir ? 2 : 0);
    const second = toWidth(own >= wanted ? word + detail : word, own);
    const first = head + tail(own - top);
    return { id: box.id, boxWidth: cells(head), lines: hasSecondRow ? [first, second] : [first] };
  });
}

/** @returns undefined if the chain is too wide for frames */
function framedColumns(chain: Chain, width: number, theme: Theme): Column[] | undefined {
  for (const [index, mostCells] of [40, 24, 18, 14].entries()) {
    const cut = { hasGoodWords: true, hasKinds: true, nameCells: mostCells - 2, mostMembers: index < 2 ? 10 : 4 };
    const columns = chain.map((box, at) => framedColumn(box, at === chain.length - 1, cut, mostCells, theme));
    if (widthOf(columns) <= width) return columns;
  }
  return undefined;
}

function framedColumn(box: Box, isLast: boolean, cut: Cut, mostCells: number, theme: Theme): Column {
  const { link } = box;
  const name = glyphsOf(box, cut, theme) + theme.paint('bold', shortened(box.name, cut.nameCells));
  const word = painted(box, box.word, theme);
  const details = wrap(box.detail, Math.max(mostCells, cells(word))).map((line) => theme.paint('dim', line));
  const facts = word === '' ? details : [word, ...details];
  const texts = [name, ...(facts.length > 2 ? [word] : facts)];
  const inner = Math.max(cells(box.kind) + 1, ...texts.map(cells));
  const border = (text: string) => theme.paint(isTrouble(box) ? healthStyle[box.health] : 'border', text);
  const kind = box.kind === '' ? '' : ` ${box.kind} `;
  const frame = [
    `${border('╭')}${kind}${border(`${'─'.repeat(inner + 2 - cells(kind))}╮`)}`,
    ...[0, 1, 2].map((row) => `${border('│')} ${toWidth(texts[row] ?? '', inner)} ${border('│')}`),
    border(`╰${'─'.repeat(inner + 2)}╯`),
  ];
  const words = link && link.word !== '' ? (mostCells > 24 ? [link.word] : link.word.split(/ (.*)/, 2)) : [];
  const span = isLast ? 0 : link ? Math.max(4, ...words.map((each) => cells(each) + 2)) : 1;
  const beside =
    link && !isLast
      ? ['', framedLink(link, span, theme), ...words.map((each) => ` ${painted(link, each, theme)}`)]
      : [];
  return { id: box.id, boxWidth: inner + 4, lines: frame.map((line, row) => line + toWidth(beside[row] ?? '', span)) };
}

function framedLink(link: Link, span: number, theme: Theme): string {
  const mark = markOf(link);
  const before = Math.floor((span - 2 - mark.length) / 2);
  return arrow(link, `${'─'.repeat(before)}${mark}${'─'.repeat(span - 2 - mark.length - before)}`, theme);
}

/** `─✗ no endpoints ─▸`, longer by `extra` cells. */
function linkLine(link: Link, hasGoodWord: boolean, extra: number, theme: Theme): string {
  const word = link.word !== '' && (hasGoodWord || isTrouble(link)) ? ` ${link.word} ─` : '';
  const before = Math.floor(extra / 2);
  return arrow(link, `${'─'.repeat(before)}${markOf(link)}${word}${'─'.repeat(extra - before)}`, theme);
}

function arrow(link: Link, middle: string, theme: Theme): string {
  const line = `${link.direction === 'back' ? '◂' : '─'}${middle}${link.direction === 'forward' ? '▸' : '─'}`;
  return painted(link, line, theme);
}

function markOf(link: Link): string {
  return link.health === 'untold' ? '─' : isTrouble(link) ? '✗' : '✓';
}

function glyphsOf({ health, members = [] }: Box, { mostMembers }: Cut, theme: Theme): string {
  if (health === 'untold') return '';
  const shown = members.length > 0 && members.length <= mostMembers ? members : [health];
  return `${shown.map((each) => theme.glyph(each)).join('')} `;
}

function painted({ health }: State, text: string, theme: Theme): string {
  return theme.paint(healthStyle[health], text);
}

/** Cuts the middle, because names often differ only at their ends. */
function shortened(name: string, most: number): string {
  const over = cells(name) - most;
  if (over <= 0) return name;
  const [head, rest] = splitAt(name, Math.ceil((most - 1) / 2));
  return `${head}…${splitAt(rest, over + 1)[1]}`;
}

function widthOf(columns: readonly Column[]): number {
  return columns.reduce((sum, { lines }) => sum + cells(lines[0] ?? ''), 0);
}
