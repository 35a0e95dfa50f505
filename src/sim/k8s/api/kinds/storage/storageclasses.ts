import { withFields } from '../../../../lib/map-same.ts';
import { DEFAULT_STORAGE_CLASS_ANNOTATIONS, newestDefault } from '../../default-class.ts';
import { deepEqual } from '../../equal.ts';
import { duplicate, type FieldError, invalid, notSupported, required } from '../../field-error.ts';
import { defineKind } from '../../kind.ts';
import { pushComplaints } from '../../metadata.ts';
import { isQualifiedName } from '../../names.ts';
import { age, columns } from '../../table.ts';
import type { StorageClass } from '../../types.ts';
import { validateProvisioner } from '../../validation/volume-validation.ts';
import { classWarnings } from '../../validation/warnings.ts';

/** @source pkg/registry/storage/storageclass/strategy.go, pkg/apis/storage/validation/validation.go */
export const storageclasses = defineKind<StorageClass>({
  group: 'storage.k8s.io',
  kind: 'StorageClass',
  plural: 'storageclasses',
  shortNames: ['sc'],
  namespaced: false,
  schema: 'storage.StorageClass',
  defaults: (storageClass) =>
    withFields(storageClass, {
      reclaimPolicy: storageClass.reclaimPolicy ?? 'Delete',
      volumeBindingMode: storageClass.volumeBindingMode ?? 'Immediate',
    }),
  validate(storageClass) {
    const errors: FieldError[] = [];
    const { provisioner, reclaimPolicy, volumeBindingMode } = storageClass;
    validateProvisioner(errors, provisioner ?? '', 'provisioner');
    if (storageClass.parameters?.[''] !== undefined) errors.push(invalid('parameters', '', 'field can not be empty.'));
    if (reclaimPolicy && reclaimPolicy !== 'Delete' && reclaimPolicy !== 'Retain') {
      errors.push(notSupported('reclaimPolicy', reclaimPolicy, ['Delete', 'Retain']));
    }
    if (volumeBindingMode !== 'Immediate' && volumeBindingMode !== 'WaitForFirstConsumer') {
      errors.push(notSupported('volumeBindingMode', volumeBindingMode, ['Immediate', 'WaitForFirstConsumer']));
    }
    const terms = storageClass.allowedTopologies?.map(({ matchLabelExpressions = [] }) =>
      Object.fromEntries(matchLabelExpressions.map(({ key, values }) => [key, [...new Set(values)].sort()])),
    );
    storageClass.allowedTopologies?.forEach(({ matchLabelExpressions = [] }, i) => {
      // The real server also takes an empty term for a duplicate.
      if (matchLabelExpressions.length === 0 || terms?.slice(0, i).some((other) => deepEqual(other, terms[i]))) {
        errors.push(duplicate(`allowedTopologies[${i}].matchLabelExpressions`, ''));
      }
      matchLabelExpressions.forEach(({ key = '', ...expression }, j) => {
        const values = expression.values ?? [];
        const field = `allowedTopologies[${i}].matchLabelExpressions[${j}]`;
        if (values.length === 0) errors.push(required(`${field}.values`));
        values.forEach((value, k) => {
          if (values.indexOf(value) < k) errors.push(duplicate(`${field}.values[${k}]`, value));
        });
        pushComplaints(errors, `${field}.key`, key, isQualifiedName(key));
        const first = matchLabelExpressions.findIndex((other) => other.key === key);
        if (first < j) errors.push(duplicate(`${field}.key`, key));
      });
    });
    return errors;
  },
  warnings: classWarnings,
  columns: columns('Name,Provisioner,ReclaimPolicy,VolumeBindingMode,AllowVolumeExpansion,Age'),
  row: (storageClass, nowMs) => [
    storageClass.metadata.name,
    storageClass.provisioner ?? '',
    storageClass.reclaimPolicy ?? 'Delete',
    storageClass.volumeBindingMode ?? 'Immediate',
    storageClass.allowVolumeExpansion ?? false,
    age(storageClass, nowMs),
  ],
  defaultOfList: (classes) => newestDefault(classes, DEFAULT_STORAGE_CLASS_ANNOTATIONS),
});
