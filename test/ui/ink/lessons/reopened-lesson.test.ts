import { expect, onTestFinished, test, vi } from 'vitest';
import { checkGoals } from '../../tutor/modes/lesson/watchers/check-goals.ts';
import { fakeLesson } from '../fake-cluster.ts';
import { openStep } from '../open-fake.ts';
import { openTutor } from '../open-tutor.ts';

test('a check that ends after its lesson was opened again does not save over the new run', {
  timeout: 60_000,
}, async () => {
  const app = await openTutor(1, 'en', { lessonId: 'first-look' });
  await app.settled();
  app.close();
  const old = app.tutor.run;
  const reopened = await app.tutor.options.lessons.start('first-look');
  old?.next();
  const later = vi.spyOn(performance, 'now').mockReturnValue(performance.now() + 600_000);
  onTestFinished(() => later.mockRestore());
  await checkGoals(old);
  expect(reopened?.isContinuedElsewhere?.()).toBe(false);
});

test('the last page repeats no verdict that the learner has read before the lesson was opened again', async () => {
  const app = await openStep({ ...fakeLesson, stepIndex: 2, verdicts: [] });
  const wrong = { isPrediction: true, answer: 'the members', isRight: false, seen: '' };
  const verdicts = [
    { ...wrong, step: 0, shownAt: 1, chosen: 'the earlier bet' },
    { ...wrong, step: 2, shownAt: 3, chosen: 'the later bet' },
  ];
  app.change({ stepIndex: 3, verdicts });
  const printed = JSON.stringify(app.tutor.shell?.terminal.scrollback.lines);
  expect([printed.includes('the earlier bet'), printed.includes('the later bet')]).toEqual([false, true]);
});
