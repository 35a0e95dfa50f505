/** The state of the scheduler. Plain data. */

import type { Io } from '../../kernel/io.ts';
import type { ParsedFlags } from '../../lib/flags/flag-table.ts';
import { formatTime } from '../../lib/time/time.ts';
import type { Us } from '../../lib/units.ts';
import type { ObjectReference } from '../api/types.ts';
import type { ApiClient } from '../client/api-client.ts';
import type { InformerSet } from '../client/informer.ts';
import type { Election } from '../client/leader-election.ts';
import { recordSeriesEvent, type SeriesEvent, type SeriesRecorder } from '../client/series-recorder.ts';
import type { ClusterCache } from './cache/cluster-cache.ts';
import type { PodInfo } from './cache/node-info.ts';
import { DEFAULT_SCHEDULER_NAME, type Profile, type SchedulerConfiguration } from './configuration.ts';
import type { DecisionRecord } from './decision-record.ts';
import type { Cycle } from './framework.ts';
import type { PodVolumes } from './plugins/volume-binder.ts';
import { pluginsOf } from './profile-plugins.ts';
import type { ClusterEvent } from './queue/cluster-events.ts';
import type { QueueContext, QueuedPod, SchedulingQueue } from './queue/scheduling-queue.ts';
import type { Decision } from './scheduling-cycle.machine.ts';

/** Tags of the scheduler's own requests. `key`, `preemptor` and `victim` are keys of pods. */
export type SchedulerTag = BindTag | VictimTag | { readonly scheduler: 'status' | 'release' };
export type BindTag = { readonly scheduler: 'bind' | 'volume'; readonly key: string };
export type VictimTag = {
  readonly scheduler: 'victim-condition' | 'victim-delete';
  readonly preemptor: string;
  readonly victim: string;
};

/** Parsed flags and configuration. */
export interface SchedulerSettings {
  readonly flags: ParsedFlags;
  readonly configuration: SchedulerConfiguration;
}

/** The pod in the current scheduling cycle. */
export interface InFlight {
  readonly pod: QueuedPod;
  readonly decision: Decision;
  /** Cluster events since the cycle began. */
  readonly events: ClusterEvent[];
}

/** A pod whose binding is in progress; there can be many at a time. */
export interface BindingCycle {
  readonly pod: QueuedPod;
  readonly node: string;
  /** What VolumeBinding has planned for the node. */
  readonly volumes: PodVolumes | undefined;
  /** Claims that must be bound before the pod: `namespace/name`. */
  readonly claims: readonly string[];
  /** Claims to provision, with their resource versions after the node was selected. */
  readonly selected: Map<string, number>;
  /** Writes to volumes and claims without a reply yet. */
  pendingWrites: number;
  /** State of its statechart. */
  state: string;
  /** Why it has failed. */
  error: string;
}

/** Victims being deleted for a pod that waits for their node. */
export interface Preemption {
  readonly node: string;
  readonly schedulerName: string;
  readonly preemptor?: ObjectReference;
  /** By pod key, until the API server has accepted the deletion. */
  readonly victims: Map<string, ObjectReference>;
}

export interface Scheduler {
  readonly args: readonly string[];
  readonly imageTag: string;
  readonly env: Readonly<Record<string, string>>;
  settings: SchedulerSettings | undefined;
  /** Limited by --kube-api-qps: for bindings and status updates. */
  client: ApiClient | undefined;
  /** Not rate-limited: for the Lease, watches and events. */
  freeClient: ApiClient | undefined;
  election: Election | undefined;
  readonly caches: InformerSet;
  readonly cluster: ClusterCache;
  queue: SchedulingQueue;
  current: InFlight | undefined;
  readonly assumed: Set<string>;
  readonly bindings: Map<string, BindingCycle>;
  readonly preemptions: Map<string, Preemption>;
  /** Event recorders by scheduler name. */
  readonly recorders: Map<string, SeriesRecorder>;
  /** Index of the node at which the next cycle starts filtering. */
  startIndex: number;
  /** When the back-off timer fires; 0 = not set. */
  backoffTimerUs: Us;
  flushTimerIsSet: boolean;
  /** The last decisions, oldest first; limited in number. */
  readonly decisions: DecisionRecord[];
  /** For metrics: `results` counts by profile and result, such as `default-scheduler scheduled`. */
  readonly counts: { attempts: number; readonly results: Map<string, number> };
}

/** Records an event in the name of a profile. */
export function recordSchedulerEvent(
  { recorders, freeClient }: Scheduler,
  io: Io,
  schedulerName: string | undefined,
  regarding: ObjectReference,
  event: SeriesEvent,
): void {
  const recorder = recorders.get(schedulerName ?? DEFAULT_SCHEDULER_NAME);
  if (recorder !== undefined && freeClient !== undefined) recordSeriesEvent(recorder, freeClient, io, regarding, event);
}

export function countResult(
  { counts }: Scheduler,
  { pod }: PodInfo,
  result: 'error' | 'scheduled' | 'unschedulable',
): void {
  const key = `${pod.spec.schedulerName ?? DEFAULT_SCHEDULER_NAME} ${result}`;
  counts.results.set(key, (counts.results.get(key) ?? 0) + 1);
}

export function cycleOf(me: Scheduler, io: Io): Cycle {
  const { settings } = me;
  if (settings === undefined) throw new Error('the scheduler has not started');
  return {
    cluster: me.cluster,
    gates: settings.configuration.gates,
    now: formatTime(io.wallMs()),
    random: (below) => Math.floor(io.random() * below),
  };
}

/** The profile for a pod; undefined when another scheduler is responsible. */
export function profileOf(me: Scheduler, pod: PodInfo): Profile | undefined {
  const name = pod.pod.spec.schedulerName ?? DEFAULT_SCHEDULER_NAME;
  return me.settings?.configuration.profiles.find(({ schedulerName }) => schedulerName === name);
}

export function queueContext(me: Scheduler, io: Io): QueueContext {
  const pluginsFor = (pod: PodInfo) => {
    const profile = profileOf(me, pod);
    if (profile === undefined) throw new Error(`pod ${pod.name} is not ours`);
    return pluginsOf(profile);
  };
  return {
    nowUs: io.now,
    cycle: cycleOf(me, io),
    pluginsFor,
    gateOf(pod) {
      for (const plugin of pluginsFor(pod).preEnqueue) {
        if (plugin.preEnqueue?.(pod) !== undefined) return plugin.name;
        // Retrying while its victims are still being deleted would only select more victims.
        if (plugin.name === 'DefaultPreemption' && me.preemptions.has(pod.key)) return plugin.name;
      }
      return '';
    },
  };
}
