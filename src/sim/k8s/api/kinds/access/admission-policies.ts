import { defineKind, specChanged, withOldMetadata } from '../../kind.ts';
import { formatLabelSelector } from '../../selector.ts';
import { age, type Cell, columns } from '../../table.ts';
import {
  type AdmissionPolicy,
  type AdmissionPolicyBinding,
  defaultBinding,
  defaultPolicy,
  validateBinding,
  validateMutatingPolicy,
  validatePolicyStatus,
  validateValidatingPolicy,
} from '../../validation/admission-policy.ts';

const common = {
  group: 'admissionregistration.k8s.io',
  categories: ['api-extensions'],
  namespaced: false,
  unconditionalUpdate: false,
  raisesGeneration: specChanged,
} as const;

function policyWarnings({ spec }: AdmissionPolicy): string[] {
  const readsManagedFields = /\.\??managedFields\b/.test(JSON.stringify(spec ?? {}));
  return readsManagedFields ? ['not simulated: metadata.managedFields in the objects that a policy sees'] : [];
}

/** @source pkg/registry/admissionregistration/validatingadmissionpolicy/strategy.go */
export const validatingadmissionpolicies = defineKind<AdmissionPolicy>({
  ...common,
  kind: 'ValidatingAdmissionPolicy',
  plural: 'validatingadmissionpolicies',
  subresources: ['status'],
  schema: 'admissionregistration.ValidatingAdmissionPolicy',
  initialStatus: {},
  defaults: defaultPolicy,
  validate: validateValidatingPolicy,
  warnings: policyWarnings,
  prepareStatusUpdate: withOldMetadata,
  validateStatusUpdate: validatePolicyStatus,
  columns: columns('Name,#Validations,ParamKind,Age'),
  row: (policy, nowMs) => policyCells(policy, policy.spec?.validations?.length ?? 0, nowMs),
});

/** @source pkg/registry/admissionregistration/mutatingadmissionpolicy/strategy.go */
export const mutatingadmissionpolicies = defineKind<AdmissionPolicy>({
  ...common,
  kind: 'MutatingAdmissionPolicy',
  plural: 'mutatingadmissionpolicies',
  schema: 'admissionregistration.MutatingAdmissionPolicy',
  storageVersion: { group: 'admissionregistration.k8s.io', version: 'v1beta1' },
  defaults: defaultPolicy,
  validate: validateMutatingPolicy,
  warnings: policyWarnings,
  columns: columns('Name,#Mutations,ParamKind,Age'),
  row: (policy, nowMs) => policyCells(policy, policy.spec?.mutations?.length ?? 0, nowMs),
});

/** @source pkg/registry/admissionregistration/validatingadmissionpolicybinding/strategy.go */
export const validatingadmissionpolicybindings = defineKind<AdmissionPolicyBinding>({
  ...common,
  kind: 'ValidatingAdmissionPolicyBinding',
  plural: 'validatingadmissionpolicybindings',
  schema: 'admissionregistration.ValidatingAdmissionPolicyBinding',
  defaults: defaultBinding,
  validate: (binding) => validateBinding(binding, true),
  columns: columns('Name,PolicyName,ParamRef,Age'),
  row: bindingCells,
});

/** @source pkg/registry/admissionregistration/mutatingadmissionpolicybinding/strategy.go */
export const mutatingadmissionpolicybindings = defineKind<AdmissionPolicyBinding>({
  ...common,
  kind: 'MutatingAdmissionPolicyBinding',
  plural: 'mutatingadmissionpolicybindings',
  schema: 'admissionregistration.MutatingAdmissionPolicyBinding',
  storageVersion: { group: 'admissionregistration.k8s.io', version: 'v1beta1' },
  defaults: defaultBinding,
  validate: (binding) => validateBinding(binding, false),
  columns: columns('Name,PolicyName,ParamRef,Age'),
  row: bindingCells,
});

function policyCells(policy: AdmissionPolicy, count: number, nowMs: number): readonly Cell[] {
  const { apiVersion, kind } = policy.spec?.paramKind ?? {};
  return [policy.metadata.name, count, kind === undefined ? '<unset>' : `${apiVersion}/${kind}`, age(policy, nowMs)];
}

function bindingCells(binding: AdmissionPolicyBinding, nowMs: number): readonly Cell[] {
  const { name = '', namespace = '*', selector } = binding.spec?.paramRef ?? {};
  const parameters = name !== '' ? `${namespace}/${name}` : selector ? formatLabelSelector(selector) : '<unset>';
  return [binding.metadata.name, binding.spec?.policyName ?? '', parameters, age(binding, nowMs)];
}
