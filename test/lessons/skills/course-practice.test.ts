/** The daily practice brings back the lessons that were played, keeps the promises of their last pages, and brings nothing else. */
import { describe, expect, test } from 'vitest';
import { CHAPTERS, FIRST_STEPS, MECHANISMS, OPENERS } from '../../../src/lessons/format/lesson/course.ts';
import { type Attempt, attemptsIn, type Outcome, withAttempts } from '../../../src/lessons/skills/attempt.ts';
import { totalMinutes } from '../../../src/lessons/skills/day.ts';
import { isTaughtBy } from '../../../src/lessons/skills/taught.ts';
import { skillMapOf } from '../../../src/ui/tutor/modes/home/skills/skill-map.ts';
import { describeEnd } from '../../../src/ui/tutor/modes/lesson/view/lesson-end.ts';
import { overviewOf } from '../../../src/ui/tutor/modes/practice/overview.ts';
import type { Progress } from '../../../src/ui/tutor/saving/progress/progress-file.ts';
import { lessons } from '../all-lessons.ts';
import {
  afterLesson,
  afterLessons,
  attemptAt,
  guesses,
  knowsAll,
  live,
  NO_PROGRESS,
  planOn,
  skills,
  standingsOn,
  timeOf,
} from './scripted-learner.ts';

const course = CHAPTERS.flatMap((chapter) => chapter.lessons);
const partTwo = course.filter((id) => !FIRST_STEPS.lessons.includes(id));
const days: readonly (readonly [string, readonly string[]])[] = [
  ...CHAPTERS.map(({ id, lessons: own }) => [id, own] as const),
  ['the first 14 lessons of Part 2', partTwo.slice(0, 14)],
  ['Part 2', partTwo],
  ['the whole course', course],
];
const outcomes: readonly Outcome[] = ['unaided', 'hint', 'offered', 'wrong', 'solution'];

const skillsOf = (id: string) => lessons.find((lesson) => lesson.id === id)?.skills ?? [];
const standingOf = (progress: Progress, day: number, id: string) =>
  standingsOn(progress, day).find(({ skill }) => skill.id === id);

/** @returns the last page of the lesson that was solved last on day 0 */
function lastPageOf(progress: Progress, id: string): string {
  const attempt = attemptsIn(progress).findLast((each) => each.id === id)!;
  return describeEnd({ steps: [] }, attempt, standingsOn(progress, 0), 'en');
}

describe.each(days)('after %s in one day', (_, ids) => {
  test.each(outcomes)(
    'with the outcome %s, the next day keeps each promise, and begins with the openers',
    (outcome) => {
      let progress = NO_PROGRESS;
      const promised = ids.flatMap((id, index) => {
        progress = afterLesson(progress, id, 0, outcome, index);
        const page = lastPageOf(progress, id);
        return page.includes('tomorrow') ? skills.filter(({ title }) => page.includes(`“${title.en}”`)) : [];
      });
      const plan = planOn(progress, 1);
      const planned = plan.map(({ skill }) => skill);
      const ofOpeners = ids.filter((id) => OPENERS.includes(id)).flatMap(skillsOf);
      expect(planned).toEqual(expect.arrayContaining(promised.map(({ id }) => id)));
      expect(planned.slice(0, ofOpeners.length).sort()).toEqual(ofOpeners.toSorted());
      expect(totalMinutes(plan)).toBeLessThanOrEqual(10);
      const { weakest } = skillMapOf(overviewOf(progress, skills, timeOf(1)), [], 'en');
      const first = [...new Set(planned)].slice(0, weakest.length);
      expect(weakest.slice(0, first.length).map(({ id }) => id)).toEqual(first);
    },
  );

  test.each(Object.entries({ knowsAll, guesses }))(
    'a learner who %s gets only taught exercises for a month',
    (_, script) => {
      const played = live(afterLessons(ids), script, 30).flatMap(({ plan }) => plan);
      expect(played.filter((exercise) => !isTaughtBy(exercise, ids))).toEqual([]);
    },
  );

  test('each skill that the map calls due comes within two weeks', () => {
    const progress = afterLessons(ids);
    const played = live(progress, knowsAll, 14).flatMap(({ plan }) => plan.map(({ skill }) => skill));
    const due = standingsOn(progress, 1).flatMap(({ skill, state }) => (state === 'due' ? [skill.id] : []));
    expect(due.filter((id) => !played.includes(id))).toEqual([]);
  });
});

test('with one lesson a day, each lesson of the course comes back on the next day', () => {
  const plans = live(NO_PROGRESS, knowsAll, course.length + 1, course).map(({ plan }) => plan);
  const isBack = (id: string, index: number) => plans[index + 1]?.some(({ skill }) => skillsOf(id).includes(skill));
  expect(course.filter((id, index) => !isBack(id, index))).toEqual([]);
});

test.each(MECHANISMS.map(({ id, lessons: own }) => [id, own] as const))(
  'the opener %s promises tomorrow, and its chapter is enough to make its first skill solid',
  (id, own) => {
    expect(lastPageOf(afterLessons([id]), id)).toContain('tomorrow');
    expect(planOn(afterLessons([id]), 1)[0]).toSatisfy(
      (first) => first.kind === 'prediction' && isTaughtBy(first, [id]),
    );
    const states = live(afterLessons(own), knowsAll, 14).map(
      ({ progress }, index) => standingOf(progress, index + 1, skillsOf(id)[0]!)?.state,
    );
    expect(states).toContain('solid');
  },
);

test('each lesson of the course claims only skills with an exercise that has been taught by then', () => {
  const untaught = course.flatMap((id, index) => {
    const progress = afterLessons(course.slice(0, index + 1));
    return skillsOf(id).flatMap((skill) => (standingOf(progress, 1, skill)?.state === 'due' ? [] : `${id}: ${skill}`));
  });
  expect(untaught).toEqual([]);
});

describe('a skill without its lesson', () => {
  const at = new Date(timeOf(0)).toISOString();
  const withOnly = (attempt: Attempt) => withAttempts(NO_PROGRESS, [attempt]);
  const exam = (outcome: Outcome) => withOnly({ id: 'exam-helm', kind: 'exam', skills: ['helm'], at, outcome });

  test('is not practised after a miss in an exam, and has no due day', () => {
    expect(planOn(exam('wrong'), 1)).toEqual([]);
    expect(standingOf(exam('wrong'), 1, 'helm')).toMatchObject({ state: 'learning', dueInDays: undefined });
  });

  test('is practised after a success in an exam, and after the learner has asked for it', () => {
    const [asked] = skills.find(({ id }) => id === 'helm')!.exercises;
    for (const progress of [exam('unaided'), withOnly(attemptAt(asked!, 'solution', timeOf(0)))])
      expect(planOn(progress, 30)[0]?.skill).toBe('helm');
  });

  test('is new again if only a saved attempt at a lesson names it', () => {
    const saved = withOnly({ id: 'first-pod', kind: 'lesson', skills: ['pods', 'helm'], at, outcome: 'wrong' });
    expect(['pods', 'helm'].map((id) => standingOf(saved, 1, id)?.state)).toEqual(['learning', 'new']);
  });

  test('gets no promise from a lesson that only uses it', () => {
    expect(lastPageOf(afterLessons(['two-hours-late']), 'two-hours-late')).not.toContain('back');
  });
});

test('a skill with only a prediction comes less and less often', () => {
  const played = live(afterLessons(['controllers']), knowsAll, 30).flatMap(({ plan }) => plan);
  expect(played.length).toBeGreaterThan(1);
  expect(played.length).toBeLessThan(6);
});
