/**
 * Validation of the spec of a PodCertificateRequest, and the rules that it shares with the volume that asks for one.
 * @source pkg/apis/certificates/validation/validation.go
 */
import { base64ToBytes } from '../../../../lib/base64.ts';
import { byteLength, textOf } from '../../../../lib/bytes.ts';
import { parseSigningRequest } from '../../../../lib/certificates/certificate.ts';
import { pemBlock } from '../../../../lib/certificates/pem.ts';
import { signingRequestProblem } from '../../../../lib/certificates/pem-problems.ts';
import { keyInfoOf, publicKeyOf } from '../../../../lib/certificates/real-keys.ts';
import { limitIn } from '../../../../lib/limit.ts';
import { type FieldError, invalid, invalidUnquoted, required, tooLong } from '../../field-error.ts';
import { pushComplaints } from '../../metadata.ts';
import { isDnsSubdomain, isQualifiedName } from '../../names.ts';
import type { PodCertificateRequest, StringMap } from '../../types.ts';
import { validateSignerName } from '../certificate-validation.ts';

export const HOUR_SECONDS = 3_600;
export const DAY_SECONDS = 86_400;
const MAX_UID = 128;
const MAX_STUB_BYTES = 10 * 1_024;
const MAX_ANNOTATION_BYTES = 256 * 1_024;
const RSA_BITS = [3_072, 4_096];
const STUB = 'spec.stubPKCS10Request';

/** The signers of Kubernetes itself issue certificates for a day at most, the others for 91 days. */
export function longestLifeSeconds(signerName: string): number {
  return /^([^/]*\.)?kubernetes\.io(\/|$)/.test(signerName) ? DAY_SECONDS : 91 * DAY_SECONDS;
}

export function validatePodCertificateRequest(request: PodCertificateRequest): readonly FieldError[] {
  const errors: FieldError[] = [];
  const { spec } = request;
  validateSignerName(errors, spec.signerName, 'spec.signerName');
  validateUserAnnotations(errors, spec.unverifiedUserAnnotations ?? {}, 'spec.unverifiedUserAnnotations');
  for (const subject of ['pod', 'serviceAccount', 'node'] as const) {
    const [name, uid] = [spec[`${subject}Name`], spec[`${subject}UID`]];
    pushComplaints(errors, `spec.${subject}Name`, name, isDnsSubdomain(name));
    if (uid === '') errors.push(invalid(`spec.${subject}UID`, uid, 'must not be empty'));
    if (uid.length > MAX_UID) errors.push(tooLong(`spec.${subject}UID`, MAX_UID));
  }
  const [seconds, longest] = [spec.maxExpirationSeconds ?? DAY_SECONDS, longestLifeSeconds(spec.signerName)];
  if (seconds < HOUR_SECONDS || seconds > longest)
    errors.push(invalid('spec.maxExpirationSeconds', seconds, `must be in the range [${HOUR_SECONDS}, ${longest}]`));
  const stub = stubError(request);
  return stub === undefined ? errors : [...errors, stub];
}

/** Each key needs a domain, and may have capitals. */
export function validateUserAnnotations(errors: FieldError[], annotations: StringMap, field: string): void {
  for (const given of Object.keys(annotations)) {
    const key = given.toLowerCase();
    const complaints = isQualifiedName(key);
    if (key === '') errors.push(required(field));
    else if (complaints.length > 0) pushComplaints(errors, field, key, complaints);
    else if (!key.includes('/'))
      errors.push(invalid(field, key, 'must be a domain-prefixed key (such as "acme.io/foo")'));
  }
  if (byteLength(Object.entries(annotations).flat().join('')) > MAX_ANNOTATION_BYTES)
    errors.push(tooLong(field, MAX_ANNOTATION_BYTES));
}

const stubOf = ({ spec }: PodCertificateRequest) => base64ToBytes(spec.stubPKCS10Request ?? '') ?? new Uint8Array();
const stubPem = (request: PodCertificateRequest) => pemBlock('CERTIFICATE REQUEST', textOf(stubOf(request)));

/** The id of the key that is to be certified; undefined if the stub is no signing request. */
export function requestedKeyId(request: PodCertificateRequest): string | undefined {
  return parseSigningRequest(stubPem(request))?.keyId;
}

export function uncheckedKeyWarnings(request: PodCertificateRequest, old?: PodCertificateRequest): string[] {
  const isChecked = old !== undefined || keyInfoOf(requestedKeyId(request) ?? '') !== undefined;
  return isChecked ? [] : ['not simulated: checking the type and size of a key from the simulated openssl'];
}

function stubError(request: PodCertificateRequest): FieldError | undefined {
  const { length } = stubOf(request);
  if (length === 0)
    return invalidUnquoted(
      'spec',
      'exactly one of (stubPKCS10Request) or (pkixPublicKey, proofOfPossession) must be set',
    );
  if (length > MAX_STUB_BYTES) return tooLong(STUB, MAX_STUB_BYTES);
  const keyId = requestedKeyId(request);
  if (keyId === undefined) return invalidUnquoted(STUB, 'must be a valid PKCS#10 CSR');
  // A key of the simulated openssl has no type or size.
  if (keyInfoOf(keyId) === undefined) return undefined;
  const key = publicKeyOf(keyId);
  if (key === undefined)
    return invalidUnquoted(STUB, 'unknown public key type; supported types are Ed25519, ECDSA, and RSA');
  if (key.type === 'RSA' && !RSA_BITS.includes(key.modulus.length * 8))
    return invalid(STUB, `${key.modulus.length * 8}-bit modulus`, 'RSA keys must have modulus size 3072 or 4096');
  const wrong = signingRequestProblem(stubPem(request));
  return wrong === undefined ? undefined : invalidUnquoted(STUB, limitIn(wrong) ?? 'invalid signature');
}
