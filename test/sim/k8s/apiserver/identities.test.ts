/** Who a request is from: by a token, as anonymous, or by impersonation. */
import { describe, expect, it } from 'vitest';
import type { WantedUser } from '../../../../src/sim/k8s/api/http.ts';
import {
  isAnonymousAllowed,
  readAuthenticationConfiguration,
} from '../../../../src/sim/k8s/apiserver/authenticate/anonymous-access.ts';
import { impersonated } from '../../../../src/sim/k8s/apiserver/authenticate/impersonation.ts';
import { readTokenFile } from '../../../../src/sim/k8s/apiserver/authenticate/token-file.ts';
import { privateKeyPem, signingKeyOf } from '../../../../src/sim/lib/certificates/certificate.ts';
import { signedJson } from '../../../../src/sim/lib/certificates/web-signature.ts';
import { text } from '../../../../src/sim/lib/fields.ts';
import { EPOCH_MS, SECOND } from '../../../../src/sim/lib/units.ts';
import { CORE, create, objectOf, pod, verdict, worldWith } from './requests.ts';

const world = worldWith(['--token-auth-file=/tokens.csv'], { '/tokens.csv': 'static,jane,1,"devs,ops"\n' });
const ISSUER = 'https://kubernetes.default.svc.cluster.local';
const ACCOUNT = 'system:serviceaccount:default:a';
const AUTHENTICATED = 'system:authenticated';
const account = { name: 'a', uid: create(world, `${CORE}/serviceaccounts`, { metadata: { name: 'a' } }).metadata.uid };
const web = { name: 'web', uid: create(world, `${CORE}/pods`, pod('web')).metadata.uid };
const WHO = { method: 'POST', path: '/apis/authentication.k8s.io/v1/selfsubjectreviews', body: {} } as const;

function signed(claims: object, bound: object = {}, key = 'sa'): string {
  const all = { iss: ISSUER, ...claims, 'kubernetes.io': { namespace: 'default', serviceaccount: account, ...bound } };
  return signedJson(all, signingKeyOf(privateKeyPem(key))!);
}

/** The user's name, or the error. */
function reviewed(token: string): string {
  const { body } = world.post('/apis/authentication.k8s.io/v1/tokenreviews', { spec: { token } });
  return text(body, 'status', 'error') || text(body, 'status', 'user', 'username');
}

describe('a service-account token', () => {
  it.each([
    ['exp', -58, ACCOUNT],
    ['exp', -62, 'has expired'],
    ['nbf', 58, ACCOUNT],
    ['nbf', 62, 'is not valid yet'],
    ['iat', 58, ACCOUNT],
    ['iat', 62, 'is issued in the future'],
  ])('has a minute of leeway: with %s at %i s from now, the review says %s', (claim, seconds, expected) => {
    const now = Math.round(EPOCH_MS / 1_000 + world.kernel.state.now / SECOND);
    expect(reviewed(signed({ [claim]: now + seconds }))).toContain(expected);
  });

  it.each([
    [
      'an earlier account of the same name',
      { serviceaccount: { name: 'a', uid: 'old' } },
      'does not match claim (old)',
    ],
    ['a pod', { pod: web }, ACCOUNT],
    [
      'an earlier pod of the same name',
      { pod: { ...web, uid: 'old' } },
      'does not match service account pod ref claim (old)',
    ],
    ['a deleted pod', { pod: { ...web, name: 'gone' } }, 'has been invalidated'],
    ['a pod on a deleted node', { pod: web, node: { name: 'gone', uid: 'u' } }, ACCOUNT],
    ['a deleted node', { node: { name: 'gone', uid: 'u' } }, 'has been invalidated'],
  ])('that is bound to %s', (_what, bound, expected) => {
    expect(reviewed(signed({}, bound))).toContain(expected);
  });

  it('needs the key and the issuer of this server', () => {
    expect(reviewed(signed({}, {}, 'other'))).toMatch(/invalid bearer token, \w/);
    expect(reviewed(signed({ iss: 'other' }))).toMatch(/invalid bearer token\]?$/);
  });

  it('can be verified by others, with the published issuer and keys', () => {
    expect(world.get('/.well-known/openid-configuration')).toMatchObject({
      headers: { 'content-type': 'application/json' },
      body: { issuer: ISSUER, jwks_uri: 'https://192.168.56.11:6443/openid/v1/jwks' },
    });
    expect(world.get('/openid/v1/jwks')).toMatchObject({
      headers: { 'content-type': 'application/jwk-set+json' },
      body: { keys: [{ use: 'sig' }] },
    });
  });
});

