/**
 * Real X.509 certificates for connections of real clients. node:crypto creates keys and signatures but no certificates, so this implements
 * the necessary part of RFC 5280 with P-256 keys.
 */
import { createHash, generateKeyPairSync, type KeyObject, randomBytes, sign } from 'node:crypto';
import { isIPv4 } from 'node:net';
import { textOf } from '../../sim/lib/bytes.ts';
import {
  bits,
  explicit,
  identifier,
  implicit,
  integer,
  octets,
  sequence,
  set,
  text,
  time,
  yes,
} from '../../sim/lib/certificates/der.ts';
import { pemBlock } from '../../sim/lib/certificates/pem.ts';
import { realNowMs } from '../nodejs/real-time.ts';

export interface Subject {
  /** The Kubernetes user name. */
  readonly cn: string;
  /** The Kubernetes groups. */
  readonly o?: readonly string[];
}

export interface CertificateTemplate {
  readonly subject: Subject;
  readonly usage: 'authority' | 'server' | 'client';
  /** Epoch milliseconds. */
  readonly notBefore: number;
  readonly notAfter: number;
  /** DNS names and IPv4 addresses. */
  readonly names?: readonly string[];
}

export interface RealPair {
  readonly subject: Subject;
  /** PEM. */
  readonly certificate: string;
  /** PEM. */
  readonly key: string;
  readonly privateKey: KeyObject;
  readonly keyId: Buffer;
}

export type Certificates = Readonly<Record<'authority' | 'server' | 'client', RealPair>>;

const DAY_MS = 24 * 3_600_000;
const ECDSA_WITH_SHA256 = '1.2.840.10045.4.3.2';
const USAGE = { server: '1.3.6.1.5.5.7.3.1', client: '1.3.6.1.5.5.7.3.2' } as const;

/** A CA, a server certificate for this machine and a client certificate, each valid for a year. */
export function makeCertificates(
  authorityName: string,
  { server: cn, client }: { readonly server: string; readonly client: Subject },
): Certificates {
  const life = { notBefore: realNowMs() - 300_000, notAfter: realNowMs() + 365 * DAY_MS };
  const authority = makeCertificate({ subject: { cn: authorityName }, usage: 'authority', ...life });
  const names = ['localhost', 'kubernetes', '127.0.0.1'];
  const server = makeCertificate({ subject: { cn }, usage: 'server', names, ...life }, authority);
  return { authority, server, client: makeCertificate({ subject: client, usage: 'client', ...life }, authority) };
}

/** Creates a key and its certificate, signed by `authority`, or self-signed without one. */
export function makeCertificate(template: CertificateTemplate, authority?: RealPair): RealPair {
  const { publicKey, privateKey } = generateKeyPairSync('ec', { namedCurve: 'P-256' });
  const publicBytes = publicKey.export({ type: 'spki', format: 'der' });
  const keyId = keyIdOf(publicBytes);
  const issuer = authority ?? { subject: template.subject, privateKey, keyId };
  return {
    subject: template.subject,
    certificate: certify(publicBytes, template, issuer),
    key: privateKey.export({ type: 'pkcs8', format: 'pem' }).toString(),
    privateKey,
    keyId,
  };
}

/** @param publicBytes  the key to certify, as SubjectPublicKeyInfo @returns PEM */
export function certify(
  publicBytes: Uint8Array,
  template: CertificateTemplate,
  issuer: Pick<RealPair, 'subject' | 'privateKey' | 'keyId'>,
): string {
  const algorithm = sequence(identifier(ECDSA_WITH_SHA256));
  const content = sequence(
    explicit(0, integer(Buffer.of(2))),
    integer(randomBytes(15)),
    algorithm,
    nameOf(issuer.subject),
    sequence(time(template.notBefore), time(template.notAfter)),
    nameOf(template.subject),
    publicBytes,
    explicit(3, sequence(...extensionsOf(template, keyIdOf(publicBytes), issuer.keyId))),
  );
  return pemBlock(
    'CERTIFICATE',
    textOf(sequence(content, algorithm, bits(sign('sha256', content, issuer.privateKey)))),
  );
}

function keyIdOf(publicBytes: Uint8Array): Buffer {
  return createHash('sha1').update(publicBytes).digest();
}

function nameOf({ cn, o = [] }: Subject): Uint8Array {
  const part = (type: string, value: string) => set(sequence(identifier(type), text(value)));
  return sequence(...o.map((group) => part('2.5.4.10', group)), part('2.5.4.3', cn));
}

function extensionsOf({ usage, names = [] }: CertificateTemplate, own: Buffer, signer: Buffer): Uint8Array[] {
  const extension = (id: string, content: Uint8Array, critical = false) =>
    sequence(identifier(id), ...(critical ? [yes()] : []), octets(content));
  const list = [
    extension('2.5.29.14', octets(own)),
    extension('2.5.29.35', sequence(implicit(0, signer))),
    extension('2.5.29.19', usage === 'authority' ? sequence(yes()) : sequence(), true),
    // Key usage: a CA signs certificates and CRLs, the others sign TLS handshakes.
    extension('2.5.29.15', usage === 'authority' ? bits(Buffer.of(0x06), 1) : bits(Buffer.of(0x80), 7), true),
  ];
  if (usage !== 'authority') list.push(extension('2.5.29.37', sequence(identifier(USAGE[usage]))));
  if (names.length > 0) list.push(extension('2.5.29.17', sequence(...names.map(alternativeName))));
  return list;
}

function alternativeName(name: string): Uint8Array {
  return isIPv4(name) ? implicit(7, Buffer.from(name.split('.').map(Number))) : implicit(2, Buffer.from(name));
}
