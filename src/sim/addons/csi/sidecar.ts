/**
 * What the sidecar containers of a storage driver have in common: they wait for the driver's socket, elect a leader, watch API objects, and work
 * on one task per changed object. Each sidecar is a list of informers and a function with the steps of a task.
 *
 * A task is a generator (`k8s/client/steps.ts`) that runs again from its start with each answer, so it reads the caches only through `SidecarContext`.
 * Only the leader works, no key has two tasks at a time, and a failed task is retried with exponential back-off.
 * @source kubernetes-csi/csi-lib-utils:connection, leaderelection; sig-storage-lib-external-provisioner:controller
 */

import type { KubeObject, StringMap } from '../../k8s/api/types.ts';
import {
  type ApiClient,
  createApiClient,
  handleApiClientEvent,
  inClusterConfig,
  inClusterNamespace,
} from '../../k8s/client/api-client.ts';
import {
  createEventRecorder,
  type EventRecorder,
  eventRecorderEvent,
  recordEvent,
  referenceTo,
} from '../../k8s/client/event-recorder.ts';
import type { Delta, InformerSet, Informers } from '../../k8s/client/informer.ts';
import { klog } from '../../k8s/client/klog.ts';
import {
  createElection,
  type Election,
  type ElectionEvent,
  electionEvent,
  renewOnTime,
  startElection,
} from '../../k8s/client/leader-election.ts';
import { atOnce, csi, runTask, type Steps, sleep, type Tasks, taskAnswered } from '../../k8s/client/steps.ts';
import {
  add,
  addAfter,
  createWorkQueue,
  done,
  forget,
  take,
  WORK_DUE,
  type WorkDueEvent,
  type WorkQueue,
} from '../../k8s/client/work-queue.ts';
import type { SystemEvent } from '../../kernel/events.ts';
import type { Io } from '../../kernel/io.ts';
import type { Program } from '../../kernel/kernel.ts';
import type { Context } from '../../kernel/run-machine.ts';
import { type ActionArgs, givenByKernel, setup } from '../../kernel/statechart.ts';
import {
  type FlagTable,
  flagBool,
  flagMs,
  flagText,
  type ParsedFlags,
  parseFlags,
} from '../../lib/flags/flag-table.ts';
import { MILLISECOND } from '../../lib/units.ts';
import { type ContextArgs, exitCleanly, leaderIdentity } from '../shared/program.ts';
import { socketPath } from './driver.ts';

export interface Sidecar<Name extends string> {
  /** `csi-attacher` */
  readonly name: string;
  /** Flags besides those of all sidecars. */
  readonly flags: FlagTable;
  readonly informers: Informers<Name>;
  /** Caches to watch; default: all. */
  caches?(flags: ParsedFlags): readonly Name[];
  /** What it waits for before it starts; by default, that its driver answers with its name. An error ends the process. */
  connect?(env: StringMap, io: Io): Steps<string>;
  /** Name of its Lease. @param driver  the driver's name, with `-` for other characters */
  lease(driver: string): string;
  /** Source of its Events. */
  eventSource(driver: string, identity: string): string;
  /** The keys to enqueue after a change. */
  keysOf(cache: Name, delta: Delta, work: SidecarContext<Name>): readonly string[];
  /** The steps of a task. After an error it is retried. */
  sync(key: string, work: SidecarContext<Name>): Steps<void>;
}

/** What a task can read and do. */
export interface SidecarContext<Name extends string> {
  /** Name of the driver. */
  readonly driver: string;
  /** Path of its socket. */
  readonly socket: string;
  readonly flags: ParsedFlags;
  readonly env: StringMap;
  /** For `keysOf`, which does not run in a task. */
  list(cache: Name): readonly KubeObject[];
  get<T extends KubeObject>(cache: Name, key: string): Steps<T | undefined>;
  all<T extends KubeObject>(cache: Name): Steps<readonly T[]>;
  nowMs(): Steps<number>;
  withFiles<T>(use: (io: Io) => T): Steps<T>;
  record(about: KubeObject, type: 'Normal' | 'Warning', reason: string, message: string): Steps<void>;
  log(severity: 'I' | 'E', source: string, message: string): Steps<void>;
}

interface SidecarMemory {
  readonly args: readonly string[];
  readonly env: Readonly<Record<string, string>>;
  flags: ParsedFlags | undefined;
  client: ApiClient | undefined;
  driver: string;
  recorder: EventRecorder;
  election: Election | undefined;
  readonly caches: InformerSet;
  readonly queue: WorkQueue;
  readonly tasks: Tasks;
}

type Ctx = Context<SidecarMemory, Io>;
type SidecarEvent = SystemEvent | WorkDueEvent | { readonly type: 'CONNECTED_TO_DRIVER' } | ElectionEvent;
type Args = ContextArgs<SidecarMemory>;

