/** The arrangement by owner in characters, from scenes that are written by hand. */
import { describe, expect, test } from 'vitest';
import { clickAt } from '../../../../src/ui/ink/rows.ts';
import { drawScene } from '../../../../src/ui/ink/scene/draw-scene.ts';
import type { SceneRoom } from '../../../../src/ui/ink/scene/parts/room.ts';
import { asciiLine, createTheme } from '../../../../src/ui/ink/theme.ts';
import type { PictureControl } from '../../../../src/ui/pictures/controls/control.ts';
import { broken } from '../../../../src/ui/pictures/facts/thing.ts';
import { type ByOwnerScene, type Note, noAttention } from '../../../../src/ui/pictures/scene/cluster-scene.ts';
import { levelsOf } from '../../../../src/ui/pictures/scene/levels.ts';
import {
  byOwner,
  detail,
  group,
  link,
  owner,
  pod,
  pods,
  samples,
  shop,
  thing,
  tier,
  visitor,
} from '../../pictures/scene/samples.ts';
import { expectGolden } from '../golden.ts';

const theme = createTheme({ hasColour: false, isAscii: false, isPlain: true });
const coloured = createTheme({ hasColour: true, isAscii: false });

function drawn(scene: ByOwnerScene, height: number, room: Partial<SceneRoom> = {}): string {
  return drawScene(scene, { width: 78, height, theme, ...room })
    .map(({ text }) => text.trimEnd())
    .join('\n');
}

test('the samples look as in their golden frames', () => {
  const frames = Object.entries(samples).flatMap(([name, scene]) =>
    [7, 1].map((height) => `# ${name}, 78×${height}\n${drawn(scene, height)}\n`),
  );
  const roomy = [
    `# rollingUpdate, 118×16\n${drawn(samples.rollingUpdate, 16, { width: 118 })}\n`,
    `# rollingUpdate, large print\n${drawn(samples.rollingUpdate, 14, { width: 98, isLarge: true })}\n`,
    `# tenWorkloads, 118×18\n${drawn(samples.tenWorkloads, 18, { width: 118 })}\n`,
  ];
  expectGolden('scenes-by-owner', [...frames, ...roomy].join('\n'));
});

test('every sign has a form in ASCII', () => {
  for (const scene of Object.values(samples))
    for (const height of [1, 7, 20]) expect(asciiLine(drawn(scene, height).replaceAll('◌', ''))).not.toContain('?');
});

