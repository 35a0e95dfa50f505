import { describe, expect, it } from 'vitest';
import type { KubeObject } from '../../../../../src/sim/k8s/api/types.ts';
import {
  apiClientProblem,
  kubeletClientProblem,
  kubeletServingProblem,
} from '../../../../../src/sim/k8s/controllers/access/signing-rules.ts';
import type { SigningRequest } from '../../../../../src/sim/lib/certificates/certificate.ts';
import { answer, flagProblem, queued, refusal, type Settings, sync } from './bench.ts';
import { annotated, meta, object, type Patch } from './objects.ts';

describe('the built-in signers', () => {
  const request = (sans: string[], cn = 'system:node:a', o = ['system:nodes']) =>
    ({ subject: { cn, o }, sans }) as unknown as SigningRequest;
  const CLIENT = ['digital signature', 'client auth'];
  const SERVER = ['digital signature', 'server auth'];
  const saying = (text: string | undefined) => text && expect.stringContaining(text);

  it.each<[SigningRequest, string[], string | undefined]>([
    [request([]), CLIENT, undefined],
    [request([]), [...CLIENT, 'key encipherment'], undefined],
    [request([]), [...CLIENT, 'server auth'], 'usages did not match'],
    [request([]), SERVER, 'usages did not match'],
    [request(['10.0.0.1', 'a']), CLIENT, 'DNS subjectAltNames'],
    [request(['10.0.0.1']), CLIENT, 'IP subjectAltNames'],
    [request([], 'a'), CLIENT, 'common name'],
    [request([], 'system:node:a', ['system:masters']), CLIENT, 'organization'],
    [request([], 'system:node:a', ['system:nodes', 'system:masters']), CLIENT, 'organization'],
  ])("judge a kubelet's client certificate %j for %j: %s", (given, usages, problem) => {
    expect(kubeletClientProblem(given, usages)).toEqual(saying(problem));
  });

  it.each<[SigningRequest, string[], string | undefined]>([
    [request(['a']), SERVER, undefined],
    [request([]), SERVER, 'subjectAltName is required'],
    [request(['a']), CLIENT, 'usages did not match'],
    [request(['a'], 'a'), SERVER, 'common name'],
    [request(['a'], 'system:node:a', []), SERVER, 'organization'],
  ])("judge a kubelet's serving certificate %j for %j: %s", (given, usages, problem) => {
    expect(kubeletServingProblem(given, usages)).toEqual(saying(problem));
  });

  it.each<[string[], string | undefined]>([
    [[...CLIENT, 'key encipherment'], undefined],
    [['digital signature'], 'missing required usage'],
    [[...CLIENT, 'server auth'], 'invalid usage for client certificate: server auth'],
  ])("judge a user's certificate for %j: %s", (usages, problem) => {
    expect(apiClientProblem(usages)).toEqual(saying(problem));
  });
});

describe('the Secret with the token of a ServiceAccount', () => {
  const NAME = 'serviceaccount-token';
  const [ACCOUNT, UID] = ['kubernetes.io/service-account.name', 'kubernetes.io/service-account.uid'];
  const account = object('ServiceAccount', 'robot');
  const secret = (name: string, ...patches: Patch[]) =>
    object(
      'Secret',
      name,
      { type: 'kubernetes.io/service-account-token' },
      annotated({ [ACCOUNT]: 'robot' }),
      ...patches,
    );
  const OPAQUE = { type: 'Opaque' };
  const EARLIER = annotated({ [UID]: 'earlier' });

  it('is looked at when it appears, or its own account is deleted', () => {
    const others = [
      secret('b', OPAQUE),
      secret('c', meta({ namespace: 'other' })),
      secret('d', annotated({ [ACCOUNT]: 'other' })),
    ];
    expect(queued(NAME, [secret('a'), ...others], account, 'deleted')).toEqual(['default/a']);
    expect(queued(NAME, [secret('a')], account, 'added')).toEqual([]);
    expect(queued(NAME, [], secret('a'), 'added')).toEqual(['default/a']);
    expect(queued(NAME, [], secret('a'), 'deleted')).toEqual([]);
    expect(queued(NAME, [], secret('a', OPAQUE), 'added')).toEqual([]);
  });

  it.each<[string, KubeObject[], Settings['reply'], string]>([
    ['stays while its account is known', [secret('a'), account], undefined, ''],
    ['is ignored with another type', [secret('a', OPAQUE)], undefined, ''],
    ['is not deleted on the word of the cache', [secret('a', EARLIER), account], undefined, 'read'],
    ['stays if the API server knows the account', [secret('a')], answer(account), ''],
    ['is deleted if it does not', [secret('a')], refusal(404), 'DELETE secrets/a'],
    ['is deleted if the account was made again', [secret('a', EARLIER)], answer(account), 'DELETE secrets/a'],
    ['stays if the API server fails', [secret('a')], refusal(500), 'retry'],
  ])('%s', (_, objects, reply, expected) => {
    const { result, writes, againSeconds } = sync(NAME, objects, { reply });
    expect([result.read && 'read', againSeconds && 'retry', ...writes].join('')).toBe(expected);
  });

  it('needs the key file that the flag names', () => {
    const flags = ['--service-account-private-key-file=/sa.key'];
    expect(flagProblem(NAME, [])).toBeUndefined();
    expect(flagProblem(NAME, flags, ['/sa.key'])).toBeUndefined();
    expect(flagProblem(NAME, flags)).toContain('open /sa.key: no such file');
  });
});
