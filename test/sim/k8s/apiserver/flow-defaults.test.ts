import { expect, it } from 'vitest';
import { objectOf, worldWith } from './requests.ts';

const SCHEMAS = '/apis/flowcontrol.apiserver.k8s.io/v1/flowschemas';

it('restores default FlowSchemas within a minute, unless their annotation forbids it', () => {
  const world = worldWith();
  const spec = { matchingPrecedence: 77 };
  world.delete(`${SCHEMAS}/probes`);
  world.patch(`${SCHEMAS}/system-nodes`, { spec });
  world.patch(`${SCHEMAS}/kube-scheduler`, {
    metadata: { annotations: { 'apf.kubernetes.io/autoupdate-spec': 'false' } },
    spec,
  });
  world.run(60);
  const found = ['probes', 'system-nodes', 'kube-scheduler'].map(
    (name) => objectOf(world.get(`${SCHEMAS}/${name}`))['spec'],
  );
  expect(found).toMatchObject([{ matchingPrecedence: 2 }, { matchingPrecedence: 500 }, spec]);
});
