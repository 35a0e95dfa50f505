import { semanticEqual } from '../../equal.ts';
import { duplicate, type FieldError } from '../../field-error.ts';
import { defineKind } from '../../kind.ts';
import { pushComplaints, validateLabels } from '../../metadata.ts';
import { isDnsLabel } from '../../names.ts';
import { age, columns } from '../../table.ts';
import type { KubeObject, ResourceList, StringMap, Toleration } from '../../types.ts';
import { internalStruct } from '../../validation/internal-form.ts';
import { validateTolerations } from '../../validation/pods/placement-validation.ts';
import { validateContainerResources } from '../../validation/pods/resource-validation.ts';

export interface RuntimeClass extends KubeObject {
  readonly handler?: string;
  readonly overhead?: { readonly podFixed?: ResourceList };
  readonly scheduling?: { readonly nodeSelector?: StringMap; readonly tolerations?: readonly Toleration[] };
}

/** @source pkg/registry/node/runtimeclass/strategy.go */
export const runtimeclasses = defineKind<RuntimeClass>({
  group: 'node.k8s.io',
  kind: 'RuntimeClass',
  plural: 'runtimeclasses',
  namespaced: false,
  schema: 'node.RuntimeClass',
  createOnUpdate: true,
  unconditionalUpdate: false,
  validate(runtimeClass) {
    const errors: FieldError[] = [];
    const { handler = '' } = runtimeClass;
    if (handler !== '') pushComplaints(errors, 'handler', handler, isDnsLabel(handler));
    const { overhead, scheduling } = runtimeClass;
    if (overhead?.podFixed !== undefined) {
      validateContainerResources(errors, { limits: overhead.podFixed }, 'overhead');
    }
    if (scheduling?.nodeSelector !== undefined) {
      validateLabels(errors, scheduling.nodeSelector, 'scheduling.nodeSelector');
    }
    const tolerations = scheduling?.tolerations ?? [];
    validateTolerations(errors, tolerations, 'scheduling.tolerations');
    const compared = tolerations.map((toleration) => ({ ...toleration, tolerationSeconds: 0 }));
    tolerations.forEach((toleration, i) => {
      if (!compared.slice(0, i).some((other) => semanticEqual(other, compared[i]))) return;
      errors.push(duplicate(`scheduling.tolerations[${i}]`, internalStruct('Toleration', { ...toleration })));
    });
    return errors;
  },
  columns: columns('Name,Handler,Age'),
  row: (runtimeClass, nowMs) => [runtimeClass.metadata.name, runtimeClass.handler ?? '', age(runtimeClass, nowMs)],
});
