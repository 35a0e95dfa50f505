/** The arrangement by owner in characters, from scenes that are written by hand. */
import { describe, expect, test } from 'vitest';
import { clickAt } from '../../../../src/ui/ink/rows.ts';
import { drawScene } from '../../../../src/ui/ink/scene/draw-scene.ts';
import type { SceneRoom } from '../../../../src/ui/ink/scene/parts/room.ts';
import { asciiLine, createTheme } from '../../../../src/ui/ink/theme.ts';
import { broken, type State } from '../../../../src/ui/pictures/facts/thing.ts';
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
  const frames = Object.entries(samples).map(([name, scene]) => `# ${name}, 78×7\n${drawn(scene, 7)}\n`);
  const roomy = [
    `# rollingUpdate, 118×16\n${drawn(samples.rollingUpdate, 16, { width: 118 })}\n`,
    `# rollingUpdate, large print\n${drawn(samples.rollingUpdate, 14, { width: 98, isLarge: true })}\n`,
    `# policy, large print\n${drawn(samples.policy, 16, { width: 98, isLarge: true })}\n`,
    `# tenWorkloads, 118×18\n${drawn(samples.tenWorkloads, 18, { width: 118 })}\n`,
  ];
  expectGolden('scenes-by-owner', [...frames, ...roomy].join('\n'));
});

test('every sign has a form in ASCII', () => {
  for (const scene of Object.values(samples))
    for (const height of [3, 7, 20]) expect(asciiLine(drawn(scene, height).replaceAll('◌', ''))).not.toContain('?');
});

