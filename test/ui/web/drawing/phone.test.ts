/** What a low phone keeps of a scene, on plain scenes. */
import { expect, test } from 'vitest';
import type { PictureControl } from '../../../../src/ui/pictures/controls/control.ts';
import type { Note } from '../../../../src/ui/pictures/scene/cluster-scene.ts';
import { drawByNode } from '../../../../src/ui/web/drawing/by-node/draw-by-node.ts';
import { drawByOwner } from '../../../../src/ui/web/drawing/by-owner/draw-by-owner.ts';
import type { Drawing } from '../../../../src/ui/web/frame/drawing.ts';
import { node, web, website } from '../../ink/scene/by-node-samples.ts';
import {
  byOwner,
  detail,
  group,
  link,
  owner,
  pod,
  samples,
  thing,
  tier,
  visitor,
} from '../../pictures/scene/samples.ts';
import { crossingsOf } from './crossings.ts';

const room = { width: 362, height: 233 };
const textsOf = ({ frames, shapes }: Drawing) =>
  [...frames, ...shapes].flatMap(({ labels }) => labels.map(({ text }) => text));
const deployment = owner('Deployment', 'web', []);
const firstLook = website(undefined, { objects: [deployment], isClosed: true });

test('a website has its Deployment and the names of its pods', () => {
  expect(textsOf(drawByNode(firstLook, room))).toEqual(expect.arrayContaining(['Deployment', '…j424v']));
});

test('the note of a repair moves nothing', () => {
  const note: Note = { moment: 'mended', health: 'good', at: deployment.key, text: 'replicas 0 → 3' };
  const placesOf = (notes: readonly Note[]) =>
    drawByNode({ ...firstLook, notes }, room).shapes.map(({ key, x, y }) => [key, x, y]);
  expect(placesOf([note])).toEqual(placesOf([]));
});

test('the fourth node takes the room for its taint from the others', () => {
  const details = [detail('taint', 'taint', 'node-role.kubernetes.io/control-plane')];
  const scene = website([[web('aaaaa')], [web('bbbbb')], [web('ccccc')]], { visitors: [], entrances: [] });
  const drawing = drawByNode({ ...scene, nodes: [...scene.nodes, node('cp-1', [], { details })] }, room);
  expect(textsOf(drawing)).toEqual(expect.arrayContaining(['…control-plane', '…aaaaa']));
});

test('a rollout with three buttons names both ReplicaSets', () => {
  const at = samples.rollingUpdate.groups[0]!.tiers[0]!.owners[0]!.key;
  const controls = ['Desplegar 2.0', 'Romperlo', 'Volver atrás'].map(
    (name): PictureControl => ({ kind: 'send', verb: name, at, name, label: name, line: name, isListed: true }),
  );
  const texts = textsOf(drawByOwner(samples.rollingUpdate, { ...room, controls }));
  expect(texts.filter((text) => text.startsWith('ReplicaSet'))).toHaveLength(2);
});

test('an application of three tiers keeps its visitor beside a long entrance, and no wire passes behind a card', () => {
  const ingress = thing('route', 'Ingress', 'tickets');
  const tiers = ['counter', 'seats', 'ledger'].map((name) =>
    tier({ services: [thing('service', 'Service', name)], owners: [owner('Deployment', name, [pod(name)])] }),
  );
  const laptop = visitor([{ outcome: 'failed' }], { request: 'http://tickets.example/bookings' });
  const links = tiers.map(({ services }) => link('traffic', ingress, services[0]!));
  const drawing = drawByOwner(byOwner([group(tiers, { visitors: [laptop], entrance: [ingress] })], { links }), room);
  expect(drawing.shapes.map(({ key }) => key)).toEqual(expect.arrayContaining([laptop.key, ingress.key]));
  expect(crossingsOf(drawing)).toEqual([]);
});

test('the unknown wires from a setting to a row of pods share one `?`, which covers nothing', () => {
  const [setting, service] = [thing('setting', 'ConfigMap', 'today'), thing('service', 'Service', 'web')];
  const pods = [pod('92gth'), pod('gfq2f')];
  const links = pods.map((each) => link('use', setting, each, { health: 'unknown', word: '' }));
  const tiers = [tier({ services: [service], sources: [setting], owners: [owner('Deployment', 'web', pods)] })];
  const { frames, shapes } = drawByOwner(byOwner([group(tiers)], { links }), room);
  const signs = shapes.filter(({ labels }) => labels[0]?.text === '?');
  expect(signs).toHaveLength(1);
  expect(signs[0]!.x).toBeGreaterThanOrEqual(
    shapes.filter(({ key }) => key === setting.key).map(({ width, x }) => x + width)[0]!,
  );
  expect(signs[0]!.x + signs[0]!.width).toBeLessThanOrEqual(frames[0]!.x);
});
