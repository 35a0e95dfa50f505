import { humanDuration } from '../../../../lib/time/time.ts';
import { defineKind } from '../../kind.ts';
import { nameIsPathSegment } from '../../names.ts';
import { age, columns } from '../../table.ts';
import type { CertificateSigningRequest, Condition } from '../../types.ts';
import { DECISIONS, validateSigningRequest, validateSigningStatus } from '../../validation/certificate-validation.ts';

/** @source pkg/registry/certificates/certificates/strategy.go */
export const certificatesigningrequests = defineKind<CertificateSigningRequest>({
  group: 'certificates.k8s.io',
  kind: 'CertificateSigningRequest',
  plural: 'certificatesigningrequests',
  shortNames: ['csr'],
  namespaced: false,
  validateName: nameIsPathSegment,
  subresources: ['approval', 'status'],
  schema: 'certificates.CertificateSigningRequest',
  initialStatus: {},
  prepareUpdate: (request, old) => ({ ...request, spec: old.spec }),
  prepareStatusUpdate(request, old, now) {
    // Changes to an approval or a denial are dropped, unless there are several of them.
    const all = request.status?.conditions ?? [];
    const kept = (condition: Condition) => {
      const isSame = ({ type }: Condition) => type === condition.type;
      const isOnlyDecision = DECISIONS.includes(condition.type) && all.filter(isSame).length === 1;
      return (isOnlyDecision && old.status?.conditions?.find(isSame)) || condition;
    };
    return withConditions(request, request.status?.conditions?.map(kept), now);
  },
  validate: validateSigningRequest,
  validateStatusUpdate: validateSigningStatus,
  columns: columns('Name,Age,SignerName,Requestor,RequestedDuration,Condition'),
  row: (request, nowMs) => [
    request.metadata.name,
    age(request, nowMs),
    request.spec.signerName || '<none>',
    request.spec.username ?? '',
    request.spec.expirationSeconds === undefined ? '<none>' : humanDuration(request.spec.expirationSeconds * 1000),
    conditionCell(request),
  ],
  fieldLabels: ['spec.signerName'],
  selectableFields: (request) => ({ 'spec.signerName': request.spec.signerName ?? '' }),
});

/** The request with these conditions, whose missing times are filled in. */
export function withConditions(
  request: CertificateSigningRequest,
  given: readonly Condition[] | undefined,
  now: string,
): CertificateSigningRequest {
  const conditions = given?.map((condition) => {
    const before = request.status?.conditions?.find(
      ({ type, status }) => type === condition.type && status === condition.status,
    );
    const lastTransitionTime = condition.lastTransitionTime || before?.lastTransitionTime || now;
    return { ...condition, lastUpdateTime: condition.lastUpdateTime || now, lastTransitionTime };
  });
  return { ...request, status: { ...request.status, conditions } };
}

function conditionCell(request: CertificateSigningRequest): string {
  const types = new Set((request.status?.conditions ?? []).map(({ type }) => type));
  const decision = types.has('Denied') ? 'Denied' : types.has('Approved') ? 'Approved' : 'Pending';
  const failed = types.has('Failed') ? ',Failed' : '';
  return decision + failed + (request.status?.certificate ? ',Issued' : '');
}
