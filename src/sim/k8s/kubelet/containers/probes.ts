/**
 * Liveness, readiness and startup probes: runs them, and applies the thresholds of consecutive results. `probe-timers.ts` decides when.
 * A probe that keeps passing costs only one request and one reply.
 * @source pkg/kubelet/prober/worker.go, prober.go
 */

import type { ConnectedEvent, ReplyEvent } from '../../../kernel/events.ts';
import type { Io } from '../../../kernel/io.ts';
import { goClientError } from '../../../lib/network/tls-errors.ts';
import type { CriResult } from '../../api/protocols/cri.ts';
import { healthProblem, healthRequest } from '../../api/protocols/grpc-health.ts';
import type { Container, Probe } from '../../api/types.ts';
import type { KubeletMemory } from '../memory.ts';
import { progress } from '../pods/pod-actions.ts';
import { sendToContainer, settle } from '../pods/run-pod-chart.ts';
import {
  type ContainerWorker,
  containerSpec,
  type PodWorker,
  type ProbeKind,
  type ProbeState,
  specifiedGrace,
} from '../pods/worker.ts';
import { recordContainerEvent } from '../record.ts';
import { criRequest } from '../runtime.ts';
import { expandReferences } from './environment.ts';
import {
  absolutePath,
  containerPort,
  type HttpGetAction,
  httpGetRequest,
  httpGetTls,
  localRedirect,
  MAX_REQUESTS,
  type PodResponse,
} from './http-get.ts';
import {
  beginProbes,
  continueProbing,
  endProbes,
  isStillProbed,
  probeOf,
  requestSync,
  takeTick,
} from './probe-timers.ts';
import { withRefusal } from './refusals.ts';

export interface ProbeTag {
  readonly for: 'probe';
  readonly probe: ProbeKind;
  readonly uid: string;
  readonly container: string;
  readonly id: string;
  /** Where redirects have led the request, and how many. */
  readonly redirected?: { readonly to: HttpGetAction; readonly count: number };
}

type ProbeReply = ReplyEvent<unknown, PodResponse> | ConnectedEvent;

const TITLES = { startup: 'Startup', liveness: 'Liveness', readiness: 'Readiness' };

/** Runs a probe whose timer has expired. */
export function probeDue(
  me: KubeletMemory,
  io: Io,
  event: { readonly uid: string; readonly container: string; readonly probe: ProbeKind },
): void {
  const pod = me.pods.get(event.uid);
  const container = pod?.containers.find(({ name }) => name === event.container);
  const state = container?.probes.get(event.probe);
  if (pod === undefined || container === undefined || state?.isActive !== true) return;
  if (container.state !== 'Running' && container.state !== 'Stopping' && !isStillProbed(pod)) {
    endProbes(io, pod, container);
    return;
  }
  const spec = containerSpec(pod.pod, container.name);
  const probe = spec === undefined ? undefined : probeOf(spec, event.probe);
  if (spec === undefined || probe === undefined) return;
  takeTick(io, state);
  // Probes pause while the node's clock stands before the container's start.
  if (io.wallMs() + 1_000 < (container.current?.startedAtMs ?? 0))
    continueProbing(io, pod, container, event.probe, state);
  else runProbe(me, io, pod, container, spec, event.probe, probe);
}

/** Handles the reply to a network probe. */
export function handleProbeReply(me: KubeletMemory, io: Io, tag: ProbeTag, event: ProbeReply): void {
  const pod = me.pods.get(tag.uid);
  const container = pod?.containers.find(({ name }) => name === tag.container);
  const state = container?.probes.get(tag.probe);
  if (pod === undefined || container === undefined || state?.busy !== true || container.current?.id !== tag.id) return;
  const spec = containerSpec(pod.pod, container.name);
  const probe = spec === undefined ? undefined : probeOf(spec, tag.probe);
  if (spec === undefined || probe === undefined) return;
  const { to: httpGet = probe.httpGet, count = 0 } = tag.redirected ?? {};
  const response = event.type === 'REPLY' ? event.body : undefined;
  let problem = problemOf(
    event,
    podAddress(me, pod),
    spec,
    tag.redirected === undefined ? probe : { ...probe, httpGet },
  );
  if (httpGet !== undefined && response !== undefined && problem === undefined && (response.status ?? 0) >= 300) {
    const host = httpGet.host || podAddress(me, pod);
    const to = localRedirect(response, httpGet, host);
    if (to === undefined) {
      const warning = `${TITLES[tag.probe]} probe warning: Probe terminated redirects, Response body: ${response.body ?? ''}`;
      recordContainerEvent(me, io, pod, container, 'Warning', 'ProbeWarning', warning);
    } else if (count + 1 < MAX_REQUESTS) {
      const redirected = { to, count: count + 1 };
      requestPage(io, container, `${host}:${containerPort(spec, to.port)}`, to, { ...tag, redirected }, probe);
      return;
    } else problem = `Get "${to.path}": stopped after ${MAX_REQUESTS} redirects`;
  }
  recordResult(me, io, pod, container, tag.probe, probe, state, problem);
}

