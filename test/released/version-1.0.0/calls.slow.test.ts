/** The flags, links and calls of the library that version 1.0.0 (commit 0e99552f) added. Only add to them. */
import { createRequire } from 'node:module';
import { expect, test } from 'vitest';
import { commands, tutorCommand } from '../../../src/host/cli/commands.ts';
import { parseFlags } from '../../../src/host/cli/flags.ts';
import type * as api from '../../../src/host/library/api.ts';
import { parseLink } from '../../../src/ui/web/site/link.ts';
import { program } from '../run-line.ts';

test.each([
  ['', '--examples a'],
  ['shell', '--examples a'],
  ['learn', 'a --present --browser'],
  ['check', '-f a --skip a --skip b --ignore-unknown-kinds'],
  ['bench', 'a --against a'],
])('the command %j takes %s', (name, words) => {
  const { flags = [], operandLimit = 0 } = [tutorCommand, ...commands].find((each) => each.name === name) ?? {};
  expect(parseFlags(flags, words.split(' '), operandLimit)).toMatchObject({ ok: true });
});

test('links into the site keep their meaning', () => {
  expect(
    [
      'es/learn/first-pod.html',
      'en/lessons.html#path=CKA',
      '#view=sandbox',
      '#present=a,b&minutes=10&link=c&key=d',
    ].map(parseLink),
  ).toEqual([
    { lang: 'es', lesson: 'first-pod' },
    { lang: 'en', view: 'lessons', path: 'CKA' },
    { view: 'sandbox' },
    { present: 'a,b', minutes: '10', link: 'c', key: 'd' },
  ]);
});

test('a refusal has a code and a reason, and `await using` closes a cluster', async () => {
  const library: typeof api = createRequire(program)('k8s-descompuesto');
  const cluster = await library.createCluster({
    cluster: { workers: 1, machines: 'ready', addons: { kubeProxy: true } },
  });
  const refusal: Pick<api.ApplyError, 'code' | 'reason'> = { code: 422, reason: 'Invalid' };
  await expect(cluster.apply({ apiVersion: 'v1', kind: 'ConfigMap', metadata: { name: 'A_' } })).rejects.toMatchObject(
    refusal,
  );
  await cluster[Symbol.asyncDispose]();
  await expect(async () => cluster.run('true')).rejects.toThrow(/closed/);
}, 60_000);
