/** Prints certificates like OpenSSL 3.5: `openssl x509` and `openssl s_client`. */

import { md5, sha1 } from '@noble/hashes/legacy.js';
import { sha256, sha384, sha512 } from '@noble/hashes/sha2.js';
import { bytesToHex } from '@noble/hashes/utils.js';
import { base64ToBytes } from '../base64.ts';
import { formatDate } from '../time/strftime.ts';
import { civilTime } from '../time/time.ts';
import { utf8Bytes } from '../utf8.ts';
import {
  type Certificate,
  type DistinguishedName,
  nameProblem,
  parseCertificates,
  publicKeyPem,
  publicNumbersOf,
  type SigningRequest,
  type VerifyOptions,
  verify,
} from './certificate.ts';
import { type ExtensionText, nameHash, pairs, realExtensions, sansText, USAGES } from './extension-text.ts';
import { formatName, type NameFormat, USUAL_NAMES } from './name-format.ts';
import type { PublicKey } from './types.ts';
import { partsOf } from './x509.ts';

const MONTHS = ['Jan', 'Feb', 'Mar', 'Apr', 'May', 'Jun', 'Jul', 'Aug', 'Sep', 'Oct', 'Nov', 'Dec'];

export interface TextStyle {
  readonly names: NameFormat;
  readonly hasIsoDates: boolean;
}

export const USUAL_STYLE: TextStyle = { names: USUAL_NAMES, hasIsoDates: false };

/** `Jan  1 09:00:00 2027 GMT` */
export function timeText(ms: number, { hasIsoDates } = USUAL_STYLE): string {
  if (hasIsoDates) return formatDate(ms, '%F %TZ');
  const { year, month, day, hour, minute, second } = civilTime(ms);
  const clock = [hour, minute, second].map((number) => String(number).padStart(2, '0')).join(':');
  return `${MONTHS[month - 1]} ${String(day).padStart(2)} ${clock} ${year} GMT`;
}

export function nameText({ cn, o, text }: DistinguishedName): string {
  return text ?? [...o.map((group) => `O=${group}`), ...(cn === '' ? [] : [`CN=${cn}`])].join(', ');
}

export function styledName(name: DistinguishedName, { names }: TextStyle, indent = 4): string {
  return formatName(nameText(name), names, indent);
}

/** After `Subject:` or `Issuer:`. */
const nameField = (name: DistinguishedName, style: TextStyle) =>
  ` ${styledName(name, style, 12)}`.replace(/^ \n/, '\n');

export function pemOf(text: string): string {
  return /-----BEGIN CERTIFICATE-----[^-]*-----END CERTIFICATE-----\n?/.exec(text)?.[0] ?? '';
}

/** Placeholder for key and signature bytes that nothing computes with: realistic length, always the same for one seed. */
function bytesFor(seed: string, count: number): string {
  let hex = '';
  for (let part = 0; hex.length < count * 2; part++) hex += bytesToHex(sha256(utf8Bytes(`${seed} ${part}`)));
  return hex.slice(0, count * 2);
}

function rows(hex: string, bytes: number, indent: number): string {
  let text = '';
  for (let at = 0; at < hex.length; at += bytes * 2)
    text += `${' '.repeat(indent)}${pairs(hex.slice(at, at + bytes * 2))}${at + bytes * 2 < hex.length ? ':' : ''}\n`;
  return text;
}

function sizeOf(key: PublicKey): number {
  if (key.type === 'RSA') return key.modulus.length * 8 - (Math.clz32(key.modulus[0] ?? 0) - 24);
  return key.type === 'Ed25519' ? 256 : Number(key.type.slice('P-'.length));
}

const CURVE_NAMES = { 'P-256': 'prime256v1', 'P-384': 'secp384r1', 'P-521': 'secp521r1' };

function keyText(keyId: string): string {
  const key = publicNumbersOf(keyId);
  const line = (text: string) => `                ${text}\n`;
  const head = (algorithm: string) =>
    `        Subject Public Key Info:\n            Public Key Algorithm: ${algorithm}\n`;
  const size = line(`Public-Key: (${sizeOf(key)} bit)`);
  if (key.type === 'RSA') {
    const exponent = BigInt(`0x0${bytesToHex(key.exponent)}`);
    const modulus = rows(`00${bytesToHex(key.modulus)}`, 15, 20);
    return (
      head('rsaEncryption') +
      size +
      line('Modulus:') +
      modulus +
      line(`Exponent: ${exponent} (0x${exponent.toString(16)})`)
    );
  }
  const point = line('pub:') + rows(bytesToHex(key.point), 15, 20);
  if (key.type === 'Ed25519') return head('ED25519') + line('ED25519 Public-Key:') + point;
  return (
    head('id-ecPublicKey') + size + point + line(`ASN1 OID: ${CURVE_NAMES[key.type]}`) + line(`NIST CURVE: ${key.type}`)
  );
}

