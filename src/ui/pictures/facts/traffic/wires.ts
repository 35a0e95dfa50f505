/** Where a Service leads now. That is up to the rules on the caller's node, so a stale rule leads to a pod that is gone. */

import { isCut } from '../../../../sim/cluster/observe/network.ts';
import { ruleTreeOf } from '../../../../sim/cluster/observe/packets/rules.ts';
import { serviceIndexOf, wantedFor } from '../../../../sim/cluster/observe/packets/services.ts';
import { processOf } from '../../../../sim/cluster/observe/processes.ts';
import { isCommand } from '../../../../sim/cluster/observe/requests/ways.ts';
import { storedObject } from '../../../../sim/cluster/observe/revisions.ts';
import type { World } from '../../../../sim/cluster/world.ts';
import { splitHostPort } from '../../../../sim/lib/address.ts';
import { hostsOf } from '../../subject/hosts.ts';
import { textAt, valuesAt } from '../../subject/objects.ts';
import { podsOfEntry } from '../../subject/workloads.ts';
import { isBefore } from '../../watched.ts';
import { isTrouble } from '../thing.ts';
import type { Caller } from './callers.ts';
import { type Endpoint, endpointsOf, readySinceUs } from './services.ts';

export interface Wiring {
  /** Of the callers that show the result of a command, the latest. Otherwise the first caller of the Service. */
  readonly caller: Caller | undefined;
  /** The addresses that get its requests. */
  readonly wires: readonly Wire[];
  /** On the caller's node; undefined if the wires are the endpoints. `localOnly`: the traffic policy wants an endpoint there, and it has none. */
  readonly rules: 'current' | 'localOnly' | 'missing' | 'stale' | undefined;
}

export interface Wire {
  readonly ip: string;
  /** kube-proxy would not write this rule now. */
  readonly isStale: boolean;
  /** A filter on the caller's node stops the request. */
  readonly isBlocked: boolean;
}

/** Following a packet through the rules takes a time that grows with the square of their number. */
const mostFollowed = 120;
const mostPorts = 4;
const settlingUs = 2_000_000;

export function wiringOf(world: World, target: string, callers: readonly Caller[]): Wiring {
  const { state } = world.kernel;
  const typedAt = ({ requests, visitor }: Caller) =>
    isTrouble(visitor) || visitor.answer !== '' ? (requests.findLast(({ from }) => isCommand(from))?.at ?? 0) : 0;
  const [caller] = callers.filter(({ way }) => way.includes(target)).sort((a, b) => typedAt(b) - typedAt(a));
  const endpoints = endpointsOf(world, target);
  const attempts =
    caller && caller.node !== '' && endpoints.length <= mostFollowed ? attemptsOf(world, target, caller) : [];
  if (!caller || attempts.length === 0) {
    const wires = endpoints
      .filter(({ isReady }) => isReady)
      .map(({ ip }) => ({ ip, isStale: false, isBlocked: false }));
    return { caller, wires, rules: undefined };
  }
  const ports = serviceIndexOf(state).ports.get(target.slice('service/'.length)) ?? [];
  const ways = attempts.map((attempt) => {
    const { choices, isFromOutside, verdict } = ruleTreeOf(state, attempt);
    const port = ports.find(
      (each) => [each.port, each.nodePort].includes(attempt.port) && each.protocol === attempt.protocol,
    );
    const wanted = port ? wantedFor(state, port, attempt, isFromOutside).wanted : [];
    const wires = choices.map(({ target, verdict }) => ({
      ip: splitHostPort(target).host,
      isStale: !wanted.includes(target),
      isBlocked: verdict !== undefined,
    }));
    const isStale = wires.length !== wanted.length || wires.some((wire) => wire.isStale);
    return { wires, isStale, isWanted: wanted.length > 0, isMissing: choices.length === 0 && verdict === undefined };
  });
  const wires = [...new Map(ways.flatMap((way) => way.wires).map((wire) => [wire.ip, wire])).values()];
  if (ways.every(({ isMissing }) => isMissing)) return { caller, wires, rules: 'missing' };
  // A kube-proxy that follows the API needs up to a second, which is no fault.
  if (ways.some(({ isStale }) => isStale) && !followsApi(world, caller.node)) return { caller, wires, rules: 'stale' };
  if (wires.length === 0 && endpoints.some((endpoint) => isSettled(world, endpoint)))
    return { caller, wires, rules: ways.some(({ isWanted }) => isWanted) ? 'missing' : 'localOnly' };
  return { caller, wires: wires.map((wire) => ({ ...wire, isStale: false })), rules: 'current' };
}

/** Whether kube-proxy has had the time to write its rule. */
function isSettled(world: World, { isReady, pod }: Endpoint): boolean {
  return isReady && (pod === undefined || !isBefore(world, readySinceUs(world, pod) + settlingUs));
}

/** A new connection to each port. The rules of a deleted Service may be left, at the address that it had. */
function attemptsOf(world: World, target: string, { from: caller, node, requests }: Caller) {
  const { state } = world.kernel;
  const service = storedObject(state, target)?.object;
  const [pod] = caller.includes('/') ? podsOfEntry(world, caller) : [];
  const isOutside = !pod && caller !== node;
  const last = requests.at(-1);
  const ip = isOutside ? state.hosts.get(node)?.ip : service ? textAt(service, 'spec.clusterIP') : last?.ip;
  if (!ip || ip === 'None' || (pod && !pod.status?.podIP)) return [];
  const ports = service ? valuesAt(service, 'spec.ports') : [{ port: last?.port, nodePort: last?.port }];
  const from = { host: node, fromHost: isOutside ? caller : node, ip };
  const fromPodIp = pod?.spec.hostNetwork ? undefined : pod?.status?.podIP;
  return ports.slice(0, mostPorts).flatMap((each) => {
    const port = Number(textAt(each, isOutside ? 'nodePort' : 'port'));
    const protocol: 'tcp' | 'udp' = textAt(each, 'protocol') === 'UDP' ? 'udp' : 'tcp';
    return port > 0 ? { ...from, fromPodIp, port, protocol } : [];
  });
}

export function followsApi(world: World, node: string): boolean {
  const { state } = world.kernel;
  const proxy = processOf(state, `${node}/kube-proxy`);
  if (!proxy || proxy.paused || hostsOf(world, 'controlPlane').every((host) => isCut(state.network, node, host)))
    return false;
  return [...state.calls.values()].some(({ caller, isAnswered }) => caller === proxy && !isAnswered);
}
