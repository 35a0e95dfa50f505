/** Explains ServiceMonitors and PodMonitors from which no Prometheus gets targets. */

import type { Diagnosis, DiagnosisContext } from '../../diagnosis/diagnosis.ts';
import { type Finding, finding, latest } from '../../diagnosis/finding.ts';
import { formatLabelSelector, matchesSelector, selectorOf } from '../../k8s/api/selector.ts';
import type { KubeObject, Pod, Service } from '../../k8s/api/types.ts';
import type { Monitor, PrometheusObject } from './objects.ts';
import { selected } from './selection.ts';
import { english } from './words-en.ts';
import { spanish } from './words-es.ts';

export const prometheusOperatorDiagnosis: Diagnosis = {
  words: { en: english, es: spanish },
  whyObject: (context, object) =>
    /^(Pod|Service)Monitor$/.test(object.kind ?? '') ? whyMonitor(context, object as Monitor) : undefined,
};

function whyMonitor(context: DiagnosisContext, monitor: Monitor): Finding | undefined {
  return whyIgnored(context, monitor) ?? whyWithoutTargets(context, monitor);
}

/** @returns undefined if a Prometheus selects it, or if there is none */
function whyIgnored(context: DiagnosisContext, monitor: Monitor): Finding | undefined {
  const servers = context.customObjects<PrometheusObject>('prometheuses');
  const namespaces = context.objects('namespaces');
  const isPods = monitor.kind === 'PodMonitor';
  const selectorsOf = ({ spec }: PrometheusObject) =>
    isPods
      ? ([spec.podMonitorSelector, spec.podMonitorNamespaceSelector] as const)
      : ([spec.serviceMonitorSelector, spec.serviceMonitorNamespaceSelector] as const);
  const isSelected = (prometheus: PrometheusObject, labels = selectorsOf(prometheus)[0]) =>
    selected(prometheus, [monitor], labels, selectorsOf(prometheus)[1], namespaces).length > 0;
  const [first] = servers;
  if (first === undefined || servers.some((prometheus) => isSelected(prometheus))) return undefined;
  const [labels, namespaceSelector] = selectorsOf(first);
  const field = isPods ? 'podMonitor' : 'serviceMonitor';
  const [setting, selector] = isSelected(first, {}) ? ['Selector', labels] : ['NamespaceSelector', namespaceSelector];
  return finding(
    {
      kind: 'monitorIgnored',
      subject: context.refTo(first),
      monitor: context.refTo(monitor),
      field: `${field}${setting}`,
      selector: formatLabelSelector(selector),
    },
    latest(context.lastChangeToOwner(monitor), context.lastChangeToOwner(first)),
  );
}

function whyWithoutTargets(context: DiagnosisContext, monitor: Monitor): Finding | undefined {
  const { selector, namespaceSelector, endpoints, podMetricsEndpoints } = monitor.spec;
  const isPods = monitor.kind === 'PodMonitor';
  const { any = false, matchNames = [] } = namespaceSelector ?? {};
  const namespaces = matchNames.length > 0 ? matchNames : [monitor.metadata.namespace ?? ''];
  const found = context
    .objects(isPods ? 'pods' : 'services')
    .filter(
      ({ metadata }) =>
        (any || namespaces.includes(metadata.namespace ?? '')) &&
        matchesSelector(selectorOf(selector), metadata.labels),
    );
  const kind = isPods ? 'Pod' : 'Service';
  const cause = latest(...[monitor, ...found].map((object) => context.lastChangeToOwner(object)));
  if (found.length === 0) {
    return finding(
      {
        kind: 'monitorFindsNone',
        subject: context.refTo(monitor),
        objectKind: kind,
        selector: formatLabelSelector(selector),
      },
      cause,
    );
  }
  const ports = found.flatMap(portNames);
  const missing = ((isPods ? podMetricsEndpoints : endpoints) ?? []).find(
    ({ port }) => port !== undefined && !ports.includes(port),
  )?.port;
  return missing === undefined
    ? undefined
    : finding({ kind: 'monitorWithoutPort', subject: context.refTo(monitor), objectKind: kind, port: missing }, cause);
}

function portNames(object: KubeObject): readonly (string | undefined)[] {
  const ports =
    object.kind === 'Pod'
      ? (object as Pod).spec.containers.flatMap((container) => container.ports ?? [])
      : ((object as Service).spec.ports ?? []);
  return ports.map(({ name }) => name);
}
