/** Draws the raft logs of the etcd members: a column per member and a row per entry with its state, newest at the bottom. */

import type { RaftCell, RaftMember, RaftView } from '../../../../sim/cluster/observe/raft.ts';
import { cells, neutralise, toWidth } from '../../../tutor/line.ts';
import type { Text } from '../../../tutor/text/en.ts';
import type { Style, Theme } from '../../theme.ts';
import type { TabLines } from './tab-lines.ts';

export const marks: Readonly<Record<RaftCell['state'], readonly [glyph: string, style: Style]>> = {
  applied: ['●', 'good'],
  committed: ['◐', 'info'],
  written: ['○', 'warn'],
  unwritten: ['·', 'dim'],
  conflict: ['✗', 'bad'],
};

export function composeRaft(tab: RaftView, theme: Theme, text: Text): TabLines {
  const { members, rows } = tab;
  const words = text.xray.raft;
  const nameWidth = Math.max(...members.map(({ name }) => cells(name)), 0);
  const column = Math.max(10, nameWidth + 2);
  const indexWidth = Math.max(cells(words.index), String(rows.at(-1)?.index ?? 0).length);
  const head = [
    ...members.map((member) => memberLine(member, nameWidth, theme, text)),
    theme.paint(
      'dim',
      `${toWidth(words.index, indexWidth)}  ${members.map(({ name }) => toWidth(name, column)).join('')}${words.entry}`,
    ),
  ];
  const lines = rows.map(({ index, cells: entries, what }) => {
    const columns = entries.map((entry, at) => toWidth(cellText(entry, index, members[at], theme), column));
    const entry = what === '' ? theme.paint('dim', words.opensTerm) : neutralise(what);
    return `${toWidth(String(index), indexWidth)}  ${columns.join('')}${entry}`;
  });
  const legend = (['applied', 'committed', 'written', 'unwritten', 'conflict'] as const).map((state) => {
    const [glyph, style] = marks[state];
    return `${theme.paint(style, glyph)} ${theme.paint('dim', words.states[state])}`;
  });
  return { head, lines: [...lines, legend.join(theme.paint('dim', '  '))], start: 'end', isTable: true };
}

/** `cp-1 ● leader  term 3 · vote cp-1 · commit 841 · applied 841`; etcd's own terms are not translated. */
function memberLine(member: RaftMember, nameWidth: number, theme: Theme, text: Text): string {
  const words = text.xray.raft;
  const health = { leader: 'good', follower: 'good', learner: 'good', down: 'off' } as const;
  const role = member.role in health ? health[member.role as keyof typeof health] : 'working';
  const facts = [
    ...(member.conflicts > 0 ? [theme.paint('bad', `✗ ${words.conflicts(member.conflicts)}`)] : []),
    `term ${member.term}`,
    `vote ${member.vote === '' ? '–' : neutralise(member.vote)}`,
    ...(member.votes.length > 0 ? [`votes ${member.votes.map((name) => neutralise(name)).join(' ')}`] : []),
    `commit ${member.committed}`,
    `applied ${member.applied}`,
    ...(member.progress ? [`match ${member.progress.match}`, `next ${member.progress.next}`] : []),
  ];
  const roleText = member.role === 'down' ? words.down : member.role;
  const painted =
    member.role === 'leader' ? theme.paint('bold', theme.state(role, roleText)) : theme.state(role, roleText);
  return `${toWidth(neutralise(member.name), nameWidth)} ${toWidth(painted, 14)} ${facts.join(theme.paint('dim', ' · '))}`;
}

/** `● 3`, with markers for the leader's `match` and `next` index of this member. */
function cellText(cell: RaftCell | undefined, index: number, member: RaftMember | undefined, theme: Theme): string {
  const { match, next } = member?.progress ?? {};
  const isBehind = member !== undefined && match !== undefined && match < member.last;
  const note = index === next ? 'next' : isBehind && index === match ? 'match' : '';
  const mark = note === '' ? '' : ` ${theme.paint('accent', note)}`;
  if (!cell) return `${theme.paint('dim', ' ')} ${theme.paint('dim', '–')}${mark}`;
  const [glyph, style] = marks[cell.state];
  return `${theme.paint(style, `${glyph} ${cell.term}`)}${mark}`;
}
