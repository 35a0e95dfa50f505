/** How the page's wires reach the pods in a node, on a plain scene. */
import { expect, test } from 'vitest';
import { drawByNode } from '../../../../src/ui/web/drawing/by-node/draw-by-node.ts';
import { contains, widthOf } from '../../../../src/ui/web/frame/drawing.ts';
import { web, website } from '../../ink/scene/by-node-samples.ts';
import { link, thing } from '../../pictures/scene/samples.ts';
import { crossingsOf } from './crossings.ts';

const scene = website([[web('aaaaa')], [web('bbbbb'), web('ccccc')], [web('ddddd'), web('eeeee'), web('fffff')]]);

test.each([352, 620, 860])("at %i px, a wire passes beside its node's name and ends on its pod", (width) => {
  const { shapes, wires } = drawByNode(scene, { width });
  for (const node of scene.nodes)
    for (const pod of node.pods.listed) {
      const heading = shapes.find(({ key }) => key === node.key)!;
      const { path } = wires.find(({ key }) => key?.endsWith(pod.key))!;
      const points = [...path.matchAll(/([\d.]+) ([\d.]+)/g)].map(([, x, y]) => ({ x: Number(x), y: Number(y) }));
      const nameEnd = heading.x + widthOf(node.name, heading.labels[0]!.font);
      const below = points.findIndex(({ y }) => y > heading.y);
      expect(Math.min(points[below - 1]!.x, points[below]!.x)).toBeGreaterThan(nameEnd);
      const end = { ...points.at(-1)!, width: 0, height: 0 };
      expect(contains(shapes.find(({ key }) => key === pod.key)!, end)).toBe(true);
    }
});

test('the wires of Services in an upper row go around the visitor and its entrance', () => {
  const others = ['catalog', 'shelves'].map((name) => thing('service', 'Service', name));
  const pods = scene.nodes.flatMap((node) => node.pods.listed);
  const entrances = [
    [thing('route', 'Ingress', 'library'), ...scene.entrances.flat()],
    ...others.map((each) => [each]),
  ];
  const links = others.flatMap((service) => pods.map((pod) => link('traffic', service, pod)));
  const drawing = drawByNode({ ...scene, entrances, links }, { width: 761 });
  expect(drawing.wires.filter(({ kind }) => kind === 'request')).toHaveLength(links.length);
  expect(crossingsOf(drawing)).toEqual([]);
});
