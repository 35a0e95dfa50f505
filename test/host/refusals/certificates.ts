/** PEM blocks whose first and last lines are right, and whose content is not. */
import { generateKeyPairSync } from 'node:crypto';
import { makeCertificate } from '../../../src/host/serve/certificate.ts';
import { pemBlock } from '../../../src/sim/lib/certificates/pem.ts';
import { text } from '../../../src/sim/lib/fields.ts';
import { create, namespace, reworded, says, signingRequest, type Table, update, vary } from '../admission/requests.ts';

const encoded = (pem: string) => Buffer.from(pem).toString('base64');
const REQUEST = signingRequest('content', 'developers');
const REQUEST_PEM = Buffer.from(text(REQUEST.body, 'spec', 'request'), 'base64').toString();
const selfSigned = (cn: string) =>
  makeCertificate({ subject: { cn }, usage: 'server', notBefore: 0, notAfter: Date.UTC(2040, 0) });
const OWN = selfSigned('own');
const OTHER = selfSigned('other');
const ED25519_KEY = String(generateKeyPairSync('ed25519').privateKey.export({ type: 'pkcs8', format: 'pem' }));

/** The block with other bytes. */
function edited(pem: string, edit: (der: Buffer) => Buffer): string {
  const lines = pem.trim().split('\n');
  const der = edit(Buffer.from(lines.slice(1, -1).join(''), 'base64'));
  return [lines[0], der.toString('base64'), lines.at(-1), ''].join('\n');
}

const cut = (pem: string) => edited(pem, (der) => der.subarray(0, -8));
const longer = (pem: string) => edited(pem, (der) => Buffer.concat([der, Buffer.of(0)]));
const renamed = (pem: string) =>
  edited(pem, (der) => Buffer.from(der.toString('latin1').replace('developers', 'developerz'), 'latin1'));
const notBase64 = (pem: string) => pem.replace('\n', '\n!');

const request = (expected: string, pem: string) => says(expected, vary(REQUEST, { 'spec.request': encoded(pem) }));
const issued = (expected: string, pem: string) =>
  says(expected, update('certificatesigningrequests/content/status', { 'status.certificate': encoded(pem) }));
const pair = (expected: string, certificate: string, key: string) => ({
  ...says(
    expected,
    create('content:secrets', 'a', {
      type: 'kubernetes.io/tls',
      stringData: { 'tls.crt': certificate, 'tls.key': key },
    }),
  ),
  query: { dryRun: 'All' },
});

export const CERTIFICATES: Table = {
  'the content of a signing request': [
    request('asn1: structure error', pemBlock('CERTIFICATE REQUEST', 'hello')),
    request('asn1: structure error', pemBlock('CERTIFICATE REQUEST', '{}')),
    request('sequence truncated', pemBlock('CERTIFICATE REQUEST', '')),
    request('data truncated', cut(REQUEST_PEM)),
    request('trailing data', longer(REQUEST_PEM)),
    request('verification failure', renamed(REQUEST_PEM)),
    request('asn1: structure error', OWN.certificate.replaceAll('CERTIFICATE', 'CERTIFICATE REQUEST')),
    request('PEM block type', notBase64(REQUEST_PEM)),
    request('PEM block type', REQUEST_PEM.replaceAll('CERTIFICATE', 'NEW CERTIFICATE')),
    request('PEM block type', REQUEST_PEM.replaceAll('\n', ' ')),
    request('PEM block type', OWN.key + REQUEST_PEM),
    { ...request('201', `A comment\r\n${REQUEST_PEM.replaceAll('\n', '\r\n')}${OWN.key}`), shows: 'status' },
  ],
  'the content of an issued certificate': [
    issued('malformed certificate', pemBlock('CERTIFICATE', 'hello')),
    issued('malformed certificate', OWN.certificate + cut(OTHER.certificate)),
    issued('containing 0 certificates', pemBlock('CERTIFICATE', '')),
    reworded(
      "inner and outer signature algorithm identifiers don't match",
      'malformed certificate',
      issued('x509: malformed', REQUEST_PEM.replaceAll(' REQUEST', '')),
    ),
    issued('at least one', notBase64(OWN.certificate)),
    issued('at least one', '-----BEGIN CERTIFICATE-----\n'),
    issued('no PEM block headers', OWN.certificate.replace('\n', '\nName: own\n\n')),
    { ...issued('200', OWN.certificate + OTHER.certificate), shows: 'status' },
  ],
  'the content of a TLS Secret': [
    ...namespace('content'),
    pair('201', OWN.certificate, OWN.key),
    pair('malformed certificate', pemBlock('CERTIFICATE', 'hello'), OWN.key),
    pair('malformed certificate', cut(OWN.certificate), OWN.key),
    pair('trailing data', longer(OWN.certificate), OWN.key),
    pair('any PEM data in certificate', notBase64(OWN.certificate), OWN.key),
    pair('may have been switched', OWN.key, OWN.certificate),
    pair('[CERTIFICATE REQUEST]', REQUEST_PEM, OWN.key),
    pair('found a certificate rather than a key', OWN.certificate, OWN.certificate),
    pair('[CERTIFICATE REQUEST]', OWN.certificate, REQUEST_PEM),
    pair('failed to parse private key', OWN.certificate, pemBlock('PRIVATE KEY', 'hello')),
    pair('key type does not match', OWN.certificate, ED25519_KEY),
    pair('does not match public key', OWN.certificate, OTHER.key),
  ],
  'the content of the CA bundle of a webhook': [
    create('validatingwebhookconfigurations', 'content', {
      webhooks: [
        {
          name: 'content.example.com',
          sideEffects: 'None',
          admissionReviewVersions: ['v1'],
          clientConfig: {
            service: { namespace: 'content', name: 'missing' },
            caBundle: encoded(pemBlock('CERTIFICATE', 'hello')),
          },
          namespaceSelector: { matchLabels: { 'kubernetes.io/metadata.name': 'content' } },
          rules: [{ apiGroups: [''], apiVersions: ['v1'], resources: ['configmaps'], operations: ['CREATE'] }],
        },
      ],
    }),
    says('unable to load root certificates', create('content:configmaps', 'a')),
  ],
};
