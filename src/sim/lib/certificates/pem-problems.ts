/** Why the content of a PEM text cannot be used, in the words of Go's crypto packages and of client-go. */
import { certificateIn, parseCertificates, signingRequestIn } from './certificate.ts';
import { TAG } from './der.ts';
import { hasTrailingData, pemBlocks } from './pem.ts';
import { signatureProblem } from './x509.ts';

const MALFORMED = 'x509: malformed certificate';

/** The first block must be a signing request that its own key has signed. */
export function signingRequestProblem(pem: string): string | undefined {
  const [block] = pemBlocks(pem);
  if (block?.type !== 'CERTIFICATE REQUEST') return 'PEM block type must be CERTIFICATE REQUEST';
  const request = signingRequestIn(block);
  if (request !== undefined && block.record !== undefined) return undefined;
  const problem = structureProblem(block.bytes, [SIGNING_REQUEST]);
  if (problem !== undefined) return problem;
  if (hasTrailingData(block)) return 'asn1: syntax error: trailing data';
  return signatureProblem(block.bytes, request?.keyId ?? '', true);
}

/** Every block must be a certificate, as in the status of a CertificateSigningRequest. */
export function issuedChainProblem(pem: string): string | undefined {
  const blocks = pemBlocks(pem);
  for (const block of blocks) {
    if (block.type !== 'CERTIFICATE') return `only CERTIFICATE PEM blocks are allowed, found "${block.type}"`;
    if (block.hasHeaders) return 'no PEM block headers are permitted';
    if (block.bytes.length === 0) return 'found CERTIFICATE PEM block containing 0 certificates';
    if (certificateIn(block) === undefined) return MALFORMED;
  }
  return blocks.length === 0 ? 'must contain at least one CERTIFICATE PEM block' : undefined;
}

/** A CA bundle must be empty or have a readable certificate. @source client-go/transport/transport.go rootCertPool */
export function rootsProblem(pem: string): string | undefined {
  if (pem === '' || parseCertificates(pem).length > 0) return undefined;
  const blocks = pemBlocks(pem);
  const why = blocks.some(({ type }) => type === 'CERTIFICATE')
    ? `failed to parse certificate: ${MALFORMED}`
    : blocks.length > 0
      ? 'no valid certificate authority data seen'
      : 'unable to parse bytes as PEM block';
  return `unable to load root certificates: ${why}`;
}

/** A field of an ASN.1 structure, with the name of its type in Go. Without a tag, it may be any value. */
type Field = readonly [type: string, tag?: number, fields?: readonly Field[]];

const ALGORITHM: Field = ['AlgorithmIdentifier', TAG.sequence, [['ObjectIdentifier', TAG.objectIdentifier]]];
const BITS: Field = ['BitString', TAG.bitString];
const KEY: Field = ['publicKeyInfo', TAG.sequence, [ALGORITHM, BITS]];
const CONTENT: Field = ['tbsCertificateRequest', TAG.sequence, [['int', TAG.integer], ['RawValue'], KEY]];
const SIGNING_REQUEST: Field = ['certificateRequest', TAG.sequence, [CONTENT, ALGORITHM, BITS]];
const NO_OPTIONS =
  '{optional:false explicit:false application:false private:false defaultValue:<nil> tag:<nil> stringType:0 timeType:0 set:false omitEmpty:false}';

/** The error of Go's encoding/asn1 for data that does not begin with these fields. */
function structureProblem(bytes: Uint8Array, fields: readonly Field[]): string | undefined {
  let at = 0;
  for (const [type, wanted, inner = []] of fields) {
    const [tag, size] = bytes.subarray(at);
    if (tag === undefined) return 'asn1: syntax error: sequence truncated';
    if (size === 0x80) return 'asn1: syntax error: indefinite length found (not DER)';
    const start = at + 2 + (size !== undefined && size > 0x80 ? size - 0x80 : 0);
    if (size === undefined || start > bytes.length) return 'asn1: syntax error: truncated tag or length';
    const length = size < 0x80 ? size : bytes.subarray(at + 2, start).reduce((sum, digit) => sum * 256 + digit, 0);
    if (wanted !== undefined && tag !== wanted) {
      const found = `{class:${tag >> 6} tag:${tag & 0x1f} length:${length} isCompound:${(tag & 0x20) !== 0}}`;
      return `asn1: structure error: tags don't match (${wanted & 0x1f} vs ${found}) ${NO_OPTIONS} ${type} @${start}`;
    }
    at = start + length;
    if (at > bytes.length) return 'asn1: syntax error: data truncated';
    const problem = structureProblem(bytes.subarray(start, at), inner);
    if (problem !== undefined) return problem;
  }
  return undefined;
}
