/** Finds the probe that a container fails, and the part of it that is wrong. */

import type { Probe } from '../../../k8s/api/types.ts';
import { type ContainerCause, fieldOf, type Mistake, type PlacedContainer, wrongValue } from './cause.ts';
import { type Examined, lastWarningOf, type PodEvent } from './surroundings.ts';

const TITLES = { startupProbe: 'Startup', readinessProbe: 'Readiness', livenessProbe: 'Liveness' } as const;
/** A shorter delay is part of a normal start. */
const LONG_DELAY_SECONDS = 60;

type ProbeName = keyof typeof TITLES;

interface ProbeFailure {
  readonly name: ProbeName;
  readonly event: PodEvent;
}

/** For a container that runs. Until its startup probe has passed, the kubelet runs no other. */
export function probeCause(subject: Examined, container: PlacedContainer): ContainerCause {
  const name = container.spec.startupProbe && container.status?.started !== true ? 'startupProbe' : 'readinessProbe';
  const failure = lastFailure(subject, container, [name]);
  if (failure) {
    const { event } = failure;
    const mistake = probeMistake(subject, container, failure);
    return { kind: 'probeFails', container, message: event.message, warning: event, mistake };
  }
  const isLate = (container.spec[name]?.initialDelaySeconds ?? 0) >= LONG_DELAY_SECONDS;
  const delay: Mistake = { kind: 'probeDelay', field: fieldOf(container, name, 'initialDelaySeconds') };
  return { kind: 'probeFails', container, message: '', mistake: isLate ? delay : undefined };
}

export function lastFailure(
  subject: Examined,
  container: PlacedContainer,
  names: readonly ProbeName[],
): ProbeFailure | undefined {
  const nameOf = ({ message }: PodEvent) => names.find((name) => message.startsWith(`${TITLES[name]} probe `));
  const event = lastWarningOf(subject, container, (each) => nameOf(each) !== undefined);
  const name = event && nameOf(event);
  return name && { name, event };
}

/** A timeout, or an error of the program, may be the right answer of a right probe. */
export function probeMistake(
  subject: Examined,
  container: PlacedContainer,
  { event: { message }, name }: ProbeFailure,
): Mistake | undefined {
  const probe: Probe = container.spec[name] ?? {};
  const handler = (['httpGet', 'tcpSocket', 'grpc'] as const).find((each) => probe[each]);
  const openPorts = subject.cluster.portsOf?.(subject.pod, container.spec.name) ?? [];
  if (handler === undefined) {
    const called = /(?:127\.0\.0\.1|localhost)(?::| port )(\d+)/.exec(message)?.[1];
    const callsOtherPort = called !== undefined && openPorts.length > 0 && !openPorts.includes(Number(called));
    const isWrong =
      callsOtherPort ||
      /not found|no such file/i.test(message) ||
      /^(false|test)$/.test(probe.exec?.command?.[0] ?? '');
    return isWrong ? wrongValue(fieldOf(container, name, 'exec', 'command')) : undefined;
  }
  const field = (last: string) => fieldOf(container, name, handler, last);
  const { ports: declared = [] } = container.spec;
  const wanted = probe[handler]?.port;
  const port = typeof wanted === 'number' ? wanted : declared.find((each) => each.name === wanted)?.containerPort;
  if (port === undefined) return wrongValue(field('port'));
  if (/HTTP response to HTTPS|malformed HTTP/.test(message)) return wrongValue(field('scheme'));
  const isRefused = message.includes('connection refused');
  const isMissing = message.endsWith('statuscode: 404');
  if (isRefused && (probe.httpGet ?? probe.tcpSocket)?.host) return wrongValue(field('host'));
  if ((isRefused || isMissing) && openPorts.length > 0 && !openPorts.includes(port)) {
    // A named port has its number in the container's list.
    const index = declared.findIndex((each) => each.name === wanted);
    const number = index < 0 ? field('port') : fieldOf(container, 'ports', index, 'containerPort');
    return { kind: 'probePort', port, openPorts, field: number };
  }
  if (isMissing) return { kind: 'probePath', field: field('path') };
  // A container that the probe has stopped has no open ports to compare with.
  if (!isRefused || container.status?.state?.running) return undefined;
  if (declared.length > 0 && !declared.some(({ containerPort }) => containerPort === port))
    return wrongValue(field('port'));
  return container.spec.command || container.spec.args ? undefined : wrongValue(fieldOf(container, name));
}
