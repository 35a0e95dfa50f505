/** In the arrangement by owner, a thing keeps its place. */
import { expect, test } from 'vitest';
import { drawScene } from '../../../../src/ui/ink/scene/draw-scene.ts';
import { createTheme } from '../../../../src/ui/ink/theme.ts';
import { broken, type Detail, type Visitor } from '../../../../src/ui/pictures/facts/thing.ts';
import { type ByOwnerScene, thingsOf } from '../../../../src/ui/pictures/scene/cluster-scene.ts';
import { byOwner, detail, group, owner, pod, samples, thing, tier } from '../../pictures/scene/samples.ts';

const theme = createTheme({ hasColour: false, isAscii: false, isPlain: true });
const rooms = [
  { width: 78, height: 7 },
  { width: 118, height: 10 },
  { width: 86, height: 20 },
];

/** Where each name that can be clicked begins, with what it opens. The signs of pods count as names. */
function placesOf(scene: ByOwnerScene, room = { width: 78, height: 7 }, held = { form: 0 }): string[] {
  return drawScene(scene, { ...room, theme, held }).flatMap(({ spots = [] }, y) =>
    spots.flatMap(({ click, from }) => (click.kind === 'command' ? `${click.argument} ${from},${y}` : [])),
  );
}

function withVisitors(scene: ByOwnerScene, change: Partial<Visitor>): ByOwnerScene {
  const groups = scene.groups.map((each) => ({
    ...each,
    visitors: each.visitors.map((one) => ({ ...one, ...change })),
  }));
  return { ...scene, groups };
}

/** What a command that changes nothing can do to a scene. */
const readings: Readonly<Record<string, (scene: ByOwnerScene) => ByOwnerScene>> = {
  'kubectl get': (scene) => ({
    ...scene,
    attention: { ...scene.attention, read: thingsOf(scene).map(({ key }) => key) },
  }),
  'a selector': (scene) => ({
    ...scene,
    attention: { ...scene.attention, picked: ['app=web', 'env=test'], caption: 'app=web and env=test: 1 of 4 pods' },
  }),
  'a note': (scene) => ({
    ...scene,
    notes: [...scene.notes, { moment: 'symptom', health: 'broken', at: undefined, text: 'node-2: no power' }],
  }),
  'no request yet': (scene) => withVisitors(scene, { request: '', answer: '', word: '', visits: [] }),
  'a long answer': (scene) =>
    withVisitors(scene, { request: 'http://menu.cafe.example/wine/red', answer: 'red, white and sparkling wines' }),
  'a failed request': (scene) => withVisitors(scene, { ...broken('unknown name'), visits: [{ outcome: 'failed' }] }),
};

test.each(Object.entries(readings))('%s moves nothing', (_, change) => {
  for (const [name, scene] of Object.entries(samples))
    for (const room of rooms) expect(placesOf(change(scene), room), name).toEqual(placesOf(scene, room));
});

test.each(['cause', 'mended'] as const)('the mark `%s` moves nothing, at whichever thing it stands', (moment) => {
  for (const [name, sample] of Object.entries(samples)) {
    const scene = { ...sample, notes: [] };
    for (const { key } of thingsOf(scene)) {
      const marked = { ...scene, notes: [{ moment, health: 'broken' as const, at: key, text: 'is wrong' }] };
      for (const room of rooms) expect(placesOf(marked, room), `${name} ${key}`).toEqual(placesOf(scene, room));
    }
  }
});

test('the status of a pod moves nothing', () => {
  const sceneWith = (word: string) =>
    byOwner([group([tier({ owners: [owner('Deployment', 'web', [pod('a', 'failing', [], { word }), pod('b')])] })])]);
  expect(placesOf(sceneWith('CreateContainerConfigError'))).toEqual(placesOf(sceneWith('Error')));
});

test('the value that replaces a `?` beside a pod moves nothing', () => {
  const claim = thing('claim', 'PersistentVolumeClaim', 'orders');
  const placesWith = (mount: Detail) => {
    const owners = [owner('Deployment', 'orders', [pod('hxbgp', 'ready', [mount])])];
    return placesOf(byOwner([group([tier({ owners, chains: [[claim]] })])], { askedDetails: ['mount'] }), rooms[1]);
  };
  expect(placesWith(detail('mount', '/data', 'photos'))).toEqual(placesWith(detail('mount', '', '?')));
});

test('the old pods stay in their places when a rollout begins', () => {
  const scene = samples.rollingUpdate;
  const groups = scene.groups.map((each) => ({
    ...each,
    tiers: each.tiers.map((one) => ({
      ...one,
      owners: one.owners.map((deployment) => ({ ...deployment, owners: deployment.owners.slice(0, 1) })),
    })),
  }));
  const before = placesOf({ ...scene, groups, links: scene.links.slice(0, -1) });
  expect(placesOf(scene)).toEqual(expect.arrayContaining(before));
});

test('a room holds its form after the things that needed it have gone', () => {
  const [room, held] = [{ width: 78, height: 7 }, { form: 0 }];
  placesOf(samples.tenWorkloads, room, held);
  const { form } = held;
  expect(placesOf(samples.rollingUpdate, room, held)).not.toEqual(placesOf(samples.rollingUpdate, room));
  expect(held.form).toBe(form);
});
