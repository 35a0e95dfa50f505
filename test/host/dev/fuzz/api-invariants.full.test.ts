import { describe, expect, it } from 'vitest';
import { send } from '../../../../src/host/dev/fuzz/random-requests.ts';
import { unusualRequest } from '../../../../src/host/dev/fuzz/unusual-requests.ts';
import { checkStep, createInvariantState } from '../../../../src/sim/cluster/invariants/invariants.ts';
import { NAMED_CLUSTERS } from '../../../../src/sim/cluster/world.ts';
import type { KubeList, KubeObject, Pod } from '../../../../src/sim/k8s/api/types.ts';
import { randomStream } from '../../../../src/sim/kernel/random.ts';
import { type TestCluster, testCluster } from '../../../sim/k8s/kubelet/cluster.ts';
import {
  continuesAtNewRevision,
  forgetsFinalizers,
  hasLargeBudgets,
  ignoresBlockOwnerDeletion,
  makesAllAtOnce,
  overwrites,
  replacesAllAtOnce,
  treatsEveryUserAsAdmin,
} from './planted-api-bugs.ts';
import { type Bug, hidesDeletions, reportsBadAddress, stopsServingAtOnce } from './planted-bugs.ts';

const APPS = '/apis/apps/v1/namespaces/default';
const MERGE = 'application/merge-patch+json';
const template = { metadata: { labels: { app: 'web' } }, spec: { containers: [{ name: 'c', image: 'nginx:1.27' }] } };
const selector = { matchLabels: { app: 'web' } };

/** Runs a scenario while checking the invariants. @returns the first violation */
function firstViolation(story: (cluster: TestCluster) => void, bug?: Bug): string {
  const cluster = testCluster({ ...NAMED_CLUSTERS.single, workers: 1 });
  const { world } = cluster;
  const { runUntil } = world;
  const invariants = createInvariantState();
  const found: string[] = [];
  world.runUntil = (time, until) =>
    runUntil(time, () => {
      found.push(...checkStep(invariants, world.kernel).map(({ invariant, detail }) => `${invariant}: ${detail}`));
      return until?.() === true;
    });
  bug?.(world);
  story(cluster);
  return found[0] ?? '';
}

function deploy(cluster: TestCluster, replicas: number): void {
  const metadata = { name: 'web' };
  cluster.create({ apiVersion: 'apps/v1', kind: 'Deployment', metadata, spec: { replicas, selector, template } });
}

