/** Metrics that several components have in common. @source staging/src/k8s.io/component-base/metrics */

import type { Io } from '../../kernel/io.ts';
import { SECOND } from '../../lib/units.ts';
import { counter, gauge, type MetricFamily, metricsText, plain } from '../api/protocols/prometheus.ts';
import type { Election } from './leader-election.ts';

export function componentMetrics(election: Election | undefined, io: Io): MetricFamily[] {
  return [
    gauge(
      'leader_election_master_status',
      "[ALPHA] Gauge of if the reporting system is master of the relevant lease, 0 indicates backup, 1 indicates master. 'name' is the string used to identify the lease. Please make sure to group by name.",
      election === undefined ? [] : [{ labels: { name: election.name }, value: election.leading ? 1 : 0 }],
    ),
    counter(
      'process_cpu_seconds_total',
      '[ALPHA] Total user and system CPU time spent in seconds.',
      plain(io.cpuTime(io.self) / SECOND),
    ),
  ];
}

/** `/metrics/slis`: the results of health checks. A component that answers passes `ping`. */
export function healthcheckMetrics(checks = [{ name: 'ping', type: 'healthz', ok: true }]): string {
  const samples = checks.map(({ name, type, ok }) => ({ labels: { name, type }, value: ok ? 1 : 0 }));
  const help = '[STABLE] This metric records the result of a single healthcheck.';
  return metricsText([gauge('kubernetes_healthcheck', help, samples)]);
}
