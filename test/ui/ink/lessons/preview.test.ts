import { expect, onTestFinished, test } from 'vitest';
import { previewOfLesson } from '../../../../src/ui/tutor/modes/lesson/view/lesson-preview.ts';
import { emptyProgress } from '../../../../src/ui/tutor/saving/progress/progress-file.ts';
import { lessons } from '../../../lessons/all-lessons.ts';
import { type OpenTutor, openTutor } from '../open-tutor.ts';

/** @returns the rows between the header and the last row, at two sizes */
function rowsOf(app: OpenTutor): string[] {
  return [
    { width: 140, height: 36 },
    { width: 80, height: 24 },
  ].flatMap(({ width, height }) => {
    app.resize(width, height);
    return app.screen().replaceAll('▸', ' ').split('\n').slice(1, -1);
  });
}

test('a lesson shows its text at once and in its final place, and keeps what is typed meanwhile', async () => {
  const app = await openTutor(1, 'en', { lessonId: 'first-pod' });
  onTestFinished(app.close);
  expect(app.screen()).toMatch(/^ Your first pod[\s\S]*Preparing the cluster/);
  const early = rowsOf(app).map((row) => row.trimEnd());
  expect(early.join('').length).toBeGreaterThan(100);
  app.type('ls');
  await app.sees('laptop:~$ ls');
  expect(rowsOf(app).map((row, index) => row.slice(0, early[index]?.length))).toEqual(early);
}, 120_000);

test('the preview of a lesson is the step where it was left, and that of a project is its first open stage', () => {
  const lessonOf = (id: string) => lessons.find((lesson) => lesson.id === id)!;
  const textAt = (id: string, place: object) =>
    previewOfLesson(lessonOf(id), {
      ...emptyProgress,
      lessons: { [id]: { step: 0, done: false, unaided: [], ...place } },
    }).text.es;
  const { steps, texts } = lessonOf('first-pod');
  const stepId = steps.find(({ goals }) => goals.length > 0)!.id;
  expect(textAt('first-pod', { stepId })).toBe(texts.es.steps[stepId]);
  expect(textAt('first-pod', { step: 99 })).toBe(texts.es.summary);
  const cafe = lessonOf('my-cafe');
  const [first, second = ''] = cafe.project!.stages.map(({ id }) => id);
  expect(textAt('my-cafe', { passed: [first] })).toBe(cafe.texts.es.before?.[second] ?? cafe.texts.es.steps[second]);
});
