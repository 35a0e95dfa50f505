import { describe, expect, test } from 'vitest';
import { lacksOf } from './lack-of.ts';

type Row = [goal: string, objects: string[], texts: string[]];

const CRD =
  'customresourcedefinition/hives.bees.example spec: { group: bees.example, scope: Namespaced, names: { kind: Hive, plural: hives, singular: hive } }';
const maps = (...names: string[]) => names.map((name) => `configmap/${name}`);
const NO_MENU = 'There is no ConfigMap menu';
const NO_TITLE = 'There is no ConfigMap menu in the namespace default';

test.each<Row>([
  ['configmap/menu', maps('menu'), []],
  ['configmap/menu', maps('kube-root-ca.crt', 'system-x', 'shop/a'), [`${NO_MENU}.`, '=', '=', `${NO_TITLE}.`]],
  ['configmap/menu', maps('a', 'b', 'c', 'd'), [`${NO_MENU}.`, '=', '=', `${NO_TITLE}, only a, b, c, d.`]],
  ['configmap/menu', maps('a', 'b', 'c', 'd', 'e'), [`${NO_MENU}.`, '=', '=', `${NO_TITLE}.`]],
  ['configmap/menu', maps('shop/menu'), [`${NO_MENU}.`, `${NO_TITLE}, only in shop.`]],
  [
    'configmap/menu',
    ['secret/menu'],
    [`${NO_MENU}.`, `${NO_MENU}, but there is the Secret menu.`, '=', `${NO_TITLE}, but there is the Secret menu.`],
  ],
  [
    'configmap/menu',
    maps('menus'),
    [
      `${NO_MENU}.`,
      `${NO_MENU}, but there is the ConfigMap menus.`,
      '=',
      `${NO_TITLE}, but there is the ConfigMap menus.`,
    ],
  ],
  [
    'node/node-2',
    ['node/node-1'],
    [
      'There is no node node-2.',
      'There is no node node-2, but there is the node node-1.',
      '=',
      'There is no node node-2, only node-1.',
    ],
  ],
  ['hive/a', [], ['There is no hive a.', '=', '=', 'The cluster has no resource type hive.']],
  ['hive/a', [CRD], ['There is no Hive a.', '=', '=', 'There is no Hive a in the namespace default.']],
])('exists: %s among %j', (target, objects, texts) => {
  expect(lacksOf(`exists: ${target}`, { objects })).toEqual(texts);
});

const WAITING = 'pod/a labels: { app: web }, status: { phase: Pending }';
const UNPLACED = 'The pod a is Pending, and no scheduler has tried to place it.';
const web = (status: string, replicas = 2) =>
  `deployment/web metadata: { generation: 2 }, spec: { replicas: ${replicas}, selector: { matchLabels: { app: web } } }, status: { ${status} }`;

