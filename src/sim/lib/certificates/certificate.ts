/**
 * X.509 certificates and keys as data: PEM blocks whose payload is base64 JSON. Their signatures are only hashes, but certificates fail here
 * as real ones do: they expire, are signed by the wrong CA, are valid for other host names, or do not match their key.
 * Error texts are those of Go's crypto/x509 and crypto/tls.
 * A simulated key is only its `keyId`, which its private and its public PEM both hold. Where numbers are needed, the id is the seed of an RSA key.
 * The files of real tools are read into the same shapes, and their signatures are really verified. A chain may mix both kinds.
 */

import { sha256 } from '@noble/hashes/sha2.js';
import { bytesToHex } from '@noble/hashes/utils.js';
import { canonicalIp } from '../address.ts';
import { base64ToBytes, bytesToBase64Url } from '../base64.ts';
import { bytesOf, textOf } from '../bytes.ts';
import { goQuote } from '../go-quote.ts';
import { formatTime } from '../time/time.ts';
import { utf8Bytes } from '../utf8.ts';
import { hasTrailingData, type PemBlock, pemBlock, pemBlocks } from './pem.ts';
import { keyInfoFor, keyInfoOf, privateKeyIdIn, privateKeyIn, publicKeyOf, realKeyId } from './real-keys.ts';
import { seededKey } from './rsa.ts';
import type { Certificate, DistinguishedName, KeyUsage, PrivateKey, PublicKey, SigningRequest } from './types.ts';
import { constraintProblem, readCertificate, readSigningRequest, signatureProblem } from './x509.ts';

export type { Certificate, DistinguishedName, KeyUsage, SigningRequest };

const KEY_USAGES = ['client auth', 'server auth'] as const;

/** The contents of a new certificate. */
export interface CertificateRequest {
  readonly subject: Pick<DistinguishedName, 'cn'> & Partial<DistinguishedName>;
  readonly keyId: string;
  readonly notBefore: number;
  readonly notAfter: number;
  readonly sans?: readonly string[];
  readonly serial?: string;
  readonly isCa?: boolean;
  readonly usages?: readonly KeyUsage[];
}

export interface Authority {
  /** PEM of the CA's certificate. */
  readonly certificate: string;
  /** PEM of its private key. */
  readonly key: string;
}

export interface VerifyOptions {
  /** PEM bundle of trusted CAs. */
  readonly roots: string;
  readonly nowMs: number;
  /** DNS name or IP the certificate must be valid for; absent: not checked. */
  readonly name?: string | undefined;
  readonly usage?: KeyUsage | undefined;
  /** If the certificate has no SANs, match the common name against the host name. OpenSSL does this, Go does not. */
  readonly trustsCommonName?: boolean | undefined;
}

/** TLS settings of a client; PEM texts. */
export interface HandshakeClient {
  readonly ca?: string | undefined;
  readonly certificate?: string | undefined;
  readonly key?: string | undefined;
  readonly serverName?: string | undefined;
  readonly insecureSkipVerify?: boolean | undefined;
  readonly trustsCommonName?: boolean | undefined;
}

/** TLS settings of a server; PEM texts. */
export interface HandshakeServer {
  readonly certificate: string;
  readonly clientCa?: string | undefined;
  readonly clientAuth: 'none' | 'request' | 'require';
}

/** A new key id: 16 hexadecimal digits from the caller's random numbers. */
export function newKeyId(random: () => number): string {
  let id = '';
  for (let i = 0; i < 4; i++) {
    id += Math.floor(random() * 0x10000)
      .toString(16)
      .padStart(4, '0');
  }
  return id;
}

/** PEM of a private key. */
export function privateKeyPem(keyId: string): string {
  return pemBlock('RSA PRIVATE KEY', JSON.stringify({ privateKey: keyId }));
}

/** The PEMs of `sa.key` and `sa.pub`. The public one is real, so it does not reveal the seed, and real tools verify tokens with it. */
export function tokenKeyPair(seed: string): { readonly private: string; readonly public: string } {
  return { private: pemBlock('RSA PRIVATE KEY', JSON.stringify({ seed })), public: publicKeyPem(seededKeyId(seed)) };
}

function seededKeyId(seed: string): string {
  return realKeyId(keyInfoFor(seededKey(seed).publicKey));
}

