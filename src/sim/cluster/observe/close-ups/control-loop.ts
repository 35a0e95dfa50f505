/** Reads a controller manager's loop: whether it turns, its latest rounds, and what waits in its queues. */
import type { KubeObject } from '../../../k8s/api/types.ts';
import { indexed } from '../../../k8s/client/informer.ts';
import type { Round } from '../../../k8s/controllers/manager/rounds/round.ts';
import type { KernelState } from '../../../kernel/state.ts';
import { memoizeLast } from '../../../lib/memoize-last.ts';
import { informersOf } from '../caches.ts';
import { type ProcessOf, processesRunning } from '../processes.ts';
import { queuesOf } from '../queues.ts';

export type { Action, Round, Trigger } from '../../../k8s/controllers/manager/rounds/round.ts';

export type Manager = ProcessOf<'kube-controller-manager'>;

/** Why a loop does not turn. */
export type Halt = 'stopped' | 'standby' | 'frozen' | 'switchedOff' | 'starting' | 'disconnected';

/** @param acting  the copy that leads */
export function haltOf(
  state: KernelState,
  acting: Manager | undefined,
  controllers: readonly string[],
): Halt | undefined {
  if (!acting) return isRunning(state, 'kube-controller-manager') ? 'standby' : 'stopped';
  if (acting.paused) return 'frozen';
  const { caches, controllers: enabled } = acting.memory;
  if (controllers.some((name) => !enabled.has(name))) return 'switchedOff';
  if (acting.state !== 'running') return 'starting';
  return caches.pods.state === 'waiting' ? 'disconnected' : undefined;
}

/** Whether the first cluster has a copy of the program that is not frozen. @param inState  of its statechart */
export function isRunning(
  state: KernelState,
  program: 'kube-controller-manager' | 'kube-apiserver' | 'etcd',
  inState?: string,
): boolean {
  return processesRunning(state, program).some(
    ({ exitCode, paused, ownNetwork, host, state: own }) =>
      own === (inState ?? own) &&
      exitCode === undefined &&
      !paused &&
      !ownNetwork &&
      state.hosts.get(host)?.cluster === undefined,
  );
}

/** @returns the latest round of each key, oldest first; one that is not over still changes */
export function roundsOf(manager: Manager | undefined): readonly Readonly<Round>[] {
  return [...(manager?.memory.rounds?.latest.values() ?? [])];
}

const lastDue = memoizeLast<number | undefined>();

/** A key's place in its queue. `dueInUs` is undefined unless the key waits for a timer. */
export function keyStatus(state: KernelState, manager: Manager, controller: string, key: string) {
  const { timers, memory } = manager;
  const id = `${controller}|${key}`;
  const dueUs = lastDue(
    [manager, id, timers.get(`${controller}:${key}`), timers.get(`batch:${id}`)],
    () => queuesOf(state, manager).items.find((item) => item.queue === controller && item.key === key)?.dueUs,
  );
  return {
    dueInUs: dueUs === undefined ? undefined : Math.max(0, dueUs - state.now),
    failures: memory.controllers.get(controller)?.queue.failures.get(key) ?? 0,
    failure: memory.failures.get(id),
    isDeleting: memory.inFlight.get(id)?.writes.some(({ request }) => request.method === 'DELETE') === true,
  };
}

const lastContent = memoizeLast<readonly KubeObject[]>();

/** The objects of a namespace in a manager's caches, pods first. */
export function cachedContent(manager: Manager, namespace: string): readonly KubeObject[] {
  const informers = informersOf(manager).flatMap(([, each]) =>
    each.indexes['byNamespace']?.has(namespace) ? each : [],
  );
  return lastContent([manager, namespace, ...informers.map(({ resourceVersion }) => resourceVersion)], () =>
    informers.flatMap((informer) => indexed(informer, 'byNamespace', namespace)),
  );
}