const COMMON: FlagTable = {
  v: { type: 'int', default: '0' },
  'csi-address': { type: 'string', default: '/run/csi/socket' },
  timeout: { type: 'duration', default: '15s' },
  kubeconfig: { type: 'string', default: '' },
  'kube-api-qps': { type: 'string', default: '5' },
  'kube-api-burst': { type: 'int', default: '10' },
  'leader-election': { type: 'bool', default: 'false' },
  'leader-election-namespace': { type: 'string', default: '' },
  'leader-election-lease-duration': { type: 'duration', default: '15s' },
  'leader-election-renew-deadline': { type: 'duration', default: '10s' },
  'leader-election-retry-period': { type: 'duration', default: '5s' },
  'http-endpoint': { type: 'string', default: '' },
  'metrics-address': { type: 'string', default: '' },
  'metrics-path': { type: 'string', default: '/metrics' },
  'retry-interval-start': { type: 'duration', default: '1s' },
  'retry-interval-max': { type: 'duration', default: '5m' },
  'worker-threads': { type: 'int', default: '10' },
  'feature-gates': { type: 'map', default: '' },
};

const CONNECT = 'connect';
const WORKERS = 10;

export function sidecarProgram<Name extends string>(sidecar: Sidecar<Name>): Program {
  const { informers } = sidecar;
  const cachesOf = ({ caches }: SidecarMemory) => caches as InformerSet<Name>;

  function start({ context: { me, io } }: Args): void {
    const read = parseFlags({ ...COMMON, ...sidecar.flags }, me.args, 'go');
    if (!read.ok) {
      io.log(read.error);
      io.exit(2);
      return;
    }
    me.flags = read.flags;
    const found = inClusterConfig(io, me.env, sidecar.name);
    if (!found.ok) {
      klog(io, 'E', 'main.go:120', `"Failed to create a Kubernetes client" err=${JSON.stringify(found.error)}`);
      io.exit(1);
      return;
    }
    const [qps, burst] = ['kube-api-qps', 'kube-api-burst'].map((flag) => Number(flagText(read.flags, flag)));
    me.client = createApiClient(found.config, qps, burst);
    const port = /:(\d+)$/.exec(flagText(read.flags, 'http-endpoint') || flagText(read.flags, 'metrics-address'))?.[1];
    if (port !== undefined) io.listen(Number(port));
    connect(me, io);
  }

  function connect(me: SidecarMemory, io: Io): void {
    const socket = socketOf(me);
    const steps = () => sidecar.connect?.(me.env, io) ?? driverName(socket, io);
    const outcome = runTask(me.tasks, CONNECT, steps, io, me.client);
    if (outcome === undefined) return;
    if (!outcome.ok) {
      klog(io, 'E', 'main.go:177', outcome.error);
      io.exit(1);
      return;
    }
    me.driver = outcome.value;
    io.raise({ type: 'CONNECTED_TO_DRIVER' });
  }

  function elect({ context: { me, io } }: Args): void {
    const { flags, client } = me;
    if (flags === undefined || client === undefined) return;
    const identity = leaderIdentity(io);
    const driver = me.driver.replace(/[^a-zA-Z0-9-]/g, '-');
    me.recorder = createEventRecorder(sidecar.eventSource(me.driver, identity));
    if (!flagBool(flags, 'leader-election')) {
      io.raise({ type: 'LEADER_ELECTED' });
      return;
    }
    const [lease, renew, retry] = ['lease-duration', 'renew-deadline', 'retry-period'].map((name) =>
      flagMs(flags, `leader-election-${name}`),
    );
    const namespace = flagText(flags, 'leader-election-namespace') || (inClusterNamespace(io) ?? 'default');
    me.election = { ...createElection(sidecar.lease(driver), identity, lease, renew, retry), namespace };
    const lock = `${namespace}/${me.election.name}`;
    klog(io, 'I', 'leaderelection.go:257', `"Attempting to acquire leader lease..." lock="${lock}"`);
    startElection(me.election, client, io);
  }

  function startInformers({ context: { me, io } }: Args): void {
    const { election, client, flags } = me;
    if (client === undefined || flags === undefined) return;
    if (election !== undefined) {
      renewOnTime(election, io);
      const lock = `${election.namespace}/${election.name}`;
      klog(io, 'I', 'leaderelection.go:271', `"Successfully acquired lease" lock="${lock}"`);
    }
    informers.start(cachesOf(me), client, io, sidecar.caches?.(flags));
  }

  function work({ context: { me, io }, event }: ActionArgs<SidecarMemory, SidecarEvent>): void {
    const { client, election } = me;
    if (event.type === 'REQUEST') io.reply(event.call, { status: 200, body: 'ok' });
    if (client === undefined || handleApiClientEvent(client, io, event) || eventRecorderEvent(me.recorder, event))
      return;
    if (election !== undefined && electionEvent(election, client, io, event)) return;
    const task = taskAnswered(me.tasks, event);
    if (task === CONNECT) connect(me, io);
    else if (task !== undefined) {
      if (task !== '') continueTask(me, io, task);
    } else if (event.type === WORK_DUE) add(me.queue, event.key);
    else
      informers.event(cachesOf(me), client, io, event, (cache, delta) => {
        for (const key of sidecar.keysOf(cache, delta, contextOf(me, io))) add(me.queue, key);
      });
    if (isSynced(me)) startTasks(me, io);
  }

  function isSynced(me: SidecarMemory): boolean {
    const caches = cachesOf(me);
    const wanted = me.flags === undefined ? undefined : sidecar.caches?.(me.flags);
    return wanted === undefined ? informers.synced(caches) : wanted.every((name) => caches[name].synced);
  }

  function startTasks(me: SidecarMemory, io: Io): void {
    while (me.queue.processing.size < WORKERS) {
      const key = take(me.queue);
      if (key === undefined) return;
      continueTask(me, io, key);
    }
  }

  /** Continues a task until it waits for an answer. */
  function continueTask(me: SidecarMemory, io: Io, key: string): void {
    const outcome = runTask(me.tasks, key, () => sidecar.sync(key, contextOf(me, io)), io, me.client);
    if (outcome === undefined || me.flags === undefined) return;
    if (outcome.ok) forget(me.queue, key);
    else {
      const failures = me.queue.failures.get(key) ?? 0;
      const error = JSON.stringify(outcome.error);
      klog(io, 'E', 'controller.go:989', `"Unhandled Error" err=${error} key="${key}" failures=${failures}`);
      me.queue.failures.set(key, failures + 1);
      const [firstMs, maxMs] = [flagMs(me.flags, 'retry-interval-start'), flagMs(me.flags, 'retry-interval-max')];
      addAfter(me.queue, io, key, Math.min(maxMs, firstMs * 2 ** failures) * MILLISECOND);
    }
    done(me.queue, key);
  }

  function contextOf(me: SidecarMemory, io: Io): SidecarContext<Name> {
    const caches = cachesOf(me);
    return {
      driver: me.driver,
      socket: socketOf(me),
      flags: me.flags!,
      env: me.env,
      list: (cache) => [...caches[cache].objects.values()],
      get: <T extends KubeObject>(cache: Name, key: string) =>
        atOnce(() => caches[cache].objects.get(key) as T | undefined),
      all: <T extends KubeObject>(cache: Name) => atOnce(() => [...caches[cache].objects.values()] as T[]),
      nowMs: () => atOnce(() => io.wallMs()),
      withFiles: (use) => atOnce(() => use(io)),
      record: (about, type, reason, message) =>
        atOnce(() => {
          if (me.client !== undefined)
            recordEvent(me.recorder, me.client, io, referenceTo(about), type, reason, message);
        }),
      log: (severity, source, message) => atOnce(() => klog(io, severity, source, message)),
    };
  }

  const machine = setup({
    types: {} as { context: Ctx; events: SidecarEvent },
    actions: {
      start,
      elect,
      startInformers,
      work,
      exitCleanly,
      leaderLost: ({ context: { io } }) => {
        klog(io, 'E', 'leader_election.go:184', '"Stopped leading"');
        io.exit(1);
      },
    },
  }).createMachine({
    id: sidecar.name,
    description: 'Watches storage objects in the API, and calls the storage driver for those that change.',
    context: givenByKernel,
    initial: 'Connecting',
    on: { SIGTERM: { actions: 'exitCleanly' }, LEADER_LOST: { actions: 'leaderLost' }, '*': { actions: 'work' } },
    states: {
      Connecting: {
        description: 'Waits until the driver answers on its socket.',
        entry: 'start',
        on: { CONNECTED_TO_DRIVER: 'Standby' },
      },
      Standby: {
        description: "Waits until it holds the leader's Lease.",
        entry: 'elect',
        on: { LEADER_ELECTED: 'Working' },
      },
      Working: {
        description: 'Runs one task for each changed object, and retries those that fail.',
        entry: 'startInformers',
      },
    },
  });

  return {
    name: sidecar.name,
    cpu: { idleMillis: 1, eventUs: 300 },
    machine,
    init: ({ args, env }): SidecarMemory => ({
      args,
      env,
      flags: undefined,
      client: undefined,
      driver: '',
      recorder: createEventRecorder(sidecar.name),
      election: undefined,
      caches: informers.create(),
      queue: createWorkQueue(sidecar.name),
      tasks: new Map(),
    }),
  };
}

function socketOf({ flags }: SidecarMemory): string {
  return flags === undefined ? '' : socketPath(flagText(flags, 'csi-address'));
}

function* driverName(socket: string, io: Io): Steps<string> {
  yield* atOnce(() => klog(io, 'I', 'connection.go:234', `"Connecting" address="unix://${socket}"`));
  for (let tries = 1; ; tries++) {
    const info = yield* csi(socket, 'GetPluginInfo', {});
    if (info.ok) return info.body.name;
    const text = `"Still connecting" address="unix://${socket}"`;
    if (tries % 30 === 0) yield* atOnce(() => klog(io, 'I', 'connection.go:253', text));
    yield* sleep(1_000);
  }
}
