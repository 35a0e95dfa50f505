/** The arrangement by node in usual print, and what holds in both prints. */
import fc from 'fast-check';
import { expect, test } from 'vitest';
import { drawByNode } from '../../../../src/ui/ink/scene/by-node/draw-by-node.ts';
import { asciiLine, createTheme } from '../../../../src/ui/ink/theme.ts';
import type { PictureControl } from '../../../../src/ui/pictures/controls/control.ts';
import { broken, type Component, warning } from '../../../../src/ui/pictures/facts/thing.ts';
import { wayOfCall } from '../../../../src/ui/pictures/scene/attention/pod-call.ts';
import type { ByNodeScene, Note } from '../../../../src/ui/pictures/scene/cluster-scene.ts';
import { cells } from '../../../../src/ui/words/line.ts';
import { detail, link, owner, pods, thing } from '../../pictures/scene/samples.ts';
import { largeCluster, node, plane, rollout, staleRule, web, website } from './by-node-samples.ts';

const theme = createTheme({ hasColour: false, isAscii: false, isPlain: true });
const drawn = (scene: ByNodeScene, height: number, width = 78, controls?: readonly PictureControl[]) =>
  ['', ...drawByNode(scene, { width, height, theme, controls }).map(({ text }) => text.trimEnd())].join('\n');

const machines = (more: Partial<ByNodeScene> = {}) =>
  website(undefined, { visitors: [], entrances: [], links: [], ...more });
const cause = (at: string, text: string): Note => ({ moment: 'cause', health: 'broken', at, text });

const stuck = machines({
  plane: {
    ...plane(),
    scheduler: { ...plane().scheduler, ...broken('not running') },
    waiting: pods(['x4k2p', '92gth'].map((name) => web(name, 'waiting', warning('Pending')))),
  },
});

test('a first lesson has a card for each pod, and the control plane as one box', () => {
  const scene = machines({ isClosed: true, askedDetails: ['container'], furtherDetails: ['address'] });
  expect(drawn(scene, 7)).toMatchInlineSnapshot(`
    "
    ╭ node-1 ───────────────╮ ╭ node-2 ───────────────╮ ╭ node-3 ───────────────╮
    │ ╭ ● web-…j424v ─────╮ │ │ ╭ ● web-…5zsm4 ─────╮ │ │ ╭ ● web-…b45cp ─────╮ │
    │ │ [nginx]           │ │ │ │ [nginx]           │ │ │ │ [nginx]           │ │
    │ ╰ 10.244.1.2 ───────╯ │ │ ╰ 10.244.1.2 ───────╯ │ │ ╰ 10.244.1.2 ───────╯ │
    ╰───────────┬───────────╯ ╰───────────┬───────────╯ ╰───────────┬───────────╯
                ╰─────────────────────────┼─────────────────────────╯
    you ── kubectl ────────▸ ( control plane, on cp-1 )"
  `);
  expect(drawn(scene, 5)).toMatch(/● web-…j424v .*\n│ {3}\[nginx\] nginx:1.27/);
});

test('the way of `logs` leads from kubectl to the node of its pod, if the step shows that command', () => {
  const scene = machines({ isClosed: true, askedDetails: ['container'] });
  const call = { verb: 'logs', pod: scene.nodes[0]?.pods.listed[0]?.key ?? '' };
  expect(wayOfCall(call, scene, '$ sh crash.sh')).toBeUndefined();
  const attention = { ...scene.attention, ...wayOfCall(call, scene, '$ kubectl logs web') };
  expect(drawn({ ...scene, attention }, 8)).toMatch(
    /╰─+▴─+╯.*\n +┗━+╋─+╯\nyou ── kubectl ━+▸ .*\nlogs: kubectl → control plane → node-1 → j424v$/,
  );
});

