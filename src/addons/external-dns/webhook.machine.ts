/**
 * The webhook between ExternalDNS and the cloud's DNS zone, as small providers have one: it runs in the same pod.
 * @source external-dns:provider/webhook/api/httpapi.go, docs/tutorials/webhook-provider.md
 */
import type { AppRequest, AppResponse } from '../../k8s/api/http.ts';
import type { CloudRecord } from '../../k8s/api/protocols/cloud.ts';
import { type CloudRequest, cloudRequest, readCloudReply } from '../../k8s/client/cloud-client.ts';
import { logrus } from '../../k8s/client/logrus.ts';
import type { CallId, Io } from '../../kernel/io.ts';
import type { Program } from '../../kernel/kernel.ts';
import type { KernelEvent } from '../../kernel/queue.ts';
import type { Context } from '../../kernel/run-machine.ts';
import { givenByKernel, setup } from '../../kernel/statechart.ts';
import type { Endpoint } from './endpoints.ts';
import { MEDIA_TYPE } from './external-dns.machine.ts';
import type { Changes } from './plan.ts';

interface Webhook {
  readonly token: string;
}

type Ctx = Context<Webhook, Io>;
type Args = { context: Ctx; event: KernelEvent };
/** The caller, and the changes that are left after the one that was asked for. */
type Tag = {
  readonly call: CallId;
  readonly of: 'zones' | 'records' | 'change';
  readonly rest: readonly CloudRequest[];
};

const PORT = 8888;
const TTL_SECONDS = 300;
/** Set by the annotation `external-dns.alpha.kubernetes.io/webhook-health-check`. */
const HEALTH_CHECK = 'webhook/health-check';

export const externalDnsWebhookMachine = setup({
  types: {} as { context: Ctx; events: KernelEvent },
  actions: {
    start: ({ context: { io } }: Args) => {
      logrus(io, 'info', `listening on 127.0.0.1:${PORT}`);
      io.listen(PORT, { ip: '127.0.0.1' });
    },
    answer,
    pass,
    end: ({ context: { io } }: Args) => io.exit(0),
  },
}).createMachine({
  id: 'external-dns-webhook',
  context: givenByKernel,
  initial: 'serving',
  states: {
    serving: {
      entry: 'start',
      on: { REQUEST: { actions: 'answer' }, REPLY: { actions: 'pass' }, SIGTERM: { actions: 'end' } },
    },
  },
});

export const externalDnsWebhookProgram: Program = {
  name: 'external-dns-webhook',
  cpu: { idleMillis: 1, eventUs: 100 },
  machine: externalDnsWebhookMachine,
  init: ({ env }): Webhook => ({ token: env['CLOUD_TOKEN'] ?? '' }),
};

function respond(io: Io, call: CallId, status: number, body?: unknown): void {
  const headers = { 'Content-Type': MEDIA_TYPE };
  io.reply(call, { status, headers, body: body === undefined ? '' : JSON.stringify(body) } satisfies AppResponse);
}

function answer({ context: { me, io }, event }: Args): void {
  const { method, path, body = '' } = event['body'] as AppRequest;
  const call = event['call'] as CallId;
  const ask = (request: CloudRequest, of: Tag['of'], rest: Tag['rest'] = []) =>
    cloudRequest(io, me.token, request, { call, of, rest } satisfies Tag);
  if (path === '/' && method === 'GET') ask({ method: 'GET', collection: 'zones' }, 'zones');
  else if (path === '/records' && method === 'GET') ask({ method: 'GET', collection: 'records' }, 'records');
  else if (path === '/records') {
    const [first, ...rest] = requestsFor(JSON.parse(body) as Changes);
    if (first === undefined) respond(io, call, 204);
    else ask(first, 'change', rest);
  } else if (path === '/adjustendpoints') respond(io, call, 200, JSON.parse(body));
  else respond(io, call, path === '/healthz' ? 200 : 404);
}

function requestsFor(changes: Changes): CloudRequest[] {
  const named = ({ dnsName, recordType, setIdentifier }: Endpoint) => {
    const name = [recordType, dnsName, setIdentifier ?? []].flat().join(' ');
    return { collection: 'records', name } as const;
  };
  return [
    ...changes.delete.map((each) => ({ method: 'DELETE', ...named(each) }) as const),
    ...[...changes.create, ...changes.updateNew].map((each) => {
      const healthCheck = each.providerSpecific?.find(({ name }) => name === HEALTH_CHECK)?.value ?? '';
      const body = { ttlSeconds: each.recordTTL ?? TTL_SECONDS, targets: each.targets, healthCheck };
      return { method: 'PUT', ...named(each), body } as const;
    }),
  ];
}

/** Passes on what the cloud has answered. */
function pass({ context: { me, io }, event }: Args): void {
  const { call, of, rest } = event['tag'] as Tag;
  const reply = readCloudReply(event);
  if (!reply.ok && !(of === 'change' && reply.status === 404)) {
    logrus(io, 'error', reply.error);
    respond(io, call, 500);
    return;
  }
  const [next, ...others] = rest;
  const body = reply.ok ? reply.body : undefined;
  if (of === 'zones') respond(io, call, 200, { include: (body as { name: string }[]).map(({ name }) => name) });
  else if (of === 'records') respond(io, call, 200, (body as CloudRecord[]).map(endpointOf));
  else if (next === undefined) respond(io, call, 204);
  else cloudRequest(io, me.token, next, { call, of, rest: others } satisfies Tag);
}

function endpointOf({ name, ttlSeconds, targets, healthCheck }: CloudRecord): Endpoint {
  const [recordType = '', dnsName = '', setIdentifier] = name.split(' ');
  return {
    dnsName,
    recordType,
    recordTTL: ttlSeconds,
    targets,
    ...(setIdentifier !== undefined && { setIdentifier }),
    ...(healthCheck !== undefined && { providerSpecific: [{ name: HEALTH_CHECK, value: healthCheck }] }),
  };
}
