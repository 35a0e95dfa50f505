/** Sends the requests that an administrator would try. They run in a copy of the world, so the cluster does not notice them. */

import { isTrue, objectsOf } from '../../../../sim/cluster/observe/objects.ts';
import type { World } from '../../../../sim/cluster/world.ts';
import { latest } from '../../../../sim/diagnosis/finding.ts';
import type { HttpRequest } from '../../../../sim/k8s/api/http.ts';
import { allKinds } from '../../../../sim/k8s/api/kinds.ts';
import type { KubeObject } from '../../../../sim/k8s/api/types.ts';
import { type ApiReply, configFromKubeconfig, readReply } from '../../../../sim/k8s/client/api-client.ts';
import { apiRequestOf, isRealChange } from '../../changes/changes.ts';
import {
  isKubeletConfigFile,
  lastChangeToControlPlaneFile,
  lastChangeToEtcd,
  lastChangeToFile,
  lastChangeToNetwork,
  lastChangeToObject,
} from '../../changes/past-inputs.ts';
import {
  type Finding,
  finding,
  type Investigation,
  isTooLargeToFork,
  machineOfNode,
  machinesOf,
} from '../../core/finding.ts';
import { lastLine } from '../../readers/log-lines.ts';
import { lastChangeToOwner } from '../../readers/owners.ts';
import { whyRequestRefused } from './refusals.ts';
import { whyNoServingCertificate } from './waiting.ts';

interface TestRequest {
  /** The command that sends such a request, or its method and path. */
  readonly command: string;
  readonly request: HttpRequest;
  /** Whether this error is a fault, and not a refusal that somebody wants. */
  isFault?(status: number, error: string): boolean;
  /** What may have caused the error, besides a change of the API server. */
  input?(error: string): Finding | undefined;
}

interface Client {
  readonly host: string;
  readonly path: string;
}

const TIMEOUT_MS = 3_000;
/** The API server waits up to 30 s for a webhook. */
const WEBHOOK_TIMEOUT_MS = 31_000;
const MAX_WRITES = 10;

const LAPTOP: Client = { host: 'laptop', path: '/root/.kube/config' };

export function whyRequestsFail(context: Investigation): readonly Finding[] {
  if (isTooLargeToFork(context.state)) return [];
  const world = context.fork();
  const nodes = objectsOf(context.state, 'nodes').filter((node) => isTrue(node, 'Ready'));
  const found = [
    ...failures(context, world, LAPTOP, [ofUser(context)]),
    ...failures(context, world, adminOf(context), [
      ...nodes.map((node) => toKubelet(context, node)),
      ...toGroups(context),
      newPod(context),
    ]),
  ];
  return found.length > 0 ? found : whyWritesFail(context);
}

/**
 * A webhook may match only some requests. After a failed call of one, this repeats the user's last changes as dry runs.
 * @param webhooks  the names of those that count; by default all
 */
export function whyWritesFail(context: Investigation, webhooks?: readonly string[]): readonly Finding[] {
  const isFailedCall = (text: string) => {
    const [, name] = /failed calling webhook "([^"]+)"/.exec(text) ?? [];
    return name !== undefined && (webhooks?.includes(name) ?? true);
  };
  const hasFailed = machinesOf(context).some(
    ({ name }) => lastLine(context, name, 'kube-apiserver', isFailedCall) !== '',
  );
  if (!hasFailed || isTooLargeToFork(context.state)) return [];
  const tests = context.inputs
    .filter(isRealChange)
    .flatMap(({ input }) => apiRequestOf(input) ?? [])
    .filter(({ subresource }) => subresource === '')
    .slice(-MAX_WRITES)
    .map(
      ({ request, namespace }): TestRequest => ({
        command: `${request.method} ${request.path}`,
        request: { ...request, query: { ...request.query, dryRun: 'All' } },
        isFault: (_status, error) => isFailedCall(error),
        input: (error) => whyRequestRefused(context, error, namespace),
      }),
    );
  return failures(context, context.fork(), adminOf(context), tests, WEBHOOK_TIMEOUT_MS).slice(-1);
}

export function whyKubeletFails(context: Investigation, node: KubeObject): Finding | undefined {
  if (isTooLargeToFork(context.state)) return undefined;
  return failures(context, context.fork(), adminOf(context), [toKubelet(context, node)])[0];
}

export function adminOf(context: Investigation): Client {
  const host = machinesOf(context).find(
    ({ role, name }) => role === 'controlPlane' && context.state.hosts.get(name)?.powered,
  );
  return { host: host?.name ?? '', path: '/etc/kubernetes/admin.conf' };
}

function get(path: string): HttpRequest {
  return { method: 'GET', path };
}

