/** Which moves of its instances a chart's replay tells, and how long it waits for more. */
import { expect, test } from 'vitest';
import { SECOND } from '../../../../src/sim/lib/units.ts';
import type { Token } from '../../../../src/ui/pictures/charts/chart.ts';
import { ChartNarrator } from '../../../../src/ui/pictures/charts/narrator.ts';
import { memberOf, realMachine, tokenOf } from './tokens.ts';

/** The command ends at 10 s. Each frame has all tokens; the first is before the command, and the others follow a second apart. */
function narrate(id: string, [first = [], ...frames]: readonly Token[][], change: object = {}, event?: object) {
  const isInner = ['pod', 'container', 'reconcile'].includes(id);
  const processes = new Map([['n1/own', { program: id }]]);
  const world = { now: 10 * SECOND, kernel: { state: { processes } } };
  let tokens = first;
  const source = { machine: realMachine(id), program: id, isInner, tokens: () => tokens };
  const narrator = new ChartNarrator(
    source,
    { world, language: 'en' } as never,
    { endUs: world.now, hosts: [], ...change } as never,
  );
  narrator.after(undefined);
  for (const frame of frames) {
    [tokens, world.now] = [frame, world.now + SECOND];
    narrator.after(event as never);
  }
  return { narrator, processes, told: () => narrator.end().map(({ sentence }) => sentence) };
}

const at = (state: string, names = 'a', more: Partial<Token> = {}) =>
  [...names].map((name) => tokenOf(name, state, more));
const [stopped, off] = [
  { condition: 'stopped', host: 'n1' },
  { condition: 'off', host: 'n1' },
] as const;
const throttled = 'a goes to throttled: a Service changes.';
const ended = (name: string) => `The kubelet notices that the process of ${name} has ended.`;
const taken = (name: string) => `A worker takes ${name}, and compares wanted with found.`;
const pulls = (name: string) => `${name} goes to Pulling: has waited 10 s to 5 min.`;

// biome-ignore format: one line for each case
test.each<[string, string, Token[][], string[]]>([
  ['nothing has moved', 'kube-proxy', [at('idle'), at('idle')], []],
  ['a move is told', 'kube-proxy', [at('idle'), at('throttled')], [throttled]],
  ['of the same moves only the first is told', 'container', [at('Running', 'ab'), at('Exited', 'ab')], [ended('a'), 'At the end: a, b in Exited.']],
  ["each key's move is told", 'reconcile', [at('done', 'ab'), at('reconciling', 'ab')], [taken('a'), taken('b')]],
  ['a key that appears in a final state has not moved', 'reconcile', [[], at('done')], []],
  ['a new instance comes from the initial state', 'container', [[], at('Pulling')], ['a needs its image. The kubelet asks the runtime.']],
  ['a state that nobody has seen is told', 'container', [at('Running'), at('CrashLoopBackOff')], [ended('a'), 'a has ended again, so its next restart must wait.']],
  ['a crash loop from before the command is left out', 'container', [at('CrashLoopBackOff'), at('Pulling'), at('ErrImagePull')], []],
  ['each instance that leaves its crash loop is told', 'container', [at('CrashLoopBackOff', 'ab'), at('Pulling', 'ab')], [pulls('a'), pulls('b')]],
  ['a kubelet stops once for all its containers', 'container', [at('ErrImagePull', 'ab'), at('ErrImagePull', 'ab', { condition: 'frozen', runner: 'n1/kubelet' })], ['n1/kubelet freezes.']],
  ['each copy stops by itself', 'kube-proxy', [at('idle', 'ab'), at('', 'ab', stopped)], ['kube-proxy on a stops.', 'kube-proxy on b stops.']],
  ['an instance that is gone changes the end', 'container', [at('Running'), at('Exited'), []], [ended('a'), 'At the end: Nothing is in these states now.']],
  ['another order of the tokens changes nothing', 'kube-proxy', [at('idle', 'ba'), [...at('throttled'), ...at('idle', 'b')]], [throttled]],
  ['etcd is silent outside its main cycle', 'etcd', [[memberOf('a', 'follower')], [memberOf('a', 'stopping')]], []],
  ['a member without a majority keeps asking', 'etcd', [[memberOf('a', 'follower')], [memberOf('a', 'preCandidate')]], ['a hears no leader, and its random timeout of 1.50 s runs out.', 'a asks again and again, but cannot get 2 of 3 votes.']],
])('%s', (_, id, frames, sentences) => {
  expect(narrate(id, frames).told()).toEqual(sentences);
});

