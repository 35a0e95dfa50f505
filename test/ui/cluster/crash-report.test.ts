import { expect, test } from 'vitest';
import { reportCrashes, reproOf } from '../../../src/ui/cluster/crash-report.ts';
import { memoryPlatform } from '../../support/memory-platform.ts';

/** @param lists  the names of the user's files that were `copied` or `used-private` */
function worldWith(more: object, lists: Readonly<Record<string, string>> = {}) {
  const files = Object.entries(lists).map(
    ([list, name]) => [`/etc/k8s-descompuesto/${list}-files`, { content: `${name}\n` }] as const,
  );
  const kernel = { state: { hosts: new Map([['laptop', { files: new Map(files) }]]) } };
  return {
    spec: { name: 'small' },
    seed: 7,
    now: 9,
    inputs: [],
    crashes: [],
    kernel,
    save: () => ({ seed: 7, inputs: [], image: { hosts: {} } }),
    ...more,
  } as never;
}

test('the way to reproduce a bug has the last twenty inputs, unless they may quote a private file', () => {
  const own = Array.from({ length: 21 }, (_, at) => ({ at }));
  const inputs = [...own, { input: {}, command: { line: '--files' } }];
  const [moment, last] = ['cluster small, seed 7, at 9 µs', JSON.stringify(own.slice(1))];
  expect(reproOf(worldWith({ inputs }))).toBe(`${moment}, inputs ${last}`);
  expect(reproOf(worldWith({}, { copied: 'a.yaml' }))).toBe(`${moment}, inputs []; they may quote your files a.yaml`);
  expect(reproOf(worldWith({ inputs }, { 'used-private': '.env' }))).toBe(
    `${moment}; the inputs are left out, because they may quote .env`,
  );
});

test('a crash is reported with the saved session, or only with its seed if that cannot be saved', () => {
  const platform = memoryPlatform();
  const crashed = worldWith({ crashes: [{ process: 'n1/etcd', at: 1_500_000, error: 'oops' }] });
  expect(reportCrashes(worldWith({}), '/state', platform)).toBe('');
  expect(reportCrashes(crashed, '/state', platform)).toMatch(
    /n1\/etcd failed 1\.500 s.*oops.*replay \/state\/crash-1\.json/s,
  );
  expect(platform.files.read('/state/crash-1.json')).toContain('{"seed":7,');
  const full = { ...platform, files: { ...platform.files, save: () => ({}) as never } };
  expect(reportCrashes(crashed, '/state', full)).toMatch(/again: seed 7\n$/);
});
