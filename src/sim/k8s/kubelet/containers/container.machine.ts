/**
 * One container as the kubelet sees it: pull the image, create, start, run, and back off after crashes.
 * State names are the words that `kubectl get pods` shows, one sync later (`retries.ts`). Models pkg/kubelet/kuberuntime.
 * Delays: the crash back-off doubles from 10 s to 300 s and resets after running for twice its cap; the image back-off is the same.
 */
import { givenByKernel, setup } from '../../../kernel/statechart.ts';
import { restartsAfter } from '../pods/pod-status.ts';
import {
  type ContainerEvent,
  type ContainerWorker,
  containerSpec,
  type PodWorker,
  wantsAllRestarted,
} from '../pods/worker.ts';
import {
  adopt,
  backOffDelayMs,
  createContainer,
  fetchEnvironment,
  isInBackOff,
  raiseBackOff,
  recordExit,
  recordRunning,
  reportBackOff,
  requestImage,
  setWaiting,
  startContainer,
  stopKillingProbes,
  stopProbes,
} from './container-actions.ts';
import type { ContainerContext } from './container-context.ts';
import { runPostStart } from './hooks.ts';
import { beginSync, expectSandboxSync, retryDelayMs } from './retries.ts';
import { killContainer } from './termination.ts';

type Args = { context: ContainerContext; event: ContainerEvent };