test('six rows show where pods pile up, and then why', () => {
  expect(drawn(stuck, 6)).toMatchInlineSnapshot(`
    "
    ╭ node-1 ───────────────╮ ╭ node-2 ───────────────╮ ╭ node-3 ───────────────╮
    │ ● web-…j424v          │ │ ● web-…5zsm4          │ │ ● web-…b45cp          │
    ╰ kubelet ──┬──── proxy ╯ ╰ kubelet ──┬──── proxy ╯ ╰ kubelet ──┬──── proxy ╯
                ╰──┬──────────────────────┼───────────────┬─────────┴──── kubectl
    ( ✗ scheduler not running ○○ ) ( controllers ) ( API server )───( etcd )
    ▲ 2 Pending"
  `);
  const notes = [cause('cp-1/kube-scheduler', 'exits: unknown flag --policy-config-file')];
  expect(drawn({ ...stuck, notes }, 6)).toMatch(/\( ✗ scheduler ○○ \).*\n✗ exits: unknown flag --policy-config-file/);
  expect(drawn(stuck, 1)).toContain('✗ scheduler: not running   ▲ scheduler: 2 Pending');
});

test('each copy has a sign, and the word of a component stands below it if its pill has no room', () => {
  const three = plane(['cp-1', 'cp-2', 'cp-3']);
  const etcd: Component = {
    ...three.etcd,
    ...broken('no majority'),
    copies: three.etcd.copies.map((copy, index) => (index > 0 ? { ...copy, ...broken('down') } : copy)),
  };
  const scene = machines({ plane: { ...three, etcd } });
  expect(drawn(scene, 6)).toMatch(/scheduler ◆●● .*✗ etcd ◆✗✗ no majority/);
  expect(drawn(scene, 6, 64)).toMatch(/✗ etcd ◆✗✗\n {45,}✗ no majority/);
});

test('a fault of the network is on its link, and parts that fail alike share a note', () => {
  const { nodes, plane } = machines();
  const links = [link('network', nodes[0]!, plane.apiServer, broken('node-1 – cp-1: cut'))];
  expect(drawn(machines({ links }), 6)).toMatch(/╭─+✗─.*\n.*\n✗ node-1 – cp-1: cut/);
  const frozen = nodes.map((each) => ({
    ...each,
    parts: each.parts.map((part) => (part.name === 'kube-proxy' ? { ...part, ...broken('frozen') } : part)),
  }));
  expect(drawn(machines({ nodes: frozen }), 6)).toContain('✗ kube-proxy on node-1, node-2, node-3: frozen');
});

test('a wire leads only to a node with a pod that gets traffic, and a stale one ends at a cross', () => {
  expect(drawn(rollout(), 9)).toMatch(/■■◆■◆ ─▸.*\n.*\n╭ node-1 ─+┴.*node-2 ─+┴.*node-3 ─+╮\n.*j424v ■.*\n.*mh4f4 ◆/);
  expect(drawn(staleRule(), 9)).toMatch(/node-3 ─+[✗▾]/);
});

test('objects stand below the control plane, and each control on its thing', () => {
  const deployment = owner('Deployment', 'web', []);
  const today = thing('setting', 'ConfigMap', 'today', [detail('value', 'SPECIAL', 'brownie')]);
  const touch = { label: '', verb: '', line: '' };
  const controls: PictureControl[] = [
    { kind: 'replicas', at: deployment.key, name: 'web', count: 3, fewer: touch, more: touch },
    { kind: 'switch', at: 'node-2', name: 'node-2', isOn: true, ...touch },
    { kind: 'switch', at: 'cp-1/etcd', name: 'etcd', isOn: true, ...touch },
  ];
  const scene = website(undefined, { objects: [deployment, today], askedDetails: ['value'] });
  const rows = drawByNode(scene, { width: 78, height: 10, theme, controls });
  expect(drawn(scene, 10)).toContain('SPECIAL=brownie');
  const touched = rows.flatMap(({ spots = [], text }) =>
    spots.flatMap(({ click, from, to }) => (click.kind === 'touch' ? `${text.slice(from, to)} ${click.key}` : [])),
  );
  expect(touched).toEqual([
    '[stop] switch node-2 node-2',
    '[stop] switch cp-1/etcd etcd',
    `[−] fewer ${deployment.key}`,
    `[+] more ${deployment.key}`,
  ]);
});

