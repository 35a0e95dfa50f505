/** Kinds served in a second version: the same stored objects in another form. */

import { list, record } from '../../../lib/fields.ts';
import { decodeObject } from '../encoding/decode.ts';
import type { Kind } from '../kind.ts';
import { EVENT_FIELDS } from '../managed-fields/versions.ts';
import { validateMetadata, validateMetadataUpdate } from '../metadata.ts';
import { nameIsPathSegment } from '../names.ts';
import type { HorizontalPodAutoscaler, KubeEvent, KubeObject, MetricSpec, MetricStatus } from '../types.ts';
import { validateEventUpdate, validateNewEvent } from '../validation/event-validation.ts';
import { internalObject } from '../validation/internal-form.ts';
import { events } from './cluster/events.ts';
import { flatMetrics, nestedMetrics } from './first-metrics.ts';
import { horizontalpodautoscalers } from './workloads/horizontalpodautoscalers.ts';

/** Events in the form of events.k8s.io. @source pkg/apis/events/v1/conversion.go */
export const eventsV1: Kind<KubeEvent> = {
  ...events,
  group: 'events.k8s.io',
  apiVersion: 'events.k8s.io/v1',
  schema: 'events.Event',
  storageVersion: { group: '', version: 'v1' },
  conversion: {
    toStored: (event) => renamed(event, 'v1', 1, 0),
    fromStored: (event) => renamed(event, 'events.k8s.io/v1', 0, 1),
    storedLabel,
  },
  validate: (event) => [...validateMetadata(event.metadata, true, nameIsPathSegment), ...validateNewEvent(event)],
  validateUpdate: (event, old) => [
    ...validateMetadataUpdate(event.metadata, old.metadata),
    ...validateEventUpdate(event, old),
  ],
  unselectable(field) {
    const isOwn = !/^(involvedObject|reportingComponent|source)/.test(field);
    return isOwn && events.unselectable(storedLabel(field)) === undefined
      ? undefined
      : `field label not supported: ${field}`;
  },
};

function storedLabel(field: string): string {
  return field === 'reportingController' ? 'reportingComponent' : field.replace(/^regarding\./, 'involvedObject.');
}

function renamed(event: KubeObject, apiVersion: string, from: 0 | 1, to: 0 | 1): KubeObject {
  const converted: KubeObject = { ...event, apiVersion };
  const fields = converted as unknown as Record<string, unknown>;
  for (const names of EVENT_FIELDS) delete fields[names[from]];
  for (const names of EVENT_FIELDS) {
    // Go writes unset timestamps as null.
    const value = event[names[from]] ?? (names[0].endsWith('Timestamp') ? null : undefined);
    if (value !== undefined) fields[names[to]] = value;
  }
  return converted;
}

const METRICS = 'autoscaling.alpha.kubernetes.io/metrics';
const CONDITIONS = 'autoscaling.alpha.kubernetes.io/conditions';
const CURRENT = 'autoscaling.alpha.kubernetes.io/current-metrics';
const BEHAVIOR_TYPE = 'autoscaling.HorizontalPodAutoscalerBehavior';
const BEHAVIOR = 'autoscaling.alpha.kubernetes.io/behavior';

/** autoscaling/v1 only has a target for CPU; everything else is kept in annotations. @source pkg/apis/autoscaling/v1/conversion.go */
export const autoscalersV1: Kind<HorizontalPodAutoscaler> = {
  ...horizontalpodautoscalers,
  version: 'v1',
  apiVersion: 'autoscaling/v1',
  schema: 'scale.HorizontalPodAutoscaler',
  storageVersion: { group: 'autoscaling', version: 'v2' },
  conversion: {
    toStored: (object) => toSecond(object),
    fromStored: (object) => toFirst(object as HorizontalPodAutoscaler),
  },
};

