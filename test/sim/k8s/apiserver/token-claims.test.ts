/** Tokens with missing or wrong claims, signed with the server's key. The messages are those of the source of v1.36. */
import { expect, it } from 'vitest';
import { privateKeyPem, signingKeyOf } from '../../../../src/sim/lib/certificates/certificate.ts';
import { signedJson } from '../../../../src/sim/lib/certificates/web-signature.ts';
import { text } from '../../../../src/sim/lib/fields.ts';
import { createWorld } from './world.ts';

const world = createWorld();
const account = world.post('/api/v1/namespaces/default/serviceaccounts', { metadata: { name: 'a' } }).body;
world.run(0.1);

const ISSUER = 'https://kubernetes.default.svc.cluster.local';
const USER = 'system:serviceaccount:default:a';
const BOUND = {
  iss: ISSUER,
  'kubernetes.io': { namespace: 'default', serviceaccount: { name: 'a', uid: text(account, 'metadata', 'uid') } },
};
const CLAIM = 'kubernetes.io/serviceaccount/';
const OF_SECRET = {
  iss: 'kubernetes/serviceaccount',
  sub: USER,
  [`${CLAIM}namespace`]: 'default',
  [`${CLAIM}secret.name`]: 's',
  [`${CLAIM}service-account.name`]: 'a',
  [`${CLAIM}service-account.uid`]: 'u',
};

it.each([
  [USER, BOUND],
  [USER, { ...BOUND, aud: ISSUER }],
  ['token audiences ["a"] is invalid', { ...BOUND, aud: 'a' }],
  ['issued in the future', { ...BOUND, iat: 2 ** 33 }],
  ['invalid bearer token', { ...BOUND, exp: 'never' }],
  ['invalid bearer token', []],
  ['serviceaccounts "" not found', { iss: ISSUER }],
  ['sub claim is missing', { ...OF_SECRET, sub: undefined }],
  ['secretName claim is missing', { ...OF_SECRET, [`${CLAIM}secret.name`]: undefined }],
  ['sub claim is invalid', { ...OF_SECRET, sub: 'a' }],
])('the review of a token says %s (%#)', (expected, claims) => {
  const token = signedJson(claims, signingKeyOf(privateKeyPem('sa'))!);
  const { body } = world.post('/apis/authentication.k8s.io/v1/tokenreviews', { spec: { token } });
  expect(text(body, 'status', 'error') || text(body, 'status', 'user', 'username')).toContain(expected);
});
