/** A careless beginner always finds a way on the screen. */
import { expect, onTestFinished, test } from 'vitest';
import { openTutor } from '../open-tutor.ts';

async function openInsideAPod() {
  const app = await openTutor(1, 'en', { lessonId: 'inside-a-pod' });
  onTestFinished(app.close);
  await app.sees(/ 1\/\d+ · /);
  await app.settled();
  await app.nextStep();
  return app;
}

test('an open quote names its way out, a failed command stays on offer, and an error is explained every time', async () => {
  const app = await openInsideAPod();
  await app.run("I don't understand");
  expect(app.screen()).toContain('is still open, so bash waits for more. Ctrl-C cancels.');
  await app.run('hint');
  expect(app.screen()).toContain('went into the unfinished command');
  app.press('ctrl+c');
  await app.sees('Enter ▸ kubectl describe pod web');

  await app.run('');
  await app.run('b');
  expect(app.screen()).toMatch(/Did you mean .?kubectl describe pod web[\s\S]*Enter ▸ kubectl describe pod web/);

  await app.run('kubectl get pod nothing');
  expect(app.screen()).toContain('There is no Pod');
  await app.run('clear');
  await app.run('kubectl get pod nothing');
  expect(app.screen()).toContain('There is no Pod');
  expect(app.tutor.options.lessons.explained?.()).toEqual(['underlinedTerms']);
}, 60_000);

test('in a container Enter offers exit first, and a prediction that was never tried gets its verdict', async () => {
  const app = await openInsideAPod();
  // Another spelling counts as the step's command, and a question gets the form that an earlier lesson has taught.
  await app.run('k describe po/web -n default');
  expect(app.tutor.state.reading.ran).toEqual([0]);
  await app.run('how do I delete a pod?');
  expect(app.screen()).toContain('kubectl delete pod NAME');
  await app.run('kubectl exec -it web -- sh');
  while (!app.tutor.state.lesson?.question) await app.nextStep();
  await app.run('1');
  await app.run('');
  expect(app.screen()).toContain('Enter ▸ exit');
  await app.run('sh crash.sh');
  expect(app.screen()).toMatch(/is on the laptop, not here[\s\S]*Enter ▸ exit/);
  await app.run('');
  await app.run('');
  expect(app.screen()).toContain('Enter ▸ sh crash.sh');
  await app.nextStep();
  expect(app.screen()).toMatch(/Your bet gets no mark/);
}, 60_000);

test('`goal` says what each open goal has found, also where the screen has room for only one finding', async () => {
  const app = await openTutor(1, 'en', { lessonId: 'grand-opening' });
  onTestFinished(app.close);
  await app.sees(/ 1\/\d+ · /);
  while (app.tutor.state.lesson?.kind !== 'do') await app.nextStep();
  await app.sees(/○ Goal: [\s\S]*Now: /);
  app.resize(80, 60);
  await app.run('goal');
  const open = app.tutor.state.lesson.goals.filter(({ state }) => state === 'open');
  expect(open.length).toBeGreaterThan(1);
  const [, listed = ''] = app.screen().split('Goals:');
  expect(listed.split('──')[0]?.match(/Now:/g)).toHaveLength(open.length);
}, 60_000);
