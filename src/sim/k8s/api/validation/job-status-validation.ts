/**
 * Validation of writes to a Job's status. Most rules apply only when one of their fields changes.
 * @source pkg/apis/batch/validation/validation.go ValidateJobStatusUpdate, pkg/registry/batch/job/strategy.go
 */

import { integer, record } from '../../../lib/fields.ts';
import { semanticEqual } from '../equal.ts';
import type { FieldError } from '../field-error.ts';
import { duplicate, invalid, required } from '../field-error.ts';
import { validateImmutable } from '../metadata.ts';
import { isConditionTrue } from '../table.ts';
import type { Job } from '../types.ts';
import type { Fields } from './fields.ts';
import { textIn, textsIn } from './fields.ts';
import { internalObject } from './internal-form.ts';
import { readIndexRanges } from './job-policy-validation.ts';
import { validateCounts } from './status-validation.ts';

type JobStatus = NonNullable<Job['status']>;

const validateJobCounts = validateCounts('active succeeded failed ready terminating');

export function validateJobStatus(job: Job, old: Job): readonly FieldError[] {
  const errors = [...validateJobCounts(job, old)];
  const [status, before] = [job.status ?? {}, old.status ?? {}];
  validateUncounted(errors, record(status['uncountedTerminatedPods']));
  validateConditions(errors, job.spec, status, before);
  validateEnd(errors, job.spec, status, before);
  validateIndexes(errors, job.spec, status, before);
  const { ready, active = 0 } = status;
  if (ready !== undefined && ready > active && hasChanged(status, before, 'ready', 'active'))
    errors.push(invalid('status.ready', ready, 'cannot set more ready pods than active'));
  const isElastic = job.spec.completionMode === 'Indexed' && job.spec.completions === job.spec.parallelism;
  for (const name of isElastic ? ['failed'] : ['failed', 'succeeded']) {
    const count = integer(status[name]);
    if (count < integer(before[name]))
      errors.push(invalid(`status.${name}`, count, `cannot decrease the ${name} counter`));
  }
  if (status.completionTime && before.completionTime)
    validateImmutable(errors, status.completionTime, before.completionTime, 'status.completionTime');
  const isResuming =
    has(before, 'Suspended') && status.conditions?.some((each) => each.type === 'Suspended' && each.status === 'False');
  if (before.startTime && before.startTime !== status.startTime && job.spec.suspend !== true && !isResuming)
    errors.push(invalid('status.startTime', status.startTime, 'field is immutable for unsuspended job once set'));
  return errors;
}

const has = (status: JobStatus, type: string) => isConditionTrue(status.conditions, type);
const isFinished = (status: JobStatus) => has(status, 'Complete') || has(status, 'Failed');
const hasChanged = (status: JobStatus, before: JobStatus, ...names: readonly string[]) =>
  names.some((name) => !semanticEqual(status[name], before[name]));

function validateUncounted(errors: FieldError[], pods: Fields): void {
  const seen = new Set<string>();
  for (const list of ['succeeded', 'failed']) {
    textsIn(pods[list]).forEach((uid, i) => {
      const field = `status.uncountedTerminatedPods.${list}[${i}]`;
      if (uid === '') errors.push(invalid(field, uid, 'must not be empty'));
      else if (seen.has(uid)) errors.push(duplicate(field, uid));
      seen.add(uid);
    });
  }
}

const SUCCESS = 'SuccessCriteriaMet';

function validateConditions(errors: FieldError[], spec: Job['spec'], status: JobStatus, before: JobStatus): void {
  const refuse = (detail: string) =>
    errors.push({ type: 'FieldValueInvalid', field: 'status.conditions', body: `Invalid value: cannot ${detail}` });
  const isNew = (type: string) => has(status, type) && !has(before, type);
  const isGone = (type: string) => !has(status, type) && has(before, type);
  const refuseWithFailure = (good: string) => {
    for (const bad of ['Failed', 'FailureTarget'])
      if (has(status, good) && has(status, bad) && (isNew(good) || isNew(bad)))
        refuse(`set ${good}=True and ${bad}=true conditions`);
  };
  refuseWithFailure('Complete');
  if (isNew('Failed') && !has(status, 'FailureTarget'))
    refuse('set Failed=True condition without the FailureTarget=true condition');
  const lacksSuccess = has(status, 'Complete') && !has(status, SUCCESS) && (isNew('Complete') || isGone(SUCCESS));
  if (lacksSuccess) refuse(`set Complete=True condition without the ${SUCCESS}=true condition`);
  refuseWithFailure(SUCCESS);
  if (lacksSuccess && spec['successPolicy'] !== undefined)
    refuse(`set Complete=True for Job with SuccessPolicy unless ${SUCCESS}=True`);
  for (const type of ['Failed', 'Complete', 'FailureTarget'])
    if (isGone(type)) refuse(`disable the terminal ${type}=True condition`);
  if (isGone(SUCCESS)) refuse(`disable the ${SUCCESS}=True condition`);
}

