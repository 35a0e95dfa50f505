import { expect, it } from 'vitest';
import type { WrittenLesson } from '../../../../src/lessons/format/lesson/lesson.ts';
import { isContainedChange, isReading } from '../../../../src/lessons/run/real/commands.ts';
import { unmetOn, violationOn } from '../../../../src/lessons/run/real/real-goals.ts';
import { isObservable, realLessonOf } from '../../../../src/lessons/run/real/real-lesson.ts';
import { renamed } from '../../../../src/lessons/run/real/renamed.ts';
import { parseObject } from '../../../support/plain-objects.ts';
import { lessons } from '../../all-lessons.ts';
import { fakeLesson } from '../../fake-lesson.ts';
import { degreesOf, goalOf } from '../../goals/lack-of.ts';

const named = (id: string) => lessons.find((lesson) => lesson.id === id)!;
const verdict = (lesson: WrittenLesson) => {
  const real = realLessonOf(lesson, 'mine');
  return typeof real === 'string' ? real : 'runs';
};
const changed = (world: Partial<WrittenLesson['world']>): WrittenLesson => ({
  ...named('first-look'),
  world: { ...named('first-look').world, ...world },
});

it.each([
  ['service-selector', 'runs'],
  ['must-specify', 'runs'],
  ['upgrade-day', 'machines'],
  ['ingress-404', 'cluster'],
  ['frozen-rules', 'machines'],
  ['terminating', 'outside'],
  ['one-per-node', 'nodes'],
  ['after-an-hour', 'script'],
])('a lesson tells from its data whether it runs on a real cluster: %s, %s', (id, wanted) => {
  expect(verdict(named(id))).toBe(wanted);
});

it('goals, commands, files and texts move to the new namespace', () => {
  const real = realLessonOf(named('rbac-forbidden'), 'mine');
  if (typeof real === 'string') throw new Error(real);
  expect(real.steps.at(-1)).toEqual(['delete', 'rolebinding', 'robot-reads-pods', '-n', 'mine']);
  expect(real.lesson.goals['lists']?.predicate).toMatchObject({
    as: 'system:serviceaccount:mine:robot',
    namespace: 'mine',
  });
  expect(real.lesson.texts.es.steps['look']).toContain('-n mine --as=system:serviceaccount:mine:robot');
  expect(Object.values(real.files).join()).not.toMatch(/kind: Namespace|namespace: shop/);
});

it.each([
  'kubectl delete pods --all -A',
  'kubectl delete pod web -n kube-system',
  'kubectl delete pod web -nkube-system',
  'kubectl delete pod web --context=other',
  'kubectl delete pod web --user other',
  'kubectl delete pod/web node/node-1',
  'kubectl delete pods,namespaces -l app=web',
  'kubectl create clusterrolebinding web --role=admin',
  'kubectl auth reconcile -f other.yaml',
  'kubectl apply -f other.yaml',
  'kubectl expose deployment web --type=LoadBalancer',
  'kubectl scale deployment web --replicas=0; kubectl cordon node-1',
  'touch file',
])('a lesson that is set up by this command does not run: %s', (run) => {
  expect(verdict(changed({ timeline: [{ atSeconds: 0, run }] }))).toMatch(/^(outside|script)$/);
});

it.each([
  '{ apiVersion: v1, kind: ConfigMap, metadata: { name: a, namespace: kube-system } }',
  '{ apiVersion: rbac.authorization.k8s.io/v1, kind: ClusterRole, metadata: { name: a } }',
  '{ apiVersion: serving.knative.dev/v1, kind: Service, metadata: { name: a } }',
  '{ apiVersion: v1, kind: Pod, metadata: { name: a }, spec: { volumes: [{ hostPath: { path: / } }] } }',
])('a lesson with this manifest does not run: %s', (text) => {
  expect(verdict(changed({ manifests: [{ name: 'a.yaml', text }] }))).toBe('outside');
});

