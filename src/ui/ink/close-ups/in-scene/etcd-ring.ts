/** Draws etcd's members as cards in a ring, with their logs, their election timers, their wires and the message under way. */
import {
  type Column,
  committedColumns,
  marksInRun,
  marksOf,
  waitingColumn,
} from '../../../pictures/close-ups/etcd/columns.ts';
import type { EtcdCloseUp, Majority, Member, Wire } from '../../../pictures/close-ups/etcd/data.ts';
import type { Move } from '../../../pictures/close-ups/frame.ts';
import { cells } from '../../../words/line.ts';
import { Canvas, cellsAlong, type Point } from '../../canvas.ts';
import type { PaneSize } from '../../pane.ts';
import { healthStyle, type Theme } from '../../theme.ts';
import { markOf, styleOf, titleOf, wireStyles } from './etcd-signs.ts';

interface Card extends Point {
  readonly width: number;
  readonly member: Member;
}

const cardHeight = 5;
const cardWidths = { least: 27, most: 38 };
/** Between the cards of a row, and between the rows. */
const gaps = { leastAcross: 5, mostAcross: 24, leastDown: 1, mostDown: 5 };

/**
 * The members go clockwise: the upper row to the right, the lower one back. Only the wires between neighbours are drawn.
 * @returns undefined if the room is too small
 */
export function ringOf(etcd: EtcdCloseUp, room: PaneSize, theme: Theme): string[] | undefined {
  const { members, wires, majority, move } = etcd;
  const count = members.length;
  const upper = count <= 2 ? count : Math.floor(count / 2);
  const across = Math.max(upper, count - upper);
  const width = Math.min(room.width, across * (cardWidths.most + gaps.mostAcross) - gaps.mostAcross);
  const cardWidth = Math.min(cardWidths.most, Math.floor((width - gaps.leastAcross * (across - 1)) / across));
  // The last row has the majority.
  const down = Math.min(gaps.mostDown, room.height - 2 * cardHeight - 1);
  if (count < 2 || cardWidth < cardWidths.least || down < gaps.leastDown) return undefined;
  const step = (width - cardWidth) / (across - 1);
  const cards = members.map((member, at): Card => {
    const column = at < upper ? at + (across - upper) / 2 : count - 1 - at;
    return { x: Math.round(column * step), y: at < upper ? 0 : cardHeight + down, width: cardWidth, member };
  });
  const canvas = new Canvas(width, count > 2 ? 2 * cardHeight + down + 1 : cardHeight + 1);
  for (const card of cards) drawCard(canvas, card, etcd);
  for (const { from, to, state } of wires) {
    const way = wayBetween(cards, from, to);
    if (way) drawWire(canvas, way, state, move === undefined);
  }
  if (move) drawMove(canvas, cards, move);
  drawMajority(canvas, majority);
  const margin = ' '.repeat(Math.floor((room.width - width) / 2));
  return canvas.rows(theme).map((line) => `${margin}${line}`);
}

function drawCard(canvas: Canvas, card: Card, etcd: EtcdCloseUp): void {
  const { x, y, width, member } = card;
  const { health, isLeader, isLit, remark, role, term, timer } = member;
  const style = styleOf(member);
  canvas.frame(x, y, width, cardHeight, health === 'good' && !isLeader ? 'border' : style);
  const used = canvas.write(x + 2, y + 1, titleOf(member), isLit ? 'selected' : 'bold', width - 4);
  if (!isLit) canvas.tint(x + 2, y + 1, 1, style);
  const facts = [`${role} · ${term}`, role].find((text) => term !== '' && cells(text) <= width - 5 - used) ?? role;
  canvas.write(x + 3 + used, y + 1, facts, style, width - 5 - used);
  drawLog(canvas, card, etcd);
  canvas.write(x + 2, y + 3, remark.text, remark.health === 'good' ? 'dim' : healthStyle[remark.health], width - 4);
  if (!timer) return;
  const length = Math.min(width - 20, 12);
  const left = Math.ceil(timer.left * length);
  const bar = ` ${timer.name} ${'█'.repeat(left)}${'░'.repeat(length - left)} ${timer.text} `;
  canvas.write(x + width - 2 - cells(bar), y + cardHeight - 1, bar, timer.left < 1 ? 'warn' : 'dim');
}

