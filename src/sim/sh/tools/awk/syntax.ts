/** The syntax tree of awk programs, the signatures of the built-in functions, and errors. */

export type Target =
  | { readonly kind: 'name'; readonly name: string }
  | { readonly kind: 'field'; readonly of: Expression }
  | { readonly kind: 'item'; readonly name: string; readonly keys: readonly Expression[] };

export type Expression =
  | Target
  | { readonly kind: 'number'; readonly value: number }
  | { readonly kind: 'text'; readonly value: string }
  | { readonly kind: 'regex'; readonly value: string }
  | { readonly kind: 'assign'; readonly operator: string; readonly to: Target; readonly value: Expression }
  | { readonly kind: 'step'; readonly by: 1 | -1; readonly isFirst: boolean; readonly to: Target }
  | { readonly kind: 'choice'; readonly test: Expression; readonly yes: Expression; readonly no: Expression }
  | { readonly kind: 'binary'; readonly operator: string; readonly left: Expression; readonly right: Expression }
  | { readonly kind: 'unary'; readonly operator: string; readonly of: Expression }
  | { readonly kind: 'group'; readonly of: Expression }
  | { readonly kind: 'in'; readonly keys: readonly Expression[]; readonly name: string }
  | { readonly kind: 'call'; readonly name: string; readonly args: readonly Expression[] }
  | {
      readonly kind: 'getline';
      readonly to: Target | undefined;
      readonly file?: Expression;
      readonly command?: Expression;
    };

export type Statement =
  | { readonly kind: 'expression'; readonly of: Expression }
  | {
      readonly kind: 'print';
      readonly isFormatted: boolean;
      readonly args: readonly Expression[];
      readonly how: '' | '>' | '>>' | '|';
      readonly to: Expression | undefined;
    }
  | { readonly kind: 'block'; readonly body: readonly Statement[]; readonly lines?: readonly number[] }
  | { readonly kind: 'if'; readonly test: Expression; readonly yes: Statement; readonly no: Statement | undefined }
  | {
      readonly kind: 'while';
      readonly test: Expression;
      readonly body: Statement;
      readonly isDo: boolean;
      readonly step?: Statement | undefined;
    }
  | { readonly kind: 'each'; readonly name: string; readonly array: string; readonly body: Statement }
  | { readonly kind: 'delete'; readonly name: string; readonly keys: readonly Expression[] | undefined }
  | {
      readonly kind: 'leave';
      readonly how: 'next' | 'nextfile' | 'exit' | 'return' | 'break' | 'continue';
      readonly value: Expression | undefined;
    };

export interface Rule {
  readonly line: number;
  readonly when: 'BEGIN' | 'END' | 'record';
  readonly from: Expression | undefined;
  readonly to: Expression | undefined;
  readonly body: Statement | undefined;
}

export interface AwkFunction {
  readonly params: readonly string[];
  /** Parameters that are used as arrays. */
  readonly arrays: readonly string[];
  readonly body: Statement;
}

export interface AwkProgram {
  readonly rules: readonly Rule[];
  readonly functions: Readonly<Record<string, AwkFunction>>;
}

/**
 * One letter for each argument: `v` for a value, `r` for a pattern, `a` for an array, and `e` for an array or a value.
 * Those after `?` are optional, and `*` allows any number of further values.
 */
const SIGNATURES: Readonly<Record<string, string>> = {
  length: '?e', substr: 'vv?v', index: 'vv', split: 'va?r', sub: 'rv?v', gsub: 'rv?v', gensub: 'rvv?v', match: 'vr?a', sprintf: 'v*', tolower: 'v',
  toupper: 'v', int: 'v', sqrt: 'v', exp: 'v', log: 'v', sin: 'v', cos: 'v', atan2: 'vv', and: 'vv*', or: 'vv*', xor: 'vv*', lshift: 'vv', rshift: 'vv',
  compl: 'v', rand: '', srand: '?v', systime: '', mktime: 'v?v', strftime: '?vvv', fflush: '?v', system: 'v', close: 'v?v',
}; // biome-ignore format: a table reads best as running text
const GNU_SIGNATURES: Readonly<Record<string, string>> = {
  ...SIGNATURES, asort: 'a?av', asorti: 'a?av', isarray: 'e', patsplit: 'va?r', strtonum: 'v', typeof: 'e',
}; // biome-ignore format: a table reads best as running text

export function signatureOf(name: string, isGnu: boolean): string | undefined {
  const table = isGnu ? GNU_SIGNATURES : SIGNATURES;
  return Object.hasOwn(table, name) ? table[name] : undefined;
}

export function isTarget(value: Expression): value is Target {
  return value.kind === 'name' || value.kind === 'field' || value.kind === 'item';
}

/** The message is gawk's. */
export class AwkError {
  readonly message: string;
  readonly inBusybox: string;
  readonly line: number | undefined;
  readonly column: number | undefined;
  /** @param inBusybox  messages with a capital letter are about the program, and name its line */
  constructor(message: string, inBusybox: string, line?: number, column?: number) {
    this.message = message;
    this.inBusybox = /^[A-Z']/.test(inBusybox) ? `cmd. line:${line ?? 1}: ${inBusybox}` : inBusybox;
    this.line = line;
    this.column = column;
  }
}

export const NESTING = 'levels of nesting in awk';

/** A statement with all statements and expressions in it. */
export function nodesIn(root: Statement): (Statement | Expression)[] {
  const nodes: (Statement | Expression)[] = [root];
  for (const node of nodes)
    for (const part of Object.values(node).flat()) if (typeof part === 'object') nodes.push(part);
  return nodes;
}
