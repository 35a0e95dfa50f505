/**
 * Validation of pod updates: only a few fields may change.
 * @source pkg/apis/core/validation/validation.go ValidatePodUpdate
 */

import { mapSame } from '../../../../lib/map-same.ts';
import { semanticEqual } from '../../equal.ts';
import { type FieldError, forbiddenField, invalid, required } from '../../field-error.ts';
import { MAX_INT32 } from '../../names.ts';
import type { Affinity, Container, Pod, PodSpec } from '../../types.ts';
import { internalDiff, internalPodSpec, internalStruct } from '../internal-form.ts';
import { validateNarrowerAffinity, validateOnlyAddedTolerations } from './placement-validation.ts';
import { MIRROR_ANNOTATION, validateAnnotationUpdate } from './pod-annotations.ts';
import { validatePod, validatePodSpec } from './pod-validation.ts';

const CHANGEABLE = [
  '`spec.containers[*].image`',
  '`spec.initContainers[*].image`',
  '`spec.activeDeadlineSeconds`',
  '`spec.tolerations` (only additions to existing tolerations)',
  '`spec.terminationGracePeriodSeconds` (allow it to be set to 1 if it was previously negative)',
].join(',');

export function validatePodUpdate(pod: Pod, old: Pod): readonly FieldError[] {
  const errors: FieldError[] = [];
  validateAnnotationUpdate(errors, pod, old);
  if (pod.spec === old.spec) return errors;
  const isMirror = pod.metadata.annotations?.[MIRROR_ANNOTATION] !== undefined;
  validatePodSpec(errors, pod.spec, 'spec', { name: pod.metadata.name, isPod: true, isMirror });
  for (const list of ['containers', 'initContainers'] as const) {
    if (!validateContainerChanges(errors, pod.spec[list] ?? [], old.spec[list] ?? [], `spec.${list}`)) return errors;
  }
  if (!validateDeadline(errors, pod.spec, old.spec)) return errors;
  validateOnlyAddedTolerations(errors, pod.spec.tolerations ?? [], old.spec.tolerations ?? [], 'spec.tolerations');
  validateOnlyRemovedGates(errors, pod.spec, old.spec);
  const before = old.spec.nodeSelector ?? {};
  if (
    old.spec.schedulingGates?.length &&
    Object.keys(before).some((key) => pod.spec.nodeSelector?.[key] !== before[key])
  ) {
    const detail = 'only additions to spec.nodeSelector are allowed (no mutations or deletions)';
    errors.push(invalid('spec.nodeSelector', pod.spec.nodeSelector ?? {}, detail));
  }
  if (old.spec.schedulingGates?.length) validateNarrowerAffinity(errors, pod.spec.affinity, old.spec.affinity);
  const rest = withoutChangeable(pod.spec, old.spec);
  // Only the internal form tells an empty struct from an absent one.
  const [was, after] = [internalPodSpec(old.spec), internalPodSpec(rest)];
  if (!semanticEqual(after, was)) {
    const detail = `pod updates may not change fields other than ${CHANGEABLE}\n${internalDiff(was, after)}`;
    errors.push(forbiddenField('spec', detail));
  }
  return errors;
}

/** False when further checks are pointless. */
function validateContainerChanges(
  errors: FieldError[],
  containers: readonly Container[],
  old: readonly Container[],
  field: string,
): boolean {
  if (containers.length !== old.length) {
    errors.push(forbiddenField(field, 'pod updates may not add or remove containers'));
    return false;
  }
  containers.forEach(({ image = '' }, i) => {
    if (image === '') errors.push(required(`${field}[${i}].image`));
    if (image !== image.trim()) {
      errors.push(invalid(`${field}[${i}].image`, image, 'must not have leading or trailing whitespace'));
    }
  });
  return true;
}

function validateDeadline(errors: FieldError[], spec: PodSpec, old: PodSpec): boolean {
  const field = 'spec.activeDeadlineSeconds';
  const [seconds, before] = [spec.activeDeadlineSeconds, old.activeDeadlineSeconds];
  if (seconds === undefined) {
    if (before !== undefined) {
      errors.push(invalid(field, null, 'must not update from a positive integer to nil value'));
    }
    return true;
  }
  if (seconds < 0 || seconds > MAX_INT32) {
    errors.push(invalid(field, seconds, `must be between 0 and ${MAX_INT32}, inclusive`));
    return false;
  }
  if (before !== undefined && before < seconds) {
    errors.push(invalid(field, seconds, 'must be less than or equal to previous value'));
    return false;
  }
  return true;
}

function validateOnlyRemovedGates(errors: FieldError[], spec: PodSpec, old: PodSpec): void {
  const known = new Set((old.schedulingGates ?? []).map(({ name }) => name));
  spec.schedulingGates?.forEach(({ name }, i) => {
    if (known.has(name)) return;
    const detail = `only deletion is allowed, but found new scheduling gate '${name}'`;
    errors.push(forbiddenField(`spec.schedulingGates[${i}].name`, detail));
  });
}

/** The new spec with the old values of all fields that may change. */
function withoutChangeable(spec: PodSpec, old: PodSpec): PodSpec {
  const withImages = (containers: readonly Container[], before: readonly Container[]): readonly Container[] =>
    mapSame(containers, (container, i) => ({ ...container, image: before[i]?.image }));
  const { activeDeadlineSeconds: _deadline, schedulingGates: _gates, tolerations: _tolerations, ...rest } = spec;
  const gated = (old.schedulingGates?.length ?? 0) > 0;
  return {
    ...rest,
    containers: withImages(spec.containers, old.containers),
    ...(spec.initContainers && { initContainers: withImages(spec.initContainers, old.initContainers ?? []) }),
    ...(old.activeDeadlineSeconds !== undefined && { activeDeadlineSeconds: old.activeDeadlineSeconds }),
    ...(old.schedulingGates !== undefined && { schedulingGates: old.schedulingGates }),
    ...(old.tolerations !== undefined && { tolerations: old.tolerations }),
    ...(gated && { nodeSelector: old.nodeSelector, affinity: withOldNodeAffinity(spec.affinity, old.affinity) }),
  };
}

function withOldNodeAffinity(affinity: Affinity | undefined, old: Affinity | undefined): Affinity | undefined {
  const kept = { ...affinity, nodeAffinity: old?.nodeAffinity };
  return semanticEqual(kept, old ?? {}) ? old : kept;
}

/** Ephemeral containers can be added, but not changed or removed. */
export function validateEphemeralUpdate(pod: Pod, old: Pod): readonly FieldError[] {
  if (old.metadata.annotations?.[MIRROR_ANNOTATION] !== undefined)
    return [forbiddenField('[]', 'static pods do not support ephemeral containers')];
  const errors = validatePod(pod);
  for (const before of old.spec.ephemeralContainers ?? []) {
    const now = pod.spec.ephemeralContainers?.findLast(({ name }) => name === before.name);
    if (semanticEqual(now, before)) continue;
    const shown = (container: Container) => internalStruct('EphemeralContainer', container);
    const how = now === undefined ? 'removed\n' : `changed\n${internalDiff(shown(before), shown(now))}`;
    errors.push(
      forbiddenField('spec.ephemeralContainers', `existing ephemeral containers "${before.name}" may not be ${how}`),
    );
  }
  return errors;
}