const RBAC = 'apiVersion: rbac.authorization.k8s.io/v1, metadata: { name: a }';
const binding = (role: string, subject: string) =>
  `{ ${RBAC}, kind: RoleBinding, roleRef: { kind: ClusterRole, name: ${role} }, subjects: [{ ${subject} }] }`;
const POD = '{ containers: [{ name: a, image: nginx, securityContext: { capabilities: { add: [SYS_MODULE] } } }] }';

it.each([
  [binding('view', 'kind: ServiceAccount, name: a'), 'runs'],
  [binding('view', 'kind: Group, name: "system:unauthenticated"'), 'outside'],
  [binding('view', 'kind: Group, name: "system:serviceaccounts"'), 'outside'],
  [binding('view', 'kind: User, name: ana'), 'outside'],
  [binding('view', 'kind: User, name: "system:serviceaccount:kube-system:a"'), 'outside'],
  [binding('view', 'kind: ServiceAccount, name: a, <<: { namespace: kube-system }'), 'outside'],
  [binding('cluster-admin', 'kind: ServiceAccount, name: a'), 'outside'],
  [`{ ${RBAC}, kind: Role, rules: [{ resources: [namespaces], verbs: [patch] }] }`, 'outside'],
  [`{ ${RBAC}, kind: Role, rules: [{ resources: ["*"], verbs: [get] }] }`, 'runs'],
  [`{ apiVersion: v1, kind: Pod, metadata: { name: a }, spec: ${POD} }`, 'outside'],
  [`{ apiVersion: batch/v1, kind: Job, metadata: { name: a }, spec: { template: { spec: ${POD} } } }`, 'outside'],
  [
    '{ apiVersion: v1, kind: Namespace, metadata: { name: default, labels: { openshift.io/run-level: "0" } } }',
    'outside',
  ],
])('a lesson gets no rights beyond its namespace: %s, %s', (text, wanted) => {
  expect(verdict(changed({ manifests: [{ name: 'a.yaml', text }] }))).toBe(wanted);
});

it.each([
  'kubectl create rolebinding a --role=a --user=ana',
  'kubectl create rolebinding a --role=a --group=system:authenticated',
  'kubectl set subject rolebinding a --serviceaccount=kube-system:a',
  `kubectl patch rolebinding a -p '{"subjects":[{"kind":"User","name":"ana"}]}'`,
  'kubectl create role a --verb=patch --resource=pods,ns',
  'kubectl label namespace default pod-security.kubernetes.io/enforce-',
  `kubectl patch deployment web --type=json -p '[{"op":"add","path":"/spec/template/spec/securityContext/sysctls","value":[]}]'`,
])('nor by a command: %s', (run) => {
  expect(verdict(changed({ timeline: [{ atSeconds: 0, run }] }))).toBe('outside');
});

it.each([
  ['privileged', 'baseline'],
  ['restricted', 'restricted'],
])('a namespace that asks for the level %s of an old version gets the newest %s', (asked, level) => {
  const enforce = 'pod-security.kubernetes.io/enforce';
  const text = `{ apiVersion: v1, kind: Namespace, metadata: { name: default, labels: { ${enforce}: ${asked}, ${enforce}-version: v1.0 } } }`;
  expect(realLessonOf(changed({ manifests: [{ name: 'a.yaml', text }] }), 'mine')).toMatchObject({
    namespaceLabels: { [enforce]: level, [`${enforce}-version`]: 'latest' },
  });
});

it('a made-up user is named after the namespace, so that no real user gets the binding', () => {
  const real = realLessonOf(named('logs-forbidden'), 'mine');
  if (typeof real === 'string') throw new Error(real);
  expect(real.steps.flat()).toContain('--user=mine:ines');
  expect(real.lesson.goals['log']?.predicate).toMatchObject({ as: 'mine:ines' });
  expect(JSON.stringify(real.lesson.texts)).not.toContain('--as=ines');
});

