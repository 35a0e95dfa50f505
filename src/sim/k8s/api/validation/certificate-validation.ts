/**
 * Validation of CertificateSigningRequests.
 * @source pkg/apis/certificates/validation/validation.go
 */

import { decodeBase64 } from '../../../lib/base64.ts';
import { issuedChainProblem, signingRequestProblem } from '../../../lib/certificates/pem-problems.ts';
import { goQuote } from '../../../lib/go-quote.ts';
import {
  duplicate,
  type FieldError,
  forbiddenField,
  invalid,
  notSupported,
  required,
  tooLong,
} from '../field-error.ts';
import { pushComplaints } from '../metadata.ts';
import { isDnsLabel, isDnsSubdomain } from '../names.ts';
import type { CertificateSigningRequest, Condition } from '../types.ts';

const USAGES = [
  'any',
  'cert sign',
  'client auth',
  'code signing',
  'content commitment',
  'crl sign',
  'data encipherment',
  'decipher only',
  'digital signature',
  'email protection',
  'encipher only',
  'ipsec end system',
  'ipsec tunnel',
  'ipsec user',
  'key agreement',
  'key encipherment',
  'microsoft sgc',
  'netscape sgc',
  'ocsp signing',
  's/mime',
  'server auth',
  'signing',
  'timestamping',
];
const MIN_EXPIRATION_SECONDS = 600;
const MAX_DOMAIN = 253;
const MAX_SIGNER_NAME = 571;

export function validateSigningRequest({ spec }: CertificateSigningRequest): readonly FieldError[] {
  const errors: FieldError[] = [];
  const problem = signingRequestProblem(decodeBase64(spec.request ?? '') ?? '');
  if (problem !== undefined) errors.push(invalid('spec.request', spec.request ?? null, problem));
  if ((spec.usages?.length ?? 0) === 0) errors.push(required('spec.usages'));
  spec.usages?.forEach((usage, i) => {
    if (!USAGES.includes(usage)) errors.push(notSupported(`spec.usages[${i}]`, usage, USAGES));
    if (spec.usages?.indexOf(usage) !== i) errors.push(duplicate(`spec.usages[${i}]`, usage));
  });
  if (spec.signerName === 'kubernetes.io/legacy-unknown')
    errors.push(
      invalid('spec.signerName', spec.signerName, 'the legacy signerName is not allowed via this API version'),
    );
  else validateSignerName(errors, spec.signerName ?? '', 'spec.signerName');
  if (spec.expirationSeconds !== undefined && spec.expirationSeconds < MIN_EXPIRATION_SECONDS) {
    const detail = `may not specify a duration less than ${MIN_EXPIRATION_SECONDS} seconds (10 minutes)`;
    errors.push(invalid('spec.expirationSeconds', spec.expirationSeconds, detail));
  }
  return errors;
}

export function validateSignerName(errors: FieldError[], name: string, field: string): void {
  if (name === '') {
    errors.push(required(field));
    return;
  }
  const [domain = '', path, ...more] = name.split('/');
  if (path === undefined || more.length > 0) {
    const detail = "must be a fully qualified domain and path of the form 'example.com/signer-name'";
    errors.push(invalid(field, name, detail));
    return;
  }
  const checkLabels = (text: string, check: typeof isDnsLabel) => {
    const label = text.split('.').find((each) => check(each).length > 0);
    if (label !== undefined)
      pushComplaints(
        errors,
        field,
        text,
        check(label).map((complaint) => `validating label ${goQuote(label)}: ${complaint}`),
      );
  };
  if (domain.length > MAX_DOMAIN) errors.push(tooLong(field, MAX_DOMAIN));
  checkLabels(domain, isDnsLabel);
  if (!domain.includes('.')) {
    errors.push(invalid(field, domain, 'should be a domain with at least two segments separated by dots'));
  }
  checkLabels(path, isDnsSubdomain);
  if (name.length > MAX_SIGNER_NAME) errors.push(tooLong(field, MAX_SIGNER_NAME));
}

const CONDITIONS = 'status.conditions';
export const DECISIONS: readonly string[] = ['Approved', 'Denied'];
const FINAL = [...DECISIONS, 'Failed'];

/** The errors of a write to `status`, which may not decide, or to `approval`, which may. */
export function validateSigningStatus(
  { status }: CertificateSigningRequest,
  { status: old }: CertificateSigningRequest,
  mayDecide = false,
): readonly FieldError[] {
  const errors: FieldError[] = [];
  const conditions = status?.conditions ?? [];
  validateConditions(errors, conditions);
  const certificate = status?.certificate ?? '';
  const isNew = certificate !== (old?.certificate ?? '');
  const problem = isNew && certificate !== '' ? issuedChainProblem(decodeBase64(certificate) ?? '') : undefined;
  if (problem !== undefined) errors.push(invalid('status.certificate', '<certificate data>', problem));
  for (const type of FINAL) {
    const [now = [], before = []] = [conditions, old?.conditions ?? []].map((all) =>
      all.filter((each) => each.type === type),
    );
    const isFixed = !mayDecide && DECISIONS.includes(type);
    const verb = now.length < before.length ? 'remove' : isFixed && now.length > before.length && 'add';
    if (verb) errors.push(forbiddenField(CONDITIONS, `updates may not ${verb} a condition of type "${type}"`));
  }
  if (isNew && old?.certificate)
    errors.push(forbiddenField('status.certificate', 'updates may not modify existing certificate content'));
  return errors;
}

function validateConditions(errors: FieldError[], conditions: readonly Condition[]): void {
  const seen: string[] = [];
  for (const [i, { type, status }] of conditions.entries()) {
    const field = `${CONDITIONS}[${i}]`;
    const allowed = FINAL.includes(type) ? ['True'] : ['False', 'True', 'Unknown'];
    if (!type) errors.push(required(`${field}.type`));
    if (!status) errors.push(required(`${field}.status`));
    else if (!allowed.includes(status)) errors.push(notSupported(`${field}.status`, status, allowed));
    if (seen.includes(type)) errors.push(duplicate(`${field}.type`, type));
    seen.push(type);
  }
}
