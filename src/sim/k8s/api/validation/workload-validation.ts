/**
 * Validation of Deployments, ReplicaSets, StatefulSets, DaemonSets and ReplicationControllers.
 * @source pkg/apis/apps/validation/validation.go, pkg/apis/core/validation/validation.go
 */
import { semanticEqual } from '../equal.ts';
import { type FieldError, forbiddenField, invalid, notSupported, required, sortedMap } from '../field-error.ts';
import { intOrPercentValue, validateIntOrPercent, validatePercentAtMost100 } from '../int-or-percent.ts';
import {
  FIELD_IMMUTABLE,
  pushComplaints,
  validateImmutable,
  validateLabelSelector,
  validateNonNegative,
} from '../metadata.ts';
import { isDnsLabel } from '../names.ts';
import { matchesSelector, type Selector, selectorOf, selectorOfMap } from '../selector.ts';
import type {
  DaemonSet,
  Deployment,
  LabelSelector,
  PodTemplateSpec,
  ReplicaSet,
  ReplicationController,
  StatefulSet,
  StringMap,
} from '../types.ts';
import { validateClaimSpec } from './claim-validation.ts';
import { internalStruct } from './internal-form.ts';
import { validateTemplate } from './pods/pod-validation.ts';

export function validateDeployment({ spec }: Deployment): readonly FieldError[] {
  const errors: FieldError[] = [];
  validateNonNegative(errors, spec.replicas, 'spec.replicas');
  if (validateSelector(errors, spec.selector, 'deployment', 'invalid label selector')) {
    validateReplicatedTemplate(errors, spec.template, selectorOf(spec.selector), 'ReplicaSet');
  }
  validateDeploymentStrategy(errors, spec.strategy ?? {});
  validateNonNegative(errors, spec.minReadySeconds, 'spec.minReadySeconds');
  validateNonNegative(errors, spec.revisionHistoryLimit, 'spec.revisionHistoryLimit');
  const deadline = spec.progressDeadlineSeconds;
  validateNonNegative(errors, deadline, 'spec.progressDeadlineSeconds');
  if (deadline !== undefined && deadline <= (spec.minReadySeconds ?? 0)) {
    errors.push(invalid('spec.progressDeadlineSeconds', deadline, 'must be greater than minReadySeconds'));
  }
  return errors;
}

function validateDeploymentStrategy(errors: FieldError[], strategy: NonNullable<Deployment['spec']['strategy']>): void {
  const field = 'spec.strategy';
  const { type = '', rollingUpdate } = strategy;
  if (type === 'Recreate') {
    if (rollingUpdate !== undefined) {
      const detail = "may not be specified when strategy `type` is 'Recreate'";
      errors.push(forbiddenField(`${field}.rollingUpdate`, detail));
    }
    return;
  }
  if (type !== 'RollingUpdate') {
    const shown = internalStrategy(strategy);
    errors.push(notSupported(field, shown, ['Recreate', 'RollingUpdate']));
    return;
  }
  const { maxUnavailable = 0, maxSurge = 0 } = rollingUpdate ?? {};
  const path = `${field}.rollingUpdate`;
  validateIntOrPercent(errors, maxUnavailable, `${path}.maxUnavailable`);
  validateIntOrPercent(errors, maxSurge, `${path}.maxSurge`);
  if (intOrPercentValue(maxUnavailable) === 0 && intOrPercentValue(maxSurge) === 0) {
    errors.push(invalid(`${path}.maxUnavailable`, maxUnavailable, 'may not be 0 when `maxSurge` is 0'));
  }
  validatePercentAtMost100(errors, maxUnavailable, `${path}.maxUnavailable`);
}

function internalStrategy({ type, rollingUpdate }: NonNullable<Deployment['spec']['strategy']>): object {
  const { maxUnavailable = 0, maxSurge = 0 } = rollingUpdate ?? {};
  return { Type: type, RollingUpdate: rollingUpdate ? { MaxUnavailable: maxUnavailable, MaxSurge: maxSurge } : null };
}

export function validateReplicaSet({ spec }: ReplicaSet): readonly FieldError[] {
  const errors: FieldError[] = [];
  validateNonNegative(errors, spec.replicas, 'spec.replicas');
  validateNonNegative(errors, spec.minReadySeconds, 'spec.minReadySeconds');
  if (validateSelector(errors, spec.selector, 'deployment', 'invalid label selector')) {
    validateReplicatedTemplate(errors, spec.template, selectorOf(spec.selector), 'ReplicaSet');
  }
  return errors;
}

export function validateReplicationController({ spec }: ReplicationController): readonly FieldError[] {
  const errors: FieldError[] = [];
  if (Object.keys(spec.selector ?? {}).length === 0) errors.push(required('spec.selector'));
  if (spec.template === undefined) errors.push(required('spec.template'));
  else validateReplicatedTemplate(errors, spec.template, selectorOfMap(spec.selector), 'ReplicationController');
  return errors;
}

