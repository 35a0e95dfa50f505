/** Sends the API server's request to a real HTTPS server on this machine, and reports failures in Go's words. */

import { once } from 'node:events';
import type { IncomingMessage } from 'node:http';
import type { DetailedPeerCertificate, TLSSocket } from 'node:tls';
import type { OutsideAnswer, OutsideCall } from '../../sim/cluster/world.ts';
import { joinHostPort, parseIp } from '../../sim/lib/address.ts';
import { textOf } from '../../sim/lib/bytes.ts';
import { verify } from '../../sim/lib/certificates/certificate.ts';
import { pemBlock } from '../../sim/lib/certificates/pem.ts';
import { text } from '../../sim/lib/fields.ts';
import type { AppResponse } from '../../sim/lib/network/http.ts';
import { realNowMs } from '../nodejs/real-time.ts';

const MAX_BYTES = 64 * 2 ** 20;
/** `localhost` is never looked up, so that no resolver can lead it elsewhere. */
const LOCALHOST = ['127.0.0.1', '::1'];

/** @returns undefined if the server has not answered within the call's timeout, or the signal is aborted */
export async function postToLoopback(call: OutsideCall, closed: AbortSignal): Promise<OutsideAnswer | undefined> {
  // Not imported, because most tests of the library never need it.
  const { connect } = process.getBuiltinModule('node:tls');
  let failure: OutsideAnswer | undefined;
  for (const ip of call.host === 'localhost' ? LOCALHOST : [call.host]) {
    const name = call.tls?.serverName ?? call.host;
    const servername = parseIp(name) === undefined ? name : '';
    // The certificate is verified below, by the API server's rules instead of Node's.
    const socket = connect({ host: ip, port: call.port, servername, rejectUnauthorized: false });
    let isGivenUp = false;
    const giveUp = () => {
      isGivenUp = true;
      socket.destroy(new Error('given up'));
    };
    // Unlike `setTimeout`, this one is real also in a test with fake timers.
    socket.setTimeout(call.timeoutMs ?? 0, giveUp).on('error', () => undefined);
    closed.addEventListener('abort', giveUp);
    try {
      await once(socket, 'secureConnect');
      const problem = verify(chainOf(socket), {
        roots: call.tls?.ca ?? '',
        nowMs: realNowMs(),
        name,
        usage: 'server auth',
      });
      if (problem !== undefined) return { ok: false, error: `tls: failed to verify certificate: ${problem}` };
      return { ok: true, body: await exchange(socket, call, name, giveUp) };
    } catch (error) {
      if (isGivenUp) return undefined;
      const code = text(error, 'code');
      const answer = { ok: false, error: goError(code, error, joinHostPort(ip, call.port)) } as const;
      if (text(error, 'syscall') !== 'connect') return answer;
      failure ??= answer;
    } finally {
      closed.removeEventListener('abort', giveUp);
      socket.destroy();
    }
  }
  return failure;
}

function chainOf(socket: TLSSocket): string {
  const chain = new Set<DetailedPeerCertificate>();
  let next: DetailedPeerCertificate | undefined = socket.getPeerCertificate(true);
  for (; next?.raw !== undefined && !chain.has(next); next = next.issuerCertificate) chain.add(next);
  return [...chain].map(({ raw }) => pemBlock('CERTIFICATE', textOf(raw))).join('');
}

async function exchange(socket: TLSSocket, call: OutsideCall, name: string, giveUp: () => void): Promise<AppResponse> {
  const endMs = realNowMs() + (call.timeoutMs ?? Number.POSITIVE_INFINITY);
  const headers = {
    Host: joinHostPort(name, call.port),
    Accept: 'application/json, */*',
    'Content-Type': text(call.body, 'headers', 'Content-Type'),
    'User-Agent': text(call.body, 'headers', 'User-Agent'),
  };
  const path = text(call.body, 'path');
  const request = process
    .getBuiltinModule('node:http')
    .request({ createConnection: () => socket, method: 'POST', path, headers });
  request.on('error', () => undefined).end(text(call.body, 'body'));
  const [response]: IncomingMessage[] = await once(request, 'response');
  const chunks: Buffer[] = [];
  let size = 0;
  for await (const chunk of response ?? []) {
    size += chunk.length;
    if (size > MAX_BYTES) throw new Error('not simulated: an answer of more than 64 MiB');
    // The socket's timeout only notices silence.
    if (realNowMs() > endMs) giveUp();
    chunks.push(chunk);
  }
  return { status: response?.statusCode ?? 0, body: Buffer.concat(chunks).toString() };
}

function goError(code: string, error: unknown, address: string): string {
  if (code === 'ECONNREFUSED') return `dial tcp ${address}: connect: connection refused`;
  if (code === 'ECONNRESET') return 'EOF';
  if (/WRONG_VERSION_NUMBER|PACKET_LENGTH_TOO_LONG/.test(code))
    return 'http: server gave HTTP response to HTTPS client';
  return error instanceof Error ? error.message : String(error);
}
