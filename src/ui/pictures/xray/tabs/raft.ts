/** The tab of etcd's raft logs: the members, and then a column per member and a row per entry. */

import type { RaftCell, RaftMember, RaftView } from '../../../../sim/cluster/observe/raft.ts';
import type { Language } from '../../../../sim/lib/language.ts';
import { capitalized } from '../../../words/capitalized.ts';
import { type Blocks, definitionList, pinned, table } from '../../../words/data-blocks.ts';
import {
  apart,
  type Content,
  cellOf,
  dim,
  key,
  padded,
  rightAligned,
  type Span,
  signed,
  toned,
} from '../../../words/spans.ts';
import { xrayWords } from '../words.ts';

const entryStates = ['applied', 'committed', 'written', 'unwritten', 'conflict'] as const;
const entryMarks: Readonly<Record<RaftCell['state'], Span>> = {
  applied: toned('good', '█'),
  committed: toned('working', '▒'),
  written: toned('warning', '░'),
  unwritten: dim('·'),
  conflict: toned('broken', '✗'),
};

export function raftBlocks({ members, rows }: RaftView, language: Language): Blocks {
  const words = xrayWords[language].raft;
  const names = members.map(({ name }) => name);
  // The terminal sets the first member's column off from the index.
  const memberColumns = (cells: readonly Content[]) => cells.map((cell, column) => (column === 0 ? apart(cell) : cell));
  const entries = rows.map(({ cells, index, what }) => [
    `${index}`,
    ...memberColumns(cells.map((cell, column) => [entryOf(cell), progressAt(index, members[column])])),
    what || dim(words.opensTerm),
  ]);
  const memberLabels = memberColumns(names.map((name) => padded(dim(name), Math.max(9, name.length + 1))));
  return [
    pinned(definitionList(members.map((member) => [member.name, factsOf(member, language)]))),
    table([capitalized(words.index), ...names, capitalized(words.entry)], entries, {
      labels: [dim(words.index), ...memberLabels, dim(words.entry)].map(cellOf),
      legend: cellOf(entryStates.map((state) => apart(entryMarks[state], dim(words.states[state])))),
      growsAtEnd: true,
    }),
  ];
}

/** `● leader  term 3 · vote cp-1 · commit 841 · applied 841`; etcd's own terms are not translated. */
function factsOf(member: RaftMember, language: Language): Content {
  const { applied, committed, conflicts, progress, role, term, vote, votes } = member;
  const words = xrayWords[language].raft;
  const isSettled = role === 'leader' || role === 'follower' || role === 'learner';
  const status = role === 'down' ? signed('off', words.down) : signed(isSettled ? 'good' : 'working', role);
  const facts = cellOf([
    conflicts > 0 && signed('broken', words.conflicts(conflicts)),
    `term ${term}`,
    `vote ${vote || '–'}`,
    votes.length > 0 && `votes ${votes.join(' ')}`,
    `commit ${committed}`,
    `applied ${applied}`,
    progress && [`match ${progress.match}`, `next ${progress.next}`],
  ]);
  return [padded(status, 14), facts.map((fact, index) => [index > 0 && dim('·'), fact])];
}

/** `● 3`: the entry's state and term, or a dash if the member lacks the entry. */
function entryOf(cell: RaftCell | undefined): Span {
  if (!cell) return { ...rightAligned('–', 3), tone: 'dim' };
  const { text: sign, tone } = entryMarks[cell.state];
  return { sign, text: `${cell.term}`, tone };
}

/** Marks the leader's `next` index of a member, and its `match` index if that lags. */
function progressAt(index: number, member: RaftMember | undefined): Content {
  if (!member?.progress) return undefined;
  const { match, next } = member.progress;
  return index === next ? key('next') : index === match && match < member.last && key('match');
}
