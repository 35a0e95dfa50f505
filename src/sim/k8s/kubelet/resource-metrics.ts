/**
 * `/metrics/resource`: CPU and memory usage of the node and its containers, for metrics-server.
 * @source pkg/kubelet/metrics/collectors/resource_metrics.go
 */

import type { Io } from '../../kernel/io.ts';
import { SECOND } from '../../lib/units.ts';
import type { ContainerStats, CriResult } from '../api/protocols/cri.ts';
import { leftBytesOf, nodeMemory, usedBytes as usedMemory } from '../api/protocols/node-memory.ts';
import { type MetricFamily, metricsText, type Sample } from '../api/protocols/prometheus.ts';
import type { KubeletMemory } from './memory.ts';
import { finish } from './server-streams.ts';
import { cadvisorMetrics, summaryOf } from './usage-report.ts';

export function handleStatsReply(me: KubeletMemory, io: Io, id: number, result: CriResult<'ListContainerStats'>): void {
  const served = me.served.get(id);
  if (served === undefined) return;
  const { path } = served.request;
  if (result.ok && path === '/stats/summary') {
    io.meetLimit("not simulated: the network, the volumes and the pods' disk usage in /stats/summary");
    finish(me, io, served, { status: 200, body: summaryOf(me, io, result.stats) });
    return;
  }
  if (result.ok && path === '/metrics/cadvisor') {
    finish(me, io, served, { status: 200, body: cadvisorMetrics(me, result.stats, io.wallMs()) });
    return;
  }
  const failed = result.ok ? 0 : 1;
  const nodeBytes = usedMemory(nodeMemory(io), me.machine?.memoryBytes ?? 0);
  const families = result.ok ? usage(io, result.stats, nodeBytes) : [];
  const error: MetricFamily = {
    name: 'resource_scrape_error',
    type: 'gauge',
    help: '[STABLE] 1 if there was an error while getting container metrics, 0 otherwise',
    samples: [{ labels: {}, value: failed }],
  };
  finish(me, io, served, { status: 200, body: metricsText([...families, error]) });
}

function usage(io: Io, stats: readonly ContainerStats[], nodeBytes: number): MetricFamily[] {
  const [nodeCpuSeconds, atMs] = [io.machineCpuTime() / SECOND, io.wallMs()];
  const pods = new Map<string, { readonly labels: Sample['labels']; cpu: number; memory: number }>();
  for (const { labels, cpuSeconds, memoryBytes } of stats) {
    const { container: _container, ...pod } = namesIn(labels);
    const key = `${pod.namespace}/${pod.pod}`;
    const sum = pods.get(key) ?? {
      labels: pod,
      cpu: 0,
      memory: leftBytesOf(nodeMemory(io), labels['io.kubernetes.pod.uid'] ?? ''),
    };
    pods.set(key, { ...sum, cpu: sum.cpu + cpuSeconds, memory: sum.memory + memoryBytes });
  }
  const cpu = 'Cumulative cpu time consumed by the';
  const memory = 'Current working set of the';
  const counter = (of: string, samples: Sample[]): MetricFamily => {
    const help = `[STABLE] ${cpu} ${of} in core-seconds`;
    return { name: `${of}_cpu_usage_seconds_total`, type: 'counter', help, samples };
  };
  const gauge = (of: string, samples: Sample[]): MetricFamily => {
    return {
      name: `${of}_memory_working_set_bytes`,
      type: 'gauge',
      help: `[STABLE] ${memory} ${of} in bytes`,
      samples,
    };
  };
  const each = (value: (one: ContainerStats) => number): Sample[] =>
    stats.map((one) => ({ labels: namesIn(one.labels), value: value(one), atMs }));
  return [
    counter(
      'container',
      each(({ cpuSeconds }) => cpuSeconds),
    ),
    gauge(
      'container',
      each(({ memoryBytes }) => memoryBytes),
    ),
    {
      name: 'container_start_time_seconds',
      type: 'gauge',
      help: '[STABLE] Start time of the container since unix epoch in seconds',
      samples: stats.map(({ labels, startedAtMs }) => ({ labels: namesIn(labels), value: startedAtMs / 1_000 })),
    },
    counter('node', [{ labels: {}, value: nodeCpuSeconds, atMs }]),
    gauge('node', [{ labels: {}, value: nodeBytes, atMs }]),
    counter(
      'pod',
      [...pods.values()].map((pod) => ({ labels: pod.labels, value: pod.cpu, atMs })),
    ),
    gauge(
      'pod',
      [...pods.values()].map((pod) => ({ labels: pod.labels, value: pod.memory, atMs })),
    ),
  ];
}

function namesIn(labels: ContainerStats['labels']) {
  return {
    container: labels['io.kubernetes.container.name'] ?? '',
    namespace: labels['io.kubernetes.pod.namespace'] ?? '',
    pod: labels['io.kubernetes.pod.name'] ?? '',
  };
}
