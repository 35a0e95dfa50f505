/**
 * Validation of Jobs and CronJobs.
 * @source pkg/apis/batch/validation/validation.go
 */

import { integer } from '../../../lib/fields.ts';
import { parseCron } from '../../../lib/time/cron-schedule.ts';
import { zoneOffsetMs } from '../../../lib/time/time-zones.ts';
import { decodedEqual, semanticEqual } from '../equal.ts';
import {
  type FieldError,
  invalid,
  notSupported,
  required,
  sortedMap,
  tooLong,
  validateChoice,
} from '../field-error.ts';
import { FIELD_IMMUTABLE, validateImmutable, validateLabelSelector, validateNonNegative } from '../metadata.ts';
import { isDnsLabel } from '../names.ts';
import { matchesSelector, selectorOf } from '../selector.ts';
import { isConditionTrue } from '../table.ts';
import type { Container, CronJob, Job, LabelSelector, PodSpec, StringMap } from '../types.ts';
import { validateDomainPath } from './common-validation.ts';
import type { Fields } from './fields.ts';
import { internalObject, internalPodSpec, internalTemplate, validateSameObject } from './internal-form.ts';
import { validateFailurePolicy, validateSuccessPolicy } from './job-policy-validation.ts';
import { validateTemplate } from './pods/pod-validation.ts';
import { unselectedLabels } from './workload-validation.ts';

type JobSpec = Job['spec'];

export function validateJob(job: Job): readonly FieldError[] {
  const errors: FieldError[] = [];
  if (job.spec.manualSelector !== true && job.spec.selector !== undefined) validateGeneratedSelector(errors, job);
  validateSelectingSpec(errors, job.spec);
  validateHostnames(errors, job);
  return errors;
}

function validateSelectingSpec(errors: FieldError[], spec: JobSpec): void {
  validateJobSpec(errors, spec, 'spec');
  if (spec.selector === undefined) errors.push(required('spec.selector'));
  else validateLabelSelector(errors, spec.selector, 'spec.selector');
  const labels = spec.template.metadata?.labels;
  if (rejects(spec.selector, labels)) errors.push(unselectedLabels(labels));
}

/** The pods of an indexed Job have its name and their index as their host name. */
function validateHostnames(errors: FieldError[], { metadata: { name }, spec }: Job): void {
  const { completionMode, completions = 0 } = spec;
  const hostname = `${name}-${completions - 1}`;
  if (completionMode === 'Indexed' && completions > 0 && isDnsLabel(hostname).length > 0)
    errors.push(invalid('metadata.name', name, `will not able to create pod with invalid DNS label: ${hostname}`));
}

/** False for an invalid selector, which has its own errors. */
function rejects(selector: LabelSelector | undefined, labels: StringMap | undefined): boolean {
  const errors: FieldError[] = [];
  validateLabelSelector(errors, selector, '');
  return errors.length === 0 && !matchesSelector(selectorOf(selector), labels);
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
    const [field, detail] = [`spec.template.metadata.labels[${label}]`, `must be '${value}'`];
    errors.push(label in labels ? invalid(field, sortedMap(labels), detail) : required(field, detail));
  }
  if (rejects(spec.selector, expected))
    errors.push(invalid('spec.selector', spec.selector, '`selector` not auto-generated'));
}

const MAX_MANAGER = 63;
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
  if (typeof manager === 'string') {
    validateDomainPath(errors, manager, `${field}.managedBy`);
    if (manager.length > MAX_MANAGER) errors.push(tooLong(`${field}.managedBy`, MAX_MANAGER));
  }
  validateCompletionMode(errors, spec, field);
  if (spec['podFailurePolicy'] !== undefined) validateFailurePolicy(errors, spec, `${field}.podFailurePolicy`);
  if (spec['successPolicy'] !== undefined) {
    if (spec.completionMode === 'Indexed') validateSuccessPolicy(errors, spec, `${field}.successPolicy`);
    else {
      const shown = internalObject('batch.SuccessPolicy', spec['successPolicy']);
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
    validateIndexLimits(errors, spec, field);
  } else if (completionMode === undefined || completionMode === 'NonIndexed') {
    const detail = 'requires indexed completion mode';
    if (perIndex !== undefined) errors.push(invalid(`${field}.backoffLimitPerIndex`, perIndex, detail));
    if (maxFailed !== undefined) errors.push(invalid(`${field}.maxFailedIndexes`, maxFailed, detail));
  }
}

const MAX_INDEXES = 100_000;
/** For Jobs with more completions than `MAX_INDEXES`. */
const MAX_TRACKED_INDEXES = 10_000;

