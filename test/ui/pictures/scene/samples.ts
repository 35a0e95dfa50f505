/** Scenes by owner that are written by hand, for the painters of both media. */

import {
  broken,
  type Detail,
  type DetailKind,
  good,
  type Lifecycle,
  type Link,
  noPods,
  type Owner,
  type Pod,
  type Pods,
  type Revision,
  type Shape,
  type State,
  type Thing,
  type Visit,
  type Visitor,
  warning,
  working,
} from '../../../../src/ui/pictures/facts/thing.ts';
import { sharesOf } from '../../../../src/ui/pictures/facts/traffic/shares.ts';
import {
  type ByOwnerScene,
  type Group,
  type Note,
  noAttention,
  type Tier,
} from '../../../../src/ui/pictures/scene/cluster-scene.ts';

const states: Readonly<Record<Lifecycle, State>> = {
  ready: good('Running'),
  starting: working('starting'),
  unready: warning('not Ready'),
  waiting: working('Pending'),
  wanted: working('not created'),
  failing: broken('CrashLoopBackOff'),
  leaving: { health: 'off', word: 'ending' },
  done: { health: 'off', word: 'Completed' },
  gone: { health: 'off', word: 'gone' },
};

export function detail(kind: DetailKind, name: string, value: string, more: Partial<Detail> = {}): Detail {
  return { kind, name, value, ...more };
}

export function thing(
  shape: Shape,
  kind: string,
  name: string,
  details: readonly Detail[] = [],
  more: Partial<Thing> = {},
): Thing {
  const key = `${kind.toLowerCase()}/default/${name}`;
  return { key, id: key, shape, kind, name, details, ...good(''), ...more };
}

export function pod(
  name: string,
  lifecycle: Lifecycle = 'ready',
  details: readonly Detail[] = [],
  more: Partial<Pod> = {},
): Pod {
  return {
    ...thing('pod', 'Pod', name, details),
    ...states[lifecycle],
    shape: 'pod',
    group: '',
    node: '',
    lifecycle,
    ...more,
  };
}

export function pods(all: readonly Pod[]): Pods {
  const counts = [...new Set(all.map(({ lifecycle }) => lifecycle))].map((lifecycle) => ({
    lifecycle,
    health: states[lifecycle].health,
    count: all.filter((each) => each.lifecycle === lifecycle).length,
  }));
  return { listed: all.slice(0, 24), counts, total: all.length };
}

export function owner(kind: string, name: string, own: readonly Pod[], more: Partial<Owner> = {}): Owner {
  const all = [...own, ...(more.owners ?? []).flatMap((inner) => inner.pods.listed)];
  const ready = all.filter(({ lifecycle }) => lifecycle === 'ready').length;
  const hasUnready = all.some(({ lifecycle }) => /^(unready|starting|waiting|failing)$/.test(lifecycle));
  return {
    ...thing('owner', kind, name),
    word: `${own.filter(({ lifecycle }) => lifecycle === 'ready').length}/${own.length}`,
    tally: kind.endsWith('Job') ? undefined : { wanted: more.wanted ?? own.length, ready, hasUnready },
    shape: 'owner',
    wanted: own.length,
    pods: pods(own),
    owners: [],
    ...more,
  };
}

export function visitor(visits: readonly Visit[], more: Partial<Visitor> = {}): Visitor {
  const state = visits.at(-1)?.outcome === 'failed' ? broken('no answer') : good('200 OK');
  const countOf = (...outcomes: Visit['outcome'][]) =>
    visits.filter(({ outcome }) => outcomes.includes(outcome)).length;
  const totals = visits.length > 0 ? { answered: countOf('answered', 'slow'), lost: countOf('failed') } : undefined;
  const request = {
    request: 'http://menu/',
    answer: '',
    visits,
    count: visits.length,
    totals,
    shares: sharesOf(visits, visits),
  };
  return { ...thing('visitor', 'Pod', 'visitor'), ...state, shape: 'visitor', ...request, ...more };
}

export function link(kind: Link['kind'], from: Thing, to: Thing, state = good('')): Link {
  return { kind, from: from.key, to: to.key, ...state };
}

export function tier(parts: Partial<Tier>): Tier {
  return { services: [], sources: [], owners: [], pods: noPods, chains: [], ...parts };
}

export function group(tiers: readonly Tier[], more: Partial<Group> = {}): Group {
  return { visitors: [], entrance: [], tiers, ...more };
}

