/** Chooses the connection that is drawn: the user's own request, else that of a steady client, else one that a node could make. */
import { nftablesOf } from '../../../../sim/cluster/observe/close-ups/nftables.ts';
import { iptablesOf } from '../../../../sim/cluster/observe/netfilter.ts';
import { objectNamed, objectsOf, untilChanged } from '../../../../sim/cluster/observe/objects.ts';
import { type SentPacket, sentPacketsOf } from '../../../../sim/cluster/observe/packets/connections.ts';
import { type Attempt, ruleTreeOf } from '../../../../sim/cluster/observe/packets/rules.ts';
import { isInServiceRange, serviceCalledBy, serviceIndexOf } from '../../../../sim/cluster/observe/packets/services.ts';
import { type KernelState, wallMs } from '../../../../sim/cluster/world.ts';
import type { KubeObject } from '../../../../sim/k8s/api/types.ts';
import { splitHostPort } from '../../../../sim/lib/address.ts';
import { at, text } from '../../../../sim/lib/fields.ts';
import { textsAt } from '../../subject/objects.ts';
import { isOfSystem } from '../../subject/workloads.ts';

/** What a lesson or the X-ray asks for. */
export interface PacketWish {
  /** `default/web` */
  readonly service?: string | undefined;
  readonly host?: string | undefined;
  /** `laptop` or `pod/default/client`. What the user does goes before it for a while. */
  readonly caller?: string | undefined;
  /** What the user did before this time belongs to an earlier step, and no longer goes before `caller`. */
  readonly sinceUs?: number | undefined;
  /** The machine whose rules or kube-proxy the user has touched last. */
  readonly touched?: { readonly host: string; readonly atUs: number } | undefined;
  /** The user's last ping from a machine, which leaves no recorded connection. */
  readonly ping?: { readonly host: string; readonly ip: string; readonly atUs: number } | undefined;
}

export interface PacketChoice {
  readonly service: string | undefined;
  readonly host: string | undefined;
  readonly attempt: Attempt | undefined;
  /** Undefined if nobody in particular calls. */
  readonly caller: string | undefined;
  readonly sent: SentPacket | undefined;
}

/** For this long, the user's request goes before those of steady clients. */
export const heldUs = 30_000_000;

const workersFirst = untilChanged(['nodes'], (state) => {
  const rank = ({ metadata }: KubeObject) => Number('node-role.kubernetes.io/control-plane' in (metadata.labels ?? {}));
  return objectsOf(state, 'nodes')
    .sort((a, b) => rank(a) - rank(b))
    .map(({ metadata }) => metadata.name);
});

/** Of the user's Services. Endpoints also change by themselves, so their changes count as older. */
const lastChanged = untilChanged(['services', 'endpointslices'], (state) => {
  const changeOf = (object: KubeObject, name: string | undefined, olderMs: number) => {
    const { namespace, creationTimestamp = '' } = object.metadata;
    const service = `${namespace}/${name}`;
    if (isOfSystem(namespace) || name === 'kubernetes' || !serviceIndexOf(state).ports.has(service)) return [];
    const times = [creationTimestamp, ...textsAt(object, 'metadata.managedFields.time')];
    return { service, atMs: Math.max(...times.map((time) => Date.parse(time) || 0)) - olderMs };
  };
  return [
    ...objectsOf(state, 'services').flatMap((each) => changeOf(each, each.metadata.name, 0)),
    ...objectsOf(state, 'endpointslices').flatMap((each) =>
      changeOf(each, each.metadata.labels?.['kubernetes.io/service-name'], heldUs / 1_000),
    ),
  ].sort((a, b) => b.atMs - a.atMs)[0];
});

