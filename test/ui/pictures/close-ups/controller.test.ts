import { expect, test } from 'vitest';
import type { Round } from '../../../../src/sim/cluster/observe/close-ups/control-loop.ts';
import type { KubeObject } from '../../../../src/sim/k8s/api/types.ts';
import { SECOND } from '../../../../src/sim/lib/units.ts';
import { comparison, duration, errorCell, namesOf } from '../../../../src/ui/pictures/close-ups/controller/cells.ts';
import { controllerCloseUp, workloadCloseUp } from '../../../../src/ui/pictures/close-ups/controller/controller.ts';
import {
  type Cell,
  type ControllerCloseUp,
  isWriteLit,
  type Loop,
} from '../../../../src/ui/pictures/close-ups/controller/data.ts';
import { controllerMechanism } from '../../../../src/ui/pictures/close-ups/controller/mechanism.ts';
import { moveTo } from '../../../../src/ui/pictures/close-ups/controller/moves.ts';
import { sentenceAt } from '../../../../src/ui/pictures/close-ups/controller/sentences.ts';
import { isRoutine, situationOf } from '../../../../src/ui/pictures/close-ups/controller/situation.ts';
import { controllerWords } from '../../../../src/ui/pictures/close-ups/controller/words.ts';
import { isReady, objectOf, ownedBy, podOf, timeAt } from '../../../support/plain-objects.ts';
import { cases, outline, outlines } from './cases.ts';
import { changeOf, eventFor, plainCluster, together } from './plain-cluster.ts';

const words = controllerWords.en;
const WEB = 'deployment/default/web';
const MANAGER = 'cp-1/kube-controller-manager';
const template = (tag: string) => ({
  metadata: {},
  spec: { containers: [{ name: 'app', image: `library/nginx:${tag}` }] },
});
const deployment = (replicas: number, tag = '1', name = 'web') =>
  objectOf('Deployment', name, { spec: { replicas, template: template(tag) } });
const replicaSet = (replicas: number, tag = '1') =>
  objectOf('ReplicaSet', `web-${tag}`, {
    metadata: ownedBy('Deployment', 'web'),
    spec: { replicas, template: template(tag) },
  });
const pod = (name: string, metadata: object = {}, status: object = {}) =>
  podOf(name, 'node-1', {
    metadata: {
      ...ownedBy('ReplicaSet', 'web-1'),
      generateName: 'web-1-',
      labels: { 'pod-template-hash': '1' },
      ...metadata,
    },
    status,
  });
const podsUpTo = (count: number) => Array.from({ length: count }, (_, at) => pod(`p${at + 10}`));
const stray = pod('stray', { ownerReferences: [] });
const unready = pod('b', {}, { ...isReady('False'), containerStatuses: [{ state: { running: {} } }] });
const rollout = [deployment(2, '2'), replicaSet(1, '2'), pod('new', ownedBy('ReplicaSet', 'web-2')), unready];
const triggered = (type: string, kind = 'Pod', podsGained = 0) => ({ trigger: { type, kind, name: 'a', podsGained } });
const does = (verb: string, count = 1, kind = 'Pod') => ({ action: { verb, kind, count } });
const finds = (wanted: number, found: number) => ({ finding: { of: 'pods', wanted, found, owned: found } });
const scales = (from: number, to: number, old = 0) => ({
  ...{ controller: 'deployment-controller', kind: 'Deployment', name: 'web', lineage: [WEB] },
  ...triggered('scaled', 'Deployment'),
  finding: { of: 'replicas', wanted: to, found: from, old },
  action: { verb: 'scale', kind: 'ReplicaSet', count: 1, replicas: { from, to } },
});
const collects = { controller: 'garbage-collector-controller', finding: { of: 'deletedOwner' }, ...does('delete') };
const fails = (status = 403) => ({ written: 0, failure: { status, message: 'pods "a" is forbidden: quota' } });

/** Unless the fields say otherwise, the ReplicaSet has replaced a deleted pod five seconds ago. */
function roundOf(fields: object = {}): Round {
  return {
    ...{ number: 1, atUs: 95 * SECOND, controller: 'replicaset-controller', key: 'default/web-1', kind: 'ReplicaSet' },
    ...{
      name: 'web-1',
      lineage: ['replicaset/default/web-1', WEB],
      otherKeys: 0,
      written: 1,
      writtenName: 'b',
      isOver: true,
    },
    ...triggered('deleted', 'Pod', -1),
    ...finds(2, 1),
    ...does('create'),
    ...fields,
  } as unknown as Round;
}

function informerOf(objects: readonly KubeObject[]) {
  const keyOf = ({ metadata }: KubeObject) => `${metadata.namespace}/${metadata.name}`;
  const indexBy = (fieldOf: (object: KubeObject) => unknown) =>
    new Map(
      objects.map((object) => [
        fieldOf(object),
        objects.filter((each) => fieldOf(each) === fieldOf(object)).map(keyOf),
      ]),
    );
  const byOwner = indexBy(({ metadata }) => metadata.ownerReferences?.[0]?.uid);
  const byNamespace = indexBy(({ metadata }) => metadata.namespace);
  return {
    objects: new Map(objects.map((each) => [keyOf(each), each])),
    indexes: { byOwner, byNamespace },
    resourceVersion: {},
  };
}

/** The Deployment web has the two pods that it wants, and a manager runs. */
function webCluster() {
  const cluster = plainCluster();
  const known = new Map<string, KubeObject>();
  const queue = () => ({ queue: { processing: new Set(), ready: [], failures: new Map() } });
  const names = ['deployment', 'replicaset', 'job', 'garbage-collector', 'namespace'];
  const memory = {
    ...{ client: {}, caches: {}, failures: new Map(), inFlight: new Map(), blocked: new Map() },
    controllers: new Map(names.map((name) => [`${name}-controller`, queue()])),
    rounds: { latest: new Map<number, Round>() },
  };
  /** Changes etcd and the manager's cache. */
  function change(added: readonly KubeObject[], removed: readonly KubeObject[] = []) {
    cluster.put(...added);
    for (const object of added) known.set(object.metadata.name, object);
    for (const object of removed) cluster.remove(object);
    for (const { metadata } of removed) known.delete(metadata.name);
    const cacheOf = (kind: string) => [
      `${kind.toLowerCase()}s`,
      informerOf([...known.values()].filter((each) => each.kind === kind)),
    ];
    memory.caches = Object.fromEntries(['Pod', 'ReplicaSet', 'Deployment', 'Job', 'Node', 'ConfigMap'].map(cacheOf));
  }
  change([deployment(2), replicaSet(2), pod('a', { creationTimestamp: timeAt(20) }), pod('b')]);
  cluster.run('cp-1/kube-apiserver');
  cluster.run('cp-1/etcd', {}, { state: 'leader' });
  const manager = cluster.run(MANAGER, memory);
  return {
    ...cluster,
    memory,
    change,
    manager: (fields: object) => void Object.assign(cluster.state.processes.get(MANAGER)!, fields),
    stop: (id = MANAGER) => void cluster.state.processes.delete(id),
    round(fields: object = {}) {
      const round = roundOf({ number: memory.rounds.latest.size + 1, ...fields });
      memory.rounds.latest.set(round.number, round);
    },
    /** Sets the timer of a key that has failed three times. */
    retry(controller: string, key: string) {
      manager.timers.set(`${controller}:${key}`, 1);
      cluster.state.queue.heap.push({ to: MANAGER, timer: `${controller}:${key}`, seq: 1, at: 104 * SECOND } as never);
      memory.controllers.get(controller)?.queue.failures.set(key, 3);
    },
  };
}

