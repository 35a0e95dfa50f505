/** What the speaker's notes say about the time and the audience. */

import type { TalkWords } from '../words.ts';
import type { Presentation } from './board.ts';

/** A line in pieces, which are drawn without space between them. */
type NotesLine = readonly {
  readonly text: string;
  readonly style?: 'accent' | 'bold' | 'dim' | 'good' | 'warn';
}[];

export function notesClock(board: Presentation, nowMs: number, words: TalkWords): NotesLine[] {
  const lines = timeLines(board, nowMs, words);
  if (!board.room) return lines;
  const { followers, solved } = board.room;
  const audience = solved === undefined ? words.followers(followers) : words.solvedBy(solved, followers);
  return [...lines, [{ text: audience, style: 'accent' }]];
}

function timeLines(board: Presentation, nowMs: number, words: TalkWords): NotesLine[] {
  const { plan, startedAtMs } = board;
  if (startedAtMs === undefined) return [[{ text: words.notStarted, style: 'dim' }]];
  const inStep = (nowMs - board.stepAtMs) / 1_000 + board.stepSeconds;
  const inAll = (nowMs - startedAtMs) / 1_000;
  const describePlan = plan?.isStretched === true ? words.planned : words.rehearsed;
  const row = (label: string, seconds: number, planned: number | undefined): NotesLine => {
    const spent: NotesLine = [{ text: minutes(seconds), style: 'bold' }, { text: ` ${label}` }];
    return planned === undefined
      ? spent
      : [...spent, { text: '  ' }, { text: describePlan(minutes(planned)), style: 'dim' }];
  };
  const lines = [row(words.thisStep, inStep, plan?.stepSeconds), row(words.total, inAll, plan?.totalSeconds)];
  if (!plan) return lines;
  // A step counts as late only once it exceeds its planned time.
  const late = inAll - (plan.beforeSeconds + Math.min(inStep, plan.stepSeconds));
  const pace: NotesLine =
    late > 0
      ? [{ text: `▲ ${words.behind(minutes(late))}`, style: 'warn' }]
      : [{ text: `● ${words.ahead(minutes(-late))}`, style: 'good' }];
  return [...lines, pace];
}

function minutes(seconds: number): string {
  const whole = Math.max(0, Math.floor(seconds));
  return `${Math.floor(whole / 60)}:${String(whole % 60).padStart(2, '0')}`;
}
