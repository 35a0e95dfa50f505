import { createHash, createPublicKey, generateKeyPairSync } from 'node:crypto';
import { afterAll, beforeEach, expect, it } from 'vitest';
import { createCluster } from '../../../src/host/library/index.ts';
import { isVerified, prolonged } from '../../support/verify-token.ts';

const cluster = await createCluster({ cluster: 'single' });
const clean = cluster.snapshot();
beforeEach(() => cluster.restore(clean));
afterAll(() => cluster.close());

const output = async (script: string) => (await cluster.run(script)).stdout.trim();
const published = () => output('kubectl get --raw /openid/v1/jwks');

async function review(token: string): Promise<string> {
  const request = JSON.stringify({ apiVersion: 'authentication.k8s.io/v1', kind: 'TokenReview', spec: { token } });
  return output(`echo '${request}' | kubectl create -f - -o jsonpath={.status.user.username}{.status.error}`);
}

it.each([
  ['a TokenRequest', 'kubectl create token default'],
  [
    'a Secret',
    `echo '{apiVersion: v1, kind: Secret, type: kubernetes.io/service-account-token,
      metadata: {name: t, annotations: {kubernetes.io/service-account.name: default}}}' | kubectl create -f - > /dev/null
    sleep 2; kubectl get secret t -o jsonpath={.data.token} | base64 -d`,
  ],
  [
    'a pod',
    `{ kubectl run web --image=nginx; kubectl wait --for=condition=Ready pod/web; } > /dev/null
    kubectl exec web -- cat /var/run/secrets/kubernetes.io/serviceaccount/token`,
  ],
])('a real verifier and the API server accept the token of %s, but not a changed one', async (_, script) => {
  const [token, jwks] = [await output(script), await published()];
  expect([isVerified(token, jwks), isVerified(prolonged(token), jwks)]).toEqual([true, false]);
  expect(await review(token)).toBe('system:serviceaccount:default:default');
  expect(await review(prolonged(token))).toContain('go-jose/go-jose: error in cryptographic primitive');
});

it('sa.pub is the published key of 2,048 bits, and openssl derives it from sa.key', async () => {
  const onNode = (script: string) => output(`ssh cp-1 'cd /etc/kubernetes/pki; ${script}'`);
  const pem = await onNode('cat sa.pub');
  const key = createPublicKey(pem);
  const kid = createHash('sha256')
    .update(key.export({ type: 'spki', format: 'der' }))
    .digest('base64url');
  expect(key.asymmetricKeyDetails).toEqual({ modulusLength: 2_048, publicExponent: 65_537n });
  expect(JSON.parse(await published()).keys).toEqual([
    { use: 'sig', alg: 'RS256', kid, ...key.export({ format: 'jwk' }) },
  ]);
  expect(await onNode('openssl rsa -in sa.key -pubout')).toBe(pem);
  expect(await onNode('openssl rsa -in sa.key')).toBe(await onNode('cat sa.key'));
});

const { privateKey } = generateKeyPairSync('ec', { namedCurve: 'P-256' });

it.each([
  ['RS256', 'openssl genrsa -out sa.key 2048'],
  ['ES256', `echo "${privateKey.export({ type: 'pkcs8', format: 'pem' })}" > sa.key`],
])('a new sa.key signs with %s, and the old tokens fail', async (algorithm, writeKey) => {
  const old = await output('kubectl create token default');
  await cluster.run(`ssh cp-1 'cd /etc/kubernetes/pki; ${writeKey}; openssl pkey -in sa.key -pubout -out sa.pub
    crictl stop $(crictl ps -q --name kube-apiserver)'; sleep 25`);
  const [token, jwks] = [await output('kubectl create token default'), await published()];
  expect([isVerified(token, jwks), isVerified(old, jwks)]).toEqual([true, false]);
  expect(await review(token)).toBe('system:serviceaccount:default:default');
  expect(await review(old)).toContain('invalid signature, no keys found');
  expect(await output('kubectl get --raw /.well-known/openid-configuration')).toContain(`_supported":["${algorithm}"]`);
});
