/** Wraps coloured lines between words; open styles continue on the next row. */
import { cells, splitAt } from '../../words/line.ts';

const sgr = /\x1b\[([0-9;]*)m/g;
const closing = /^(0|22|23|24|27|39|39;22)$/;

/** @returns at least one line of at most `width` cells; the following ones are indented */
export function fold(line: string, width: number): string[] {
  if (cells(line) <= width) return [line];
  const indent = ' '.repeat(Math.min(/^ */.exec(line.replace(sgr, ''))![0].length + 3, Math.floor(width / 3)));
  const rows: string[] = [];
  let rest = line;
  while (cells(rest) > width) {
    const [head, tail] = splitAt(rest, breakAt(rest, width, rows.length === 0 ? 0 : indent.length));
    if (head === '' || tail === '') break;
    const open = openAfter(head);
    rows.push(open.length === 0 ? head : `${head}\x1b[0m`);
    rest = `${indent}${open.join('')}${tail.replace(/^ +/, '')}`;
  }
  return [...rows, rest];
}

/** @returns where to break: after the last space, unless that leaves the row too short; then at its end */
function breakAt(line: string, width: number, indent: number): number {
  const [plain, after] = splitAt(line.replace(sgr, ''), width);
  if (after.startsWith(' ')) return width;
  const space = plain.lastIndexOf(' ');
  return space > indent + (width - indent) / 3 ? cells(plain.slice(0, space)) : width;
}

function openAfter(text: string): string[] {
  const open: string[] = [];
  for (const [sequence, code = ''] of text.matchAll(sgr)) {
    if (closing.test(code)) open.pop();
    else open.push(sequence);
  }
  return open;
}
