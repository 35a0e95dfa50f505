/** `/metrics` of the scheduler. @source pkg/scheduler/metrics/metrics.go */

import type { Io } from '../../kernel/io.ts';
import { counter, gauge, metricsText, OTHER_METRICS } from '../api/protocols/prometheus.ts';
import { componentMetrics } from '../client/component-metrics.ts';
import type { Scheduler } from './memory.ts';

export function schedulerMetrics(me: Scheduler, io: Io): string {
  const { queue, counts, election } = me;
  const waiting = [...queue.unschedulable.values()];
  const gated = waiting.filter(({ gatedBy }) => gatedBy !== '').length;
  const pending = {
    active: queue.active.items.length,
    backoff: queue.backoff.items.length + queue.errorBackoff.items.length,
    gated,
    unschedulable: waiting.length - gated,
  };
  const results = [...counts.results].map(([key, value]) => {
    const [profile = '', result = ''] = key.split(' ');
    return { labels: { profile, result }, value };
  });
  return (
    OTHER_METRICS +
    metricsText([
      ...componentMetrics(election, io),
      gauge(
        'scheduler_pending_pods',
        "[STABLE] Number of pending pods, by the queue type. 'active' means number of pods in activeQ; 'backoff' means number of pods in backoffQ; 'unschedulable' means number of pods in unschedulablePods that the scheduler attempted to schedule and failed; 'gated' is the number of unschedulable pods that the scheduler never attempted to schedule because they are gated.",
        Object.entries(pending).map(([name, value]) => ({ labels: { queue: name }, value })),
      ),
      counter(
        'scheduler_schedule_attempts_total',
        "[STABLE] Number of attempts to schedule pods, by the result. 'unschedulable' means a pod could not be scheduled, while 'error' means an internal scheduler problem.",
        results,
      ),
    ])
  );
}