const MAX_OUTPUT = 10_240;

function podAddress(me: KubeletMemory, { pod, ip }: PodWorker): string {
  return pod.spec.hostNetwork === true ? (me.config?.nodeIp ?? me.ip) : ip;
}

function requestPage(
  io: Io,
  container: ContainerWorker,
  address: string,
  httpGet: HttpGetAction,
  tag: ProbeTag,
  probe: Probe,
): void {
  const timeoutMs = (probe.timeoutSeconds ?? 1) * 1_000;
  io.request(address, httpGetRequest(httpGet, address, 'probe'), {
    tag,
    timeoutMs,
    isNewConnection: true,
    tls: httpGetTls(httpGet, container),
  });
}

/** Handles the result of an exec probe. */
export function handleExecProbeReply(
  me: KubeletMemory,
  io: Io,
  pod: PodWorker,
  container: ContainerWorker,
  kind: ProbeKind,
  result: CriResult<'ExecSync'>,
): void {
  const state = container.probes.get(kind);
  const spec = containerSpec(pod.pod, container.name);
  const probe = spec === undefined ? undefined : probeOf(spec, kind);
  if (state?.busy !== true || probe === undefined) return;
  recordResult(me, io, pod, container, kind, probe, state, commandProblem(result, probe));
}

/** A command that could not be run gives no result; one that times out is a failure. @source pkg/probe/exec/exec.go */
function commandProblem(result: CriResult<'ExecSync'>, probe: Probe): Problem {
  if (result.ok)
    return result.exitCode === 0 ? undefined : (result.stdout + result.stderr).slice(0, MAX_OUTPUT).trimEnd();
  if (!result.error.includes('DeadlineExceeded')) return { errored: result.error };
  const command = (probe.exec?.command ?? []).join(' ');
  return `command timed out: "${command}" timed out after ${probe.timeoutSeconds ?? 1}s`;
}

/** A string is a failure. `errored` means that the probe could not be run, so its result is unknown. */
type Problem = string | { readonly errored: string } | undefined;

function recordResult(
  me: KubeletMemory,
  io: Io,
  pod: PodWorker,
  container: ContainerWorker,
  kind: ProbeKind,
  probe: Probe,
  state: ProbeState,
  problem: Problem,
): void {
  continueProbing(io, pod, container, kind, state);
  const passing = problem === undefined;
  countResult(container, kind, passing ? 'successful' : 'failed');
  // Fast path: the probe passes, as before.
  if (passing && state.passing === true && state.result === true) return;
  if (typeof problem === 'string')
    recordContainerEvent(me, io, pod, container, 'Warning', 'Unhealthy', `${TITLES[kind]} probe failed: ${problem}`);
  else if (problem !== undefined) {
    const message = `${TITLES[kind]} probe errored and resulted in unknown state: ${problem.errored}`;
    recordContainerEvent(me, io, pod, container, 'Warning', 'Unhealthy', message);
    return;
  }
  state.streak = state.passing === passing ? state.streak + 1 : 1;
  state.passing = passing;
  if (state.streak < (passing ? (probe.successThreshold ?? 1) : (probe.failureThreshold ?? 3))) return;
  const before = state.result;
  state.result = passing;
  if (kind === 'readiness') {
    if (before !== passing && container.state !== 'Running') me.dirty.add(pod.uid);
    if (container.ready !== passing) {
      container.ready = passing;
      me.dirty.add(pod.uid);
      io.note({ kind: 'readinessChanged', container: container.name, pod: pod.key, isReady: passing });
      requestSync(io, pod);
    }
  } else if (!passing) {
    state.streak = 0;
    fail(me, io, pod, container, kind, probe);
  } else if (kind === 'startup') started(me, io, pod, container);
}

function countResult(container: ContainerWorker, kind: ProbeKind, result: string): void {
  container.probeCounts ??= {};
  const counts = container.probeCounts[TITLES[kind]] ?? {};
  counts[result] = (counts[result] ?? 0) + 1;
  container.probeCounts[TITLES[kind]] = counts;
}