/** `openssl rsa -text`. The secret numbers are placeholders. */
export function wholeKeyText(keyId: string, isPublic: boolean): string {
  const key = publicNumbersOf(keyId);
  const shown = keyText(keyId)
    .split('\n')
    .slice(2)
    .join('\n')
    .replace(/^ {16}/gm, '');
  if (isPublic) return shown;
  const bytes = Math.ceil(sizeOf(key) / 8);
  const secret = (name: string, count: number) => `${name}:\n${rows(bytesFor(`${name} ${keyId}`, count), 15, 4)}`;
  if (key.type !== 'RSA')
    return shown.replace('Public-Key', 'Private-Key').replace('pub:', `${secret('priv', bytes)}pub:`);
  const known = shown
    .replace(/^Public-Key: \((\d+ bit)\)\nModulus/, 'Private-Key: ($1, 2 primes)\nmodulus')
    .replace('Exponent', 'publicExponent');
  const halves = ['prime1', 'prime2', 'exponent1', 'exponent2', 'coefficient'].map((name) =>
    secret(name, Math.ceil(bytes / 2)),
  );
  return known + secret('privateExponent', bytes) + halves.join('');
}

function keySummary(key: PublicKey): string {
  if (key.type === 'RSA' || key.type === 'Ed25519') return `${key.type.toUpperCase()}, ${sizeOf(key)} (bit)`;
  return `EC, (${CURVE_NAMES[key.type]})`;
}

function algorithmOf({ der }: Certificate): string {
  return der === undefined ? 'sha256WithRSAEncryption' : partsOf(der).algorithm;
}

/** The X.509 extensions, with their names for the option `-ext`. */
function extensions(certificate: Certificate): ExtensionText[] {
  if (certificate.der !== undefined) return realExtensions(certificate.der, certificate);
  const { isCa, usages, sans, keyId, signedBy } = certificate;
  const found: ExtensionText[] = [
    ['keyUsage', 'X509v3 Key Usage: critical', isCa ? 'Digital Signature, Key Encipherment, Certificate Sign' : 'Digital Signature, Key Encipherment'],
  ]; // biome-ignore format: a row each
  if (usages.length > 0)
    found.push(['extendedKeyUsage', 'X509v3 Extended Key Usage: ', usages.map((one) => USAGES[one]).join(', ')]);
  found.push(['basicConstraints', 'X509v3 Basic Constraints: critical', isCa ? 'CA:TRUE' : 'CA:FALSE']);
  const keyName = (id: string) => pairs(bytesToHex(sha1(utf8Bytes(id))).toUpperCase());
  found.push(['subjectKeyIdentifier', 'X509v3 Subject Key Identifier: ', keyName(keyId)]);
  if (signedBy !== keyId)
    found.push(['authorityKeyIdentifier', 'X509v3 Authority Key Identifier: ', keyName(signedBy)]);
  if (sans.length > 0) found.push(['subjectAltName', 'X509v3 Subject Alternative Name: ', sansText(certificate)]);
  return found;
}

function wholeText(certificate: Certificate, style: TextStyle): string {
  const { serial, issuer, subject, notBefore, notAfter, keyId, signature, der } = certificate;
  const version = der === undefined ? 2 : (partsOf(der).version ?? 0);
  const shown = extensions(certificate).map(([, title, text]) => `            ${title}\n                ${text}\n`);
  return `Certificate:
    Data:
        Version: ${version + 1} (0x${version})
        Serial Number:
            ${pairs(serial)}
        Signature Algorithm: ${algorithmOf(certificate)}
        Issuer:${nameField(issuer, style)}
        Validity
            Not Before: ${timeText(notBefore)}
            Not After : ${timeText(notAfter)}
        Subject:${nameField(subject, style)}
${keyText(keyId)}${shown.length === 0 ? '' : '        X509v3 extensions:\n'}${shown.join('')}    Signature Algorithm: ${algorithmOf(certificate)}
    Signature Value:
${rows(der === undefined ? bytesFor(signature, 256) : signature, 18, 8)}`;
}

