// Runs `bench`, and writes the figures of its rows and all other missed limits into docs/PERFORMANCE.md: node scripts/performance-table.mjs
import { spawnSync } from 'node:child_process';
import { readFileSync, writeFileSync } from 'node:fs';
import { availableParallelism } from 'node:os';
import { fileURLToPath } from 'node:url';

/** The name and the description of a row stay; its last two cells are rewritten. */
const ROW = /^(\| `([\w-]+)` \|[^|\n]+\|)[^|\n]+\|[^|\n]+\|$/gm;
/** The table of the benchmarks that miss their limit and have no such row. All its rows are rewritten. */
const OTHER_MISSES = /^(\| other benchmark that misses its limit \|.*\n.*\n)((?:\|.*\n)*)/m;

const page = new URL('../docs/PERFORMANCE.md', import.meta.url);
const program = fileURLToPath(new URL('../bin/k8s-descompuesto.cjs', import.meta.url));

const before = readFileSync(page, 'utf8');
const names = [...before.matchAll(ROW)].map(([, , name]) => name);
// `bench` exits with 1 when a goal is missed, and still prints every result.
const { stdout } = spawnSync(process.execPath, [program, 'bench', '--json'], {
  encoding: 'utf8',
  stdio: ['ignore', 'pipe', 'inherit'],
});
if (stdout === '') process.exit(1);
const { cpu, node, results } = JSON.parse(stdout);

const machine = `${cpu.trim()}, ${availableParallelism()} cores, Node ${node.slice(1)}`;
const text = before
  .replace(/^Measured on:.*$/m, () => `Measured on: ${machine}.`)
  .replace(ROW, (_, start, name) => `${start} ${cells(name)} |`)
  .replace(OTHER_MISSES, (_, head, rows) => head + otherMisses(rows));
writeFileSync(page, text);

/** An earlier miss leaves the table only when it is measured again, so that a skipped benchmark hides nothing. */
function otherMisses(earlierRows) {
  const earlier = earlierRows.match(/(?<=^\| `)[\w-]+/gm) ?? [];
  const unmeasured = earlier.filter((name) => !results.some((result) => result.name === name));
  const missed = results.filter(({ ok }) => !ok).map(({ name }) => name);
  const rows = [...missed, ...unmeasured]
    .filter((name) => !names.includes(name))
    .map((name) => `| \`${name}\` | ${cells(name)} |\n`);
  return rows.join('') || '| none | – | – |\n';
}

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
  const [, sign, limit, ofPeer] = /^([≤≥]) ([\d.]+)( × .+)?$/.exec(goal) ?? [];
  if (limit === undefined) return '–';
  const verdict = `limit: ${sign} ${Number(limit).toLocaleString('en')} ${ofPeer ? '×' : unit}, ${ok ? 'met' : 'missed'}`;
  // Beside any other goal, the peer is a second figure in another unit.
  if (ofPeer === undefined) return verdict;
  return `${rounded(value / peer.value)}${ofPeer} (${rounded(peer.value)} ${unit}); ${verdict}`;
}

/** Runs vary too much for a third digit to mean anything. */
function rounded(value) {
  return value.toLocaleString('en', { maximumSignificantDigits: 2 });
}
