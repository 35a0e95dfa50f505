/** Translates POSIX regular expressions, basic and extended, to those of JavaScript. */
import { PatternLimitError } from '../../api/regex/limit.ts';
import { steadyRegex } from '../../api/regex/steady-regex.ts';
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
