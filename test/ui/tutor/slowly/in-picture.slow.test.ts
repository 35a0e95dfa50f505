/** `slowly` inside the pictures of the lesson `etcd`. The tests share the lesson, so their order matters. */
import { afterAll, beforeAll, expect, test } from 'vitest';
import type { WorldProvider } from '../../../../src/ui/tutor/cluster/provider.ts';
import { type OpenTutor, openTutor } from '../../ink/open-tutor.ts';

let app: OpenTutor;
const counter = /← \d+\/\d+ →/;

/** Lets real time pass in the tutor, without waiting for it. */
function pass(ms: number): void {
  for (let passed = 0; passed < ms; passed += 100) app.tutor.cluster.pass(100, 60_000);
}

async function open(): Promise<void> {
  app = await openTutor(1, 'en', { lessonId: 'etcd' });
  await app.settled();
  app.close();
}

/** Plays the step `elect` until its goal is met, in the middle of its replay. */
async function cutLeadersPower(): Promise<void> {
  for (const line of ['next', 'fault inject power cp-3']) await app.run(line);
  pass(3_000);
  expect(app.screen()).toMatch(/cp-3 powered off.*┏ preCandidate ┓.*Each waits a random 1–2 s/s);
  // The replay waits at this beat, however long the check of the goal takes.
  app.press('right');
  await expect
    .poll(
      async () => {
        pass(1_000);
        await app.tutor.run?.observe();
        app.tutor.refresh();
        return app.tutor.state.lesson?.isStepDone;
      },
      { timeout: 60_000 },
    )
    .toBe(true);
}

beforeAll(open);
afterAll(() => expect(app.bug()).toBeUndefined());

test('a step replays its command by itself, beside its text and the output, and rests on the last moment', async () => {
  await app.run('kubectl create configmap hello');
  const { atUs } = app.tutor.cluster.moment();
  pass(300);
  expect(app.screen()).toMatch(/Add one, and watch.*← 1\/\d →.*hello created.*skip the replay/s);
  pass(16_000);
  expect(app.screen()).toMatch(/hello · committed.*← (\d)\/\1 →.*Enter ▸ next step/s);
  expect(app.tutor.cluster.moment().atUs).toBeGreaterThan(atUs + 15_000_000);
});

test('the arrows go back and wait there, but move the cursor of a line that has text', () => {
  app.press('left', 'left', 'left');
  pass(5_000);
  const [place] = counter.exec(app.screen()) ?? [];
  expect(app.screen()).toMatch(/□ \d+ put configmaps\/default\/hello/);
  app.press('a', 'left');
  pass(200);
  expect([app.tutor.shell?.terminal.editor.cursor, counter.exec(app.screen())?.[0]]).toEqual([0, place]);
  app.press('ctrl+k');
  app.click('→');
  pass(200);
  expect(app.screen()).toContain('a majority, and commits it');
});

test('Esc brings the live picture back, and a command that concerns nothing in it plays nothing', async () => {
  app.press('esc');
  await app.run('kubectl get namespace default');
  pass(500);
  expect(app.screen()).not.toMatch(counter);
  expect(app.screen()).toContain('visitors ■');
});

test('the word plays in the same picture, and stops the cluster meanwhile', async () => {
  await app.run('slowly');
  const moment = app.tutor.cluster.moment();
  pass(500);
  app.press('enter');
  pass(200);
  expect(app.screen()).toMatch(/etcd · term.*← 2\/\d →/s);
  expect(app.tutor.cluster.moment()).toEqual(moment);
});

test('with the X-ray open, it plays in the picture of the X-ray', async () => {
  for (const line of ['xray kube-apiserver', 'kubectl delete configmap hello --as robot', 'slowly'])
    await app.run(line);
  pass(500);
  expect(app.screen()).toMatch(/who are you\?.*← 1\/\d →/s);
});

test('the statechart steps through an election', async () => {
  await app.run('next');
  app.click('the order of the members');
  await cutLeadersPower();
  expect(app.screen()).toContain('← 3/6 → Pre-vote: cp-2 hears no leader either');
});

test('the met goal and the reply to a wrong bet come only when the replay has shown the new leader', () => {
  expect(app.screen()).toContain('skip the replay');
  expect(app.screen()).not.toMatch(/Goal met|give them no rank/);
  for (let beat = 3; beat < 6; beat++) {
    app.press('right');
    pass(2_500);
  }
  expect(app.screen()).toMatch(/┏ leader ┓.*← 6\/6 →.*Goal met/s);
  expect(app.screen()).toContain('give them no rank');
});

test('a film at rest gives way when the mechanism has news', () => {
  pass(14_000);
  expect(app.screen()).toMatch(counter);
  (app.tutor.cluster as WorldProvider).world.inject({
    type: 'fault',
    heal: false,
    fault: { kind: 'power', host: 'cp-2' },
  });
  pass(1_000);
  expect(app.screen()).not.toMatch(counter);
});

test('a learner who skips the replay gets the reply at once', async () => {
  expect(app.bug()).toBeUndefined();
  await open();
  for (const line of ['kubectl create configmap hello', 'next']) await app.run(line);
  app.click('the order of the members');
  await cutLeadersPower();
  expect(app.screen()).not.toContain('give them no rank');
  app.press('esc');
  expect(app.screen()).toContain('give them no rank');
});
