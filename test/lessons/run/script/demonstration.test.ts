/** Which commands a player types at a step, how it runs them without a person, and how long it waits. */
import { describe, expect, test } from 'vitest';
import { type AwaitedState, awaitedAt, awaitState, missingOf } from '../../../../src/lessons/run/script/awaited.ts';
import { isCreated } from '../../../../src/lessons/run/script/created.ts';
import {
  commandsAt,
  commandsBeforeAnswer,
  demonstrationOf,
  followedCommandsAt,
  shellMovesUpTo,
} from '../../../../src/lessons/run/script/demonstration.ts';
import { playLines } from '../../../../src/lessons/run/script/play-step.ts';
import { typeInCopy } from '../../../../src/lessons/run/script/type-in-copy.ts';
import { leaveInputFor, runUnattended } from '../../../../src/lessons/run/script/unattended.ts';
import { commandBlock } from '../../../../src/lessons/texts/commands-in.ts';
import { SECOND } from '../../../../src/sim/lib/units.ts';
import { plainWorld } from '../../../support/plain-world.ts';
import { fakeLesson } from '../../fake-lesson.ts';
import { goalOf } from '../../goals/lack-of.ts';

describe('the commands of a step', () => {
  const steps = [
    { id: 'guess', commands: ['cd /tmp', 'look'], ask: { evidence: ['a'] } },
    { id: 'edit', commands: ['vim a'], ask: {} },
    { id: 'more', commands: ['more'] },
    { id: 'fix', commands: ['mend', 'ssh a', 'vim b'], goals: ['a'] },
  ];
  const ordinary = fakeLesson(
    steps,
    { solutions: [['look', 'mend', 'look']] },
    { notes: { more: commandBlock(['aside']) } },
  );
  const sequence = fakeLesson(steps.map((step) => (step.goals ? { ...step, solution: ['first', 'mend'] } : step)));

  test('are the solution at a task, after those commands of the text that a sequence builds on', () => {
    expect(commandsAt(ordinary, 3, 'en')).toEqual(['look', 'mend', 'look']);
    expect(commandsAt(sequence, 3, 'en')).toEqual(['ssh a', 'first', 'mend']);
    expect([commandsAt(ordinary, 1, 'en'), followedCommandsAt(ordinary, 1)]).toEqual([['vim a'], []]);
  });

  test('before a hypothesis include those up to the repair, unless the task builds on them', () => {
    expect(commandsBeforeAnswer(ordinary, 0, 'en')).toEqual(['cd /tmp', 'look', 'vim a', 'more']);
    expect(commandsBeforeAnswer(ordinary, 1, 'en')).toEqual(['vim a']);
    expect(commandsBeforeAnswer(sequence, 0, 'en')).toEqual(['cd /tmp', 'look']);
  });

  test("for a presenter include the notes, and leave out a solution's beginning that was typed before", () => {
    expect(demonstrationOf(ordinary, 'en').slice(2)).toEqual([
      ['more', 'aside'],
      ['mend', 'look'],
    ]);
  });

  test('move a new shell only in a sequence or a demo', () => {
    const moves = [ordinary, sequence, { ...ordinary, demo: {} as never }].map((lesson) => shellMovesUpTo(lesson, 3));
    expect(moves).toEqual([[], ['cd /tmp'], ['cd /tmp']]);
  });
});

describe('waiting', () => {
  const holding = (seconds: number): AwaitedState => ({
    goals: { a: goalOf(`exists: configmap/a\nstableFor: ${seconds}s`) },
  });

  test.each([
    [0, 0, 0, 0],
    [0, 0, 3, 3],
    [4, 2, 3, 6],
    [60, 0, 0, 60],
    [61, 0, 0, 65],
    [1_200, 0, 0, undefined],
  ])(
    'for a goal that comes after %d s and must hold for %d s, at least %d s, takes %s s',
    async (comesAt, stable, least, seconds) => {
      const { world, request } = plainWorld();
      let waited = 0;
      const pass = (us: number) => {
        waited += us / SECOND;
        if (waited >= comesAt) request('PUT', 'configmap/a');
      };
      pass(0);
      const isReached = await awaitState(world, holding(stable), least, pass);
      expect([isReached, waited]).toEqual([seconds !== undefined, seconds ?? 1_200]);
    },
  );

  test.each([
    [true, 43],
    [false, 0],
  ])('for a pod that does not end, in a demo: %s, takes %d s', async (isDemo, seconds) => {
    const { world } = plainWorld({ objects: ['pod/a metadata: { deletionTimestamp: "2999-01-01T00:00:00Z" }'] });
    const start = world.now;
    await awaitState(world, awaitedAt(fakeLesson([{ id: 'a' }], isDemo ? { demo: {} as never } : {}), 0), 0);
    expect((world.now - start) / SECOND).toBe(seconds);
  });

  test("is for the step's own goals and its waitFor", async () => {
    const lesson = fakeLesson([
      { id: 'one', goals: ['a'], waitFor: goalOf('exists: pod/p') },
      { id: 'two', goals: ['b'] },
    ]);
    const missing = (...objects: string[]) => missingOf(plainWorld({ objects }).world, awaitedAt(lesson, 0));
    expect([await missing(), await missing('configmap/a'), await missing('configmap/a', 'pod/p')]).toEqual([
      'There is no ConfigMap a.',
      'There is no pod p.',
      undefined,
    ]);
  });

  test.each([
    [
      ['a', 'b'],
      ['a 3', 'b 0', 1, 1, 1],
    ],
    [[], []],
  ])('leaves time to read each of %j', async (lines, expected) => {
    const log: unknown[] = [];
    await playLines(
      plainWorld().world,
      lines,
      { goals: {} },
      {
        type: async (line, pauseSeconds) => void log.push(`${line} ${pauseSeconds}`),
        wait: (us) => void log.push(us / SECOND),
      },
    );
    expect(log).toEqual(expected);
  });

  test('finds an object once it has its revision', () => {
    const { state } = plainWorld({
      objects: ['pod/a', 'deployment/web annotations: { deployment.kubernetes.io/revision: "2" }'],
    });
    const wanted = ['pod/a', 'pod/b', 'deployment/web revision 2', 'deployment/web revision 3'];
    expect(wanted.map((what) => isCreated(state, what))).toEqual([true, false, true, false]);
  });
});

