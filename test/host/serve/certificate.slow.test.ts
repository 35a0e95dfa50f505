import { X509Certificate } from 'node:crypto';
import { expect, it } from 'vitest';
import { makeCertificate } from '../../../src/host/serve/certificate.ts';

const DAY = 24 * 3_600_000;
const life = { notBefore: Date.UTC(2026, 0, 1), notAfter: Date.UTC(2051, 5, 1, 12, 30) };

it('creates certificates that other libraries can parse and verify', () => {
  const authority = makeCertificate({ subject: { cn: 'our own CA' }, usage: 'authority', ...life });
  const names = ['localhost', '127.0.0.1'];
  const server = makeCertificate({ subject: { cn: 'kube-apiserver' }, usage: 'server', names, ...life }, authority);
  const [root, leaf] = [new X509Certificate(authority.certificate), new X509Certificate(server.certificate)];
  expect(root.ca).toBe(true);
  expect(leaf.ca).toBe(false);
  expect(leaf.verify(root.publicKey)).toBe(true);
  expect(leaf.checkIssued(root)).toBe(true);
  expect(leaf.subjectAltName).toBe('DNS:localhost, IP Address:127.0.0.1');
  expect(leaf.checkPrivateKey(server.privateKey)).toBe(true);
  expect(leaf.validTo).toBe('Jun  1 12:30:00 2051 GMT');
  expect(leaf.keyUsage).toEqual(['1.3.6.1.5.5.7.3.1']);
});

it('writes the user name and groups into a client certificate', () => {
  const o = ['kubeadm:cluster-admins', 'a group whose name is far longer than sixty-four characters, with ñ and 中'];
  const template = { subject: { cn: 'ana', o }, usage: 'client', notBefore: 0, notAfter: DAY } as const;
  const { certificate } = makeCertificate(template);
  expect(new X509Certificate(certificate).toLegacyObject().subject).toEqual({ O: o, CN: 'ana' });
});
