/**
 * Runs XState statecharts. Machines are defined with XState but not run by its interpreter: `chartOf` compiles a flat machine into a
 * table of (state, event) → guarded transitions, and each event is a look-up in that table. That is about twenty times faster and keeps
 * no hidden state. `test/sim/kernel/run-machine.slow.test.ts` checks for every machine that the table and XState's own pure
 * `transition()` choose the same state and actions.
 *
 * Supported: flat states, `on` (also on the root, also `*`), `always`, `after` with named or numeric delays, `entry`, `exit`,
 * guards and actions by name or inline. Not supported: nested or parallel states, invoked actors. Actions change `context.me` and act
 * through `context.io`.
 */
import type { AnyStateMachine } from 'xstate';
import type { Us } from '../lib/units.ts';
import { MILLISECOND } from '../lib/units.ts';
import type { KernelEvent } from './queue.ts';

/** Context of guards and actions: the component's memory, and its interface to the world. */
export interface Context<Memory, Port> {
  readonly me: Memory;
  readonly io: Port;
}

/** The mutable state of a running machine. */
export interface Instance {
  /** Current state; '' before it has entered its initial state. */
  state: string;
}

/** Schedules `after` transitions as timers in the event queue, by key. */
export interface Timers {
  arm(key: string, delayUs: Us, event: KernelEvent): void;
  disarm(key: string): void;
}

/** For a statechart without `after` transitions. */
export const NO_TIMERS: Timers = { arm: () => undefined, disarm: () => undefined };

type Args = { context: unknown; event: KernelEvent };
type Action = (args: Args, params?: unknown) => void;
type Guard = (args: Args, params?: unknown) => boolean;

interface Transition {
  readonly guard: Guard | undefined;
  readonly target: string | undefined;
  readonly reenter: boolean;
  readonly actions: readonly Action[];
}

interface StateRow {
  /** The state's own transitions, then those of the root. */
  readonly on: ReadonlyMap<string, readonly Transition[]>;
  readonly always: readonly Transition[];
  readonly entry: readonly Action[];
  readonly exit: readonly Action[];
  readonly after: readonly { readonly key: string; readonly delayUs: (args: Args) => Us }[];
}

/** A compiled statechart. */
export interface Chart {
  readonly id: string;
  readonly initial: string;
  readonly states: ReadonlyMap<string, StateRow>;
}

/** Compiled charts. Never evicted, because machines are constants. */
const charts = new Map<AnyStateMachine, Chart>();

/** Compiles a machine, once. */
export function chartOf(machine: AnyStateMachine): Chart {
  let chart = charts.get(machine);
  if (chart === undefined) {
    chart = compile(machine);
    charts.set(machine, chart);
  }
  return chart;
}

const START: KernelEvent = { type: 'xstate.init' };
const LIMIT = 100;

/** Enters the initial state. */
export function start(chart: Chart, instance: Instance, context: unknown, timers: Timers): void {
  enter(chart, instance, chart.initial, { context, event: START }, timers);
  settle(chart, instance, { context, event: START }, timers);
}

/**
 * Runs one event to completion, including the `always` transitions that follow.
 * @returns false when the machine has no transition for this event in its current state
 */
export function dispatch(
  chart: Chart,
  instance: Instance,
  context: unknown,
  event: KernelEvent,
  timers: Timers,
): boolean {
  const before = instance.state;
  const row = chart.states.get(before);
  if (row === undefined) return false;
  const args: Args = { context, event };
  const transition = pick(row.on.get(event.type) ?? row.on.get('*'), args);
  if (transition !== undefined) follow(chart, instance, transition, args, timers);
  if (row.always.length > 0 || instance.state !== before) settle(chart, instance, args, timers);
  return transition !== undefined;
}

function pick(transitions: readonly Transition[] | undefined, args: Args): Transition | undefined {
  if (transitions === undefined) return undefined;
  for (const transition of transitions) if (transition.guard === undefined || transition.guard(args)) return transition;
  return undefined;
}

function follow(chart: Chart, instance: Instance, transition: Transition, args: Args, timers: Timers): void {
  const leaves = transition.target !== undefined && (transition.reenter || transition.target !== instance.state);
  if (leaves) leave(chart, instance, args, timers);
  for (const action of transition.actions) action(args);
  if (leaves) enter(chart, instance, transition.target!, args, timers);
}

function leave(chart: Chart, instance: Instance, args: Args, timers: Timers): void {
  const row = chart.states.get(instance.state)!;
  for (const delay of row.after) timers.disarm(delay.key);
  for (const action of row.exit) action(args);
}

function enter(chart: Chart, instance: Instance, state: string, args: Args, timers: Timers): void {
  instance.state = state;
  const row = chart.states.get(state)!;
  for (const action of row.entry) action(args);
  for (const delay of row.after) timers.arm(delay.key, delay.delayUs(args), { type: delay.key });
}

