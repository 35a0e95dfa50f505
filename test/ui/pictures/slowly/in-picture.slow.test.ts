/** A step's replay and a typed `slowly` inside the pictures of a lesson. The tests share the lesson, so their order matters. */

import { afterAll, beforeAll, expect, test } from 'vitest';
import type { WorldProvider } from '../../../../src/ui/tutor/live-cluster/provider.ts';
import { VARIATION } from '../../../support/sweep.ts';
import { type OpenTutor, openTutor } from '../../ink/open-tutor.ts';
import { checkGoals } from '../../tutor/modes/lesson/watchers/check-goals.ts';
import { REPLAY_LESSON, writeReplayPack } from './replay-lesson.ts';

let app: OpenTutor;
const counter = /← (\d+)\/(\d+) →/;
const bothKeys = /Enter ▸ next hop +Esc ▸ skip the replay/;
const outcome = /Goal met|give no rank/;

const hop = () => Number(counter.exec(app.screen())?.[1]);
const hops = () => Number(counter.exec(app.screen())?.[2]);
const nowUs = () => (app.tutor.cluster as WorldProvider).world.now;

/** Lets real time pass in the tutor, without waiting for it. */
function pass(ms: number): void {
  for (let passed = 0; passed < ms; passed += 100) app.tutor.cluster.pass(100, 60_000);
}

function press(...keys: readonly string[]): void {
  for (const key of keys) {
    app.press(key);
    pass(200);
  }
}

function toLastHop(): void {
  while (hop() < hops()) press('enter');
}

async function open(): Promise<void> {
  app = await openTutor(1, 'en', { lessonId: REPLAY_LESSON }, {}, {}, [writeReplayPack()]);
  await app.settled();
  app.close();
}

/** Bets wrongly, and plays the replay of the election up to its last hop, when the goal is met. */
async function cutLeadersPower(): Promise<void> {
  app.click('the order of the flags');
  for (const line of ['next', 'fault inject power cp-3']) await app.run(line);
  pass(200);
  toLastHop();
  await expect
    .poll(
      async () => {
        await checkGoals(app.tutor.run);
        return app.tutor.run?.view('en').isStepDone;
      },
      { timeout: 60_000 },
    )
    .toBe(true);
}

beforeAll(open);
afterAll(() => expect(app.bug()).toBeUndefined());

test('a step replays its command beside its text and the output, waits for the reader, and rests on the last hop', async () => {
  await app.run('kubectl create configmap hello');
  pass(200);
  expect(app.screen()).toMatch(/← 1\/\d →.*Add an entry.*hello created/s);
  expect(app.screen()).toMatch(bothKeys);
  pass(40_000);
  expect(hop()).toBe(1);
  toLastHop();
  press('enter');
  expect(app.screen()).toMatch(/hello · committed.*← (\d)\/\1 →.*Enter ▸ return to the lesson/s);
});

test('after the end, the arrows go back and wait there, but move the cursor of a line that has text', () => {
  press('left', 'left');
  pass(10_000);
  expect(hop()).toBe(hops() - 2);
  expect(app.screen()).toMatch(bothKeys);
  press('a', 'left');
  expect([app.tutor.shell?.terminal.editor.cursor, hop()]).toEqual([0, hops() - 2]);
  expect(app.screen()).toContain('Enter ▸ run it');
  app.press('ctrl+k');
  app.click('→');
  pass(200);
  expect(hop()).toBe(hops() - 1);
});

test('Esc brings the live picture back, and ← the replay', () => {
  const left = hop();
  press('esc');
  expect(app.screen()).not.toMatch(counter);
  press('left');
  expect(hop()).toBe(left);
});

test('a command ends the replay, and one that concerns nothing in the picture plays none', async () => {
  await app.run('kubectl get namespace default');
  expect(app.tutor.state.isSlowly).toBe(false);
  press('left');
  expect(app.screen()).not.toMatch(counter);
});

test.each(['kubectl create configmap second', 'slowly'])(
  'after `%s`, the cluster stands still at a hop, Enter is the next hop, and at the last it ends the replay',
  async (line) => {
    await app.run(line);
    pass(200);
    const atUs = nowUs();
    pass(1_000);
    expect(nowUs()).toBe(atUs);
    press('enter');
    expect(hop()).toBe(2);
    toLastHop();
    expect(app.screen()).toContain('Enter ▸ end the replay');
    press('enter');
    expect([app.tutor.model().step, app.tutor.state.lesson?.stepIndex]).toEqual(['experiment', 0]);
  },
);

test('with the X-ray open, the word plays in the picture of the X-ray', async () => {
  for (const line of ['xray kube-apiserver', 'kubectl delete configmap hello --as robot']) await app.run(line);
  expect(app.tutor.state.isSlowly).toBe(false);
  await app.run('slowly');
  pass(500);
  expect(app.screen()).toMatch(/authentication.*← 1\/\d →/s);
});

test('the picture stays as it was while the command runs', async () => {
  await app.run('next');
  const scene = () => app.tutor.cluster.scene('en');
  const before = scene();
  const running = app.run('kubectl delete $(kubectl get pods -o name | head -1); sleep 20');
  while (app.tutor.shell?.terminal.isBusy) {
    expect(scene()).toBe(before);
    app.tutor.cluster.pass(1_000, 1);
    await new Promise((resolve) => setTimeout(resolve, 5));
  }
  await running;
  pass(200);
  expect(app.screen()).toMatch(/has 2.*← 1\/\d →/s);
});

test('the cluster follows the hops, so the replay does not wait for it', async () => {
  for (const line of ['next', 'ssh node-1 systemctl stop kubelet']) await app.run(line);
  const atUs = nowUs();
  pass(200);
  toLastHop();
  expect(nowUs() - atUs).toBeGreaterThan(40_000_000);
  press('enter');
  await app.run('kubectl get node node-1');
  expect(app.tutor.shell?.terminal.lastOutput).toContain('NotReady');
});

test('the met goal and the reply to a wrong bet come only when the replay has shown the new leader', async () => {
  await app.run('next');
  await cutLeadersPower();
  expect(app.screen()).not.toMatch(outcome);
  expect(app.tutor.state.lesson?.goals).toMatchObject([{ state: 'open' }]);
  press('enter');
  expect(app.screen()).toMatch(/┏ leader ━*┓.*give no rank.*Goal met/s);
});

test('a film at rest gives way when the mechanism has news', () => {
  pass(14_000);
  expect(app.screen()).toMatch(counter);
  (app.tutor.cluster as WorldProvider).world.inject({
    type: 'fault',
    heal: false,
    fault: { kind: 'power', host: 'cp-2' },
  });
  pass(3_000);
  expect(app.screen()).not.toMatch(counter);
});

test('a learner who skips the replay gets the reply at once', VARIATION, async () => {
  expect(app.bug()).toBeUndefined();
  await open();
  for (const line of ['next', 'next', 'next']) await app.run(line);
  await cutLeadersPower();
  expect(app.screen()).not.toMatch(outcome);
  app.press('esc');
  expect(app.screen()).toContain('give no rank');
});

test.each([
  ['before its first hop', 0],
  ['at its first hop', 200],
])('a replay that is skipped %s brings the cluster to its last hop', VARIATION, async (_, watchedMs) => {
  await open();
  for (const line of ['next', 'next', 'ssh node-1 systemctl stop kubelet']) await app.run(line);
  const atUs = nowUs();
  pass(watchedMs);
  press('esc');
  expect(app.screen()).not.toMatch(counter);
  expect(nowUs() - atUs).toBeGreaterThan(40_000_000);
});
