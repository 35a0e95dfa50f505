/** `learn PROJECT --run COMMAND` with a real process in the learner's own cluster. */
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { expect, onTestFinished, test, vi } from 'vitest';
import { outsideCommand } from '../../../../src/host/outside/outside-command.ts';
import { isRunning, ownEnvironment, patiently } from '../../../host/outside/children.ts';
import { folderWith } from '../../../support/folders.ts';
import { openTutor } from '../open-tutor.ts';

const client = pathToFileURL(join(import.meta.dirname, '../../../host/outside/bare-client.mjs'));
const programOf = (work: string) => `
import { appendFileSync } from 'node:fs';
import { create, get } from '${client}';
appendFileSync('pids', process.pid + '\\n');
${work}`;
const working = programOf("console.log('created', await create('mine')); await get('nodes?watch=true');");

test('the program runs in the own cluster, and never beside another copy', { timeout: 180_000 }, async () => {
  const folder = folderWith({ 'p.mjs': working });
  const save = (text: string) => writeFileSync(join(folder, 'p.mjs'), text);
  const file = join(folder, 'pids');
  const pids = () => (existsSync(file) ? readFileSync(file, 'utf8').trim().split('\n') : []);
  const running = () => pids().filter(isRunning);
  const command = outsideCommand({ line: 'node p.mjs', folder, speed: 1, environment: ownEnvironment() });
  const app = await openTutor(1, 'en', { lessonId: 'my-operator', command });
  onTestFinished(() => {
    app.tutor.keepAtExit();
    app.close();
  });
  const startsAgain = async (cause: () => unknown) => {
    const before = pids().length;
    await cause();
    await expect.poll(() => pids().length, patiently).toBe(before + 1);
    await expect.poll(running, patiently).toEqual(pids().slice(-1));
  };
  const prints = (text: string) =>
    vi.waitFor(async () => {
      await app.run('output');
      expect(app.screen()).toContain(text);
    }, patiently);
  const stops = async (cause: () => unknown) => {
    await cause();
    await expect.poll(running, patiently).toEqual([]);
  };

  await app.sees('node p.mjs running');
  await prints('│ created 201');

  // The program's write is no command of the learner. A rewind restarts the program.
  await app.run('kubectl create configmap typed');
  await app.run('kubectl get nodes');
  await startsAgain(() => save(programOf("console.log('again', await create('later')); await get('nodes?watch=1');")));
  await prints('│ again 201');
  await startsAgain(() => app.run('undo'));
  await app.sees('Undone: kubectl create configmap typed');

  await stops(() => save('syntax error'));
  await app.sees('node p.mjs does not run');
  await startsAgain(() => save(working));
  await app.sees('node p.mjs runs again');

  await stops(() => app.run('attach'));
  await app.sees('show the picture');
  app.press('esc');
  await app.sees('node p.mjs left to your terminal');
  await startsAgain(() => app.run('attach'));

  // The trial's copy takes the place of the other. Its picture has the Website and the requests.
  await app.run('next');
  await startsAgain(() => app.run('try'));
  await app.sees(/Live: the cluster of trial 1[\s\S]*Website pebble[\s\S]*201 POST \S+configmaps \(mine\)/);
  await startsAgain(() => app.type('\x03'));

  await stops(() => save('syntax error'));
  await app.run('try');
  await app.sees('attach lets a debugger in');
  await app.run('look');
  save(working);
  await app.run('attach');
  await app.sees(/No other[▌\s]+copy[▌\s]+runs/);
  expect(running()).toEqual([]);
  await startsAgain(() => app.run('exit'));

  await stops(() => app.tutor.workspaces.leave());
  await startsAgain(() => app.tutor.begin('my-operator'));
  await stops(() => app.tutor.keepAtExit());
  expect(app.bug()).toBeUndefined();
});
