/** The members of etcd side by side, joined in a ring, each above the end of its log; and whether they have a majority. */

import {
  type Column,
  captionsOf,
  committedColumns,
  marksInRun,
  marksOf,
  waitingColumn,
} from '../../../pictures/close-ups/etcd/columns.ts';
import type { EtcdCloseUp, Member } from '../../../pictures/close-ups/etcd/data.ts';
import type { Canvas } from '../../canvas.ts';
import { captionText, markOf, titleOf, wireStyles } from '../../close-ups/in-scene/etcd-signs.ts';
import { type Area, columnsIn, drawBlock, fill, middleOf, writeCentred, writeLabel } from '../../shapes.ts';
import { healthStyle, solidStyle } from '../../theme.ts';

/** The rows around the members: the wire above, the log, its remark, and the majority. */
const otherRows = 4;

export function drawEtcd(canvas: Canvas, etcd: EtcdCloseUp, area: Area): void {
  const { majority, members, wires } = etcd;
  const column = columnsIn(area, members.length, 30, members.length > 3 ? 3 : 7);
  const height = Math.min(9, area.height > 9 ? area.height - otherRows - 2 : area.height - otherRows);
  const boxOf = (index: number): Area => ({ ...column(index), y: area.y + 1, height });
  for (const { from, to, state } of wires) {
    const [left, right] = [boxOf(Math.min(from, to)), boxOf(Math.max(from, to))];
    const isNeighbour = Math.abs(from - to) === 1;
    if (!isNeighbour && Math.abs(from - to) !== members.length - 1) continue;
    const y = isNeighbour ? left.y + Math.floor(height / 2) : area.y;
    const [start, end] = isNeighbour ? [left.x + left.width, right.x - 1] : [middleOf(left), middleOf(right)];
    const ends = isNeighbour ? y : y + 1;
    const way = [
      { x: start, y: ends },
      { x: start, y },
      { x: end, y },
      { x: end, y: ends },
    ];
    canvas.line(way, wireStyles[state], state === 'cut' || state === 'dead');
    if (state === 'cut') canvas.write(Math.floor((start + end) / 2) - 1, y, ' ✗ ', 'failure');
  }
  for (const [index, member] of members.entries()) {
    drawMember(canvas, member, boxOf(index));
    drawLog(canvas, etcd, member, { ...boxOf(index), y: area.y + 1 + height });
  }
  const verdict = { ...area, y: Math.min(area.y + height + otherRows, area.y + area.height - 1) };
  if (members.length === 0) return;
  const [caption] = captionsOf(etcd);
  if (caption && verdict.y + 1 < area.y + area.height)
    writeCentred(
      canvas,
      { ...area, y: verdict.y + 1 },
      markOf(caption.state)[1],
      `${captionText(caption, area.width - caption.status.length - 3)} · ${caption.status}`,
    );
  const style = majority.health === 'good' ? 'good' : (solidStyle[majority.health] ?? 'bold');
  writeLabel(canvas, verdict, style, majority.text);
}

function drawMember(canvas: Canvas, member: Member, area: Area): void {
  const { health, isLeader, isLit, role, term, vote } = member;
  const isDown = health === 'broken' || health === 'off';
  const title = isLit ? `▸ ${titleOf(member)} ◂` : titleOf(member);
  if (isDown) {
    drawBlock(canvas, { health, isLit: true, isMissing: true }, area, `${title} ${role}`, title);
    return;
  }
  const style = isLeader ? 'notice' : health === 'good' ? 'success' : 'caution';
  fill(canvas, area, style);
  const y = area.y + Math.floor((area.height - 2) / 2);
  for (const [row, text] of [title, role, health === 'working' ? vote : term].entries())
    if (y + row < area.y + area.height) writeCentred(canvas, { ...area, y: y + row }, style, text);
}

function drawLog(canvas: Canvas, etcd: EtcdCloseUp, member: Member, { x, y, width }: Area): void {
  const bar = x + width - marksInRun - 1;
  const widthOf = (columns: readonly Column[]) =>
    columns.reduce((sum, { isRun }) => sum + (isRun ? marksInRun : 1) + 1, 0);
  const put = (column: Column, left: number) => {
    for (const [at, state] of marksOf(member, column).entries())
      canvas.put(left + at, y, ...markOf(state, column.isRun));
  };
  const columns = committedColumns(etcd, (tried) => widthOf(tried) <= bar - x);
  for (const [at, column] of columns.entries()) put(column, bar - widthOf(columns.slice(at)));
  canvas.put(bar, y, '┃', 'dim');
  const waiting = waitingColumn(etcd);
  if (waiting) put(waiting, bar + 1);
  const { remark, isLit } = member;
  const style = isLit ? 'selected' : remark.health === 'good' ? 'dim' : healthStyle[remark.health];
  // The remark may reach into the gaps beside its member.
  const left = Math.max(0, Math.min(x - 1, canvas.width - width - 3));
  writeCentred(canvas, { x: left, y: y + 1, width: width + 3 }, style, remark.text, '');
}
