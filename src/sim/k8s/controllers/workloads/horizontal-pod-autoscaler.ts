/**
 * Horizontal pod autoscaler: scales its target by the resource usage of its pods, between minReplicas and maxReplicas.
 * Models pkg/controller/podautoscaler/horizontal.go.
 */

import { unmarshal, unmarshalValue } from '../../../lib/go-unmarshal.ts';
import { durationMs, formatTime } from '../../../lib/time/time.ts';
import { semanticEqual } from '../../api/equal.ts';
import { parseApiVersion } from '../../api/path.ts';
import { quantityMilliValue } from '../../api/quantity.ts';
import { formatSelector, matchesSelector, parseSelector, type Selector } from '../../api/selector.ts';
import type { Condition, HorizontalPodAutoscaler, KubeObject, MetricSpec, MetricStatus, Pod } from '../../api/types.ts';
import type { ApiReply } from '../../client/api-client.ts';
import { referenceTo } from '../../client/event-recorder.ts';
import { keyOf } from '../../client/informer.ts';
import {
  defineController,
  type EventSpec,
  NOTHING_TO_DO,
  type ReconcileResult,
  type View,
  type Write,
} from '../controller.ts';
import { kindWithCache } from '../custom-resources.ts';
import { objectPath, type ResourceName } from '../resources.ts';
import {
  type AutoscalerHistory,
  limitReplicas,
  type NewCondition,
  rememberChange,
  rememberSample,
} from './autoscaler-limits.ts';
import { NOT_FOUND, otherMetricProblem, type Problem } from './autoscaler-other-metrics.ts';
import { POD_METRICS_LIST, type PodMetrics, proposeReplicas } from './autoscaler-replicas.ts';

type Own = Map<string, AutoscalerHistory>;

const DEFAULT_PERIOD_MS = 15_000;

export const horizontalPodAutoscalerController = defineController({
  name: 'horizontal-pod-autoscaler-controller',
  account: 'horizontal-pod-autoscaler',
  eventSource: 'horizontal-pod-autoscaler',
  watches: ['horizontalpodautoscalers', 'pods'],
  workers: 5,
  workersFlag: 'concurrent-horizontal-pod-autoscaler-syncs',
  createOwn: (): Own => new Map(),
  backoff: { firstMs: DEFAULT_PERIOD_MS, maxMs: DEFAULT_PERIOD_MS },
  // A change of the status waits for the next sync, or the controller's own writes would keep it busy.
  keysOf: ({ resource, type, key, object, old }, view) => {
    if (resource !== 'horizontalpodautoscalers') return [];
    if (type === 'deleted') view.own.delete(key);
    const isNew = type === 'added' || old?.metadata.uid !== object.metadata.uid;
    return type !== 'deleted' && (isNew || old?.metadata.generation !== object.metadata.generation) ? [key] : [];
  },
  reconcile(key, view) {
    const hpa = view.get('horizontalpodautoscalers', key);
    if (hpa === undefined) return NOTHING_TO_DO;
    const periodMs = msOf(view, 'horizontal-pod-autoscaler-sync-period');
    return { ...autoscale(hpa, view), requeueAfterMs: periodMs > 0 ? periodMs : DEFAULT_PERIOD_MS };
  },
});

const ABLE: NewCondition = {
  type: 'AbleToScale',
  status: 'True',
  reason: 'SucceededGetScale',
  message: "the HPA controller was able to get the target's current scale",
};

/** Only an object metric or an external one allows zero replicas. Those always fail here, and a failed metric prevents scaling down. */
const NOT_SCALED_TO_ZERO: NewCondition = {
  type: 'ScaledToZero',
  status: 'False',
  reason: 'NotScaledToZero',
  message: 'the HPA controller did not scale the workload to zero',
};

