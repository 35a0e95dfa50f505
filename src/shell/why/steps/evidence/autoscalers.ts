/** The numbers from which an autoscaler computes its replicas, and whether a higher maximum would help. */

import { objectNamed } from '../../../../sim/cluster/observe/objects.ts';
import { type Way, waysOf } from '../../../../sim/cluster/observe/requests/ways.ts';
import { runsIn } from '../../../../sim/diagnosis/diagnosis.ts';
import { quantityMilliValue, quantityValue } from '../../../../sim/k8s/api/quantity.ts';
import type { KubeObject } from '../../../../sim/k8s/api/types.ts';
import { at, has, integer, objects, record, text } from '../../../../sim/lib/fields.ts';
import { SECOND } from '../../../../sim/lib/units.ts';
import { fact, formatAmount } from '../../core/facts.ts';
import { type Finding, type Investigation, processesOf, type Statement } from '../../core/finding.ts';
import { refTo } from '../../core/object-refs.ts';
import { podsOf } from '../../inquiry/objects.ts';
import { kubectl } from '../../readers/places.ts';

/** What a pod uses of a resource on average. Amounts are millicores or bytes. */
interface Usage {
  readonly resource: string;
  readonly amount: number;
  /** Of the request; undefined if the target is an amount. */
  readonly percent: number | undefined;
  /** A percentage, or else an amount. */
  readonly goal: number;
}

export function aboutAutoscaler(context: Investigation, autoscaler: KubeObject): readonly Finding[] {
  const [spec, status] = [record(autoscaler, 'spec'), record(autoscaler, 'status')];
  const scaled = record(spec, 'scaleTargetRef');
  const target = objectNamed(context.state, `${scaled['kind']}/${autoscaler.metadata.namespace}/${scaled['name']}`);
  const usages = usagesOf(autoscaler);
  if (target === undefined || usages.length === 0) return [];
  const subject = refTo(context, target);
  const [min, max] = [integer(spec, 'minReplicas'), integer(spec, 'maxReplicas')];
  const reasons = objects(status, 'conditions').map(({ reason }) => reason);
  const replicas = integer(status, 'currentReplicas');
  const statements: readonly Statement[] = [
    ...usages.map(({ resource, amount, percent, goal }): Statement => {
      const used = formatAmount(resource, amount);
      return percent === undefined
        ? { kind: 'usesAmount', subject, resource, used, goal: formatAmount(resource, goal) }
        : { kind: 'usesOfRequest', subject, resource, used, percent, goal };
    }),
    { kind: 'scalesBetween', replicas, min, max },
    ...(reasons.includes('ScaleDownStabilized') && replicas > min ? [{ kind: 'waitsToScaleDown' } as const] : []),
    ...(reasons.includes('TooManyReplicas') ? conclusionFrom(context, target, usages, replicas) : []),
  ];
  return statements.map((each) => fact(kubectl('describe', autoscaler), each));
}

function usagesOf(autoscaler: KubeObject): readonly Usage[] {
  const sourceOf = (metric: unknown) => at(metric, 'resource') ?? at(metric, 'containerResource');
  const wanted = objects(autoscaler, 'spec', 'metrics').map(sourceOf);
  return objects(autoscaler, 'status', 'currentMetrics')
    .map(sourceOf)
    .flatMap((source): readonly Usage[] => {
      const resource = text(source, 'name');
      const own = wanted.find((each) => ['name', 'container'].every((key) => text(each, key) === text(source, key)));
      const amountIn = (values: unknown) =>
        (resource === 'cpu' ? quantityMilliValue : quantityValue)(text(values, 'averageValue'));
      const [current, target] = [record(source, 'current'), record(own, 'target')];
      if (!has(current, 'averageValue')) return [];
      const percent = has(current, 'averageUtilization') ? integer(current, 'averageUtilization') : undefined;
      const goal = percent === undefined ? amountIn(target) : integer(target, 'averageUtilization');
      return goal > 0 ? [{ resource, amount: amountIn(current), percent, goal }] : [];
    });
}

/** Only CPU that requests use is shared among more pods. The metric that is furthest above its target decides. */
function conclusionFrom(
  context: Investigation,
  target: KubeObject,
  usages: readonly Usage[],
  replicas: number,
): readonly Statement[] {
  const ratioOf = ({ amount, percent, goal }: Usage) => (percent ?? amount) / goal;
  const [worst] = usages.toSorted((a, b) => ratioOf(b) - ratioOf(a));
  if (worst === undefined || ratioOf(worst) <= 1) return [];
  const { resource, amount, percent, goal } = worst;
  if (resource === 'cpu' && servesRequests(context, target))
    return [{ kind: 'needsReplicas', replicas: Math.ceil(replicas * ratioOf(worst)) }];
  const unit = resource === 'cpu' ? 1 : 2 ** 20;
  const enough = Math.ceil((percent === undefined ? amount : (100 * amount) / goal) / unit) * unit;
  return [
    { kind: 'morePodsUseless', resource, isRequest: percent !== undefined, enough: formatAmount(resource, enough) },
  ];
}

/** A metric tells of the last minute or so. */
const LATELY_US = 120 * SECOND;

function servesRequests(context: Investigation, workload: KubeObject): boolean {
  const pods = podsOf(context, workload);
  const addresses = new Set(pods.map(({ status }) => status?.podIP));
  const reaches = ({ server, calls }: Way): boolean =>
    (server !== undefined && addresses.has(server.ip)) || calls.some(reaches);
  return (
    waysOf(context.state).some((way) => way.at > context.state.now - LATELY_US && reaches(way)) ||
    processesOf(context, 'own-program').some(
      (process) => (process.memory.queue?.inflow.length ?? 0) > 0 && pods.some((pod) => runsIn(process, pod)),
    )
  );
}
