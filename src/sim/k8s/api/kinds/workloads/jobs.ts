import { mapSame, withFields } from '../../../../lib/map-same.ts';
import { humanDuration, parseTime } from '../../../../lib/time/time.ts';
import { defineKind, specChanged } from '../../kind.ts';
import { defaultTemplate } from '../../pods/pod-defaults.ts';
import { formatLabelSelector } from '../../selector.ts';
import { age, columns, containerCells, isConditionTrue } from '../../table.ts';
import type { Job } from '../../types.ts';
import { validateJobStatus } from '../../validation/job-status-validation.ts';
import { validateJob, validateJobUpdate } from '../../validation/job-validation.ts';
import { templateWarnings } from '../../validation/pods/pod-warnings.ts';

/** @source pkg/registry/batch/job/strategy.go, pkg/apis/batch/v1/defaults.go */
const jobKind = defineKind<Job>({
  group: 'batch',
  kind: 'Job',
  plural: 'jobs',
  categories: ['all'],
  namespaced: true,
  subresources: ['status'],
  schema: 'batch.Job',
  validateStatusUpdate: validateJobStatus,
  initialStatus: {},
  defaults: (job) => withFields(withTemplateLabels(job), { spec: defaultJobSpec(job.spec) }),
  prepareCreate: generateSelector,
  raisesGeneration: specChanged,
  validate: validateJob,
  revalidateOnUpdate: false,
  validateUpdate: validateJobUpdate,
  warnings: templateWarnings(({ spec }) => spec.template),
  columns: columns('Name,Status,Completions,Duration,Age|Containers,Images,Selector'),
  row: (job, nowMs) => [
    job.metadata.name,
    jobStatus(job),
    completionsCell(job),
    durationCell(job, nowMs),
    age(job, nowMs),
    ...containerCells(job.spec.template?.spec?.containers),
    formatLabelSelector(job.spec.selector),
  ],
  fieldLabels: ['status.successful'],
  selectableFields: (job) => ({ 'status.successful': String(job.status?.succeeded ?? 0) }),
});

/** Number of labels the server adds to the pod template. */
const GENERATED = 4;

/** If neither the Job nor its template had labels, the Job gets the generated ones only after validation, so validate without them. */
export const jobs: typeof jobKind = {
  ...jobKind,
  validate(job) {
    const { labels, ...metadata } = job.metadata;
    const later =
      job.spec.manualSelector !== true &&
      labels === job.spec.template.metadata?.labels &&
      Object.keys(labels ?? {}).length <= GENERATED;
    return jobKind.validate(later ? { ...job, metadata } : job);
  },
};

interface FailureRule {
  readonly onPodConditions?: readonly { readonly status?: string }[];
}

function defaultRule(rule: FailureRule): FailureRule {
  const conditions = rule.onPodConditions;
  if (conditions === undefined) return rule;
  const onPodConditions = mapSame(conditions, (one) => withFields(one, { status: one.status || 'True' }));
  return withFields(rule, { onPodConditions });
}

/** Defaults for the spec of a Job or of a CronJob's template: completions, parallelism, backoffLimit and so on. */
export function defaultJobSpec(spec: Job['spec']): Job['spec'] {
  const hasNeither = spec.completions === undefined && spec.parallelism === undefined;
  const policy = spec['podFailurePolicy'] as { readonly rules: readonly FailureRule[] | null } | undefined;
  const defaulted = withFields(spec, {
    podFailurePolicy: policy?.rules ? withFields(policy, { rules: mapSame(policy.rules, defaultRule) }) : policy,
    parallelism: spec.parallelism ?? 1,
    backoffLimit: spec.backoffLimit ?? (spec['backoffLimitPerIndex'] === undefined ? 6 : 2_147_483_647),
    completionMode: spec.completionMode ?? 'NonIndexed',
    suspend: spec.suspend ?? false,
    manualSelector: spec.manualSelector ?? false,
    podReplacementPolicy:
      spec['podReplacementPolicy'] ?? (spec['podFailurePolicy'] === undefined ? 'TerminatingOrFailed' : 'Failed'),
    template: defaultTemplate(spec.template),
  });
  return hasNeither ? { ...defaulted, completions: 1 } : defaulted;
}

function withTemplateLabels(job: Job): Job {
  const labels = job.spec.template?.metadata?.labels;
  const own = job.metadata.labels;
  if (labels === undefined || (own !== undefined && Object.keys(own).length > 0)) return job;
  return { ...job, metadata: { ...job.metadata, labels } };
}

/** Generates the selector and labels from the Job's uid, which must be set, unless `manualSelector` is true. */
function generateSelector(job: Job): Job {
  if (job.spec.manualSelector === true || job.metadata.uid === undefined) return job;
  const { uid, name } = job.metadata;
  const own = {
    'batch.kubernetes.io/controller-uid': uid,
    'batch.kubernetes.io/job-name': name,
    'controller-uid': uid,
    'job-name': name,
  };
  const metadata = job.spec.template.metadata ?? {};
  const template = { ...job.spec.template, metadata: { ...metadata, labels: { ...own, ...metadata.labels } } };
  const matchLabels = { 'batch.kubernetes.io/controller-uid': uid, ...job.spec.selector?.matchLabels };
  const spec = { ...job.spec, template, selector: { ...job.spec.selector, matchLabels } };
  // Labels the Job took from its template also get the generated ones.
  const given = job.metadata.labels;
  const labels = given === undefined || given === metadata.labels ? template.metadata.labels : given;
  return { ...job, metadata: { ...job.metadata, labels }, spec };
}

function jobStatus(job: Job): string {
  const conditions = job.status?.conditions;
  if (isConditionTrue(conditions, 'Complete')) return 'Complete';
  if (isConditionTrue(conditions, 'Failed')) return 'Failed';
  if (job.metadata.deletionTimestamp !== undefined) return 'Terminating';
  for (const type of ['Suspended', 'FailureTarget', 'SuccessCriteriaMet'])
    if (isConditionTrue(conditions, type)) return type;
  return 'Running';
}

function completionsCell(job: Job): string {
  const succeeded = job.status?.succeeded ?? 0;
  const { completions, parallelism = 0 } = job.spec;
  if (completions !== undefined) return `${succeeded}/${completions}`;
  return parallelism > 1 ? `${succeeded}/1 of ${parallelism}` : `${succeeded}/1`;
}

function durationCell(job: Job, nowMs: number): string {
  const start = parseTime(job.status?.startTime);
  if (start === undefined) return '';
  return humanDuration((parseTime(job.status?.completionTime) ?? nowMs) - start);
}
