import { spawnSync } from 'node:child_process';
import { cpSync, existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { availableParallelism, tmpdir } from 'node:os';
import { join } from 'node:path';
import { build } from 'esbuild';
import { expect, it, onTestFinished, vi } from 'vitest';
import { againstPeer, atMost, withoutGoal } from '../../../src/host/dev/bench/benchmark.ts';
import { benchmarksFor } from '../../../src/host/dev/bench/benchmarks.ts';
import { comparisonResult, inTurns } from '../../../src/host/dev/bench/comparison.ts';
import { inOwnProcess } from '../../../src/host/dev/bench/own-process.ts';
import { inTemporaryFolder, runNode } from '../../../src/host/dev/bench/processes.ts';
import { startRealApiServer } from '../../../src/host/dev/bench/real-servers.ts';

const namesFor = (...asked: string[]) => benchmarksFor(asked).map(({ name }) => name);

it('runs the benchmark with 10,000 pods only when it is named', () => {
  expect(namesFor()).toContain('deploy-1000');
  expect(namesFor()).not.toContain('deploy-10000');
  expect(namesFor('deploy')).toEqual(['deploy-1000', 'deploy-scaling']);
  expect(namesFor('deploy-1000')).toEqual(['deploy-1000']);
  expect(namesFor('deploy-10000')).toEqual(['deploy-10000']);
});

it('says why it cannot compare with a real API server', async () => {
  const folder = mkdtempSync(join(tmpdir(), 'k8sd-path-'));
  onTestFinished(() => {
    vi.unstubAllEnvs();
    rmSync(folder, { recursive: true });
  });
  vi.stubEnv('PATH', folder);
  expect(await startRealApiServer()).toBe('it needs kube-apiserver and etcd in PATH');
  for (const name of ['etcd', 'kube-apiserver'])
    writeFileSync(join(folder, name), '#!/bin/sh\necho unknown flag >&2\nexit 1\n', { mode: 0o755 });
  expect(await startRealApiServer()).toBe('the etcd in PATH did not start: unknown flag');
});

it('measures two versions in turns and takes their medians', async () => {
  const figures = [9, 40, 1, 10, 5, 20];
  const next = async () => figures.shift()!;
  expect(await inTurns(3, next, next)).toEqual([5, 20]);
});

it.each([
  { measures: 'time', ours: 25, ratio: 4 },
  { measures: 'time', ours: 200, ratio: 0.5 },
  { measures: 'rate', ours: 150, ratio: 1.5 },
  { measures: 'rate', ours: 50, ratio: 0.5 },
  { measures: 'size', ours: 60, ratio: 0.6 },
  { measures: 'size', ours: 170, ratio: 1.7 },
] as const)('gives the ratio of a $measures of $ours to a base of 100, and no verdict', ({ measures, ours, ratio }) => {
  expect(comparisonResult({ name: 'any', unit: 'ms', measures }, ours, 100)).toEqual({
    ...{ name: 'any', value: ours, unit: 'ms', goal: 'none', ok: true, unjudged: true },
    ...{ peer: { name: 'base', value: 100 }, ratio },
  });
});

it.each([
  { sign: '≤', value: 2_200, ratio: 0.44, ok: true },
  { sign: '≤', value: 5_010, ratio: 1, ok: false },
  { sign: '≥', value: 5_000, ratio: 1, ok: true },
  { sign: '≥', value: 2_200, ratio: 0.44, ok: false },
] as const)('judges $value against a peer of 5,000 by the ratio: $sign 1 is $ok', ({ sign, value, ratio, ok }) => {
  const [own, peer] = [
    { name: 'any', value, unit: 'ms' },
    { name: 'real', value: 5_000 },
  ];
  expect(againstPeer(own, peer, [sign, 1])).toEqual({ ...own, peer, ratio, goal: `${sign} 1 × real`, ok });
});

it('gives no verdict without the peer, and says why', () => {
  const own = { name: 'any', value: 25, unit: 'ms' };
  const note = 'not compared: it needs real';
  expect(againstPeer(own, 'it needs real', ['≤', 1])).toEqual({ ...own, goal: 'none', ok: true, unjudged: true, note });
});

it('gives only the figure without a base', () => {
  const result = comparisonResult({ name: 'any', unit: 'ms', measures: 'time' }, 25);
  expect(result).toEqual({ name: 'any', value: 25, unit: 'ms', goal: 'none', ok: true, unjudged: true });
});

it('gives a process temporary folders, and a cache only on request', async () => {
  const print = ['-p', 'JSON.stringify(process.env)'];
  const plain = JSON.parse((await runNode(print)).output);
  expect(plain.K8SD_NO_CACHE).toBe('1');
  expect([plain.XDG_STATE_HOME, plain.XDG_CACHE_HOME].map(existsSync)).toEqual([false, false]);
  await inTemporaryFolder(async (cache) => {
    const { output } = await runNode(print, { cache });
    expect(JSON.parse(output)).toMatchObject({ K8SD_NO_CACHE: '', XDG_CACHE_HOME: cache });
  });
});

it('measures the memory of the process, not that of its parent', async () => {
  const own = Buffer.alloc(300 * 2 ** 20, 1);
  const { megabytes } = await runNode(['-e', 'Buffer.alloc(100 * 2 ** 20, 1)']);
  expect(megabytes).toBeGreaterThan(100);
  expect(megabytes).toBeLessThan(own.length / 2 ** 20);
});

it('ends a program in a terminal when it shows the text', async () => {
  const script =
    'console.log(["terminal", require("tty").isatty(0), process.stdout.isTTY].join()); setInterval(() => {}, 9)';
  expect((await runNode(['-e', script], { until: 'terminal' })).output).toBe('terminal,true,true\n');
});

it('gives no figure for a process that fails or never shows the text', async () => {
  await expect(runNode(['-e', 'throw new Error("broken")'])).rejects.toThrow('status 1: Error: broken');
  await expect(runNode(['-p', '"other"'], { until: 'ready' })).rejects.toThrow('other');
});

/** Its first benchmark leaves a busy thread and a timer behind, as the proof of an incident does. */
const BENCH = `
import { Worker } from 'node:worker_threads';
import { ownBenchmark, reportAndExit } from './host/dev/bench/own-process.ts';
import { InputError } from './platform/input-error.ts';
const benchmarks = {
  async untidy() {
    new Worker('for (;;);', { eval: true });
    setInterval(() => {}, 1);
    return { name: process.argv[2], value: process.pid };
  },
  async refused() { throw new InputError('it needs a quieter machine.'); },
  async killed() { process.kill(process.pid, 'SIGKILL'); },
};
await reportAndExit(benchmarks[ownBenchmark()]());`;

it('ends what a benchmark has started before it gives the result, or says why there is none', () =>
  inTemporaryFolder(async (folder) => {
    const outfile = join(folder, 'bench.mjs');
    const stdin = { contents: BENCH, resolveDir: join(import.meta.dirname, '../../../src') };
    await build({ stdin, outfile, bundle: true, format: 'esm', platform: 'node' });
    const { name, value: pid } = await inOwnProcess('untidy', [outfile, 'operand']);
    expect(name).toBe('operand');
    expect(() => process.kill(pid, 0)).toThrow('ESRCH');
    await expect(inOwnProcess('refused', [outfile])).rejects.toThrow('it needs a quieter machine.');
    await expect(inOwnProcess('killed', [outfile])).rejects.toThrow('its process ended with SIGKILL.');
  }));

it('writes each verdict and each missed limit into PERFORMANCE.md, and keeps no figure of an earlier run', () =>
  inTemporaryFolder(async (folder) => {
    const [script, page, program] = ['scripts/table.mjs', 'docs/PERFORMANCE.md', 'bin/k8s-descompuesto.cjs'] as const;
    cpSync(new URL('../../../scripts/performance-table.mjs', import.meta.url), join(folder, script));
    for (const name of ['docs', 'bin']) mkdirSync(join(folder, name));
    const rows = ['a', 'b', 'c', 'd', 'e'].map((name) => `| \`${name}\` | what | 1 ms | – |`);
    const head = ['', '| other benchmark that misses its limit | figure | compared with |', '|---|---|---|'];
    const misses = ['mended', 'skipped'].map((name) => `| \`${name}\` | 2 ms | limit: ≤ 1 ms, missed |`);
    writeFileSync(join(folder, page), ['Measured on: Old, Node 20.', ...rows, ...head, ...misses, ''].join('\n'));
    const results = [
      withoutGoal('a', 1_576.14, 'ms'),
      atMost('b', 19.48, 'ms', 25),
      atMost('c', 1_340, 'ms', 1_200),
      againstPeer({ name: 'd', value: 807.41, unit: 'ms' }, { name: 'real', value: 3_234 }, ['≤', 1]),
      atMost('mended', 1, 'ms', 1),
      againstPeer({ name: 'slow', value: 400, unit: 'puts/s' }, { name: 'real', value: 1_000 }, ['≥', 0.5]),
      { ...atMost('large', 900, 'MB', 800), peer: { name: 's CPU', value: 30 } },
    ];
    const report = JSON.stringify({ node: 'v24', cpu: 'New', results });
    // Like `bench`, it exits with 1 because a goal is missed.
    const bench = `console.error(...process.argv.slice(2)); console.log(${JSON.stringify(report)}); process.exitCode = 1`;
    writeFileSync(join(folder, program), bench);
    const { status, stderr } = spawnSync(process.execPath, [script], { cwd: folder, encoding: 'utf8' });
    expect([status, stderr]).toEqual([1, 'bench --json\ne has no result.\nskipped has no result.\n']);
    expect(readFileSync(join(folder, page), 'utf8').split('\n')).toEqual([
      `Measured on: New, ${availableParallelism()} cores, Node 24.`,
      '| `a` | what | 1,600 ms | – |',
      '| `b` | what | 19 ms | limit: ≤ 25 ms, met |',
      '| `c` | what | 1,300 ms | limit: ≤ 1,200 ms, missed |',
      '| `d` | what | 810 ms | 0.25 × real (3,200 ms); limit: ≤ 1 ×, met |',
      '| `e` | what | not measured | – |',
      ...head,
      '| `slow` | 400 puts/s | 0.4 × real (1,000 puts/s); limit: ≥ 0.5 ×, missed |',
      '| `large` | 900 MB | limit: ≤ 800 MB, missed |',
      '| `skipped` | not measured | – |',
      '',
    ]);
  }));
