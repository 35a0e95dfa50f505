/** Tells the way of a request hop by hop, up to the first that broke, each with the command that shows it. */

import { failedCallOf, hasFailed, type Way } from '../../../../sim/cluster/observe/requests/ways.ts';
import { machineRef } from '../../../../sim/diagnosis/refs.ts';
import { joinHostPort } from '../../../../sim/lib/address.ts';
import { statusText } from '../../../../sim/lib/network/http.ts';
import { type Finding, type Investigation, remark, type Statement } from '../../core/finding.ts';
import { refTo } from '../../core/object-refs.ts';
import { type FailedHop, failedHopOf } from '../../readers/failed-hop.ts';
import {
  calledName,
  describeRequest,
  destinationOf,
  inPod,
  kubectl,
  narrowHopOf,
  onMachine,
  PORT_FORWARD,
  placeRef,
  podAt,
  podOf,
  routeOf,
  serviceOf,
  serviceWithRule,
} from '../../readers/places.ts';
import { policiesBetween } from '../network/policies.ts';
import { isPolicyChain } from '../network/test-packets.ts';
import type { Result } from './kinds.ts';

type HopKind = NonNullable<Finding['hop']>['kind'];

interface Hop {
  readonly kind: HopKind;
  readonly isOk: boolean;
  readonly statement: Statement;
  readonly command: string | undefined;
}

/** Images can call each other in a circle, and a page can make many calls. */
const MAX_DEPTH = 8;
const MAX_CALLS = 4;

/** The last whose `nslookup` uses the search domains as other programs do. */
const SEARCHING_BUSYBOX = 'busybox:1.28';

export function hopsOf(context: Investigation, way: Way, depth = 0): readonly Finding[] {
  const asFinding = ({ kind, isOk, statement, command }: Hop): Finding => ({
    ...remark(statement),
    hop: { kind, isOk, depth },
    ...(command !== undefined && { command }),
  });
  const there = hopsToServer(context, way);
  const broken = there.findIndex(({ isOk }) => !isOk);
  if (broken >= 0) return there.slice(0, broken + 1).map(asFinding);
  const failed = failedCallOf(way);
  const calls = depth < MAX_DEPTH ? way.calls.filter((call) => call === failed || !hasFailed(call)) : [];
  const shown = failed === undefined ? calls : calls.slice(0, calls.indexOf(failed) + 1);
  const nested = shown.slice(-MAX_CALLS).flatMap((call) => [
    asFinding(way.server?.program === PORT_FORWARD ? forwardHop(call) : callHop(context, call)),
    // Of several calls, only the one that matters is spelled out.
    ...(call === shown.at(-1) ? hopsOf(context, call, depth + 1) : []),
  ]);
  return [...there.map(asFinding), ...nested, ...(failed === undefined ? [asFinding(answerHop(context, way))] : [])];
}

function hopsToServer(context: Investigation, way: Way): readonly Hop[] {
  return [nameHop, addressHop, ruleHop, filterHop, portHop, routeHop].flatMap((hopOf) => hopOf(context, way) ?? []);
}

function nameHop(context: Investigation, way: Way): Hop | undefined {
  const { name: lookup, ip, from } = way;
  if (lookup === undefined) return undefined;
  const name = calledName(way);
  const query = lookup.name.endsWith('.') ? lookup.name : name;
  const pod = podOf(context, from);
  const command =
    pod === undefined
      ? onMachine(from.host, `getent hosts ${name}`)
      : inPod(pod, `nslookup ${query}`, SEARCHING_BUSYBOX);
  const { code } = lookup.failure ?? {};
  const failure: Statement = code ? { kind: 'hopNoName', name, code } : { kind: 'hopNoNameServer', name };
  const statement: Statement = code === undefined ? { kind: 'hopName', name, ip } : failure;
  return { kind: 'name', isOk: code === undefined, statement, command };
}

function addressHop(context: Investigation, way: Way): Hop | undefined {
  const called = serviceOf(context, way);
  if (called === undefined) return isNobodys(context, way) ? nobodysAddress(way) : undefined;
  const { service, hasPort } = called;
  const statement: Statement = hasPort
    ? { kind: 'hopService', address: joinHostPort(way.ip, way.port), service: refTo(context, service) }
    : { kind: 'hopNoPort', service: refTo(context, service), port: way.port };
  return { kind: 'address', isOk: hasPort || way.server !== undefined, statement, command: kubectl('get', service) };
}

function isNobodys(context: Investigation, way: Way): boolean {
  const { packet, ip } = way;
  const isUntouched = packet?.translation === undefined && packet?.filters.every(({ passes }) => passes) === true;
  const isKnown = context.state.hostByIp.has(ip) || ip.startsWith('127.') || podAt(context, ip) !== undefined;
  return way.server === undefined && isUntouched && !isKnown;
}

function nobodysAddress({ ip }: Way): Hop {
  const command = 'kubectl get services,pods,nodes -A -o wide';
  return { kind: 'address', isOk: false, statement: { kind: 'hopNobodys', ip }, command };
}

function ruleHop(_context: Investigation, { packet }: Way): Hop | undefined {
  if (packet?.translation === undefined) return undefined;
  const { host, text, ip, port } = packet.translation;
  const to = joinHostPort(ip, port);
  const list = text.startsWith('nft:') ? 'nft list ruleset' : 'iptables-save';
  return {
    kind: 'rule',
    isOk: true,
    statement: { kind: 'hopRule', host, to },
    command: onMachine(host, `sudo ${list} | grep -w ${ip}`),
  };
}

