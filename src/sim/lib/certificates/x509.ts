/**
 * Reads the certificates and signing requests of real tools into the shapes of the simulated ones.
 * @source RFC 5280, RFC 2986
 */
import { bytesToHex } from '@noble/hashes/utils.js';
import { canonicalIp } from '../address.ts';
import { base64ToBytes, bytesToBase64 } from '../base64.ts';
import { textOfUtf8 } from '../utf8.ts';
import { type Hash, isSignature } from './cryptography.lazy.ts';
import {
  bitsIn,
  childrenOf,
  type Element,
  elements,
  fieldsIn,
  identifierIn,
  TAG,
  timeIn,
  withoutLeadingZeros,
} from './der.ts';
import { publicKeyOf, realKeyId } from './real-keys.ts';
import type { Certificate, DistinguishedName, KeyUsage, SigningRequest } from './types.ts';

export interface Extension {
  readonly id: string;
  readonly isCritical: boolean;
  readonly value: Element | undefined;
}

export const EXTENSIONS = {
  subjectKeyIdentifier: '2.5.29.14',
  keyUsage: '2.5.29.15',
  subjectAltName: '2.5.29.17',
  basicConstraints: '2.5.29.19',
  authorityKeyIdentifier: '2.5.29.35',
  extendedKeyUsage: '2.5.29.37',
} as const;

const EXTENSION_REQUEST = '1.2.840.113549.1.9.14';
const DNS_NAME = TAG.implicit + 2;
const EMAIL = TAG.implicit + 1;
const URI = TAG.implicit + 6;
const IP_ADDRESS = TAG.implicit + 7;

const NAME_PARTS: ReadonlyMap<string, string> = new Map([
  ['2.5.4.3', 'CN'],
  ['2.5.4.5', 'serialNumber'],
  ['2.5.4.6', 'C'],
  ['2.5.4.7', 'L'],
  ['2.5.4.8', 'ST'],
  ['2.5.4.9', 'street'],
  ['2.5.4.10', 'O'],
  ['2.5.4.11', 'OU'],
  ['0.9.2342.19200300.100.1.25', 'DC'],
  ['1.2.840.113549.1.9.1', 'emailAddress'],
]);

const USAGES: ReadonlyMap<string, readonly KeyUsage[]> = new Map([
  ['1.3.6.1.5.5.7.3.1', ['server auth']],
  ['1.3.6.1.5.5.7.3.2', ['client auth']],
  ['2.5.29.37.0', ['server auth', 'client auth']],
]);

/** OpenSSL's name of each signature algorithm, its hash, and Go's name for it if Go calls it insecure. */
const ALGORITHMS: ReadonlyMap<string, readonly [name: string, hash?: Hash | undefined, insecure?: string]> = new Map([
  ['1.2.840.113549.1.1.4', ['md5WithRSAEncryption', undefined, 'MD5-RSA']],
  ['1.2.840.113549.1.1.5', ['sha1WithRSAEncryption', 160, 'SHA1-RSA']],
  ['1.2.840.113549.1.1.10', ['rsassaPss']],
  ['1.2.840.113549.1.1.11', ['sha256WithRSAEncryption', 256]],
  ['1.2.840.113549.1.1.12', ['sha384WithRSAEncryption', 384]],
  ['1.2.840.113549.1.1.13', ['sha512WithRSAEncryption', 512]],
  ['1.2.840.10045.4.1', ['ecdsa-with-SHA1', 160, 'ECDSA-SHA1']],
  ['1.2.840.10045.4.3.2', ['ecdsa-with-SHA256', 256]],
  ['1.2.840.10045.4.3.3', ['ecdsa-with-SHA384', 384]],
  ['1.2.840.10045.4.3.4', ['ecdsa-with-SHA512', 512]],
  ['1.3.101.112', ['ED25519', 512]],
]);

/** @returns undefined when the bytes are not a certificate */
export function readCertificate(bytes: Uint8Array): Certificate | undefined {
  const { serial, issuer, validity, subject, key, extensions, signature } = partsOf(bytes);
  const [notBefore, notAfter] = childrenOf(validity).map(timeIn);
  if (!serial || !issuer || !subject || !key || notBefore === undefined || notAfter === undefined) return undefined;
  const keyId = realKeyId(key.whole);
  const [isCa] = childrenOf(extensionValue(extensions, EXTENSIONS.basicConstraints));
  return {
    subject: nameIn(subject),
    issuer: nameIn(issuer),
    notBefore,
    notAfter,
    ...namesAndUsages(extensions),
    serial: bytesToHex(withoutLeadingZeros(serial.content)),
    isCa: isCa?.tag === TAG.boolean && isCa.content[0] !== 0,
    keyId,
    signedBy: bytesToHex(issuer.whole) === bytesToHex(subject.whole) ? keyId : '',
    signature: bytesToHex(signature),
    der: bytesToBase64(bytes),
  };
}

/** @returns undefined when the bytes are not a signing request */
export function readSigningRequest(bytes: Uint8Array): SigningRequest | undefined {
  const [, subject, key, attributes] = childrenOf(fieldsIn(bytes)[0]);
  if (subject === undefined || key === undefined) return undefined;
  const [, requested] = childrenOf(attributes).map(childrenOf).find(isExtensionRequest) ?? [];
  const { sans, usages } = namesAndUsages(extensionsIn(requested));
  return { subject: nameIn(subject), sans, keyId: realKeyId(key.whole), ...(usages.length > 0 && { usages }) };
}

const isExtensionRequest = ([id]: Element[]): boolean => identifierIn(id) === EXTENSION_REQUEST;

