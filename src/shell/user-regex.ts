/** Regular expressions typed for the shell and for grep, sed, awk, find, jq and the tools of a node. */

import { ExecutionLimitError, type RegexLike } from 'just-bash';
import { cached } from '../sim/api/regex/cached.ts';
import { withinPatternLimits } from '../sim/api/regex/limit.ts';
import { steadyRegex, validSteadyRegex } from '../sim/api/regex/steady-regex.ts';

type Replacement = string | ((match: string, ...rest: unknown[]) => string);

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

/** Expands classes such as `[:alpha:]`, and turns leading flags such as `(?i)` into JavaScript flags. @throws SyntaxError */
const compile = cached((pattern, flags) => {
  const [, inline = '', rest = ''] = /^(?:\(\?([ims]+)\))?(.*)$/s.exec(pattern) ?? [];
  const source = rest.replace(/\[:(\w+):\]/g, (whole, name: string) => CLASSES[name] ?? whole);
  const wanted = [...new Set(`${flags}${inline}`.replace(/[^dims]/g, ''))].join('');
  // The flag `u` matches whole code points, but rejects some loosely written patterns.
  return withinPatternLimits(() => validSteadyRegex(source, `gu${wanted}`) ?? steadyRegex(source, `g${wanted}`), stop);
});

/** The shell's commands take any other error for an invalid pattern, or for no match. */
function stop(message: string): never {
  throw new ExecutionLimitError(message, 'iterations');
}

/** Has the interface of just-bash's own class: unmatched groups are null, and replacements support `$1`, `${name}` and `\x`. */
class UserRegex implements RegexLike {
  readonly #regex: RegExp;
  readonly source: string;
  readonly flags: string;
  lastIndex = 0;

  constructor(pattern: string, flags: string) {
    this.source = pattern;
    this.flags = flags;
    this.#regex = compile(pattern, flags);
  }

  get global(): boolean {
    return this.flags.includes('g');
  }

  get ignoreCase(): boolean {
    return this.flags.includes('i');
  }

  get multiline(): boolean {
    return this.flags.includes('m');
  }

  get native(): RegExp {
    return this.#regex;
  }

  test(text: string): boolean {
    return this.search(text) >= 0;
  }

  search(text: string): number {
    return this.#find(text, 0)?.index ?? -1;
  }

  exec(text: string): RegExpExecArray | null {
    const found = this.#find(text, this.global ? this.lastIndex : 0);
    if (this.global) this.lastIndex = found === null ? 0 : this.#after(found);
    return found === null ? null : withNulls(found);
  }

  match(text: string): RegExpMatchArray | null {
    this.lastIndex = 0;
    if (!this.global) return this.exec(text);
    const [first, ...others] = Array.from(this.matchAll(text), ([match]) => match);
    return first === undefined ? null : [first, ...others];
  }

  *matchAll(text: string): Generator<RegExpExecArray> {
    for (let found = this.#find(text, 0); found !== null; found = this.#find(text, this.#after(found)))
      yield withNulls(found);
  }

  #find(text: string, from: number): RegExpExecArray | null {
    this.#regex.lastIndex = from;
    return withinPatternLimits(() => this.#regex.exec(text), stop);
  }

  /** Where the search for the next match starts: an empty match skips one character. */
  #after({ 0: match, index, input }: RegExpExecArray): number {
    return index + (match.length || (this.#regex.unicode && (input.codePointAt(index) ?? 0) > 0xffff ? 2 : 1));
  }

  replace(text: string, replacement: Replacement): string {
    let out = '';
    let at = 0;
    for (const found of this.matchAll(text)) {
      out += text.slice(at, found.index);
      const [match, ...groups] = found;
      out +=
        typeof replacement === 'string'
          ? expanded(replacement, found)
          : replacement(match, ...groups, found.index, text, ...(found.groups === undefined ? [] : [found.groups]));
      at = found.index + match.length;
      if (!this.global) break;
    }
    return out + text.slice(at);
  }

  split(text: string, limit = -1): string[] {
    const most = limit < 0 ? Number.POSITIVE_INFINITY : limit;
    const pieces: string[] = [];
    let at = 0;
    for (const { 0: match, index } of this.matchAll(text)) {
      if (pieces.length >= most) break;
      pieces.push(text.slice(at, index));
      at = index + match.length;
    }
    if (pieces.length < most) pieces.push(text.slice(at));
    return pieces;
  }
}

function withNulls(found: RegExpExecArray): RegExpExecArray {
  for (let i = 1; i < found.length; i++) found[i] ??= null as unknown as string;
  return found;
}

function expanded(replacement: string, found: RegExpExecArray): string {
  return replacement.replace(/\\(.)|\$\{([^}]*)\}|\$(\d+)/gs, (all, escaped?: string, name?: string, digits = '') => {
    if (escaped !== undefined) return escaped;
    if (name !== undefined)
      return found.groups !== undefined && name in found.groups ? (found.groups[name] ?? '') : all;
    let length = digits.length;
    while (length > 1 && Number(digits.slice(0, length)) >= found.length) length--;
    const group = Number(digits.slice(0, length));
    return (group < found.length ? (found[group] ?? '') : '') + digits.slice(length);
  });
}

/** @throws SyntaxError */
export function createUserRegex(pattern: string, flags = ''): UserRegex {
  return new UserRegex(pattern, flags);
}

/** @returns undefined if the pattern is invalid */
export function validUserRegex(pattern: string, flags = ''): RegexLike | undefined {
  try {
    return createUserRegex(pattern, flags);
  } catch (error) {
    if (error instanceof SyntaxError) return undefined;
    throw error;
  }
}
