/**
 * The kubelet's server: port 10250 (TLS; logs, exec, pods) and port 10248 (health, only on localhost).
 * Clients authenticate with a certificate or a token, and the API server authorizes them.
 * @source pkg/kubelet/server/server.go, auth.go
 */

import type { ReplyEvent, RequestEvent } from '../../kernel/events.ts';
import type { CallId, Io } from '../../kernel/io.ts';
import { checkKeyPair, NO_CERTIFICATE, parseCertificates, verify } from '../../lib/certificates/certificate.ts';
import { isRecord } from '../../lib/is-record.ts';
import { dropStale } from '../../lib/memo.ts';
import { type HttpRequest, type HttpResponse, tokenOf } from '../api/http.ts';
import { apiRequest, readReply } from '../client/api-client.ts';
import { healthcheckMetrics } from '../client/component-metrics.ts';
import { klog } from '../client/klog.ts';
import type { KubeletConfig } from './config/config.ts';
import type { KubeletMemory, ServedCall } from './memory.ts';
import { healthPage, nodeLog, PAGE_NOT_FOUND, podsPage, runningPodsPage } from './node-pages.ts';
import type { PodWorker } from './pods/worker.ts';
import { forward } from './port-forward.ts';
import { criRequest } from './runtime.ts';
import { finish, missingContainer, podNotFound, serveAttach, serveExec, serveLog, serveRun } from './server-streams.ts';
import { kubeletMetrics, probeMetrics } from './usage-report.ts';

/** Tag of a SubjectAccessReview request. */
export interface AccessTag {
  readonly for: 'access';
  readonly access: string;
  readonly served: number;
  readonly user: string;
  readonly groups: readonly string[];
  /** Index of the subresource that is being checked. */
  readonly tried: number;
}

/** What `enableDebuggingHandlers` switches. */
const DEBUG_PATHS = /^\/(run|exec|attach|portForward|containerLogs|runningpods|logs|configz)(\/|$)/;
const READ_ONLY_PATHS = /^\/(healthz|pods|metrics|stats)(\/|$)/;

/** Why the files of the server cannot be used; undefined if they can. */
export function tlsProblem(io: Io, { clientCaFile, tlsFiles }: KubeletConfig): string | undefined {
  const missing = (path: string) => `open ${path}: no such file or directory`;
  if (clientCaFile !== '' && io.readFile(clientCaFile) === undefined)
    return `unable to load client CA file ${clientCaFile}: ${missing(clientCaFile)}`;
  if (tlsFiles === undefined) return undefined;
  const [certificate, key] = [io.readFile(tlsFiles.certificate), io.readFile(tlsFiles.key)];
  if (certificate === undefined) return missing(tlsFiles.certificate);
  return key === undefined ? missing(tlsFiles.key) : checkKeyPair(certificate, key);
}

/** @returns false if the port is taken, which ends the process */
export function listenAll(io: Io, config: KubeletConfig): boolean {
  const { port, healthzPort, healthzAddress } = config;
  const address = config.address || '0.0.0.0';
  if (!listenSecurely(io, config)) {
    const error = `listen tcp ${address}:${port}: bind: address already in use`;
    klog(io, 'E', 'server.go:216', `"Failed to listen and serve" err="${error}"`);
    io.exit(1);
    return false;
  }
  if (config.readOnlyPort > 0) io.listen(config.readOnlyPort, config.address === '' ? {} : { ip: address });
  if (healthzPort > 0) io.listen(healthzPort, healthzAddress === '0.0.0.0' ? {} : { ip: healthzAddress });
  klog(io, 'I', 'server.go:180', `"Starting to listen" address="${address}" port=${port}`);
  return true;
}

/** @returns false if the port is taken */
export function listenSecurely(io: Io, config: KubeletConfig): boolean {
  const { certDirectory, tlsFiles, address } = config;
  const issued = config.asksForServingCertificate ? `${certDirectory}/kubelet-server-current.pem` : undefined;
  const tls = {
    certificate: io.readFile(issued ?? tlsFiles?.certificate ?? `${certDirectory}/kubelet.crt`) ?? NO_CERTIFICATE,
    key: io.readFile(issued ?? tlsFiles?.key ?? `${certDirectory}/kubelet.key`),
    clientCa: io.readFile(config.clientCaFile),
    clientAuth: 'request',
  } as const;
  return io.listen(config.port, address === '' ? { tls } : { tls, ip: address });
}

