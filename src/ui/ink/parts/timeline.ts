/** Draws the timeline with its marks, the selected moment and the events around it. */

import type { DifferenceView, MarkKind, MarkView } from '../../cluster/time/history-view.ts';
import { leaderSign } from '../../pictures/scene/signs.ts';
import { type Span, shownSpan } from '../../tutor/app/commands/timeline.ts';
import { formatTime } from '../../words/format-time.ts';
import { clip, neutralise, neutraliseLine, toWidth } from '../../words/line.ts';
import type { PaneSize } from '../pane.ts';
import type { TerminalModel } from '../terminal-model.ts';
import type { Style, Theme } from '../theme.ts';

/** Symbols of the marks; if two share a cell, the later one in this list wins. */
const signs: Readonly<Record<MarkKind, readonly [sign: string, style: Style]>> = {
  pod: ['·', 'dim'],
  node: ['■', 'info'],
  warning: ['▲', 'warn'],
  ended: ['↺', 'warn'],
  leader: [leaderSign, 'info'],
  command: ['▸', 'accent'],
  healed: ['●', 'good'],
  fault: ['✗', 'bad'],
  goal: ['✓', 'good'],
};
const importance = Object.keys(signs);

function markSign({ kind }: MarkView, theme: Theme): string {
  const [sign, style] = signs[kind];
  return theme.paint(style, sign);
}

/** @returns for example `✗ 0:10:02 fault     power node-2` */
function markLine(mark: MarkView, { text, theme }: TerminalModel): string {
  const what = mark.subject === '' ? mark.what : `${mark.subject}  ${mark.what}`;
  const kind = theme.paint('dim', toWidth(text.time.marks[mark.kind], 8));
  return `${markSign(mark, theme)} ${formatTime(mark.atUs, true)} ${kind} ${neutraliseLine(what)}`;
}

/** @param atUs  the selected moment */
export function composeTimeline(atUs: number, { width, height }: PaneSize, model: TerminalModel): string[] {
  const { cluster, theme } = model;
  const [marks, span] = [cluster.history.marks(), shownSpan(model)];
  const cellOf = (us: number) =>
    Math.max(
      0,
      Math.min(width - 1, Math.round(((us - span.fromUs) / Math.max(1, span.toUs - span.fromUs)) * (width - 1))),
    );
  const cursor = cellOf(atUs);
  const line: string[] = Array.from({ length: width }, (_, cell) => theme.paint('border', cell <= cursor ? '━' : '─'));
  const ranks: number[] = [];
  for (const mark of marks) {
    if (mark.atUs < span.fromUs || mark.atUs > span.toUs) continue;
    const cell = cellOf(mark.atUs);
    const rank = importance.indexOf(mark.kind);
    if (rank < (ranks[cell] ?? -1)) continue;
    ranks[cell] = rank;
    line[cell] = markSign(mark, theme);
  }
  return [
    line.join(''),
    pointer(span, cursor, atUs, width, theme),
    ...around(marks, atUs, { width, height: height - 2 }, model),
  ];
}

/** Draws an arrow to the selected moment with its time; it may cover the labels at the ends of the line. */
function pointer(span: Span, cursor: number, atUs: number, width: number, theme: Theme): string {
  const time = formatTime(atUs, true);
  const isRight = cursor + time.length + 2 > width;
  const here = isRight ? `${time} ↑` : `↑ ${time}`;
  const start = isRight ? cursor + 1 - here.length : cursor;
  const [from, to] = [formatTime(span.fromUs, false), formatTime(span.toUs, false)];
  const left = (start > from.length ? from : '').padEnd(start);
  const room = width - start - here.length;
  const right = (room > to.length ? to : '').padStart(room);
  return `${theme.paint('dim', left)}${theme.paint('heading', here)}${theme.paint('dim', right)}`;
}

/** Lists the marks around the moment and highlights the last one before it, which explains it best. */
function around(marks: readonly MarkView[], atUs: number, { width, height }: PaneSize, model: TerminalModel): string[] {
  const { text, theme } = model;
  if (marks.length === 0) return [theme.paint('dim', text.time.noMarks)];
  const last = marks.findLastIndex((mark) => mark.atUs <= atUs);
  const first = Math.max(0, Math.min(last - Math.floor((height - 1) / 2), marks.length - height));
  return marks.slice(first, first + height).map((mark, index) => {
    const isLast = first + index === last;
    return toWidth(`${isLast ? theme.paint('accent', '❯') : ' '} ${markLine(mark, model)}`, width);
  });
}

const changeSigns: Readonly<Record<DifferenceView['change'], readonly [string, Style]>> = {
  added: ['+', 'good'],
  changed: ['~', 'warn'],
  removed: ['-', 'bad'],
};

/** Lists the differences, most important first. */
export function composeDifferences({ width, height }: PaneSize, { cluster, text, theme }: TerminalModel): string[] {
  const differences = cluster.history.differences();
  if (differences.length === 0) return [theme.paint('dim', text.time.noDifferences)];
  const shown = differences.length > height ? height - 1 : height;
  const lines = differences.slice(0, shown).map(({ change, subject, fields }) => {
    const [sign, style] = changeSigns[change];
    const what = fields.map(({ path, before, after }) =>
      `${theme.paint('dim', path)} ${clip(neutralise(before), 40)} → ${theme.paint('bold', clip(neutralise(after), 60))}`.trim(),
    );
    const name = theme.paint(change === 'removed' ? 'dim' : 'bold', neutralise(subject));
    const word = change === 'changed' ? '' : `${text.time.change[change]}  `;
    return toWidth(`${theme.paint(style, sign)} ${name}  ${word}${what.join(theme.paint('dim', ' · '))}`, width);
  });
  if (differences.length > shown) lines.push(theme.paint('dim', text.time.more(differences.length - shown)));
  return lines;
}
