/**
 * `/metrics` of the API server: requests, their durations, stored objects, requests to etcd, and Priority and Fairness.
 * @source staging/src/k8s.io/apiserver/pkg/{endpoints/metrics,storage/etcd3/metrics}/metrics.go
 */

import { SECOND } from '../../../lib/units.ts';
import { minorOf } from '../../../lib/versions/releases.ts';
import {
  counter,
  gauge,
  histogramSamples,
  metricsText,
  OTHER_METRICS,
  plain,
  type Sample,
} from '../../api/protocols/prometheus.ts';
import { featureMetric } from '../../client/settings/feature-metric.ts';
import { flowMetrics } from '../fairness/flow-metrics.ts';
import type { ApiServer, Server } from '../memory.ts';
import { isRead } from '../request.ts';
import { kindByPrefix } from '../resources.ts';
import { DURATION_BOUNDS, watchLabels } from './request-counts.ts';

export function serverMetrics({ me, io }: Server, version: string): string {
  const answers = [...me.counts.answers.values()];
  const timed = answers.filter(({ durations }) => durations.counts.length > 0);
  const asked = [...me.counts.etcd].map(([key, durations]) => {
    const [operation = '', place = ''] = key.split(' ');
    const [group = '', resource = ''] = place.split('/');
    return { labels: { operation, group, resource }, durations };
  });
  const startedMs = io.wallMs() - ((io.now - me.startedAt) / SECOND) * 1_000;
  const own = metricsText([
    gauge(
      'aggregator_unavailable_apiservice',
      '[ALPHA] Gauge of APIServices which are marked as unavailable broken down by APIService name.',
      [...me.aggregated].map(([name, { failures }]) => ({ labels: { name }, value: failures > 0 ? 1 : 0 })),
    ),
    gauge(
      'apiserver_current_inflight_requests',
      '[STABLE] Maximal number of currently used inflight request limit of this apiserver per request kind in last second.',
      inFlight(me),
    ),
    gauge(
      'apiserver_longrunning_requests',
      '[STABLE] Gauge of all active long-running apiserver requests broken out by verb, group, version, resource, scope and component. Not all requests are tracked this way.',
      openWatches(me),
    ),
    {
      name: 'apiserver_request_duration_seconds',
      type: 'histogram',
      help: '[STABLE] Response latency distribution in seconds for each verb, dry run value, group, version, resource, subresource, scope and component.',
      samples: timed.flatMap(({ labels, durations }) => histogramSamples({ ...labels }, durations, DURATION_BOUNDS)),
    },
    counter(
      'apiserver_request_total',
      '[STABLE] Counter of apiserver requests broken out for each verb, dry run value, group, version, resource, scope, component, and HTTP response code.',
      answers.flatMap(({ labels, codes }) =>
        [...codes].map(([code, value]) => ({ labels: { code: String(code), ...labels }, value })),
      ),
    ),
    ...storedObjects(me),
    {
      name: 'etcd_request_duration_seconds',
      type: 'histogram',
      help: '[ALPHA] Etcd request latency in seconds for each operation and object type.',
      samples: asked.flatMap(({ labels, durations }) => histogramSamples(labels, durations, DURATION_BOUNDS)),
    },
    counter(
      'etcd_requests_total',
      '[ALPHA] Etcd request counts for each operation and object type.',
      asked.map(({ labels, durations }) => ({ labels, value: durations.counts.reduce((sum, one) => sum + one, 0) })),
    ),
    gauge(
      'kubernetes_build_info',
      "[ALPHA] A metric with a constant '1' value labeled by major, minor, git version, git commit, git tree state, build date, Go version, and compiler from which Kubernetes was built, and platform on which it is running.",
      [
        {
          labels: { git_version: version, major: '1', minor: String(minorOf(version)), platform: 'linux/amd64' },
          value: 1,
        },
      ],
    ),
    featureMetric(version),
    counter(
      'process_cpu_seconds_total',
      '[ALPHA] Total user and system CPU time spent in seconds.',
      plain(io.cpuTime(io.self) / SECOND),
    ),
    gauge(
      'process_start_time_seconds',
      '[ALPHA] Start time of the process since unix epoch in seconds.',
      plain(startedMs / 1_000),
    ),
  ]);
  return `${OTHER_METRICS}${flowMetrics(me)}${own}`;
}

function inFlight({ requests }: ApiServer): readonly Sample[] {
  const running = [...requests.values()].filter(({ flow, wait }) => flow !== undefined && wait?.state !== 'queued');
  const reading = running.filter(isRead).length;
  return [
    { labels: { request_kind: 'mutating' }, value: running.length - reading },
    { labels: { request_kind: 'readOnly' }, value: reading },
  ];
}

function openWatches(me: ApiServer): readonly Sample[] {
  const samples = new Map<string, { readonly labels: Sample['labels']; value: number }>();
  for (const watcher of me.watchers.values()) {
    const found = watchLabels(me, watcher);
    if (found === undefined) continue;
    const { dry_run: _, ...labels } = found;
    const key = `${labels.group}/${labels.resource} ${labels.scope}`;
    const sample = samples.get(key) ?? { labels, value: 0 };
    sample.value++;
    samples.set(key, sample);
  }
  return [...samples.values()];
}

function storedObjects(me: ApiServer) {
  const counts = [...me.cache.resources.values()].flatMap(({ prefix, objects }) => {
    const kind = kindByPrefix(me, prefix);
    return kind === undefined ? [] : [{ group: kind.group, resource: kind.plural, value: objects.size }];
  });
  const help =
    'Number of stored objects at the time of last check split by kind. In case of a fetching error, the value will be -1.';
  return [
    gauge(
      'apiserver_resource_objects',
      `[ALPHA] ${help}`,
      counts.map(({ value, ...labels }) => ({ labels, value })),
    ),
    gauge(
      'apiserver_storage_objects',
      `[STABLE] [DEPRECATED, consider using apiserver_resource_objects instead] ${help}`,
      counts.map(({ group, resource, value }) => ({
        labels: { resource: group === '' ? resource : `${resource}.${group}` },
        value,
      })),
    ),
  ];
}
