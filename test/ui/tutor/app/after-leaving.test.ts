import { expect, test, vi } from 'vitest';
import { goOnAfterLeaving } from '../../../../src/ui/tutor/app/after-leaving.ts';
import { emptyOverview } from '../../../../src/ui/tutor/modes/practice/empty-overview.ts';
import { LessonList } from '../../../../src/ui/tutor/modes/workspaces/lesson-list.ts';
import { fakeLessons } from '../../ink/fake-cluster.ts';
import { inMode } from '../modes/lesson/in-mode.ts';
import { stubTutor } from '../stub-tutor.ts';

test('a talk from the list ends when it is left', () => {
  const { calls, tutor } = stubTutor(() => ({ state: { arrangement: 'present' } }));
  goOnAfterLeaving(tutor, { lesson: undefined, series: undefined }, tutor.lessonList, () => calls.push('end'));
  expect(calls).toEqual([{ type: 'screen.opened', screen: 'list' }, 'end', 'talk.ended']);
});

test("a review leads back to the exam's result", () => {
  const { calls, tutor } = stubTutor();
  goOnAfterLeaving(tutor, { lesson: inMode('review') as never, series: undefined }, tutor.lessonList);
  expect(calls).toEqual([{ type: 'screen.opened', screen: 'examResult' }]);
});

test.each([
  ['projects', 'a', false, 'a'],
  ['projects', 'a', true, 'b'],
  ['projects', 'unlisted', false, undefined],
  ['practice', 'unlisted', true, undefined],
  ['present', 'a', false, undefined],
])('the list %s, after the lesson %s (finished: %s), selects %s', (arrangement, id, isFinished, selected) => {
  const ids = ['a', 'b'];
  const list = () =>
    ids.map((each) => ({ ...fakeLessons[0], id: each, track: 'projects', standing: 'new', isNext: false, stages: {} }));
  const lessonList = new LessonList({ list } as never);
  const { tutor } = stubTutor(() => ({ lessonList, model: { overview: () => emptyOverview }, state: { arrangement } }));
  const send = vi.spyOn(tutor, 'send');
  goOnAfterLeaving(
    tutor,
    { lesson: { ...inMode('lesson'), id, isFinished } as never, series: undefined },
    tutor.lessonList,
  );
  const arranged = send.mock.calls.flat().find(({ type }) => type === 'list.arranged');
  expect(arranged).toEqual(selected && expect.objectContaining({ arrangement, row: ids.indexOf(selected) }));
});
