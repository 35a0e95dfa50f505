/** Runs `[[ … ]]` and `((…))`. */

import { evaluateTest } from '../builtins/test-expression.ts';
import { checkFailure } from '../builtins/traps.ts';
import { printError, printToolError } from '../errors.ts';
import { ArithmeticError } from '../expansion/arithmetic.ts';
import { listOf, setItems } from '../expansion/arrays.ts';
import { expandFields, expandPattern, expandRegex, expandText } from '../expansion/expand.ts';
import { Expansion } from '../expansion/expansion.ts';
import { matches, patternFlags } from '../expansion/pattern.ts';
import { calculate } from '../expansion/values.ts';
import { AssignmentError } from '../expansion/variables.ts';
import type { ArithmeticExpressionNode, ConditionalExpressionNode, WordNode } from '../parse/tree.ts';
import { type ExpansionState, type Frame, ShellError, type ShellRun } from '../task.ts';
import { matcherOf } from '../tools/search/matcher.ts';
import { regexOf } from '../tools/search/regex.ts';
import { setLine } from './frames.ts';
import { showTrace } from './trace.ts';

/** `[[ … ]]` */
export function runCondition(run: ShellRun, frame: Extract<Frame, { k: 'condition' }>): void {
  const { task } = run;
  const { words, node } = frame;
  let status: number;
  if (task.isBash) {
    words.at = 0;
    setLine(task, node.line);
    status = catchArithmeticError(run, '[[', () => (holds(run, words, node.expression) ? 0 : 1));
    if (task.options.includes('x')) showTrace(run, `[[ ${shownCondition(node.expression, [...words.fields])} ]]`);
  } else status = evaluateWords(run, frame);
  task.frames.pop();
  task.status = status;
  checkFailure(run);
}

/** After a command substitution, evaluation starts again; words that are already expanded are in `words.fields`. */
function holds(run: ShellRun, words: ExpansionState, node: ConditionalExpressionNode): boolean {
  const known = (expand: typeof expandText, word: WordNode) => {
    const place = words.at++;
    if (words.fields.length === place) {
      words.fields.push(expand(run, words, word));
      words.memo = [];
    }
    return words.fields[place]!;
  };
  switch (node.type) {
    case 'CondAnd':
      return holds(run, words, node.left) && holds(run, words, node.right);
    case 'CondOr':
      return holds(run, words, node.left) || holds(run, words, node.right);
    case 'CondNot':
      return !holds(run, words, node.operand);
    case 'CondGroup':
      return holds(run, words, node.expression);
    case 'CondWord':
      return known(expandText, node.word) !== '';
    case 'CondUnary':
      return evaluateTest(run, [node.operator, known(expandText, node.operand)]);
    case 'CondBinary': {
      const { operator } = node;
      const left = known(expandText, node.left);
      if (operator === '=~') return matchesRegex(run, left, known(expandRegex, node.right));
      const isPattern = operator === '=' || operator === '==' || operator === '!=';
      const right = known(isPattern ? expandPattern : expandText, node.right);
      if (/^-[egln][eqt]$/.test(operator) && operator !== '-nt')
        return evaluateTest(run, [String(calculate(run, left)), operator, String(calculate(run, right))]);
      return isPattern
        ? matches(left, right, `x${patternFlags(run.task, 'nocasematch')}`) === (operator !== '!=')
        : evaluateTest(run, [left, operator, right]);
    }
  }
}

/** `[[` fails with status 2 and without a message. */
class InvalidRegex extends Error {}

function matchesRegex(run: ShellRun, text: string, source: string): boolean {
  let regex: RegExp;
  try {
    regex = regexOf(source, true, run.task.shopt.has('nocasematch') ? 'i' : '');
  } catch (error) {
    throw error instanceof ShellError ? new InvalidRegex() : error;
  }
  const match = matcherOf(regex.source, regex.flags).find(text);
  setItems(run, 'BASH_REMATCH', listOf(Array.from(match ?? [], (part) => part ?? '')));
  return match !== null;
}

/** ash's `[[` works almost like `[`: words are split and globs expanded before the comparison. */
function evaluateWords(run: ShellRun, { node, words }: Extract<Frame, { k: 'condition' }>): number {
  const { expression } = node;
  const parts = wordsOf(expression);
  for (const part of parts.slice(words.at)) {
    if (typeof part === 'string') words.fields.push(part);
    else expandFields(run, words, part);
    words.memo = [];
    words.at++;
  }
  try {
    return evaluateTest(run, words.fields, true) ? 0 : 1;
  } catch (error) {
    if (!(error instanceof ShellError)) throw error;
    printToolError(run, error.message);
    return 2;
  }
}

/** The words of the expression in their original order. */
function wordsOf(node: ConditionalExpressionNode): readonly (string | WordNode)[] {
  switch (node.type) {
    case 'CondBinary':
      return [node.left, node.operator, node.right];
    case 'CondUnary':
      return [node.operator, node.operand];
    case 'CondWord':
      return [node.word];
    case 'CondNot':
      return ['!', ...wordsOf(node.operand)];
    case 'CondGroup':
      return ['(', ...wordsOf(node.expression), ')'];
    default:
      return [...wordsOf(node.left), node.type === 'CondAnd' ? '-a' : '-o', ...wordsOf(node.right)];
  }
}

/** The expression with its values, as `set -x` prints it. */
function shownCondition(node: ConditionalExpressionNode, values: string[]): string {
  switch (node.type) {
    case 'CondAnd':
    case 'CondOr':
      return `${shownCondition(node.left, values)}${values.length === 0 ? '' : ` ${node.type === 'CondAnd' ? '&&' : '||'} ${shownCondition(node.right, values)}`}`;
    case 'CondNot':
      return `! ${shownCondition(node.operand, values)}`;
    case 'CondGroup':
      return shownCondition(node.expression, values);
    case 'CondWord':
      return `-n ${values.shift() || "''"}`;
    case 'CondUnary':
      return `${node.operator} ${values.shift() || "''"}`;
    case 'CondBinary':
      return `${values.shift() || "''"} ${node.operator} ${values.shift() || "''"}`;
  }
}

/** `((…))` */
export function runArithmetic(run: ShellRun, { node, words }: Extract<Frame, { k: 'calculation' }>): void {
  const { task } = run;
  setLine(task, node.line);
  const text = expressionText(run, words, node.expression);
  if (task.options.includes('x')) showTrace(run, `(( ${text} ))`);
  task.frames.pop();
  task.status = catchArithmeticError(run, '((', () => (calculate(run, text) === 0n ? 1 : 0));
  checkFailure(run);
}

/** An invalid expression only fails `((` and `[[`; elsewhere it ends the line. */
function catchArithmeticError(run: ShellRun, command: string, calculated: () => number): number {
  try {
    return calculated();
  } catch (error) {
    if (error instanceof InvalidRegex) return 2;
    if (error instanceof AssignmentError) printError(run, error.message);
    else if (error instanceof ArithmeticError) printError(run, `${command}: ${error.message}`);
    else throw error;
    return 1;
  }
}

/** The text of an expression after its variables are expanded. */
export function expressionText(
  run: ShellRun,
  words: ExpansionState,
  expression: ArithmeticExpressionNode | null,
): string {
  if (expression === null || expression.word === null) return expression?.text ?? '';
  const result = new Expansion(run, words, 'text').expressionText(expression);
  words.memo = [];
  return result;
}
