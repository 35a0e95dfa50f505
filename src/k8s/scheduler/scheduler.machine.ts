/**
 * kube-scheduler: acquires the leader Lease, then schedules one pod at a time: filters nodes (formerly *predicates*), scores them
 * (*priorities*), assumes and binds the pod; if no node is feasible, preempts or reports why. Models cmd/kube-scheduler and pkg/scheduler.
 */

import type { Io } from '../../kernel/io.ts';
import type { Program } from '../../kernel/kernel.ts';
import type { KernelEvent } from '../../kernel/queue.ts';
import type { Context } from '../../kernel/run-machine.ts';
import { givenByKernel, setup } from '../../kernel/statechart.ts';
import { SECOND } from '../../lib/units.ts';
import { apiClientEvent, readReply } from '../client/api-client.ts';
import { referenceTo } from '../client/event-recorder.ts';
import { klog } from '../client/klog.ts';
import { electionEvent, startElection } from '../client/leader-election.ts';
import { accessEvent } from '../client/metrics-access.ts';
import { recordSeriesEvent, seriesRecorderEvent } from '../client/series-recorder.ts';
import {
  assumeAndBind,
  BIND_TIMEOUT,
  type BindTag,
  bindTimedOut,
  claimChanged,
  handleBindingReply,
} from './binding.ts';
import { informers } from './cache/caches.ts';
import { newClusterCache } from './cache/cluster-cache.ts';
import { recordDecision } from './decision-record.ts';
import { schedulerHelp } from './help.ts';
import { cycleOf, profileOf, queueContext, type Scheduler } from './memory.ts';
import { schedulerMetrics } from './metrics.ts';
import { handleDelta } from './queue/event-handlers.ts';
import {
  FLUSH_PERIOD,
  flushBackoff,
  flushLeftovers,
  hasPod,
  newSchedulingQueue,
  takePod,
} from './queue/scheduling-queue.ts';
import { numFeasibleNodesToFind, schedulePod } from './schedule-pod.ts';
import { failScheduling, handleVictimReply, preempt, type VictimTag } from './scheduling-failure.ts';
import { answerHealth, releaseLease } from './serving.ts';
import { startUp } from './startup.ts';

type Ctx = Context<Scheduler, Io>;
type Args = { context: Ctx; event: KernelEvent };

const BACKOFF_OVER = 'BACKOFF_OVER';
const FLUSH = 'FLUSH_UNSCHEDULABLE';
const LEASE_RELEASED = 'LEASE_RELEASED';

