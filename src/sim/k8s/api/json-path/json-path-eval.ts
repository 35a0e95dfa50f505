/**
 * client-go's JSONPath: evaluation and printing.
 * @source staging/src/k8s.io/client-go/util/jsonpath/jsonpath.go
 */
import { bytesOf } from '../../../lib/bytes.ts';
import { compareText } from '../../../lib/fields.ts';
import { goText, goType } from '../../../lib/go-template/format.ts';
import { isRecord } from '../../../lib/is-record.ts';
import { compactJson } from '../../../lib/json-text.ts';
import { Float, JsonPathError, type PathNode, parseJsonPath } from './json-path.ts';

/** The values found by each part of the template, in order; literal text is one value. */
export function findResults(template: string, data: unknown, allowMissingKeys: boolean): unknown[][] {
  const run: Run = { nodes: parseJsonPath(template), allowMissingKeys, begun: 0, open: 0, ended: 0, lastEnd: -1 };
  return resultsFrom(0, data, run).map((values) => values.map(withoutFloat));
}

/** The text of one value that was found: lists and maps as JSON. */
export function printResult(value: unknown): string {
  if (value === undefined) return '<no value>';
  return typeof value === 'object' ? compactJson(value) : goText(value);
}

/** `range` and `end` only count; the loop over the template's parts acts on the counts. */
interface Run {
  readonly nodes: readonly PathNode[];
  readonly allowMissingKeys: boolean;
  begun: number;
  open: number;
  ended: number;
  /** Index of the last `{end}` that was reached. */
  lastEnd: number;
}

/** Evaluates the parts from `start` to the `{end}` of the current range, or to the last one. */
function resultsFrom(start: number, data: unknown, run: Run): unknown[][] {
  const results: unknown[][] = [];
  for (let i = start, node = run.nodes[i]; node !== undefined; node = run.nodes[++i]) {
    const values = walk([data], node, run);
    if (run.ended > 0 && run.ended <= run.open) {
      run.ended--;
      run.lastEnd = i;
      break;
    }
    if (run.begun === 0) {
      results.push(values);
      continue;
    }
    run.begun--;
    run.open++;
    // The body of an empty range runs once without a value, to find its end.
    if (values.length === 0) resultsFrom(i + 1, undefined, run);
    for (const value of values) for (const found of resultsFrom(i + 1, value ?? undefined, run)) results.push(found);
    run.open--;
    i = Math.max(i, run.lastEnd);
  }
  return results;
}

/** Go returns the input together with this error, so a filter without an operator takes the path for present. */
class ErrorWithInput extends JsonPathError {}

/** Go panics there. */
export class IndexOfNothing extends JsonPathError {}

function walk(input: unknown[], node: PathNode, run: Run): unknown[] {
  switch (node.kind) {
    case 'text':
      return [node.text];
    case 'list':
      return node.nodes.reduce((values, each) => walk(values, each, run), input);
    case 'field':
      return fields(input, node.name, run);
    case 'slice':
      return slices(input, node);
    case 'union':
      return node.branches.flatMap((branch) => walk(input, branch, run));
    case 'filter':
      return input.flatMap((value) => filter(value, node, run));
    case 'wildcard':
      return input.flatMap(childrenOf);
    case 'recursive':
      return recursive(input);
    case 'value':
      return input.map(() => node.value);
    case 'identifier':
      return keyword(input, node.name, run);
  }
}

function keyword(input: unknown[], name: string, run: Run): unknown[] {
  if (name === 'range') {
    run.begun++;
    return input;
  }
  if (name !== 'end') throw new (input.length > 0 ? ErrorWithInput : JsonPathError)(`unrecognized identifier ${name}`);
  if (run.open === 0) throw new JsonPathError('not in range, nothing to end');
  run.ended++;
  return [];
}

function fields(input: readonly unknown[], name: string, run: Run): unknown[] {
  if (input.length === 0) return [];
  const found: unknown[] = [];
  for (const value of input.map(withoutFloat))
    if (isRecord(value) && Object.hasOwn(value, name) && value[name] !== undefined) found.push(value[name]);
  if (found.length === 0 && !run.allowMissingKeys) throw new JsonPathError(`${name} is not found`);
  return found;
}

function keysOf(record: Readonly<Record<string, unknown>>): string[] {
  return Object.keys(record)
    .filter((key) => record[key] !== undefined)
    .sort(compareText);
}