describe('a line without a person', () => {
  type Write = (text: string, how?: string) => void;

  /** A gateway whose clock and rounds pass only from one alarm to the next. */
  function alarmClock() {
    const passed = { seconds: 0, rounds: 0 };
    const alarms: Partial<Record<keyof typeof passed, () => void>> = {};
    const set = (unit: keyof typeof passed) => (amount: number, ring: () => void) => {
      alarms[unit] = () => {
        passed[unit] += unit === 'seconds' ? amount / SECOND : amount;
        ring();
      };
      return () => delete alarms[unit];
    };
    const gateway = { world: { now: 0 }, alarm: set('seconds'), alarmAfterRounds: set('rounds') };
    const runForEver = (unit: keyof typeof passed) => async (_: string, write: Write, signal: AbortSignal) => {
      for (let count = 0; count < 5_000 && !signal.aborted; count++) alarms[unit]?.();
      write('again\n'.repeat(12));
      return 130;
    };
    return { gateway, passed, alarms, runForEver };
  }

  test.each([
    ['endless', 'seconds', 60],
    ['endless', 'rounds', 1_000],
    ['blocked', 'seconds', 120],
    ['polls', 'seconds', 660],
    [undefined, 'seconds', 3_600],
  ] as const)('with the outlook %s is stopped after these %s: %d', async (outlook, unit, amount) => {
    const { gateway, passed, alarms, runForEver } = alarmClock();
    const result = await runUnattended(
      { gateway, shell: { run: runForEver(unit), outlook: () => outlook } } as never,
      '',
    );
    expect([result, passed[unit], alarms]).toEqual([
      { exitCode: 130, output: 'again\n(12×)\n^C\n', stopped: 'endless' },
      amount,
      {},
    ]);
  });

  test('that is blocked gets its time anew after some progress', async () => {
    const { gateway, passed, runForEver } = alarmClock();
    const outlook = () => (passed.seconds === 100 ? 'polls' : 'blocked');
    await runUnattended({ gateway, shell: { run: runForEver('seconds'), outlook } } as never, '');
    expect(passed.seconds).toBe(220);
  });

  test('in a copy is stopped if it loops without waiting', async () => {
    const { gateway, passed, runForEver } = alarmClock();
    await typeInCopy({ gateway, shell: { run: runForEver('rounds') } } as never, '');
    expect(passed.rounds).toBe(2_000);
  });

  test.each([
    ['question', 'input'],
    ['container', undefined],
  ])('keeps its last screen, and with the place %s is stopped: %s', async (kind, stopped) => {
    const run = async (_: string, write: Write) => {
      write('first ');
      for (const screen of ['old', 'new']) write(screen, 'redraw');
      return 0;
    };
    const shell = { run, place: () => ({ kind }) };
    expect(await runUnattended({ gateway: alarmClock().gateway, shell } as never, '')).toEqual({
      exitCode: 0,
      output: 'first new',
      stopped,
    });
  });

  test.each([
    ['question', 'yes', []],
    ['question', 'kubectl get pods', ['']],
    ['container', 'ls -l', []],
    ['container', 'kubectl get pods', ['exit', 'exit', 'exit']],
    ['machine', 'kubectl get pods', []],
  ])('for the place %s and the line "%s", is preceded by %j', async (kind, line, expected) => {
    const lines: string[] = [];
    const shell = { run: async (typed: string) => lines.push(typed), place: () => ({ kind }) };
    await leaveInputFor({ gateway: alarmClock().gateway, shell } as never, line);
    expect(lines).toEqual(expected);
  });
});
