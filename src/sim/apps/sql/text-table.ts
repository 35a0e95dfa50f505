/** Formats results as text, in the style of each client. */
import { utf8Bytes } from '../../lib/utf8.ts';
import type { ResultColumn, SqlResult } from './result.ts';

type Rows = Extract<SqlResult, { k: 'rows' }>;

/** Width of a string on a terminal, where East Asian characters take two columns. */
export function widthOf(text: string): number {
  if (!/[^\x00-\x7f]/.test(text)) return text.length;
  let width = 0;
  for (const letter of text)
    width += /\p{M}/u.test(letter)
      ? 0
      : /[\u1100-\u115f\u2e80-\ua4cf\uac00-\ud7a3\uf900-\ufaff\ufe30-\ufe6f\uff00-\uff60\uffe0-\uffe6\u{1f300}-\u{1faff}]/u.test(
            letter,
          )
        ? 2
        : 1;
  return width;
}

function pad(text: string, width: number, isRight: boolean): string {
  const room = ' '.repeat(Math.max(0, width - widthOf(text)));
  return isRight ? room + text : text + room;
}

/** MySQL's client uses the number of bytes as the width. */
function bytesOf(text: string): number {
  return /[^\x00-\x7f]/.test(text) ? utf8Bytes(text).length : text.length;
}

/** A table with borders, as `mysql` prints on a terminal. */
export function mysqlTable({ columns, rows }: Rows, hasTitles = true): string {
  if (rows.length === 0) return '';
  const widths = columns.map(({ title, isNullable }, index) =>
    Math.max(hasTitles ? bytesOf(title) : 0, isNullable ? 4 : 0, ...rows.map((row) => bytesOf(row[index] ?? 'NULL'))),
  );
  const border = `+${widths.map((width) => '-'.repeat(width + 2)).join('+')}+\n`;
  const line = (cells: readonly (string | null)[], isRight: (index: number) => boolean) =>
    `|${cells.map((cell, index) => ` ${pad(cell ?? 'NULL', widths[index]!, isRight(index))} `).join('|')}|\n`;
  const head = hasTitles
    ? line(
        columns.map(({ title }) => title),
        () => false,
      ) + border
    : '';
  return border + head + rows.map((row) => line(row, (index) => columns[index]!.isNumeric)).join('') + border;
}

const ESCAPES: Readonly<Record<string, string>> = { '\n': '\\n', '\t': '\\t', '\\': '\\\\', '\0': '\\0' };

/** Columns separated by tabs, as `mysql` prints to a pipe. */
export function mysqlBatch({ columns, rows }: Rows, hasTitles: boolean, isRaw: boolean): string {
  if (rows.length === 0) return '';
  const shown = (cell: string | null) =>
    cell === null ? 'NULL' : isRaw ? cell : cell.replace(/[\n\t\\\0]/g, (letter) => ESCAPES[letter]!);
  const head = hasTitles ? [columns.map(({ title }) => title)] : [];
  return [...head, ...rows].map((row) => `${row.map(shown).join('\t')}\n`).join('');
}

/** A line for each column, as `\G` prints. */
export function mysqlVertical({ columns, rows }: Rows): string {
  const width = Math.max(0, ...columns.map(({ title }) => widthOf(title)));
  const stars = '*'.repeat(27);
  return rows
    .map((row, index) => {
      const lines = columns.map(({ title }, at) => `${pad(title, width, true)}: ${row[at] ?? 'NULL'}\n`);
      return `${stars} ${index + 1}. row ${stars}\n${lines.join('')}`;
    })
    .join('');
}

export interface PsqlFormat {
  readonly isAligned: boolean;
  /** Whether to print titles and footers. */
  readonly hasTitles: boolean;
  readonly isExpanded: boolean;
  readonly isCsv: boolean;
  readonly separator: string;
}

/**
 * @param heading  printed above the table
 * @param footer  replaces the number of rows
 */
