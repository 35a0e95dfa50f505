/** Splits a line into simple commands, without expanding anything. */

export interface SimpleCommand {
  /** As typed, with their quotes, and without `sudo`, `watch` or redirections. */
  readonly words: readonly string[];
  /** What stands before and after the words in the line. */
  readonly before: string;
  readonly after: string;
}

const tokens = /\d?[<>]+&? *[^\s|;&]*|[|;&\n]+|(?:\\.|'[^']*'|"[^"]*"|\$\([^)]*\)|[^\s|;&<>])+/g;

export function commandsOf(line: string): SimpleCommand[] {
  const groups: RegExpExecArray[][] = [[]];
  for (const token of line.matchAll(tokens)) {
    const group = groups.at(-1) ?? [];
    const isPrefix = group.length === 0 && /^(sudo|watch|do|then)$/.test(token[0]);
    if (/^[|;&\n]/.test(token[0])) groups.push([]);
    else if (!isPrefix && !/^\d?[<>]/.test(token[0])) group.push(token);
  }
  return groups.flatMap((group) => {
    const [first, last] = [group[0], group.at(-1)];
    if (!first || !last) return [];
    const words = group.map(([word]) => word);
    return { words, before: line.slice(0, first.index), after: line.slice(last.index + last[0].length) };
  });
}

export function unquoted(word: string): string {
  return word.replace(/['"]/g, '');
}

/** Whether the shell replaces the word, so that its value is unknown. */
export function isComputed(word: string): boolean {
  return /[$`*{]/.test(word);
}
