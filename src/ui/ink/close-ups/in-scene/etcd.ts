/**
 * Draws each member of etcd with the end of its log. The entries to the left of the bar are committed. A larger room gets a ring of cards.
 * ```
 * etcd · term 3    411 …430┃431  2 connected, 2 needed
 * ★ cp-1 leader     ■  ▪▪▪ ┃ □   ─╮ sends its log
 * ● cp-2 follower   ■  ▪▪▪ ┃ ·   ◂┤ copies the log
 * ✗ cp-3 down       ■  ▪▪· ┃ ·   ✗╯ 12 entries behind
 * □ 431 put configmaps/default/hello · on 1 of 3, needs 2
 * ```
 */
import {
  type Column,
  captionsOf,
  committedColumns,
  marksInRun,
  marksOf,
  waitingColumn,
} from '../../../pictures/close-ups/etcd/columns.ts';
import type { Caption, EntryState, EtcdCloseUp, Member } from '../../../pictures/close-ups/etcd/data.ts';
import { cells, clip, ends, splitAt, toWidth, wrap } from '../../../words/line.ts';
import type { PaneSize } from '../../pane.ts';
import { healthStyle, type Theme } from '../../theme.ts';
import { flow, ink, statementLine, widthOf } from '../shapes.ts';
import { revisionChart, revisionLine } from './etcd-revisions.ts';
import { ringOf } from './etcd-ring.ts';
import { captionText, markOf, shortened, styleOf, titleOf } from './etcd-signs.ts';

const roleWidth = 13;
/** The arrows and the remarks. */
const remarkWidth = 22;
const widestTable = 96;
const mostFooterRows = 6;

export function etcdInScene(etcd: EtcdCloseUp, room: PaneSize, theme: Theme): string[] {
  const { members, headline, topic } = etcd;
  const { width, height } = room;
  if (members.length === 0) return [clip(statementLine(headline, theme), width)];
  if (topic === 'revisions') return revisionChart(etcd, { width: Math.min(width, widestTable), height }, theme);
  const ring = ringOf(etcd, { width, height: height - 1 }, theme);
  if (!ring) return table(etcd, room, theme);
  const gap = height - ring.length > 3 ? [''] : [];
  const below = footer(etcd, { width, height: Math.min(mostFooterRows, height - ring.length - gap.length) }, theme);
  return [...ring, ...gap, ...below].map((line) => clip(line, width));
}

function table(etcd: EtcdCloseUp, { width, height }: PaneSize, theme: Theme): string[] {
  const { members, majority } = etcd;
  if (members.length + 2 > height) return crowded(etcd, { width, height }, theme);
  const rest = height - members.length - 1;
  const gap = rest > 3 ? [''] : [];
  const [header, ...logs] = logRows(etcd, members, Math.min(width, widestTable) - remarkWidth, theme);
  return [
    `${header}${theme.paint(healthStyle[majority.health], majority.text)}`,
    ...members.map((member, at) => `${logs[at]}${arrowAt(at, members, theme)} ${remarkOf(member, theme)}`),
    ...gap,
    ...footer(etcd, { width, height: rest - gap.length }, theme),
  ].map((line) => clip(line, width));
}

/** The members take all rows, so the other facts stand beside them. Healthy followers are the first to be left out. */
function crowded(etcd: EtcdCloseUp, { width, height }: PaneSize, theme: Theme): string[] {
  const { majority, obstacle } = etcd;
  const hasNews = ({ isLit, remark }: Member) => isLit || remark.health !== 'good';
  const weight = (member: Member) => 4 * Number(member.isLit) + 2 * Number(member.isLeader) + Number(hasNews(member));
  const ranked = etcd.members.toSorted((a, b) => weight(b) - weight(a));
  const members = etcd.members.filter((member) => ranked.indexOf(member) < height);
  const side = Math.max(26, width - 47);
  const [header, ...logs] = logRows(etcd, members, width - side - 3, theme);
  const rows = logs.map((log, at) => `${log}${arrowAt(at, members, theme)} `);
  const hasHeader = members.length < height;
  const hidden = etcd.members.length - members.length;
  const [caption] = captionsOf(etcd);
  const facts = [
    ...(hasHeader ? [] : [theme.paint('bold', etcd.title) + (hidden > 0 ? ` · +${hidden}` : '')]),
    theme.paint(healthStyle[majority.health], majority.text),
    ...(obstacle ? wrap(obstacle.text, side).map((line) => ink(theme, healthStyle[obstacle.health], line)) : []),
    ...(caption ? [captionText(caption, side), ink(theme, markOf(caption.state)[1], caption.status)] : []),
    ...ranked.filter(hasNews).map((member) => `${shortened(member.name, 6)} ${remarkOf(member, theme)}`),
  ];
  return (hasHeader ? [`${header}   `, ...rows] : rows).map((row, at) => clip(`${row}${facts[at] ?? ''}`, width));
}

