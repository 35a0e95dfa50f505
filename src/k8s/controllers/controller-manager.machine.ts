/**
 * kube-controller-manager: acquires the leader Lease, syncs its informer caches, then reconciles on watch events.
 * Models cmd/kube-controller-manager and the controller loops of pkg/controller. Losing the Lease ends the process, as in the real one.
 */

import type { CallId, Io } from '../../kernel/io.ts';
import type { Program } from '../../kernel/kernel.ts';
import type { KernelEvent } from '../../kernel/queue.ts';
import type { Context } from '../../kernel/run-machine.ts';
import { givenByKernel, setup } from '../../kernel/statechart.ts';
import {
  flagBool,
  flagInt,
  flagList,
  flagMs,
  flagText,
  type ParsedFlags,
  parseFlags,
} from '../../lib/flags/flag-table.ts';
import type { AppRequest } from '../../lib/network/http.ts';
import { MILLISECOND } from '../../lib/units.ts';
import { uuidOf } from '../api/hash.ts';
import { type ApiClient, apiClientEvent, createApiClient, loadKubeconfig } from '../client/api-client.ts';
import { createEventRecorder, type EventRecorder, eventRecorderEvent } from '../client/event-recorder.ts';
import type { Delta, InformerSet } from '../client/informer.ts';
import { klog } from '../client/klog.ts';
import { createElection, type Election, electionEvent, startElection } from '../client/leader-election.ts';
import { accessEvent, askAccess } from '../client/metrics-access.ts';
import { gateProblem } from '../client/removed-gates.ts';
import { add, createWorkQueue, WORK_DUE, type WorkQueue } from '../client/work-queue.ts';
import type { Controller, Failure } from './controller.ts';
import { controllers, isAwake } from './controllers.ts';
import { cacheOf, definedKind } from './custom-resources.ts';
import { controllerManagerFlags } from './flags.ts';
import { controllerManagerHelp } from './help.ts';
import { identityEvent, startIdentities, startIdentity } from './identities.ts';
import { controllerMetrics } from './metrics.ts';
import {
  handleWriteReply,
  type InFlight,
  reconcileReadyKeys,
  releaseWaitingKeys,
  type Unseen,
  viewOf,
} from './reconciling.ts';
import { type ResourceName, resourceNames, resources } from './resources.ts';

export interface ControllerManager {
  readonly args: readonly string[];
  flags: ParsedFlags | undefined;
  client: ApiClient | undefined;
  election: Election | undefined;
  readonly caches: InformerSet<ResourceName>;
  /** API clients by ServiceAccount, see identities.ts. */
  readonly identities: Map<string, ApiClient>;
  /** Expiry of the current token by ServiceAccount, epoch milliseconds. */
  readonly tokenEnds: Map<string, number>;
  /** Work queues by controller name; only of controllers that --controllers enables. */
  readonly queues: Map<string, WorkQueue>;
  readonly own: Map<string, unknown>;
  readonly recorders: Map<string, EventRecorder>;
  /** `controller|key` → the writes of its last reconcile that are still in progress. */
  readonly inFlight: Map<string, InFlight>;
  readonly unseen: Unseen;
  /** `controller|key` → names in `unseen` that the cache must show before the key is reconciled again. */
  readonly waitingFor: Map<string, Set<string>>;
  /** `controller|key` → the write error of its last reconcile; the key is retried. */
  readonly failures: Map<string, Failure>;
  /** `controller|key` of keys that are delayed to batch several changes, see Controller.delayMs. */
  readonly delayed: Set<string>;
  /** Keys that were due while still waiting for `unseen` writes. */
  readonly blocked: Set<string>;
  /** Controllers with `onDemand` that an object has needed. */
  readonly awake: Set<string>;
}

type Ctx = Context<ControllerManager, Io>;
type Args = { context: Ctx; event: KernelEvent };
type Events = KernelEvent;

