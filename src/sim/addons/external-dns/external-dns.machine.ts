/**
 * ExternalDNS: keeps the records of a DNS zone as Services and Ingresses ask for them. A webhook beside it talks to the DNS provider.
 *
 * Every `--interval` it reads all records, compares them with the wanted ones (`plan.ts`) and sends the differences. With the TXT registry it changes
 * only records that it owns. A server error of the webhook is retried at the next run; any other error ends the process.
 * @source external-dns:controller/{execute,controller}.go, provider/webhook/webhook.go
 */

import type { Ingress, Service } from '../../k8s/api/types.ts';
import { type ApiClient, createApiClient, inClusterConfig } from '../../k8s/client/api-client.ts';
import { type Caches, defineInformers } from '../../k8s/client/informer.ts';
import { logrus } from '../../k8s/client/logrus.ts';
import { reportLimit } from '../../k8s/client/object-limit.ts';
import type { Io } from '../../kernel/io.ts';
import type { Program } from '../../kernel/kernel.ts';
import type { Context } from '../../kernel/run-machine.ts';
import { type ActionArgs, plainServer } from '../../kernel/statechart.ts';
import { pow } from '../../lib/engine/more-math.ts';
import { STRING, slice, struct, unmarshal } from '../../lib/go-unmarshal.ts';
import type { AppRequest, AppResponse } from '../../lib/network/http.ts';
import { type ContextArgs, clientEvent, exitCleanly, type HttpEvent } from '../shared/program.ts';
import {
  absentAnnotations,
  absentRecords,
  ENDPOINTS,
  type Endpoint,
  ingressEndpoints,
  serviceEndpoints,
} from './endpoints.ts';
import { type Options, readOptions } from './options.ts';
import { type Changes, isBelow, planChanges } from './plan.ts';

interface ExternalDns {
  readonly args: readonly string[];
  readonly env: Readonly<Record<string, string>>;
  options: Options | undefined;
  client: ApiClient | undefined;
  readonly caches: Caches<Watched>;
  /** Failed attempts to reach the webhook at the start. */
  attempts: number;
  /** The domains that the webhook serves; undefined until it has answered. */
  domains: readonly string[] | undefined;
  softErrors: number;
}

type Ctx = Context<ExternalDns, Io>;
type ExternalDnsEvent = HttpEvent<Tag> | { readonly type: 'CONNECT' } | { readonly type: 'RUN' };
type Args = ContextArgs<ExternalDns>;
/** What it has requested from the webhook. */
type Tag = 'domains' | 'records' | 'changes';

type Watched = { service: Service; ingress: Ingress };

const informers = defineInformers<Watched>({
  service: { path: '/api/v1/services' },
  ingress: { path: '/apis/networking.k8s.io/v1/ingresses' },
});
export const MEDIA_TYPE = 'application/external.dns.webhook+json;version=1';
const METRICS_PORT = 7979;
const MAX_ATTEMPTS = 5;
const FIRST_RETRY_US = 500_000;

const externalDnsMachine = plainServer<ExternalDns, ExternalDnsEvent>({
  id: 'external-dns',
  description: 'Keeps the records of a DNS zone in line with Services and Ingresses.',
  state: 'running',
  start,
  on: { CONNECT: connect, RUN: run, SIGTERM: exitCleanly, '*': work },
});

export const externalDnsProgram: Program = {
  name: 'external-dns',
  cpu: { idleMillis: 1, eventUs: 200 },
  machine: externalDnsMachine,
  init: ({ args, env }): ExternalDns => ({
    args,
    env,
    options: undefined,
    client: undefined,
    caches: informers.create(),
    attempts: 0,
    domains: undefined,
    softErrors: 0,
  }),
};

function fatal(io: Io, message: string): void {
  logrus(io, 'fatal', message);
  io.exit(1);
}

function start({ context: { me, io } }: Args): void {
  const options = readOptions(me.args);
  if (typeof options === 'string') {
    fatal(io, options);
    return;
  }
  logrus(io, 'info', 'Instantiating new Kubernetes client');
  const found = inClusterConfig(io, me.env, 'external-dns');
  if (!found.ok) {
    fatal(io, found.error);
    return;
  }
  logrus(io, 'info', 'Using inCluster-config based on serviceaccount-token');
  const server = `https://${me.env['KUBERNETES_SERVICE_HOST']}:${me.env['KUBERNETES_SERVICE_PORT']}`;
  logrus(io, 'info', `Created Kubernetes client ${server}`);
  me.options = options;
  me.client = createApiClient(found.config, 5, 10);
  if (options.namespace === '') informers.start(me.caches, me.client, io, options.sources);
  else informers.startIn(options.namespace, me.caches, me.client, io, options.sources);
  io.listen(METRICS_PORT);
  io.raise({ type: 'CONNECT' });
}