describe('more room shows more', () => {
  test('the levels drop further details, then the details of the subject, then names', () => {
    const scene = { ...samples.rollingUpdate, askedDetails: ['address'], furtherDetails: ['node', 'label'] } as const;
    const levels = levelsOf(scene).map((level) => `${level.pods} ${level.details.join()}`.trim());
    expect([...new Set(levels)]).toEqual(['names address,node', 'names address', 'names', 'signs', 'counts']);
  });

  test('a higher room never loses the details of the subject', () => {
    for (let height = 7; height <= 20; height++)
      expect(drawn(samples.configMap, height)).toContain('SPECIAL=cheesecake');
  });

  test('many pods become a count, and one in trouble keeps its name', () => {
    const many = Array.from({ length: 40 }, (_, index) => pod(`p${index}`, index === 20 ? 'failing' : 'ready'));
    const scene = byOwner([group([tier({ owners: [owner('Deployment', 'web', many)] })])]);
    expect(drawn(scene, 7)).toMatch(/✗ p20 +\+34 more.*\n.* CrashLoopBackOff/);
  });

  test('a visitor that has sent nothing yet has its wire', () => {
    const [client, web] = [visitor([], { request: '', word: '' }), thing('service', 'Service', 'web')];
    const groups = [group([tier({ services: [web], pods: pods([pod('web')]) })], { visitors: [client] })];
    const scene = byOwner(groups, { links: [link('traffic', client, web)] });
    expect(drawn(scene, 14, { width: 118 })).toMatch(/visitor ─+▸ \( Service web/);
  });

  test('details that are left out are counted, and a picked label stays', () => {
    const labels = [...'abcdefgh'].map((name) => detail('label', name, 'x'));
    const scene = byOwner([group([tier({ pods: pods([pod('web', 'ready', labels)]) })])], {
      askedDetails: ['label'],
      attention: { ...noAttention, picked: ['h=x'] },
    });
    expect(drawn(scene, 8)).toContain('✓ h=x +2 more');
  });

  test('workloads that have no room for boxes are a table, which names or counts them all', () => {
    const names = Array.from({ length: 16 }, (_, index) => `workload-${index}`);
    const groups = names.map((name) => group([tier({ owners: [owner('Deployment', name, [pod(`${name}-0`)])] })]));
    const picture = drawn(byOwner(groups), 7);
    expect(picture).toMatch(/^Deployment workload-0 ●/);
    const counted = Number(/\+(\d+) more$/.exec(picture)?.[1]);
    expect((picture.match(/workload-/g)?.length ?? 0) + counted).toBe(names.length);
  });

  test('a table keeps the order of a long path, and its trouble', () => {
    expect(drawn(samples.tenWorkloads, 7)).toMatch(/web.*cart.*catalog.*api +✗ ✗ +CrashLoopBackOff.*also:/s);
  });

  test('a room that is too low has no picture', () => {
    expect(drawn(samples.tenWorkloads, 2)).toBe('');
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

  test.each([5, 7])('lead only to the pods that have a link, in %i rows', (height) => {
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
    for (const height of [3, 5, 12]) expect(drawn(scene, height)).not.toMatch(/[▾▸┴┬]/);
  });

  test('end at a wall that has stopped a request, and else pass its door', () => {
    const wall = thing('policy', 'NetworkPolicy', 'web');
    const walled = (state?: State) =>
      drawn(
        byOwner([group([tier({ services: [service], wall, owners: [owner('StatefulSet', 'web', [ready])] })])], {
          links: [link('traffic', service, state ? wall : ready, state)],
        }),
        7,
      );
    expect(walled()).toMatch(/╔═+╪.*▾/s);
    expect(walled(broken(''))).toMatch(/╔═+✗/);
    expect(walled(broken(''))).not.toMatch(/[╪▾]/);
  });

  test('are thick where the latest request has passed', () => {
    const links = [link('traffic', service, ready)];
    const trips = [{ key: '1', way: [service.key, ready.key], isAnswered: true }];
    expect(drawn({ ...scene, links }, 7)).not.toMatch(/[━┃]/);
    expect(drawn({ ...scene, links, trips }, 7)).toMatch(/[━┃]/);
  });
});

describe('notes', () => {
  const cause = 'web calls port 8080; api has 8888';
  const at = 'service/default/api';
  const mended: Note = { moment: 'mended', health: 'good', at, text: 'port 8888 → 8080' };

  test.each([4, 7, 12])('a cause and its repair are said in %i rows', (height) => {
    expect(drawn(samples.incident, height)).toContain(`✗ ${cause}`);
    expect(drawn(shop(['web', 'api'], 'ready', [mended]), height)).toContain('port 8888 → 8080');
  });

  test('a repair leaves nothing red', () => {
    const picture = drawn(shop(['web', 'api'], 'ready', [mended]), 8, { theme: coloured });
    expect(picture).toContain('port 8888 → 8080');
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

test('a click on a name opens its X-ray', () => {
  const row = drawScene(samples.rollingUpdate, { width: 78, height: 7, theme }).find(({ text }) =>
    text.includes('mh4f4'),
  );
  const click = clickAt(row, row?.text.indexOf('mh4f4') ?? 0);
  expect(click).toEqual({ kind: 'command', command: 'xray', argument: 'pod/default/mh4f4' });
});

test('a name that leaves out its workload begins with a gap', () => {
  const own = [pod('bv8tx', 'ready', [], { group: 'menu' }), pod('menu-0')];
  expect(drawn(byOwner([group([tier({ owners: [owner('Job', 'menu', own)] })])]), 7)).toMatch(/● …bv8tx +● menu-0/);
});

test('a fault has its whole status, below its pod or else in a note', () => {
  const failing = pod('cnvzx', 'failing', [], broken('CreateContainerConfigError'));
  const at = 'deployment/default/web';
  const notes: Note[] = [{ moment: 'symptom', health: 'broken', at, text: `1 ${failing.word}` }];
  for (let count = 1; count <= 12; count++) {
    const well = Array.from({ length: count }, (_, index) =>
      pod(`pod-${index}`, 'ready', [detail('node', '', 'node-1')]),
    );
    const picture = drawn(
      byOwner([group([tier({ owners: [owner('Deployment', 'web', [...well, failing])] })])], { notes }),
      7,
    );
    expect(picture).toContain('✗ cnvzx');
    expect(picture.match(/CreateContainerConfigError/g), picture).toHaveLength(1);
  }
});

test('a frame counts the tiers that are left out, and does not claim to be empty', () => {
  const frame = thing('namespace', 'Namespace', 'shop', [], { word: '1 pod' });
  const picture = drawn(byOwner([group([], { frame, furtherCount: 1 })]), 7);
  expect(picture).toContain('+1 more');
  expect(picture).not.toContain('no pods');
});

test('an application that is too large for boxes names the calls between its Services', () => {
  const names = [...'abcdefghijkl'].map((letter) => `${letter}-service`);
  const tiers = names.map((name) =>
    tier({ services: [thing('service', 'Service', name)], owners: [owner('Deployment', name, [pod(name)])] }),
  );
  const call = (from: number, to: number) => link('traffic', tiers[from]!.owners[0]!, tiers[to]!.services[0]!);
  const text = drawn(byOwner([group(tiers)], { links: [call(0, 4), call(0, 7), call(4, 9)] }), 9);
  expect(text).toMatch(/Deployment a-service.*─▸ e-service, +─▸ h-service\n.*Deployment e-service.*─▸ j-service/s);
});

test("an autoscaler's chart has the load below and above its target, and the pods", () => {
  const load = (name: string, value: string, ...heights: number[]) =>
    detail('load', name, value, { bars: { heights, isExcess: name === 'target', summary: '' } });
  const details = [
    load('target', '50%', 0, 0, 1, 0, 0),
    load('cpu', '46%', 0, 0.02, 1, 1, 0.92),
    load('pods', '4', 0, 1 / 6, 4 / 6, 4 / 6, 4 / 6),
    detail('load', '', '', { word: '1 to 6 pods' }),
  ];
  const scaler = thing('other', 'HPA', 'menu', details, { word: 'cpu: 46%/50%' });
  const menu = owner('Deployment', 'menu', [pod('bv8tx', 'ready', [detail('load', '', '360m')])]);
  const scene = byOwner([group([tier({ owners: [menu], chains: [[scaler]] })])], { askedDetails: ['load'] });
  const rows = drawn(scene, 7).split('\n');
  expect(rows[0]).toContain('HPA menu · last 8 min');
  expect(rows[1]).toContain('target __█__  50%');
  expect(rows[2]).toContain('cpu     ▁██▇  46%');
  expect(rows[3]).toContain('pods    ▁▅▅▅    4');
  expect(rows[4]).toContain('╰ 1 to 6 pods ─');
  expect(rows[2]).toContain('360m');
  expect(asciiLine('▁▂▃▄▅▆▇█')).not.toContain('?');
});
