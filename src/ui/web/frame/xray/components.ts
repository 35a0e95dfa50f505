/** The X-ray's tabs that one component has: the API server's watchers, etcd's log, the scheduler's decisions and a node's iptables. */

import { marks } from '../../../ink/parts/xray/raft.ts';
import {
  type Content,
  code,
  type DataBlock,
  definitionList,
  dim,
  disclosure,
  key,
  line,
  linked,
  signed,
  strong,
  subtitle,
  table,
  tree,
} from '../../../tutor/blocks/data-blocks.ts';
import { formatMoment } from '../../../tutor/format-time.ts';
import type { Text } from '../../../tutor/text/en.ts';
import { paneText } from '../../../tutor/text/pane.ts';
import type { ViewModel } from '../../../tutor/view-model.ts';
import type { TabView } from '../../../tutor/xray/inspection.ts';
import { capitalized } from '../parts.ts';

type WatchersView = Extract<TabView, { kind: 'watchers' }>;
type RaftView = Extract<TabView, { kind: 'raft' }>;
type RaftMember = RaftView['members'][number];
type DecisionsView = Extract<TabView, { kind: 'decisions' }>;
type DecisionView = DecisionsView['decisions'][number];
type IptablesView = Extract<TabView, { kind: 'iptables' }>;

/** The newest decisions have their tables, up to about this many rows in all. */
const decisionRows = 120;

export function watcherBlocks({ clients, revision }: WatchersView, { text }: ViewModel): DataBlock[] {
  const words = text.xray.watchers;
  if (clients.length === 0) return [line(dim(words.none))];
  const entries = clients.map(({ name, opens, watches }): [Content, Content] => [
    [linked(name, opens), dim(words.watches(watches.length))],
    watches.map(({ sentRevision, what }) => [what, dim(`${sentRevision}`)]),
  ]);
  return [line(dim(words.head(revision))), definitionList(entries)];
}

const entryStyles = {
  applied: 'good',
  committed: 'working',
  written: 'warning',
  unwritten: 'dim',
  conflict: 'broken',
} as const;
const signOf = (state: keyof typeof marks) => ({ text: marks[state][0], style: entryStyles[state] });

/** The newest entry comes first, so that the members stay in view. */
export function raftBlocks({ members, rows }: RaftView, { text }: ViewModel): DataBlock[] {
  const words = text.xray.raft;
  const entries = rows
    .toReversed()
    .map(({ cells, index, what }): Content[] => [
      dim(`${index}`),
      ...cells.map((cell, at) => [
        cell ? [signOf(cell.state), `${cell.term}`] : dim('–'),
        progressAt(index, members[at]),
      ]),
      what || dim(words.opensTerm),
    ]);
  const states = ['applied', 'committed', 'written', 'unwritten', 'conflict'] as const;
  return [
    definitionList(members.map((member) => [strong(member.name), factsOf(member, text)])),
    line(states.map((state) => [signOf(state), dim(words.states[state])])),
    table([capitalized(words.index), ...members.map(({ name }) => name), capitalized(words.entry)], entries),
  ];
}

/** etcd's own terms are not translated. */
function factsOf(
  { applied, committed, conflicts, progress, role, term, vote, votes }: RaftMember,
  text: Text,
): Content {
  const words = text.xray.raft;
  const facts = [
    `term ${term}`,
    `vote ${vote || '–'}`,
    votes.length > 0 && `votes ${votes.join(' ')}`,
    `commit ${committed}`,
    `applied ${applied}`,
    progress && `match ${progress.match} · next ${progress.next}`,
  ];
  return [
    role === 'down'
      ? signed('off', words.down)
      : signed(['leader', 'follower', 'learner'].includes(role) ? 'good' : 'working', role),
    conflicts > 0 && signed('broken', words.conflicts(conflicts)),
    dim(facts.filter(Boolean).join(' · ')),
  ];
}

/** Marks the leader's `next` index of a member, and its `match` index if that lags. */
function progressAt(index: number, member: RaftMember | undefined): Content {
  if (!member?.progress) return undefined;
  const { match, next } = member.progress;
  return index === next ? key('next') : index === match && match < member.last && key('match');
}

export function decisionBlocks({ decisions }: DecisionsView, model: ViewModel): DataBlock[] {
  const words = model.text.xray.decisions;
  if (decisions.length === 0) return [line(dim(words.none))];
  return decisions.flatMap((decision, index) => {
    const { atUs, attempt, message, node, nodes, nominatedNode, pod, victims } = decision;
    const where = node === '' ? signed('broken', words.nowhere) : signed('good', node);
    return [
      subtitle(linked(pod, `pod/${pod}`), '→', where, dim(`${formatMoment(atUs)} · ${words.attempt(attempt)}`)),
      ...(nominatedNode === '' ? [] : [line(signed('warning', words.makesRoom(nominatedNode, victims.join(', '))))]),
      ...(message === '' ? [] : [line(dim(message))]),
      ...(index * nodes.length < decisionRows ? verdictBlocks(decision, model) : []),
    ];
  });
}

function verdictBlocks({ filters, node, nodes, scorers }: DecisionView, { state, text }: ViewModel): DataBlock[] {
  const words = text.xray.decisions;
  const { columns } = paneText[state.language];
  const nameOf = (name: string) => (name === node ? strong(`${name} ◆`) : name);
  const verdicts = nodes.map(({ name, passed, refusal, total }): [Content, Content] => [
    nameOf(name),
    refusal
      ? [signed('broken', refusal.plugin), refusal.reasons.join(', ')]
      : [
          { text: `✓ ${columns.filters} ${passed}/${filters.length}`, style: 'good' },
          total === undefined ? dim(words.onlyOne) : strong(`${words.total} ${total}`),
        ],
  ]);
  const scored = nodes.filter(({ total }) => total !== undefined);
  const scores = table(
    [columns.name, ...scored.map(({ name }) => name)],
    scorers.map((scorer, at) => [key(scorer), ...scored.map((verdict) => `${verdict.scores[at] ?? ''}`)]),
  );
  const details = [line(dim(filters.join(' → '))), ...(scored.length > 0 ? [scores] : [])];
  return [definitionList(verdicts), disclosure(dim(paneText[state.language].plugins), details)];
}

export function iptablesBlocks({ others, services }: IptablesView, { text }: ViewModel): DataBlock[] {
  const words = text.xray.iptables;
  const rows = services.flatMap(({ address, chain, endpoints, port, state }): (readonly [number, Content])[] => [
    [
      0,
      [
        linked(port, `service/${port.split(':')[0]}`),
        address,
        chain !== '' && dim(`→ ${chain}`),
        state !== 'current' && signed(state === 'refused' ? 'warning' : 'broken', words.services[state]),
      ],
    ],
    ...endpoints.map((endpoint): [number, Content] => [
      1,
      [
        endpoint.state !== 'missing' && [strong(`${Math.round(endpoint.share * 100)} %`), dim(`${endpoint.chain} →`)],
        endpoint.target,
        linked(endpoint.pod, `pod/${endpoint.pod}`),
        endpoint.state !== 'current' && signed('broken', words[endpoint.state]),
      ],
    ]),
  ]);
  return [
    ...(others.length > 0 ? [line(signed('warning', words.others)), code(others)] : []),
    rows.length > 0 ? tree(rows) : line(dim(words.none)),
  ];
}