function started(me: KubeletMemory, io: Io, pod: PodWorker, container: ContainerWorker): void {
  container.started = true;
  endProbes(io, pod, container, ['startup']);
  beginProbes(me, io, pod, container);
  progress({ me, io, pod });
  settle(me, io, pod);
}

function fail(
  me: KubeletMemory,
  io: Io,
  pod: PodWorker,
  container: ContainerWorker,
  kind: ProbeKind,
  probe: Probe,
): void {
  const policy = containerSpec(pod.pod, container.name)?.restartPolicy ?? pod.pod.spec.restartPolicy;
  const again = policy === 'Never' ? '' : ', will be restarted';
  container.replaced = policy !== 'Never';
  const graceSeconds = probe.terminationGracePeriodSeconds ?? specifiedGrace(pod);
  const what = `${container.name} failed ${kind} probe`;
  const message = container.kind === 'sidecar' ? `Init container ${what}` : `Container ${what}${again}`;
  sendToContainer(me, io, pod, container, { type: 'KILL', message, graceSeconds });
}

function runProbe(
  me: KubeletMemory,
  io: Io,
  pod: PodWorker,
  container: ContainerWorker,
  spec: Container,
  kind: ProbeKind,
  probe: Probe,
): void {
  const tag: ProbeTag = {
    for: 'probe',
    probe: kind,
    uid: pod.uid,
    container: container.name,
    id: container.current?.id ?? '',
  };
  const timeoutMs = (probe.timeoutSeconds ?? 1) * 1_000;
  const options = { tag, timeoutMs, isNewConnection: true };
  const ip = podAddress(me, pod);
  const { httpGet, tcpSocket, grpc } = probe;
  const port = containerPort(spec, httpGet?.port ?? tcpSocket?.port ?? grpc?.port ?? 1);
  if (typeof port === 'string') {
    const state = container.probes.get(kind);
    if (state !== undefined) recordResult(me, io, pod, container, kind, probe, state, { errored: port });
  } else if (httpGet !== undefined) requestPage(io, container, `${httpGet.host || ip}:${port}`, httpGet, tag, probe);
  else if (tcpSocket !== undefined) io.connect(`${tcpSocket.host || ip}:${port}`, options);
  else if (grpc !== undefined) io.request(`${ip}:${port}`, healthRequest(grpc.service ?? ''), options);
  else {
    const request = { method: 'ExecSync', id: tag.id, command: staticCommand(spec, probe) } as const;
    const purpose = { uid: pod.uid, container: container.name, detail: `probe/${kind}` };
    criRequest<'ExecSync'>(io, request, purpose, timeoutMs);
  }
}

/**
 * In a probe's command, a reference gives the variable's `value` as it is written in the pod spec, so one with `valueFrom` is empty.
 * @source pkg/kubelet/container/helpers.go ExpandContainerCommandOnlyStatic
 */
function staticCommand({ env = [] }: Container, probe: Probe): readonly string[] {
  const command = probe.exec?.command ?? [];
  if (!command.some((word) => word.includes('$('))) return command;
  const values = new Map(env.map(({ name, value = '' }) => [name, value]));
  return command.map((word) => expandReferences(word, (name) => values.get(name)));
}

function problemOf(event: ProbeReply, ip: string, spec: Container, probe: Probe): Problem {
  const { error } = event;
  const response = event.type === 'REPLY' ? event.body : undefined;
  if (probe.grpc !== undefined) return healthProblem(response, `${ip}:${probe.grpc.port}`, probe.timeoutSeconds ?? 1);
  if (probe.httpGet === undefined) return error;
  if (error === undefined && typeof response?.status === 'number') return statusProblem(response.status, response.body);
  const { host, port, path, scheme = 'HTTP' } = probe.httpGet;
  const where = `${scheme.toLowerCase()}://${host || ip}:${containerPort(spec, port)}${absolutePath(path)}`;
  return `Get "${where}": ${requestError(error)}`;
}

function statusProblem(status: number, body: unknown): Problem {
  if (status >= 200 && status < 400) return undefined;
  return withRefusal(`HTTP probe failed with statuscode: ${status}`, typeof body === 'string' ? body : '');
}

/** @param error  undefined if the server answered with something other than HTTP */
function requestError(error: string | undefined): string {
  if (error === undefined) return 'malformed HTTP response';
  const isTimeout = error.includes('deadline') || error.includes('timeout');
  return isTimeout
    ? 'context deadline exceeded (Client.Timeout exceeded while awaiting headers)'
    : goClientError(error);
}
