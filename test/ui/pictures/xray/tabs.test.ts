/** What the tabs of the X-ray say, with the tones and links that a frame without colours does not show. */

import { expect, test } from 'vitest';
import { SECOND } from '../../../../src/sim/lib/units.ts';
import { tabContent, withMemoryAsAsked } from '../../../../src/ui/pictures/xray/tabs/tab-content.ts';
import { xrayWords } from '../../../../src/ui/pictures/xray/words.ts';
import type { DataBlock, Row, TreeItem } from '../../../../src/ui/words/data-blocks.ts';
import type { Cell } from '../../../../src/ui/words/spans.ts';

/** A span is `text`, or `tone(text)`; a link has `@id` after it. */
function written(cell: Cell): string {
  const spans = cell.map(({ action, text, tone }) => {
    const link = action?.kind === 'command' ? `@${action.argument}` : '';
    return `${tone ? `${tone}(${text})` : text}${link}`;
  });
  return spans.join(' ').trim();
}

const below = (lines: readonly string[]) => lines.map((line) => `  ${line}`);
const rowLines = ({ cells, details }: Row) => [
  cells.map(written).filter(Boolean).join(' | '),
  ...below(details.map(written)),
];
const itemLines = ({ children, details, label }: TreeItem): string[] => [
  written(label),
  ...below([...details.map(written), ...children.flatMap(itemLines)]),
];

function linesOf(block: DataBlock): string[] {
  if (block.isExtra) return linesOf({ ...block, isExtra: false }).map((line) => `extra: ${line}`);
  if ('text' in block) return [written(block.text)];
  if (block.kind === 'code') return block.lines.map(written);
  if (block.kind === 'tree') return block.items.flatMap(itemLines);
  if (block.kind === 'disclosure')
    return [`${block.isOpen ? '▾' : '▸'} ${written(block.summary)}`, ...below(block.blocks.flatMap(linesOf))];
  if (block.kind !== 'matrix') return block.rows.flatMap(rowLines);
  const rows = block.rows.map(({ name, remark, summary, values }) => ({
    cells: [name, ...values, remark],
    details: [summary],
  }));
  return [block.columns.map(({ name, width }) => `${name}:${width}`).join(' '), ...rows.flatMap(rowLines)];
}

const tab = (kind: string, view: object) => tabContent({ kind, ...view } as never, 'en').blocks.flatMap(linesOf);
const times = <Item>(length: number, make: (index: number) => Item) =>
  Array.from({ length }, (_, index) => make(index));
const words = xrayWords.en;

// biome-ignore format: one line for each case
test.each([
  ['closeUp', {}, []],
  ['events', { events: [] }, [`dim(${words.noEvents})`]],
  ['decisions', { decisions: [] }, [`dim(${words.decisions.none})`]],
  ['config', { source: '', flags: [], files: [] }, [`dim(${words.config.noFlags})`]],
  ['iptables', { others: [], services: [] }, [`dim(${words.iptables.none})`]],
  ['log', { command: 'ls', lines: [] }, ['dim($ ls)', `dim(${words.noLog})`]],
  ['queue', { items: [], idle: [] }, [`good(${words.queue.empty})`]],
  ['watchers', { clients: [], revision: 5 }, [`dim(${words.watchers.head(5)})`, `dim(${words.watchers.none})`]],
  ['history', { steps: [], compacted: 0 }, []],
  ['machine', { charts: [{}], memory: [], recent: [] }, [`▸ strong(${words.recent})`, `  dim(${words.noMoves})`]],
  ['machine', { charts: [{}, {}], host: 'n1', memory: [], recent: [] }, [`▸ strong(${words.recent})`, `  dim(${words.noMoves})`]],
  ['machine', { charts: [{}, {}], memory: [], recent: [] }, []],
])('an empty tab `%s` says so (%#)', (kind, view, lines) => {
  expect(tab(kind, view)).toEqual(lines);
});

test('a log opens at its end, and the wide tables keep their columns', () => {
  const view = { lines: [], decisions: [], members: [], rows: [], events: [] };
  const contents = ['log', 'decisions', 'raft', 'events'].map((kind) => tabContent({ ...view, kind } as never, 'en'));
  expect(contents.map(({ startsAtEnd }) => startsAtEnd)).toEqual([true, false, false, false]);
  expect(contents.map(({ keepsColumns }) => keepsColumns)).toEqual([false, true, true, false]);
});