const PERIOD = 'CONTROLLER_PERIOD';

const onDemand = controllers.filter((controller) => controller.onDemand !== undefined);

const watchers = new Map<ResourceName, readonly Controller[]>([
  ...resourceNames.map((resource): [ResourceName, readonly Controller[]] => [
    resource,
    controllers.filter((controller) => controller.watches.includes(resource)),
  ]),
  ...onDemand.flatMap((controller) =>
    (controller.onDemand?.caches ?? []).map((name): [ResourceName, readonly Controller[]] => [name, [controller]]),
  ),
]);

const watchersOfCustom = controllers.filter((controller) => controller.watchesCustom === true);

export const controllerManagerMachine = setup({
  types: {} as { context: Ctx; events: Events },
  actions: {
    readFlags,
    startElecting: ({ context }) => {
      const { me, io } = context;
      if (me.election === undefined || me.client === undefined) return;
      klog(
        io,
        'I',
        'leaderelection.go:258',
        `"Attempting to acquire leader lease..." lock="kube-system/${me.election.name}"`,
      );
      startElection(me.election, me.client, io);
    },
    fillCaches: ({ context: { me, io } }) => {
      klog(
        io,
        'I',
        'leaderelection.go:272',
        `"Successfully acquired lease" lock="kube-system/kube-controller-manager"`,
      );
      if (!canBuildControllers(me, io)) return;
      if (me.client !== undefined) resources.start(me.caches, me.client, io);
      startIdentities(me, io);
    },
    startPeriods: ({ context: { me, io } }) => {
      for (const controller of startedControllers(me))
        if (controller.every !== undefined) startPeriod(controller, me, io);
      reconcileReadyKeys(me, io);
    },
    work,
    stop: ({ context: { io } }) => io.exit(0),
    leaderLost: ({ context: { io } }) => {
      klog(io, 'E', 'leaderelection.go:340', '"Leader election lost" err="leaderelection lost"');
      io.exit(1);
    },
  },
  guards: {
    electing: ({ context }) => context.me.election !== undefined,
    started: ({ context }) => context.me.client !== undefined,
    synced: ({ context }) => resources.synced(context.me.caches),
  },
}).createMachine({
  id: 'kube-controller-manager',
  context: givenByKernel,
  initial: 'starting',
  states: {
    starting: {
      entry: 'readFlags',
      always: [
        {
          guard: ({ context }) => context.me.client !== undefined && context.me.election !== undefined,
          target: 'standby',
        },
        { guard: 'started', target: 'syncing' },
      ],
    },
    /** Another instance is the leader. */
    standby: {
      entry: 'startElecting',
      on: { LEADER_ELECTED: 'syncing', SIGTERM: { actions: 'stop' }, '*': { actions: 'work' } },
    },
    /** Leader; the initial lists are in progress. */
    syncing: {
      entry: 'fillCaches',
      always: { guard: 'synced', target: 'running' },
      on: { LEADER_LOST: { actions: 'leaderLost' }, SIGTERM: { actions: 'stop' }, '*': { actions: 'work' } },
    },
    running: {
      entry: 'startPeriods',
      on: { LEADER_LOST: { actions: 'leaderLost' }, SIGTERM: { actions: 'stop' }, '*': { actions: 'work' } },
    },
  },
});

export const controllerManagerProgram: Program = {
  name: 'kube-controller-manager',
  help: controllerManagerHelp,
  cpu: { idleMillis: 8, eventUs: 1_500 },
  machine: controllerManagerMachine,
  init: (start): ControllerManager => ({
    args: start.args,
    flags: undefined,
    client: undefined,
    election: undefined,
    caches: resources.create(),
    identities: new Map(),
    tokenEnds: new Map(),
    queues: new Map(),
    own: new Map(),
    recorders: new Map(),
    inFlight: new Map(),
    unseen: new Map(),
    waitingFor: new Map(),
    failures: new Map(),
    delayed: new Set(),
    blocked: new Set(),
    awake: new Set(),
  }),
};

