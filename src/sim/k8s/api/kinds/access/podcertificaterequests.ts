import { defineKind, withOldMetadata } from '../../kind.ts';
import { columns, formatLabels } from '../../table.ts';
import type { PodCertificateRequest } from '../../types.ts';
import { outcomeOf } from '../../validation/certificates/pod-certificate-status.ts';
import {
  DAY_SECONDS,
  uncheckedKeyWarnings,
  validatePodCertificateRequest,
} from '../../validation/certificates/pod-certificate-validation.ts';
import { immutableSpec } from '../../validation/internal-form.ts';

/**
 * The API server validates the status itself, because that needs its clock and its authorizer.
 * @source pkg/registry/certificates/podcertificaterequest/strategy.go
 */
export const podcertificaterequests = defineKind<PodCertificateRequest>({
  group: 'certificates.k8s.io',
  kind: 'PodCertificateRequest',
  plural: 'podcertificaterequests',
  namespaced: true,
  subresources: ['status'],
  schema: 'certificates.PodCertificateRequest',
  unconditionalUpdate: false,
  initialStatus: {},
  defaults: (request) =>
    request.spec.maxExpirationSeconds === undefined
      ? { ...request, spec: { ...request.spec, maxExpirationSeconds: DAY_SECONDS } }
      : request,
  validate: validatePodCertificateRequest,
  validateUpdate: immutableSpec('certificates.PodCertificateRequestSpec'),
  revalidateOnUpdate: false,
  warnings: uncheckedKeyWarnings,
  prepareStatusUpdate: withOldMetadata,
  columns: columns('Name,PodName,ServiceAccountName,NodeName,SignerName,State,UnverifiedUserAnnotations'),
  row: (request) => [
    request.metadata.name,
    request.spec.podName,
    request.spec.serviceAccountName,
    request.spec.nodeName,
    request.spec.signerName,
    outcomeOf(request)?.type ?? 'Pending',
    formatLabels(request.spec.unverifiedUserAnnotations),
  ],
  fieldLabels: ['spec.signerName', 'spec.podName', 'spec.nodeName'],
  selectableFields: ({ spec }) => ({
    'spec.signerName': spec.signerName,
    'spec.podName': spec.podName,
    'spec.nodeName': spec.nodeName,
  }),
});
