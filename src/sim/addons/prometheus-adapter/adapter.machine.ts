/**
 * prometheus-adapter: serves metrics.k8s.io from the metrics in Prometheus. Models kubernetes-sigs/prometheus-adapter v0.12.
 *
 * Each request is a task (`k8s/client/steps.ts`): authenticate, authorize, query Prometheus. It stores no usage, and answers in the format of metrics-
 * server.
 */

import { tokenOf } from '../../k8s/api/http.ts';
import { parseApiPath } from '../../k8s/api/path.ts';
import { metricsText } from '../../k8s/api/protocols/prometheus.ts';
import { forbidden } from '../../k8s/api/status.ts';
import type { ConfigMap, KubeObject } from '../../k8s/api/types.ts';
import { type ApiClient, createApiClient, handleApiClientEvent, inClusterConfig } from '../../k8s/client/api-client.ts';
import { componentMetrics } from '../../k8s/client/component-metrics.ts';
import { defineInformers, type InformerSet } from '../../k8s/client/informer.ts';
import { klog } from '../../k8s/client/klog.ts';
import {
  apiObject,
  atOnce,
  runTask,
  type Steps,
  StepsFailed,
  type Tasks,
  taskAnswered,
} from '../../k8s/client/steps.ts';
import type { CallId, Io } from '../../kernel/io.ts';
import type { Program } from '../../kernel/kernel.ts';
import { type ActionArgs, plainServer } from '../../kernel/statechart.ts';
import { flagInt, flagTable, flagText, parseFlags } from '../../lib/flags/flag-table.ts';
import type { AppRequest, AppResponse } from '../../lib/network/http.ts';
import { answerMetrics } from '../metrics-server/answer.ts';
import type { Points } from '../metrics-server/points.ts';
import { accessReview, type Caller, callerOf, type FrontProxy, frontProxyOf, isAlwaysAllowed } from '../shared/delegated-access.ts'; // biome-ignore format: one import
import { jsonResponse } from '../shared/http.ts';
import { type ContextArgs, exitCleanly, type HttpEvent } from '../shared/program.ts';
import { selfSigned } from '../shared/self-signed.ts';
import { hasOtherRules, type Rules, readRules, usageOfAll } from './usage.ts';

const informers = defineInformers({ nodes: { path: '/api/v1/nodes' }, pods: { path: '/api/v1/pods' } });

interface PendingRequest {
  readonly call: CallId;
  readonly request: AppRequest;
  readonly certificate: string | undefined;
}

interface Adapter {
  readonly args: readonly string[];
  readonly env: Readonly<Record<string, string>>;
  port: number;
  /** `host:port` */
  prometheus: string;
  rules: Rules | undefined;
  client: ApiClient | undefined;
  frontProxy: FrontProxy | undefined;
  readonly caches: InformerSet<'nodes' | 'pods'>;
  readonly tasks: Tasks;
  /** By the name of their task. */
  readonly pending: Map<string, PendingRequest>;
}

type Args = ContextArgs<Adapter>;

const OTHER_METRICS = 'not simulated: custom and external metrics of prometheus-adapter';
const FRONT_PROXY_TASK = 'front proxy';
const AUTHENTICATION = '/api/v1/namespaces/kube-system/configmaps/extension-apiserver-authentication';

const FLAGS = flagTable({
  string:
    'cert-dir config prometheus-url=https://localhost prometheus-auth-config prometheus-auth-incluster prometheus-ca-file prometheus-client-tls-cert-file prometheus-client-tls-key-file prometheus-token-file prometheus-verb tls-cert-file tls-private-key-file tls-min-version lister-kubeconfig authentication-kubeconfig authorization-kubeconfig',
  strings: 'tls-cipher-suites prometheus-header',
  int: 'secure-port=6443 v=0',
  bool: 'logtostderr disable-http2',
  duration: 'metrics-relist-interval=10m metrics-max-age=0s',
});

const machine = plainServer<Adapter, HttpEvent>({
  id: 'prometheus-adapter',
  description: 'Serves metrics.k8s.io from queries to Prometheus.',
  start,
  on: { SIGTERM: exitCleanly, '*': work },
});

export const prometheusAdapterProgram: Program = {
  name: 'prometheus-adapter',
  cpu: { idleMillis: 1, eventUs: 500 },
  machine,
  init: ({ args, env }): Adapter => ({
    args,
    env,
    port: 0,
    prometheus: '',
    rules: undefined,
    client: undefined,
    frontProxy: undefined,
    caches: informers.create(),
    tasks: new Map(),
    pending: new Map(),
  }),
};

function fail(io: Io, problem: string): void {
  klog(io, 'E', 'adapter.go:287', problem);
  io.exit(1);
}

function start({ context: { me, io } }: Args): void {
  const read = parseFlags(FLAGS, me.args);
  const found = inClusterConfig(io, me.env, 'prometheus-adapter');
  if (!read.ok || !found.ok) {
    fail(io, read.ok ? (found.ok ? '' : `unable to construct client: ${found.error}`) : read.error);
    return;
  }
  const { flags } = read;
  const path = flagText(flags, 'config');
  const text = io.readFile(path);
  const rules =
    text === undefined
      ? `unable to load metrics discovery config file: open ${path}: no such file or directory`
      : readRules(text);
  if (typeof rules === 'string') {
    fail(io, `unable to load metrics discovery config: ${rules}`);
    return;
  }
  me.rules = rules;
  if (hasOtherRules(text ?? '')) io.log(OTHER_METRICS);
  me.port = flagInt(flags, 'secure-port');
  me.prometheus = flagText(flags, 'prometheus-url').replace(/^https?:\/\/|\/.*$/g, '');
  me.client = createApiClient(found.config);
  readFrontProxy(me, io);
}

