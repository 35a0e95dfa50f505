/** Shell patterns: `*`, `?`, `[a-z]`. A backslash escapes the next character. */
import { steadyRegex } from '../../api/regex/steady-regex.ts';

const MOST_KEPT = 1_000;
const known = new Map<string, RegExp>();

/** @param isExtended  accept bash's extended patterns too, such as `@(a|b)` and `!(a)` */
export function patternRegex(pattern: string, isExtended = false): RegExp {
  const name = isExtended ? `(${pattern}` : ` ${pattern}`;
  let regex = known.get(name);
  if (regex === undefined) {
    regex = steadyRegex(`^(?:${sourceOf(pattern, isExtended)})$`, 'su');
    if (known.size >= MOST_KEPT) known.clear();
    known.set(name, regex);
  }
  return regex;
}

export function matches(text: string, pattern: string, isExtended = false): boolean {
  return patternRegex(pattern, isExtended).test(text);
}

/** Escapes the special characters of a pattern. */
export function literalPattern(text: string): string {
  return text.replace(/[\\*?[\]()|]/g, '\\$&');
}

/** Translates a shell pattern to the source of a regular expression. */
export function sourceOf(pattern: string, isExtended = false): string {
  let source = '';
  for (let i = 0; i < pattern.length; i++) {
    const char = pattern[i]!;
    const end = isExtended && pattern[i + 1] === '(' && '@!+*?'.includes(char) ? endOfGroup(pattern, i + 1) : -1;
    if (end > 0) {
      const choices = choicesOf(pattern.slice(i + 2, end)).map((choice) => sourceOf(choice, true));
      const group = `(?:${choices.join('|')})`;
      const rest = char === '!' ? sourceOf(pattern.slice(end + 1), true) : '';
      if (char === '!') return `${source}(?!${group}${rest}$).*${rest}`;
      source += `${group}${char === '@' ? '' : char}`;
      i = end;
    } else if (char === '*') source += '.*';
    else if (char === '?') source += '.';
    else if (char === '\\' && i + 1 < pattern.length) source += escaped(pattern[++i]!);
    else if (char === '[') {
      const end = endOfSet(pattern, i);
      if (end < 0) source += '\\[';
      else {
        source += setSource(pattern.slice(i + 1, end));
        i = end;
      }
    } else source += escaped(char);
  }
  return source;
}

function endOfGroup(pattern: string, from: number): number {
  let depth = 0;
  for (let at = from; at < pattern.length; at++) {
    if (pattern[at] === '\\') at++;
    else if (pattern[at] === '(') depth++;
    else if (pattern[at] === ')' && --depth === 0) return at;
  }
  return -1;
}

function choicesOf(inside: string): string[] {
  const choices = [''];
  let depth = 0;
  for (let at = 0; at < inside.length; at++) {
    const char = inside[at]!;
    if (char === '(') depth++;
    if (char === ')') depth--;
    if (char === '|' && depth === 0) choices.push('');
    else choices[choices.length - 1] += char === '\\' ? char + (inside[++at] ?? '') : char;
  }
  return choices;
}

function escaped(char: string): string {
  return /[\\^$.*+?()[\]{}|/-]/.test(char) ? (char === '-' ? '\\x2d' : `\\${char}`) : char;
}

function endOfSet(pattern: string, from: number): number {
  let at = from + 1;
  if (pattern[at] === '!' || pattern[at] === '^') at++;
  if (pattern[at] === ']') at++;
  for (; at < pattern.length; at++) {
    if (pattern[at] === ']') return at;
    if (pattern[at] === '\\') at++;
    else if (pattern.startsWith('[:', at)) at = Math.max(at, pattern.indexOf(':]', at) + 1);
  }
  return -1;
}

export const CLASSES: Readonly<Record<string, string>> = {
  alpha: 'A-Za-z',
  digit: '0-9',
  alnum: 'A-Za-z0-9',
  upper: 'A-Z',
  lower: 'a-z',
  space: '\\s',
  blank: ' \\t',
  punct: '!-\\/:-@\\[-`{-~',
  xdigit: '0-9A-Fa-f',
  cntrl: '\\x00-\\x1f\\x7f',
  print: ' -~',
  graph: '!-~',
};

/** Translates the inside of a bracket expression to a set of a regular expression. */
export function setSource(inside: string): string {
  const isNot = inside.startsWith('!') || inside.startsWith('^');
  const body = (isNot ? inside.slice(1) : inside)
    .replace(/\\(.)/gs, (_all, char: string) => `\u0001${char.codePointAt(0)!.toString(16)}\u0002`)
    .replace(/\[:([a-z]+):\]/g, (all, name: string) => (CLASSES[name] === undefined ? all : `\u0003${name}\u0004`))
    .replace(/[\\[\]^]/g, '\\$&')
    .replace(/[&|~(){}./]/g, (char) => `\\x${char.charCodeAt(0).toString(16)}`)
    .replace(/^-|-$/g, '\\-')
    .replace(/\u0003([a-z]+)\u0004/g, (_all, name: string) => CLASSES[name]!)
    .replace(/\u0001([0-9a-f]+)\u0002/g, (_all, code: string) => `\\u{${code}}`);
  return `[${isNot ? '^' : ''}${body}]`;
}
