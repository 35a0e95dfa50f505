// `npm run coverage -- [PART…] [-- ARGS]` measures which code of src/ the parts run, and reports it together with the parts that ran earlier.
import { execFileSync, spawn } from 'node:child_process';
import { chmodSync, mkdirSync, mkdtempSync, rmSync, utimesSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { root } from './changes.cjs';
import { createCounter } from './coverage/count.mjs';
import { report } from './coverage/report.mjs';
import { readSources } from './coverage/sources.mjs';

const OUTPUT = join(root, 'coverage');
/** V8 writes megabytes for each process, so they are counted and deleted during the run. */
const COLLECT_EVERY_MS = 2_000;

const VITEST = 'node_modules/vitest/vitest.mjs run --mode';
const PROGRAM = '--min-semi-space-size=64 bin/k8s-descompuesto.cjs';
/** Node's first arguments, and the further ones for each run. ARGS replace those runs by one. */
const PARTS = {
  quick: { command: `${VITEST} quick`, runs: [''] },
  slow: { command: `${VITEST} slow`, runs: [''] },
  full: { command: `${VITEST} full`, runs: [''] },
  verify: { command: `${PROGRAM} verify`, runs: ['--seeds 1', '--causes --seeds 1', '--incidents 1..9'] },
  fuzz: { command: `${PROGRAM} fuzz`, runs: ['--seeds 1..20', '--etcd --seeds 1..500'] },
};

const { names, args } = readArguments();
const sources = readSources();
const failed = [];
mkdirSync(join(OUTPUT, 'parts'), { recursive: true });
if (names.length > 0) buildWithMaps();
for (const name of names) await measure(name);
report(sources, OUTPUT);
for (const line of failed) console.error(`Measured, but failed: node ${line}`);
process.exitCode = failed.length > 0 ? 1 : 0;

function readArguments() {
  const words = process.argv.slice(2);
  const end = words.includes('--') ? words.indexOf('--') : words.length;
  const [named, args] = [words.slice(0, end), words.slice(end + 1)];
  const all = Object.keys(PARTS);
  if (words.join() === 'report') return { names: [], args };
  if (named.every((name) => all.includes(name)) && (args.length === 0 || named.length === 1))
    return { names: named.length > 0 ? named : all, args };
  console.error(`usage: npm run coverage -- [${all.join('] [')}] | PART -- ARGS | report   (default: all parts)`);
  process.exit(2);
}

function buildWithMaps() {
  execFileSync(process.execPath, ['scripts/build.mjs', '--coverage'], { cwd: root, stdio: 'inherit' });
  // This dist/ is not the package's, so it must count as outdated afterwards.
  process.on('exit', () => utimesSync(join(root, 'dist/main.js'), 0, 0));
  for (const signal of ['SIGINT', 'SIGTERM']) process.on(signal, () => process.exit(1));
}

async function measure(name) {
  const { command, runs } = PARTS[name];
  const folder = mkdtempSync(join(tmpdir(), 'k8sd-coverage-'));
  process.on('exit', () => rmSync(folder, { recursive: true, force: true }));
  // Some tests run programs as another user.
  chmodSync(folder, 0o1777);
  const counter = createCounter(sources, folder);
  const timer = setInterval(counter.collect, COLLECT_EVERY_MS);
  for (const more of args.length > 0 ? [args] : runs.map(wordsOf)) {
    const words = [...wordsOf(command), ...more];
    console.log(`\n== ${name}: node ${words.join(' ')}`);
    if ((await run(words, folder)) !== 0) failed.push(words.join(' '));
  }
  clearInterval(timer);
  counter.collect();
  writeFileSync(join(OUTPUT, 'parts', `${name}.json`), JSON.stringify(counter.result()));
}

/** Node passes NODE_V8_COVERAGE on to every thread and child process. @returns the exit status */
function run(words, folder) {
  // A cached cluster would hide its boot, and cached code has no counters.
  const caches = { K8SD_NO_CACHE: '1', NODE_DISABLE_COMPILE_CACHE: '1' };
  const env = { ...process.env, ...caches, K8SD_LESSONS: '', NODE_V8_COVERAGE: folder };
  const child = spawn(process.execPath, words, { cwd: root, env, stdio: ['ignore', 'inherit', 'inherit'] });
  return new Promise((resolve) => child.on('exit', resolve));
}

function wordsOf(line) {
  return line.split(' ').filter(Boolean);
}