export function choose(state: KernelState, wish: PacketWish): PacketChoice {
  const all = packetsToServices(state, wish.service).filter(
    ({ sent }) => (wish.host ?? sent.attempt.host) === sent.attempt.host,
  );
  const nodes = workersFirst(state);
  const isRunningNode = (host: string) => hasPower(state, host) && nodes.includes(host);
  const isHeld = (host: string, atUs: number) =>
    wish.caller
      ? state.now - atUs < heldUs && atUs >= (wish.sinceUs ?? 0)
      : state.now - atUs < heldUs || isRunningNode(host);
  const service = wish.service ?? lastUsedService(state, all);
  const packets = all.filter((each) => wish.service !== undefined || each.service === service).map(({ sent }) => sent);
  const own = packets.findLast(({ isOfCommand, attempt, atUs }) => isOfCommand && isHeld(attempt.host, atUs));
  const { touched } = wish;
  const pinged = choiceOfPing(state, wish, Math.max(own?.atUs ?? -1, touched?.atUs ?? -1));
  if (pinged) return pinged;
  const isTouched = touched && touched.atUs > (own?.atUs ?? -1) && isHeld(touched.host, touched.atUs);
  const host = wish.host ?? (isTouched ? touched.host : own?.attempt.host);
  if (own && own.attempt.host === host && state.now - own.atUs < heldUs && !isOutdated(own, packets))
    return choiceOf(own, service);
  const index = serviceIndexOf(state);
  // An old command with a wrong address does not hide the Service's rules for long.
  const isMistaken = ({ attempt, isOfCommand }: SentPacket) =>
    isOfCommand && index.ports.has(service ?? '') && !serviceCalledBy(state, index, attempt).port;
  const usable = packets.filter(
    (each) => !isMistaken(each) && (host === undefined ? isRunningNode(each.attempt.host) : each.attempt.host === host),
  );
  const sent = steadiest(state, usable, wish.caller);
  return sent ? choiceOf(sent, service) : withoutRequest(state, service, host, wish.caller);
}

/** The request has arrived, but a later one to the same endpoint has not. */
function isOutdated({ atUs, packet, target }: SentPacket, packets: readonly SentPacket[]): boolean {
  const later = packets.filter((each) => each.atUs > atUs && each.target === target);
  return packet.outcome === 'delivered' && later.some((each) => each.packet.outcome !== 'delivered');
}

/** @returns undefined unless a Service's address was pinged lately, and after `sinceUs` */
function choiceOfPing(state: KernelState, wish: PacketWish, sinceUs: number): PacketChoice | undefined {
  if (!wish.ping || wish.ping.atUs <= sinceUs || state.now - wish.ping.atUs >= heldUs) return undefined;
  const { host, ip } = wish.ping;
  const attempt: Attempt = { host, fromHost: host, fromPodIp: undefined, ip, port: 0, protocol: 'icmp' };
  const { service } = serviceCalledBy(state, serviceIndexOf(state), attempt);
  if (service === undefined || service !== (wish.service ?? service)) return undefined;
  return { service, host, attempt, caller: host, sent: undefined };
}

/** The Service that the user has called or changed last; undefined if they have called an address without one. */
function lastUsedService(state: KernelState, packets: ReturnType<typeof packetsToServices>): string | undefined {
  const called = packets.findLast(
    ({ sent, service }) => sent.isOfCommand && (service || state.now - sent.atUs < heldUs),
  );
  const changed = lastChanged(state);
  const changedUs = changed ? state.now - (wallMs(state, 'laptop') - changed.atMs) * 1_000 : -1;
  const used = called && called.sent.atUs >= changedUs ? called : (changed ?? packets.at(-1));
  return used ? used.service : 'default/kubernetes';
}

export function choiceOf(sent: SentPacket, service?: string): PacketChoice {
  return { service, host: sent.attempt.host, attempt: sent.attempt, caller: sent.caller, sent };
}

/** @returns the node whose rules the latest request has met, unless that was long ago */
export function hostOfRecentRequest(state: KernelState): string | undefined {
  const { sent } = choose(state, {});
  return sent && state.now - sent.atUs < 2 * heldUs ? sent.attempt.host : undefined;
}

