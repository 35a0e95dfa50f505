/** The judge, the hints and the trail find pods by their owners, and objects by their namespaces. */
import { beforeAll, expect, test } from 'vitest';
import { nodeFiles } from '../../../src/host/nodejs/files.ts';
import { viewOf } from '../../../src/lessons/goals/cluster-view.ts';
import { draftOf } from '../../../src/lessons/incidents/draft.ts';
import { hopNow } from '../../../src/lessons/incidents/hop.ts';
import { isReleaseUnderWay } from '../../../src/lessons/incidents/judge/service.ts';
import { startOf } from '../../../src/lessons/incidents/system-world.ts';
import { afterCommand, linkNumber } from '../../../src/lessons/incidents/trail.ts';
import { setUp } from '../../../src/lessons/start/set-up.ts';
import { runIn } from '../../../src/lessons/start/unseen.ts';
import type { World } from '../../../src/sim/cluster/world.ts';
import { fixedCatalogue } from './fixed-catalogue.ts';

const draft = draftOf(fixedCatalogue('shop', 'store-selector'), { seed: 1, level: 1 }, 0)!;
let world: World;

beforeAll(async () => {
  ({ world } = await setUp(startOf(draft.system), nodeFiles));
  const { stderr } = await runIn(
    world,
    `kubectl create deploy api-docs --image=nginx:1.277
    kubectl run api-debug --image=nginx:1.27 --overrides='{"spec":{"nodeSelector":{"disk":"none"}}}'
    kubectl -n default create deploy api --image=nginx:1.27 --replicas=0
    kubectl patch deploy api -p '{"spec":{"template":{"spec":{"readinessGates":[{"conditionType":"later"}]}}}}'
    sleep 15`,
  );
  expect(stderr).toBe('');
}, 120_000);

test('the judge waits for a slow release of api, although api-docs cannot pull its image', () => {
  expect(isReleaseUnderWay(world, draft.system, world.now)).toBe(true);
});

test('a hint does not take the pending pod api-debug for a pod of api', async () => {
  expect(await hopNow(world, draft, nodeFiles)).toEqual({ kind: 'pods', at: 'api', state: 'unready' });
});

test.each([
  ['kubectl get deploy api', true],
  ['kubectl get deploy -A', true],
  ['kubectl get $(kubectl get pods -l app=api -o name)', true],
  ['kubectl get pod api-debug', false],
  ['kubectl get deploy -l app=api-docs', false],
  ['kubectl -n default get deploy api', false],
])('%s reads the Deployment shop/api: %s', async (line, expected) => {
  const before = world.inputCount;
  const { stdout: output } = await runIn(world, line);
  const ran = { line, output, atUs: world.now, inputs: world.inputsSince(before), cluster: viewOf(world) };
  const causes = draft.causes.map((cause) => ({ ...cause, subject: 'Deployment/shop/api' }));
  const { seen } = afterCommand(
    { beganAtUs: 0, commands: 0, seen: {}, gone: [] },
    { ...draft, causes },
    ran,
    undefined,
  );
  expect(linkNumber(0, 'object') in seen).toBe(expected);
});
