/** Opens connections: DNS names, routes and netfilter rules, listeners, load balancers, TLS; and the errors when one of them fails. */

import { isIpv6 } from '../../lib/address.ts';
import { echoReply } from '../../lib/network/icmp.ts';
import { isAddress, isIpv4 } from '../../lib/network/resolver.ts';
import { NO_TLS_SERVER } from '../../lib/network/tls-errors.ts';
import { MILLISECOND, SECOND } from '../../lib/units.ts';
import { EXTERNAL, hostOf, wallMs } from '../hosts.ts';
import type { Address, ClientTls, Protocol, ServerTls } from '../io.ts';
import type { Kernel } from '../kernel.ts';
import { meetLimit } from '../limits.ts';
import type { Call, Flow, LargestMessages, Listener, Process, Socket, Syn } from '../state.ts';
import { isCut, isNodePort, losesPing, streamDelay } from './network.ts';

/** The target does not answer ARP: connect fails after three tries. */
const NO_ROUTE_US = 3 * SECOND;
/** http.Transport's IdleConnTimeout. */
export const IDLE_CONNECTION_US = 90_000 * MILLISECOND;

type Found = Flow & { readonly error?: undefined };
export type Target = Omit<Found, 'until' | 'revision'>;

export type Dialed =
  | {
      readonly error?: undefined;
      readonly server: Process;
      readonly listener: Listener;
      /** Destination port after DNAT. */
      readonly port: number;
      readonly fromIp: string;
      readonly delay: number;
      readonly sockets: readonly Socket[] | undefined;
      readonly via: Process | undefined;
      readonly largest?: LargestMessages | undefined;
    }
  | Failed;

export interface Failed {
  readonly error: string;
  /** Time until the caller gets the error; -1 = never, the packets are dropped. */
  readonly afterUs: number;
  /** The name is not in the cache: resolve it and dial again. */
  readonly unknownName?: string;
  /** Set if the packets are dropped. */
  readonly syn?: Syn;
}

const UNIX = 'unix://';

export type Resolution = Target | Failed;

export interface Dialer {
  /** Finds the listener for an address, after routing and netfilter rules. */
  resolve(from: Process, address: Address, protocol: Protocol): Resolution;
  /** Opens a connection to a listener, or through a load balancer to one of its backends. @param again  the attempt before, which was dropped */
  dial(from: Process, address: Address, protocol?: Protocol, again?: Syn, entersPod?: boolean): Dialed;
  /** Like `dial`, but neither uses nor replaces the connection that the process keeps to this address. */
  dialAnew: Dialer['dial'];
  /** Does the TLS handshake if the connection needs one; returns its error, or undefined. */
  secure(
    from: Process,
    server: Process,
    serverTls: ServerTls | undefined,
    address: Address,
    clientTls: ClientTls | undefined,
  ): string | undefined;
}

/** Key of a process's loopback: its host, or its pod. The key includes the host, because pods on two hosts may have the same IP. */
export function networkSpace({ ownNetwork, host, ip }: Process): string {
  return ownNetwork ? `${host}/${ip}` : host;
}

/** Key of the listener on a Unix socket. @param path  on the host's disk */
export function socketKey(host: string, path: string): string {
  return `${host}@unix:${path}`;
}

