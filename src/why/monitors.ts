/** Explains ServiceMonitors and PodMonitors from which no Prometheus gets targets. */
import type { Monitor, PrometheusObject } from '../addons/prometheus-operator/objects.ts';
import { selected } from '../addons/prometheus-operator/selection.ts';
import { customObjects, objectsOf } from '../cluster/observe/objects.ts';
import { formatLabelSelector, matchesSelector, selectorOf } from '../k8s/api/selector.ts';
import type { KubeObject, Pod, Service } from '../k8s/api/types.ts';
import { type Finding, finding, type Investigation } from './finding.ts';
import { latest } from './past-inputs.ts';
import { inputOnOwner } from './workloads/owners.ts';

export function whyMonitor(context: Investigation, object: KubeObject): Finding | undefined {
  const monitor = object as Monitor;
  const name = `${monitor.kind.toLowerCase()}/${monitor.metadata.name}`;
  return whyIgnored(context, monitor, name) ?? whyWithoutTargets(context, monitor, name);
}

/** @returns undefined if a Prometheus selects it, or if there is none */
function whyIgnored(context: Investigation, monitor: Monitor, name: string): Finding | undefined {
  const servers = customObjects(context.state, 'prometheuses') as PrometheusObject[];
  const namespaces = objectsOf(context.state, 'namespaces');
  const isPods = monitor.kind === 'PodMonitor';
  const selectorsOf = ({ spec }: PrometheusObject) =>
    isPods
      ? ([spec.podMonitorSelector, spec.podMonitorNamespaceSelector] as const)
      : ([spec.serviceMonitorSelector, spec.serviceMonitorNamespaceSelector] as const);
  const isSelected = (prometheus: PrometheusObject, labels = selectorsOf(prometheus)[0]) =>
    selected(prometheus, [monitor], labels, selectorsOf(prometheus)[1], namespaces).length > 0;
  const [first] = servers;
  if (first === undefined || servers.some((prometheus) => isSelected(prometheus))) return undefined;
  const [labels, places] = selectorsOf(first);
  const field = isPods ? 'podMonitor' : 'serviceMonitor';
  const [setting, selector] = isSelected(first, {}) ? ['Selector', labels] : ['NamespaceSelector', places];
  return finding(
    (words) =>
      words.monitorIgnored(
        `prometheus/${first.metadata.name}`,
        name,
        `${field}${setting}`,
        formatLabelSelector(selector),
      ),
    latest(inputOnOwner(context, monitor), inputOnOwner(context, first)),
  );
}

function whyWithoutTargets(context: Investigation, monitor: Monitor, name: string): Finding | undefined {
  const { selector, namespaceSelector, endpoints, podMetricsEndpoints } = monitor.spec;
  const isPods = monitor.kind === 'PodMonitor';
  const { any = false, matchNames = [] } = namespaceSelector ?? {};
  const places = matchNames.length > 0 ? matchNames : [monitor.metadata.namespace ?? ''];
  const found = objectsOf(context.state, isPods ? 'pods' : 'services').filter(
    ({ metadata }) =>
      (any || places.includes(metadata.namespace ?? '')) && matchesSelector(selectorOf(selector), metadata.labels),
  );
  const kind = isPods ? 'Pod' : 'Service';
  const cause = latest(...[monitor, ...found].map((object) => inputOnOwner(context, object)));
  if (found.length === 0) {
    return finding((words) => words.monitorFindsNone(name, kind, formatLabelSelector(selector)), cause);
  }
  const ports = found.flatMap(portNames);
  const missing = ((isPods ? podMetricsEndpoints : endpoints) ?? []).find(
    ({ port }) => port !== undefined && !ports.includes(port),
  )?.port;
  return missing === undefined ? undefined : finding((words) => words.monitorWithoutPort(name, kind, missing), cause);
}

function portNames(object: KubeObject): readonly (string | undefined)[] {
  const ports =
    object.kind === 'Pod'
      ? (object as Pod).spec.containers.flatMap((container) => container.ports ?? [])
      : ((object as Service).spec.ports ?? []);
  return ports.map(({ name }) => name);
}
