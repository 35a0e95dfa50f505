import { expect, test } from 'vitest';
import { overridden, type Rulings } from '../../../../src/lessons/format/task/rulings.ts';
import { viewOfObjects } from '../../../../src/lessons/goals/cluster-view.ts';
import { restartRuling } from '../../../../src/lessons/run/restart-watch.ts';
import { workloadsOfGoals } from '../../../../src/lessons/run/short-cuts/goal-workloads.ts';
import { inventoryOf } from '../../../../src/lessons/run/short-cuts/inventory.ts';
import { refusalAmong, shortCutsTaken } from '../../../../src/lessons/run/short-cuts/notice.ts';
import { watchShortCuts } from '../../../../src/lessons/run/short-cuts/watch.ts';
import { parseObject } from '../../../support/plain-objects.ts';
import { plainWorld } from '../../../support/plain-world.ts';
import { goalOf } from '../../goals/lack-of.ts';

const WEB = 'deployment/web spec: { template: { metadata: { labels: { app: web } } } }';
const RENEWED = `${WEB}, metadata: { uid: new }`;
const service = (address: string, more = '') => `service/web spec: { clusterIP: "${address}", ${more} }`;
const SELECTING = service('10.96.0.5', 'selector: { app: web }');
const FAKE = 'pod/fake labels: { app: web }';
const binding = (role: string, kind = 'ClusterRole', own = 'rolebinding') =>
  `${own}/b roleRef: { kind: ${kind}, name: ${role} }, subjects: [{ name: ana }]`;
const pods = (fields: string) => `podsReady: { count: 1, ${fields} }`;

function takenBetween(before: string[], after: string[], goal = 'nodesReady: 1', shortCuts: Rulings = {}) {
  const inventory = inventoryOf(plainWorld({ objects: before }).state);
  return shortCutsTaken(plainWorld({ objects: after }).state, inventory, { goals: { g: goalOf(goal) }, shortCuts });
}

test.each<[before: string[], after: string[], remark: RegExp | undefined, goal?: string]>([
  [[WEB], [], undefined],
  [[WEB], [RENEWED], /deleted deployment\/web .* all its pods/],
  [[service('10.96.0.5')], [service('10.96.0.6')], /deleted service\/web .* new cluster IP/],
  [[service('10.96.0.5')], [`${service('10.96.0.5')}, metadata: { uid: new }`], undefined],
  [[service('None')], [service('10.96.0.6')], undefined],
  [[service('')], [service('10.96.0.6')], undefined],
  [['pvc/a spec: { volumeName: x }'], ['pvc/a spec: { volumeName: y }'], /another volume/],
  [['pvc/a spec: {}'], ['pvc/a spec: { volumeName: y }, metadata: { uid: new }'], undefined],
  [[WEB, SELECTING], [WEB, SELECTING, FAKE], /pod fake has the labels/],
  [[WEB, SELECTING, FAKE], [WEB, SELECTING, FAKE], undefined],
  [[WEB, SELECTING], [WEB, SELECTING, `${FAKE}, owner: ReplicaSet/a`], undefined],
  [[WEB, SELECTING], [WEB, SELECTING, `${FAKE}, metadata: { deletionTimestamp: now }`], undefined],
  [[WEB, SELECTING], [WEB, SELECTING, 'pod/probe'], undefined],
  [[WEB], [WEB, SELECTING, FAKE], undefined],
  [[SELECTING], [SELECTING, FAKE], undefined],
  [[WEB, service('10.96.0.5')], [WEB, service('10.96.0.5'), FAKE], undefined],
  [[WEB], [WEB, WEB.replaceAll('web', 'db'), FAKE], /pod fake has the labels/, pods('selector: app=web')],
  [[WEB], [WEB, FAKE], undefined, pods('selector: app=web, namespace: shop')],
  [[WEB], [WEB, 'pod/a labels: { run: a }'], undefined, pods('selector: run=a')],
  [[], ['clusterrole/edit', binding('edit')], /ana now has the role edit in default/],
  [[], ['clusterrole/edit', binding('edit', 'ClusterRole', 'clusterrolebinding')], /edit in the whole cluster/],
  [['clusterrole/edit', binding('edit')], ['clusterrole/edit', binding('edit')], undefined],
  [[], ['role/edit rules: [{ verbs: [get] }]', binding('edit', 'Role')], undefined],
  [[], ['role/r rules: [{ verbs: [get] }, { verbs: [get], resources: ["*"] }]', binding('r', 'Role')], /the role r/],
  [['networkpolicy/a'], ['networkpolicy/b'], undefined],
  [['networkpolicy/a'], ['networkpolicy/shop/a'], /^default has no networkpolicies/],
  [['mutatingwebhookconfiguration/a'], [], /^The cluster has no mutating/],
])('from %j to %j, the remark is %s', (before, after, remark, goal = undefined) => {
  expect(takenBetween(before, after, goal).map(({ text }) => text.en)).toEqual(
    remark ? [expect.stringMatching(remark)] : [],
  );
});

