/** The marks, commands and branches of a history, in a made-up world. */
import { expect, test } from 'vitest';
import { History } from '../../../../src/ui/cluster/time/history.ts';

const fault = { type: 'fault', fault: { kind: 'power', host: 'n1' }, heal: false };

function open(earliestUs = 0, now = 0) {
  const rowAt = (at: number, note: unknown) => ({ row: { at, seq: 0, to: 'n1/etcd', event: {} }, notes: [note] });
  const world = {
    now,
    kernel: { state: {}, trace: { rows: [rowAt(now, { kind: 'etcdBecameLeader', term: 1 })] } },
    inputs: [] as object[],
    inputCount: 0,
    inputsSince: (from: number, to?: number) => world.inputs.slice(from, to),
    fork: () => ({}),
    become: () => {},
    *forkInPieces() {
      yield 0.5;
      return {};
    },
  };
  const history = new History(world as never, { earliestUs, onBranchChange: () => {}, playedWorld: () => undefined });
  return {
    history,
    world,
    /** One microsecond later, the user types a line that injects these inputs. */
    type(line: string, ...inputs: object[]) {
      world.now++;
      history.typed(line);
      for (const logged of inputs) world.inputCount = world.inputs.push({ at: world.now, step: 0, ...logged });
    },
    /** As the shell's `rewind` does, without telling the history. */
    rewind(atUs: number, inputCount: number) {
      Object.assign(world, {
        now: atUs,
        inputCount,
        inputs: world.inputs.slice(0, inputCount),
        kernel: { ...world.kernel },
      });
    },
    marks: () => history.marks().map(({ atUs, kind }) => `${atUs} ${kind}`),
  };
}

test.each([
  [0, 0, 'leader'],
  [4, 5, 'leader'],
  [5, 5, undefined],
])('with the earliest moment %i, an event at %i from before the start is news: %s', (earliestUs, now, kind) => {
  expect(open(earliestUs, now).history.catchUp()?.kind).toBe(kind);
});

test("neither a lesson's setup nor a refused fault gets a mark", () => {
  const { history, marks, type } = open(2);
  type('setup', { input: fault });
  type('save', { input: { type: 'write-file', path: '/a' } });
  type('refused', { input: fault, refused: true });
  type('read');
  type('fault', { input: fault });
  expect(marks()).toEqual(['2 command', '5 fault']);
  expect(history.marks()).toBe(history.marks());
});

test.each<[string, (history: History) => unknown, string[], string[]]>([
  ['reading', () => {}, [], []],
  ['a note', (history) => history.note('goal', ''), ['2 goal'], []],
  ['a command', (history) => history.typed('new'), [], ['new']],
])('a rewind drops the later marks and commands, if %s comes next', (_, act, newMarks, newLines) => {
  const { history, marks, rewind, type } = open();
  for (const line of ['a', 'b', 'c']) {
    type(line);
    history.note('goal', line);
    if (line === 'b') history.catchUp();
  }
  rewind(2, 0);
  act(history);
  expect(history.commands.map(({ line }) => line)).toEqual(['a', 'b', ...newLines]);
  history.catchUp();
  expect(marks()).toEqual(['0 leader', '1 goal', '2 goal', ...newMarks]);
});

test('a command whose inputs are forgotten cannot be undone', () => {
  const { history, type, world } = open();
  for (const line of ['a', 'b', 'c']) type(line, { input: fault });
  Object.assign(world, { forgotten: { count: 1 } });
  expect(history.undoPoints().map(({ line }) => line)).toEqual(['c', 'b']);
});

test('of too many marks, the older ones about pods go first', () => {
  const { history } = open(1, 1);
  const note = (kind: string, count: number) => {
    for (let index = 0; index < count; index++) history.note(kind as never, `${index}`);
    history.catchUp();
    return history.marks().length;
  };
  expect([note('goal', 1), note('pod', 1_999), note('pod', 1), history.marks()[0]?.kind]).toEqual([
    1,
    2_000,
    1_001,
    'goal',
  ]);
});

test('five other branches are kept, and the one that is taken changes places with the current one', () => {
  const { history } = open(0, 10);
  for (const atUs of [1, 2, 3, 4, 5, 6]) {
    history.look(atUs);
    history.fork();
  }
  history.takeOther(2);
  expect(history.others.map(({ forkedAtUs }) => forkedAtUs)).toEqual([4, 6, 5, 3, 2]);
});
