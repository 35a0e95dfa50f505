import { expect, test } from 'vitest';
import { remarksInSight } from '../../../../../src/ui/tutor/prompt/shell/remarks.ts';
import {
  addNote,
  createScrollback,
  markEntered,
  markStep,
  print,
} from '../../../../../src/ui/tutor/prompt/shell/scrollback.ts';

test.each([
  ['a b', 'a b'],
  ['a output b', 'a b'],
  ['a line', ''],
  ['a line output b', 'b'],
  ['a step b', 'b'],
  ['a b a', 'b a'],
])('after %s, the remark is "%s"', (events, expected) => {
  const scrollback = createScrollback();
  for (const event of events.split(' ')) {
    if (event === 'line') markEntered(scrollback);
    else if (event === 'step') markStep(scrollback);
    else if (event === 'output') print(scrollback, 'text\n');
    else addNote(scrollback, { key: event, tone: 'info', markdown: event });
  }
  expect(
    remarksInSight(scrollback)
      .map(({ markdown }) => markdown)
      .join(' '),
  ).toBe(expected);
});