function callWebhook({ me, io }: Ctx, method: 'GET' | 'POST', path: string, tag: Tag, body?: object): void {
  const [, host = '', port = '80', base = ''] =
    /^http:\/\/([^:/]+)(?::(\d+))?(.*)$/.exec(me.options?.webhookUrl ?? '') ?? [];
  const headers = { Accept: MEDIA_TYPE, ...(body && { 'Content-Type': MEDIA_TYPE }) };
  const request: AppRequest = {
    method,
    path: `${base.replace(/\/$/, '')}${path}`,
    headers,
    ...(body && { body: JSON.stringify(body) }),
  };

  io.request(`${host === 'localhost' ? '127.0.0.1' : host}:${port}`, request, { tag, timeoutMs: 15_000 });
}

function connect({ context }: Args): void {
  callWebhook(context, 'GET', '/', 'domains');
}

function run({ context }: Args): void {
  const { me, io } = context;
  if (me.options === undefined) return;
  io.setTimer('run', me.options.intervalMs * 1_000, { type: 'RUN' });
  if (me.options.sources.every((source) => me.caches[source].synced))
    callWebhook(context, 'GET', '/records', 'records');
  else io.setTimer('run', FIRST_RETRY_US, { type: 'RUN' });
}

function work({ context, event }: ActionArgs<ExternalDns, ExternalDnsEvent>): void {
  if (clientEvent(informers, context, event)) return;
  if (event.type === 'REQUEST') context.io.reply(event.call, { status: 200, headers: {}, body: 'OK' });
  if (event.type !== 'REPLY') return;
  const { tag, body: answer, error = '' } = event;
  if (tag === 'domains') connected(context, answer, error);
  else if (answer === undefined || answer.status >= 300) failed(context, tag, answer?.status, error);
  else if (tag === 'records') receiveRecords(context, answer.body);
  else succeeded(context);
}

function receiveRecords(context: Ctx, body: string): void {
  const records = unmarshal(body, ENDPOINTS);
  if (records.ok) compare(context, records.value);
  else fatal(context.io, `Failed to do run once: ${records.error}`);
}

const DOMAIN_FILTER = struct('endpoint.domainFilterSerde', { include: slice(STRING) });

function connected(context: Ctx, answer: AppResponse | undefined, error: string): void {
  const { me, io } = context;
  if (answer?.status === 200) {
    const filter = unmarshal(answer.body, DOMAIN_FILTER);
    if (filter.ok) {
      me.domains = [...filter.value.include];
      io.raise({ type: 'RUN' });
    } else fatal(io, `failed to unmarshal response body of DomainFilter: ${filter.error}`);
    return;
  }
  if (++me.attempts < MAX_ATTEMPTS) {
    io.setTimer('connect', FIRST_RETRY_US * pow(1.5, me.attempts), { type: 'CONNECT' });
    return;
  }
  const why =
    answer === undefined ? `Get "${me.options?.webhookUrl}": ${error}` : `server error: status code ${answer.status}`;
  fatal(io, `failed to connect to webhook: ${why}`);
}

function failed({ me, io }: Ctx, tag: Tag, status: number | undefined, error: string): void {
  const text =
    status === undefined
      ? `${tag === 'records' ? 'Get' : 'Post'} "${me.options?.webhookUrl}/records": ${error}`
      : `failed to ${tag === 'records' ? 'get records' : 'apply changes'} with code ${status}`;
  if (status === undefined || status < 500) {
    fatal(io, `Failed to do run once: ${text}`);
    return;
  }
  me.softErrors++;
  logrus(io, 'error', `Failed to do run once: soft error\n${text} (consecutive soft errors: ${me.softErrors})`);
}

function compare(context: Ctx, existing: readonly Endpoint[]): void {
  const { me, io } = context;
  const { options, domains = [] } = me;
  if (options === undefined) return;
  const [services, ingresses] = [[...me.caches.service.objects.values()], [...me.caches.ingress.objects.values()]];
  for (const service of services) for (const what of absentRecords(service)) reportLimit(io, service, what);
  for (const object of [...services, ...ingresses])
    for (const what of absentAnnotations(object.metadata)) reportLimit(io, object, what);
  const wanted = [...serviceEndpoints(services), ...ingressEndpoints(ingresses)];
  const served = wanted.filter(
    ({ dnsName }) => domains.length === 0 || domains.some((domain) => isBelow(dnsName, domain)),
  );
  const { changes, skipped } = planChanges(existing, served, options);
  if (options.isDebug) for (const line of skipped) logrus(io, 'debug', line);
  if (Object.values(changes).every((list) => list.length === 0)) {
    logrus(io, 'info', 'All records are already up to date');
    succeeded(context);
  } else if (!options.isDryRun) callWebhook(context, 'POST', '/records', 'changes', changes satisfies Changes);
}

function succeeded({ me, io }: Ctx): void {
  if (me.softErrors > 0) logrus(io, 'info', `Reconciliation succeeded after ${me.softErrors} consecutive soft errors`);
  me.softErrors = 0;
  if (me.options?.isOnce === true) io.exit(0);
}
