/** What the tutor says now, above the prompt. */

import { obstaclesOf } from '../../tutor/modes/lesson/to-do.ts';
import { remarksInSight } from '../../tutor/prompt/shell/remarks.ts';
import { withLead, wrap } from '../../words/line.ts';
import { replayedMove } from '../parts/scene-label.ts';
import { type Row, rowsFrom } from '../rows.ts';
import type { TerminalModel } from '../terminal-model.ts';
import { noteRows } from './output.ts';
import { hanging } from './task.ts';

/** A notice replaces the remark until the next key. The reason why a fix does not count stays until its cause is gone. */
export function remarkRows(model: TerminalModel, width: number): readonly Row[] {
  const { lesson, state, terminal, theme } = model;
  const notice = (state.message || state.sticky).replaceAll('`', '');
  if (notice !== '') {
    const lines = notice.split('\n').flatMap((line) => wrap(line, width - 2));
    return rowsFrom(withLead(`${theme.paint('warn', '▲')} `, lines));
  }
  // The scrolled output has all notes in their places.
  if (!terminal || terminal.scrollback.offset > 0) return [];
  const move = replayedMove(model, width);
  const obstacles = lesson ? obstaclesOf(lesson, model) : [];
  return [
    ...remarksInSight(terminal.scrollback).flatMap((note) => noteRows(note, width, theme)),
    ...obstacles.flatMap((reason) => hanging(`${theme.paint('bad', '✗')} `, reason, width, theme)),
    ...(move ? [move] : []),
  ];
}
