/** The autoscaler's errors for custom and external metrics, which it never reads. @source pkg/controller/podautoscaler/replica_calculator.go */
import { record, text } from '../../../lib/fields.ts';
import type { KubeObject, MetricSpec } from '../../api/types.ts';
import { selectorText } from './selector-text.ts';

export const NOT_FOUND = 'the server could not find the requested resource';

export interface Problem {
  readonly reason: string;
  readonly problem: string;
  /** The same error as the summary event quotes it. */
  readonly first: string;
}

/** Without an APIService for the metric, a real autoscaler fails too. */
export function otherMetricProblem(metric: MetricSpec, namespace: string, services: Iterable<KubeObject>): Problem {
  const api = metric.type === 'External' ? 'external' : 'custom';
  const isServed = [...services].some((service) => text(service, 'spec', 'group') === `${api}.metrics.k8s.io`);
  if (!isServed) return missingApiProblem(metric, namespace);
  const problem = `not simulated: autoscaling by ${api} metrics`;
  return { reason: `FailedGet${metric.type}Metric`, problem, first: problem };
}

function missingApiProblem(metric: MetricSpec, namespace: string): Problem {
  const source = metric.external ?? metric.pods ?? metric.object;
  const name = text(source, 'metric', 'name');
  const isAverage = text(source, 'target', 'type') === 'AverageValue';
  const reason = `FailedGet${metric.type}Metric`;
  if (metric.type === 'External') {
    const selector = selectorText(metric.external?.metric?.selector);
    const problem = `unable to get external metric ${namespace}/${name}/${selector}: unable to fetch metrics from external metrics API: ${NOT_FOUND} (get ${name}.external.metrics.k8s.io)`;
    const what = isAverage ? `${name} external metric` : `external metric ${name}`;
    return { reason, problem, first: `failed to get ${name} external metric value: failed to get ${what}: ${problem}` };
  }
  const error =
    'unable to fetch metrics from custom metrics API: no custom metrics API (custom.metrics.k8s.io) registered';
  if (metric.type === 'Pods') {
    const problem = `unable to get metric ${name}: ${error}`;
    return { reason, problem, first: `failed to get pods metric value: ${problem}` };
  }
  const described = record(source, 'describedObject');
  const problem = `unable to get metric ${name}: ${text(described, 'kind')} on ${namespace} ${text(described, 'name')}/${error}`;
  const why = isAverage ? `failed to get ${name} object metric: ${problem}` : problem;
  return { reason, problem, first: `failed to get object metric value: ${why}` };
}