/** Why this key has not signed a real certificate or signing request, as Go says it. Go accepts SHA-1 only in a request. */
export function signatureProblem(der: Uint8Array | string, keyId: string, isRequest = false): string | undefined {
  const { signed, algorithm, hash, insecure, signature } = partsOf(der);
  const key = publicKeyOf(keyId);
  if (insecure !== undefined && !(isRequest && hash === 160))
    return `x509: cannot verify signature: insecure algorithm ${insecure}`;
  if (hash === undefined) return `not simulated: the signature algorithm ${algorithm}`;
  if (key !== undefined && signed !== undefined && isSignature(signature, signed.whole, hash, key)) return undefined;
  if (key === undefined || key.type === 'RSA') return 'crypto/rsa: verification error';
  return `x509: ${key.type === 'Ed25519' ? 'Ed25519' : 'ECDSA'} verification failure`;
}

const NAME_CONSTRAINTS = '2.5.29.30';
/** In the first byte of the key usages. */
const SIGNS_CERTIFICATES = 0x04;

/**
 * Why the extensions of a real CA's certificate forbid a chain, as Go says it.
 * @param intermediates  how many CAs stand between it and the leaf
 */
export function constraintProblem(der: string, intermediates: number): string | undefined {
  const { extensions } = partsOf(der);
  const usages = extensionValue(extensions, EXTENSIONS.keyUsage);
  if (usages !== undefined && ((bitsIn(usages)[0] ?? 0) & SIGNS_CERTIFICATES) === 0)
    return 'x509: invalid signature: parent certificate cannot sign this kind of certificate';
  const [, pathLength] = childrenOf(extensionValue(extensions, EXTENSIONS.basicConstraints));
  if (pathLength?.content.length === 1 && intermediates > (pathLength.content[0] ?? 0))
    return 'x509: too many intermediates for path length constraint';
  return extensions.some(({ id }) => id === NAME_CONSTRAINTS) ? 'not simulated: a CA with name constraints' : undefined;
}

/** The fields of a real certificate. @param der  as bytes or base64 */
export function partsOf(der: Uint8Array | string) {
  const [signed, signedWith, signature] = fieldsIn(typeof der === 'string' ? base64ToBytes(der) : der);
  const fields = childrenOf(signed);
  const version = fields[0]?.tag === TAG.explicit ? childrenOf(fields.shift())[0]?.content[0] : 0;
  const [serial, , issuer, validity, subject, key] = fields;
  const extensions = extensionsIn(fields.find(({ tag }) => tag === TAG.explicit + 3));
  const id = identifierIn(childrenOf(signedWith)[0]);
  const [algorithm, hash, insecure] = ALGORITHMS.get(id) ?? [id];
  return { signed, version, serial, issuer, validity, subject, key, extensions, algorithm, hash, insecure, signature: bitsIn(signature) }; // biome-ignore format: one list
}

/** The URIs among the alternative names of a certificate, such as a SPIFFE identity. Only a real certificate has any. */
export const urisOf = (certificate: Certificate): string[] => namesWith(URI, certificate);

export const emailNamesOf = (certificate: Certificate): string[] => namesWith(EMAIL, certificate);

function namesWith(wanted: number, { der = '' }: Certificate): string[] {
  const names = childrenOf(extensionValue(partsOf(der).extensions, EXTENSIONS.subjectAltName));
  return names.filter(({ tag }) => tag === wanted).map(({ content }) => textOfUtf8(content) ?? '');
}

function extensionsIn(wrapper: Element | undefined): Extension[] {
  return fieldsIn(wrapper?.content)
    .map(childrenOf)
    .map((fields) => ({
      id: identifierIn(fields[0]),
      isCritical: fields.length > 2 && fields[1]?.content[0] !== 0,
      value: elements(fields.at(-1)?.content)[0],
    }));
}

function extensionValue(extensions: readonly Extension[], id: string): Element | undefined {
  return extensions.find((extension) => extension.id === id)?.value;
}

function namesAndUsages(extensions: readonly Extension[]): Pick<Certificate, 'sans' | 'usages'> {
  const usages = childrenOf(extensionValue(extensions, EXTENSIONS.extendedKeyUsage));
  return {
    sans: childrenOf(extensionValue(extensions, EXTENSIONS.subjectAltName)).flatMap(alternativeName),
    usages: usages.flatMap((usage) => USAGES.get(identifierIn(usage)) ?? 'other'),
  };
}

function alternativeName({ tag, content }: Element): string[] {
  if (tag === DNS_NAME) return [textOfUtf8(content) ?? ''];
  if (tag !== IP_ADDRESS) return [];
  const address = content.length === 4 ? content.join('.') : bytesToHex(content).replace(/.{4}(?=.)/g, '$&:');
  return [canonicalIp(address) ?? address];
}

function nameIn(name: Element): DistinguishedName {
  const parts = childrenOf(name)
    .flatMap(childrenOf)
    .map(childrenOf)
    .map(([id, value]) => ({
      type: NAME_PARTS.get(identifierIn(id)) ?? identifierIn(id),
      value: (value && textOfUtf8(value.content)) ?? '',
    }));
  const valuesOf = (wanted: string) => parts.filter(({ type }) => type === wanted).map(({ value }) => value);
  const isUsual = /^(O )*(CN )?$/.test(parts.map(({ type }) => `${type} `).join(''));
  const text = parts.map(({ type, value }) => `${type}=${value}`).join(', ');
  return { cn: valuesOf('CN').at(-1) ?? '', o: valuesOf('O'), ...(!isUsual && { text }) };
}
