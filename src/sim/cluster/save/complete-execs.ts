/**
 * Completes a saved state of version 1.1.0, which left out the commands that ran in its containers. They come from its twin, as in
 * `complete-state.ts`. A command whose container has no match there is only named.
 */
import { programs } from '../programs.ts';
import { readCheckpoint } from './checkpoint.ts';
import { movedProcesses, pairWithTwin, type Twin } from './complete-state.ts';
import type { SavedExec, SavedHost, SavedProcess, SavedState } from './saved-state.ts';

export function withExecs(saved: SavedState, twin: Twin): SavedState {
  const { pairs, names } = pairWithTwin(saved, twin);
  const hosts: Record<string, SavedHost> = { ...saved.hosts };
  const openCalls = new Set(Object.values(hosts).flatMap(({ processes = {} }) => callsOf(Object.values(processes))));
  const execs = (twin.image.execs ?? []).map((exec): SavedExec => {
    const pair = pairs.find(([, other]) => other.id === exec.container);
    if (pair === undefined) return exec;
    const [own, other] = pair;
    const inOwn = (text: string) => text.replace(other.container.process, own.container.process);
    const moved = movedProcesses(pair, exec.process, twin.image, names);
    const clashes = callsOf(moved.map(([, process]) => process)).some((call) => openCalls.has(call));
    const host = hosts[own.host];
    if (host !== undefined && twin.isFaithful && !clashes)
      hosts[own.host] = { ...host, processes: { ...host.processes, ...Object.fromEntries(moved) } };
    return { ...exec, host: own.host, container: own.id, process: inOwn(exec.process), title: inOwn(exec.title) };
  });
  return { ...saved, hosts, execs, nextCall: Math.max(saved.nextCall ?? 1, twin.image.nextCall ?? 1) };
}

/** The twin numbers its calls on its own, so it may have used an id for another call. */
function callsOf(processes: readonly SavedProcess[]): readonly number[] {
  return processes.flatMap((each) => readCheckpoint(each, programs.get(each.program))?.calls ?? []).map(({ id }) => id);
}
