/** Clicks and the wheel, on the frames that the tutor draws. */
import { expect, onTestFinished, test } from 'vitest';
import { fakeLesson, fakeQuestion } from '../fake-cluster.ts';
import { openFake, openStep } from '../open-fake.ts';
import { type OpenTutor, openTutor } from '../open-tutor.ts';

const [wheelUp, wheelDown] = ['\x1b[<64;5;5M', '\x1b[<65;5;5M'];
const clickAt = (row: number, column: number) => `\x1b[<0;${column + 1};${row + 1}M\x1b[<0;${column + 1};${row + 1}m`;
const opened = ({ tutor }: OpenTutor) => [tutor.model().overlay, tutor.state.partId];

test('on a phone, taps alone lead from the first screen to a solved lesson, and in a wider window into the X-ray', async () => {
  const app = await openTutor(100);
  onTestFinished(app.close);
  app.resize(44, 40);
  const tap = async (text: string) => {
    await app.sees(text);
    app.click(text);
    await app.settled();
  };
  await tap('Course');
  await tap('First steps');
  await tap('Nobody home');
  await tap('▸ kubectl get deployment');
  await app.sees('0/0');
  await tap('next step');
  await tap('nobody asked for pods');
  await app.sees('✓ Right');
  await tap('next step');
  // The second row of a wrapped command.
  await tap('--replicas=3');
  await app.sees('✓ Solved');
  app.resize(80, 24);
  await tap('web )');
  expect(app.tutor.model()).toMatchObject({ overlay: 'xray', state: { partId: 'service/default/web' } });
});

test.each([
  [80, 24],
  [170, 40],
])('at %i×%i, a click runs a command, and answers', async (width, height) => {
  const app = await openStep({
    ...fakeQuestion,
    text: '```sh\n$ ls here\n```\n\nWhy?',
    commands: ['ls here', 'pwd'],
  });
  app.resize(width, height);
  app.click('ls here');
  await app.settled();
  app.click('pwd');
  await app.settled();
  expect(app.screen()).toMatch(/you said ls here[\s\S]*you said pwd/);
  app.click('kube-proxy has stopped');
  expect(app.calls).toEqual(['answer proxy']);
});

test('a click on what Enter does never runs a half-typed command', async () => {
  const app = await openStep({ ...fakeLesson, kind: 'read', goals: [], commands: [] });
  app.type('kubectl delete pods --all');
  app.click('next step');
  await app.settled();
  expect([app.calls, app.screen()]).toEqual([['next'], expect.not.stringContaining('you said')]);
});

test('a click runs the command that Enter has put into the prompt', async () => {
  const app = await openStep(fakeLesson);
  app.press('enter');
  app.click('run it');
  await app.sees('you said kubectl get endpointslices');
});

test('a click on a name in the scene opens its X-ray', async () => {
  const app = await openTutor(1, 'en', { lessonId: 'two-of-eight' });
  onTestFinished(app.close);
  await app.settled();
  for (const width of [80, 170]) {
    app.resize(width, 40);
    app.click('etcd');
    expect(opened(app)).toEqual(['xray', 'cp-1/etcd']);
    app.press('esc');
  }
});

test('a click chooses a tab of the X-ray', () => {
  const app = openFake();
  app.type(':cp-1/etcd\r');
  app.click('raft log');
  expect(app.tutor.state.xray.tab).toBe('raft');
  app.click('states');
  expect(app.tutor.state.xray.tab).toBe('machine');
});

test('a click chooses a row of the list, of a menu and of the search', async () => {
  const app = openFake();
  app.click('taken apart');
  expect(app.tutor.model()).toMatchObject({ screen: 'welcome', isLoading: false });
  app.click('Sandbox');
  app.click('faults ·');
  app.click('Repair:');
  await app.sees('you said fault heal 1');
  app.press('f3');
  app.click('trace:');
  expect(app.tutor.model().overlay).toBe('trace');
});

test('a click on the frame of a menu does not choose the row that is hidden below it', () => {
  const app = openFake();
  app.resize(80, 10);
  app.type(`S${clickAt(8, 5)}`);
  expect(app.tutor.model().overlay).toBe('menu');
});

test('the words of the working screen and the entries of the footer are buttons', async () => {
  const app = await openStep({ ...fakeLesson, hints: [], commands: [] });
  app.click('hint');
  expect(app.calls).toEqual(['hint']);
  app.change({
    goals: Array(3)
      .fill(fakeLesson.goals)
      .flat()
      .map((goal) => ({ ...goal })),
  });
  app.resize(120, 24);
  app.click('3 more goals');
  expect(app.screen()).toContain('• It holds for 10 seconds');
  app.click('help');
  expect(app.tutor.model().window).toBe('help');
  app.click('q back');
  expect(app.tutor.model().window).toBeUndefined();
});

test('a click on a message only removes it', () => {
  const app = openFake();
  app.tutor.say('Saved.');
  app.click('Saved.');
  expect(app.tutor.model()).toMatchObject({ screen: 'welcome', state: { message: '' } });
});

test('the wheel scrolls the output, the help and a list', async () => {
  const app = await openStep(fakeLesson);
  for (let command = 0; command < 9; command++) await app.run(`echo ${command}`);
  app.type(wheelUp.repeat(2));
  expect(app.screen()).toContain('↑ 4 lines up');
  expect(app.screen()).not.toContain('echo 8');
  app.type(wheelUp.repeat(50) + wheelDown.repeat(50));
  expect(app.screen()).toContain('you said echo 8');
  await app.run('help');
  app.press('enter');
  app.type(wheelDown);
  expect(app.tutor.state.windowTop).toBe(2);
  app.type('qlessons\r');
  app.press('home');
  app.type(wheelDown);
  expect(app.tutor.state.homeRow).toBe(2);
});

test('dragging clicks nothing and says how to select text; `mouse` leaves the mouse to the terminal', async () => {
  const app = await openStep(fakeQuestion);
  const row =
    app
      .screen()
      .split('\n')
      .findIndex((each) => each.includes('kube-proxy')) + 1;
  app.type(`\x1b[<0;8;${row}M\x1b[<0;20;${row}m`);
  expect([app.calls, app.screen()]).toEqual([[], expect.stringContaining('To select text, hold Shift')]);
  await app.run('mouse');
  expect([app.hasMouse(), app.screen()]).toEqual([false, expect.stringContaining('The mouse now selects text')]);
  await app.run('mouse');
  expect(app.hasMouse()).toBe(true);
});
