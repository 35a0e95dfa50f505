/**
 * Shell patterns: `*`, `?`, `[a-z]`. A backslash escapes the next character.
 * Flags: `x` accepts bash's groups, such as `@(a|b)` and `!(a)`; `i` ignores case.
 */
import { cached } from '../../api/regex/cached.ts';
import { Scan, START } from './pattern-scan.ts';
import { piecesOf } from './pattern-syntax.ts';
import type { Task } from './task.ts';

export const parsedPattern = cached(piecesOf);

export function matches(text: string, pattern: string, flags = ''): boolean {
  const scan = scanOf(text, pattern, flags);
  return scan.last(scan.ends(parsedPattern(pattern, flags), START)) === text.length;
}

export function scanOf(text: string, pattern: string, flags: string, isBackward = false): Scan {
  // U+0130 is the only character whose lower case is longer, which would shift positions.
  return new Scan(flags.includes('i') ? text.replaceAll('\u0130', 'i').toLowerCase() : text, pattern, isBackward);
}

/** The flags that `shopt` has set. @param caseOption  the option that ignores case in this place */
export function patternFlags({ shopt }: Task, caseOption?: 'nocasematch' | 'nocaseglob'): string {
  return `${shopt.has('extglob') ? 'x' : ''}${caseOption !== undefined && shopt.has(caseOption) ? 'i' : ''}`;
}

/** Escapes the special characters of a pattern. */
export function literalPattern(text: string): string {
  return text.replace(/[\\*?[\]()|!^@+-]/g, '\\$&');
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