describe('more room shows more', () => {
  test('the levels drop further details, then the details of the subject, then names', () => {
    const scene = { ...samples.rollingUpdate, askedDetails: ['address'], furtherDetails: ['node', 'label'] } as const;
    const levels = levelsOf(scene).map((level) => `${level.pods} ${level.details.join()}`.trim());
    expect([...new Set(levels)]).toEqual(['names address,node', 'names address', 'names', 'signs', 'counts']);
  });

  test('a higher room never loses the details of the subject', () => {
    for (let height = 4; height <= 20; height++)
      expect(drawn(samples.configMap, height)).toContain('SPECIAL=cheesecake');
  });

  test('many pods become a count, and one in trouble keeps its name', () => {
    const many = Array.from({ length: 40 }, (_, index) => pod(`p${index}`, index === 20 ? 'failing' : 'ready'));
    const scene = byOwner([group([tier({ owners: [owner('Deployment', 'web', many)] })])]);
    expect(drawn(scene, 6)).toMatch(/✗ p20.*\+ ●×36/);
    expect(drawn(scene, 1)).toBe('Deployment web ●×39 ✗ CrashLoopBackOff');
  });

  test('a visitor that has sent nothing yet has a row in its card, from which its wire leaves', () => {
    const [client, web] = [visitor([], { request: '', word: '' }), thing('service', 'Service', 'web')];
    const groups = [group([tier({ services: [web], pods: pods([pod('web')]) })], { visitors: [client] })];
    const scene = byOwner(groups, { links: [link('traffic', client, web)] });
    expect(drawn(scene, 14, { width: 118 })).toMatch(/│ +├─+▸ \( Service web/);
  });

  test('details that are left out are counted, and a picked label stays', () => {
    const labels = [...'abcdefgh'].map((name) => detail('label', name, 'x'));
    const scene = byOwner([group([tier({ pods: pods([pod('web', 'ready', labels)]) })])], {
      askedDetails: ['label'],
      attention: { ...noAttention, picked: ['h=x'] },
    });
    expect(drawn(scene, 8)).toContain('✓ h=x +2');
  });

  test('the first group keeps its box, and the others are named below it', () => {
    const names = ['first', 'second', 'third', 'fourth', 'fifth', 'sixth', 'seventh', 'eighth', 'ninth', 'tenth'];
    const groups = names.map((name) => group([tier({ owners: [owner('Deployment', name, [pod(`${name}-0`)])] })]));
    const picture = drawn(byOwner(groups), 6);
    expect(picture).toMatch(/╰ (Deployment )?first/);
    for (const name of names) expect(picture).toContain(name);
  });

  test('a long path keeps its order, and in one row its trouble', () => {
    expect(drawn(samples.tenWorkloads, 6)).toMatch(/web.*cart.*catalog.*checkout.*payment.*api.*db/s);
    expect(drawn(samples.tenWorkloads, 1)).toMatch(/api ✗✗ CrashLoopBackOff.*\+\d more$/);
  });
});

describe('wires', () => {
  const service = thing('service', 'Service', 'web');
  const [ready, unready, gone] = [pod('aaaaa'), pod('bbbbb', 'unready'), pod('ccccc', 'gone')];
  const scene = byOwner([
    group([tier({ services: [service], owners: [owner('StatefulSet', 'web', [ready, unready, gone])] })]),
  ]);
  const above = (picture: string, name: string) => {
    const rows = picture.split('\n');
    const y = rows.findIndex((row) => row.includes(name));
    return rows[y - 1]?.[(rows[y]?.indexOf(name) ?? 0) - 2];
  };

  test.each([5, 6])('lead only to the pods that have a link, in %i rows', (height) => {
    const picture = drawn(
      { ...scene, links: [link('traffic', service, ready), link('traffic', service, gone, broken(''))] },
      height,
    );
    expect([ready, unready, gone].map(({ name }) => above(picture, name))).toEqual([
      '▾',
      expect.stringMatching(/[─╌]/),
      '✗',
    ]);
  });

  test('do not exist without a link', () => {
    for (const height of [1, 2, 5, 12]) expect(drawn(scene, height)).not.toMatch(/[▾▸┴┬]/);
  });

  test('are thick where the latest request has passed', () => {
    const links = [link('traffic', service, ready)];
    const trips = [{ key: '1', way: [service.key, ready.key], isAnswered: true }];
    expect(drawn({ ...scene, links }, 6)).not.toMatch(/[━┃]/);
    expect(drawn({ ...scene, links, trips }, 6)).toMatch(/[━┃]/);
  });
});

describe('notes', () => {
  const was = 'web calls port 8080; api has 8888';
  const at = 'service/default/api';
  const mended: Note = { moment: 'mended', health: 'good', at, text: 'port 8888 → 8080', was };

  test.each([1, 2, 4, 6, 12])('a cause and its repair are said in %i rows', (height) => {
    expect(drawn(samples.incident, height)).toContain(`✗ ${was}`);
    expect(drawn(shop(['web', 'api'], 'ready', [mended]), height)).toContain('port 8888 → 8080');
  });

  test('a repair names its former cause, and leaves nothing red', () => {
    const picture = drawn(shop(['web', 'api'], 'ready', [mended]), 8, { theme: coloured });
    expect(picture).toContain(`was: ${was}`);
    expect(picture).not.toContain('\x1b[31m');
  });

  test('a symptom that a pod already says is not repeated', () => {
    const symptom: Note = {
      moment: 'symptom',
      health: 'broken',
      at: 'deployment/default/api',
      text: 'CrashLoopBackOff',
    };
    expect(drawn(shop(['api'], 'failing', [symptom]), 8)).toBe(drawn(shop(['api'], 'failing'), 8));
  });
});

test('a rollout keeps the height and the width of its picture', () => {
  const [rolling] = samples.rollingUpdate.groups;
  const calm = rolling?.tiers.map((each) => ({
    ...each,
    owners: each.owners.map((deployment) => ({ ...deployment, owners: deployment.owners.slice(0, 1) })),
  }));
  const groups = [group(calm ?? [], { visitors: rolling?.visitors ?? [] })];
  const before = { ...samples.rollingUpdate, groups, links: samples.rollingUpdate.links.slice(0, -1) };
  const outline = (picture: string) => picture.split('\n').map((row, y) => (y < 2 ? 0 : row.length));
  for (const height of [6, 7, 9])
    expect(outline(drawn(before, height))).toEqual(outline(drawn(samples.rollingUpdate, height)));
});

test('a click on a name opens its X-ray, and a control sits on its thing', () => {
  const at = 'deployment/default/menu';
  const more = { label: 'Add a replica', verb: 'add a pod', line: 'kubectl scale deployment menu --replicas=4' };
  const controls: PictureControl[] = [{ kind: 'replicas', at, name: 'menu', count: 3, fewer: undefined, more }];
  const rows = drawScene(samples.rollingUpdate, { width: 78, height: 7, theme, controls });
  const click = (text: string) => {
    const row = rows.find((each) => each.text.includes(text));
    return clickAt(row, row?.text.indexOf(text) ?? 0);
  };
  expect(click('mh4f4')).toEqual({ kind: 'command', command: 'xray', argument: 'pod/default/mh4f4' });
  expect(click('[+]')).toEqual({ kind: 'touch', key: `more ${at}` });
  expect(click('[−]')).toBeUndefined();
  expect(drawn(samples.rollingUpdate, 7)).not.toContain('[+]');
});

test('an application that is too large for boxes lists the calls between its Services', () => {
  const names = [...'abcdefghijkl'].map((letter) => `${letter}-service-of-the-shop`);
  const tiers = names.map((name) =>
    tier({ services: [thing('service', 'Service', name)], owners: [owner('Deployment', name, [pod(name)])] }),
  );
  const call = (from: number, to: number) => link('traffic', tiers[from]!.owners[0]!, tiers[to]!.services[0]!);
  const text = drawn(byOwner([group(tiers)], { links: [call(0, 4), call(0, 7), call(4, 9)] }), 9);
  expect(text).toContain(`${names[0]} ─▸ ${names[4]}, ─▸ ${names[7]}\n${names[4]} ─▸ ${names[9]}`);
});

test("an autoscaler's load stands above its target, and each pod has its own", () => {
  const load = (name: string, value: string, share: number) => detail('load', name, value, { share });
  const range = detail('load', '', '', { word: '1 to 6 pods' });
  const details = [load('cpu', '180%', 0.9), load('target', '50%', 0.25), range];
  const scaler = thing('other', 'HPA', 'menu', details, { word: 'cpu: 180%/50%' });
  const menu = owner('Deployment', 'menu', [pod('bv8tx', 'ready', [load('', '360m', 0.9)])]);
  const scene = byOwner([group([tier({ owners: [menu], chains: [[scaler]] })])], { askedDetails: ['load'] });
  const rows = drawn(scene, 4).split('\n');
  expect(rows[1]).toContain('cpu    ███████████░ 180%');
  expect(rows[2]).toContain('target ███░░░░░░░░░  50%');
  expect(rows[3]).toContain('╰ 1 to 6 pods ─');
  expect(drawn(scene, 4)).toContain('▇ 360m');
  expect(asciiLine('▁▂▃▄▅▆▇█')).not.toContain('?');
});
