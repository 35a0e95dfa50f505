// `node scripts/run-seeds.mjs WORD` runs the lines of .ci/seeds that begin with this command or mark, such as `fuzz` or `causes:`, and prints each failure at once, and a count each minute.
// They share one process, because the simulator is slow until V8 has optimized it.
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { root } from './changes.cjs';

const HOLDS = /^ok | hold$/;
const PROGRESS_EVERY_MS = 60_000;

const { run } = await import(pathToFileURL(join(root, 'dist/main.js')).href);
const lines = readFileSync(join(root, '.ci/seeds'), 'utf8')
  .split('\n')
  .filter((line) => line.split(' ')[0] === process.argv[2])
  .map((line) => line.replace(/^\w+: /, ''));
if (lines.length === 0) throw new Error(`.ci/seeds has no line for ${process.argv[2]}`);
// Each run adds its listeners.
for (const stream of [process.stdout, process.stderr]) stream.setMaxListeners(0);

let failures = 0;
for (const line of lines) {
  const began = Date.now();
  const holding = await countHolding(line);
  if (process.exitCode === 0) console.log(`${line}: ${holding} hold (${Math.round((Date.now() - began) / 1_000)} s)`);
  else {
    failures++;
    console.log(`FAILED. To repeat it: npm run dev -- ${line}`);
  }
}
process.exitCode = failures === 0 ? 0 : 1;

/** Runs the line, which sets `process.exitCode`. It counts the lines of stdout that report a pass, and lets the others through. */
async function countHolding(line) {
  const { write } = process.stdout;
  const print = (text) => write.call(process.stdout, `${text}\n`);
  let holding = 0;
  let unfinished = '';
  let reportedAt = Date.now();
  process.stdout.write = (text) => {
    const printed = (unfinished + text).split('\n');
    unfinished = printed.pop();
    for (const each of printed) {
      if (HOLDS.test(each)) holding++;
      else print(each);
    }
    if (Date.now() - reportedAt >= PROGRESS_EVERY_MS) {
      reportedAt = Date.now();
      print(`${line}: ${holding} hold so far`);
    }
    return true;
  };
  try {
    await run(line.split(' '));
  } finally {
    process.stdout.write = write;
  }
  return holding;
}
