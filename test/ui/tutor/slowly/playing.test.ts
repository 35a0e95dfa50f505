/** `slowly` at the prompt of a lesson. */
import { afterEach, beforeEach, expect, test } from 'vitest';
import { type OpenTutor, openTutor } from '../../ink/open-tutor.ts';

let tutor: OpenTutor;
const beat = () => tutor.session.cluster.traffic().beat;
const webPods = () => tutor.session.cluster.cluster().pods.filter(({ name }) => name.startsWith('web-')).length;

beforeEach(async () => {
  tutor = await openTutor(1, 'en', { lessonId: 'press-enter' });
  await tutor.settled();
  await tutor.run('kubectl apply -f web.yaml; sleep 3');
});
afterEach(() => {
  tutor.close();
  expect(tutor.bug()).toBeUndefined();
});

test('the cluster stands still while each beat shows its moment, and Enter goes on', async () => {
  const { cluster } = tutor.session;
  await tutor.run('slowly');
  const moment = cluster.moment();
  await tutor.sees('1/4 You ask the API server');
  expect(tutor.screen()).toContain('next hop');
  expect([webPods(), beat()?.index, cluster.traffic().flying[0]?.from]).toEqual([0, 0, 'laptop']);
  tutor.press('enter', 'enter', 'enter');
  await tutor.sees('4/4 The ReplicaSet controller');
  expect([webPods(), cluster.moment(), tutor.session.state.lesson?.stepIndex]).toEqual([3, moment, 0]);
  await tutor.sees('Failures are left out');
  expect([beat(), tutor.session.state.isSlowly]).toEqual([undefined, false]);
  await expect.poll(() => cluster.moment().atUs).toBeGreaterThan(moment.atUs);
});

test.each([['esc'], ['ctrl+c'], [...'ls', 'enter'], ['f6']])('%s… ends it', async (...keys) => {
  await tutor.run('despacio');
  await tutor.sees('1/4');
  tutor.press(...keys);
  expect([beat(), tutor.session.state.isSlowly, webPods(), tutor.quits()]).toEqual([undefined, false, 3, 0]);
});

test('a step offers it like a command, and goes on after it', async () => {
  for (const line of ['next', '1', 'next']) await tutor.run(line);
  tutor.press('enter');
  expect(tutor.session.shell?.terminal.editor.line).toBe('slowly');
  tutor.press('enter');
  await tutor.sees('1/4');
  tutor.press('esc');
  expect(tutor.session.scene().step).toMatch(/read|page/);
});
