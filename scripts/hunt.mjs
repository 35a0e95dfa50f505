// `npm run hunt -- [--minutes N] [fuzz] [etcd] [verify] [incidents]` tries random seeds on all cores, and adds those that fail to .ci/seeds. It is not part of CI.
import { execFile, execFileSync } from 'node:child_process';
import { randomInt } from 'node:crypto';
import { appendFileSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { availableParallelism } from 'node:os';
import { join } from 'node:path';
import { parseArgs } from 'node:util';
import { isDistOutdated, root } from './changes.cjs';

const SEEDS_FILE = join(root, '.ci/seeds');
const OPEN = 'open: ';
/** The part of `.ci/run full` that runs the seeds which once failed. */
const FIXED = 'seeds: ';
const MAX_SEED = 100_000_000;

/** Each gives a batch that takes about a quarter of a minute: its arguments, and the lines for .ci/seeds from its report. */
const TARGETS = {
  fuzz: () => fuzzBatch('fuzz', 5),
  etcd: () => fuzzBatch('fuzz --etcd', 100),
  verify: verifyBatch,
  incidents: incidentBatch,
};

const { minutes, names } = readArguments();
if (isDistOutdated()) execFileSync(process.execPath, ['scripts/build.mjs'], { cwd: root, stdio: 'inherit' });

const allSubjects = await lessonsAndTasks();
let untried = [];
let batches = 0;
let failures = 0;

await retryOpenSeeds();
const endMs = Date.now() + minutes * 60_000;
await Promise.all(Array.from({ length: availableParallelism() }, hunt));
console.log(`${batches} batches, ${failures} failing seeds.`);
process.exitCode = failures > 0 ? 1 : 0;

function readArguments() {
  try {
    const options = { minutes: { type: 'string', default: '10' } };
    const { values, positionals } = parseArgs({ options, allowPositionals: true });
    if (Number(values.minutes) > 0 && positionals.every((name) => Object.hasOwn(TARGETS, name)))
      return { minutes: Number(values.minutes), names: positionals.length > 0 ? positionals : Object.keys(TARGETS) };
  } catch {
    // An unknown option gets the usage too.
  }
  console.error(
    `usage: npm run hunt -- [--minutes N] [${Object.keys(TARGETS).join('] [')}]   (default: all, 10 minutes)`,
  );
  process.exit(2);
}

async function hunt() {
  while (Date.now() < endMs) {
    const { line, failingIn } = TARGETS[names[batches++ % names.length]]();
    const { ok, stdout, stderr } = await run(`${line} --json`);
    console.log(`${ok ? 'ok ' : 'BAD'} ${line}`);
    if (ok) continue;
    // After a crash there is no report, so the whole batch is kept.
    const failing = stdout.startsWith('{') ? failingIn(JSON.parse(stdout)) : [];
    process.stderr.write(stderr);
    for (const each of failing.length > 0 ? new Set(failing) : [line]) {
      failures++;
      appendFileSync(SEEDS_FILE, `${OPEN}${each}\n`);
      console.log(`    added to .ci/seeds; see it with: npm run dev -- ${each}`);
    }
  }
}

function fuzzBatch(command, count) {
  const first = randomInt(MAX_SEED);
  return {
    line: `${command} --seeds ${first}..${first + count - 1}`,
    failingIn: ({ violations, notConverged }) =>
      [...violations, ...notConverged].map(({ seed }) => `${command} --seeds ${seed}`),
  };
}

/** Takes the lessons and tasks in a random order, and all of them before one is repeated. */
function verifyBatch() {
  if (untried.length === 0) untried = [...allSubjects];
  const ids = Array.from({ length: 4 }).flatMap(() => untried.splice(randomInt(untried.length || 1), 1));
  const seed = randomInt(MAX_SEED);
  const seeds = `--seeds ${seed}..${seed}`;
  return {
    line: `verify ${ids.join(' ')} ${seeds} --jobs 1`,
    failingIn: ({ lessons }) =>
      lessons.filter(({ ok }) => !ok).map(({ id }) => `verify ${ids.includes(id) ? id : ids.join(' ')} ${seeds}`),
  };
}

/** Three seeds have all three levels. */
function incidentBatch() {
  const first = randomInt(MAX_SEED);
  return {
    line: `verify --incidents ${first}..${first + 2} --jobs 1`,
    failingIn: ({ lessons }) =>
      lessons.filter(({ ok }) => !ok).map(({ checks }) => `verify --incidents ${checks[0].seed}`),
  };
}

async function lessonsAndTasks() {
  const lessons = JSON.parse((await run('lessons --json')).stdout).map(({ id }) => id);
  const idsIn = (folder, prefix) =>
    readdirSync(join(root, 'lessons-content', folder))
      .filter((name) => name.endsWith('.yaml'))
      .map((name) => `${prefix}-${name.replace('.yaml', '')}`);
  return [...lessons, ...idsIn('exam', 'exam'), ...idsIn('exercises', 'exercise')];
}

async function retryOpenSeeds() {
  const lines = readFileSync(SEEDS_FILE, 'utf8').split('\n');
  for (const [index, line] of lines.entries()) {
    if (!line.startsWith(OPEN)) continue;
    const args = line.slice(OPEN.length);
    const { ok } = await run(args);
    console.log(ok ? `ok  ${args}: it passes now, so .ci/run full runs it` : `BAD ${args}: still open`);
    if (ok) lines[index] = `${FIXED}${args}`;
  }
  writeFileSync(SEEDS_FILE, lines.join('\n'));
}

function run(line) {
  const args = [join(root, 'bin/k8s-descompuesto.cjs'), ...line.split(' ')];
  const options = { maxBuffer: 2 ** 28, env: { ...process.env, K8SD_TRUST_DIST: '1', K8SD_LESSONS: '' } };
  return new Promise((resolve) =>
    execFile(process.execPath, args, options, (error, stdout, stderr) => resolve({ ok: !error, stdout, stderr })),
  );
}
