// Tests operator.mjs with Vitest. The second test depends on the operator's retry after 30 seconds, so the cluster is given the fake timers.
import { KubeConfig } from '@kubernetes/client-node';
import { createCluster } from 'k8s-descompuesto';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { startOperator } from './operator.mjs';

const definition = `
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: {name: websites.example.com}
spec:
  group: example.com
  scope: Namespaced
  names: {kind: Website, plural: websites}
  versions:
    - name: v1
      served: true
      storage: true
      subresources: {status: {}}
      schema: {openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}}
`;
const shop = {
  apiVersion: 'example.com/v1',
  kind: 'Website',
  metadata: { name: 'shop' },
  spec: { image: 'registry.example/shop:1.2', replicas: 2 },
};

let cluster;
let stopOperator;

beforeEach(async () => {
  vi.useFakeTimers();
  const images = { 'registry.example/shop:1.2': { listens: [8080], readyAfter: '3s' } };
  cluster = await createCluster({ images, timers: vi });
  await cluster.apply(definition);
  const config = new KubeConfig();
  config.loadFromFile(cluster.kubeconfig);
  stopOperator = await startOperator(config);
});

afterEach(async () => {
  await stopOperator();
  await cluster.close();
  vi.useRealTimers();
});

test('a Website becomes ready, and its pods are deleted with it', async () => {
  await cluster.apply(shop);
  await cluster.until(() => cluster.get('website/shop').status?.ready);
  expect(cluster.list('pods', 'default', 'website=shop')).toHaveLength(2);

  await cluster.run('kubectl delete website shop');
  await cluster.until(() => cluster.list('pods', 'default').length === 0);
});

test('the operator tries again after a quota has refused its Deployment', async () => {
  await cluster.run('kubectl create quota full --hard=count/deployments.apps=0');
  await cluster.advance('1s');
  await cluster.apply(shop);
  await cluster.run('kubectl delete quota full');

  await cluster.advance('29s');
  expect(cluster.get('deployment/shop')).toBeUndefined();
  await cluster.advance('2s');
  expect(cluster.get('deployment/shop')).toBeDefined();
});
