import { describe, expect, it } from 'vitest';
import {
  checkKeyPair,
  issue,
  parseCertificates,
  privateKeyIdOf,
  publicKeyIdsOf,
  publicKeyPem,
  verify,
} from '../../../src/sim/lib/certificates/certificate.ts';
import { certificatePart } from '../../../src/sim/lib/certificates/certificate-text.ts';
import { hasOpenssl, openssl, P256, realCertificates, realChain } from '../../support/real-certificates.ts';

const NAMES = 'DNS:web.shop.svc,IP:10.0.0.1';
const soon = () => Date.now() + 60_000;

function damaged(pem: string, at: number): string {
  const bytes = Buffer.from(pem.replace(/-----[^-]+-----/g, ''), 'base64');
  bytes[at < 0 ? bytes.length + at : at]! ^= 1;
  return pem.replace(/\n[^-]+/, `\n${bytes.toString('base64')}\n`);
}

describe.skipIf(!hasOpenssl)('certificates of the real openssl', () => {
  it.each(['rsa:2048', P256, 'ec -pkeyopt ec_paramgen_curve:P-384', 'ed25519'])(
    'verifies a chain of %s keys',
    (kind) => {
      const { ca, caKey, certificate, key } = realCertificates(NAMES, kind);
      const options = { roots: ca, nowMs: soon(), name: 'web.shop.svc', usage: 'server auth' } as const;
      expect(verify(certificate, options)).toBeUndefined();
      expect(verify(damaged(certificate, -2), options)).toMatch(
        /unknown authority \(possibly because of ".*verification/,
      );
      expect(verify(certificate, { ...options, roots: realCertificates(NAMES, kind).ca })).toContain(
        'unknown authority',
      );
      expect(checkKeyPair(certificate, key)).toBeUndefined();
      expect(checkKeyPair(certificate, caKey)).toBe('tls: private key does not match public key');
      if (kind !== 'ed25519') expect(checkKeyPair(certificate, openssl('pkey -traditional', key))).toBeUndefined();
      expect(publicKeyPem(privateKeyIdOf(key)!)).toBe(openssl('pkey -pubout', key));
      expect(publicKeyIdsOf(openssl('pkey -pubout', key))).toEqual([privateKeyIdOf(key)]);
    },
  );

  it("gives Go's errors for the wrong name, time, usage and a weak hash", () => {
    const { ca: roots, certificate } = realCertificates(NAMES);
    const nowMs = soon();
    expect(verify(certificate, { roots, nowMs, name: '10.0.0.1' })).toBeUndefined();
    expect(verify(certificate, { roots, nowMs, name: 'db' })).toBe(
      'x509: certificate is valid for web.shop.svc, not db',
    );
    expect(verify(certificate, { roots, nowMs: nowMs + 86_400_000 })).toContain('has expired or is not yet valid');
    expect(verify(certificate, { roots, nowMs, usage: 'client auth' })).toContain('incompatible key usage');
    const weak = realCertificates(NAMES, P256, '-sha1');
    expect(verify(weak.certificate, { roots: weak.ca, nowMs: soon() })).toContain('insecure algorithm ECDSA-SHA1');
  });

  it.each([
    ['keyUsage=digitalSignature', 'parent certificate cannot sign this kind of certificate'],
    ['nameConstraints=permitted;DNS:other.svc', 'not simulated: a CA with name constraints'],
  ])('does not trust a CA with %s', (extension, error) => {
    const { ca: roots, certificate } = realCertificates(NAMES, P256, '', `-addext ${extension}`);
    expect(verify(certificate, { roots, nowMs: soon() })).toContain(error);
  });

  it.each([
    [0, false],
    [1, true],
  ])('trusts a CA below a root with the path length %i: %s', (pathLength, isTrusted) => {
    const { root, middle, server } = realChain(pathLength);
    expect(verify(server + middle, { roots: root, nowMs: soon() }) === undefined).toBe(isTrusted);
  });

  it("is valid on a cluster's fixed first day, but not before its start by the real clock", () => {
    const { ca: roots, certificate } = realCertificates(NAMES);
    expect(verify(certificate, { roots, nowMs: Date.parse('2026-01-01T09:00:00Z') })).toBeUndefined();
    expect(verify(certificate, { roots, nowMs: Date.now() - 3_600_000 })).toContain(' is before ');
  });

  it('lets a simulated program sign with a real CA', () => {
    const { ca, caKey } = realCertificates(NAMES);
    const request = { subject: { cn: 'web' }, keyId: '0123', notBefore: 0, notAfter: 2 * soon() };
    expect(verify(issue({ certificate: ca, key: caKey }, request), { roots: ca, nowMs: soon() })).toBeUndefined();
  });

  it.each(['rsa:2048', P256, 'ed25519'])('prints a certificate with a %s key as openssl does', (kind) => {
    const { ca, certificate } = realCertificates(NAMES, kind);
    // OpenSSL 3.0 puts spaces around the equals signs of a name.
    const plain = (text = '') => text.replaceAll(' = ', '=');
    for (const pem of [ca, certificate])
      for (const option of ['-text', '-fingerprint', '-hash', '-issuer_hash', '-serial', '-dates', '-pubkey'])
        expect(certificatePart(option, parseCertificates(pem)[0]!, pem)).toBe(
          plain(openssl(`x509 -noout ${option}`, pem)),
        );
  });

  it('survives damage at any byte', () => {
    const { ca, certificate, key } = realCertificates(NAMES);
    const length = (pem: string) => Buffer.from(pem.replace(/-----[^-]+-----/g, ''), 'base64').length;
    for (let at = 0; at < length(key); at++) expect(() => checkKeyPair(certificate, damaged(key, at))).not.toThrow();
    for (let at = 0; at < length(certificate); at++) {
      const pem = damaged(certificate, at);
      for (const read of parseCertificates(pem)) expect(certificatePart('-text', read, pem)).toContain('Certificate:');
      // The first bytes are the header, which the signature does not cover.
      if (at % 9 === 4 && at < 300) expect(verify(pem, { roots: ca, nowMs: soon() })).toContain('x509: ');
    }
  });
});
