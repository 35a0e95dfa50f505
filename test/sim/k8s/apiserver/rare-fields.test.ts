/** Wrong values in fields that few objects have. */
import { expect, it } from 'vitest';
import { CORE, create, DRY, objectOf, pod, verdict, worldWith } from './requests.ts';

const world = worldWith();
const OLD = 'scheduler.alpha.kubernetes.io';
const node = (fields: object, annotations = {}) => ({ metadata: { name: 'a', annotations }, ...fields });
const autoscaler = {
  metadata: { name: 'a' },
  spec: {
    scaleTargetRef: { apiVersion: 'apps/v1', kind: 'Deployment', name: 'a' },
    maxReplicas: 1,
    behavior: { scaleUp: { policies: [] } },
  },
};

it.each([
  [
    'a wrong Windows domain',
    `${CORE}/pods`,
    pod('a', { securityContext: { windowsOptions: { runAsUserName: '.a\\b' } } }),
    'Domain',
  ],
  [
    'tolerations that are no JSON',
    `${CORE}/pods`,
    pod('a', {}, { annotations: { [`${OLD}/tolerations`]: '[' } }),
    'unexpected end',
  ],
  [
    'a taint without an effect',
    '/api/v1/nodes',
    node({}, { [`${OLD}/taints`]: '[{"key":"a"}]' }),
    'effect: Required value',
  ],
  ['a feature in lower case', '/api/v1/nodes', node({ status: { declaredFeatures: ['a'] } }), 'invalid feature name'],
  [
    'no scaling policies',
    '/apis/autoscaling/v2/namespaces/default/horizontalpodautoscalers',
    autoscaler,
    'at least one Policy',
  ],
])('refuses %s', (_what, path, body, error) => {
  expect(verdict(world.post(path, body, DRY))).toMatch(new RegExp(`^422 .*${error}`));
});

it('raises the generation for an empty struct, but not for an empty map or list', () => {
  const path = `${CORE}/podtemplates`;
  create(world, path, { metadata: { name: 'a' }, template: pod('a') });
  const after = (spec: object) => objectOf(world.patch(`${path}/a`, { template: { spec } })).metadata.generation;
  expect([after({ nodeSelector: {}, tolerations: [] }), after({ affinity: {} })]).toEqual([1, 2]);
});