test('a node shows what is reserved on it, also in the fewest rows', () => {
  const load = detail('resource', 'cpu', '3.1 of 4', { share: 0.78 });
  const scene = machines({ nodes: [node('node-1', [], { details: [load] })], askedDetails: ['resource'] });
  for (const height of [1, 4, 8]) expect(drawn(scene, height)).toContain('3.1 of 4');
});

test('the gauge of a node tells what is used from what is only reserved', () => {
  const load = detail('resource', 'cpu', '2 of 4', { share: 0.5, usedShare: 0.1 });
  const scene = machines({ nodes: [node('node-1', [], { details: [load] })], askedDetails: ['resource'] });
  expect(drawn(scene, 8)).toMatch(/ █{2}▒{9}░{11} 2 of 4/);
});

test('a value that is never drawn has dots in its place', () => {
  const secret = thing('setting', 'Secret', 'db', [detail('value', 'password', '', { isMasked: true })]);
  expect(drawn(machines({ objects: [secret], askedDetails: ['value'] }), 12)).toContain('password=••••');
});

test('a cause is in sight at every height', () => {
  const scene = { ...staleRule(), notes: [cause('node-2/kubelet', 'its certificate has expired')] };
  for (let height = 1; height <= 20; height++)
    expect(drawn(scene, height, 58)).toContain('its certificate has expired');
});

test('in any room and with any name, no row exceeds the room', () => {
  const named = (name: string): ByNodeScene => {
    const long = thing('setting', 'ConfigMap', name, [detail('value', name, name)]);
    const own = [web(name, 'failing', { group: name, word: name }), web('j424v')];
    return {
      ...staleRule(name),
      nodes: [1, 2, 3, 4, 5, 6].map((number) => node(`${name}${number}`, number % 2 === 0 ? own : [], warning(name))),
      objects: [long, owner('Deployment', name, [])],
      notes: [cause(long.key, name)],
      furtherDetails: ['container', 'value'],
    };
  };
  const check = (width: number, height: number, name: string, isLarge: boolean, isClosed: boolean) => {
    for (const scene of [named(name), largeCluster(), rollout(), stuck]) {
      const lines = drawByNode({ ...scene, isClosed }, { width, height, theme, isLarge }).map(({ text }) => text);
      expect(lines.length).toBeLessThanOrEqual(height);
      for (const line of lines) expect(cells(line), line).toBeLessThanOrEqual(width);
      expect(lines.join('')).not.toMatch(/[\x00-\x1f]/);
    }
  };
  const sizes = [fc.integer({ min: 20, max: 200 }), fc.integer({ min: 0, max: 40 })] as const;
  const names = fc.oneof(fc.string({ unit: 'binary' }), fc.constant('n'.repeat(63)));
  fc.assert(fc.property(...sizes, names, fc.boolean(), fc.boolean(), check), { seed: 1, numRuns: 150 });
});

test.each([true, false])('every sign has an ASCII form (large: %s)', (isLarge) => {
  const rows = drawByNode(staleRule(), { width: 78, height: 14, theme, isLarge });
  // A pod that is gone has the question mark as its sign.
  expect(asciiLine(rows.map(({ text }) => text.replaceAll('◌', '')).join(''))).not.toContain('?');
});

test('among several workloads, a pod without room for its whole name keeps that of its workload', () => {
  const scene = website([[web('j424v')], [web('cp2np', 'ready', { group: 'wordpress-mysql' })], []]);
  expect(drawn(scene, 6)).toContain('● wordpress-mysql');
});
