/** The page's layout of the arrangement by owner, on plain scenes. */
import { describe, expect, it } from 'vitest';
import type { PictureControl } from '../../../../src/ui/pictures/controls/control.ts';
import { type ByOwnerScene, noAttention, thingsOf } from '../../../../src/ui/pictures/scene/cluster-scene.ts';
import { drawByOwner } from '../../../../src/ui/web/drawing/by-owner/draw-by-owner.ts';
import type { Drawing, Rectangle } from '../../../../src/ui/web/frame/drawing.ts';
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

const rooms = {
  laptop: { width: 858, height: 541 },
  phone: { width: 362, height: 233 },
  'phone with a question': { width: 362, height: 140 },
};

const textsOf = ({ shapes }: Drawing) => shapes.flatMap(({ labels }) => labels.map(({ text }) => text));
const overlap = (one: Rectangle, other: Rectangle) =>
  Math.min(one.x + one.width, other.x + other.width) - Math.max(one.x, other.x) > 0.5 &&
  Math.min(one.y + one.height, other.y + other.height) - Math.max(one.y, other.y) > 0.5;
const podsOf = (scene: ByOwnerScene) => thingsOf(scene).filter(({ shape }) => shape === 'pod');

describe.each(Object.entries(rooms))('in the room of a %s', (_, room) => {
  it.each(Object.entries(samples))('%s fits without being scaled down, and no two shapes collide', (_, scene) => {
    const { height, shapes, width, zoom = 0 } = drawByOwner(scene, room);
    expect(zoom).toBeGreaterThanOrEqual(1);
    expect([width * zoom <= room.width, height * zoom <= room.height]).toEqual([true, true]);
    expect(new Set(shapes.map(({ key }) => key)).size).toBe(shapes.length);
    // A workload that is drawn as one line has its pods inside it, and a sign lies on its wire.
    const solid = shapes.filter(
      ({ key, kind, looks }) => !(kind === 'card' && looks.includes('a-owner')) && !/^(use|traffic) /.test(key),
    );
    const collisions = solid.flatMap((one, at) =>
      solid.slice(0, at).flatMap((other) => (overlap(one, other) ? `${one.key} on ${other.key}` : [])),
    );
    expect(collisions).toEqual([]);
  });
});

describe.each([['laptop'], ['phone']] as const)('on a %s', (device) => {
  const room = rooms[device];

  it('a rollout shows both ReplicaSets, each pod under its own key, and a wire for each link', () => {
    const scene = samples.rollingUpdate;
    const drawing = drawByOwner(scene, room);
    expect(textsOf(drawing).filter((text) => text.startsWith('ReplicaSet'))).toHaveLength(2);
    expect(drawing.shapes.map(({ key }) => key)).toEqual(expect.arrayContaining(podsOf(scene).map(({ key }) => key)));
    expect(drawing.wires.filter(({ kind }) => kind === 'request')).toHaveLength(scene.links.length);
  });

  it.each([
    ['beside an Ingress', samples.fork.groups[0]!.entrance],
    ['alone', samples.fork.groups[0]!.entrance.filter(({ kind }) => kind !== 'Ingress')],
  ])('a Gateway %s is drawn with its visitor and its routes', (_, entrance) => {
    const scene = { ...samples.fork, groups: [{ ...samples.fork.groups[0]!, entrance }] };
    const keys = [...scene.groups[0]!.visitors, ...entrance].map(({ key }) => key);
    expect(drawByOwner(scene, room).shapes.map(({ key }) => key)).toEqual(expect.arrayContaining(keys));
  });

  it('a selector ticks the labels that it has matched, and lights only the pods that have them all', () => {
    const drawing = drawByOwner(samples.labels, room);
    expect(textsOf(drawing)).toEqual(expect.arrayContaining(['✓ app=web', '✓ env=prod', 'env=test']));
    const lit = drawing.shapes.filter(({ looks }) => looks.split(' ').includes('read'));
    expect(lit.map(({ key }) => key)).toEqual(samples.labels.attention.read);
  });

  it('a selector has its count, and moves nothing', () => {
    const placesOf = ({ shapes }: Drawing) =>
      shapes.filter(({ key }) => key !== 'caption').map(({ key, width, x, y }) => [key, x, y, width]);
    const drawing = drawByOwner(samples.labels, room);
    expect(textsOf(drawing)).toContain(samples.labels.attention.caption);
    expect(placesOf(drawing)).toEqual(placesOf(drawByOwner({ ...samples.labels, attention: noAttention }, room)));
  });

  it('a value is drawn in its ConfigMap, and an old one in the pod that copied it', () => {
    const texts = textsOf(drawByOwner(samples.configMap, room)).join('\n');
    expect(texts).toMatch(/SPECIAL=brownie/);
    expect(texts).toMatch(/▲ SPECIAL=cheesecake/);
  });

  it('a cause is said whole, and marks its thing', () => {
    const [cause] = samples.incident.notes;
    const { shapes } = drawByOwner(samples.incident, room);
    const note = shapes.find(({ kind }) => kind === 'note');
    expect(note?.labels.map(({ text }) => text).join(' ')).toContain(cause?.text);
    expect(shapes.find(({ key }) => key === cause?.at)?.looks).toContain('cause');
  });
});

