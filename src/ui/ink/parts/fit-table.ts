/** Narrows the tables of the shell's output by leaving out whole columns, and by shortening a wide one. A row always keeps its name, its status and what a flag has asked for. */

import { askedColumns } from '../../tutor/prompt/shell/asked-columns.ts';
import { isSentence } from '../../tutor/prompt/tables.ts';
import { cells, clip, columnsOf, toWidth, withoutColours } from '../../words/line.ts';

type Cells = readonly string[];

export interface Header {
  readonly names: readonly string[];
  /** The index at which each column begins. */
  readonly starts: readonly number[];
}

export interface FittedTable {
  /** In the order given, after the header. A line may have line breaks, and is still too wide if its last cell is long. */
  readonly lines: readonly string[];
  readonly hiddenColumns: number;
}

/** Indexes of columns: those that always stay, ascending, and the others, the most useful first. */
interface Ranking {
  readonly essential: readonly number[];
  readonly others: readonly number[];
  /** Those of the others that are neither minor nor empty. */
  readonly useful: readonly number[];
}

const gap = 2;
/** A column of more cells is wide. It stays if it can have `narrowestCut` of them. */
const widestNarrow = 24;
const narrowestCut = 16;
/** Of the columns that continue a row in a further line. */
const tierIndent = '    ';
const tabWidth = 8;
const essentialRank = -1;
const status = /^(STATUS|STATE|MESSAGE)$/i;
/** After name and status, these columns are kept first. Then come all others, the minor ones, and the empty ones. */
const ranks = [
  /^(NAMESPACE|READY|CONTAINER|REASON|OBJECT)$/i,
  /^NODE( SELECTOR)?$/i,
  /^((INTERNAL-)?IP|CLAIM|POD|CHART|REVISION|IS LEADER)$/i,
];
const minor = /^(RESTARTS|AGE|CREATED|UPDATED|POD ID|IMAGE ID)$/i;
const emptyCell = /^(<none>|<unset>|<unknown>|-*)$/;

/** @param below  the next line. @returns undefined unless the line has names in capitals, or is underlined as in `kubectl describe` */
export function headerOf(line: string, below: string): Header | undefined {
  if (!/^ *[A-Z]/.test(line) || (/[a-z:]/.test(line) && !/^ *-+( +-+)+ *$/.test(below))) return undefined;
  // A tab, which helm prints, may have become a single space.
  const isStart = (at: number) =>
    /^ *$/.test(line.slice(Math.max(0, at - gap), at)) ||
    (at % tabWidth === 0 && /^ \S$/.test(below.slice(at - 1, at + 1)));
  const starts = [...line.matchAll(/\S+/g)].map(({ index }) => index).filter(isStart);
  const names = starts.map((start, index) => line.slice(start, starts[index + 1]).trim());
  return names.length > 1 && names.every((name) => /^[A-Z%]/.test(name)) ? { names, starts } : undefined;
}

/** @returns undefined if the line is no row of this table */
export function cellsOf({ starts }: Header, line: string): readonly string[] | undefined {
  const isAligned =
    starts.every((start) => start === 0 || (line[start - 1] ?? ' ') === ' ') &&
    starts.filter((start) => (line[start] ?? ' ') !== ' ').length > starts.length / 2;
  if (isAligned) return starts.map((start, index) => line.slice(start, starts[index + 1]).trim());
  // A watch widens its columns as it goes.
  const columns = columnsOf(line);
  return columns.length === starts.length ? columns : undefined;
}

/** @param command  the line that has printed the table */
export function fitTable(
  { names, starts }: Header,
  rows: readonly Cells[],
  width: number,
  command: string,
): FittedTable {
  const all = [names, ...rows];
  const sizes = names.map((_, column) => all.map((row) => cells(row[column] ?? '') + gap).sort((a, b) => a - b));
  const widths = sizes.map((own) => own.at(-1) ?? 0);
  const indent = ' '.repeat(starts[0] ?? 0);
  const room = width - indent.length + gap;
  const last = names.length - 1;
  // A sentence is wrapped, so it needs no room of its own.
  const endsInSentence = rows.some((row) => isSentence(row[last] ?? ''));
  const needs = widths.map((own, column) => (endsInSentence && column === last ? 0 : own));
  const asked = askedColumns(command, names, (column) => rows.every((row) => emptyCell.test(row[column] ?? '')));
  const ranking = rankColumns(names, rows, asked);
  // A few long cells at the end wrap only their own rows.
  const end = ranking.essential.at(-1) ?? 0;
  const usualNeeds = needs.with(end, Math.min(needs[end] ?? 0, sizes[end]?.[Math.floor(all.length / 2)] ?? 0));
  const isTiered = asked.length > 0 && tiersOf(ranking.essential, usualNeeds, room).length > 1;
  const cut = isTiered ? undefined : withWideColumn(ranking, needs, room);
  const tiers = isTiered ? filledTiers(ranking, needs, room) : [cut?.kept ?? keptColumns(ranking, needs, room)];
  // At the end of a row the wide column is wrapped, like any long line.
  const cellOf = (text: string, column: number) =>
    column === cut?.column && column !== cut.kept.at(-1)
      ? toWidth(clip(text, cut.width - gap), cut.width)
      : toWidth(text, widths[column] ?? 0);
  const lineOf = (row: Cells) =>
    tiers
      .map((tier) =>
        tier
          .map((column) => cellOf(row[column] ?? '', column))
          .join('')
          .trimEnd(),
      )
      .filter((text) => text !== '')
      .join(`\n${indent}${tierIndent}`);
  return { lines: all.map((row) => indent + lineOf(row)), hiddenColumns: names.length - tiers.flat().length };
}

