/**
 * Validation of Jobs and CronJobs.
 * @source pkg/apis/batch/validation/validation.go
 */
import { parseCron } from '../../../lib/time/cron-schedule.ts';
import { zoneOffsetMs } from '../../../lib/time/time-zones.ts';
import { semanticEqual } from '../equal.ts';
import { type FieldError, goJson, invalid, notSupported, required, sortedMap, validateChoice } from '../field-error.ts';
import { FIELD_IMMUTABLE, validateImmutable, validateLabelSelector, validateNonNegative } from '../metadata.ts';
import { isDnsLabel, isDnsSubdomain } from '../names.ts';
import { matchesSelector, selectorOf } from '../selector.ts';
import type { CronJob, Job } from '../types.ts';
import { internalPodSpec, internalStruct, internalTemplateText } from './internal-form.ts';
import { validateFailurePolicy, validateSuccessPolicy } from './job-policy-validation.ts';
import { validateTemplate } from './pods/pod-validation.ts';

type JobSpec = Job['spec'];

export function validateJob(job: Job): readonly FieldError[] {
  const errors: FieldError[] = [];
  const { spec } = job;
  if (spec.manualSelector !== true) validateGeneratedSelector(errors, job);
  validateJobSpec(errors, spec, 'spec');
  if (spec.selector === undefined) errors.push(required('spec.selector'));
  else validateLabelSelector(errors, spec.selector, 'spec.selector');
  const labels = spec.template.metadata?.labels;
  if (!matchesSelector(selectorOf(spec.selector), labels)) {
    const shown = labels === undefined ? null : sortedMap(labels);
    errors.push(invalid('spec.template.metadata.labels', shown, '`selector` does not match template `labels`'));
  }
  if (spec.completionMode === 'Indexed' && (spec.completions ?? 0) > 0) {
    const hostname = `${job.metadata.name}-${(spec.completions ?? 0) - 1}`;
    if (isDnsLabel(hostname).length > 0) {
      const detail = `will not able to create pod with invalid DNS label: ${hostname}`;
      errors.push(invalid('metadata.name', job.metadata.name, detail));
    }
  }
  return errors;
}

/** The generated selector and labels must have the server's values. */
function validateGeneratedSelector(errors: FieldError[], { metadata, spec }: Job): void {
  const labels = spec.template.metadata?.labels ?? {};
  const expected: Record<string, string> = {};
  for (const prefix of ['', 'batch.kubernetes.io/']) {
    expected[`${prefix}controller-uid`] = metadata.uid ?? '';
    expected[`${prefix}job-name`] = metadata.name;
  }
  for (const [label, value] of Object.entries(expected)) {
    if (labels[label] === value) continue;
    errors.push(invalid(`spec.template.metadata.labels[${label}]`, sortedMap(labels), `must be '${value}'`));
  }
  if (spec.selector !== undefined && !matchesSelector(selectorOf(spec.selector), expected))
    errors.push(invalid('spec.selector', spec.selector, '`selector` not auto-generated'));
}

const COUNTS = [
  'parallelism',
  'completions',
  'activeDeadlineSeconds',
  'backoffLimit',
  'ttlSecondsAfterFinished',
  'backoffLimitPerIndex',
  'maxFailedIndexes',
] as const;

