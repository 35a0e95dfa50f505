import { withFields } from '../../../../lib/map-same.ts';
import { type FieldError, forbiddenField, invalid, notSupported, required, tooLong } from '../../field-error.ts';
import { defineKind, specChanged } from '../../kind.ts';
import { FIELD_IMMUTABLE, pushComplaints } from '../../metadata.ts';
import { isDnsLabel } from '../../names.ts';
import { age, columns } from '../../table.ts';
import type { KubeObject } from '../../types.ts';
import { validateDomainPath, validateTypedReference } from '../../validation/common-validation.ts';

interface IngressClass extends KubeObject {
  readonly spec?: {
    readonly controller?: string;
    readonly parameters?: {
      readonly apiGroup?: string;
      readonly kind: string;
      readonly name: string;
      readonly scope?: string;
      readonly namespace?: string;
    };
  };
}

/** @source pkg/registry/networking/ingressclass/strategy.go */
export const ingressclasses = defineKind<IngressClass>({
  group: 'networking.k8s.io',
  kind: 'IngressClass',
  plural: 'ingressclasses',
  singular: 'ingressclass',
  namespaced: false,
  schema: 'networking.IngressClass',
  defaults(ingressClass) {
    const parameters = ingressClass.spec?.parameters;
    if (parameters === undefined || parameters.scope !== undefined) return ingressClass;
    return withFields(ingressClass, {
      spec: { ...ingressClass.spec, parameters: { ...parameters, scope: 'Cluster' } },
    });
  },
  raisesGeneration: specChanged,
  validate(ingressClass) {
    const errors: FieldError[] = [];
    const controller = ingressClass.spec?.controller ?? '';
    if (controller.length > 250) errors.push(tooLong('spec.controller', 250));
    validateDomainPath(errors, controller, 'spec.controller');
    const { parameters } = ingressClass.spec ?? {};
    if (parameters !== undefined) validateParameters(errors, parameters);
    return errors;
  },
  validateUpdate: ({ spec }, old) =>
    spec?.controller === old.spec?.controller
      ? []
      : [invalid('spec.controller', spec?.controller ?? '', FIELD_IMMUTABLE)],
  columns: columns('Name,Controller,Parameters,Age'),
  row(ingressClass, nowMs) {
    const { controller = '', parameters } = ingressClass.spec ?? {};
    const isDefault = ingressClass.metadata.annotations?.['ingressclass.kubernetes.io/is-default-class'] === 'true';
    const group = parameters?.apiGroup === undefined ? '' : `.${parameters.apiGroup}`;
    return [
      isDefault ? `${ingressClass.metadata.name} (default)` : ingressClass.metadata.name,
      controller,
      parameters === undefined ? '<none>' : `${parameters.kind}${group}/${parameters.name}`,
      age(ingressClass, nowMs),
    ];
  },
});

type Parameters = NonNullable<NonNullable<IngressClass['spec']>['parameters']>;

/** Checks the reference to a cluster-scoped or namespaced object with more settings. */
function validateParameters(errors: FieldError[], parameters: Parameters): void {
  const field = 'spec.parameters';
  validateTypedReference(errors, parameters, field);
  const { scope, namespace } = parameters;
  if (scope !== 'Cluster' && scope !== 'Namespace') {
    errors.push(notSupported(`${field}.scope`, scope, ['Cluster', 'Namespace']));
  } else if (scope === 'Namespace' && namespace === undefined) {
    errors.push(required(`${field}.namespace`, "`parameters.scope` is set to 'Namespace'"));
  } else if (scope === 'Cluster' && namespace !== undefined) {
    errors.push(forbiddenField(`${field}.namespace`, "`parameters.scope` is set to 'Cluster'"));
  } else if (namespace !== undefined) pushComplaints(errors, `${field}.namespace`, namespace, isDnsLabel(namespace));
}