/** @returns the row of indexes and one for each member, all equally wide */
function logRows(etcd: EtcdCloseUp, members: readonly Member[], width: number, theme: Theme): string[] {
  const nameWidth = Math.max(6, widthOf(members.map(titleOf)));
  const labelWidth = nameWidth + 1 + roleWidth;
  const waiting = waitingColumn(etcd);
  const waitingWidth = Math.max(4, `${etcd.committed}`.length) + 1;
  const room = width - labelWidth - waitingWidth - 2;
  const widthOfColumn = ({ label }: Column) => Math.max(marksInRun, label.length);
  const widthOfAll = (columns: readonly Column[]) =>
    columns.reduce((sum, column) => sum + widthOfColumn(column) + 1, 0);
  const columns = committedColumns(etcd, (tried) => widthOfAll(tried) <= room);
  const row = (label: string, content: (column: Column) => string) => {
    const cell = (column: Column) => centred(content(column), widthOfColumn(column));
    const start = toWidth(label, labelWidth + Math.max(0, room - widthOfAll(columns)));
    const end = toWidth(waiting ? cell(waiting) : '', waitingWidth + 1);
    return `${start}${columns.map((column) => ` ${cell(column)}`).join('')}${theme.paint('dim', '┃')}${end}`;
  };
  const named = captionsOf(etcd)[0]?.index;
  return [
    row(theme.paint('bold', etcd.title), ({ label, from, isRun }) =>
      theme.paint(from === named && !isRun ? 'bold' : 'dim', label),
    ),
    ...members.map((member) => {
      const label = theme.paint(styleOf(member), `${toWidth(titleOf(member), nameWidth)} ${member.role}`);
      return row(member.isLit ? theme.paint('selected', label) : label, (column) =>
        marksOf(member, column)
          .map((state) => paintedMark(state, column.isRun, theme))
          .join(''),
      );
    }),
  ];
}

/** One row of the wire that leads from the sender to the receivers. */
function arrowAt(at: number, members: readonly Member[], theme: Theme): string {
  const first = members.findIndex(({ signal }) => signal);
  const last = members.findLastIndex(({ signal }) => signal);
  if (at < first || at > last || first === last) return '  ';
  const signal = members[at]?.signal;
  if (!signal) return theme.paint('info', ' │');
  const end = signal === 'misses' ? theme.paint('bad', '✗') : theme.paint('info', signal === 'gets' ? '◂' : '─');
  return `${end}${theme.paint('info', at === first ? '╮' : at === last ? '╯' : '┤')}`;
}

/** A timer that runs down follows the remark, where it fits. */
function remarkOf({ remark, isLit, timer }: Member, theme: Theme): string {
  const { health } = remark;
  const timed = timer && timer.left < 1 && health === 'warning' ? `${remark.text} ${timer.text}` : remark.text;
  const text = cells(timed) <= remarkWidth - 3 ? timed : remark.text;
  return ink(theme, isLit ? 'bold' : health === 'good' ? 'dim' : healthStyle[health], text);
}

/** The last write and what stops writes come first. More rows add the legend, the revision and more entries. */
function footer(etcd: EtcdCloseUp, { width, height }: PaneSize, theme: Theme): string[] {
  const captions = captionsOf(etcd);
  const obstacle = etcd.obstacle ? [statementLine(etcd.obstacle, theme)] : [];
  const [first] = captions;
  const [reason] = obstacle;
  const [cut] = etcd.notes.map((note) => statementLine(note, theme));
  const isCutTheNews = (first?.state ?? 'committed') === 'committed';
  if (height === 1 && reason && cut && isCutTheNews && cells(cut + reason) + 2 <= width)
    return [ends(cut, reason, width)];
  if (height === 1 && first) {
    if (!reason || first.state !== 'committed') return [captionLine(first, width, theme)];
    return [ends(theme.paint('dim', captionText(first, width - cells(reason) - 2)), reason, width)];
  }
  const revisions = revisionLine(etcd.revisions, Math.min(width, widestTable), theme);
  // Beside the indexes of several logs, a second counter needs a reason.
  const showsRevisions = etcd.members.length === 1 || (height > 4 && etcd.revisions.spans.length > 1);
  const extras = [...(showsRevisions ? [revisions] : []), legendOf(etcd, width, theme)];
  const named = captions.slice(0, Math.max(1, height - obstacle.length - extras.length));
  return [...obstacle, ...named.map((caption) => captionLine(caption, width, theme)), ...extras].slice(0, height);
}

function captionLine(caption: Caption, width: number, theme: Theme): string {
  const [, style] = markOf(caption.state === 'absent' ? 'written' : caption.state);
  const [sign, rest] = splitAt(captionText(caption, width - cells(caption.status) - 3), 1);
  return `${theme.paint(style, sign)}${rest} ${theme.paint('dim', '·')} ${ink(theme, style, caption.status)}`;
}

function legendOf({ legend, members }: EtcdCloseUp, width: number, theme: Theme): string {
  const key = (state: EntryState) => `${paintedMark(state, false, theme)} ${theme.paint('dim', legend[state])}`;
  const keys = [
    key('committed'),
    key('written'),
    `${paintedMark('committed', true, theme).repeat(marksInRun)} ${theme.paint('dim', legend.run)}`,
    ...(members.length > 1 ? [key('absent')] : []),
    ...(members.some(({ log }) => log.agreed < log.last) ? [key('conflict')] : []),
  ];
  return flow(keys, width, 3)[0] ?? '';
}

function paintedMark(state: EntryState, isRun: boolean, theme: Theme): string {
  const [sign, style] = markOf(state, isRun);
  return theme.paint(style, sign);
}

function centred(text: string, width: number): string {
  return toWidth(' '.repeat(Math.max(0, Math.floor((width - cells(text)) / 2))) + text, width);
}
