/**
 * MetalLB's controller: gives each Service of type LoadBalancer an address from an IPAddressPool. The speakers bring its packets to a node.
 * Models metallb/metallb v0.15.
 *
 * Its assignments are only in memory. After a restart it rebuilds them from the Services, those with an address first, so that a Service keeps its
 * address. Two Services have the same address only if they ask to share it.
 */

import type { KubeObject, Service } from '../../k8s/api/types.ts';
import type { WebhookConfiguration } from '../../k8s/api/validation/webhook-validation.ts';
import {
  type ApiClient,
  apiRequest,
  createApiClient,
  inClusterConfig,
  inClusterNamespace,
  readReply,
} from '../../k8s/client/api-client.ts';
import { createEventRecorder, type EventRecorder, recordEvent, referenceTo } from '../../k8s/client/event-recorder.ts';
import { goKitLog } from '../../k8s/client/go-kit-log.ts';
import { type Caches, defineInformers } from '../../k8s/client/informer.ts';
import type { RequestEvent } from '../../kernel/events.ts';
import type { Io } from '../../kernel/io.ts';
import type { Program } from '../../kernel/kernel.ts';
import type { Context } from '../../kernel/run-machine.ts';
import { type ActionArgs, givenByKernel, setup } from '../../kernel/statechart.ts';
import { encodeBase64 } from '../../lib/base64.ts';
import { newKeyId } from '../../lib/certificates/certificate.ts';
import type { AppRequest, AppResponse } from '../../lib/network/http.ts';
import { admissionAnswer } from '../shared/admission-answer.ts';
import { type ContextArgs, clientEvent, exitCleanly, type HttpEvent } from '../shared/program.ts';
import { selfSigned } from '../shared/self-signed.ts';
import { type Assignment, assign, keyOf, overlapOf, type Pool, readPool } from './pools.ts';

interface MetallbController {
  readonly env: Readonly<Record<string, string>>;
  client: ApiClient | undefined;
  readonly caches: Caches<Watched>;
  readonly recorder: EventRecorder;
  readonly assigned: Map<string, Assignment>;
  /** Services without an address, with the error, so that each is reported once. */
  readonly waiting: Map<string, string>;
}

/** `bundle`: the CA to write into the webhook configuration that was requested. */
type Tag = { readonly bundle: string } | 'written';
type Ctx = Context<MetallbController, Io>;
type ControllerEvent = HttpEvent<Tag>;
type Args = ContextArgs<MetallbController>;

type Watched = { services: Service; namespaces: KubeObject; pools: KubeObject };

const informers = defineInformers<Watched>({
  services: { path: '/api/v1/services' },
  namespaces: { path: '/api/v1/namespaces' },
  pools: { path: '/apis/metallb.io/v1beta1/ipaddresspools' },
});

const HOOKS = '/apis/admissionregistration.k8s.io/v1/validatingwebhookconfigurations/metallb-webhook-configuration';
const PORTS = { webhook: 9_443, health: 17_472, metrics: 7_472, newMetrics: 9_120 };

const metallbControllerMachine = setup({
  types: {} as { context: Ctx; events: ControllerEvent },
  actions: { start, work, assignAll, exitCleanly },
  guards: { synced: ({ context: { me } }) => informers.synced(me.caches) },
}).createMachine({
  id: 'metallb-controller',
  description: 'Gives each Service of type LoadBalancer an address from a pool.',
  context: givenByKernel,
  initial: 'Syncing',
  on: { SIGTERM: { actions: 'exitCleanly' }, '*': { actions: 'work' } },
  states: {
    Syncing: {
      description: 'Starts its webhook, and waits for the lists of Services, namespaces and pools.',
      entry: 'start',
      always: { guard: 'synced', target: 'Assigning' },
    },
    Assigning: {
      description: 'Assigns and releases addresses as Services and pools change.',
      entry: 'assignAll',
    },
  },
});

export const metallbControllerProgram: Program = {
  name: 'metallb-controller',
  omitsTls: true,
  cpu: { idleMillis: 1, eventUs: 300 },
  machine: metallbControllerMachine,
  init: ({ env }): MetallbController => ({
    env,
    client: undefined,
    caches: informers.create(),
    recorder: createEventRecorder('metallb-controller'),
    assigned: new Map(),
    waiting: new Map(),
  }),
};