/** The numbers of a real or simulated public key. */
export function publicNumbersOf(keyId: string): PublicKey {
  return publicKeyOf(keyId) ?? seededKey(keyId).publicKey;
}

/** PEM of a public key. */
export function publicKeyPem(keyId: string): string {
  return pemBlock('PUBLIC KEY', publicKeyDer(keyId));
}

/** The public key without PEM encoding, for `openssl` with DER output. */
export function publicKeyDer(keyId: string): string {
  const real = keyInfoOf(keyId);
  return real === undefined ? JSON.stringify({ publicKey: keyId }) : textOf(real);
}

/** SHA-256 of the public key, hexadecimal; `kubeadm join --discovery-token-ca-cert-hash` checks it. */
export function publicKeyHash(keyId: string): string {
  return bytesToHex(sha256(bytesOf(publicKeyDer(keyId))));
}

export function sha256Hex(text: string): string {
  return bytesToHex(sha256(utf8Bytes(text)));
}

/** The id of the private or public key in a PEM text; undefined when there is none. */
export function keyIdOf(pem: string): string | undefined {
  return privateKeyIdOf(pem) ?? publicKeyIdsOf(pem)[0];
}

const privateKeys = new Map<string, string | undefined>();

/** The private key in a PEM text; undefined when there is none. */
export function privateKeyIdOf(pem: string): string | undefined {
  if (privateKeys.has(pem)) return privateKeys.get(pem);
  const block = privateKeyBlock(pem);
  const id = block && keyIdIn(block);
  if (privateKeys.size > MEMO_LIMIT) privateKeys.clear();
  privateKeys.set(pem, id);
  return id;
}

function privateKeyBlock(pem: string): PemBlock | undefined {
  return pemBlocks(pem).find((block) => block.type.endsWith('PRIVATE KEY') && keyIdIn(block) !== undefined);
}

/** The private key in a PEM text, without the other blocks; empty when there is none. */
export function onlyPrivateKey(pem: string): string {
  const block = privateKeyBlock(pem);
  return block === undefined ? '' : pemBlock(block.type, textOf(block.bytes));
}

const signingKeys = new Map<string, PrivateKey | undefined>();

/** The numbers of the private RSA or ECDSA key in a PEM text; undefined when there is none. */
export function signingKeyOf(pem: string): PrivateKey | undefined {
  if (!signingKeys.has(pem)) {
    const block = privateKeyBlock(pem);
    const seed = block?.record?.['seed'] ?? block?.record?.['privateKey'];
    if (signingKeys.size > MEMO_LIMIT) signingKeys.clear();
    signingKeys.set(pem, typeof seed === 'string' ? seededKey(seed) : block && privateKeyIn(block.bytes));
  }
  return signingKeys.get(pem);
}

/** The ids of all keys a PEM text can verify signatures with: of public keys, private keys and certificates. */
export function publicKeyIdsOf(pem: string): string[] {
  return pemBlocks(pem).flatMap((block) => keyIdIn(block) ?? []);
}

function keyIdIn({ type, bytes, record }: PemBlock): string | undefined {
  if (record !== undefined) {
    if (typeof record['seed'] === 'string') return seededKeyId(record['seed']);
    const id = type.endsWith('PRIVATE KEY') ? record['privateKey'] : (record['publicKey'] ?? record['keyId']);
    return typeof id === 'string' ? id : undefined;
  }
  if (type.endsWith('PRIVATE KEY')) return privateKeyIdIn(bytes);
  if (type === 'CERTIFICATE') return readCertificate(bytes)?.keyId;
  return type === 'PUBLIC KEY' && publicKeyOf(realKeyId(bytes)) !== undefined ? realKeyId(bytes) : undefined;
}

/** Issues a certificate, as PEM. `'self'`: self-signed, as a root CA is. */
export function issue(ca: Authority | 'self', request: CertificateRequest): string {
  const subject = nameOf(request.subject);
  const authority = ca === 'self' ? undefined : parseCertificates(ca.certificate)[0];
  const signedBy = ca === 'self' ? request.keyId : (privateKeyIdOf(ca.key) ?? '');
  const unsigned = {
    subject,
    issuer: ca === 'self' ? subject : (authority?.subject ?? { cn: '', o: [] }),
    notBefore: request.notBefore,
    notAfter: request.notAfter,
    sans: request.sans ?? [],
    serial: request.serial ?? serialOf(`${request.keyId}/${request.subject.cn}/${request.notBefore}`),
    isCa: request.isCa === true,
    usages: request.usages ?? [],
    keyId: request.keyId,
    signedBy,
  };
  return pemBlock('CERTIFICATE', JSON.stringify({ ...unsigned, signature: sign(JSON.stringify(unsigned), signedBy) }));
}

