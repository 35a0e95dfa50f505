// `npm run test:changed -- [COMMIT] [--dry-run]` proves the changed lessons, and runs the slow tests that the changes can reach; see test/README.md.
import { spawnSync } from 'node:child_process';
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { root } from '../changes.cjs';
import { changedContent } from './changed-content.mjs';
import { reachedTests } from './reached-tests.mjs';

const VITEST = ['node_modules/vitest/vitest.mjs', 'run', '--mode', 'changed', '--passWithNoTests'];
const UNTRACKED = ['--others', '--exclude-standard'];

const { commit, isDryRun } = readArguments();
const [base] = git('merge-base', commit, 'HEAD');
if (base === undefined) refuse(`This clone has no commit ${commit}. Name the commit from which your change starts.`);
const changed = [...git('diff', '--name-only', '--no-renames', base), ...git('ls-files', ...UNTRACKED)];
const tests = reachedTests(changed, git('ls-files', '--cached', ...UNTRACKED, 'test').filter(exists));
const { lessons, proofs } = changedContent(changed, (path) => (exists(path) ? read(path) : undefined));

const steps = proofs.map((words) => ({
  title: `verify ${words.join(' ')}`,
  args: ['scripts/dev.mjs', 'verify', ...words],
}));
if (lessons.length > 0)
  steps.push({
    title: `play on the screen: ${lessons.join(' ')}`,
    args: [...VITEST, 'play-lessons', '-t', `^(${lessons.join('|')}): `],
  });
if (tests.length > 0) steps.push({ title: ['test files:', ...tests].join('\n  '), args: [...VITEST, ...tests] });

if (changed.length === 0)
  console.log(`Nothing has changed since ${commit}. For the last commit, run: npm run test:changed -- HEAD~1`);
else if (steps.length === 0) console.log(`The changes since ${commit} reach no slow test and no lesson.`);
const failed = steps.filter((step) => !passes(step));
for (const { title } of failed) console.error(`Failed: ${title.split(':')[0]}`);
process.exitCode = failed.length > 0 ? 1 : 0;

function readArguments() {
  const words = process.argv.slice(2);
  const [commit = 'main', ...others] = words.filter((word) => word !== '--dry-run');
  if (commit.startsWith('-') || others.length > 0)
    refuse('usage: npm run test:changed -- [COMMIT] [--dry-run]   (default: the changes since main)');
  // npm keeps the flag for itself if `--` is missing.
  return { commit, isDryRun: words.includes('--dry-run') || process.env.npm_config_dry_run === 'true' };
}

function passes({ title, args }) {
  console.log(`== ${title}`);
  if (isDryRun) return true;
  const { signal, status } = spawnSync(process.execPath, args, { cwd: root, stdio: 'inherit' });
  if (signal) process.kill(process.pid, signal);
  return status === 0;
}

/** @returns the lines that git prints; none if it fails */
function git(...args) {
  const { error, stdout } = spawnSync('git', ['-c', 'core.quotePath=false', ...args], { cwd: root, encoding: 'utf8' });
  if (error) refuse(`git cannot be started (${error.message}). Install it, or run: npm run test:slow`);
  return stdout.split('\n').filter(Boolean);
}

function exists(path) {
  return existsSync(join(root, path));
}

function read(path) {
  return readFileSync(join(root, path), 'utf8');
}

function refuse(sentence) {
  console.error(sentence);
  process.exit(2);
}
