// Runs the benchmarks that docs/PERFORMANCE.md has a row for, and writes their figures into it: node scripts/performance-table.mjs
import { spawnSync } from 'node:child_process';
import { readFileSync, writeFileSync } from 'node:fs';
import { availableParallelism } from 'node:os';
import { fileURLToPath } from 'node:url';

/** The name and the description of a row stay; its last two cells are rewritten. */
const ROW = /^(\| `([\w-]+)` \|[^|\n]+\|)[^|\n]+\|[^|\n]+\|$/gm;

const page = new URL('../docs/PERFORMANCE.md', import.meta.url);
const program = fileURLToPath(new URL('../bin/k8s-descompuesto.cjs', import.meta.url));

const before = readFileSync(page, 'utf8');
const names = [...before.matchAll(ROW)].map(([, , name]) => name);
// `bench` exits with 1 when a goal is missed, and still prints every result.
const { stdout } = spawnSync(process.execPath, [program, 'bench', ...names, '--json'], {
  encoding: 'utf8',
  stdio: ['ignore', 'pipe', 'inherit'],
});
if (stdout === '') process.exit(1);
const { cpu, node, results } = JSON.parse(stdout);

const machine = `${cpu.trim()}, ${availableParallelism()} cores, Node ${node.slice(1)}`;
const text = before
  .replace(/^Measured on:.*$/m, () => `Measured on: ${machine}.`)
  .replace(ROW, (_, start, name) => `${start} ${cells(name)} |`);
writeFileSync(page, text);

/** @returns the figure of a row, and what it is compared with */
function cells(name) {
  const result = results.find((each) => each.name === name);
  if (result === undefined) {
    console.error(`${name} has no result.`);
    process.exitCode = 1;
    return 'not measured | –';
  }
  if (result.note !== undefined) console.error(`${name} has no peer: ${result.note}.`);
  return `${rounded(result.value)} ${result.unit} | ${comparison(result)}`;
}

function comparison({ goal, ok, peer, unit, value }) {
  if (peer !== undefined) return `${rounded(value / peer.value)} × ${peer.name} (${rounded(peer.value)} ${unit})`;
  const [, sign, limit] = /^([≤≥]) ([\d.]+)$/.exec(goal) ?? [];
  if (limit === undefined) return '–';
  return `limit: ${sign} ${Number(limit).toLocaleString('en')} ${unit}${ok ? '' : ', missed'}`;
}

/** Runs vary too much for a third digit to mean anything. */
function rounded(value) {
  return value.toLocaleString('en', { maximumSignificantDigits: 2 });
}