/** The user may have chosen a context with few rights, so any answer but 401 is fine. */
function ofUser(context: Investigation): TestRequest {
  const { host, path } = LAPTOP;
  return {
    command: 'kubectl get namespaces',
    request: get('/api/v1/namespaces'),
    isFault: (status) => status !== 403,
    input: () => lastChangeToFile(context, host, (changed) => changed === path),
  };
}

/** `logs`, `exec` and `port-forward` take this way. */
function toKubelet(context: Investigation, { metadata: { name } }: KubeObject): TestRequest {
  const path = `/api/v1/nodes/${name}/proxy/healthz`;
  const host = machineOfNode(context, name);
  const isRead = (file: string) => isKubeletConfigFile(file) || file.includes('/pki/');
  return {
    command: `kubectl get --raw ${path}`,
    request: get(path),
    input: (error) => {
      const change = lastChangeToFile(context, host, isRead);
      const unsigned = error.includes('tls: internal error')
        ? whyNoServingCertificate(context, host, change)
        : undefined;
      return unsigned ?? latest(change, lastChangeToNetwork(context, host));
    },
  };
}

/** The stable API versions, and those that pods serve. */
function toGroups(context: Investigation): readonly TestRequest[] {
  const ask = (version: string) => ({
    command: `kubectl get --raw /apis/${version}`,
    request: get(`/apis/${version}`),
  });
  const stable = allKinds.filter(({ group, version }) => group !== '' && /^v\d+$/.test(version));
  const aggregated = objectsOf(context.state, 'apiservices').filter((api) =>
    JSON.stringify(api['spec']).includes('"service"'),
  );
  return [
    ...[...new Set(stable.map(({ apiVersion }) => apiVersion))].map(ask),
    ...aggregated.map((api) => ({
      ...ask(api.metadata.name.replace(/^([^.]+)\.(.*)/, '$2/$1')),
      input: () => lastChangeToOwner(context, api),
    })),
  ];
}

/** Quotas and policies may refuse the pod; a webhook that cannot be called may not. */
function newPod(context: Investigation): TestRequest {
  const spec = { containers: [{ name: 'test', image: 'nginx' }] };
  const body: KubeObject = {
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: { name: 'why-test', namespace: 'default' },
    spec,
  };
  return {
    command: 'kubectl run test --image=nginx --dry-run=server',
    request: { method: 'POST', path: '/api/v1/namespaces/default/pods', query: { dryRun: 'All' }, body },
    isFault: (status, error) => status >= 500 || error.includes('denying all modifications'),
    input: (error) => whyRequestRefused(context, error, 'default'),
  };
}

function failures(
  context: Investigation,
  world: World,
  { host, path }: Client,
  tests: readonly TestRequest[],
  timeoutMs = TIMEOUT_MS,
): readonly Finding[] {
  const read = configFromKubeconfig(context.state.hosts.get(host)?.files.get(path)?.content, path, '');
  if (!read.ok) return [];
  const { server: address, tls, token } = read.config;
  // Credentials in other files, or from a plugin, are only known to kubectl.
  if (tls.ca === undefined || (tls.certificate === undefined && token === undefined)) return [];
  world.stopKeyframes();
  const replies = new Map<TestRequest, ApiReply>();
  for (const test of tests) {
    const sent = world.inject({
      type: 'request',
      host,
      address,
      tls,
      body: { ...test.request, token },
      timeoutMs,
    });
    if (sent.ok && sent.call !== undefined) world.onAnswer(sent.call, (event) => replies.set(test, readReply(event)));
  }
  world.runUntil(world.now + (timeoutMs + 1) * 1_000, () => replies.size === tests.length);
  return tests.flatMap((test) => {
    const reply = replies.get(test);
    if (reply === undefined || reply.ok || test.isFault?.(reply.status, reply.error) === false) return [];
    const ofServer = lastChangeToControlPlaneFile(context, /^\/etc\/kubernetes\/(pki\/|manifests\/kube-apiserver)/);
    const input = lastChangeToPermissions(context, reply.error) ?? test.input?.(reply.error);
    return finding(
      { kind: 'requestFails', subject: { type: 'request', name: test.command }, error: reply.error },
      input?.atUs === undefined ? (input ?? ofServer) : latest(input, ofServer),
    );
  });
}

/** etcd or RBAC has refused one of those who serve the request. */
function lastChangeToPermissions(context: Investigation, error: string): Finding | undefined {
  if (error.includes('etcdserver')) return lastChangeToEtcd(context);
  if (!/^Forbidden|cannot \w+ resource/.test(error)) return undefined;
  return lastChangeToObject(context, { resource: 'clusterrolebindings', namespace: '', isDeletion: true });
}
