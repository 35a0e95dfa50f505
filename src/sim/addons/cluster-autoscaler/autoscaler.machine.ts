/**
 * The cluster autoscaler: asks the cloud for more machines when pods fit no node, and removes nodes that are not needed. Like the real one, it
 * contains the scheduler's code, to try out where pods would run.
 *
 * Every `--scan-interval` the leader reads the cloud's groups and machines, and `loop.ts` decides on scaling up and down. No scan runs while machines
 * are being requested. A node is tainted, then drained, and only then is its machine deleted.
 * @source autoscaler:cluster-autoscaler/main.go
 */

import type { CloudGroup, CloudMachine } from '../../k8s/api/protocols/cloud.ts';
import type { ConfigMap } from '../../k8s/api/types.ts';
import { createApiClient, readReply } from '../../k8s/client/api-client.ts';
import { readCloudReply } from '../../k8s/client/cloud-client.ts';
import { createEventRecorder } from '../../k8s/client/event-recorder.ts';
import { klog } from '../../k8s/client/klog.ts';
import { createElection, type ElectionEvent, startElection } from '../../k8s/client/leader-election.ts';
import { reportUnsimulated } from '../../k8s/client/settings/unsimulated.ts';
import type { ReplyEvent } from '../../kernel/events.ts';
import type { Io } from '../../kernel/io.ts';
import type { Program } from '../../kernel/kernel.ts';
import type { Context } from '../../kernel/run-machine.ts';
import { type ActionArgs, givenByKernel, setup } from '../../kernel/statechart.ts';
import {
  flagBool,
  flagInt,
  flagList,
  flagMs,
  flagText,
  type ParsedFlags,
  parseFlags,
} from '../../lib/flags/flag-table.ts';
import { unsimulatedFlags } from '../../lib/flags/settings.ts';
import { MODELLED_RELEASE } from '../../lib/versions/releases.ts';
import { splitKnownFlags } from '../shared/known-flags.ts';
import { type ContextArgs, clientConfig, clientEvent, type HttpEvent, leaderIdentity } from '../shared/program.ts';
import { onMachineCreated, runOnce, writeStatus } from './loop.ts';
import { type ClusterAutoscaler, callCloud, informers, log, type RunningAutoscaler, type SentTag } from './memory.ts';
import { AUTOSCALER_FLAGS, autoscalerFlags, type GroupLimits, parseGroupLimits } from './options.ts';
import { type DrainEvent, drain, onMachineDeleted, onNodeMarked } from './removal.ts';

type Ctx = Context<ClusterAutoscaler, Io>;
type AutoscalerEvent = HttpEvent<SentTag> | ElectionEvent | { readonly type: 'SCAN' } | DrainEvent;
type Args = ContextArgs<ClusterAutoscaler>;

const NAME = 'cluster-autoscaler';
const PORT = 8085;

const clusterAutoscalerMachine = setup({
  types: {} as { context: Ctx; events: AutoscalerEvent },
  actions: { start, startScanning, scan, work, onLeaderLost },
}).createMachine({
  id: NAME,
  description: 'Adds machines when pods fit on no node, and removes nodes that are not needed.',
  context: givenByKernel,
  initial: 'electing',
  states: {
    electing: {
      description: "Checks its flags and waits until it holds the leader's Lease.",
      entry: 'start',
      on: { LEADER_ELECTED: 'scaling', '*': { actions: 'work' } },
    },
    scaling: {
      description: 'Scans the cluster periodically, and grows or shrinks the node groups.',
      entry: 'startScanning',
      on: { SCAN: { actions: 'scan' }, LEADER_LOST: { actions: 'onLeaderLost' }, '*': { actions: 'work' } },
    },
  },
});

export const clusterAutoscalerProgram: Program = {
  name: NAME,
  cpu: { idleMillis: 2, eventUs: 500 },
  machine: clusterAutoscalerMachine,
  init: ({ args, env }): ClusterAutoscaler => ({
    args,
    env,
    client: undefined,
    flags: undefined,
    limits: [],
    election: undefined,
    caches: informers.create(),
    recorder: createEventRecorder(NAME),
    groups: [],
    machines: [],
    growing: undefined,
    backoffs: new Map(),
    unregistered: new Map(),
    unneeded: new Map(),
    removals: new Map(),
    lastGrowthMs: 0,
    lastRemovalFailureMs: 0,
    transitions: new Map(),
    statusMap: undefined,
  }),
};

