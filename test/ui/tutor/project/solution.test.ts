import { expect, test } from 'vitest';
import { changesToSolution, differenceOf } from '../../../../src/ui/tutor/project/solution.ts';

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