function toFirst({ spec, status, metadata, ...rest }: HorizontalPodAutoscaler): KubeObject {
  const { metrics = [], behavior, ...plain } = spec;
  const { currentMetrics, conditions, ...observed } = status ?? {};
  const target = metrics.find(isProcessor)?.resource?.target.averageUtilization;
  const others = metrics.filter((metric) => !isProcessor(metric));
  const current = (currentMetrics ?? []).find((metric: MetricStatus) => metric.resource?.name === 'cpu');
  const used = current?.resource?.current.averageUtilization;
  const annotations = {
    ...metadata.annotations,
    ...(others.length > 0 && { [METRICS]: flatMetrics(others, 'target') }),
    ...(behavior !== undefined && { [BEHAVIOR]: JSON.stringify(internalObject(BEHAVIOR_TYPE, behavior)) }),
    ...((conditions?.length ?? 0) > 0 && { [CONDITIONS]: JSON.stringify(conditions) }),
    ...((currentMetrics?.length ?? 0) > 0 && { [CURRENT]: flatMetrics(currentMetrics, 'current') }),
  };
  return {
    ...rest,
    apiVersion: 'autoscaling/v1',
    metadata: { ...metadata, ...(Object.keys(annotations).length > 0 && { annotations }) },
    spec: { ...plain, ...(target !== undefined && { targetCPUUtilizationPercentage: target }) },
    status: {
      currentReplicas: 0,
      desiredReplicas: 0,
      ...observed,
      ...(used !== undefined && { currentCPUUtilizationPercentage: used }),
    },
  };
}

function isProcessor({ type, resource }: MetricSpec): boolean {
  return type === 'Resource' && resource?.name === 'cpu' && resource.target.averageUtilization !== undefined;
}

function toSecond({ metadata, ...rest }: KubeObject): KubeObject {
  const {
    [METRICS]: others,
    [CONDITIONS]: conditions,
    [CURRENT]: current,
    [BEHAVIOR]: behavior,
    ...annotations
  } = metadata.annotations ?? {};
  const { targetCPUUtilizationPercentage: target, ...spec } = record(rest, 'spec');
  const { currentCPUUtilizationPercentage: used, ...status } = record(rest, 'status');
  const ofProcessor = (values: object) => ({ type: 'Resource', resource: { name: 'cpu', ...values } });
  const metrics = [
    ...(decodedList('MetricSpec', nestedMetrics(parsed(others), 'target')) ?? []),
    ...(target === undefined ? [] : [ofProcessor({ target: { type: 'Utilization', averageUtilization: target } })]),
  ];
  // The names in this annotation are capitalized, and Go reads both forms.
  const scaling = decodeObject(
    BEHAVIOR_TYPE,
    parsed(behavior?.replace(/"[A-Z](?=\w*"\s*:)/g, (start) => start.toLowerCase())),
  );
  const { annotations: _annotations, ...own } = metadata;
  return {
    ...rest,
    apiVersion: 'autoscaling/v2',
    metadata: { ...own, ...(Object.keys(annotations).length > 0 && { annotations }) },
    spec: {
      ...spec,
      ...(metrics.length > 0 && { metrics }),
      ...(scaling.ok && Object.keys(scaling.value).length > 0 && { behavior: scaling.value }),
    },
    status: {
      ...status,
      currentMetrics:
        decodedList('MetricStatus', nestedMetrics(parsed(current), 'current')) ??
        (used === undefined ? null : [ofProcessor({ current: { averageUtilization: used } })]),
      conditions: decodedList('HorizontalPodAutoscalerCondition', list(parsed(conditions))),
    },
  };
}

/** Undefined for an empty list, and for one with an item of the wrong type: Kubernetes ignores such an annotation. */
function decodedList(type: string, items: readonly unknown[]): readonly object[] | undefined {
  const decoded = items.map((item) => decodeObject(`autoscaling.${type}`, item));
  const values = decoded.flatMap((each) => (each.ok ? [each.value] : []));
  return values.length > 0 && values.length === items.length ? values : undefined;
}

/** Parses an annotation; undefined when it is not valid JSON. */
function parsed(json = ''): unknown {
  try {
    return JSON.parse(json);
  } catch {
    return undefined;
  }
}
