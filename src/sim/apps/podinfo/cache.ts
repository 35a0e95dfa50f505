/** podinfo's `/cache/KEY`, which keeps values in Redis. @source github.com/stefanprodan/podinfo pkg/api/http/cache.go */
import type { CallId, Io } from '../../kernel/io.ts';
import type { RedisReply } from '../redis/store.ts';
import type { HandlerResponse, HttpCall } from '../shared/go-http.ts';

/** The request to Redis that an HTTP request waits for. */
export interface CacheCall {
  readonly call: CallId;
  readonly command: 'GET' | 'SET' | 'DEL';
  readonly key: string;
  readonly hasPassword: boolean;
}

/** What podinfo answers, and the warning that it logs. */
export interface CacheOutcome {
  readonly response: HandlerResponse;
  readonly warning?: readonly [caller: string, message: string, fields: Readonly<Record<string, string>>];
}

/** podinfo sets no timeout, so a connection fails when Linux gives it up. */
const CONNECT_TIMEOUT_MS = 127_000;
/** The answer to the AUTH that podinfo sends first. */
const WRONG_PASSWORD = 'WRONGPASS invalid username-password pair or user is disabled.';

/**
 * Sends the request's command to Redis.
 * @param server  `tcp://:PASSWORD@HOST:PORT`; the password is optional
 * @returns undefined while Redis has to answer
 */
export function askCache(io: Io, server: string, { request, call }: HttpCall, key: string): CacheOutcome | undefined {
  if (server === '') return { response: errorResponse('cache server is offline', 400) };
  const command = request.method === 'GET' ? 'GET' : request.method === 'DELETE' ? 'DEL' : 'SET';
  const { password, address } = serverOf(server);
  const tag: CacheCall = { call, command, key, hasPassword: password !== '' };
  if (address === '') return failure(tag, 'dial tcp: missing address');
  if (!/:\d+$/.test(address)) return failure(tag, `dial tcp: address ${address}: missing port in address`);
  const redis = command === 'SET' ? [command, key, request.body ?? ''] : [command, key];
  io.request(address, { redis, password }, { tag, timeoutMs: CONNECT_TIMEOUT_MS });
  return undefined;
}

/** podinfo keeps its version under its host name, for a minute. Nobody waits for the reply. */
export function announce(io: Io, server: string, version: string): void {
  const { password, address } = serverOf(server);
  if (/:\d+$/.test(address))
    io.request(
      address,
      { redis: ['SET', io.hostname, version, 'EX', '60'], password },
      { tag: { isAnnouncement: true } },
    );
}

function serverOf(url: string): { readonly password: string; readonly address: string } {
  const [, password = '', address = ''] = /^\w+:\/\/(?:[^:/]*(?::([^/]*))?@)?([^/@]*)/.exec(url) ?? [];
  return { password: unescaped(password), address };
}

function unescaped(text: string): string {
  return text.replace(/%([0-9a-f]{2})/gi, (_all, hex: string) => String.fromCharCode(Number.parseInt(hex, 16)));
}

/** @param reply  Redis' reply, or the error of the connection */
export function cacheOutcome(tag: CacheCall, reply: RedisReply | string): CacheOutcome {
  if (typeof reply === 'string') return failure(tag, reply);
  if (reply.k === 'error')
    return failure(tag, tag.hasPassword && reply.text.startsWith('NOAUTH') ? WRONG_PASSWORD : reply.text);
  if (tag.command !== 'GET') return { response: { status: 202 } };
  if (reply.k !== 'text' || reply.text === undefined) return failure(tag, '');
  return { response: { headers: { 'Content-Type': 'application/octet-stream' }, body: reply.text } };
}

/** A read does not tell a missing key from a server that is down. */
function failure({ command, key }: CacheCall, error: string): CacheOutcome {
  if (command === 'GET')
    return { response: { status: 404 }, warning: ['http/cache.go:109', 'cache key not found', { key }] };
  if (command === 'DEL')
    return { response: { status: 400 }, warning: ['http/cache.go:76', 'cache delete failed', { error }] };
  return {
    response: errorResponse('cache set failed', 500),
    warning: ['http/cache.go:44', 'cache set failed', { error }],
  };
}

/** podinfo sends these errors with status 200; the code is only in the body. */
function errorResponse(message: string, code: number): HandlerResponse {
  const headers = { 'Content-Type': 'application/json; charset=utf-8', 'X-Content-Type-Options': 'nosniff' };
  return { headers, body: JSON.stringify({ code, message }, null, 2) };
}
