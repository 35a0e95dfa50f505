import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { defineConfig } from 'vitest/config';
import { bundledSource } from './test/support/bundled-source.ts';
import { earlyFailures } from './test/support/early-failures.ts';
import { canRunKubectl, KUBECTL_PLATFORM, reportSkipped } from './test/support/tools.ts';

/** `npm test` leaves them to `npm run test:slow`, because each takes more than about three seconds. */
const slow = ['test/**/*.slow.test.{ts,tsx}'];
/** `.ci/run full` adds them. */
const full = ['test/**/*.full.test.ts'];
/** It takes minutes, and has a stage of its own in `.ci/run`. */
const solvable = ['test/lessons/all-solvable.test.ts'];
/** Replaces modules of `src`, so it must load them one by one. */
const alone = ['test/host/dev/fuzz/etcd-fuzzer.slow.test.ts'];
/** Only the mode `systems` runs them, because they need Wine, two more browsers and other runtimes. */
const systems = 'test/systems/*.test.ts';
const common = {
  execArgv: [
    // A larger young generation saves a tenth of the simulation's time.
    '--min-semi-space-size=64',
    '--max-semi-space-size=64',
    // These save another twentieth when all cores are busy.
    '--initial-old-space-size=1024',
    '--no-flush-bytecode',
    '--single-threaded-gc',
  ],
  // A machine that is busy with other things is slow, not wrong.
  testTimeout: 180_000,
  hookTimeout: 180_000,
} as const;

/** They compare a list or a table with the code that it follows from. `npm run generate` lets them rewrite it. */
const generators = [
  'test/rules/generated.slow.test.ts',
  'test/rules/imports.test.ts',
  'test/lessons/content.slow.test.ts',
  'test/lessons/reference.test.ts',
  'test/ui/ink/input/keymap.test.ts',
];

/** The slow tests of which `.ci/run` runs only a sample. */
const sweeps = testsWith(/\.slow\.test\.tsx?$/, '/support/sweep.ts');
/** They have a part of their own in `.ci/run full`, which installs Go. */
const go = testsWith(/\.full\.test\.ts$/, 'hasGo()');

/** The files that run the real kubectl or helm, if this machine cannot. They are left out whole, because their setup may need those too. */
function testsWithoutKubectl(): string[] {
  if (canRunKubectl()) return [];
  reportSkipped(KUBECTL_PLATFORM);
  const uses = ['/real-tools.ts', '/compare-kubectl.ts', '.kubectl('];
  return uses.flatMap((text) => testsWith(/\.(slow|full)\.test\.ts$/, text));
}

function testsWith(ending: RegExp, text: string): string[] {
  return readdirSync(join(import.meta.dirname, 'test'), { recursive: true, encoding: 'utf8' })
    .filter((path) => ending.test(path))
    .map((path) => `test/${path}`)
    .filter((path) => readFileSync(join(import.meta.dirname, path), 'utf8').includes(text));
}

/** By mode. Those of `old-node` depend most on Node's version. */
const INCLUDED: Readonly<Record<string, string[]>> = {
  generate: generators,
  slow,
  full,
  changed: [...slow, ...full],
  go,
  sweeps,
  solvable,
  'old-node': ['test/host/library/*.test.ts', 'test/host/serve/{protocol,etcd}.slow.test.ts'],
  systems: [systems, 'test/host/library/{clients,webhooks}.slow.test.ts'],
};

export default defineConfig(({ mode }) => {
  const isQuick = mode === 'quick';
  const isGenerating = mode === 'generate';
  const isSystems = mode === 'systems';
  const unrunnable = isQuick || isGenerating ? [] : testsWithoutKubectl();
  return {
    test: {
      // Many of the slow tests wait for a terminal, a browser or a real client.
      maxWorkers: isQuick || isSystems ? 2 : 3,
      globalSetup: ['test/support/environment.ts', ...(isSystems ? ['test/systems/setup.ts'] : [])],
      projects: [
        // Loading the simulation anew for each file would take minutes.
        {
          // Without a mode, people mostly run single files, whose errors come at once anyway.
          plugins: [bundledSource(), ...(mode === 'test' ? [] : [earlyFailures()])],
          oxc: { jsx: { development: false } },
          test: {
            ...common,
            ...(isSystems && { execArgv: [...common.execArgv, '--throw-deprecation'], testTimeout: 600_000 }),
            // As in the package. React's development build draws a frame half as fast.
            env: {
              NODE_ENV: 'production',
              ...(isGenerating && { UPDATE_GOLDEN: '1' }),
              ...(isQuick && { K8SD_QUICK: '1' }),
            },
            name: 'together',
            isolate: false,
            setupFiles: ['descriptions', 'child-timeouts', 'coverage', 'endless-work'].map(
              (name) => `test/support/${name}.ts`,
            ),
            include: INCLUDED[mode] ?? ['test/**/*.test.{ts,tsx}'],
            exclude: isSystems
              ? []
              : [
                  systems,
                  ...unrunnable,
                  ...(isQuick ? [...slow, ...full, ...solvable] : alone),
                  ...(mode === 'full' || mode === 'changed' ? go : []),
                ],
          },
        },
        {
          test: {
            ...common,
            name: 'alone',
            include: ['slow', 'changed', 'test'].includes(mode) ? alone : [],
          },
        },
      ],
    },
  };
});
