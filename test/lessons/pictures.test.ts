/** `verify` names a picture that does not exist, and a replay that has no picture to play in. */
import { expect, test } from 'vitest';
import { provePictures } from '../../src/lessons/verify/prove-pictures.ts';
import { createWorld, NAMED_CLUSTERS } from '../../src/sim/cluster/world.ts';
import { lessons } from './all-lessons.ts';

test('unknown pictures and a replay without a mechanism fail', () => {
  const lesson = lessons.find(({ id }) => id === 'etcd')!;
  const world = createWorld(NAMED_CLUSTERS.single, 1);
  const failed = (picture: string[]) => provePictures({ ...lesson, picture }, world).map(({ name }) => name);
  expect(failed(['close-up/etcd', 'chart/kubelet', 'chart/pod'])).toEqual([]);
  expect(failed(['close-up/nope', 'chart/x'])).toEqual(['picture close-up/nope', 'picture chart/x']);
  expect(failed(['machines'])).toEqual(['step write: slowly', 'step elect: slowly']);
});
