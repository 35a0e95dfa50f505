import { expect, test } from 'vitest';
import { commandMistakeIn } from '../../../src/shell/why/steps/evidence/command-lines.ts';

test.each([
  [['sleep 99'], ['sleep', '99']],
  [['date && sleep 9'], ['sh', '-c', 'date && sleep 9']],
  [
    ['server', '--port 80'],
    ['server', '--port', '80'],
  ],
  [
    ['sh', '-c', 'sleep', '99'],
    ['sh', '-c', 'sleep 99'],
  ],
  [
    ['sh', '-c', 'echo a', 'sleep 9'],
    ['sh', '-c', 'echo a\nsleep 9'],
  ],
  [
    ['echo', 'a "b"', '>', '/x'],
    ['sh', '-c', 'echo "a \\"b\\"" > /x'],
  ],
])('%j is meant as %j', (words, meant) => {
  expect(commandMistakeIn(words, words.join(' '))?.meant).toEqual(meant);
});

test.each([
  ['/bin/bash', '-c', '--', 'sleep 9'],
  ['bash', '-ceo', 'pipefail', 'a | b'],
  ['sh', '-c', 'exec "$@"', 'sh', 'sleep', '9'],
  ['sh', '/run.sh', '-c', 'a', 'b'],
  ['nginx', '-g', 'daemon off;'],
  ['psql', '-c', 'SELECT 1', 'db'],
  ['find', '/', '-exec', 'ls', '{}', ';'],
])('%s %s %s … has no mistake', (...words) => {
  expect(commandMistakeIn(words, words.join(' '))).toBeUndefined();
});
