/**
 * Validation of ClusterTrustBundles.
 * @source pkg/apis/certificates/validation/validation.go, pkg/apis/core/validation/names.go
 */
import { bytesToBase64 } from '../../../../lib/base64.ts';
import { byteLength } from '../../../../lib/bytes.ts';
import { certificateIn } from '../../../../lib/certificates/certificate.ts';
import { type PemBlock, pemBlocks } from '../../../../lib/certificates/pem.ts';
import { type FieldError, invalid, tooLong } from '../../field-error.ts';
import { nameIsDnsSubdomain } from '../../names.ts';
import type { ClusterTrustBundle } from '../../types.ts';
import { validateSignerName } from '../certificate-validation.ts';

const MAX_BUNDLE_BYTES = 1_024 * 1_024;

/** The names of a signer's bundles begin with this: `example.com:signer:`. */
export function bundlePrefix(signerName: string): string {
  return `${signerName.replaceAll('/', ':')}:`;
}

export function isBundleName(name: string, isPrefix: boolean, signerName: string): readonly string[] {
  if (signerName === '')
    return name.includes(':')
      ? ['ClusterTrustBundle without signer name must not have ":" in its name']
      : nameIsDnsSubdomain(name, isPrefix);
  const prefix = bundlePrefix(signerName);
  return name.startsWith(prefix)
    ? nameIsDnsSubdomain(name.slice(prefix.length), isPrefix)
    : [`ClusterTrustBundle for signerName ${signerName} must be named with prefix ${prefix}`];
}

export function validateTrustBundle({ spec }: ClusterTrustBundle): readonly FieldError[] {
  const errors: FieldError[] = [];
  const field = 'spec.trustBundle';
  if (spec.signerName) validateSignerName(errors, spec.signerName, 'spec.signerName');
  if (byteLength(spec.trustBundle) > MAX_BUNDLE_BYTES) return [...errors, tooLong(field, MAX_BUNDLE_BYTES)];
  return [...errors, ...bundleProblems(spec.trustBundle).map((detail) => invalid(field, '<value omitted>', detail))];
}

function bundleProblems(pem: string): string[] {
  const blocks = pemBlocks(pem);
  if (blocks.length === 0) return ['at least one trust anchor must be provided'];
  const problems = blocks.flatMap((block, i) => {
    const problem = anchorProblem(block);
    return problem === undefined ? [] : `entry ${i} ${problem}`;
  });
  if (problems.length > 0) return problems;
  const places = new Map<string, number[]>();
  for (const [i, { bytes }] of blocks.entries()) {
    const content = bytesToBase64(bytes);
    places.set(content, [...(places.get(content) ?? []), i]);
  }
  const repeated = [...places.values()].filter((indices) => indices.length > 1);
  return repeated.map((indices) => `duplicate trust anchor (indices [${indices.join(' ')}])`);
}

function anchorProblem(block: PemBlock): string | undefined {
  if (block.type !== 'CERTIFICATE') return `has bad block type: ${block.type}`;
  if (block.hasHeaders) return 'has PEM block headers';
  const certificate = certificateIn(block);
  if (certificate === undefined) return 'does not parse as X.509';
  return certificate.isCa ? undefined : 'does not have the CA bit set';
}
