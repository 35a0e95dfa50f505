/**
 * kube-controller-manager: acquires the leader Lease, syncs its informer caches, then reconciles on watch events.
 * Models cmd/kube-controller-manager and the controller loops of pkg/controller. Losing the Lease ends the process, as in the real one.
 */

import { hasTag, type RequestEvent, type SystemEvent } from '../../../kernel/events.ts';
import type { Io } from '../../../kernel/io.ts';
import type { Program } from '../../../kernel/kernel.ts';
import type { Context } from '../../../kernel/run-machine.ts';
import { type ActionArgs, givenByKernel, setup } from '../../../kernel/statechart.ts';
import { flagMs } from '../../../lib/flags/flag-table.ts';
import type { AppRequest } from '../../../lib/network/http.ts';
import { MILLISECOND } from '../../../lib/units.ts';
import { absentPage } from '../../client/absent-pages.ts';
import { type ApiClient, handleApiClientEvent } from '../../client/api-client.ts';
import { eventRecorderEvent } from '../../client/event-recorder.ts';
import type { Change } from '../../client/informer.ts';
import { klog } from '../../client/klog.ts';
import { type ElectionEvent, electionEvent, startElection } from '../../client/leader-election.ts';
import { accessEvent, askAccess } from '../../client/metrics-access.ts';
import { imageTagOf } from '../../client/settings/program-version.ts';
import { add, WORK_DUE, type WorkDueEvent } from '../../client/work-queue.ts';
import type { Controller, ResourceChange } from '../controller.ts';
import { controllerNamed, controllers } from '../controllers.ts';
import { cacheOf, definedKind } from '../custom-resources.ts';
import { rareResourcesOf } from '../resource-quota.ts';
import { builtInOwnerCache, isResource, type ResourceName, type ResourceTypes, resources } from '../resources.ts';
import { controllerMachine, pollControllers, sendToController } from './controller.machine.ts';
import { releaseWaitingKeys } from './expectations.ts';
import { controllerManagerHelp } from './help.ts';
import { identityEvent, startIdentities } from './identities.ts';
import { type ControllerManager, createMemory } from './memory.ts';
import { controllerMetrics } from './metrics.ts';
import { continueReconcile, type ReconcileTag, reconcileMachine } from './reconcile.machine.ts';
import { recordTrigger } from './rounds/record.ts';
import { canBuildControllers, canRunControllers, readFlags } from './startup.ts';
import { viewOf } from './view.ts';

const PERIOD = 'CONTROLLER_PERIOD';

type ManagerEvent =
  | SystemEvent<unknown, AppRequest>
  | ElectionEvent
  /** `batch`: the end of a controller's `delayMs`. */
  | (WorkDueEvent & { readonly batch?: true })
  | { readonly type: typeof PERIOD; readonly controller: string };

type ManagerArgs = ActionArgs<ControllerManager, ManagerEvent>;

const watchers = new Map<ResourceName, readonly Controller[]>(
  controllers
    .flatMap(({ watches }) => watches)
    .map((resource) => [resource, controllers.filter((controller) => isWatching(controller, resource))]),
);
const watchersOfCustom = controllers.filter(({ watchesCustom }) => watchesCustom === true);
const onDemand = controllers.filter(({ startsOn }) => startsOn !== undefined);

