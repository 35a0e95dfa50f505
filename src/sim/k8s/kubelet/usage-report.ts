/**
 * Usage of the node and its containers for monitoring: `/stats/summary` as JSON, `/metrics/cadvisor` and `/metrics` for Prometheus.
 * @source staging/src/k8s.io/kubelet/pkg/apis/stats/v1alpha1/types.go, pkg/kubelet/metrics/metrics.go
 */

import type { Io } from '../../kernel/io.ts';
import { parseCertificates } from '../../lib/certificates/certificate.ts';
import { formatTime } from '../../lib/time/time.ts';
import { SECOND } from '../../lib/units.ts';
import { KUBERNETES_VERSION, minorOf } from '../../lib/versions/releases.ts';
import { podQosClass } from '../api/pods/pod-resources.ts';
import type { ContainerStats } from '../api/protocols/cri.ts';
import { leftBytesOf, nodeMemory, usedBytes as usedMemory } from '../api/protocols/node-memory.ts';
import { containerScope } from '../api/protocols/pod-cgroups.ts';
import { counter, type MetricFamily, metricsText, OTHER_METRICS, type Sample } from '../api/protocols/prometheus.ts';
import { featureMetric } from '../client/settings/feature-metric.ts';
import type { KubeletMemory } from './memory.ts';

const NANO = 1e9;

export function summaryOf(me: KubeletMemory, io: Io, stats: readonly ContainerStats[]): object {
  const time = formatTime(io.wallMs());
  const usage = (cpuSeconds: number, memoryBytes: number) => ({
    cpu: { time, usageCoreNanoSeconds: Math.round(cpuSeconds * NANO) },
    memory: { time, usageBytes: memoryBytes, workingSetBytes: memoryBytes, rssBytes: memoryBytes },
  });
  const pods = [...me.pods.values()].flatMap(({ pod, uid }) => {
    const own = stats.filter(({ labels }) => labels['io.kubernetes.pod.uid'] === uid);
    if (own.length === 0) return [];
    const sum = (value: (one: ContainerStats) => number) => own.reduce((total, one) => total + value(one), 0);
    return [
      {
        podRef: { name: pod.metadata.name, namespace: pod.metadata.namespace, uid },
        startTime: formatTime(Math.min(...own.map(({ startedAtMs }) => startedAtMs))),
        containers: own.map(({ labels, startedAtMs, cpuSeconds, memoryBytes }) => ({
          name: labels['io.kubernetes.container.name'],
          startTime: formatTime(startedAtMs),
          ...usage(cpuSeconds, memoryBytes),
        })),
        ...usage(
          sum(({ cpuSeconds }) => cpuSeconds),
          sum(({ memoryBytes }) => memoryBytes) + leftBytesOf(nodeMemory(io), uid),
        ),
      },
    ];
  });
  const inUse = usedMemory(nodeMemory(io), me.machine?.memoryBytes ?? 0);
  const { sizeBytes, usedBytes } = io.diskSpace('/');
  const own = usage(io.machineCpuTime() / SECOND, inUse);
  const availableBytes = (me.machine?.memoryBytes ?? 0) - inUse;
  const node = {
    nodeName: me.config?.nodeName,
    startTime: formatTime(me.startedAtMs),
    ...own,
    memory: { ...own.memory, availableBytes },
    fs: { time, availableBytes: sizeBytes - usedBytes, capacityBytes: sizeBytes, usedBytes },
  };
  return {
    node,
    pods,
    notSimulated:
      'usageNanoCores, page faults, psi, network, swap, inodes, processes, systemContainers, runtime, and the disk usage of pods and volumes',
  };
}

