/** The signs and styles that all of etcd's drawings in a terminal share. */

import type { Caption, EntryState, Member, Wire } from '../../../pictures/close-ups/etcd/data.ts';
import { leaderSign } from '../../../pictures/scene/signs.ts';
import { glyphs } from '../../../words/health.ts';
import { cells, neutraliseLine, splitAt } from '../../../words/line.ts';
import { healthStyle, type Style } from '../../theme.ts';

const longestName = 10;

export const wireStyles: Readonly<Record<Wire['state'], Style>> = {
  cut: 'bad',
  dead: 'border',
  idle: 'border',
  leads: 'info',
  vote: 'warn',
};

const marks: Readonly<Record<EntryState, readonly [string, Style]>> = {
  committed: ['■', 'good'],
  written: ['□', 'warn'],
  conflict: ['✗', 'bad'],
  absent: ['·', 'dim'],
};

export function styleOf({ isLeader, health }: Member): Style {
  return isLeader ? 'info' : healthStyle[health];
}

export function titleOf({ isLeader, health, name }: Member): string {
  return `${isLeader ? leaderSign : glyphs[health]} ${shortened(name, longestName)}`;
}

export function markOf(state: EntryState, isRun = false): readonly [string, Style] {
  return isRun && state === 'committed' ? ['▪', 'good'] : marks[state];
}

/** `■ 412 put configmaps/default/hello` */
export function captionText({ index, state, what }: Caption, width: number): string {
  const start = index === undefined ? '▸ ' : `${marks[state][0]} ${index} `;
  return `${start}${shortened(what, width - cells(start))}`;
}

/** Neutralises a name or a key, and leaves out its middle if it is too long. */
export function shortened(text: string, width: number): string {
  const safe = neutraliseLine(text);
  if (cells(safe) <= width) return safe;
  const withoutMiddle = safe.replace(/(?<=\w)\/.+\//, '/…/');
  if (cells(withoutMiddle) <= width) return withoutMiddle;
  const [, end] = splitAt(safe, cells(safe) - Math.floor((width - 1) / 2));
  return `${splitAt(safe, width - 1 - cells(end))[0]}…${end}`;
}