test.each([
  [undefined, ['remark'], false],
  ['refuse', ['refuse'], true],
  ['right', [], false],
] as const)('a short cut with the ruling %s', (recreate, rulings, isRefused) => {
  const taken = takenBetween([WEB], [RENEWED], undefined, { recreate });
  expect([taken.map(({ ruling }) => ruling), refusalAmong(taken) !== undefined]).toEqual([rulings, isRefused]);
});

test("a task's own rulings override the general ones, unless it leaves them out", () => {
  expect(overridden({ recreate: 'refuse', impostor: 'refuse' }, { recreate: 'right', impostor: undefined })).toEqual({
    recreate: 'right',
    impostor: 'refuse',
  });
});

test.each([
  [{ folder: 'a' }, undefined, 'refuse'],
  [{ folder: 'a', isFromPack: true }, undefined, 'remark'],
  [{}, undefined, 'right'],
  [{}, 'remark', 'remark'],
  [{ folder: 'a', review: {} }, 'refuse', 'right'],
] as const)(
  'in the lesson %j with the ruling %s, a fix that a restart undoes gets %s',
  (lesson, untilRestart, ruling) => {
    expect(restartRuling(lesson as never, { goals: {}, solutions: [], shortCuts: { untilRestart } })).toBe(ruling);
  },
);

test("a change by the text is excused, unless the learner's own short cut came first, and an undo takes the excuse back", () => {
  const { world, request } = plainWorld({ objects: [WEB] });
  const [watch, task] = [watchShortCuts(world), { goals: {}, solutions: [] }];
  const byText = (method: string, object: string) => {
    const end = watch.beforeText(task);
    request(method, object);
    end();
    return watch.taken(task).length;
  };
  expect(byText('PUT', RENEWED)).toBe(0);
  watch.forget({ atUs: 0, inputs: 1 });
  expect(watch.taken(task)).toEqual([]);
  watch.forget({ atUs: 0, inputs: 0 });
  expect(byText('PUT', 'configmap/a')).toBe(1);
});

const cluster = viewOfObjects(
  [
    ...['deployment/web', 'replicaset/web-1 owner: Deployment/web', 'statefulset/shop/db'],
    'pod/web-1-a owner: ReplicaSet/web-1, labels: { app: web }',
    'pod/web-1-b owner: ReplicaSet/web-1, labels: { app: web }',
    'pod/shop/db-0 owner: StatefulSet/db, labels: { app: db }',
    `${service('10.96.0.5', 'selector: { app: web }, ports: [{ nodePort: 1 }, { nodePort: 30080 }]')}, status: { loadBalancer: { ingress: [{ ip: 1.1.1.1 }] } }`,
    'service/shop/db spec: { selector: { app: db } }',
    'service/manual',
    'ingress/a spec: { rules: [{ host: shop.example, http: { paths: [{ backend: { service: { name: web } } }] } }] }',
  ].map(parseObject),
);
const reach = (host: string, more = 'from: laptop') => `reach: { to: "http://${host}/", ${more} }`;

test.each([
  [pods('selector: app=web'), ['web']],
  [pods('selector: app=db'), []],
  ['like: { target: pod/shop/db-0 }\nand: [{ like: { target: deployment/web } }]', ['db', 'web']],
  ['experiment: { on: deployment/web, run: hang }', ['web']],
  ['endpoints: { target: service/web, of: [statefulset/shop/db] }', ['db']],
  ['containers: { pods: shop/db, count: 1 }', ['db']],
  ['exists: deployment/web', []],
  ['share: { from: laptop, to: "http://web/", says: a, percent: 1 }', ['web']],
  ...['web.default.svc', '10.96.0.5', '1.1.1.1', 'node-1:30080', 'shop.example'].map((host) => [reach(host), ['web']]),
  ...['web.other', 'manual', 'db'].map((host) => [reach(host), []]),
  [reach('db', 'from: pod/shop/a'), ['db']],
  [reach('web', 'from: laptop, status: 0'), []],
] as [string, string[]][])('the goal %s is about the workloads %j', (goal, names) => {
  expect(workloadsOfGoals(cluster, { g: goalOf(goal) }).map(({ metadata }) => metadata.name)).toEqual(names);
});
