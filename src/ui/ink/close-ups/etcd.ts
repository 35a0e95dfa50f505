/** Draws etcd's members in a ring, and below it their logs with the newest entries. */
import type { EtcdCloseUp, LogCell, Member, Wire } from '../../tutor/close-ups/etcd/data.ts';
import { notableEntries } from '../../tutor/close-ups/etcd/notable-entries.ts';
import { glyphs } from '../../tutor/health.ts';
import { cells, toWidth } from '../../tutor/line.ts';
import { Canvas, cellsAlong, type Point } from '../canvas.ts';
import type { PaneSize } from '../parts/pane.ts';
import { healthStyle, type Style, type Theme } from '../theme.ts';
import { flow, ink, widthOf } from './shapes.ts';

const boxHeight = 4;
const boxWidth = 29;

export const wireStyles: Readonly<Record<Wire['state'], Style>> = {
  cut: 'bad',
  dead: 'border',
  idle: 'border',
  leads: 'info',
  vote: 'warn',
};
export const logMarks: Readonly<Record<LogCell['state'], readonly [string, Style]>> = {
  committed: ['■', 'good'],
  written: ['□', 'warn'],
  conflict: ['✗', 'bad'],
  absent: ['·', 'dim'],
};

export function drawEtcd(etcd: EtcdCloseUp, { width, height }: PaneSize, theme: Theme): string[] {
  const count = etcd.members.length;
  if (count === 0) return [];
  const isRoomy = height >= 26;
  const ringHeight = count <= 2 ? boxHeight : 2 * boxHeight + (isRoomy ? 5 : 1);
  const hasRing = Math.ceil(count / 2) * (boxWidth - 7) + 8 <= width && height >= ringHeight + count + 2;
  const top = hasRing ? ring(etcd, width, ringHeight, theme) : etcd.members.map((member) => memberLine(member, theme));
  const rest = height - top.length;
  const gap = rest > count + 3 ? [''] : [];
  return [...top, ...gap, ...logs(etcd, { width, height: rest - gap.length }, theme)];
}

function styleOf({ isLeader, health }: Member): Style {
  return isLeader ? 'info' : healthStyle[health];
}

function titleOf({ isLeader, health, name }: Member): string {
  return `${isLeader ? '◆' : glyphs[health]} ${name}`;
}

function factsOf({ term, vote }: Member): string {
  return [term, vote].filter(Boolean).join(' · ');
}

function memberLine(member: Member, theme: Theme): string {
  return `${toWidth(ink(theme, styleOf(member), `${titleOf(member)} ${member.role}`), 22)} ${ink(theme, 'dim', factsOf(member))}`;
}

/** The members go clockwise: the upper row to the right, the lower one back. Only the wires between neighbours are drawn. */
function ring({ members, wires, majority }: EtcdCloseUp, room: number, height: number, theme: Theme): string[] {
  const count = members.length;
  const upper = count <= 2 ? count : Math.floor(count / 2);
  const across = Math.max(upper, count - upper);
  const width = Math.min(room, across * (boxWidth + 16) - 16);
  const wide = Math.min(boxWidth, Math.floor((width - 3 * (across - 1)) / across));
  const canvas = new Canvas(width, height);
  const corners = members.map((_, at): Point => {
    if (at >= upper)
      return { x: Math.round(((count - 1 - at) * (width - wide)) / (count - upper - 1)), y: height - boxHeight };
    const step = (width - wide) / Math.max(1, across - 1);
    return { x: Math.round((at + (across - upper) / 2) * step), y: 0 };
  });
  for (const { from, to, state } of wires) {
    const [a, b] = [corners[from], corners[to]];
    if (!a || !b || ![1, count - 1].includes(Math.abs(from - to))) continue;
    const points = wayBetween(a, b, wide, width);
    const path = cellsAlong(points);
    canvas.line(points, wireStyles[state]);
    const middle = Math.floor(path.length / 2);
    for (const [at, { x, y }] of path.entries()) {
      const [before, after] = [path[at - 1], path[at + 1]];
      if (!before || !after) continue;
      const isStraight = before.x === after.x || before.y === after.y;
      if (state === 'cut' && at === middle) canvas.put(x, y, '✗', 'bad');
      else if ((state === 'cut' || state === 'dead') && isStraight)
        canvas.put(x, y, before.y === y ? '╌' : '┆', wireStyles[state]);
      else if ((state === 'leads' || state === 'vote') && at === path.length - 2)
        canvas.put(x, y, after.x > x ? '▸' : after.x < x ? '◂' : after.y > y ? '▾' : '▴', wireStyles[state]);
    }
  }
  for (const [at, member] of members.entries()) {
    const { x, y } = corners[at] ?? { x: 0, y: 0 };
    const style = styleOf(member);
    canvas.frame(x, y, wide, boxHeight, member.health === 'good' && !member.isLeader ? 'border' : style);
    const used = canvas.write(x + 2, y + 1, titleOf(member), 'bold', wide - 4);
    canvas.tint(x + 2, y + 1, 1, style);
    canvas.write(x + 3 + used, y + 1, member.role, style, wide - 5 - used);
    const shortFacts = member.health === 'working' ? member.vote : member.term;
    canvas.write(x + 2, y + 2, wide < boxWidth ? shortFacts : factsOf(member), 'dim', wide - 4);
  }
  if (count > 2) {
    const meter = `${majority.text} · ${majority.rule}`;
    canvas.write(Math.floor((width - cells(meter)) / 2), Math.floor(height / 2), meter, healthStyle[majority.health]);
  }
  const margin = ' '.repeat(count === 1 ? 0 : Math.floor((room - width) / 2));
  return canvas.rows(theme).map((line) => `${margin}${line}`);
}