function start({ context: { me, io } }: Args): void {
  const { known, others } = splitKnownFlags(autoscalerFlags, me.args);
  const parsed = parseFlags(autoscalerFlags, known);
  if (!parsed.ok) {
    io.log(parsed.error);
    io.exit(2);
    return;
  }
  const { flags } = parsed;
  klog(io, 'I', 'main.go:274', `Cluster Autoscaler ${MODELLED_RELEASE.slice(1)}.0`);
  const limits = flagList(flags, 'nodes').map(parseGroupLimits);
  const problem = problemOf(me, flags, limits);
  const found = clientConfig(io, flagText(flags, 'kubeconfig'), me.env, NAME);
  if (problem !== undefined || !found.ok) {
    klog(io, 'F', 'cloud_provider_builder.go:67', problem ?? (found.ok ? '' : found.error));
    io.exit(255);
    return;
  }
  reportUnsimulated(io, NAME, [...unsimulatedFlags(AUTOSCALER_FLAGS, flags), ...others]);
  me.flags = flags;
  me.limits = limits.filter((each) => typeof each !== 'string');
  // An hour ago, so that a new autoscaler may remove nodes at once.
  me.lastGrowthMs = io.wallMs() - 3_600_000;
  me.lastRemovalFailureMs = me.lastGrowthMs;
  me.client = createApiClient(found.config, flagInt(flags, 'kube-client-qps'), flagInt(flags, 'kube-client-burst'));
  io.listen(PORT);
  if (!flagBool(flags, 'leader-elect')) {
    io.raise({ type: 'LEADER_ELECTED' });
    return;
  }
  const identity = leaderIdentity(io);
  me.election = createElection(flagText(flags, 'leader-elect-resource-name'), identity);
  startElection(me.election, me.client, io);
}

function problemOf(
  { env }: ClusterAutoscaler,
  flags: ParsedFlags,
  limits: readonly (GroupLimits | string)[],
): string | undefined {
  const provider = flagText(flags, 'cloud-provider');
  if (provider !== 'cloud') return `not simulated: --cloud-provider=${provider}, only --cloud-provider=cloud`;
  if ((env['CLOUD_TOKEN'] ?? '') === '')
    return 'Failed to create cloud provider: environment variable CLOUD_TOKEN is required';
  const bad = limits.find((each) => typeof each === 'string');
  return bad === undefined ? undefined : `Failed to create cloud provider: failed to parse node group spec: ${bad}`;
}

function runningOf({ me, io }: Ctx): RunningAutoscaler | undefined {
  const { client, flags } = me;
  return client === undefined || flags === undefined ? undefined : { me, io, client, flags };
}

function startScanning({ context }: Args): void {
  const running = runningOf(context);
  if (running === undefined) return;
  informers.start(context.me.caches, running.client, context.io);
  scan({ context });
}

/** Asks the cloud for its groups and machines, then decides. */
function scan({ context }: Args): void {
  const running = runningOf(context);
  if (running === undefined) return;
  context.io.setTimer('scan', flagMs(running.flags, 'scan-interval') * 1_000, { type: 'SCAN' });
  if (!informers.synced(context.me.caches) || context.me.growing !== undefined) return;
  log(running, 4, 'static_autoscaler.go:290', 'Starting main loop');
  callCloud(running, { method: 'GET', collection: 'groups' }, { kind: 'groups' });
}

function onLeaderLost({ context: { io } }: Args): void {
  klog(io, 'F', 'main.go:362', 'lost master');
  io.exit(255);
}

function work({ context, event }: ActionArgs<ClusterAutoscaler, AutoscalerEvent>): void {
  const running = runningOf(context);
  if (event.type === 'SIGTERM') context.io.exit(0);
  if (running === undefined || clientEvent(informers, context, event)) return;
  if (event.type === 'REQUEST') context.io.reply(event.call, pageAt(event.body.path));
  else if (event.type === 'DRAIN') drain(running, event.node);
  else if (event.type === 'REPLY') onReply(running, event);
}

function pageAt(path = '') {
  return path.startsWith('/metrics')
    ? { status: 501, body: 'not simulated: the metrics of cluster-autoscaler\n' }
    : { status: 200, body: 'OK' };
}

function onReply(running: RunningAutoscaler, event: ReplyEvent<SentTag>): void {
  const { tag } = event;
  const { me } = running;
  const reply = tag.server === 'cloud' ? readCloudReply(event) : readReply(event);
  const error = reply.ok ? undefined : reply.error;
  if (tag.kind === 'groups' || tag.kind === 'machines') {
    if (!reply.ok) {
      log(running, 0, 'static_autoscaler.go:345', `Failed to refresh cloud provider config: ${error}`, 'E');
    } else if (tag.kind === 'groups') {
      me.groups = reply.body as CloudGroup[];
      callCloud(running, { method: 'GET', collection: 'machines' }, { kind: 'machines' });
    } else {
      me.machines = reply.body as CloudMachine[];
      runOnce(running);
    }
  } else if (tag.kind === 'growth') onMachineCreated(running, error);
  else if (tag.kind === 'marked') onNodeMarked(running, tag.node, error);
  else if (tag.kind === 'deleted') onMachineDeleted(running, tag.node, error);
  else if (tag.kind === 'status' || tag.kind === 'statusWritten') onStatusReply(running, tag.kind, reply);
}

function onStatusReply(
  running: RunningAutoscaler,
  kind: 'status' | 'statusWritten',
  reply: { readonly ok: boolean; readonly status?: number; readonly body?: unknown; readonly error?: string },
): void {
  const { me } = running;
  if (reply.ok || (kind === 'status' && reply.status === 404)) {
    me.statusMap = reply.ok ? (reply.body as ConfigMap) : undefined;
    if (kind === 'status') writeStatus(running);
    return;
  }
  const what = kind === 'status' ? 'retrieve status configmap for update' : 'write status configmap';
  log(running, 0, 'status.go:135', `Failed to ${what}: ${reply.error}`, 'E');
}
