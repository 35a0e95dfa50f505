/** A key that saves has written the file, on the machine and in the saved cluster, while the editor is still open. */
import { mkdtempSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, onTestFinished, test } from 'vitest';
import { createOutsideEditor } from '../../../src/host/nodejs/outside-editor.ts';
import { createNodePlatform } from '../../../src/host/nodejs/platform.ts';
import { readText } from '../../../src/host/nodejs/read-text.ts';
import { VARIATION } from '../../support/sweep.ts';
import { type OpenTutor, openTutor } from './open-tutor.ts';

const newFolder = () => mkdtempSync(join(tmpdir(), 'k8sd-saves-'));
const home = { XDG_STATE_HOME: newFolder() };
const savedLesson = () => readText(join(home.XDG_STATE_HOME, 'k8s-descompuesto/lessons/first-pod.json'));

let app: OpenTutor;
beforeAll(async () => {
  app = await openTutor(1, 'en', { lessonId: 'first-pod' }, home);
  await app.settled();
});
afterAll(() => app.close());

async function edit(command: string, user = app): Promise<void> {
  user.type(`${command}\r`);
  await user.sees('Ctrl-X leave');
}

async function leave(): Promise<void> {
  app.press('ctrl+x');
  await app.settled();
}

test.each([
  ['nano a.txt', '\x13', 'Saved'],
  ['sudo nano /etc/b.txt', '\x0f', 'Saved'],
  ['ssh -t node-1 nano /etc/c.txt', '\x1b:w\r', 'Saved'],
  ['ssh -t node-1 systemctl edit kubelet', '\x13', 'Saved: leave to apply it'],
  ['kubectl edit namespace default', '\x13', 'Saved: leave to apply it'],
])('%s and %j', async (command, key, notice) => {
  const comment = `# typed in ${command}`;
  await edit(command);
  app.type(comment + key);
  expect(app.screen()).toContain(notice);
  expect(savedLesson()).toContain(comment);
  await leave();
});

test('a tutor that starts after this one was killed has the file', async () => {
  await edit('nano keep.txt');
  app.type('saved\x13 and more');
  const next = await openTutor(1, 'en', { lessonId: 'first-pod' }, home);
  next.close();
  await next.settled();
  await next.run('cat keep.txt');
  expect(next.tutor.shell?.terminal.lastOutput).toBe('saved\n');
  app.press('ctrl+x', 'n');
  await app.settled();
});

test('kubectl edit does not overwrite what an interrupted edit has left', async () => {
  await app.run('echo left > /tmp/kubectl-edit-default.yaml');
  await edit('kubectl edit namespace default');
  expect(app.screen()).toContain('/tmp/kubectl-edit-default-2.yaml');
  await leave();
  await app.run('cat /tmp/kubectl-edit-default*');
  expect(app.tutor.shell?.terminal.lastOutput).toBe('left\n');
});

test('after a refused write, the editor says why and stays open with the text', async () => {
  await edit('ssh -t node-1 nano /proc/sys/net/ipv4/ip_forward');
  for (const keys of ['nonsense\x13', '\x18y\r', '\x1b:wq\r']) {
    app.type(keys);
    expect(app.screen()).toMatch(/Not saved: \w+[\s\S]*nonsense1/);
  }
  app.press('ctrl+x', 'n');
  await app.settled();
});

test('the sandbox is saved too', VARIATION, async () => {
  const written: string[] = [];
  const { files } = createNodePlatform(home);
  const save: typeof files.save = (_path, text) => void written.push(text);
  const own = await openTutor(1, 'en', {}, {}, { save });
  onTestFinished(own.close);
  own.press('s');
  await edit('nano notes.txt', own);
  own.type('from the sandbox\x13');
  expect(written.at(-1)).toContain('from the sandbox');
});

test("the user's own editor: what it saved before it failed is written, and a refused text is kept", async () => {
  const editorThat = (script: string) =>
    createOutsideEditor(newFolder(), { ...process.env, KUBE_EDITOR: `sh -c '${script}' sh` });
  const saved: string[] = [];
  const hungUp = editorThat('echo new > "$1"; exit 1');
  expect(await hungUp.edit('old\n', 'a.txt', 'vi', (text) => void saved.push(text))).toBeUndefined();
  expect(saved).toEqual(['new\n']);

  const refused = editorThat('echo new > "$1"');
  const told: string[][] = [];
  refused.tell = (problem, copy) => told.push([problem, readText(copy)]);
  await refused.edit('old\n', 'a.txt', 'vi', () => 'no space left on device');
  expect(told).toEqual([['refused', 'new\n']]);
});
