import { readdirSync, readFileSync } from 'node:fs';
import { expect, it } from 'vitest';

/** The ids that the sources directly in these folders can print: 'K3', `R1: …`. */
function idsIn(...folders: readonly string[]): readonly string[] {
  return folders
    .flatMap((folder) => readdirSync(folder).map((name) => `${folder}/${name}`))
    .filter((path) => path.endsWith('.ts'))
    .flatMap((path) => [...readFileSync(path, 'utf8').matchAll(/(?<=['`])[EKLRW]\d+(?=[':])/g)].map(([id]) => id));
}

it('INVARIANTS.md has one row with one invariant for each id', () => {
  const rows = [...readFileSync('docs/INVARIANTS.md', 'utf8').matchAll(/^\| `(\w+)` \|(.*)\|$/gm)];
  const ids = rows.map(([, id]) => id);
  expect(ids).toContain('K1');
  expect(ids.filter((id, index) => ids.indexOf(id) !== index)).toEqual([]);
  expect(rows.filter(([, , text]) => text?.includes('|')).map(([, id]) => id)).toEqual([]);
});

it("the checks of etcd and those of Kubernetes do not use each other's ids", () => {
  const ofEtcd = idsIn('src/host/dev/fuzz/etcd', 'src/sim/k8s/etcd', 'src/sim/k8s/etcd/raft');
  const ofKubernetes = idsIn('src/host/dev/fuzz', 'src/sim/cluster/invariants');
  expect([ofEtcd.includes('L1'), ofKubernetes.includes('L7')]).toEqual([true, true]);
  expect(ofEtcd.filter((id) => ofKubernetes.includes(id))).toEqual([]);
});