function readFlags({ context: { me, io } }: Args): void {
  const parsed = parseFlags(controllerManagerFlags, me.args);
  if (!parsed.ok) {
    exitWithError(io, parsed.error);
    return;
  }
  const { flags, warnings } = parsed;
  for (const warning of warnings) io.log(warning);
  me.flags = flags;
  const gate = gateProblem(flagList(flags, 'feature-gates'));
  if (gate !== undefined) {
    klog(io, 'E', 'run.go:72', `"command failed" err="${gate}"`);
    io.exit(1);
    return;
  }
  const cloud = flagText(flags, 'cloud-provider');
  if (cloud !== '' && cloud !== 'external') {
    const advice = 'Please set --cloud-provider=external and migrate to an external cloud provider';
    const error = `cloud provider \\"${cloud}\\" was specified, but built-in cloud providers are disabled. ${advice}`;
    klog(io, 'E', 'run.go:72', `"command failed" err="${error}"`);
    io.exit(1);
    return;
  }
  for (const name of ['client-ca-file', 'root-ca-file', 'service-account-private-key-file']) {
    const path = flagText(flags, name);
    if (path !== '' && io.readFile(path) === undefined) {
      exitWithError(io, `open ${path}: no such file or directory`);
      return;
    }
  }
  const provider = flagText(flags, 'cloud-provider');
  if (provider !== '' && provider !== 'external') {
    exitWithError(
      io,
      `cloud provider "${provider}" was specified, but built-in cloud providers are disabled. Please set --cloud-provider=external and migrate to an external cloud provider`,
    );
    return;
  }
  const path = flagText(flags, 'kubeconfig');
  const config = loadKubeconfig(io, path, 'kube-controller-manager');
  if (!config.ok) {
    exitWithError(io, config.error);
    return;
  }
  const ip = flagText(flags, 'bind-address');
  io.listen(flagInt(flags, 'secure-port'), ip === '0.0.0.0' || ip === '::' ? undefined : { ip });
  for (const controller of enabledControllers(flags)) {
    me.queues.set(controller.name, createWorkQueue(controller.name));
    me.recorders.set(controller.name, createEventRecorder(controller.eventSource ?? controller.name));
    // In a cluster that continues from an image, it may be there already.
    if (controller.createOwn !== undefined && !me.own.has(controller.name))
      me.own.set(controller.name, controller.createOwn());
  }
  me.client = createApiClient(config.config, flagInt(flags, 'kube-api-qps'), flagInt(flags, 'kube-api-burst'));
  if (flagBool(flags, 'leader-elect')) {
    const id = `${io.hostname}_${uuidOf(`${io.random()}`)}`;
    me.election = createElection(
      'kube-controller-manager',
      id,
      flagMs(flags, 'leader-elect-lease-duration'),
      flagMs(flags, 'leader-elect-renew-deadline'),
      flagMs(flags, 'leader-elect-retry-period'),
    );
  }
}

/** Ends the process if a controller refuses the flags. */
function canBuildControllers({ flags, queues }: ControllerManager, io: Io): boolean {
  if (flags?.set.has('configure-cloud-routes') === true) {
    const why = 'no cloud provider functionality is available in kube-controller-manger (KEP-2395)';
    const text = `Warning: configure-cloud-routes is set, but ${why}. Will not configure cloud provider routes.`;
    klog(io, 'I', 'core.go:267', JSON.stringify(text));
  }
  for (const { name, flagProblem } of controllers) {
    const problem = flags === undefined || !queues.has(name) ? undefined : flagProblem?.(flags);
    if (problem === undefined) continue;
    const error = JSON.stringify(problem);
    klog(io, 'E', 'controllermanager.go:683', `"Error initializing a controller" err=${error} controller="${name}"`);
    klog(io, 'E', 'controllermanager.go:296', `"Error building controllers" err=${error}`);
    io.exit(1);
    return false;
  }
  return true;
}