/** `openssl req -text` */
export function requestText({ subject, sans, keyId }: SigningRequest, style: TextStyle): string {
  const named =
    sans.length === 0
      ? ''
      : `            Requested Extensions:
                X509v3 Subject Alternative Name: 
                    ${sansText({ sans })}
`;
  return `Certificate Request:
    Data:
        Version: 1 (0x0)
        Subject:${nameField(subject, style)}
${keyText(keyId)}        Attributes:
${named === '' ? '            (none)\n' : named}    Signature Algorithm: sha256WithRSAEncryption
    Signature Value:
${rows(bytesFor(`request ${keyId}`, 256), 18, 8)}`;
}

export function modulusText(keyId: string): string {
  const key = publicNumbersOf(keyId);
  return `Modulus=${key.type === 'RSA' ? bytesToHex(key.modulus).toUpperCase() : 'No modulus for this public key type'}\n`;
}

export const FINGERPRINTS: ReadonlyMap<string, (bytes: Uint8Array) => Uint8Array> = new Map(
  Object.entries({
    '-fingerprint': sha1,
    '-md5': md5,
    '-sha1': sha1,
    '-sha256': sha256,
    '-sha384': sha384,
    '-sha512': sha512,
  }),
);

export function emailsOf({ subject }: Certificate): string[] {
  return [...nameText(subject).matchAll(/emailAddress=([^,]*)/g)].map(([, address = '']) => address);
}

/** OpenSSL also accepts the common name, unless the certificate has alternative names. */
export function isValidFor(certificate: Certificate, name: string): boolean {
  return certificate.sans.length === 0 ? certificate.subject.cn === name : nameProblem(certificate, name) === undefined;
}

/** Only the purposes of TLS, because certificates here have no others. */
function purposesText({ usages, isCa }: Certificate): string {
  const lines = (['client', 'server'] as const).flatMap((side) => {
    const isAllowed = usages.length === 0 || usages.includes(`${side} auth`);
    return [`SSL ${side} : ${isAllowed ? 'Yes' : 'No'}`, `SSL ${side} CA : ${isAllowed && isCa ? 'Yes' : 'No'}`];
  });
  return `Certificate purposes:\n${lines.join('\n')}\nAny Purpose : Yes\nAny Purpose CA : Yes\n`;
}

/** The output of an option of `openssl x509`; undefined for other options. */
export function certificatePart(
  option: string,
  certificate: Certificate,
  pem: string,
  style = USUAL_STYLE,
): string | undefined {
  const { notBefore, notAfter, subject, issuer, serial, keyId } = certificate;
  const der = () => base64ToBytes(pemOf(pem).replace(/-----[^-]+-----|\s/g, '')) ?? new Uint8Array();
  const real = certificate.der === undefined ? undefined : partsOf(certificate.der);
  switch (option) {
    case '-dates':
      return `notBefore=${timeText(notBefore, style)}\nnotAfter=${timeText(notAfter, style)}\n`;
    case '-startdate':
      return `notBefore=${timeText(notBefore, style)}\n`;
    case '-enddate':
      return `notAfter=${timeText(notAfter, style)}\n`;
    case '-subject':
      return `subject=${styledName(subject, style)}\n`;
    case '-issuer':
      return `issuer=${styledName(issuer, style)}\n`;
    case '-serial':
      return `serial=${serial.toUpperCase()}\n`;
    case '-pubkey':
      return publicKeyPem(keyId);
    case '-modulus':
      return modulusText(keyId);
    case '-next_serial':
      return `${(BigInt(`0x0${serial}`) + 1n).toString(16).toUpperCase().padStart(serial.length, '0')}\n`;
    case '-alias':
      return '<No Alias>\n';
    case '-email':
      return emailsOf(certificate)
        .map((address) => `${address}\n`)
        .join('');
    case '-purpose':
      return purposesText(certificate);
    case '-hash':
    case '-subject_hash':
      return `${real ? nameHash(real.subject) : bytesFor(nameText(subject), 4)}\n`;
    case '-issuer_hash':
      return `${real ? nameHash(real.issuer) : bytesFor(nameText(issuer), 4)}\n`;
    case '-text':
      return wholeText(certificate, style);
  }
  const hash = FINGERPRINTS.get(option);
  if (hash !== undefined)
    return `${option === '-fingerprint' ? 'SHA1' : option.slice(1)} Fingerprint=${pairs(bytesToHex(hash(der())).toUpperCase())}\n`;
  if (!option.startsWith('-ext ')) return undefined;
  const wanted = option.slice(5).split(',');
  const found = extensions(certificate).filter(([name]) => wanted.includes(name));
  return found.map(([, title, text]) => `${title}\n    ${text}\n`).join('');
}

