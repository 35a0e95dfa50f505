/** The API client of a component: server address, credentials and rate limit. Models client-go's rest.Config and rate limiter. */

import { isOwnEvent, type ReplyEvent } from '../../kernel/events.ts';
import type { Address, ClientTls, Io } from '../../kernel/io.ts';
import type { KernelEvent } from '../../kernel/queue.ts';
import { decodeBase64 } from '../../lib/base64.ts';
import { isRecord, type JsonObject } from '../../lib/is-record.ts';
import { memoByText } from '../../lib/memo.ts';
import { SECOND } from '../../lib/units.ts';
import { readYamlDocument } from '../api/encoding/document.ts';
import { aggregateText } from '../api/field-error.ts';
import type { HttpRequest, HttpResponse } from '../api/http.ts';
import { isFailure } from '../api/status.ts';

export interface ApiConfig {
  /** `host:port` of the API server or its load balancer. */
  readonly server: Address;
  readonly tls: ClientTls;
  readonly token?: string | undefined;
  /** Read again for each request, because the kubelet rotates it. */
  readonly tokenFile?: string | undefined;
  /** The file of `tls.ca`, if a kubeconfig names one. */
  readonly caFile?: string;
  readonly userAgent: string;
}

/** Memory of a client. */
export interface ApiClient {
  /** Distinguishes several clients in one process. */
  readonly name: string;
  readonly config: ApiConfig;
  /** Rate limit: requests per second, and the maximum burst; 0 = unlimited. */
  readonly qps: number;
  readonly burst: number;
  tokens: number;
  filledAtUs: number;
  /** The content of `caFile` when it was last read. */
  authority?: { readonly ca: string | undefined; readonly readAtUs: number };
  /** Requests waiting for a token of the rate limiter. */
  readonly waiting: { readonly request: HttpRequest; readonly tag: unknown; readonly timeoutMs: number | undefined }[];
}

/** Paths, and the names of the cluster and the user that they belong to. */
type TlsFiles = Readonly<Record<'ca' | 'certificate' | 'key' | 'cluster' | 'user', string | undefined>>;

export type ConfigResult =
  /** `files`: what a kubeconfig names by path instead of containing it. */
  | { readonly ok: true; readonly config: ApiConfig; readonly files?: TlsFiles }
  | { readonly ok: false; readonly error: string };

/** The response to a request of this client. */
export type ApiReply<Body = unknown> =
  | { readonly ok: true; readonly status: number; readonly body: Body }
  /** `status` 0: there was no HTTP response, and `error` is the connection error. */
  | {
      readonly ok: false;
      readonly status: number;
      readonly reason: string;
      readonly error: string;
      readonly body: unknown;
    };

/** The timer of the rate limiter. */
export type ApiClientEvent = { readonly type: typeof TOKENS_EVENT; readonly client: string };

export const TOKENS_EVENT = 'API_TOKENS';
const TOKENS_TIMER = 'api-tokens';
const SERVICE_ACCOUNT = '/var/run/secrets/kubernetes.io/serviceaccount';

export function createApiClient(config: ApiConfig, qps = 0, burst = 0, name = ''): ApiClient {
  return { name, config, qps, burst, tokens: burst, filledAtUs: 0, waiting: [] };
}

/**
 * Sends a request to the API server. The response is a REPLY event with this tag (for a watch, STREAM events first).
 * Above the rate limit the request is queued.
 */
export function apiRequest(client: ApiClient, io: Io, request: HttpRequest, tag: unknown, timeoutMs?: number): void {
  // Watches are exempt from the rate limit.
  if (client.qps > 0 && request.query?.['watch'] !== 'true') {
    refill(client, io);
    if (client.tokens < 1 || client.waiting.length > 0) {
      client.waiting.push({ request, tag, timeoutMs });
      if (client.waiting.length === 1) waitForToken(client, io);
      return;
    }
    client.tokens--;
  }
  sendNow(client, io, request, tag, timeoutMs);
}