export function handleRequest(
  me: KubeletMemory,
  io: Io,
  { call, body, clientCertificate, port }: RequestEvent<HttpRequest>,
): void {
  if (typeof body !== 'object' || body === null || typeof body.path !== 'string') {
    io.cancel(call, 'malformed HTTP request');
    return;
  }
  // The health port has no TLS and accepts only connections from this machine.
  if (port !== me.config?.port && body.path.startsWith('/healthz')) {
    io.reply(call, { status: 200, body: 'ok' });
    return;
  }
  const config = me.config;
  if (port === config?.readOnlyPort) {
    serveReadOnly(me, io, { call, request: body, log: '' });
    return;
  }
  const token = tokenOf(body);
  if (clientCertificate === undefined && token !== undefined && config?.tokenAuth === true) {
    authenticateToken(me, io, call, body, token);
    return;
  }
  const roots = config === undefined ? undefined : io.readFile(config.clientCaFile);
  const problem =
    clientCertificate === undefined
      ? 'none'
      : verify(clientCertificate, { roots: roots ?? '', nowMs: io.wallMs(), usage: 'client auth' });
  // Without a client CA, certificates are ignored. With one, a wrong certificate is refused even if anonymous requests are allowed.
  const isAnonymous = clientCertificate === undefined || roots === undefined;
  if (config === undefined || (isAnonymous ? !config.anonymousAuth : problem !== undefined)) {
    io.reply(call, UNAUTHORIZED);
    return;
  }
  const id = me.nextServed++;
  const waiting: ServedCall = { call, request: body, log: '' };
  me.served.set(id, waiting);
  const subject = isAnonymous ? undefined : parseCertificates(clientCertificate)[0]?.subject;
  const user = subject?.cn ?? 'system:anonymous';
  const groups = subject === undefined ? ['system:unauthenticated'] : [...subject.o, 'system:authenticated'];
  if (config.authorizationMode === 'AlwaysAllow') serve(me, io, id, waiting);
  else authorize(me, io, id, waiting, user, groups);
}

/** The read-only port asks for no credentials. */
function serveReadOnly(me: KubeletMemory, io: Io, waiting: ServedCall): void {
  const id = me.nextServed++;
  me.served.set(id, waiting);
  if (READ_ONLY_PATHS.test(waiting.request.path)) serve(me, io, id, waiting);
  else finish(me, io, waiting, PAGE_NOT_FOUND);
}

/** Authenticates a bearer token with a TokenReview. */
function authenticateToken(me: KubeletMemory, io: Io, call: CallId, body: HttpRequest, token: string): void {
  const id = me.nextServed++;
  const waiting: ServedCall = { call, request: body, log: '' };
  me.served.set(id, waiting);
  const owner = me.tokens.get(token);
  if (owner !== undefined && io.wallMs() < owner.untilMs) authorize(me, io, id, waiting, owner.user, owner.groups);
  else if (me.client === undefined) finish(me, io, waiting, UNAUTHORIZED);
  else {
    const review = { apiVersion: 'authentication.k8s.io/v1', kind: 'TokenReview', metadata: {}, spec: { token } };
    const path = '/apis/authentication.k8s.io/v1/tokenreviews';
    const tag: TokenTag = { for: 'token', served: id };
    apiRequest(me.client, io, { method: 'POST', path, body: review }, tag, 10_000);
  }
}

/** Tag of a TokenReview request. */
export interface TokenTag {
  readonly for: 'token';
  readonly served: number;
}

export function handleTokenReply(me: KubeletMemory, io: Io, { served: id }: TokenTag, event: ReplyEvent): void {
  const waiting = me.served.get(id);
  if (waiting === undefined) return;
  const reply = readReply<{ readonly status?: TokenStatus }>(event);
  const status = reply.ok ? reply.body.status : undefined;
  const { authenticated, user: { username, groups = [] } = {} } = status ?? {};
  if (authenticated !== true || username === undefined) {
    finish(me, io, waiting, UNAUTHORIZED);
    return;
  }
  const token = tokenOf(waiting.request) ?? '';
  dropStale(me.tokens, ({ untilMs }) => untilMs < io.wallMs());
  me.tokens.set(token, { user: username, groups, untilMs: io.wallMs() + (me.config?.reviewCacheMs.token ?? 0) });
  authorize(me, io, id, waiting, username, groups);
}

interface TokenStatus {
  readonly authenticated?: boolean;
  readonly user?: { readonly username?: string; readonly groups?: readonly string[] };
}