function autoscale(hpa: HorizontalPodAutoscaler, view: View<Own>): ReconcileResult {
  const about = referenceTo(hpa);
  const target = targetOf(hpa, view);
  if (typeof target === 'string') {
    const message = `the HPA controller was unable to get the target's current scale: ${target}`;
    const event: EventSpec = { about, type: 'Warning', reason: 'FailedGetScale', message: target };
    const failed: NewCondition = { type: 'AbleToScale', status: 'False', reason: 'FailedGetScale', message };
    return { writes: updateStatus(hpa, undefined, [failed], view), events: [event] };
  }
  const current = target.replicas;
  const { minReplicas = 1, maxReplicas } = hpa.spec;
  if (current === 0 && !mayScaleFromZero(hpa)) {
    const message = 'scaling is disabled since the replica count of the target is zero';
    const disabled: NewCondition = { type: 'ScalingActive', status: 'False', reason: 'ScalingDisabled', message };
    return { writes: updateStatus(hpa, { currentReplicas: 0, desiredReplicas: 0 }, [ABLE, disabled], view) };
  }
  if (current > maxReplicas)
    return rescale(hpa, target, current, maxReplicas, `${NUMBER} above Spec.MaxReplicas`, {}, [], view);
  if (current > 0 && current < (minReplicas ?? 1))
    return rescale(hpa, target, current, minReplicas ?? 1, `${NUMBER} below Spec.MinReplicas`, {}, [], view);
  const parsed = parseSelector(target.selector);
  if (target.selector === '') {
    const message = "the HPA target's scale is missing a selector";
    const event = { reason: 'SelectorRequired', message: 'selector is required' };
    return withoutScaling(hpa, current, { reason: 'InvalidSelector', message }, view, event);
  }
  if (!parsed.ok) {
    const message = `couldn't convert selector into a corresponding internal selector object: ${parsed.error}`;
    return withoutScaling(hpa, current, { reason: 'InvalidSelector', message }, view);
  }
  const { selector } = parsed;
  const rivals = autoscalersOf(podsOf(hpa, selector, view), hpa, view);
  if (rivals.length > 1) {
    const problem = `pods by selector ${target.selector} are controlled by more than one HPA (e.g. [${rivals.slice(0, 2).join(' ')}])`;
    return withoutScaling(hpa, current, { reason: 'AmbiguousSelector', message: problem }, view);
  }
  const asks = hpa.spec.metrics?.some(({ type }) => type === 'Resource' || type === 'ContainerResource') === true;
  if (view.readReply === undefined && asks) return { writes: [], read: metricsRequest(hpa, selector) };
  return byMetrics(hpa, target, current, selector, view);
}

const NUMBER = 'Current number of replicas';

/** A target that somebody else has scaled to zero stays there. @source shouldComputeMetricsForZeroReplicas */
function mayScaleFromZero({ spec, status }: HorizontalPodAutoscaler): boolean {
  if (status?.conditions?.find(({ type }) => type === 'ScaledToZero')?.status !== 'True') return false;
  return spec.minReplicas !== 0 || (spec.metrics ?? []).some(({ type }) => type === 'Object' || type === 'External');
}

function podsOf({ metadata }: HorizontalPodAutoscaler, selector: Selector, view: View): Pod[] {
  const all = view.byIndex('pods', 'byNamespace', metadata.namespace ?? '');
  return all.filter((pod) => matchesSelector(selector, pod.metadata.labels));
}

/** The keys of all autoscalers whose targets select one of these pods. */
function autoscalersOf(pods: readonly Pod[], { metadata }: HorizontalPodAutoscaler, view: View): string[] {
  return [...view.list('horizontalpodautoscalers')].flatMap((other) => {
    const target = other.metadata.namespace === metadata.namespace ? targetOf(other, view) : '';
    const parsed = typeof target === 'string' || target.selector === '' ? undefined : parseSelector(target.selector);
    return parsed?.ok && pods.some((pod) => matchesSelector(parsed.selector, pod.metadata.labels)) ? keyOf(other) : [];
  });
}

/** The target's selector is missing, does not parse, or selects the pods of another autoscaler too. */
function withoutScaling(
  hpa: HorizontalPodAutoscaler,
  current: number,
  why: Pick<EventSpec, 'reason' | 'message'>,
  view: View,
  event = why,
): ReconcileResult {
  const inactive: NewCondition = { type: 'ScalingActive', status: 'False', ...why };
  const events = [event.reason, 'FailedComputeMetricsReplicas'].map(
    (reason): EventSpec => ({ about: referenceTo(hpa), type: 'Warning', reason, message: event.message }),
  );
  return { writes: updateStatus(hpa, { currentReplicas: current }, [ABLE, inactive], view), events };
}

