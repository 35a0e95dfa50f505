/**
 * kube-scheduler: acquires the leader Lease, then schedules one pod at a time: filters nodes (formerly *predicates*), scores them
 * (*priorities*), assumes and binds the pod; if no node is feasible, preempts or reports why. Models cmd/kube-scheduler and pkg/scheduler.
 * The decision and the binding have statecharts of their own (scheduling-cycle.machine.ts, binding-cycle.machine.ts).
 */

import { hasTag, type SystemEvent } from '../../kernel/events.ts';
import type { Io } from '../../kernel/io.ts';
import type { Program } from '../../kernel/kernel.ts';
import type { Context } from '../../kernel/run-machine.ts';
import { type ActionArgs, givenByKernel, setup } from '../../kernel/statechart.ts';
import type { AppRequest } from '../../lib/network/http.ts';
import { SECOND } from '../../lib/units.ts';
import type { KubeObject } from '../api/types.ts';
import { handleApiClientEvent, readReply } from '../client/api-client.ts';
import { referenceTo } from '../client/event-recorder.ts';
import { klog } from '../client/klog.ts';
import { type ElectionEvent, electionEvent, startElection } from '../client/leader-election.ts';
import { accessEvent } from '../client/metrics-access.ts';
import { seriesRecorderEvent } from '../client/series-recorder.ts';
import { imageTagOf, programVersion } from '../client/settings/program-version.ts';
import {
  type BindTimeoutEvent,
  bindingCycleMachine,
  claimChanged,
  handleBindingReply,
  sendToBinding,
  startBinding,
  VOLUMES_FAILED,
} from './binding-cycle.machine.ts';
import { informers } from './cache/caches.ts';
import { newClusterCache } from './cache/cluster-cache.ts';
import { recordDecision } from './decision-record.ts';
import { schedulerHelp } from './help.ts';
import { cycleOf, profileOf, queueContext, recordSchedulerEvent, type Scheduler, type SchedulerTag } from './memory.ts';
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
import { numFeasibleNodesToFind, schedulePod, schedulingCycleMachine } from './scheduling-cycle.machine.ts';
import { failScheduling, handleVictimReply, preempt } from './scheduling-failure.ts';
import { answerHealth, releaseLease } from './serving.ts';
import { startUp } from './startup.ts';

type SchedulerTimer =
  | { readonly type: 'BACKOFF_OVER' }
  | { readonly type: 'FLUSH_UNSCHEDULABLE' }
  | { readonly type: 'LEASE_RELEASED' };
type SchedulerEvent = SystemEvent<unknown, AppRequest> | ElectionEvent | SchedulerTimer | BindTimeoutEvent;
type Args = ActionArgs<Scheduler, SchedulerEvent>;

