/** The arrangement by node in usual print, and what holds in both prints. */
import fc from 'fast-check';
import { expect, test } from 'vitest';
import { drawByNode } from '../../../../src/ui/ink/scene/by-node/draw-by-node.ts';
import { asciiLine, createTheme } from '../../../../src/ui/ink/theme.ts';
import { broken, type Component, warning, working } from '../../../../src/ui/pictures/facts/thing.ts';
import { wayOfCall } from '../../../../src/ui/pictures/scene/attention/pod-call.ts';
import { type ByNodeScene, type Note, thingsOf } from '../../../../src/ui/pictures/scene/cluster-scene.ts';
import { cells } from '../../../../src/ui/words/line.ts';
import { detail, link, owner, pods, thing, visitor } from '../../pictures/scene/samples.ts';
import { largeCluster, node, plane, rollout, staleRule, web, website } from './by-node-samples.ts';

const theme = createTheme({ hasColour: false, isAscii: false, isPlain: true });
const drawn = (scene: ByNodeScene, height: number, width = 78, held?: { form: number }) =>
  ['', ...drawByNode(scene, { width, height, theme, held }).map(({ text }) => text.trimEnd())].join('\n');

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

test('a first lesson has each pod with its container, and the control plane as one box', () => {
  const scene = machines({ isClosed: true, askedDetails: ['container', 'address'] });
  expect(drawn(scene, 7, 78, { form: 0 })).toMatchInlineSnapshot(`
    "
    ╭ node-1 ───────────────╮ ╭ node-2 ───────────────╮ ╭ node-3 ───────────────╮
    │ ● …j424v  10.244.1.2  │ │ ● …5zsm4  10.244.1.2  │ │ ● …b45cp  10.244.1.2  │
    │   ‹nginx› nginx:1.27  │ │   ‹nginx› nginx:1.27  │ │   ‹nginx› nginx:1.27  │
    ╰───────────┬───────────╯ ╰───────────┬───────────╯ ╰───────────┬───────────╯
                ╰─────────────────────────┼─────────────────────────╯
    you ── kubectl ────────▸ ( control plane, on cp-1 )"
  `);
});

test('what a command only reads or calls moves nothing', () => {
  const objects = [owner('Deployment', 'web', []), thing('setting', 'ConfigMap', 'today')];
  const plain = (text: string) => text.replace(/[^\p{L}\p{N}\s●…]/gu, '+').split('\n');
  for (const base of [website(undefined, { objects }), machines({ objects, isWayPassing: true, isClosed: true })])
    for (const height of [7, 8, 10, 14, 20]) {
      const held = { form: 0 };
      const before = plain(drawn(base, height, 78, held));
      const read = thingsOf(base).map(({ key }) => key);
      const after = {
        ...base,
        attention: { ...base.attention, read, caption: 'app=web: 3 of 3 pods' },
        ...(base.isWayPassing && { visitors: [visitor([], { name: 'laptop', answer: 'Welcome to nginx!' })] }),
      };
      const rows = plain(drawn(after, height, 78, held));
      for (const [y, row] of before.entries()) expect(rows[y]?.slice(0, row.length), `${height} rows`).toBe(row);
    }
});

test('a form changes only when the pods no longer fit, and does not change back', () => {
  const held = { form: 0 };
  const withPods = (count: number) => website([Array.from({ length: count }, (_, at) => web(`aaaa${at}`)), [], []]);
  const rowOfLowerEdge = (count: number) =>
    drawn(withPods(count), 7, 78, held)
      .split('\n')
      .findIndex((row) => row.startsWith('╰ kubelet'));
  expect([1, 2, 3, 1].map(rowOfLowerEdge)).toEqual([4, 4, 5, 5]);
});

test('a pod in trouble is drawn before the others, with its whole status', () => {
  const failing = (word: string) => web('cnvzx', 'failing', broken(word));
  const others = ['aaaaa', 'bbbbb', 'ccccc', 'ddddd', 'eeeee'].map((name) => web(name));
  for (const word of ['Error', 'CrashLoopBackOff', 'CreateContainerConfigError'])
    for (const count of [0, 1, 5])
      for (const height of [7, 10, 16]) {
        const scene = website([[...others.slice(0, count), failing(word)], [], []]);
        const picture = drawn(scene, height, 78, { form: 0 });
        expect(picture).toMatch(/│.*✗ …cnvzx/);
        expect(picture).toContain(word);
      }
});

