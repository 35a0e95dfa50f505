import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { idleFlags, madeFromFlags, madeFromOf } from '../../../src/host/cli/state-flags.ts';
import { type ClusterSpec, NAMED_CLUSTERS } from '../../../src/sim/cluster/world.ts';
import { folderWith } from '../../support/folders.ts';

const flags = (values: Record<string, string>, ...switches: string[]) => ({
  values: new Map(Object.entries(values)),
  switches: new Set(switches),
});
const small = { seed: 1, spec: NAMED_CLUSTERS.small };
const NONE = { contrary: [], unchecked: [] };

test.each([madeFromFlags(flags({})), undefined])('a session takes only its own cluster and seed (%#)', (made) => {
  expect(idleFlags(flags({ cluster: 'small', seed: '1' }, 'with-secrets'), small, made)).toEqual(NONE);
  expect(idleFlags(flags({ cluster: 'ha', seed: '2' }), small, made).contrary).toEqual(['--cluster ha', '--seed 2']);
});

test('a dump may be named again until it changes', () => {
  const cluster = join(folderWith({ dump: 'old' }), 'dump');
  const copy = { seed: 1, spec: { ...small.spec, copy: {} } as ClusterSpec };
  const made = madeFromOf(JSON.parse(JSON.stringify({ madeFrom: madeFromFlags(flags({ cluster })) })));
  expect(idleFlags(flags({ cluster }), copy, made)).toEqual(NONE);
  expect(idleFlags(flags({ cluster }, 'with-secrets'), copy, made).contrary).toEqual(['--with-secrets']);
  expect(idleFlags(flags({ cluster }), copy, undefined)).toEqual({ ...NONE, unchecked: [`--cluster ${cluster}`] });
  writeFileSync(cluster, 'new');
  expect(idleFlags(flags({ cluster }), copy, made).contrary).toEqual([`--cluster ${cluster}`]);
});