export const schedulerMachine = setup({
  types: {} as { context: Context<Scheduler, Io>; events: SchedulerEvent },
  actions: {
    readFlags: ({ context: { me, io } }) => startUp(me, io),
    startInformers: ({ context: { me, io } }) => {
      klog(io, 'I', 'server.go:175', `"Starting Kubernetes Scheduler" version="${programVersion(me.imageTag, io)}"`);
      if (me.freeClient !== undefined) informers.start(me.caches, me.freeClient, io);
    },
    campaign: ({ context: { me, io } }) => {
      if (me.election === undefined || me.freeClient === undefined) return;
      const lock = `lock="${me.election.namespace}/${me.election.name}"`;
      klog(io, 'I', 'leaderelection.go:258', `"Attempting to acquire leader lease..." ${lock}`);
      startElection(me.election, me.freeClient, io);
    },
    logElected: ({ context: { me, io } }) => {
      const lock = `lock="${me.election?.namespace}/${me.election?.name}"`;
      klog(io, 'I', 'leaderelection.go:272', `"Successfully acquired lease" ${lock}`);
    },
    exitLeaseLost: ({ context: { io } }) => {
      klog(io, 'E', 'server.go:316', '"Leaderelection lost"');
      io.exit(1);
    },
    scheduleNextPod,
    startBinding: ({ context: { me, io } }) => {
      const { current } = me;
      me.current = undefined;
      if (current !== undefined) startBinding(me, io, current.pod, current.decision);
      setTimers(me, io);
    },
    preemptVictims,
    reportAndRequeue,
    handleEvent,
    terminate: ({ context: { me, io } }) => {
      klog(io, 'I', 'server.go:313', '"Requested to terminate, exiting"');
      if (!releaseLease(me, io)) io.exit(0);
      else io.setTimer('release', SECOND, { type: 'LEASE_RELEASED' } satisfies SchedulerTimer);
    },
    exit: ({ context: { io } }) => io.exit(0),
  },
  guards: {
    hasStarted: ({ context: { me } }) => me.client !== undefined,
    isSynced: ({ context: { me } }) => informers.synced(me.caches),
    isSyncedWithoutElection: ({ context: { me } }) => me.election === undefined && informers.synced(me.caches),
    hasPod: ({ context: { me } }) => hasPod(me.queue),
    isPodSkipped: ({ context: { me } }) => me.current === undefined,
    hasFeasibleNode: ({ context: { me } }) => me.current?.decision.node !== '',
    hasVictims: ({ context: { me } }) => (me.current?.decision.victims.length ?? 0) > 0,
  },
  delays: {
    /** Duration in milliseconds: 0.25 ms plus 3 µs per node. */
    filtering: ({ context: { me } }) => 0.25 + 0.003 * (me.current?.decision.processed ?? 0),
    scoring: ({ context: { me } }) => 0.1 + 0.003 * (me.current?.decision.feasible.length ?? 0),
  },
}).createMachine({
  id: 'kube-scheduler',
  description: 'Assigns pods without a node to nodes, one pod at a time.',
  context: givenByKernel,
  initial: 'starting',
  on: {
    LEADER_LOST: { actions: 'exitLeaseLost' },
    SIGTERM: { actions: 'terminate' },
    LEASE_RELEASED: { actions: 'exit' },
    '*': { actions: 'handleEvent' },
  },
  states: {
    starting: {
      description: 'Reads its flags, its configuration file and its kubeconfig, and exits if one is wrong.',
      entry: 'readFlags',
      always: { guard: 'hasStarted', target: 'syncing' },
    },
    syncing: {
      description: 'Waits until its informers have listed pods, nodes, volumes and all else that the plugins read.',
      entry: 'startInformers',
      always: [
        { guard: 'isSyncedWithoutElection', target: 'idle' },
        { guard: 'isSynced', target: 'standby' },
      ],
    },
    standby: {
      description: 'Tries to acquire the leader Lease, and meanwhile keeps its cache and its queue up to date.',
      entry: 'campaign',
      on: { LEADER_ELECTED: { target: 'idle', actions: 'logElected' } },
    },
    idle: {
      description: 'Waits until the active queue has a pod.',
      always: { guard: 'hasPod', target: 'filtering' },
    },
    filtering: {
      description: 'Takes the pod with the highest priority from the queue, and runs a scheduling cycle for it.',
      entry: 'scheduleNextPod',
      after: {
        filtering: [
          { guard: 'isPodSkipped', target: 'idle' },
          { guard: 'hasFeasibleNode', target: 'scoring' },
          { target: 'unschedulable' },
        ],
      },
    },
    scoring: {
      description: 'Spends the time that the cycle needs to score the feasible nodes.',
      after: { scoring: 'binding' },
    },
    binding: {
      description: 'Starts a binding cycle for the pod, which goes on while the next pod is scheduled.',
      entry: 'startBinding',
      always: 'idle',
    },
    unschedulable: {
      description: 'No node is feasible: reports FailedScheduling, and sets the pod aside until the cluster changes.',
      always: [
        { guard: 'hasVictims', target: 'preempting' },
        { target: 'idle', actions: 'reportAndRequeue' },
      ],
    },
    preempting: {
      description: 'First starts to delete the pods of lower priority that must make room on the nominated node.',
      entry: 'preemptVictims',
      always: { target: 'idle', actions: 'reportAndRequeue' },
    },
  },
});

