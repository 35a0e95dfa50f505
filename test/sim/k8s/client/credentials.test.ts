/** Clients whose credentials are missing. The expected texts are from the source of client-go. */
import { expect, test } from 'vitest';
import {
  apiRequest,
  createApiClient,
  inClusterConfig,
  loadKubeconfig,
} from '../../../../src/sim/k8s/client/api-client.ts';
import { apiObject, runTask, type Tasks, taskAnswered } from '../../../../src/sim/k8s/client/steps.ts';
import type { Io } from '../../../../src/sim/kernel/io.ts';
import type { KernelEvent } from '../../../../src/sim/kernel/queue.ts';

test('a pod without a mounted token has no in-cluster configuration', () => {
  const env = { KUBERNETES_SERVICE_HOST: '10.96.0.1', KUBERNETES_SERVICE_PORT: '443' };
  expect(inClusterConfig({ readFile: () => undefined }, env, 'test')).toEqual({
    ok: false,
    error: 'open /var/run/secrets/kubernetes.io/serviceaccount/token: no such file or directory',
  });
});

test('a kubeconfig reports every missing file with its user or cluster', () => {
  const kubeconfig = `current-context: x
contexts: [{name: x, context: {cluster: c, user: u}}]
clusters: [{name: c, cluster: {server: 'https://cp-1', certificate-authority: /ca}}]
users: [{name: u, user: {client-certificate: /crt, client-key: /key}}]`;
  const missing = (what: string, path: string, owner: string) =>
    `unable to read ${what} ${path} for ${owner} due to open ${path}: no such file or directory`;
  const errors = [
    missing('client-cert', '/crt', 'u'),
    missing('client-key', '/key', 'u'),
    missing('certificate-authority', '/ca', 'c'),
  ];
  const readFile = (path: string) => (path === '/config' ? kubeconfig : undefined);
  expect(loadKubeconfig({ readFile }, '/config', 'test')).toEqual({
    ok: false,
    error: `invalid configuration: [${errors.join(', ')}]`,
  });
});

test('the CA file of a kubeconfig is read again after five minutes', () => {
  const kubeconfig = `current-context: x
contexts: [{name: x, context: {cluster: c}}]
clusters: [{name: c, cluster: {server: 'https://cp-1', certificate-authority: /ca}}]`;
  const read = loadKubeconfig({ readFile: (path) => (path === '/ca' ? 'old' : kubeconfig) }, '/config', 'test');
  if (!read.ok) throw new Error(read.error);
  const client = createApiClient(read.config);
  const trusted: unknown[] = [];
  for (const seconds of [0, 299, 300]) {
    const io: Pick<Io, 'now' | 'readFile' | 'request'> = {
      now: seconds * 1e6,
      readFile: () => 'new',
      request: (_address, _body, options) => trusted.push(options?.tls?.ca),
    };
    apiRequest(client, io as Io, { method: 'GET', path: '/api' }, undefined);
  }
  expect(trusted).toEqual(['old', 'old', 'new']);
});

test('a task fails if it needs the API server and its program has no client', () => {
  const timers: KernelEvent[] = [];
  const io: Pick<Io, 'setTimer'> = { setTimer: (_name, _delay, event) => void timers.push(event) };
  const tasks: Tasks = new Map();
  const run = () => runTask(tasks, 'read', () => apiObject({ method: 'GET', path: '/api' }), io as Io, undefined);
  expect(run()).toBeUndefined();
  expect(timers.map((event) => taskAnswered(tasks, event))).toEqual(['read']);
  expect(run()).toEqual({ ok: false, error: 'kubernetes client is not set' });
});