export const controllerManagerMachine = setup({
  types: {} as { context: Context<ControllerManager, Io>; events: ManagerEvent },
  actions: {
    readFlags: ({ context: { me, io } }) => readFlags(me, io),
    startElection: ({ context: { me, io } }) => {
      if (me.election === undefined || me.client === undefined) return;
      const lock = `lock="kube-system/${me.election.name}"`;
      klog(io, 'I', 'leaderelection.go:258', `"Attempting to acquire leader lease..." ${lock}`);
      startElection(me.election, me.client, io);
    },
    startControllers,
    startPeriods: ({ context: { me, io } }) => {
      if (!canRunControllers(me, io)) return;
      for (const name of me.controllers.keys()) startPeriod(me, io, name);
      pollControllers(me, io);
    },
    handleEvent,
    stop: ({ context: { io } }) => io.exit(0),
    exitAsFormerLeader: ({ context: { io } }) => {
      klog(io, 'E', 'leaderelection.go:340', '"Leader election lost" err="leaderelection lost"');
      io.exit(1);
    },
  },
  guards: {
    electsLeader: ({ context }) => context.me.election !== undefined,
    isConfigured: ({ context }) => context.me.client !== undefined,
    cachesAreSynced: ({ context }) => resources.synced(context.me.caches),
  },
}).createMachine({
  id: 'kube-controller-manager',
  description: 'Runs the built-in controllers on shared informer caches, in the one copy that holds the leader Lease.',
  context: givenByKernel,
  initial: 'starting',
  states: {
    starting: {
      description: 'Reads its flags and its kubeconfig, and opens its port.',
      entry: 'readFlags',
      always: [
        { guard: 'electsLeader', target: 'standby' },
        { guard: 'isConfigured', target: 'syncing' },
      ],
    },
    standby: {
      description: 'Tries to acquire the leader Lease every few seconds, while another copy may hold it.',
      entry: 'startElection',
      on: { LEADER_ELECTED: 'syncing', SIGTERM: { actions: 'stop' }, '*': { actions: 'handleEvent' } },
    },
    syncing: {
      description: 'Is the leader, starts the controllers, and lists every resource to fill the caches.',
      entry: 'startControllers',
      always: { guard: 'cachesAreSynced', target: 'running' },
      on: {
        LEADER_LOST: { actions: 'exitAsFormerLeader' },
        SIGTERM: { actions: 'stop' },
        '*': { actions: 'handleEvent' },
      },
    },
    running: {
      description: 'Passes each watch event to the controllers and renews the Lease; losing it ends the process.',
      entry: 'startPeriods',
      on: {
        LEADER_LOST: { actions: 'exitAsFormerLeader' },
        SIGTERM: { actions: 'stop' },
        '*': { actions: 'handleEvent' },
      },
    },
  },
});

export const controllerManagerProgram: Program = {
  name: 'kube-controller-manager',
  omitsTls: true,
  needsTls: true,
  help: controllerManagerHelp,
  cpu: { idleMillis: 8, eventUs: 1_500 },
  machine: controllerManagerMachine,
  innerMachines: [controllerMachine, reconcileMachine],
  init: ({ args, config }) => createMemory(args, imageTagOf(config)),
};

function startControllers({ context: { me, io } }: ManagerArgs): void {
  klog(io, 'I', 'leaderelection.go:272', '"Successfully acquired lease" lock="kube-system/kube-controller-manager"');
  if (!canBuildControllers(me, io) || me.client === undefined) return;
  resources.start(me.caches, me.client, io);
  const started: Controller[] = [];
  for (const [name, running] of me.controllers) {
    const controller = controllerNamed(name);
    sendToController({ me, io, controller, running }, { type: 'LEADER_ELECTED' });
    if (running.state !== 'dormant') started.push(controller);
    for (const key of controller.firstKeys ?? []) add(running.queue, key);
  }
  startIdentities(me, io, started);
}

/** Handles every event that does not change the state (replies, watch events, timers), then lets the controllers work. */
function handleEvent({ context: { me, io }, event }: ManagerArgs): void {
  const { client, election } = me;
  if (event.type === 'REQUEST') serve(client, io, event);
  if (client === undefined) return;
  if (accessEvent(client, io, event, () => controllerMetrics(me, io))) return;
  if (handleApiClientEvent(client, io, event)) return;
  if (election !== undefined && electionEvent(election, client, io, event)) return;
  const onChange = (...[resource, delta]: Change<ResourceTypes>) =>
    handleChange(me, client, io, { resource, ...delta } as ResourceChange);
  if (!identityEvent(me, io, event) && !resources.event(me.caches, client, io, event, onChange))
    continueWork(me, io, event);
  pollControllers(me, io);
}

function serve(client: ApiClient | undefined, io: Io, { call, body }: RequestEvent<AppRequest>): void {
  const [path = ''] = body?.path?.split('?') ?? [];
  if (path === '/metrics') askAccess(client, io, call, body);
  else io.reply(call, absentPage('kube-controller-manager', path) ?? { status: 200, body: 'ok' });
}

