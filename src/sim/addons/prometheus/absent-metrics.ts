/** Warns of queries for samples that a real Prometheus has and this one lacks, because an empty result would look like an answer. */
import { STORES } from '../kube-state-metrics/object-metrics.ts';
import { evaluationAt, type Prometheus } from './memory.ts';
import type { Evaluation, Samples } from './promql/evaluate.ts';
import type { Matcher } from './promql/syntax.ts';
import { keptSinceMs, type Layout } from './samples.ts';

/** How the metrics of a simulated program begin, and one that shows that it is scraped. Without that, a real Prometheus has none either. */
const PROGRAMS: readonly (readonly [names: RegExp, witness: string])[] = [
  [/^node_/, 'node_exporter_build_info'],
  [/^(container|machine)_/, 'container_cpu_usage_seconds_total'],
  [/^kube_/, 'kube_pod_info'],
  [/^(kubelet|storage_operation|volume_manager)_/, 'kubelet_running_pods'],
  [/^(apiserver|authentication|rest_client|workqueue|kubernetes|go|process)_/, 'apiserver_request_total'],
  [/^(etcd|grpc_server)_/, 'etcd_server_has_leader'],
  [/^scheduler_/, 'scheduler_pending_pods'],
  [/^kubeproxy_/, 'kubeproxy_sync_proxy_rules_service_changes_total'],
  [/^coredns_/, 'coredns_build_info'],
  [/^(prometheus|go|process)_/, 'prometheus_build_info'],
  [/^alertmanager_/, 'alertmanager_alerts'],
  [/^nginx_ingress_/, 'nginx_ingress_controller_requests'],
  [/^traefik_/, 'traefik_entrypoint_requests_total'],
];

/** Simulated metrics that have no samples until something has happened, or whose program may not be scraped. */
const SOMETIMES_EMPTY = new Set([
  ...Object.values(STORES).flatMap(({ families }) => families.map(({ name }) => name)),
  ...`apiserver_longrunning_requests apiserver_flowcontrol_rejected_requests_total coredns_dns_requests_total
    coredns_dns_responses_total kubelet_certificate_manager_client_ttl_seconds kubeproxy_proxy_healthz_total
    kubeproxy_proxy_livez_total kubeproxy_sync_proxy_rules_no_local_endpoints_total prometheus_operator_ready
    prometheus_operator_syncs scheduler_schedule_attempts_total traefik_service_requests_total workqueue_adds_total
    workqueue_depth workqueue_retries_total`.split(/\s+/),
]);

const ONLY_MOST_USED = 'The programs here report only their most used metrics.';

/** An evaluation that adds a warning for each absent metric that a query selects, and for a time whose samples are gone. */
export function evaluationWithWarnings(me: Prometheus, atMs: number, nowMs: number, warnings: Set<string>): Evaluation {
  const evaluation = evaluationAt(me, atMs);
  const { samples } = evaluation;
  const sources = [...me.targets.values()].map(({ source }) => source);
  // What a target writes counts even if a rule drops it.
  const exists = (value: string) =>
    sources.some((source) => namesIn(source.at(-1)?.layout).has(value)) ||
    samples.latest([{ label: '__name__', op: '=', value }], nowMs).length > 0;
  // Names with a colon belong to recording rules.
  const isAbsent = (name: string) =>
    !name.includes(':') &&
    !SOMETIMES_EMPTY.has(name) &&
    PROGRAMS.some(([names, witness]) => names.test(name) && !exists(name) && exists(witness));
  const sinceMs = Math.max(me.hasLostSamples ? me.startedMs : 0, keptSinceMs(sources, me.startedMs, nowMs));
  const seen = new Set<string>();
  const check = (matchers: readonly Matcher[], fromMs: number) => {
    const name = matchers.find(({ label, op }) => label === '__name__' && op === '=')?.value ?? '';
    if (!seen.has(name) && isAbsent(name)) warnings.add(`not simulated: the metric ${name}. ${ONLY_MOST_USED}`);
    seen.add(name);
    const pattern = matchers.find(({ label, op }) => label === '__name__' && op === '=~')?.value;
    if (pattern !== undefined && PROGRAMS.some(([names, witness]) => names.test(pattern) && exists(witness)))
      warnings.add(`not simulated: some metrics that ${pattern} may match. ${ONLY_MOST_USED}`);
    if (fromMs < sinceMs) warnings.add(OLD_SAMPLES);
    return matchers;
  };
  const checked: Samples = {
    latest: (matchers, whenMs) => samples.latest(check(matchers, whenMs), whenMs),
    between: (matchers, fromMs, toMs) => samples.between(check(matchers, fromMs), fromMs, toMs),
  };
  return { ...evaluation, samples: checked };
}

export const OLD_SAMPLES = 'not simulated: older samples. Prometheus keeps two hours at most, and none over a restart.';

const namesOfLayouts = new WeakMap<Layout, ReadonlySet<string>>();

function namesIn(layout: Layout | undefined): ReadonlySet<string> {
  if (layout === undefined) return new Set();
  const names = namesOfLayouts.get(layout) ?? new Set(layout.keys.map((key) => key.replace(/\{.*/s, '')));
  namesOfLayouts.set(layout, names);
  return names;
}
