/** Compares the tables with the `--help` of the real programs, which are of v1.34, and with our own. */
import { spawnSync } from 'node:child_process';
import { existsSync, realpathSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { findProgram } from '../../../../src/host/nodejs/find-program.ts';
import { entriesOf, findEntry } from '../../../../src/sim/lib/flags/support.ts';
import { COMPONENT_TABLES } from '../../../rules/support/component-tables.ts';
import { openLaptop, say } from '../../../shell/laptop/transcript.ts';
import { has } from '../../../support/tools.ts';

const TITLES = {
  'kube-apiserver': 'kube-apiserver',
  'kube-controller-manager': 'kube-controller-manager',
  'kube-scheduler': 'kube-scheduler',
  'kube-proxy': 'kube-proxy',
  kubelet: 'kubelet and KubeletConfiguration',
};
/** `--help` is answered before the flags are parsed; the other was removed in v1.35. */
const ONLY_REAL = ['--help', '--pod-infra-container-image'];
/** Newer than v1.34, or hidden from its help. */
const ONLY_OURS =
  /^--(min-compatibility-version|tls-curve-preferences|controller-shutdown-timeout|concurrent-(device-taint-eviction|disruption|resourceclaim)-syncs|node-sync-period|apiserver-count|default-watch-cache-size|kubelet(-read-only)?-port|(healthz|metrics)-port)$/;

const flagsIn = (help: string) => Array.from(help.matchAll(/^ +(?:-\w, )?(--[a-z\d-]+)/gm), ([, name = '']) => name);

/** The package that has the API server has the other programs too. */
function realProgram(name: string): string | undefined {
  const server = findProgram('kube-apiserver');
  return server && [join(dirname(realpathSync(server)), name)].find(existsSync);
}

describe.each(Object.entries(TITLES))('%s', (name, title) => {
  const [table, path] = [COMPONENT_TABLES[title]!, realProgram(name)];
  test.skipIf(!has('kube-apiserver') || !path)('has the flags of the real program, and no others', () => {
    const real = flagsIn(spawnSync(path ?? '', ['--help'], { encoding: 'utf8' }).stdout);
    expect(real.length).toBeGreaterThan(40);
    expect(real.filter((flag) => findEntry(table, flag) === undefined && !ONLY_REAL.includes(flag))).toEqual([]);
    const ours = entriesOf(table).flatMap(({ names }) => names.filter((each) => each.startsWith('--')));
    expect(ours.filter((flag) => !real.includes(flag) && !ONLY_OURS.test(flag))).toEqual([]);
  });
});

test('our own help lists only flags that work', async () => {
  const { shell, end } = openLaptop({ cluster: 'bare', seed: 1, bootSeconds: 1 });
  for (const [name, title] of Object.entries({ ...TITLES, etcd: 'etcd, its configuration file and its variables' })) {
    const flags = flagsIn(await say(shell, `ssh cp-1 ${name} --help`));
    expect(flags.length).toBeGreaterThan(10);
    expect(
      flags.filter((flag) => findEntry(COMPONENT_TABLES[title]!, flag)?.verdict !== 'works'),
      name,
    ).toEqual([]);
  }
  end();
});