export function createDialer(kernel: Kernel): Dialer {
  const { state } = kernel;
  const { network } = state;
  const parsed = new Map<string, Parsed>();

  function parse(address: Address): Parsed {
    let result = parsed.get(address);
    if (result === undefined) {
      result = parseAddress(address);
      parsed.set(address, result);
    }
    return result;
  }

  /** Containers reach a Unix socket through its file, which both must have mounted. */
  function resolveSocket(from: Process, path: string): Resolution {
    const file = kernel.files.hostPath(from, path);
    const listener = state.listeners.get(socketKey(from.host, file));
    const hasFile = hostOf(state, from.host).files.has(file);
    if (listener !== undefined && hasFile)
      return { host: from.host, listener, ip: '', port: 0, listenerPort: 0, fromIp: '' };
    const why = hasFile ? 'connection refused' : 'no such file or directory';
    return { error: `dial unix ${path}: connect: ${why}`, afterUs: network.loopbackUs };
  }

  function resolve(from: Process, address: Address, protocol: Protocol, sourcePort?: number): Resolution {
    if (address.startsWith(UNIX)) return resolveSocket(from, address.slice(UNIX.length));
    const cachedFlow = from.flows.get(address);
    const known = cachedFlow?.listener?.isOpen === true ? cachedFlow : undefined;
    if (known !== undefined && needsNoRouting(known)) return known;
    const { name, port, problem } = parse(address);
    if (problem !== undefined) return { error: `dial tcp: ${problem}`, afterUs: 0 };
    // In a pod, every loopback address leads back to the pod.
    if (
      name === '127.0.0.1' ||
      name === 'localhost' ||
      name === '::1' ||
      (from.ownNetwork && name.startsWith('127.') && isIpv4(name))
    ) {
      const key = `${networkSpace(from)}@127.0.0.1:${port}`;
      // Unless a process listens on this loopback port, it may be a NodePort. A port in their range may be one in any case: packet filters come first.
      if ((!state.listeners.has(key) || isNodePort(port)) && !from.ownNetwork && kernel.hooks.route !== undefined)
        return routed(from, '127.0.0.1', port, protocol, sourcePort);
      const source = sourcePort ?? reusedSource(known, '127.0.0.1', protocol);
      return remember(from, address, toLoopback(from, key, protocol, source));
    }
    const named = state.hosts.get(name);
    const ip = named?.ip ?? knownAddress(from, name, protocol) ?? name;
    if (named === undefined && !isAddress(ip)) {
      return { error: `dial tcp: lookup ${name}: no such host`, afterUs: MILLISECOND, unknownName: name };
    }
    const host = state.hostByIp.get(ip);
    if (kernel.hooks.route !== undefined) {
      const keepsConnection = from.program === EXTERNAL || (host !== undefined && !from.ownNetwork);
      if (!keepsConnection) return routed(from, ip, port, protocol, sourcePort);
      const source = sourcePort ?? reusedSource(known, ip, protocol);
      return remember(from, address, routed(from, ip, port, protocol, source));
    }
    if (host !== undefined) {
      const listener = state.listeners.get(`${ip}:${port}`);
      return { host, listener, ip, port, listenerPort: port, fromIp: from.ip };
    }
    return { error: `dial tcp ${ip}:${port}: connect: no route to host`, afterUs: NO_ROUTE_US };
  }

  /** The loopback of a host passes its packet filters; that of a pod has none. @param key  of the listener */
  function toLoopback(from: Process, key: string, protocol: Protocol, source?: Socket | number): Found | Failed {
    const port = portOf(key);
    const filtered =
      from.ownNetwork || kernel.hooks.route === undefined
        ? undefined
        : routed(from, '127.0.0.1', port, protocol, source);
    if (filtered?.error !== undefined) return filtered;
    return {
      host: filtered?.host ?? from.host,
      listener: filtered === undefined ? state.listeners.get(key) : filtered.listener,
      ip: '127.0.0.1',
      port,
      listenerPort: filtered?.listenerPort ?? port,
      fromIp: from.ownNetwork ? '127.0.0.1' : from.ip,
      // A component's loopback connection is too busy to examine each request.
      sourcePort: from.program === EXTERNAL ? filtered?.sourcePort : undefined,
      until: Number.MAX_SAFE_INTEGER,
      revision: network.revision,
      sockets: filtered?.sockets,
    };
  }

  /** The cached DNS address. UDP ignores its TTL, like a socket that stays connected. */
  function knownAddress(from: Process, name: string, protocol: Protocol): string | undefined {
    const known = from.names?.get(name);
    return known !== undefined && (protocol === 'udp' || known.until > state.now) ? known.ip : undefined;
  }

  /** Whether a cached route can be used as it is: it is up to date, and no packet filter examines its packets. */
  function needsNoRouting({ sourcePort, until, revision }: Flow): boolean {
    return sourcePort === undefined && until > state.now && revision === network.revision;
  }

  /** The connection of an earlier request if it is still open, or the port of an earlier datagram. */
  function reusedSource(known: Flow | undefined, ip: string, protocol: Protocol): Socket | number | undefined {
    if (known?.ip !== ip || state.now - known.until >= IDLE_CONNECTION_US) return undefined;
    if (protocol !== 'tcp') return known.sourcePort;
    const socket = known.sockets?.[0];
    return socket?.isBlocked === false ? socket : undefined;
  }

  /** Asks the host's routing. @param source  see `KernelHooks.route` */
  function routed(
    from: Process,
    ip: string,
    port: number,
    protocol: Protocol,
    source?: Socket | number,
  ): Found | Failed {
    const route = kernel.hooks.route!(kernel, from, ip, port, protocol, source);
    switch (route.kind) {
      case 'listener':
        return {
          host: route.host,
          listener: state.listeners.get(route.key),
          ip,
          port,
          listenerPort: portOf(route.key),
          fromIp: route.fromIp,
          sourcePort: route.sourcePort,
          ...(route.largest !== undefined && { largest: route.largest }),
          ...(route.echo !== undefined && { echo: route.echo }),
          until: state.now + (route.sourcePort === undefined ? SECOND : 0),
          revision: network.revision,
          sockets: route.socket && [route.socket],
        };
      case 'refused':
        return { error: `dial tcp ${hostPort(ip, port)}: connect: connection refused`, afterUs: 2 * network.latencyUs };
      case 'unreachable':
        return route.isUnsent
          ? { error: `dial tcp ${hostPort(ip, port)}: connect: network is unreachable`, afterUs: MILLISECOND }
          : { error: `dial tcp ${hostPort(ip, port)}: connect: no route to host`, afterUs: NO_ROUTE_US };
      case 'dropped':
        return dropped(ip, port, route.sourcePort);
    }
  }

  function loopbackOfPod({ host }: Process, address: Address): Resolution {
    const { name, port } = parse(address);
    const listener = state.listeners.get(`${host}/${name}@127.0.0.1:${port}`);
    return { host, listener, ip: '127.0.0.1', port, listenerPort: port, fromIp: '127.0.0.1' };
  }

  function dial(from: Process, address: Address, protocol: Protocol = 'tcp', again?: Syn, entersPod = false): Dialed {
    const target = entersPod ? loopbackOfPod(from, address) : resolve(from, address, protocol, again?.sourcePort);
    if (target.error !== undefined) return target;
    if (isCut(network, from.host, target.host) || isCut(network, target.host, from.host))
      return dropped(target.ip, target.port, target.sourcePort);
    if (state.hosts.get(target.host)?.powered === false) {
      return { error: `dial tcp ${target.ip}:${target.port}: connect: no route to host`, afterUs: NO_ROUTE_US };
    }
    if (protocol === 'icmp' && losesPing(network, state.random, from.host, target.host))
      return dropped(target.ip, target.port, target.sourcePort);
    const delay = streamDelay(network, state.random, from.host, target.host);
    if (protocol === 'icmp') return { error: echoReply(target.echo), afterUs: 2 * delay };
    const { listener } = target;
    const lacksFamily = listener?.isIpv4Only === true && (isIpv6(target.ip) || address.startsWith('[::1]'));
    if (listener === undefined || (listener.only ?? protocol) !== protocol || lacksFamily) {
      const where = hostPort(target.ip, target.port);
      return { error: `dial tcp ${where}: connect: connection refused`, afterUs: 2 * delay };
    }
    const { process: server, forward } = listener;
    const port = target.listenerPort;
    if (forward === undefined) {
      const { fromIp, largest, sockets } = target;
      return { server, listener, port, fromIp, delay, via: undefined, largest, sockets };
    }
    let lostUs = 2 * delay;
    let earlier = again?.behind;
    for (let tries = forward.tellsRefusals ? forward.addresses.length : 1; tries > 0; tries--) {
      const backend = earlier?.address ?? forward.addresses[forward.next++ % Math.max(1, forward.addresses.length)];
      if (backend === undefined) break;
      const behind = dial(server, backend, protocol, earlier);
      earlier = undefined;
      if (behind.error === undefined) {
        const sockets = [...(target.sockets ?? []), ...(behind.sockets ?? [])];
        return { ...behind, delay: delay + behind.delay, via: server, sockets };
      }
      if (behind.syn !== undefined) return dropped(target.ip, target.port, target.sourcePort, behind.syn);
      lostUs += behind.afterUs;
      if (!forward.tellsRefusals) break;
      const refusal = { type: 'REFUSED', address: backend, error: behind.error };
      kernel.enqueue(lostUs, server.id, refusal, '', server.life);
    }
    return { error: 'EOF', afterUs: lostUs };
  }

  const dialAnew: Dialer['dial'] = (from, address, ...more) => {
    const kept = from.flows.get(address);
    from.flows.delete(address);
    const dialed = dial(from, address, ...more);
    if (kept === undefined) from.flows.delete(address);
    else from.flows.set(address, kept);
    return dialed;
  };

  /** Reuses an open connection without a new handshake, so an expired certificate is only noticed by the next new connection, as in reality. */
  function secure(
    from: Process,
    server: Process,
    serverTls: ServerTls | undefined,
    address: Address,
    clientTls: ClientTls | undefined,
  ): string | undefined {
    if (serverTls === undefined && clientTls?.isStrict === true) {
      const { omitsTls, passesTls } = kernel.programs.get(server.program) ?? {};
      if (!omitsTls) return NO_TLS_SERVER;
      if (!passesTls && clientTls.insecureSkipVerify !== true && kernel.hooks.isRecorded?.(from) === true)
        meetLimit(state, server, "not simulated: this server's TLS, so its client has checked no certificate");
    }
    // A forwarded port passes the request on without its TLS.
    if (
      clientTls === undefined &&
      kernel.programs.get(server.program)?.needsTls &&
      !kernel.programs.get(from.program)?.omitsTls
    )
      return 'tls: client sent an HTTP request to an HTTPS server';
    if (serverTls === undefined || kernel.hooks.handshake === undefined) return undefined;
    if (clientTls === undefined && serverTls.acceptsPlain === true) return undefined;
    const open = from.connections.get(address);
    if (
      open !== undefined &&
      open.serverLife === server.life &&
      open.client === clientTls &&
      open.server === serverTls &&
      state.now - open.usedAt < IDLE_CONNECTION_US
    ) {
      open.usedAt = state.now;
      return undefined;
    }
    const name = clientTls?.serverName ?? parse(address).name;
    const [here, there] = [wallMs(state, from.host), wallMs(state, server.host)];
    const shown = { ...serverTls, certificate: certificateFor(serverTls, name) };
    const error = kernel.hooks.handshake(clientTls ?? {}, shown, name, here, there);
    // External clients are one process per command: none of their connections stays open.
    if (error === undefined && from.program !== EXTERNAL) {
      from.connections.set(address, {
        serverLife: server.life,
        // Frozen objects are shared with copies of the world, so the identity check above still matches there.
        client: Object.freeze(clientTls),
        server: Object.freeze(serverTls),
        usedAt: state.now,
      });
    } else from.connections.delete(address);
    return error;
  }

  return { resolve, dial, dialAnew, secure };
}

