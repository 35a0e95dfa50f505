import { expect, test, vi } from 'vitest';
import { LessonList } from '../../../../../src/ui/tutor/modes/workspaces/lesson-list.ts';
import { inMode, inProject, inSeries } from '../lesson/in-mode.ts';

const route = { number: 2, title: 'Door', after: 's1', offeredBy: ['one'] };
const listWith = (missing?: string) =>
  new LessonList({
    list: () => [
      { id: 'cafe', title: 'Café', stages: { route: { ...route, missing } } },
      { id: 'two', title: 'Two' },
    ],
  } as never);

test.each([
  [{ id: 'one', isFinished: true }, undefined, { id: 'cafe', title: 'Café, stage 2: Door', declinedBy: 'skip' }],
  [{ id: 'one', isFinished: true }, 'two', undefined],
  [{ id: 'one', isStepDone: true }, undefined, undefined],
  [
    { id: 'cafe', isStepDone: true, ...inProject({ stageId: 's1' }) },
    'two',
    { id: 'two', title: 'Two', declinedBy: 'next' },
  ],
  [{ id: 'cafe', isStepDone: false, ...inProject({ stageId: 's1' }) }, 'two', undefined],
])('after %j, with the lesson %s missing, the route turns to %j', (view, missing, turn) => {
  expect(listWith(missing).turnAfter({ ...inMode('lesson'), ...view } as never, { language: 'en' } as never)).toEqual(
    turn,
  );
});

test.each([
  [{ id: 'incident-1-1', ...inSeries({ following: { id: 'own' } }) }, 'own'],
  [{ id: 'incident-1-1', ...inMode('review') }, undefined],
  [{ id: 'incident-1-1' }, expect.stringMatching(/^incident-/)],
])('%j is followed by %s', (view, id) => {
  expect(listWith().after({ ...inMode('lesson'), ...view } as never, { language: 'en' } as never)?.id).toEqual(id);
});

test('the list is read again only in another language, or after the progress has changed', () => {
  const list = vi.fn((_language: string) => []);
  const lessons = new LessonList({ list } as never);
  for (const language of ['en', 'en', 'es'] as const) lessons.all(language);
  lessons.invalidate();
  lessons.all('es');
  expect(list.mock.calls.flat()).toEqual(['en', 'es', 'es']);
});
