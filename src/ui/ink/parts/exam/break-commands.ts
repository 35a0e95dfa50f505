import { cells } from '../../../words/line.ts';

/** A word of the shell with its quotes. The last quote may close on a later line. */
const WORD = /(?:\\.|'[^']*'?|"(?:\\.|[^"])*"?|\S)+/g;
const CONTINUED = ' \\';

/** Continues each long `$ ` line with a backslash, outside quotes, so that it works as it is shown. */
export function breakCommands(markdown: string, width: number): string {
  return markdown.replace(/^\$ .*/gm, (line) => {
    if (cells(line) <= width) return line;
    const rows: string[] = [];
    let row = '$';
    for (const [word] of line.slice(2).matchAll(WORD)) {
      const fits = row === '$' || cells(`${row} ${word}${CONTINUED}`) <= width;
      if (!fits) rows.push(row);
      row = fits ? `${row} ${word}` : `    ${word}`;
    }
    return [...rows, row].join(`${CONTINUED}\n`);
  });
}