/** Sends queued requests when the rate limiter's timer fires. Pass every event here first. @returns false for any other event */
export function handleApiClientEvent(client: ApiClient, io: Io, event: KernelEvent): boolean {
  if (!isOwnEvent<ApiClientEvent>(event, TOKENS_EVENT) || event.client !== client.name) return false;
  refill(client, io);
  let sent = 0;
  while (client.tokens >= 1 && sent < client.waiting.length) {
    client.tokens--;
    const { request, tag, timeoutMs } = client.waiting[sent++]!;
    sendNow(client, io, request, tag, timeoutMs);
  }
  client.waiting.splice(0, sent);
  if (client.waiting.length > 0) waitForToken(client, io);
  return true;
}

/** Interprets the REPLY event of an API request. @typeParam Body  what the API server returns for that request when it succeeds */
export function readReply<Body = unknown>(event: KernelEvent): ApiReply<Body> {
  if (!isOwnEvent<ReplyEvent<unknown, HttpResponse<Body>>>(event, 'REPLY')) return connectionFailure('no response');
  if (!event.ok) return connectionFailure(event.error);
  const { status, body } = event.body;
  if (status < 400) return { ok: true, status, body };
  if (isFailure(body)) return { ok: false, status, reason: body.reason ?? '', error: body.message ?? '', body };
  return { ok: false, status, reason: '', error: String(body), body };
}

export function connectionFailure(error: string): ApiReply<never> {
  return { ok: false, status: 0, reason: '', error, body: undefined };
}

const TLS_FILE_LABELS = [
  ['certificate', 'client-cert', 'user'],
  ['key', 'client-key', 'user'],
  ['ca', 'certificate-authority', 'cluster'],
] as const;

/** Reads a kubeconfig with the files that it names, which are relative to its directory. @source client-go/tools/clientcmd/loader.go */
export function loadKubeconfig(io: Pick<Io, 'readFile'>, path: string, userAgent: string): ConfigResult {
  const read = configFromKubeconfig(io.readFile(path), path, userAgent);
  if (!read.ok) return read;
  let { config } = read;
  const errors: string[] = [];
  for (const [part, title, owner] of TLS_FILE_LABELS) {
    const name = read.files?.[part];
    if (name === undefined || name === '' || config.tls[part] !== undefined) continue;
    const file = name.startsWith('/') ? name : path.slice(0, path.lastIndexOf('/') + 1) + name;
    const text = io.readFile(file);
    if (text === undefined)
      errors.push(
        `unable to read ${title} ${file} for ${read.files?.[owner]} due to open ${file}: no such file or directory`,
      );
    config = { ...config, tls: { ...config.tls, [part]: text }, ...(part === 'ca' && { caFile: file }) };
  }
  return errors.length === 0
    ? { ok: true, config }
    : { ok: false, error: `invalid configuration: ${aggregateText(errors)}` };
}

/** Parses a kubeconfig file. `path` is only used in error texts. */
export function configFromKubeconfig(text: string | undefined, path: string, userAgent: string): ConfigResult {
  if (text === undefined) return { ok: false, error: `stat ${path}: no such file or directory` };
  return configs(`${path}\n${userAgent}\n${text}`);
}

const configs = memoByText(256, (key): ConfigResult => {
  const [path = '', userAgent = ''] = key.split('\n', 2);
  return readKubeconfig(key.slice(path.length + userAgent.length + 2), path, userAgent);
});

