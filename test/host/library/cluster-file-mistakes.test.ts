import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { clusterFor } from '../../../src/host/library/cluster-for.ts';
import { createCluster } from '../../../src/host/library/create-cluster.lazy.ts';

function mistakesIn(text: string): string[] {
  const folder = mkdtempSync(join(tmpdir(), 'k8sd-cluster-file-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const file = join(folder, 'c.yaml');
  writeFileSync(file, text);
  return String(clusterFor(file)).replaceAll(file, 'c.yaml').split('\n');
}

test('each misspelled field gets its line and a suggestion', () => {
  expect(mistakesIn('controlPlane: 1\naddons: {localpath: true}')).toEqual([
    'c.yaml:1: controlPlane: unknown field, did you mean controlPlanes?',
    'c.yaml:2: addons.localpath: unknown field, did you mean localPath?',
  ]);
});

test.each([
  ['\nnetwork: brige', '2: network: must be one of bridge, none, did you mean bridge?'],
  ['{\n  "name": "a",\n  "workers": -1\n}', '3: workers: must be a whole number from 0 to 5000, not -1'],
  ['---\n---\nzones: [\na,\nB\n]', '5: zones[1]: must be a lower-case name'],
  ['capacity:\r\n  # worker: big\r\n  worker: 4', '3: capacity.worker: must be a map of fields'],
  ['capacity:\n  hosts:\n    node1: {}', '3: capacity.hosts.node1: there is no such host, did you mean node-1?'],
  ['cloud:\n  groups:\n  - maximum: 1\n  - name: a', '3: cloud.groups[0].name: needs a value'],
  ['cloud:\n  groups:\n  - name: a\n  - name: a', '4: cloud.groups[1].name: an earlier group'],
  ['name: a\nworkers: 300', '2: workers: 10.244.0.0/16 has room for 256 nodes'],
  ["images:\n  'a:1.2':\n    listen: 80", '3: images["a:1.2"].listen: unknown field, did you mean listens?'],
  ['images:\n  a:\n    http:\n      up: 200', '4: a key of images["a"].http: must be a path'],
  ['cidrs: &a {nodeMask: 24}\nlatencies: *a', '2: latencies.nodeMask: unknown field; known here: networkUs'],
  ['workers: 1\nworkers: 2', '2: is not YAML: duplicated mapping key'],
])('the mistake in %j is named with its line', (text, mistake) => {
  expect(mistakesIn(text)).toEqual([expect.stringContaining(`c.yaml:${mistake}`)]);
});

test('an object gets the suggestion without a line', async () => {
  await expect(createCluster(JSON.parse('{"cluster": {"worker": 1}}'))).rejects.toThrow(
    /^createCluster: worker: unknown field, did you mean workers\?$/,
  );
});
