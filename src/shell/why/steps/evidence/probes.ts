/** Tells what a failing probe calls, and what listens in the pod. */

import type { Pod, Probe } from '../../../../sim/k8s/api/types.ts';
import { fact, listOf } from '../../core/facts.ts';
import type { Finding, Investigation } from '../../core/finding.ts';
import { isKind } from '../../core/finding.ts';
import { refTo } from '../../core/object-refs.ts';
import { inPod, kubectl } from '../../readers/places.ts';
import { listensOnLoopback, portsOf } from '../../readers/ports.ts';
import { scriptIndex, VARIABLE } from './command-lines.ts';
import type { Failure } from './failures.ts';
import { aboutWords } from './programs.ts';

export function aboutProbe(context: Investigation, failure: Failure): readonly Finding[] {
  const { pod, container, probe: message } = failure;
  const kind = (['readinessProbe', 'livenessProbe', 'startupProbe'] as const).find((each) =>
    message.toLowerCase().startsWith(each.replace('Probe', ' probe')),
  );
  const probe = kind && container[kind];
  if (kind === undefined || probe === undefined) return [];
  const describe = kubectl('describe', pod);
  const { initialDelaySeconds = 0, periodSeconds = 10, failureThreshold = 3, timeoutSeconds = 1 } = probe;
  const allowed = initialDelaySeconds + periodSeconds * failureThreshold;
  const isStarting = kind === 'startupProbe' || (kind === 'livenessProbe' && container.startupProbe === undefined);
  const isSlow = /deadline exceeded|timed out|Timeout/.test(message);
  const isOpen = isSlow || /statuscode|HTTPS|malformed/.test(message) || portsOf(context, pod).length > 0;
  return [
    ...aboutTarget(context, failure, kind, probe),
    ...(isSlow ? [fact(describe, { kind: 'probeWaits', probe: kind, seconds: timeoutSeconds })] : []),
    ...(isStarting && !isOpen ? [fact(describe, { kind: 'probeAllows', probe: kind, seconds: allowed })] : []),
  ];
}

function aboutTarget(context: Investigation, failure: Failure, kind: string, probe: Probe): readonly Finding[] {
  const { pod, container, probe: message } = failure;
  const describe = kubectl('describe', pod);
  const { httpGet, tcpSocket, grpc, exec } = probe;
  const wanted = (httpGet ?? tcpSocket ?? grpc)?.port;
  if (wanted === undefined)
    return [
      fact(describe, { kind: 'probeRuns', probe: kind, commandLine: (exec?.command ?? []).join(' ') }),
      ...aboutWords(failure, exec?.command ?? []),
      ...unexpandedInProbe(failure, kind, exec?.command ?? []),
    ];
  const host = (httpGet ?? tcpSocket)?.host;
  if (host && pod.spec.hostNetwork !== true)
    return [fact(describe, { kind: 'probeHost', probe: kind, host, node: pod.spec.nodeName ?? '' })];
  const port =
    typeof wanted === 'number' ? wanted : container.ports?.find(({ name }) => name === wanted)?.containerPort;
  if (port === undefined) {
    const names = listOf((container.ports ?? []).flatMap(({ name }) => name ?? []));
    return [fact(describe, { kind: 'probePortName', probe: kind, name: String(wanted), names })];
  }
  const ports = portsOf(context, pod);
  const sockets = inPod(pod, 'netstat -ltn');
  if (!host && !ports.includes(port) && listensOnLoopback(context, pod, port))
    return [fact(sockets, { kind: 'onlyLoopback', subject: refTo(context, pod), port })];
  const isRunning = failure.stored?.state === 'CONTAINER_RUNNING';
  if (isRunning && !ports.includes(port) && message.includes('refused') && pod.spec.hostNetwork !== true)
    return [fact(sockets, { kind: 'probePort', probe: kind, port, ports: ports.join(', ') })];
  const call = httpGet && `GET ${httpGet.path ?? '/'} (${httpGet.scheme ?? 'HTTP'})`;
  const declared = listOf((container.ports ?? []).map(({ containerPort }) => String(containerPort)));
  const others = container.ports?.some(({ containerPort }) => containerPort === port) === true ? '' : declared;
  return [
    fact(describe, { kind: 'probeCalls', probe: kind, call: call ?? (grpc ? 'gRPC' : 'TCP'), port, declared: others }),
  ];
}

function unexpandedInProbe({ pod, container }: Failure, probe: string, words: readonly string[]): readonly Finding[] {
  if (scriptIndex(words) !== undefined) return [];
  const literals = (container.env ?? []).filter(({ valueFrom }) => !valueFrom).map(({ name }) => `$(${name})`);
  const reference = words.flatMap((word) => VARIABLE.exec(word)?.[0] ?? []).find((each) => !literals.includes(each));
  return reference ? [fact(kubectl('describe', pod), { kind: 'unexpandedInProbe', reference, probe })] : [];
}

/** A Service may name the port of its pods. */
export function aboutPortNames(context: Investigation, pod: Pod, found: Finding): readonly Finding[] {
  if (!isKind(found, 'wrongPort') || !/[a-z]/.test(found.target)) return [];
  const names = listOf(pod.spec.containers.flatMap(({ ports = [] }) => ports.flatMap(({ name }) => name ?? [])));
  return [fact(kubectl('describe', pod), { kind: 'portNames', subject: refTo(context, pod), names })];
}