/** Keeps a connection for the next request. Each datagram of an external client comes from a new port. */
function remember(from: Process, address: Address, found: Found | Failed): Found | Failed {
  const staysOpen = found.error === undefined && (found.sockets !== undefined || from.program !== EXTERNAL);
  if (staysOpen) from.flows.set(address, found);
  else from.flows.delete(address);
  return found;
}

/** A saved cluster has no conntrack entries, so a restored call counts as connected straight to its server. */
export function restoredSockets({ caller, address }: Call, server: Process): readonly Socket[] {
  const keys = [...server.ports].filter((key) => !key.includes('@'));
  const key = keys.find((each) => portOf(each) === portOf(address)) ?? keys[0];
  if (key === undefined || caller.ip === server.ip || address.startsWith(UNIX)) return [];
  return [{ from: caller, to: server.host, ip: server.ip, port: portOf(key), key, isBlocked: false }];
}

interface Parsed {
  readonly name: string;
  readonly port: number;
  /** Why this is not a valid address. */
  readonly problem?: string;
}

/** @source go:net/ipsock.go (SplitHostPort, internetAddrList), go:net/lookup.go (LookupPort) */
function parseAddress(address: Address): Parsed {
  const colon = address.lastIndexOf(':');
  const name = colon < 0 ? address : address.slice(0, colon);
  const text = colon < 0 ? '' : address.slice(colon + 1);
  const port = Number(text);
  if (colon < 0) return { name, port, problem: `address ${address}: missing port in address` };
  if (name.includes(':') && !name.startsWith('['))
    return { name, port, problem: `address ${address}: too many colons in address` };
  if (!/^\d*$/.test(text)) return { name, port, problem: `lookup tcp/${text}: unknown port` };
  if (port > 65_535) return { name, port, problem: `address ${text}: invalid port` };
  return { name: name.replace(/^\[(.*)\]$/, '$1'), port };
}

function dropped(ip: string, port: number, sourcePort: number | undefined, behind?: Syn): Failed {
  return { error: '', afterUs: -1, syn: { address: hostPort(ip, port), sourcePort, ...(behind && { behind }) } };
}

function hostPort(ip: string, port: number): string {
  return ip.includes(':') ? `[${ip}]:${port}` : `${ip}:${port}`;
}

function portOf(key: string): number {
  return Number(key.slice(key.lastIndexOf(':') + 1));
}

/** The certificate that a server shows to clients that ask for this name. */
export function certificateFor({ certificate, byName }: ServerTls, name: string | undefined): string {
  if (byName === undefined || name === undefined) return certificate;
  const wildcard = `*${name.slice(Math.max(0, name.indexOf('.')))}`;
  const found = [name, wildcard].find((each) => Object.hasOwn(byName, each));
  return found === undefined ? certificate : byName[found]!.certificate;
}
