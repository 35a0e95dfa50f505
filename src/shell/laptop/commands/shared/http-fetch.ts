/** One HTTP request of an asynchronous command, such as helm. */

import type { Timeouts } from '../../../../sim/kernel/io.ts';
import type { AppRequest } from '../../../../sim/lib/network/http.ts';
import {
  type FetchFailure,
  failureOf,
  type HttpAnswer,
  hostHeader,
  type Url,
} from '../../../../sim/sh/tools/network/http-messages.ts';
import type { CommandIo } from '../../context/command.ts';
import { exchangeFor } from '../../network/http/exchange.ts';
import { addressFor } from './resolver.ts';

export type FetchResult =
  | { readonly ok: true; readonly answer: HttpAnswer }
  | {
      readonly ok: false;
      readonly failure: FetchFailure['kind'] | 'resolve';
      readonly error: string;
      readonly ip: string;
    };

export async function fetchUrl(
  io: CommandIo,
  { host: name, port, path, secure }: Url,
  { method, headers, body, timeoutMs = 0, connectTimeoutMs = 0 }: Omit<AppRequest, 'path'> & Timeouts,
): Promise<FetchResult> {
  const { gateway, host, signal } = io;
  const ip = await addressFor(io, name);
  if (ip === undefined) return { ok: false, failure: 'resolve', error: '', ip: '' };
  const request = { method, path, headers: { Host: hostHeader({ host: name, port, secure }), ...headers }, body };
  const tls = secure ? { trustsCommonName: true, serverName: name } : undefined;
  const exchange = exchangeFor(gateway, { host, ip, port, request, tls, timeouts: { timeoutMs, connectTimeoutMs } });
  if ('status' in exchange) return { ok: true, answer: exchange };
  const end = await gateway.call(exchange.address, exchange.body, {
    host,
    tls,
    ...exchange.timeouts,
    signal,
    connection: 'new',
  });
  if (end.ok) return { ok: true, answer: exchange.answerOf(end.body) };
  return { ok: false, failure: failureOf(end.error).kind, error: end.error, ip };
}
