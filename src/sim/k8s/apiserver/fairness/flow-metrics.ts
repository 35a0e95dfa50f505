/**
 * Priority and Fairness in `/metrics`, and the dump of priority levels under `/debug`.
 * @source staging/src/k8s.io/apiserver/pkg/util/flowcontrol/{metrics/metrics.go,apf_controller_debug.go}
 */
import { type MetricFamily, metricsText, type Sample } from '../../api/protocols/prometheus.ts';
import type { ApiServer } from '../memory.ts';
import type { FlowCounts, PriorityLevel } from './flow-control.ts';

export const DUMP_PATH = '/debug/api_priority_and_fairness/dump_priority_levels';

export function flowMetrics({ flow }: ApiServer): string {
  const counts = [...flow.counts.values()];
  const levels = [...flow.levels.values()];
  const of = ({ schema, level }: FlowCounts) => ({ flow_schema: schema, priority_level: level });
  const perFlow = (name: string, type: MetricFamily['type'], help: string, value: (one: FlowCounts) => number) =>
    family(
      name,
      type,
      help,
      counts.map((one) => ({ labels: of(one), value: value(one) })),
    );
  const perLevel = (name: string, help: string, value: (level: PriorityLevel) => number) =>
    family(
      name,
      'gauge',
      help,
      levels.map((level) => ({ labels: { priority_level: level.name }, value: value(level) })),
    );
  const rejected = counts.flatMap((one) =>
    REASONS.flatMap(([field, reason]) =>
      one[field] === 0 ? [] : [{ labels: { ...of(one), reason }, value: one[field] }],
    ),
  );
  return metricsText([
    perFlow(
      'current_executing_requests',
      'gauge',
      'Number of requests in initial (for a WATCH) or any (for a non-WATCH) execution stage in the API Priority and Fairness subsystem',
      ({ executing }) => executing,
    ),
    perFlow(
      'current_inqueue_requests',
      'gauge',
      'Number of requests currently pending in queues of the API Priority and Fairness subsystem',
      ({ waiting }) => waiting,
    ),
    perFlow(
      'dispatched_requests_total',
      'counter',
      'Number of requests executed by API Priority and Fairness subsystem',
      ({ dispatched }) => dispatched,
    ),
    perLevel(
      'lower_limit_seats',
      'Configured lower bound on number of execution seats available to each priority level',
      ({ seats, lendable }) => seats - lendable,
    ),
    perLevel(
      'nominal_limit_seats',
      'Nominal number of execution seats configured for each priority level',
      ({ seats }) => seats,
    ),
    family(
      'rejected_requests_total',
      'counter',
      'Number of requests rejected by API Priority and Fairness subsystem',
      rejected,
    ),
    perLevel(
      'upper_limit_seats',
      'Configured upper bound on number of execution seats available to each priority level',
      ({ seats, borrowing }) => seats + borrowing,
    ),
  ]);
}

const REASONS = [
  ['concurrencyLimit', 'concurrency-limit'],
  ['queueFull', 'queue-full'],
  ['timeOut', 'time-out'],
] as const;

function family(name: string, type: MetricFamily['type'], help: string, samples: readonly Sample[]): MetricFamily {
  return { name: `apiserver_flowcontrol_${name}`, type, help: `[BETA] ${help}`, samples };
}

export function dumpLevels({ flow }: ApiServer): string {
  const names = [...flow.levels.keys()].sort();
  const sum = (level: string, value: (one: FlowCounts) => number) =>
    [...flow.counts.values()].filter((one) => one.level === level).reduce((total, one) => total + value(one), 0);
  const rows = names.map((name) => {
    const { queues, waiting, executing } = flow.levels.get(name)!;
    const live = [queues.size, waiting === 0 && executing === 0, false, waiting, executing];
    const dispatched = sum(name, (one) => one.dispatched);
    const rejected = sum(name, (one) => one.queueFull + one.concurrencyLimit);
    return [name, ...live, dispatched, rejected, sum(name, (one) => one.timeOut), 0];
  });
  const lines = [HEADINGS, ...rows].map((row) => row.map((cell, i) => (i < row.length - 1 ? `${cell},` : `${cell}`)));
  const widths = HEADINGS.map((_, i) => Math.max(MIN_COLUMN_WIDTH, ...lines.map((line) => (line[i]?.length ?? 0) + 1)));
  const padded = lines.map((line) => line.map((cell, i) => cell.padEnd(widths[i] ?? 0)).join(''));
  return padded.map((line) => `${line.trimEnd()}\n`).join('');
}

const MIN_COLUMN_WIDTH = 8;
const HEADINGS = [
  'PriorityLevelName',
  'ActiveQueues',
  'IsIdle',
  'IsQuiescing',
  'WaitingRequests',
  'ExecutingRequests',
  'DispatchedRequests',
  'RejectedRequests',
  'TimedoutRequests',
  'CancelledRequests',
];
