/** `verify` names a picture that does not exist, and a replay that has no picture to play in. */
import { expect, test } from 'vitest';
import { laterPartsAt, pictureAt, showsMechanism } from '../../../../src/lessons/format/lesson/pictures.ts';
import { provePictures } from '../../../../src/lessons/verify/prove-pictures.ts';
import { createWorld, NAMED_CLUSTERS } from '../../../../src/sim/cluster/world.ts';
import { lessons } from '../../all-lessons.ts';
import { fakeLesson } from '../../fake-lesson.ts';

test('unknown pictures and a replay without a mechanism fail', () => {
  const lesson = lessons.find(({ id }) => id === 'etcd')!;
  const world = createWorld(NAMED_CLUSTERS.single, 1);
  const failed = (picture: string[]) => provePictures({ ...lesson, picture }, world).map(({ name }) => name);
  expect(failed(['close-up/etcd', 'chart/kubelet', 'chart/pod'])).toEqual([]);
  expect(failed(['close-up/nope', 'chart/x'])).toEqual(['picture close-up/nope', 'picture chart/x']);
  expect(failed(['chart/pod', 'laptop', 'node-1', 'rules/node-1', 'cause:secret/key'])).toEqual([]);
  expect(failed(['chart/pod', 'lables', 'probes/web', 'service/'])).toEqual([
    'picture lables',
    'picture probes/web',
    'picture service/',
  ]);
  expect(failed(['machines'])).toEqual(['step write: slowly', 'step elect: slowly']);
});

test("a step's picture lasts from that step on, and the last step's mechanism takes room only there", () => {
  const steps = [{ id: 'a' }, { id: 'b', picture: ['dns'] }, { id: 'c' }, { id: 'd', picture: ['etcd', 'chart/pod'] }];
  const lesson = fakeLesson(steps, { picture: ['etcd'] });
  expect([0, 1, 2].map((index) => pictureAt(lesson, index))).toEqual([['etcd'], ['dns'], ['dns']]);
  expect([2, 3].map((index) => showsMechanism(lesson, index))).toEqual([false, true]);
  expect(showsMechanism(fakeLesson([...steps, { id: 'e' }]), 0)).toBe(true);
  expect(showsMechanism({ ...lesson, project: {} as never }, 3)).toBe(false);
});

test('a part is left out until the step that introduces it', () => {
  const lesson = fakeLesson([{ id: 'a' }, { id: 'b', introduces: ['veth'] }, { id: 'c', introduces: ['routes'] }]);
  expect([0, 1, 2].map((index) => laterPartsAt(lesson, index))).toEqual([['veth', 'routes'], ['routes'], []]);
});
