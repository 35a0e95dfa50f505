/** Which lesson is recommended after one. */
import { expect, test } from 'vitest';
import type { LessonHead } from '../../../../src/lessons/format/lesson/lesson.ts';
import { listLessons } from '../../../../src/ui/tutor/modes/course/summaries.ts';

const head = (id: string): LessonHead => {
  const words = { title: id, subject: '', summary: '' };
  return {
    ...{
      id,
      level: 1,
      minutes: 5,
      certs: [],
      concepts: [],
      skills: [],
      commands: [],
      glossaryTerms: [],
      teaches: { commands: [], terms: [] },
      mode: 'fix',
      sources: [],
    },
    track: id.startsWith('etcd') ? 'etcd' : id === 'first-pod' ? 'basics' : 'tour',
    texts: { en: words, es: words },
  };
};
const solved = { step: 3, done: true, unaided: [] };
const started = { step: 1, done: false, unaided: [] };

/** @param lessons  progress in the order in which the lessons were opened */
function recommended(lessons: Readonly<Record<string, typeof solved>>): string | undefined {
  const ids = ['first-rollout', 'first-look', 'etcd-1', 'etcd-2', 'etcd-3', 'service-selector', 'first-pod'];
  return listLessons(ids.map(head), { version: 1, lessons }, 'en').find(({ isNext }) => isNext)?.id;
}

test('the first steps come first', () => {
  expect(recommended({})).toBe('first-look');
  expect(recommended({ 'first-look': solved })).toBe('first-pod');
  expect(recommended({ 'first-look': solved, 'first-pod': solved })).toBe('first-rollout');
});

test('an unsolved lesson is continued', () => {
  expect(recommended({ 'first-look': solved, 'etcd-2': started })).toBe('etcd-2');
});

test('after a solved lesson comes the next open one of its track, then what was left unsolved', () => {
  expect(recommended({ 'etcd-1': solved })).toBe('etcd-2');
  expect(recommended({ 'etcd-1': started, 'etcd-2': solved, 'etcd-3': solved })).toBe('etcd-1');
  expect(recommended({ 'etcd-1': solved, 'etcd-2': solved, 'etcd-3': solved })).toBe('first-look');
});
