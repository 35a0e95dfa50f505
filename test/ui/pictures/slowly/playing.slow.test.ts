/** `slowly` at the prompt of a lesson. */

import { afterEach, beforeEach, expect, test } from 'vitest';
import { VARIATION } from '../../../support/sweep.ts';
import { type OpenTutor, openTutor } from '../../ink/open-tutor.ts';

let app: OpenTutor;
const hop = () => app.tutor.cluster.traffic().replayed;
const webPods = () => app.tutor.cluster.cluster().pods.filter(({ name }) => name.startsWith('web-')).length;

beforeEach(async () => {
  app = await openTutor(1, 'en', { lessonId: 'press-enter' });
  await app.settled();
  await app.run('kubectl apply -f web.yaml; sleep 3');
});
afterEach(() => {
  app.close();
  expect(app.bug()).toBeUndefined();
});

test('the cluster stands still while each hop shows its moment, and the arrows go back and forth', async () => {
  const { cluster } = app.tutor;
  await app.run('slowly');
  const moment = cluster.moment();
  await app.sees('1/4 You ask the API server');
  expect(app.screen()).toContain('next hop');
  expect([webPods(), hop()?.index, cluster.traffic().flying[0]?.from]).toEqual([0, 0, 'laptop']);
  app.press('enter', 'enter', 'enter');
  await app.sees('4/4 The ReplicaSet controller');
  expect([webPods(), cluster.moment(), app.tutor.state.lesson?.stepIndex]).toEqual([3, moment, 0]);
  app.press('left', 'left', 'left');
  await expect.poll(() => [hop()?.index, webPods()], { timeout: 60_000 }).toEqual([0, 0]);
  app.press('right', 'right', 'right', 'enter');
  await app.sees('Failures are left out');
  expect([hop(), app.tutor.state.isSlowly]).toEqual([undefined, false]);
  await expect.poll(() => cluster.moment().atUs).toBeGreaterThan(moment.atUs);
});

test.each([['esc'], ['ctrl+c'], [...'ls', 'enter'], ['f6']])('%s… ends it', VARIATION, async (...keys) => {
  await app.run('despacio');
  await app.sees('1/4');
  app.press(...keys);
  expect([hop(), app.tutor.state.isSlowly, webPods(), app.quits()]).toEqual([undefined, false, 3, 0]);
});

test('a step offers it like a command, and goes on after it', async () => {
  for (const line of ['next', '1', 'next']) await app.run(line);
  app.press('enter');
  expect(app.tutor.shell?.terminal.editor.line).toBe('slowly');
  app.press('enter');
  await app.sees('1/4');
  app.press('esc');
  expect(app.tutor.state.isSlowly).toBe(false);
  expect(app.screen()).not.toContain('Enter ▸ slowly');
});
