import { expect, test } from 'vitest';
import { expandHistory } from '../../../src/shell/laptop/prompt/history-expansion.ts';

test.each([
  ['sudo !!', 'sudo sleep 2', 'sudo sleep 2'],
  ['echo !$', 'echo 2', 'echo 2'],
  ['echo "Hello!!"', 'echo "Hellosleep 2"', 'echo "Hello!!"'],
  ["echo 'a !!' $!$", "echo 'a !!' $!$", "echo 'a !!' $!$"],
  ['cat <<E\na !!\nE', 'cat <<E\na !!\nE', 'cat <<E\na !!\nE'],
])('%j is %j at a prompt, and %j in a demo', (line, atPrompt, inDemo) => {
  expect([false, true].map((needsWord) => expandHistory(line, ['sleep 2'], needsWord))).toEqual([atPrompt, inDemo]);
});