type Web = ReturnType<typeof webCluster>;
type Arrange = (web: Web) => unknown;

function arranged(...steps: Arrange[]): Web {
  const web = webCluster();
  for (const step of steps) step(web);
  return web;
}

const has =
  (...objects: KubeObject[]): Arrange =>
  (web) =>
    web.change(objects);
const loses =
  (...objects: KubeObject[]): Arrange =>
  (web) =>
    web.change([], objects);
const stores =
  (...objects: KubeObject[]): Arrange =>
  (web) =>
    web.put(...objects);
const ran =
  (fields: object = {}): Arrange =>
  (web) =>
    web.round(fields);
const freezes: Arrange = (web) => web.manager({ paused: true });
const starts: Arrange = (web) => web.manager({ state: 'starting' });
const stops: Arrange = (web) => web.stop();
const standsBy: Arrange = (web) => Object.assign(web.memory, { election: { leading: false } });
const retries: Arrange = (web) => web.retry('replicaset-controller', 'default/web-1');
const isEmptied = loses(deployment(2), replicaSet(2), pod('a'), pod('b'));

const textOf = ({ health, texts }: Cell) => `${health === 'unrevealed' ? '' : `${health}: `}${texts[0] ?? ''}`;
const stationsIn = ({ stations }: Loop) => stations.map(({ lines }) => lines.map(textOf).join(', ')).join(' ▸ ');
const sumIn = ({ sum }: ControllerCloseUp) =>
  sum.map(({ count, health, text }) => `${count} ${textOf({ health, texts: [text] })}`).join(', ');
const pictureOf = ({ subject }: Web, ...entries: string[]) => controllerMechanism.pictureOf(subject(...entries))!;

function drawn(picture: ControllerCloseUp): string[] {
  const { headline, loop, notes } = picture;
  const title = [loop.controller, loop.subject.texts[0], textOf(loop.status), loop.isHalted && 'halted'];
  return outlines(headline, outline(title), stationsIn(loop), textOf(loop.api), sumIn(picture), notes);
}