test.each([
  ['machine', false, '', {}],
  ['machine', true, '', { showsMemory: true }],
  ['machine', false, 'term', { showsMemory: true }],
  ['log', true, 'term', {}],
])('the tab `%s`, asked for its memory (%s) and filtered by “%s”, gets %j', (kind, showsMemory, filter, added) => {
  expect(withMemoryAsAsked({ kind } as never, { showsMemory } as never, filter)).toEqual({ kind, ...added });
});

test('a cause of several transitions is shown once, below the oldest', () => {
  const cause = (what: string, to: string, atUs = 0) => ({ atUs, from: 'you', to, what });
  const move = (from: string, sender: string, ...causes: object[]) => ({
    atUs: SECOND,
    event: 'GO',
    from,
    to: 'b',
    sender,
    causes,
  });
  const causes = [cause('stop', 'n1'), cause('stop', 'n1'), cause('kill', 'you'), cause('kill', '', 1_000)];
  const recent = [move('b', ''), ...causes.map((each) => move('a', 'n1', each))];
  const moved = '  dim(0:01.000) | a → strong(b) | key(GO ← n1)';
  expect(tab('machine', { charts: [], memory: [{ key: 'term', value: '3' }], showsMemory: true, recent })).toEqual([
    ...[`▾ strong(${words.memory} (1))`, '  key(term) | 3', '', `▸ strong(${words.recent})`],
    ...['  dim(0:01.000) | dim(b) | key(GO)', moved],
    ...[moved, '    dim(╰ you → n1: stop  (0:00.000))'],
    ...[moved, '    dim(╰ you: kill  (0:00.000))'],
    ...[moved, '    dim(╰ you: kill  (0:00.001))'],
  ]);
});

test('a cache is current only while it watches, and lists twelve differences', () => {
  const cache = (more: object) => ({
    resource: 'pods',
    kind: 'pod',
    count: 1,
    revision: 7,
    error: '',
    differences: [],
    ...more,
  });
  const differences = (count: number) => times(count, () => ({ key: 'a', seen: 1, stored: 2 }));
  const lines = (more: object) => tab('caches', { revision: 9, caches: [cache(more)] });
  expect(lines({ state: 'watching' })).toEqual(['pods | 1 | good(current, seen up to 7)']);
  expect(lines({ state: 'waiting' })).toEqual(['pods | 1 | warning(current, but not watching; seen up to 7)']);
  expect(lines({ differences: differences(12) }).at(-1)).toBe(
    '  warning(╰) a@pod/a warning(seen at 1, the store has 2)',
  );
  expect(lines({ differences: differences(14), kind: '' }).slice(12)).toEqual([
    '  warning(╰) a warning(seen at 1, the store has 2)',
    '  dim(  … 2 more)',
  ]);
});

test('a queue says when an item is due, and how often it has failed', () => {
  const item = { queue: 'q', key: 'a', state: 'waiting', failures: 0, error: '', opens: '' };
  const items = [item, { ...item, dueUs: 0, failures: 1 }];
  expect(tab('queue', { atUs: SECOND, idle: ['job-controller'], items })).toEqual([
    'working(waits) | dim(q) | a',
    'working(waits) | dim(q) | a dim(in 0 ms) dim(· failed once)',
    '',
    'dim(Nothing in: job)',
  ]);
});

test("a client's watches are separated by dots", () => {
  const watches = ['pods', 'nodes'].map((what) => ({ what, sentRevision: 4 }));
  expect(
    tab('watchers', { revision: 5, clients: [{ name: 'kubelet', opens: 'n1/kubelet', watches }] }).slice(1),
  ).toEqual(['strong(kubelet)@n1/kubelet dim(2 watches)', '  pods dim(4) dim(·) nodes dim(4)']);
});

test('a revision shows twelve fields in the terminal, and all on the page', () => {
  const step = (what: string, count = 0) => ({
    revision: 9,
    what,
    fields: times(count, () => ({ path: 'a', before: '1', after: '2' })),
  });
  const lines = (...steps: object[]) => tab('history', { compacted: 0, steps });
  const head = (what: string) => `strong(9) ${what} dim(${words.history.byUnknown})`;
  const field = 'key(a) | dim(1) → 2';
  expect(lines(step('deleted'), step('changed'), step('created'))).toEqual([
    head('broken(deleted)'),
    head('strong(changed)'),
    `dim(${words.history.onlyTimes})`,
    head('good(created)'),
  ]);
  expect(lines(step('changed', 12)).slice(1)).toEqual(times(12, () => field));
  expect(lines(step('changed', 13)).slice(12)).toEqual([field, 'dim(… 1 more)', `extra: ${field}`]);
  expect(tabContent({ kind: 'history', compacted: 0, steps: [step('created')] } as never, 'en').blocks).toHaveLength(1);
});