function exitWithError(io: Io, error: string): void {
  io.log(`Error: ${error}`);
  io.exit(1);
}

/** Controllers enabled by --controllers: `*` = all that are on by default, `foo` = also foo, `-foo` = not foo. */
export function enabledControllers(flags: ParsedFlags): Controller[] {
  const list = flagList(flags, 'controllers');
  return controllers.filter(({ name, onlyWhenNamed }) => {
    const names = [name, ...(ALIASES[name] ?? [])];
    if (names.some((known) => list.includes(`-${known}`))) return false;
    if (names.some((known) => list.includes(known))) return true;
    return onlyWhenNamed !== true && (list.includes('*') || list.length === 0);
  });
}

/** Controller names before v1.28, still accepted. */
const ALIASES: Readonly<Record<string, readonly string[]>> = {
  'serviceaccount-controller': ['serviceaccount'],
  'replicaset-controller': ['replicaset'],
  'replicationcontroller-controller': ['replicationcontroller'],
  'deployment-controller': ['deployment'],
  'daemonset-controller': ['daemonset'],
  'statefulset-controller': ['statefulset'],
  'job-controller': ['job'],
  'cronjob-controller': ['cronjob'],
  'disruption-controller': ['disruption'],
  'endpoints-controller': ['endpoint'],
  'endpointslice-controller': ['endpointslice'],
  'endpointslice-mirroring-controller': ['endpointslicemirroring'],
  'garbage-collector-controller': ['garbagecollector'],
  'horizontal-pod-autoscaler-controller': ['horizontalpodautoscaling'],
  'namespace-controller': ['namespace'],
  'node-ipam-controller': ['nodeipam'],
  'node-lifecycle-controller': ['nodelifecycle'],
  'persistentvolume-binder-controller': ['persistentvolume-binder'],
  'persistentvolume-attach-detach-controller': ['attachdetach'],
  'persistentvolume-expander-controller': ['persistentvolume-expander'],
  'pod-garbage-collector-controller': ['podgc'],
  'resourcequota-controller': ['resourcequota'],
  'root-ca-certificate-publisher-controller': ['root-ca-cert-publisher'],
  'certificatesigningrequest-approving-controller': ['csrapproving'],
  'certificatesigningrequest-signing-controller': ['csrsigning'],
  'certificatesigningrequest-cleaner-controller': ['csrcleaner'],
  'clusterrole-aggregation-controller': ['clusterrole-aggregation'],
  'bootstrap-signer-controller': ['bootstrapsigner'],
  'token-cleaner-controller': ['tokencleaner'],
  'ttl-controller': ['ttl'],
  'ttl-after-finished-controller': ['ttl-after-finished'],
  'persistentvolume-protection-controller': ['pv-protection'],
  'persistentvolumeclaim-protection-controller': ['pvc-protection'],
};

function startedControllers(me: ControllerManager): Controller[] {
  return controllers.filter((controller) => me.queues.has(controller.name));
}

