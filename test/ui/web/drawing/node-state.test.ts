/** Where the page says that a node is in trouble, on a plain scene. */
import { expect, test } from 'vitest';
import { broken, emptyPlace } from '../../../../src/ui/pictures/facts/thing.ts';
import { drawByNode } from '../../../../src/ui/web/drawing/by-node/draw-by-node.ts';
import { node, website } from '../../ink/scene/by-node-samples.ts';
import { pod } from '../../pictures/scene/samples.ts';

function drawnWithout(word: string, width: number) {
  const dead = node('node-1', [pod('aaaaa', 'gone', [], emptyPlace(word))], {
    ...broken(word),
    isMissing: true,
    parts: [],
  });
  const nodes = [dead, node('node-2', [pod('bbbbb')]), node('node-3', [pod('ccccc')])];
  const { frames, shapes } = drawByNode(website([], { nodes }), { width, height: 420 });
  const all = [...frames, ...shapes];
  const said = all.flatMap(({ labels }) => labels).filter(({ text }) => text.includes(word));
  return { said, box: all.find(({ key }) => key === dead.key)! };
}

test('a node without power says so once, and its pods do not repeat it', () => {
  expect(drawnWithout('no power', 620).said).toHaveLength(1);
});

test.each([540, 700, 860])('at %i px, the state stays clear of the wire that comes down to the pod', (width) => {
  const { said, box } = drawnWithout('NotReady,cordoned', width);
  const { x, y } = said[0]!;
  const isBesideName = y === box.labels.find(({ text }) => text === 'node-1')!.y;
  expect(!isBesideName || x > box.width / 2).toBe(true);
});
