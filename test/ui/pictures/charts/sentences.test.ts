/** What a chart says: its headline, and the sentence for each step of a replay. */
import { expect, test } from 'vitest';
import type { Token } from '../../../../src/ui/pictures/charts/chart.ts';
import { chartOf } from '../../../../src/ui/pictures/charts/chart-of.ts';
import { podNames } from '../../../../src/ui/pictures/charts/chosen.ts';
import { describeChart } from '../../../../src/ui/pictures/charts/describe-chart.ts';
import { asidesOf, headlineOf, titleOf } from '../../../../src/ui/pictures/charts/headline.ts';
import {
  conditionSentence,
  endlessRounds,
  moveSentence,
  supportFor,
} from '../../../../src/ui/pictures/charts/sentences.ts';
import { memberOf, realMachine, tokenOf } from './tokens.ts';

const etcd = realMachine('etcd');
const [off, stopped, frozen] = [{ condition: 'off' }, { condition: 'stopped' }, { condition: 'frozen' }] as const;
const leader = memberOf('a', 'leader', { lead: 'a' });
const follower = (name: string, more = {}) => memberOf(name, 'follower', { lead: 'a' }, more);
const named = (length: number, state = 'idle') => tokenOf('x'.repeat(length), state);

// biome-ignore format: one line for each case
test.each<[Token[], string, string]>([
  [[], 'off', 'Nothing is in these states now.'],
  [[tokenOf('b', 'idle'), tokenOf('a', 'syncing idle')], 'good', 'a, b in idle.'],
  [[tokenOf('a', 'idle'), tokenOf('b', 'retrying'), tokenOf('c', '')], 'broken', 'b in retrying; a in idle.'],
  [[tokenOf('a', 'idle'), tokenOf('b', 'idle', frozen)], 'warning', 'b frozen; a in idle.'],
  [[tokenOf('a', '', { ...off, host: 'n1' }), tokenOf('b', '', { ...off, host: 'n1' }), tokenOf('c', '', { ...stopped, runner: 'kubelet' })], 'broken', 'n1 powered off; kubelet stopped.'],
  [[tokenOf('a', 'idle'), named(25)], 'good', `a, ${'x'.repeat(25)} in idle.`],
  [[tokenOf('a', 'idle'), named(26)], 'good', 'a +1 in idle.'],
  [[named(55), tokenOf('b', 'standby')], 'good', `${'x'.repeat(55)} in idle.`],
  [[named(56)], 'good', 'Instances: 1.'],
  [[follower('b'), leader, memberOf('c', 'follower', { vote: 'a' })], 'good', 'a leads term 3, with 3 of 3 members.'],
  [[leader, follower('b'), follower('c'), follower('learner')], 'good', 'a leads term 3, with 3 of 3 members.'],
  [[leader, follower('b'), follower('c', frozen)], 'warning', 'a leads term 3, with 2 of 3 members.'],
  [[leader, memberOf('b', 'preCandidate', { vote: 'a' }), memberOf('c', 'follower')], 'warning', 'a leads term 3, with 1 of 3 members.'],
  [[leader, memberOf('b', 'leader', { term: 4, lead: 'b' })], 'warning', 'b leads term 4, with 1 of 3 members.'],
  [[memberOf('b', 'preCandidate')], 'broken', 'No leader: electing one takes 2 of 3 votes.'],
])('the headline puts trouble first, and fits into 64 cells (%#)', (tokens, health, text) => {
  expect(headlineOf(tokens, 'en')).toEqual({ health, text });
});

test('in Spanish, the word for a condition has a plural', () => {
  const tokens = [tokenOf('a', '', stopped), tokenOf('b', '', stopped), tokenOf('c', '', frozen)];
  expect(headlineOf(tokens, 'es').text).toBe('a, b detenidos; c congelado.');
});