/** The NetworkPolicies on the way, or whatever else has stopped the packet. */
function filterHop(context: Investigation, way: Way): Hop | undefined {
  const { packet } = way;
  if (packet === undefined) return undefined;
  const { pod, port } = destinationOf(context, way);
  const stop = packet.filters.find(({ passes }) => !passes);
  const isStopped = packet.outcome !== 'delivered' && packet.outcome !== 'refused';
  const protocol = way.sent.protocol.toUpperCase();
  const isByPolicy = stop !== undefined && isPolicyChain(stop.chain);
  const policies = policiesBetween(context, podOf(context, way.from), pod && { pod, port, protocol }, isByPolicy);
  const [first] = policies;
  const names = policies.map((policy) => refTo(context, policy));
  if (isByPolicy || (first !== undefined && !isStopped)) {
    const statement: Statement = isByPolicy
      ? { kind: 'hopDenied', policies: names }
      : { kind: 'hopAllowed', policies: names };
    const command = first === undefined ? 'kubectl get networkpolicies -A' : kubectl('describe', first);
    return { kind: 'policy', isOk: !isByPolicy, statement, command };
  }
  if (!isStopped) return undefined;
  const service = serviceOf(context, way)?.service;
  if (service !== undefined && /no (local )?endpoints|no-endpoint/.test(stop?.text ?? ''))
    return {
      kind: 'rule',
      isOk: false,
      statement: { kind: 'hopNoEndpoints', host: packet.host, service: refTo(context, service) },
      command: kubectl('describe', service),
    };
  const failed = failedHopOf(packet.trip, serviceWithRule(context, way));
  return failed && lostHop(failed);
}

function lostHop({ lost, look }: FailedHop): Hop {
  return { kind: 'rule', isOk: false, statement: { kind: 'hopLost', ...lost }, command: onMachine(lost.host, look) };
}

function portHop(context: Investigation, way: Way): Hop | undefined {
  const { server, from } = way;
  const { pod: reached, port } = destinationOf(context, way);
  if (server !== undefined) {
    const command =
      reached === undefined ? onMachine(server.host, 'sudo ss -ltnp') : kubectl('get', reached, '-o wide');
    return {
      kind: 'pod',
      isOk: true,
      statement: { kind: 'hopListens', server: placeRef(context, server), port: server.port },
      command,
    };
  }
  const isLocal = way.ip === '127.0.0.1';
  const pod = isLocal ? podOf(context, from) : reached;
  const host = isLocal ? from.host : (way.packet?.host ?? context.state.hostByIp.get(way.ip));
  const command = pod === undefined ? host && onMachine(host, 'sudo ss -ltnp') : inPod(pod, 'netstat -ltn');
  return {
    kind: 'port',
    isOk: false,
    statement: { kind: 'hopNobody', place: pod === undefined ? machineRef(host ?? way.ip) : refTo(context, pod), port },
    command,
  };
}

function routeHop(context: Investigation, way: Way): Hop | undefined {
  const { route, asked } = way;
  if (route === undefined || !('path' in asked)) return undefined;
  const object = routeOf(context, way);
  if (object !== undefined)
    return {
      kind: 'route',
      isOk: true,
      statement: { kind: 'hopRoute', route: refTo(context, object), path: route.path ?? '/' },
      command: kubectl('describe', object),
    };
  const statement: Statement = { kind: 'hopNoRoute', target: `${asked.host.replace(/:\d+$/, '')}${asked.path}` };
  return hasFailed(way) ? { kind: 'route', isOk: false, statement, command: 'kubectl get ingresses -A' } : undefined;
}

function forwardHop({ from, port }: Way): Hop {
  return { kind: 'call', isOk: true, statement: { kind: 'hopForward', node: from.host, port }, command: 'jobs' };
}

function callHop(context: Investigation, call: Way): Hop {
  const pod = podOf(context, call.from);
  return {
    kind: 'call',
    isOk: true,
    statement: { kind: 'hopCall', caller: placeRef(context, call.from), request: describeRequest(call) },
    command: pod && kubectl('logs', pod),
  };
}

function answerHop(context: Investigation, way: Way): Hop {
  const narrow = narrowHopOf(way);
  if (narrow !== undefined) return lostHop(narrow);
  const { server = way.from, answer } = way;
  const pod = podOf(context, server);
  const statement: Statement =
    answer === undefined
      ? { kind: 'hopSilent', server: placeRef(context, server) }
      : { kind: isUntrusted(way) ? 'hopUntrusted' : 'hopAnswer', server: placeRef(context, server), ...resultOf(way) };
  return { kind: 'answer', isOk: answer?.isFailure === false, statement, command: pod && kubectl('logs', pod) };
}

/** Whether the client has rejected the server's certificate. */
export function isUntrusted({ answer }: Way): boolean {
  return answer?.isFromServer === false && answer.error?.includes('failed to verify certificate') === true;
}

export function resultOf({ answer }: Way): Result {
  if (answer === undefined) return { result: '' };
  const { status, error } = answer;
  if (status !== undefined) return { result: `${status} ${statusText(status)}`.trim() };
  if (error === undefined) return { result: 'OK' };
  return { result: '', error: error.replace(/^dial \w+( \S+)?: (connect: )?/, '') };
}