export function handleAccessReply(me: KubeletMemory, io: Io, tag: AccessTag, event: ReplyEvent): void {
  const waiting = me.served.get(tag.served);
  const reply = readReply<{ readonly status?: { readonly allowed?: boolean } }>(event);
  const status = reply.ok ? reply.body.status : undefined;
  const allowed = status?.allowed === true;
  const cacheMs = me.config?.reviewCacheMs[allowed ? 'allowed' : 'denied'] ?? 0;
  if (reply.ok) me.authorized.set(tag.access, { allowed, untilMs: io.wallMs() + cacheMs });
  if (waiting === undefined) return;
  if (!reply.ok) finish(me, io, waiting, authorizationError(tag));
  else decided(me, io, waiting, tag, allowed);
}

/** The API server cannot be asked. */
function authorizationError({ access }: AccessTag): HttpResponse {
  return { status: 500, body: `Authorization error (${access})` };
}

/** The client disconnected. */
export function clientDisconnected(me: KubeletMemory, io: Io, call: CallId): void {
  for (const [id, waiting] of me.served) {
    if (waiting.call !== call) continue;
    me.served.delete(id);
    if (waiting.runtimeCall !== undefined) io.cancel(waiting.runtimeCall);
    if (waiting.log !== '' && ![...me.served.values()].some(({ log }) => log === waiting.log))
      io.unwatchFiles(waiting.log);
  }
}

/** Access to any one of the subresources for the path is enough. */
function authorize(
  me: KubeletMemory,
  io: Io,
  id: number,
  waiting: ServedCall,
  user: string,
  groups: readonly string[],
  tried = 0,
): void {
  const { method, path } = waiting.request;
  const verb = { GET: 'get', POST: 'create', PUT: 'update', PATCH: 'patch', DELETE: 'delete' }[method];
  const subresources = subresourcesOf(path);
  const subresource = subresources[tried];
  const who = `user=${user}, verb=${verb}, resource=nodes`;
  if (subresource === undefined) {
    finish(me, io, waiting, { status: 403, body: `Forbidden (${who}, subresource(s)=[${subresources.join(' ')}])\n` });
    return;
  }
  const access = `${who}, subresource=${subresource}`;
  const known = me.authorized.get(access);
  const tag: AccessTag = { for: 'access', access, served: id, user, groups, tried };
  if (known !== undefined && io.wallMs() < known.untilMs) {
    decided(me, io, waiting, tag, known.allowed);
    return;
  }
  if (me.client === undefined) {
    finish(me, io, waiting, authorizationError(tag));
    return;
  }
  const body = {
    apiVersion: 'authorization.k8s.io/v1',
    kind: 'SubjectAccessReview',
    metadata: {},
    spec: {
      user,
      groups,
      resourceAttributes: { verb, version: 'v1', resource: 'nodes', subresource, name: me.config?.nodeName },
    },
  };
  const review = '/apis/authorization.k8s.io/v1/subjectaccessreviews';
  apiRequest(me.client, io, { method: 'POST', path: review, body }, tag, 10_000);
}

function decided(me: KubeletMemory, io: Io, waiting: ServedCall, tag: AccessTag, allowed: boolean): void {
  if (allowed) serve(me, io, tag.served, waiting);
  else authorize(me, io, tag.served, waiting, tag.user, tag.groups, tag.tried + 1);
}