export function cadvisorMetrics(me: KubeletMemory, stats: readonly ContainerStats[], atMs: number): string {
  const images = new Map(
    [...me.pods.values()].flatMap(({ containers }) =>
      containers.flatMap(({ current }) => (current === undefined ? [] : [[current.id, current.config.image] as const])),
    ),
  );
  const scopeOf = ({ id, labels }: ContainerStats) => {
    const worker = me.pods.get(labels['io.kubernetes.pod.uid'] ?? '');
    return worker === undefined ? '' : containerScope(worker.uid, podQosClass(worker.pod), id);
  };
  const samples = (value: (one: ContainerStats) => number, more: Sample['labels'] = {}): Sample[] =>
    stats.map((one) => ({
      labels: {
        container: one.labels['io.kubernetes.container.name'] ?? '',
        ...more,
        id: scopeOf(one),
        image: images.get(one.id) ?? '',
        name: one.id,
        namespace: one.labels['io.kubernetes.pod.namespace'] ?? '',
        pod: one.labels['io.kubernetes.pod.name'] ?? '',
      },
      value: value(one),
      atMs,
    }));
  return (
    OTHER_METRICS +
    metricsText([
      {
        name: 'container_cpu_usage_seconds_total',
        type: 'counter',
        help: 'Cumulative cpu time consumed in seconds.',
        samples: samples(({ cpuSeconds }) => cpuSeconds, { cpu: 'total' }),
      },
      {
        name: 'container_memory_usage_bytes',
        type: 'gauge',
        help: 'Current memory usage in bytes, including all memory regardless of when it was accessed',
        samples: samples(({ memoryBytes }) => memoryBytes),
      },
      {
        name: 'container_memory_working_set_bytes',
        type: 'gauge',
        help: 'Current working set in bytes.',
        samples: samples(({ memoryBytes }) => memoryBytes),
      },
      {
        name: 'container_start_time_seconds',
        type: 'gauge',
        help: 'Start time of the container since unix epoch in seconds.',
        samples: samples(({ startedAtMs }) => startedAtMs / 1_000),
      },
    ])
  );
}

/** Metrics of the kubelet itself. */
export function kubeletMetrics(me: KubeletMemory, io: Io): string {
  const version = me.machine?.kubeletVersion ?? KUBERNETES_VERSION;
  const gauge = (name: string, help: string, value: number, labels: Sample['labels'] = {}): MetricFamily => ({
    name,
    type: 'gauge',
    help,
    samples: [{ labels, value }],
  });
  const workers = [...me.pods.values()];
  const running = workers.flatMap(({ containers }) =>
    containers.filter(({ current }) => current?.state === 'CONTAINER_RUNNING'),
  );
  const runningPods = workers.filter(({ containers }) =>
    containers.some(({ current }) => current?.state === 'CONTAINER_RUNNING'),
  );
  const node = { node: me.config?.nodeName ?? '' };
  const [certificate] = parseCertificates(me.client?.config.tls.certificate ?? '');
  return (
    OTHER_METRICS +
    metricsText([
      ...(certificate === undefined
        ? []
        : [
            gauge(
              'kubelet_certificate_manager_client_ttl_seconds',
              "[ALPHA] Gauge of the TTL (time-to-live) of the Kubelet's client certificate. The value is in seconds until certificate expiry (negative if already expired).",
              Math.floor((certificate.notAfter - io.wallMs()) / 1_000),
            ),
          ]),
      gauge('kubelet_node_name', "[ALPHA] The node's name. The count is always 1.", 1, node),
      gauge('kubelet_running_containers', '[ALPHA] Number of containers currently running', running.length, {
        container_state: 'running',
      }),
      gauge('kubelet_running_pods', '[ALPHA] Number of pods that have a running pod sandbox', runningPods.length),
      gauge(
        'kubernetes_build_info',
        "[ALPHA] A metric with a constant '1' value labeled by major, minor, git version, git commit, git tree state, build date, Go version, and compiler from which Kubernetes was built, and platform on which it is running.",
        1,
        { git_version: version, major: '1', minor: String(minorOf(version)), platform: 'linux/amd64' },
      ),
      featureMetric(version),
      gauge(
        'process_start_time_seconds',
        '[ALPHA] Start time of the process since unix epoch in seconds.',
        me.startedAtMs / 1_000,
      ),
    ])
  );
}

/** @source pkg/kubelet/prober/prober_manager.go */
export function probeMetrics(me: KubeletMemory): string {
  const samples = [...me.pods.values()].flatMap(({ pod: { metadata }, uid, containers }) =>
    containers.flatMap(({ name, probeCounts = {} }) =>
      Object.entries(probeCounts).flatMap(([kind, counts]) =>
        Object.entries(counts).map(([result, value]) => ({
          labels: {
            container: name,
            namespace: metadata.namespace ?? '',
            pod: metadata.name,
            pod_uid: uid,
            probe_type: kind,
            result,
          },
          value,
        })),
      ),
    ),
  );
  const help = '[BETA] Cumulative number of a liveness, readiness or startup probe for a container by result.';
  return OTHER_METRICS + metricsText([counter('prober_probe_total', help, samples)]);
}
