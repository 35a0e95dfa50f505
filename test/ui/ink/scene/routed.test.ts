/** Where routes choose the Services, each rule stands on its wire. */
import { expect, test } from 'vitest';
import { drawScene } from '../../../../src/ui/ink/scene/draw-scene.ts';
import { createTheme } from '../../../../src/ui/ink/theme.ts';
import { remark } from '../../../../src/ui/pictures/facts/remark.ts';
import { broken, type Detail, good, type State, warning } from '../../../../src/ui/pictures/facts/thing.ts';
import type { ByOwnerScene } from '../../../../src/ui/pictures/scene/cluster-scene.ts';
import { byOwner, detail, group, link, owner, pod, thing, tier, visitor } from '../../pictures/scene/samples.ts';

const theme = createTheme({ hasColour: false, isAscii: false, isPlain: true });
const laptop = visitor([], { name: 'laptop', request: '' });

/** The room of a lesson at 80×24. */
function rowsOf(scene: ByOwnerScene): string[] {
  return drawScene(scene, { width: 78, height: 7, theme }).map(({ text }) => text.trimEnd());
}

function application(name: string) {
  const [service, pods] = [thing('service', 'Service', name), [pod(`${name}-1`), pod(`${name}-2`)]];
  const links = pods.map((each) => link('traffic', service, each));
  return { service, links, tier: tier({ services: [service], owners: [owner('Deployment', name, pods)] }) };
}

/** @param ingresses  by name, their rules */
function cafe(ingresses: Readonly<Record<string, readonly Detail[]>>, names: readonly string[], isFramed = false) {
  const applications = names.map(application);
  const entrance = Object.entries(ingresses).map(([name, rules]) => thing('route', 'Ingress', name, rules));
  const links = entrance.flatMap((route) =>
    applications
      .filter(({ service }) => route.details.some(({ isUnknown, value }) => isUnknown || value === service.name))
      .map(({ service }) => link('traffic', route, service)),
  );
  const frame = isFramed ? thing('namespace', 'Namespace', 'shop') : undefined;
  const tiers = applications.map((each) => each.tier);
  return byOwner([group(tiers, { visitors: [laptop], entrance, frame })], {
    askedDetails: ['rule'],
    links: [
      ...entrance.map((route) => link('traffic', laptop, route)),
      ...links,
      ...applications.flatMap((each) => each.links),
    ],
  });
}

const hosts = {
  web: detail('rule', 'cafe.example/*', 'web'),
  menu: detail('rule', 'menu.cafe.example/*', 'menu', { health: 'good' }),
  booking: detail('rule', 'book.cafe.example/*', 'booking'),
};

test('each rule has a row with its Service, and the one that was taken is thick', () => {
  expect(rowsOf(cafe({ cafe: Object.values(hosts) }, Object.keys(hosts))).join('\n')).toMatchInlineSnapshot(`
    "laptop  200 OK
    ╰▸ ( Ingress cafe )
       ┠─ cafe.example/* ─────────▸ ( Service web ) ─────▸ ● ●  Deployment web
       ┣━ menu.cafe.example/* ━━━━▸ ( Service menu ) ────▸ ● ●  Deployment menu
       ╰─ book.cafe.example/* ────▸ ( Service booking ) ─▸ ● ●  Deployment booking"
  `);
});

test('three Ingresses fit into the frame of their namespace', () => {
  const ingresses = { web: [hosts.web], menu: [hosts.menu], booking: [hosts.booking] };
  expect(rowsOf(cafe(ingresses, Object.keys(hosts), true)).join('\n')).toMatchInlineSnapshot(`
    "laptop  200 OK
    │ ╭──── Namespace shop ──────────────────────────────────────────────────────╮
    ├─▸ ( Ingress web ) ─ cafe.example/* ──────────▸ ( Service web ) ─────▸ ● ●  │
    ├─▸ ( Ingress menu ) ─ menu.cafe.example/* ────▸ ( Service menu ) ────▸ ● ●  │
    ╰─▸ ( Ingress booking ) ─ book.cafe.example/* ─▸ ( Service booking ) ─▸ ● ●  │
      ╰──────────────────────────────────────────────────────────────────────────╯"
  `);
});

test('a rule that replaces its `?` does not move its Service', () => {
  const placeWith = (rule: Detail) => rowsOf(cafe({ web: [rule] }, ['web'])).map((row) => row.indexOf('( Service'));
  const unknown = detail('rule', '', '', { word: 'rules: ?', isUnknown: true });
  expect(placeWith(detail('rule', 'only cafe.example/', 'web'))).toEqual(placeWith(unknown));
  expect(placeWith(unknown)).toContain(44);
});

function bakery(attachment: State): ByOwnerScene {
  const cakes = application('cakes');
  const rules = [detail('rule', 'cakes.example/*', 'cakes')];
  const isRefused = attachment.health === 'broken';
  const route = thing('route', 'HTTPRoute', 'cakes', rules, isRefused ? warning(attachment.word) : {});
  const ingress = thing('route', 'Ingress', 'cakes', rules);
  const gateway = thing('route', 'Gateway', 'door', [remark('admits only namespace default')]);
  const frame = (name: string) => thing('namespace', 'Namespace', name);
  const groups = [
    group([cakes.tier], { frame: frame('bakery'), visitors: [laptop], entrance: [ingress, route] }),
    group([], { frame: frame('default'), entrance: [gateway] }),
  ];
  const links = [
    link('traffic', laptop, ingress),
    link('traffic', gateway, route, attachment),
    ...(isRefused ? [ingress] : [ingress, route]).map((from) => link('traffic', from, cakes.service)),
    ...cakes.links,
  ];
  return byOwner(groups, { askedDetails: ['remark', 'rule'], links });
}

test('the wire to a refused route ends at the border of its namespace', () => {
  expect(rowsOf(bakery(broken('not allowed'))).join('\n')).toMatchInlineSnapshot(`
    "laptop  200 OK
    │ ╭──── Namespace default ───────────────────────────────────────────────────╮
    │ │ ( Gateway door ) admits only namespace default                           │
    │ ├─✗── Namespace bakery ────────────────────────────────────────────────────┤
    │ │    ( HTTPRoute cakes ▲ not allowed ) ╌ cakes.example/*                   │
    ╰─▸ ( Ingress cakes ) ─ cakes.example/* ──▸ ( Service cakes ) ─▸ ● ●  cakes  │
      ╰──────────────────────────────────────────────────────────────────────────╯"
  `);
});

test('the wire to an admitted route crosses that border', () => {
  expect(rowsOf(bakery(good(''))).join('\n')).toMatchInlineSnapshot(`
    "laptop  200 OK
    │ ╭──── Namespace default ───────────────────────────────────────────────────╮
    │ │ ( Gateway door ) admits only namespace default                           │
    │ ├─┼── Namespace bakery ────────────────────────────────────────────────────┤
    │ │ ╰▸ ( HTTPRoute cakes ) ─ cakes.example/* ╮                               │
    ╰─▸ ( Ingress cakes ) ─ cakes.example/* ─────┴▸ ( Service cakes ) ─▸ ● ●     │
      ╰──────────────────────────────────────────────────────────────────────────╯"
  `);
});
