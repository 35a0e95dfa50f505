/** Draws the screen of the command `notes`: speaker notes, next beat and time. */
import { block, neutralise, toWidth, wrap } from '../../tutor/line.ts';
import { composeMarkdown } from '../../tutor/medium/markdown-lines.ts';
import type { Presentation } from '../../tutor/present/board.ts';
import type { Text } from '../../tutor/text/en.ts';
import type { Theme } from '../theme.ts';
import { headerLine } from './header.ts';
import { inside, plainPane } from './pane.ts';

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
  const clock = [...clockLines(board, nowMs, room, inner), ...audienceLines(board, room)];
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

export function audienceLines({ room }: Presentation, { theme, text: { present } }: NotesRoom): string[] {
  if (!room) return [];
  const { followers, solved } = room;
  return [
    theme.paint('accent', solved === undefined ? present.followers(followers) : present.solvedBy(solved, followers)),
  ];
}

export function clockLines(board: Presentation, nowMs: number, { theme, text }: NotesRoom, width: number): string[] {
  const { plan, startedAtMs } = board;
  if (startedAtMs === undefined) return [theme.paint('dim', text.present.notStarted)];
  const inStep = (nowMs - board.stepAtMs) / 1_000 + board.stepSeconds;
  const inAll = (nowMs - startedAtMs) / 1_000;
  const row = (label: string, seconds: number, planned: number | undefined) => {
    const word = plan?.isStretched === true ? text.present.planned : text.present.rehearsed;
    const than = planned === undefined ? '' : `  ${theme.paint('dim', word(minutes(planned)))}`;
    return toWidth(`${theme.paint('bold', minutes(seconds))} ${label}${than}`, width);
  };
  const lines = [
    row(text.present.thisStep, inStep, plan?.stepSeconds),
    row(text.present.total, inAll, plan?.totalSeconds),
  ];
  if (!plan) return lines;
  // A step counts as late only once it exceeds its planned time.
  const late = inAll - (plan.beforeSeconds + Math.min(inStep, plan.stepSeconds));
  const isLate = late > 0;
  const word = isLate ? text.present.behind(minutes(late)) : text.present.ahead(minutes(-late));
  return [...lines, theme.paint(isLate ? 'warn' : 'good', `${isLate ? '▲' : '●'} ${word}`)];
}

function minutes(seconds: number): string {
  const whole = Math.max(0, Math.floor(seconds));
  return `${Math.floor(whole / 60)}:${String(whole % 60).padStart(2, '0')}`;
}