export function byOwner(groups: readonly Group[], more: Partial<ByOwnerScene> = {}): ByOwnerScene {
  const details = { askedDetails: [], furtherDetails: ['node', 'container', 'address'] } as const;
  return {
    kind: 'byOwner',
    language: 'en',
    groups,
    links: [],
    trips: [],
    attention: noAttention,
    notes: [],
    ...details,
    ...more,
  };
}

const onNode = (number: number, image = 'cafe/menu:1.0') => [
  detail('node', '', `node-${number}`),
  detail('container', 'menu', image),
  detail('address', '', `10.244.${number}.2`),
];

function rollingUpdate(): ByOwnerScene {
  const first: Revision = { name: '1.0', image: 'menu:1.0', sign: '■', hue: 0 };
  const second: Revision = { name: '2.0', image: 'menu:2.0', sign: '◆', hue: 1 };
  const old = [pod('bv8tx', 'ready', onNode(1)), pod('qnmks', 'ready', onNode(2)), pod('cljdg', 'leaving', onNode(3))];
  const fresh = [
    pod('mh4f4', 'ready', onNode(3, 'cafe/menu:2.0')),
    pod('n9vkn', 'starting', onNode(1, 'cafe/menu:2.0')),
  ];
  const set = (revision: Revision, own: readonly Pod[], word: string) =>
    owner(
      'ReplicaSet',
      `menu-${revision === first ? 1 : 2}`,
      own.map((each) => ({ ...each, revision, group: 'menu' })),
      { revision, word },
    );
  const menu = owner('Deployment', 'menu', [], {
    wanted: 3,
    word: '3/3',
    owners: [set(first, old, '3 → 2'), set(second, fresh, '1 → 2')],
  });
  const service = thing('service', 'Service', 'menu', [detail('selector', 'app', 'menu')]);
  const visits = [...'111111121122'].map(
    (digit): Visit => ({ outcome: 'answered', revision: digit === '1' ? first : second }),
  );
  const guest = visitor(visits, { answer: 'Menu 2.0' });
  const served = [...old, ...fresh].filter(({ lifecycle }) => lifecycle === 'ready');
  return byOwner([group([tier({ services: [service], owners: [menu] })], { visitors: [guest] })], {
    links: [link('traffic', guest, service), ...served.map((each) => link('traffic', service, each))],
    askedDetails: ['selector'],
  });
}

function labels(): ByOwnerScene {
  const labelled = (name: string, ...pairs: readonly (readonly [string, string])[]) =>
    pod(
      name,
      'ready',
      pairs.map(([key, value]) => detail('label', key, value)),
    );
  const web = labelled('web', ['app', 'web'], ['env', 'prod']);
  const all = [
    labelled('cache'),
    labelled('menu', ['app', 'menu'], ['env', 'test']),
    web,
    labelled('web-test', ['app', 'web'], ['env', 'test']),
  ];
  const caption = 'app=web and env=prod: 1 of 4 pods';
  return byOwner([group([tier({ pods: pods(all) })])], {
    askedDetails: ['label'],
    attention: { ...noAttention, read: [web.key], picked: ['app=web', 'env=prod'], caption },
  });
}

function configMap(): ByOwnerScene {
  const today = thing('setting', 'ConfigMap', 'today', [detail('value', 'SPECIAL', 'brownie')]);
  const fresh = pod('x4k2p', 'ready', [detail('value', 'SPECIAL', 'brownie')]);
  const stale = pod('92gth', 'ready', [detail('value', 'SPECIAL', 'cheesecake', warning('copied at its start'))]);
  return byOwner([group([tier({ sources: [today], owners: [owner('Deployment', 'web', [fresh, stale])] })])], {
    askedDetails: ['value'],
    links: [link('use', today, fresh), link('use', today, stale, warning(''))],
  });
}

function volume(): ByOwnerScene {
  const claim = thing('claim', 'PersistentVolumeClaim', 'orders');
  const disk = thing('volume', 'PersistentVolume', 'disk', [detail('file', 'a', '2 teas')], good('1Gi'));
  const fresh = pod('hxbgp', 'ready', [detail('mount', '/data', 'orders')]);
  const gone = pod('f4r2z', 'gone', [detail('file', '/tmp/a', '', { health: 'off' })]);
  const orders = owner('Deployment', 'orders', [fresh, gone], { wanted: 1, word: '1/1' });
  return byOwner([group([tier({ owners: [orders], chains: [[claim, disk]] })])], {
    askedDetails: ['mount', 'file'],
    links: [link('use', fresh, claim), link('use', claim, disk)],
  });
}