/** The highest proposal of all metrics wins. While a metric fails, the others may not scale down. */
function byMetrics(
  hpa: HorizontalPodAutoscaler,
  target: Target,
  current: number,
  selector: Selector,
  view: View<Own>,
): ReconcileResult {
  const about = referenceTo(hpa);
  const pods = podsOf(hpa, selector, view);
  const metrics = hpa.spec.metrics ?? [];
  const results = metrics.map((metric) => {
    const source = metric.resource ?? metric.containerResource;
    return source
      ? evaluateMetric(source, pods, current, view)
      : otherMetricProblem(metric, hpa.metadata.namespace ?? '', view.list('apiservices'));
  });
  const problems = results.flatMap((result) => ('problem' in result ? [result] : []));
  const proposals = results.flatMap((result) => ('problem' in result ? [] : [result]));
  const best = proposals.reduce<MetricsResult | undefined>(
    (most, one) => (most === undefined || one.replicas > most.replicas ? one : most),
    undefined,
  );
  const events = problems.map(
    ({ reason, problem }): EventSpec => ({ about, type: 'Warning', reason, message: problem }),
  );
  const currentMetrics = proposals.length === 0 ? null : proposals.map(({ status }) => status);
  const [first] = problems;
  if (best === undefined || (first !== undefined && best.replicas < current)) {
    const { reason = '', problem = '', first: why = '' } = first ?? {};
    const message = `the HPA was unable to compute the replica count: ${problem}`;
    const inactive: NewCondition = { type: 'ScalingActive', status: 'False', reason, message };
    const count = `${problems.length} invalid out of ${metrics.length}`;
    const summary = `invalid metrics (${count}), first error is: ${why}`;
    events.push({ about, type: 'Warning', reason: 'FailedComputeMetricsReplicas', message: summary });
    return { writes: updateStatus(hpa, { currentReplicas: current, currentMetrics }, [ABLE, inactive], view), events };
  }
  const history = historyOf(hpa, current, view);
  rememberSample(history, { load: best.load, replicas: current, atMs: view.nowMs });
  const stabilizationMs = msOf(view, 'horizontal-pod-autoscaler-downscale-stabilization');
  const limited = limitReplicas(hpa, current, best.replicas, history, stabilizationMs, view.nowMs);
  const message = `the HPA was able to successfully calculate a replica count from ${best.metric}`;
  const active: NewCondition = { type: 'ScalingActive', status: 'True', reason: 'ValidMetricFound', message };
  const newConditions = [ABLE, active, ...limited.newConditions];
  const counts = { currentReplicas: current, desiredReplicas: current, currentMetrics };
  if (limited.replicas === current) return { writes: updateStatus(hpa, counts, newConditions, view), events };
  // The reason is about the metrics, so it is empty if only an earlier recommendation asks for another size.
  const below = best.replicas < current ? 'All metrics below target' : '';
  const reason = best.replicas > current ? `${best.metric} above target` : below;
  rememberChange(history, limited.replicas - current, view.nowMs);
  return { ...rescale(hpa, target, current, limited.replicas, reason, counts, newConditions, view), events };
}

/** Starts with the current replicas as the first recommendation, so that a new HPA does not scale down at once. */
function historyOf(hpa: HorizontalPodAutoscaler, current: number, view: View<Own>): AutoscalerHistory {
  const own = view.own;
  const key = keyOf(hpa);
  let history = own.get(key);
  if (history === undefined) {
    history = { wishes: [{ replicas: current, atMs: view.nowMs }], changes: [] };
    own.set(key, history);
  }
  return history;
}

function msOf(view: View, flag: string): number {
  return durationMs(view.flag(flag)) ?? 0;
}

function metricsRequest({ metadata }: HorizontalPodAutoscaler, selector: Selector) {
  const path = `/apis/metrics.k8s.io/v1beta1/namespaces/${metadata.namespace}/pods`;
  return { method: 'GET', path, query: { labelSelector: formatSelector(selector) } } as const;
}

interface MetricsResult {
  readonly replicas: number;
  /** `cpu resource utilization (percentage of request)` */
  readonly metric: string;
  /** As a multiple of the target. */
  readonly load: number;
  readonly status: MetricStatus;
}

function evaluateMetric(
  { name, target, container = '' }: NonNullable<MetricSpec['resource']> & { readonly container?: string },
  pods: readonly Pod[],
  currentReplicas: number,
  view: View,
): MetricsResult | Problem {
  const result = podMetricsIn(view.readReply);
  const isAmount = target.averageValue != null;
  const proposal =
    typeof result === 'string'
      ? `unable to get metrics for resource ${name}: unable to fetch metrics from resource metrics API: ${result}`
      : proposeReplicas({
          resource: name,
          container,
          target,
          pods,
          metrics: result,
          currentReplicas,
          tolerance: Number(view.flag('horizontal-pod-autoscaler-tolerance')),
          nowMs: view.nowMs,
          initializationMs: msOf(view, 'horizontal-pod-autoscaler-cpu-initialization-period'),
          readinessDelayMs: msOf(view, 'horizontal-pod-autoscaler-initial-readiness-delay'),
        });
  if (typeof proposal === 'string') {
    const problem = `failed to get ${name} ${isAmount ? 'usage' : 'utilization'}: ${proposal}`;
    const [reason, what] =
      container === ''
        ? ['FailedGetResourceMetric', `${name} resource`]
        : ['FailedGetContainerResourceMetric', `${container} container`];
    return { reason, problem, first: `failed to get ${what} metric value: ${problem}` };
  }
  const { replicas, current } = proposal;
  const of = container === '' ? 'resource' : 'container resource';
  const words = isAmount ? `${name} resource` : `${name} ${of} utilization (percentage of request)`;
  const status: MetricStatus =
    container === ''
      ? { type: 'Resource', resource: { name, current } }
      : { type: 'ContainerResource', containerResource: { name, container, current } };
  const sizeOf = ({ averageUtilization, averageValue }: typeof current) =>
    isAmount ? quantityMilliValue(averageValue ?? 0) : (averageUtilization ?? 0);
  return { replicas, metric: words, load: sizeOf(current) / Math.max(1, sizeOf(target)), status };
}