/** @param only  a Service. Look-ups of names count only for the name server's own, and commands also if they reach no Service at all. */
export function packetsToServices(state: KernelState, only?: string) {
  const index = serviceIndexOf(state);
  return sentPacketsOf(state).flatMap((sent) => {
    const { attempt, isLookup, isOfCommand } = sent;
    if (!state.hosts.has(attempt.host) || !state.hosts.has(attempt.fromHost)) return [];
    if (state.hosts.get(attempt.host)?.cluster !== undefined) return [];
    const called = serviceCalledBy(state, index, attempt).service;
    if (isLookup && (only === undefined || called !== only)) return [];
    if (!called && !isInServiceRange(state, index, attempt)) return [];
    const service = called ?? (hasPower(state, attempt.host) ? ruleTreeOf(state, attempt).service : undefined);
    const isStray = service === undefined && (isOfCommand || !index.ports.has(only ?? ''));
    return only === undefined || service === only || isStray ? { sent, service } : [];
  });
}

export function hasPower(state: KernelState, host: string): boolean {
  return state.hosts.get(host)?.powered === true;
}

/** The latest request of the wished caller, or else of the newest pod among those that call. So the picture does not flicker between clients. */
function steadiest(state: KernelState, packets: readonly SentPacket[], wished: string | undefined) {
  const sinceUs = (packets.at(-1)?.atUs ?? 0) - heldUs;
  const callers = new Set(
    packets.filter(({ atUs, isOfCommand }) => atUs > sinceUs && !isOfCommand).map(({ caller }) => caller),
  );
  const birthOf = (caller: string) =>
    caller.includes('/') ? text(objectNamed(state, caller), 'metadata', 'creationTimestamp') : '';
  const newest = [...callers]
    .map((caller) => `${birthOf(caller)} ${caller}`)
    .sort()
    .at(-1)
    ?.split(' ')[1];
  const latestOf = (name: string | undefined) => packets.findLast(({ caller }) => caller === name);
  return latestOf(wished) ?? latestOf(newest) ?? packets.at(-1);
}

function withoutRequest(
  state: KernelState,
  service: string | undefined,
  wishedHost: string | undefined,
  wishedCaller = '',
): PacketChoice {
  const pod = wishedCaller.includes('/') ? objectNamed(state, wishedCaller) : undefined;
  const podHost = text(pod, 'spec', 'nodeName');
  const host = wishedHost ?? [podHost, ...workersFirst(state)].find((each) => hasPower(state, each));
  const nothing = { service, host, attempt: undefined, caller: undefined, sent: undefined };
  if (host === undefined || service === undefined || !hasPower(state, host)) return nothing;
  const port = serviceIndexOf(state).ports.get(service)?.[0] ?? leftoverPort(state, host, service);
  if (!port) return nothing;
  const protocol = port.protocol === 'udp' || port.protocol === 'sctp' ? port.protocol : 'tcp';
  const attempt: Attempt = {
    host,
    fromHost: host,
    fromPodIp: undefined,
    ip: port.clusterIP,
    port: port.port,
    protocol,
  };
  if (wishedCaller === 'laptop' && port.nodePort > 0) {
    const ip = state.hosts.get(host)?.ip ?? '';
    return { ...nothing, caller: 'laptop', attempt: { ...attempt, fromHost: 'laptop', ip, port: port.nodePort } };
  }
  if (podHost !== host) return { ...nothing, attempt };
  const fromPodIp = at(pod, 'spec', 'hostNetwork') === true ? undefined : text(pod, 'status', 'podIP') || undefined;
  return { ...nothing, caller: wishedCaller, attempt: { ...attempt, fromPodIp } };
}

/** The address of a deleted Service, if the node still has rules for it. */
function leftoverPort(state: KernelState, host: string, service: string) {
  const ports = nftablesOf(state, host) ?? iptablesOf(state, host).services;
  const [address = '', protocol] = ports.find(({ port }) => port.split(':')[0] === service)?.address.split('/') ?? [];
  const { host: clusterIP, port } = splitHostPort(address);
  return clusterIP && port ? { clusterIP, port, protocol, nodePort: 0 } : undefined;
}