/** It needs the front proxy's settings to authenticate requests. */
function readFrontProxy(me: Adapter, io: Io): void {
  const outcome = runTask(
    me.tasks,
    FRONT_PROXY_TASK,
    () => apiObject<ConfigMap>({ method: 'GET', path: AUTHENTICATION }),
    io,
    me.client,
  );
  if (outcome === undefined || me.client === undefined) return;
  if (!outcome.ok) {
    fail(io, `unable to load configmap based request-header-client-ca-file: ${outcome.error}`);
    return;
  }
  me.frontProxy = frontProxyOf(outcome.value);
  informers.start(me.caches, me.client, io);
  const pair = selfSigned(io, { subject: { cn: 'localhost' }, sans: ['localhost'], years: 1 });
  io.listen(me.port, { tls: { ...pair, clientAuth: 'request' } });
  klog(io, 'I', 'secure_serving.go:211', `"Serving securely on [::]:${me.port}"`);
}

function work({ context: { me, io }, event }: ActionArgs<Adapter, HttpEvent>): void {
  const { client } = me;
  if (client === undefined || handleApiClientEvent(client, io, event)) return;
  if (event.type === 'REQUEST') {
    const { call, body: request } = event;
    if (typeof request.path !== 'string') {
      io.cancel(call, 'malformed HTTP request');
      return;
    }
    const task = `request ${call}`;
    me.pending.set(task, { call, request, certificate: event.clientCertificate });
    continueTask(me, io, task);
    return;
  }
  const task = taskAnswered(me.tasks, event);
  if (task === FRONT_PROXY_TASK) readFrontProxy(me, io);
  else if (task !== undefined) continueTask(me, io, task);
  else informers.event(me.caches, client, io, event, () => undefined);
}

/** Continues to answer a request until it waits for the API server or for Prometheus. */
function continueTask(me: Adapter, io: Io, task: string): void {
  const pending = me.pending.get(task);
  if (pending === undefined) return;
  const outcome = runTask(me.tasks, task, () => answer(me, io, pending), io, me.client);
  if (outcome === undefined) return;
  me.pending.delete(task);
  if (!outcome.ok) klog(io, 'E', 'provider.go:284', `unable to authorize the request: ${outcome.error}`);
  io.reply(
    pending.call,
    outcome.ok ? outcome.value : { status: 500, body: `Internal Server Error: ${outcome.error}\n` },
  );
}

function* answer(me: Adapter, io: Io, { request, certificate }: PendingRequest): Steps<AppResponse> {
  const [route = ''] = request.path.split('?');
  if (/^\/(healthz|livez|readyz)/.test(route)) return { status: 200, body: 'ok' };
  const caller = yield* identify(me, io, request, certificate);
  if (!isAlwaysAllowed(request, caller)) {
    const path = '/apis/authorization.k8s.io/v1/subjectaccessreviews';
    const review = yield* apiObject<KubeObject>({ method: 'POST', path, body: accessReview(request, caller) });
    const { allowed = false } = review['status'] as { readonly allowed?: boolean };
    const detail = `User "${caller.user}" cannot get path "${route}"`;
    if (!allowed) return jsonResponse(403, forbidden({ group: '', resource: '' }, '', detail));
  }
  if (route === '/metrics')
    return { status: 200, body: yield* atOnce(() => metricsText(componentMetrics(undefined, io))) };
  if (/^\/apis\/(custom|external)\.metrics\.k8s\.io/.test(route)) return { status: 501, body: `${OTHER_METRICS}\n` };
  const points = yield* usageFor(me, io, route);
  return yield* atOnce(() => {
    const { nodes, pods } = me.caches;
    return answerMetrics({ nodes: nodes.objects, pods: pods.objects, points, nowMs: io.wallMs() }, request);
  });
}

/** If Prometheus does not answer, nothing has any usage. */
function* usageFor({ rules, prometheus }: Adapter, io: Io, route: string): Steps<Points> {
  const path = parseApiPath(route);
  const resource = path.type === 'resource' ? path.resource : '';
  if (rules === undefined || (resource !== 'nodes' && resource !== 'pods')) return new Map();
  try {
    return yield* usageOfAll(rules, resource, prometheus);
  } catch (problem) {
    if (!(problem instanceof StepsFailed)) throw problem;
    yield* atOnce(() => klog(io, 'E', 'provider.go:284', `failed querying node metrics: ${problem.message}`));
    return new Map();
  }
}

/** The front proxy names the caller; everybody else needs a token. */
function* identify(me: Adapter, io: Io, request: AppRequest, certificate: string | undefined): Steps<Caller> {
  const token = tokenOf(request);
  const front = me.frontProxy ?? { ca: '', names: [] };
  if (token === undefined) return yield* atOnce(() => callerOf(request, certificate, front, io.wallMs()));
  const body = { apiVersion: 'authentication.k8s.io/v1', kind: 'TokenReview', metadata: {}, spec: { token } };
  const path = '/apis/authentication.k8s.io/v1/tokenreviews';
  const { status } = yield* apiObject<KubeObject>({ method: 'POST', path, body });
  const { user } = status as { readonly user?: { readonly username?: string; readonly groups?: readonly string[] } };
  return { user: user?.username ?? 'system:anonymous', groups: user?.groups ?? [] };
}