/** The files of the pods leave no room for a volume beside its claim. */
function lostFile(): ByOwnerScene {
  const claim = thing('claim', 'PersistentVolumeClaim', 'orders', [], good('Bound'));
  const disk = thing('volume', 'PersistentVolume', '…c77e4', [detail('file', 'order', '2 teas')], good('1Gi'));
  const fresh = pod('hxbgp', 'ready', [detail('file', '/tmp/note', 'tea'), detail('mount', '/data', 'orders')]);
  const gone = pod('f4r2z', 'gone', [detail('file', '/tmp/copy', '', { health: 'off', word: 'lost' })]);
  const orders = owner('Deployment', 'orders', [gone, fresh], { wanted: 1, word: '1/1' });
  return byOwner([group([tier({ owners: [orders], chains: [[claim, disk]] })])], {
    askedDetails: ['file', 'mount'],
    links: [link('use', fresh, claim), link('use', claim, disk)],
  });
}

/** The overlay `prod` has a new image that is not applied yet. */
function overlays(): ByOwnerScene {
  const image = (tag: string) => detail('field', 'image', `menu:${tag}`);
  const folder = (kind: string, name: string, replicas: string, tag: string, state: State) => {
    const key = `file/${name}/kustomization.yaml`;
    return thing('file', kind, name, [detail('field', 'replicas', replicas), image(tag)], { key, id: key, ...state });
  };
  const base = folder('', 'base', '1', '1.0', good(''));
  const staging = folder('overlay', 'staging', '3', '2.0', good('applied'));
  const prod = folder('overlay', 'prod', '2', '2.0', warning('not applied'));
  const trials = thing('namespace', 'Namespace', 'staging', [image('2.0')], good('3 pods ready'));
  const customers = thing('namespace', 'Namespace', 'prod', [image('1.0')], good('2 pods ready'));
  const chains = [
    [staging, trials],
    [prod, customers],
  ];
  return byOwner([group([tier({ sources: [base], chains, isOfFolders: true })])], {
    askedDetails: ['field'],
    links: [
      link('use', base, staging),
      link('use', base, prod),
      link('use', staging, trials),
      link('use', prod, customers, working('')),
    ],
  });
}

/** A StatefulSet that has been scaled down. */
function ownClaims(): ByOwnerScene {
  const sales = [detail('file', 'sales', '2 teas')];
  const claims = ['', '', 'kept'].map((word, ordinal) =>
    thing('claim', 'PersistentVolumeClaim', `data-db-${ordinal}`, ordinal === 2 ? sales : [], good(word)),
  );
  const own = ['db-0', 'db-1'].map((name) =>
    pod(name, 'ready', [detail('mount', '/data', `data-${name}`)], { group: '' }),
  );
  const chains = claims.map((claim) => [claim]);
  return byOwner([group([tier({ owners: [owner('StatefulSet', 'db', own)], chains, hasOwnClaims: true })])], {
    askedDetails: ['mount', 'file'],
    links: own.flatMap((each, ordinal) => (chains[ordinal] ?? []).map((claim) => link('use', each, claim))),
  });
}

/** An Ingress and a tier for each name, each of which calls the next. The pods of `api` are in this state. */
export function shop(
  names: readonly string[],
  lifecycle: Lifecycle = 'ready',
  notes: readonly Note[] = [],
): ByOwnerScene {
  const ingress = thing('route', 'Ingress', 'shop');
  const outcome = lifecycle === 'ready' ? 'answered' : 'failed';
  const guest = visitor([{ outcome: 'answered' }, { outcome: 'answered' }, { outcome }, { outcome }], {
    request: '/orders',
  });
  const parts = names.map((name) => ({
    service: thing('service', 'Service', name),
    own: ['x4k2p', '92gth'].map((end, index) =>
      pod(end, name === 'api' ? lifecycle : 'ready', onNode(index + 1), {
        key: `pod/default/${name}-${end}`,
        group: name,
      }),
    ),
  }));
  const links = parts.flatMap(({ own, service }, index) => [
    ...(parts[index - 1]?.own ?? [ingress]).map((caller) => link('traffic', caller, service)),
    ...own.filter((each) => each.lifecycle === 'ready').map((each) => link('traffic', service, each)),
  ]);
  const tiers = parts.map(({ own, service }) =>
    tier({ services: [service], owners: [owner('Deployment', service.name, own)] }),
  );
  return byOwner([group(tiers, { visitors: [guest], entrance: [ingress] })], {
    links: [link('traffic', guest, ingress), ...links],
    notes,
  });
}

