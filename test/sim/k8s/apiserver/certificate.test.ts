import { createHash, generateKeyPairSync, type KeyPairKeyObjectResult } from 'node:crypto';
import { describe, expect, it } from 'vitest';
import {
  isSavedToken,
  isSignedBy,
  parseToken,
  publishedKeys,
  signToken,
} from '../../../../src/sim/k8s/api/certificates/service-account-token.ts';
import { encodeBase64Url } from '../../../../src/sim/lib/base64.ts';
import {
  handshake,
  issue,
  privateKeyIdOf,
  privateKeyPem,
  signingKeyOf,
  tokenKeyPair,
  verify,
} from '../../../../src/sim/lib/certificates/certificate.ts';
import { epochMsOf } from '../../../../src/sim/lib/time/time.ts';
import { isVerified, prolonged } from '../../../support/verify-token.ts';

const start = epochMsOf(2026, 1, 1);
const end = epochMsOf(2027, 1, 1);
const now = epochMsOf(2026, 6, 1);
const later = epochMsOf(2027, 6, 1);

function authority(keyId: string) {
  const subject = { cn: 'kubernetes' };
  const certificate = issue('self', { subject, keyId, notBefore: start, notAfter: epochMsOf(2036, 1, 1), isCa: true });
  return { certificate, key: privateKeyPem(keyId) };
}
const ca = authority('ca');
const serving = issue(ca, {
  subject: { cn: 'kube-apiserver' },
  keyId: 'server',
  notBefore: start,
  notAfter: end,
  sans: ['cp-1', 'kubernetes', '10.96.0.1', '192.168.56.11'],
  usages: ['server auth'],
});
const admin = issue(ca, {
  subject: { cn: 'kubernetes-admin', o: ['system:masters'] },
  keyId: 'admin',
  notBefore: start,
  notAfter: end,
  usages: ['client auth'],
});

describe('a certificate', () => {
  it('is valid for its names and period', () => {
    expect(verify(serving, { roots: ca.certificate, nowMs: now, name: '192.168.56.11' })).toBeUndefined();
    expect(verify(serving, { roots: ca.certificate, nowMs: now, name: 'kubernetes' })).toBeUndefined();
  });

  it('is refused with the errors of Go', () => {
    const options = { roots: ca.certificate, nowMs: now };
    expect(verify(serving, { ...options, nowMs: later })).toBe(
      'x509: certificate has expired or is not yet valid: current time 2027-06-01T00:00:00Z is after 2027-01-01T00:00:00Z',
    );
    expect(verify(serving, { ...options, name: '1.2.3.4' })).toBe(
      'x509: certificate is valid for 10.96.0.1, 192.168.56.11, not 1.2.3.4',
    );
    expect(verify(serving, { ...options, name: 'lb' })).toBe('x509: certificate is valid for cp-1, kubernetes, not lb');
    expect(verify(serving, { ...options, roots: '' })).toBe('x509: certificate signed by unknown authority');
    expect(verify(serving, { ...options, roots: authority('other').certificate })).toBe(
      'x509: certificate signed by unknown authority (possibly because of "crypto/rsa: verification error" while trying to verify candidate authority certificate "kubernetes")',
    );
    expect(verify(admin, { ...options, usage: 'server auth' })).toBe(
      'x509: certificate specifies an incompatible key usage',
    );
  });

  it('is verified by both sides of a TLS handshake', () => {
    const server = { certificate: serving, clientCa: ca.certificate, clientAuth: 'require' } as const;
    const client = { ca: ca.certificate, certificate: admin, key: privateKeyPem('admin') };
    expect(handshake(client, server, 'cp-1', now, now)).toBeUndefined();
    expect(handshake(client, server, 'cp-1', later, now)).toBe(
      'tls: failed to verify certificate: x509: certificate has expired or is not yet valid: current time 2027-06-01T00:00:00Z is after 2027-01-01T00:00:00Z',
    );
    expect(handshake(client, server, 'cp-1', now, later)).toBe('remote error: tls: expired certificate');
    expect(handshake({ ca: ca.certificate }, server, 'cp-1', now, now)).toBe('remote error: tls: certificate required');
    expect(handshake({ ...client, key: privateKeyPem('x') }, server, 'cp-1', now, now)).toBe(
      'tls: private key does not match public key',
    );
  });
});

describe('a service-account token', () => {
  const claims = {
    aud: ['a'],
    exp: 2,
    iat: 1,
    iss: 'i',
    jti: 'j',
    nbf: 1,
    sub: 'system:serviceaccount:default:ñandú',
    'kubernetes.io': { namespace: 'default', serviceaccount: { name: 'x', uid: 'u' } },
  };
  const pemOf = ({ privateKey }: KeyPairKeyObjectResult, type: 'pkcs1' | 'pkcs8' | 'sec1') =>
    String(privateKey.export({ type, format: 'pem' }));
  const rsa = generateKeyPairSync('rsa', { modulusLength: 1_024 });

  it.each([
    ["kubeadm's key", tokenKeyPair('sa').private],
    ['a simulated key', privateKeyPem('sa')],
    ['RSA in PKCS #1', pemOf(rsa, 'pkcs1')],
    ['RSA in PKCS #8', pemOf(rsa, 'pkcs8')],
    ['P-256', pemOf(generateKeyPairSync('ec', { namedCurve: 'P-256' }), 'sec1')],
    ['P-384', pemOf(generateKeyPairSync('ec', { namedCurve: 'P-384' }), 'pkcs8')],
    ['P-521', pemOf(generateKeyPairSync('ec', { namedCurve: 'P-521' }), 'sec1')],
  ])('that is signed with %s is valid only unchanged, and only for that key', (_, pem) => {
    const text = signToken(claims, signingKeyOf(pem)!);
    const [own, other] = publishedKeys([privateKeyIdOf(pem)!, 'other']);
    expect(parseToken(text)?.claims).toEqual(claims);
    const cases = [
      [text, [other!, own!], true],
      [prolonged(text), [own!], false],
      [text, [{ ...other!, kid: own!.kid }], false],
    ] as const;
    for (const [token, keys, isValid] of cases) {
      expect(isSignedBy(parseToken(token)!, keys)).toBe(isValid);
      expect(isVerified(token, JSON.stringify({ keys }))).toBe(isValid);
    }
  });

  it('cannot be signed with a public key, or with Ed25519', () => {
    expect(signingKeyOf(tokenKeyPair('sa').public)).toBeUndefined();
    expect(signingKeyOf(pemOf(generateKeyPairSync('ed25519'), 'pkcs8'))).toBeUndefined();
  });

  it('with the hash of an old session is valid only for the simulated key of that session', () => {
    const hashed = (kid: string) => {
      const text = [{ alg: 'RS256', kid }, claims].map((part) => encodeBase64Url(JSON.stringify(part))).join('.');
      return parseToken(`${text}.${createHash('sha256').update(`${kid}\n${text}`).digest('base64url')}`)!;
    };
    const real = privateKeyIdOf(tokenKeyPair('sa').private)!;
    expect(isSavedToken(hashed('sa'), ['sa'])).toBe(true);
    expect(isSavedToken(hashed('sa'), ['other', real])).toBe(false);
    expect(isSavedToken(hashed(real), [real])).toBe(false);
  });

  it('has three parts', () => {
    expect(parseToken('abc')).toBeUndefined();
  });
});
