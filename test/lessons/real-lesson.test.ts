import { expect, it } from 'vitest';
import type { Lesson } from '../../src/lessons/lesson.ts';
import { realLessonOf } from '../../src/lessons/real/real-lesson.ts';
import { lessons } from './all-lessons.ts';

const named = (id: string) => lessons.find((lesson) => lesson.id === id)!;
const verdict = (lesson: Lesson) => {
  const real = realLessonOf(lesson, 'mine');
  return typeof real === 'string' ? real : 'runs';
};
const changed = (world: Partial<Lesson['world']>): Lesson => ({
  ...named('first-look'),
  world: { ...named('first-look').world, ...world },
});

it.each([
  ['service-selector', 'runs'],
  ['must-specify', 'runs'],
  ['upgrade-day', 'machines'],
  ['ingress-404', 'cluster'],
  ['frozen-rules', 'outside'],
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