it('a trip travels along the wires of its way, and a lost one ends with a sign', () => {
  const scene = samples.rollingUpdate;
  const [first, second] = scene.links;
  const trips = [{ key: 'lost', way: [first!.from, first!.to, second!.to], isAnswered: false }];
  const { flights, wires } = drawByOwner({ ...scene, trips }, rooms.laptop);
  const paths = wires.filter(({ kind }) => kind === 'request').map(({ path }) => path.slice(1));
  expect(flights).toMatchObject([{ path: `M${paths[0]}L${paths[1]}`, health: 'broken', lostAt: expect.anything() }]);
});

it('a control sits on its thing, and a button at the end of its range does nothing', () => {
  const scene = samples.rollingUpdate;
  const [deployment] = scene.groups[0]!.tiers[0]!.owners;
  const more = { label: 'Add a replica', verb: 'add a pod', line: 'kubectl scale' };
  const controls: PictureControl[] = [
    { kind: 'replicas', at: deployment!.key, name: 'menu', count: 3, fewer: undefined, more },
  ];
  const { shapes } = drawByOwner(scene, { ...rooms.laptop, controls });
  expect(shapes.filter(({ buttons = [] }) => buttons.length > 0)).toMatchObject([
    {
      key: deployment!.key,
      buttons: [{ action: undefined }, { action: { kind: 'touch', key: `more ${deployment!.key}` } }],
    },
  ]);
});

it('a long name, wide letters and control characters stay inside their card', () => {
  const details = [detail('value', 'GREETING', `\x1b[31m${'歓迎'.repeat(200)}`)];
  const setting = { ...thing('setting', 'ConfigMap', 'w'.repeat(253)), details };
  const scene = byOwner([group([tier({ sources: [setting] })])], { askedDetails: ['value'], attention: noAttention });
  const drawing = drawByOwner(scene, rooms.phone);
  expect(drawing.width).toBeLessThanOrEqual(rooms.phone.width);
  expect(textsOf(drawing)).toEqual([
    'ConfigMap',
    expect.stringMatching(/^w{5,18}…$/),
    expect.stringMatching(/^GREETING=.{5,24}… ?$/),
  ]);
  expect(textsOf(drawing).join()).not.toContain('\x1b');
});

it('a phone leaves out the buttons of workloads before it leaves out workloads', () => {
  const names = ['result', 'worker', 'db', 'redis'];
  const owners = names.map((name) => owner('Deployment', name, [pod(name)]));
  const tiers = owners.map((each) => tier({ services: [thing('service', 'Service', each.name)], owners: [each] }));
  const step = { label: '', verb: '', line: '' };
  const controls = owners.map(
    ({ key, name }): PictureControl => ({ kind: 'replicas', at: key, name, count: 1, fewer: step, more: step }),
  );
  const { shapes } = drawByOwner(byOwner([group(tiers)]), { ...rooms.phone, controls });
  expect(shapes.map(({ key }) => key)).toEqual(expect.arrayContaining(owners.map(({ key }) => key)));
});