/** The template's labels must match the selector, and its restartPolicy must be Always. */
function validateReplicatedTemplate(
  errors: FieldError[],
  template: PodTemplateSpec,
  selector: Selector,
  kind: string,
): void {
  const labels = template.metadata?.labels;
  if (!matchesSelector(selector, labels)) errors.push(unselectedLabels(labels));
  validateTemplate(errors, template, 'spec.template');
  validateAlwaysRestarts(errors, template, kind);
}

function validateAlwaysRestarts(errors: FieldError[], template: PodTemplateSpec, kind: string): void {
  const { restartPolicy = '', activeDeadlineSeconds } = template.spec;
  if (restartPolicy !== 'Always') {
    errors.push(notSupported('spec.template.spec.restartPolicy', restartPolicy, ['Always']));
  }
  if (activeDeadlineSeconds !== undefined) {
    const detail = `activeDeadlineSeconds in ${kind} is not Supported`;
    errors.push(forbiddenField('spec.template.spec.activeDeadlineSeconds', detail));
  }
}

/** The error for a template whose pods the selector would miss. */
export function unselectedLabels(labels: StringMap | undefined): FieldError {
  const shown = labels === undefined ? null : sortedMap(labels);
  return invalid('spec.template.metadata.labels', shown, '`selector` does not match template `labels`');
}

/** False when the selector is invalid, so that the template's labels cannot be compared with it. */
function validateSelector(
  errors: FieldError[],
  selector: LabelSelector | undefined,
  kind: string,
  unreadable: string,
): boolean {
  if (selector === undefined) {
    errors.push(required('spec.selector'));
    return true;
  }
  const before = errors.length;
  validateLabelSelector(errors, selector, 'spec.selector');
  const isWrong = errors.length > before;
  if (Object.keys(selector.matchLabels ?? {}).length + (selector.matchExpressions?.length ?? 0) === 0) {
    errors.push(invalid('spec.selector', selector, `empty selector is invalid for ${kind}`));
  }
  if (isWrong) errors.push(invalid('spec.selector', selector, unreadable));
  return !isWrong;
}

/** @param isNew  false for an update, which does not check the immutable service name and claim templates again */
export function validateStatefulSet(set: StatefulSet, isNew = true): readonly FieldError[] {
  const errors: FieldError[] = [];
  const { spec } = set;
  const { podManagementPolicy = '', updateStrategy } = spec;
  if (podManagementPolicy !== 'OrderedReady' && podManagementPolicy !== 'Parallel') {
    errors.push(invalid('spec.podManagementPolicy', podManagementPolicy, "must be 'OrderedReady' or 'Parallel'"));
  }
  validateStatefulStrategy(errors, updateStrategy ?? {});
  for (const moment of ['whenDeleted', 'whenScaled'] as const) {
    const policy = spec.persistentVolumeClaimRetentionPolicy?.[moment];
    if (policy !== undefined && policy !== 'Retain' && policy !== 'Delete') {
      errors.push(notSupported(`spec.persistentVolumeClaimRetentionPolicy.${moment}`, policy, ['Retain', 'Delete']));
    }
  }
  spec.volumeClaimTemplates?.forEach((claim, i) => {
    if (isNew) validateClaimSpec(errors, claim.spec, `spec.volumeClaimTemplates[${i}].spec`);
  });
  validateNonNegative(errors, spec.replicas, 'spec.replicas');
  validateNonNegative(errors, spec.minReadySeconds, 'spec.minReadySeconds');
  validateNonNegative(errors, spec.ordinals?.start, 'spec.ordinals.start');
  if (isNew && spec.serviceName)
    pushComplaints(errors, 'spec.serviceName', spec.serviceName, isDnsLabel(spec.serviceName));
  if (validateSelector(errors, spec.selector, 'statefulset', '')) {
    const labels = spec.template.metadata?.labels;
    if (!matchesSelector(selectorOf(spec.selector), labels)) errors.push(unselectedLabels(labels));
    // The controller replaces the host name and the subdomain.
    const {
      metadata,
      spec: { hostname: _hostname, subdomain: _subdomain, ...podSpec },
    } = withClaimVolumes(spec);
    validateTemplate(errors, { metadata, spec: podSpec }, 'spec.template');
  }
  validateAlwaysRestarts(errors, spec.template, 'StatefulSet');
  return errors;
}

/** Adds the volumes of volumeClaimTemplates to the template, so that volumeMounts can refer to them. */
function withClaimVolumes({ template, volumeClaimTemplates = [] }: StatefulSet['spec']): PodTemplateSpec {
  if (volumeClaimTemplates.length === 0) return template;
  const names = new Set(volumeClaimTemplates.map(({ metadata }) => metadata.name));
  const claims = [...names].map((name) => ({ name, persistentVolumeClaim: { claimName: name } }));
  const others = (template.spec.volumes ?? []).filter(({ name }) => !names.has(name));
  return { ...template, spec: { ...template.spec, volumes: [...claims, ...others] } };
}

