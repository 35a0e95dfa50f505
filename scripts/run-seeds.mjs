// `node scripts/run-seeds.mjs WORD` runs the lines of .ci/seeds that begin with this command or mark, such as `fuzz` or `causes:`, and prints what fails, and a count each minute.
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
// The first lines are the long ones. They run last, because they can use the cores that the other stages have left by then.
for (const line of lines.reverse()) {
  const began = Date.now();
  const printed = await outputOf(line);
  if (process.exitCode === 0) {
    console.log(`${line}: ${printed.length} hold (${Math.round((Date.now() - began) / 1_000)} s)`);
    continue;
  }
  failures++;
  console.log([...printed.filter((each) => !HOLDS.test(each)), `To repeat it: npm run dev -- ${line}`].join('\n'));
}
process.exitCode = failures === 0 ? 0 : 1;

/** Runs the line, which sets `process.exitCode`. @returns the lines of its stdout */
async function outputOf(line) {
  const { write } = process.stdout;
  let output = '';
  let reportedAt = Date.now();
  process.stdout.write = (text) => {
    output += text;
    if (Date.now() - reportedAt >= PROGRESS_EVERY_MS) {
      reportedAt = Date.now();
      const holding = output.split('\n').filter((each) => HOLDS.test(each));
      write.call(process.stdout, `${line}: ${holding.length} hold so far\n`);
    }
    return true;
  };
  try {
    await run(line.split(' '));
  } finally {
    process.stdout.write = write;
  }
  return output.trimEnd().split('\n');
}
