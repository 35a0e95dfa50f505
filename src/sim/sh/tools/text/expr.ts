/** `expr` */

import { complete, descend, type Recursion } from '../../../lib/engine/recursion.ts';
import { write } from '../../streams.ts';
import { ShellError } from '../../task.ts';
import type { SimpleTool } from '../../tool.ts';
import { hasCoreutils } from '../coreutils.ts';
import { fail, usage } from '../options.ts';
import { regexOf } from '../search/regex.ts';

const LEVELS: readonly (readonly string[])[] = [
  ['|'],
  ['&'],
  ['=', '==', '!=', '<', '<=', '>', '>='],
  ['+', '-'],
  ['*', '/', '%'],
  [':'],
];

/** @throws ShellError if the expression is invalid */
function evaluateWords(args: readonly string[], isGnu: boolean): string {
  let at = 0;
  const syntaxError = (detail: string) => new ShellError(isGnu ? `syntax error: ${detail}` : 'syntax error');
  function* level(depth: number): Recursion<string> {
    if (depth === LEVELS.length) return yield* descend(primary());
    let left = yield* level(depth + 1);
    while (LEVELS[depth]!.includes(args[at] ?? '')) {
      const operator = args[at++]!;
      left = combine(operator, left, yield* level(depth + 1));
    }
    return left;
  }
  function* primary(): Recursion<string> {
    const word = args[at++];
    if (word === undefined) throw syntaxError(`missing argument after '${args.at(-1)}'`);
    if (isGnu && word === '+' && at < args.length) return args[at++]!;
    const next = () => level(LEVELS.length);
    switch (word) {
      case '(': {
        const value = yield* level(0);
        if (args[at++] !== ')') throw syntaxError(`expecting ')' after '${args[at - 2]}'`);
        return value;
      }
      case 'length':
        return at < args.length ? String((yield* next()).length) : word;
      case 'match':
        return combine(':', yield* next(), yield* next());
      case 'index': {
        const [text, chars] = [yield* next(), yield* next()];
        return String([...text].findIndex((char) => chars.includes(char)) + 1);
      }
      case 'substr': {
        const [text, from, length] = [yield* next(), Number(yield* next()), Number(yield* next())];
        return from >= 1 && length >= 1 ? text.slice(from - 1, from - 1 + length) : '';
      }
      case 'quote':
        return args[at++] ?? '';
      default:
        return word;
    }
  }
  const result = complete(level(0), 'levels of nesting in expr');
  if (at < args.length) throw syntaxError(`unexpected argument '${args[at]}'`);
  return result;
}

function combine(operator: string, left: string, right: string): string {
  const isNumber = (text: string) => /^-?\d+$/.test(text);
  const isFalse = (text: string) => text === '' || /^-?0+$/.test(text);
  switch (operator) {
    case '|':
      return isFalse(left) ? (right === '' ? '0' : right) : left;
    case '&':
      return isFalse(left) || isFalse(right) ? '0' : left;
    case ':': {
      const match = regexOf(`^${right.replace(/^\^/, '')}`, false).exec(left);
      return right.includes('\\(') ? (match?.[1] ?? '') : String(match?.[0].length ?? 0);
    }
  }
  if ('+-*/%'.includes(operator)) {
    if (!isNumber(left) || !isNumber(right)) throw new ShellError('non-numeric argument');
    const [a, b] = [BigInt(left), BigInt(right)];
    if (b === 0n && '/%'.includes(operator)) throw new ShellError('division by zero');
    return String(
      operator === '+' ? a + b : operator === '-' ? a - b : operator === '*' ? a * b : operator === '/' ? a / b : a % b,
    );
  }
  const order =
    isNumber(left) && isNumber(right) ? Number(left) - Number(right) : left < right ? -1 : left > right ? 1 : 0;
  const holds = {
    '=': order === 0,
    '==': order === 0,
    '!=': order !== 0,
    '<': order < 0,
    '<=': order <= 0,
    '>': order > 0,
    '>=': order >= 0,
  };
  return holds[operator as '='] ? '1' : '0';
}

export const expr: SimpleTool = (run, args) => {
  const isGnu = hasCoreutils(run);
  if (isGnu && args.length === 0) return usage(run, 'expr', '', 2);
  try {
    const value = evaluateWords(args[0] === '--' && isGnu ? args.slice(1) : args, isGnu);
    write(run, `${value}\n`);
    return value === '' || /^-?0+$/.test(value) ? 1 : 0;
  } catch (error) {
    if (!(error instanceof ShellError)) throw error;
    return fail(run, `expr: ${isGnu ? error.message.replace('non-numeric', 'non-integer') : error.message}`, 2);
  }
};
