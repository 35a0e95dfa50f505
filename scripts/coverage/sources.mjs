// Finds the statements, functions and branches of src/ in its syntax trees. Each bundler prints other code, so only the source gives all runs the same list.
import { createHash } from 'node:crypto';
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { parseSync } from 'rolldown/utils';
import { root } from '../changes.cjs';

const FUNCTION = /^(FunctionDeclaration|FunctionExpression|ArrowFunctionExpression)$/;
const STATEMENT = /^(?!Block|Empty).*Statement$|^VariableDeclaration$/;
/** Their parts may run more often than they do. */
const REPEATING = /Function|^Class|^(For|While|DoWhile)/;
const SEQUENCE = /^(BlockStatement|SwitchCase)$/;

/**
 * `spans` are the places whose runs are counted, as `{ start, end }`. The other lists refer to them by index.
 * A span's `limit` is another one that runs at least as often: the statement before it, or what contains it.
 * @returns the files by their path from the project's folder
 */
export function readSources() {
  const paths = readdirSync(join(root, 'src'), { recursive: true }).filter((path) => /(?<!\.d)\.tsx?$/.test(path));
  return new Map(paths.sort().map((path) => [`src/${path}`, readSource(join(root, 'src', path))]));
}

function readSource(path) {
  const text = readFileSync(path, 'utf8');
  const [spans, statements, functions, branches] = [[], [], [], []];
  const indexes = new Map();
  const span = (node) => {
    if (!indexes.has(node)) indexes.set(node, spans.push({ start: node.start, end: node.end }) - 1);
    return indexes.get(node);
  };
  const visit = (node, parent, limit) => {
    if (node.declare) return;
    if (STATEMENT.test(node.type)) statements.push(span(node));
    if (FUNCTION.test(node.type) && node.body) {
      const body = span(node.body);
      functions.push({ name: (node.id ?? parent.id ?? parent.key)?.name, start: node.start, body });
      if (node.expression) statements.push(body);
    }
    const { type, arms } = branchAt(node, parent) ?? {};
    if (arms) branches.push({ type, whole: span(node), arms: arms.map((arm) => (arm ? span(arm) : undefined)) });
    const own = indexes.get(node);
    if (own !== undefined) spans[own].limit = limit;
    let inner = REPEATING.test(node.type) ? undefined : (own ?? limit);
    for (const child of Object.values(node).flat()) {
      if (!child?.type) continue;
      visit(child, node, inner);
      if (SEQUENCE.test(node.type) && STATEMENT.test(child.type)) inner = indexes.get(child);
    }
  };
  visit(parseSync(path, text, { preserveParens: false }).program);
  const hash = createHash('sha256').update(text).digest('hex');
  return { text, hash, lineStarts: lineStartsOf(text), spans, statements, functions, branches };
}

/** The types are Istanbul's. An `if` without `else` has an empty arm. V8 does not count default values. */
function branchAt(node, parent) {
  if (node.type === 'IfStatement') return { type: 'if', arms: [node.consequent, node.alternate] };
  if (node.type === 'ConditionalExpression') return { type: 'cond-expr', arms: [node.consequent, node.alternate] };
  if (node.type === 'SwitchStatement') return { type: 'switch', arms: node.cases };
  if (isLogical(node) && !isLogical(parent)) return { type: 'binary-expr', arms: operandsOf(node) };
}

const isLogical = ({ type }) => type === 'LogicalExpression';
const operandsOf = (node) => (isLogical(node) ? [node.left, node.right].flatMap(operandsOf) : [node]);

export function lineStartsOf(text) {
  return [0, ...Array.from(text.matchAll(/\r\n|[\n\r\u2028\u2029]/g), (found) => found.index + found[0].length)];
}

/** @returns the index of the first of the sorted numbers that is not below `value` */
export function firstFrom(sorted, value) {
  let [low, high] = [0, sorted.length];
  while (low < high) {
    const middle = (low + high) >> 1;
    if (sorted[middle] < value) low = middle + 1;
    else high = middle;
  }
  return low;
}
