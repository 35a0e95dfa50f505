/** The network of a machine's shell. Requests are logged inputs; pings, and connections that are not dropped, only follow a packet to its end. */

import { inGoOrder } from '../../../sim/k8s/api/encoding/encode.ts';
import type { RequestOptions } from '../../../sim/kernel/io.ts';
import { certificateFor } from '../../../sim/kernel/network/dial.ts';
import { losesPing } from '../../../sim/kernel/network/network.ts';
import { randomStream } from '../../../sim/kernel/random.ts';
import type { KernelState } from '../../../sim/kernel/state.ts';
import { isRecord } from '../../../sim/lib/is-record.ts';
import { echoReply } from '../../../sim/lib/network/icmp.ts';
import { networkOf } from '../../../sim/linux/network/connection-routing.ts';
import { echoOf, isUnsent } from '../../../sim/linux/network/network.ts';
import type { Network } from '../../../sim/sh/host.ts';
import { ShellError } from '../../../sim/sh/task.ts';
import type { FetchEvent } from '../../../sim/sh/tools/network/http-client.ts';
import type { Gateway } from '../gateway/gateway.ts';
import { appAnswer, exchangeFor } from '../network/http/exchange.ts';
import { type Caller, listenerAt, senderOf } from '../network/listener.ts';
import { absentDownload, type Downloader, knownUrl } from '../network/urls/known-urls.ts';
import type { Driver } from './driver.ts';

const ERRORS = {
  dropped: 'i/o timeout',
  noRoute: 'no route to host',
  refused: 'connection refused',
  rejected: 'connection refused',
};
const UNSENT = 'network is unreachable';
/** The call of an answer that needed no request. */
const NO_CALL = -1;

export function machineNetwork(
  gateway: Gateway,
  caller: Caller,
  driver: () => Driver,
  downloader: Downloader,
): Network {
  const { host } = caller;
  const from = senderOf(caller);
  const state = () => gateway.world.kernel.state;

  function send(
    address: string,
    body: unknown,
    { tag, ...options }: RequestOptions & { readonly protocol?: 'tcp' | 'udp' | undefined },
    convert?: Parameters<Driver['expectAnswer']>[2],
  ) {
    driver().flush();
    const result = gateway.inject({ type: 'request', ...from, address, body, ...options, connection: 'new' });
    if (!result.ok || result.call === undefined) throw new ShellError(result.ok ? 'no call' : result.error, 1);
    driver().expectAnswer(Number(tag), result.call, convert);
    return result.call;
  }

  function answer(tag: unknown, event: FetchEvent): number {
    driver().answer(Number(tag), { ...event, call: NO_CALL });
    return NO_CALL;
  }

  function ping(address: string, { tag, sourcePort }: RequestOptions): number {
    const [to] = split(address);
    const sent = gateway.inject({ type: 'packet', ...from, to, port: 0, protocol: 'icmp', sourcePort });
    const route = sent.ok ? sent.route : undefined;
    // Only inputs may draw from the world's own random numbers.
    const random = randomStream(1, `${state().now} ${host} ${to}`);
    const end = route && !losesPing(state().network, random, host, route.host) ? route : undefined;
    let error = ERRORS.dropped;
    if (end?.outcome === 'delivered') error = echoReply(echoOf(end));
    else if (end !== undefined) error = isUnsent(end) ? UNSENT : ERRORS[end.outcome];
    return answer(tag, { type: 'REPLY', ok: false, error, tripUs: roundTripUs(state(), host, to) });
  }

  return {
    inFieldOrder: inGoOrder,
    hasIpv6: () => networkOf(state(), host).ipv6Interfaces.size > 0,
    request: (address, body, { protocol, ...options } = {}) =>
      protocol === 'icmp' ? ping(address, options) : send(address, body, { ...options, protocol }),
    connect(address, { tag, timeoutMs, serverName } = {}) {
      driver().flush();
      const [ip, port] = split(address);
      const end = listenerAt(gateway, caller, ip, port);
      if (end.outcome === 'dropped') {
        const options = { tag, timeoutMs: 0, connectTimeoutMs: timeoutMs, tls: { serverName } };
        send(address, undefined, { ...options, stopsAfter: 'connect' }, connectedEvent);
        return;
      }
      const sent = gateway.inject({ type: 'packet', ...from, to: ip, port, protocol: 'tcp' });
      if (end.outcome !== 'delivered') {
        answer(tag, { type: 'CONNECTED', ok: false, error: end.isUnsent ? UNSENT : ERRORS[end.outcome] });
        return;
      }
      const tls = (state().listeners.get(end.listener?.forward?.addresses[0] ?? '') ?? end.listener)?.tls;
      answer(tag, {
        type: 'CONNECTED',
        ok: true,
        certificate: tls && certificateFor(tls, serverName),
        sourcePort: sent.ok ? sent.sourcePort : undefined,
      });
    },
    web: {
      published(url) {
        const body = knownUrl(url, downloader.examples);
        return body === undefined ? undefined : appAnswer({ status: 200, body });
      },
      absent: (url) => absentDownload(url, downloader),
      send(ip, port, request, { tag, tls, timeouts }) {
        driver().flush();
        const exchange = exchangeFor(gateway, { ...caller, ip, port, request, tls, timeouts });
        if ('status' in exchange) return answer(tag, { type: 'REPLY', ok: true, body: exchange });
        return send(exchange.address, exchange.body, { tag, tls, ...exchange.timeouts }, (event) => {
          if (event.type === 'STREAM') return { ...event, item: exchange.pieceOf(event.item) };
          if (event.ok) return { ...event, body: exchange.answerOf(event.body) };
          return exchange.isClosed ? { ...event, error: 'EOF' } : event;
        });
      },
    },
  };
}

function connectedEvent(event: FetchEvent): FetchEvent {
  if (event.type === 'STREAM') return event;
  const { certificate, sourcePort } = isRecord(event.body) ? event.body : {};
  return {
    ...event,
    type: 'CONNECTED',
    ...(typeof certificate === 'string' && { certificate }),
    ...(typeof sourcePort === 'number' && { sourcePort }),
  };
}

function split(address: string): [ip: string, port: number] {
  const colon = address.lastIndexOf(':');
  return [address.slice(0, colon).replace(/[[\]]/g, ''), Number(address.slice(colon + 1))];
}

/** From the latency of the links between the two machines. */
function roundTripUs({ network, hostByIp }: KernelState, host: string, ip: string): number {
  const there = hostByIp.get(ip);
  if (there === host || ip.startsWith('127.')) return 2 * network.loopbackUs;
  const extraUs = (link: string) => network.links.get(link)?.extraUs ?? 0;
  return 2 * network.latencyUs + network.jitterUs / 2 + extraUs(`${host}>${there}`) + extraUs(`${there}>${host}`);
}