/** @param calls  pairs of a calling and a called tier */
function application(names: readonly string[], calls: readonly (readonly [number, number])[], room = rooms.laptop) {
  const tiers = names.map((name) =>
    tier({ services: [thing('service', 'Service', name)], owners: [owner('Deployment', name, [pod(name)])] }),
  );
  const links = calls.map(([from, to]) => link('traffic', tiers[from]!.owners[0]!, tiers[to]!.services[0]!));
  return { tiers, drawing: drawByOwner(byOwner([group(tiers)], { links }), room) };
}

it('twelve tiers stand in rows below their callers, with a wire for each call', () => {
  const names = [...'abcdefghijkl'].map((letter) => `${letter}-service`);
  const calls = names.slice(1).map((_, index) => [Math.floor(index / 4), index + 1] as const);
  const { drawing, tiers } = application(names, calls);
  const tops = tiers.map(({ owners }) => drawing.shapes.find(({ key }) => key === owners[0]!.key)?.y ?? NaN);
  expect(calls.filter(([from, to]) => !(tops[from]! < tops[to]!))).toEqual([]);
  expect(drawing.wires.filter(({ kind }) => kind === 'request')).toHaveLength(calls.length);
});

it.each(Object.entries(rooms))('in the room of a %s, each Service and workload is drawn or counted', (_, room) => {
  const { drawing } = application(
    [...'abcdefghijkl'].map((letter) => `${letter}-service`),
    [],
    room,
  );
  const drawn = drawing.shapes.filter(({ key, looks }) => /a-(owner|service)/.test(looks) && !key.startsWith('frame'));
  const counted = drawing.shapes.find(({ key }) => key === 'left out')?.labels[0]?.text ?? '';
  expect(drawn.length + Number(/\d+/.exec(counted)?.[0] ?? 0)).toBe(24);
});

it('no wire passes behind a card that it does not touch', () => {
  const names = [...'abcdefghijkl'].map((letter) => `${letter}-service`);
  const { drawing } = application(
    names,
    names.slice(1).map((_, index) => [0, index + 1] as const),
  );
  expect(crossingsOf(drawing)).toEqual([]);
});

it('a call to the tier after the next passes above the Service between them', () => {
  const { drawing, tiers } = application(['worker', 'db', 'redis'], [[0, 2]]);
  const between = drawing.shapes.find(({ key }) => key === tiers[1]!.services[0]!.key)!;
  const ys = [...drawing.wires[0]!.path.matchAll(/[\d.-]+[ ,]([\d.-]+)/g)].map(([, y]) => Number(y));
  expect(Math.min(...ys)).toBeLessThan(between.y);
});

it('on a phone, pods that are gone become a count before the others lose their names', () => {
  const gone = [...'abcdefghij'].map((letter) => pod(`old${letter}`, 'gone'));
  const owners = [owner('Deployment', 'web', gone), owner('Deployment', 'menu', [pod('qs8sz'), pod('zvt6g')])];
  const scene = byOwner(owners.map((each) => group([tier({ owners: [each] })])));
  expect(textsOf(drawByOwner(scene, rooms.phone))).toEqual(expect.arrayContaining(['qs8sz', 'oldj', '×6']));
});

