/** The load of an autoscaled workload against its target: a chart of the last minutes in the autoscaler, and each pod's own part. */

import {
  loadSamplesOf,
  measuredUseOf,
  measurementsOf,
  scaleDownWaitMs,
} from '../../../../sim/cluster/observe/autoscaling.ts';
import { quantityMilliValue } from '../../../../sim/k8s/api/quantity.ts';
import type { HorizontalPodAutoscaler, KubeObject, MetricTarget, Pod } from '../../../../sim/k8s/api/types.ts';
import { MomentMemo } from '../../subject/moment-memo.ts';
import { all, named, targetOf, textAt } from '../../subject/objects.ts';
import type { Subject } from '../../subject/subject.ts';
import { templateOf, topOwnerOf, workloadNamed } from '../../subject/workloads.ts';
import { watched } from '../../watched.ts';
import { type Detail, isTrouble, type State } from '../thing.ts';
import { chartMinutes, loadHistoryOf } from './load-history.ts';
import { objectWordsIn } from './words.ts';

const MINUTE_MS = 60_000;
const MILLI_MEBIBYTE = 1_000 * 2 ** 20;

type Amount = Omit<MetricTarget, 'type'>;

interface Metric {
  readonly resource: 'cpu' | 'memory';
  readonly target: Amount;
  readonly current: Amount | undefined;
}

/** @returns undefined unless the object is an autoscaler with one metric, which is its pods' CPU or memory */
export function loadDetailsOf(subject: Subject, { kind, metadata }: KubeObject, status: State): Detail[] | undefined {
  const scalers =
    kind === 'HorizontalPodAutoscaler' ? all(subject.world, 'HorizontalPodAutoscaler', metadata.namespace) : [];
  const scaler = named(scalers, metadata.name);
  const metric = scaler && metricOf(scaler);
  if (!scaler || !metric) return undefined;
  return watched(subject.world, () => [
    ...chartOf(subject, scaler, metric),
    outlookOf(subject, scaler, metric, status),
  ]);
}

/** The load takes two rows, with the target's line between them. The pods stand below it. */
function chartOf({ language, world }: Subject, scaler: HorizontalPodAutoscaler, metric: Metric): Detail[] {
  const { current, resource, target } = metric;
  const words = objectWordsIn[language];
  const { nowMs, samples } = loadSamplesOf(world.kernel.state, scaler);
  const replicas = textAt(workloadNamed(world, scaledBy(scaler)), 'spec.replicas');
  const present = replicas === '' ? (scaler.status?.desiredReplicas ?? 0) : Number(replicas);
  const { above, below, peak, pods } = loadHistoryOf(samples, nowMs, { present, most: scaler.spec.maxReplicas });
  const said = (size: number) => (isRelative(target) ? `${size}%` : textOf(resource, size));
  const row = (name: string, value: string, heights: readonly number[], highest?: string): Detail => {
    const summary = highest === undefined ? '' : words.peak(highest, chartMinutes);
    return { kind: 'load', name, value, bars: { heights, isExcess: heights === above, summary } };
  };
  const used = usedOf(metric);
  const mostUsed = Math.round(peak.load * sizeOf(target));
  const isMeasured = (isRelative(target) ? current?.averageUtilization : current?.averageValue) != null;
  return [
    row(words.target, said(sizeOf(target)), above),
    row(resource, isMeasured ? said(used) : '<unknown>', below, mostUsed > used ? said(mostUsed) : undefined),
    row('pods', `${present}`, pods, peak.pods > present ? `${peak.pods}` : undefined),
  ];
}

/** In the unit of the target. */
function usedOf({ current, target }: Metric): number {
  return isRelative(target) ? (current?.averageUtilization ?? 0) : quantityMilliValue(current?.averageValue ?? '0');
}

/** Its state in words: why it cannot work, where its pods are heading, or else their range. */
function outlookOf(subject: Subject, scaler: HorizontalPodAutoscaler, metric: Metric, status: State): Detail {
  const { current, resource, target } = metric;
  const { language, world } = subject;
  const words = objectWordsIn[language];
  const row = { kind: 'load', name: '', value: '' } as const;
  const workload = workloadNamed(world, scaledBy(scaler));
  const spec = workload && templateOf(workload)?.spec;
  if (!current && isRelative(target) && spec?.containers.some(({ resources }) => !resources?.requests?.[resource]))
    return { ...row, word: words.noRequest(resource), health: 'warning' };
  if (isTrouble(status))
    return { ...row, word: current ? words.aboveTarget : words.notMeasured, health: status.health };
  const waitMs = hasPodToSpare(scaler, metric) ? scaleDownWaitMs(world.kernel.state, scaler) : undefined;
  if (waitMs !== undefined) return { ...row, word: words.fewerIn(Math.max(1, Math.round(waitMs / MINUTE_MS))) };
  return { ...row, word: words.range(scaler.spec.minReplicas ?? 1, scaler.spec.maxReplicas) };
}

/** After a scale-down by hand, the last recommendation is low for one round although the load needs every pod. */
function hasPodToSpare({ status }: HorizontalPodAutoscaler, metric: Metric): boolean {
  const pods = status?.desiredReplicas ?? 0;
  return pods * usedOf(metric) <= (pods - 1) * sizeOf(metric.target);
}

const measurements = new MomentMemo<string, ReturnType<typeof measurementsOf>>();

/** What metrics-server has last measured of the resource by which the pod's workload is scaled. */
export function loadOfPod({ world }: Subject, pod: Pod): Detail[] {
  const scalers = all(world, 'HorizontalPodAutoscaler', pod.metadata.namespace);
  const owner = scalers.length > 0 && !pod.metadata.deletionTimestamp && topOwnerOf(world, targetOf(pod));
  const scaler = scalers.find((each) => scaledBy(each) === owner);
  const metric = scaler && metricOf(scaler);
  if (!metric) return [];
  const { resource } = metric;
  const [used] = measurements
    .read(world, '', () => measurementsOf(world.kernel.state))
    .flatMap((points) => measuredUseOf(points, pod, resource) ?? []);
  return used === undefined ? [] : [{ kind: 'load', name: '', value: textOf(resource, used) }];
}

function metricOf({ spec, status }: HorizontalPodAutoscaler): Metric | undefined {
  const [first, ...others] = spec.metrics ?? [];
  const { name: resource, target } = first?.resource ?? {};
  if (!target || others.length > 0 || (resource !== 'cpu' && resource !== 'memory')) return undefined;
  const measured = status?.currentMetrics?.find((each) => each.resource?.name === resource);
  return { resource, target, current: measured?.resource?.current };
}

function scaledBy({ metadata, spec: { scaleTargetRef } }: HorizontalPodAutoscaler): string {
  return `${scaleTargetRef.kind.toLowerCase()}/${metadata.namespace}/${scaleTargetRef.name}`;
}

/** Whether the target is a percentage of the pods' requests. */
function isRelative({ averageValue }: Amount): boolean {
  return averageValue == null;
}

function sizeOf({ averageUtilization, averageValue }: Amount): number {
  return averageValue == null ? (averageUtilization ?? 0) : quantityMilliValue(averageValue);
}

function textOf(resource: Metric['resource'], milli: number): string {
  return resource === 'cpu' ? `${milli}m` : `${Math.floor(milli / MILLI_MEBIBYTE)}Mi`;
}
