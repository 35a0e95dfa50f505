/** Puts dummy secrets into a folder and a dump, and searches all that is meant for other people. */

import { chmodSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { runWords } from '../../../src/host/cli/main.ts';
import { createCluster } from '../../../src/host/library/create-cluster.lazy.ts';
import { createNodePlatform } from '../../../src/host/nodejs/platform.ts';
import { writeDemo } from '../../../src/lessons/demo/record/write-demo.ts';
import { openSession } from '../../../src/shell/laptop/sessions/open-session.ts';
import { sessionFromText, sessionToText } from '../../../src/shell/laptop/sessions/session-text.ts';
import { sharedSession } from '../../../src/shell/laptop/sessions/shared-session.ts';
import type { World } from '../../../src/sim/cluster/world.ts';
import { reportCrashes, reproOf } from '../../../src/ui/cluster/crash-report.ts';
import { sandboxWords } from '../../../src/ui/tutor/modes/sandbox/words.ts';
import { folderWith, textsIn } from '../../support/folders.ts';
import { placeAt } from '../../support/shell-place.ts';

const platform = createNodePlatform({});
const own = folderWith();

async function shell(...words: string[]) {
  let [stdout, stderr] = ['', ''];
  const status = await runWords(['shell', ...words], {
    platform,
    environment: { XDG_STATE_HOME: own },
    stdin: { isTTY: true },
    stdout: { isTTY: false, write: (text) => (stdout += text) },
    stderr: { write: (text) => (stderr += text) },
  });
  return { status, stdout, stderr };
}

async function sessionIn(text: string) {
  const read = await sessionFromText(text, platform.brotli);
  if (!read.ok) throw new Error(JSON.stringify(read));
  return read.session;
}

/** Also looks inside base64, which Secrets use. */
function dummiesIn(text: string): string[] {
  const decoded = (text.match(/[\w+/]{12,}/g) ?? []).map((word) => Buffer.from(word, 'base64').toString('latin1'));
  return [...new Set([text, ...decoded].join(' ').match(/dummy-[a-z]+/g))].sort();
}

const dummiesInShared = async (text: string) => dummiesIn(JSON.stringify(await sessionIn(text)));
const worldIn = async (file: string) => (await openSession(await sessionIn(readFileSync(file, 'utf8')))).world;

/** The report of a crash with its file, that of the tutor, and the demo that the menu records. */
function reportsOf(world: World): string {
  const directory = folderWith();
  const crashed = { ...world, crashes: [{ process: 'cp-1/etcd', at: 0, error: 'oops' }] };
  const report = reportCrashes(crashed, directory, platform);
  const files = textsIn(directory);
  for (const name of Object.keys(files)) expect(statSync(join(directory, name)).mode & 0o777).toBe(0o600);
  const place = placeAt('root@laptop:~# ');
  const end = { atUs: world.now, exitCode: 0, place, isMistyped: false };
  const lines = [{ line: 'ls .', atUs: world.now, inputs: world.inputCount, place, pods: [], end }];
  const demo = writeDemo({ world, lines, eventsUs: [] }, sandboxWords.en.inDemo);
  expect(demo?.markdown).toContain('ls .');
  // These lines name the user's files to the user.
  const repro = reproOf(world).replace(/; they may quote your files.*/, '');
  return JSON.stringify([report, files, repro, demo]);
}

function project(): string {
  const folder = folderWith({
    'app.yaml': 'apiVersion: v1\nkind: ConfigMap\nmetadata: {name: app}\ndata: {a: dummy-read}\n',
    'notes.txt': 'dummy-unread\n',
    'a\nb': 'dummy-newline\n',
    'dummy-name/run.sh': '#!/bin/sh\n',
    'other.yaml': 'image: registry.corp/dummy-image:1\n',
    'replaced.txt': 'dummy-replaced\n',
    'removed.txt': 'dummy-removed\n',
    'tls.key': 'dummy-owner\n',
    '.env': 'A=dummy-dot\n',
    '.gitignore': '*.log\n',
    'a.log': 'dummy-ignored\n',
  });
  chmodSync(join(folder, 'tls.key'), 0o600);
  chmodSync(join(folder, 'dummy-name/run.sh'), 0o755);
  return folder;
}

const WORK = `ls -lR > /dev/null; kubectl apply -f app.yaml > /dev/null; echo dummy-made > made.txt
  echo mine > replaced.txt; rm removed.txt; touch notes.txt; chmod 640 notes.txt`;

test('of a folder, only the files that commands have read leave, also after the session was saved', async () => {
  const [folder, state] = [project(), join(folderWith(), 'state.json')];
  const first = await shell('--files', folder, '--state', state, '-c', `${WORK}; share`);
  const later = await shell('--state', state, '-c', 'share --with-secrets');
  const world = await worldIn(state);
  const link = await sessionToText(sharedSession(world).session, undefined);
  for (const text of [first.stdout, later.stdout, link])
    expect(await dummiesInShared(text)).toEqual(['dummy-made', 'dummy-read']);
  expect(dummiesIn(reportsOf(world))).toEqual(['dummy-made', 'dummy-read']);
  expect(first.stderr).toContain('these files of yours: app.yaml, replaced.txt.\nLeft out, because no command');

  // It is replayed: a session that continues from its saved state says so on stderr.
  expect(await shell('--state', first.stdout, '-c', 'ls -1; cat replaced.txt; kubectl get cm app -o name')).toEqual({
    status: 0,
    stdout: 'app.yaml\nmade.txt\nreplaced.txt\nmine\nconfigmap/app\n',
    // A busy machine reports the progress of the replay.
    stderr: expect.stringMatching(/^(Replaying a long session.*\n)*$/),
  });
  expect(statSync(state).mode & 0o777).toBe(0o600);
  expect(dummiesIn(readFileSync(state, 'utf8')).join()).not.toMatch(/owner|dot|ignored/);
  const read = await shell('--state', state, '-c', 'cat notes.txt > /dev/null; share');
  expect(await dummiesInShared(read.stdout)).toEqual(['dummy-made', 'dummy-read', 'dummy-unread']);
});

test('a version of a file that was not read stays behind, also without the history', async () => {
  const folder = folderWith({ before: 'dummy-old\n', after: 'dummy-read\n' });
  const state = join(folderWith(), 'state.json');
  await shell('--files', folder, '--state', state, '-c', 'cat after');
  writeFileSync(join(folder, 'before'), 'dummy-clean\n');
  writeFileSync(join(folder, 'after'), 'dummy-new\n');
  const { stdout } = await shell('--files', folder, '--state', state, '-c', 'cat before > /dev/null; share');
  expect(await dummiesInShared(stdout)).toEqual(['dummy-clean', 'dummy-read']);

  const world = await worldIn(state);
  const gaps = { ...world, save: () => ({ ...world.save(), forgotten: { untilUs: 0, count: 0, kept: [] } }) };
  const { world: continued } = await openSession(world.save(), { maxRows: 0 });
  for (const each of [gaps, continued])
    expect(dummiesIn(JSON.stringify(sharedSession(each).session))).toEqual(['dummy-clean']);
});

test.each([
  ['--from-env-file .env', 'dummy-dot'],
  ['--from-file tls.key', 'dummy-owner'],
  ['--from-file a.log', 'dummy-ignored'],
])('a Secret %s leaves only with the flag', async (source, dummy) => {
  const state = join(folderWith(), 'state.json');
  const script = `kubectl create secret generic s ${source} > /dev/null; share`;
  const refused = { status: 1, stdout: '', stderr: expect.stringContaining('share --with-secrets') };
  expect(await shell('--files', project(), '--state', state, '-c', script)).toEqual(refused);
  expect(await shell('--state', state, '-c', 'rm /etc/k8s-descompuesto/used*; share')).toEqual(refused);
  expect(await dummiesInShared((await shell('--state', state, '-c', 'share --with-secrets')).stdout)).toEqual([dummy]);
  expect(dummiesIn(reportsOf(await worldIn(state)))).toEqual([]);
});

test('the copy of a cluster leaves only with the flag of `share`, and without the values of its Secrets', async () => {
  const folder = folderWith({
    'dump.yaml': `apiVersion: v1
kind: List
items:
- {apiVersion: v1, kind: Secret, metadata: {name: db}, data: {pw: ${btoa('dummy-secret')}}}
- {apiVersion: v1, kind: ConfigMap, metadata: {name: app}, data: {url: "postgres://app:dummy-secret@db/x"}}
- {apiVersion: v1, kind: Pod, metadata: {name: app}, spec: {containers: [{name: a, image: nginx, env: [{name: PW, value: dummy-env}]}]}}
`,
  });
  const [dump, state] = [join(folder, 'dump.yaml'), join(folder, 'state.json')];
  const refused = { status: 1, stdout: '', stderr: expect.stringContaining('copy of a real cluster') };
  expect(await shell('--cluster', dump, '--with-secrets', '-c', 'share')).toEqual(refused);
  const script = 'kubectl get pod app -o yaml > app.yaml; share';
  expect(await shell('--cluster', dump, '--state', state, '-c', script)).toEqual(refused);
  expect(await shell('--cluster', dump, '--state', state, '-c', 'fork share')).toEqual(refused);
  const { stdout } = await shell('--state', state, '-c', 'share --with-secrets');
  expect(await dummiesInShared(stdout)).toEqual(['dummy-env']);
  expect(dummiesIn(reportsOf(await worldIn(state)))).toEqual([]);

  const cluster = await createCluster({ cluster: dump });
  expect(await cluster.run('share')).toMatchObject({ exitCode: 1, stdout: '' });
  await cluster.close();
}, 120_000);