cases('the loop', (steps: Arrange[]) => drawn(pictureOf(arranged(...steps), WEB)), [
  [
    'rests after a round that is over',
    [ran()],
    [
      'good: web wants 2 pods and has 2: nothing to do',
      'replicaset-controller | ReplicaSet web-1 | off: idle',
      'off: no news ▸ wants 2, 2 pods ▸ off: [ ] ▸ wanted 2 ●●, found  2 ●● ▸ off: nothing',
      'API server now: wants 2, has 2',
      '2 wanted, 2 found, 0 good: difference',
      'off: As the controller’s cache on cp-1 has it.',
    ],
  ],
  [
    'is at work',
    [loses(pod('b')), ran({ isOver: false, written: 0, otherKeys: 2 })],
    [
      'warning: web wants 2 pods and has 1: 1 to create',
      'replicaset-controller | ReplicaSet web-1 | working: ◐ at work',
      'off: no news ▸ wants 2, 1 pod ▸ [web-1], off: +2 more ▸ wanted 2 ●●, warning: found  1 ●◌ ▸ create 1 pod, working: ◐ sending',
      'warning: API server now: wants 2, has 1',
      '2 wanted, 1 found, 1 warning: too few',
      'off: As the controller’s cache on cp-1 has it.',
    ],
  ],
  [
    'shows a failure before a later round',
    [loses(pod('b')), ran({ ...fails(), otherKeys: 2 }), ran(), retries],
    [
      'broken: web wants 2 pods and has 1: the write fails',
      'replicaset-controller | ReplicaSet web-1 | broken: ✗ fails, and backs off',
      'off: no news ▸ wants 2, 1 pod ▸ [web-1], warning: retry in 4 s ▸ wanted 2 ●●, warning: found  1 ●◌ ▸ create 1 pod, broken: ✗ failed ×3',
      'broken: API server: ✗ 403 quota',
      '2 wanted, 1 found, 1 warning: too few',
      'off: As the controller’s cache on cp-1 has it.',
    ],
  ],
  [
    'keeps its key while it is frozen',
    [ran(fails()), freezes, stores(deployment(3))],
    [
      'broken: web wants 3 pods and has 2: the controller manager is frozen',
      'deployment-controller | Deployment web | broken: ✗ frozen: its cache is stale | halted',
      'broken: hears nothing ▸ warning: wants 2 ▲, 2 pods ▸ [web-1] ▸ wanted 2 ●●, found  2 ●● ▸ off: nothing',
      'warning: API server now: wants 3, has 2',
      '2 wanted, 2 found, 0 good: difference',
      'warning: Its cache is out of date: in etcd, 3 are wanted and 2 exist.',
    ],
  ],
  [
    'has a stale cache',
    [ran(), stores(pod('c'))],
    [
      'warning: web wants 2 pods and has 3: 1 to delete',
      'replicaset-controller | ReplicaSet web-1 | warning: ▲ its cache is stale',
      'warning: ▲ behind ▸ wants 2, warning: 2 pods ▲ ▸ off: [ ] ▸ wanted 2 ●●, found  2 ●● ▸ off: nothing',
      'warning: API server now: wants 2, has 3',
      '2 wanted, 2 found, 0 good: difference',
      'warning: Its cache is out of date: in etcd, 2 are wanted and 3 exist.',
    ],
  ],
  [
    'has no manager',
    [stops, (web) => web.stop('cp-1/kube-apiserver')],
    [
      'broken: web wants 2 pods and has 2: no controller manager is at work',
      'replicaset-controller | ReplicaSet web-1 | broken: ✗ not running | halted',
      'broken: hears nothing ▸ off: empty ▸ off: [ ] ▸  ▸ off: nothing',
      'broken: API server ✗ down; stored: wants 2, has 2',
      '2 wanted, 2 found, 0 good: difference',
      'off: As etcd has it: no controller has seen this.',
    ],
  ],
  [
    'waits for the Lease',
    [standsBy, (web) => web.stop('cp-1/etcd')],
    [
      'working: web wants 2 pods and has 2: the controller waits for the Lease',
      'replicaset-controller | ReplicaSet web-1 | working: ◐ waits for the Lease | halted',
      'broken: hears nothing ▸ off: empty ▸ off: [ ] ▸  ▸ off: nothing',
      'broken: etcd ✗ no leader; stored: wants 2, has 2',
      '2 wanted, 2 found, 0 good: difference',
      'off: As etcd has it: no controller has seen this.',
    ],
  ],
  [
    'fills its cache',
    [starts, stores(deployment(3))],
    [
      'working: web wants 3 pods and has 2: the controller fills its cache',
      'deployment-controller | Deployment web | working: ◐ fills its cache | halted',
      'working: lists all ▸ off: empty ▸ off: [ ] ▸  ▸ off: nothing',
      'warning: API server now: wants 3, has 2',
      '2 wanted, 2 found, 0 good: difference',
      'off: As the controller’s cache on cp-1 has it.',
    ],
  ],
  [
    'is switched off',
    [(web) => web.memory.controllers.delete('deployment-controller')],
    [
      'broken: web wants 2 pods and has 2: deployment-controller is switched off',
      'deployment-controller | Deployment web | broken: ✗ switched off | halted',
      'broken: hears nothing ▸ wants 2, 2 pods ▸ off: [ ] ▸  ▸ off: nothing',
      'API server now: wants 2, has 2',
      '2 wanted, 2 found, 0 good: difference',
      'off: As the controller’s cache on cp-1 has it.',
    ],
  ],
  [
    'has not seen the workload',
    [loses(deployment(2)), stores(deployment(2))],
    [
      'good: web wants 2 pods and has 2: nothing to do',
      'replicaset-controller | ReplicaSet web-1 | warning: ▲ its cache is stale',
      'off: no news ▸ off: has no, off: web ▸ off: [ ] ▸  ▸ off: nothing',
      'API server now: wants 2, has 2',
      '2 wanted, 2 found, 0 good: difference',
      'off: As etcd has it: no controller has seen this.',
    ],
  ],
  [
    'has no ReplicaSet yet',
    [has(deployment(2, '2')), loses(pod('a'), pod('b'), replicaSet(2))],
    [
      'warning: web wants 2 pods and has 0: 2 to create',
      'deployment-controller | Deployment web | off: idle',
      'off: no news ▸ wants 2, 0 pods ▸ off: [ ] ▸ wanted 2 ●●, warning: found  0 ◌◌ ▸ off: nothing',
      'warning: API server now: wants 2, has 0',
      '2 wanted, 0 found, 2 warning: too few',
      'off: As the controller’s cache on cp-1 has it.',
    ],
  ],
  [
    'counts pods that are not Ready or have no owner',
    [
      has(
        unready,
        stray,
        pod('other', { ownerReferences: [], namespace: 'shop' }),
        pod('no-hash', { ownerReferences: [], labels: {}, generateName: 'web-d49dcfd6f-' }),
        pod('cache', { ownerReferences: [], labels: {}, generateName: 'web-cache-' }),
      ),
    ],
    [
      'working: web wants 2 pods and has 2: 1 not Ready',
      'replicaset-controller | ReplicaSet web-1 | off: idle',
      'off: no news ▸ wants 2, 2 pods ▸ off: [ ] ▸ wanted 2 ●●, found  2 ●● ▸ off: nothing',
      'API server now: wants 2, has 2 · 1 not Ready · 2 more without owner',
      '2 wanted, 2 found, 0 good: difference',
      'off: As the controller’s cache on cp-1 has it.',
    ],
  ],
  [
    'rolls out',
    [has(...rollout), ran({ isOver: false })],
    [
      'working: web is rolling out: 1 new pod, 2 old',
      'replicaset-controller | old ReplicaSet web-1 | working: ◐ at work',
      'off: no news ▸ wants 2, 3 pods ▸ [web-1] ▸ wanted 2 ●● , warning: found  3 ●●● ▸ create 1 pod, good: ✓ b',
      'warning: API server now: wants 2, has 3 · 2 old · 1 not Ready',
      '3 found, 2 wanted, 1 working: extra for the rollout',
      'off: As the controller’s cache on cp-1 has it.',
    ],
  ],
  [
    'has lost its workload',
    [loses(deployment(2))],
    [
      'off: There is no Deployment web',
      'garbage-collector-controller | Deployment web | off: idle',
      'off: no news ▸ off: has no, off: web ▸ off: [ ] ▸  ▸ off: nothing',
      'API server now: no web, 2 pods left',
    ],
  ],
]);

const job = (type: string) =>
  objectOf('Job', 'once', { spec: { template: template('1') }, status: { conditions: [{ type, status: 'True' }] } });
const shop = { lineage: ['deployment/default/shop'] };

cases(
  'the picture is about',
  ([entries, ...steps]: [string[], ...Arrange[]]) => outline(pictureOf(arranged(...steps), ...entries).headline),
  [
    [
      'the first named workload that exists',
      [['deployment/gone', 'namespace/default', 'deploy/web']],
      'good: web wants 2 pods and has 2: nothing to do',
    ],
    ['a Job that is complete', [['job/once'], has(job('Complete'))], 'good: once is complete, and wants no more pods'],
    ['a Job that has failed', [['job/once'], has(job('Failed'))], 'broken: once has failed, and wants no more pods'],
    [
      'the latest round that is not routine',
      [[], ran(shop), ran({ lineage: ['job/default/a', 'cronjob/default/b'] })],
      'off: There is no Deployment shop',
    ],
    [
      'a stored workload while the manager is frozen',
      [[], ran(shop), freezes],
      'broken: web wants 2 pods and has 2: the controller manager is frozen',
    ],
  ],
);

test('a cluster without workloads has an empty loop', () => {
  const picture = pictureOf(arranged(isEmptied));
  expect([...drawn(picture), ...picture.spoken]).toEqual([
    'off: There is no workload to look after',
    'kube-controller-manager | off: idle',
    'off: no news ▸  ▸ off: [ ] ▸  ▸ off: nothing',
    'API server now: no workload',
    'kube-controller-manager.',
    'The controller runs, and waits for news.',
  ]);
});

test.each([
  ['deployment/default/web', 'added', false],
  ['daemonset/kube-system/kube-proxy', 'added', true],
  ['daemonset/kube-system/kube-proxy', 'deleted', false],
  ['deployment/kube-system/coredns', 'scaled', false],
])('a round of %s after "%s" is routine: %s', (id, type, expected) => {
  expect(isRoutine(roundOf({ lineage: [id], ...triggered(type) }))).toBe(expected);
});