function validateStatefulStrategy(
  errors: FieldError[],
  strategy: NonNullable<StatefulSet['spec']['updateStrategy']>,
): void {
  const { type = '', rollingUpdate } = strategy;
  const field = 'spec.updateStrategy';
  const { partition = 0, maxUnavailable } = rollingUpdate ?? {};
  const shown = rollingUpdate ? { Partition: partition, MaxUnavailable: maxUnavailable ?? null } : null;
  if (type === 'OnDelete') {
    if (shown) errors.push(invalid(`${field}.rollingUpdate`, shown, "only allowed for updateStrategy 'RollingUpdate'"));
  } else if (type === 'RollingUpdate') {
    validateNonNegative(errors, partition, `${field}.rollingUpdate.partition`);
    if (maxUnavailable === undefined) return;
    const path = `${field}.rollingUpdate.maxUnavailable`;
    validateIntOrPercent(errors, maxUnavailable, path);
    if (intOrPercentValue(maxUnavailable) === 0) errors.push(invalid(path, maxUnavailable, 'cannot be 0'));
    validatePercentAtMost100(errors, maxUnavailable, path);
  } else {
    errors.push(invalid(field, { Type: type, RollingUpdate: shown }, "must be 'RollingUpdate' or 'OnDelete'"));
  }
}

export function validateStatefulSetUpdate(set: StatefulSet, old: StatefulSet): readonly FieldError[] {
  const errors = [...validateStatefulSet(set, false)];
  const { selector, volumeClaimTemplates: claims, serviceName = '', podManagementPolicy } = set.spec;
  validateImmutable(errors, selector, old.spec.selector, 'spec.selector');
  if (!semanticEqual(claims, old.spec.volumeClaimTemplates)) {
    const shown = claims?.map((claim) => internalStruct('PersistentVolumeClaim', claim));
    errors.push(invalid('spec.volumeClaimTemplates', shown, FIELD_IMMUTABLE));
  }
  validateImmutable(errors, serviceName, old.spec.serviceName ?? '', 'spec.serviceName');
  validateImmutable(errors, podManagementPolicy, old.spec.podManagementPolicy, 'spec.podManagementPolicy');
  return errors;
}

export function validateDaemonSet({ spec }: DaemonSet): readonly FieldError[] {
  const errors: FieldError[] = [];
  validateLabelSelector(errors, spec.selector, 'spec.selector');
  const labels = spec.template.metadata?.labels;
  if (errors.length === 0 && !matchesSelector(selectorOf(spec.selector), labels)) {
    errors.push(unselectedLabels(labels));
  }
  const { matchLabels = {}, matchExpressions = [] } = spec.selector ?? {};
  if (spec.selector !== undefined && Object.keys(matchLabels).length + matchExpressions.length === 0) {
    errors.push(invalid('spec.selector', spec.selector, 'empty selector is invalid for daemonset'));
  }
  validateTemplate(errors, spec.template, 'spec.template');
  validateAlwaysRestarts(errors, spec.template, 'DaemonSet');
  validateNonNegative(errors, spec.minReadySeconds, 'spec.minReadySeconds');
  validateDaemonStrategy(errors, spec.updateStrategy ?? {});
  validateNonNegative(errors, spec.revisionHistoryLimit, 'spec.revisionHistoryLimit');
  return errors;
}

function validateDaemonStrategy(
  errors: FieldError[],
  strategy: NonNullable<DaemonSet['spec']['updateStrategy']>,
): void {
  const field = 'spec.updateStrategy';
  if (strategy.type === 'OnDelete') return;
  if (strategy.type !== 'RollingUpdate') {
    const shown = internalStrategy(strategy);
    errors.push(notSupported(field, shown, ['RollingUpdate', 'OnDelete']));
    return;
  }
  const { maxUnavailable = 0, maxSurge = 0 } = strategy.rollingUpdate ?? {};
  const path = `${field}.rollingUpdate`;
  validateIntOrPercent(errors, maxUnavailable, `${path}.maxUnavailable`);
  validateIntOrPercent(errors, maxSurge, `${path}.maxSurge`);
  validatePercentAtMost100(errors, maxUnavailable, `${path}.maxUnavailable`);
  validatePercentAtMost100(errors, maxSurge, `${path}.maxSurge`);
  const [unavailable, surge] = [intOrPercentValue(maxUnavailable) !== 0, intOrPercentValue(maxSurge) !== 0];
  if (unavailable && surge) {
    errors.push(invalid(`${path}.maxSurge`, maxSurge, 'may not be set when maxUnavailable is non-zero'));
  } else if (!unavailable && !surge) {
    errors.push(required(`${path}.maxUnavailable`, 'cannot be 0 when maxSurge is 0'));
  }
}
