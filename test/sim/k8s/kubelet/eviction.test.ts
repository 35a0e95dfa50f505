import { expect, it } from 'vitest';
import { simplePod, testCluster } from './cluster.ts';

it('evicts the pod with the lowest priority first', () => {
  const cluster = testCluster();
  // The order of creation differs from that of the priorities in both directions.
  const priorities = { middle: 200, low: 100, high: 300 };
  for (const [name, value] of Object.entries(priorities)) {
    cluster.ask('POST', '/apis/scheduling.k8s.io/v1/priorityclasses', { metadata: { name }, value });
    cluster.create(simplePod(name, {}, { nodeName: 'node-1', priorityClassName: name }));
  }
  cluster.run(15);
  cluster.world.kernel.state.hosts.get('node-1')!.diskFull = true;
  const evicted = new Set<string>();
  for (let second = 0; second < 90 && evicted.size < 3; second += 3) {
    cluster.run(3);
    for (const name of Object.keys(priorities)) if (cluster.pod(name)?.status?.reason === 'Evicted') evicted.add(name);
  }
  expect([...evicted]).toEqual(['low', 'middle', 'high']);
});
