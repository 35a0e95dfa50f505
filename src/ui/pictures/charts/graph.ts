/** An XState machine as states and transitions, and the ways through it. */
import type { AnyStateMachine } from 'xstate';
import { edgesOf, machineJson, type StateJson } from '../../../sim/cluster/observe/statecharts.ts';
import type { ChartView, StateView, TransitionView } from '../../cluster/parts-view.ts';

export type Machine = Omit<ChartView, 'current'>;

/** The pseudo-state with the transitions of the root, which apply in every state. */
const everywhere = '*';
const longestGap = 3;

/** A cache; statecharts are constant. */
const machines = new WeakMap<AnyStateMachine, Machine>();

export function machineOf(definition: AnyStateMachine): Machine {
  const known = machines.get(definition);
  if (known) return known;
  const json = machineJson(definition);
  const states = Object.entries(json.states).map(([name, state]) => stateViewOf(name, state));
  const root = stateViewOf(everywhere, json);
  const machine = {
    machine: json.id,
    initial: json.initial,
    states: root.transitions.length > 0 ? [...states, root] : states,
  };
  machines.set(definition, machine);
  return machine;
}

function stateViewOf(name: string, state: StateJson): StateView {
  const transitions = edgesOf(state).map(({ trigger, guard = '', target = name }) => ({
    label: trigger,
    guard: guard === 'inline' ? '' : guard,
    target,
  }));
  return { name, transitions };
}

export function namesOf({ states }: Machine): string[] {
  return states.map(({ name }) => name).filter((name) => name !== everywhere);
}

export function transitionOf(machine: Machine, from: string, to: string): TransitionView | undefined {
  const leadsThere = ({ target }: TransitionView) => target === to;
  return waysOut(machine, from).find(leadsThere) ?? waysOut(machine, everywhere).find(leadsThere);
}

export function waysOut({ states }: Machine, from: string): readonly TransitionView[] {
  return states.find(({ name }) => name === from)?.transitions ?? [];
}

/** Nobody sees a state that is left in the step that entered it. Such states are added where the chart has only one shortest way. */
export function completed(machine: Machine, seen: readonly string[]): string[] {
  return seen.flatMap((to, index) => {
    const from = seen[index - 1];
    if (from === to) return [];
    return from === undefined || transitionOf(machine, from, to) ? to : shortestWay(machine, from, to);
  });
}

/** @returns the states after `from` */
function shortestWay(machine: Machine, from: string, to: string): string[] {
  let ways: string[][] = [[]];
  for (let gap = 0; gap <= longestGap; gap++) {
    ways = ways.flatMap((way) =>
      [...new Set(waysOut(machine, way.at(-1) ?? from).map(({ target }) => target))].map((next) => [...way, next]),
    );
    const [found, other] = ways.filter((way) => way.at(-1) === to);
    if (found) return other ? [to] : found;
  }
  return [to];
}

/** Puts the previous state before a single one, if only one state leads there. */
export function withWayIn(machine: Machine, path: readonly string[]): readonly string[] {
  const [to] = path;
  if (path.length > 1 || to === machine.initial) return path;
  const [from, other] = machine.states.filter(
    ({ name, transitions }) => name !== to && transitions.some(({ target }) => target === to),
  );
  return from && !other && from.name !== everywhere ? [from.name, ...path] : path;
}