const stories: readonly [string, Bug, RegExp, (cluster: TestCluster) => void][] = [
  [
    'pages of one list from different revisions',
    continuesAtNewRevision,
    /^K1: GET .*configmaps: .* in the list of version|^K1: .* is newer than that of its list/,
    (cluster) => {
      const path = '/api/v1/namespaces/default/configmaps';
      for (const name of ['a', 'b', 'c']) cluster.create({ apiVersion: 'v1', kind: 'ConfigMap', metadata: { name } });
      const first = cluster.ask('GET', `${path}?limit=1`).body as KubeList;
      cluster.ask('PATCH', `${path}/c`, { data: { now: 'later' } }, MERGE);
      cluster.ask('GET', `${path}?limit=9&continue=${first.metadata.continue}`);
    },
  ],
  [
    'an update that ignores its resourceVersion',
    overwrites,
    /^K2: PUT .*: an update based on version \d+ replaced version \d+/,
    (cluster) => {
      const path = '/api/v1/namespaces/default/configmaps/notes';
      cluster.create({ apiVersion: 'v1', kind: 'ConfigMap', metadata: { name: 'notes' }, data: { first: 'one' } });
      cluster.run(1);
      const seen = cluster.ask('GET', path).body as object;
      cluster.world.inject({
        type: 'fault',
        fault: { kind: 'stalled-watch', process: 'cp-1/kube-apiserver' },
        heal: false,
      });
      cluster.ask('PATCH', path, { data: { second: 'two' } }, MERGE);
      cluster.ask('PUT', path, { ...seen, data: { first: 'uno' } });
    },
  ],
  [
    'a watch that omits deletions',
    hidesDeletions,
    /^K3: .* still sees default\/web/,
    (cluster) => {
      cluster.create({ apiVersion: 'v1', kind: 'Pod', metadata: { name: 'web' }, spec: template.spec });
      cluster.run(5);
      cluster.ask('DELETE', '/api/v1/namespaces/default/pods/web');
      cluster.run(10);
      cluster.create({ apiVersion: 'v1', kind: 'Pod', metadata: { name: 'other' }, spec: template.spec });
      cluster.run(5);
    },
  ],
  [
    'an OrderedReady StatefulSet that creates all pods at once',
    makesAllAtOnce,
    /^K8: web-1 was created before web-0 was Ready/,
    (cluster) => {
      const spec = { replicas: 2, serviceName: 'web', selector, template };
      cluster.create({ apiVersion: 'apps/v1', kind: 'StatefulSet', metadata: { name: 'web' }, spec });
      cluster.run(15);
    },
  ],
  [
    'an object removed despite its finalizer',
    forgetsFinalizers,
    /^K9: .*\/held was removed at once, although it had finalizers/,
    (cluster) => {
      const metadata = { name: 'held', finalizers: ['example.com/hold'] };
      cluster.create({ apiVersion: 'v1', kind: 'ConfigMap', metadata });
      cluster.ask('DELETE', '/api/v1/namespaces/default/configmaps/held');
    },
  ],
  [
    'an owner removed before its blocking dependents',
    ignoresBlockOwnerDeletion,
    /^K10: .* was removed before .*, which blocks its deletion/,
    (cluster) => {
      deploy(cluster, 1);
      cluster.run(70);
      cluster.ask('PATCH', `${APPS}/deployments/web`, { spec: { replicas: 2 } }, MERGE);
      cluster.run(40);
      cluster.ask('DELETE', `${APPS}/deployments/web`, { propagationPolicy: 'Foreground' });
      cluster.run(10);
    },
  ],
  [
    'an eviction that violates a PodDisruptionBudget',
    hasLargeBudgets,
    /^K11: POST .*eviction: web did not allow the eviction/,
    (cluster) => {
      const budget = { apiVersion: 'policy/v1', kind: 'PodDisruptionBudget', metadata: { name: 'web' } };
      deploy(cluster, 1);
      cluster.run(10);
      const budgets = '/apis/policy/v1/namespaces/default/poddisruptionbudgets';
      cluster.ask('POST', budgets, { ...budget, spec: { selector, minAvailable: 1 } });
      cluster.run(5);
      const { items } = cluster.ask('GET', '/api/v1/namespaces/default/pods').body as KubeList;
      const eviction = { apiVersion: 'policy/v1', kind: 'Eviction', metadata: { name: items[0]?.metadata.name } };
      cluster.ask('POST', `/api/v1/namespaces/default/pods/${items[0]?.metadata.name}/eviction`, eviction);
    },
  ],
  [
    'a rollout that ignores maxSurge and maxUnavailable',
    replacesAllAtOnce,
    /^K12: web-\w+ grows to 4, which makes 8 pods of web; the maximum is 5/,
    (cluster) => {
      deploy(cluster, 4);
      cluster.run(15);
      const change = { spec: { template: { metadata: { annotations: { round: '2' } } } } };
      cluster.ask('PATCH', `${APPS}/deployments/web`, change, MERGE);
      cluster.run(15);
    },
  ],
  [
    'a status that the API server refuses',
    reportsBadAddress,
    /^K20: PATCH .*status: .*kubelet wrote an invalid status: .*status\.podIP/,
    (cluster) => {
      deploy(cluster, 1);
      cluster.run(10);
    },
  ],
  [
    'a terminating pod that is Ready but not serving',
    stopsServingAtOnce,
    /^K22: the endpoint of default\/web-.* has serving: false/,
    (cluster) => {
      const spec = { selector: selector.matchLabels, ports: [{ port: 80 }] };
      cluster.create({ apiVersion: 'v1', kind: 'Service', metadata: { name: 'web' }, spec });
      deploy(cluster, 1);
      cluster.run(10);
      cluster.ask('DELETE', `${APPS}/deployments/web`);
      cluster.run(5);
    },
  ],
  [
    'a write by an unauthorized user',
    treatsEveryUserAsAdmin,
    /^K16: PATCH .*nodes\/node-1: the write has no authenticated user/,
    (cluster) => {
      const admins = '/apis/rbac.authorization.k8s.io/v1/clusterrolebindings/cluster-admin';
      cluster.ask('PATCH', admins, { metadata: { labels: { seen: 'again' } } }, MERGE);
      cluster.run(1);
      const body = { metadata: { labels: { mine: 'yes' } } };
      const request = { method: 'PATCH', path: '/api/v1/nodes/node-1', body, contentType: MERGE };
      const tls = { insecureSkipVerify: true };
      cluster.world.inject({ type: 'request', host: 'laptop', address: '192.168.56.11:6443', body: request, tls });
      cluster.run(1);
    },
  ],
];