const rating = (name: string, more: object = {}) => ({ name, passed: 2, scores: [], ...more });
const decision = (nodes: object[], more: object = {}) => ({
  ...{ atUs: 0, pod: 'p', attempt: 1, node: 'n1', message: '', nominatedNode: '', victims: [] },
  ...{ filters: ['A', 'B'], scorers: ['S'], nodes, ...more },
});

test('a decision marks the filter that refused a node, and the node that was chosen', () => {
  const refused = rating('n3', { passed: 0, refusal: { plugin: 'A', reasons: [] } });
  const scored = [rating('n1', { scores: [5], total: 5 }), rating('n2', { scores: [4], total: 4 }), refused];
  const { onlyOne } = words.decisions;
  expect(tab('decisions', { decisions: [decision(scored), decision([rating('n1', { passed: 1 })])] })).toEqual([
    'strong(p)@pod/p → good(n1) dim(0:00.000 · attempt 1)',
    'A:2 B:2 S:6 total:5',
    'strong(n1) | good(✓) | good(✓) | 5 | 5 | good(←)',
    '  good(✓ filters 2/2) strong(total 5) good(←)',
    'n2 | good(✓) | good(✓) | 4 | 4',
    '  good(✓ filters 2/2) strong(total 4)',
    'n3 | broken(✗) | dim(·) | broken(A)',
    '  broken(A)',
    '',
    'strong(p)@pod/p → good(n1) dim(0:00.000 · attempt 1)',
    'A:2 B:2',
    `strong(n1) | good(✓) | dim(·) | dim(${onlyOne})`,
    `  good(✓ filters 1/2) dim(${onlyOne}) good(←)`,
    '',
  ]);
});

test.each([
  [17, 'TTTPPPPP--'],
  [27, 'TTPPP-----'],
  [28, 'TPPPP-----'],
  [60, 'TP--------'],
])(
  'with %i nodes, ten decisions have their matrix in the terminal, only on the page, or nowhere: %s',
  (count, places) => {
    const decisions = times(10, () => decision(times(count, () => rating('n'))));
    const { blocks } = tabContent({ kind: 'decisions', decisions } as never, 'en');
    const afterTitles = blocks.filter((_, index) => blocks[index - 1]?.kind === 'subtitle');
    expect(afterTitles.map(({ isExtra, kind }) => (kind === 'matrix' ? (isExtra ? 'P' : 'T') : '-')).join('')).toBe(
      places,
    );
  },
);

test('the tree marks the object itself, and says if it is alone', () => {
  const node = { depth: 0, id: 'job/a', kind: 'Job', name: 'a', isSelf: true, unlisted: 0 };
  const self = 'dim(Job) strong(a) key(← this one)';
  expect(tab('owners', { nodes: [node] })).toEqual([self, `dim(${words.alone})`]);
  expect(tab('owners', { nodes: [node, { ...node, depth: 1, isSelf: false }] })).toEqual([self, '  dim(Job) a@job/a']);
});

test('a certificate is marked within 30 days of its end, and a file that cannot be used', () => {
  const certificate = (days: number, issuer = 'ca', isCa = false) => ({
    subject: 'me',
    issuer,
    isCa,
    expiresInUs: days * 86_400 * SECOND,
  });
  const certificates = [
    certificate(-2, 'me'),
    certificate(0),
    certificate(29, 'ca', true),
    certificate(30, 'me', true),
  ];
  const files = ['certificate', 'kubeconfig', 'unreadable', 'missing', 'text'].map((kind) => ({
    ...{ path: '/f', kind, content: 'content' },
    certificates: kind === 'certificate' ? certificates : [],
  }));
  expect(tab('config', { source: '', flags: [{ name: '--v', value: '2' }], files })).toEqual([
    ...['key(--v) | 2', '', 'strong(Files it reads)', '/f dim(certificate)'],
    '  broken(expired 2 d ago) CN=me dim(signed by me)',
    '  warning(expires in 0 ms) CN=me dim(signed by ca)',
    '  warning(expires in 29 d) CN=me dim(signed by ca)',
    '  good(expires in 30 d) CN=me dim((an authority))',
    ...['/f dim(kubeconfig) content', '/f broken(cannot be read) content', '/f warning(does not exist)'],
    ...['▸ /f dim(text)', '  content'],
  ]);
});