/** Handles every event that does not change the state (replies, watch events, timers), then reconciles the keys that are ready. */
function work({ context: { me, io }, event }: Args): void {
  const { client, election } = me;
  if (event.type === 'REQUEST') answer(client, io, event);
  if (client === undefined) return;
  if (accessEvent(client, io, event, () => controllerMetrics(me, io))) return;
  if (apiClientEvent(client, io, event)) return;
  if (identityEvent(me, io, event)) {
    if (resources.synced(me.caches)) reconcileReadyKeys(me, io);
    return;
  }
  if (election !== undefined && electionEvent(election, client, io, event)) return;
  const changed = (resource: ResourceName, delta: Delta) => {
    releaseWaitingKeys(me, resource, delta);
    if (resource === 'customresourcedefinitions') followDefined(me, client, io, delta);
    wake(me, client, io, resource, delta);
    for (const controller of watchers.get(resource) ?? watchersOfCustom) {
      const queue = me.queues.get(controller.name);
      if (queue === undefined || !isAwake(me, controller)) continue;
      const view = viewOf(me, io, controller);
      const keys = controller.keysOf(resource, delta, view);
      if (keys.length === 0) continue;
      for (const key of keys) {
        const delayMs = controller.delayMs?.(resource, key, view) ?? 0;
        if (delayMs > 0) addBatched(me, io, controller.name, key, delayMs);
        else add(queue, key);
      }
    }
  };
  if (!resources.event(me.caches, client, io, event, changed) && !handleReply(me, io, event)) {
    if (event.type === WORK_DUE) {
      const [queue, key] = [me.queues.get(event['queue'] as string), event['key'] as string];
      if (event['batch'] === true) me.delayed.delete(`${event['queue']}|${key}`);
      if (queue !== undefined) add(queue, key);
    } else if (event.type === PERIOD) {
      const controller = controllers.find(({ name }) => name === event['controller']);
      if (controller !== undefined) startPeriod(controller, me, io);
    }
  }
  if (resources.synced(me.caches)) reconcileReadyKeys(me, io);
}

function answer(client: ApiClient | undefined, io: Io, event: KernelEvent): void {
  const call = event['call'] as CallId;
  const request = event['body'] as AppRequest;
  if (request?.path?.split('?')[0] === '/metrics') askAccess(client, io, call, request);
  else io.reply(call, { status: 200, body: 'ok' });
}

/** Starts the cache of a custom resource when its CustomResourceDefinition is established, and drops it when the definition is deleted. */
function followDefined(me: ControllerManager, client: ApiClient, io: Io, { type, object }: Delta): void {
  const kind = definedKind(object);
  if (kind === undefined) return;
  if (type === 'deleted') resources.forget(me.caches, cacheOf(kind), io);
  else resources.follow(me.caches, cacheOf(kind), client, io);
}

/** Starts the caches and the account of controllers that this object needs. */
function wake(me: ControllerManager, client: ApiClient, io: Io, resource: ResourceName, { object, type }: Delta): void {
  for (const controller of onDemand) {
    if (isAwake(me, controller) || !me.queues.has(controller.name) || type === 'deleted') continue;
    if (controller.onDemand?.isNeeded(resource, object) !== true) continue;
    me.awake.add(controller.name);
    for (const cache of controller.onDemand.caches) resources.follow(me.caches, cache, client, io);
    startIdentity(me, io, controller);
  }
}

/** The first change starts the timer; later changes join the same batch. */
function addBatched(me: ControllerManager, io: Io, queue: string, key: string, delayMs: number): void {
  const id = `${queue}|${key}`;
  if (me.delayed.has(id)) return;
  me.delayed.add(id);
  io.setTimer(`batch:${id}`, delayMs * MILLISECOND, { type: WORK_DUE, queue, key, batch: true });
}

function handleReply(me: ControllerManager, io: Io, event: KernelEvent): boolean {
  if (handleWriteReply(me, io, event)) return true;
  let known = false;
  for (const recorder of me.recorders.values()) if (eventRecorderEvent(recorder, event)) known = true;
  return known;
}

function startPeriod(controller: Controller, me: ControllerManager, io: Io): void {
  const { every } = controller;
  const queue = me.queues.get(controller.name);
  if (every === undefined || queue === undefined) return;
  for (const key of every.keys(viewOf(me, io, controller))) add(queue, key);
  const flagged = every.flag === undefined || me.flags === undefined ? 0 : flagMs(me.flags, every.flag);
  const periodMs = flagged > 0 ? flagged : every.periodMs;
  io.setTimer(`period:${controller.name}`, periodMs * MILLISECOND, { type: PERIOD, controller: controller.name });
}
