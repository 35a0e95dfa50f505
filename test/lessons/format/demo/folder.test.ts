/** A demo's commands find the files and the images of its folder. */
import { chmodSync, readdirSync, readFileSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { nodeFiles } from '../../../../src/host/nodejs/files.ts';
import { openDemoFolder } from '../../../../src/host/nodejs/folder/demo-folder.ts';
import { loadDemo } from '../../../../src/lessons/format/demo/load-demo.ts';
import { loadLesson } from '../../../../src/lessons/format/load/load.ts';
import { typeInCopy } from '../../../../src/lessons/run/script/type-in-copy.ts';
import { demoOptionsOf } from '../../../../src/lessons/start/demo-options.ts';
import { openCluster } from '../../../../src/lessons/start/open-cluster.ts';
import { enter, type Prepared } from '../../../../src/lessons/start/prepare.ts';
import type { SchemaError } from '../../../../src/sim/lib/schema/yaml-position.ts';
import { folderWith, writeInto } from '../../../support/folders.ts';

const configMap = (name: string) => `apiVersion: v1\nkind: ConfigMap\nmetadata: {name: ${name}}\n`;
const block = (...lines: string[]) => `## Step\n\n\`\`\`sh\n${lines.join('\n')}\n\`\`\`\n`;
const run = async (prepared: Prepared, line: string) => (await typeInCopy(prepared, line)).output;

async function open(folder: string) {
  const lesson = loadDemo(nodeFiles, join(folder, 'talk.md'), [])!;
  return { lesson, prepared: await openCluster(lesson, 1, {}, nodeFiles) };
}

test('the files are in the cluster from its start, edits last, and the real folder stays as it is', async () => {
  const folder = folderWith({
    'talk.md': block('./run.sh'),
    'run.sh': '#!/bin/sh\ncd manifests && kubectl apply -f app.yaml\n',
    'manifests/app.yaml': configMap('app'),
    '.env': 'A=secret\n',
  });
  chmodSync(join(folder, 'run.sh'), 0o755);
  const { lesson, prepared } = await open(folder);
  const { world } = prepared;
  const [start, inputs] = [world.now, world.inputCount];
  expect(await run(enter(world.fork()), './run.sh')).toBe('configmap/app created\n');
  expect(await run(prepared, 'cat .env; sed -i s/app/other/ manifests/app.yaml; touch new')).toBe('A=secret\n');
  const resumed = enter(world.fork(), await demoOptionsOf(lesson, nodeFiles));
  expect(await run(resumed, './run.sh')).toBe('configmap/other created\n');
  writeFileSync(join(folder, 'run.sh'), '#!/bin/sh\ngrep -o app manifests/app.yaml\n');
  world.rewind(start, inputs);
  expect(await run(prepared, './run.sh')).toBe('app\n');
  expect(readdirSync(folder)).not.toContain('new');
  expect(readFileSync(join(folder, 'manifests/app.yaml'), 'utf8')).toBe(configMap('app'));
});

test('own images run without a notice, also those of the front matter, and a wrong tag of a known image fails', async () => {
  const pods = ['a --image=registry.example.com/shop:1.0', 'b --image=corp/cart:2', 'c --image=nginx:no-such-tag'];
  const lines = pods.map((pod) => `kubectl run ${pod}`);
  const matter = '---\ncluster:\n  images:\n    corp/cart: {}\n---\n';
  const { prepared } = await open(folderWith({ 'talk.md': matter + block(...lines) }));
  const output = await run(prepared, `${lines.join('; ')}; sleep 25; kubectl get pods`);
  expect(output).toMatch(/a +1\/1 +Running.*\nb +1\/1 +Running.*\nc +0\/1 +(ErrImagePull|ImagePullBackOff)/);
  expect(output).not.toMatch(/limit|stand-in/);
  expect(await run(prepared, 'kubectl logs a')).toContain('not simulated');
});

test('of a huge folder it reads what the commands name, and what those files name', () => {
  const outside = folderWith({ 'key.yaml': 'secret' });
  const wanted = {
    'deep/overlay/kustomization.yaml': 'resources:\n- ../base\n',
    'deep/base/web.yaml': '',
    'deep/chart/templates/web.yaml': '',
    'bin/run.sh': '# Not other/typed.yaml\nkubectl apply -f "$(dirname "$0")/../more/x.yaml"',
    'more/x.yaml': '',
    'kustomization.yaml': 'resources: [top/x.yaml]',
    'top/x.yaml': '',
    'loop/a.yaml': '',
    'my dir/a b.yaml': '',
    'big/inner/one.yaml': 'other/typed.yaml',
  };
  const many = Object.fromEntries(Array.from({ length: 1_001 }, (_, index) => [`big/rest/${index}`, '']));
  const ignored = { 'deep/.gitignore': 'secret.yaml\n', 'deep/base/secret.yaml': '' };
  const root = folderWith({
    ...wanted,
    ...many,
    ...ignored,
    'other/typed.yaml': '',
    '.ssh/id': '',
    'node_modules/a': '',
  });
  symlinkSync(outside, join(root, 'link'));
  const folder = openDemoFolder(root);
  const read = () => {
    const content = folder.read();
    return 'cause' in content ? undefined : content.files;
  };
  folder.expect?.(`kubectl apply -k deep/overlay; helm install x ./deep/chart; bin/run.sh; cat link/key.yaml ~/.ssh/id node_modules/a
    for f in a; do cat loop/$f.yaml; done; cat "my dir/a b.yaml"; kubectl apply -k .; cd big; cat inner/one.yaml`);
  expect([...read()!.keys()].sort()).toEqual(Object.keys({ ...wanted, ...ignored }).sort());
  expect(read()?.get('deep/base/secret.yaml')?.isPrivate).toBe(true);
  expect(folder.refused?.()).toEqual([
    { path: 'link/key.yaml', cause: 'link' },
    { path: 'node_modules/a', cause: 'leftOut' },
  ]);
  folder.expect?.('cat other/typed.yaml');
  expect(read()?.has('other/typed.yaml')).toBe(true);
});

test.each([
  ['manifests/app.yaml', true],
  ['manifests/../../app.yaml', false],
  ['link/app.yaml', false],
  ['.git/config', false],
])('whether a pack may name the file %s: %s', (name, isLoaded) => {
  const folder = folderWith({ 'manifests/app.yaml': 'own', '.git/config': '' });
  symlinkSync(folderWith({ 'app.yaml': 'foreign' }), join(folder, 'link'));
  const yaml = `id: own\ntrack: own\nlevel: 1\nmode: learn\nworld: {files: [${name}]}\nsteps: [{id: a}]\nsolutions: [['true']]\n`;
  writeInto(folder, { 'lesson.yaml': yaml, 'en.md': '# Own\n\nA pack.\n\n## a\n\nText.\n' });
  const complaints: SchemaError[] = [];
  const lesson = loadLesson(nodeFiles, folder, complaints);
  expect(complaints.map(({ field }) => field)).toEqual(isLoaded ? [] : ['world']);
  expect(lesson?.world.files).toEqual(isLoaded ? { [name]: 'own' } : undefined);
});
