/** Reads the Markdown of a lesson, with a limit on its nesting: the parser and every renderer call themselves once per level. */
import { Lexer, type Token } from 'marked';

export const MAX_NESTING = 50;

class TooDeep extends Error {}

/** Text that is nested too deeply becomes one block of code. */
export function blockTokensOf(markdown: string): Token[] {
  return lex((lexer) => lexer.lex(markdown)) ?? [{ type: 'code', raw: markdown, text: markdown }];
}

/** For one line, such as a title. */
export function inlineTokensOf(markdown: string): Token[] {
  return lex((lexer) => lexer.inlineTokens(markdown)) ?? [{ type: 'text', raw: markdown, text: markdown }];
}

/** @returns the line at which the nesting becomes too deep, from 1; undefined if it never does */
export function tooDeepLine(markdown: string): number | undefined {
  const lines = markdown.split('\n');
  const isTooDeep = (count: number) => lex((lexer) => lexer.lex(lines.slice(0, count).join('\n'))) === undefined;
  if (!isTooDeep(lines.length)) return undefined;
  let [good, bad] = [0, lines.length];
  while (bad - good > 1) {
    const middle = Math.floor((good + bad) / 2);
    if (isTooDeep(middle)) bad = middle;
    else good = middle;
  }
  return bad;
}

function lex(read: (lexer: Lexer) => Token[]): Token[] | undefined {
  const lexer = new Lexer();
  let depth = 0;
  const limited =
    <Arguments extends unknown[], Result>(step: (...given: Arguments) => Result) =>
    (...given: Arguments) => {
      if (++depth > MAX_NESTING) throw new TooDeep();
      const result = step.apply(lexer, given);
      depth--;
      return result;
    };
  Object.assign(lexer, { blockTokens: limited(lexer.blockTokens), inlineTokens: limited(lexer.inlineTokens) });
  try {
    return read(lexer);
  } catch (error) {
    if (error instanceof TooDeep) return undefined;
    throw error;
  }
}