/** Handles the timers of the queues, and the replies to the controllers' requests. */
function continueWork(me: ControllerManager, io: Io, event: ManagerEvent): void {
  if (event.type === WORK_DUE) {
    if (event.batch === true) me.delayed.delete(`${event.queue}|${event.key}`);
    const running = me.controllers.get(event.queue);
    if (running !== undefined) add(running.queue, event.key);
  } else if (event.type === PERIOD) startPeriod(me, io, event.controller);
  else if (event.type !== 'REPLY') return;
  else if (hasTag<ReconcileTag>(event, 'reconcile')) continueReconcile(me, io, event);
  else for (const { recorder } of me.controllers.values()) eventRecorderEvent(recorder, event);
}

function isWatching({ watches, watchesCustom }: Controller, resource: ResourceName): boolean {
  return watches.includes(resource) || (watchesCustom === true && !isResource(resource));
}

/** Queues the keys that a change in a cache concerns. */
function handleChange(me: ControllerManager, client: ApiClient, io: Io, change: ResourceChange): void {
  releaseWaitingKeys(me, change);
  if (change.resource === 'customresourcedefinitions') followDefinition(me, client, io, change);
  if (change.resource === 'resourcequotas')
    for (const resource of rareResourcesOf(change.object)) resources.follow(me.caches, resource, client, io);
  if (change.type !== 'deleted') {
    wakeControllers(me, io, change);
    followOwners(me, client, io, change);
  }
  for (const controller of watchers.get(change.resource) ?? watchersOfCustom) {
    const running = me.controllers.get(controller.name);
    if (running === undefined || running.state === 'dormant') continue;
    const view = viewOf(me, io, controller);
    for (const key of controller.keysOf(change, view)) {
      recordTrigger(me, controller.name, key, change);
      const delayMs = controller.delayMs?.(change.resource, key, view) ?? 0;
      if (delayMs > 0) addBatched(me, io, controller.name, key, delayMs);
      else add(running.queue, key);
    }
  }
}

/** Starts the cache of a custom resource when its CustomResourceDefinition is established, and drops it when the definition is deleted. */
function followDefinition(
  me: ControllerManager,
  client: ApiClient,
  io: Io,
  { type, object }: ResourceChange<'customresourcedefinitions'>,
): void {
  const kind = definedKind(object);
  if (kind === undefined) return;
  if (type === 'deleted') resources.forget(me.caches, cacheOf(kind), io);
  else resources.follow(me.caches, cacheOf(kind), client, io);
}

/** The garbage collector needs a cache of every kind that owns something. */
function followOwners(me: ControllerManager, client: ApiClient, io: Io, { object, old }: ResourceChange): void {
  const owners = object.metadata.ownerReferences;
  if (owners === old?.metadata.ownerReferences) return;
  for (const owner of owners ?? []) {
    const cache = builtInOwnerCache(owner);
    if (cache !== undefined) resources.follow(me.caches, cache, client, io);
  }
}

function wakeControllers(me: ControllerManager, io: Io, change: ResourceChange): void {
  for (const controller of onDemand) {
    const running = me.controllers.get(controller.name);
    if (running?.state === 'dormant' && controller.startsOn?.(change) === true)
      sendToController({ me, io, controller, running }, { type: 'NEEDED' });
  }
}

/** The first change starts the timer; later changes join the same batch. */
function addBatched(me: ControllerManager, io: Io, queue: string, key: string, delayMs: number): void {
  const id = `${queue}|${key}`;
  if (me.delayed.has(id)) return;
  me.delayed.add(id);
  io.setTimer(`batch:${id}`, delayMs * MILLISECOND, { type: WORK_DUE, queue, key, batch: true } satisfies ManagerEvent);
}

/** Queues the keys that a controller reconciles periodically, and sets the timer for the next time. */
function startPeriod(me: ControllerManager, io: Io, name: string): void {
  const controller = controllerNamed(name);
  const { every } = controller;
  const running = me.controllers.get(name);
  if (every === undefined || running === undefined) return;
  for (const key of every.keys(viewOf(me, io, controller))) add(running.queue, key);
  const flagged = every.flag === undefined || me.flags === undefined ? 0 : flagMs(me.flags, every.flag);
  const periodMs = flagged > 0 ? flagged : every.periodMs;
  io.setTimer(`period:${name}`, periodMs * MILLISECOND, { type: PERIOD, controller: name } satisfies ManagerEvent);
}
