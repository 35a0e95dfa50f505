/**
 * containerd with its CRI plugin: images, sandboxes and containers for the kubelet and crictl.
 * Containers run under shims, one per pod, so they survive a restart of containerd, which then reads its disk and asks the shims for their state.
 * Models containerd 2.x internal/cri/server.
 */

import { CRI_PORT, type CriRequest, type StreamInput } from '../../k8s/api/protocols/cri.ts';
import { reportUnsimulated } from '../../k8s/client/settings/unsimulated.ts';
import type { CallId, Io } from '../../kernel/io.ts';
import type { Program } from '../../kernel/kernel.ts';
import type { Piece } from '../../kernel/pipe.ts';
import type { Context } from '../../kernel/run-machine.ts';
import { givenByKernel, setup } from '../../kernel/statechart.ts';
import { CNI_DIRECTORY, type CniConfig, readCniConfig } from '../cni/configuration.ts';
import { CONFIG_FILE, readConfiguration } from './configuration.ts';
import { log } from './containerd-log.ts';
import { containerdDisk } from './containerd-state.ts';
import {
  cancelStart,
  recoverContainers,
  reportStandIn,
  shimReported,
  stopTimedOut,
  taskEnded,
  taskFailed,
  taskStarted,
} from './containers.ts';
import { answerCri, forgetCall } from './cri-server.ts';
import {
  type Attached,
  attachedOutput,
  type ExecCall,
  endAttachment,
  execDone,
  execOutput,
  hangUp,
  typeInto,
} from './exec.ts';
import { pulled, registryAnswered } from './pulls.ts';
import type { RegistryReply } from './registry-connection.ts';
import { sandboxStarted, shimDied } from './sandboxes.ts';
import type { ShimEvent } from './shim.machine.ts';
import type { TaskMemoryEvent } from './task-memory.ts';

export interface ContainerdMemory {
  /** Shims that have answered since containerd started. */
  readonly shims: Set<string>;
  cni: CniConfig;
  registryBytesPerSecond: number;
  /** Set by `disabled_plugins = ["cri"]`, the default of the containerd package from Docker. The kubelet needs the plugin. */
  criDisabled: boolean;
  /** Names of the runtimes in its configuration, for RuntimeClasses. */
  runtimes: readonly string[];
  /** Container → StartContainer call that waits for it. */
  readonly starts: Map<string, CallId>;
  /** Container → StopContainer calls that wait for its exit. */
  readonly stops: Map<string, CallId[]>;
  /** Container → end of its grace period, in virtual microseconds. */
  readonly stopDeadlines: Map<string, number>;
  /** Sandbox → RunPodSandbox call that waits for its network. */
  readonly sandboxStarts: Map<string, CallId>;
  /** Sandbox → StopPodSandbox calls that wait until its containers have exited. */
  readonly sandboxStops: Map<string, CallId[]>;
  /** Image → PullImage calls that wait for it. */
  readonly pulls: Map<string, CallId[]>;
  readonly execs: Map<number, ExecCall>;
  /** Attach calls with their container. */
  readonly attached: Map<CallId, Attached>;
  readonly watchers: CallId[];
  nextExec: number;
}

export type ShimTask = {
  readonly container: string;
  readonly process: string;
  readonly running: boolean;
  readonly exitCode: number;
  readonly oomKilled: boolean;
  readonly finishedAtMs: number;
};

export type ContainerdEvent =
  | { type: 'REQUEST'; call: CallId; body: CriRequest }
  | { type: 'CANCELLED'; call: CallId }
  | { type: 'INPUT'; call: CallId; item: StreamInput }
  | { type: 'SHIM_TASKS'; sandbox: string; tasks: readonly ShimTask[]; lastExec: number }
  | { type: 'TASK_STARTED'; container: string; process: string }
  | { type: 'TASK_FAILED'; container: string; error: string }
  | { type: 'TASK_EXIT'; container: string; exitCode: number; oomKilled: boolean; finishedAtMs: number }
  | { type: 'EXEC_OUTPUT'; id: number; pieces: readonly Piece[] }
  | { type: 'TERMINAL_OUTPUT'; container: string; pieces: readonly Piece[] }
  | { type: 'EXEC_DONE'; id: number; exitCode: number }
  | { type: 'DETACH'; call: CallId }
  | { type: 'SANDBOX_NETWORK'; sandbox: string }
  | RegistryReply
  | { type: 'PULLED'; image: string }
  | { type: 'STAND_IN'; container: string; message: string }
  | { type: 'STOP_TIMEOUT'; container: string }
  | TaskMemoryEvent
  | { type: 'EXITED'; process: string }
  | { type: 'FILE_CHANGED'; path: string }
  | { type: 'SIGTERM' };

