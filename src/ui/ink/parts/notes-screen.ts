/** Draws the screen of the command `notes`: speaker notes, next beat and time. */

import type { Text } from '../../tutor/app/text/text.ts';
import type { Presentation } from '../../tutor/modes/talk/notes/board.ts';
import { notesClock } from '../../tutor/modes/talk/notes/notes-clock.ts';
import { block, neutralise, toWidth, wrap } from '../../words/line.ts';
import { composeMarkdown } from '../../words/markdown-lines.ts';
import { inside, plainPane } from '../pane.ts';
import type { Theme } from '../theme.ts';
import { headerLine } from './header.ts';

export interface NotesRoom {
  readonly width: number;
  readonly height: number;
  readonly theme: Theme;
  readonly text: Text;
  /** The presenting process has exited. */
  readonly hasEnded?: boolean;
}

export function composeNotes(board: Presentation | undefined, nowMs: number, room: NotesRoom): string[] {
  const { width, height, theme, text } = room;
  if (!board) return block(wrap(` ${text.present.nobody}`, width), width, height);
  const place = theme.paint('dim', text.present.step(board.step + 1, board.stepCount));
  const beat = theme.paint('dim', text.present.beat(board.beat + 1, board.beatCount));
  const inner = inside(width, 3).width;
  const next = wrap(neutralise(board.next), inner).slice(0, 2);
  const nextHeight = next.length + 2;
  const clock = notesClock(board, nowMs, text.present).map((line) =>
    line.map((piece) => (piece.style ? theme.paint(piece.style, piece.text) : piece.text)).join(''),
  );
  const notesHeight = height - 2 - nextHeight - (clock.length + 2);
  const notes =
    board.notes === '' ? [theme.paint('dim', text.present.noNotes)] : composeMarkdown(board.notes, inner, theme);
  return block(
    [
      headerLine(`${theme.paint('bold', neutralise(board.title))} ${place}`, beat, width, theme),
      ...plainPane({ title: text.present.notes, width, height: notesHeight, isFocused: true, lines: notes }, theme),
      ...plainPane(
        { title: text.present.next, width, height: nextHeight, lines: next.map((line) => theme.paint('accent', line)) },
        theme,
      ),
      ...plainPane({ title: text.present.clock, width, height: clock.length + 2, lines: clock }, theme),
      room.hasEnded === true
        ? toWidth(` ${theme.paint('warn', `▲ ${text.present.ended}`)}`, width)
        : toWidth(` ${theme.paint('dim', text.present.leave)}`, width),
    ],
    width,
    height,
  );
}
