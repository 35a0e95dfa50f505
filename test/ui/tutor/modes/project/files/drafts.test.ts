import { expect, test } from 'vitest';
import { commandsIn } from '../../../../../../src/lessons/texts/commands-in.ts';
import { dueStarters, writtenDrafts } from '../../../../../../src/ui/tutor/modes/project/files/drafts.ts';
import { lessons } from '../../../../../lessons/all-lessons.ts';

const cafe = lessons.find(({ id }) => id === 'my-cafe')!;
const { stages } = cafe.project!;
const { solution } = stages[0]!;

test('no command is offered that would replace or double what the learner has written', () => {
  const commands = commandsIn(cafe.texts.en.steps['serve']!);
  const written = (text: string) => writtenDrafts(commands, { 'cafe.yaml': text }, solution);
  expect(written('# Deployment\n\n---\n# Service\n')).toEqual([]);
  expect(written('kind: [')).toEqual([0]);
  expect(written(Object.values(solution).join('---\n'))).toEqual([0, 1]);
});

test('a learner who is already at a stage gets its starter, unless they have its objects', () => {
  const { starters } = stages[3]!;
  expect(dueStarters(starters, solution, false)).toEqual(starters);
  expect(dueStarters(starters, { 'redis.yaml': starters['db.yaml']! }, true)).toEqual({});
});

test('a starter of a kind that the learner has comes only at a new stage', () => {
  const [starters, files] = ['a', 'b'].map((name) => ({
    [`${name}.yaml`]: `{apiVersion: v1, kind: Pod, metadata: {name: ${name}}}`,
  }));
  expect([true, false].map((isNew) => dueStarters(starters!, files!, isNew))).toEqual([starters, {}]);
  expect(writtenDrafts(['ls', 'cat a > b.yaml'], files!, {})).toEqual([1]);
});
