/** The table of all builtins, by name and number of arguments. */

import { CONTROL_BUILTINS } from './control-builtins.ts';
import { DATE_BUILTINS } from './date-builtins.ts';
import { apply, type Builtin, countStep, evaluate, type PathValue, type Scope } from './evaluator.ts';
import { format } from './format-builtins.ts';
import { describe } from './json-output.ts';
import { OPERATORS } from './operators.ts';
import { Parser } from './parser.ts';
import { stepsToMake } from './paths.ts';
import { PRELUDE } from './prelude.ts';
import { between, matches } from './regex-builtins.ts';
import { forEach, type Stream } from './streams.ts';
import type { JqNode } from './syntax.ts';
import { VALUE_BUILTINS, type ValueBuiltin } from './value-builtins.ts';
import type { Value } from './values.ts';

/** Calls `compute` with each combination of the values of the arguments; the first changes fastest. */
function combine(
  compute: ValueBuiltin,
  input: Value,
  args: JqNode[],
  scope: Scope,
  known: Value[] = [],
): Stream<PathValue> {
  const next = args.at(-1 - known.length);
  if (!next) {
    const value = compute(input, ...known);
    countStep(scope.process, stepsToMake(value));
    return [{ value }];
  }
  return forEach(evaluate(next, { value: input }, scope), ({ value }) =>
    combine(compute, input, args, scope, [value, ...known]),
  );
}

/** Each item of `part` is compared with all of `whole`. */
function stepsToSearch(whole: Value, part: Value): number {
  if (!Array.isArray(whole)) return 0;
  return (whole.length * (Array.isArray(part) ? part.length : 1)) / 8;
}

let table: Map<string, Builtin> | undefined;

export function loadBuiltins(): ReadonlyMap<string, Builtin> {
  if (table) return table;
  table = new Map(Object.entries(CONTROL_BUILTINS));
  const functions: Record<string, ValueBuiltin> = {
    ...VALUE_BUILTINS,
    ...DATE_BUILTINS,
    format,
    _matches: matches,
    _between: between,
    _describe: describe,
  };
  for (const [name, operator] of Object.entries(OPERATORS)) {
    functions[name] = (_, left, right) => operator(left, right);
  }
  for (const [name, compute] of Object.entries(functions)) {
    const isSlow = /sort|group|unique|json|plode|flatten/.test(name);
    const isSearch = /^(-|contains|indices)$/.test(name);
    table.set(`${name}/${compute.length - 1}`, ({ value }, args, scope) => {
      if (isSlow && Array.isArray(value)) countStep(scope.process, value.length);
      if (!isSearch) return combine(compute, value, args, scope);
      const counted: ValueBuiltin = (input, ...values) => {
        const [whole = null, part = null] = name === '-' ? values : [input, ...values];
        countStep(scope.process, stepsToSearch(whole, part));
        return compute(input, ...values);
      };
      return combine(counted, value, args, scope);
    });
  }
  let node = new Parser(PRELUDE, () => true).parse();
  for (; node.kind === 'define'; node = node.rest) {
    const { definition } = node;
    table.set(definition.name, (input, args, scope) =>
      apply(definition, { process: scope.process, level: 0 }, input, args, scope),
    );
  }
  return table;
}