export const schedulerMachine = setup({
  types: {} as { context: Ctx; events: KernelEvent },
  actions: {
    readFlags: ({ context: { me, io } }) => startUp(me, io),
    fillCaches: ({ context: { me, io } }) => {
      klog(io, 'I', 'server.go:175', '"Starting Kubernetes Scheduler" version="v1.36.2"');
      if (me.freeClient !== undefined) informers.start(me.caches, me.freeClient, io);
    },
    startElecting: ({ context: { me, io } }) => {
      if (me.election === undefined || me.freeClient === undefined) return;
      const lock = `lock="${me.election.namespace}/${me.election.name}"`;
      klog(io, 'I', 'leaderelection.go:258', `"Attempting to acquire leader lease..." ${lock}`);
      startElection(me.election, me.freeClient, io);
    },
    elected: ({ context: { me, io } }) => {
      const lock = `lock="${me.election?.namespace}/${me.election?.name}"`;
      klog(io, 'I', 'leaderelection.go:272', `"Successfully acquired lease" ${lock}`);
    },
    leaderLost: ({ context: { io } }) => {
      klog(io, 'E', 'server.go:316', '"Leaderelection lost"');
      io.exit(1);
    },
    takeAndFilter,
    bind: ({ context: { me, io } }) => {
      const { current } = me;
      me.current = undefined;
      if (current?.decision !== undefined) assumeAndBind(me, io, current.pod, current.decision);
      setTimers(me, io);
    },
    giveUp,
    work,
    terminate: ({ context: { me, io } }) => {
      klog(io, 'I', 'server.go:313', '"Requested to terminate, exiting"');
      if (!releaseLease(me, io)) io.exit(0);
      else io.setTimer('release', SECOND, { type: LEASE_RELEASED });
    },
    exit: ({ context: { io } }) => io.exit(0),
  },
  guards: {
    hasStarted: ({ context: { me } }) => me.client !== undefined,
    isSynced: ({ context: { me } }) => informers.synced(me.caches),
    isSyncedAlone: ({ context: { me } }) => me.election === undefined && informers.synced(me.caches),
    hasPod: ({ context: { me } }) => hasPod(me.queue),
    nothingToDo: ({ context: { me } }) => me.current?.decision === undefined,
    fitsSomewhere: ({ context: { me } }) => me.current?.decision?.node !== '',
  },
  delays: {
    /** Duration in milliseconds: 0.25 ms plus 3 µs per node. */
    filtering: ({ context: { me } }) => 0.25 + 0.003 * (me.current?.decision?.processed ?? 0),
    scoring: ({ context: { me } }) => 0.1 + 0.003 * (me.current?.decision?.feasible.length ?? 0),
  },
}).createMachine({
  id: 'kube-scheduler',
  context: givenByKernel,
  initial: 'starting',
  on: {
    LEADER_LOST: { actions: 'leaderLost' },
    SIGTERM: { actions: 'terminate' },
    [LEASE_RELEASED]: { actions: 'exit' },
    '*': { actions: 'work' },
  },
  states: {
    starting: { entry: 'readFlags', always: { guard: 'hasStarted', target: 'syncing' } },
    /** The initial lists are in progress. */
    syncing: {
      entry: 'fillCaches',
      always: [
        { guard: 'isSyncedAlone', target: 'idle' },
        { guard: 'isSynced', target: 'standby' },
      ],
    },
    /** Keeps caches and queue up to date while another instance is the leader or the API server does not respond. */
    standby: { entry: 'startElecting', on: { LEADER_ELECTED: { target: 'idle', actions: 'elected' } } },
    /** No pod to schedule. */
    idle: { always: { guard: 'hasPod', target: 'filtering' } },
    /** Predicates: finds the feasible nodes. */
    filtering: {
      entry: 'takeAndFilter',
      after: {
        filtering: [
          { guard: 'nothingToDo', target: 'idle' },
          { guard: 'fitsSomewhere', target: 'scoring' },
          { target: 'preempting' },
        ],
      },
    },
    /** Priorities: scores the feasible nodes. */
    scoring: { after: { scoring: 'binding' } },
    /** Assumes the pod and binds it in the background, while the next pod is scheduled. */
    binding: { entry: 'bind', always: 'idle' },
    /** No node is feasible: preempts victims if that helps, and requeues the pod. */
    preempting: { entry: 'giveUp', always: 'idle' },
  },
});

export const schedulerProgram: Program = {
  name: 'kube-scheduler',
  help: schedulerHelp,
  cpu: { idleMillis: 2, eventUs: 700 },
  machine: schedulerMachine,
  init: (start): Scheduler => ({
    args: start.args,
    env: start.env,
    settings: undefined,
    client: undefined,
    freeClient: undefined,
    election: undefined,
    caches: informers.create(),
    cluster: newClusterCache(),
    queue: newSchedulingQueue(SECOND, 10 * SECOND, 300 * SECOND),
    current: undefined,
    assumed: new Set(),
    bindings: new Map(),
    preemptions: new Map(),
    recorders: new Map(),
    startIndex: 0,
    backoffTimerUs: 0,
    flushTimerIsSet: false,
    decisions: [],
    counts: { attempts: 0, results: new Map() },
  }),
};

