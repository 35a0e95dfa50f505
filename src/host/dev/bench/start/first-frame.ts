/** Time from start to the first frame, compared with the start of Node itself. */
import { spawn } from 'node:child_process';
import { join } from 'node:path';
import { againstPeer, type Benchmark, type BenchResult, median } from '../benchmark.ts';
import { firstFrameVariable } from '../first-frame-variable.ts';
import { inTemporaryFolder } from '../processes.ts';

const rounds = 9;

export const firstFrameBenchmarks: readonly Benchmark[] = [
  {
    name: 'first-frame-warm',
    what: 'Time from process start to the first frame of the tutor, with cached compiled code (every start but the first).',
    run: () => measureFirstFrame('first-frame-warm', false, 3),
  },
  {
    name: 'first-frame-cold',
    what: 'The same without cached compiled code: the first start, and on Node 20 every start.',
    run: () => measureFirstFrame('first-frame-cold', true, 3),
  },
];

async function measureFirstFrame(name: string, isCold: boolean, limit: number): Promise<BenchResult> {
  const script = process.argv[1] ?? '';
  const ours: number[] = [];
  const bare: number[] = [];
  await inTemporaryFolder(async (cache) => {
    if (!isCold) await start([script], cache);
    for (let round = 0; round < rounds; round++) {
      bare.push(await start(['-e', '0'], cache));
      ours.push(await start([script], isCold ? join(cache, String(round)) : cache));
    }
  });
  return againstPeer({ name, value: median(ours), unit: 'ms' }, { name: 'node -e 0', value: median(bare) }, [
    '≤',
    limit,
  ]);
}

/** @returns milliseconds from process start to its first output, or to its exit when it prints nothing */
function start(args: readonly string[], cache: string): Promise<number> {
  const from = performance.now();
  const child = spawn(process.execPath, args, {
    stdio: ['ignore', 'pipe', 'ignore'],
    env: {
      ...process.env,
      [firstFrameVariable]: '120x40',
      NODE_COMPILE_CACHE: cache,
      XDG_STATE_HOME: cache,
      XDG_CACHE_HOME: cache,
    },
  });
  let seenAt: number | undefined;
  child.stdout.on('data', () => {
    seenAt ??= performance.now();
  });
  return new Promise((resolve, reject) => {
    child.on('error', reject);
    child.on('close', () => resolve((seenAt ?? performance.now()) - from));
  });
}