/** From the frame of one box to that of another. Between the rows, a wire leaves the upper box on its outer side. */
function wayBetween(a: Point, b: Point, wide: number, width: number): Point[] {
  if (a.y > b.y || (a.y === b.y && a.x > b.x)) return wayBetween(b, a, wide, width).reverse();
  const y = a.y + 1;
  if (a.y === b.y)
    return [
      { x: a.x + wide - 1, y },
      { x: b.x, y },
    ];
  const isLeft = b.x + wide / 2 < width / 2;
  const x = isLeft ? b.x + 6 : b.x + wide - 7;
  if (a.x === b.x)
    return [
      { x, y: a.y + boxHeight - 1 },
      { x, y: b.y },
    ];
  return [
    { x: isLeft ? a.x : a.x + wide - 1, y },
    { x, y },
    { x, y: b.y },
  ];
}

/**
 * ```
 * cp-1  ■ ■ ■ ■┃□   commit 841
 *           │ │ ╰ 842 put pods/default/web
 * ```
 */
function logs(
  { members, entries, legend, logTitle }: EtcdCloseUp,
  { width, height }: PaneSize,
  theme: Theme,
): string[] {
  const nameWidth = widthOf([logTitle, ...members.map(({ name }) => ink(theme, undefined, name))]) + 1;
  const shown = Math.max(3, Math.min(entries.length, Math.floor((width - nameWidth - 48) / 2)));
  const first = Math.max(0, entries.length - shown);
  const rows = members.map(({ name, cells: own, committed, progress, isLeader }) => {
    const bar = (at: number) =>
      at === committed && (at > first || own[at - 1]?.state === 'committed') ? theme.paint('bold', '┃') : ' ';
    const boxes = own
      .slice(first)
      .map(({ state }, at) => `${bar(first + at)}${theme.paint(logMarks[state][1], logMarks[state][0])}`);
    const remark =
      progress.health === 'good' ? ink(theme, 'dim', progress.text) : theme.state(progress.health, progress.text);
    return `${toWidth(ink(theme, isLeader ? 'info' : undefined, name), nameWidth)}${boxes.join('')}${bar(own.length)} ${remark}`;
  });
  const signs = (['committed', 'written', 'conflict'] as const)
    .filter(
      (state) => state !== 'conflict' || members.some((member) => member.cells.some((cell) => cell.state === state)),
    )
    .map((state) => `${theme.paint(logMarks[state][1], logMarks[state][0])} ${theme.paint('dim', legend[state])}`);
  const [key] = flow(
    [...signs, `${theme.paint('bold', '┃')} ${theme.paint('dim', legend.commit)}`],
    width - nameWidth - 1,
  );
  const visible = entries.slice(first);
  const named = notableEntries(visible, Math.max(1, Math.min(10, height - rows.length - 1)));
  const callouts = named.map((at) => {
    const { index, what = '', isRoutine } = visible[at] ?? {};
    const stems = Array.from({ length: at }, (_, x) => (named.includes(x) ? '│ ' : '  '));
    const line = `${stems.join('')}╰${'─'.repeat(2 * (visible.length - at) - 1)} ${index}`;
    return `${' '.repeat(nameWidth + 1)}${theme.paint('dim', line)} ${ink(theme, isRoutine ? 'dim' : undefined, what)}`;
  });
  return [`${toWidth(theme.paint('bold', logTitle), nameWidth)} ${key}`, ...rows, ...callouts];
}
