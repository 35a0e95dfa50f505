/** The system of a pack is proved before its causes. The pack `stall` has its own door, and each text in one language. */
import { cpSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { catalogueToVerify } from '../../../src/host/cli/incidents/verify.ts';
import { nodeFiles } from '../../../src/host/nodejs/files.ts';
import { openCatalogue } from '../../../src/lessons/incidents/catalogue.ts';
import { drawIncident } from '../../../src/lessons/incidents/prove.ts';
import { proveSystem } from '../../../src/lessons/incidents/system-proof/prove-system.ts';
import { SKILLS_ASSET } from '../../../src/lessons/skills/load-skills.ts';
import { formatSchemaError, type SchemaError } from '../../../src/sim/lib/schema/yaml-position.ts';
import { lessons } from '../all-lessons.ts';

function packWith(before = '', after = '', file = 'systems'): string {
  const pack = mkdtempSync(join(tmpdir(), 'k8sd-systems-'));
  onTestFinished(() => rmSync(pack, { recursive: true }));
  cpSync(join(import.meta.dirname, 'stall'), pack, { recursive: true });
  const path = join(pack, file, 'stall.yaml');
  writeFileSync(path, readFileSync(path, 'utf8').replace(before, after));
  return pack;
}

function stallIn(pack: string) {
  const { systems, causes, sources } = openCatalogue(nodeFiles, [pack]);
  return { systems: systems.slice(-1), causes: causes.slice(-1), innocent: [], sources };
}

function proofWith(before: string, after: string) {
  const { systems, sources } = stallIn(packWith(before, after));
  return proveSystem(systems[0]!, sources['stall']);
}

test('the manifests may define the door, one language is enough, and numbers stay as typed', async () => {
  const catalogue = stallIn(packWith());
  expect(catalogue.causes[0]?.draw).toEqual({ season: ['1.10', '007'] });
  const { incident, refused } = await drawIncident(catalogue, { seed: 1, level: 1 });
  expect(refused).toEqual([]);
  expect(incident.system.title).toEqual({ en: 'the flower stall', es: 'the flower stall' });
  expect(incident.changeLog[0]?.en).toMatch(/flowers: temporada (1\.10|007)$/);
});

test.each([
  ['metallb: true', 'metalb: true', ':5: cluster: addons.metalb: unknown'],
  ['type: LoadBalancer, ', '', ':12: roles.door: the Service gate in the namespace stall has no external address'],
  ['released: [flowers]', 'released: [flower]', ':13: released: there is no Deployment flower'],
  [
    'says: three',
    'says: four',
    ':16: journeys.offer: http://stall.example/ must say "four roses", but gives: three roses',
  ],
  ['return 403', 'return 200', ':18: fences.till: '],
  ['{ matchLabels: { app: flowers } } }] }]', '{} }] }]', ':19: fences.safe: '],
  ['owner=florist', 'owner="florist', ':24: after: bash: unexpected EOF while looking for matching'],
  ['kubectl annotate configmap prices owner=florist', 'fi', ':24: after: bash: syntax error near unexpected token'],
  [
    'port: 8080 }',
    'port: 80800 }',
    ':38: manifests: `kubectl create -f system.yaml` fails with status 1: The Service "flowers" is invalid',
  ],
  ['kubectl annotate configmap prices owner=florist', 'exit 3', ':24: after: `exit 3` ends the set-up'],
  ['redis:7', 'reddis:7', ':70: manifests: the StatefulSet safe does not become Ready: '],
])('%s → %s is named with its line', async (before, after, problem) => {
  expect((await proofWith(before, after)).problems).toEqual(
    expect.arrayContaining([expect.stringContaining(`stall.yaml${problem}`)]),
  );
});

test('a failing line that does no harm is a warning', async () => {
  expect(await proofWith('node node-1', 'node node-7')).toEqual({
    problems: [],
    warnings: [
      expect.stringMatching(
        /stall\.yaml:21: before: `kubectl label node node-7 pool=apps` fails with status 1: .*not found$/,
      ),
    ],
  });
});

test('a harmless failure hides no later one', async () => {
  const { problems } = await proofWith(
    'prices --from-literal=rose=2',
    'prices; false; kubectl create service clusterip gate --tcp=80',
  );
  expect(problems).toEqual([
    expect.stringContaining(':22: before: '),
    expect.stringMatching(/: manifests: .*"gate" already exists/),
    expect.stringContaining(':12: roles.door: '),
  ]);
});

test('no incident is drawn from a system that is not healthy', async () => {
  const drawing = drawIncident(stallIn(packWith('owner=florist', 'owner="florist')), { seed: 1, level: 1 });
  await expect(drawing).rejects.toThrow(/the system is not healthy: .*stall\.yaml:24: after/);
});

test('a text needs one language, and a misspelt skill is named', () => {
  expect(() => stallIn(packWith('{ en: the flower stall }', '{}'))).toThrow(
    /stall\.yaml:1: title: needs a text in en or es/,
  );
  const complaints: SchemaError[] = [];
  const files = { ...nodeFiles, asset: (name: string) => (name === SKILLS_ASSET ? '[{"id":"services"}]' : undefined) };
  catalogueToVerify(files, [packWith('[services]', '[service]', 'causes')], lessons, complaints);
  expect(complaints.map(formatSchemaError).filter((line) => line.includes('stall.yaml'))).toEqual([
    expect.stringMatching(/:5: causes\.season-label\.skills: there is no skill 'service', did you mean services\?$/),
  ]);
});
