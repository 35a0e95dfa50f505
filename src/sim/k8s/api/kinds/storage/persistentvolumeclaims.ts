import { record } from '../../../../lib/fields.ts';
import { withFields } from '../../../../lib/map-same.ts';
import { defineKind } from '../../kind.ts';
import { defaultResources } from '../../pods/pod-defaults.ts';
import { canonicalQuantity } from '../../quantity.ts';
import { age, columns } from '../../table.ts';
import type { PersistentVolumeClaim, ResourceList } from '../../types.ts';
import { validateClaim, validateClaimStatus, validateClaimUpdate } from '../../validation/claim-validation.ts';
import { claimWarnings } from '../../validation/warnings.ts';
import { classOfClaim } from '../../volume-match.ts';
import { accessModesText, textOr } from './persistentvolumes.ts';

/** @source pkg/registry/core/persistentvolumeclaim/strategy.go */
export const persistentvolumeclaims = defineKind<PersistentVolumeClaim>({
  kind: 'PersistentVolumeClaim',
  plural: 'persistentvolumeclaims',
  shortNames: ['pvc'],
  namespaced: true,
  subresources: ['status'],
  schema: 'core.PersistentVolumeClaim',
  initialStatus: { phase: 'Pending' },
  defaults: defaultClaim,
  prepareCreate: withSources,
  prepareUpdate: withSources,
  validateStatusUpdate: validateClaimStatus,
  validate: validateClaim,
  validateUpdate: validateClaimUpdate,
  warnings: claimWarnings,
  columns: columns('Name,Status,Volume,Capacity,Access Modes,StorageClass,VolumeAttributesClass,Age|VolumeMode'),
  row(claim, nowMs) {
    const { spec, status } = claim;
    const bound = (spec.volumeName ?? '') !== '';
    const capacity = status?.['capacity'] as ResourceList | undefined;
    return [
      claim.metadata.name,
      claim.metadata.deletionTimestamp === undefined ? (status?.phase ?? '') : 'Terminating',
      spec.volumeName ?? '',
      bound ? canonicalQuantity(capacity?.['storage'] ?? 0) : '',
      bound ? accessModesText(status?.['accessModes'] as readonly string[] | undefined) : '',
      classOfClaim(claim),
      textOr(spec['volumeAttributesClassName'], '<unset>'),
      age(claim, nowMs),
      spec.volumeMode ?? '<unset>',
    ];
  },
});

const OLD_SOURCES = ['/PersistentVolumeClaim', 'snapshot.storage.k8s.io/VolumeSnapshot'];

/** Copies `dataSource` to the newer `dataSourceRef` and back. `dataSource` only supports claims and volume snapshots; other sources are dropped. */
function withSources(claim: PersistentVolumeClaim, old?: PersistentVolumeClaim): PersistentVolumeClaim {
  const { dataSource, dataSourceRef, ...spec } = claim.spec;
  const hadSource = old?.spec['dataSourceRef'] !== undefined;
  const isForeign = Boolean(record(dataSourceRef)['namespace']);
  // References to other namespaces are behind a feature gate.
  const reference = isForeign && !hadSource ? undefined : dataSourceRef;
  if (reference === dataSourceRef && (isForeign || (dataSource === undefined) === (reference === undefined)))
    return claim;
  const { apiGroup, kind } = record(dataSource);
  const source = reference ?? (hadSource || OLD_SOURCES.includes(`${apiGroup ?? ''}/${kind}`) ? dataSource : undefined);
  if (source === undefined) return { ...claim, spec };
  const { namespace: _namespace, ...local } = record(source);
  return { ...claim, spec: { ...spec, dataSource: local, dataSourceRef: source } };
}

/** Defaults for a claim or a volumeClaimTemplate. */
export function defaultClaim(claim: PersistentVolumeClaim): PersistentVolumeClaim {
  const { spec, status } = claim;
  return withFields(claim, {
    spec: withFields(spec, {
      volumeMode: spec.volumeMode ?? 'Filesystem',
      resources: spec.resources && defaultResources(spec.resources),
    }),
    status: status?.phase === undefined ? { ...status, phase: 'Pending' } : status,
  });
}
