import { invalid } from '../../field-error.ts';
import { defineKind } from '../../kind.ts';
import { FIELD_IMMUTABLE } from '../../metadata.ts';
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
  validateUpdate({ metadata: { name }, spec: { signerName = '' } }, old) {
    if (signerName === (old.spec.signerName ?? '')) return [];
    const misnamed = isBundleName(name, false, signerName).map((complaint) =>
      invalid('metadata.name', name, complaint),
    );
    return [...misnamed, invalid('spec.signerName', signerName, FIELD_IMMUTABLE)];
  },
  columns: columns('Name,SignerName'),
  row: ({ metadata, spec }) => [metadata.name, spec.signerName || '<none>'],
  fieldLabels: ['spec.signerName'],
  selectableFields: ({ spec }) => ({ 'spec.signerName': spec.signerName ?? '' }),
});
