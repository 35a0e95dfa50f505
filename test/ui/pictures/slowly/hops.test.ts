/** How the facts that follow a change are merged into hops. */
import { expect, test } from 'vitest';
import type { Fact } from '../../../../src/sim/cluster/observe/consequences/fact.ts';
import { actorsOf, createHops } from '../../../../src/ui/pictures/slowly/hops.ts';
import { factOf, hopOf, MANAGER, SCHEDULER } from './facts.ts';

/** @returns each hop as `KIND NAMES @SECONDS`, and for each fact `+` if it was news */
function merged(facts: readonly Fact[], direct?: object) {
  const hops = createHops({ direct, atUs: 0 } as never);
  const news = facts.map((fact) => (hops.add(fact) ? '+' : '-')).join('');
  const lines = hops
    .all()
    .map(({ atUs, facts: own, kind }) => [kind, ...own.map(({ subject }) => subject.name), `@${atUs / 1e6}`].join(' '));
  return { lines, news };
}

const created = (object: string, seconds = 0, owner = '') => factOf('created', object, MANAGER, owner, seconds);
const started = (pod: string, seconds: number) => factOf('started', `Pod ${pod}`, `node-${pod}/kubelet`, '', seconds);
const scaled = (name: string, detail: string) => factOf('scaled', `ReplicaSet ${name}`, MANAGER, detail);
const rules = (host: string, seconds = 0) => factOf('rules', 'Service web', `${host}/kube-proxy`, '', seconds);
const warning = (pod: string, actor: string, message: string, seconds = 0) =>
  factOf('warning', `Pod ${pod}`, actor, message, seconds);
const stored = (object: string, verb = 'create') => factOf('stored', object, 'etcd', verb);
const [joined, left] = [factOf('joined', 'Pod a'), factOf('left', 'Pod a')];

// biome-ignore format: one line for each case
test.each([
  ['equal facts within half a second are one hop', [created('Pod a', 1), created('Pod b', 1.5)], '++', ['created a b @1.5']],
  ['a fact is told once', [created('Pod a'), created('Pod a')], '+-', ['created a @0']],
  ['other kinds and owners get their own hops', [created('Pod a'), created('Job b'), created('Pod c', 0, 'Job')], '+++', ['created a @0', 'created b @0', 'created c @0']],
  ['each verb gets its own hop', [stored('Pod a'), stored('Job b'), stored('Pod c', 'delete')], '+++', ['stored a b @0', 'stored c @0']],
  ['pods that began together share their later hops', [created('Pod a'), created('Pod b'), started('a', 1), started('b', 9)], '++++', ['created a b @0', 'started a b @9']],
  ['later pods only go the same way', [created('Pod a'), started('a', 1), created('Pod b', 2), created('Pod c', 3), started('b', 4)], '+++++', ['created a @0', 'started a @1', 'again b c @4']],
  ['a later pod that has a hop of its own is not repeated', [created('Pod a'), created('Pod b', 2), started('b', 3)], '+++', ['created a @0', 'started b @3']],
  ['a later object of another kind is left out', [created('Job a'), created('Job b', 0.6)], '+-', ['created a @0']],
  ['scaling up and scaling down are two hops', [scaled('a', '1 2'), scaled('b', '2 1'), scaled('c', '0 3'), scaled('d', '1 1')], '++++', ['scaled a c @0', 'scaled b d @0']],
  ['each scaling begins another round of pods', [created('Pod a'), scaled('web', '1 2'), created('Pod b')], '+++', ['created a @0', 'scaled web @0', 'again b @0']],
  ['rules are no news without a change of a Service', [stored('Pod a'), created('Service b'), rules('n1')], '++-', ['stored a @0', 'created b @0']],
  ['rules within a sync period are one hop', [joined, rules('n1'), rules('n2', 1.1), rules('n3', 2.3)], '+++-', ['joined a @0', 'rules web web @1.1']],
  ['rules are told after each change of the endpoints', [left, rules('n1'), joined, rules('n1')], '++++', ['left a @0', 'rules web @0', 'joined a @0', 'rules web @0']],
  ['the rules of a new Service are told', [stored('Service web'), rules('n1')], '++', ['stored web @0', 'rules web @0']],
  ['they are told once if it gets endpoints', [stored('Service web'), rules('n1'), joined, rules('n1', 1)], '++++', ['stored web @0', 'joined a @0', 'rules web @1']],
  ['an Event that its binding has overtaken is left out', [factOf('bound', 'Pod a', SCHEDULER), warning('a', SCHEDULER, 'none')], '+-', ['bound a @0']],
  ['a warning of the kubelet after a binding is told', [factOf('bound', 'Pod a', SCHEDULER), warning('a', 'n1/kubelet', 'bad')], '++', ['bound a @0', 'warning a @0']],
  ['pods without a node are shown when the first is found', [created('Pod a'), warning('a', SCHEDULER, 'none', 1), warning('b', SCHEDULER, 'none', 1.2)], '+++', ['created a @0', 'warning a b @1']],
  ['warnings are merged by their first two words', [warning('a', 'n1/kubelet', 'x y 1'), warning('b', 'n2/kubelet', 'x y 2'), warning('c', 'n1/kubelet', 'x z')], '+++', ['warning a b @0', 'warning c @0']],
  ['no hop is shown before the one in front of it', [created('Pod a', 2), started('a', 1)], '++', ['created a @2', 'started a @2']],
])('%s', (_, facts, news, lines) => {
  expect(merged(facts)).toEqual({ lines, news });
});

test('a change on a machine is the first hop', () => {
  expect(merged([created('Pod a', 1)], { type: 'fault' }).lines).toEqual(['direct @0', 'created a @1']);
});

test.each([
  [12, [], 'pulling removed removed', 15],
  [13, [], 'pulling removed', 15],
  [14, [], 'removed', 15],
  [13, [started('a', 0), started('b', 5)], 'removed again', 15],
  [20, [], 'removed', 15],
])('with %i more hops, a story loses first what matters least', (count, last, others, length) => {
  const first = [factOf('pulling', 'Pod p'), factOf('removed', 'Pod q'), factOf('removed', 'Job r')];
  const { lines } = merged([
    ...first,
    ...Array.from({ length: count }, (_, index) => created(`Kind${index} a`)),
    ...last,
  ]);
  const kinds = lines.map((line) => line.split(' ')[0]!).filter((kind) => kind !== 'created');
  expect([kinds.join(' '), lines.length]).toEqual([others, length]);
});

test.each([
  ['direct', ['node-2']],
  ['asked', ['kubectl']],
  ['unanswered', ['kubectl']],
  ['stored', ['etcd']],
  ['created', [MANAGER]],
] as const)('in a hop `%s`, %j acts', (kind, actors) => {
  expect(actorsOf({ ...hopOf(created('Pod a')), kind }, { hosts: ['node-2'] } as never)).toEqual(actors);
});
