/** Workloads, autoscalers, quotas and nodes that the API server refuses. */
import {
  type Changes,
  container,
  create,
  differs,
  many,
  namespace,
  says,
  type Table,
  update,
  vary,
} from '../admission/requests.ts';

const LABELS = { app: 'a' };
const REPLICATED = {
  selector: { matchLabels: LABELS },
  template: { metadata: { labels: LABELS }, spec: { containers: [container()] } },
};
// The generated labels would put the UID into the messages.
const JOB = {
  ...REPLICATED,
  manualSelector: true,
  template: { metadata: { labels: LABELS }, spec: { containers: [container()], restartPolicy: 'Never' } },
};
const INDEXED = { completionMode: 'Indexed', completions: 5 };
const job = (spec: object, name = 'a') => create('workloads:jobs', name, { spec: { ...JOB, ...spec } });
const onFailure = (...rules: object[]) => job({ podFailurePolicy: { rules } });
const onSuccess = (...rules: object[]) => job({ ...INDEXED, successPolicy: { rules } });
const exitCodes = (values?: number[]) => ({ onExitCodes: { operator: 'NotIn', values } });
const jobStatus = (status: object, name = 'indexed') => update(`workloads:jobs/${name}/status`, { status });
const conditions = (...types: string[]) => ({ conditions: types.map((type) => ({ type, status: 'True' })) });
const TIMES = { startTime: '2020-01-01T00:00:00Z', completionTime: '2020-01-01T00:00:00Z' };
const inZone = (timeZone: string) =>
  create('workloads:cronjobs', 'a', {
    spec: { schedule: '@daily', timeZone, jobTemplate: { spec: { template: JOB.template } } },
  });
const metric = (changes: Changes) =>
  vary(
    create('workloads:horizontalpodautoscalers', 'a', {
      spec: { maxReplicas: 1, scaleTargetRef: { apiVersion: 'apps/v1', kind: 'Deployment', name: 'a' } },
    }),
    changes,
  );
const TARGET = { type: 'AverageValue', averageValue: '1' };
const limit = (item: object) => create('workloads:limitranges', 'a', { spec: { limits: [item] } });

export const WORKLOADS: Table = {
  'a workload': [
    ...namespace('workloads'),
    says(
      "is 'Recreate'",
      create('workloads:deployments', 'a', {
        spec: { ...REPLICATED, strategy: { type: 'Recreate', rollingUpdate: {} } },
      }),
    ),
    says('empty selector', create('workloads:daemonsets', 'a', { spec: { ...REPLICATED, selector: {} } })),
    differs(
      'we cannot hold the number',
      says(
        'not simulated: integers above',
        create(
          'workloads:daemonsets',
          'a',
          { spec: REPLICATED },
          { annotations: { 'deprecated.daemonset.template.generation': '9'.repeat(17) } },
        ),
      ),
    ),
    says('explicit time zone', inZone('Local')),
    says('non-empty string', inZone('')),
  ],
  'a Job': [
    says('completions: Required', job({ completionMode: 'Indexed', parallelism: 100_001 })),
    says(
      'must be specified when completions is above',
      job({ ...INDEXED, completions: 100_001, parallelism: 10_001, backoffLimitPerIndex: 1 }),
    ),
    says('Too many: 21', onFailure(...many(21, () => ({ action: 'Ignore', ...exitCodes([1]) })))),
    says('Too many: 21', onFailure({ action: 'Ignore', onPodConditions: many(21, () => ({ type: 'A' })) })),
    says('Too many: 256', onFailure({ action: 'Ignore', ...exitCodes(many(256, Number)) })),
    says('at least one value', onFailure({ action: 'FailIndex', ...exitCodes() })),
    says('at least one rules', job({ ...INDEXED, successPolicy: {} })),
    says('Too many: 21', onSuccess(...many(21, () => ({ succeededCount: 1 })))),
    says('at most two parts', onSuccess({}, { succeededIndexes: '1-2-3' }, { succeededIndexes: '2-1' })),
    says('Too long', onSuccess({ succeededIndexes: '0'.repeat(65_537) })),
    job({ ...INDEXED, backoffLimitPerIndex: 1, podReplacementPolicy: 'Failed' }, 'indexed'),
    says('in tandem', update('workloads:jobs/indexed', { 'spec.completions': 6 })),
    says(
      'podFailurePolicy',
      update('workloads:jobs/indexed', {
        'spec.backoffLimitPerIndex': 2,
        'spec.podFailurePolicy.rules.0': { action: 'Ignore', ...exitCodes([1]) },
      }),
    ),
  ],
  "a Job's status": [
    says('must not be empty', jobStatus({ uncountedTerminatedPods: { failed: [''] } })),
    says(
      'Complete=True and Failed=true',
      jobStatus({ ...TIMES, ...conditions('Complete', 'Failed', 'SuccessCriteriaMet') }),
    ),
    says(
      'terminating>0',
      jobStatus({
        ...conditions('Complete', 'SuccessCriteriaMet'),
        terminating: 1,
        uncountedTerminatedPods: { failed: ['a'] },
      }),
    ),
    says('overlap at index: 2', jobStatus({ completedIndexes: '0-2', failedIndexes: '2,4' })),
    job({ ...INDEXED, successPolicy: { rules: [{ succeededCount: 1 }] } }, 'policy'),
    says('with SuccessPolicy unless', jobStatus({ ...TIMES, ...conditions('Complete') }, 'policy')),
  ],
  'an autoscaler': [
    says(
      'may not set both',
      metric({
        'spec.metrics.0': {
          type: 'ContainerResource',
          containerResource: { target: { ...TARGET, averageUtilization: 1 } },
        },
      }),
    ),
    says(
      'unexpected GroupVersion',
      metric({
        'spec.metrics.0': {
          type: 'Object',
          object: {
            describedObject: { apiVersion: 'a/b/c', kind: 'A', name: 'a' },
            metric: { name: 'a' },
            target: TARGET,
          },
        },
      }),
    ),
    says('Unsupported value', metric({ 'spec.metrics.0.type': 'constructor' })),
  ],
  'a quota or limit': [
    says(
      'must be no value',
      create('workloads:resourcequotas', 'a', {
        spec: {
          scopeSelector: { matchExpressions: [{ scopeName: 'PriorityClass', operator: 'Exists', values: ['a'] }] },
        },
      }),
    ),
    says('either minimum or maximum', limit({ type: 'PersistentVolumeClaim' })),
    says('default value 2 is greater', limit({ type: 'Container', max: { cpu: '1' }, default: { cpu: '2' } })),
    says(
      'must equal to',
      limit({ type: 'Container', default: { 'example.com/gpu': '2' }, defaultRequest: { 'example.com/gpu': '1' } }),
    ),
    says("when `type` is 'Pod'", limit({ type: 'Pod', default: { cpu: '1' }, defaultRequest: {} })),
  ],
  'a node': [
    says('nodeSwapStatus', create('nodes', 'swapless', { status: { nodeInfo: { swap: { capacity: 0 } } } })),
    differs(
      'the field is newer than 1.34',
      says(
        '[1]: Duplicate value: "B", status.declaredFeatures[2]: Invalid value: "A": list must be sorted',
        create('nodes', 'unsorted', { status: { declaredFeatures: ['B', 'B', 'A'] } }),
      ),
    ),
  ],
};
