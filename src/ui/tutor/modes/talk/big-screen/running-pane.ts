/** The small pane of a demo's second terminal: in the terminal, on the page and on the followers' phones. */

import type { RunningCommand } from '../../../../../shell/laptop/terminals/second/second-terminal.ts';
import { clip, neutralise, neutraliseLine, withoutColours } from '../../../../words/line.ts';
import type { BigScreenBody } from './big-screen-view.ts';

const widestLine = 160;

/** The pane keeps its height while lines arrive. Where the picture gives way to a text, it only names the newest command. */
export function runningRowsOf(layout: BigScreenBody['layout']): number {
  if (layout === 'black' || layout === 'link' || layout === 'parts') return 0;
  return layout === 'command' || layout === 'scene' || layout === 'improvise' ? 4 : 1;
}

/**
 * A command that has just ended comes last, because its last lines say why.
 * @returns the newest commands that fit, each as one row of plain text. The last one has its last lines in the rows that are left
 */
export function runningPaneOf(running: readonly RunningCommand[], rows: number): RunningCommand[] {
  const ordered = [...running.filter(isRunning), ...running.filter((each) => !isRunning(each))];
  const shown = rows > 0 ? ordered.slice(-Math.max(1, rows - 1)) : [];
  const left = rows - shown.length;
  return shown.map(({ command, exitCode, lines }, index) => ({
    command: clip(neutraliseLine(command.replace(/\\?\n\s*/g, ' ').replace(/ +/g, ' ')), widestLine),
    lines: (left > 0 && index === shown.length - 1 ? lines : [])
      .map((line) => clip(neutralise(withoutColours(line)), widestLine))
      .filter((line) => line.trim() !== '')
      .slice(-left),
    exitCode,
  }));
}

export function isRunning({ exitCode }: RunningCommand): boolean {
  return exitCode === undefined;
}
