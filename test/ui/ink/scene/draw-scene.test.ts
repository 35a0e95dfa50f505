/** The two scenes in characters, from data that is written by hand. */
import { expect, test } from 'vitest';
import { podHealth } from '../../../../src/ui/cluster/cluster-view.ts';
import { drawScene, drawSceneRow } from '../../../../src/ui/ink/scene/draw-scene.ts';
import { createTheme } from '../../../../src/ui/ink/theme.ts';
import { describeScene } from '../../../../src/ui/pictures/scene/describe-scene.ts';
import { podOf, podsOf } from '../../../../src/ui/pictures/scene/pods.ts';
import type { MachinesScene, Note, PathScene, Scene, Tier } from '../../../../src/ui/pictures/scene/scene.ts';
import { cells } from '../../../../src/ui/words/line.ts';

const theme = createTheme({ hasColour: false, isAscii: false, isPlain: true });
const drawn = (scene: Scene) => ['', ...drawScene(scene, theme).map(({ text }) => text.trimEnd())].join('\n');
const inRow = (scene: Scene, width = 78) => drawSceneRow(scene, width, theme)?.text;

const place = (name: string, key = name) => ({ key, name, tone: 'plain' as const });
const pods = (owner: string, states: string[], nodes: string[] = [], wanted = 0) =>
  podsOf(
    states.map((state, index) => {
      const health = podHealth(state, true);
      const node = nodes[index] ?? '';
      return podOf({ namespace: 'shop', name: `${owner}-${index}`, node, state, health, ready: '', restarts: 0 });
    }),
    { owner, count: wanted },
  );
const box = (name: string, ready: string, states: string[], nodes?: string[]) => ({
  ...place(name, `deployment/${name}`),
  kind: 'Deployment',
  ready,
  pods: pods(name, states, nodes),
});
const pill = (kind: string, name: string) => ({ ...place(name, `${kind.toLowerCase()}/${name}`), kind });
const tier = (name: string, ready: string, states: string[], wire: Tier['wire'] = 'meant'): Tier => ({
  wire,
  pill: pill('Service', name),
  box: box(name, ready, states),
});
const note = (moment: Note['moment'], at: string | undefined, text: string, more: Partial<Note> = {}): Note => ({
  moment,
  at,
  text,
  tone: moment === 'mended' ? 'well' : 'failing',
  ...more,
});
const running = (count: number) => Array<string>(count).fill('Running');
const path = (tiers: Tier[], notes: Note[] = []): PathScene => ({
  kind: 'path',
  language: 'en',
  showsNodes: false,
  paths: [{ tiers }],
  notes,
});

function shop(api: Tier, strip: string, notes: Note[], further: Tier[] = []): PathScene {
  const visits = [...strip].map((sign) => (sign === '■' ? 'ok' : 'failed'));
  const tone = strip.endsWith('■') ? 'well' : 'failing';
  const result = strip.endsWith('■') ? '200 OK' : 'no answer';
  const visitor = { ...place('laptop'), tone, visits, sent: 8, request: '/orders', result } as const;
  const ingress: Tier = { wire: 'meant', pill: pill('Ingress', 'shop') };
  const tiers = [ingress, tier('web', '2/2', running(2)), api, tier('db', '1/1', running(1)), ...further];
  return { ...path([], notes), paths: [{ visitor, tiers }] };
}

const symptom = shop(tier('api', '2/2', [...running(2), 'ErrImageNeverPull']), '■■■✗✗✗✗✗', [
  note('symptom', 'deployment/api', 'ErrImageNeverPull'),
]);
const cause = 'web calls port 8080; api has 8888';

