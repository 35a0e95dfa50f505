/** What text from a web page or a chat brings into YAML. Parsers report it in other words, and often at a later line. */

export interface PasteMistake {
  /** From 1. */
  readonly line: number;
  readonly kind: (typeof MISTAKES)[number][1];
  readonly problem: string;
}

const MISTAKES = [
  [/^```/, 'fence', 'a code fence of Markdown; remove it'],
  [/^ *\u00a0|[:-]\u00a0/, 'noBreakSpace', 'a no-break space (U+00A0); type an ordinary one'],
  [/^ *(?:- *)?\t[ \t]*[^\s#]/, 'tab', 'a tab in the indentation; use spaces'],
] as const;

/** The start of a block scalar, whose lines may contain anything. */
const BLOCK_SCALAR = /(?:^|[:-] )[|>][-+\d]{0,2} *$/;

/** The likely cause of a syntax error. @param lastLine  where the parser stopped */
export function pasteMistakeIn(text: string, lastLine?: number): PasteMistake | undefined {
  let blockIndent = Number.POSITIVE_INFINITY;
  for (const [index, line] of text.split('\n', lastLine).entries()) {
    const indent = line.search(/[^ ]/);
    if (indent < 0 || indent > blockIndent) continue;
    const [, kind, problem] = MISTAKES.find(([pattern]) => pattern.test(line)) ?? [];
    if (kind && problem) return { line: index + 1, kind, problem };
    blockIndent = BLOCK_SCALAR.test(line) ? indent : Number.POSITIVE_INFINITY;
  }
  return undefined;
}
