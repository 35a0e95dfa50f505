/** Descriptions of the cluster for screen readers. */
import { expect, test } from 'vitest';
import { describeChanges, describeCluster } from '../../../src/ui/cluster/describe/describe-cluster.ts';
import type { ClusterView } from '../../../src/ui/cluster/parts-view.ts';
import { fakeCluster } from './fake-cluster.ts';

test('the description has a summary, then only unhealthy items', () => {
  const sentences = describeCluster(fakeCluster, 'en', false);
  expect(sentences[0]).toBe('4 nodes, 5 pods, 2 services.');
  expect(sentences).toContain('Node node-2 is NotReady.');
  expect(sentences).toContain('Pod default/web-7d4b9c6f5-fghij on node-3: CrashLoopBackOff, 0/1 ready.');
  expect(sentences.join()).not.toContain('node-1');
  expect(describeCluster(fakeCluster, 'en', true).join()).toContain('cp-1/etcd is leader.');
  expect(sentences.join()).not.toMatch(/[│●\x1b]/);
});

test('each change is reported once; many changes are only counted', () => {
  const [pod, ...others] = fakeCluster.pods;
  if (!pod) throw new Error('no pod');
  const after: ClusterView = { ...fakeCluster, pods: [{ ...pod, state: 'Terminating' }, ...others.slice(1)] };
  expect(describeChanges(fakeCluster, after, 'en')).toEqual([
    'default/web-7d4b9c6f5-abcde: no longer Running, now Terminating.',
    'Gone: default/web-7d4b9c6f5-fghij.',
  ]);
  expect(describeChanges(fakeCluster, fakeCluster, 'en')).toEqual([]);
  const many = Array.from({ length: 30 }, (_, index) => ({ ...pod, name: `web-${index}` }));
  const told = describeChanges(fakeCluster, { ...fakeCluster, pods: [...fakeCluster.pods, ...many] }, 'en');
  expect(told).toHaveLength(8);
  expect(told.at(-1)).toBe('And 23 more changes.');
});