function nameOf({ cn = '', o = [], text }: Partial<DistinguishedName>): DistinguishedName {
  return { cn, o, ...(text !== undefined && { text }) };
}

/** PEM of a CSR, as `openssl req -new` writes it. */
export function signingRequestPem(request: SigningRequest): string {
  return pemBlock('CERTIFICATE REQUEST', JSON.stringify(request));
}

/** Parses the CSR in a PEM text; undefined when there is no readable one. */
export function parseSigningRequest(pem: string): SigningRequest | undefined {
  const block = pemBlocks(pem).find(({ type }) => type.endsWith('CERTIFICATE REQUEST'));
  return block && signingRequestIn(block);
}

export function signingRequestIn({ bytes, record: value }: PemBlock): SigningRequest | undefined {
  if (value === undefined) return readSigningRequest(bytes);
  const subject = value['subject'] as Partial<DistinguishedName> | undefined;
  if (typeof value['keyId'] !== 'string' || !subject) return undefined;
  const sans = Array.isArray(value['sans']) ? (value['sans'] as string[]) : [];
  const usages = KEY_USAGES.filter((usage) => [value['usages']].flat().includes(usage));
  return { subject: nameOf(subject), sans, keyId: value['keyId'], ...(usages.length > 0 && { usages }) };
}

/** Limit of the parser caches below; they help because the same few certificates are used in many handshakes. */
const MEMO_LIMIT = 5_000;
const parsed = new Map<string, readonly Certificate[]>();
/** Certificate → the id of a key → why that key has not signed it. */
const signatureChecks = new WeakMap<Certificate, Map<string, string | undefined>>();

/** The readable certificates of a PEM bundle, in order. */
export function parseCertificates(pem: string): readonly Certificate[] {
  const known = parsed.get(pem);
  if (known !== undefined) return known;
  const certificates = pemBlocks(pem).flatMap((block) => certificateIn(block) ?? []);
  if (parsed.size > MEMO_LIMIT) parsed.clear();
  parsed.set(pem, certificates);
  return certificates;
}

export function certificateIn({ type, bytes, record }: PemBlock): Certificate | undefined {
  const certificate = type === 'CERTIFICATE' ? (record ?? readCertificate(bytes)) : undefined;
  return isCertificate(certificate) ? Object.freeze(certificate) : undefined;
}

/** SHA-256 of a certificate, for the credential id `X509SHA256=…`. */
export function certificateFingerprint(pem: string): string {
  const der = parseCertificates(pem)[0]?.der;
  return der === undefined ? sha256Hex(pem.trim()) : bytesToHex(sha256(base64ToBytes(der)!));
}

/**
 * Checks that a server's certificate and private key are readable and match.
 * @returns the error text of Go's tls.LoadX509KeyPair, or undefined
 */
export function checkKeyPair(certificatePem: string, keyPem: string): string | undefined {
  const keyId = privateKeyIdOf(keyPem);
  const [certificate] = parseCertificates(certificatePem);
  // Every handshake comes here, and only real blocks can have trailing data.
  if (certificate !== undefined && certificate.der === undefined && certificate.keyId === keyId) return undefined;
  const [certificates, keys] = [pemBlocks(certificatePem), pemBlocks(keyPem)];
  const leaf = certificates.find(({ type }) => type === 'CERTIFICATE');
  if (leaf === undefined) return noCertificateAmong(certificates.map(({ type }) => type));
  if (!keys.some(({ type }) => type.endsWith('PRIVATE KEY'))) return noKeyAmong(keys.map(({ type }) => type));
  if (certificate === undefined || certificateIn(leaf) === undefined) return 'x509: malformed certificate';
  if (hasTrailingData(leaf)) return 'x509: trailing data';
  if (keyId === undefined) return 'tls: failed to parse private key';
  if (keyId === certificate.keyId) return undefined;
  const familyOf = (id: string) => (publicKeyOf(id)?.type ?? 'RSA').replace(/^P-.*/, 'ECDSA');
  return familyOf(keyId) === familyOf(certificate.keyId)
    ? 'tls: private key does not match public key'
    : 'tls: private key type does not match public key type';
}

