/**
 * The cloud controller manager: one leader runs the controllers that need the cloud's API, for nodes, load balancers and routes.
 *
 * Each controller has a work queue, and each key of a queue goes through the steps of `work.ts`, one request at a time. Only the leader watches objects
 * or calls the cloud, and it exits when it loses its Lease.
 * @source k8s.io/cloud-provider/app/controllermanager.go
 */

import { type ApiClient, createApiClient, handleApiClientEvent } from '../../k8s/client/api-client.ts';
import { createEventRecorder, eventRecorderEvent } from '../../k8s/client/event-recorder.ts';
import { type Change, defineInformers } from '../../k8s/client/informer.ts';
import { klog } from '../../k8s/client/klog.ts';
import {
  createElection,
  type Election,
  type ElectionEvent,
  electionEvent,
  startElection,
} from '../../k8s/client/leader-election.ts';
import { add, createWorkQueue, WORK_DUE, type WorkDueEvent } from '../../k8s/client/work-queue.ts';
import type { Io } from '../../kernel/io.ts';
import type { Program } from '../../kernel/kernel.ts';
import type { Context } from '../../kernel/run-machine.ts';
import { type ActionArgs, givenByKernel, setup } from '../../kernel/statechart.ts';
import { flagBool, flagInt, flagMs, flagText, type ParsedFlags, parseFlags } from '../../lib/flags/flag-table.ts';
import { MODELLED_RELEASE } from '../../lib/versions/releases.ts';
import { type ContextArgs, clientConfig, type HttpEvent, leaderIdentity } from '../shared/program.ts';
import { managerFlags } from './flags.ts';
import { lifecycleController, nodeController, nodesToCheck } from './nodes.ts';
import { ALL_ROUTES, routeController } from './routes.ts';
import { hostsController, needsSync, serviceController, servicesWithStaleNodes } from './services.ts';
import { type Controllers, type Manager, type QueueName, startWork, type Watched, workEvent } from './work.ts';

interface CloudControllerManager extends Omit<Manager, 'io' | 'client' | 'flags'> {
  readonly args: readonly string[];
  readonly env: Readonly<Record<string, string>>;
  client: ApiClient | undefined;
  flags: ParsedFlags | undefined;
  election: Election | undefined;
}

type Ctx = Context<CloudControllerManager, Io>;
type ManagerEvent =
  | HttpEvent
  | (WorkDueEvent & { readonly queue: QueueName })
  | ElectionEvent
  | { readonly type: 'MONITOR' }
  | { readonly type: 'CHECK_ROUTES' };
type Args = ContextArgs<CloudControllerManager>;

const informers = defineInformers<Watched>({
  nodes: { path: '/api/v1/nodes' },
  services: { path: '/api/v1/services' },
});

const controllers: Controllers = {
  nodes: nodeController,
  lifecycle: lifecycleController,
  services: serviceController,
  hosts: hostsController,
  routes: routeController,
};

const cloudControllerManagerMachine = setup({
  types: {} as { context: Ctx; events: ManagerEvent },
  actions: { start, startControllers, work, monitor, checkRoutes, onLeaderLost },
}).createMachine({
  id: 'cloud-controller-manager',
  description: "Runs the controllers for nodes, load balancers and routes that need the cloud's API.",
  context: givenByKernel,
  initial: 'electing',
  states: {
    electing: {
      description: "Checks its flags and waits until it holds the leader's Lease.",
      entry: 'start',
      on: { LEADER_ELECTED: 'leading', '*': { actions: 'work' } },
    },
    leading: {
      description:
        'Initializes nodes, deletes those whose machine is gone, and keeps load balancers and routes up to date.',
      entry: 'startControllers',
      on: {
        MONITOR: { actions: 'monitor' },
        CHECK_ROUTES: { actions: 'checkRoutes' },
        LEADER_LOST: { actions: 'onLeaderLost' },
        '*': { actions: 'work' },
      },
    },
  },
});

export const cloudControllerManagerProgram: Program = {
  name: 'cloud-controller-manager',
  omitsTls: true,
  needsTls: true,
  cpu: { idleMillis: 1, eventUs: 300 },
  machine: cloudControllerManagerMachine,
  init: ({ args, env }): CloudControllerManager => ({
    args,
    env,
    token: env['CLOUD_TOKEN'] ?? '',
    client: undefined,
    flags: undefined,
    election: undefined,
    caches: informers.create(),
    recorders: {
      nodes: createEventRecorder('cloud-node-controller'),
      lifecycle: createEventRecorder('cloud-node-lifecycle-controller'),
      services: createEventRecorder('service-controller'),
      routes: createEventRecorder('route_controller'),
    },
    queues: {
      nodes: createWorkQueue('nodes'),
      lifecycle: createWorkQueue('lifecycle'),
      services: createWorkQueue('services'),
      hosts: createWorkQueue('hosts'),
      routes: createWorkQueue('routes'),
    },
    backends: new Map(),
  }),
};

