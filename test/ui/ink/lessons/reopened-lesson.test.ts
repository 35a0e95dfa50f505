import { expect, onTestFinished, test, vi } from 'vitest';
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
  await old?.observe();
  expect(reopened?.isContinuedElsewhere?.()).toBe(false);
});