export function psqlTable(result: Rows, format: PsqlFormat, heading = '', footer?: readonly string[]): string {
  const { columns, rows } = result;
  const { isAligned, hasTitles, isExpanded, isCsv, separator } = format;
  if (isCsv) return csv(result, hasTitles);
  const count = `(${rows.length} row${rows.length === 1 ? '' : 's'})`;
  const end = !hasTitles ? [] : (footer ?? [count]);
  if (isExpanded) return expanded(result, format);
  if (!isAligned) {
    const head = hasTitles
      ? [...(heading === '' ? [] : [heading]), columns.map(({ title }) => title).join(separator)]
      : [];
    return [...head, ...rows.map((row) => row.map((cell) => cell ?? '').join(separator)), ...end]
      .map((line) => `${line}\n`)
      .join('');
  }
  const widths = columns.map(({ title }, index) =>
    Math.max(widthOf(title), ...rows.flatMap((row) => (row[index] ?? '').split('\n').map(widthOf))),
  );
  const lines: string[] = [];
  if (hasTitles) {
    const total = widths.reduce((sum, width) => sum + width + 3, -1);
    if (heading !== '')
      lines.push(heading.length >= total ? heading : ' '.repeat(Math.floor((total - heading.length) / 2)) + heading);
    lines.push(columns.map(({ title }, index) => ` ${centred(title, widths[index]!)} `).join('|'));
    lines.push(widths.map((width) => '-'.repeat(width + 2)).join('+'));
  }
  for (const row of rows) lines.push(...alignedRow(row, columns, widths));
  return [...lines, ...end, ''].map((line) => `${line}\n`).join('');
}

function centred(text: string, width: number): string {
  const room = width - widthOf(text);
  const left = Math.floor(room / 2);
  return ' '.repeat(left) + text + ' '.repeat(room - left);
}

/** A cell with several lines continues on the next line, marked by `+`. */
function alignedRow(
  row: readonly (string | null)[],
  columns: readonly ResultColumn[],
  widths: readonly number[],
): string[] {
  const cells = row.map((cell) => (cell ?? '').split('\n'));
  const height = Math.max(1, ...cells.map((cell) => cell.length));
  return Array.from({ length: height }, (_, line) => {
    const parts = cells.map((cell, index) => {
      const isLast = index === cells.length - 1;
      const goesOn = line < cell.length - 1;
      const isRight = columns[index]!.isNumeric;
      const text = pad(cell[line] ?? '', widths[index]!, isRight);
      // The last cell of a line has no trailing spaces.
      return ` ${isLast && !goesOn && !isRight ? (cell[line] ?? '') : text}${goesOn ? '+' : isLast ? '' : ' '}`;
    });
    return parts.join('|');
  });
}

function expanded({ columns, rows }: Rows, { isAligned, hasTitles, separator }: PsqlFormat): string {
  if (rows.length === 0) return hasTitles ? '(0 rows)\n\n' : '';
  const width = Math.max(...columns.map(({ title }) => widthOf(title)));
  const text = rows.map((row, index) => {
    const lines = columns.map(({ title }, at) =>
      isAligned ? `${pad(title, width, false)} | ${row[at] ?? ''}\n` : `${title}${separator}${row[at] ?? ''}\n`,
    );
    const most = Math.max(...columns.map((_, at) => widthOf(row[at] ?? '')));
    const head = `-[ RECORD ${index + 1} ]`.padEnd(width + 1, '-');
    const rule =
      head.length > width + 1 ? head.padEnd(width + most + 3, '-') : `${head}+`.padEnd(width + most + 3, '-');
    return `${isAligned && hasTitles ? `${rule}\n` : ''}${lines.join('')}`;
  });
  return `${text.join('')}\n`;
}

function csv({ columns, rows }: Rows, hasTitles: boolean): string {
  const quoted = (cell: string | null) =>
    cell !== null && /[",\n\r]/.test(cell) ? `"${cell.replaceAll('"', '""')}"` : (cell ?? '');
  const head = hasTitles ? [columns.map(({ title }) => title)] : [];
  return [...head, ...rows].map((row) => `${row.map(quoted).join(',')}\n`).join('');
}
