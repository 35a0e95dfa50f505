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
  const { isBash } = variables;
  const tokens = tokensOf(text, isBash);
  let at = 0;
  /** True in an operand that `&&`, `||` or `?:` skips: it must not change variables. */
  let isPassed = false;

  const isOperator = (value: string) => tokens[at]!.kind === 'operator' && tokens[at]!.value === value;
  const take = (value: string) => {
    if (!isOperator(value)) return false;
    at++;
    return true;
  };
  const fail = (ash: string, bash: string, from: number, to = text.length): never => {
    if (!isBash) throw new ArithmeticError(ash);
    const seen = text.slice(0, to);
    throw new ArithmeticError(`${seen.trimStart()}: ${bash} (error token is "${seen.slice(from).trimStart()}")`);
  };
  const wrong = (bash: string, token = tokens[at]!) => fail('arithmetic syntax error', bash, token.at);
  /** bash's error message about a number contains the expression only up to that number. */
  const wrongNumber = ({ value, at: from }: Token): never => {
    const base = Number(/^(\d+)#/.exec(value)?.[1] ?? 10);
    const reason = base < 2 || base > 64 ? 'invalid arithmetic base' : 'value too great for base';
    return fail('arithmetic syntax error', reason, from, from + value.length);
  };
  function* passing(isOff: boolean, read: Recursion<bigint>): Recursion<bigint> {
    const before = isPassed;
    isPassed ||= isOff;
    const value = yield* descend(read);
    isPassed = before;
    return value;
  }

  const keyed = (name: string): string => {
    const bracket = name.indexOf('[');
    if (bracket < 0 || variables.isNamed(name.slice(0, bracket)) || /[$"]/.test(name)) return name;
    return `${name.slice(0, bracket)}[${evaluateText(name.slice(bracket + 1, -1), variables, depth + 1)}]`;
  };
  const numberAt = (name: string, token: Token): bigint => {
    const value = isPassed ? '0' : (variables.get(name) ?? '');
    if (/^-?(?:0|[1-9]\d{0,17})$/.test(value)) return BigInt(value);
    if (depth > MAX_DEPTH) wrong('expression recursion level exceeded', token);
    return evaluateText(value, variables, depth + 1);
  };
  const assign = (name: string, value: bigint): bigint => {
    if (!isPassed) variables.set(name, String(value));
    return value;
  };

  function* sequence(): Recursion<bigint> {
    let value = yield* assignment();
    while (take(',')) value = yield* assignment();
    return value;
  }

  function* assignment(): Recursion<bigint> {
    const token = tokens[at]!;
    const next = tokens[at + 1];
    if (token.kind !== 'name' || next?.kind !== 'operator' || !ASSIGNMENTS.has(next.value)) return yield* choice();
    at += 2;
    const name = keyed(token.value);
    const from = at;
    const right = yield* descend(assignment());
    return assign(
      name,
      next.value === '=' ? right : apply(next.value.slice(0, -1), numberAt(name, token), right, from),
    );
  }

  function* choice(): Recursion<bigint> {
    const test = yield* either();
    if (!take('?')) return test;
    const operand = (read: Recursion<bigint>) => {
      if (isBash && (isOperator(':') || tokens[at]!.kind === 'end')) wrong('expression expected', tokens[at - 1]);
      return read;
    };
    const yes = yield* passing(test === 0n, operand(sequence()));
    if (!take(':')) fail('malformed ?: operator', "`:' expected for conditional expression", tokens[at - 1]!.at);
    const no = yield* passing(test !== 0n, operand(assignment()));
    return test === 0n ? no : yes;
  }

  function* either(): Recursion<bigint> {
    let left = yield* both();
    while (take('||')) {
      const right = yield* passing(left !== 0n, both());
      left = truth(left !== 0n || right !== 0n);
    }
    return left;
  }

  function* both(): Recursion<bigint> {
    let left = yield* level(0);
    while (take('&&')) {
      const right = yield* passing(left === 0n, level(0));
      left = truth(left !== 0n && right !== 0n);
    }
    return left;
  }

  /** Reads operators of this precedence and higher. */
  function* level(lowest: number): Recursion<bigint> {
    let left = yield* power();
    for (;;) {
      const operator = tokens[at]!.value;
      const own = PRECEDENCE.get(operator) ?? -1;
      if (own < lowest) return left;
      const from = ++at;
      left = apply(operator, left, yield* level(own + 1), from);
    }
  }

  function* power(): Recursion<bigint> {
    const left = yield* unary();
    if (!take('**')) return left;
    const from = at;
    return apply('**', left, yield* descend(power()), from);
  }

  function* unary(): Recursion<bigint> {
    if (tokens[at]!.kind !== 'operator') return yield* primary();
    const by = step();
    if (by !== 0n) {
      const token = tokens[at++]!;
      if (token.kind !== 'name') return wrong('syntax error: operand expected', token);
      const name = keyed(token.value);
      return assign(name, toInt64(numberAt(name, token) + by));
    }
    if (take('!')) return truth((yield* descend(unary())) === 0n);
    if (take('~')) return ~(yield* descend(unary()));
    if (take('-')) return toInt64(-(yield* descend(unary())));
    if (take('+')) return yield* descend(unary());
    return yield* primary();
  }

  function* primary(): Recursion<bigint> {
    const token = tokens[at]!;
    if (take('(')) {
      const value = yield* descend(sequence());
      if (!take(')')) wrong("missing `)'");
      return value;
    }
    if (token.kind === 'number') {
      at++;
      return token.number ?? wrongNumber(token);
    }
    if (token.kind !== 'name')
      return wrong('syntax error: operand expected', token.kind === 'end' && at > 0 ? tokens[at - 1] : token);
    at++;
    const name = keyed(token.value);
    const before = numberAt(name, token);
    const by = step();
    if (by !== 0n) assign(name, toInt64(before + by));
    return before;
  }

  /** Reads `++` or `--`. @returns what it adds, or 0 if there is none */
  function step(): bigint {
    return take('++') ? 1n : take('--') ? -1n : 0n;
  }

  function apply(operator: string, left: bigint, right: bigint, from: number): bigint {
    switch (operator) {
      case '+':
        return toInt64(left + right);
      case '-':
        return toInt64(left - right);
      case '*':
        return toInt64(left * right);
      case '/':
      case '%':
        if (right === 0n && isPassed) return 0n;
        if (right === 0n) fail('divide by zero', 'division by 0', tokens[from]!.at);
        return toInt64(operator === '/' ? left / right : left % right);
      case '**':
        if (right < 0n && !isPassed) fail('exponent less than 0', 'exponent less than 0', tokens[from]!.at + 1);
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

  const value = complete(sequence(), 'levels of nesting in arithmetic');
  const { kind, value: rest } = tokens[at]!;
  if (kind === 'invalid') wrong('syntax error: invalid arithmetic operator');
  if (rest === ':' && !isBash) throw new ArithmeticError('malformed ?: operator');
  if (kind !== 'end')
    wrong(ASSIGNMENTS.has(rest) ? 'attempted assignment to non-variable' : 'syntax error in expression');
  return value;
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