function start({ context: { me, io } }: Args): void {
  goKitLog(io, 'info', { msg: 'MetalLB controller starting version 0.15.3' });
  const found = inClusterConfig(io, me.env, 'metallb-controller');
  if (!found.ok) {
    goKitLog(io, 'error', { op: 'startup', error: found.error, msg: 'failed to create k8s client' });
    io.exit(1);
    return;
  }
  me.client = createApiClient(found.config, 20, 30);
  for (const port of [PORTS.health, PORTS.metrics, PORTS.newMetrics]) io.listen(port);
  serveWebhook(me, me.client, io);
  createSpeakerSecret(me, me.client, io);
  informers.start(me.caches, me.client, io, ['services', 'namespaces']);
  informers.startIn(namespaceOf(me.env, io), me.caches, me.client, io, ['pools']);
}

/** The speakers sign their messages with it, and wait for it. */
function createSpeakerSecret({ env }: MetallbController, client: ApiClient, io: Io): void {
  const name = env['METALLB_ML_SECRET_NAME'];
  if (name === undefined || name === '') return;
  const namespace = namespaceOf(env, io);
  const secretkey = encodeBase64(newKeyId(() => io.random()));
  const body = { apiVersion: 'v1', kind: 'Secret', metadata: { name, namespace }, data: { secretkey } };
  apiRequest(client, io, { method: 'POST', path: `/api/v1/namespaces/${namespace}/secrets`, body }, 'written');
}

export function namespaceOf(env: MetallbController['env'], io: Io): string {
  return env['METALLB_NAMESPACE'] ?? inClusterNamespace(io) ?? 'metallb-system';
}

/** Makes a certificate for its webhook and writes the CA into the webhook configuration. */
function serveWebhook({ env }: MetallbController, client: ApiClient, io: Io): void {
  const namespace = namespaceOf(env, io);
  const cn = `metallb-webhook-service.${namespace}.svc`;
  const { certificate, key } = selfSigned(io, { subject: { cn, o: ['metallb'] }, sans: [cn], isCa: true, years: 10 });
  io.listen(PORTS.webhook, { tls: { certificate, key, clientAuth: 'none' } });
  apiRequest(client, io, { method: 'GET', path: HOOKS }, { bundle: encodeBase64(certificate) } satisfies Tag);
}

function writeBundle(client: ApiClient, io: Io, hooks: WebhookConfiguration, caBundle: string): void {
  const webhooks = (hooks.webhooks ?? []).map((hook) => ({
    ...hook,
    clientConfig: { ...hook.clientConfig, caBundle },
  }));
  apiRequest(client, io, { method: 'PUT', path: HOOKS, body: { ...hooks, webhooks } }, 'written');
}

function poolsOf({ caches }: MetallbController): Pool[] {
  const all = [...caches.pools.objects.values()].map(readPool);
  return all.filter((pool) => typeof pool !== 'string');
}

function work({ context, event }: ActionArgs<MetallbController, ControllerEvent>): void {
  const { me, io } = context;
  let isFreed = false;
  const changed = new Set<string>();
  const isHandled = clientEvent(informers, context, event, (name, { type, object }) => {
    if (name !== 'services') isFreed = true;
    else if (type === 'deleted') isFreed = me.assigned.delete(keyOf(object)) || isFreed;
    else changed.add(keyOf(object));
  });
  if (event.type === 'REQUEST') io.reply(event.call, answer(me, event));
  if (!isHandled && event.type === 'REPLY' && event.tag !== 'written' && me.client !== undefined) {
    const reply = readReply<WebhookConfiguration>(event);
    if (reply.ok) writeBundle(me.client, io, reply.body, event.tag.bundle);
  }
  if (!informers.synced(me.caches)) return;
  if (isFreed) assignAll({ context });
  else for (const key of changed) if (converge(me, io, key)) assignAll({ context });
}

