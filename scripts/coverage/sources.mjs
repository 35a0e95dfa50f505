// Finds the statements, functions and branches of src/ in its syntax trees. Each bundler prints other code, so only the source gives all runs the same list.
import { createHash } from 'node:crypto';
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { parseSync } from 'rolldown/utils';
import { root } from '../changes.cjs';

const FUNCTION = /^(FunctionDeclaration|FunctionExpression|ArrowFunctionExpression)$/;
const STATEMENT = /^(?!Block|Empty).*Statement$|^VariableDeclaration$/;

/**
 * `spans` are the places whose runs are counted, as `{ start, end }`. The other lists refer to them by index.
 * @returns the files by their path from the project's folder
 */
export function readSources() {
  const paths = readdirSync(join(root, 'src'), { recursive: true }).filter((path) => /(?<!\.d)\.tsx?$/.test(path));
  return new Map(paths.sort().map((path) => [`src/${path}`, readSource(join(root, 'src', path))]));
}

function readSource(path) {
  const text = readFileSync(path, 'utf8');
  const [spans, statements, functions, branches] = [[], [], [], []];
  const span = ({ start, end }) => spans.push({ start, end }) - 1;
  const visit = (node, parent) => {
    if (node.declare) return;
    if (STATEMENT.test(node.type)) statements.push(span(node));
    if (FUNCTION.test(node.type) && node.body) {
      const body = span(node.body);
      functions.push({ name: (node.id ?? parent.id ?? parent.key)?.name, start: node.start, body });
      if (node.expression) statements.push(body);
    }
    const { type, arms } = branchAt(node, parent) ?? {};
    if (arms) branches.push({ type, whole: span(node), arms: arms.map((arm) => (arm ? span(arm) : undefined)) });
    for (const child of Object.values(node).flat()) if (child?.type) visit(child, node);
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
