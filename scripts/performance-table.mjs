// Writes the results of `bench --json` into docs/PERFORMANCE.md: node scripts/performance-table.mjs FILE…
// A benchmark without a result keeps its figure, unless that is from another machine: the table never mixes two.
import { readFileSync, writeFileSync } from 'node:fs';

const page = new URL('../docs/PERFORMANCE.md', import.meta.url);
const reports = process.argv.slice(2).map((file) => JSON.parse(readFileSync(file, 'utf8')));
const machines = new Set(reports.map(({ cpu, node }) => `${cpu.trim()}, Node ${node.slice(1)}`));
if (machines.size !== 1) {
  console.error('Name one or more files from `bench --json`, all from the same processor and version of Node.');
  process.exit(2);
}
const results = new Map(reports.flatMap((report) => report.results).map((result) => [result.name, result]));

const before = readFileSync(page, 'utf8');
const machineLine = `Measured on: ${[...machines].join()}.`;
const isSameMachine = before.split('\n').includes(machineLine);

const text = before
  .replace(/^Measured on:.*$/m, () => machineLine)
  .replace(/^(\| `([\w-]+)` \|[^|\n]+\|)[^|\n]+\|[^|\n]+\|$/gm, (row, start, name) =>
    isSameMachine && !results.has(name) ? row : `${start} ${cells(name)} |`,
  );
writeFileSync(page, text);

/** @returns the goal and the figure of a row */
function cells(name) {
  if (!results.has(name)) {
    console.error(`${name} has no result.`);
    return '– | –';
  }
  const { goal, ok, value, unit, peer, ratio } = results.get(name);
  const comparison = peer === undefined ? '' : ` (${peer.name}: ${rounded(peer.value)})`;
  const factor = ratio === undefined || ratio === value ? '' : `**${ratio} ×**: `;
  return `${goal.replace(/\d{4,}/g, rounded)}${ok ? '' : ' ✗'} | ${factor}${rounded(value)} ${unit}${comparison}`;
}

function rounded(value) {
  return Number(value).toLocaleString('en', Number(value) < 10_000 ? {} : { maximumSignificantDigits: 3 });
}
