/** JavaScript's binary operators, on values that are already evaluated. */
import { pow } from '../../../lib/engine/more-math.ts';
import { type Evaluation, NotSimulated } from './evaluation.ts';
import { checkedLength } from './methods.ts';
import { isFields, numberOf, textOf, type Value } from './values.ts';

export function binary(run: Evaluation, operator: string, left: Value, right: Value): Value {
  const isText = (value: Value) => typeof value === 'string' || (typeof value === 'object' && value !== null);
  const [a, b] = [numberOf(left), numberOf(right)];
  const areTexts = typeof left === 'string' && typeof right === 'string';
  switch (operator) {
    case '+':
      return isText(left) || isText(right) ? allocated(textOf(left) + textOf(right)) : a + b;
    case '-':
      return a - b;
    case '*':
      return a * b;
    case '/':
      return a / b;
    case '%':
      return a % b;
    case '**':
      return pow(a, b);
    case '&':
      return a & b;
    case '|':
      return a | b;
    case '^':
      return a ^ b;
    case '<<':
      return a << b;
    case '>>':
      return a >> b;
    case '===':
      return left === right;
    case '!==':
      return left !== right;
    case '==':
    case '!=': {
      const isNothing = (value: Value) => value === null || value === undefined;
      const isSame =
        left === right ||
        (isNothing(left) && isNothing(right)) ||
        (!isNothing(left) && !isNothing(right) && !areTexts && a === b);
      return isSame === (operator === '==');
    }
    case '<':
      return areTexts ? left < right : a < b;
    case '>':
      return areTexts ? left > right : a > b;
    case '<=':
      return areTexts ? left <= right : a <= b;
    case '>=':
      return areTexts ? left >= right : a >= b;
    case 'in':
      return isFields(right) && Object.hasOwn(right, textOf(left));
    default:
      throw new NotSimulated(run.line);
  }
}

/** @throws if a new string or array is too long */
export function allocated(value: Value): Value {
  if (typeof value === 'string' || Array.isArray(value)) checkedLength(value.length);
  return value;
}