/** The lists of indexes in the status must stay small enough to be stored. */
function validateIndexLimits(errors: FieldError[], spec: JobSpec, field: string): void {
  const limit = (name: string, most: number, when = '') => {
    if (integer(spec[name]) > most)
      errors.push(invalid(`${field}.${name}`, spec[name], `must be less than or equal to ${most}${when}`));
  };
  limit('maxFailedIndexes', MAX_INDEXES);
  if ((spec.completions ?? 0) <= MAX_INDEXES || spec['backoffLimitPerIndex'] === undefined) return;
  if (spec['maxFailedIndexes'] === undefined)
    errors.push(required(`${field}.maxFailedIndexes`, `must be specified when completions is above ${MAX_INDEXES}`));
  for (const name of ['parallelism', 'maxFailedIndexes'])
    limit(
      name,
      MAX_TRACKED_INDEXES,
      ` when completions are above ${MAX_INDEXES} and used with backoff limit per index`,
    );
}

function validateReplacement(errors: FieldError[], spec: JobSpec, field: string): void {
  const policy = spec['podReplacementPolicy'];
  if (typeof policy !== 'string') return;
  const supported = spec['podFailurePolicy'] === undefined ? ['Failed', 'TerminatingOrFailed'] : ['Failed'];
  if (!supported.includes(policy)) errors.push(notSupported(`${field}.podReplacementPolicy`, policy, supported));
}

const IMMUTABLE_FIELDS: readonly (readonly [name: string, typeName?: string])[] = [
  ['completionMode'],
  ['podFailurePolicy', 'batch.PodFailurePolicy'],
  ['backoffLimitPerIndex'],
  ['managedBy'],
  ['successPolicy', 'batch.SuccessPolicy'],
];

/** Validates an update. The template may only change while the Job is suspended, and only its scheduling and resource fields. */
export function validateJobUpdate(job: Job, old: Job): readonly FieldError[] {
  const errors: FieldError[] = [];
  const { spec } = job;
  validateSelectingSpec(errors, spec);
  const { completions } = spec;
  if (spec.completionMode !== 'Indexed')
    validateImmutable(errors, completions, old.spec.completions, 'spec.completions');
  else if (completions !== undefined && completions !== old.spec.completions && completions !== spec.parallelism)
    errors.push(invalid('spec.completions', completions, 'can only be modified in tandem with spec.parallelism'));
  validateImmutable(errors, spec.selector, old.spec.selector, 'spec.selector');
  if (!isWaiting(old)) {
    if (!decodedEqual(spec.template, old.spec.template))
      errors.push(invalid('spec.template', internalTemplate(spec.template), FIELD_IMMUTABLE));
  } else if (!semanticEqual(fixedPart(spec.template.spec), fixedPart(old.spec.template.spec)))
    errors.push(invalid('spec.template.spec', internalPodSpec(spec.template.spec), FIELD_IMMUTABLE));
  for (const [name, typeName] of IMMUTABLE_FIELDS) {
    if (typeName === undefined) validateImmutable(errors, spec[name], old.spec[name], `spec.${name}`);
    else validateSameObject(errors, typeName, spec[name], old.spec[name], `spec.${name}`);
  }
  validateHostnames(errors, job);
  return errors;
}

/** Whether the Job is suspended and has no pods. */
function isWaiting({ spec, status = {} }: Job): boolean {
  const isStopped = status.startTime === undefined || isConditionTrue(status.conditions, 'Suspended');
  return spec.suspend === true && isStopped && !status.active;
}

/** What may not change even while the Job waits. */
function fixedPart({
  nodeSelector: _nodes,
  tolerations: _tolerations,
  schedulingGates: _gates,
  ...spec
}: PodSpec): Fields {
  const { nodeAffinity: _nodeAffinity, ...affinity } = spec.affinity ?? {};
  const withoutResources = ({ resources: _resources, ...container }: Container) => container;
  return {
    ...spec,
    affinity,
    containers: spec.containers.map(withoutResources),
    initContainers: spec.initContainers?.map(withoutResources),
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
  if (metadata.name.length > MAX_CRON_NAME) {
    errors.push(invalid('metadata.name', metadata.name, `must be no more than ${MAX_CRON_NAME} characters`));
  }
  return errors;
}

function validateTimeZone(errors: FieldError[], timeZone: string): void {
  const refuse = (detail: string) => errors.push(invalid('spec.timeZone', timeZone, detail));
  if (timeZone === '') refuse('timeZone must be nil or non-empty string');
  if (timeZone.toLowerCase() === 'local')
    refuse('timeZone must be an explicit time zone as defined in https://www.iana.org/time-zones');
  const isLoadable = timeZone === '' || timeZone === 'Local' || zoneOffsetMs(timeZone, 0) !== undefined;
  if (!isLoadable) refuse(`unknown time zone ${timeZone}`);
}
