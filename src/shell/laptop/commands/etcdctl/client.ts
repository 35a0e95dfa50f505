/** etcdctl's connection: TLS from its flags, failover between endpoints, and the Go client's error messages. */

import {
  type EtcdError,
  type EtcdMethod,
  type EtcdRequests,
  type EtcdResponses,
  type EtcdResult,
  etcdErrors,
} from '../../../../sim/k8s/api/protocols/etcd.ts';
import { ETCD_VERSION } from '../../../../sim/k8s/api/protocols/etcd-version.ts';
import type { ClientTls } from '../../../../sim/kernel/io.ts';
import { resolvePath } from '../../../../sim/lib/paths.ts';
import type { CommandIo } from '../../context/command.ts';
import { type CallOptions, keepConnections } from '../../gateway/gateway.ts';
import { durationMs } from '../clock.ts';
import { withTextKeys } from './byte-text.ts';
import { BAD_CONNECTION, EtcdctlError } from './errors.ts';
import type { EtcdctlOptions } from './options.ts';

export type CallResult<M extends EtcdMethod> =
  | { readonly ok: true; readonly body: EtcdResponses[M]; readonly tookUs: number }
  | { readonly ok: false; readonly error: string; readonly code: string; readonly tookUs: number };

/** Error of a call that was cancelled. */
export const CANCELED = 'context canceled';
/** Errors after which the client authenticates again and retries. */
const STALE: readonly string[] = [etcdErrors.invalidAuthToken.message, etcdErrors.authOldRevision.message];

export interface EtcdClient {
  readonly endpoints: readonly string[];
  tlsFor(endpoint: string): ClientTls | undefined;
  /** Tries the endpoints in order until one responds. */
  call<M extends EtcdMethod>(method: M, request: EtcdRequests[M]): Promise<CallResult<M>>;
  callAt<M extends EtcdMethod>(endpoint: string, method: M, request: EtcdRequests[M]): Promise<CallResult<M>>;
  /** @throws EtcdctlError with the message that etcdctl prints */
  must<M extends EtcdMethod>(
    method: M,
    request: EtcdRequests[M],
    say?: (error: string) => string,
  ): Promise<EtcdResponses[M]>;
  /** One attempt, which logs nothing. @returns undefined if it fails; the next attempt then goes to the next endpoint */
  renewLease(id: string, timeoutMs: number): Promise<EtcdResponses['LeaseKeepAlive'] | undefined>;
  /** Items of a stream. @returns the error message, or '' if the caller cancelled the stream */
  stream<M extends EtcdMethod>(method: M, request: EtcdRequests[M]): AsyncGenerator<EtcdResponses[M], string>;
}

export interface ClientOptions {
  /** Overrides `--endpoints`. */
  readonly endpoints?: readonly string[];
  /** Overrides `--command-timeout`; 0 for no timeout. */
  readonly timeoutMs?: number;
  /** Prefix of the connection flags, such as `dest-`. */
  readonly prefix?: string;
}

