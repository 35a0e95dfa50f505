/** What every built-in lesson with a fault offers its learner. */
import { expect, test } from 'vitest';
import type { Lesson } from '../../src/lessons/lesson.ts';
import { isHypothesis } from '../../src/lessons/verdicts.ts';
import { lessons } from './all-lessons.ts';

/** These have nothing to diagnose: the learner builds a cluster, or hands its leadership over. */
const WITHOUT_FAULT = ['etcd-by-hand', 'etcd-farewell'];

const questionsOf = ({ steps }: Lesson) => steps.flatMap(({ ask }) => ask ?? []);
const idsWhere = (isSo: (lesson: Lesson) => boolean) => lessons.filter(isSo).map(({ id }) => id);

test('every lesson asks for a prediction', () => {
  expect(idsWhere((lesson) => questionsOf(lesson).every(isHypothesis))).toEqual([]);
});

test('every lesson with a fault asks for a hypothesis with evidence', () => {
  expect(idsWhere((lesson) => !questionsOf(lesson).some(isHypothesis)).sort()).toEqual(WITHOUT_FAULT);
});

test('every lesson has two wrong fixes that do not pass', () => {
  expect(idsWhere(({ decoys }) => decoys.length < 2)).toEqual([]);
});
