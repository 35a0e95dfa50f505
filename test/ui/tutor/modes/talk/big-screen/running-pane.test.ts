import { expect, test } from 'vitest';
import { runningPaneOf } from '../../../../../../src/ui/tutor/modes/talk/big-screen/running-pane.ts';

const running = (...commands: string[]) => commands.map((command) => ({ command, lines: ['1', '2', '', '3', '4'] }));

test.each<[string, string[], number, string[]]>([
  ['nothing without rows', ['a'], 0, []],
  ['only the newest command in one row', ['a', 'b'], 1, ['b']],
  ['the last lines that are not empty', ['a'], 4, ['a', '2', '3', '4']],
  ['the lines of the newest command', ['a', 'b'], 4, ['a', 'b', '3', '4']],
  ['at least one line', ['a', 'b', 'c', 'd'], 4, ['b', 'c', 'd', '4']],
  [
    'a command of several lines in one row',
    ['while true; do\n  curl \\\n    web\ndone'],
    1,
    ['while true; do curl web done'],
  ],
])('the pane shows %s', (_, commands, rows, shown) => {
  expect(runningPaneOf(running(...commands), rows).flatMap(({ command, lines }) => [command, ...lines])).toEqual(shown);
});

test('a command that has ended shows its last lines, although a newer one runs', () => {
  const ended = { command: 'a', lines: ['lost connection to pod', '[Exit 1]'], exitCode: 1 };
  expect(runningPaneOf([ended, ...running('b')], 4)).toEqual([{ command: 'b', lines: [] }, ended]);
});

test('what a command prints stays text', () => {
  const [pane] = runningPaneOf([{ command: 'a', lines: ['\u001b[31mred\u001b[0m\u001b[2J'] }], 2);
  expect(pane?.lines.join()).toMatch(/^red/);
  expect(pane?.lines.join()).not.toContain('\u001b');
});