test('pods that have no room are counted in words', () => {
  const many = Array.from({ length: 9 }, (_, at) => web(`aaaa${at}`));
  expect(drawn(website([many, [], []]), 7, 78, { form: 0 })).toMatch(/…aaaa0 {2}● …aaaa1.*\n.*● …aaaa2 \+6 more/);
});

test('a room that is too low for the nodes has no picture', () => {
  expect(drawByNode(website(), { width: 78, height: 4, theme })).toEqual([]);
});

test('the way of `logs` leads from kubectl past the kubelet to its pod, if the step shows that command', () => {
  const scene = machines({ isClosed: true, askedDetails: ['container'] });
  const call = { verb: 'logs', pod: scene.nodes[0]?.pods.listed[0]?.key ?? '' };
  expect(wayOfCall(call, scene, '$ sh crash.sh')).toBeUndefined();
  const attention = { ...scene.attention, ...wayOfCall(call, scene, '$ kubectl logs web') };
  expect(drawn({ ...scene, attention }, 8)).toMatch(
    /┃▸● …j424v.*\n(┃.*\n)+┗ kubelet ━+┳─+╯ ╰─.*\n +┗━+╋─+╯\nyou ── kubectl ━+▸ .*\nlogs: kubectl → control plane → kubelet on node-1 → container in …j424v$/,
  );
});

test('beside a closed control plane, a node shows the program that the text names, and no other', () => {
  const scene = machines({ isClosed: true });
  expect(drawn(scene, 7)).not.toContain('kubelet');
  const named = scene.nodes.flatMap(({ parts }) =>
    parts.filter(({ name }) => name === 'kubelet').map(({ key }) => key),
  );
  const picture = drawn({ ...scene, attention: { ...scene.attention, named } }, 7);
  expect(picture.match(/kubelet|proxy/g)).toEqual(['kubelet', 'kubelet', 'kubelet']);
});

test('pods that share a row say once the details that they all have', () => {
  const withUse = (name: string, use: string) =>
    web(name, 'ready', { details: [detail('resource', 'requests', '100m CPU'), detail('resource', 'uses', use)] });
  const own = [withUse('aaaaa', '40Mi'), withUse('bbbbb', '40Mi'), withUse('ccccc', '50Mi')];
  const scene = machines({ isClosed: true, nodes: [node('node-1', own)], askedDetails: ['resource'] });
  expect(drawn(scene, 6, 78, { form: 0 })).toMatch(
    /…aaaaa {2}● …bbbbb {2}● …ccccc +│\n│ {3}each: requests 100m CPU +│/,
  );
});

test('the sign of a pod that starts has its word beside it, or else below the picture', () => {
  const starting = web('cnvzx', 'starting', working('ContainerCreating'));
  expect(drawn(website([[starting], [], []]), 7)).toContain('◐ …cnvzx starting');
  const crowded = website([[web('aaaaa'), web('bbbbb'), starting], [], []]);
  expect(drawn(crowded, 7, 78, { form: 0 })).toMatch(/◐ …cnvzx.*\n◐ ContainerCreating$/s);
});

test('six rows show where pods pile up, and then why', () => {
  expect(drawn(stuck, 6)).toMatchInlineSnapshot(`
    "
    ╭ node-1 ───────────────╮ ╭ node-2 ───────────────╮ ╭ node-3 ───────────────╮
    │ ● …j424v              │ │ ● …5zsm4              │ │ ● …b45cp              │
    ╰ kubelet ──┬──── proxy ╯ ╰ kubelet ──┬──── proxy ╯ ╰ kubelet ──┬──── proxy ╯
                ├───────────────────┬─────┴─────────┬───────────────┴──── kubectl
    ( ✗ scheduler ○ 2 pods ) ( controllers ) ( API server )───( etcd )  on cp-1
    ✗ not running   ▲ 2 pods Pending"
  `);
  const notes = [cause('cp-1/kube-scheduler', 'exits: unknown flag --policy-config-file')];
  expect(drawn({ ...stuck, notes }, 6)).toMatch(
    /\( ✗ scheduler ○ 2 pods \).*\n✗ exits: unknown flag --policy-config-file/,
  );
});