test('a path shows its symptom, then its cause, then its repair, and nothing moves', () => {
  expect(drawn(symptom)).toBe(`
             Ingress     Service      Service      Service
laptop ────▸ ( shop ) ─▸ ( web ) ───▸ ( api ) ───▸ ( db )
■■■✗✗✗✗✗                 ╭──┴──────╮  ╭──┴──────╮  ╭──┴─────╮
✗ /orders                │ ● ●     │  │ ● ● ✗   │  │ ●      │
  no answer              ╰ web 2/2 ╯  ╰ api 2/2 ╯  ╰ db 1/1 ╯
                                      ✗ ErrImageNeverPull`);
  expect(inRow(symptom)).toBe('■■■✗✗✗✗✗ /orders ─▸ shop ─▸ web ●● ─▸ api ●●✗ ErrImageNeverPull ─▸ db ●');
  const broken = shop(tier('api', '2/2', running(2), 'broken'), '✗✗✗✗✗✗✗✗', [note('cause', 'service/api', cause)]);
  expect(drawn(broken)).toMatchInlineSnapshot(`
    "
                 Ingress     Service      Service      Service
    laptop ────▸ ( shop ) ─▸ ( web ) ╌╌╌✗ ( api ) ───▸ ( db )
    ✗✗✗✗✗✗✗✗                 ╭──┴──────╮  ╭──┴──────╮  ╭──┴─────╮
    ✗ /orders                │ ● ●     │  │ ● ●     │  │ ●      │
      no answer              ╰ web 2/2 ╯  ╰ api 2/2 ╯  ╰ db 1/1 ╯
                                   ✗ web calls port 8080; api has 8888"
  `);
  const repair = note('mended', 'service/api', 'port 8888 → 8080', { was: cause });
  const mended = shop(tier('api', '2/2', running(2), 'mended'), '✗✗✗✗■■■■', [repair]);
  expect(drawn(mended)).toMatchInlineSnapshot(`
    "
                 Ingress     Service      Service      Service
    laptop ────▸ ( shop ) ─▸ ( web ) ━━━▸ ( api ) ───▸ ( db )
    ✗✗✗✗■■■■                 ╭──┴──────╮  ╭──┴──────╮  ╭──┴─────╮
    ● /orders                │ ● ●     │  │ ● ●     │  │ ●      │
      200 OK                 ╰ web 2/2 ╯  ╰ api 2/2 ╯  ╰ db 1/1 ╯
            ✓ port 8888 → 8080  was: web calls port 8080; api has 8888"
  `);
  expect(describeScene(mended)).toContain(`Fixed: Service api: port 8888 → 8080 (was: ${cause}).`);
});

test('a long path keeps the tiers around its trouble, and counts the others', () => {
  const further = [tier('queue', '12/14', [...running(12), 'Error', 'Error']), tier('mail', '1/1', running(1))];
  const long = shop(
    tier('api', '2/2', running(2)),
    '■■■■■■■■',
    [note('symptom', 'deployment/queue', 'Error')],
    further,
  );
  expect(drawn(long)).toMatchInlineSnapshot(`
    "
                       Service    Service   Service       Service
    laptop ────▸ +2 ─▸ ( api ) ─▸ ( db ) ─▸ ( queue ) ──▸ ( mail )
    ■■■■■■■■           ╭──┴──╮    ╭──┴─╮    ╭──┴───────╮  ╭──┴───╮
    ● /orders          │ ● ● │    │ ●  │    │ ●×12 ✗×2 │  │ ●    │
      200 OK           ╰ api ╯    ╰ db ╯    ╰ queue ───╯  ╰ mail ╯
                                            ✗ Error"
  `);
});

test('a path without boxes shows what is missing, and a box may name the nodes of its pods', () => {
  const secret = { ...pill('Secret', 'cafe-ca'), isMissing: true };
  const tiers: Tier[] = [
    { wire: undefined, pill: pill('Certificate', 'payments') },
    { wire: 'meant', pill: pill('ClusterIssuer', 'cafe-ca') },
    { wire: 'broken', pill: secret },
  ];
  const overdue = note('symptom', 'certificate/payments', 'renewal overdue', { tone: 'waiting' });
  expect(drawn(path(tiers, [note('cause', secret.key, 'does not exist'), overdue]))).toMatchInlineSnapshot(`
    "
    Certificate        ClusterIssuer      Secret
    ( payments ) ────▸ ( cafe-ca ) ╌╌╌╌╌✗ ┆ cafe-ca ┆
    ▲ renewal overdue                     ✗ does not exist


    "
  `);
  const spread = box('web', '3/4', [...running(3), 'Pending'], ['node-2', 'node-1', 'node-1']);
  expect(drawn({ ...path([{ wire: undefined, box: spread }]), showsNodes: true })).toMatchInlineSnapshot(`
    "
    ╭ Deployment ───────╮
    │ ● ●     ●       ○ │
    │ node-1  node-2    │
    ╰ web 3/4 ──────────╯

    "
  `);
});

