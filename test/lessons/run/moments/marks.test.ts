/** The field `marks`, and the marks of the built-in lessons and causes. No cluster runs. */
import { expect, test } from 'vitest';
import { nodeFiles } from '../../../../src/host/nodejs/files.ts';
import { tasksOf } from '../../../../src/lessons/format/lesson/tasks.ts';
import { readLessonYaml } from '../../../../src/lessons/format/schema/lesson-yaml.ts';
import { MOST_MARK_CHARACTERS } from '../../../../src/lessons/format/task/mark.ts';
import { openCatalogue } from '../../../../src/lessons/incidents/catalogue.ts';
import { draftOfCause, lackedRoles } from '../../../../src/lessons/incidents/draft.ts';
import type { SchemaError } from '../../../../src/sim/lib/schema/yaml-position.ts';
import { lessons } from '../../all-lessons.ts';

const catalogue = openCatalogue(nodeFiles);

test('every cause has marks that fit once their placeholders are filled', () => {
  for (const cause of catalogue.causes) {
    const marks = Array.from(
      { length: 12 },
      (_, seed) => draftOfCause(catalogue, cause, seed)?.causes[0]?.marks ?? [],
    ).flat();
    expect(marks.length, cause.id).toBeGreaterThan(0);
    expect(JSON.stringify(marks), cause.id).not.toMatch(/<\w+>/);
    const tooLong = marks.flatMap(({ en, es }) => [en, es]).filter(({ length }) => length > MOST_MARK_CHARACTERS);
    expect.soft(tooLong.slice(0, 1), cause.id).toEqual([]);
  }
});

test('no mark keeps its cause from a system', () => {
  for (const { marks, ...cause } of catalogue.causes)
    for (const system of catalogue.systems) {
      const marked = { ...cause, marks };
      expect(new Set(lackedRoles(system, marked)), cause.id).toEqual(new Set(lackedRoles(system, cause)));
    }
});

test('every built-in task that is a repair has marks', () => {
  const unmarked = lessons.flatMap((lesson) =>
    tasksOf(lesson)
      .filter(({ step }) => step >= 0 && (lesson.mode !== 'learn' || lesson.steps[step]?.symptomOnly))
      .flatMap(({ marks, step }) => (marks.length === 0 ? `${lesson.id} ${lesson.steps[step]?.id}` : [])),
  );
  expect(unmarked).toEqual([]);
});

test.each([
  ['{ at: etdc, en: is down }', /^marks\.at: must be KIND\/NAME, .*did you mean etcd\?$/],
  ['{ at: etcd }', /^marks: needs a text in en or es$/],
  ['[{ at: etcd, goal: wel, en: is down }]', /^marks\[0\]\.goal: there is no goal 'wel', did you mean well\?$/],
  ['{ at: etcd, en: a b c d e f g h i }', /^marks\.en: has 9 words; at most 8 fit$/],
  [`{ at: etcd, es: ${'a'.repeat(51)} }`, /^marks\.es: has 51 characters; at most 50 fit$/],
])('marks: %s is refused', (marks, message) => {
  const lesson = `{ id: x, track: etcd, level: 1, minutes: 5, mode: fix, steps: [{ id: fix, goals: [well] }],
    goals: { well: { exists: pod/web } }, solutions: [[ls]], marks: ${marks} }`;
  const found: SchemaError[] = [];
  readLessonYaml('lesson.yaml', lesson, found);
  expect(found.map(({ field, message }) => `${field}: ${message}`)).toEqual([expect.stringMatching(message)]);
});
