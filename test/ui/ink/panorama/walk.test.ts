import { expect, test } from 'vitest';
import { walk } from '../../../../src/ui/ink/panorama/walk.ts';

const items = [
  { id: 'api', x: 40, y: 1, width: 20 },
  { id: 'etcd', x: 80, y: 1, width: 20 },
  { id: 'scheduler', x: 1, y: 4, width: 20 },
  { id: 'node/node-1', x: 30, y: 9, width: 10 },
  { id: 'node-1/kubelet', x: 30, y: 10, width: 10 },
  { id: 'node/node-2', x: 60, y: 9, width: 10 },
];

test('the arrow keys select the next item in their direction', () => {
  expect(walk(items, 'api', 'right')).toBe('etcd');
  expect(walk(items, 'api', 'left')).toBe('scheduler');
  expect(walk(items, 'api', 'down')).toBe('node/node-1');
  expect(walk(items, 'node/node-1', 'down')).toBe('node-1/kubelet');
  expect(walk(items, 'node/node-1', 'right')).toBe('node/node-2');
  expect(walk(items, 'node/node-2', 'up')).toBe('api');
});

test('without an item in that direction the selection stays; if the selected item is gone, it starts over', () => {
  expect(walk(items, 'etcd', 'right')).toBe('etcd');
  expect(walk(items, 'pod/default/gone', 'left')).toBe('api');
  expect(walk([], 'etcd', 'left')).toBe('etcd');
});
