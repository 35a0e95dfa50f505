/** A click on a picture's control runs a real command, in the places that offer controls. */

import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { buttonsOf, stepOf } from '../../../src/ui/pictures/controls/control.ts';
import { touch } from '../../../src/ui/tutor/app/input/touch.ts';
import type { TutorOpening } from '../../../src/ui/tutor/app/set-up.ts';
import { offeredControls } from '../../../src/ui/tutor/app/views/offered-controls.ts';
import { bareLesson } from '../../lessons/verify/bare-lesson.ts';
import { verifyLesson } from '../../lessons/verify/verify-lesson.ts';
import { VARIATION } from '../../support/sweep.ts';
import { booted } from '../pictures/close-ups/watched-cluster.ts';
import { activityOf } from '../tutor/modes/talk/talk-activity.ts';
import { type OpenTutor, openTutor } from './open-tutor.ts';

async function open(opening: TutorOpening): Promise<OpenTutor> {
  const screen = await openTutor(5, 'en', opening);
  onTestFinished(screen.close);
  await screen.settled();
  return screen;
}

async function sandboxWithWebsite(): Promise<OpenTutor> {
  const screen = await open({ world: booted('small'), isOld: true, isRunning: true });
  // The first `scale` loads its code. A second press would interrupt it if that took long.
  await screen.run('kubectl create deployment web --image=nginx; kubectl scale deployment web --replicas=2');
  await screen.sees('Deployment web · wants 2, has 2');
  return screen;
}

test('in the sandbox, the controls run their commands, and undo takes them back', async () => {
  const screen = await sandboxWithWebsite();
  screen.type('kubectl get');
  screen.click('[add a pod]');
  screen.click('[add a pod]');
  await screen.sees(/Deployment web.* wants 4/);
  await screen.settled();
  expect(screen.screen()).toContain('$ kubectl scale deployment web --replicas=4');
  expect(screen.tutor.shell?.terminal.editor.line).toBe('kubectl get');

  screen.press('ctrl+u');
  screen.click('[power off node-1]');
  await screen.sees(/╭ node-1 ╌+.*\[power on node-1\]/s);
  expect(screen.screen()).toContain('$ fault inject power node-1');
  await screen.run('undo');
  await screen.sees(/╭ node-1 ─+.*\[power off node-1\]/s);

  const scheduler = offeredControls(screen.tutor.model()).filter(({ at }) => at === 'cp-1/kube-scheduler');
  touch(screen.tutor, scheduler.flatMap(buttonsOf)[0]!.key, screen.tutor);
  await screen.sees('$ ssh cp-1 mv');
  await screen.settled();
  expect(screen.screen()).not.toContain('Here you are root');
  await screen.run('ssh node-2');
  await screen.sees('Here you are root');
  screen.click('[remove one]');
  await screen.sees('The controls run their commands on the laptop.');
  await screen.run('exit');
  await screen.run('mouse');
  expect(screen.screen()).not.toContain('[add a pod]');
});

test('a control interrupts the command of another one that waits for the cluster', VARIATION, async () => {
  const screen = await sandboxWithWebsite();
  await screen.run('ssh cp-1 pkill -STOP kube-apiserver');
  screen.click('[add a pod]');
  screen.click('[power off node-1]');
  await screen.sees(/╭ node-1 ╌+.*\[power on node-1\]/s);
  expect(screen.screen()).toMatch(/--replicas=3\s+\$ fault inject power node-1/);
});

test('a control starts the replay once, stays during it, and then gets a motion', async () => {
  const screen = await open({ lessonId: 'controllers' });
  screen.click('[add a pod]');
  await screen.sees(/← 1\/\d →.*\s+\[add a pod\].*--replicas=4.*━━▸ watch/s);
  screen.click('[add a pod]');
  await screen.settled();
  screen.close();
  screen.tutor.cluster.pass(0, 60_000);
  expect(screen.screen()).toMatch(/━━▸ .*\s+\[add a pod\].*--replicas=5/s);
  expect(screen.tutor.state.isSlowly).toBe(false);

  await screen.run('kubectl scale deployment web --replicas=3');
  screen.tutor.cluster.pass(0, 60_000);
  screen.tutor.give('goToHop', '99');
  screen.tutor.cluster.pass(0, 60_000);
  const row = screen
    .screen()
    .split('\n')
    .findIndex((each) => each.includes('Enter ▸ end the replay'));
  for (let click = 0; click < 2; click++) {
    screen.input((['press', 'release'] as const).map((kind) => ({ kind, row, column: 3 })));
    screen.tutor.cluster.pass(0, 60_000);
  }
  const { shell, state } = screen.tutor;
  expect([state.isSlowly, state.lesson?.stepIndex, shell?.terminal.editor.line]).toEqual([false, 0, '']);
});