/** The children of a text are its bytes. Go visits the keys of a map in random order. */
function childrenOf(value: unknown): unknown[] {
  if (Array.isArray(value)) return value;
  if (typeof value === 'string') return [...bytesOf(value)];
  return isRecord(value) && !(value instanceof Float) ? keysOf(value).map((key) => value[key]) : [];
}

/** All values that have children. */
function recursive(input: readonly unknown[]): unknown[] {
  return input.flatMap((value) => {
    if (typeof value === 'string') return value === '' ? [] : [value];
    const children = childrenOf(value);
    return children.length === 0 ? [] : [value, ...recursive(children)];
  });
}

function slices(input: readonly unknown[], node: Extract<PathNode, { kind: 'slice' }>): unknown[] {
  const found: unknown[] = [];
  for (const value of input) {
    if (value === undefined) throw new IndexOfNothing('an index of a missing value');
    if (value === null) continue;
    if (!Array.isArray(value)) throw new ErrorWithInput(`${operandType(value)} is not array or slice`);
    const { length } = value;
    let start = node.start ?? 0;
    if (start < 0) start += length;
    let end = node.single ? (node.start ?? 0) + 1 : (node.end ?? length);
    if (end < 0 || (end === 0 && node.single)) end += length;
    // As in Go, the first empty slice hides the lists after it.
    if (start === end) break;
    if (start >= length || start < 0)
      throw new ErrorWithInput(`array index out of bounds: index ${start}, length ${length}`);
    if (end > length || end < 0)
      throw new ErrorWithInput(`array index out of bounds: index ${end - 1}, length ${length}`);
    if (start > end) throw new ErrorWithInput(`starting index ${start} is greater than ending index ${end}`);
    const step = node.step ?? 1;
    if (step <= 0) throw new ErrorWithInput('step must be > 0');
    for (let i = start; i < end; i += step) found.push(value[i]);
  }
  return found;
}

function filter(value: unknown, node: Extract<PathNode, { kind: 'filter' }>, run: Run): unknown[] {
  if (!Array.isArray(value)) {
    const shown = value === undefined ? '<invalid reflect.Value>' : goText(withoutFloat(value));
    throw new ErrorWithInput(`${shown} is not array or slice and cannot be filtered`);
  }
  const operand = (item: unknown, side: PathNode): unknown[] => {
    const values = walk([item], side, run);
    if (values.length > 1) throw new ErrorWithInput('can only compare one element at a time');
    return values;
  };
  return value.filter((item) => {
    if (node.operator === 'exists') return exists(item, node.left, run);
    return operand(item, node.left).some((left) =>
      operand(item, node.right).some((right) => compare(left, right, node.operator)),
    );
  });
}

function exists(item: unknown, node: PathNode, run: Run): boolean {
  try {
    return walk([item], node, run).length > 0;
  } catch (error) {
    if (error instanceof JsonPathError) return error instanceof ErrorWithInput;
    throw error;
  }
}

const OPERATORS = new Map<string, (order: number) => boolean>([
  ['==', (order) => order === 0],
  ['!=', (order) => order !== 0],
  ['<', (order) => order < 0],
  ['<=', (order) => order <= 0],
  ['>', (order) => order > 0],
  ['>=', (order) => order >= 0],
]);

/** @source staging/src/k8s.io/client-go/third_party/forked/golang/template/funcs.go */
function compare(left: unknown, right: unknown, operator: string): boolean {
  const holds = OPERATORS.get(operator);
  if (holds === undefined) throw new JsonPathError(`unrecognized filter operator ${operator}`);
  const [a, b] = [withoutFloat(left), withoutFloat(right)];
  const isScalar = (value: unknown) => value !== undefined && typeof value !== 'object';
  if (!isScalar(a) || !isScalar(b)) throw new JsonPathError('invalid type for comparison');
  if (operandType(left) !== operandType(right)) throw new JsonPathError('incompatible types for comparison');
  if (typeof a === 'boolean' && /[<>]/.test(operator)) throw new JsonPathError('invalid type for comparison');
  return holds(typeof a === 'string' && typeof b === 'string' ? compareText(a, b) : Number(a) - Number(b));
}

function operandType(value: unknown): string {
  return value instanceof Float ? 'float64' : goType(value);
}

function withoutFloat(value: unknown): unknown {
  return value instanceof Float ? value.value : value;
}