test('each copy has a sign, and the word of a component stands below it', () => {
  const three = plane(['cp-1', 'cp-2', 'cp-3']);
  const etcd: Component = {
    ...three.etcd,
    ...broken('no majority'),
    copies: three.etcd.copies.map((copy, index) => (index > 0 ? { ...copy, ...broken('down') } : copy)),
  };
  const scene = machines({ plane: { ...three, etcd } });
  expect(drawn(scene, 6)).toMatch(/scheduler ★●● .*✗ etcd ★✗✗ \)\n {55,}✗ no majority/);
  expect(drawn(scene, 6, 64)).toMatch(/✗ etcd ★✗✗\n {45,}✗ no majority/);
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

test('objects stand below the control plane, with the details that are the subject', () => {
  const today = thing('setting', 'ConfigMap', 'today', [detail('value', 'SPECIAL', 'brownie')]);
  const scene = website(undefined, { objects: [owner('Deployment', 'web', []), today], askedDetails: ['value'] });
  expect(drawn(scene, 7)).toMatch(/etcd.*\nDeployment web.*ConfigMap today.*SPECIAL=brownie$/);
});

test('a node shows what is reserved on it, also in the fewest rows', () => {
  const load = detail('resource', 'cpu', '3.1 of 4', { share: 0.78 });
  const scene = machines({ nodes: [node('node-1', [], { details: [load] })], askedDetails: ['resource'] });
  for (const height of [5, 7, 12]) expect(drawn(scene, height)).toContain('3.1 of 4');
});

test('the gauge of a node tells what is used from what is only reserved, and explains its signs', () => {
  const legend = {
    used: { name: 'used', value: '0.4' },
    reserved: { name: 'reserved', value: '2' },
    free: { name: 'free', value: '2' },
  };
  const load = detail('resource', 'cpu', '2 of 4', { share: 0.5, usedShare: 0.1, legend });
  const scene = machines({ nodes: [node('node-1', [], { details: [load] })], askedDetails: ['resource'] });
  expect(drawn(scene, 8)).toMatch(/ █{2}▒{6}░{7} +█ used 0.4 +▒ reserved 2 +░ free 2/);
});

test('a value that is never drawn has dots in its place', () => {
  const secret = thing('setting', 'Secret', 'db', [detail('value', 'password', '', { isMasked: true })]);
  expect(drawn(machines({ objects: [secret], askedDetails: ['value'] }), 12)).toContain('password=••••');
});

test('a cause is in sight at every height', () => {
  const scene = { ...staleRule(), notes: [cause('node-2/kubelet', 'its certificate has expired')] };
  for (let height = 6; height <= 20; height++)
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
  fc.assert(fc.property(...sizes, names, fc.boolean(), fc.boolean(), check), {
    seed: 1,
    numRuns: 150,
    endOnFailure: true,
  });
});

test.each([true, false])('every sign has an ASCII form (large: %s)', (isLarge) => {
  const rows = drawByNode(staleRule(), { width: 78, height: 14, theme, isLarge });
  // A pod that is gone has the question mark as its sign.
  expect(asciiLine(rows.map(({ text }) => text.replaceAll('◌', '')).join(''))).not.toContain('?');
});

test('among several workloads, a pod without room for its whole name keeps that of its workload', () => {
  const scene = website([[web('j424v')], [web('cp2np', 'ready', { group: 'wordpress-mysql' })], []]);
  expect(drawn(scene, 6)).toContain('● wordpress-mys…cp2np');
});

test('a secret way from an Ingress to its Service is a question mark, and a known one takes the same room', () => {
  const [route, service] = [thing('route', 'Ingress', 'shop'), thing('service', 'Service', 'web')];
  const wayWith = (health: 'good' | 'unknown') =>
    drawn(machines({ entrances: [[route, service]], links: [{ ...link('traffic', route, service), health }] }), 7);
  expect(wayWith('unknown')).toContain('( Ingress shop ) ?▸ ( Service web )');
  expect(wayWith('unknown').replace('?▸', '─▸')).toBe(wayWith('good'));
});
