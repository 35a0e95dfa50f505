/** The small pane of a demo's second terminal. */
import { expect, test } from 'vitest';
import type { RunningCommand } from '../../../src/shell/laptop/terminals/second/second-terminal.ts';
import { runningLines } from '../../../src/ui/ink/big-screen/running.ts';
import type { TerminalModel } from '../../../src/ui/ink/terminal-model.ts';
import { createTheme } from '../../../src/ui/ink/theme.ts';
import { textFor } from '../../../src/ui/tutor/app/text/text.ts';
import type { BigScreenView } from '../../../src/ui/tutor/modes/talk/big-screen/big-screen-view.ts';

const theme = createTheme({ hasColour: false, isAscii: false, isPlain: true });
const model = { state: { width: 80, height: 24 }, text: textFor('en'), theme } as TerminalModel;
const command = (name: string, exitCode?: number): RunningCommand => ({ command: name, lines: [], exitCode });

test.each<[RunningCommand[], string[]]>([
  [
    [command('a'), command('b')],
    ['▸ a', '▸ b Ctrl-C ends it'],
  ],
  [
    [command('a', 1), command('b')],
    ['▸ b Ctrl-C ends it', '✗ a'],
  ],
  [[command('a', 0)], ['✓ a']],
])('a command that has ended is marked so, and Ctrl-C stands at the newest that runs (%#)', (running, rows) => {
  const lines = runningLines({ body: { layout: 'scene' }, running } as unknown as BigScreenView, model);
  expect(lines.map((line) => line.replace(/[─ ]+/g, ' ').trim()).filter(Boolean)).toEqual(rows);
});
