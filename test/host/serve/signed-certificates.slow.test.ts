import { generateKeyPairSync, sign, X509Certificate } from 'node:crypto';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { bits, identifier, implicit, integer, sequence, set, text } from '../../../src/sim/lib/certificates/der.ts';
import { isVerified, prolonged } from '../../support/verify-token.ts';
import { ask } from './https-client.ts';
import { type ServedCluster, serveCluster } from './served-cluster.ts';

let cluster: ServedCluster;
beforeAll(async () => {
  cluster = await serveCluster('single');
});
afterAll(() => cluster.end());

/** What `openssl req -new -subj /CN=maria` writes. */
function signingRequest(name: string): { readonly request: string; readonly key: string } {
  const { publicKey, privateKey } = generateKeyPairSync('ec', { namedCurve: 'P-256' });
  const content = sequence(
    integer(Buffer.of(0)),
    sequence(set(sequence(identifier('2.5.4.3'), text(name)))),
    publicKey.export({ type: 'spki', format: 'der' }),
    implicit(0x20, Buffer.alloc(0)),
  );
  const algorithm = sequence(identifier('1.2.840.10045.4.3.2'));
  const der = sequence(content, algorithm, bits(sign('sha256', content, privateKey)));
  const request = `-----BEGIN CERTIFICATE REQUEST-----\n${Buffer.from(der).toString('base64')}\n-----END CERTIFICATE REQUEST-----\n`;
  return { request, key: privateKey.export({ type: 'pkcs8', format: 'pem' }).toString() };
}

it('a certificate signed by the cluster identifies its owner', async () => {
  const { request, key } = signingRequest('maria');
  const spec = {
    request: Buffer.from(request).toString('base64'),
    signerName: 'kubernetes.io/kube-apiserver-client',
    usages: ['client auth'],
  };
  const object = {
    apiVersion: 'certificates.k8s.io/v1',
    kind: 'CertificateSigningRequest',
    metadata: { name: 'maria' },
    spec,
  };
  await cluster.kubectl('create -f -', JSON.stringify(object));
  await cluster.kubectl('certificate approve maria');
  let certificate = '';
  await expect
    .poll(async () => {
      const { stdout } = await cluster.kubectl('get csr maria -o jsonpath={.status.certificate}');
      certificate = Buffer.from(stdout, 'base64').toString();
      return certificate;
    })
    .toContain('BEGIN CERTIFICATE');
  expect(new X509Certificate(certificate).subject).toBe('CN=maria');
  const server = cluster.endpoints[0]?.server ?? '';
  const { status, text: said } = await ask(server, '/api/v1/pods', { client: { cert: certificate, key } });
  expect(status).toBe(403);
  expect(said).toContain('User \\"maria\\" cannot list resource \\"pods\\"');
});

it('a real verifier accepts a token with the published keys, but not a changed one', async () => {
  const { stdout: token } = await cluster.kubectl('create token default');
  const { stdout: jwks } = await cluster.kubectl('get --raw /openid/v1/jwks');
  expect([isVerified(token, jwks), isVerified(prolonged(token), jwks)]).toEqual([true, false]);
});
