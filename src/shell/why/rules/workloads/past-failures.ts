/** Finds pods that have failed lately, although they or their replacements are ready now. */

import { endCause, endedWithMachine } from '../../../../sim/cluster/observe/unready/ends.ts';
import { containersOf, examined, surroundingsOf } from '../../../../sim/cluster/observe/unready/surroundings.ts';
import type { ContainerStatus, Pod } from '../../../../sim/k8s/api/types.ts';
import { wallMs } from '../../../../sim/kernel/kernel.ts';
import { parseTime } from '../../../../sim/lib/time/time.ts';
import { MILLISECOND } from '../../../../sim/lib/units.ts';
import { lastChangeUs } from '../../changes/past-inputs.ts';
import { type Finding, finding, type Investigation, machineOfNode, processOfContainer } from '../../core/finding.ts';
import { refTo } from '../../core/object-refs.ts';
import { linesOf } from '../../readers/logs.ts';
import { lastChangeToOwner, lastWarning } from '../../readers/owners.ts';
import { hasFilledNode, whoTookMemory } from '../memory/memory.ts';
import { whyEnded } from './failing.ts';

/** A shorter run that failed is usually a start before the program's dependencies. */
const STEADY_RUN_MS = 20_000;
const RECENT_US = 600_000_000;

/** A pod that is ready now, but whose container has crashed although nobody had changed anything. */
export function whyCrashed(context: Investigation, pod: Pod): Finding | undefined {
  // An API server waits that long for etcd before it gives up.
  const steadyMs = pod.metadata.labels?.['tier'] === 'control-plane' ? 2 * STEADY_RUN_MS : STEADY_RUN_MS;
  const crashed = pod.status?.containerStatuses?.find(({ name, restartCount = 0, lastState }) => {
    const { exitCode = 0, startedAt, finishedAt } = lastState?.terminated ?? {};
    if (endedWithMachine(lastState?.terminated)) return false;
    if (exitCode === 0 || !((parseTime(finishedAt) ?? Number.NaN) - (parseTime(startedAt) ?? Number.NaN) >= steadyMs))
      return false;
    const lines = linesOf(context, pod, `${name}/${restartCount - 1}`);
    return (lines[0]?.at ?? 0) > lastChangeUs(context) && (lines.at(-1)?.at ?? 0) > context.askedUs - RECENT_US;
  });
  return crashed && whyLastRunEnded(context, pod, crashed);
}

function whyLastRunEnded(context: Investigation, pod: Pod, status: ContainerStatus): Finding | undefined {
  const container = containersOf(pod).find((each) => each.status === status);
  const cause = container && endCause(examined(surroundingsOf(context.state), pod), container);
  return cause && whyEnded(context, pod, cause, `${status.name}/${(status.restartCount ?? 0) - 1}`);
}

const MAX_RUN_MS = 300_000;

/** A pod that is ready now may be between two restarts, until its container has run clearly longer than last time. */
export function whyRestarted(context: Investigation, pod: Pod): Finding | undefined {
  const restarted = pod.status?.containerStatuses?.find((status) => {
    const last = status.lastState?.terminated;
    const [from = 0, to] = [last?.startedAt, last?.finishedAt].map((each) => parseTime(each));
    if (to === undefined || endedWithMachine(last)) return false;
    // The process knows its real age. The start time in the status is wrong if the machine's clock has been set since.
    const startedUs = processOfContainer(context, status)?.startedAt;
    const suspectedUs = Math.min(to - from + STEADY_RUN_MS, MAX_RUN_MS) * MILLISECOND;
    return startedUs !== undefined && context.state.now - startedUs < suspectedUs;
  });
  if (restarted === undefined) return whyFlaps(context, pod);
  const ended = whyLastRunEnded(context, pod, restarted);
  return ended && { ...ended, mustRecur: true };
}

/** How long a pod that has become ready late in its life is suspected of being so only at times. */
const FLAP_MS = 60_000;

function whyFlaps(context: Investigation, pod: Pod): Finding | undefined {
  const nowMs = wallMs(context.state, machineOfNode(context, pod.spec.nodeName));
  const ready = pod.status?.conditions?.find(({ type, status }) => type === 'Ready' && status === 'True');
  const sinceMs = parseTime(ready?.lastTransitionTime) ?? 0;
  const startsMs = (pod.status?.containerStatuses ?? []).map(({ state }) => parseTime(state?.running?.startedAt) ?? 0);
  // A time in the future means that the clock has gone back since.
  if (sinceMs > nowMs || nowMs - sinceMs > FLAP_MS || sinceMs - Math.max(...startsMs) < FLAP_MS) return undefined;
  const probe = lastWarning(context, pod, (message) => message.startsWith('Readiness probe failed'));
  return probe === ''
    ? undefined
    : { ...finding({ kind: 'flaps', subject: refTo(context, pod), error: probe }), mustRecur: true };
}

/** A pod that has outgrown a limit of its own, or its node. Its replacement will do the same, unless the workload has changed since. */
export function whyOutgrown(context: Investigation, pod: Pod): Finding | undefined {
  const { reason, message = '', startTime } = pod.status ?? {};
  if (reason !== 'Evicted' || !(/exceed(s|ed) (the|its) .*limit/.test(message) || hasFilledNode(context, pod)))
    return undefined;
  const input = lastChangeToOwner(context, pod);
  const ageMs = wallMs(context.state, machineOfNode(context, pod.spec.nodeName)) - (parseTime(startTime) ?? Number.NaN);
  // Timestamps are cut to whole seconds.
  if ((input?.atUs ?? 0) > context.state.now - (ageMs - 1_000) * 1_000) return undefined;
  const [taker = input] = whoTookMemory(context, pod);
  return finding({ kind: 'podWaits', subject: refTo(context, pod), reason, error: message }, taker);
}
