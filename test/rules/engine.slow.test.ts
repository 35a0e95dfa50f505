/** What a simulated program prints must not depend on the JavaScript engine. src/sim/lib/README.md names the replacements. */
import { readdirSync, readFileSync } from 'node:fs';
import { join, relative } from 'node:path';
import { fileURLToPath } from 'node:url';
import { type ESTree, parseSync, Visitor } from 'rolldown/utils';
import { expect, test } from 'vitest';

const root = fileURLToPath(new URL('../../', import.meta.url));

/** File → the code that it may have. */
const EXCEPTIONS: Readonly<Record<string, RegExp>> = {
  // The rules of time zones are too large to bundle.
  'src/sim/lib/time/time-zones.ts': /^Intl\./,
  // The errors are acorn's own.
  'src/sim/apps/shared/javascript/parse.ts': /^catch /,
  // The report of a bug of ours needs the engine's details.
  'src/shell/laptop/prompt/shell.ts': /^catch .*this is our bug/s,
  // The name of a month in the tutor's own text.
  'src/shell/why/retired/then-and-now.ts': /^Intl\./,
};

/** The language defines the results of these exactly. */
const EXACT = /^Math\.(abs|ceil|clz32|floor|fround|imul|max|min|round|sign|sqrt|trunc|[A-Z\d_]+)$/;
const LOCALE = /^(localeCompare|toLocale\w*|getTimezoneOffset)$/;
/** Powers of two and squares have no rounding that could differ, and BigInts none at all. */
const EXACT_BASE = /^(2|64|256|1_?024|\d+n|BigInt\(.*)$/;
const EXACT_EXPONENT = /^(2|BigInt\(.*)$/;
const ENGINE_CLASS = /^(Syntax|Type|Range|URI)?Error$/;
const SUSPECT =
  /\S\s+\*\*|Math(?!\.(floor|ceil|round|min|max|abs)\b)|\bDate\b|localeCompare|toLocale|Intl|\bURL[.(]|catch \(|getTimezoneOffset/;

function engineDependencies(file: string, text: string): string[] {
  if (!SUSPECT.test(text)) return [];
  const found: string[] = [];
  const code = ({ start, end }: ESTree.Node) => text.slice(start, end);
  const report = (node: ESTree.Node) => {
    if (EXCEPTIONS[file]?.test(code(node)) !== true)
      found.push(`${file}:${text.slice(0, node.start).split('\n').length}`);
  };
  new Visitor({
    MemberExpression(node) {
      const object = code(node.object);
      const isInexact = object === 'Math' && !EXACT.test(code(node));
      if (
        isInexact ||
        object === 'Intl' ||
        /^(Date\.parse|URL\.(parse|canParse))$/.test(code(node)) ||
        LOCALE.test(code(node.property))
      )
        report(node);
    },
    NewExpression(node) {
      const callee = code(node.callee);
      // A date may be made only of a number, to print it in ISO form.
      const isPrinted = text.startsWith('.toISOString()', node.end) && !/^new Date\(['`]/.test(code(node));
      if (callee === 'URL' || (callee === 'Date' && !isPrinted)) report(node);
    },
    BinaryExpression(node) {
      if (node.operator === '**' && !EXACT_BASE.test(code(node.left)) && !EXACT_EXPONENT.test(code(node.right)))
        report(node);
    },
    AssignmentExpression(node) {
      if (node.operator === '**=') report(node);
    },
    CatchClause(node) {
      if (node.param?.type !== 'Identifier') return;
      const { name } = node.param;
      const body = code(node.body);
      const isRead = new RegExp(
        `\\b${name}( as \\w+\\))?\\.message(?!\\.startsWith)|String\\(${name}\\)|\\$\\{${name}\\}`,
      ).test(body);
      const classes = [...body.matchAll(new RegExp(`\\b${name} (?:instanceof|as) (\\w+)`, 'g'))].map(
        ([, type = '']) => type,
      );
      if (isRead && classes.every((type) => ENGINE_CLASS.test(type))) report(node);
    },
  }).visit(parseSync(file, text).program);
  return found;
}

test('the simulation and the shell use nothing that depends on the engine', () => {
  const files = ['src/sim', 'src/shell']
    .flatMap((folder) => readdirSync(join(root, folder), { recursive: true, withFileTypes: true }))
    .map((entry) => relative(root, join(entry.parentPath, entry.name)))
    .filter((file) => file.endsWith('.ts'));
  expect(files.length).toBeGreaterThan(1_000);
  expect(files.flatMap((file) => engineDependencies(file, readFileSync(join(root, file), 'utf8')))).toEqual([]);
});

test.each([
  'Math.exp(x)',
  'values.map(Math.log2)',
  'Math[name](x)',
  'x ** y',
  '10 ** digits',
  'x **= 0.5',
  'Date.parse(text)',
  'new Date(text).getTime()',
  'a.localeCompare(b)',
  'count.toLocaleString()',
  'new Intl.Collator()',
  'new URL(text)',
  'try { JSON.parse(text) } catch (error) { print((error as Error).message) }',
  'try { run() } catch (error) { if (error instanceof SyntaxError) print(error.message) }',
  'try { run() } catch (error) { print(String(error)) }',
])('the rule finds %s', (code) => {
  expect(engineDependencies('example.ts', `\n${code}`)).toEqual(['example.ts:2']);
});