test('the voter acts before the winner, and all pictures have the same boxes', () => {
  const voter = memberOf('b', 'follower', { vote: 'a' });
  const { narrator } = narrate(
    'etcd',
    ['candidate', 'leader'].map((state) => [memberOf('a', state, { vote: 'a' }), voter]),
  );
  const states = ['follower', 'preCandidate', 'candidate', 'leader'];
  expect(narrator.end()).toMatchObject([
    { atUs: 11 * SECOND, picture: { states, actor: voter, lit: undefined, tokens: [{ path: ['candidate'] }, voter] } },
    { atUs: 11 * SECOND, picture: { states, actor: { name: 'a' }, lit: { from: 'candidate', to: 'leader' } } },
  ]);
});

test('the arrow that is taken is drawn and lit, also if it is a rare one', () => {
  const [still] = narrate('kube-proxy', [at('idle'), at('syncingRules')]).narrator.end();
  expect(still?.picture.lit).toMatchObject({ from: 'idle', to: 'syncingRules' });
});

test('a replay has at most 15 moves, and the end', () => {
  const names = 'abcdefghijklmnopqrst';
  expect(
    narrate('reconcile', [at('done', names), at('reconciling', names)])
      .told()
      .slice(14),
  ).toEqual([taken('o'), 'At the end: a +19 in reconciling.']);
});

// biome-ignore format: one line for each case
test.each([
  ['a transition of the program', 'kube-proxy', { row: { to: 'n1/own' }, before: 'a', after: 'b' }, 1],
  ['an event of the kernel', 'kube-proxy', { row: { to: '' } }, 1],
  ['any event of the program that runs an inner chart', 'container', { row: { to: 'n1/own' } }, 1],
  ['an event that leaves the state as it is', 'kube-proxy', { row: { to: 'n1/own' } }, 0],
  ['a transition of another program', 'kube-proxy', { row: { to: 'n1/other' }, before: 'a', after: 'b' }, 0],
])('%s decides whether the tokens are read', (_, id, event, count) => {
  const { narrator, processes, told } = narrate(id, [at('idle'), at('', 'a', stopped)], {}, event);
  expect(told()).toHaveLength(count);
  processes.clear();
  narrator.after(event as never);
  expect(told()).toHaveLength(1);
});

// biome-ignore format: one line for each case
test.each<[string, string, Token[][], object, number]>([
  ['nothing has moved', 'kube-proxy', [at('throttled')], { direct: {} }, 2],
  ['an instance has come to rest', 'kube-proxy', [at('syncingRules'), at('idle')], {}, 1 + 2],
  ['an instance is on its way', 'kube-proxy', [[...at('idle'), ...at('idle', 'b')], [...at('throttled'), ...at('idle', 'b')]], {}, 1 + 35],
  ['another copy may take over', 'kube-scheduler', [at('idle'), at('', 'a', stopped)], {}, 1 + 35],
  ['the kubelet of a pod has stopped', 'pod', [at('Running'), at('', 'a', stopped)], {}, 1 + 2],
  ['an etcd member has stopped', 'etcd', [at('leader'), at('', 'a', stopped)], {}, 1 + 4.5],
  ['a machine of etcd was touched', 'etcd', [at('leader')], { direct: {} }, 4.5],
  ['etcd only got a request', 'etcd', [at('leader')], {}, 2],
  ['a stopped copy may start on the touched machine', 'kubelet', [at('', 'a', stopped)], { hosts: ['n2', 'n1'] }, 35],
  ['a copy is stopped on another machine', 'kubelet', [at('', 'a', stopped)], { hosts: ['n2'] }, 2],
  ['the touched machine is off', 'kubelet', [at('', 'a', off)], { hosts: ['n1'] }, 2],
  ['a machine boots', 'kubelet', [at('', 'a', off), at('', 'a', stopped)], {}, 1 + 35],
  ['an instance never rests', 'kube-proxy', Array.from({ length: 70 }, (_, index) => at(index % 2 ? 'throttled' : 'syncingRules')), {}, 90],
])('if %s, the replay knows how long to wait', (_, id, frames, change, seconds) => {
  expect(narrate(id, frames, change).narrator.patienceUs()).toBe(seconds * SECOND);
});
