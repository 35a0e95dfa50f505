/** What a learner sees on the lesson screen at 80×24. */
import { expect, onTestFinished, test } from 'vitest';
import { VARIATION } from '../../../support/sweep.ts';
import { openTutor } from '../open-tutor.ts';

async function open(lessonId: string, step = 0, speed = 1) {
  const app = await openTutor(speed, 'en', { lessonId });
  onTestFinished(app.close);
  await app.settled();
  for (let index = 0; index < step; index++) await app.nextStep();
  const toLastPage = () => app.tutor.send({ type: 'page.turned', page: Number.POSITIVE_INFINITY });
  return { ...app, toLastPage };
}

test('Enter alone leads from the first step to the next lesson, and never past a question or a goal', async () => {
  const app = await open('first-look', 0, 10);
  await app.run('');
  expect(app.screen()).toMatch(/laptop:~\$ kubectl get deployment web/);
  await app.run('');
  await app.run('');
  const answer = async (step: number) => {
    await app.run('');
    expect(app.screen()).toContain(`${step}/6 · `);
    await app.run('1');
    await app.run('');
  };
  await answer(2);
  await app.run('');
  app.press('ctrl+u');
  await app.run('kubectl get pods');
  expect(app.screen()).toContain('Enter ▸ kubectl scale deployment web --replicas=3');
  await app.run('kubectl scale deployment web --replicas=3');
  await app.sees('✓ Solved');
  await app.run('');
  await answer(4);
  // The replay needs time between two keys.
  const goOn = async () => {
    if (!app.screen().includes('Lesson complete')) await app.run('');
    return app.screen();
  };
  await expect.poll(goOn, { interval: 100, timeout: 120_000 }).toContain('Lesson complete');
  await app.sees(/After your change: \$ kubectl get deployment web\n.*NAME.*\n.*web +3\/3[\s\S]*Enter ▸ see what you/);
  app.tutor.shell?.tell({ tone: 'info', markdown: 'A remark on the cause.' });
  await app.run('');
  expect(app.screen()).not.toContain('▌');
  expect(app.screen()).toMatch(
    /You declare how many pods[\s\S]*●○{20} +1 of 21[\s\S]*Enter ▸ next lesson: Your first pod/,
  );
  await app.run('');
  expect(app.screen()).toMatch(/Your first pod .* 1\/\d · help/);
});

test('the question stays in view after its command has run, and a digit answers it', async () => {
  const app = await open('first-rollout', 3);
  app.toLastPage();
  const options = app.screen().match(/^ +\d {2}\S.*$/gm) ?? [];
  expect(options.length).toBeGreaterThan(2);
  await app.run('');
  await app.run('');
  await app.run('kubectl describe nodes');
  for (const option of options) expect(app.screen()).toContain(option);
  await app.run('2');
  expect(app.tutor.state.lesson?.question?.chosen).toBe(app.tutor.state.lesson?.question?.options[1]?.id);
  expect(app.screen()).not.toContain('command not found');
});

test('a fix that leaves the lamp dark keeps the goal open and says why, until it is undone', async () => {
  const app = await open('quiet-crash', 4);
  app.toLastPage();
  await app.run(
    `kubectl patch deployment lighthouse -p '{"spec":{"template":{"spec":{"containers":[{"name":"lamp","command":["sleep","infinity"]}]}}}}'`,
  );
  await app.run('sleep 60');
  await app.sees(/✗ .*\n?.*dark/);
  expect(app.screen()).toContain('○ Goal: The lamp');
  expect(app.screen()).not.toContain('Solved');
  await app.run('undo');
  await expect.poll(app.screen, { timeout: 60_000 }).not.toMatch(/✗ .*\n?.*dark/);
});

test('a repair at the first step is noticed, and `next` takes it to the last page', VARIATION, async () => {
  const app = await open('first-look');
  await app.run('kubectl scale deployment web --replicas=3; sleep 10');
  await app.sees('Your experiment meets the goals');
  await app.run('next');
  await app.sees(/Lesson complete.* 6\/6 · /);
});

test('the last step shows the cause and how it works, `more` the rest, and `back` returns', async () => {
  const app = await open('quiet-crash', 5);
  expect(app.screen()).toMatch(/Somebody removed a loop.*How it works/s);
  expect(app.screen()).toContain('back to the open task');
  await app.run('more');
  expect(app.screen()).toContain('Then and now');
  await app.run('back');
  expect(app.screen()).toContain('Somebody removed a loop');
  await app.run('');
  expect(app.screen()).toContain('5/6 · ');
});

test('a goal that has been true from the start opens when it is violated', VARIATION, async () => {
  const app = await open('all-restart', 1);
  await app.sees(/○ Goal: Three pods of cafe.*\n.*Now: (No pod|Only \d of the 3 pods) of cafe/);
  expect(app.screen()).toContain('= Goal: orders stays');
  await app.run('kubectl scale deployment orders --replicas=1; sleep 5');
  await app.sees('○ Goal: orders stays');
});
