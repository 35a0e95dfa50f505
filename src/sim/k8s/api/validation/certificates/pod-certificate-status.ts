/**
 * Validation of a signer's answer to a PodCertificateRequest. It answers once: with a certificate, a denial or a failure.
 * @source pkg/apis/certificates/validation/validation.go ValidatePodCertificateRequestStatusUpdate
 */

import { canonicalIp } from '../../../../lib/address.ts';
import { byteLength } from '../../../../lib/bytes.ts';
import { type Certificate, certificateIn } from '../../../../lib/certificates/certificate.ts';
import { pemBlocks } from '../../../../lib/certificates/pem.ts';
import { emailNamesOf } from '../../../../lib/certificates/x509.ts';
import { parseTime } from '../../../../lib/time/time.ts';
import { hasFormat } from '../../custom/string-formats.ts';
import { semanticEqual } from '../../equal.ts';
import { type FieldError, invalid, invalidUnquoted, notSupported, required, tooLong } from '../../field-error.ts';
import type { Condition, PodCertificateRequest } from '../../types.ts';
import { validateStandardConditions } from '../common-validation.ts';
import { DAY_SECONDS, HOUR_SECONDS, requestedKeyId } from './pod-certificate-validation.ts';

const OUTCOMES = ['Issued', 'Denied', 'Failed'];
const CHAIN = 'status.certificateChain';
const MAX_CHAIN_BYTES = 100 * 1_024;
const MAX_SKEW_MS = 300_000;
const REFRESH_MARGIN_MS = 600_000;

/** The condition with which the signer has answered; undefined while the request is pending. */
export function outcomeOf({ status }: PodCertificateRequest): Condition | undefined {
  return status?.conditions?.find(({ type }) => OUTCOMES.includes(type));
}

export function validatePodCertificateStatus(
  request: PodCertificateRequest,
  old: PodCertificateRequest,
  nowMs: number,
): readonly FieldError[] {
  const { status = {} } = request;
  const errors = conditionErrors(status.conditions ?? []);
  if (errors.length > 0) return errors;
  const unless = (allowed: unknown, detail: string) =>
    semanticEqual(status, allowed ?? {}) ? [] : [invalidUnquoted('status', detail)];
  if (outcomeOf(old) !== undefined)
    return unless(old.status, 'immutable after PodCertificateRequest is issued, denied, or failed');
  const outcome = outcomeOf(request);
  if (outcome === undefined)
    return unless(old.status, 'status is immutable unless transitioning to "Issued", "Denied", or "Failed"');
  if (outcome.type === 'Issued') return issueErrors(request, nowMs);
  const detail = 'non-condition status fields must be empty when denying or failing the PodCertificateRequest';
  return unless({ conditions: status.conditions }, detail);
}

function conditionErrors(conditions: readonly Condition[]): FieldError[] {
  const errors: FieldError[] = [];
  const first = conditions.findIndex(({ type }) => OUTCOMES.includes(type));
  for (const [i, { type, status }] of conditions.entries()) {
    // The real server writes the index as a field of its own.
    const field = `status.conditions.[${i}]`;
    if (!OUTCOMES.includes(type)) {
      errors.push(notSupported(`${field}.type`, type, OUTCOMES));
      continue;
    }
    const onlyOne = 'There may be at most one condition with type "Issued", "Denied", or "Failed"';
    if (i > first) errors.push(invalid(`${field}.type`, type, onlyOne));
    if (status !== 'True') errors.push(notSupported(`${field}.status`, status, ['True']));
  }
  validateStandardConditions(errors, conditions);
  return errors;
}

