/** The parts of `bc` that scripts use: numbers with a scale, variables, comparisons; and `factor`. */
import { checkLimit, moreThan } from '../../api/limit.ts';
import { write } from '../shell/streams.ts';
import { ShellError } from '../shell/task.ts';
import type { Tool } from '../shell/tool.ts';
import { bc } from './bc.ts';
import { fail } from './options.ts';

/** The number `digits` / 10^`scale`. */
interface Decimal {
  readonly digits: bigint;
  readonly scale: number;
}

const MOST_BC_DIGITS = 100_000;

function checkedDigits(count: number): number {
  if (count > MOST_BC_DIGITS) throw new ShellError(moreThan(MOST_BC_DIGITS, 'digits in bc').message, 64);
  return count;
}

function scaled({ digits, scale }: Decimal, to: number): bigint {
  return to >= scale ? digits * 10n ** BigInt(to - scale) : digits / 10n ** BigInt(scale - to);
}

function textOf({ digits, scale }: Decimal): string {
  const text = (digits < 0n ? -digits : digits).toString().padStart(scale + 1, '0');
  const [before, after] = [text.slice(0, text.length - scale), text.slice(text.length - scale)];
  const shown = scale === 0 ? before : `${before === '0' ? '' : before}.${after}`;
  return digits === 0n ? '0' : `${digits < 0n ? '-' : ''}${shown}`;
}

const LEVELS: readonly (readonly string[])[] = [
  ['<', '<=', '==', '!=', '>', '>='],
  ['+', '-'],
  ['*', '/', '%'],
];

function calculate(line: string, variables: Map<string, Decimal>): string | undefined {
  const tokens = line.match(/\d*\.\d+|\d+\.?|[a-z_]\w*|[<>=!]=|[-+*/%^()<>=]|\S/g) ?? [];
  let at = 0;
  const scaleNow = () => checkedDigits(Number(variables.get('scale')?.digits ?? 0n));
  const combine = (operator: string, left: Decimal, right: Decimal): Decimal => {
    const scale = Math.max(left.scale, right.scale);
    const [a, b] = [scaled(left, scale), scaled(right, scale)];
    if (operator === '+' || operator === '-') return { digits: operator === '+' ? a + b : a - b, scale };
    if (operator === '*') {
      checkedDigits(String(left.digits).length + String(right.digits).length);
      const exact = { digits: left.digits * right.digits, scale: left.scale + right.scale };
      const kept = Math.min(exact.scale, Math.max(scaleNow(), scale));
      return { digits: scaled(exact, kept), scale: kept };
    }
    if (operator === '/' || operator === '%') {
      if (b === 0n) throw new ShellError('divide by zero');
      const own = scaleNow();
      const quotient = { digits: (a * 10n ** BigInt(own)) / b, scale: own };
      if (operator === '/') return quotient;
      return combine('-', left, { digits: quotient.digits * right.digits, scale: own + right.scale });
    }
    const order = a < b ? -1 : a > b ? 1 : 0;
    const holds = {
      '<': order < 0,
      '<=': order <= 0,
      '==': order === 0,
      '!=': order !== 0,
      '>': order > 0,
      '>=': order >= 0,
    };
    return { digits: holds[operator as '<'] ? 1n : 0n, scale: 0 };
  };
  const level = (depth: number): Decimal => {
    if (depth === LEVELS.length) return power();
    let left = level(depth + 1);
    while (LEVELS[depth]!.includes(tokens[at] ?? '')) left = combine(tokens[at++]!, left, level(depth + 1));
    return left;
  };
  const power = (): Decimal => {
    const base = primary();
    if (tokens[at] !== '^') return base;
    at++;
    const exponent = Number(scaled(power(), 0));
    if (exponent < 0) throw new ShellError('not simulated: bc with such an exponent', 64);
    checkedDigits(exponent * Math.max(String(base.digits).length, base.scale));
    const scale = Math.min(base.scale * exponent, Math.max(scaleNow(), base.scale));
    return { digits: scaled({ digits: base.digits ** BigInt(exponent), scale: base.scale * exponent }, scale), scale };
  };
  const primary = (): Decimal => {
    const token = tokens[at++] ?? '';
    if (token === '-') {
      const { digits, scale } = power();
      return { digits: -digits, scale };
    }
    if (token === '(') {
      const value = level(0);
      if (tokens[at++] !== ')') throw new ShellError('bad expression');
      return value;
    }
    if (/^[\d.]/.test(token)) {
      const [before = '', after = ''] = token.split('.');
      return { digits: BigInt(before + after || '0'), scale: after.length };
    }
    if (token === '') throw new ShellError('bad expression');
    if (!/^[a-z_]/.test(token) || tokens[at] === '(') throw new ShellError(`not simulated: bc's ${token}`, 64);
    return variables.get(token) ?? { digits: 0n, scale: 0 };
  };
  if (/^[a-z_]/.test(tokens[0] ?? '') && tokens[1] === '=') {
    at = 2;
    variables.set(tokens[0]!, level(0));
    return undefined;
  }
  const value = level(0);
  if (at < tokens.length) throw new ShellError('bad expression');
  return textOf(value);
}

export interface Calculated {
  readonly output: string;
  /** The error that stopped the calculation. */
  readonly error?: ShellError;
  /** Line of the statement that failed. */
  readonly line: number;
}

/** The output of `bc` for its whole input. @param scale  decimals of a quotient */
export function calculated(text: string, scale: number): Calculated {
  const variables = new Map<string, Decimal>([['scale', { digits: BigInt(scale), scale: 0 }]]);
  let output = '';
  for (const [index, row] of text.split('\n').entries())
    for (const statement of row.split(';')) {
      if (statement.trim() === '') continue;
      if (/^\s*(quit|halt)\s*$/.test(statement)) return { output, line: index + 1 };
      try {
        const result = calculate(statement, variables);
        if (result !== undefined) output += `${result}\n`;
      } catch (error) {
        if (error instanceof ShellError) return { output, error, line: index + 1 };
        throw error;
      }
    }
  return { output, line: 0 };
}

const MOST_FACTORED = 1_000_000_000_000;

const factor: Tool = {
  start(run, args) {
    for (const arg of args) {
      let rest = Number(arg);
      if (!/^\d+$/.test(arg)) return fail(run, `factor: invalid number '${arg}'`);
      checkLimit(rest, MOST_FACTORED, 'as the number of factor');
      const factors: number[] = [];
      for (let by = 2; by * by <= rest; by++)
        while (rest % by === 0) {
          factors.push(by);
          rest /= by;
        }
      if (rest > 1) factors.push(rest);
      write(run, `${arg}:${factors.map((one) => ` ${one}`).join('')}\n`);
    }
    return 0;
  },
};

export const CALCULATORS: Readonly<Record<string, Tool>> = { bc, factor };