it.each([
  ['podsReady: { namespace: mine, selector: a, count: 1, nodes: 1 }', true],
  ['podsReady: { namespace: mine, selector: a, count: 1, nodes: 2 }', false],
  ['podsReady: { selector: a, count: 1 }', false],
  ['exists: pod/mine/a', true],
  ['exists: pod/a', false],
  ['exists: ingress/mine/a', false],
  ['objects: { kind: pods, namespace: mine, count: 1 }', true],
  ['objects: { kind: nodes, namespace: mine, count: 1 }', false],
  ['objects: { kind: pods, count: 1 }', false],
  ['rights: { as: a, only: [{ namespace: mine, verbs: [a], resources: [a] }] }', true],
  ['rights: { as: a, only: [{ namespace: mine, verbs: [a], resources: [a] }, { verbs: [a], resources: [a] }] }', false],
  ['reach: { from: pod/mine/a, to: "http://web/" }', true],
  ['reach: { from: pod/mine/a, to: "http://web.other/" }', false],
  ['reach: { from: node-1, to: "http://web/" }', false],
  ['log: { pods: mine/a, has: a }', true],
  ['canI: { as: a, verb: a, resource: a }', true],
  ['nodesReady: 1', false],
])('kubectl can check %s: %s', (yaml, expected) => {
  expect(isObservable(goalOf(yaml).predicate, 'mine')).toBe(expected);
});

it.each([
  ['kubectl run a --image a', true],
  ['helm run a', false],
  ['helm delete pod a', false],
  ['kubectl apply -f web.yaml --force', true],
  ['kubectl apply -f other.yaml', false],
  ['kubectl apply -n mine', false],
  ['kubectl label pod/a pod/b app.kubernetes.io/name=web', true],
  ['kubectl patch pod a', true],
  ['kubectl patch pods,roles a', false],
  ['kubectl delete role a', true],
  ['kubectl create rolebinding a --user mine:ana --serviceaccount=mine:a', true],
  ['kubectl create rolebinding a --serviceaccount=mine:a,other:b', false],
  ['kubectl delete pod a --user mine:ana', false],
  ['kubectl create role a --resource=pods,secrets', true],
  ['kubectl create role a --resource=pods,roles', false],
])('%s is a contained change: %s', (line, expected) => {
  expect(isContainedChange(line.split(' '), { namespace: 'mine', files: ['web.yaml'] })).toBe(expected);
});

it('only the reading commands and the help of kubectl read', () => {
  const lines = ['kubectl get pods', 'kubectl drain --help', 'kubectl drain a', 'helm get values'];
  expect(lines.map((line) => isReading(line.split(' ')))).toEqual([true, true, false, false]);
});

it('only the names of the old namespace are changed', () => {
  const goal = goalOf(`exists: pod/shop/a
and: [{ exists: pod/a }, { log: { pods: shop/a, has: shop } }, { podsReady: { namespace: far, selector: a, count: 1 } }]`);
  expect(renamed(fakeLesson([], { goals: { goal } }), 'shop', 'mine').goals['goal']).toMatchObject({
    predicate: { target: 'pod/mine/a' },
    and: [{ target: 'pod/a' }, { pods: 'mine/a', has: 'shop' }, { namespace: 'far' }],
  });
});

it('conditions and weak fixes that kubectl cannot check are left out, but such a goal needs the simulation', () => {
  const [seen, unseen] = [goalOf('exists: pod/a'), goalOf('nodesReady: 1')];
  const weak = [seen, unseen].map(({ predicate }) => ({
    say: predicate.kind,
    run: [],
    when: [{ kind: 'run', text: 'a' } as const, { kind: 'tried', predicate } as const],
  }));
  const lesson = fakeLesson([], { goals: { a: { ...seen, and: [unseen.predicate] } }, weak });
  expect(realLessonOf(lesson, 'mine')).toMatchObject({
    lesson: { goals: { a: { and: [] } }, weak: [{ say: 'exists' }] },
  });
  expect([{ seen, unseen }, {}].map((goals) => verdict({ ...lesson, goals }))).toEqual(['goals', 'goals']);
});

