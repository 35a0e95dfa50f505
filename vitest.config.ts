import { spawnSync } from 'node:child_process';
import { defineConfig } from 'vitest/config';
import { BaseSequencer, type TestSpecification } from 'vitest/node';
import { bundledSource } from './test/bundled-source.ts';
import { isInSample, isWhole } from './test/sample.ts';
import { ALTERNATING_FILES, SAMPLING_FILES, SLOW_FILES } from './test/slow-files.ts';

/** Replaces modules of `src`, so it must load them one by one. */
const alone = ['test/dev/fuzz/etcd-fuzzer.test.ts'];
const common = {
  pool: 'threads',
  // A machine that is busy with other things is slow, not wrong.
  testTimeout: 180_000,
  hookTimeout: 180_000,
} as const;

/** `npm test` runs a sample of the slow cases that changes with every commit; see test/sample.ts. */
function turnOf(mode: string): string | undefined {
  if (mode !== 'sample') return undefined;
  const { stdout } = spawnSync('git', ['rev-list', '--count', 'HEAD'], { encoding: 'utf8' });
  return String(Number(stdout ?? 0));
}

/** Without the times of an earlier run, Vitest starts with the largest files, but the slowest ones are small. */
class SlowFirst extends BaseSequencer {
  override async sort(files: TestSpecification[]): Promise<TestSpecification[]> {
    // A worker keeps its modules only within one project, so the files of a project stay together.
    const first = [...alone, ...SAMPLING_FILES, ...SLOW_FILES];
    const rankOf = ({ moduleId }: TestSpecification) => {
      const index = first.findIndex((path) => moduleId.endsWith(`/${path}`));
      return index < 0 ? first.length : index;
    };
    return (await super.sort(files)).sort((a, b) => rankOf(a) - rankOf(b));
  }
}

export default defineConfig(({ mode }) => {
  const turn = turnOf(mode);
  const leftOut = isWhole(turn)
    ? ALTERNATING_FILES.filter((_, index) => turn !== undefined && (index + Number(turn)) % 2 === 1)
    : SLOW_FILES.filter((_, index) => !isInSample(index, turn));
  return {
    test: {
      maxWorkers: 2,
      globalSetup: 'test/environment.ts',
      sequence: { sequencer: SlowFirst },
      projects: [
        // Loading the simulation anew for each file would take minutes.
        {
          plugins: [bundledSource()],
          test: {
            ...common,
            env: turn === undefined ? {} : { K8SD_TURN: turn },
            name: 'together',
            isolate: false,
            setupFiles: 'test/descriptions.ts',
            include: ['test/**/*.test.{ts,tsx}'],
            exclude: [...alone, ...leftOut],
          },
        },
        { test: { ...common, name: 'alone', include: alone, exclude: leftOut } },
      ],
    },
  };
});