cases(
  'a slide',
  (steps: Arrange[]) => {
    const picture = pictureOf(arranged(...steps), WEB, 'stage');
    return picture.headline.text.includes('wanted')
      ? outline([picture.headline, sumIn(picture), textOf(picture.loop.status), stationsIn(picture.loop)])
      : 'present';
  },
  [
    [
      'stays at a pod that was replaced',
      [ran()],
      'good: web wanted 2 pods and had 1: 1 created | 2 wanted, 1 found, 1 good: created | off: last round, 5 s ago | pod a, deleted ▸ wants 2, 2 → 1 pod ▸ [web-1] ▸ wanted 2 ●●, warning: found  1 ●◌ ▸ create 1 pod, good: ✓ b',
    ],
    [
      'stays at a pod that was too many',
      [ran({ ...finds(2, 3), ...does('delete'), ...triggered('added') })],
      'good: web wanted 2 pods and had 3: 1 deleted | 3 found, 2 wanted, 1 good: deleted | off: last round, 5 s ago | pod a, created ▸ wants 2, 3 pods ▸ [web-1] ▸ wanted 2 ●● , warning: found  3 ●●● ▸ delete 1 pod, good: ✓ b',
    ],
    ['leaves a first creation', [ran(triggered('added'))], 'present'],
    ['leaves a scale-down', [ran({ ...finds(2, 3), ...does('delete'), ...triggered('scaled') })], 'present'],
    ['leaves an adoption', [ran({ ...finds(2, 2), ...does('adopt') })], 'present'],
    ['leaves a release', [ran({ ...finds(2, 3), ...does('release') })], 'present'],
    ['leaves a partial correction', [ran(finds(2, 0))], 'present'],
    ['leaves a round that is not over', [ran({ isOver: false })], 'present'],
    ['leaves a round with another number of replicas', [ran(finds(3, 2))], 'present'],
    ['leaves a round after which a pod is missing again', [ran(), loses(pod('a'))], 'present'],
    ["leaves a Deployment's round", [ran(scales(1, 2))], 'present'],
  ],
);

cases(
  'a round',
  (fields: object) => {
    const [round, { state }] = [roundOf(fields), webCluster()];
    const picture = workloadCloseUp({ ...situationOf(state, WEB), round }, words, 'api');
    const stations = ['watch', 'cache', 'reconcile', 'write'] as const;
    const moves = (['watch', 'write'] as const).map((station) => moveTo(station, round, words.loop));
    return [
      stationsIn(picture.loop),
      sumIn(picture),
      outline(moves),
      ...stations
        .map((station) => sentenceAt(station, round, words.narration))
        .filter((each) => each !== words.narration.cached),
    ];
  },
  [
    [
      'creates some of the missing pods',
      { ...finds(3, 1), ...does('create', 2) },
      [
        'pod a, deleted ▸ wants 3, 2 → 1 pod ▸ [web-1] ▸ wanted 3 ●●●, warning: found  1 ●◌◌ ▸ create 2 pods, off: 1 of 2',
        '3 wanted, 1 found, 2 warning: too few',
        'api/watch=API server → watch: pod deleted | write → api/write=API server: create 2 pods',
        'The watch tells this controller that a pod was deleted.',
        'It counts afresh: 3 wanted, 1 found, so 2 too few.',
        'It asks the API server to create 2 pods.',
      ],
    ],
    [
      'deletes pods after a list',
      { ...finds(1, 3), ...does('delete', 2), written: 2, ...triggered('listed') },
      [
        'started,, listed all ▸ wants 1, 3 pods ▸ [web-1] ▸ wanted 1 ●  , warning: found  3 ●●● ▸ delete 2 pods, good: ✓ done',
        '3 found, 1 wanted, 2 warning: too many',
        'api/watch=API server → watch: list of all | write → api/write=API server: delete 2 pods',
        'It heard no events while it was away: it lists what exists now.',
        'It counts afresh: 1 wanted, 3 found, so 2 too many.',
        'It asks the API server to delete 2 pods.',
      ],
    ],
    [
      'releases a pod after a timer',
      { ...does('release'), trigger: undefined },
      [
        'off: no news ▸ wants 2, 1 pod ▸ [web-1] ▸ wanted 2 ●●, warning: found  1 ●◌ ▸ release 1 pod, good: ✓ b',
        '2 wanted, 1 found, 1 warning: too few',
        'write → queue: web-1 | write → api/write=API server: release 1 pod',
        'A timer brings the name back into the queue.',
        'A pod that it owns no longer matches its selector.',
        'It removes the ownerReference from 1 pod, and stops nothing.',
      ],
    ],
    [
      'adopts a pod',
      { ...does('adopt'), ...triggered('relabelled') },
      [
        'pod a, relabelled ▸ wants 2, 1 pod ▸ [web-1] ▸ wanted 2 ●●, warning: found  1 ●◌ ▸ adopt 1 pod, good: ✓ b',
        '2 wanted, 1 found, 1 warning: too few',
        'api/watch=API server → watch: pod relabelled | write → api/write=API server: adopt 1 pod',
        'The watch tells this controller that a pod has other labels.',
        'A pod without an owner matches its selector.',
        'It adopts 1 pod by writing an ownerReference.',
      ],
    ],
    [
      'scales to the latest number',
      { ...scales(2, 4), ...triggered('listed') },
      [
        'started,, listed all ▸ wants 4, ReplicaSet 2 ▸ [web] ▸ wanted 4 ●●●●, warning: found  2 ●●◌◌ ▸ scale 2 → 4, good: ✓ b',
        '2 wanted, 2 found, 0 good: difference',
        'api/watch=API server → watch: list of all | write → api/write=API server: scale 2 → 4',
        'It heard no events while it was away: it lists what exists now.',
        'The cache holds only the latest number, 4. Earlier ones are lost.',
        'The Deployment wants 4, and its ReplicaSet says 2.',
        'It scales a ReplicaSet from 2 to 4, and touches no pod itself.',
      ],
    ],
    [
      'grows the new ReplicaSet',
      { ...scales(1, 2, 2), ...triggered('status', 'ReplicaSet') },
      [
        'ReplicaSet, new status ▸ wants 2, new template ▸ [web] ▸ new 1, old 2 ▸ scale 1 → 2, good: ✓ b',
        '2 wanted, 2 found, 0 good: difference',
        'api/watch=API server → watch: new status | write → api/write=API server: scale 1 → 2',
        'The watch tells this controller that a ReplicaSet has a new status.',
        'The current template has 1 replica, and older ones have 2.',
        'There is room, so the new ReplicaSet grows from 1 to 2.',
      ],
    ],
    [
      'is scaled during a rollout',
      scales(2, 1, 2),
      [
        'Deployment, scaled ▸ wants 1, new template ▸ [web] ▸ new 2, old 2 ▸ scale 2 → 1, good: ✓ b',
        '2 wanted, 2 found, 0 good: difference',
        'api/watch=API server → watch: scaled | write → api/write=API server: scale 2 → 1',
        'The watch tells this controller that a Deployment was scaled.',
        'The current template has 2 replicas, and older ones have 2.',
        'It scales a ReplicaSet from 2 to 1, and touches no pod itself.',
      ],
    ],
    [
      'creates a ReplicaSet',
      { ...scales(0, 2), ...does('create', 1, 'ReplicaSet') },
      [
        'Deployment, scaled ▸ wants 2, ReplicaSet 0 ▸ [web] ▸ wanted 2 ●●, warning: found  0 ◌◌ ▸ create 1 ReplicaSet, good: ✓ b',
        '2 wanted, 2 found, 0 good: difference',
        'api/watch=API server → watch: scaled | write → api/write=API server: create 1 rs',
        'The watch tells this controller that a Deployment was scaled.',
        'No ReplicaSet has the Deployment’s pod template yet.',
        'It asks the API server to create 1 ReplicaSet.',
      ],
    ],
    [
      'trims the history',
      { ...scales(2, 2), ...does('delete', 1, 'ReplicaSet') },
      [
        'Deployment, scaled ▸ wants 2, ReplicaSet 2 ▸ [web] ▸ wanted 2 ●●, found  2 ●● ▸ delete 1 ReplicaSet, good: ✓ b',
        '2 wanted, 2 found, 0 good: difference',
        'api/watch=API server → watch: scaled | write → api/write=API server: delete 1 rs',
        'The watch tells this controller that a Deployment was scaled.',
        'It has more old ReplicaSets than revisionHistoryLimit allows.',
        'It asks the API server to delete 1 ReplicaSet.',
      ],
    ],
    [
      'collects garbage',
      collects,
      [
        'pod a, deleted ▸ owner, deleted ▸ [web-1] ▸ warning: no owner:, warning: garbage ▸ delete 1 pod, good: ✓ b',
        '2 wanted, 2 found, 0 good: difference',
        'api/watch=API server → watch: pod deleted | write → api/write=API server: delete 1 pod',
        'The watch tells this controller that a pod was deleted.',
        'The ReplicaSet’s ownerReference names a deleted owner.',
        'It asks the API server to delete 1 pod.',
      ],
    ],
    [
      'orphans',
      { ...collects, finding: { of: 'orphanPolicy' } },
      [
        'pod a, deleted ▸ finalizer, orphan ▸ [web-1] ▸ warning: keep what, warning: it owns ▸ delete 1 pod, good: ✓ b',
        '2 wanted, 2 found, 0 good: difference',
        'api/watch=API server → watch: pod deleted | write → api/write=API server: delete 1 pod',
        'The watch tells this controller that a pod was deleted.',
        'It was deleted with the policy orphan: what it owns must stay.',
        'It asks the API server to delete 1 pod.',
      ],
    ],
  ],
);