function issueErrors(request: PodCertificateRequest, nowMs: number): readonly FieldError[] {
  const { certificateChain: chain = '', notBefore, notAfter, beginRefreshAt } = request.status ?? {};
  const badChain = (detail: string) => [invalid(CHAIN, chain, detail)];
  if (byteLength(chain) > MAX_CHAIN_BYTES) return [tooLong(CHAIN, MAX_CHAIN_BYTES)];
  const [first, ...intermediates] = pemBlocks(chain);
  if (first === undefined) return badChain('issued certificate chain must contain at least one certificate');
  if (first.type !== 'CERTIFICATE')
    return badChain('issued certificate chain must consist entirely of CERTIFICATE PEM blocks');
  const leaf = certificateIn(first);
  if (leaf === undefined) return badChain('leaf certificate does not parse as valid X.509');
  const errors = leaf.sans.filter((name) => canonicalIp(name) === undefined).flatMap(dnsNameErrors);
  for (const address of emailNamesOf(leaf).filter((name) => !hasFormat('email', name)))
    errors.push(invalid(CHAIN, address, 'leaf certificate should not contain invalid EmailAddress'));
  if (leaf.keyId !== requestedKeyId(request))
    return [...errors, ...badChain('leaf certificate was not issued to the requested public key')];
  const consistent = 'must be present and consistent with the issued certificate';
  if (notBefore === undefined) errors.push(required('status.notBefore', consistent));
  if (notAfter === undefined) errors.push(required('status.notAfter', consistent));
  if (beginRefreshAt === undefined)
    errors.push(
      required('status.beginRefreshAt', 'must be present and in the range [notbefore+10min, notafter-10min]'),
    );
  if (errors.length > 0) return errors;
  const wrongTime = timeError(request, leaf, nowMs);
  if (wrongTime !== undefined) return [wrongTime];
  const unreadable = intermediates.find((block) => certificateIn(block) === undefined);
  if (unreadable === undefined) return [];
  // The real message is misspelt.
  return unreadable.type === 'CERTIFICATE'
    ? badChain('intermediate certificate does not parse as valid X.509')
    : badChain('issued certificate chain must consist entirely of CERTFICATE PEM blocks');
}

function dnsNameErrors(name: string): FieldError[] {
  const details = [
    name === '' && 'leaf certificate should not contain empty DNSName',
    name.includes('..') && "leaf certificate's DNSName should not contain '..'",
    /^\.|\.$/.test(name) && "leaf certificate's DNSName should not start or end with '.'",
  ];
  return details.flatMap((detail) => (detail === false ? [] : invalid(CHAIN, name, detail)));
}

function timeError(
  { spec, status = {} }: PodCertificateRequest,
  leaf: Certificate,
  nowMs: number,
): FieldError | undefined {
  const wrong = (field: 'notBefore' | 'notAfter' | 'beginRefreshAt', detail: string) =>
    invalid(`status.${field}`, status[field], detail);
  // A simulated certificate keeps the milliseconds, which X.509 does not have.
  const [startMs = 0, endMs = 0] = [leaf.notBefore, leaf.notAfter].map((ms) => Math.floor(ms / 1_000) * 1_000);
  if (parseTime(status.notBefore) !== startMs)
    return wrong('notBefore', 'must be set to the NotBefore time encoded in the leaf certificate');
  if (Math.abs(startMs - nowMs) >= MAX_SKEW_MS)
    return wrong('notBefore', "must be set to within 5 minutes of kube-apiserver's current time");
  if (parseTime(status.notAfter) !== endMs)
    return wrong('notAfter', 'must be set to the NotAfter time encoded in the leaf certificate');
  const [lifeSeconds, longest] = [(endMs - startMs) / 1_000, spec.maxExpirationSeconds ?? DAY_SECONDS];
  const wrongLife = (bound: string) => invalid(CHAIN, lifeSeconds * 1e9, `leaf certificate lifetime must be ${bound}`);
  if (lifeSeconds < HOUR_SECONDS) return wrongLife('>= 1 hour');
  if (lifeSeconds > longest) return wrongLife(`<= spec.maxExpirationSeconds (${longest})`);
  const refreshMs = parseTime(status.beginRefreshAt) ?? 0;
  if (refreshMs < startMs + REFRESH_MARGIN_MS)
    return wrong('beginRefreshAt', 'must be at least 10 minutes after status.notBefore');
  if (refreshMs > endMs - REFRESH_MARGIN_MS)
    return wrong('beginRefreshAt', 'must be at least 10 minutes before status.notAfter');
  return undefined;
}