function readKubeconfig(text: string, path: string, userAgent: string): ConfigResult {
  const loaded = readYamlDocument(text);
  if (typeof loaded === 'string') return { ok: false, error: `error loading config file "${path}": ${loaded}` };
  const root = loaded.fields;
  const wanted = root?.['current-context'];
  const context = record(named(root?.['contexts'], wanted)?.['context']);
  const cluster = record(named(root?.['clusters'], context?.['cluster'])?.['cluster']);
  const user = record(named(root?.['users'], context?.['user'])?.['user']);
  if (cluster === undefined)
    return {
      ok: false,
      error:
        'invalid configuration: no configuration has been provided, try setting KUBERNETES_MASTER environment variable',
    };
  const server = String(cluster['server'] ?? '').replace(/^https?:\/\//, '');
  return {
    ok: true,
    config: Object.freeze({
      server: server.includes(':') ? server : `${server}:443`,
      tls: {
        ca: base64(cluster['certificate-authority-data']),
        certificate: base64(user?.['client-certificate-data']),
        key: base64(user?.['client-key-data']),
        insecureSkipVerify: cluster['insecure-skip-tls-verify'] === true,
        serverName: textOf(cluster['tls-server-name']),
      },
      token: textOf(user?.['token']),
      tokenFile: textOf(user?.['tokenFile']),
      userAgent,
    }),
    files: {
      ca: textOf(cluster['certificate-authority']),
      certificate: textOf(user?.['client-certificate']),
      key: textOf(user?.['client-key']),
      cluster: textOf(context?.['cluster']),
      user: textOf(context?.['user']),
    },
  };
}

/** The in-cluster configuration of a pod: environment variables and the mounted service account token. */
export function inClusterConfig(
  io: Pick<Io, 'readFile'>,
  env: Readonly<Record<string, string>>,
  userAgent: string,
): ConfigResult {
  const host = env['KUBERNETES_SERVICE_HOST'];
  const port = env['KUBERNETES_SERVICE_PORT'];
  if (host === undefined || port === undefined) {
    return {
      ok: false,
      error:
        'unable to load in-cluster configuration, KUBERNETES_SERVICE_HOST and KUBERNETES_SERVICE_PORT must be defined',
    };
  }
  if (io.readFile(`${SERVICE_ACCOUNT}/token`) === undefined) {
    return { ok: false, error: `open ${SERVICE_ACCOUNT}/token: no such file or directory` };
  }
  const ca = io.readFile(`${SERVICE_ACCOUNT}/ca.crt`);
  return {
    ok: true,
    config: { server: `${host}:${port}`, tls: { ca }, tokenFile: `${SERVICE_ACCOUNT}/token`, userAgent },
  };
}

/** The namespace of the pod in which the program runs; undefined if no service account is mounted. */
export function inClusterNamespace(io: Io): string | undefined {
  return io.readFile(`${SERVICE_ACCOUNT}/namespace`);
}

function sendNow(client: ApiClient, io: Io, request: HttpRequest, tag: unknown, timeoutMs: number | undefined): void {
  const { config } = client;
  const token = config.tokenFile === undefined ? config.token : io.readFile(config.tokenFile)?.trim();
  const { userAgent } = config;
  const body: HttpRequest = { ...request, userAgent, trimmed: true, ...(token === undefined ? {} : { token }) };
  io.request(config.server, body, { tag, tls: currentTls(client, io), timeoutMs });
}

const CA_REFRESH_US = 300 * SECOND;

/** A CA file is read again every five minutes; a missing or empty one changes nothing. @source client-go/transport/ca_rotation.go */
function currentTls(client: ApiClient, io: Io): ClientTls {
  const { tls, caFile } = client.config;
  if (caFile === undefined) return tls;
  client.authority ??= { ca: tls.ca, readAtUs: io.now };
  if (io.now - client.authority.readAtUs >= CA_REFRESH_US)
    client.authority = { ca: io.readFile(caFile) || client.authority.ca, readAtUs: io.now };
  const { ca } = client.authority;
  return ca === tls.ca ? tls : { ...tls, ca };
}

function refill(client: ApiClient, io: Io): void {
  const gained = ((io.now - client.filledAtUs) * client.qps) / SECOND;
  client.tokens = Math.min(client.burst, client.tokens + gained);
  client.filledAtUs = io.now;
}

function waitForToken(client: ApiClient, io: Io): void {
  const missing = Math.max(0, 1 - client.tokens);
  const event: ApiClientEvent = { type: TOKENS_EVENT, client: client.name };
  io.setTimer(`${TOKENS_TIMER}:${client.name}`, Math.ceil((missing * SECOND) / client.qps) + 1, event);
}

function named(list: unknown, name: unknown): JsonObject | undefined {
  if (!Array.isArray(list)) return undefined;
  return list.map(record).find((item) => item?.['name'] === name);
}

function record(value: unknown): JsonObject | undefined {
  return isRecord(value) ? value : undefined;
}

function textOf(value: unknown): string | undefined {
  return typeof value === 'string' ? value : undefined;
}

function base64(value: unknown): string | undefined {
  return typeof value === 'string' ? decodeBase64(value) : undefined;
}
