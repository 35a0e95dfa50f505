/** Builtins that take filters, track paths, or use the process. */

import { checkLimit } from '../../lib/limit.ts';
import { type Builtin, countStep, evaluate, lookUp, type PathValue, pathOf } from './evaluator.ts';
import { asPath, deletePaths, elementsOf, getKey, getPath, setPath, stepsToMake } from './paths.ts';
import { Cursor, forEach } from './streams.ts';
import { fail, isTruthy, plain, type Value } from './values.ts';

const MAX_DEPTH = 200_000;

export const CONTROL_BUILTINS: Record<string, Builtin> = {
  'empty/0': () => [],
  'env/0': (_, __, scope) => [{ value: lookUp(scope, '$ENV')?.value ?? null }],
  'now/0': (_, __, { process }) => [{ value: process.nowMs / 1_000 }],
  'input_filename/0': (_, __, { process }) => [{ value: process.place()?.filename ?? null }],
  'input_line_number/0': (_, __, { process }) => [{ value: process.place()?.line ?? 0 }],
  'builtins/0': (_, __, { process }) => [
    {
      value: [...process.builtins.keys()].filter((name) => /^[a-z]/i.test(name)),
    },
  ],
  '_print_error/0'({ value }, _, { process }) {
    process.printError(String(value));
    return [];
  },
  *'inputs/0'(_, __, { process }) {
    for (;;) {
      const value = process.nextInput();
      if (value === undefined) return;
      yield { value };
    }
  },
  *'///2'(input, [left, right], scope) {
    let isFound = false;
    for (const items = new Cursor(evaluate(left!, input, scope)); yield items; ) {
      if (!isTruthy(items.current.value)) continue;
      isFound = true;
      yield items.current;
    }
    return isFound ? undefined : evaluate(right!, input, scope);
  },
  *'|=/2'({ value: input }, [target, update], scope) {
    let value = input;
    const emptied: Value[][] = [];
    const counted = new Set<Value>();
    let own = new WeakSet<Value[]>();
    let depth = 0;
    for (const targets = new Cursor(evaluate(target!, { value, path: [] }, scope)); yield targets; ) {
      const path = pathOf(targets.current);
      // Only a shorter path or a slice shows the copies of earlier paths to `update`, which may keep them
      if (path.length < depth || path.some((key) => key instanceof Map)) {
        own = new WeakSet();
        counted.clear();
      }
      depth = path.length;
      const parts = new Cursor(evaluate(update!, { value: getPath(value, path) }, scope));
      if (yield parts) value = setPath(value, path, parts.current.value, own);
      else emptied.push(path);
      // Each object on the path has been copied, and each array once
      path.reduce((inner: Value, key) => {
        if (!counted.has(inner)) countStep(scope.process, stepsToMake(inner));
        if (Array.isArray(inner) && own.has(inner)) counted.add(inner);
        return getKey(inner, key);
      }, value);
    }
    yield { value: deletePaths(value, emptied) };
  },
  'path/1': ({ value }, [filter], scope) =>
    forEach(evaluate(filter!, { value, path: [] }, scope), (item) => [{ value: pathOf(item) }]),
  'getpath/1': ({ value, path }, [paths], scope) =>
    forEach(evaluate(paths!, { value }, scope), (each) => {
      const steps = asPath(each.value);
      return [{ value: getPath(value, steps), path: path && [...path, ...steps] }];
    }),
  *'_range/0'({ value }, _, { process }) {
    const bounds = elementsOf(value).map(plain);
    if (!bounds.every((bound) => typeof bound === 'number')) {
      return fail('Range bounds must be numeric');
    }
    const [from = 0, to = 0, step = 1] = bounds;
    for (let at = from; (to - at) * step > 0; at += step) {
      countStep(process);
      yield { value: at };
    }
  },
  /** Uses its own stack, because `until` and `while` are built on it and go deep. */
  *'recurse/1'(input, [filter], scope) {
    const stack = [new Cursor<PathValue>([input])];
    for (let top = stack.at(-1); top !== undefined; top = stack.at(-1)) {
      if (yield top) {
        yield top.current;
        stack.push(new Cursor(evaluate(filter!, top.current, scope)));
        checkLimit(stack.length, MAX_DEPTH, 'levels of recurse, while or until in jq');
      } else stack.pop();
    }
  },
};