/** @throws EtcdctlError if the user name or password is wrong */
export async function openClient(
  io: CommandIo,
  options: EtcdctlOptions,
  changes: ClientOptions = {},
): Promise<EtcdClient> {
  const { prefix = '' } = changes;
  const written = options
    .text('endpoints')
    .split(',')
    .map((each) => each.trim())
    .filter((each) => each !== '');
  const endpoints = changes.endpoints ?? written;
  const timeoutMs = changes.timeoutMs ?? durationMs(options.text('command-timeout')) ?? 5_000;
  const files = {
    ca: await pem(io, options.text(`${prefix}cacert`)),
    certificate: await pem(io, options.text(`${prefix}cert`)),
    key: await pem(io, options.text(`${prefix}key`)),
  };
  if ((options.text('cert') === '') !== (options.text('key') === '')) {
    throw new EtcdctlError(
      `KeyFile and CertFile must both be present[key: ${options.text('key')}, cert: ${options.text('cert')}]`,
      128,
    );
  }
  const hasTls = options.text('cacert') !== '' || options.text('cert') !== '' || options.is('insecure-skip-tls-verify');

  function tlsFor(endpoint: string): ClientTls | undefined {
    const isSecure = endpoint.startsWith('https://') || (!endpoint.includes('://') && hasTls);
    return isSecure
      ? { ...files, insecureSkipVerify: options.is('insecure-skip-tls-verify'), isStrict: true }
      : undefined;
  }

  const connectionFor = keepConnections();
  const optionsFor = (endpoint: string, limitMs: number): CallOptions => ({
    host: io.host,
    tls: tlsFor(endpoint),
    timeoutMs: limitMs,
    signal: io.signal,
    connection: connectionFor(addressOf(endpoint)),
  });

  const account = accountOf(io, options, prefix);
  let token: string | undefined;

  /** Requests a token. Authentication being disabled on the server is not an error. */
  async function authenticate(): Promise<EtcdctlError | undefined> {
    if (account === undefined) return undefined;
    token = undefined;
    const result = await client.call('Authenticate', { method: 'Authenticate', ...account });
    if (result.ok) ({ token } = result.body);
    else if (result.error !== etcdErrors.authNotEnabled.message) return new EtcdctlError(result.error, BAD_CONNECTION);
    return undefined;
  }

  const signed = <Request extends object>(request: Request): Request =>
    token === undefined ? request : { ...request, token };

  async function callAt<M extends EtcdMethod>(
    endpoint: string,
    method: M,
    request: EtcdRequests[M],
  ): Promise<CallResult<M>> {
    const result = await tryAt(endpoint, method, request);
    if (result.ok || token === undefined || !STALE.includes(result.error)) return result;
    const error = await authenticate();
    return error === undefined ? tryAt(endpoint, method, request) : result;
  }

  async function tryAt<M extends EtcdMethod>(
    endpoint: string,
    method: M,
    request: EtcdRequests[M],
  ): Promise<CallResult<M>> {
    const { gateway, signal } = io;
    const began = gateway.world.now;
    const tls = tlsFor(endpoint);
    const answer = await gateway.call(addressOf(endpoint), signed(request), optionsFor(endpoint, timeoutMs));
    const tookUs = gateway.world.now - began;
    if (signal.aborted) return { ok: false, error: CANCELED, code: 'Canceled', tookUs };
    if (!answer.ok) {
      // The client retries the connection until the timeout.
      const leftUs = timeoutMs * 1_000 - tookUs;
      if (leftUs > 0 && !signal.aborted) await gateway.sleep(leftUs / 1_000, signal);
      warn(io, endpoint, method, 'DeadlineExceeded', transportText(answer.error, tls !== undefined));
      return {
        ok: false,
        error: 'context deadline exceeded',
        code: 'DeadlineExceeded',
        tookUs: gateway.world.now - began,
      };
    }
    const result = answer.body as EtcdResult<M>;
    if (result.ok) return { ok: true, body: result.body, tookUs };
    const { code, message } = result.error;
    warn(io, endpoint, method, code, message);
    return { ok: false, error: code === 'DeadlineExceeded' ? grpcText(result.error) : message, code, tookUs };
  }

  let failedRenewals = 0;
  const client: EtcdClient = {
    endpoints,
    tlsFor,
    callAt,
    async call(method, request) {
      const [first = '127.0.0.1:2379', ...others] = endpoints;
      // Client-side balancer: skips endpoints that refuse the connection.
      for (const endpoint of [first, ...others].slice(0, -1)) {
        const probe = await io.gateway.call(addressOf(endpoint), signed(request), optionsFor(endpoint, 2_000));
        if (!probe.ok) continue;
        const result = probe.body as EtcdResult<typeof method>;
        if (result.ok) return { ok: true, body: result.body, tookUs: 0 };
        warn(io, endpoint, method, result.error.code, result.error.message);
        return { ok: false, error: result.error.message, code: result.error.code, tookUs: 0 };
      }
      return callAt(others.at(-1) ?? first, method, request);
    },
    async must(method, request, say = (error) => error) {
      const result = await client.call(method, request);
      if (result.ok) return result.body;
      throw new EtcdctlError(say(result.error));
    },
    async renewLease(id, limitMs) {
      const endpoint = endpoints[failedRenewals % endpoints.length] ?? '127.0.0.1:2379';
      const from = optionsFor(endpoint, limitMs);
      const answer = await io.gateway.call(addressOf(endpoint), signed({ method: 'LeaseKeepAlive', id }), from);
      const result = answer.ok ? (answer.body as EtcdResult<'LeaseKeepAlive'>) : undefined;
      if (result?.ok) return result.body;
      failedRenewals++;
      return undefined;
    },
    async *stream(method, request) {
      const endpoint = endpoints[0] ?? '127.0.0.1:2379';
      for await (const piece of io.gateway.stream(addressOf(endpoint), signed(request), optionsFor(endpoint, 0))) {
        if ('item' in piece) yield piece.item as EtcdResponses[typeof method];
        else if (piece.end.ok) {
          const end = piece.end.body as { readonly ok: boolean; readonly error?: EtcdError };
          return end.ok ? '' : (end.error?.message ?? '');
        } else return piece.end.error === 'interrupted' ? '' : piece.end.error;
      }
      return '';
    },
  };
  const refused = await authenticate();
  if (refused !== undefined) throw refused;
  return withTextKeys(client);
}

