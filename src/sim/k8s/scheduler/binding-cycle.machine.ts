/**
 * The binding cycle: assumes the pod on its node, binds its volumes, then writes the binding to the API server. It runs in parallel with
 * the next scheduling cycles. If it fails, the pod is removed from the cache and retried.
 * @source pkg/scheduler/schedule_one.go, pkg/scheduler/framework/plugins/{defaultbinder,volumebinding}
 */

import type { Io } from '../../kernel/io.ts';
import { chartOf, dispatch, NO_TIMERS, start } from '../../kernel/run-machine.ts';
import { givenByKernel, setup } from '../../kernel/statechart.ts';
import { SECOND } from '../../lib/units.ts';
import type { KubeObject, PersistentVolume, PersistentVolumeClaim, Pod } from '../api/types.ts';
import { type ApiReply, apiRequest } from '../client/api-client.ts';
import { referenceTo } from '../client/event-recorder.ts';
import { putPod, unnominate } from './cache/cluster-cache.ts';
import { objectKey, putObject } from './cache/object-cache.ts';
import {
  type BindingCycle,
  type BindTag,
  countResult,
  profileOf,
  recordSchedulerEvent,
  type Scheduler,
} from './memory.ts';
import type { PodVolumes } from './plugins/volume-binder.ts';
import { VOLUME_BINDING, type VolumeBindingArgs, type VolumePlan } from './plugins/volume-binding.ts';
import { forgetAssumed } from './queue/event-handlers.ts';
import type { QueuedPod } from './queue/scheduling-queue.ts';
import type { Decision } from './scheduling-cycle.machine.ts';
import { failScheduling, patchPodStatus } from './scheduling-failure.ts';

interface BindingContext {
  readonly me: Scheduler;
  readonly io: Io;
  readonly binding: BindingCycle;
}

type BindingEvent =
  | { readonly type: 'VOLUME_WRITTEN'; readonly object: KubeObject }
  | { readonly type: 'FAILED'; readonly error: string }
  | { readonly type: 'CLAIM_CHANGED' | 'TIMED_OUT' | 'BOUND' };

type Args = { readonly context: BindingContext };

/** The scheduler's timer for the volumes of the pod with this key. */
export type BindTimeoutEvent = { readonly type: 'BIND_TIMEOUT'; readonly key: string };

const SELECTED_NODE = 'volume.kubernetes.io/selected-node';
export const VOLUMES_FAILED = 'running PreBind plugin "VolumeBinding": binding volumes';

export const bindingCycleMachine = setup({
  types: {} as { context: BindingContext; events: BindingEvent },
  actions: {
    assume,
    bindVolumes,
    bindPod,
    reportScheduled,
    unreserve,
    countWrite: ({ context: { binding }, event }) => {
      if (event.type !== 'VOLUME_WRITTEN') return;
      const { object } = event;
      binding.pendingWrites--;
      if (object.kind === 'PersistentVolumeClaim')
        binding.selected.set(objectKey(object), Number(object.metadata.resourceVersion));
    },
    clearTimeout: ({ context: { io, binding } }) => io.clearTimer(`bind:${binding.pod.key}`),
    recordError: ({ context: { binding }, event }) => {
      binding.error = event.type === 'FAILED' ? event.error : `${VOLUMES_FAILED}: context deadline exceeded`;
    },
    recordReleasedClaim: ({ context }) => {
      const name = claimOf(context.me, releasedClaim(context) ?? '')?.metadata.name;
      context.binding.error = `${VOLUMES_FAILED}: provisioning failed for PVC "${name}"`;
    },
  },
  guards: {
    hasUnboundClaims: ({ context: { binding } }) => binding.claims.length > 0,
    isClaimReleased: ({ context }) => context.binding.pendingWrites === 0 && releasedClaim(context) !== undefined,
    areClaimsBound: ({ context: { me, binding } }) =>
      binding.pendingWrites === 0 && binding.claims.every((key) => isBound(claimOf(me, key))),
  },
}).createMachine({
  id: 'binding-cycle',
  description: 'Carries out the decision for one pod, while the scheduler goes on with other pods.',
  context: givenByKernel,
  initial: 'Reserve',
  states: {
    Reserve: {
      description: 'Assumes the pod: it counts as running on the node before the API server knows.',
      entry: 'assume',
      always: [{ guard: 'hasUnboundClaims', target: 'PreBind' }, { target: 'Bind' }],
    },
    PreBind: {
      description: "Has the pod's claims bound or provisioned for the node, and waits until all are bound.",
      entry: 'bindVolumes',
      exit: 'clearTimeout',
      on: {
        VOLUME_WRITTEN: { actions: 'countWrite' },
        CLAIM_CHANGED: {},
        TIMED_OUT: { target: 'Unreserve', actions: 'recordError' },
        FAILED: { target: 'Unreserve', actions: 'recordError' },
      },
      always: [
        { guard: 'isClaimReleased', target: 'Unreserve', actions: 'recordReleasedClaim' },
        { guard: 'areClaimsBound', target: 'Bind' },
      ],
    },
    Bind: {
      description: "Posts a Binding to the API server, which sets the pod's nodeName.",
      entry: 'bindPod',
      on: { BOUND: 'Bound', FAILED: { target: 'Unreserve', actions: 'recordError' } },
    },
    Bound: { description: 'Records the event Scheduled.', entry: 'reportScheduled' },
    Unreserve: { description: 'Forgets the assumed pod and puts it back into the queue.', entry: 'unreserve' },
  },
});

