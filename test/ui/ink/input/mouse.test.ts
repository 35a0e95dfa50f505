/** Clicks and the wheel, on the frames that the tutor draws. */
import { expect, onTestFinished, test } from 'vitest';
import { pictureOf } from '../../../../src/ui/ink/parts/map.ts';
import { fakeLesson, fakeQuestion } from '../fake-cluster.ts';
import { openFake, openStep } from '../open-fake.ts';
import { type OpenTutor, openTutor } from '../open-tutor.ts';

const [wheelUp, wheelDown] = ['\x1b[<64;5;5M', '\x1b[<65;5;5M'];
const clickAt = (row: number, column: number) => `\x1b[<0;${column + 1};${row + 1}M\x1b[<0;${column + 1};${row + 1}m`;
const opened = ({ session }: OpenTutor) => [session.scene().overlay, session.state.partId];

test('on a phone, taps alone lead from the first screen to a solved lesson, and into the X-ray', async () => {
  const tutor = await openTutor(100);
  onTestFinished(tutor.close);
  tutor.resize(44, 40);
  const tap = async (text: string) => {
    await tutor.sees(text);
    tutor.click(text);
    await tutor.settled();
  };
  await tap('lessons');
  await tap('Ways through');
  await tap('First steps');
  await tap('Nobody home');
  await tap('$ kubectl get deployment');
  await tutor.sees('0/0');
  await tap('next step');
  await tap('nobody asked for pods');
  await tutor.sees('✓ Right');
  await tap('next step');
  await tap('three pods start');
  await tap('next step');
  // The second row of a wrapped command.
  await tap('--replicas=3');
  await tutor.sees('✓ Solved');
  await tap('map ·');
  // A narrow scene shortens the names of the nodes.
  await tap('● 3 ─');
  expect(tutor.session.scene()).toMatchObject({ overlay: 'xray', state: { partId: 'node/node-3' } });
});

test.each([
  [80, 24],
  [140, 40],
])('at %i×%i, a click runs a command, answers, and opens the X-ray from the picture', async (width, height) => {
  const tutor = await openStep({
    ...fakeQuestion,
    text: '```sh\n$ ls here\n```\n\nWhy?',
    commands: ['ls here', 'pwd'],
  });
  tutor.resize(width, height);
  tutor.click('$ ls here');
  await tutor.settled();
  tutor.click('pwd');
  await tutor.settled();
  expect(tutor.screen()).toMatch(/you said ls here[\s\S]*you said pwd/);
  tutor.click('kube-proxy has stopped');
  expect(tutor.calls).toEqual(['answer proxy']);
  tutor.click('etcd');
  expect(opened(tutor)).toEqual(['xray', 'cp-1/etcd']);
});

test('a click on what Enter does never runs a half-typed command', async () => {
  const tutor = await openStep({ ...fakeLesson, kind: 'read', goals: [], commands: [] });
  tutor.type('kubectl delete pods --all');
  tutor.click('next step');
  await tutor.settled();
  expect([tutor.calls, tutor.screen()]).toEqual([['next'], expect.not.stringContaining('you said')]);
});

test('a click runs the command that Enter has put into the prompt', async () => {
  const tutor = await openStep(fakeLesson);
  tutor.press('enter');
  tutor.click('run it');
  await tutor.sees('you said kubectl get endpointslices');
});

test('a click on a component opens its X-ray, on the first screen and on the map', () => {
  const tutor = openFake();
  tutor.click('etcd');
  expect(opened(tutor)).toEqual(['xray', 'cp-1/etcd']);
  tutor.type('qm');
  tutor.click('scheduler');
  expect(opened(tutor)).toEqual(['xray', 'cp-1/kube-scheduler']);
});

