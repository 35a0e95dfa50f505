/** Explains containers that have started, but exit, fail their probes, or never end. */

import type { EndCause } from '../../../../sim/cluster/observe/unready/cause.ts';
import type { Findings } from '../../../../sim/diagnosis/finding.ts';
import { refersTo } from '../../../../sim/diagnosis/refs.ts';
import { matchesSelector, selectorOfMap } from '../../../../sim/k8s/api/selector.ts';
import type { Pod, Service } from '../../../../sim/k8s/api/types.ts';
import { askAddons } from '../../core/addon-rules.ts';
import { deepest } from '../../core/deepest.ts';
import { type Finding, finding, type Investigation, machineOfNode, withRetired } from '../../core/finding.ts';
import { refTo } from '../../core/object-refs.ts';
import { errorIn } from '../../readers/log-lines.ts';
import { loggedErrors, logOf, remarksOn } from '../../readers/logs.ts';
import { lastChangeToDependencies } from '../../readers/owners.ts';
import { type Retired, retiredFlags } from '../../retired/then-and-now.ts';
import { whyPodIsDenied } from '../control-plane/denied.ts';
import { whyLostLog } from '../control-plane/etcd-data.ts';
import { whyNoRange, whySharedAddress } from '../control-plane/pod-addresses.ts';
import { whyKilledForNode } from '../memory/memory.ts';
import { whyFirewallOnWay } from '../network/test-packets.ts';
import { whyOverloaded } from '../overload/overload.ts';
import { whyCircle } from './circles.ts';
import { whyRefused } from './confinement.ts';
import { whyDependency, whyNoAccess, whyNotProbed, whyWaiting } from './dependencies.ts';
import { odditiesOf } from './oddities.ts';

/** @param warning  the message of the failed probe; empty if none has failed yet */
export function whyUnready(context: Investigation, pod: Pod, warning: string): Finding {
  const errors = loggedErrors(context, pod);
  const logged = [...logOf(context, pod).slice(-3), ...errors.map(({ text }) => text)].join('\n');
  const known =
    askAddons(({ podNetwork }) =>
      podNetwork?.whyNotReady?.(context, machineOfNode(context, pod.spec.nodeName), warning),
    ) ?? whyPodIsDenied(context, pod);
  const cause = mechanismOf(context, pod, `${warning}\n${logged}`, known, whyTimedOut(context, pod, warning));
  // Errors that a program logs while it starts are not the reason if no probe has run yet.
  const unprobed = cause === undefined && warning === '' ? whyNotProbed(context, pod) : undefined;
  if (unprobed !== undefined)
    return finding({ kind: 'podNotReady', subject: refTo(context, pod), error: '' }, unprobed);
  const ofComponent = cause === undefined ? whyLoggedError(context, pod) : undefined;
  const remarks = (known ?? ofComponent) ? [] : remarksOn(errors, warning);
  return finding(
    { kind: 'podNotReady', subject: refTo(context, pod), error: warning },
    ...remarks,
    cause ??
      ofComponent ??
      (errors.length === 0 ? whyWaiting(context, pod) : undefined) ??
      lastChangeToDependencies(context, pod),
  );
}

export function whyInitRuns(context: Investigation, pod: Pod, container: string): Finding {
  const error = lastLog(context, pod, container);
  return finding(
    { kind: 'initRuns', subject: refTo(context, pod), container, error },
    mechanismOf(context, pod, error) ?? whyWaiting(context, pod) ?? lastChangeToDependencies(context, pod),
  );
}

/**
 * Asks the rules that all these failures share.
 * @param said  what the pod and its probes have written
 * @param particular  the answers of the rules for one kind of failure
 */
function mechanismOf(context: Investigation, pod: Pod, said: string, ...particular: Findings): Finding | undefined {
  const own = deepest(...particular, ...odditiesOf(context, pod, said));
  // A pod that fails by itself may also make calls that fail. Following the calls of a circle would only lead back here.
  const found = own ?? whyCircle(context, pod, said) ?? whyDependency(context, pod, said);
  return found && isOwnEffect(context, pod, found) ? undefined : found;
}

/** That its own Service has no ready pods follows from the failure of a pod, and does not explain it. */
function isOwnEffect(context: Investigation, { metadata }: Pod, { kind, subject, because }: Finding): boolean {
  if (kind !== 'noReadyPods' || because.length > 0) return false;
  const service = context.objects<Service>('services').find((each) => refersTo(subject, each));
  if (service === undefined || service.metadata.namespace !== metadata.namespace) return false;
  return matchesSelector(selectorOfMap(service.spec.selector), metadata.labels);
}

