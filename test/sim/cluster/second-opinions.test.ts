/** The invariants have their own matching of selectors and their own sum of requests. Both versions must follow the rules. */
import { expect, test } from 'vitest';
import { requestedBy } from '../../../src/sim/cluster/invariants/requested.ts';
import { selectedBy, selectsLabels } from '../../../src/sim/cluster/observe/selectors.ts';
import { findKind } from '../../../src/sim/k8s/api/kinds.ts';
import { podRequests } from '../../../src/sim/k8s/api/pods/pod-resources.ts';
import { matchesSelector, parseSelector, selectorOf } from '../../../src/sim/k8s/api/selector.ts';

const labels = { app: 'web', rank: '2' };
const pod = {
  apiVersion: 'v1',
  kind: 'Pod',
  metadata: { name: 'web', labels },
  spec: { nodeName: 'node-1' },
  status: {},
};

test.each([
  ['app', 'In', ['db', 'web'], true],
  ['tier', 'In', ['web'], false],
  ['app', 'NotIn', ['web'], false],
  ['tier', 'NotIn', ['web'], true],
  ['app', 'Exists', undefined, true],
  ['tier', 'Exists', undefined, false],
  ['app', 'DoesNotExist', undefined, false],
  ['tier', 'DoesNotExist', undefined, true],
])('%s %s %j selects app=web: %s', (key, operator, values, expected) => {
  const selector = { matchLabels: { rank: '2' }, matchExpressions: [{ key, operator, values }] };
  expect([selectsLabels(selector, labels), matchesSelector(selectorOf(selector), labels)]).toEqual([
    expected,
    expected,
  ]);
  expect(selectsLabels(selector, { app: 'web' })).toBe(false);
});

test.each([
  ['', true],
  ['app=web,!tier', true],
  ['app=web,tier', false],
  ['app!=web', false],
  ['tier notin (db)', true],
  ['rank>1,rank<3', true],
  ['rank>2', false],
  ['rank<2', false],
])('an informer with the label selector "%s" watches app=web,rank=2: %s', (labelSelector, expected) => {
  expect(selectedBy({ query: { labelSelector }, extraQuery: {} }, findKind('pod')!)(pod)).toBe(expected);
  const parsed = parseSelector(labelSelector);
  expect(parsed.ok ? matchesSelector(parsed.selector, labels) : parsed.error).toBe(expected);
});

test.each([
  ['spec.nodeName=node-1', true],
  ['spec.nodeName!=node-1', false],
  ['spec.nodeName=', false],
])('an informer with the field selector %s watches a pod on node-1: %s', (fieldSelector, expected) => {
  expect(selectedBy({ query: {}, extraQuery: { fieldSelector } }, findKind('pod')!)(pod)).toBe(expected);
});

const asks = (cpu: string) => ({ name: 'c', resources: { requests: { cpu } } });
const sidecar = (cpu: string) => ({ ...asks(cpu), restartPolicy: 'Always' as const });

test.each([
  ['containers add up', {}, 300],
  ['a smaller init container does not count', { initContainers: [asks('250m')] }, 300],
  ['a larger init container counts alone', { initContainers: [asks('1'), asks('500m')] }, 1000],
  ['a sidecar runs beside the containers', { initContainers: [sidecar('50m')] }, 350],
  ['a sidecar runs beside later init containers', { initContainers: [sidecar('50m'), asks('1')] }, 1050],
  ['a sidecar does not run beside earlier ones', { initContainers: [asks('1'), sidecar('50m')] }, 1000],
  [
    "the pod's own request replaces the sum, and the overhead is added",
    { ...asks('2'), overhead: { cpu: '10m' } },
    2010,
  ],
])('requests: %s', (_, more, cpu) => {
  const spec = { containers: [asks('100m'), asks('200m')], ...more };
  expect([requestedBy(spec), podRequests(spec)]).toEqual([{ cpu }, { cpu }]);
});