function settle(chart: Chart, instance: Instance, args: Args, timers: Timers): void {
  for (let i = 0; i < LIMIT; i++) {
    const transition = pick(chart.states.get(instance.state)!.always, args);
    if (transition === undefined) return;
    follow(chart, instance, transition, args, timers);
  }
  throw new Error(`machine ${chart.id}: 'always' transitions never settle in state ${instance.state}`);
}

type Resolved = AnyStateMachine['root'];

function compile(machine: AnyStateMachine): Chart {
  const { root } = machine;
  const onRoot = rootTransitions(machine);
  const states = new Map<string, StateRow>();
  for (const [name, node] of Object.entries(root.states) as [string, Resolved][]) {
    if (Object.keys(node.states).length > 0) throw new Error(`machine ${machine.id}: state ${name} is not flat`);
    states.set(name, {
      on: joined(transitionsOf(machine, node), onRoot),
      always: (node.always ?? []).map((t) => transitionOf(machine, t)),
      entry: actionsOf(machine, node.entry),
      exit: actionsOf(machine, node.exit),
      after: node.after.map((t) => ({ key: t.eventType, delayUs: delayOf(machine, t.delay) })),
    });
  }
  const initial = root.initial.target[0]?.key;
  if (initial === undefined) throw new Error(`machine ${machine.id} has no initial state`);
  return { id: machine.id, initial, states };
}

function joined(first: StateRow['on'], second: StateRow['on']): StateRow['on'] {
  const forType = (on: StateRow['on'], type: string) => on.get(type) ?? on.get('*') ?? [];
  const types = [...first.keys(), ...second.keys()];
  return new Map(types.map((type) => [type, [...forType(first, type), ...forType(second, type)]]));
}

/** Transitions on the root always exit and re-enter, even when the target is the current state. */
function rootTransitions(machine: AnyStateMachine): Map<string, Transition[]> {
  const on = transitionsOf(machine, machine.root);
  for (const [type, transitions] of on)
    on.set(
      type,
      transitions.map((transition) => ({ ...transition, reenter: true })),
    );
  return on;
}

function transitionsOf(machine: AnyStateMachine, node: Resolved): Map<string, Transition[]> {
  const on = new Map<string, Transition[]>();
  for (const [type, transitions] of node.transitions)
    on.set(
      type,
      transitions.map((t) => transitionOf(machine, t)),
    );
  const others = on.get('*');
  if (others !== undefined) for (const [type, transitions] of on) if (type !== '*') transitions.push(...others);
  return on;
}

type ResolvedTransition = Resolved['after'][number] | NonNullable<Resolved['always']>[number];

function transitionOf(machine: AnyStateMachine, t: ResolvedTransition): Transition {
  return {
    guard: guardOf(machine, t.guard),
    target: t.target?.[0]?.key,
    reenter: t.reenter,
    actions: actionsOf(machine, t.actions),
  };
}

function actionsOf(machine: AnyStateMachine, actions: readonly unknown[]): Action[] {
  const result: Action[] = [];
  for (const action of actions) {
    if (typeof action === 'function') {
      // XState implements `after` with a delayed raise on entry and a cancel on exit. Skipped, because `Timers` does that.
      const type = (action as { type?: unknown }).type;
      if (type === 'xstate.raise' || type === 'xstate.cancel') continue;
      result.push(action as Action);
      continue;
    }
    const { name, params } = named(action);
    const implementation: unknown = machine.implementations.actions[name];
    if (typeof implementation !== 'function') throw new Error(`machine ${machine.id}: no action '${name}'`);
    result.push(params === undefined ? (implementation as Action) : (args) => (implementation as Action)(args, params));
  }
  return result;
}

function guardOf(machine: AnyStateMachine, guard: unknown): Guard | undefined {
  if (guard === undefined) return undefined;
  if (typeof guard === 'function') {
    if ('check' in guard)
      throw new Error(`machine ${machine.id}: and/or/not guards are not used; write a guard of its own`);
    return guard as Guard;
  }
  const { name, params } = named(guard);
  const implementation: unknown = machine.implementations.guards[name];
  if (typeof implementation !== 'function') throw new Error(`machine ${machine.id}: no guard '${name}'`);
  return params === undefined ? (implementation as Guard) : (args) => (implementation as Guard)(args, params);
}

/** XState's delays are milliseconds. */
function delayOf(machine: AnyStateMachine, delay: unknown): (args: Args) => Us {
  if (typeof delay === 'number') return () => delay * MILLISECOND;
  const implementation: unknown = machine.implementations.delays[String(delay)];
  if (typeof implementation === 'number') return () => implementation * MILLISECOND;
  if (typeof implementation !== 'function') throw new Error(`machine ${machine.id}: no delay '${String(delay)}'`);
  return (args) => Math.round((implementation as (args: Args) => number)(args) * MILLISECOND);
}

function named(reference: unknown): { name: string; params: unknown } {
  if (typeof reference === 'string') return { name: reference, params: undefined };
  const { type, params } = reference as { type: string; params?: unknown };
  return { name: type, params };
}
