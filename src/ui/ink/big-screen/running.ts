/** Draws the commands that keep running in a demo's second terminal, above the progress. */

import type { BigScreenView } from '../../tutor/modes/talk/big-screen/big-screen-view.ts';
import { isRunning, runningPaneOf, runningRowsOf } from '../../tutor/modes/talk/big-screen/running-pane.ts';
import { clip } from '../../words/line.ts';
import type { TerminalModel } from '../terminal-model.ts';
import type { Theme } from '../theme.ts';
import { freeWidth, ruleRow } from '../work/rule.ts';
import { blank } from './scenery.ts';
import { withSolidTrouble } from './shell.ts';

/** A lower screen has room only for the command. */
const linesFrom = 22;

export function runningLines({ body, running }: BigScreenView, { state, text, theme }: TerminalModel): string[] {
  const rows = Math.min(runningRowsOf(body.layout), state.height < linesFrom ? 1 : state.height);
  const pane = runningPaneOf(running, rows);
  const width = state.width - 2;
  const drawn = pane.flatMap(({ command, exitCode, lines }, index) => {
    // While the speaker types, Ctrl-C belongs to the prompt.
    const hasKey = index === pane.findLastIndex(isRunning) && body.layout !== 'improvise';
    const right = hasKey ? { text: theme.paint('dim', text.present.endsRunning) } : undefined;
    const left = `${signOf(exitCode, theme)} ${theme.paint('bold', clip(command, freeWidth(width, right) - 3))}`;
    const printed = lines.map((line) => `   ${withSolidTrouble(clip(line, width - 3), theme)}`);
    return [ruleRow({ left, right }, width, theme).text, ...printed];
  });
  return pane.length === 0 ? [] : [...drawn, ...blank(rows - drawn.length)];
}

function signOf(exitCode: number | undefined, theme: Theme): string {
  if (exitCode === undefined) return theme.paint('warn', '▸');
  return exitCode === 0 ? theme.paint('good', '✓') : theme.paint('bad', '✗');
}
