/** The ways through a statechart, the part of it that is shown, and its layout in a column. */
import { expect, test } from 'vitest';
import { createMachine } from 'xstate';
import { isLit, lanesOf, tokensIn } from '../../../../src/ui/pictures/charts/chart.ts';
import { chartOf } from '../../../../src/ui/pictures/charts/chart-of.ts';
import { columnOf } from '../../../../src/ui/pictures/charts/column.ts';
import { completed, machineOf, namesOf, withWayIn } from '../../../../src/ui/pictures/charts/graph.ts';
import { causeOf, reduce } from '../../../../src/ui/pictures/charts/reduce.ts';
import { chartsOfTab } from '../../../../src/ui/pictures/xray/machine.ts';
import { realMachine, tokenOf } from './tokens.ts';

/** `a` leads to `d` in two ways, and on to `h` in one. Each state leads to `z`. */
const machine = machineOf(
  createMachine({
    id: 'toy',
    initial: 'a',
    on: { SIGTERM: '.z' },
    states: {
      a: { on: { GO_ON: 'b', TURN: { guard: 'isLate', target: 'c' } } },
      b: { after: { 1500: 'd' }, on: { TICK: {} } },
      c: { after: { backOff: 'd' } },
      d: { always: { guard: () => true, target: 'e' } },
      e: { on: { '*': 'f' } },
      f: { on: { NEXT: 'g' } },
      g: { on: { NEXT: 'h' } },
      h: { on: { AGAIN: 'a' } },
      z: {},
    },
  }),
);

test('the transitions of the root belong to no state', () => {
  expect(namesOf(machine).join('')).toBe('abcdefghz');
  expect(machineOf(createMachine({ initial: 'a', states: { a: {} } })).states).toEqual([
    { name: 'a', transitions: [] },
  ]);
});

test.each([
  ['ab', 'go on'],
  ['ac', 'is late'],
  ['bd', 'after 1.5 s'],
  ['cd', 'after back off'],
  ['de', 'at once'],
  ['ef', 'any event'],
  ['bz', 'SIGTERM'],
])('a transition without words, %s, has the cause “%s”', ([from = '', to = ''], cause) => {
  expect(causeOf(machine, from, to, 'en')).toBe(cause);
});

test.each([
  ['aabz', 'abz'],
  ['be', 'bde'],
  ['bg', 'bdefg'],
  ['bh', 'bh'],
  ['ad', 'ad'],
])('the seen states %s are completed to %s, where one short way leads there', (seen, path) => {
  expect(completed(machine, [...seen]).join('')).toBe(path);
});

test.each([
  ['b', 'ab'],
  ['d', 'd'],
  ['a', 'a'],
  ['z', 'z'],
  ['ef', 'ef'],
])('the path %s becomes %s, where only one state leads there', (path, longer) => {
  expect(withWayIn(machine, [...path]).join('')).toBe(longer);
});

// biome-ignore format: one line for each case
test.each([
  ['toy', ['d e'], '', 'a b d e f g h z', 'e d b a f g h z', 'a>b b>d d>e e>f f>g g>h h>z'],
  ['toy', ['c'], '', 'a c', 'c a', 'a>c'],
  ['toy', ['e', 'c'], '', 'a b d e c', 'e c d b a', 'a>b a>c b>d d>e c>d'],
  ['toy', [], '`b` and `e`, not h', 'b d e', 'b d e', 'b>d d>e'],
  ['toy', [], '`b` and `c`', 'b c', 'b c', ''],
  ['kube-proxy', ['starting'], '`waitingForCaches`', 'starting waitingForCaches', 'starting waitingForCaches', ''],
  ['kube-proxy', ['starting'], '', 'starting waitingForNode waitingForCaches syncingRules idle throttled', 'starting waitingForNode waitingForCaches syncingRules idle throttled', 'starting>waitingForNode waitingForNode>waitingForCaches waitingForCaches>syncingRules syncingRules>idle idle>throttled throttled>syncingRules'],
  ['container', ['Running Stopping'], '`Running`', 'Running', 'Running', ''],
  ['etcd', ['starting follower'], '`follower`', 'follower', 'follower', ''],
  ['toy', [], '`c`, `d` and `e`', 'd e c', 'd e c', 'd>e c>d'],
  ['reconcile', ['writing backingOff'], '', 'dequeued reconciling writing backingOff', 'backingOff writing reconciling dequeued', 'dequeued>reconciling reconciling>writing writing>backingOff'],
])('%s with the paths %j and the text %j shows %s', (id, paths, text, states, ranked, arrows) => {
  const graph = reduce(id === 'toy' ? machine : realMachine(id), paths.map((path) => path.split(' ')), 'en', text);
  const shown = [graph.states, graph.ranked, graph.arrows.map(({ from, to }) => `${from}>${to}`)];
  expect(shown.map((list) => list.join(' '))).toEqual([states, ranked, arrows]);
});