function start({ context: { me, io } }: Args): void {
  const parsed = parseFlags(managerFlags, me.args);
  if (!parsed.ok) {
    io.log(`Error: ${parsed.error}`);
    io.exit(1);
    return;
  }
  const { flags } = parsed;
  me.flags = flags;
  klog(io, 'I', 'serving.go:386', 'Generated self-signed cert in-memory');
  const provider = flagText(flags, 'cloud-provider');
  const problem =
    provider === ''
      ? '--cloud-provider cannot be empty'
      : provider === 'cloud'
        ? me.token === '' &&
          'Cloud provider could not be initialized: could not init cloud provider "cloud": environment variable CLOUD_TOKEN is required'
        : `Cloud provider could not be initialized: unknown cloud provider "${provider}"`;
  const found = clientConfig(io, flagText(flags, 'kubeconfig'), me.env, 'cloud-controller-manager');
  if (problem !== false || !found.ok) {
    klog(io, 'F', 'main.go:74', problem || (found.ok ? '' : found.error));
    io.exit(255);
    return;
  }
  klog(io, 'I', 'controllermanager.go:168', `Version: ${MODELLED_RELEASE}.0`);
  me.client = createApiClient(found.config, flagInt(flags, 'kube-api-qps'), flagInt(flags, 'kube-api-burst'));
  io.listen(flagInt(flags, 'secure-port'));
  if (!flagBool(flags, 'leader-elect')) {
    io.raise({ type: 'LEADER_ELECTED' });
    return;
  }
  const identity = leaderIdentity(io);
  me.election = createElection(flagText(flags, 'leader-elect-resource-name'), identity);
  startElection(me.election, me.client, io);
}

function startControllers({ context: { me, io } }: Args): void {
  if (me.client === undefined || me.flags === undefined) return;
  for (const name of ['cloud-node', 'cloud-node-lifecycle', 'service', 'route'])
    klog(io, 'I', 'controllermanager.go:354', `Started "${name}-controller"`);
  informers.start(me.caches, me.client, io);
  io.setTimer('monitor', flagMs(me.flags, 'node-monitor-period') * 1_000, { type: 'MONITOR' });
  io.raise({ type: 'CHECK_ROUTES' });
}

/** Somebody else may have changed the cloud's route table. */
function checkRoutes({ context }: Args): void {
  const manager = managerOf(context);
  if (manager === undefined || !setsRoutes(manager)) return;
  context.io.setTimer('routes', flagMs(manager.flags, 'route-reconciliation-period') * 1_000, { type: 'CHECK_ROUTES' });
  if (!informers.synced(manager.caches)) return;
  add(manager.queues.routes, ALL_ROUTES);
  startWork(controllers, manager);
}

function setsRoutes({ flags }: Manager): boolean {
  return flagBool(flags, 'configure-cloud-routes') && flagBool(flags, 'allocate-node-cidrs');
}

function onLeaderLost({ context: { io } }: Args): void {
  klog(io, 'F', 'controllermanager.go:297', 'leaderelection lost');
  io.exit(255);
}

function managerOf({ me, io }: Ctx): Manager | undefined {
  const { client, flags } = me;
  return client === undefined || flags === undefined ? undefined : { ...me, io, client, flags };
}

function monitor({ context }: Args): void {
  const manager = managerOf(context);
  if (manager === undefined) return;
  context.io.setTimer('monitor', flagMs(manager.flags, 'node-monitor-period') * 1_000, { type: 'MONITOR' });
  if (!informers.synced(manager.caches)) return;
  for (const name of nodesToCheck(manager)) add(manager.queues.lifecycle, name);
  startWork(controllers, manager);
}

function work({ context, event }: ActionArgs<CloudControllerManager, ManagerEvent>): void {
  const { me, io } = context;
  const manager = managerOf(context);
  if (event.type === 'SIGTERM') io.exit(0);
  if (manager === undefined || handleApiClientEvent(manager.client, io, event)) return;
  if (event.type === 'REQUEST') {
    io.reply(event.call, { status: 200, body: 'ok' });
    return;
  }
  if (me.election !== undefined && electionEvent(me.election, manager.client, io, event)) return;
  if (Object.values(me.recorders).some((recorder) => eventRecorderEvent(recorder, event))) return;
  if (event.type === WORK_DUE) add(me.queues[event.queue], event.key);
  else if (!workEvent(controllers, manager, event))
    informers.event(me.caches, manager.client, io, event, (...change) => onChange(manager, ...change));
  if (!informers.synced(me.caches)) return;
  for (const key of servicesWithStaleNodes(manager)) add(me.queues.hosts, key);
  startWork(controllers, manager);
}

function onChange(manager: Manager, ...[name, delta]: Change<Watched>): void {
  const { queues, backends } = manager;
  const { type, key } = delta;
  if (name === 'services') {
    if (type === 'deleted') backends.delete(key);
    else if (needsSync(delta.object, delta.old)) add(queues.services, key);
    return;
  }
  if (type !== 'deleted') add(queues.nodes, key);
  const hasNewRange = type !== 'updated' || delta.old?.spec?.podCIDR !== delta.object.spec?.podCIDR;
  if (hasNewRange && setsRoutes(manager)) add(queues.routes, ALL_ROUTES);
}
