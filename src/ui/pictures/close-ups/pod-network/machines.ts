/** The boxes of the picture: each machine with the pods, veths, bridge and routes that a call meets. */

import { cableOf, linksOf, ownRouteTo } from '../../../../sim/cluster/observe/close-ups/pod-network.ts';
import type { KernelState } from '../../../../sim/cluster/world.ts';
import { isDefaultRange } from '../../../../sim/lib/address.ts';
import { keyOf } from '../../subject/pods.ts';
import type { Crossing, Side } from './crossing.ts';
import type { Machine, Part, RouteLine } from './data.ts';
import { nameOf, shortName } from './names.ts';
import { neededRouteOf, rangeOf, routeText } from './routes.ts';
import type { PodNetworkWords } from './words.ts';

const mostContainers = 2;

export function machinesOf(state: KernelState, crossing: Crossing, words: PodNetworkWords): Machine[] {
  const { caller, isLocal, target } = crossing;
  const machine = (side: Side, parts: readonly Part[]) => machineOf(state, crossing, side, parts, words);
  if (isLocal) return [machine('caller', localParts(crossing, words))];
  const [near, far] = [partsOf(state, crossing, 'caller', words), partsOf(state, crossing, 'target', words).reverse()];
  if (caller.host !== target.host || caller.host === undefined)
    return [machine('caller', near), machine('target', far)];
  const isBridge = ({ kind }: Part) => kind === 'bridge';
  const bridge = [...near, ...far]
    .filter(isBridge)
    .slice(0, 1)
    .map((part): Part => ({ ...part, at: 'callerBridge' }));
  const others = (parts: readonly Part[]) => parts.filter((part) => !isBridge(part));
  return [machine('caller', [...others(near), ...bridge, ...others(far)])];
}

function machineOf(
  state: KernelState,
  crossing: Crossing,
  side: Side,
  parts: readonly Part[],
  words: PodNetworkWords,
): Machine {
  const { host, pod } = crossing[side];
  const at = `${side}Node` as const;
  if (host === undefined)
    return {
      at,
      name: pod ? words.noNode : words.noMachine,
      state: 'unknown',
      address: '',
      caption: '',
      parts,
      routes: [],
    };
  const links = linksOf(state, host);
  if (!links) return { at, name: host, state: 'off', address: '', caption: words.off, parts, routes: [] };
  const pods = [crossing.caller, crossing.target].find((end) => end.host === host && !end.isOnHost);
  const range = (pods && rangeOf(state, pods)) ?? '';
  return {
    at,
    name: host,
    state: 'on',
    address: `${links.uplink} ${state.hosts.get(host)?.ip}`,
    caption: crossing.failure?.cause.kind === 'tooBig' ? `${links.uplink} MTU ${links.mtu}` : range,
    parts,
    routes: crossing.isLocal ? [] : routesOf(state, crossing, side, host, words),
  };
}

/** From the end outwards. */
function partsOf(state: KernelState, crossing: Crossing, side: Side, words: PodNetworkWords): Part[] {
  const end = crossing[side];
  const { host, ip, isOnHost, pod } = end;
  const id = pod ? `pod/${keyOf(pod)}` : '';
  if (isOnHost) {
    const name = pod ? nameOf(end, crossing) : processName(crossing, side, words);
    return [{ at: side, kind: 'process', name, detail: pod ? 'hostNetwork' : (ip ?? ''), id, isMissing: false }];
  }
  const name = pod || host === undefined ? shortName(nameOf(end, crossing)) : words.noPod;
  const containers = (pod?.spec.containers ?? []).slice(0, mostContainers).map((each) => shortName(each.name));
  const own: Part = {
    at: side,
    kind: 'pod',
    name,
    detail: ip ?? words.noAddress,
    id,
    isMissing: !pod,
    ...(containers.length > 1 && { containers }),
  };
  const links = linksOf(state, host);
  if (host === undefined || !links) return [own];
  const cable = cableOf(state, host, ip ?? '');
  const veth: Part = {
    at: `${side}Veth`,
    kind: 'veth',
    name: 'veth',
    detail: cable?.device ?? '',
    id: '',
    isMissing: !cable,
  };
  const bridge = cable ? (cable.bridge ?? (cable.isDetached && words.bridge)) : links.bridge;
  if (bridge === undefined) return [own, veth];
  const detail = links.routes.find(({ dev }) => dev === bridge)?.src ?? '';
  return [
    own,
    veth,
    { at: `${side}Bridge`, kind: 'bridge', name: bridge, detail, id: '', isMissing: cable?.isDetached === true },
  ];
}

function processName({ call, listener }: Crossing, side: Side, words: PodNetworkWords): string {
  if (side === 'caller') return words.shell;
  if (call.protocol === 'icmp') return 'kernel';
  return listener ? shortName(listener.pod?.container ?? listener.program) : `:${call.port}`;
}

function localParts(crossing: Crossing, words: PodNetworkWords): Part[] {
  const { call, caller, isRefused } = crossing;
  const kind = caller.isOnHost ? 'process' : 'container';
  const id = caller.pod ? `pod/${keyOf(caller.pod)}` : '';
  const name = shortName(call.container ?? caller.pod?.metadata.name ?? words.shell);
  const detail = call.protocol === 'icmp' || isRefused ? '' : `:${call.port}`;
  return [
    { at: 'caller', kind, name, detail: '', id, isMissing: false },
    { at: 'callerBridge', kind: 'loopback', name: 'lo', detail: call.ip ?? '', id: '', isMissing: false },
    { at: 'target', kind, name: processName(crossing, 'target', words), detail, id, isMissing: isRefused },
  ];
}

/** The route to the other end, the default route if that is needed, and the route to the machine's own pod. */
function routesOf(
  state: KernelState,
  crossing: Crossing,
  side: Side,
  host: string,
  words: PodNetworkWords,
): RouteLine[] {
  const { caller, target, trip } = crossing;
  const links = linksOf(state, host);
  const hops = [...(trip?.there.hops ?? []), ...(trip?.back?.hops ?? [])];
  const used = new Set(hops.flatMap((hop) => (hop.kind === 'route' && hop.host === host ? hop.range : [])));
  const needed = neededRouteOf(state, crossing, side);
  const ends = side === 'caller' ? [target, caller] : [caller, target];
  const routes = ends.flatMap(({ host: there, ip, isOnHost }) => {
    if (ip === undefined || (isOnHost && there === host)) return [];
    return ownRouteTo(links, ip) ?? links?.routes.find(({ to }) => isDefaultRange(to)) ?? [];
  });
  const lines = [...new Set(routes)].map(
    (route): RouteLine => ({ text: routeText(route, links?.uplink), state: used.has(route.to) ? 'used' : 'unused' }),
  );
  return needed && !needed.route ? [{ text: words.causes.noRoute(needed.range), state: 'missing' }, ...lines] : lines;
}