test('the title has the highest term, or says where the chart runs', () => {
  expect(titleOf(etcd, [leader, memberOf('b', 'follower', { term: 2 })], 'en')).toBe('etcd · term 3');
  expect([titleOf(etcd, [], 'en'), titleOf(realMachine('pod'), [], 'en')]).toEqual(['etcd', 'kubelet · pods']);
});

test('beside the drawing stand the instances that do not run, or have no box', () => {
  const asides = (...tokens: Token[]) => asidesOf(chartOf(etcd, tokens, 'en'), ['leader']);
  expect(asides(leader, tokenOf('b', 'starting', frozen))).toEqual([
    { health: 'warning', text: 'b frozen' },
    { health: 'warning', text: 'b in starting' },
  ]);
  expect(asides()).toEqual([{ health: 'off', text: 'Nothing is in these states now.' }]);
});

test('a screen reader hears where the instances are, and the last transition', () => {
  const described = (path: string) => describeChart(chartOf(etcd, [tokenOf('a', path)], 'en')).slice(1, 3);
  expect(described('candidate leader')).toEqual(['a in leader.', 'Last transition: a, from candidate to leader.']);
  expect(described('leader')[1]).toMatch(/^From follower to preCandidate/);
});

test.each([
  ['web-7d4b9c6f5-jw7zc', 'web-…-jw7zc', '…jw7zc'],
  ['abcdefghijkl-7d4b9c6f5-jw7zc', 'abcdefghijkl-…-jw7zc', '…jw7zc'],
  ['abcdefghijklm-7d4b9c6f5-jw7zc', 'abcdefghijk…-jw7zc', '…jw7zc'],
  ['db-1000', 'db-1000', 'db-1000'],
])('the token of the pod %s is called %s, or %s', (whole, name, short) => {
  expect(podNames(whole)).toEqual({ name, short });
});

const copy = tokenOf('n1', 'idle', { host: 'n1' });
const pod = tokenOf('web', 'follower', { host: 'n1', runner: 'n1/kubelet' });
test.each<[Token, Token['condition'], string]>([
  [copy, 'stopped', 'etcd on n1 stops.'],
  [copy, 'off', 'n1 loses power.'],
  [pod, 'frozen', 'n1/kubelet freezes.'],
  [tokenOf('n1', 'leader'), 'frozen', 'etcd on n1 freezes.'],
  [{ ...copy, ...frozen }, 'running', 'etcd on n1 goes on where it was frozen.'],
  [{ ...copy, ...stopped }, 'running', 'etcd on n1 starts.'],
  [{ ...pod, ...off }, 'stopped', 'n1 has power again, and boots.'],
  [leader, 'off', 'The leader a loses power. It sends no more heartbeats.'],
  [follower('b'), 'frozen', 'b freezes. The others can go on if they are a majority.'],
  [memberOf('b', 'candidate'), 'stopped', 'etcd on b stops.'],
])('a change of condition is told (%#)', (before, condition, sentence) => {
  expect(conditionSentence(before, { ...before, condition }, 'etcd', 'en')).toBe(sentence);
});

/** The member `a` moves. `b` and `c` are followers, unless `others` replace them. */
function moveOf(
  way: string,
  { ballot = {}, event, others = [follower('c'), follower('b')] }: Record<string, unknown> = {},
) {
  const [from = '', to = ''] = way.split(' ');
  return { actor: memberOf('a', way, ballot as object), from, to, others, event } as never;
}
const alone = { ballot: { voters: 1 }, others: [] };
const fromB = (type: string) => ({ event: { type, from: 'b' } });