/** @param run  whose log to quote: the container's name, or `NAME/RESTARTS` for an earlier run */
export function whyEnded(context: Investigation, pod: Pod, ended: EndCause, run = ended.container.spec.name): Finding {
  const { container, end, message, mistake } = ended;
  if (ended.kind === 'killed') return whyKilled(context, pod, message);
  const { name } = container.spec;
  const subject = refTo(context, pod);
  // A container that could not start has no log.
  const startError = /\bexec\b|mounting/.test(message) ? message : undefined;
  const reason = `${end.reason ?? ''}, exit code ${end.exitCode}`;
  const log = lastLog(context, pod, run);
  const cause = /pod cidr/i.test(log) ? whyNoRange(context, pod.spec.nodeName ?? '') : whySharedAddress(context, pod);
  const kind = pod.spec.restartPolicy === 'Never' ? 'containerEnded' : 'containerEnds';
  const isMember = name === 'etcd' && pod.spec.hostNetwork === true;
  const lostLog = isMember ? whyLostLog(context, machineOfNode(context, pod.spec.nodeName), log) : undefined;
  if (lostLog !== undefined) return finding({ kind, subject, how: reason, error: log, hasRun: true }, ...lostLog);
  return withRetired(
    finding(
      { kind, subject, how: reason, error: startError ?? log, hasRun: startError === undefined },
      whyKilledForNode(context, pod, container.status) ??
        mechanismOf(context, pod, log, cause, whyRefused(context, pod, name, mistake)) ??
        lastChangeToDependencies(context, pod),
      ...((/forbidden/i.test(log) ? whyPodIsDenied(context, pod)?.because : undefined) ?? []),
    ),
    retiredFlagsOf(pod, log),
  );
}

/** @param probe  the message of the failed liveness or startup probe */
function whyKilled(context: Investigation, pod: Pod, probe: string): Finding {
  const errors = loggedErrors(context, pod);
  const said = [probe, ...errors.map(({ text }) => text)].join(' ');
  // The queue has ended with the container, so only the other pods can show it.
  const overload = whyTimedOut(context, pod, probe);
  return finding(
    { kind: 'probeKills', subject: refTo(context, pod), error: probe },
    ...remarksOn(errors, probe),
    overload && { ...overload, because: [], isRemark: true },
    mechanismOf(context, pod, said, whyProbeDropped(context, pod, probe)) ?? lastChangeToDependencies(context, pod),
  );
}

/** @param message  of the failed probe */
function whyTimedOut(context: Investigation, pod: Pod, message: string): Finding | undefined {
  return message.includes('context deadline exceeded') ? whyOverloaded(context, pod) : undefined;
}

/** @param message  of the failed probe */
function whyProbeDropped(context: Investigation, { spec, status }: Pod, message: string): Finding | undefined {
  const [, port] = /Get "https?:\/\/[^/]*:(\d+)/.exec(message) ?? [];
  return port === undefined
    ? undefined
    : whyFirewallOnWay(context, machineOfNode(context, spec.nodeName), `${status?.podIP}:${port}`);
}

/** The flags that the Kubernetes components in a pod no longer accept. */
function retiredFlagsOf({ spec }: Pod, log: string): readonly Retired[] {
  return spec.containers.flatMap(({ command = [], args = [] }) => {
    const program = command[0]?.split('/').at(-1) ?? '';
    return retiredFlags(program, [log, ...command, ...args].join(' '));
  });
}

/** A quoted value with a line break spreads one message over two lines. */
function lastLog(context: Investigation, pod: Pod, container: string): string {
  const [last = '', before = ''] = logOf(context, pod, container).toReversed();
  const isContinued = ['"', "'"].some((quote) => last.startsWith(quote) && before.split(quote).at(-2)?.endsWith(' '));
  return (isContinued ? `${before}\n${last}` : last).replace(KLOG_HEADER, '').trim();
}

const KLOG_HEADER = /^[EF]\d{4} [\d:.]+ +\d+ \S+\] /;

/** The newest error that a running container has logged. */
function whyLoggedError(context: Investigation, pod: Pod): Finding | undefined {
  const line = logOf(context, pod).findLast((text) => KLOG_HEADER.test(text) || text.includes('[ERROR]'));
  if (line === undefined) return undefined;
  return finding(
    { kind: 'componentSays', subject: refTo(context, pod), error: errorIn(line) },
    whyNoAccess(context, pod, line) ?? lastChangeToDependencies(context, pod),
  );
}