cases('the spoken loop', (steps: Arrange[]) => pictureOf(arranged(...steps), WEB).spoken, [
  [
    'tells a failing round',
    [ran(fails()), has(stray)],
    [
      'replicaset-controller, ReplicaSet web-1.',
      'Its last round: The watch tells this controller that a pod was deleted. It counts afresh: 2 wanted, 1 found, so 1 too few. It asks the API server to create 1 pod.',
      'The API server refuses the write with 403.',
      'API server: ✗ 403 quota',
      'It never gives up, but waits twice as long after each failure.',
      'Pods: 1 more without owner.',
    ],
  ],
  [
    'tells a round under way',
    [ran({ isOver: false })],
    [
      'replicaset-controller, ReplicaSet web-1.',
      'Its last round: The watch tells this controller that a pod was deleted. It counts afresh: 2 wanted, 1 found, so 1 too few. It asks the API server to create 1 pod.',
      'It is not done yet, and goes on when the watch brings more news.',
    ],
  ],
  [
    'says that pods are missing',
    [loses(pod('a'))],
    ['replicaset-controller, Deployment web.', 'It is not done yet, and goes on when the watch brings more news.'],
  ],
  [
    'leaves out a round that is over while the cache is stale',
    [ran(), stores(pod('c'))],
    ['replicaset-controller, Deployment web.', words.narration.stale],
  ],
  [
    'leaves out the round of another workload',
    [ran({ ...fails(), ...shop })],
    ['replicaset-controller, Deployment web.', words.narration.resumed],
  ],
  [
    'says that a rollout is not done',
    [has(deployment(3, '2'), ...rollout.slice(1))],
    ['deployment-controller, Deployment web.', 'It is not done yet, and goes on when the watch brings more news.'],
  ],
  [
    'says that the cache is stale',
    [stores(pod('c'))],
    ['replicaset-controller, Deployment web.', 'The news has not reached its cache, so it sees nothing to do.'],
  ],
  [
    'does not count the pods of a deleted workload twice',
    [loses(deployment(2))],
    ['garbage-collector-controller, Deployment web.', 'The controller runs, and waits for news.'],
  ],
]);

test('the X-ray has the sets, the last actions and the links', () => {
  const event = (name: string, type: string, reason: string, fields: object = {}) =>
    objectOf('Event', name, {
      involvedObject: { uid: 'web-1' },
      type,
      reason,
      message: name,
      lastTimestamp: timeAt(70),
      ...fields,
    });
  const { state } = arranged(
    has(...rollout, deployment(5, '2')),
    stores(
      event('first', 'Normal', 'Created'),
      event('second', 'Normal', 'Created', { lastTimestamp: timeAt(101) }),
      event('hidden', 'Warning', 'Failed'),
      event('last', 'Warning', 'Failed', { count: 2, message: '(combined from similar events): quota' }),
      event('other', 'Normal', '', { involvedObject: { uid: 'shop' } }),
    ),
  );
  const { sets, actions, links, notes } = controllerCloseUp(state, { host: 'cp-2' }, 'en');
  expect(
    outlines(
      sets.map((set) => ({ ...set, pods: set.pods.items.map(({ label }) => label) })),
      actions,
      links,
      notes,
    ),
  ).toEqual([
    'new · nginx:2 · wants 1, has 1 · ReplicaSet web-2 · pods(new | missing | missing)',
    'old · nginx:1 · wants 2, has 2 · isOld · ReplicaSet web-1 · pods(b | a)',
    'broken: quota (×2) · 30 s ago',
    'good: second · 0 s ago',
    'good: first · 30 s ago',
    'deployment/default/web · Deployment web',
    'pod/default/b · Pod b',
    'warning: The copy on cp-2 has stopped. The one on cp-1 does the work.',
    'off: As the controller’s cache on cp-1 has it.',
  ]);
  expect(controllerCloseUp(state, { id: WEB }, 'en').links.map(({ id }) => id)).toEqual(['pod/default/b']);
});