interface VerifyResult {
  readonly code: number;
  readonly text: string;
}

export function nameMismatch(certificate: Certificate, name: string | undefined): VerifyResult | undefined {
  if (name === undefined || isValidFor(certificate, name)) return undefined;
  return /:|^[\d.]+$/.test(name) ? { code: 64, text: 'IP address mismatch' } : { code: 62, text: 'hostname mismatch' };
}

/** @source openssl include/openssl/x509_vfy.h */
function verifyResult(chain: string, { roots, nowMs, name }: VerifyOptions): VerifyResult {
  const certificates = parseCertificates(chain);
  const problem = verify(chain, { roots, nowMs });
  if (problem === undefined) return nameMismatch(certificates[0]!, name) ?? { code: 0, text: 'ok' };
  if (problem.includes('expired or is not yet valid'))
    return problem.includes(' is before ')
      ? { code: 9, text: 'certificate is not yet valid' }
      : { code: 10, text: 'certificate has expired' };
  const isSelfSigned = ({ keyId, signedBy }: Certificate) => keyId === signedBy;
  if (certificates.length === 1 && isSelfSigned(certificates[0]!)) return { code: 18, text: 'self-signed certificate' };
  if (certificates.some(isSelfSigned)) return { code: 19, text: 'self-signed certificate in certificate chain' };
  return certificates.length === 1
    ? { code: 21, text: 'unable to verify the first certificate' }
    : { code: 20, text: 'unable to get local issuer certificate' };
}

/** The output of `s_client` for a server with this certificate chain. */
export function serverText(
  chain: string,
  {
    showsAll,
    style = USUAL_STYLE,
    ...checks
  }: VerifyOptions & { readonly showsAll: boolean; readonly style?: TextStyle },
): { readonly out: string; readonly err: string; readonly code: number } {
  const certificates = parseCertificates(chain);
  const [first] = certificates;
  if (first === undefined) return { out: '', err: '', code: 1 };
  const blocks = chain.match(/-----BEGIN CERTIFICATE-----[^-]*-----END CERTIFICATE-----\n?/g) ?? [];
  const { code, text } = verifyResult(chain, checks);
  const links = certificates.map(
    (one, index) =>
      ` ${index} s:${styledName(one.subject, style)}\n   i:${styledName(one.issuer, style)}\n   a:PKEY: ${keySummary(publicNumbersOf(one.keyId))}; sigalg: ${algorithmOf(one)}\n   v:NotBefore: ${timeText(one.notBefore)}; NotAfter: ${timeText(one.notAfter)}\n${showsAll ? blocks[index] : ''}`,
  );
  const subject = styledName(first.subject, style);
  const early = code === 21 ? [[20, 'unable to get local issuer certificate'] as const] : [];
  const errors = [...early, ...(code === 0 ? [] : [[code, text] as const])];
  const errorLines = errors.map(
    ([number, why]) => `depth=0 ${subject}\nverify error:num=${number}:${why}\nverify return:1\n`,
  );
  return {
    code,
    err: `${errorLines.join('')}depth=0 ${subject}\nverify return:1\n`,
    out: `CONNECTED(00000003)
---
Certificate chain
${links.join('')}---
Server certificate
${showsAll ? '' : blocks[0]}subject=${subject}
issuer=${styledName(first.issuer, style)}
---
No client certificate CA names sent
Peer signing digest: SHA256
Peer signature type: rsa_pss_rsae_sha256
Negotiated TLS1.3 group: X25519MLKEM768
---
SSL handshake has read ${1_100 + Math.round(chain.length * 0.74)} bytes and written 1628 bytes
${code === 0 ? 'Verification: OK' : `Verification error: ${text}`}
---
New, TLSv1.3, Cipher is TLS_AES_256_GCM_SHA384
Protocol: TLSv1.3
Server public key is ${sizeOf(publicNumbersOf(first.keyId))} bit
This TLS version forbids renegotiation.
Compression: NONE
Expansion: NONE
No ALPN negotiated
Early data was not sent
Verify return code: ${code} (${text})
---
`,
  };
}
