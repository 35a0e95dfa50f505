/** The page's gauges of a node, on a plain scene. */
import { expect, test } from 'vitest';
import { noAttention } from '../../../../src/ui/pictures/scene/cluster-scene.ts';
import { drawByNode } from '../../../../src/ui/web/drawing/by-node/draw-by-node.ts';
import { node, website } from '../../ink/scene/by-node-samples.ts';
import { detail, owner, pod } from '../../pictures/scene/samples.ts';

test.each([
  ['laptop', { width: 858, height: 541 }],
  ['phone', { width: 362, height: 200 }],
])('on a %s, a node shows what is reserved and what is used', (_, room) => {
  const loads = ['cpu', 'memory'].map((name) => detail('resource', name, '2 of 4', { share: 0.5, usedShare: 0.1 }));
  const pods = ['aaaaa', 'bbbbb'].map((name) => pod(name, 'ready', [detail('resource', 'requests', '1 CPU')]));
  const menu = owner('Deployment', 'menu', []);
  const scene = website([], {
    visitors: [],
    entrances: [],
    nodes: [node('node-1', pods, { details: loads })],
    objects: [menu],
    isClosed: true,
    askedDetails: ['resource'],
    attention: { ...noAttention, changed: [menu.key] },
  });
  const { frames, shapes } = drawByNode(scene, room);
  const chips = [...frames, ...shapes].flatMap((shape) => shape.chips ?? []);
  const shares = chips.filter(({ kind }) => kind === 'level').map(({ width }) => width / (chips[0]?.width ?? 0));
  expect(shares).toEqual([0.5, 0.1, 0.5, 0.1].map((share) => expect.closeTo(share)));
});
