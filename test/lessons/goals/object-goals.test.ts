import { describe, expect, test } from 'vitest';
import { lacksOf } from './lack-of.ts';

type Row = [goal: string, objects: string[], texts: string[]];

const CRD =
  'customresourcedefinition/hives.bees.example spec: { group: bees.example, scope: Namespaced, names: { kind: Hive, plural: hives, singular: hive } }';
const maps = (...names: string[]) => names.map((name) => `configmap/${name}`);
const NO_MENU = 'There is no configmap/menu';
const NO_TITLE = 'There is no ConfigMap menu in default';

test.each<Row>([
  ['configmap/menu', maps('menu'), []],
  ['configmap/menu', maps('kube-root-ca.crt', 'system-x', 'shop/a'), [`${NO_MENU}.`, '=', '=', `${NO_TITLE}.`]],
  ['configmap/menu', maps('a', 'b', 'c', 'd'), [`${NO_MENU}.`, '=', '=', `${NO_TITLE}, only a, b, c, d.`]],
  ['configmap/menu', maps('a', 'b', 'c', 'd', 'e'), [`${NO_MENU}.`, '=', '=', `${NO_TITLE}.`]],
  [
    'configmap/menu',
    maps('shop/menu'),
    [`${NO_MENU}.`, `${NO_MENU}, but there is one in shop.`, '=', `${NO_TITLE}, but there is one in shop.`],
  ],
  [
    'configmap/menu',
    ['secret/menu'],
    [`${NO_MENU}.`, `${NO_MENU}, but there is secret/menu.`, '=', `${NO_TITLE}, but there is Secret menu in default.`],
  ],
  [
    'configmap/menu',
    maps('menus'),
    [
      `${NO_MENU}.`,
      `${NO_MENU}, but there is configmap/menus.`,
      '=',
      `${NO_TITLE}, but there is ConfigMap menus in default.`,
    ],
  ],
  [
    'node/node-2',
    ['node/node-1'],
    [
      'There is no node/node-2.',
      'There is no node/node-2, but there is node/node-1.',
      '=',
      'There is no Node node-2, only node-1.',
    ],
  ],
  ['hive/a', [], ['There is no hive/a.', '=', '=', 'The cluster has no resource type hive.']],
  ['hive/a', [CRD], ['There is no hive/a.', '=', '=', 'There is no Hive a in default.']],
])('exists: %s among %j', (target, objects, texts) => {
  expect(lacksOf(`exists: ${target}`, { objects })).toEqual(texts);
});