// biome-ignore format: one line for each case
test.each([
  ['follower preCandidate', {}, 'Each waits a random 1–2 s. a drew 1.50 s, and asks first.'],
  ['follower preCandidate', { others: [follower('b'), memberOf('c', 'leader', {}, frozen)] }, 'Each waits a random 1–2 s. a drew 1.50 s, and asks first.'],
  ['follower preCandidate', { others: [follower('b'), memberOf('c', 'preCandidate')] }, 'a hears no leader, and its random timeout of 1.50 s runs out.'],
  ['follower preCandidate', { others: [] }, 'a hears no leader, and its random timeout of 1.50 s runs out.'],
  ['follower preCandidate', alone, 'a has no other member to wait for, and starts an election.'],
  ['candidate preCandidate', {}, 'a got no majority in term 3, and tries again.'],
  ['preCandidate candidate', {}, 'a could win, so it starts term 3 and asks for real votes.'],
  ['preCandidate candidate', alone, 'a could win, so it starts term 3 and asks for real votes.'],
  ['follower candidate', {}, 'a hears no leader, and asks for votes in term 3.'],
  ['follower candidate', alone, 'a has no other member to wait for, and starts an election.'],
  ['follower candidate', fromB('MsgTimeoutNow'), 'b hands over: a asks for votes at once, with no timeout.'],
  ['candidate leader', {}, 'With its own, a has 2 of 3 votes, a majority. It leads term 3.'],
  ['candidate leader', alone, 'a is the only member, so its own vote makes it the leader.'],
  ['starting follower', {}, 'a has read its log. Every member starts as a follower.'],
  ['leader follower', fromB('HEARTBEAT'), 'a no longer hears from a majority, so it steps down.'],
  ['leader follower', fromB('MsgApp'), 'a learns of the newer term 3, so it steps down.'],
  ['candidate follower', { ballot: { lead: 'b' } }, 'a hears from the leader b, and follows it.'],
  ['preCandidate follower', {}, 'a cannot win this election, and is a follower again.'],
  ['follower gone', {}, 'a goes to gone: .'],
])("an etcd member's move `%s` is told (%#)", (way, situation, sentence) => {
  expect(moveSentence(etcd, moveOf(way, situation), 'en')).toBe(sentence);
});

test.each([
  ['container', 'Running', 'Exited', 'The kubelet notices that the process of a has ended.'],
  ['container', 'Pulling', 'ErrImagePull', 'a goes to ErrImagePull: the pull fails.'],
  ['etcd', 'candidate', 'leader', 'a goes to leader: a majority votes for it.'],
])('without a ballot, a move of %s from %s to %s has its own sentence or its cause', (id, from, to, sentence) => {
  const move = { actor: tokenOf('a', to), from, to, others: [], event: undefined };
  expect(moveSentence(realMachine(id), move, 'en')).toBe(sentence);
});

const voters = [
  memberOf('d', 'follower'),
  memberOf('c', 'follower', { vote: 'a', term: 2 }),
  memberOf('b', 'follower', { vote: 'a' }),
];
test.each([
  ['preCandidate candidate', fromB('MsgPreVoteResp'), 'Pre-vote: b hears no leader either, and would vote for a.'],
  ['follower candidate', fromB('MsgTimeoutNow'), undefined],
  ['preCandidate follower', fromB('MsgPreVoteResp'), undefined],
  ['candidate leader', fromB('MsgVoteResp'), 'b votes for a. Each member has only one vote per term.'],
  ['candidate leader', { others: voters }, 'b votes for a. Each member has only one vote per term.'],
  ['candidate leader', alone, undefined],
])("another member's answer is told before the move `%s` (%#)", (way, situation, sentence) => {
  expect(supportFor(moveOf(way, situation), 'en')).toEqual(
    sentence && { actor: expect.objectContaining({ name: 'b' }), sentence },
  );
});

test('only a running member repeats its pre-vote', () => {
  const others = [follower('a'), memberOf('b', 'preCandidate', {}, frozen)];
  expect(endlessRounds(others, 'en')).toBeUndefined();
  expect(endlessRounds([...others, memberOf('c', 'preCandidate')], 'en')).toBe(
    'c asks again and again, but cannot get 2 of 3 votes.',
  );
});
