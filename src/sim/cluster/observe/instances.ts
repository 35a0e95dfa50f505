/** Reads where the instances of a statechart are: processes, the kubelet's pods and containers, and the controllers' keys. */
import type { ControllerManager } from '../../k8s/controllers/manager/memory.ts';
import { reconcileMachine } from '../../k8s/controllers/manager/reconcile.machine.ts';
import { quorumSize } from '../../k8s/etcd/raft/state.ts';
import { containerMachine } from '../../k8s/kubelet/containers/container.machine.ts';
import { podMachine } from '../../k8s/kubelet/pods/pod.machine.ts';
import { type ContainerWorker, containerSpec, type PodWorker } from '../../k8s/kubelet/pods/worker.ts';
import type { Process } from '../../kernel/state.ts';
import type { Trace } from '../../kernel/trace.ts';
import { text } from '../../lib/fields.ts';
import { memoryOf } from './processes.ts';
import { createTraceReader } from './trace.ts';

/** Statecharts that run inside a process. The trace does not have their transitions. */
export const innerMachines = { pod: podMachine, container: containerMachine, reconcile: reconcileMachine };

/** A process has left a state. `from` is empty for its start. */
interface Departure {
  readonly from: string;
  readonly atUs: number;
}

const MAX_DEPARTURES = 7;
const MAX_PROCESSES = 10_000;

const histories = new WeakMap<
  Trace,
  { reader: ReturnType<typeof createTraceReader>; byId: Map<string, Departure[]> }
>();

/** The last transitions of each process, oldest first, also after its end. Each call reads only the new rows. */
export function departuresIn(trace: Trace): ReadonlyMap<string, readonly Departure[]> {
  const known = histories.get(trace);
  const history =
    known && known.byId.size < MAX_PROCESSES
      ? known
      : { reader: createTraceReader(), byId: new Map<string, Departure[]>() };
  histories.set(trace, history);
  for (const { row, before, after } of history.reader.read(trace)) {
    if (before === after) continue;
    const id = row.to || (text(row.event, 'process') ?? '');
    const earlier = before === '' ? [] : (history.byId.get(id) ?? []);
    history.byId.set(id, [...earlier.slice(1 - MAX_DEPARTURES), { from: before, atUs: row.at }]);
  }
  return history.byId;
}

/** What an etcd member knows about elections. `id`, `vote` and `lead` are ids of members. */
export function ballotOf(process: Process) {
  const raft = memoryOf(process, 'etcd')?.server?.raft;
  if (!raft) return undefined;
  const { id, lead, options, randomizedTimeoutUs: timeoutUs, term, vote, voters } = raft;
  return {
    id,
    lead,
    term,
    vote,
    timeoutUs,
    leastTimeoutUs: options.electionTimeoutUs,
    voters: voters.length,
    quorum: quorumSize(raft),
  };
}

export type Ballot = NonNullable<ReturnType<typeof ballotOf>>;

/** The container's state, after the one before it if the kubelet's memory shows which that was. */
export function pathOfContainer({ pod, startedAtMs }: PodWorker, { current, name, state }: ContainerWorker): string[] {
  if (state === 'Error') return ['Exited', state];
  if (state !== 'Running' || !current || current.startedAtMs < startedAtMs) return [state || 'ContainerCreating'];
  return [containerSpec(pod, name)?.lifecycle?.postStart ? 'PostStartHook' : 'Starting', state];
}

/** The same for a pod. */
export function pathOfPod({ containers, state }: PodWorker): string[] {
  const hasRun = containers.some(({ current, kind }) => kind === 'main' && current !== undefined);
  if (state === 'FailedMount' && !hasRun) return ['Pending', state];
  return state === 'Terminating' && hasRun ? ['Running', state] : [state || 'Pending'];
}

/** @returns the state of the key's latest reconcile; undefined if its controller does not work, or has yet to take the key */
export function reconcileStateOf(manager: ControllerManager, controller: string, key: string): string | undefined {
  const id = `${controller}|${key}`;
  const running = manager.controllers.get(controller);
  const run = manager.inFlight.get(id);
  if (run) return run.state;
  if (manager.blocked.has(id)) return 'waitingForCache';
  if (manager.failures.has(id)) return 'backingOff';
  return running?.state === 'idle' || (running?.state === 'working' && !running.queue.ready.includes(key))
    ? 'done'
    : undefined;
}
