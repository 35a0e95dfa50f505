/** The `Cluster` that a test holds. */

import { createShell } from '../../shell/laptop/prompt/shell.lazy.ts';
import type { Shell, ShellOptions } from '../../shell/laptop/prompt/shell.ts';
import type { World } from '../../sim/cluster/world.ts';
import { openExamples } from '../nodejs/examples.ts';
import type { Cluster, RunResult, Snapshot } from './api.ts';
import { checkNamespace, checkOptions, checkSwitch, durationUs, shown } from './arguments.ts';
import { dateOf } from './clients.ts';
import { createClock } from './clock.ts';
import type { FakeClock } from './fake-clock.ts';
import { healFaults, injectFault } from './faults.ts';
import { getObject, listObjects } from './objects.ts';
import { keepSparePort } from './ports.ts';
import { applyManifests, runScript, USUAL_TIMEOUT_US } from './scripts.ts';
import { waitUntil } from './until.ts';

const snapshots = new WeakMap<Snapshot, World>();

/** For the cluster of an incident, and its forks. */
interface Rules extends Pick<ShellOptions, 'replacements'> {
  readonly onRun?: (result: RunResult) => void;
}

export function clusterOf(world: World, fakeClock?: FakeClock, rules: Rules = {}): Cluster {
  world.stopKeyframes();
  const clock = createClock(world, fakeClock);
  const { clients, signal } = clock;
  let opened: Shell | undefined;
  clock.onClose(keepSparePort());

  function shell(): Shell {
    if (opened !== undefined) return opened;
    const examples = openExamples(undefined, process.env);
    if (typeof examples === 'string') throw new Error(examples);
    opened = createShell(clock.gateway, { examples, replacements: rules.replacements });
    return opened;
  }

  function checkOpen(method: string): void {
    if (signal.aborted) throw new Error(`${method}: the cluster is closed.`);
  }

  async function whileOpen<Result>(method: string, work: () => Promise<Result>): Promise<Result> {
    checkOpen(method);
    return work().finally(() => checkOpen(method));
  }

  /** The world without the calls of real clients, which stay with this cluster. */
  function copy(method: string): World {
    checkOpen(method);
    const other = world.fork();
    for (const call of clients.calls.ids()) other.inject({ type: 'cancel', call });
    return other;
  }

  return {
    apply: (manifests, options = {}) =>
      whileOpen('apply', () => {
        checkOptions('apply', options, ['namespace', 'serverSide'], "{ namespace: 'shop' }");
        checkNamespace('apply', options.namespace);
        checkSwitch('apply', 'serverSide', options.serverSide);
        return applyManifests(clock, shell(), manifests, options);
      }),
    run: (text, options = {}) =>
      whileOpen('run', async () => {
        if (typeof text !== 'string') throw new Error(`run takes a script as text, not ${shown(text)}.`);
        checkOptions('run', options, ['stdin', 'timeout'], "{ timeout: '5m' }");
        const { stdin, timeout } = options;
        if (stdin !== undefined && typeof stdin !== 'string')
          throw new Error(`run: stdin must be text, not ${shown(stdin)}.`);
        const timeoutUs = timeout === undefined ? USUAL_TIMEOUT_US : durationUs('run', timeout);
        const result = await runScript(clock, shell(), { text, stdin, timeoutUs });
        rules.onRun?.(result);
        return result;
      }),
    get: <Type>(target: string, namespace?: string) => getObject(world, target, namespace) as Type | undefined,
    list: <Type>(kind: string, namespace?: string, selector?: string) =>
      listObjects(world, kind, namespace, selector) as Type[],
    get now() {
      return dateOf(world);
    },
    advance: (duration) =>
      whileOpen('advance', () => {
        const ms = durationUs('advance', duration) / 1_000;
        return clock.drive((gateway) => gateway.sleep(ms, signal));
      }),
    until: (condition, timeout = '1m', description = undefined) =>
      whileOpen('until', () => {
        if (typeof condition !== 'function') throw new Error(`until takes a function, not ${shown(condition)}.`);
        const timeoutUs = durationUs('until', timeout);
        return waitUntil(clock, { condition, timeoutUs, description, hasFakeTimers: fakeClock !== undefined });
      }),
    fault(given) {
      checkOpen('fault');
      const fault = injectFault(world, given);
      clock.wake();
      return fault;
    },
    heal(fault) {
      checkOpen('heal');
      healFaults(world, fault);
      clock.wake();
    },
    snapshot() {
      const snapshot = Object.freeze({ takenAt: dateOf(world) });
      snapshots.set(snapshot, copy('snapshot'));
      return snapshot;
    },
    restore(snapshot) {
      checkOpen('restore');
      const saved = savedWorld(snapshot, world);
      if (clock.isDriven()) throw new Error('restore: an apply, run, advance or until has not ended; await it first.');
      world.become(saved.fork());
      opened = undefined;
      clients.followJump();
      clock.wake();
    },
    fork: () => clusterOf(copy('fork'), fakeClock, { replacements: rules.replacements }),
    notice: world.spec.copy?.notice ?? '',
    get kubeconfig() {
      checkOpen('kubeconfig');
      return clients.kubeconfig();
    },
    close: async () => clock.close(),
    [Symbol.asyncDispose]: async () => clock.close(),
  };
}

function savedWorld(snapshot: Snapshot, { spec, seed }: World): World {
  const saved = snapshots.get(snapshot);
  if (saved === undefined) throw new Error(`restore takes the result of snapshot(), not ${shown(snapshot)}.`);
  if (saved.seed !== seed || (saved.spec !== spec && JSON.stringify(saved.spec) !== JSON.stringify(spec)))
    throw new Error('restore: the snapshot is of a cluster with other options; use one of this cluster or of a fork.');
  return saved;
}