/** A finished Job has times, and no pods left. */
function validateEnd(errors: FieldError[], spec: Job['spec'], status: JobStatus, before: JobStatus): void {
  const { startTime, completionTime, active = 0, terminating = 0, uncountedTerminatedPods: uncounted } = status;
  const field = 'status.completionTime';
  const isComplete = has(status, 'Complete');
  if (isComplete !== has(before, 'Complete') || completionTime !== before.completionTime) {
    if (completionTime && !isComplete)
      errors.push(invalid(field, completionTime, 'cannot set completionTime when there is no Complete=True condition'));
    if (!completionTime && isComplete) errors.push(required(field, 'completionTime is required for Complete jobs'));
  }
  if (
    startTime &&
    completionTime &&
    completionTime < startTime &&
    hasChanged(status, before, 'startTime', 'completionTime')
  )
    errors.push(invalid(field, completionTime, 'must be equal to or after `startTime`'));
  if (!isFinished(status)) return;
  const isChecked = (name: string) => !isFinished(before) || hasChanged(status, before, name);
  if (active > 0 && isChecked('active'))
    errors.push(invalid('status.active', active, 'active>0 is invalid for finished job'));
  if (!startTime && isChecked('startTime') && !(spec.suspend === true && spec.completions === 0))
    errors.push(required('status.startTime', 'startTime is required for finished job'));
  if (!semanticEqual(uncounted, {}) && isChecked('uncountedTerminatedPods'))
    errors.push(
      invalid(
        'status.uncountedTerminatedPods',
        internalObject('batch.UncountedTerminatedPods', uncounted),
        'must be empty for finished job',
      ),
    );
  if (terminating > 0 && isChecked('terminating'))
    errors.push(invalid('status.terminating', terminating, 'terminating>0 is invalid for finished job'));
}

function validateIndexes(errors: FieldError[], spec: Job['spec'], status: JobStatus, before: JobStatus): void {
  if (!hasChanged(status, before, 'completedIndexes', 'failedIndexes')) return;
  const refuse = (name: string, detail: string) => {
    if (status[name] !== before[name]) errors.push(invalid(`status.${name}`, status[name], detail));
  };
  const rangesOf = (name: string) => {
    const ranges = spec.completions === undefined ? [] : readIndexRanges(textIn(status[name]), spec.completions);
    if (typeof ranges !== 'string') return ranges;
    if (name === 'completedIndexes' || spec['backoffLimitPerIndex'] !== undefined)
      refuse(name, `error parsing ${name}: ${ranges}`);
    return [];
  };
  const [completed, failed] = [rangesOf('completedIndexes'), rangesOf('failedIndexes')];
  if (status['completedIndexes'] && spec.completionMode !== 'Indexed')
    refuse('completedIndexes', 'cannot set non-empty completedIndexes when non-indexed completion mode');
  if (status['failedIndexes'] !== undefined && spec['backoffLimitPerIndex'] === undefined)
    refuse('failedIndexes', 'cannot set non-null failedIndexes when backoffLimitPerIndex is null');
  const [overlap] = failed.flatMap(([from, to]) =>
    completed.filter((other) => other[0] <= to && from <= other[1]).map(([start]) => Math.max(start, from)),
  );
  if (overlap !== undefined)
    errors.push(
      invalid(
        'status.failedIndexes',
        status['failedIndexes'],
        `failedIndexes and completedIndexes overlap at index: ${overlap}`,
      ),
    );
}