describe('a bootstrap token', () => {
  const password = '0123456789abcdef';
  let made = 100_000;
  function presented(data: object, type = 'bootstrap.kubernetes.io/token') {
    const id = String(made++);
    const stringData = { 'token-id': id, 'token-secret': password, 'usage-bootstrap-authentication': 'true', ...data };
    create(world, '/api/v1/namespaces/kube-system/secrets', {
      metadata: { name: `bootstrap-token-${id}` },
      type,
      stringData,
    });
    return world.ask({ ...WHO, token: `${id}.${password}` }, '');
  }

  it('has the extra groups of its Secret', () => {
    const groups = ['system:bootstrappers', 'system:bootstrappers:a', AUTHENTICATED];
    const answer = presented({ 'auth-extra-groups': 'system:bootstrappers:a', expiration: '2999-01-01T00:00:00Z' });
    expect(objectOf(answer)).toHaveProperty('status.userInfo.groups', groups);
  });

  it.each([
    { 'token-id': 'others' },
    { 'token-secret': 'other' },
    { expiration: '2000-01-01T00:00:00Z' },
    { expiration: 'soon' },
    { 'usage-bootstrap-authentication': 'false' },
  ])('is refused if its Secret has %j', (data) => {
    expect(presented(data).status).toBe(401);
  });

  it('is refused without a Secret of the right type', () => {
    expect([presented({}, 'Opaque').status, world.ask({ ...WHO, token: `absent.${password}` }, '').status]).toEqual([
      401, 401,
    ]);
  });
});

describe('a token file', () => {
  it('gives a token its user and groups', () => {
    const userInfo = { username: 'jane', uid: '1', groups: ['devs', 'ops', AUTHENTICATED] };
    expect(objectOf(world.ask({ ...WHO, token: 'static' }, ''))).toMatchObject({ status: { userInfo } });
  });

  it('needs three columns in each line, and lines without a token are skipped', () => {
    expect(readTokenFile('/t', 'a,b\n')).toMatch(/at least 3 columns .* found 2$/);
    expect(readTokenFile('/t', ',nobody,1\n\nt,jane,2')).toEqual(
      new Map([['t', { name: 'jane', uid: '2', groups: [AUTHENTICATED], extra: {} }]]),
    );
  });
});

describe('an authentication configuration', () => {
  const conditions = [{ path: '/livez' }];
  const file = (anonymous: object | undefined) =>
    JSON.stringify({ apiVersion: 'apiserver.config.k8s.io/v1', kind: 'AuthenticationConfiguration', anonymous });

  it.each<[object | undefined, string[]]>([
    [undefined, ['/livez', '/api']],
    [{ enabled: true }, ['/livez', '/api']],
    [{ enabled: true, conditions }, ['/livez']],
    [{ enabled: false }, []],
  ])('with the anonymous settings %j opens %j', (anonymous, open) => {
    const read = readAuthenticationConfiguration('/a', file(anonymous), false);
    if (typeof read === 'string') throw new Error(read);
    const settings = { anonymousAccess: read.anonymous, options: { anonymousAuth: true } };
    expect(['/livez', '/api'].filter((path) => isAnonymousAllowed(settings, path))).toEqual(open);
  });

  it.each([
    ['no such file', undefined, false],
    ['empty config data', '', false],
    ['enabled should be set to true', file({ conditions }), false],
    ['--anonymous-auth flag cannot be set', file({ enabled: true }), true],
  ])('is refused: %s', (error, content, isFlagSet) => {
    expect(readAuthenticationConfiguration('/a', content, isFlagSet)).toContain(error);
  });
});

describe('impersonation', () => {
  it.each<[WantedUser, string[]]>([
    [{ user: 'jane' }, [AUTHENTICATED]],
    [{ user: 'jane', groups: [AUTHENTICATED, 'devs'] }, [AUTHENTICATED, 'devs']],
    [{ user: 'jane', groups: ['system:unauthenticated'] }, ['system:unauthenticated']],
    [{ user: 'system:anonymous' }, ['system:unauthenticated']],
    [{ user: ACCOUNT }, ['system:serviceaccounts', 'system:serviceaccounts:default', AUTHENTICATED]],
    [{ user: ACCOUNT, groups: ['devs'] }, ['devs', AUTHENTICATED]],
    [{ user: 'system:node:a' }, [AUTHENTICATED]],
  ])('of %j with the verb impersonate gives the groups %j', (wanted, groups) => {
    expect(impersonated(wanted, true).groups).toEqual(groups);
  });

  it('needs a user name', () => {
    expect(verdict(world.ask({ ...WHO, impersonate: { user: '', groups: ['devs'] } }))).toMatch(
      /^\d+ .*devs.* without impersonating a user/,
    );
  });

  it('of its own node can be allowed to a pod, which may not impersonate other nodes', () => {
    const rbac = '/apis/rbac.authorization.k8s.io/v1';
    const metadata = { name: 'as-node' };
    const apiGroups = ['authentication.k8s.io'];
    const rules = [
      { apiGroups, verbs: ['impersonate:associated-node'], resources: ['nodes'] },
      { apiGroups, verbs: ['impersonate-on:associated-node:create'], resources: ['selfsubjectreviews'] },
    ];
    create(world, `${rbac}/clusterroles`, { metadata, rules });
    create(world, `${rbac}/clusterrolebindings`, {
      metadata,
      roleRef: { kind: 'ClusterRole', ...metadata },
      subjects: [{ kind: 'User', name: ACCOUNT }],
    });
    const token = signed({}, { pod: web, node: { name: 'own', uid: 'u' } });
    const asNode = (node: string) => world.ask({ ...WHO, token, impersonate: { user: `system:node:${node}` } }, '');
    expect(objectOf(asNode('own'))).toHaveProperty('status.userInfo.groups', ['system:nodes', AUTHENTICATED]);
    expect(asNode('other').status).toBe(403);
  });
});
