/**
 * Evaluates arithmetic expressions of bash and ash with 64-bit integers. Expansions in them are done
 * beforehand.
 */
import { complete, descend, type Recursion } from '../../lib/engine/recursion.ts';

/** Has the shell's error message; the caller adds the context. */
export class ArithmeticError extends Error {}

/** Variables of the shell. An array element has the name `name[key]`. */
export interface Variables {
  get(name: string): string | undefined;
  set(name: string, value: string): void;
  /** Whether the variable is an associative array. */
  isNamed(name: string): boolean;
  readonly isBash: boolean;
}

interface Token {
  readonly kind: 'number' | 'name' | 'operator' | 'end' | 'invalid';
  readonly value: string;
  readonly at: number;
  /** The value of a valid number. */
  readonly number?: bigint | undefined;
}

const OPERATORS = /^(?:<<=|>>=|\*\*|\+\+|--|&&|\|\||<<|>>|[-+*/%&|^<>=!]=|[-+*/%&|^<>=!~?:,()])/;
/** Binary operators from lowest to highest precedence; all are left-associative. */
const LEVELS: readonly (readonly string[])[] = [
  ['|'], ['^'], ['&'], ['==', '!='], ['<', '<=', '>', '>='], ['<<', '>>'], ['+', '-'], ['*', '/', '%'],
]; // biome-ignore format: a table reads best as running text
const PRECEDENCE: ReadonlyMap<string, number> = new Map(
  LEVELS.flatMap((operators, level) => operators.map((operator) => [operator, level] as const)),
);
const ASSIGNMENTS: ReadonlySet<string> = new Set(
  ['=', '+=', '-=', '*=', '/=', '%=', '<<=', '>>=', '&=', '|=', '^='],
); // biome-ignore format: a list of names reads best as running text

const MAX_DEPTH = 50;
const tokenCache = new Map<string, readonly Token[]>();

function tokensOf(text: string, isBash: boolean): readonly Token[] {
  const name = (isBash ? 'b' : 'a') + text;
  let tokens = tokenCache.get(name);
  if (tokens === undefined) {
    tokens = scan(text, isBash);
    if (tokenCache.size > 2_000) tokenCache.clear();
    tokenCache.set(name, tokens);
  }
  return tokens;
}