function serve(me: KubeletMemory, io: Io, id: number, waiting: ServedCall): void {
  const request = waiting.request;
  const [, verb = '', namespace = '', name = '', containerName = ''] = request.path.split('/');
  const answer = (response: HttpResponse) => finish(me, io, waiting, response);
  if (me.config?.hasDebugHandlers === false && DEBUG_PATHS.test(request.path)) {
    answer({ status: 405, body: 'Debug endpoints are disabled.\n' });
    return;
  }
  if (METHODS.get(verb)?.includes(request.method) === false) {
    answer({ status: 405, body: '405: Method Not Allowed' });
    return;
  }
  // The simulated API server sends a body instead of upgrading the connection, so a request without one is direct.
  if (['exec', 'attach', 'portForward'].includes(verb) && !isRecord(request.body)) {
    answer({ status: 501, body: `not simulated: kubelet /${verb} other than through the pod's subresource` });
    return;
  }
  switch (verb) {
    case 'healthz':
      answer(healthPage(request));
      return;
    case 'pods':
      answer(namespace === '' ? podsPage(me) : PAGE_NOT_FOUND);
      return;
    case 'runningpods':
      answer(namespace === '' ? runningPodsPage(me) : PAGE_NOT_FOUND);
      return;
    case 'configz':
      answer({ status: 200, body: me.config?.report ?? {} });
      return;
    case 'logs':
      if (me.config?.hasSystemLogs === false) answer({ status: 405, body: 'logs endpoint is disabled.\n' });
      else answer(nodeLog(me, io, request.path.slice('/logs'.length)));
      return;
    case 'metrics':
    case 'stats':
      if (['/metrics/resource', '/metrics/cadvisor', '/stats/summary'].includes(request.path))
        criRequest<'ListContainerStats'>(io, { method: 'ListContainerStats' }, { detail: String(id) }, 10_000);
      else if (request.path === '/metrics') answer({ status: 200, body: kubeletMetrics(me, io) });
      else if (request.path === '/metrics/slis') answer({ status: 200, body: healthcheckMetrics() });
      else if (request.path === '/metrics/probes') answer({ status: 200, body: probeMetrics(me) });
      else answer(PAGE_NOT_FOUND);
      return;
    case 'containerLogs':
    case 'exec':
    case 'run':
    case 'attach': {
      const pod = findPod(me, namespace, name);
      const container = pod?.containers.find((candidate) => candidate.name === containerName);
      if (pod === undefined) answer(podNotFound(verb, name));
      else if (container === undefined)
        answer({ status: 404, body: `container "${containerName}" not found in pod "${name}"` });
      else if (verb === 'containerLogs') serveLog(me, io, waiting, pod, container, request);
      else if (isUpgradeRequest(request))
        answer(
          container.current?.state === 'CONTAINER_RUNNING'
            ? SWITCHING_PROTOCOLS
            : { status: 500, body: missingContainer(verb, pod, container) },
        );
      else if (verb === 'attach') serveAttach(me, io, id, waiting, pod, container, request);
      else if (verb === 'run') serveRun(me, io, id, waiting, container, request);
      else serveExec(me, io, id, waiting, container, request);
      return;
    }
    case 'portForward': {
      const pod = findPod(me, namespace, name);
      if (pod === undefined) answer(podNotFound(verb, name));
      else if (staysOpen(request)) io.push(waiting.call, { ...SWITCHING_PROTOCOLS, body: pod.sandboxId });
      else if (isUpgradeRequest(request)) answer({ ...SWITCHING_PROTOCOLS, body: pod.sandboxId });
      else forward(me, io, id, waiting, pod);
      return;
    }
    case 'checkpoint':
    case 'debug':
    case 'flagz':
    case 'statusz':
      answer({ status: 501, body: `not simulated: kubelet ${request.path}` });
      return;
    default:
      answer(PAGE_NOT_FOUND);
  }
}

/** The methods of the paths that do not take all. */
const METHODS = new Map<string, readonly string[]>([
  ...['pods', 'runningpods', 'stats', 'logs', 'containerLogs'].map((path) => [path, ['GET']] as const),
  ...['exec', 'attach', 'portForward'].map((path) => [path, ['GET', 'POST']] as const),
  ['run', ['POST']],
]);

const UNAUTHORIZED: HttpResponse = { status: 401, body: 'Unauthorized' };
const SWITCHING_PROTOCOLS: HttpResponse = { status: 101, body: '' };

/** The request only upgrades the connection, which is used afterwards. */
function isUpgradeRequest({ body }: HttpRequest): boolean {
  return typeof body === 'object' && body !== null && 'opens' in body;
}

/** The client keeps the connection open to notice when it breaks. */
function staysOpen({ body }: HttpRequest): boolean {
  return typeof body === 'object' && body !== null && 'stays' in body;
}

function findPod(me: KubeletMemory, namespace: string, name: string): PodWorker | undefined {
  return me.pods.get(me.byName.get(`${namespace}/${name}`)?.at(-1) ?? '');
}

/** @source pkg/kubelet/server/auth.go */
function subresourcesOf(path: string): readonly string[] {
  const first = path.split('/')[1] ?? '';
  return (Object.hasOwn(SUBRESOURCES, first) && SUBRESOURCES[first]) || ['proxy'];
}

const SUBRESOURCES: Readonly<Record<string, readonly string[]>> = {
  pods: ['pods', 'proxy'],
  runningpods: ['pods', 'proxy'],
  healthz: ['healthz', 'proxy'],
  configz: ['configz', 'proxy'],
  flagz: ['configz'],
  statusz: ['statusz'],
  stats: ['stats'],
  metrics: ['metrics'],
  logs: ['log'],
  checkpoint: ['checkpoint'],
};
