/** Plays the signer of PodCertificateRequests. */
import type { PodCertificateRequest } from '../../src/sim/k8s/api/types.ts';
import { requestedKeyId } from '../../src/sim/k8s/api/validation/certificates/pod-certificate-validation.ts';
import { issue, privateKeyPem } from '../../src/sim/lib/certificates/certificate.ts';
import { formatTime } from '../../src/sim/lib/time/time.ts';

export const authority = (cn: string, isCa = true): string =>
  issue('self', { subject: { cn }, keyId: cn, notBefore: 0, notAfter: 4e12, isCa });

export const answered = (type: string, status = 'True') => ({
  conditions: [{ type, status, reason: 'Policy', message: 'as decided', lastTransitionTime: '2026-01-01T09:00:00Z' }],
});

/** The status of a request whose certificate is to be refreshed after half an hour. */
export function issuedStatus(request: PodCertificateRequest, nowMs: number, lifeSeconds = 3_600) {
  const notAfter = nowMs + lifeSeconds * 1_000;
  const contents = { subject: { cn: 'pod' }, keyId: requestedKeyId(request) ?? '', notBefore: nowMs, notAfter };
  return {
    ...answered('Issued'),
    certificateChain: issue({ certificate: authority('ca'), key: privateKeyPem('ca') }, contents),
    notBefore: formatTime(nowMs),
    beginRefreshAt: formatTime(nowMs + 1_800_000),
    notAfter: formatTime(notAfter),
  };
}