/** `■411 ■412 ▪▪▪┃□416` */
function drawLog(canvas: Canvas, { x, y, width, member }: Card, etcd: EtcdCloseUp): void {
  const widthOf = (columns: readonly Column[]) =>
    columns.reduce((sum, { isRun, label }) => sum + (isRun ? marksInRun : label.length + 1) + 1, 0);
  const bar = x + width - 4 - `${etcd.committed + 1}`.length;
  const put = (column: Column, left: number) => {
    for (const [at, state] of marksOf(member, column).entries()) {
      const [sign, style] = markOf(state, column.isRun);
      if (column.isRun || state === 'absent') canvas.put(left + at, y + 2, sign, style);
      else canvas.write(left + at, y + 2, `${sign}${column.label}`, style);
    }
  };
  const columns = committedColumns(etcd, (tried) => widthOf(tried) <= bar - x - 2);
  for (const [at, column] of columns.entries()) put(column, bar - widthOf(columns.slice(at)));
  canvas.put(bar, y + 2, '┃', 'dim');
  const waiting = waitingColumn(etcd);
  if (waiting) put(waiting, bar + 1);
}

/** @returns the corners from one card's frame to that of another, if they are neighbours */
function wayBetween(cards: readonly Card[], from: number, to: number): Point[] | undefined {
  const [a, b] = [cards[from], cards[to]];
  if (!a || !b || ![1, cards.length - 1].includes(Math.abs(from - to))) return undefined;
  if (a.y > b.y || (a.y === b.y && a.x > b.x)) return wayBetween(cards, to, from)?.reverse();
  const y = a.y + 2;
  if (a.y === b.y)
    return [
      { x: a.x + a.width - 1, y },
      { x: b.x, y },
    ];
  if (a.x === b.x)
    return [
      { x: a.x + 4, y: a.y + cardHeight - 1 },
      { x: a.x + 4, y: b.y },
    ];
  const isLeft = b.x < a.x;
  const inset = Math.floor(Math.abs(a.x - b.x) / 2);
  const x = isLeft ? b.x + inset : b.x + b.width - 1 - inset;
  return [
    { x: isLeft ? a.x : a.x + a.width - 1, y },
    { x, y },
    { x, y: b.y },
  ];
}

/** @param hasTip  false beside a message, which may go the other way */
function drawWire(canvas: Canvas, way: readonly Point[], state: Wire['state'], hasTip: boolean): void {
  const isBroken = state === 'cut' || state === 'dead';
  canvas.line(way, wireStyles[state], isBroken);
  const path = cellsAlong(way);
  const middle = path[Math.floor(path.length / 2)];
  if (isBroken && middle) canvas.put(middle.x, middle.y, '✗', state === 'cut' ? 'bad' : 'dim');
  const [tip, end] = path.slice(-2);
  if (hasTip && (state === 'leads' || state === 'vote') && tip && end)
    canvas.put(tip.x, tip.y, arrowOf(tip, end), wireStyles[state]);
}

/** The label stands on its wire. Without a wire that has room for it, it stands on a member's frame, with the name of the other end. */
function drawMove(canvas: Canvas, cards: readonly Card[], { from, isLost, label, to }: Move): void {
  const style = isLost ? 'failure' : 'notice';
  const indexOf = (key: string) => cards.findIndex(({ member }) => member.name === key);
  for (const receiver of to) {
    const way = wayBetween(cards, indexOf(from.key), indexOf(receiver.key)) ?? [];
    const [start, end] = [way[0], way.at(-1)];
    const text = ` ${label} ${isLost ? '✗' : start && end ? arrowOf(start, end) : '▸'} `;
    if (start && end && (start.y !== end.y || Math.abs(end.x - start.x) > cells(text))) {
      const lower = start.y > end.y ? start : end;
      const middle =
        start.y === end.y
          ? { x: (start.x + end.x) / 2, y: end.y }
          : { x: lower.x, y: Math.floor((cardHeight + lower.y - 1) / 2) };
      const x = Math.min(canvas.width - cells(text), Math.ceil(middle.x - cells(text) / 2));
      canvas.write(Math.max(0, x), middle.y, text, style);
      continue;
    }
    const [target, source] = [cards[indexOf(receiver.key)], cards[indexOf(from.key)]];
    const card = target ?? source;
    const named = target ? ` ${from.name}:${text}` : `${text}${receiver.name} `;
    if (card) canvas.write(card.x + 1, card.y, named, style, card.width - 2);
  }
}

function arrowOf(from: Point, to: Point): string {
  if (from.y !== to.y) return to.y > from.y ? '▾' : '▴';
  return to.x > from.x ? '▸' : '◂';
}

/** `●●┃○ 2 connected, 2 needed` */
function drawMajority(canvas: Canvas, { count, health, needed, text, voters }: Majority): void {
  const dots = '●'.repeat(count).padEnd(voters, '○');
  const meter = `${dots.slice(0, needed)}┃${dots.slice(needed)} ${text}`;
  canvas.write(Math.floor((canvas.width - cells(meter)) / 2), canvas.height - 1, meter, healthStyle[health]);
}