test('an arrow has its words in the language of the chart', () => {
  const first = (language: 'en' | 'es') => reduce(realMachine('etcd'), [], language).arrows[0];
  expect(first('en')).toMatchObject({ label: 'no heartbeat for a random time', brief: 'random timeout' });
  expect(first('es')).toMatchObject({ label: 'un tiempo al azar sin latidos', brief: 'timeout al azar' });
});

test('the arrow of the first token that has moved is lit', () => {
  const chart = chartOf(machine, [tokenOf('still', 'b'), tokenOf('last', 'f g h'), tokenOf('earlier', 'a b')], 'en');
  expect([chart.actor?.name, chart.lit]).toMatchObject(['last', { from: 'g', to: 'h' }]);
  const arrows = ['gh', 'gz', 'ah'].map(([from = '', to = '']) => ({ from, to, label: '' }));
  expect(arrows.map((arrow) => isLit(chart, arrow))).toEqual([true, false, false]);
  expect(tokensIn(chart, 'b').map(({ name }) => name)).toEqual(['still', 'earlier']);
});

test('a chart of the X-ray without tokens has one instance', () => {
  const charts = [
    { ...machine, title: 'web', current: 'b' },
    { ...machine, title: '', current: '' },
    { ...machine, title: '', current: 'b', tokens: [] },
  ];
  expect(chartsOfTab({ charts }, 'en').map(({ tokens }) => tokens)).toEqual([
    [tokenOf('web', 'a b')],
    [tokenOf('toy', 'a')],
    [],
  ]);
});

// biome-ignore format: one line for each case
test.each<[[number, number][], number[]]>([
  [[[0, 1], [2, 3]], [0, 0]],
  [[[0, 1], [1, 3]], [0, 1]],
  [[[1, 3], [3, 4]], [1, 0]],
  [[[0, 5], [6, 7], [4, 6]], [0, 0, 1]],
  [[[0, 9], [1, 5], [7, 8], [2, 3]], [2, 1, 0, 0]],
])('the spans %j get the lanes %j', (spans, lanes) => {
  expect(lanesOf(spans)).toEqual(lanes);
});

test.each([
  ['ab bc', 'a ab b bc c d', 0],
  ['ab ac bc cd dc', 'a ac0 ab b bc c cd d dc0', 1],
  ['ba dc', 'a b ba0 c d dc0', 1],
  ['ab cb da', 'a ab b c cb0 d da1', 2],
])('in a column, the arrows %s give the rows %s', (pairs, expected, laneCount) => {
  const arrows = pairs.split(' ').map(([from = '', to = '']) => ({ from, to, label: '' }));
  const { lanes, rows } = columnOf({ states: [...'abcd'], arrows });
  const shown = rows.map((row) =>
    row.kind === 'state' ? row.state : `${row.arrow.from}${row.arrow.to}${row.lane ?? ''}`,
  );
  expect([shown.join(' '), lanes]).toEqual([expected, laneCount]);
});