it("a lesson's button sits on its thing, and below the picture where its pod is only counted", () => {
  const buttonsIn = (count: number, room: typeof rooms.phone) => {
    const pods = Array.from({ length: count }, (_, index) => pod(`p${index}`));
    const controls = pods.map(
      ({ key, name }): PictureControl => ({
        kind: 'send',
        verb: '',
        at: key,
        name: 'Hang',
        pod: name,
        label: name,
        line: 'hang',
        isListed: true,
      }),
    );
    const { shapes } = drawByOwner(byOwner([group([tier({ owners: [owner('Deployment', 'web', pods)] })])]), {
      ...room,
      controls,
    });
    return shapes.flatMap(({ buttons = [], kind }) => buttons.map(({ text }) => `${kind}: ${text}`));
  };
  expect(buttonsIn(2, rooms.phone)).toEqual(['pod: Hang', 'pod: Hang']);
  expect(buttonsIn(20, rooms.phone)).toEqual(['text: Hang p0']);
});

describe('a whole application in its namespace, on a phone', () => {
  const sources = ['ConfigMap', 'Secret'].map((kind) => thing('setting', kind, 'booking'));
  const owners = [owner('Deployment', 'booking', [pod('k4lwv'), pod('lbm27')])];
  const tiers = [tier({ services: [thing('service', 'Service', 'booking')], owners, sources })];
  const frame = thing('namespace', 'Namespace', 'shop');
  const entrance = [thing('route', 'Ingress', 'booking')];
  const drawn = (request: string, height: number) => {
    const visitors = [visitor([], { request })];
    const scene = byOwner([group(tiers, { entrance, frame, hasGuests: true, visitors })]);
    return drawByOwner(scene, { width: 362, height });
  };

  it.each([260, 275, 290])('keeps its settings and its visitor in a room of %i px', (height) => {
    expect(textsOf(drawn('http://book.cafe.example/', height))).toEqual(
      expect.arrayContaining(['ConfigMap', 'Secret', 'visitor']),
    );
  });

  it('has the name of the namespace at the bottom while the wire comes from above', () => {
    const topOf = (key: string) => drawn('http://book.cafe.example/', 290).shapes.find((each) => each.key === key)!.y;
    expect(topOf(frame.key)).toBeGreaterThan(topOf(entrance[0]!.key));
  });

  it('leaves out a visitor that asks for nothing before its settings', () => {
    const texts = textsOf(drawn('', 220));
    expect(texts).toEqual(expect.arrayContaining(['ConfigMap', 'Secret']));
    expect(texts).not.toContain('visitor');
  });
});

it.each([['laptop'], ['phone']] as const)(
  'on a %s, each rule of an Ingress stands on the wire to its Service',
  (device) => {
    const names = ['menu', 'wine'];
    const rules = names.map((name) => detail('rule', `/${name}*`, name));
    const ingress = thing('route', 'Ingress', 'cafe', rules);
    const services = names.map((name) => thing('service', 'Service', name));
    const tiers = services.map((each) =>
      tier({ services: [each], owners: [owner('Deployment', each.name, [pod(each.name)])] }),
    );
    const links = services.map((service) => link('traffic', ingress, service));
    const scene = byOwner([group(tiers, { entrance: [ingress] })], { askedDetails: ['rule'], links });
    const { shapes, wires } = drawByOwner(scene, rooms[device]);
    for (const { key, name } of services) {
      const rule = shapes.find(({ labels }) => labels.some(({ text }) => text === `/${name}*`));
      const through = [`traffic ${ingress.key} ${rule?.key}`, `traffic ${rule?.key} ${key}`];
      expect(wires.map((wire) => wire.key)).toEqual(expect.arrayContaining(through));
    }
  },
);

it.each([
  ['wall', samples.policy, 'traffic pod/default/stranger networkpolicy/default/only-web'],
  ['gate', samples.gate, 'traffic pod/default/test /default/Pod Security gate'],
])('the one whom a %s stops has a wire of its own, with its cross at the end', (_, scene, key) => {
  const { shapes, wires } = drawByOwner(scene, rooms.laptop);
  const cross = shapes.find((shape) => shape.key === key)!;
  const end = wires
    .find((wire) => wire.key === key)!
    .path.match(/-?[\d.]+/g)!
    .slice(-2)
    .map(Number);
  expect(end).toEqual([expect.closeTo(cross.x + cross.width / 2, 0), expect.closeTo(cross.y + cross.height / 2, 0)]);
});