cases(
  'the tiles',
  (steps: Arrange[]) => {
    const { loop, sets } = pictureOf(arranged(...steps), WEB);
    return [loop.pods, ...sets.map(({ pods }) => pods)].map(({ items, more }) => {
      const shown = items
        .filter(({ isMissing }) => !isMissing)
        .map(({ label, state }) => (state === 'Running' ? label : `${label} (${state})`));
      return `${shown.length > 5 ? `${shown.length} pods` : shown.join(' ')}, ${items.length - shown.length} missing, ${more} more`;
    });
  },
  [
    [
      'are the oldest first, then the missing ones, then those without an owner',
      [has(deployment(3), replicaSet(3), stray)],
      ['b a stray (no owner), 1 missing, 0 more', 'b a, 1 missing, 0 more'],
    ],
    ['keep the state of the pods of a deleted workload', [loses(deployment(2))], ['a b, 0 missing, 0 more']],
    [
      'leave room for outlines',
      [has(deployment(70), ...podsUpTo(48))],
      ['10 pods, 0 missing, 60 more', '36 pods, 12 missing, 22 more'],
    ],
    [
      'are mostly outlines if few pods exist',
      [has(deployment(70), stray)],
      ['b a, 8 missing, 61 more', 'b a, 46 missing, 22 more'],
    ],
  ],
);

cases(
  'the controls',
  ([entry, ...steps]: [string, ...Arrange[]]) => {
    const web = arranged(...steps);
    web.host('cp-1').files.set('/etc/kubernetes/manifests/kube-controller-manager.yaml', '');
    return controllerMechanism.controlsOf!(web.subject(entry), pictureOf(web, entry))
      .map(({ name }) => name)
      .join(' ');
  },
  [
    [
      'delete each of seven pods',
      [WEB, has(stray, ...podsUpTo(4))],
      'web kube-controller-manager a b p10 p11 p12 p13 stray',
    ],
    ['delete only the first of eight', [WEB, has(...podsUpTo(6))], 'web kube-controller-manager b'],
    ['of a namespace are only the switch', ['namespace/default'], 'kube-controller-manager'],
  ],
);

test.each([
  ['/etc/kubernetes/manifests', false],
  ['/root', true],
])('before a lesson introduces the manager, its file in %s gives it a switch: %s', (folder, hasSwitch) => {
  const web = arranged();
  web.host('cp-1').files.set(`${folder}/kube-controller-manager.yaml`, '');
  const subject = { ...web.subject(WEB), focus: { laterParts: ['manager'] } as never };
  const controls = controllerMechanism.controlsOf!(subject, pictureOf(web, WEB));
  expect(controls.some(({ kind }) => kind === 'switch')).toBe(hasSwitch);
});

test('a change that only the API server stores does not light the write of a stopped controller', () => {
  const { state } = arranged(({ state }) => state.processes.delete(MANAGER));
  const { loop } = workloadCloseUp(situationOf(state, WEB), words, 'api');
  expect([loop.lit, isWriteLit(loop), isWriteLit({ ...loop, hasWrite: true })]).toEqual(['api', false, true]);
});

test('cells have shorter forms', () => {
  expect([namesOf('sixsix'), namesOf('web-7d4b9c6f5')]).toEqual([
    ['sixsix'],
    ['web-7d4b9c6f5', 'web-…9c6f5', '…9c6f5'],
  ]);
  expect([1, 119 * SECOND, 120 * SECOND].map(duration)).toEqual(['1 s', '119 s', '2 min']);
  expect(errorCell({ status: 0, message: 'no route, sorry' }).texts).toEqual([
    '✗ no route, sorry',
    '✗ no route …',
    '✗ no …',
  ]);
  expect([8, 9].map((wanted) => comparison(wanted, 7, words.loop)[1]?.texts)).toEqual([
    ['found  7 ●●●●●●●◌', 'found  7'],
    ['found  7', '7'],
  ]);
  const { api, subject } = pictureOf(arranged(has(...rollout), ran({ isOver: false })), WEB).loop;
  expect([...api.texts, ...subject.texts]).toEqual([
    'API server now: wants 2, has 3 · 2 old · 1 not Ready',
    'API server now: wants 2, has 3 · 2 old',
    'API server now: wants 2, has 3',
    'old ReplicaSet web-1',
    'old ReplicaSet',
    'web-1',
  ]);
});

/** Each moment is followed by an event of the manager. */
function replay(web: Web, entries: string[], moments: readonly Arrange[], direct?: object): string[] {
  const narrator = controllerMechanism.narrate(web.subject(...entries), changeOf({ direct }));
  const stills = moments.flatMap((moment) => {
    moment(web);
    expect(narrator.after(eventFor('cp-1/etcd'))).toEqual([]);
    return narrator.after(web.state.processes.has(MANAGER) ? eventFor(MANAGER) : undefined);
  });
  const patience = `waits ${narrator.patienceUs() / SECOND} s`;
  const lines = [...stills, ...narrator.end!()].map(({ sentence, picture: { loop, move } }) =>
    outline([
      loop.lit,
      sentence,
      move && `${move.from.key} ${move.isLost ? '✗' : '→'} ${move.to[0]?.key}: ${move.label}`,
    ]),
  );
  return [...lines, patience];
}

const runs: Arrange = (web) => web.run(MANAGER, Object.assign(web.memory, { election: undefined }));
const byHand = { type: 'fault' };