const WAITING = 'pod/a labels: { app: web }, status: { phase: Pending }';
const UNPLACED = 'pod/a is Pending, and no scheduler has tried to place it.';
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
      ['', '=', 'deployment/web still exists.', 'Deployment web in default still exists.'],
    ],
    [
      'path: spec.replicas, equals: 3',
      [],
      ['There is no deployment/web.', '=', '=', 'There is no Deployment web in default.'],
    ],
    [
      'path: spec.replicas, equals: 3',
      [web('')],
      [
        '',
        'deployment/web asks for 2 pods.',
        'deployment/web asks for 2 pods, not 3.',
        'In deployment/web, replicas is 2, not 3.',
      ],
    ],
    [
      'path: status.replicas, equals: <none>',
      [web('replicas: 1')],
      ['', '=', '=', 'In deployment/web, replicas of status has 1, which the task does not allow.'],
    ],
    [
      'path: status.replicas, has: "7"',
      [web('replicas: 1')],
      ['', '=', '=', 'In deployment/web, replicas of status is 1, without “7”.'],
    ],
    ['path: status.replicas, equals: 2', [web('replicas: 1')], ['deployment/web has 1 pod, not 2.']],
    [
      'path: status.readyReplicas, equals: 2',
      [web('replicas: 4, readyReplicas: 3')],
      ['deployment/web has 4 pods, not 2.'],
    ],
    [
      'path: status.updatedReplicas, equals: 2',
      [web('replicas: 4, updatedReplicas: 3')],
      ['deployment/web has 4 pods, not 2.'],
    ],
    ['path: status.updatedReplicas, equals: 2', [web('')], ['0 of 2 pods are of the new version.']],
    [
      'path: status.readyReplicas, equals: 2',
      [web('readyReplicas: 1'), 'pod/0-other status: { phase: Running }', WAITING],
      ['1 of 2 web pods is Ready.', '1 of 2 web pods is Ready. a shows Pending.'],
    ],
    [
      'path: "status.conditions[type=Available].status", equals: "True"',
      [web('')],
      ['deployment/web is not Available.'],
    ],
    [
      'path: "status.conditions[type=ReplicaFailure].status", equals: "True"',
      [web('')],
      ['deployment/web does not report “replica failure”.'],
    ],
    [
      'path: "status.conditions[type=ScalingActive].status", equals: "True"',
      [web('')],
      ['deployment/web has no measurement to scale by.'],
    ],
    [
      'path: "status.conditions[type=Available].status", equals: "False"',
      [web('conditions: [{ type: Other, status: "False" }, { type: Available, status: "True" }]')],
      ['', '=', '=', 'In deployment/web, the condition Available is True, not False.'],
    ],
  ])('a Deployment with %s among %j', (fields, objects, texts) => {
    expect(lacksOf(`object: { target: deployment/web, ${fields} }`, { objects })).toEqual(texts);
  });

  test.each([
    ['phase: Pending', ['It is Pending.']],
    ['containerStatuses: [{ state: { waiting: { reason: ErrImagePull } } }]', ['Its status is ErrImagePull.']],
    ['', ['', '=', '=', 'pod/a has no phase; it should be Running.']],
  ])('the phase of a pod with the status { %s }', (status, texts) => {
    const objects = [WAITING.replace('/a', '/b'), `pod/a status: { ${status} }`];
    expect(lacksOf('object: { target: pod/a, path: status.phase, equals: Running }', { objects })).toEqual(texts);
  });
});

describe('like', () => {
  const ALL = 'observedGeneration: 2, replicas: 2, updatedReplicas: 2, readyReplicas: 2';
  const UNREADY = 'deployment/web is not Ready.';
  const UNFINISHED = 'deployment/web has not finished its rollout.';
  const rollout = (updated: number) =>
    `deployment/web has not rolled out. Pods wanted: 2, up to date: ${updated}, Ready: 2.`;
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
      [UNREADY, '=', '=', 'deployment/web is scaled to 0 replicas.'],
    ],
    [
      'deployment/web, ready: true',
      [web(''), `${WAITING}, owner: Deployment/web`],
      [UNREADY, `${UNREADY} a shows Pending.`, '=', UNPLACED],
    ],
    ['statefulset/web, ready: true', [web(ALL).replace('deployment', 'statefulset')], []],
    ['daemonset/web, ready: true', [agent(2)], []],
    ['daemonset/web, ready: true', [agent(1)], ['daemonset/web is not Ready.']],
    [
      'daemonset/web, ready: true',
      [agent(2).replace('updatedNumberScheduled: 2', 'updatedNumberScheduled: 1')],
      ['daemonset/web has not finished its rollout.'],
    ],
    ['pod/a, ready: true', ['pod/a ready: true'], []],
    ['pod/a, ready: true', [WAITING], ['pod/a is not Ready.', 'a shows Pending.', '=', UNPLACED]],
    ['pod/a', ['pod/a metadata: { deletionTimestamp: now }'], ['pod/a is being deleted.']],
    ['pod/a', [], ['There is no pod/a.', '=', '=', 'There is no Pod a in default.']],
    ['pod/a, has: { status: { phase: Running } }', [WAITING], ['', '=', '=', UNPLACED]],
    [
      'pod/a, has: { metadata: { labels: { app: db } } }',
      [WAITING],
      ['', 'In pod/a, the label app is web.', 'In pod/a, the label app is web, not db.'],
    ],
  ])('%s among %j', (fields, objects, texts) => {
    expect(lacksOf(`like: { target: ${fields} }`, { objects })).toEqual(texts);
  });
});

