import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { type AnyStateMachine, createActor, createMachine, transition } from 'xstate';
import { statecharts } from '../../../src/sim/cluster/observe/statecharts.ts';
import { type MachineJson, machineJson } from '../../../src/sim/kernel/describe-machine.ts';
import { type Chart, chartOf, dispatch, start, type Timers } from '../../../src/sim/kernel/run-machine.ts';
import { dryRunOf, givenByKernel, setup } from '../../../src/sim/kernel/statechart.ts';

const NO_TIMERS: Timers = { arm: () => undefined, disarm: () => undefined };

const lightMachine = setup({
  types: {} as { context: { me: { allowed: boolean; log: string[] }; io: unknown } },
  guards: { allowed: ({ context }) => context.me.allowed },
  delays: { slow: 250 },
}).createMachine({
  id: 'light',
  context: givenByKernel,
  initial: 'red',
  states: {
    red: {
      entry: ({ context }) => context.me.log.push('enter red'),
      exit: ({ context }) => context.me.log.push('leave red'),
      on: { GO: { guard: 'allowed', target: 'green', actions: ({ context }) => context.me.log.push('go') } },
      after: { slow: 'green' },
    },
    green: {
      entry: ({ context }) => context.me.log.push('enter green'),
      always: { guard: ({ context }) => !context.me.allowed, target: 'red' },
      on: { '*': { actions: ({ context }) => context.me.log.push('anything') } },
    },
  },
  on: { STOP: '.red' },
});

describe('the statechart runner', () => {
  it('runs exit, transition and entry actions in order, checks guards, and sets and clears timers', () => {
    const me = { allowed: false, log: [] as string[] };
    const timers: string[] = [];
    const port: Timers = {
      arm: (key, delayUs) => timers.push(`arm ${key} ${delayUs}`),
      disarm: (key) => timers.push(`disarm ${key}`),
    };
    const instance = { state: '' };
    const chart = chartOf(lightMachine as unknown as AnyStateMachine);
    start(chart, instance, { me, io: {} }, port);
    expect(dispatch(chart, instance, { me, io: {} }, { type: 'GO' }, port)).toBe(false);
    me.allowed = true;
    expect(dispatch(chart, instance, { me, io: {} }, { type: 'GO' }, port)).toBe(true);
    dispatch(chart, instance, { me, io: {} }, { type: 'WHATEVER' }, port);
    expect(instance.state).toBe('green');
    expect(me.log).toEqual(['enter red', 'leave red', 'go', 'enter green', 'anything']);
    expect(timers).toEqual(['arm xstate.after.slow.light.red 250000', 'disarm xstate.after.slow.light.red']);
  });
});

type Row = Chart['states'] extends ReadonlyMap<string, infer R> ? R : never;
type Transition = Row['always'][number];

/** The chart with actions that only record that they ran. */
function recording(chart: Chart, ran: unknown[]): Chart {
  const record = (actions: Row['entry']) => actions.map((action) => () => void ran.push(action));
  const all = (list: readonly Transition[]) => list.map((each) => ({ ...each, actions: record(each.actions) }));
  const on = (table: Row['on']) => new Map([...table].map(([type, list]) => [type, all(list)]));
  const rowOf = (row: Row): Row => ({
    ...row,
    on: on(row.on),
    always: all(row.always),
    entry: record(row.entry),
    exit: record(row.exit),
  });
  return {
    ...chart,
    states: new Map([...chart.states].map(([name, row]) => [name, rowOf(row)])),
  };
}

/** No guard holds, or any one of them, or any two. */
function guardChoices(json: MachineJson): string[][] {
  const names = [...new Set(JSON.stringify(json).match(/(?<="guard":")[^"]+/g))];
  return [[], ...names.flatMap((name, index) => [[name], ...names.slice(0, index).map((other) => [name, other])])];
}

describe.each(statecharts().map(({ machine, json }) => [json.id, machine, json] as const))('%s', (_, machine, json) => {
  it('chooses the same state and actions as XState, for every state and event', () => {
    const ran: unknown[] = [];
    const dryRun = dryRunOf(machine);
    expect(machineJson(dryRun)).toEqual(json);
    const chart = recording(chartOf(dryRun), ran);
    const choices = guardChoices(json);
    for (const [state, row] of chart.states) {
      const snapshot = dryRun.resolveState({ value: state, context: {} });
      let compared = 0;
      for (const type of new Set([...row.on.keys(), ...Object.keys(json.on ?? {}), 'SOMETHING_ELSE']))
        for (const guards of choices) {
          const event = { type: type === '*' ? 'ANYTHING' : type, guards };
          const instance = { state };
          ran.length = 0;
          try {
            dispatch(chart, instance, {}, event, NO_TIMERS);
          } catch (error) {
            // Actions do nothing in a dry run, so a loop that they would end goes on.
            if (String(error).includes('never settle')) continue;
            throw error;
          }
          const [next, actions] = transition(dryRun, snapshot, event);
          const theirs = actions.filter(({ type }) => !type.startsWith('xstate.')).map(({ exec }) => exec);
          expect([instance.state, ran], `${state} on ${type} with [${guards}]`).toEqual([next.value, theirs]);
          compared++;
        }
      expect(compared, state).toBeGreaterThan(0);
    }
  });

  it('starts as an XState actor', () => {
    const actor = createActor(machine).start();
    expect(actor.getSnapshot().status).toBe('active');
    actor.stop();
  });

  it('is the same machine when XState reads its JSON', () => {
    expect(machineJson(createMachine(JSON.parse(JSON.stringify(json))))).toEqual(json);
  });

  it('describes itself and its states, and names its guards', () => {
    expect([json, ...Object.values(json.states)].filter(({ description }) => !description)).toEqual([]);
    expect(JSON.stringify(json)).not.toContain('"guard":"inline"');
  });

  it('has phases, or is declared as a plain server', () => {
    expect(machine.root.meta?.isPlainServer === true).toBe(Object.keys(json.states).length === 1);
  });
});

describe('an XState actor', () => {
  it('makes a dry run, in which an event names the guards that hold', () => {
    const actor = createActor(lightMachine).start();
    actor.send({ type: 'GO' });
    expect(actor.getSnapshot().value).toBe('red');
    actor.send({ type: 'GO', guards: ['allowed'] });
    expect(actor.getSnapshot().value).toBe('green');
    actor.stop();
  });

  it('runs the real actions and guards when it is given a context', () => {
    const me = { allowed: true, log: [] };
    const actor = createActor(lightMachine, { input: { me, io: {} } }).start();
    actor.send({ type: 'GO' });
    expect(me.log).toEqual(['enter red', 'leave red', 'go', 'enter green']);
    actor.stop();
  });
});

it('every machine of the simulation is listed, with an id of its own', () => {
  const ids = statecharts().map(({ json }) => json.id);
  expect(ids.filter((id, index) => ids.indexOf(id) !== index)).toEqual([]);
  const source = join(import.meta.dirname, '../../../src');
  const defined = readdirSync(source, { recursive: true, encoding: 'utf8' })
    .filter((path) => /^sim\/(k8s|linux|apps|addons|cluster)\/.*\.ts$/.test(path))
    .flatMap((path) => [
      ...readFileSync(join(source, path), 'utf8').matchAll(
        /(?:createMachine|plainServer(?:<.*>)?)\(\{\s*id: '([^']+)'/g,
      ),
    ])
    .map(([, id = '']) => id);
  expect(defined.length).toBeGreaterThan(50);
  expect(defined.filter((id) => !ids.includes(id))).toEqual([]);
});
