/** How long a learner waits for an incident or an exercise, and what an open incident costs. Each run is a new process. */
import { readdirSync } from 'node:fs';
import { InputError } from '../../../../platform/input-error.ts';
import { SNAPSHOT_ENDING } from '../../../../platform/snapshot-name.ts';
import { atMost, type Benchmark } from '../benchmark.ts';
import { compared } from '../comparison.ts';
import { FAILED_STATUS, inTemporaryFolder, missingBuild, ownVersion, runProgram } from '../processes.ts';

const time = { unit: 'ms CPU', measures: 'time' } as const;
const PROMPT = 'laptop:~$';
/** Each version draws other incidents from them, so one seed would compare unequal work. */
const SEEDS = [1, 2, 3, 4, 5, 6, 7];

const incident = (seed: number) => ['incident', '--seed', String(seed)];

const withEachSeed = (until: string) => async (version: string) => {
  const left = [...SEEDS];
  return async () => (await runProgram(version, incident(left.shift() ?? 1), { until })).cpuMs;
};

const practising = (until: string) => async (version: string) => async () =>
  (await runProgram(version, ['practice', 'hardening'], { until })).cpuMs;

async function backgroundPerStart(seed: number, cache: string): Promise<number> {
  const { backgroundMs = Number.NaN, cpuMs } = await runProgram(ownVersion, incident(seed), {
    cache,
    until: PROMPT,
    mayFinish: true,
  });
  // The thread has a time limit, and an unfinished proof would look cheap.
  if (!readdirSync(cache, { encoding: 'utf8', recursive: true }).some((name) => name.endsWith(SNAPSHOT_ENDING)))
    throw new InputError(`the proof of incident ${seed} did not end. Try it on a quieter machine.`, FAILED_STATUS);
  return backgroundMs / cpuMs;
}

export const incidentBenchmarks: readonly Benchmark[] = [
  compared(
    {
      name: 'incident-text',
      what: 'CPU time of `incident --seed N` until its system is described on the screen, without the cache. The median of seven seeds.',
      ...time,
      rounds: SEEDS.length,
    },
    withEachSeed('namespace'),
  ),
  compared(
    { name: 'incident-first', what: 'The same until its prompt.', ...time, rounds: SEEDS.length },
    withEachSeed(PROMPT),
  ),
  compared(
    {
      name: 'incident-prepared',
      what: 'The same for an incident that the tutor has put into the cache.',
      ...time,
      rounds: 5,
    },
    async (version, cache) => {
      await runProgram(version, incident(1), { cache, until: PROMPT, mayFinish: true });
      return async () => (await runProgram(version, incident(1), { cache, until: PROMPT })).cpuMs;
    },
  ),
  {
    name: 'incident-background',
    what: 'CPU time that an untouched incident uses in the background, divided by that until its prompt, with an empty cache. The worst of three seeds.',
    missingTool: missingBuild,
    async run() {
      const ratios: number[] = [];
      for (const seed of SEEDS.slice(0, 3))
        ratios.push(await inTemporaryFolder((cache) => backgroundPerStart(seed, cache)));
      return atMost('incident-background', Math.max(...ratios), '× its start', 6);
    },
  },
  compared(
    {
      name: 'practice-text',
      what: 'CPU time of `practice hardening` until its first task is on the screen, without the cache.',
      ...time,
      rounds: 5,
    },
    practising('intruder'),
  ),
  compared({ name: 'practice-open', what: 'The same until its prompt.', ...time, rounds: 5 }, practising(PROMPT)),
];
