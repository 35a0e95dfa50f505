/** Quotes a row of a printed table with its header, because a value such as `0/0` says nothing without the name of its column. */

/** A wider table would not fit into a note at 80 columns. */
const widestTable = 74;
const gap = '   ';
/** A title may have single spaces, as in `NOMINATED NODE`. */
const titles = /\S+(?: \S+)*/g;

export function isTableHeader(line: string): boolean {
  return /^[A-Z][A-Z\d()%/ -]+$/.test(line) && /\S {2,}\S/.test(line);
}

/**
 * @param text  stands in the row, with any spaces between its words
 * @returns     two lines, with the column of the names and those of the text; undefined if the row does not belong to this header, or is too wide
 */
export function tableExcerpt(header: string, row: string, text: string): string | undefined {
  const starts = [...header.matchAll(titles)].map(({ index }) => index);
  if (starts.length === 0 || !starts.slice(1).every((start) => row.startsWith('  ', start - 2))) return undefined;
  const columns = starts.map((start, at) => [header, row].map((line) => line.slice(start, starts[at + 1]).trim()));
  const spaced = (some: readonly string[][]) => some.flatMap(([, cell = '']) => cell.match(/\S+/g) ?? []).join(' ');
  const last = columns.findIndex((_, at) => spaced(columns.slice(0, at + 1)).includes(text));
  const first = columns.findLastIndex((_, at) => spaced(columns.slice(at, last + 1)).includes(text));
  const name = Math.max(
    0,
    columns.findIndex(([title]) => title === 'NAME'),
  );
  // A name alone would say nothing about its object.
  const isWhole = first === name && last === name;
  const kept = columns.filter((_, at) => isWhole || at === name || (at >= first && at <= last));
  const lines = [0, 1].map((line) =>
    kept
      .map((cells) => (cells[line] ?? '').padEnd(Math.max(...cells.map(({ length }) => length))))
      .join(gap)
      .trimEnd(),
  );
  return first >= 0 && lines.every(({ length }) => length <= widestTable) ? lines.join('\n') : undefined;
}