describe('objects', () => {
  const extra = (name: string, finding: string) => [
    '',
    `configmap/${name} ${finding}.`,
    '=',
    `The task does not allow the ConfigMap ${name} in default.`,
  ];
  const NOT_YET = 'There is no such configmap yet.';

  test.each<Row>([
    ['names: [b, a]', maps('a', 'b', 'shop/c'), []],
    ['count: 1, selector: app=web', [...maps('a'), 'configmap/b labels: { app: web }'], []],
    ['count: 0', ['configmap/a metadata: { deletionTimestamp: now }'], []],
    ['names: [a]', maps('a', 'b'), extra('b', 'is one too many')],
    ['count: 0', maps('a', 'shop/b'), extra('a', 'still exists')],
    ['count: 0', maps('a', 'shop/a'), extra('a', 'in default still exists')],
    ['names: [a], namespace: ""', maps('a', 'shop/a'), ['', 'configmap/a is one too many.']],
    [
      'count: 1',
      maps('a', 'b'),
      ['', 'There are 2 such configmaps, not 1.', '=', 'The task does not allow the ConfigMap b in default.'],
    ],
    ['count: 2', maps('a'), ['', 'There is 1 such configmap, not 2.']],
    ['names: [a, b]', maps('a'), ['', 'configmap/b is not among them.', '=', 'There is no ConfigMap b in default.']],
    ['count: 1', [], ['', NOT_YET, '=', 'There is no ConfigMap in default.']],
    [
      'count: 1',
      ['secret/a'],
      ['', NOT_YET, '=', 'There is no ConfigMap in default, but there is Secret a in default.'],
    ],
    [
      'count: 1, where: { data: { soup: leek } }',
      ['configmap/a data: { soup: pea }'],
      ['', NOT_YET, '=', 'In configmap/a, the key soup is pea, not leek.'],
    ],
    [
      'names: [b], where: { data: { soup: leek } }',
      ['configmap/a data: { soup: pea }', 'configmap/b data: { soup: fish }'],
      ['', 'configmap/b is not among them.', '=', 'In configmap/b, the key soup is fish, not leek.'],
    ],
    [
      'count: 0, where: { data: { soup: pea } }',
      ['configmap/a data: { soup: pea }'],
      ['', 'configmap/a still exists.', '=', 'The task does not allow the ConfigMap a in default: it has soup: pea.'],
    ],
  ])('ConfigMaps with %s among %j', (fields, objects, texts) => {
    expect(lacksOf(`objects: { kind: configmaps, ${fields} }`, { objects })).toEqual(texts);
  });

  test('a pod that must leave its node is named with that node', () => {
    const goal = 'objects: { kind: pods, where: { spec: { nodeName: node-1 } }, count: 0 }';
    expect(lacksOf(goal, { objects: ['pod/a spec: { nodeName: node-1 }'] }).at(-1)).toBe(
      'Pod a in default is still on node-1.',
    );
  });
});

const revision = (version: number, status: string, labels = 'owner: helm, name: shop', namespace = 'default') =>
  `secret/${namespace}/v${version} labels: { ${labels}, version: "${version}", status: ${status} }`;

test.each<[string[], string[]]>([
  [[revision(9, 'superseded'), revision(10, 'deployed')], []],
  [
    [revision(1, 'deployed'), revision(2, 'failed')],
    ['', 'The release shop is failed.'],
  ],
  [
    [revision(1, 'deployed', 'owner: me, name: shop'), revision(2, 'deployed', 'owner: helm, name: db')],
    ['Helm knows no release shop.'],
  ],
  [
    [revision(1, 'deployed', undefined, 'far')],
    ['Helm knows no release shop.', 'There is no release/shop in default, but there is one in far.'],
  ],
])('the newest revision of a release counts among %j', (objects, texts) => {
  expect(lacksOf('release: { name: shop }', { objects })).toEqual(texts);
});
