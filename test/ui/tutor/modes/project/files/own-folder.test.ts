/** A project in the learner's real folder. */
import { chmodSync, readdirSync, readFileSync, rmSync, statSync, symlinkSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { openSharedFolder } from '../../../../../../src/host/nodejs/folder/shared-folder.ts';
import { folderOfProject } from '../../../../../../src/lessons/projects/project-folder.ts';
import type { SharedFolder } from '../../../../../../src/platform/shared-folder.ts';
import { folderWith, textsIn, writeInto } from '../../../../../support/folders.ts';
import { Computer, filesIn, manifest, projects } from '../computer.ts';

const shop = {
  '.gitignore': '*.key\n*.tfvars\nsecret.yaml\n',
  '.env': 'DUMMY-env\n',
  'tls.key': 'DUMMY-key\n',
  'terraform.tfvars': 'DUMMY-vars\n',
  'package.json': '{"name": "shop"}\n',
  'docker-compose.yml': 'services: {}\n',
  'config.json': '{"stripe": {"apiVersion": "2020-08-27"}}\n',
  'drone.yml': 'kind: pipeline\n',
  'locales/es.json': '{}\n',
  'chart/Chart.yaml': 'apiVersion: v2\n',
  'chart/templates/web.yaml': 'kind: {{ .Values.kind }}\n',
  'cafe.yaml': manifest('cafe'),
};
const modeOf = (...path: string[]) => statSync(join(...path)).mode & 0o777;

test('the files of one folder reach neither another folder nor the state folder', async () => {
  const computer = new Computer();
  const fresh = folderWith();
  expect((await computer.open(folderWith(shop))).notes()).toContain('uses only these files of your folder: cafe.yaml.');
  (await computer.open(fresh)).toFirstStage();
  expect(filesIn(fresh)).toEqual(projects.get('my-cafe')?.stages[0]?.starters);
  expect(JSON.stringify(textsIn(computer.directory))).not.toMatch(/DUMMY|ConfigMap/);
});

test('stored files are copied only into a folder that is empty at the start', async () => {
  const computer = new Computer();
  await (await computer.open()).type('echo mine > cafe.yaml; echo n > notes; chmod 600 notes');
  const used = folderWith({ 'cafe.yaml': 'theirs' });
  expect((await computer.open(used)).notes()).toContain('were not copied to the folder: cafe.yaml, notes.');
  expect(filesIn(used)).toEqual({ 'cafe.yaml': 'theirs' });

  const empty = folderWith();
  const tutor = await computer.open(empty);
  expect(tutor.notes()).toContain('your stored files were copied into it: cafe.yaml, notes.');
  expect([filesIn(empty), modeOf(empty, 'notes')]).toEqual([{ 'cafe.yaml': 'mine\n', notes: 'n\n' }, 0o600]);
  for (const name of readdirSync(empty)) rmSync(join(empty, name));
  expect([await tutor.type('ls'), filesIn(empty)]).toEqual(['', {}]);
});

test('resuming offers the folder, and says so if it is gone', async () => {
  const computer = new Computer();
  const folder = folderWith(shop);
  await computer.open(folder);
  const declining = await computer.open();
  expect(declining.notes()).toContain(`your files were in the folder ${folder}`);
  await declining.type('rm -rf *');
  const accepting = await computer.open();
  await accepting.type('y');
  await accepting.type('echo 1 > new');
  expect(filesIn(folder)).toEqual({ ...shop, new: '1\n' });
  rmSync(folder, { recursive: true });
  expect([await accepting.type('cat new'), accepting.notes().match(/does not exist/g)]).toEqual([
    '1\n',
    ['does not exist'],
  ]);
  expect((await computer.open()).notes()).toContain(`Your folder ${folder} no longer exists`);
  expect((await computer.export()).said).toContain('no longer exists');
});

test('`solution use` sets aside only manifests, keeps an ignored one away from git, and can be undone', async () => {
  const files = { ...shop, 'cafe.yaml.mine-1': 'old', 'web.yml': manifest('web'), 'secret.yaml': manifest('hush') };
  const folder = folderWith(files);
  const tutor = await new Computer().open(folder);
  tutor.toFirstStage();
  await tutor.type('solution use');
  expect(filesIn(folder)).toEqual({
    ...shop,
    ...projects.get('my-cafe')?.stages[0]?.solution,
    'cafe.yaml.mine-1': 'old',
    'cafe.yaml.mine-2': manifest('cafe'),
    'web.yml.mine-1': manifest('web'),
  });
  expect(tutor.notes()).toContain('.k8s-descompuesto-removed/secret.yaml.1');
  expect(textsIn(folder)['.k8s-descompuesto-removed/.gitignore']).toBe('*\n');
  expect([await tutor.undo(), filesIn(folder)]).toEqual(['solution use', files]);
});

test("modes, hidden files and binary files go both ways, and the laptop's own files do not", async () => {
  const folder = folderWith({ ...shop, 'run.sh': '#!/bin/sh\necho ran\n' });
  chmodSync(join(folder, 'run.sh'), 0o755);
  for (const name of ['tls.key', '.env']) chmodSync(join(folder, name), 0o600);
  const tutor = await new Computer().open(folder);
  expect(await tutor.type('./run.sh; cat .env; mv run.sh go.sh; mv tls.key web.key')).toBe('ran\nDUMMY-env\n');
  await tutor.type('echo A=1 > .env; tar czf b.tgz *.yaml; chmod 750 package.json; chmod 400 *.tfvars');
  await tutor.type('kubectl config set-context --current --namespace a; helm repo add a https://charts.jetstack.io');
  const names = ['go.sh', 'web.key', '.env', 'package.json', 'terraform.tfvars'];
  expect(names.map((name) => modeOf(folder, name))).toEqual([0o755, 0o600, 0o600, 0o750, 0o400]);
  expect(Object.keys(filesIn(folder)).filter((name) => !(name in shop))).toEqual(['b.tgz', 'go.sh', 'web.key']);
  expect(await (await new Computer().open(folder)).type('cat .env; tar tzf b.tgz')).toBe('A=1\ncafe.yaml\n');
});

test('a file keeps its bytes', async () => {
  const bytes = Buffer.from('\uFEFFcafé\r\n', 'utf16le');
  const folder = folderWith({ a: bytes });
  await (await new Computer().open(folder)).type('mv a b');
  expect(readFileSync(join(folder, 'b'))).toEqual(bytes);
});

test.each([
  ['echo x > 09:00.log', '09:00.log', 'a name with a colon'],
  ['echo x > inside', 'inside', 'the tutor changes no symbolic link'],
  ['mkdir outside; echo x > outside/a', 'outside/a', 'the tutor changes no symbolic link'],
  ['echo x > logo.png', 'logo.png', 'your folder has something of that name'],
  ['mkdir -p .git/hooks; echo x > .git/hooks/a', '.git/hooks/a', 'the tutor never writes into a folder such as .git'],
  ['mv inside a', 'inside, a', 'the tutor changes no symbolic link'],
  ['seq 250000 > package.json', 'package.json', 'the tutor could not read such a large file back'],
  ['ln -s cafe.yaml a', 'a', 'a project keeps no links'],
])('`%s` is not kept, and gets its reason once', async (line, path, reason) => {
  const folder = folderWith({ ...shop, 'logo.png': '\0'.repeat(40_000) });
  const outside = folderWith();
  symlinkSync('package.json', join(folder, 'inside'));
  symlinkSync(outside, join(folder, 'outside'));
  const before = textsIn(folder);
  const tutor = await new Computer().open(folder);
  await tutor.type(line);
  await tutor.type('ls');
  expect(tutor.notes().split(`${path} is not saved, and ends when you leave: ${reason}`)).toHaveLength(2);
  expect([textsIn(folder), textsIn(outside)]).toEqual([before, {}]);
});

test('a file that is too large for the laptop, or hidden without a folder, is named', async () => {
  const folder = folderWith();
  const tutor = await new Computer().open(folder);
  await tutor.type('seq 1 250000 > big.txt');
  expect([tutor.notes(), statSync(join(folder, 'big.txt')).size]).toEqual([
    expect.stringMatching(/over 1 MiB.*big.txt/),
    1_638_895,
  ]);
  const stored = await new Computer().open();
  await stored.type('echo A=1 > .env');
  expect([await stored.type('cat .env'), stored.notes()]).toEqual([
    'A=1\n',
    expect.stringContaining('only with --files'),
  ]);
});

test('an edit that a full disk refuses is written by the next tutor in that folder, and in no other', async () => {
  const computer = new Computer();
  const folder = folderWith(shop);
  const full: SharedFolder = { ...openSharedFolder(folder), write: (path) => ({ path, cause: 'full', detail: '' }) };
  const tutor = await computer.open(full);
  await tutor.type('echo new > package.json');
  expect([await tutor.type('cat package.json'), tutor.notes().match(/disk is full/g)?.length]).toEqual(['new\n', 1]);
  const other = folderWith(shop);
  await computer.open(other);
  expect([filesIn(folder), filesIn(other)]).toEqual([shop, shop]);
  expect((await computer.open(folder)).notes()).toContain('are now in your folder: package.json');
  expect(filesIn(folder)).toEqual({ ...shop, 'package.json': 'new\n' });
  expect(textsIn(computer.directory)['projects/my-cafe.json']).not.toContain('unsaved');
});

test('with two editors at once, both texts are kept', async () => {
  const folder = folderWith(shop);
  const tutor = await new Computer().open(folder);
  await tutor.shell.runScript('echo inside > package.json');
  writeInto(folder, { 'package.json': 'outside' });
  tutor.project.keep();
  expect(filesIn(folder)).toEqual({ ...shop, 'package.json': 'inside\n', 'package.json.other-1': 'outside' });
  expect(tutor.notes()).toContain('package.json was also changed somewhere else');
});

test('`undo` brings files back, command by command, unless they have been edited since', async () => {
  const folder = folderWith(shop);
  const tutor = await new Computer().open(folder);
  const lines = ['rm .env', `echo '${manifest('new')}' > cafe.yaml`, 'mv package.json p', 'rm -r locales chart'];
  for (const line of [...lines, 'ls']) await tutor.type(line);
  for (const line of lines.toReversed()) expect(await tutor.undo()).toBe(line);
  expect(filesIn(folder)).toEqual(shop);
  expect(tutor.cluster.save()).not.toContain('DUMMY');
  await tutor.type('echo 1 > package.json');
  writeInto(folder, { 'package.json': 'later' });
  await tutor.undo();
  expect([await tutor.type('cat package.json'), tutor.notes()]).toEqual([
    'later',
    expect.stringContaining('something newer'),
  ]);
});

test('`rewind` and `fork` change no file, also in the middle of a line', async () => {
  const folder = folderWith(shop);
  const tutor = await new Computer().open(folder);
  await tutor.type("sleep 2; echo 1 > a; rewind 1s; echo 2 >> a; fork 'rm .env cafe.yaml'");
  expect(filesIn(folder)).toEqual({ ...shop, a: '1\n2\n' });
});

test('an ignored manifest is applied, so `share` asks about it, and an export leaves it out', async () => {
  const computer = new Computer();
  const tutor = await computer.open(folderWith({ ...shop, 'secret.yaml': manifest('hush') }));
  expect(await tutor.type('kubectl get configmap hush -o name')).toBe('configmap/hush\n');
  expect(await tutor.type('share')).toMatch(/may contain their text: secret.yaml.\n$/);
  const { files, said } = await computer.export();
  expect(files).toEqual({ 'cafe.yaml': manifest('cafe') });
  expect(said).toMatch(/contains these files: cafe.yaml.\n.*left out: secret.yaml.$/);
});

test("`share` sends what the project has applied and the learner has written, but not the folder's other files", async () => {
  const tutor = await new Computer().open(folderWith({ 'cafe.yaml': manifest('cafe'), 'notes.txt': 'DUMMY' }));
  await tutor.type('echo mine > mine.txt');
  await tutor.type('ls');
  const { revealed, session } = tutor.cluster.shared();
  expect(revealed).toMatchObject({ files: ['cafe.yaml', 'mine.txt'], unread: ['notes.txt'] });
  expect(JSON.stringify(session)).not.toContain('DUMMY');
});

test('one folder holds the series, and a finished program goes into the last project', async () => {
  const computer = new Computer();
  const folder = folderWith({ 'cafe.yaml': manifest('cafe') });
  await computer.open(folder);
  computer.progress.changeLesson('my-controller', { passed: ['create'] });
  for (const id of ['my-scheduler', 'my-controller', 'my-operator']) await computer.open(folder, id);
  for (const id of ['my-scheduler', 'my-operator'])
    expect(textsIn(join(folder, id))).toEqual(projects.get(id)?.stages[0]?.starters);
  expect(Object.keys((await computer.open(folder)).project.files)).toEqual(['cafe.yaml']);
  computer.progress.changeLesson('my-scheduler', { passed: ['outage'] });
  // After --run, the script is still the starter.
  expect((await computer.open(folder, 'my-kubernetes')).notes()).toContain('stands in for: `my-scheduler`');
  writeInto(folder, { 'my-scheduler/scheduler.sh': 'sleep 8' });
  const last = await computer.open(folder, 'my-kubernetes');
  expect(last.notes()).toMatch(
    /run here: `my-scheduler\/scheduler.sh`.\n.*for: `my-controller`, `my-proxy`, `my-kubelet`./,
  );
  await last.type('echo sleep 9 > my-scheduler/scheduler.sh');
  expect((await computer.open(folder, 'my-kubernetes')).project.files['my-scheduler/scheduler.sh']).toBe('sleep 9\n');
  expect(filesIn(folder)['my-scheduler/scheduler.sh']).toBe('sleep 8');
});

test.each([
  ['spread', ['open']],
  ['replace', ['open', 'spread']],
])('at the stage %s, a learner without a finished scheduler gets a copy of ours to improve', async (stage, passed) => {
  const computer = new Computer();
  await (await computer.open(undefined, 'my-scheduler')).type('echo sleep 8 > scheduler.sh');
  computer.progress.changeLesson('my-kubernetes', { passed });
  const { project, run, type } = await computer.open(undefined, 'my-kubernetes');
  expect(run.stage?.id).toBe(stage);
  expect(project.files['my-scheduler/scheduler.sh']).toBe(
    projects.get('my-scheduler')?.stages.at(-1)?.solution['scheduler.sh'],
  );
  await type('solution use');
  expect((await computer.open(undefined, 'my-scheduler')).project.files['scheduler.sh']).toBe('sleep 8\n');
});

test.each([
  ['my-scheduler', [], ''],
  ['my-scheduler', ['README.md'], ''],
  ['my-scheduler', ['cafe.yaml', 'scheduler.sh', 'my-scheduler/scheduler.sh'], ''],
  ['my-cafe', ['cafe.yaml', 'scheduler.sh'], ''],
  ['my-cafe', ['cafe.yaml', 'my-scheduler/scheduler.sh'], ''],
  ['my-kubernetes', ['my-scheduler/scheduler.sh'], ''],
  ['my-kubernetes', ['cafe.yaml', 'db.yaml'], 'my-kubernetes'],
  ['my-scheduler', ['tools.sh'], 'my-scheduler'],
  ['my-controller', ['scheduler.sh'], 'my-controller'],
  ['my-controller', ['my-scheduler/scheduler.sh'], 'my-controller'],
  ['my-cafe', ['cafe.yaml', 'my-cafe/cafe.yaml'], 'my-cafe'],
])('%s, in a folder with %j, is in %j', (id, names, subfolder) => {
  const folder = folderWith(Object.fromEntries(names.map((name) => [name, ''])));
  expect(folderOfProject(openSharedFolder(folder), id, projects).path).toBe(join(folder, subfolder));
});

test('a program takes the files that it names, and no manifests', async () => {
  const own = {
    'scheduler.sh': '. ./a.sh; . "lib/$x.sh"; sleep 9',
    'a.sh': 'jq -f pick.jq',
    'pick.jq': '.',
    'lib/b.sh': '',
  };
  const tutor = await new Computer().open(
    folderWith({ ...shop, ...own, 'deploy.sh': 'cat tls.key', 'src/a.sh': '' }),
    'my-scheduler',
  );
  expect(tutor.project.files).toEqual({ ...own, 'tools.sh': expect.any(String) });
});

test('a record of 1.2.0 opens whole, and the other files that it has adopted go nowhere', async () => {
  const files = { 'cafe.yaml': manifest('cafe'), 'tls.key': 'DUMMY-key\n', 'src/a.js': 'DUMMY-source\n' };
  const upgraded = new Computer();
  const record = { version: 1, files, folder: { path: join(folderWith(), 'gone'), files } };
  writeInto(upgraded.directory, { 'projects/my-cafe.json': JSON.stringify(record) });
  const importing = new Computer();
  importing.import(JSON.stringify({ projects: { 'my-cafe': { version: 1, files } } }));
  for (const computer of [upgraded, importing]) {
    const tutor = await computer.open();
    await tutor.type('echo n > notes');
    expect(tutor.cluster.save()).not.toContain('DUMMY');
    const fresh = folderWith();
    const portable = { 'cafe.yaml': manifest('cafe'), notes: 'n\n' };
    expect((await computer.export()).files).toEqual(portable);
    await computer.open(fresh);
    expect(filesIn(fresh)).toEqual(portable);
    expect(await (await computer.open()).type('cat tls.key src/a.js')).toBe('DUMMY-key\nDUMMY-source\n');
  }
});

test.each([[undefined], [folderWith()]])(
  'work that returns from another computer replaces the old files',
  async (folder) => {
    const home = new Computer();
    const away = new Computer();
    await (await home.open()).type(`echo 1 > cafe.yaml; printf '${manifest('a')}' > old.yaml`);
    const first = await home.export();
    away.import(first.text);
    await (await away.open(folder)).type('echo 2 > cafe.yaml; mv old.yaml new.yaml');
    expect(home.import((await away.export()).text)).toBe('my-cafe: Removed here, as on the other computer: old.yaml.');
    expect(home.import(first.text)).toBe('');
    expect((await home.export()).files).toEqual({ 'cafe.yaml': '2\n', 'new.yaml': manifest('a') });
  },
);

test('of two edits the newer gets the name on both computers, and importing twice adds one copy', async () => {
  const computers = [new Computer(), new Computer()];
  for (const [index, computer] of computers.entries()) await (await computer.open()).type(`echo ${index} > cafe.yaml`);
  const exports = await Promise.all(computers.map((computer) => computer.export()));
  for (const computer of computers) {
    for (const { text } of [...exports, ...exports]) computer.import(text);
    expect((await computer.export()).files).toEqual({ 'cafe.yaml': '1\n', 'cafe.yaml.other-1': '0\n' });
  }
});

test('an import changes no folder, but the next export and the next start know its newer work', async () => {
  const home = new Computer();
  const away = new Computer();
  const files = { 'cafe.yaml': '1\n', 'old.yaml': manifest('a') };
  const folder = folderWith(files);
  await home.open(folder);
  away.import((await home.export()).text);
  await (await away.open()).type('echo 2 > cafe.yaml; mv old.yaml new.yaml');
  await home.open(folder);
  expect(home.import((await away.export()).text)).toContain(`${folder} is unchanged`);
  expect((await home.open(folder)).notes()).toContain('not copied to the folder: cafe.yaml, new.yaml.');
  expect([(await home.export()).files, filesIn(folder)]).toEqual([
    { 'cafe.yaml': '2\n', 'new.yaml': manifest('a') },
    files,
  ]);
});

test('the starter in a folder does not take the place of stored work in an export', async () => {
  const computer = new Computer();
  await (await computer.open()).type('echo mine > cafe.yaml');
  const folder = folderWith({ '.DS_Store': '' });
  (await computer.open(folder)).toFirstStage();
  expect((await computer.export()).files).toEqual({ 'cafe.yaml': 'mine\n' });
  expect((await computer.open(folderWith())).notes()).toContain(`Last time you worked in ${folder}.`);
});

test('an ignored manifest in a record of 1.2.0 reaches no folder; without its own folder, an export warns', async () => {
  const files = { 'cafe.yaml': manifest('cafe'), 'secret.yaml': manifest('hush') };
  const upgradedFrom = (path: string) => {
    const computer = new Computer();
    writeInto(computer.directory, {
      'projects/my-cafe.json': JSON.stringify({ version: 1, files, folder: { path, files } }),
    });
    return computer;
  };
  const computer = upgradedFrom(folderWith({ ...shop, ...files }));
  for (const empty of [folderWith(), folderWith()]) {
    await computer.open(empty);
    expect(Object.keys(filesIn(empty))).toEqual(['cafe.yaml']);
  }
  expect((await upgradedFrom(join(folderWith(), 'gone')).export()).said).toMatch(/check them for secrets.*secret.yaml/);
});

test('`undo` takes back a change that was not saved, and claims no file whose place is taken', async () => {
  const folder = folderWith(shop);
  const tutor = await new Computer().open(folder);
  await tutor.type('seq 250000 > package.json');
  await tutor.undo();
  expect([await tutor.type('cat package.json'), filesIn(folder)]).toEqual([shop['package.json'], shop]);
  await tutor.type('rm -r locales; echo y > locales');
  await tutor.undo();
  expect(tutor.notes()).toMatch(/something newer is in its place: locales\/es.json.$/);
});