const skipped = (types: readonly string[]) => `after skipping PEM blocks of the following types: [${types.join(' ')}]`;

function noCertificateAmong(types: readonly string[]): string {
  if (types.length === 0) return 'tls: failed to find any PEM data in certificate input';
  return types.length === 1 && types[0]?.endsWith('PRIVATE KEY')
    ? 'tls: failed to find certificate PEM data in certificate input, but did find a private key; PEM inputs may have been switched'
    : `tls: failed to find "CERTIFICATE" PEM block in certificate input ${skipped(types)}`;
}

function noKeyAmong(types: readonly string[]): string {
  if (types.length === 0) return 'tls: failed to find any PEM data in key input';
  return types.join() === 'CERTIFICATE'
    ? 'tls: found a certificate rather than a key in the PEM for the private key'
    : `tls: failed to find PEM block with type ending in "PRIVATE KEY" in key input ${skipped(types)}`;
}

/**
 * Verifies a PEM certificate chain: the first certificate must be signed by a trusted CA, directly or through intermediates, and be valid now, for
 * this name and this usage.
 * @returns the error text of Go's x509.Certificate.Verify (`x509: …`), or undefined
 */
export function verify(chainPem: string, options: VerifyOptions): string | undefined {
  const [leaf, ...intermediates] = parseCertificates(chainPem);
  if (leaf === undefined) return 'x509: malformed certificate';
  const late = outOfDate(leaf, options.nowMs);
  if (late !== undefined) return late;
  const isNamed = options.trustsCommonName === true && leaf.sans.length === 0 && leaf.subject.cn === options.name;
  if (options.name !== undefined && !isNamed) {
    const wrong = nameProblem(leaf, options.name);
    if (wrong !== undefined) return wrong;
  }
  const roots = parseCertificates(options.roots);
  const broken = chainProblem(leaf, intermediates, roots, options.nowMs, 0);
  if (broken !== undefined) return broken;
  if (options.usage !== undefined && leaf.usages.length > 0 && !leaf.usages.includes(options.usage)) {
    return 'x509: certificate specifies an incompatible key usage';
  }
  return undefined;
}

/** In place of the certificate of a server that has none yet. */
export const NO_CERTIFICATE = 'no certificate';

/**
 * A TLS handshake: the client verifies the server, then the server the client, each by its own clock.
 * @returns the error as the client prints it, or undefined
 */
export function handshake(
  client: HandshakeClient,
  server: HandshakeServer,
  serverName: string,
  clientMs: number,
  serverMs: number,
): string | undefined {
  if (server.certificate === NO_CERTIFICATE) return 'remote error: tls: internal error';
  if (client.insecureSkipVerify !== true) {
    const name = client.serverName ?? serverName;
    const { ca: roots = '', trustsCommonName } = client;
    const options = { roots, nowMs: clientMs, name, usage: 'server auth', trustsCommonName } as const;
    const error = verify(server.certificate, options);
    if (error !== undefined) return `tls: failed to verify certificate: ${error}`;
  }
  if (client.certificate !== undefined && client.key !== undefined) {
    const error = checkKeyPair(client.certificate, client.key);
    if (error !== undefined) return error;
  }
  if (server.clientAuth !== 'require') return undefined;
  if (client.certificate === undefined) return 'remote error: tls: certificate required';
  const error = verify(client.certificate, { roots: server.clientCa ?? '', nowMs: serverMs, usage: 'client auth' });
  if (error === undefined) return undefined;
  if (error.includes('unknown authority')) return 'remote error: tls: unknown certificate authority';
  return error.includes('expired') ? 'remote error: tls: expired certificate' : 'remote error: tls: bad certificate';
}