const nodeLines = (more: object) => tab('node', { conditions: [], taints: [], resources: [], pods: [], ...more });

test.each([
  [undefined, 'broken(no lease)'],
  [40 * SECOND, 'good(lease renewed 40 s ago)'],
  [41 * SECOND, 'broken(lease renewed 41 s ago)'],
])('a lease of the age %s is shown as %s', (leaseRenewedUs, line) => {
  expect(nodeLines({ leaseRenewedUs })[0]).toBe(line);
});

test("a node's conditions, resources and pods have the tone of their health", () => {
  const conditions = ['True', 'Unknown', 'False'].map((status) => ({
    type: 'Ready',
    status,
    isGood: status === 'True',
    reason: 'R',
    message: 'm',
  }));
  const resources = [0.85, 0.86, 1, 1.01].map((share) => ({ name: 'cpu', requested: '1', allocatable: '2', share }));
  const pods = [{ id: 'pod/a', health: 'good', state: 'Running', ready: '1/1', restarts: 0, cpu: '1', memory: '0' }];
  expect(nodeLines({ conditions, resources, pods }).filter((line) => line.includes('|'))).toEqual([
    ...['good(Ready=True) | R', 'unknown(Ready=Unknown) | R: m', 'broken(Ready=False) | R: m'],
    ...['good(85 %)', 'warning(86 %)', 'warning(100 %)', 'broken(101 %)'].map((bar) => `cpu | ${bar} 1 / 2`),
    'pod/a@pod/a | good(Running) 1/1 dim(cpu 1) dim(memory 0)',
  ]);
});

test('a Service is healthy only if its rules and all its endpoints are current', () => {
  const endpoint = (state: string, pod = '') => ({ chain: 'SEP', target: 'ip', share: 0.5, pod, state });
  const service = (state: string, ...endpoints: object[]) => ({
    port: 'ns/web:http',
    address: 'vip',
    chain: '',
    state,
    endpoints,
  });
  const services = [
    service('current', endpoint('current', 'ns/a')),
    service('current', endpoint('current'), endpoint('stale')),
    service('refused'),
    service('unknown'),
  ];
  const web = 'strong(ns/web:http)@service/ns/web vip';
  expect(tab('iptables', { others: [], services })).toEqual([
    ...[`good(●) ${web}`, '  50 % → dim(SEP) → ip → ns/a@pod/ns/a'],
    ...[`warning(▲) ${web}`, '  50 % → dim(SEP) → ip', '  50 % → dim(SEP) → ip broken(is no longer an endpoint)'],
    ...[`warning(▲) ${web} warning(refused: no endpoints)`, `warning(▲) ${web} broken(no rules here yet)`],
  ]);
});

test('a member is at work during an election, and its match index is marked only if it lags', () => {
  const member = (role: string, more: object = {}) => ({
    name: 'm',
    role,
    term: 2,
    vote: '',
    votes: [],
    committed: 1,
    applied: 1,
    conflicts: 0,
    ...more,
  });
  const lines = (...members: object[]) =>
    tab('raft', {
      members,
      rows: [4, 5].map((index) => ({ index, what: 'put', cells: [{ term: 2, state: 'applied' }] })),
    });
  const roles = ['leader', 'follower', 'learner', 'candidate', 'down'].map(
    (role) => lines(member(role))[0]?.split(' ')[2],
  );
  expect(roles).toEqual(['good(leader)', 'good(follower)', 'good(learner)', 'working(candidate)', 'off(down)']);
  expect(lines(member('candidate', { votes: ['a', 'b'] }))[0]).toContain('vote – dim(·) votes a b dim(·) commit 1');
  expect(lines(member('follower', { conflicts: 1 }))[0]).toContain('broken(1 entry must go) dim(·) term 2');
  const entries = (last: number) => lines(member('follower', { last, progress: { match: 4, next: 5 } })).slice(1);
  expect(entries(5)).toEqual(['4 | good(2) key(match) | put', '5 | good(2) key(next) | put']);
  expect(entries(4)[0]).toBe('4 | good(2) | put');
});
