import { decodeBase64 } from '../../../lib/base64.ts';
import { type DistinguishedName, parseSigningRequest } from '../../../lib/certificates/certificate.ts';
import { text } from '../../../lib/fields.ts';
import type { KubeObject } from '../types.ts';

/** The subject that a CertificateSigningRequest asks for; undefined if its request cannot be read. */
export function requestedSubject(request: KubeObject | undefined): DistinguishedName | undefined {
  return parseSigningRequest(decodeBase64(text(request, 'spec', 'request')) ?? '')?.subject;
}