cases(
  'the replay',
  ([before, moments, direct]: [Arrange[], Arrange[], object?]) => replay(arranged(...before), [WEB], moments, direct),
  [
    ['has no steps for earlier rounds and other workloads', [[ran(fails())], [ran(shop)]], ['waits 2 s']],
    [
      'takes a first round of pods through every station',
      [[], [ran(), has(unready)]],
      [
        'watch | The watch tells this controller that a pod was deleted. | api/watch → watch: pod deleted',
        'cache | It updates its cache: it decides from this copy, not from the API. | watch → cache: pod deleted',
        'queue | The queue gets the ReplicaSet’s name, but not what happened. | cache → queue: web-1',
        'reconcile | It counts afresh: 2 wanted, 1 found, so 1 too few. | queue → reconcile: web-1',
        'write | It asks the API server to create 1 pod. | write → api/write: create 1 pod',
        'The watch brings the result: 2 wanted, 2 found. The loop rests. | api/watch → watch: 2 pods',
        'waits 15 s',
      ],
    ],
    [
      'tells one failure, and no conflict',
      [
        [],
        [
          ran(scales(2, 3)),
          ran({ ...scales(2, 3), ...fails(409), number: 1 }),
          ran(finds(3, 2)),
          ran({ ...fails(0), number: 2 }),
          ran({ ...fails(), number: 2 }),
          has(deployment(3)),
        ],
      ],
      [
        'watch | The watch tells this controller that a Deployment was scaled. | api/watch → watch: scaled',
        'reconcile | The Deployment wants 3, and its ReplicaSet says 2. | queue → reconcile: web',
        'write | It scales a ReplicaSet from 2 to 3, and touches no pod itself. | write → api/write: scale 2 → 3',
        'watch | The watch tells this controller that a pod was deleted. | api/watch → watch: pod deleted',
        'reconcile | It counts afresh: 3 wanted, 2 found, so 1 too few. | queue → reconcile: web-1',
        'write | It asks the API server to create 1 pod. | write → api/write: create 1 pod',
        'api | The write gets no answer. | api/write ✗ write: no answer',
        'It never gives up, but waits twice as long after each failure. | write → queue: web-1',
        'waits 2 s',
      ],
    ],
    [
      'tells only the writes of a rollout',
      [
        [],
        [
          ran(scales(0, 1, 2)),
          ran(),
          ran({ ...scales(1, 2, 1), ...fails(409) }),
          ran(scales(1, 2, 1)),
          has(deployment(3)),
        ],
      ],
      [
        'watch | The watch tells this controller that a Deployment was scaled. | api/watch → watch: scaled',
        'reconcile | The current template has 0 replicas, and older ones have 2. | queue → reconcile: web',
        'write | It scales a ReplicaSet from 0 to 1, and touches no pod itself. | write → api/write: scale 0 → 1',
        'write | It scales a ReplicaSet from 1 to 2, and touches no pod itself. | write → api/write: scale 1 → 2',
        'It never gives up, but waits twice as long after each failure. | write → queue: web',
        'waits 2 s',
      ],
    ],
    [
      'tells one of like deletions',
      [
        [],
        [
          ran(collects),
          ran(collects),
          together(loses(deployment(2)), has(pod('a', { deletionTimestamp: timeAt(130) }))),
        ],
      ],
      [
        'watch | The watch tells this controller that a pod was deleted. | api/watch → watch: pod deleted',
        'reconcile | The ReplicaSet’s ownerReference names a deleted owner. | queue → reconcile: web-1',
        'write | It asks the API server to delete 1 pod. | write → api/write: delete 1 pod',
        'The workload is gone, and 2 pods are still there. | api/watch → watch: 2 pods',
        'waits 15 s',
      ],
    ],
    [
      'says that the API server only stores a change',
      [[freezes], [stores(deployment(3))]],
      [
        'api | The API server only stores it: 3 wanted, and 2 pods. | api/watch ✗ watch: news',
        'The controller manager is frozen: its cache stays as it was. | api/watch ✗ watch: news',
        'waits 1 s',
      ],
    ],
    [
      'says that the API server only stores a change while no manager runs',
      [[stops], [stores(deployment(3))]],
      [
        'api | The API server only stores it: 3 wanted, and 2 pods. | api/watch ✗ watch: news',
        'No controller manager runs, so nobody compares or corrects. | api/watch ✗ watch: news',
        'waits 1 s',
      ],
    ],
    ['has no steps for a change that needs no round', [[], [has(deployment(3))]], ['waits 2 s']],
    [
      'says that a cache has missed a change',
      [[], [stores(deployment(3))]],
      [
        'api | The API server only stores it: 3 wanted, and 2 pods. | api/watch ✗ watch: news',
        'The news has not reached its cache, so it sees nothing to do. | api/watch ✗ watch: news',
        'waits 2 s',
      ],
    ],
    [
      'ends soon after a freeze',
      [[], [freezes], byHand],
      ['The controller manager is frozen: its cache stays as it was. | api/watch ✗ watch: news', 'waits 1 s'],
    ],
    [
      'waits for another manager after a stop',
      [[], [stops], byHand],
      ['No controller manager runs, so nobody compares or corrects. | api/watch ✗ watch: news', 'waits 25 s'],
    ],
    [
      'follows a manager that takes over',
      [
        [stops],
        [
          together(runs, standsBy),
          () => {},
          together(ran(), runs, starts),
          together(runs, ran({ ...scales(1, 2), ...triggered('listed'), atUs: 100 * SECOND })),
          ran(triggered('listed')),
        ],
        byHand,
      ],
      [
        'A controller manager runs, but may not act without the Lease. | api/watch ✗ watch: news',
        'The controller manager leads now, and first fills its cache. | api/watch → watch: list of all',
        'watch | It heard no events while it was away: it lists what exists now. | api/watch → watch: list of all',
        'cache | The cache holds only the latest number, 2. Earlier ones are lost. | watch → cache: list of all',
        'reconcile | The Deployment wants 2, and its ReplicaSet says 1. | queue → reconcile: web',
        'write | It scales a ReplicaSet from 1 to 2, and touches no pod itself. | write → api/write: scale 1 → 2',
        'reconcile | It counts afresh: 2 wanted, 1 found, so 1 too few. | queue → reconcile: web-1',
        'write | It asks the API server to create 1 pod. | write → api/write: create 1 pod',
        'The watch brings the result: 2 wanted, 2 found. The loop rests. | api/watch → watch: 2 pods',
        'waits 2 s',
      ],
    ],
    [
      'does not blame a request for a manager that starts',
      [[], [starts]],
      ['The controller manager leads now, and first fills its cache. | api/watch → watch: list of all', 'waits 1 s'],
    ],
    [
      'tells that a failing write has succeeded',
      [[loses(pod('b')), ran(fails())], [together(has(pod('b')), ran({ number: 1 }))]],
      ['The watch brings the result: 2 wanted, 2 found. The loop rests. | api/watch → watch: 2 pods', 'waits 2 s'],
    ],
    [
      'leaves out the rounds of an earlier command',
      [[has(...rollout)], [ran({ ...scales(1, 2, 1), ...triggered('status', 'ReplicaSet') }), ran()]],
      ['waits 2 s'],
    ],
  ],
);

cases(
  'the stations that are told',
  ([before, rounds, entries = []]: [Arrange[], object[], string[]?]) =>
    replay(arranged(...before), entries, rounds.map(ran))
      .flatMap((line) => /^(\w+) \|/.exec(line)?.[1] ?? [])
      .join(' '),
  [
    [
      'belong to the first round that is not routine',
      [[], [{ lineage: ['daemonset/kube-system/a'], ...triggered('added') }, scales(1, 2), shop]],
      'watch reconcile write',
    ],
    [
      'include each write of a rollout',
      [[], [scales(0, 1, 2), scales(1, 2, 2), {}, scales(2, 3, 1)]],
      'watch reconcile write write write',
    ],
    [
      'include a refusal only of a round that was told',
      [[], [scales(1, 2), { ...shop, ...fails() }, {}]],
      'watch reconcile write watch reconcile write',
    ],
    [
      'end after ten steps',
      [[], [scales(1, 2), {}, {}, {}, {}]],
      'watch reconcile write watch reconcile write reconcile write reconcile write',
    ],
    [
      'include the watch for another kind of object',
      [[], [collects, { ...collects, ...does('delete', 1, 'ReplicaSet') }]],
      'watch reconcile write watch reconcile write',
    ],
    [
      'include a new status of a settled workload',
      [[], [{ ...scales(1, 2), ...triggered('status', 'ReplicaSet') }], [WEB]],
      'watch reconcile write',
    ],
    [
      "include a busy workload's own status",
      [[has(...rollout)], [{ ...scales(1, 2), ...triggered('status', 'Deployment') }], [WEB]],
      'watch reconcile write',
    ],
    [
      "include a busy workload's other news",
      [
        [has(...rollout)],
        [
          { ...scales(1, 2), ...triggered('deleted') },
          { ...scales(1, 2), ...triggered('status') },
        ],
        [WEB],
      ],
      'watch reconcile write reconcile write',
    ],
  ],
);

