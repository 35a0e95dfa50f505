import { expect, test, vi } from 'vitest';
import { textFor } from '../../../../../src/ui/tutor/app/text/text.ts';
import type { LessonSummary } from '../../../../../src/ui/tutor/modes/course/lesson-summary.ts';
import { placementSeries } from '../../../../../src/ui/tutor/modes/practice/placement.ts';
import { project, solved, summary } from '../lesson/summaries.ts';
import { attemptOn, nowMs, tinySkills } from './tiny-skills.ts';

const words = textFor('en').practice.placement;
const place = vi.fn();
const shown = (...skills: string[]) => skills.map((skill) => attemptOn(skill, 'unaided'));

function seriesOf(lessons: LessonSummary[] = [], laterMs = 0) {
  const heads = [{ id: 'inside-a-pod', skills: ['logs'] }] as never;
  const options = { heads, list: () => lessons, nextIncident: () => 'incident-1-1', nowMs: () => nowMs + laterMs };
  return placementSeries({ ...options, place }, tinySkills);
}

test.each([
  [[], '', 3_600_000, 'logs'],
  [[], 'exercise-logs', 0, 'rollouts'],
  [['logs'], '', 539_999, 'rollouts'],
  [['logs'], '', 540_000, undefined],
])('after %j, without "%s" and %i ms later, the placement asks for %s', (done, unproved, laterMs, skill) => {
  expect(seriesOf([], laterMs).next(shown(...done), new Set([unproved]))?.skill).toBe(skill);
});

test('only a task without help counts, and no task leads to its lesson', () => {
  const series = seriesOf();
  const counted = (['unaided', 'skipped', 'hint'] as const).map((outcome) =>
    series.counted(attemptOn('logs', outcome), 'en'),
  );
  expect([...counted, series.leadsToLessons]).toEqual([
    '**✓ Solved without help.**',
    words.skipped,
    words.helped,
    false,
  ]);
  expect(series.counted({ ...attemptOn('logs', 'hint'), hints: ['remark 1'] }, 'en')).toBe(words.corrected);
});

test('the placement saves the lessons that may be skipped, and where to begin', () => {
  seriesOf().keep?.(shown('logs'));
  expect(place).toHaveBeenLastCalledWith(['inside-a-pod'], { lesson: 'first-look', isExperienced: false });
});

const lessons = [solved('inside-a-pod'), summary('first-look', { isNext: true })];
const beginWith = '**Begin with “Title first-look”.**';

test.each([
  [[], [], [words.noneShown, words.nothingLocked]],
  [[], lessons, [beginWith, words.noneShown, words.nothingLocked]],
  [
    ['logs'],
    lessons,
    [beginWith, `${words.shown}\n\n- Skill logs`, `${words.placed('First steps 1 of 2')} ${words.nothingLocked}`],
  ],
])('a beginner who has shown %j is told where to begin', (skills, list, paragraphs) => {
  const page = seriesOf(list).lastPage(shown(...skills))('en');
  expect([page.paragraphs, page.following?.id, page.choices]).toEqual([paragraphs, list[1]?.id, undefined]);
});

test('an experienced user is offered the inside, an incident, an open project above level 1, and the lesson on a gap', () => {
  const list = [
    summary('first-secret'),
    summary('inside-a-pod', { level: 2 }),
    summary('press-enter', { isNext: true }),
    project('easy'),
    project('done', { level: 2, standing: 'solved' }),
    project('hard', { level: 2 }),
  ];
  const done = [...shown('logs', 'rollouts', 'services', 'resources'), attemptOn('secrets', 'skipped')];
  const { choices, following } = seriesOf(list).lastPage(done)('en');
  expect(choices?.options.map(({ id }) => id)).toEqual(['press-enter', 'incident-1-1', 'hard', 'first-secret']);
  expect(following).toEqual({ id: 'press-enter', title: 'begin: Title press-enter' });
  expect(seriesOf([solved('first-secret')]).lastPage(done)('en').choices?.options).toEqual([
    { id: 'incident-1-1', title: words.incident },
  ]);
});