describe('object', () => {
  test.each<Row>([
    ['path: spec.replicas, equals: 2', [web('')], []],
    ['path: spec.selector, has: app', [web('')], []],
    [`path: spec.selector.matchLabels, equals: '{"app":"web"}'`, [web('')], []],
    ['path: status.readyReplicas, equals: 0', [web('')], []],
    ['path: status.replicas, equals: <none>', [web('replicas: 0')], []],
    ['path: metadata.name, equals: <none>', [], []],
    [
      'path: metadata.name, equals: <none>',
      [web('')],
      ['', '=', 'The Deployment web still exists.', 'The Deployment web in the namespace default still exists.'],
    ],
    [
      'path: spec.replicas, equals: 3',
      [],
      ['There is no Deployment web.', '=', '=', 'There is no Deployment web in the namespace default.'],
    ],
    [
      'path: spec.replicas, equals: 3',
      [web('')],
      [
        '',
        'The Deployment web wants 2 pods.',
        'The Deployment web wants 2 pods, not 3.',
        'In the Deployment web, the number of wanted pods is 2, not 3.',
      ],
    ],
    [
      'path: status.replicas, equals: <none>',
      [web('replicas: 1')],
      ['', '=', '=', 'In the Deployment web, the number of pods has 1, which the task does not allow.'],
    ],
    [
      'path: status.replicas, has: "7"',
      [web('replicas: 1')],
      ['', '=', '=', 'In the Deployment web, the number of pods is 1, which does not contain “7”.'],
    ],
    ['path: status.replicas, equals: 2', [web('replicas: 1')], ['The Deployment web has 1 pod, not 2.']],
    [
      'path: status.readyReplicas, equals: 2',
      [web('replicas: 4, readyReplicas: 3')],
      ['The Deployment web has 4 pods, not 2.'],
    ],
    [
      'path: status.updatedReplicas, equals: 2',
      [web('replicas: 4, updatedReplicas: 3')],
      ['The Deployment web has 4 pods, not 2.'],
    ],
    ['path: status.updatedReplicas, equals: 2', [web('')], ['No pod of web is up to date.']],
    [
      'path: status.readyReplicas, equals: 2',
      [web('readyReplicas: 1'), 'pod/0-other status: { phase: Running }', WAITING],
      ['Only 1 of the 2 pods of web is ready.', 'The pod a has the status Pending.'],
    ],
    [
      'path: "status.conditions[type=Available].status", equals: "True"',
      [web('')],
      ['The Deployment web does not report “available”.'],
    ],
    [
      'path: "status.conditions[type=ReplicaFailure].status", equals: "True"',
      [web('')],
      ['The Deployment web does not report “replica failure”.'],
    ],
    [
      'path: "status.conditions[type=ScalingActive].status", equals: "True"',
      [web('')],
      ['The Deployment web has no measurement to scale by.'],
    ],
    [
      'path: "status.conditions[type=Available].status", equals: "False"',
      [web('conditions: [{ type: Other, status: "False" }, { type: Available, status: "True" }]')],
      ['', '=', '=', 'In the Deployment web, the condition Available is True, not False.'],
    ],
  ])('a Deployment with %s among %j', (fields, objects, texts) => {
    expect(lacksOf(`object: { target: deployment/web, ${fields} }`, { objects })).toEqual(texts);
  });

  test.each([
    ['phase: Pending', ['The pod a has the status Pending.']],
    [
      'containerStatuses: [{ state: { waiting: { reason: ErrImagePull } } }]',
      ['The pod a has the status ErrImagePull.'],
    ],
    ['', ['', '=', '=', 'The pod a lacks the status, which should be Running.']],
  ])('the phase of a pod with the status { %s }', (status, texts) => {
    const objects = [WAITING.replace('/a', '/b'), `pod/a status: { ${status} }`];
    expect(lacksOf('object: { target: pod/a, path: status.phase, equals: Running }', { objects })).toEqual(texts);
  });
});

describe('like', () => {
  const ALL = 'observedGeneration: 2, replicas: 2, updatedReplicas: 2, readyReplicas: 2';
  const UNREADY = 'The Deployment web is not ready.';
  const UNFINISHED = 'The Deployment web still has pods to replace.';
  const rollout = (updated: number) => `The Deployment web wants 2 pods, and has ${updated} up to date and 2 ready.`;
  const agent = (ready: number) =>
    `daemonset/web metadata: { generation: 1 }, status: { observedGeneration: 1, desiredNumberScheduled: 2, updatedNumberScheduled: 2, numberReady: ${ready} }`;

  test.each<Row>([
    ['deployment/web', [web('')], []],
    ['deployment/web, ready: true', [web(ALL)], []],
    ['deployment/web, ready: true', [web(ALL.replace('2', '1'))], [UNFINISHED, '=', '=', rollout(2)]],
    [
      'deployment/web, ready: true',
      [web(ALL.replace('updatedReplicas: 2', 'updatedReplicas: 1'))],
      [UNFINISHED, '=', '=', rollout(1)],
    ],
    [
      'deployment/web, ready: true',
      [web('observedGeneration: 2', 0)],
      [UNREADY, '=', '=', 'The Deployment web wants 0 pods.'],
    ],
    [
      'deployment/web, ready: true',
      [web(''), `${WAITING}, owner: Deployment/web`],
      [UNREADY, 'The pod a has the status Pending.', '=', UNPLACED],
    ],
    ['statefulset/web, ready: true', [web(ALL).replace('deployment', 'statefulset')], []],
    ['daemonset/web, ready: true', [agent(2)], []],
    ['daemonset/web, ready: true', [agent(1)], ['The DaemonSet web is not ready.']],
    [
      'daemonset/web, ready: true',
      [agent(2).replace('updatedNumberScheduled: 2', 'updatedNumberScheduled: 1')],
      ['The DaemonSet web still has pods to replace.'],
    ],
    ['pod/a, ready: true', ['pod/a ready: true'], []],
    ['pod/a, ready: true', [WAITING], ['The pod a is not ready.', 'The pod a has the status Pending.', '=', UNPLACED]],
    ['pod/a', ['pod/a metadata: { deletionTimestamp: now }'], ['The pod a is being deleted.']],
    ['pod/a', [], ['There is no pod a.', '=', '=', 'There is no pod a in the namespace default.']],
    [
      'pod/a, has: { status: { conditions: [{ type: Ready, status: "True" }] } }',
      [WAITING],
      ['', 'The pod a is not ready.', '=', UNPLACED],
    ],
    ['pod/a, has: { status: { phase: Running } }', [WAITING], ['', '=', '=', UNPLACED]],
    [
      'pod/a, has: { metadata: { labels: { app: db } } }',
      [WAITING],
      ['', 'In the pod a, the label app is web.', 'In the pod a, the label app is web, not db.'],
    ],
  ])('%s among %j', (fields, objects, texts) => {
    expect(lacksOf(`like: { target: ${fields} }`, { objects })).toEqual(texts);
  });
});

