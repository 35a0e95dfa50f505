/**
 * Life of one pod on its node: volumes, sandbox, init containers, main containers, termination.
 * Models pkg/kubelet/pod_workers.go and kubelet.go SyncPod, SyncTerminatingPod, SyncTerminatedPod.
 */
import type { Io } from '../../../kernel/io.ts';
import { givenByKernel, setup } from '../../../kernel/statechart.ts';
import type { KubeletMemory } from '../memory.ts';
import {
  awaitRelist,
  cleanedUp,
  confirmEnd,
  finishStop,
  forgetSandbox,
  prepareVolumes,
  progress,
  runSandbox,
  stopContainers,
  stopSandbox,
} from './pod-actions.ts';
import { resetContainers, stopForRestart } from './restart-all.ts';
import type { PodEvent, PodWorker } from './worker.ts';

export interface PodContext {
  readonly me: KubeletMemory;
  readonly io: Io;
  readonly pod: PodWorker;
}

type Args = { context: PodContext; event: PodEvent };

/** A failed step is retried after ten seconds plus up to 50 % jitter. */
const RESYNC_MS = 10_000;
const MOUNT_RETRY_MS = 500;
const MAX_MOUNT_RETRY_MS = 122_000;
/** Unmounting takes three loops of 100 to 300 ms: one finds the volumes unused, one unmounts them, one confirms it. */
const UNMOUNT_MS = 600;

export const podMachine = setup({
  types: {} as { context: PodContext; events: PodEvent },
  actions: {
    prepareVolumes: ({ context }: Args) => prepareVolumes(context),
    runSandbox: ({ context }: Args) => runSandbox(context),
    forgetSandbox: ({ context }: Args) => forgetSandbox(context),
    progress: ({ context }: Args) => progress(context),
    stopContainers: ({ context }: Args) => stopContainers(context),
    stopForRestart: ({ context }: Args) => stopForRestart(context),
    resetContainers: ({ context }: Args) => resetContainers(context),
    stopSandbox: ({ context }: Args) => stopSandbox(context),
    awaitRelist: ({ context }: Args) => awaitRelist(context),
    finishStop: ({ context }: Args) => finishStop(context),
    confirmEnd: ({ context }: Args) => confirmEnd(context),
    cleanedUp: ({ context }: Args) => cleanedUp(context),
  },
  guards: {
    isDeleted: ({ context: { pod } }) => pod.pod.metadata.deletionTimestamp !== undefined,
    hasSandbox: ({ context: { pod } }) => pod.sandboxId !== '',
  },
  delays: {
    resync: ({ context: { io } }) => RESYNC_MS * (1 + io.random() / 2),
    networkRetry: ({ context: { io } }) => 1_000 * (1 + io.random() / 2),
    mountRetry: ({ context: { pod } }) =>
      Math.min(MAX_MOUNT_RETRY_MS, MOUNT_RETRY_MS * 2 ** Math.max(0, pod.mountFailures - 1)),
  },
}).createMachine({
  id: 'pod',
  description: 'Sets up the volumes, the pod sandbox and the containers of one pod, and later removes them.',
  context: givenByKernel,
  initial: 'Pending',
  on: {
    DELETE: '.Terminating',
    KILL: '.Terminating',
    REJECT: '.Terminated',
  },
  states: {
    Pending: {
      description: "Reads the objects that the pod's volumes need, and sets up the volumes.",
      entry: 'prepareVolumes',
      on: { VOLUMES_READY: 'ContainerCreating', VOLUMES_FAILED: 'FailedMount' },
    },
    FailedMount: {
      description: 'Waits before it tries the volumes again, twice as long after each failure.',
      after: { mountRetry: 'Pending' },
    },
    ContainerCreating: {
      description: "Asks the runtime for a pod sandbox, which holds the pod's network namespace and its IP address.",
      entry: 'runSandbox',
      on: {
        SANDBOX_READY: 'PodInitializing',
        SANDBOX_FAILED: 'FailedCreatePodSandBox',
        NETWORK_NOT_READY: 'NetworkNotReady',
        VOLUMES_FAILED: 'FailedMount',
        ALL_DONE: 'Terminating',
      },
    },
    FailedCreatePodSandBox: {
      description: 'Waits 10 to 15 seconds before it asks for a pod sandbox again.',
      after: { resync: 'ContainerCreating' },
    },
    NetworkNotReady: {
      description: 'Waits until the runtime reports that its network plugin is ready.',
      after: { networkRetry: 'ContainerCreating' },
    },
    PodInitializing: {
      description: 'Runs the init containers and starts the sidecars, one after another.',
      entry: 'progress',
      on: {
        INITIALIZED: 'Running',
        RESTART_ALL: 'RestartingContainers',
        SANDBOX_GONE: { target: 'ContainerCreating', actions: 'forgetSandbox' },
        ALL_DONE: 'Terminating',
      },
    },
    Running: {
      description: 'Starts the main containers, and watches for the end of the pod.',
      entry: 'progress',
      on: {
        SANDBOX_GONE: { target: 'ContainerCreating', actions: 'forgetSandbox' },
        RESTART_ALL: 'RestartingContainers',
        ALL_DONE: 'Terminating',
      },
    },
    RestartingContainers: {
      description: 'Stops all containers, because a restart rule demands that all start again.',
      entry: 'stopForRestart',
      on: {
        CONTAINERS_STOPPED: { target: 'PodInitializing', actions: 'resetContainers' },
        SANDBOX_GONE: { target: 'ContainerCreating', actions: 'forgetSandbox' },
      },
    },
    Terminating: {
      description: 'Stops the containers within the grace period, and then the pod sandbox.',
      entry: 'stopContainers',
      on: {
        // As in the real kubelet, a second deletion does not shorten a grace period that has begun.
        DELETE: {},
        KILL: {},
        SANDBOX_READY: { target: 'Terminating', reenter: true },
        CONTAINERS_STOPPED: [
          { guard: 'hasSandbox', actions: 'stopSandbox' },
          { target: 'Terminated', actions: 'finishStop' },
        ],
        // The kubelet notices only at its next relist that nothing runs any more.
        STOPPED: [
          { guard: 'isDeleted', actions: 'awaitRelist' },
          { target: 'Terminated', actions: 'finishStop' },
        ],
        SEEN_STOPPED: { target: 'Terminated', actions: 'finishStop' },
        STOP_FAILED: 'FailedKillPod',
      },
    },
    FailedKillPod: {
      description: 'Waits before it asks the runtime again to stop the pod.',
      on: { KILL: {} },
      after: { resync: 'Terminating' },
    },
    Terminated: {
      description: 'Unmounts the volumes; only then may the API object of a deleted pod be removed.',
      entry: 'confirmEnd',
      on: { DELETE: { actions: 'confirmEnd' }, KILL: {}, REJECT: {}, UNMOUNTED: { actions: 'cleanedUp' } },
      after: { [UNMOUNT_MS]: { actions: 'cleanedUp' } },
    },
  },
});
