/** Reads a component's statechart from its XState machine, its memory and its last transitions. */

import { parseEntry } from '../../../lessons/run/picture-entry.ts';
import { chartsOfPod, processOf } from '../../../sim/cluster/observe/processes.ts';
import { recentTransitions } from '../../../sim/cluster/observe/transitions.ts';
import type { Host, Process, World } from '../../../sim/cluster/world.ts';
import type { Pod } from '../../../sim/k8s/api/types.ts';
import type { Language } from '../../../sim/lib/language.ts';
import { partView } from '../../cluster/cluster-view.ts';
import type { ChartView, XRayView } from '../../cluster/parts-view.ts';
import type { Chart, Token } from '../charts/chart.ts';
import { chartOf } from '../charts/chart-of.ts';
import { machineOf, withWayIn } from '../charts/graph.ts';
import { sourceOf } from '../charts/sources.ts';

export interface MachineTab {
  readonly kind: 'machine';
  /** A chart without `tokens` has one instance, which is named `title` and is in the state `current`. */
  readonly charts: readonly (ChartView & { readonly title: string; readonly tokens?: readonly Token[] })[];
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

/** These teach more than the program's own chart, which is about its start. */
export const innerCharts: Readonly<Record<string, readonly string[]>> = {
  kubelet: ['pod', 'container'],
  'kube-controller-manager': ['reconcile'],
};

/** @returns undefined if the component has no process */
export function xrayViewOf(world: World, partId: string): XRayView | undefined {
  const { state, programs, trace } = world.kernel;
  const process = processOf(state, partId);
  const machine = process && programs.get(process.program)?.machine;
  if (!process || !machine) return undefined;
  return {
    part: partView(process.host, process.program, process, true, true),
    ...machineOf(machine),
    current: process.state,
    recent: recentTransitions(trace, process.id, state),
    memory: memoryRowsOf(process),
  };
}

/** @param isSecret  leaves out what runs on other machines, because it may be the cause that the learner is looking for */
export function machineTabOf(world: World, host: Host, program: string, isSecret: boolean): MachineTab {
  const { state, trace } = world.kernel;
  const process = processOf(state, `${host.name}/${program}`);
  const inner = host.cluster === undefined ? (innerCharts[program] ?? []) : [];
  const charts = [...inner, program].flatMap((name) => {
    const source = sourceOf(world, name, [parseEntry(`node/${host.name}`)], host.cluster);
    if (!source) return [];
    const tokens = source.tokens().filter((token) => !isSecret || token.host === host.name);
    if (source.isInner && tokens.length === 0) return [];
    return { ...source.machine, title: '', current: source.isInner ? '' : (process?.state ?? ''), tokens };
  });
  return {
    kind: 'machine',
    host: host.name,
    charts,
    recent: recentTransitions(trace, process?.id ?? `${host.name}/${program}`, state),
    memory: process ? memoryRowsOf(process) : [],
    atUs: world.now,
  };
}

/** Containers come first, because kubectl's STATUS is usually the state of a container. @returns undefined if no kubelet runs the pod */
export function podMachinesOf(world: World, pod: Pod): MachineTab | undefined {
  const charts = chartsOfPod(world.kernel, pod)?.map(({ title, machine, state }) => ({
    title,
    ...machineOf(machine),
    current: state,
  }));
  return charts && { kind: 'machine', charts, recent: [], memory: [], atUs: world.now };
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
  return summaryOf(value).slice(0, valueLength);
}

function summaryOf(value: unknown): string {
  if (typeof value !== 'object' || value === null) return String(value);
  if (value instanceof Map || value instanceof Set)
    return `(${value.size}) ${[...value.keys()].slice(0, 4).map(String).join(' ')}`;
  if (Array.isArray(value)) {
    const items = value.slice(0, 4).map((item) => (typeof item === 'object' ? '…' : String(item)));
    return `[${value.length}] ${items.join(' ')}`;
  }
  const fields = Object.entries(value).slice(0, 5);
  return `{ ${fields.map(([key, field]) => (typeof field === 'object' && field !== null ? key : `${key}: ${String(field)}`)).join(', ')} }`;
}

export function chartsOfTab({ charts }: Pick<MachineTab, 'charts'>, language: Language): Chart[] {
  return charts.map(({ current, title, tokens, ...machine }) => {
    const name = title || machine.machine;
    const path = withWayIn(machine, [current || machine.initial]);
    return chartOf(machine, tokens ?? [{ id: name, name, path, condition: 'running' }], language);
  });
}