it.each([
  ['kubectl exec a -- ls | wc', 'runs'],
  ['kubectl exec a -n kube-system -- ls', 'outside'],
  ['kubectl get pods; kubectl delete node a', 'outside'],
  ['helm list', 'outside'],
  ['why', 'outside'],
  ['ssh node-1 ls', 'machines'],
])('a lesson with the solution %s: %s', (line, wanted) => {
  expect(verdict({ ...named('first-look'), solutions: [[line]] })).toBe(wanted);
});

const STORED = [
  'deployment/web',
  'pod/web-1 owner: Deployment/web, labels: { app: web }, ready: true, status: { phase: Running }, spec: { containers: [{ ports: [{ name: http, containerPort: 80 }] }] }',
  'pod/db-1 status: { phase: Pending }, metadata: { generateName: db- }',
  'service/web spec: { selector: { app: web }, ports: [{ targetPort: http }] }',
  'rolebinding/b roleRef: { kind: ClusterRole, name: r }, subjects: [{ kind: User, name: ana }]',
  'clusterrole/r rules: [{ verbs: [get], resources: [pods], apiGroups: [""] }]',
].map(parseObject);

/** Gets the stored objects, and gives this output for any other command. */
const kubectlWith =
  (output: string) =>
  async ([verb, what = '', ...flags]: readonly string[]) => {
    if (verb !== 'get') return flags.includes('--since=5s') ? '' : output;
    const items = STORED.filter(({ kind }) => what.split(',').includes(`${kind.toLowerCase()}s`));
    const object = STORED.find(({ kind, metadata }) => what === `${kind.toLowerCase()}/${metadata.name}`);
    return what.includes('/') ? (JSON.stringify(object) ?? '') : JSON.stringify({ items });
  };
const REACH = 'reach: { from: pod/a, to: "http://web/", says: open }';
const CAN = 'canI: { as: ana, verb: get, resource: pods }';
const allowed = (value: boolean) => JSON.stringify({ status: { allowed: value } });

it.each([
  ['podsReady: { selector: app=web, count: 1, of: deployment/web }', '', undefined],
  ['exists: pod/a', '', 'There is no pod a.'],
  ['object: { target: service/web, path: "spec.ports[0].targetPort", equals: 80 }', '', undefined],
  ['objects: { kind: pods, count: 2 }', '', undefined],
  ['rights: { as: ana, exactly: [{ verbs: [get], resources: [pods] }] }', '', undefined],
  [CAN, allowed(true), undefined],
  [CAN, allowed(false), 'The API server forbids the request.'],
  [REACH, 'HTTP/1.1 200 OK open', undefined],
  [REACH, 'HTTP/1.1 200 OK', 'The page says something else.'],
  [REACH, 'HTTP/1.1 503', 'The answer is HTTP 503.'],
  [REACH, '', 'The request gets no answer.'],
  ['log: { pods: default/web, has: open }', 'open', undefined],
  ['log: { pods: default/web, has: open }', 'a\nclosed\n', 'The log of web ends with “closed”.'],
  ['log: { pods: default/web, has: "", within: 5s }', 'open', 'The log of web is still empty.'],
  ['log: { pods: default/db, has: open }', 'open', 'No container of db is running.'],
])('on a real cluster, %s with the output %j finds: %s', async (yaml, output, said) => {
  expect(degreesOf(await unmetOn(kubectlWith(output), goalOf(yaml).predicate)).find(Boolean)).toBe(said);
});

it.each([
  [{ kind: 'orphans', namespace: 'default' }, '', /^The pod db-1 belongs to no controller/],
  [{ kind: 'deleted', target: 'pod/a' }, '', /^The pod a is gone/],
  [{ kind: 'deleted', target: 'pod/db-1' }, '', /^$/],
  [
    { kind: 'canI', as: 'ana', verb: 'get', resource: 'pods', namespace: 'a' },
    allowed(true),
    /^The user ana may now get/,
  ],
] as const)('on a real cluster, %j is checked too', async (forbidden, output, text) => {
  expect((await violationOn(kubectlWith(output), forbidden))?.en ?? '').toMatch(text);
});
