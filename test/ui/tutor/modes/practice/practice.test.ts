import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import type { Attempt, Outcome } from '../../../../../src/lessons/skills/attempt.ts';
import { EXERCISE_FOLDER } from '../../../../../src/lessons/skills/exercise-yaml.ts';
import type { TextPage } from '../../../../../src/ui/tutor/modes/course/text-page.ts';
import type { OpenExercise } from '../../../../../src/ui/tutor/modes/practice/exercise-view.ts';
import type { OwnOptions } from '../../../../../src/ui/tutor/modes/practice/options.ts';
import { PracticeSeries } from '../../../../../src/ui/tutor/modes/practice/practice.ts';
import { both } from '../../../../support/both-languages.ts';
import { memoryFiles } from '../../../../support/memory-platform.ts';
import { attemptOn, nowMs, overviewAfter, progressAfter, tinySkills } from './tiny-skills.ts';

// The proofs in the background wait for a timer.
beforeEach(() => void vi.useFakeTimers({ toFake: ['setTimeout'] }));
afterEach(() => void vi.useRealTimers());

/** The drill of `pods` has no file, so it cannot be proved. */
const exercises = ['logs', 'rollouts', 'services'].map((skill) => ({
  id: `exercise-${skill}`,
  path: skill,
  text: JSON.stringify({
    ...{
      title: both(skill),
      text: both('Write a file.'),
      hints: [both('Hint.')],
      note: both('Note.'),
      picture: ['control-plane'],
    },
    ...{
      skills: [skill],
      lesson: 'first-pod',
      minutes: 1,
      cluster: 'bare',
      settle: '1s',
      solutions: ['echo yes > done'],
    },
    goals: {
      done: {
        ...both('It exists.'),
        check: { file: { host: 'laptop', path: '/root/done', has: 'yes' }, stableFor: '1s' },
      },
    },
  }),
}));

/** What outlasts a tutor. */
const newDisk = () => ({ files: memoryFiles(), attempts: [] as Attempt[], nowMs });

function practising(skills: string[], outcome: Outcome = 'unaided', disk = newDisk()) {
  const today = skills.map((skill) => ({ ...tinySkills.find(({ id }) => id === skill)!.exercises[0]!, seed: 1 }));
  const [opened, place, onPreview] = [
    [] as (Pick<OpenExercise, 'exercise' | 'frame'> & OwnOptions)[],
    vi.fn(),
    vi.fn(),
  ];
  const practice = new PracticeSeries(
    {
      files: {
        ...disk.files,
        asset: (name) => (name === EXERCISE_FOLDER.asset ? JSON.stringify(exercises) : undefined),
      },
      progressPath: '/state/progress.json',
      heads: ['first-pod', 'inside-a-pod'].map((id) => ({ id, skills: [], texts: { en: { title: id } } })) as never,
      ...{ list: () => [], nextIncident: () => '', nowMs: () => disk.nowMs, progress: () => progressAfter([]), place },
      overview: () => ({ ...overviewAfter(disk.attempts), today }),
      async open(_lesson, own) {
        const { exercise, frame } = own.extension as OpenExercise;
        opened.push({ ...own, exercise, frame });
        return { giveUp: () => attemptOn(exercise.skill, outcome) } as never;
      },
    },
    {},
  );
  const next = (id: string, isContinued = true) =>
    practice.next(id, { isContinued, language: 'en', cluster: () => ({}) as never, onPreview }) as Promise<TextPage>;
  return { next, onPreview, opened, place, practice };
}

test('a day opens its first exercise before its proof, passes over what cannot be proved, and ends with a page', async () => {
  const { next, onPreview, opened } = practising(['logs', 'pods', 'rollouts']);
  await next('practice');
  await next('practice');
  expect(
    opened.map(({ exercise, frame, isRefused }) => [exercise?.id, frame?.place, frame?.explainedBy, isRefused?.()]),
  ).toEqual([
    ['exercise-logs', { series: 'practice', mode: 'exercise', index: 0, count: 3 }, 'inside-a-pod', false],
    ['exercise-rollouts', { series: 'practice', mode: 'exercise', index: 1, count: 2 }, undefined, undefined],
  ]);
  expect(
    opened.map(({ exercise, frame }) => frame?.end(attemptOn(exercise?.skill ?? '', 'unaided'), 'en')),
  ).toMatchObject([
    { study: '`study` opens the lesson that explains it: “inside-a-pod”.' },
    { study: '', following: { id: 'practice', title: 'see how it went' } },
  ]);
  expect([(await next('practice')).view('en').title, onPreview.mock.calls.length]).toEqual(['Done for today', 1]);
});

test('a series begins anew unless the learner comes from it', async () => {
  const { next, opened } = practising(['logs', 'rollouts']);
  await next('practice');
  expect(opened[0]?.frame?.end(attemptOn('logs', 'unaided'), 'en').following.title).toBe('next exercise');
  await next('practice', false);
  await next('practice:services');
  expect(opened.map(({ exercise }) => exercise?.skill)).toEqual(['logs', 'logs', 'services']);
});

test.each([
  ['after the first result', ['logs'], 0, ['exercise-rollouts', 1, 3]],
  ['after two results', ['logs', 'rollouts'], 0, ['exercise-services', 2, 3]],
  ['after a result in another series', ['services'], 0, ['exercise-services', 0, 1]],
  ['after the last result', ['logs', 'rollouts', 'services'], 0, ['exercise-services', 0, 1]],
  ['on the next day', ['logs'], 24, ['exercise-services', 0, 1]],
])('a series that is opened again %s', async (_when, solved, hoursLater, expected) => {
  const disk = newDisk();
  await practising(['logs', 'rollouts', 'services'], 'unaided', disk).next('practice');
  disk.attempts = solved.map((skill, index) => ({
    ...attemptOn(skill, 'unaided'),
    at: new Date(nowMs + index).toISOString(),
  }));
  disk.nowMs += 10 + hoursLater * 3_600_000;
  const { next, opened } = practising(['services'], 'unaided', disk);
  await next('practice', false);
  expect(opened.map(({ exercise, frame: { place } }) => [exercise.id, place.index, place.count])).toEqual([expected]);
});

test('a series without an exercise says what to do instead', async () => {
  await expect(practising([]).next('practice')).rejects.toThrow('finish a lesson first');
  await expect(practising(['pods']).next('practice')).rejects.toThrow('No exercise could be prepared');
});

test('the placement opens with a page, proves each task first, leads to no lesson, and saves after each task', async () => {
  const { next, onPreview, opened, place } = practising([], 'skipped');
  expect((await next('placement')).view('en')).toMatchObject({
    title: 'I know some Kubernetes',
    following: { id: 'placement' },
  });
  await next('placement');
  expect([opened[0]?.exercise?.mode, opened[0]?.frame?.explainedBy, place.mock.calls.length]).toEqual([
    'placement',
    undefined,
    0,
  ]);
  await next('placement');
  expect([place.mock.calls.length, onPreview.mock.calls.length]).toEqual([1, 0]);
});

test.each(['prepare', 'next'] as const)('after %s, the first exercise is proved in the background', async (method) => {
  const { next, opened, practice } = practising(['logs']);
  await (method === 'prepare' ? practice.prepare('practice') : next('practice'));
  await vi.runAllTimersAsync();
  await next('practice', false);
  expect([opened.at(-1)?.exercise?.skill, opened.at(-1)?.isRefused]).toEqual(['logs', undefined]);
});
