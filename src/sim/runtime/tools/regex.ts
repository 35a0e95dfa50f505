/** Translates POSIX regular expressions, basic and extended, to those of JavaScript. */
import { PatternLimitError } from '../../api/regex/limit.ts';
import { steadyRegex, validSteadyRegex } from '../../api/regex/steady-regex.ts';
import { setSource } from '../shell/pattern.ts';
import { ShellError } from '../shell/task.ts';

const known = new Map<string, RegExp>();

/** @throws ShellError if the expression is invalid */
export function regexOf(pattern: string, isExtended: boolean, flags = ''): RegExp {
  const key = `${isExtended ? 'E' : 'B'}${flags}/${pattern}`;
  let regex = known.get(key);
  if (regex === undefined) {
    try {
      regex = steadyRegex(regexSource(pattern, isExtended), `s${flags}`);
    } catch (error) {
      if (error instanceof PatternLimitError) throw error;
      throw new ShellError(`bad regex '${pattern}': ${problemOf(pattern, isExtended)}`);
    }
    if (known.size > 1_000) known.clear();
    known.set(key, regex);
  }
  regex.lastIndex = 0;
  return regex;
}

/** Error message as the C library words it. */
function problemOf(pattern: string, isExtended: boolean): string {
  const count = (sign: string) => pattern.split(isExtended ? sign : `\\${sign}`).length;
  if (count('(') !== count(')')) return count('(') > count(')') ? 'Unmatched ( or \\(' : 'Unmatched ) or \\)';
  return /^[*+?]|[(|][*+?]/.test(pattern) ? 'Invalid preceding regular expression' : 'Invalid regular expression';
}

export function regexSource(pattern: string, isExtended: boolean): string {
  let source = '';
  for (let at = 0; at < pattern.length; at++) {
    const char = pattern[at]!;
    if (char === '[') {
      const end = endOfSet(pattern, at);
      if (end < 0) throw new ShellError(`bad regex '${pattern}': Invalid regular expression`);
      source += setSource(pattern.slice(at + 1, end).replaceAll('\\', '\\\\')).replace(
        /\\u\{([0-9a-f]+)\}/g,
        (_all, code: string) => `\\u${code.padStart(4, '0')}`,
      );
      at = end;
    } else if (char === '\\') {
      const next = pattern[++at];
      if (next === undefined) source += '\\\\';
      else if (!isExtended && '(){}|+?'.includes(next)) source += next;
      else if (next === '<') source += '\\b(?=\\w)';
      else if (next === '>') source += '\\b(?<=\\w)';
      else if (next === '`') source += '^';
      else if (next === "'") source += '$';
      else source += /[\w]/.test(next) ? (/[1-9bBwWsSntrfv]/.test(next) ? `\\${next}` : next) : `\\${next}`;
    } else if (!isExtended && '(){}|+?'.includes(char)) source += `\\${char}`;
    else if (!isExtended && char === '*' && (source === '' || /(^|[^\\])(\(|\||^\^)$/.test(source))) source += '\\*';
    else if (!isExtended && char === '^' && !(source === '' || /[(|]$/.test(source))) source += '\\^';
    else if (!isExtended && char === '$' && !(at === pattern.length - 1 || /^\\[)|]/.test(pattern.slice(at + 1))))
      source += '\\$';
    else if (isExtended && char === '{' && !/^\{\d*,?\d*\}/.test(pattern.slice(at))) source += '\\{';
    else if (char === '}' && isExtended && !steadyRegex(/\{\d*,?\d*$/).test(source)) source += '\\}';
    else if (char === '/') source += '\\/';
    else source += char;
  }
  return source;
}

function endOfSet(pattern: string, from: number): number {
  let at = from + 1;
  if (pattern[at] === '^') at++;
  if (pattern[at] === ']') at++;
  for (; at < pattern.length; at++) {
    if (pattern[at] === ']') return at;
    if (pattern.startsWith('[:', at)) at = Math.max(at, pattern.indexOf(':]', at) + 1);
  }
  return -1;
}

const CLASSES: Readonly<Record<string, string>> = {
  alnum: 'A-Za-z0-9', alpha: 'A-Za-z', blank: ' \\t', cntrl: '\\x00-\\x1f\\x7f', digit: '0-9', graph: '!-~', lower: 'a-z', print: ' -~',
  punct: '!-\\/:-@\\[-`{-~', space: '\\s', upper: 'A-Z', word: '\\w', xdigit: '0-9A-Fa-f',
}; // biome-ignore format: a table reads best as running text

/** Quoted text, an escape, a set in brackets, the start of a group, or one character. */
const PERL_PIECE =
  /\\Q.*?(?:\\E|$)|\\x\{\w+\}|\\.|\[\^?\]?(?:\[:\w+:\]|\\.|[^\]\\])*\]|\((?:\?(?:P?<\w+>|>)?)?|[*+?]\+|./gs;
const PERL_WORDS: ReadonlyMap<string, string> = new Map([
  ['\\A', '(?<![^])'], ['\\z', '(?![^])'], ['\\Z', '(?=\\n?(?![^]))'], ['$', '(?=\\n?$)'], ['\\h', '[ \\t]'], ['\\R', '(?:\\r\\n|[\\n\\r])'], ['\\e', '\\x1b'],
  ['\\N', '[^\\n]'], ['(?>', '(?:'], ['*+', '*'], ['++', '+'], ['?+', '?'],
]); // biome-ignore format: a table reads best as running text

interface PerlRegex {
  readonly regex: RegExp;
  /** The name of each group. */
  readonly names: readonly (string | null)[];
}

/**
 * A pattern of PCRE or Oniguruma. Atomic groups and possessive repetitions count as plain ones.
 * @param flags  JavaScript's, and `x` to ignore spaces and comments
 * @returns undefined if it is invalid
 */
export function perlRegex(pattern: string, flags: string): PerlRegex | undefined {
  const [, inline = '', rest = ''] = /^(?:\(\?([imsx]+)\))?(.*)$/s.exec(pattern) ?? [];
  const wanted = new Set(flags + inline);
  const isSpaced = wanted.delete('x');
  const names: (string | null)[] = [];
  let isComment = false;
  const source = rest.replace(steadyRegex(PERL_PIECE), (piece) => {
    if (isSpaced && (isComment || /^[\s#]/.test(piece))) {
      isComment = piece === '#' || (isComment && piece !== '\n');
      return '';
    }
    const group = /^\((?:\?P?<(\w+)>)?$/.exec(piece);
    if (group !== null) names.push(group[1] ?? null);
    return PERL_WORDS.get(piece) ?? perlPiece(piece);
  });
  const letters = [...wanted].join('');
  // The flag `u` matches whole code points, but rejects some loosely written patterns.
  const regex = validSteadyRegex(source, `u${letters}`) ?? validSteadyRegex(source, letters);
  return regex && { regex, names };
}

function perlPiece(piece: string): string {
  if (piece.startsWith('\\Q')) return piece.replace(/^\\Q|\\E$/g, '').replace(/[\\^$.*+?()[\]{}|]/g, '\\$&');
  if (piece.startsWith('\\x{')) return piece.replace('x', 'u');
  if (piece.startsWith('(?P')) return piece.replace('P', '');
  if (!piece.startsWith('[')) return piece;
  return piece.replace(/\[:(\w+):\]/g, (all, name: string) => CLASSES[name] ?? all).replace(/^(\[\^?)\]/, '$1\\]');
}
