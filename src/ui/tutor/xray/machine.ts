/** Reads a component's statechart from its XState machine, its memory and its last transitions. */

import type { AnyStateMachine } from 'xstate';
import { chartsOfPod, processOf } from '../../../sim/cluster/observe/processes.ts';
import { edgesOf, machineJson, type StateJson } from '../../../sim/cluster/observe/statecharts.ts';
import { recentTransitions } from '../../../sim/cluster/observe/transitions.ts';
import type { Process, World } from '../../../sim/cluster/world.ts';
import type { Pod } from '../../../sim/k8s/api/types.ts';
import { everywhere } from '../charts/reduce.ts';
import { partView } from '../cluster/cluster-view.ts';
import type { ChartView, StateView, XRayView } from '../cluster/parts-view.ts';

export interface MachineTab {
  readonly kind: 'machine';
  /** One chart for a component; for a pod, one per container and its own. */
  readonly charts: readonly (ChartView & { readonly title: string })[];
  /** Absent for a pod. */
  readonly host?: string;
  readonly recent: XRayView['recent'];
  readonly memory: XRayView['memory'];
  /** The user has asked for the memory's raw fields. */
  readonly showsMemory?: boolean;
  readonly atUs: number;
}

const memoryShown = 60;
const valueLength = 120;

/** The link that opens and closes the raw fields. */
export const memoryLink = '#memory';

/** A cache; statecharts are constant. */
const charts = new WeakMap<AnyStateMachine, Omit<ChartView, 'current'>>();

/** @returns undefined if the component has no process */
export function xrayViewOf(world: World, partId: string): XRayView | undefined {
  const { state, programs, trace } = world.kernel;
  const process = processOf(state, partId);
  const machine = process && programs.get(process.program)?.machine;
  if (!process || !machine) return undefined;
  return {
    part: partView(process.host, process.program, process, true, true),
    ...chartViewOf(machine, process.state),
    recent: recentTransitions(trace, process.id, state),
    memory: memoryRowsOf(process),
  };
}

export function machineTabOf(world: World, process: Process): MachineTab | undefined {
  const machine = world.kernel.programs.get(process.program)?.machine;
  if (!machine) return undefined;
  return {
    kind: 'machine',
    host: process.host,
    charts: [{ title: '', ...chartViewOf(machine, process.state) }],
    recent: recentTransitions(world.kernel.trace, process.id, world.kernel.state),
    memory: memoryRowsOf(process),
    atUs: world.now,
  };
}

/** Containers come first, because kubectl's STATUS is usually the state of a container. @returns undefined if no kubelet runs the pod */
export function podMachinesOf(world: World, pod: Pod): MachineTab | undefined {
  const charts = chartsOfPod(world.kernel, pod)?.map(({ title, machine, state }) => ({
    title,
    ...chartViewOf(machine, state),
  }));
  return charts && { kind: 'machine', charts, recent: [], memory: [], atUs: world.now };
}

export function chartViewOf(machine: AnyStateMachine, current: string): ChartView {
  const chart = charts.get(machine) ?? describeChart(machine);
  charts.set(machine, chart);
  return { ...chart, current };
}

function describeChart(machine: AnyStateMachine): Omit<ChartView, 'current'> {
  const json = machineJson(machine);
  const states = Object.entries(json.states).map(([name, state]) => stateViewOf(name, state));
  const root = stateViewOf(everywhere, json);
  return { machine: json.id, initial: json.initial, states: root.transitions.length > 0 ? [...states, root] : states };
}

function stateViewOf(name: string, state: StateJson): StateView {
  const transitions = edgesOf(state).map(({ trigger, guard = '', target = name }) => ({
    label: trigger,
    guard: guard === 'inline' ? '' : guard,
    target,
  }));
  return { name, transitions };
}

function memoryRowsOf({ memory }: Process): { key: string; value: string }[] {
  const rows: { key: string; value: string }[] = [];
  if (typeof memory === 'object' && memory !== null) {
    for (const [key, value] of Object.entries(memory)) {
      if (value === undefined || key === 'args') continue;
      const inner = singleValues(value);
      if (inner.length === 0) rows.push({ key, value: short(value) });
      else for (const [name, single] of inner) rows.push({ key: `${key}.${name}`, value: short(single) });
    }
  }
  // Single values first, then collections.
  rows.sort((a, b) => Number(/^[[{(]/.test(a.value)) - Number(/^[[{(]/.test(b.value)));
  return rows.slice(0, memoryShown);
}

/** @returns the fields of an object that are not collections, as its summary */
function singleValues(value: unknown): [string, unknown][] {
  if (typeof value !== 'object' || value === null || Array.isArray(value)) return [];
  return Object.entries(value).filter(([, inner]) => inner !== undefined && inner !== '' && typeof inner !== 'object');
}

function short(value: unknown): string {
  if (value instanceof Map)
    return `(${value.size}) ${[...value.keys()].slice(0, 4).map(String).join(' ')}`.slice(0, valueLength);
  if (value instanceof Set)
    return `(${value.size}) ${[...value].slice(0, 4).map(String).join(' ')}`.slice(0, valueLength);
  if (Array.isArray(value))
    return `[${value.length}] ${value
      .slice(0, 4)
      .map((item) => (typeof item === 'object' ? '…' : String(item)))
      .join(' ')}`.slice(0, valueLength);
  if (typeof value === 'object' && value !== null) {
    const fields = Object.entries(value).slice(0, 5);
    return `{ ${fields.map(([key, field]) => (typeof field === 'object' && field !== null ? key : `${key}: ${String(field)}`)).join(', ')} }`.slice(
      0,
      valueLength,
    );
  }
  return String(value).slice(0, valueLength);
}