function scan(text: string, isBash: boolean): Token[] {
  const tokens: Token[] = [];
  for (let at = 0; at < text.length; ) {
    const rest = text.slice(at);
    const blank = /^\s+/.exec(rest)?.[0].length ?? 0;
    if (blank > 0) {
      at += blank;
      continue;
    }
    const number = /^\d[\w#@]*/.exec(rest)?.[0];
    const word = /^[A-Za-z_]\w*/.exec(rest)?.[0];
    const operator = operatorAt(rest, tokens.at(-1));
    let value = number ?? word ?? operator;
    if (word !== undefined && isBash && rest[word.length] === '[') value = rest.slice(0, endOfKey(rest, word.length));
    if (value === undefined) {
      tokens.push({ kind: 'invalid', value: rest, at });
      break;
    }
    tokens.push({
      kind: number !== undefined ? 'number' : word !== undefined ? 'name' : 'operator',
      value,
      at,
      number: number === undefined ? undefined : numberOf(number),
    });
    at += value.length;
  }
  tokens.push({ kind: 'end', value: '', at: text.length });
  return tokens;
}

/** Reads `1 ++ 2` as 1 + (+2), because only variables can be incremented. */
function operatorAt(rest: string, before: Token | undefined): string | undefined {
  const operator = OPERATORS.exec(rest)?.[0];
  const isChange = operator === '++' || operator === '--';
  return isChange && before?.kind !== 'name' && !/^..\s*[A-Za-z_]/.test(rest) ? operator[0] : operator;
}

function endOfKey(text: string, from: number): number {
  let depth = 0;
  for (let at = from; at < text.length; at++) {
    if (text[at] === '\\') at++;
    else if (text[at] === "'") at = Math.max(at, text.indexOf("'", at + 1));
    else if (text[at] === '[') depth++;
    else if (text[at] === ']' && --depth === 0) return at + 1;
  }
  return text.length;
}

/** Parses `0x1f`, `017` or `2#101`. @returns undefined if it is not a number */
function numberOf(text: string): bigint | undefined {
  const based = /^([1-9]\d*)#([\w@]+)$/.exec(text);
  if (based === null) {
    if (/^0[xX][\da-fA-F]+$/.test(text) || /^(0|[1-9]\d*)$/.test(text)) return toInt64(BigInt(text));
    return /^0[0-7]+$/.test(text) ? toInt64(BigInt(`0o${text.slice(1)}`)) : undefined;
  }
  const base = Number(based[1]);
  if (base < 2 || base > 64) return undefined;
  const signs = '0123456789abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ@_';
  let value = 0n;
  for (const sign of base <= 36 ? based[2]!.toLowerCase() : based[2]!) {
    const digit = signs.indexOf(sign);
    if (digit >= base) return undefined;
    value = value * BigInt(base) + BigInt(digit);
  }
  return toInt64(value);
}

export function evaluateText(text: string, variables: Variables, depth = 0): bigint {
  if (/^\s*[-+]?(0|[1-9]\d{0,17})\s*$/.test(text)) return BigInt(text.trim().replace('+', ''));
  if (/^\s*$/.test(text)) return 0n;
  return new Evaluation(text, variables, depth).result();
}

/** A class, because generator functions that are created anew for each expression are very slow. */
class Evaluation {
  private readonly text: string;
  private readonly variables: Variables;
  private readonly depth: number;
  private readonly isBash: boolean;
  private readonly tokens: readonly Token[];
  private at = 0;
  /** True in an operand that `&&`, `||` or `?:` skips: it must not change variables. */
  private isPassed = false;

  constructor(text: string, variables: Variables, depth: number) {
    this.text = text;
    this.variables = variables;
    this.depth = depth;
    this.isBash = variables.isBash;
    this.tokens = tokensOf(text, this.isBash);
  }

  result(): bigint {
    const value = complete(this.sequence(), 'levels of nesting in arithmetic');
    const { kind, value: rest } = this.tokens[this.at]!;
    if (kind === 'invalid') this.wrong('syntax error: invalid arithmetic operator');
    if (rest === ':' && !this.isBash) throw new ArithmeticError('malformed ?: operator');
    if (kind !== 'end')
      this.wrong(ASSIGNMENTS.has(rest) ? 'attempted assignment to non-variable' : 'syntax error in expression');
    return value;
  }

  private isOperator(value: string): boolean {
    return this.tokens[this.at]!.kind === 'operator' && this.tokens[this.at]!.value === value;
  }

  private take(value: string): boolean {
    if (!this.isOperator(value)) return false;
    this.at++;
    return true;
  }

  private fail(ash: string, bash: string, from: number, to = this.text.length): never {
    if (!this.isBash) throw new ArithmeticError(ash);
    const seen = this.text.slice(0, to);
    throw new ArithmeticError(`${seen.trimStart()}: ${bash} (error token is "${seen.slice(from).trimStart()}")`);
  }

  private wrong(bash: string, token = this.tokens[this.at]!): never {
    return this.fail('arithmetic syntax error', bash, token.at);
  }

  /** bash's error message about a number contains the expression only up to that number. */
  private wrongNumber({ value, at: from }: Token): never {
    const base = Number(/^(\d+)#/.exec(value)?.[1] ?? 10);
    const reason = base < 2 || base > 64 ? 'invalid arithmetic base' : 'value too great for base';
    return this.fail('arithmetic syntax error', reason, from, from + value.length);
  }

  private *passing(isOff: boolean, read: Recursion<bigint>): Recursion<bigint> {
    const before = this.isPassed;
    this.isPassed ||= isOff;
    const value = yield* descend(read);
    this.isPassed = before;
    return value;
  }

  private keyed(name: string): string {
    const bracket = name.indexOf('[');
    if (bracket < 0 || this.variables.isNamed(name.slice(0, bracket)) || /[$"]/.test(name)) return name;
    return `${name.slice(0, bracket)}[${evaluateText(name.slice(bracket + 1, -1), this.variables, this.depth + 1)}]`;
  }

  private numberAt(name: string, token: Token): bigint {
    const value = this.isPassed ? '0' : (this.variables.get(name) ?? '');
    if (/^-?(?:0|[1-9]\d{0,17})$/.test(value)) return BigInt(value);
    if (this.depth > MAX_DEPTH) this.wrong('expression recursion level exceeded', token);
    return evaluateText(value, this.variables, this.depth + 1);
  }

  private assign(name: string, value: bigint): bigint {
    if (!this.isPassed) this.variables.set(name, String(value));
    return value;
  }

  private *sequence(): Recursion<bigint> {
    let value = yield* this.assignment();
    while (this.take(',')) value = yield* this.assignment();
    return value;
  }

  private *assignment(): Recursion<bigint> {
    const token = this.tokens[this.at]!;
    const next = this.tokens[this.at + 1];
    if (token.kind !== 'name' || next?.kind !== 'operator' || !ASSIGNMENTS.has(next.value)) return yield* this.choice();
    this.at += 2;
    const name = this.keyed(token.value);
    const from = this.at;
    const right = yield* descend(this.assignment());
    return this.assign(
      name,
      next.value === '=' ? right : this.apply(next.value.slice(0, -1), this.numberAt(name, token), right, from),
    );
  }

  private *choice(): Recursion<bigint> {
    const test = yield* this.either();
    if (!this.take('?')) return test;
    const operand = (read: Recursion<bigint>) => {
      if (this.isBash && (this.isOperator(':') || this.tokens[this.at]!.kind === 'end'))
        this.wrong('expression expected', this.tokens[this.at - 1]);
      return read;
    };
    const yes = yield* this.passing(test === 0n, operand(this.sequence()));
    if (!this.take(':'))
      this.fail('malformed ?: operator', "`:' expected for conditional expression", this.tokens[this.at - 1]!.at);
    const no = yield* this.passing(test !== 0n, operand(this.assignment()));
    return test === 0n ? no : yes;
  }

  private *either(): Recursion<bigint> {
    let left = yield* this.both();
    while (this.take('||')) {
      const right = yield* this.passing(left !== 0n, this.both());
      left = truth(left !== 0n || right !== 0n);
    }
    return left;
  }

  private *both(): Recursion<bigint> {
    let left = yield* this.level(0);
    while (this.take('&&')) {
      const right = yield* this.passing(left === 0n, this.level(0));
      left = truth(left !== 0n && right !== 0n);
    }
    return left;
  }

  /** Reads operators of this precedence and higher. */
  private *level(lowest: number): Recursion<bigint> {
    let left = yield* this.power();
    for (;;) {
      const operator = this.tokens[this.at]!.value;
      const own = PRECEDENCE.get(operator) ?? -1;
      if (own < lowest) return left;
      const from = ++this.at;
      left = this.apply(operator, left, yield* this.level(own + 1), from);
    }
  }

  private *power(): Recursion<bigint> {
    const left = yield* this.unary();
    if (!this.take('**')) return left;
    const from = this.at;
    return this.apply('**', left, yield* descend(this.power()), from);
  }

  private *unary(): Recursion<bigint> {
    if (this.tokens[this.at]!.kind !== 'operator') return yield* this.primary();
    const by = this.step();
    if (by !== 0n) {
      const token = this.tokens[this.at++]!;
      if (token.kind !== 'name') return this.wrong('syntax error: operand expected', token);
      const name = this.keyed(token.value);
      return this.assign(name, toInt64(this.numberAt(name, token) + by));
    }
    if (this.take('!')) return truth((yield* descend(this.unary())) === 0n);
    if (this.take('~')) return ~(yield* descend(this.unary()));
    if (this.take('-')) return toInt64(-(yield* descend(this.unary())));
    if (this.take('+')) return yield* descend(this.unary());
    return yield* this.primary();
  }

  private *primary(): Recursion<bigint> {
    const token = this.tokens[this.at]!;
    if (this.take('(')) {
      const value = yield* descend(this.sequence());
      if (!this.take(')')) this.wrong("missing `)'");
      return value;
    }
    if (token.kind === 'number') {
      this.at++;
      return token.number ?? this.wrongNumber(token);
    }
    if (token.kind !== 'name')
      return this.wrong(
        'syntax error: operand expected',
        token.kind === 'end' && this.at > 0 ? this.tokens[this.at - 1] : token,
      );
    this.at++;
    const name = this.keyed(token.value);
    const before = this.numberAt(name, token);
    const by = this.step();
    if (by !== 0n) this.assign(name, toInt64(before + by));
    return before;
  }

  /** Reads `++` or `--`. @returns what it adds, or 0 if there is none */
  private step(): bigint {
    return this.take('++') ? 1n : this.take('--') ? -1n : 0n;
  }

  private apply(operator: string, left: bigint, right: bigint, from: number): bigint {
    switch (operator) {
      case '+':
        return toInt64(left + right);
      case '-':
        return toInt64(left - right);
      case '*':
        return toInt64(left * right);
      case '/':
      case '%':
        if (right === 0n && this.isPassed) return 0n;
        if (right === 0n) this.fail('divide by zero', 'division by 0', this.tokens[from]!.at);
        return toInt64(operator === '/' ? left / right : left % right);
      case '**':
        if (right < 0n && !this.isPassed)
          this.fail('exponent less than 0', 'exponent less than 0', this.tokens[from]!.at + 1);
        return powerOf(left, right);
      case '<<':
        return toInt64(left << (right & 63n));
      case '>>':
        return left >> (right & 63n);
      case '&':
        return left & right;
      case '|':
        return left | right;
      case '^':
        return left ^ right;
      case '<':
        return truth(left < right);
      case '<=':
        return truth(left <= right);
      case '>':
        return truth(left > right);
      case '>=':
        return truth(left >= right);
      case '==':
        return truth(left === right);
      default:
        return truth(left !== right);
    }
  }
}

function powerOf(base: bigint, exponent: bigint): bigint {
  let result = 1n;
  let square = base;
  for (let left = exponent; left > 0n; left >>= 1n) {
    if ((left & 1n) === 1n) result = toInt64(result * square);
    square = toInt64(square * square);
  }
  return result;
}

function toInt64(value: bigint): bigint {
  return BigInt.asIntN(64, value);
}

function truth(isTrue: boolean): bigint {
  return isTrue ? 1n : 0n;
}