/** Makes the whole scheduling decision at once; the following states only model its duration and carry it out. */
function takeAndFilter({ context: { me, io } }: Args): void {
  const pod = takePod(me.queue);
  me.current = undefined;
  const profile = pod === undefined ? undefined : profileOf(me, pod.info);
  if (pod === undefined || profile === undefined || me.settings === undefined) return;
  if (me.assumed.has(pod.key)) return;
  if (pod.info.pod.metadata.deletionTimestamp) {
    const recorder = me.recorders.get(profile.schedulerName);
    const note = `skip schedule deleting pod: ${pod.info.name}`;
    if (recorder === undefined || me.freeClient === undefined) return;
    const happening = { type: 'Warning', reason: 'FailedScheduling', action: 'Scheduling', note } as const;
    recordSeriesEvent(recorder, me.freeClient, io, referenceTo(pod.info.pod), happening);
    return;
  }
  const nodeCount = me.cluster.nodes.size;
  const percentage = profile.percentageOfNodesToScore ?? me.settings.configuration.percentageOfNodesToScore;
  const search = { startIndex: me.startIndex, enough: numFeasibleNodesToFind(nodeCount, percentage) };
  const decision = schedulePod(profile, cycleOf(me, io), pod.info, search);
  me.counts.attempts++;
  if (nodeCount > 0) me.startIndex = (me.startIndex + decision.processed) % nodeCount;
  recordDecision(me.decisions, io.now, pod, decision);
  me.current = { pod, decision, events: [] };
}

function giveUp({ context: { me, io } }: Args): void {
  const { current } = me;
  me.current = undefined;
  if (current?.decision === undefined) return;
  const { pod, decision, events } = current;
  preempt(me, io, pod.info, decision);
  failScheduling(me, io, pod, {
    message: decision.message,
    reason: decision.reason === 'SchedulerError' ? 'SchedulerError' : 'Unschedulable',
    rejectors: [...decision.rejectors],
    nominatedNode: decision.nominatedNode,
    meanwhile: events,
  });
  setTimers(me, io);
}

/** Handles every event that does not change the state: replies, watch events, timers, health probes. */
function work({ context: { me, io }, event }: Args): void {
  if (event.type === 'REQUEST') {
    answerHealth(me, io, event);
    return;
  }
  const { client, freeClient, election } = me;
  if (client === undefined || freeClient === undefined || apiClientEvent(client, io, event)) return;
  if (accessEvent(freeClient, io, event, () => schedulerMetrics(me, io))) return;
  if (election !== undefined && electionEvent(election, freeClient, io, event)) return;
  const handled = informers.event(me.caches, freeClient, io, event, (name, delta) => {
    handleDelta(me, io, name, delta);
    if (name === 'persistentvolumeclaims') claimChanged(me, io, delta.key);
  });
  if (!handled) handleReply(me, io, event);
  setTimers(me, io);
}

function handleReply(me: Scheduler, io: Io, event: KernelEvent): void {
  switch (event.type) {
    case 'REPLY': {
      for (const recorder of me.recorders.values()) if (seriesRecorderEvent(recorder, event)) return;
      const tag = event['tag'] as BindTag | VictimTag | { readonly scheduler?: 'status' | 'release' } | undefined;
      switch (tag?.scheduler) {
        case 'bind':
        case 'volume':
          handleBindingReply(me, io, tag, readReply(event));
          return;
        case 'victim-condition':
        case 'victim-delete':
          handleVictimReply(me, io, tag, readReply(event));
          return;
        case 'release':
          io.exit(0);
      }
      return;
    }
    case BIND_TIMEOUT:
      bindTimedOut(me, io, String(event['key']));
      return;
    case BACKOFF_OVER:
      me.backoffTimerUs = 0;
      return;
    case FLUSH:
      me.flushTimerIsSet = false;
      flushLeftovers(me.queue, queueContext(me, io));
  }
}

/** Moves pods whose back-off has expired to activeQ, and sets timers only while pods are waiting. */
function setTimers(me: Scheduler, io: Io): void {
  const { queue } = me;
  if (queue.backoff.items.length > 0 || queue.errorBackoff.items.length > 0) {
    const next = flushBackoff(queue, io.now);
    if (next !== undefined && (me.backoffTimerUs === 0 || next < me.backoffTimerUs)) {
      me.backoffTimerUs = next;
      io.setTimer('backoff', next - io.now, { type: BACKOFF_OVER });
    }
  }
  if (queue.unschedulable.size > 0 && !me.flushTimerIsSet) {
    me.flushTimerIsSet = true;
    io.setTimer('flush', FLUSH_PERIOD, { type: FLUSH });
  }
}