test('a lesson that is no opener has no controls, and ignores a touch', async () => {
  const screen = await open({ lessonId: 'whose-pod' });
  const [button] = screen.tutor.cluster.controls('en').flatMap(buttonsOf);
  expect(button).toBeDefined();
  expect(offeredControls(screen.tutor.model())).toEqual([]);
  touch(screen.tutor, button!.key, screen.tutor);
  expect(screen.tutor.shell?.terminal.lastOutput).toBeUndefined();
});

const web = `apiVersion: apps/v1
kind: Deployment
metadata: { name: web }
spec:
  replicas: 3
  selector: { matchLabels: { app: web } }
  template: { metadata: { labels: { app: web } }, spec: { containers: [{ name: web, image: nginx }] } }`;
const button = (at: string, en: string, run: string) => ({ at, en, es: en, run });

function lessonWith(controls: readonly unknown[]) {
  const fields = {
    world: { cluster: 'small', settle: '20s', manifests: ['web.yaml'] },
    picture: ['deployment/web'],
    controls,
    steps: [{ id: 'play' }, { id: 'fix', controls: [], goals: ['done'] }],
    goals: { done: { exists: 'configmap/done' } },
    solutions: [['kubectl create configmap done']],
  };
  return bareLesson(fields, {}, { 'web.yaml': web });
}

test("a pack's lesson offers exactly its controls, in the row below the picture", async () => {
  const { files } = lessonWith([
    button('deploy/web', 'Two', 'kubectl scale deployment web --replicas=2'),
    button('pods/app=web', 'Say its own-very-long-name-in-the-shell', 'echo I am $POD'),
    button('pods/app=web', 'Do nothing-with-a-long-label-too', 'true'),
    button('service/none', 'Nowhere', 'true'),
  ]);
  const pack = mkdtempSync(join(tmpdir(), 'k8sd-controls-'));
  onTestFinished(() => rmSync(pack, { recursive: true }));
  mkdirSync(join(pack, 'mine'));
  for (const name of ['lesson.yaml', 'en.md', 'web.yaml'])
    writeFileSync(join(pack, 'mine', name), files.read(`/pack/${name}`) ?? '');
  const screen = await openTutor(5, 'en', { lessonId: 'mine' }, {}, {}, [pack]);
  onTestFinished(screen.close);
  await screen.sees('[two web]');
  expect(screen.screen()).not.toMatch(/nowhere|add a pod|\[delete/i);
  expect(screen.screen()).toMatch(/\[say its \S+ …\w{5}\]/);
  screen.click('[say its');
  await screen.sees(/^ ?I am web-\w+-\w{5}/m);
  screen.click('[two web]');
  await screen.sees('deployment.apps/web scaled');
  await screen.run('next');
  expect(offeredControls(screen.tutor.model())).toEqual([]);
});

test('verify finds a control without a place, and one with a malformed command', async () => {
  const { lesson } = lessonWith([
    'deployment/web',
    'node/node-1',
    button('pods/app=web', 'Log', 'kubectl logs $POD'),
    button('deployment/web', 'Typo', 'kubectl scale deployment web --replica=2'),
  ]);
  const { checks } = await verifyLesson(lesson);
  expect(checks.filter(({ name }) => name.startsWith('control')).map(({ name, ok }) => [name, ok])).toEqual([
    ['controls of deployment/web', true],
    ['control Log at pods/app=web', true],
    ['control Typo at deployment/web', false],
    ['controls of node/node-1', false],
  ]);
});

test('a touch in a demo opens the shell, and the next key returns to the script', async () => {
  const screen = await open({ lessonId: 'controllers', talk: { lessons: ['controllers'] } });
  await expect.poll(() => activityOf(screen.tutor), { timeout: 120_000 }).toBe('resting');
  const replicas = () => offeredControls(screen.tutor.model()).find((control) => control.kind === 'replicas')!;
  expect(screen.screen()).not.toContain('[add a pod]');
  touch(screen.tutor, stepOf(replicas(), 'more')!.key, screen.tutor);
  await screen.sees(/\[add a pod\].*--replicas=4/s);
  await screen.settled();
  screen.click('[add a pod]');
  await screen.sees(/\[add a pod\].*--replicas=5/s);
  await screen.settled();
  screen.tutor.give('endSlowly');
  screen.press('f9');
  await expect.poll(() => replicas().count, { timeout: 120_000 }).toBe(3);
});