/** The pods' metrics, or the error message. */
function podMetricsIn(answer: ApiReply | undefined): readonly PodMetrics[] | string {
  if (answer?.ok === true) {
    const { body } = answer;
    const list = typeof body === 'string' ? unmarshal(body, POD_METRICS_LIST) : unmarshalValue(body, POD_METRICS_LIST);
    return list.ok ? list.value.items : list.error;
  }
  const generic: Readonly<Record<number, string>> = {
    404: NOT_FOUND,
    503: 'the server is currently unable to handle the request',
  };
  const known = answer === undefined ? NOT_FOUND : generic[answer.status];
  return known === undefined ? (answer?.error ?? '') : `${known} (get pods.metrics.k8s.io)`;
}

interface Target {
  readonly resource: ResourceName;
  readonly object: KubeObject;
  readonly replicas: number;
  readonly selector: string;
}

/** The scale target, or the error message. */
function targetOf(hpa: HorizontalPodAutoscaler, view: View): Target | string {
  const { kind, name, apiVersion = '' } = hpa.spec.scaleTargetRef;
  const found = kindWithCache(apiVersion || 'v1', kind, view);
  if (found === undefined) return `no matches for kind "${kind}" in group "${parseApiVersion(apiVersion).group}"`;
  const {
    cache: resource,
    kind: { scale, plural, group },
  } = found;
  if (scale === undefined || resource === undefined) return NOT_FOUND;
  const object = view.get(resource, `${hpa.metadata.namespace}/${name}`);
  if (object === undefined) return `${group === '' ? plural : `${plural}.${group}`} "${name}" not found`;
  return { resource, object, replicas: scale.replicas(object), selector: scale.selector(object) };
}

function rescale(
  hpa: HorizontalPodAutoscaler,
  { resource, object }: Target,
  current: number,
  desired: number,
  reason: string,
  counts: object,
  newConditions: readonly NewCondition[],
  view: View,
): ReconcileResult {
  const message = `New size: ${desired}; reason: ${reason}`;
  const about = referenceTo(hpa);
  // After a conflict the real controller tries again at once with the same size, so the resourceVersion decides nothing.
  const { name, namespace, uid } = object.metadata;
  const metadata = { name, namespace, uid };
  const scale = { apiVersion: 'autoscaling/v1', kind: 'Scale', metadata, spec: { replicas: desired } };
  const write: Write = {
    request: { method: 'PUT', path: `${objectPath(resource, object)}/scale`, body: scale },
    event: { about, type: 'Normal', reason: 'SuccessfulRescale', message },
    failureEvent: { about, type: 'Warning', reason: 'FailedRescale', message: `${message}; error: {error}` },
  };
  const able: NewCondition = {
    type: 'AbleToScale',
    status: 'True',
    reason: 'SucceededRescale',
    message: `the HPA controller was able to update the target scale to ${desired}`,
  };
  const status = {
    ...counts,
    currentReplicas: current,
    desiredReplicas: desired,
    lastScaleTime: formatTime(view.nowMs),
  };
  return { writes: [write, ...updateStatus(hpa, status, [...newConditions, able, NOT_SCALED_TO_ZERO], view)] };
}

/** @param counts  undefined if the target could not be read, so that only the conditions change */
function updateStatus(
  hpa: HorizontalPodAutoscaler,
  counts: object | undefined,
  newConditions: readonly NewCondition[],
  view: View,
): Write[] {
  const conditions = [...(hpa.status?.conditions ?? [])];
  for (const one of newConditions) {
    const at = conditions.findIndex(({ type }) => type === one.type);
    const before = conditions[at];
    const lastTransitionTime = before?.status === one.status ? before.lastTransitionTime : formatTime(view.nowMs);
    const next: Condition = { ...one, lastTransitionTime };
    if (at < 0) conditions.push(next);
    else conditions[at] = next;
  }
  const status = {
    desiredReplicas: 0,
    currentMetrics: null,
    ...hpa.status,
    ...(counts && { observedGeneration: hpa.metadata.generation ?? 0, ...counts }),
    conditions,
  };
  if (semanticEqual(status, hpa.status)) return [];
  const path = `${objectPath('horizontalpodautoscalers', hpa)}/status`;
  return [{ request: { method: 'PUT', path, body: { ...hpa, status } }, tolerate: [404, 409] }];
}