function chainProblem(
  certificate: Certificate,
  intermediates: readonly Certificate[],
  roots: readonly Certificate[],
  nowMs: number,
  depth: number,
): string | undefined {
  let hint: string | undefined;
  let late: string | undefined;
  const isSelf = (c: Certificate) => c.keyId === certificate.keyId && c.signature === certificate.signature;
  if (roots.some(isSelf)) return undefined;
  for (const authority of [...roots, ...intermediates]) {
    if (authority.subject.cn !== certificate.issuer.cn) continue;
    const { keyId, der } = authority;
    const problem = whyNotSigned(certificate, keyId) ?? (der && constraintProblem(der, depth));
    if (problem !== undefined) {
      hint ??= `${goQuote(problem)} while trying to verify candidate authority certificate ${goQuote(authority.subject.cn)}`;
      continue;
    }
    late = outOfDate(authority, nowMs);
    if (late !== undefined || !authority.isCa) continue;
    if (roots.includes(authority)) return undefined;
    if (depth < 4 && chainProblem(authority, intermediates, roots, nowMs, depth + 1) === undefined) return undefined;
  }
  if (late !== undefined) return late;
  const unknown = 'x509: certificate signed by unknown authority';
  return hint === undefined ? unknown : `${unknown} (possibly because of ${hint})`;
}

function whyNotSigned(certificate: Certificate, keyId: string): string | undefined {
  const known = signatureChecks.get(certificate) ?? new Map<string, string | undefined>();
  if (!known.has(keyId)) signatureChecks.set(certificate, known.set(keyId, checkSignature(certificate, keyId)));
  return known.get(keyId);
}

function checkSignature({ signature, ...unsigned }: Certificate, keyId: string): string | undefined {
  if (unsigned.der !== undefined) return signatureProblem(unsigned.der, keyId);
  const isSound = unsigned.signedBy === keyId && sign(JSON.stringify(unsigned), keyId) === signature;
  return isSound ? undefined : 'crypto/rsa: verification error';
}

/**
 * 1 December 2026. A clock that shows an earlier time is not the real one, but that of a cluster that started on its fixed day. There, a real
 * certificate made today would never become valid, so its start is not checked.
 */
const EARLIEST_REAL_MS = 1_796_083_200_000;

/** Why a certificate is not valid at this time, as Go says it. */
export function outOfDate({ notBefore, notAfter, der }: Certificate, nowMs: number): string | undefined {
  const isEarly = nowMs < notBefore && (der === undefined || nowMs >= EARLIEST_REAL_MS);
  if (!isEarly && nowMs <= notAfter) return undefined;
  const bound = isEarly ? `before ${formatTime(notBefore)}` : `after ${formatTime(notAfter)}`;
  return `x509: certificate has expired or is not yet valid: current time ${formatTime(nowMs)} is ${bound}`;
}

/** Why a certificate is not valid for a host name or address, as Go says it. */
export function nameProblem(certificate: Certificate, name: string): string | undefined {
  if (certificate.sans.includes(name) && !name.endsWith('.')) return undefined;
  const ip = canonicalIp(name);
  const ips = certificate.sans.filter((san) => canonicalIp(san) !== undefined);
  if (ip !== undefined) {
    if (ips.length === 0) return `x509: cannot validate certificate for ${ip} because it doesn't contain any IP SANs`;
    if (ips.some((san) => canonicalIp(san) === ip)) return undefined;
    return `x509: certificate is valid for ${ips.join(', ')}, not ${ip}`;
  }
  const names = certificate.sans.filter((san) => canonicalIp(san) === undefined);
  const wanted = name.toLowerCase().replace(/\.$/, '');
  if (names.some((pattern) => matchesHost(pattern.toLowerCase(), wanted))) return undefined;
  if (certificate.sans.length === 0 && certificate.subject.cn.includes('.')) {
    return 'x509: certificate relies on legacy Common Name field, use SANs instead';
  }
  if (names.length === 0) return `x509: certificate is not valid for any names, but wanted to match ${name}`;
  return `x509: certificate is valid for ${names.join(', ')}, not ${name}`;
}

function matchesHost(pattern: string, name: string): boolean {
  if (pattern === name) return true;
  const dot = name.indexOf('.');
  return pattern.startsWith('*.') && dot > 0 && name.slice(dot) === pattern.slice(1);
}

function sign(text: string, keyId: string): string {
  return bytesToBase64Url(sha256(utf8Bytes(`${keyId}\n${text}`)));
}

function serialOf(text: string): string {
  return bytesToHex(sha256(utf8Bytes(text)).slice(0, 8));
}

function isCertificate(value: unknown): value is Certificate {
  if (typeof value !== 'object' || value === null) return false;
  return 'subject' in value && 'issuer' in value && 'sans' in value && 'keyId' in value && 'signature' in value;
}
