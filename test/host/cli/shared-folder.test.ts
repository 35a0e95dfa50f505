/** `--files` in `shell`: what gets into the laptop's home, and how the tools read files from Windows. */

import { execFileSync } from 'node:child_process';
import { chmodSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { openSharedFolder } from '../../../src/host/nodejs/folder/shared-folder.ts';
import { createOutsideEditor } from '../../../src/host/nodejs/outside-editor.ts';
import { enter } from '../../../src/lessons/start/prepare.ts';
import { bootedWorld } from '../../../src/shell/boot/booted-world.ts';
import { copiedFilesIn } from '../../../src/shell/laptop/home/real-files.ts';
import { sessionFromText } from '../../../src/shell/laptop/sessions/session-text.ts';
import { NAMED_CLUSTERS } from '../../../src/sim/cluster/world.ts';
import { History } from '../../../src/ui/cluster/time/history.ts';
import { WorldProvider } from '../../../src/ui/tutor/live-cluster/provider.ts';
import { folderWith, writeInto } from '../../support/folders.ts';
import { has } from '../../support/tools.ts';

const booted = await bootedWorld(NAMED_CLUSTERS.small, 1);

function open(folder: string | undefined, world = booted.fork()) {
  const { shell } = enter(world, { sharedFolder: folder === undefined ? undefined : openSharedFolder(folder) });
  async function run(line: string): Promise<string> {
    let output = '';
    await shell.run(line, (text) => (output += text), new AbortController().signal);
    return output;
  }
  return { run, shell, world };
}

const windows = (text: string) => `\uFEFF${text.replaceAll('\n', '\r\n')}`;
const utf16 = (text: string) => Buffer.from(windows(text), 'utf16le');
const pod = (name: string, image: string) =>
  `apiVersion: v1\nkind: Pod\nmetadata: {name: ${name}}\nspec:\n  containers:\n  - name: a\n    image: ${image}\n---\n`;

test('changes on disk show at the next command, and those on the laptop stay', async () => {
  const folder = folderWith({ a: '1\n', b: '1\n', gone: '', 'my dir/run.sh': '#!/bin/sh\necho ran\n' });
  chmodSync(join(folder, 'my dir/run.sh'), 0o755);
  const { run } = open(folder);
  expect(await run('echo mine > b; "my dir/run.sh"')).toBe('ran\n');
  writeFileSync(join(folder, 'a'), '22\n');
  writeFileSync(join(folder, 'new'), '3\n');
  rmSync(join(folder, 'gone'));
  chmodSync(join(folder, 'my dir/run.sh'), 0o644);
  expect(await run('cat a b new; test -e gone || test -x "my dir/run.sh" || echo no')).toBe('22\nmine\n3\nno\n');
  rmSync(folder, { recursive: true });
  expect([await run('cat a'), await run('cat a')]).toEqual([expect.stringMatching(/does not exist.*\n22\n$/), '22\n']);
});

test('an edit on the laptop survives a new shell, and a change or removal of its real file', async () => {
  const folder = folderWith({ same: '1\n', changed: '1\n', gone: '1\n', read: '1\n' });
  const { run, world } = open(folder);
  await run('cat read; for name in same changed gone later; do echo mine > $name; done');
  for (const name of ['changed', 'later', 'read']) writeFileSync(join(folder, name), '22\n');
  const again = open(folder, world);
  expect(await again.run('true')).toMatch(
    /changed follows your real folder again, so your edit is kept as changed.mine-1/,
  );
  writeFileSync(join(folder, 'fresh'), '1\n');
  await again.run('echo mine > fresh');
  rmSync(join(folder, 'fresh'));
  await again.run('true');
  const texts =
    'changed:22 changed.mine-1:mine fresh.mine-1:mine gone:mine later:22 later.mine-1:mine read:22 same:mine';
  expect(await again.run('echo $(grep . *)')).toBe(`${texts}\n`);
});

test('undo keeps an edit of a file that the same command has copied', async () => {
  const { gateway, shell, world } = enter(booted.fork(), { sharedFolder: openSharedFolder(folderWith({ a: '1\n' })) });
  const cluster = new WorldProvider({ world, gateway, openShell: () => shell, speed: 1, earliestUs: world.now });
  let output = '';
  const type = (line: string) => cluster.shell().run(line, (text) => (output += text), new AbortController().signal);
  await type('echo mine > a');
  cluster.undo();
  await type('grep . *');
  expect(output).toBe('a:1\na.undone-1:mine\n');
});

test('a text that undo keeps is still known to quote a private file', async () => {
  const { gateway, shell, world } = enter(booted.fork(), {
    sharedFolder: openSharedFolder(folderWith({ '.env': 'a=1' })),
  });
  const cluster = new WorldProvider({ world, gateway, openShell: () => shell, speed: 1, earliestUs: world.now });
  await cluster.shell().run('cat .env > copy', () => {}, new AbortController().signal);
  expect([cluster.undo()?.kept.map(({ path }) => path), cluster.revealed.used]).toEqual([['~/copy'], ['.env']]);
});

test('going back in time keeps the files, and their copy is nothing to undo', async () => {
  const { run, world } = open(folderWith({ a: '1\n' }));
  const history = new History(world, { earliestUs: 0, onBranchChange() {}, playedWorld: () => undefined });
  history.typed('cat a');
  expect([await run('cat a'), history.lastChange()]).toEqual(['1\n', undefined]);
  expect(copiedFilesIn(world.inputs)).toContain('laptop:/root/a');
  world.become(booted.fork());
  expect(await run('cat a')).toBe('1\n');
});

test('credentials, links to the outside and large files are left out', () => {
  const [large, picture] = ['x'.repeat(2 ** 20 + 1), new Uint8Array(40_000)];
  const folder = folderWith({ a: '', '.git/HEAD': '', 'b/node_modules/c': '', '.kube/config': '', large, picture });
  symlinkSync(join(folderWith({ secret: '' }), 'secret'), join(folder, 'outside'));
  symlinkSync('a', join(folder, 'inside'));
  symlinkSync('.kube/config', join(folder, 'kubeconfig'));
  symlinkSync('.', join(folder, 'loop'));
  const file = { text: '', mode: expect.any(Number), isPrivate: false };
  expect(openSharedFolder(folder).read()).toEqual({
    files: new Map(Object.entries({ a: file, inside: { ...file, isLink: true } })),
    large: ['large', 'picture'],
    unreadable: [],
  });
  const huge = folderWith(Object.fromEntries(Array.from({ length: 17 }, (_, name) => [name, large.slice(1)])));
  expect(openSharedFolder(huge).read()).toEqual({ cause: 'tooLarge', path: huge });
});

test('an unknown image runs as a stand-in, also in a replay without the folder; a mistyped one does not', async () => {
  const images = ['shop:1', 'registry.corp:5000/a/b', 'ngnix', 'nginx:2.0'];
  const folder = folderWith({ 'pods.yaml': utf16(images.map((image, index) => pod(`p${index}`, image)).join('')) });
  const { run, world } = open(folder);
  expect(await run('kubectl apply -f pods.yaml >/dev/null; sleep 20')).toMatch(
    /^[^\n]*stand-in[^\n]*: shop, registry.corp:5000\/a\/b\.\n(Simulator limit \(pod\/p[01]\).*\n){2}$/,
  );
  const phases = "kubectl get pods -o jsonpath='{..phase}'";
  expect(await run(phases)).toBe('Running Running Pending Pending');
  expect(await open(undefined, world.fork(world.now - 1_000_000)).run(phases)).toBe('Running Running Pending Pending');
});

test('kubectl and bash read files from Windows as the real ones do', async () => {
  const { run } = open(
    folderWith({
      'kustomization.yaml': windows('resources:\n- my pod.yaml\nnamePrefix: x-\n'),
      'my pod.yaml': utf16(pod('a', 'nginx')),
      'broken/kustomization.yaml': 'resources: [',
      'a.env': windows('A=1\n\nB=2\n'),
      'wide.env': utf16('A=1'),
      'crlf.sh': '#!/bin/bash\r\n\r\n',
      'wide.sh': utf16('echo 1\n'),
    }),
  );
  const fromEnv = "kubectl create configmap c --dry-run=client -o jsonpath='{.data}' --from-env-file";
  expect(await run('kubectl apply -k . --dry-run=client -o name')).toBe('pod/x-a\n');
  expect(await run('kubectl kustomize broken')).toMatch(/^error: invalid Kustomization: yaml: line \d: did not find/);
  expect(await run(`${fromEnv} a.env`)).toBe('{"A":"1","B":"2"}');
  expect(await run(`${fromEnv} wide.env`)).toBe(
    'error: env file wide.env contains invalid utf8 bytes at line 1: [255 254 65 0 61 0 49 0]\n',
  );
  expect(await run('bash crlf.sh; bash wide.sh')).toBe(
    "crlf.sh: line 2: $'\\r': command not found\nwide.sh: wide.sh: cannot execute binary file\n",
  );
});

test.each([windows, utf16])('an editor gets the plain text, and the file keeps its encoding', async (encode) => {
  const sharedFolder = openSharedFolder(folderWith({ a: encode('café\n'), wanted: encode('# café\n') }));
  const { shell } = enter(booted.fork(), { sharedFolder, edit: async (text) => `# ${text}` });
  expect(await shell.runScript('edit a; cmp a wanted')).toEqual({ stdout: '', stderr: '', exitCode: 0 });
});

const secrets = { '.env': 'A=DUMMY\n', '.aws/credentials': 'DUMMY\n', '.npmrc': 'DUMMY\n', 'keys/tls.key': 'DUMMY\n' };
const repository = () => folderWith({ ...secrets, '.gitignore': '*.key\n', 'web.yaml': 'public\n' });

test('a shared text names the real files in it, and has no trace of the private ones', async () => {
  const folder = repository();
  symlinkSync('.env', join(folder, 'settings'));
  const { run, shell } = open(folder);
  expect(await run('stat -c %s .env keys/*; ls .aws; ls -laR > /dev/null')).toBe('8\n6\ncredentials\n');
  rmSync(join(folder, '.gitignore'));
  const { stderr, stdout } = await shell.runScript('cat web.yaml > /dev/null; share');
  expect(stderr).toBe('This session contains these files of yours: web.yaml.\n');
  const session = JSON.stringify(await sessionFromText(stdout, undefined));
  expect(session).toContain('public\\n');
  expect(session).not.toMatch(/DUMMY|npmrc|\.aws/);
});

test.each([
  'cp .env a',
  'mv .env a',
  'source .env',
  'read x < .env',
  'echo B=1 >> .env',
  'truncate -s 7 .env',
  'tar cf a.tar .env',
  'dd if=.env of=a',
  'ln -s .env a; cat a',
  'scp .env node-1:',
  'echo "{secretGenerator: [{name: a, envs: [.env]}]}" > kustomization.yaml; kubectl apply -k .',
  'kubectl create secret generic a --from-env-file .env',
  'sleep 2; x=$(cat .env); rewind 1s',
  "fork 'cat .env' > a",
])('after `%s`, a session says that it may hold .env, also without the folder', async (line) => {
  const { run, world } = open(repository());
  await run(line);
  expect(await open(undefined, world.fork()).run('share')).toMatch(/may contain their text: \.env\.\n$/);
});

test('after a private file was read, `share` asks a person and refuses a script', async () => {
  const { run, shell } = open(repository());
  await run('cat keys/tls.key; share');
  expect([shell.prompt(), await run('')]).toEqual(['Share it anyway? [y/N] ', 'Nothing was shared.\n']);
  await run('share');
  expect(await run('y')).toMatch(/^k8sd7\./);
  expect(await shell.runScript('share')).toMatchObject({
    exitCode: 1,
    stdout: '',
    stderr: expect.stringContaining('text: keys/tls.key.'),
  });
});

test('a private file can be changed and removed on the laptop, and a rewind brings it back', async () => {
  const { run, world } = open(repository());
  expect(await run('sleep 2; touch .env; chmod 600 .env; echo mine > .env; stat -c %a .env; cat .env')).toBe(
    '600\nmine\n',
  );
  expect(await run('mv .env a; rm -r .aws keys .npmrc; ls -A1')).toBe('.gitignore\n.kube\na\nweb.yaml\n');
  expect(JSON.stringify(world.save())).not.toContain('DUMMY');
  expect(await run('rewind 1s > /dev/null; cat .env .aws/*')).toBe('A=DUMMY\nDUMMY\n');
});

test.skipIf(!has('git'))('the visible files that are private are those that git ignores', () => {
  const paths = [
    'a.log',
    'keep.log',
    'sub/b.log',
    'sub/c.tmp',
    'c.tmp',
    'out/keep.log',
    'top',
    'sub/top',
    'mine',
    'a b',
  ];
  const top = folderWith(Object.fromEntries(paths.map((path) => [`app/${path}`, ''])));
  const git = (...words: string[]) => execFileSync('git', words, { cwd: top, encoding: 'utf8', stdio: 'pipe' });
  git('init');
  git('config', 'core.excludesFile', join(folderWith({ patterns: 'a b\n' }), 'patterns'));
  writeInto(top, {
    '.gitignore': windows('*.log\nout/\n'),
    '.git/info/exclude': 'mine\n',
    'app/.gitignore': '!keep.log\n/top\n',
    'app/sub/.gitignore': '*.tmp\n',
  });
  const content = openSharedFolder(join(top, 'app')).read();
  const found = paths.filter((path) => 'files' in content && content.files.get(path)?.isPrivate);
  expect(found).toEqual(
    git('-C', 'app', 'check-ignore', ...paths)
      .trim()
      .split('\n'),
  );
  expect(found).toHaveLength(7);
});

test.skipIf(!has('Unix commands'))(
  'what a real editor saves beside its copy comes back, and replaces no text',
  async () => {
    const EDITOR = 'cp a.yaml b.yaml; mkdir d; echo new | tee c d/e .a.yaml.swp >';
    const { edit } = createOutsideEditor(folderWith(), { PATH: process.env['PATH'], EDITOR });
    const { shell } = enter(booted.fork(), { edit });
    expect(
      await shell.runScript('mkdir w; cd w; echo old | tee c > a.yaml; vi a.yaml; grep -r . | sort'),
    ).toMatchObject({
      stdout: 'a.yaml:new\nb.yaml:old\nc.mine-1:new\nc:old\nd/e:new\n',
      stderr: 'c exists already, so your text is in c.mine-1.\n',
    });
  },
);
