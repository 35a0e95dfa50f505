import { expect, test } from 'vitest';
import type { Stage } from '../../../../../src/lessons/format/lesson/project.ts';
import { changesToSolution, differenceOf, fileToEdit } from '../../../../../src/ui/tutor/modes/project/solution.ts';

const pod = '{apiVersion: v1, kind: Pod}\n';

test('Windows line ends are no difference from the solution', () => {
  expect(differenceOf({ 'a.yaml': '\uFEFFa: 1\r\n' }, { 'a.yaml': 'a: 1\n' })).toEqual([]);
});

test('each part of the difference names its file', () => {
  expect(differenceOf({ a: '1\n' }, { a: '2\n' })).toEqual(['a @@ -1 +1 @@', '-1', '+2']);
});

test.each([
  [
    { 'a.yaml': pod, 'a.sh': '2' },
    [
      ['b.yaml', undefined],
      ['a.sh', 0o700],
    ],
  ],
  [{ 'a.sh': '1', 'new.sh': '#!' }, [['new.sh', 0o755]]],
])('the solution %j changes these files, with these modes: %j', (solution, changes) => {
  const own = new Map(
    Object.entries({ 'a.yaml': pod, 'b.yaml': pod, 'a.sh': '1', notes: '' }).map(([path, text]) => [
      path,
      { text, mode: 0o700 },
    ]),
  );
  expect(changesToSolution(own, solution).map(({ after, path }) => [path, after?.mode])).toEqual(changes);
});

const stages = [
  { solution: { 'old.yaml': '1', 'a.yaml': '1', 'b.yaml': '1' }, starters: {} },
  {
    solution: { 'old.yaml': '1', 'given.yaml': '1', 'a.yaml': '2', 'b.yaml': '2', 'new.yaml': '2' },
    starters: { 'given.yaml': '1' },
  },
] as unknown as Stage[];
const all = { notes: '', 'old.yaml': '1', 'given.yaml': '1', 'a.yaml': '1', 'b.yaml': '1' };

test.each([
  ['the first file that the stage changes', all, '', 'a.yaml'],
  [
    'the first of those that the task names',
    all,
    'See `old.yaml`, `given.yaml` and `new.yaml`, then edit `b.yaml`.',
    'b.yaml',
  ],
  ['a file that is still empty', { ...all, 'old.yaml': '# Later.' }, '`b.yaml`', 'old.yaml'],
  ['the new file, if the others were renamed', { 'mine.yaml': '1' }, '', 'new.yaml'],
])('the file to edit is %s', (_, files, task, file) => {
  expect(fileToEdit(files, stages, undefined, task)).toBe(file);
});

test("without a new file, it is one of the learner's manifests, or else the solution's", () => {
  const only = [{ solution: { 'a.yaml': '2' }, starters: { 'a.yaml': '1' } }] as unknown as Stage[];
  expect([fileToEdit({ notes: '', 'mine.yaml': '1' }, only, undefined), fileToEdit({}, only, undefined)]).toEqual([
    'mine.yaml',
    'a.yaml',
  ]);
});