export const containerdMachine = setup({
  types: {} as { context: Context<ContainerdMemory, Io>; events: ContainerdEvent },
  actions: {
    load: ({ context: { me, io } }) => load(me, io),
    recover: ({ context: { me, io } }) => recoverContainers(me, io),
    serve: ({ context: { io } }) => {
      io.listen(CRI_PORT, { ip: '127.0.0.1' });
      log(io, 'info', 'containerd successfully booted in 0.300000s');
    },
  },
}).createMachine({
  id: 'containerd',
  description: 'Serves the CRI for the kubelet and crictl: images, pod sandboxes and containers.',
  context: givenByKernel,
  initial: 'starting',
  on: {
    SHIM_TASKS: {
      actions: ({ context: { me, io }, event }) => {
        // Commands from before its start keep their numbers.
        me.nextExec = Math.max(me.nextExec, event.lastExec + 1);
        shimReported(me, io, event.sandbox, event.tasks);
      },
    },
    TASK_EXIT: { actions: ({ context, event }) => taskEnded(context.me, context.io, event) },
    TASK_MEMORY: {
      actions: ({ context, event }) => {
        const container = containerdDisk(context.io).containers.get(event.container);
        if (container === undefined) return;
        container.peakMemoryBytes = Math.max(
          container.peakMemoryBytes ?? 0,
          container.memoryBytes,
          event.bytes + event.briefBytes,
        );
        container.memoryBytes = event.bytes;
        container.tmpfsBytes = event.tmpfsBytes;
      },
    },
    STOP_TIMEOUT: { actions: ({ context, event }) => stopTimedOut(context.io, event.container) },
    EXITED: { actions: ({ context, event }) => shimDied(context.me, context.io, event.process) },
  },
  states: {
    starting: {
      description:
        'Reads its configuration and that of CNI, and asks the shims of existing pod sandboxes for their tasks.',
      entry: 'load',
      after: { 300: 'serving' },
    },
    serving: {
      description: 'Answers CRI calls, and follows what the shims report about their containers.',
      entry: ['recover', 'serve'],
      on: {
        REQUEST: { actions: ({ context, event }) => answerCri(context.me, context.io, event.call, event.body) },
        CANCELLED: {
          actions: ({ context: { me, io }, event: { call } }) => {
            forgetCall(me, call);
            cancelStart(me, io, call);
            hangUp(me, io, call);
          },
        },
        INPUT: { actions: ({ context, event }) => typeInto(context.me, context.io, event.call, event.item) },
        TASK_STARTED: {
          actions: ({ context, event }) => taskStarted(context.me, context.io, event.container, event.process),
        },
        TASK_FAILED: {
          actions: ({ context, event }) => taskFailed(context.me, context.io, event.container, event.error),
        },
        EXEC_OUTPUT: { actions: ({ context, event }) => execOutput(context.me, context.io, event.id, event.pieces) },
        TERMINAL_OUTPUT: {
          actions: ({ context, event }) => attachedOutput(context.me, context.io, event.container, event.pieces),
        },
        EXEC_DONE: { actions: ({ context, event }) => execDone(context.me, context.io, event.id, event.exitCode) },
        DETACH: { actions: ({ context, event }) => endAttachment(context.me, context.io, event.call) },
        SANDBOX_NETWORK: { actions: ({ context, event }) => sandboxStarted(context.me, context.io, event.sandbox) },
        CONNECTED: { actions: ({ context, event }) => registryAnswered(context.me, context.io, event) },
        PULLED: { actions: ({ context, event }) => pulled(context.me, context.io, event.image) },
        STAND_IN: {
          actions: ({ context, event }) => reportStandIn(context.me, context.io, event.container, event.message),
        },
        FILE_CHANGED: {
          actions: ({ context, event }) => reloadCni(context.me, context.io, event.path),
        },
      },
    },
  },
});

export const containerdProgram: Program = {
  name: 'containerd',
  cpu: { idleMillis: 10, eventUs: 1_000 },
  machine: containerdMachine,
  init: (): ContainerdMemory => ({
    shims: new Set(),
    cni: { ok: false, error: 'cni plugin not initialized' },
    registryBytesPerSecond: 50_000_000,
    criDisabled: false,
    starts: new Map(),
    stops: new Map(),
    stopDeadlines: new Map(),
    sandboxStarts: new Map(),
    sandboxStops: new Map(),
    pulls: new Map(),
    execs: new Map(),
    runtimes: [],
    attached: new Map(),
    watchers: [],
    nextExec: 1,
  }),
};

function load(me: ContainerdMemory, io: Io): void {
  log(io, 'info', 'starting containerd version=v2.2.1');
  const config = readConfiguration(io.readFile(CONFIG_FILE) ?? '');
  if (typeof config === 'string') {
    io.log(`containerd: failed to load TOML: ${CONFIG_FILE}: ${config}`);
    io.exit(1);
    return;
  }
  reportUnsimulated(io, 'containerd', config.unsimulated);
  me.registryBytesPerSecond = config.registryBytesPerSecond;
  me.criDisabled = config.isCriDisabled;
  me.runtimes = [...config.runtimes];
  me.cni = readCniConfig(io);
  io.watchFiles(CNI_DIRECTORY);
  for (const sandbox of containerdDisk(io).sandboxes.values())
    if (sandbox.ready) io.send(sandbox.shim, { type: 'CONNECT' } satisfies ShimEvent);
  if (!me.cni.ok)
    log(
      io,
      'error',
      `failed to load cni during init, please check CRI plugin status before setting up network for pods: ${me.cni.error}`,
    );
}

/** @source internal/cri/server/cni_conf_syncer.go */
function reloadCni(me: ContainerdMemory, io: Io, path: string): void {
  me.cni = readCniConfig(io);
  if (me.cni.ok) return;
  const change = io.readFile(path) === undefined ? 'REMOVE' : 'WRITE';
  const what = `failed to reload cni configuration after receiving fs change event(${change} "${path}")`;
  log(io, 'error', `${what}: cni config load failed: ${me.cni.error}`);
}