/** A useful column that is too wide goes before the minor ones, in the room that is left. @returns undefined if there is none, or too little room */
function withWideColumn(ranking: Ranking, needs: readonly number[], room: number) {
  const whole = keptColumns({ ...ranking, others: ranking.useful }, needs, room);
  const width = whole.reduce((free, each) => free - (needs[each] ?? 0), room);
  const column = ranking.useful.find((each) => !whole.includes(each) && (needs[each] ?? 0) > widestNarrow);
  if (column === undefined) return undefined;
  const kept = [...whole, column].sort((a, b) => a - b);
  // Names alone say nothing.
  const isOnlyValue = kept.length === 2 && kept[1] === column;
  return width >= narrowestCut || isOnlyValue ? { column, width, kept } : undefined;
}

/** Breaks every row between the same columns, so that each cell stays below its name. @returns the columns of each line */
function tiersOf(columns: readonly number[], needs: readonly number[], room: number): number[][] {
  const tiers: number[][] = [];
  let free = -1;
  for (const column of columns.toSorted((a, b) => a - b)) {
    const need = needs[column] ?? 0;
    if (need > free) {
      free = room - (tiers.length > 0 ? tierIndent.length : 0);
      tiers.push([]);
    }
    tiers.at(-1)?.push(column);
    free -= need;
  }
  return tiers;
}

/** The other columns stay if they cost no further line. */
function filledTiers({ essential, others }: Ranking, needs: readonly number[], room: number): number[][] {
  return others.reduce(
    (tiers, column) => {
      const fuller = tiersOf([...tiers.flat(), column], needs, room);
      return fuller.length > tiers.length ? tiers : fuller;
    },
    tiersOf(essential, needs, room),
  );
}

/** For a table as etcdctl and database clients print it. Its rules say where the columns are, and its first row of text names them. */
export function fitFramedTable(lines: readonly string[], width: number): FittedTable | undefined {
  const rule = lines.find((line) => /^\+(-+\+)+$/.test(line));
  if (rule === undefined) return undefined;
  const edges = [...rule.matchAll(/\+/g)].map(({ index }) => index);
  const piecesOf = (line: string) => edges.slice(1).map((edge, column) => line.slice(edges[column], edge));
  if (!lines.every((line) => edges.every((edge) => /[+|]/.test(line.charAt(edge))))) return undefined;
  const [names = [], ...rows] = lines
    .filter((line) => line.startsWith('|'))
    .map((line) => piecesOf(line).map((piece) => piece.slice(1).trim()));
  const needs = piecesOf(rule).map(({ length }) => length);
  const kept = keptColumns(rankColumns(names, rows, []), needs, width - 1);
  const narrowed = (line: string) => piecesOf(line).filter((_, column) => kept.includes(column));
  return {
    lines: lines.map((line) => narrowed(line).join('') + line.slice(-1)),
    hiddenColumns: needs.length - kept.length,
  };
}

/** Without a header, nobody knows which column is the status. So the rows only lose the padding that all of them share. */
export function withoutSharedPadding(lines: readonly string[]): readonly string[] {
  if (lines.some((line) => line !== withoutColours(line))) return lines;
  const indent = Math.min(...lines.map((line) => line.search(/\S/)));
  const isSpare = (at: number) =>
    at >= indent + gap && lines.every((line) => line.slice(at - gap, at + 1).trim() === '');
  const spare = Array.from({ length: Math.max(...lines.map(({ length }) => length)) }, (_, at) => isSpare(at));
  return lines.map((line) => line.replace(/ /g, (space, at: number) => (spare[at] ? '' : space)));
}

/** @param needs  the cells that each column takes. @returns indexes, ascending */
function keptColumns({ essential, others }: Ranking, needs: readonly number[], room: number): number[] {
  const kept: number[] = [];
  let free = room;
  for (const column of [...essential, ...others]) {
    const need = needs[column] ?? 0;
    if (!essential.includes(column) && need > Math.max(0, free)) continue;
    kept.push(column);
    free -= need;
  }
  return kept.sort((a, b) => a - b);
}

function rankColumns(names: Cells, rows: readonly Cells[], asked: readonly number[]): Ranking {
  const nameAt = Math.max(
    0,
    names.findIndex((name) => /^NAME$/i.test(name)),
  );
  // What a flag adds must not push out the state of a Deployment, or the object of an Event.
  const keyAt =
    asked.length === 0 || names.includes('STATUS') ? -1 : names.findIndex((name) => /^(READY|OBJECT)$/.test(name));
  const ranked = names
    .map((name, column) => {
      const values = rows.map((row) => row[column] ?? '');
      return { column, rank: [nameAt, keyAt, ...asked].includes(column) ? essentialRank : rankOfColumn(name, values) };
    })
    .sort((a, b) => a.rank - b.rank);
  const columns = ranked.map(({ column }) => column);
  const count = ranked.filter(({ rank }) => rank === essentialRank).length;
  const useful = ranked.flatMap(({ column, rank }) => (rank > essentialRank && rank <= ranks.length ? column : []));
  return { essential: columns.slice(0, count), others: columns.slice(count), useful };
}

function rankOfColumn(name: string, values: readonly string[]): number {
  if (status.test(name)) return essentialRank;
  if (values.every((value) => emptyCell.test(value))) return ranks.length + 2;
  const rank = ranks.findIndex((names) => names.test(name));
  return rank >= 0 ? rank : ranks.length + Number(minor.test(name));
}