export const containerMachine = setup({
  types: {} as { context: ContainerContext; events: ContainerEvent },
  actions: {
    requestImage: ({ context }: Args) => requestImage(context),
    setWaiting: ({ context, event }: Args) => setWaiting(context, event),
    fetchEnvironment: ({ context }: Args) => fetchEnvironment(context),
    create: ({ context }: Args) => createContainer(context),
    start: ({ context }: Args) => startContainer(context),
    postStart: ({ context }: Args) => runPostStart(context),
    recordRunning: ({ context }: Args) => recordRunning(context),
    kill: ({ context, event }: Args) => killContainer(context, event),
    stopProbes: ({ context }: Args) => stopProbes(context),
    stopKillingProbes: ({ context }: Args) => stopKillingProbes(context),
    recordExit: ({ context }: Args) => recordExit(context),
    raiseBackOff: ({ context }: Args) => raiseBackOff(context),
    reportBackOff: ({ context }: Args) => reportBackOff(context),
    adopt: ({ context }: Args) => adopt(context),
    beginSync: ({ context }: Args) => beginSync(context),
    expectSandboxSync: ({ context }: Args) => expectSandboxSync(context),
    forgetReplacement: ({ context: { container } }: Args) => {
      container.replaced = false;
    },
    reset: ({ context: { container } }: Args) => {
      container.waiting = undefined;
      container.reportedWaiting = undefined;
      container.termination = undefined;
      container.ready = false;
      container.started = false;
    },
  },
  guards: {
    isPullBackingOff: ({ event }) => 'reason' in event && event.reason === 'ImagePullBackOff',
    /** It was killed to be replaced. The image cannot be pulled, and the restart policy does not demand a restart. */
    needsNoRestart: ({ context: { pod, container } }) =>
      container.replaced && isDone(pod, { ...container, replaced: false }),
    hasPostStart: ({ context: { pod, container } }) =>
      containerSpec(pod.pod, container.name)?.lifecycle?.postStart !== undefined,
    hasPullFailed: ({ event }) => 'reason' in event && event.reason === 'ErrImagePull',
    isNeverPulled: ({ event }) => 'reason' in event && event.reason === 'ErrImageNeverPull',
    isConfigError: ({ event }) => 'reason' in event && event.reason === 'CreateContainerConfigError',
    isInBackOff: ({ context }) => isInBackOff(context),
    hasCompleted: ({ context: { pod, container } }) => isDone(pod, container) && container.current?.exitCode === 0,
    hasFailed: ({ context: { pod, container } }) => isDone(pod, container),
    /** A restart rule restarts all containers of the pod. */
    isRestartedWithPod: ({ context: { pod, container } }) =>
      pod.state === 'RestartingContainers' || wantsAllRestarted(pod, container),
    isPodTerminating: ({ context: { pod } }) => pod.state === 'Terminating' || pod.state === 'Terminated',
    isRunning: ({ context: { container } }) => container.current?.state === 'CONTAINER_RUNNING',
    hasExited: ({ context: { container } }) => container.current?.state === 'CONTAINER_EXITED',
  },
  delays: {
    resync: ({ context }) => retryDelayMs(context),
    backOff: ({ context }) => backOffDelayMs(context),
  },
}).createMachine({
  id: 'container',
  description: "Pulls the image of one container, runs it, and restarts it as the pod's restart policy says.",
  context: givenByKernel,
  initial: 'ContainerCreating',
  on: {
    RESET: { target: '.ContainerCreating', actions: ['stopProbes', 'reset'] },
  },
  states: {
    ContainerCreating: {
      description: 'Waits for the pod sandbox and for the containers that come before it.',
      on: { START: { target: 'Pulling', actions: 'expectSandboxSync' }, ADOPT: 'Adopted' },
    },
    Adopted: {
      description: 'Takes over a container that was running or had exited when the kubelet started.',
      entry: 'adopt',
      always: [
        { guard: 'isRunning', target: 'Running' },
        { guard: 'hasExited', target: 'Exited' },
        { target: 'ContainerCreating' },
      ],
    },
    Pulling: {
      description: 'Has the runtime pull the image, if the pull policy demands it.',
      entry: 'requestImage',
      on: {
        IMAGE_READY: 'Creating',
        IMAGE_FAILED: [
          { guard: 'needsNoRestart', target: 'Exited', actions: 'forgetReplacement' },
          { guard: 'isPullBackingOff', target: 'ImagePullBackOff', actions: 'setWaiting' },
          { guard: 'hasPullFailed', target: 'ErrImagePull', actions: 'setWaiting' },
          { guard: 'isNeverPulled', target: 'ErrImageNeverPull', actions: 'setWaiting' },
          { target: 'InvalidImageName', actions: 'setWaiting' },
        ],
      },
    },
    ErrImagePull: {
      description: 'The last pull has failed; waits for the next sync of the pod.',
      exit: 'beginSync',
      on: { SPEC_CHANGED: 'Pulling' },
      after: { resync: 'Pulling' },
    },
    ImagePullBackOff: {
      description: 'Waits between failed pulls, from 10 seconds doubling to 5 minutes.',
      exit: 'beginSync',
      on: { SPEC_CHANGED: 'Pulling' },
      after: { resync: 'Pulling' },
    },
    ErrImageNeverPull: {
      description: 'The image is not on the node, and the pull policy is Never.',
      exit: 'beginSync',
      on: { SPEC_CHANGED: 'Pulling' },
      after: { resync: 'Pulling' },
    },
    InvalidImageName: {
      description: 'The name of the image cannot be parsed.',
      exit: 'beginSync',
      on: { SPEC_CHANGED: 'Pulling' },
      after: { resync: 'Pulling' },
    },
    Creating: {
      description: 'Reads the ConfigMaps and Secrets of its environment, and has the runtime create the container.',
      entry: 'fetchEnvironment',
      on: {
        OBJECTS_READY: { actions: 'create' },
        CREATED: 'Starting',
        CREATE_FAILED: [
          { guard: 'isConfigError', target: 'CreateContainerConfigError', actions: 'setWaiting' },
          { target: 'CreateContainerError', actions: 'setWaiting' },
        ],
      },
    },
    CreateContainerConfigError: {
      description: 'The configuration cannot be built, for example because a ConfigMap, a Secret or a key is missing.',
      exit: 'beginSync',
      on: { SPEC_CHANGED: 'Pulling' },
      after: { resync: 'Pulling' },
    },
    CreateContainerError: {
      description: 'The runtime has not created the container; waits for the next sync of the pod.',
      exit: 'beginSync',
      after: { resync: 'Pulling' },
    },
    Starting: {
      description: "Has the runtime start the container's process.",
      entry: 'start',
      on: {
        STARTED: [{ guard: 'hasPostStart', target: 'PostStartHook' }, { target: 'Running' }],
        START_FAILED: { target: 'RunContainerError', actions: 'setWaiting' },
      },
    },
    PostStartHook: {
      description: 'Runs the postStart hook, and starts no further container of the pod until it has ended.',
      entry: 'postStart',
      on: { HOOK_DONE: 'Running', EXITED: 'Exited', KILL: 'Stopping' },
    },
    RunContainerError: {
      description: "The start has failed, or only the runtime's reply was lost and the container is running.",
      exit: 'beginSync',
      on: { RUNNING: 'Running', EXITED: 'Exited' },
      after: { resync: 'Exited' },
    },
    Running: {
      description: 'Runs the startup, liveness and readiness probes.',
      entry: 'recordRunning',
      on: {
        RUNNING: { actions: 'recordRunning' },
        EXITED: 'Exited',
        KILL: 'Stopping',
      },
    },
    Stopping: {
      description: 'Runs the preStop hook, then has the runtime send SIGTERM, and SIGKILL after the grace period.',
      entry: ['stopKillingProbes', 'kill'],
      on: { EXITED: 'Exited' },
    },
    Exited: {
      description: 'Records the exit, and decides whether the container restarts.',
      entry: 'recordExit',
      always: [
        { guard: 'isRestartedWithPod', target: 'Error' },
        { guard: 'hasCompleted', target: 'Completed' },
        { guard: 'hasFailed', target: 'Error' },
        { guard: 'isInBackOff', target: 'CrashLoopBackOff' },
        { target: 'Pulling', actions: 'raiseBackOff' },
      ],
    },
    CrashLoopBackOff: {
      description: 'Waits before the next restart, from 10 seconds doubling to 5 minutes.',
      entry: 'reportBackOff',
      exit: 'beginSync',
      on: { SPEC_CHANGED: { target: 'Pulling', actions: 'raiseBackOff' } },
      after: {
        backOff: [
          { guard: 'isPodTerminating', target: 'Error' },
          { guard: 'isInBackOff', target: 'CrashLoopBackOff', reenter: true },
          { target: 'Pulling', actions: 'raiseBackOff' },
        ],
      },
    },
    Completed: {
      description: 'Has exited with status 0, and is not restarted.',
      on: { START: 'Pulling' },
    },
    Error: {
      description: 'Has exited, and is not restarted by itself.',
      on: { START: 'Pulling' },
    },
  },
});

function isDone(pod: PodWorker, container: ContainerWorker): boolean {
  if (pod.state === 'Terminating' || pod.state === 'Terminated' || pod.pod.metadata.deletionTimestamp !== undefined)
    return true;
  if (container.kind === 'ephemeral') return true;
  if (container.replaced) return false;
  return !restartsAfter(
    pod.pod,
    containerSpec(pod.pod, container.name),
    container.kind,
    container.current?.exitCode ?? 0,
  );
}