/** Credentials from `--user NAME:PASSWORD` or `--password`; otherwise the password is read from standard input. */
function accountOf(io: CommandIo, options: EtcdctlOptions, prefix: string) {
  const user = options.text(`${prefix}user`);
  if (user === '') return undefined;
  const given = options.text(`${prefix}password`);
  if (given !== '') return { name: user, password: given };
  const colon = user.indexOf(':');
  if (colon >= 0) return { name: user.slice(0, colon), password: user.slice(colon + 1) };
  io.stdout('Password: \n');
  return { name: user, password: io.stdin.split('\n')[0] ?? '' };
}

/** Formats a gRPC error as Go prints it. */
function grpcText({ code, message }: EtcdError): string {
  return `rpc error: code = ${code} desc = ${message}`;
}

/** `https://127.0.0.1:2379` → `127.0.0.1:2379`. */
export function addressOf(endpoint: string): string {
  return endpoint.replace(/^\w+:\/\//, '').replace(/\/.*$/, '');
}

async function pem(io: CommandIo, path: string): Promise<string | undefined> {
  if (path === '') return undefined;
  try {
    return await io.fs.readFile(resolvePath(io.cwd, path));
  } catch {
    throw new EtcdctlError(`open ${path}: no such file or directory`, 128);
  }
}

function transportText(error: string, isSecure: boolean): string {
  const last = 'latest balancer error: last connection error: connection error: desc = ';
  if (!isSecure && error.includes('tls:')) return `${last}"error reading server preface: EOF"`;
  if (error.startsWith('remote error')) return `${last}"error reading server preface: ${error}"`;
  if (error.startsWith('tls:')) return `${last}"transport: authentication handshake failed: ${error}"`;
  if (error.startsWith('dial tcp')) return `${last}"transport: Error while dialing: ${error}"`;
  return error;
}

const SERVICES: Readonly<Record<string, string>> = {
  Range: 'KV',
  Put: 'KV',
  DeleteRange: 'KV',
  Txn: 'KV',
  Compact: 'KV',
  Watch: 'Watch',
};

/** The Go client logs each failed attempt. */
function warn(io: CommandIo, endpoint: string, method: string, code: string, message: string): void {
  const service =
    SERVICES[method] ??
    (/^(Auth|User|Role)/.test(method) ? 'Auth' : undefined) ??
    (method.startsWith('Lease') ? 'Lease' : method.startsWith('Member') ? 'Cluster' : 'Maintenance');
  const line = {
    level: 'warn',
    ts: `${new Date(io.gateway.now(io.host)).toISOString().replace('Z', '')}000Z`,
    logger: 'etcd-client',
    caller: `v3@v${ETCD_VERSION}/retry_interceptor.go:65`,
    msg: 'retrying of unary invoker failed',
    target: `etcd-endpoints://0xc0002fe000/${addressOf(endpoint)}`,
    method: `/etcdserverpb.${service}/${method}`,
    attempt: 0,
    error: `rpc error: code = ${code} desc = ${message}`,
  };
  io.stderr(`${JSON.stringify(line)}\n`);
}
