import { defineKind } from '../../kind.ts';
import { immutableFields } from '../../metadata.ts';
import { columns } from '../../table.ts';
import type { ClusterTrustBundle } from '../../types.ts';
import { isBundleName, validateTrustBundle } from '../../validation/certificates/trust-bundle-validation.ts';

/** @source pkg/registry/certificates/clustertrustbundle/strategy.go */
export const clustertrustbundles = defineKind<ClusterTrustBundle>({
  group: 'certificates.k8s.io',
  kind: 'ClusterTrustBundle',
  plural: 'clustertrustbundles',
  namespaced: false,
  schema: 'certificates.ClusterTrustBundle',
  unconditionalUpdate: false,
  validateName: (name, isPrefix, { spec }) => isBundleName(name, isPrefix, spec.signerName ?? ''),
  validate: validateTrustBundle,
  validateUpdate: immutableFields('spec.signerName'),
  columns: columns('Name,SignerName'),
  row: ({ metadata, spec }) => [metadata.name, spec.signerName || '<none>'],
  fieldLabels: ['spec.signerName'],
  selectableFields: ({ spec }) => ({ 'spec.signerName': spec.signerName ?? '' }),
});
