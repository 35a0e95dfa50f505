/** readline's editing commands, as pure functions on a line and its cursor. */
export interface Line {
  readonly line: string;
  /** Index into `line`, in UTF-16 units. */
  readonly cursor: number;
}

/** Keys that move the cursor, each with the function that returns its new position. */
export const moves: Readonly<Record<string, (line: Line) => number>> = {
  left: before,
  'ctrl+b': before,
  right: after,
  'ctrl+f': after,
  home: () => 0,
  'ctrl+a': () => 0,
  end: ({ line }) => line.length,
  'ctrl+e': ({ line }) => line.length,
  'alt+b': wordStart,
  'alt+left': wordStart,
  'ctrl+left': wordStart,
  'alt+f': wordEnd,
  'alt+right': wordEnd,
  'ctrl+right': wordEnd,
};

/** Keys that cut text, each with the function that returns its range; Ctrl-Y inserts it again. */
export const cuts: Readonly<Record<string, (line: Line) => readonly [from: number, to: number]>> = {
  'ctrl+w': (line) => [spaceStart(line), line.cursor],
  'alt+backspace': (line) => [wordStart(line), line.cursor],
  'alt+d': (line) => [line.cursor, wordEnd(line)],
  'ctrl+delete': (line) => [line.cursor, wordEnd(line)],
  'ctrl+u': (line) => [0, line.cursor],
  'ctrl+k': (line) => [line.cursor, line.line.length],
};

export const deletions: Readonly<Record<string, (line: Line) => readonly [from: number, to: number]>> = {
  delete: (line) => [line.cursor, after(line)],
  'ctrl+d': (line) => [line.cursor, after(line)],
  backspace: (line) => [before(line), line.cursor],
};

export const changes: Readonly<Record<string, (line: Line) => Line>> = {
  'ctrl+t': swapLetters,
  'alt+t': swapWords,
  'alt+u': (line) => changeWord(line, (word) => word.toUpperCase()),
  'alt+l': (line) => changeWord(line, (word) => word.toLowerCase()),
  'alt+c': (line) =>
    changeWord(line, (word) => word.toLowerCase().replace(/[\p{L}\p{N}]/u, (first) => first.toUpperCase())),
};

export function replace({ line }: Line, from: number, to: number, text: string): Line {
  return { line: line.slice(0, from) + text + line.slice(to), cursor: from + text.length };
}

/** @returns the cursor position one row up or down in a multi-line command; undefined if there is no such row */
export function rowAway({ line, cursor }: Line, direction: -1 | 1): number | undefined {
  const start = line.slice(0, cursor).lastIndexOf('\n') + 1;
  const column = cursor - start;
  if (direction === -1) {
    if (start === 0) return undefined;
    const above = line.slice(0, start - 1).lastIndexOf('\n') + 1;
    return Math.min(above + column, start - 1);
  }
  const end = line.indexOf('\n', cursor);
  if (end === -1) return undefined;
  const belowEnd = line.indexOf('\n', end + 1);
  return Math.min(end + 1 + column, belowEnd === -1 ? line.length : belowEnd);
}

function swapLetters({ line, cursor }: Line): Line {
  const middle = cursor === line.length ? cursor - 1 : cursor;
  if (middle < 1) return { line, cursor };
  return {
    line: line.slice(0, middle - 1) + (line[middle] ?? '') + (line[middle - 1] ?? '') + line.slice(middle + 1),
    cursor: middle + 1,
  };
}

/** Swaps the word before the cursor with the one at or after it (Alt-T). */
function swapWords(at: Line): Line {
  const { line } = at;
  const end = wordEnd(at);
  const start = wordStart({ line, cursor: end });
  const otherStart = wordStart({ line, cursor: start });
  const otherEnd = wordEnd({ line, cursor: otherStart });
  if (otherEnd > start || otherStart === start) return at;
  const swapped = line.slice(start, end) + line.slice(otherEnd, start) + line.slice(otherStart, otherEnd);
  return { line: line.slice(0, otherStart) + swapped + line.slice(end), cursor: end };
}

function changeWord(at: Line, change: (word: string) => string): Line {
  const end = wordEnd(at);
  return replace(at, at.cursor, end, change(at.line.slice(at.cursor, end)));
}

/** @returns the position before the previous character; surrogate pairs count as one */
function before({ line, cursor }: Line): number {
  const low = line.charCodeAt(cursor - 1);
  return Math.max(0, cursor - (low >= 0xdc00 && low <= 0xdfff ? 2 : 1));
}

function after({ line, cursor }: Line): number {
  return Math.min(line.length, cursor + ((line.codePointAt(cursor) ?? 0) > 0xffff ? 2 : 1));
}

function wordStart({ line, cursor }: Line): number {
  let index = cursor;
  while (index > 0 && !isWord(line[index - 1])) index--;
  while (index > 0 && isWord(line[index - 1])) index--;
  return index;
}

function wordEnd({ line, cursor }: Line): number {
  let index = cursor;
  while (index < line.length && !isWord(line[index])) index++;
  while (index < line.length && isWord(line[index])) index++;
  return index;
}

function spaceStart({ line, cursor }: Line): number {
  let index = cursor;
  while (index > 0 && /\s/.test(line[index - 1] ?? '')) index--;
  while (index > 0 && /\S/.test(line[index - 1] ?? '')) index--;
  return index;
}

function isWord(character: string | undefined): boolean {
  return character !== undefined && /[\p{L}\p{N}_]/u.test(character);
}
