/**
 * Validation of the sources `clusterTrustBundle` and `podCertificate` of a projected volume.
 * @source pkg/apis/core/validation/validation.go validateProjectionSources
 */
import { isKeyType, KEY_TYPES } from '../../../../lib/certificates/types.ts';
import { type FieldError, invalid, notSupported, required } from '../../field-error.ts';
import { pushComplaints, validateLabelSelector } from '../../metadata.ts';
import type { CertificateSources, PodCertificateSource, TrustBundleSource } from '../../pods/certificate-sources.ts';
import { validateSignerName } from '../certificate-validation.ts';
import {
  HOUR_SECONDS,
  longestLifeSeconds,
  validateUserAnnotations,
} from '../certificates/pod-certificate-validation.ts';
import { isBundleName } from '../certificates/trust-bundle-validation.ts';
import { internalStruct } from '../internal-form.ts';

/** Validates the path of a file, which no other source of the volume may use. */
type ValidateFile = (path: string, field: string) => void;

export function validateCertificateSources(
  errors: FieldError[],
  { clusterTrustBundle, podCertificate }: CertificateSources,
  field: string,
  validateFile: ValidateFile,
): void {
  if (clusterTrustBundle !== undefined) {
    const at = `${field}.clusterTrustBundle`;
    validateBundleChoice(errors, clusterTrustBundle, at);
    if (!clusterTrustBundle.path) errors.push(required(`${at}.path`));
    validateFile(clusterTrustBundle.path ?? '', `${at}.path`);
  }
  if (podCertificate !== undefined)
    validatePodCertificate(errors, podCertificate, `${field}.podCertificate`, validateFile);
}

function validateBundleChoice(errors: FieldError[], source: TrustBundleSource, field: string): void {
  const { name, signerName, labelSelector } = source;
  if (name !== undefined && signerName !== undefined) {
    const value = internalStruct('ClusterTrustBundleProjection', { ...source });
    errors.push(invalid(field, value, 'only one of name and signerName may be used'));
  } else if (name !== undefined) {
    if (name === '') errors.push(required(`${field}.name`, 'must be a valid object name'));
    const signer = name.split(':').slice(0, -1).join('/');
    const complaints = isBundleName(name, false, signer).map((text) => `not a valid clustertrustbundlename: ${text}`);
    pushComplaints(errors, `${field}.name`, name, complaints);
    if (labelSelector !== undefined)
      errors.push(invalid(`${field}.labelSelector`, labelSelector, 'labelSelector must be unset if name is specified'));
  } else if (signerName !== undefined) {
    if (signerName === '') errors.push(required(`${field}.signerName`, 'must be a valid signer name'));
    validateSignerName(errors, signerName, `${field}.signerName`);
    validateLabelSelector(errors, labelSelector, `${field}.labelSelector`);
  } else errors.push(required(field, 'either name or signerName must be specified'));
}

const FILES = ['credentialBundlePath', 'keyPath', 'certificateChainPath'] as const;

function validatePodCertificate(
  errors: FieldError[],
  source: PodCertificateSource,
  field: string,
  validateFile: ValidateFile,
): void {
  const { signerName = '', keyType = '', maxExpirationSeconds: seconds, userAnnotations = {} } = source;
  validateSignerName(errors, signerName, `${field}.signerName`);
  validateUserAnnotations(errors, userAnnotations, `${field}.userAnnotations`);
  if (!isKeyType(keyType)) errors.push(notSupported(`${field}.keyType`, keyType, KEY_TYPES));
  const longest = longestLifeSeconds(signerName);
  if (seconds !== undefined && (seconds < HOUR_SECONDS || seconds > longest)) {
    const bound = seconds < HOUR_SECONDS ? `>= ${HOUR_SECONDS}` : `<= ${longest}`;
    errors.push(
      invalid(`${field}.maxExpirationSeconds`, seconds, `if provided, maxExpirationSeconds must be ${bound}`),
    );
  }
  const files = FILES.filter((file) => source[file]);
  for (const file of files) validateFile(source[file] ?? '', `${field}.${file}`);
  if (files.length === 0)
    errors.push(required(field, 'specify at least one of credentialBundlePath, keyPath, and certificateChainPath'));
}