export function startBinding(me: Scheduler, io: Io, pod: QueuedPod, decision: Decision): void {
  // The pod has been bound by another client in the meantime.
  if (me.cluster.podNodes.has(pod.info.key)) return;
  const volumes = plannedVolumes(decision);
  const binding: BindingCycle = {
    pod,
    node: decision.node,
    volumes,
    claims: claimsOf(volumes),
    selected: new Map(),
    pendingWrites: 0,
    state: '',
    error: '',
  };
  me.bindings.set(pod.info.key, binding);
  start(chartOf(bindingCycleMachine), binding, { me, io, binding }, NO_TIMERS);
}

/** Sends an event to the binding cycle of the pod with this key, if it has one. */
export function sendToBinding(me: Scheduler, io: Io, key: string, event: BindingEvent): void {
  const binding = me.bindings.get(key);
  if (binding !== undefined) dispatch(chartOf(bindingCycleMachine), binding, { me, io, binding }, event, NO_TIMERS);
}

/** Handles the reply to a write of a binding cycle. */
export function handleBindingReply(me: Scheduler, io: Io, tag: BindTag, reply: ApiReply<KubeObject>): void {
  const isBind = tag.scheduler === 'bind';
  if (reply.ok)
    sendToBinding(me, io, tag.key, isBind ? { type: 'BOUND' } : { type: 'VOLUME_WRITTEN', object: reply.body });
  else {
    const plugin = isBind ? 'Bind plugin "DefaultBinder"' : 'PreBind plugin "VolumeBinding"';
    sendToBinding(me, io, tag.key, { type: 'FAILED', error: `running ${plugin}: ${reply.error}` });
  }
}

/** A claim has changed: continues the binding cycles that wait for it. */
export function claimChanged(me: Scheduler, io: Io, claimKey: string): void {
  for (const [key, { claims }] of me.bindings)
    if (claims.includes(claimKey)) sendToBinding(me, io, key, { type: 'CLAIM_CHANGED' });
}

function assume({ context: { me, binding } }: Args): void {
  const { info } = binding.pod;
  const assumed: Pod = { ...info.pod, spec: { ...info.pod.spec, nodeName: binding.node } };
  putPod(me.cluster, Object.freeze({ ...info, pod: assumed }), binding.node);
  me.assumed.add(info.key);
  unnominate(me.cluster, info.key);
}

function bindPod({ context: { me, io, binding } }: Args): void {
  const { info } = binding.pod;
  const { name, uid } = info.pod.metadata;
  const path = `/api/v1/namespaces/${info.namespace}/pods/${name}/binding`;
  const metadata = { name, namespace: info.namespace, uid };
  const body = { apiVersion: 'v1', kind: 'Binding', metadata, target: { kind: 'Node', name: binding.node } };
  const tag: BindTag = { scheduler: 'bind', key: info.key };
  if (me.client !== undefined) apiRequest(me.client, io, { method: 'POST', path, body }, tag);
}