export const schedulerProgram: Program = {
  name: 'kube-scheduler',
  omitsTls: true,
  needsTls: true,
  help: schedulerHelp,
  cpu: { idleMillis: 2, eventUs: 700 },
  machine: schedulerMachine,
  innerMachines: [schedulingCycleMachine, bindingCycleMachine],
  init: (start): Scheduler => ({
    args: start.args,
    imageTag: imageTagOf(start.config),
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

/** The cycle decides at once, from the cache as it is now. `filtering` and `scoring` then last as long as its work would take. */
function scheduleNextPod({ context: { me, io } }: Args): void {
  const pod = takePod(me.queue);
  me.current = undefined;
  const profile = pod === undefined ? undefined : profileOf(me, pod.info);
  if (pod === undefined || profile === undefined || me.settings === undefined) return;
  if (me.assumed.has(pod.key)) return;
  if (pod.info.pod.metadata.deletionTimestamp) {
    const note = `skip schedule deleting pod: ${pod.info.name}`;
    const event = { type: 'Warning', reason: 'FailedScheduling', action: 'Scheduling', note } as const;
    recordSchedulerEvent(me, io, profile.schedulerName, referenceTo(pod.info.pod), event);
    return;
  }
  const nodeCount = me.cluster.nodes.size;
  const percentage = profile.percentageOfNodesToScore ?? me.settings.configuration.percentageOfNodesToScore;
  const search = { startIndex: me.startIndex, enough: numFeasibleNodesToFind(nodeCount, percentage) };
  const decision = schedulePod(profile, cycleOf(me, io), pod.info, search);
  me.counts.attempts++;
  if (nodeCount > 0) me.startIndex = (me.startIndex + decision.processed) % nodeCount;
  recordDecision(me.decisions, io.now, pod, decision, me.cluster);
  me.current = { pod, decision, events: [] };
}

/** A victim that still waits for its volumes is not deleted: it returns to the queue. */
function preemptVictims({ context: { me, io } }: Args): void {
  const node = me.current?.decision.nominatedNode;
  if (me.current === undefined || !node) return;
  const { pod, decision } = me.current;
  const waiting = decision.victims.filter(({ key }) => me.bindings.get(key)?.state === 'PreBind');
  preempt(
    me,
    io,
    pod.info,
    node,
    decision.victims.filter((victim) => !waiting.includes(victim)),
  );
  for (const victim of waiting) {
    const note = `Preempted by pod ${pod.key} on node ${node} (in kube-scheduler memory).`;
    const event = {
      type: 'Normal',
      reason: 'Preempted',
      action: 'Preempting',
      note,
      related: referenceTo(pod.info.pod),
    } as const;
    recordSchedulerEvent(me, io, pod.info.pod.spec.schedulerName, referenceTo(victim.pod), event);
    sendToBinding(me, io, victim.key, { type: 'FAILED', error: `${VOLUMES_FAILED}: context canceled` });
  }
}

function reportAndRequeue({ context: { me, io } }: Args): void {
  const { current } = me;
  me.current = undefined;
  if (current === undefined) return;
  const { pod, decision, events } = current;
  failScheduling(me, io, pod, {
    message: decision.message,
    reason: decision.reason === 'SchedulerError' ? 'SchedulerError' : 'Unschedulable',
    rejectors: [...decision.rejectors],
    nominatedNode: decision.nominatedNode,
    inFlightEvents: events,
  });
  setTimers(me, io);
}

/** Handles every event that does not change the state: replies, watch events, timers, health probes. */
function handleEvent({ context: { me, io }, event }: Args): void {
  if (event.type === 'REQUEST') {
    answerHealth(me, io, event);
    return;
  }
  const { client, freeClient, election } = me;
  if (client === undefined || freeClient === undefined || handleApiClientEvent(client, io, event)) return;
  if (accessEvent(freeClient, io, event, () => schedulerMetrics(me, io))) return;
  if (election !== undefined && electionEvent(election, freeClient, io, event)) return;
  const handled = informers.event(me.caches, freeClient, io, event, (name, delta) => {
    handleDelta(me, io, name, delta);
    if (name === 'persistentvolumeclaims') claimChanged(me, io, delta.key);
  });
  if (!handled) handleOwnEvent(me, io, event);
  setTimers(me, io);
}

function handleOwnEvent(me: Scheduler, io: Io, event: SchedulerEvent): void {
  switch (event.type) {
    case 'REPLY':
      for (const recorder of me.recorders.values()) if (seriesRecorderEvent(recorder, event)) return;
      handleReply(me, io, event);
      return;
    case 'BIND_TIMEOUT':
      sendToBinding(me, io, event.key, { type: 'TIMED_OUT' });
      return;
    case 'BACKOFF_OVER':
      me.backoffTimerUs = 0;
      return;
    case 'FLUSH_UNSCHEDULABLE':
      me.flushTimerIsSet = false;
      flushLeftovers(me.queue, queueContext(me, io));
  }
}

function handleReply(me: Scheduler, io: Io, event: SchedulerEvent): void {
  if (!hasTag<SchedulerTag>(event, 'scheduler')) return;
  const { tag } = event;
  switch (tag.scheduler) {
    case 'bind':
    case 'volume':
      handleBindingReply(me, io, tag, readReply<KubeObject>(event));
      return;
    case 'victim-condition':
    case 'victim-delete':
      handleVictimReply(me, io, tag, readReply(event));
      return;
    case 'release':
      io.exit(0);
  }
}

/** Moves pods whose back-off has expired to activeQ, and sets timers only while pods are waiting. */
function setTimers(me: Scheduler, io: Io): void {
  const { queue } = me;
  if (queue.backoff.items.length > 0 || queue.errorBackoff.items.length > 0) {
    const next = flushBackoff(queue, io.now);
    if (next !== undefined && (me.backoffTimerUs === 0 || next < me.backoffTimerUs)) {
      me.backoffTimerUs = next;
      io.setTimer('backoff', next - io.now, { type: 'BACKOFF_OVER' } satisfies SchedulerTimer);
    }
  }
  if (queue.unschedulable.size > 0 && !me.flushTimerIsSet) {
    me.flushTimerIsSet = true;
    io.setTimer('flush', FLUSH_PERIOD, { type: 'FLUSH_UNSCHEDULABLE' } satisfies SchedulerTimer);
  }
}