/** Correct behaviour that an invariant once reported as a violation. */
const lawful: readonly [string, (cluster: TestCluster) => void][] = [
  [
    'a pod that reuses the name of a pod whose deletion its kubelet has not seen yet',
    (cluster) => {
      const pod = (nodeName: string) => ({
        apiVersion: 'v1',
        kind: 'Pod',
        metadata: { name: 'web' },
        spec: { ...template.spec, nodeName, terminationGracePeriodSeconds: 1 },
      });
      cluster.create(pod('node-1'));
      cluster.run(10);
      const fault = { kind: 'slow', from: 'cp-1', to: 'node-1', extraMs: 1_500 } as const;
      cluster.world.inject({ type: 'fault', fault, heal: false });
      cluster.ask('DELETE', '/api/v1/namespaces/default/pods/web');
      while (cluster.pod('web') !== undefined) cluster.run(0.1);
      cluster.create(pod('cp-1'));
      cluster.run(5);
    },
  ],
  [
    'a Deployment scaled down during a stuck rollout, which also removes available pods',
    (cluster) => {
      deploy(cluster, 8);
      cluster.run(15);
      const spec = { containers: [{ name: 'c', image: 'nginx:1.999' }] };
      cluster.ask(
        'PATCH',
        `${APPS}/deployments/web`,
        { spec: { template: { spec } } },
        'application/strategic-merge-patch+json',
      );
      cluster.run(15);
      cluster.ask('PATCH', `${APPS}/deployments/web`, { spec: { replicas: 7 } }, MERGE);
      cluster.run(10);
      const { items } = cluster.ask('GET', '/api/v1/namespaces/default/pods').body as KubeList;
      const isReady = ({ status }: KubeObject) => (status as Pod['status'])?.phase === 'Running';
      expect(items.filter(isReady)).toHaveLength(5);
    },
  ],
  [
    'the deletion of a whole collection',
    (cluster) => {
      cluster.create({ apiVersion: 'v1', kind: 'ConfigMap', metadata: { name: 'notes' } });
      expect(cluster.ask('DELETE', '/api/v1/namespaces/default/configmaps').status).toBe(200);
    },
  ],
  [
    'a background deletion during a foreground deletion',
    (cluster) => {
      deploy(cluster, 1);
      cluster.run(10);
      cluster.world.inject({ type: 'fault', fault: { kind: 'pause', process: 'node-1/kubelet' }, heal: false });
      cluster.ask('DELETE', `${APPS}/deployments/web`, { propagationPolicy: 'Foreground' });
      cluster.run(1);
      expect(cluster.ask('GET', `${APPS}/deployments/web`).status).toBe(200);
      cluster.ask('DELETE', `${APPS}/deployments/web`, { propagationPolicy: 'Background' });
      expect(cluster.ask('GET', `${APPS}/deployments/web`).status).toBe(404);
    },
  ],
  [
    'the eviction of a terminating pod, regardless of its budget',
    (cluster) => {
      const budget = { apiVersion: 'policy/v1', kind: 'PodDisruptionBudget', metadata: { name: 'web' } };
      const pod = { ...template, apiVersion: 'v1', kind: 'Pod', metadata: { name: 'web', labels: { app: 'web' } } };
      const path = '/api/v1/namespaces/default/pods/web';
      const eviction = { apiVersion: 'policy/v1', kind: 'Eviction', metadata: { name: 'web' } };
      const budgets = '/apis/policy/v1/namespaces/default/poddisruptionbudgets';
      cluster.ask('POST', budgets, { ...budget, spec: { selector, minAvailable: 1 } });
      cluster.create(pod);
      cluster.run(10);
      expect(cluster.ask('POST', `${path}/eviction`, eviction).status).toBe(429);
      cluster.ask('DELETE', path);
      expect(cluster.ask('POST', `${path}/eviction`, eviction).status).toBe(201);
    },
  ],
];

describe('the API invariants', { timeout: 60_000 }, () => {
  it.each(stories)('find %s', (_, bug, invariant, story) => {
    expect(firstViolation(story, bug)).toMatch(invariant);
  });

  it.each(lawful)('allow %s', (_, story) => {
    expect(firstViolation(story)).toBe('');
  });

  it('report nothing for a correct cluster', () => {
    const all = firstViolation((cluster) => {
      for (const [, , , story] of stories) {
        story(cluster);
        for (const path of [`${APPS}/deployments/web`, `${APPS}/statefulsets/web`]) cluster.ask('DELETE', path);
        cluster.ask('DELETE', '/api/v1/namespaces/default/pods/other');
        cluster.ask('DELETE', '/apis/policy/v1/namespaces/default/poddisruptionbudgets/web');
        cluster.world.inject({
          type: 'fault',
          fault: { kind: 'stalled-watch', process: 'cp-1/kube-apiserver' },
          heal: true,
        });
        cluster.run(40);
      }
    });
    expect(all).toBe('');
  });
});

it("the fuzzer intrudes both anonymously and with a kubelet's certificate", () => {
  const answers = new Set<string>();
  const violation = firstViolation(({ world, run }) => {
    const random = randomStream(1, 'intrude');
    for (let i = 0; i < 60; i++) {
      const asked = unusualRequest(world, random, 'intrude');
      const call = asked && send(world, asked.request, asked.tls);
      if (call !== undefined)
        world.onAnswer(call, (event) => answers.add(/User \\"([^\\]+)/.exec(JSON.stringify(event))?.[1] ?? ''));
    }
    run(1);
  });
  expect(violation).toBe('');
  expect([...answers]).toEqual(expect.arrayContaining(['system:anonymous', 'system:node:cp-1', 'system:node:node-1']));
});