/** Sets claimRef on each chosen volume and the selected node on each claim to provision. */
function bindVolumes({ context: { me, io, binding } }: Args): void {
  const { client } = me;
  const { volumes } = binding;
  if (client === undefined || volumes === undefined) return;
  const { info } = binding.pod;
  const tag: BindTag = { scheduler: 'volume', key: info.key };
  patchPodStatus(me, io, info.pod, undefined, binding.node);
  for (const { claim, volume } of volumes.bindings) {
    const bound = claimVolume(volume, claim);
    putObject(me.cluster.objects, 'PersistentVolume', bound);
    binding.pendingWrites++;
    const path = `/api/v1/persistentvolumes/${volume.metadata.name}`;
    apiRequest(client, io, { method: 'PUT', path, body: bound }, tag);
  }
  for (const { claim } of volumes.provisions) {
    const annotations = { ...claim.metadata.annotations, [SELECTED_NODE]: binding.node };
    const selected: PersistentVolumeClaim = { ...claim, metadata: { ...claim.metadata, annotations } };
    putObject(me.cluster.objects, 'PersistentVolumeClaim', selected);
    binding.pendingWrites++;
    const path = `/api/v1/namespaces/${info.namespace}/persistentvolumeclaims/${claim.metadata.name}`;
    apiRequest(client, io, { method: 'PUT', path, body: selected }, tag);
  }
  const args: VolumeBindingArgs = profileOf(me, info)?.args[VOLUME_BINDING] ?? {};
  const seconds = args.bindTimeoutSeconds ?? 600;
  io.setTimer(`bind:${info.key}`, seconds * SECOND, { type: 'BIND_TIMEOUT', key: info.key } satisfies BindTimeoutEvent);
}

function claimVolume(volume: PersistentVolume, claim: PersistentVolumeClaim): PersistentVolume {
  const { name, namespace, uid, resourceVersion } = claim.metadata;
  const claimRef = { kind: 'PersistentVolumeClaim', namespace, name, uid, apiVersion: 'v1', resourceVersion };
  const annotations = { ...volume.metadata.annotations, 'pv.kubernetes.io/bound-by-controller': 'yes' };
  return { ...volume, metadata: { ...volume.metadata, annotations }, spec: { ...volume.spec, claimRef } };
}

function claimOf({ cluster }: Scheduler, key: string): PersistentVolumeClaim | undefined {
  return cluster.objects.PersistentVolumeClaim.get(key);
}

function isBound(claim: PersistentVolumeClaim | undefined): boolean {
  return (
    Boolean(claim?.spec.volumeName) && claim?.metadata.annotations?.['pv.kubernetes.io/bind-completed'] !== undefined
  );
}

/** Key of a claim from which the provisioner, or a person, has removed the annotation, to have another node selected. */
function releasedClaim({ me, binding }: BindingContext): string | undefined {
  return [...binding.selected].find(([key, version]) => {
    const { annotations, resourceVersion } = claimOf(me, key)?.metadata ?? {};
    return annotations?.[SELECTED_NODE] !== binding.node && Number(resourceVersion) > version;
  })?.[0];
}

function reportScheduled({ context: { me, io, binding } }: Args): void {
  const { info } = binding.pod;
  me.bindings.delete(info.key);
  countResult(me, info, 'scheduled');
  const note = `Successfully assigned ${info.name} to ${binding.node}`;
  const event = { type: 'Normal', reason: 'Scheduled', action: 'Binding', note } as const;
  recordSchedulerEvent(me, io, info.pod.spec.schedulerName, referenceTo(info.pod), event);
}

function unreserve({ context: { me, io, binding } }: Args): void {
  const { pod, error: message } = binding;
  me.bindings.delete(pod.key);
  if (me.assumed.has(pod.key)) forgetAssumed(me, io, pod.info.pod);
  failScheduling(me, io, pod, {
    message,
    reason: 'SchedulerError',
    rejectors: [],
    nominatedNode: '',
    inFlightEvents: [],
  });
}

function plannedVolumes(decision: Decision): PodVolumes | undefined {
  const plan = decision.states.get(VOLUME_BINDING) as VolumePlan | undefined;
  return plan?.byNode.get(decision.node);
}

function claimsOf(volumes: PodVolumes | undefined): string[] {
  if (volumes === undefined) return [];
  return [...volumes.bindings, ...volumes.provisions].map(({ claim }) => objectKey(claim));
}