/** After a change of the pools, and whenever an address has become free. */
function assignAll({ context: { me, io } }: Args): void {
  // Services that have an address come first, so that a restarted controller gives none of them away.
  const lacks = ([, { metadata }]: [string, KubeObject]) =>
    Number(metadata.annotations?.[POOL_ANNOTATION] === undefined);
  for (const [key] of [...me.caches.services.objects].sort((a, b) => lacks(a) - lacks(b))) converge(me, io, key);
}

/** Gives a Service its address, or takes it away. @returns whether an address has become free */
function converge(me: MetallbController, io: Io, key: string): boolean {
  const service = me.caches.services.objects.get(key)!;
  const { type, loadBalancerClass } = service.spec;
  if ((loadBalancerClass ?? '') !== '') return me.assigned.delete(key);
  const pools = poolsOf(me);
  if (type !== 'LoadBalancer' || pools.length === 0) {
    if (service.metadata.annotations?.[POOL_ANNOTATION] !== undefined) writeStatus(me, io, service, undefined);
    return me.assigned.delete(key);
  }
  const others = [...me.assigned].filter(([other]) => other !== key).map(([, assignment]) => assignment);
  const namespace = me.caches.namespaces.objects.get(service.metadata.namespace ?? '');
  const result = assign(service, namespace?.metadata.labels, pools, others);
  const before = me.assigned.get(key);
  if (!result.ok) {
    me.assigned.delete(key);
    if (me.waiting.get(key) === result.error) return false;
    me.waiting.set(key, result.error);
    goKitLog(io, 'error', { error: result.error, msg: 'IP allocation failed', op: 'allocateIPs' });
    record(me, io, service, 'Warning', 'AllocationFailed', `Failed to allocate IP for "${key}": ${result.error}`);
    if (service.status?.loadBalancer?.ingress !== undefined) writeStatus(me, io, service, undefined);
    return before !== undefined;
  }
  const { assignment } = result;
  me.waiting.delete(key);
  me.assigned.set(key, assignment);
  if (service.status?.loadBalancer?.ingress?.[0]?.ip === assignment.ip || before?.ip === assignment.ip) return false;
  goKitLog(io, 'info', { event: 'ipAllocated', ip: [assignment.ip], msg: 'IP address assigned by controller' });
  record(me, io, service, 'Normal', 'IPAllocated', `Assigned IP ["${assignment.ip}"]`);
  writeStatus(me, io, service, assignment);
  return before !== undefined;
}

function record(
  { recorder, client }: MetallbController,
  io: Io,
  service: Service,
  type: 'Normal' | 'Warning',
  reason: string,
  message: string,
): void {
  if (client !== undefined) recordEvent(recorder, client, io, referenceTo(service), type, reason, message);
}

const POOL_ANNOTATION = 'metallb.io/ip-allocated-from-pool';

function writeStatus(
  { client }: MetallbController,
  io: Io,
  service: Service,
  assignment: Assignment | undefined,
): void {
  const { metadata } = service;
  const { [POOL_ANNOTATION]: _, ...others } = metadata.annotations ?? {};
  const annotations = assignment === undefined ? others : { ...others, [POOL_ANNOTATION]: assignment.pool };
  const loadBalancer = assignment === undefined ? {} : { ingress: [{ ip: assignment.ip }] };
  const body = { ...service, metadata: { ...metadata, annotations }, status: { ...service.status, loadBalancer } };
  const path = `/api/v1/namespaces/${metadata.namespace}/services/${metadata.name}/status`;
  if (client !== undefined) apiRequest(client, io, { method: 'PUT', path, body }, 'written');
}

function answer(me: MetallbController, { port, body }: RequestEvent<AppRequest>): AppResponse {
  if (port !== PORTS.webhook) return { status: 200, body: 'ok' };
  const { request } = JSON.parse(body.body ?? '{}') as {
    readonly request: { readonly uid: string; readonly object: KubeObject | null };
  };
  const problem = request.object?.kind === 'IPAddressPool' ? poolProblem(me, request.object) : undefined;
  const verdict =
    problem === undefined ? { allowed: true } : { allowed: false, status: { message: problem, code: 403 } };
  return admissionAnswer(request.uid, verdict);
}

function poolProblem(me: MetallbController, object: KubeObject): string | undefined {
  const pool = readPool(object);
  return typeof pool === 'string' ? pool : overlapOf(pool, poolsOf(me));
}
