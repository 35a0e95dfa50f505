import { expect, it } from 'vitest';
import type { WrittenLesson } from '../../src/lessons/lesson.ts';
import { realLessonOf } from '../../src/lessons/real/real-lesson.ts';
import { lessons } from './all-lessons.ts';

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