test('the stations after the one that is lit are still empty', () => {
  const { loop } = workloadCloseUp(situationOf(arranged(ran()).state, WEB), words, 'cache');
  expect(loop.stations.map(({ lines }) => lines.length)).toEqual([2, 2, 0, 0, 0]);
});

const trial = (fields: object = {}) => objectOf('Namespace', 'trial', { ...fields });
const conditions = [
  { status: 'False', reason: 'Parsed' },
  { status: 'True', reason: 'DiscoveryFailed' },
];
const isActive = has(
  trial(),
  objectOf('ConfigMap', 'kept', { metadata: { namespace: 'trial', finalizers: ['keep'] } }),
);
const terminates = has(trial({ metadata: { deletionTimestamp: timeAt(99) }, status: { conditions } }));
const isDue: Arrange = (web) => web.retry('namespace-controller', 'trial');
const deletes: Arrange = (web) =>
  web.memory.inFlight.set('namespace-controller|trial', { writes: [{ request: { method: 'DELETE' } }] });
const isHeld = has(
  objectOf('ConfigMap', 'kept', {
    metadata: { namespace: 'trial', finalizers: ['keep'], deletionTimestamp: timeAt(99) },
  }),
);

cases('a namespace', (steps: Arrange[]) => drawn(pictureOf(arranged(...steps), 'namespace/trial')), [
  [
    'is gone',
    [],
    [
      'off: The namespace is not there, so nothing is left to do',
      'namespace-controller | Namespace trial | off: idle',
      'off: no news ▸ 0 objects ▸ off: [ ] ▸  ▸ off: nothing',
      'API server now: no trial',
    ],
  ],
  [
    'is active',
    [isActive],
    [
      'good: The namespace is Active, so its controller has nothing to do',
      'namespace-controller | Namespace trial | off: idle',
      'off: no news ▸ 1 object ▸ off: [ ] ▸  ▸ off: nothing',
      'API server now: Active',
    ],
  ],
  [
    'waits for its turn',
    [isActive, terminates, isDue],
    [
      'working: The namespace is Terminating: it stays until it is empty',
      'namespace-controller | Namespace trial | working: ◐ at work',
      'off: no news ▸ 1 object ▸ [trial], off: due in 4 s ▸ wanted 0  , warning: found  1 ● ▸ off: waits',
      'warning: API server now: Terminating · DiscoveryFailed',
      '1 found, 0 wanted, 1 warning: too many',
    ],
  ],
  [
    'is emptied',
    [terminates, deletes, (web) => web.memory.failures.set('namespace-controller|trial', fails().failure)],
    [
      'working: The controller deletes what the namespace holds, pods first',
      'namespace-controller | Namespace trial | working: ◐ at work',
      'off: no news ▸ 0 objects ▸ [trial] ▸ wanted 0 , found  0  ▸ delete content, working: ◐ sending',
      'broken: API server: ✗ 403 quota',
      '0 wanted, 0 found, 0 good: difference',
    ],
  ],
  [
    'is kept by a finalizer',
    [terminates, isHeld],
    [
      'warning: A finalizer keeps an object, and that keeps the namespace',
      'namespace-controller | Namespace trial | warning: ▲ waits for a finalizer',
      'off: no news ▸ 1 object ▸ [trial] ▸ wanted 0  , warning: found  1 ● ▸ delete content, warning: ▲ finalizer',
      'warning: API server now: Terminating · ConfigMap kept remains',
      '1 found, 0 wanted, 1 warning: too many',
      'warning: ConfigMap kept: finalizer keep',
    ],
  ],
  [
    'stays while the manager is frozen',
    [terminates, isDue, freezes],
    [
      'broken: The controller manager is frozen: its cache stays as it was',
      'namespace-controller | Namespace trial | broken: ✗ frozen | halted',
      'broken: hears nothing ▸ 0 objects ▸ [trial] ▸  ▸ off: nothing',
      'warning: API server now: Terminating · DiscoveryFailed',
    ],
  ],
  [
    'stays without a manager',
    [has(trial({ metadata: { deletionTimestamp: timeAt(99) } })), stops],
    [
      'broken: No controller manager runs, so nobody compares or corrects',
      'namespace-controller | Namespace trial | broken: ✗ not running | halted',
      'broken: hears nothing ▸ off: empty ▸ off: [ ] ▸  ▸ off: nothing',
      'warning: API server now: Terminating',
    ],
  ],
]);

cases(
  "a namespace's replay",
  ([before, ...moments]: Arrange[]) => replay(arranged(before!), ['namespace/trial'], moments),
  [
    ['has no steps without a change', [together(terminates, isDue), () => {}], ['waits 1 s']],
    [
      'tells each phase once',
      [isActive, terminates, isDue, deletes, deletes, isHeld],
      [
        'queue | The namespace is Terminating: it stays until it is empty. | cache → queue: trial',
        'write | The controller deletes what the namespace holds, pods first. | write → api/write: delete content',
        'A finalizer keeps an object, and that keeps the namespace. | api/watch → watch: finalizer',
        'waits 40 s',
      ],
    ],
    [
      'ends when it is gone',
      [terminates, loses(trial())],
      ['The namespace is not there, so nothing is left to do. | api/watch → watch: deleted', 'waits 1 s'],
    ],
    [
      'says that no manager hears of it',
      [together(isActive, stops), terminates],
      ['No controller manager runs, so nobody compares or corrects. | api/watch ✗ watch: news', 'waits 1 s'],
    ],
  ],
);

test('a refused write goes back with its status, and a long key is shortened on its way', () => {
  const long = { name: 'web-7d4b9c6f5' };
  const lines = replay(webCluster(), [WEB], [ran(long), ran({ ...long, ...fails(), number: 1 })]);
  expect(lines.slice(-3, -1)).toEqual([
    'api | The API server refuses the write with 403. | api/write ✗ write: 403',
    'It never gives up, but waits twice as long after each failure. | write → queue: web-…9c6f5',
  ]);
});

test('a single set has no age, and the pods that it lacks are counted once', () => {
  const { sets } = pictureOf(arranged(has(deployment(3), replicaSet(3))), WEB);
  expect(sets.map(({ about, pods }) => [about, pods.items.length])).toEqual([['nginx:1', 3]]);
});
