/** The same work gives the same result on a fast and on a slow computer. */
import { createHash } from 'node:crypto';
import { expect, test } from 'vitest';
import { nodeFiles } from '../../../src/host/nodejs/files.ts';
import { openCatalogue } from '../../../src/lessons/incidents/catalogue.ts';
import { draftOfCause } from '../../../src/lessons/incidents/draft.ts';
import { judgeMorning } from '../../../src/lessons/incidents/judge/morning.ts';
import { judgeService } from '../../../src/lessons/incidents/judge/service.ts';
import { taskOfDraft } from '../../../src/lessons/incidents/task.ts';
import { symptomIn } from '../../../src/lessons/incidents/visit.ts';
import { enter } from '../../../src/lessons/start/prepare.ts';
import { setUp } from '../../../src/lessons/start/set-up.ts';
import { runIn } from '../../../src/lessons/start/unseen.ts';
import type { World } from '../../../src/sim/cluster/world.ts';
import { sweep } from '../../support/sweep.ts';
import { ELECTION_WITH_JOB, tryElection } from '../projects/election.ts';

const all = openCatalogue(nodeFiles);
const systems = all.systems.filter(({ id }) => id === 'shop');
const draft = draftOfCause({ ...all, systems }, all.causes.find(({ id }) => id === 'cpu-throttled')!, 1)!;
const { world: crowded } = await setUp(taskOfDraft(draft, nodeFiles), nodeFiles);

const chainOf = ({ kernel: { state } }: World) => [state.now, state.steps, state.hashLow, state.hashHigh];

type Work = (world: World) => Promise<unknown>;

/** @param tickMs  real time between two readings of the clock: with 0 no slice of work ever ends, with 50 each ends at once */
async function hashAt(tickMs: number, work: Work): Promise<string> {
  const { now } = performance;
  let nowMs = performance.now();
  performance.now = () => (nowMs += tickMs);
  try {
    const world = crowded.fork();
    const result = await work(world);
    return createHash('sha256')
      .update(JSON.stringify([result, chainOf(world)]))
      .digest('hex');
  } finally {
    performance.now = now;
  }
}

const script =
  (text: string, expected: string, limitSeconds?: number): Work =>
  async (world) => {
    const result = await runIn(world, text, limitSeconds);
    expect(result.stdout).toContain(expected);
    return result;
  };

const WORKS: Readonly<Record<string, Work>> = {
  'the symptom of an incident with a crowd': (world) => symptomIn(world, draft),
  'the judge': async (world) => {
    await runIn(world, 'kubectl scale deploy api --replicas=7; sleep 40');
    return [await judgeService(world, draft, nodeFiles), await judgeMorning(world, draft, nodeFiles)];
  },
  why: script('why deployment/api', 'throttled'),
  "a project's trial": async () => {
    // Only a trial that fails returns its world. Here every copy leads.
    const result = await tryElection(ELECTION_WITH_JOB.replace('&& break', '; break'), 'claim');
    return [result.detail, result.log, chainOf(result.world!)];
  },
  'several log streams': script('timeout 1 kubectl logs -f -n kube-system -l tier=control-plane --prefix', '[pod/'),
  'jobs that wake at the same moment': script(
    'for job in 1 2 3; do (for i in 1 2 3; do sleep .1; echo $job $(timeout .1 kubectl get ns default -o name); done) & done; wait',
    '3 namespace/default',
  ),
  'a trap that never ends': script(`trap 'while :; do echo on; sleep .001; done' EXIT; sleep 9`, 'on', 0.1),
  'a wait beside a job': async (world) => {
    const { gateway, shell } = enter(world);
    const type = (line: string) => shell.run(line, () => {}, new AbortController().signal);
    await type('sleep 2 &');
    await gateway.sleep(500);
    const chain = chainOf(world);
    await type('wait');
    return chain;
  },
};

/** The judge and `why` take many times as long as all others together. */
const works = sweep(Object.entries(WORKS), ([name]) => name !== 'the judge' && name !== 'why');

test.each(works)('%s has one hash with a fast and a slow real clock', async (_, work) => {
  expect(await hashAt(50, work)).toBe(await hashAt(0, work));
});
