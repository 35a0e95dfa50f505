/** Requests that wait for the CPU in the pods of a workload, and what keeps them from getting more of it. */

import { objectsOf } from '../../../../sim/cluster/observe/objects.ts';
import type { Memories } from '../../../../sim/cluster/observe/processes.ts';
import { type Way, waysOf } from '../../../../sim/cluster/observe/requests/ways.ts';
import { runsIn } from '../../../../sim/diagnosis/diagnosis.ts';
import { componentRef } from '../../../../sim/diagnosis/refs.ts';
import type { KubeObject, Pod } from '../../../../sim/k8s/api/types.ts';
import type { Process } from '../../../../sim/kernel/state.ts';
import { SECOND } from '../../../../sim/lib/units.ts';
import { deepest } from '../../core/deepest.ts';
import { type Finding, finding, type Investigation, once, processesOf, remark } from '../../core/finding.ts';
import { refTo } from '../../core/object-refs.ts';
import { lastChangeToOwner, topOwnerOf } from '../../readers/owners.ts';
import { describeRequest, kubectl, podOf, shownBy } from '../../readers/places.ts';

const LONG_WAIT_US = SECOND / 4;
const LATELY_US = 30 * SECOND;

interface Server {
  readonly pod: Pod;
  readonly process: Process;
  readonly queue: NonNullable<Memories['own-program']['queue']>;
}

/** @param pod  any pod of the workload */
export function whyOverloaded(context: Investigation, pod: Pod): Finding | undefined {
  const owner = topOwnerOf(context, pod);
  return once(context, `overload ${owner.metadata.uid}`, () => {
    const servers = serversOf(context, owner);
    const [worst] = servers.toSorted((a, b) => waitOf(b) - waitOf(a));
    if (worst === undefined || waitOf(worst) < LONG_WAIT_US) return undefined;
    const needed = servers.flatMap(({ queue }) => queue.inflow).reduce((sum, { cores }) => sum + cores, 0);
    const granted = servers.reduce((sum, { queue }) => sum + queue.cores, 0);
    const found = finding(
      { kind: 'queuesUp', subject: refTo(context, owner), seconds: (waitOf(worst) / SECOND).toFixed(1) },
      needed > granted
        ? remark({ kind: 'needsCores', needed: needed.toFixed(1), granted: granted.toFixed(1) })
        : undefined,
      deepest(whyMultiplied(context, servers), whyNoMoreCores(context, owner, worst)),
      whyNoMorePods(context, owner),
    );
    return shownBy(kubectl('top', worst.pod), found);
  });
}

/** Examines the servers on the way of a request, from the front to the back. */
export function whyWaited(context: Investigation, way: Way): Finding | undefined {
  const pod = way.server && podOf(context, way.server);
  return deepest(pod && whyOverloaded(context, pod), ...way.calls.map((call) => whyWaited(context, call)));
}

function serversOf(context: Investigation, owner: KubeObject): readonly Server[] {
  return processesOf(context, 'own-program').flatMap((process) => {
    const { queue } = process.memory;
    const pod = queue && podOfProcess(context, process, owner.metadata.namespace);
    return queue && pod && topOwnerOf(context, pod).metadata.uid === owner.metadata.uid ? { pod, process, queue } : [];
  });
}

function podOfProcess({ state }: Investigation, process: Process, namespace?: string): Pod | undefined {
  return (objectsOf(state, 'pods', namespace) as Pod[]).find((pod) => runsIn(process, pod));
}

function waitOf({ queue: { backlogUs, cores } }: Server): number {
  return cores > 0 ? backlogUs / cores : 0;
}

function whyNoMoreCores(context: Investigation, owner: KubeObject, { process }: Server): Finding {
  const { cpu, host } = process;
  const limitMillis = cpu.limitMillis || (cpu.slice?.limitMillis ?? 0);
  const [subject, change] = [refTo(context, owner), lastChangeToOwner(context, owner)];
  if (cpu.gets >= cpu.wants) return finding({ kind: 'usesOneCore', subject });
  if (limitMillis > 0 && cpu.gets >= limitMillis / 1_000)
    return finding({ kind: 'isThrottled', subject, limit: `${limitMillis}m` }, change);
  const [busiest = process] = [...context.running.values()]
    .flat()
    .filter((each) => each.host === host)
    .sort((a, b) => b.cpu.gets - a.cpu.gets);
  const pod = podOfProcess(context, busiest);
  const user = pod && topOwnerOf(context, pod);
  if (user?.metadata.uid === owner.metadata.uid) return finding({ kind: 'fillsNode', subject, node: host });
  const neighbour = user ? refTo(context, user) : componentRef(busiest.name);
  return finding(
    {
      kind: 'takesCores',
      subject: neighbour,
      namespace: user?.metadata.namespace,
      node: host,
      cores: busiest.cpu.gets.toFixed(1),
    },
    user && lastChangeToOwner(context, user),
  );
}

/** A caller that has lately made the same call to these servers several times for one request. */
function whyMultiplied(context: Investigation, servers: readonly Server[]): Finding | undefined {
  const isRetry = (call: Way, index: number, calls: readonly Way[]) => {
    const before = calls[index - 1];
    const isOurs = servers.some(({ process }) => process.id === call.server?.process);
    return isOurs && before?.answer?.isFailure === true && describeRequest(before) === describeRequest(call);
  };
  const retriesIn = ({ calls }: Way): readonly Way[] => [...calls.filter(isRetry), ...calls.flatMap(retriesIn)];
  const [retry] = waysOf(context.state)
    .filter(({ at }) => at > context.state.now - LATELY_US)
    .flatMap(retriesIn);
  const pod = retry && podOf(context, retry.from);
  if (retry === undefined || pod === undefined) return undefined;
  return finding(
    { kind: 'multipliesLoad', subject: refTo(context, topOwnerOf(context, pod)), request: describeRequest(retry) },
    lastChangeToOwner(context, pod),
  );
}

/** What is wrong with its autoscaler, if it has one. */
function whyNoMorePods(
  context: Investigation,
  { kind, metadata: { namespace, name } }: KubeObject,
): Finding | undefined {
  const autoscaler = objectsOf(context.state, 'horizontalpodautoscalers', namespace).find(({ spec }) => {
    const { scaleTargetRef: target } = spec as { readonly scaleTargetRef: { kind: string; name: string } };
    return target.kind === kind && target.name === name;
  });
  return autoscaler && context.examine(context, autoscaler);
}