function validateJobSpec(errors: FieldError[], spec: JobSpec, field: string): void {
  for (const name of COUNTS) {
    const value = spec[name];
    if (typeof value === 'number') validateNonNegative(errors, value, `${field}.${name}`);
  }
  const manager = spec['managedBy'];
  if (typeof manager === 'string' && !/^[^/]+\/./.test(manager)) {
    errors.push(invalid(`${field}.managedBy`, manager, 'must be a domain-prefixed path (such as "acme.io/foo")'));
  }
  validateCompletionMode(errors, spec, field);
  if (spec['podFailurePolicy'] !== undefined) validateFailurePolicy(errors, spec, `${field}.podFailurePolicy`);
  if (spec['successPolicy'] !== undefined) {
    if (spec.completionMode === 'Indexed') validateSuccessPolicy(errors, spec, `${field}.successPolicy`);
    else {
      const shown = internalStruct('SuccessPolicy', spec['successPolicy'] as Readonly<Record<string, unknown>>);
      errors.push(invalid(`${field}.successPolicy`, shown, 'requires indexed completion mode'));
    }
  }
  validateReplacement(errors, spec, field);
  validateTemplate(errors, spec.template, `${field}.template`);
  const restartPolicy = spec.template.spec.restartPolicy ?? '';
  const path = `${field}.template.spec.restartPolicy`;
  if (restartPolicy === 'Always' || restartPolicy === '') {
    errors.push(required(path, 'valid values: "OnFailure", "Never"'));
  } else if (restartPolicy !== 'OnFailure' && restartPolicy !== 'Never') {
    errors.push(notSupported(path, restartPolicy, ['OnFailure', 'Never']));
  } else if (spec['podFailurePolicy'] !== undefined && restartPolicy !== 'Never') {
    errors.push(invalid(path, restartPolicy, 'only "Never" is supported when podFailurePolicy is specified'));
  }
}

const MAX_INDEXED_PARALLELISM = 100_000;

function validateCompletionMode(errors: FieldError[], spec: JobSpec, field: string): void {
  const { completionMode, completions, parallelism } = spec;
  const perIndex = spec['backoffLimitPerIndex'];
  const maxFailed = spec['maxFailedIndexes'];
  if (maxFailed !== undefined && perIndex === undefined) {
    errors.push(required(`${field}.backoffLimitPerIndex`, 'when maxFailedIndexes is specified'));
  }
  if (completionMode !== undefined && completionMode !== 'NonIndexed' && completionMode !== 'Indexed') {
    errors.push(notSupported(`${field}.completionMode`, completionMode, ['NonIndexed', 'Indexed']));
  }
  if (completionMode === 'Indexed') {
    if (completions === undefined) errors.push(required(`${field}.completions`, 'when completion mode is Indexed'));
    if (parallelism !== undefined && parallelism > MAX_INDEXED_PARALLELISM) {
      const detail = `must be less than or equal to ${MAX_INDEXED_PARALLELISM} when completion mode is Indexed`;
      errors.push(invalid(`${field}.parallelism`, parallelism, detail));
    }
    if (typeof maxFailed === 'number' && completions !== undefined && maxFailed > completions) {
      errors.push(invalid(`${field}.maxFailedIndexes`, maxFailed, 'must be less than or equal to completions'));
    }
  } else if (completionMode === undefined || completionMode === 'NonIndexed') {
    const detail = 'requires indexed completion mode';
    if (perIndex !== undefined) errors.push(invalid(`${field}.backoffLimitPerIndex`, perIndex, detail));
    if (maxFailed !== undefined) errors.push(invalid(`${field}.maxFailedIndexes`, maxFailed, detail));
  }
}

function validateReplacement(errors: FieldError[], spec: JobSpec, field: string): void {
  const policy = spec['podReplacementPolicy'];
  if (typeof policy !== 'string') return;
  const supported = spec['podFailurePolicy'] === undefined ? ['Failed', 'TerminatingOrFailed'] : ['Failed'];
  if (!supported.includes(policy)) errors.push(notSupported(`${field}.podReplacementPolicy`, policy, supported));
}

/** Validates an update. The template may only change while the Job is suspended, and only its scheduling and resource fields. */
export function validateJobUpdate(job: Job, old: Job): readonly FieldError[] {
  const errors: FieldError[] = [];
  const { spec } = job;
  if (!completionsMayChange(spec, old.spec)) {
    validateImmutable(errors, spec.completions, old.spec.completions, 'spec.completions');
  }
  validateImmutable(errors, spec.selector, old.spec.selector, 'spec.selector');
  if (!semanticEqual(templateKept(job, old), old.spec.template)) {
    const [field, shown] =
      old.spec.suspend === true
        ? ['spec.template.spec', goJson(internalPodSpec(spec.template.spec))]
        : ['spec.template', internalTemplateText(spec.template)];
    errors.push({ ...invalid(field, null, ''), body: `Invalid value: ${shown}: ${FIELD_IMMUTABLE}` });
  }
  for (const name of ['completionMode', 'podFailurePolicy', 'backoffLimitPerIndex', 'managedBy', 'successPolicy']) {
    validateImmutable(errors, spec[name], old.spec[name], `spec.${name}`);
  }
  return errors;
}