function policy(): ByOwnerScene {
  const wall = thing('policy', 'NetworkPolicy', 'only-web', [detail('rule', 'app=web', '80')]);
  const service = thing('service', 'Service', 'db');
  const db = pod('db-0');
  const web = visitor([{ outcome: 'answered' }], { key: 'pod/default/web', name: 'web', request: 'http://db/' });
  const stranger = visitor([{ outcome: 'failed' }], { key: 'pod/default/stranger', name: 'stranger', request: '' });
  return byOwner(
    [
      group([tier({ services: [service], wall, owners: [owner('StatefulSet', 'db', [db])] })], {
        visitors: [web, stranger],
      }),
    ],
    {
      askedDetails: ['rule'],
      links: [
        link('traffic', web, service),
        link('traffic', stranger, service),
        link('traffic', service, db),
        { ...link('traffic', service, wall, broken('blocked')), senders: [stranger.key] },
      ],
    },
  );
}

function gate(): ByOwnerScene {
  const barrier = thing('policy', '', 'Pod Security gate', [detail('rule', 'enforce', 'restricted')]);
  const refused = pod('test', 'wanted', [], { ...broken('refused'), isMissing: true, isRefused: true });
  const tiers = [tier({ owners: [owner('Deployment', 'web', [pod('x4k2p')])] })];
  return byOwner(
    [group(tiers, { frame: thing('namespace', 'Namespace', 'shop'), gate: { barrier, refused: [refused] } })],
    { askedDetails: ['rule'], links: [{ ...link('traffic', refused, barrier, broken('')), senders: [refused.key] }] },
  );
}

function namespaces(): ByOwnerScene {
  const framed = (name: string) =>
    group(
      [
        tier({
          owners: [
            owner('Deployment', 'web', [pod('x4k2p', 'ready', [], { key: `pod/${name}/web` })], {
              key: `deployment/${name}/web`,
            }),
          ],
        }),
      ],
      {
        frame: thing('namespace', 'Namespace', name),
      },
    );
  return byOwner([framed('default'), framed('test')], {
    attention: { ...noAttention, read: ['namespace/default/test'] },
  });
}

function role(): ByOwnerScene {
  const user = thing('user', 'User', 'sam');
  const binding = thing('binding', 'RoleBinding', 'sam-reads');
  const reader = thing('role', 'Role', 'reader', [detail('rule', 'get, list', 'pods')]);
  return byOwner([group([tier({ chains: [[user, binding, reader]] })])], {
    askedDetails: ['rule'],
    links: [link('use', user, binding), link('use', binding, reader)],
  });
}

/** A Gateway beside an Ingress, with one route that it serves and one that it refuses. */
function fork(): ByOwnerScene {
  const caller = visitor([{ outcome: 'answered' }], { answer: 'Cafe Luna' });
  const [ingress, gateway] = [thing('route', 'Ingress', 'web'), thing('route', 'Gateway', 'door')];
  const [route, refused] = [thing('route', 'HTTPRoute', 'web'), thing('route', 'HTTPRoute', 'cakes')];
  const service = thing('service', 'Service', 'web');
  const tiers = [tier({ services: [service], owners: [owner('Deployment', 'web', [pod('x4k2p')])] })];
  return byOwner([group(tiers, { visitors: [caller], entrance: [gateway, ingress, route, refused] })], {
    links: [
      link('traffic', caller, ingress),
      link('traffic', ingress, service),
      link('traffic', gateway, route),
      link('traffic', gateway, refused, broken('not allowed')),
      link('traffic', route, service),
    ],
  });
}

const cause: Note = {
  moment: 'cause',
  health: 'broken',
  at: 'service/default/api',
  text: 'web calls port 8080; api has 8888',
};

export const samples = {
  rollingUpdate: rollingUpdate(),
  labels: labels(),
  configMap: configMap(),
  volume: volume(),
  ownClaims: ownClaims(),
  lostFile: lostFile(),
  overlays: overlays(),
  policy: policy(),
  gate: gate(),
  namespaces: namespaces(),
  role: role(),
  fork: fork(),
  incident: shop(['web', 'api', 'db'], 'failing', [cause]),
  tenWorkloads: shop(
    ['web', 'cart', 'catalog', 'checkout', 'payment', 'shipping', 'mail', 'api', 'queue', 'db'],
    'failing',
  ),
} satisfies Record<string, ByOwnerScene>;
