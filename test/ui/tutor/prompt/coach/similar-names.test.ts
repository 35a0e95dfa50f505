/** The coach tells objects apart by owner, kind and namespace, however similar their names are. */
import { expect, test } from 'vitest';
import { viewOfObjects } from '../../../../../src/lessons/goals/cluster-view.ts';
import { deletionsIn, missedDeletion } from '../../../../../src/ui/tutor/prompt/coach/kubectl/deletions.ts';
import type { Situation } from '../../../../../src/ui/tutor/prompt/coach/situation.ts';
import { clusterWith, notFound, object, ownedBy, saidOn, situation, task } from './situations.ts';

function deploymentWithPod(name: string) {
  const deployment = object('deploy', name, 'default', { template: { metadata: { labels: { app: name } } } });
  const replicaSet = ownedBy(deployment, 'rs', 'x7d');
  return [deployment, replicaSet, ownedBy(replicaSet, 'pod', 'qs8sz')];
}

const cluster = {
  ...clusterWith(),
  ...viewOfObjects([
    ...['wordpress-mysql', 'wordpress', 'blog-cache'].flatMap(deploymentWithPod),
    object('deploy', 'blog', 'default'),
    object('pod', 'wordpress-debug', 'default'),
    object('pod', 'vault-admin', 'default'),
    object('service', 'wordpress-db', 'default', { selector: { app: 'wordpress-mysql' } }),
    ...['dev', 'prod'].map((namespace) => object('pod', 'api', namespace)),
  ]),
};
const said = (line: string, more?: Partial<Situation>) =>
  saidOn(situation(line, notFound('pods', line.split(' ').at(-1) ?? ''), { cluster, ...more }));

test.each([
  ['kubectl logs wordpress', 'logs wordpress-x7d-qs8sz`'],
  ['kubectl delete pod wordpress', 'such as `wordpress-x7d-qs8sz`'],
  ['kubectl logs blog', 'logs deployment/blog`'],
  ['kubectl rollout restart pod wordpress-mysql-x7d-qs8sz', 'deployment wordpress-mysql`'],
  ['kubectl rollout restart pod wordpress-debug', 'No command restarts a pod'],
  ['kubectl rollout restart service wordpress-db', 'deployment wordpress-mysql`'],
])('%s leads to %s', (line, expected) => {
  expect(said(line)).toContain(expected);
});

test('a last word of five letters does not make a name a generated one', () => {
  expect(said('kubectl logs vault', { isSecret: true })).not.toContain('vault-admin');
  const past = { seen: new Set(['old-admin', 'wordpress-x7d-b2b2b']), givenFiles: new Map(), unapplied: [] };
  expect(said('kubectl logs old-admin', { past })).toContain('There is no Pod');
  expect(said('kubectl logs wordpress-x7d-b2b2b', { past })).toContain('has a new name');
});

test('of two namesakes, the coach points to the one in the namespace of the task', () => {
  expect(said('kubectl logs api', { task: task('api in prod') })).toContain('-n prod');
});

test.each([
  ['deployment.apps "web" deleted from prod namespace', true],
  ['deployment.apps "web" deleted from dev namespace', false],
  ['service "web" deleted from prod namespace', false],
])('%s explains a missing Deployment in prod: %s', (output, expected) => {
  const asked = situation('kubectl -n prod get deploy web', notFound('deployments.apps', 'web'));
  expect(missedDeletion(asked, deletionsIn(output)) !== undefined).toBe(expected);
});