test('each item of the map and of a close-up of a real cluster opens its own X-ray', async () => {
  const tutor = await openTutor(1, 'en', { lessonId: 'service-selector' });
  onTestFinished(tutor.close);
  await tutor.settled();
  tutor.resize(120, 40);
  await tutor.run('pause');
  await tutor.run('map');
  for (const closeUp of ['', 'node-1']) {
    tutor.session.move({ closeUp });
    const { items } = pictureOf(tutor.tutor.scene());
    expect(items.length).toBeGreaterThan(5);
    for (const { id, x, y } of items) {
      tutor.type(clickAt(y + 2, x + 3));
      expect(opened(tutor)).toEqual(['xray', id]);
      tutor.type('q');
    }
  }
});

test('a click chooses a tab of the X-ray', () => {
  const tutor = openFake();
  tutor.type(':cp-1/etcd\r');
  tutor.click('raft log');
  expect(tutor.session.state.xray.tab).toBe('raft');
  tutor.click('states');
  expect(tutor.session.state.xray.tab).toBe('machine');
});

test('a click chooses a row of the list, of a menu and of the search', async () => {
  const tutor = openFake();
  tutor.type('j');
  tutor.click('For you now');
  expect(tutor.session.scene()).toMatchObject({ screen: 'list', isLoading: false });
  tutor.click('Sandbox');
  tutor.click('faults');
  tutor.click('Repair:');
  await tutor.sees('you said fault heal 1');
  tutor.press('f3');
  tutor.click('trace:');
  expect(tutor.session.scene().overlay).toBe('trace');
});

test('a click on the frame of a menu does not choose the row that is hidden below it', () => {
  const tutor = openFake();
  tutor.resize(80, 10);
  tutor.type(`S${clickAt(8, 5)}`);
  expect(tutor.session.scene().overlay).toBe('menu');
});

test('the entries of the footer are buttons', async () => {
  const tutor = await openStep({ ...fakeLesson, hints: [] });
  tutor.click('hint');
  tutor.click('map');
  expect([tutor.calls, tutor.session.scene().overlay]).toEqual([['hint'], 'map']);
  tutor.click('? help');
  expect(tutor.session.scene().window).toBe('help');
  tutor.click('q back');
  tutor.click('q back');
  expect(tutor.session.scene()).toMatchObject({ overlay: undefined, window: undefined });
});

test('a click on a message only removes it', () => {
  const tutor = openFake();
  tutor.session.say('Saved.');
  tutor.click('Saved.');
  expect(tutor.session.scene()).toMatchObject({ screen: 'welcome', state: { message: '' } });
});

test('the wheel scrolls the output, the help and a list', async () => {
  const tutor = await openStep(fakeLesson);
  for (let command = 0; command < 9; command++) await tutor.run(`echo ${command}`);
  tutor.type(wheelUp.repeat(2));
  expect(tutor.screen()).toContain('↑ 4 lines up');
  expect(tutor.screen()).not.toContain('echo 8');
  tutor.type(wheelUp.repeat(50) + wheelDown.repeat(12));
  expect(tutor.screen()).toContain('you said echo 8');
  tutor.type(`help\r${wheelDown}`);
  expect(tutor.session.state.windowTop).toBe(2);
  tutor.type('qlessons\r');
  tutor.press('home');
  tutor.type(wheelDown);
  expect(tutor.session.state.homeRow).toBe(2);
});

test('dragging clicks nothing and says how to select text; `mouse` leaves the mouse to the terminal', async () => {
  const tutor = await openStep(fakeQuestion);
  const row =
    tutor
      .screen()
      .split('\n')
      .findIndex((each) => each.includes('kube-proxy')) + 1;
  tutor.type(`\x1b[<0;8;${row}M\x1b[<0;20;${row}m`);
  expect([tutor.calls, tutor.screen()]).toEqual([[], expect.stringContaining('To select text, hold Shift')]);
  await tutor.run('mouse');
  expect([tutor.hasMouse(), tutor.screen()]).toEqual([false, expect.stringContaining('The mouse now selects text')]);
  await tutor.run('mouse');
  expect(tutor.hasMouse()).toBe(true);
});
