/** Converts regular expressions of Go and GNU tools to JavaScript. */
import { withoutInlineFlags } from './inline-flags.ts';

const CLASSES: Readonly<Record<string, string>> = {
  alnum: 'A-Za-z0-9',
  alpha: 'A-Za-z',
  blank: ' \\t',
  cntrl: '\\x00-\\x1F\\x7F',
  digit: '0-9',
  graph: '!-~',
  lower: 'a-z',
  print: ' -~',
  punct: '!-\\/:-@\\[-`{-~',
  space: '\\s',
  upper: 'A-Z',
  word: '\\w',
  xdigit: '0-9A-Fa-f',
};

/** An escaped character, a character class with its closing bracket if it has one, or any other character. */
const TOKEN = /\\.|\[(?:\\.|[^\]])*(\]?)|./gs;

/** Expands classes such as `[:alpha:]`, and turns leading flags such as `(?i)` into JavaScript flags. */
export function withoutClasses(pattern: string): { readonly source: string; readonly flags: string } {
  const [, flags = '', rest = ''] = /^(?:\(\?([ims]+)\))?(.*)$/s.exec(pattern) ?? [];
  return { source: rest.replace(/\[:(\w+):\]/g, (whole, name: string) => CLASSES[name] ?? whole), flags };
}

/** @throws Error with Go's message */
export function goPattern(pattern: string, flags = ''): RegExp {
  const { source, flags: own } = withoutClasses(pattern);
  try {
    const ours = withoutInlineFlags(source).replaceAll('(?P<', '(?<').replaceAll('\\A', '^').replaceAll('\\z', '$');
    return new RegExp(ours, `${flags}${own}`);
  } catch {
    throw new Error(`error parsing regexp: ${problemIn(source)}: \`${pattern}\``);
  }
}

/** Go's message for an invalid pattern. JavaScript's own message is of no help, because each browser has another one. */
function problemIn(pattern: string): string {
  let depth = 0;
  let before = '|';
  for (const [token, closing] of pattern.matchAll(TOKEN)) {
    if (closing === '') return 'missing closing ]';
    if (token === '(') depth++;
    if (token === ')' && --depth < 0) return 'unexpected )';
    if ('*+?'.includes(token) && '|('.includes(before) && `${before}${token}` !== '(?')
      return 'missing argument to repetition operator';
    if ('*+'.includes(token) && '*+?'.includes(before)) return 'invalid nested repetition operator';
    before = token;
  }
  return depth > 0 ? 'missing closing )' : 'invalid or unsupported Perl syntax';
}