/** `completions` of an Indexed Job may change together with `parallelism`. */
function completionsMayChange(spec: JobSpec, old: JobSpec): boolean {
  return (
    old.completionMode === 'Indexed' &&
    spec.completions !== undefined &&
    old.completions !== undefined &&
    spec.completions === spec.parallelism
  );
}

function templateKept(job: Job, old: Job): JobSpec['template'] {
  const suspended = old.spec.suspend === true && old.status?.startTime === undefined;
  if (!suspended) return job.spec.template;
  const [template, before] = [job.spec.template, old.spec.template];
  return {
    ...template,
    metadata: { ...template.metadata, labels: before.metadata?.labels, annotations: before.metadata?.annotations },
    spec: {
      ...template.spec,
      containers: template.spec.containers.map((container, i) => ({
        ...container,
        resources: before.spec.containers[i]?.resources,
      })),
      affinity: before.spec.affinity,
      nodeSelector: before.spec.nodeSelector,
      tolerations: before.spec.tolerations,
      schedulingGates: before.spec.schedulingGates,
    },
  };
}

const CONCURRENCY_POLICIES = ['Allow', 'Forbid', 'Replace'];
const MAX_CRON_NAME = 52;

export function validateCronJob(cronJob: CronJob): readonly FieldError[] {
  const errors: FieldError[] = [];
  const { spec, metadata } = cronJob;
  if (!spec.schedule) errors.push(required('spec.schedule'));
  else {
    const parsed = parseCron(spec.schedule);
    if (!parsed.ok) errors.push(invalid('spec.schedule', spec.schedule, parsed.error));
    if (spec.schedule.includes('TZ')) {
      const detail = 'cannot use TZ or CRON_TZ in schedule, use timeZone field instead';
      errors.push(invalid('spec.schedule', spec.schedule, detail));
    }
  }
  validateNonNegative(errors, spec.startingDeadlineSeconds, 'spec.startingDeadlineSeconds');
  if (spec.timeZone !== undefined) validateTimeZone(errors, spec.timeZone);
  const policy = spec.concurrencyPolicy ?? '';
  validateChoice(errors, policy, CONCURRENCY_POLICIES, 'spec.concurrencyPolicy');
  validateNonNegative(errors, spec.successfulJobsHistoryLimit, 'spec.successfulJobsHistoryLimit');
  validateNonNegative(errors, spec.failedJobsHistoryLimit, 'spec.failedJobsHistoryLimit');
  validateJobSpec(errors, spec.jobTemplate.spec, 'spec.jobTemplate.spec');
  const { selector } = spec.jobTemplate.spec;
  if (selector !== undefined)
    errors.push(invalid('spec.jobTemplate.spec.selector', selector, '`selector` will be auto-generated'));
  if (spec.jobTemplate.spec.manualSelector === true) {
    errors.push(notSupported('spec.jobTemplate.spec.manualSelector', true, ['nil', 'false']));
  }
  if (
    metadata.name !== undefined &&
    metadata.name.length > MAX_CRON_NAME &&
    isDnsSubdomain(metadata.name).length === 0
  ) {
    errors.push(invalid('metadata.name', metadata.name, `must be no more than ${MAX_CRON_NAME} characters`));
  }
  return errors;
}

function validateTimeZone(errors: FieldError[], timeZone: string): void {
  const refuse = (detail: string) => errors.push(invalid('spec.timeZone', timeZone, detail));
  if (timeZone === '') refuse('timeZone must be nil or non-empty string');
  if (timeZone.toLowerCase() === 'local')
    refuse('timeZone must be an explicit time zone as defined in https://www.iana.org/time-zones');
  if (zoneOffsetMs(timeZone, 0) === undefined) refuse(`unknown time zone ${timeZone}`);
}
