import { expect, test } from 'vitest';
import { plainStep } from '../../../../src/lessons/format/lesson/lesson.ts';
import { readLessonText } from '../../../../src/lessons/format/schema/lesson-text.ts';
import type { SchemaError } from '../../../../src/sim/lib/schema/yaml-position.ts';

const ask = { options: ['yes', 'no'], answer: 'yes', observeAt: undefined, evidence: [], shownBy: [], also: [] };

function read(more: string) {
  const complaints: SchemaError[] = [];
  const markdown = `# Title\n## bet\nDoes it run?\n- **yes**: it does\n- **no**: it does not\n${more}`;
  const { replies } = readLessonText(
    'en.md',
    markdown,
    { goals: {}, hints: [], steps: [{ ...plainStep('bet'), ask }] },
    complaints,
  );
  return { replies, complaints: complaints.map(({ line, message }) => `${line}: ${message}`) };
}

test('a wrong option may have a reply', () => {
  expect(read('## replies bet\n- **no**: It runs.')).toEqual({ replies: { 'bet/no': 'It runs.' }, complaints: [] });
});

test.each([
  ['## replies bat\n- **no**: It runs.', '6: must name a step with a question'],
  ['## replies bet\n- **yes**: Right.', '6: needs lines like - **option**: …, each for a wrong option: no'],
  ['## replies bet\nIt runs.', '6: needs lines like - **option**: …, each for a wrong option: no'],
])('a reply that nobody would see is refused: %j', (more, complaint) => {
  expect(read(more).complaints).toEqual([complaint]);
});