const component = (name: string) => ({ ...place(name), copies: [] });
const machines: MachinesScene = {
  kind: 'machines',
  language: 'en',
  you: place('you'),
  apiServer: component('API server'),
  etcd: component('etcd'),
  controllers: { ...component('controllers'), pods: pods('cart', [], [], 3) },
  scheduler: { ...component('scheduler'), pods: pods('cart', ['Pending', 'Pending', 'Pending']) },
  nodes: [1, 1, 0].map((count, index) => ({ ...place(`node-${index + 1}`), pods: pods('cart', running(count)) })),
  notes: [
    note('symptom', 'controllers', '3 not created', { tone: 'waiting' }),
    note('symptom', 'scheduler', '3 Pending', { tone: 'waiting' }),
    note('fact', undefined, 'cart: 2 of 8 Ready', { tone: 'plain' }),
  ],
};

test('the machines show where pods pile up, and then why', () => {
  expect(drawn(machines)).toBe(`
you ─▸ ( API server ) ─▸ ( etcd )
   ╭──────────┴────┬─────────────┬───────────┬───────────╮
╭──┴──────────╮ ╭──┴────────╮ ╭──┴──────╮ ╭──┴──────╮ ╭──┴──────╮
│ ◌ ◌ ◌       │ │ ○ ○ ○     │ │ ●       │ │ ●       │ │         │
╰ controllers ╯ ╰ scheduler ╯ ╰ node-1 ─╯ ╰ node-2 ─╯ ╰ node-3 ─╯
▲ 3 not created ▲ 3 Pending   cart: 2 of 8 Ready`);
  expect(inRow(machines)).toBe('cart  ◌◌◌ not created   ○○○ Pending   ●● Ready');
  const notes = [
    note('cause', 'controllers', 'quota is full'),
    note('cause', 'scheduler', 'exits: unknown flag --policy-config-file'),
  ];
  expect(drawn({ ...machines, scheduler: { ...machines.scheduler, tone: 'failing' }, notes })).toMatchInlineSnapshot(`
    "
    you ─▸ ( API server ) ─▸ ( etcd )
       ╭──────────┴────┬─────────────┬───────────┬───────────╮
    ╭──✗──────────╮ ╭╌╌✗╌╌╌╌╌╌╌╌╮ ╭──┴──────╮ ╭──┴──────╮ ╭──┴──────╮
    │ ◌ ◌ ◌       │ ┆ ○ ○ ○     ┆ │ ●       │ │ ●       │ │         │
    ╰ controllers ╯ ╰ scheduler ╯ ╰ node-1 ─╯ ╰ node-2 ─╯ ╰ node-3 ─╯
    ✗ quota is full ✗ exits: unknown flag --policy-config-file"
  `);
});

test('a note below its box does not seem to continue a note that had to stand apart', () => {
  const notes = [note('symptom', 'node-2', 'NotReady'), note('symptom', 'node-3', '1 ImagePullBackOff')];
  expect(
    drawn({ ...machines, notes })
      .split('\n')
      .at(-1),
  ).toBe('✗ node-2: NotReady   ✗ node-3: 1 ImagePullBackOff');
});

test('no scene outgrows its size or cuts a word, whatever its names and notes are', () => {
  for (const length of [1, 9, 20, 40, 63]) {
    const name = 'n'.repeat(length);
    const notes = [
      note('cause', `service/${name}`, 'word '.repeat(length).trim()),
      note('symptom', name, '日本\x1b[2J'),
    ];
    const nodes = machines.nodes.map((node) => ({ ...node, name, pods: pods(name, [...running(120), 'Error']) }));
    for (const scene of [shop(tier(name, '9/9', running(9)), '■✗', notes), { ...machines, nodes, notes }]) {
      const rows = drawScene(scene, theme).map(({ text }) => text);
      expect(rows).toHaveLength(6);
      for (const row of rows) expect(cells(row), rows.join('\n')).toBeLessThanOrEqual(66);
      expect(rows.join('\n')).not.toContain('\x1b');
      expect(rows.join('\n').match(/word/g)?.length ?? length).toBe(length);
      for (const width of [10, 40, 66]) expect(cells(inRow(scene, width) ?? '')).toBeLessThanOrEqual(width);
    }
  }
});
