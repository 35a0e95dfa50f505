/** Machines that are not a cluster yet are not shown as broken. */
import { expect, test } from 'vitest';
import { createWorld, NAMED_CLUSTERS } from '../../../../src/sim/cluster/world.ts';
import { clusterRemark } from '../../../../src/ui/cluster/cluster-map.ts';
import { createClusterReader } from '../../../../src/ui/cluster/cluster-view.ts';

test('bare machines are well although no kubelet runs', () => {
  const world = createWorld(NAMED_CLUSTERS.bare, 1);
  const look = createClusterReader(() => world);
  for (let i = 0; i < 6; i++) {
    world.advance(7_000_000);
    expect(clusterRemark(look(), 'en')).toBe('3 nodes · 0 pods · all well');
  }
});