describe('objects', () => {
  const extra = (name: string, finding: string) => [
    '',
    `The ConfigMap ${name} ${finding}.`,
    '=',
    `The task does not allow the ConfigMap ${name} in the namespace default.`,
  ];
  const NOT_YET = 'No ConfigMap is as the goal asks.';

  test.each<Row>([
    ['names: [b, a]', maps('a', 'b', 'shop/c'), []],
    ['count: 1, selector: app=web', [...maps('a'), 'configmap/b labels: { app: web }'], []],
    ['count: 0', ['configmap/a metadata: { deletionTimestamp: now }'], []],
    ['names: [a]', maps('a', 'b'), extra('b', 'is one too many')],
    ['count: 0', maps('a', 'shop/b'), extra('a', 'still exists')],
    ['count: 0', maps('a', 'shop/a'), extra('a', 'in the namespace default still exists')],
    ['names: [a], namespace: ""', maps('a', 'shop/a'), ['', 'The ConfigMap a is one too many.']],
    [
      'count: 1',
      maps('a', 'b'),
      [
        '',
        'There are 2 configmaps as the goal asks, not 1.',
        '=',
        'The task does not allow the ConfigMap b in the namespace default.',
      ],
    ],
    ['count: 2', maps('a'), ['', 'There is 1 ConfigMap as the goal asks, not 2.']],
    [
      'names: [a, b]',
      maps('a'),
      ['', 'There is no ConfigMap b.', '=', 'There is no ConfigMap b in the namespace default.'],
    ],
    ['count: 1', [], ['', NOT_YET, '=', 'There is no ConfigMap in the namespace default.']],
    [
      'count: 1',
      ['secret/a'],
      ['', NOT_YET, '=', 'There is no ConfigMap in the namespace default, but there is the Secret a.'],
    ],
    [
      'count: 1, where: { data: { soup: leek } }',
      ['configmap/a data: { soup: pea }'],
      ['', NOT_YET, '=', 'In the ConfigMap a, the key soup is pea, not leek.'],
    ],
    [
      'names: [b], where: { data: { soup: leek } }',
      ['configmap/a data: { soup: pea }', 'configmap/b data: { soup: fish }'],
      ['', 'The ConfigMap b is not yet as the goal asks.', '=', 'In the ConfigMap b, the key soup is fish, not leek.'],
    ],
    [
      'count: 0, where: { data: { soup: pea } }',
      ['configmap/a data: { soup: pea }'],
      [
        '',
        'The ConfigMap a still exists.',
        '=',
        'The task does not allow the ConfigMap a in the namespace default: it has soup: pea.',
      ],
    ],
  ])('ConfigMaps with %s among %j', (fields, objects, texts) => {
    expect(lacksOf(`objects: { kind: configmaps, ${fields} }`, { objects })).toEqual(texts);
  });

  test('a pod that must leave its node is named with that node', () => {
    const goal = 'objects: { kind: pods, where: { spec: { nodeName: node-1 } }, count: 0 }';
    expect(lacksOf(goal, { objects: ['pod/a spec: { nodeName: node-1 }'] }).at(-1)).toBe(
      'The pod a in the namespace default is still on node-1.',
    );
  });
});

const revision = (version: number, status: string, labels = 'owner: helm, name: shop', namespace = 'default') =>
  `secret/${namespace}/v${version} labels: { ${labels}, version: "${version}", status: ${status} }`;

test.each<[string[], string[]]>([
  [[revision(9, 'superseded'), revision(10, 'deployed')], []],
  [
    [revision(1, 'deployed'), revision(2, 'failed')],
    ['', 'The release shop has the status failed.'],
  ],
  [
    [revision(1, 'deployed', 'owner: me, name: shop'), revision(2, 'deployed', 'owner: helm, name: db')],
    ['There is no release shop.'],
  ],
  [
    [revision(1, 'deployed', undefined, 'far')],
    ['There is no release shop.', 'There is no release shop in the namespace default, only in far.'],
  ],
])('the newest revision of a release counts among %j', (objects, texts) => {
  expect(lacksOf('release: { name: shop }', { objects })).toEqual(texts);
});
