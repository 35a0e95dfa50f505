/**
 * History expansion: `!!` is the previous line and `!$` its last word, except in single quotes; `!7`, `!-2` and `!kubectl` at the start select other
 * lines. Only the first line is expanded, because the further ones may be a here-document.
 * @param needsWord  `!!` and `!$` count only as words of their own, outside of all quotes. A demo's author means `"Hello!$NAME"` as it is
 * @returns undefined if there is no such line
 */
export function expandHistory(line: string, history: readonly string[], needsWord: boolean): string | undefined {
  const [start = '', event] = /^\s*!(-?\d+|[a-zA-Z][\w./-]*)/.exec(line) ?? [];
  if (event !== undefined) {
    const number = Number(event);
    const past = Number.isNaN(number)
      ? history.findLast((each) => each.startsWith(event))
      : history.at(number > 0 ? number - 1 : number);
    return past === undefined ? undefined : past + line.slice(start.length);
  }
  const before = history.at(-1) ?? '';
  return line.replace(needsWord ? AS_WORD : ANYWHERE, (found) => {
    if (found === '!!') return before;
    return found === '!$' ? (before.trim().split(/\s+/).at(-1) ?? '') : found;
  });
}

/** The alternatives other than `!!` and `!$` match what stays as it is. */
const ANYWHERE = /'[^']*'|\n.*|[\\$]!|!!|!\$(?!\w)/gs;
const AS_WORD = /'[^']*'|"(?:\\.|[^"\\])*"|\n.*|\s#.*|(?<!\S)![!$](?![^\s;|&])/gs;
