/** Draws etcd's members in a ring, and below it their logs with the newest entries. */
import type { EtcdCloseUp, Member, Wire } from '../../tutor/close-ups/etcd/data.ts';
import { cells } from '../../tutor/line.ts';
import { Canvas, cellsAlong, type Point } from '../canvas.ts';
import type { PaneSize } from '../parts/pane.ts';
import { healthStyle, type Style, type Theme } from '../theme.ts';
import { etcdInScene, styleOf, titleOf } from './in-scene/etcd.ts';

const boxHeight = 4;
const boxWidth = 29;

export const wireStyles: Readonly<Record<Wire['state'], Style>> = {
  cut: 'bad',
  dead: 'border',
  idle: 'border',
  leads: 'info',
  vote: 'warn',
};

export function drawEtcd(etcd: EtcdCloseUp, { width, height }: PaneSize, theme: Theme): string[] {
  const count = etcd.members.length;
  if (count === 0) return [];
  const isRoomy = height >= 26;
  const ringHeight = count <= 2 ? boxHeight : 2 * boxHeight + (isRoomy ? 5 : 1);
  const rest = height - ringHeight - 1;
  const hasRing = count > 1 && Math.ceil(count / 2) * (boxWidth - 7) + 8 <= width && rest >= count + 4;
  if (!hasRing) return etcdInScene(etcd, { width, height }, theme);
  return [...ring(etcd, width, ringHeight, theme), '', ...etcdInScene(etcd, { width, height: rest }, theme)];
}

function factsOf({ term, vote }: Member): string {
  return [term, vote].filter(Boolean).join(' · ');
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
  const margin = ' '.repeat(Math.floor((room - width) / 2));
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
