import { expect, test } from 'vitest';
import { commandsOfLine, nameOf, readWord, shownAs } from '../../../../src/ui/tutor/core/tutor-words.ts';

test.each([
  [' SOLUCIÓN ', 'solution', ''],
  ['atras', 'back', ''],
  ['goals', 'goal', ''],
  ['objetivos', 'goal', ''],
  ['maps', undefined, undefined],
  ['xray pod  web', 'xray', 'pod web'],
  ['solución usar', 'useSolution', ''],
  ['solution use it', undefined, undefined],
  ['try', undefined, undefined],
  ['next please', undefined, undefined],
  ['xray a | head', undefined, undefined],
])('%j is the word %s with the argument %j', (line, command, argument) => {
  const read = readWord(line, ['useSolution']);
  expect([read?.word.command, read?.argument]).toEqual([command, argument]);
});

test.each(["echo 'a; goal'", 'for a in 1; do goal; done', 'echo a # ; goal', 'ls; pwd', 'echo a\\; goal'])(
  '%s reaches the shell in one piece',
  (line) => expect(commandsOfLine(line)).toEqual([line]),
);

test('a word may follow a command with quotes', () => {
  expect(commandsOfLine(`sed -i 's/a;/\\t/' "my file"; try; `, ['try'])).toEqual([
    `sed -i 's/a;/\\t/' "my file"`,
    ' try',
  ]);
});

test('words and keys are shown by their names', () => {
  expect([nameOf('hint', 'es'), ...['ctrl+c', 'f6', 'fork'].map(shownAs)]).toEqual(['pista', 'Ctrl-C', 'F6', 'fork']);
});
