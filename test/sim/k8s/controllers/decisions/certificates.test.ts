import { describe, expect, it } from 'vitest';
import { encodeBase64 } from '../../../../../src/sim/lib/base64.ts';
import { signingRequestPem } from '../../../../../src/sim/lib/certificates/certificate.ts';
import { answer, conditionsIn, flagProblem, queued, refusal, type Settings, sync } from './bench.ts';
import {
  ago,
  condition,
  conditions,
  created,
  meta,
  NOW,
  object,
  type Patch,
  patched,
  spec,
  status,
} from './objects.ts';

const PEM = encodeBase64(
  signingRequestPem({ subject: { cn: 'system:node:a', o: ['system:nodes'] }, sans: [], keyId: 'feedfacecafebeef' }),
);
const request = (...patches: Patch[]) =>
  object(
    'CertificateSigningRequest',
    'a',
    spec({
      request: PEM,
      signerName: 'kubernetes.io/kube-apiserver-client-kubelet',
      usages: ['digital signature', 'client auth'],
    }),
    ...patches,
  );
const decided = (secondsAgo: number, ...types: string[]) =>
  conditions(...types.map((type) => condition(type, 'True', 0, { lastUpdateTime: ago(secondsAgo) })));
const ISSUED = status({ certificate: encodeBase64('x') });
const WRONG_USAGE = spec({ usages: ['server auth'] });

describe("a kubelet's certificate request", () => {
  const SELF = spec({ username: 'system:node:a' });
  const review = (allowed: boolean) => answer(status({ allowed }));
  it.each<[string, Patch, Settings['reply'], string]>([
    ['is approved after an access review', {}, undefined, 'POST PUT'],
    ['for itself is first reviewed as a renewal', SELF, undefined, 'read'],
    ['is approved if the renewal is allowed', SELF, review(true), 'PUT'],
    ['is otherwise reviewed as a first request', SELF, review(false), 'POST PUT'],
    ['waits if the review fails', SELF, refusal(500), ''],
    ['is approved only once', decided(0, 'Approved'), undefined, ''],
    ['is not approved after a denial', decided(0, 'Denied'), undefined, ''],
    ['is not approved once issued', ISSUED, undefined, ''],
    ['is not approved for another signer', spec({ signerName: 'kubernetes.io/kube-apiserver-client' }), undefined, ''],
    ['is not approved for other usages', WRONG_USAGE, undefined, ''],
    ['is not approved if it does not parse', spec({ request: '' }), undefined, ''],
  ])('%s', (_, patch, reply, expected) => {
    const { result, writes } = sync('certificatesigningrequest-approving', [request(patch)], { reply });
    expect(result.read ? 'read' : writes.map((write) => write.split(' ')[0]).join(' ')).toBe(expected);
  });

  it.each<[string[], Patch, boolean]>([
    [['Approved'], {}, true],
    [[], {}, false],
    [['Approved', 'Denied'], {}, false],
    [['Approved', 'Failed'], {}, false],
    [['Approved'], ISSUED, false],
    [['Approved'], spec({ signerName: 'example.com/mine' }), false],
    [['Approved'], spec({ request: '' }), false],
  ])('with wrong usages, the conditions %j and %j is marked as failed: %s', (types, patch, fails) => {
    const outcome = sync('certificatesigningrequest-signing', [request(WRONG_USAGE, decided(0, ...types), patch)]);
    expect(conditionsIn(outcome.status)).toEqual(fails ? ['Approved True', 'Failed True SignerValidationFailure'] : []);
  });

  it.each<[string, (seconds: number) => Patch, number]>([
    ['pending', created, 24],
    ['approved', (seconds) => decided(seconds, 'Approved'), 24],
    ['issued', (seconds) => patched(decided(seconds, 'Approved'), ISSUED, created(1e6)), 1],
    ['denied', (seconds) => decided(seconds, 'Denied'), 1],
  ])('that is %s is deleted after its time', (_, aged, hours) => {
    const counts = [0, 1].map(
      (more) => sync('certificatesigningrequest-cleaner', [request(aged(hours * 3_600 + more))]).writes.length,
    );
    expect(counts).toEqual([0, 1]);
  });
});

describe('a bootstrap token', () => {
  function token(id: string, fields: Record<string, string>, ...patches: Patch[]) {
    const texts = Object.entries({
      'token-id': id,
      'token-secret': 'secret',
      'usage-bootstrap-signing': 'true',
      ...fields,
    });
    const data = Object.fromEntries(texts.map(([key, text]) => [key, encodeBase64(text)]));
    return object(
      'Secret',
      id,
      meta({ namespace: 'kube-system' }),
      { type: 'bootstrap.kubernetes.io/token', data },
      ...patches,
    );
  }
  const info = (data: object) => object('ConfigMap', 'cluster-info', meta({ namespace: 'kube-public' }), { data });

  it.each<[Record<string, string>, number, number | undefined]>([
    [{ expiration: NOW }, 1, undefined],
    [{ expiration: ago(-5) }, 0, 5],
    [{}, 0, undefined],
  ])('is deleted when it expires: %j', (fields, length, againSeconds) => {
    expect(sync('token-cleaner', [token('a', fields)])).toMatchObject({ writes: { length }, againSeconds });
  });

  it.each<[Patch, number]>([
    [{}, 1],
    [{ type: 'Opaque' }, 0],
    [meta({ namespace: 'default' }), 0],
  ])('is known by its type and namespace: %j', (patch, count) => {
    for (const name of ['token-cleaner', 'bootstrap-signer'])
      expect(queued(name, [], token('a', {}, patch), 'added')).toHaveLength(count);
  });

  it('signs cluster-info while it is valid and meant for that', () => {
    const tokens = [
      token('b', {}),
      token('a', { expiration: ago(-1) }),
      token('c', { expiration: NOW }),
      token('d', { 'usage-bootstrap-signing': 'false' }),
      token('e', {}, { type: 'Opaque' }),
    ];
    const signed = sync('bootstrap-signer', [info({ kubeconfig: 'x', 'jws-kubeconfig-old': 'y' }), ...tokens]).body!;
    expect(Object.keys(signed['data'] as object)).toEqual(['kubeconfig', 'jws-kubeconfig-a', 'jws-kubeconfig-b']);
    for (const done of [signed, info({})]) expect(sync('bootstrap-signer', [done, ...tokens]).writes).toEqual([]);
  });
});

it.each([
  [['/ca.crt'], 'open /ca.key: no such file or directory'],
  [['/ca.crt', '/ca.key'], 'tls: failed to find any PEM data in certificate input'],
])('the signer does not start with the empty files %j', (files, problem) => {
  const flags = ['--cluster-signing-cert-file=/ca.crt', '--cluster-signing-key-file=/ca.key'];
  expect(flagProblem('certificatesigningrequest-signing', flags, files)).toContain(problem);
});
