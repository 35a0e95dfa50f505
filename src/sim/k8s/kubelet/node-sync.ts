/**
 * Keeps the Node object up to date: registers it once, reports its status after a change or every five minutes, and renews its Lease every ten seconds.
 * @source pkg/kubelet/kubelet_node_status.go, staging/src/k8s.io/component-helpers/apimachinery/lease/controller.go
 */

import type { ReplyEvent } from '../../kernel/events.ts';
import type { Io } from '../../kernel/io.ts';
import { formatMicroTime, formatTime } from '../../lib/time/time.ts';
import { MILLISECOND, SECOND } from '../../lib/units.ts';
import { quantityValue } from '../api/quantity.ts';
import type { Condition, KubeObject, Node } from '../api/types.ts';
import { apiRequest, readReply } from '../client/api-client.ts';
import { klog } from '../client/klog.ts';
import { hasDiskPressure } from './eviction.ts';
import type { KubeletMemory } from './memory.ts';
import {
  extendedResources,
  initialNode,
  nodeCapacity,
  nodeConditions,
  nodeStatus,
  PLATFORM_LABELS,
} from './node-status.ts';
import { recordNodeEvent } from './record.ts';
import { setTimer } from './timers.ts';

export interface NodeTag {
  readonly for: 'node';
  readonly node: 'register' | 'existing' | 'status' | 'lease-get' | 'lease-write';
}

const MAX_REGISTER_RETRY_MS = 7_000;
const LEASES = '/apis/coordination.k8s.io/v1/namespaces/kube-node-lease/leases';
const LEASE_TIMEOUT_MS = 10_000;

/** Retries until the API server accepts the node. */
export function registerNode(me: KubeletMemory, io: Io): void {
  if (me.client === undefined || me.registered || me.registering || me.config?.registerNode === false) return;
  if (me.runtimeConditions.length === 0) return;
  me.registering = true;
  if (me.registerFailures === 0)
    klog(io, 'I', 'kubelet_node_status.go:75', `"Attempting to register node" node="${me.config?.nodeName}"`);
  const body = initialNode(me, nodeStatus(me, computeConditions(me, io)));
  apiRequest(me.client, io, { method: 'POST', path: '/api/v1/nodes', body }, tagOf('register'), 10_000);
}

/** Computes the node's status, and reports it if it changed or the last report is too old. */
export function syncNodeStatus(me: KubeletMemory, io: Io): void {
  // With --register-node=false, the kubelet does not create its Node. It reports its status once the Node exists.
  if (!me.registered && me.config?.registerNode === false && me.node !== undefined) {
    me.registered = true;
    adoptConditions(me, me.node);
  }
  const conditions = computeConditions(me, io);
  if (!me.registered) {
    registerNode(me, io);
    return;
  }
  recordCordon(me, io);
  // The only parts of a node's status that change: conditions, images, runtime handlers and extended resources.
  const extended = extendedResources(me);
  let text = `${me.imagesVersion} ${me.runtimeHandlers.join()} ${JSON.stringify(extended)}`;
  for (const { status, reason, message } of conditions) text += `|${status} ${reason} ${message}`;
  for (const volume of me.volumesInUse) text += `|${volume}`;
  const isOld = io.wallMs() - me.sentNodeStatusMs >= (me.config?.statusReportMs ?? 300_000);
  const updateMs = me.config?.statusUpdateMs ?? 0;
  // A period that is longer than a round holds changes back. A node that is not Ready yet does not wait for it.
  if (
    updateMs * MILLISECOND > NODE_PERIOD_US &&
    me.sentNodeStatus.includes('KubeletReady') &&
    io.wallMs() - me.sentNodeStatusMs < updateMs
  )
    return;
  const isKnown = text === me.sentNodeStatus && isSeen(me, conditions) && !isOverwritten(me);
  if ((isKnown && !isOld) || me.client === undefined || me.writingStatus) return;
  const gone = Object.keys(extendedResources(me, 'allocatable')).filter((name) => extended[name] === undefined);
  const known = nodeStatus(me, conditions);
  const allocatable = { ...known.allocatable, ...Object.fromEntries(gone.map((name) => [name, null])) };
  // A merge would confuse addresses of the same type. @source component-helpers/node/util/status.go fixupPatchForNodeStatusAddresses
  const isDualStack = (me.config?.nodeIps.length ?? 0) > 1;
  const addresses = isDualStack ? [...(known.addresses ?? []), { $patch: 'replace' }] : known.addresses;
  const status = { ...known, addresses, allocatable };
  const body = { ...(lacksLabels(me) && { metadata: { labels: PLATFORM_LABELS } }), status };
  me.writingStatus = true;
  me.pendingNodeStatus = text;
  const path = `/api/v1/nodes/${me.config?.nodeName}/status`;
  apiRequest(
    me.client,
    io,
    { method: 'PATCH', path, body, contentType: 'application/strategic-merge-patch+json' },
    tagOf('status'),
    10_000,
  );
}

/** Whether the API shows the conditions that the kubelet reported. The node controller sets them to Unknown when reports stop. */
function isSeen(me: KubeletMemory, conditions: readonly Condition[]): boolean {
  const seen = me.node?.status?.conditions;
  if (seen === undefined) return true;
  return conditions.every(({ type, status }) => seen.some((other) => other.type === type && other.status === status));
}

/** Whether another client has changed the labels or resources that the kubelet owns. */
function isOverwritten(me: KubeletMemory): boolean {
  const status = me.node?.status;
  if (status === undefined) return false;
  const own = nodeCapacity(me);
  const differs = (['capacity', 'allocatable'] as const).some((list) =>
    Object.entries(own[list]).some(
      ([name, amount]) => quantityValue(status[list]?.[name] ?? 0) !== quantityValue(amount ?? 0),
    ),
  );
  return differs || lacksLabels(me);
}

/** A copied node keeps the platform of the real one, which its pods may select. */
function lacksLabels({ copy, node }: KubeletMemory): boolean {
  if (node === undefined || copy !== undefined) return false;
  return Object.entries(PLATFORM_LABELS).some(([key, value]) => node.metadata.labels?.[key] !== value);
}

function recordCordon(me: KubeletMemory, io: Io): void {
  const isUnschedulable = me.node?.spec?.unschedulable === true;
  if (me.node === undefined || isUnschedulable === (me.wasUnschedulable ?? false)) return;
  me.wasUnschedulable = isUnschedulable;
  const reason = isUnschedulable ? 'NodeNotSchedulable' : 'NodeSchedulable';
  recordNodeEvent(me, io, 'Normal', reason, `Node ${me.config?.nodeName} status is now: ${reason}`);
}

export function renewLease(me: KubeletMemory, io: Io): void {
  const { client, config } = me;
  if (client === undefined || config === undefined || me.leaseBusy || !me.registered) return;
  me.leaseBusy = true;
  const name = config.nodeName;
  const known = me.lease;
  if (known === undefined && me.leaseMissing) {
    const body = leaseOf(me, io, {
      apiVersion: 'coordination.k8s.io/v1',
      kind: 'Lease',
      metadata: { name, namespace: 'kube-node-lease' },
    });
    apiRequest(client, io, { method: 'POST', path: LEASES, body }, tagOf('lease-write'), LEASE_TIMEOUT_MS);
  } else if (known === undefined) {
    apiRequest(client, io, { method: 'GET', path: `${LEASES}/${name}` }, tagOf('lease-get'), LEASE_TIMEOUT_MS);
  } else {
    apiRequest(
      client,
      io,
      { method: 'PUT', path: `${LEASES}/${name}`, body: leaseOf(me, io, known) },
      tagOf('lease-write'),
      LEASE_TIMEOUT_MS,
    );
  }
}

/** Handles a reply about the Node or its Lease, except the one that completes the registration. */
export function handleNodeReply(me: KubeletMemory, io: Io, { node }: NodeTag, event: ReplyEvent): void {
  if (node === 'register' || node === 'existing') registrationFailed(me, io, node, event);
  else if (node === 'status') handleStatusReply(me, io, event);
  else handleLeaseReply(me, io, node, event);
}

function registrationFailed(me: KubeletMemory, io: Io, step: 'register' | 'existing', event: ReplyEvent): void {
  const reply = readReply(event);
  if (reply.ok) return;
  const name = me.config?.nodeName ?? '';
  if (reply.status === 409 && step === 'register' && me.client !== undefined) {
    apiRequest(me.client, io, { method: 'GET', path: `/api/v1/nodes/${name}` }, tagOf('existing'), 10_000);
    return;
  }
  me.registering = false;
  const delayMs = Math.min(MAX_REGISTER_RETRY_MS, 100 * 2 ** Math.min(me.registerFailures++, 10));
  klog(
    io,
    'E',
    'kubelet_node_status.go:107',
    `"Unable to register node with API server" err=${JSON.stringify(reply.error)} node="${name}"`,
  );
  setTimer(io, 'register', delayMs * MILLISECOND, { type: 'REGISTER' });
}

/** Whether this reply says that the Node has been created, or that it was there already. */
export function completesRegistration({ node }: NodeTag, event: ReplyEvent): boolean {
  return (node === 'register' || node === 'existing') && readReply(event).ok;
}

export function recordRegistration(me: KubeletMemory, io: Io, { node }: NodeTag, event: ReplyEvent): void {
  const name = me.config?.nodeName ?? '';
  const reply = readReply<Node>(event);
  me.registering = false;
  me.registered = true;
  me.registerFailures = 0;
  if (node === 'existing' && reply.ok) {
    adoptConditions(me, reply.body);
    klog(io, 'I', 'kubelet_node_status.go:124', `"Node was previously registered" node="${name}"`);
  }
  klog(io, 'I', 'kubelet_node_status.go:78', `"Successfully registered node" node="${name}"`);
  io.note({ kind: 'nodeRegistered', node: name });
}

/** Conditions that do not change keep their transition times. */
function adoptConditions(me: KubeletMemory, { status }: Node): void {
  for (const condition of status?.conditions ?? []) me.nodeConditions.set(condition.type, condition);
}

function handleStatusReply(me: KubeletMemory, io: Io, event: ReplyEvent): void {
  me.writingStatus = false;
  const reply = readReply(event);
  if (reply.ok) {
    me.sentNodeStatus = me.pendingNodeStatus;
    me.sentNodeStatusMs = io.wallMs();
    me.statusFailures = 0;
    return;
  }
  klog(
    io,
    'E',
    'kubelet_node_status.go:549',
    `"Error updating node status, will retry" err=${JSON.stringify(`error getting node "${me.config?.nodeName}": ${reply.error}`)}`,
  );
  if (reply.status === 404) {
    // The Node object was deleted. A kubelet registers its node only when it starts.
    me.sentNodeStatus = '';
    return;
  }
  if (++me.statusFailures < 5) syncNodeStatus(me, io);
  else me.statusFailures = 0;
}

function handleLeaseReply(me: KubeletMemory, io: Io, step: 'lease-get' | 'lease-write', event: ReplyEvent): void {
  me.leaseBusy = false;
  const reply = readReply<KubeObject>(event);
  if (reply.ok) {
    me.lease = reply.body;
    me.leaseMissing = false;
    me.leaseFailures = 0;
    if (step === 'lease-get') renewLease(me, io);
    return;
  }
  me.lease = undefined;
  me.leaseMissing = reply.status === 404;
  me.leaseFailures++;
  if (me.leaseMissing && step === 'lease-get') {
    renewLease(me, io);
    return;
  }
  const intervalMs = Math.min(7_000, 200 * 2 ** Math.min(me.leaseFailures - 1, 6));
  klog(
    io,
    'E',
    'controller.go:145',
    `"Failed to ensure lease exists, will retry" err=${JSON.stringify(reply.error)} interval="${intervalMs < 1_000 ? `${intervalMs}ms` : `${intervalMs / 1_000}s`}"`,
  );
  setTimer(io, 'lease', intervalMs * MILLISECOND, { type: 'RENEW_LEASE' });
}

function leaseOf(me: KubeletMemory, io: Io, known: KubeObject): KubeObject {
  const { node, config } = me;
  const ownerReferences =
    node === undefined
      ? undefined
      : [{ apiVersion: 'v1', kind: 'Node', name: node.metadata.name, uid: node.metadata.uid ?? '' }];
  return {
    ...known,
    metadata: { ...known.metadata, ...(ownerReferences === undefined ? {} : { ownerReferences }) },
    spec: {
      holderIdentity: config?.nodeName,
      leaseDurationSeconds: config?.leaseSeconds ?? 40,
      renewTime: formatMicroTime(io.wallMs() * 1_000 + (io.now % 1_000)),
    },
  };
}

/** Stores the conditions, and records an event when the node becomes Ready or NotReady. */
function computeConditions(me: KubeletMemory, io: Io): Condition[] {
  const conditions = nodeConditions(me, io, hasDiskPressure(me, io));
  recordReboot(me, io);
  for (const condition of conditions) {
    const before = me.nodeConditions.get(condition.type);
    me.nodeConditions.set(condition.type, condition);
    const seen = me.node?.status?.conditions?.find(({ type }) => type === condition.type);
    if (before?.status === condition.status && seen?.status !== 'Unknown') continue;
    const event = CONDITION_EVENTS[condition.type]?.[condition.status === 'True' ? 0 : 1];
    // A kubelet that has just started is not Ready yet, which deserves no event.
    if (event === undefined || (before === undefined && condition.type === 'Ready' && condition.status === 'False'))
      continue;
    klog(
      io,
      'I',
      'kubelet_node_status.go:690',
      `"Recording event message for node" node="${me.config?.nodeName}" event="${event}"`,
    );
    recordNodeEvent(me, io, 'Normal', event, `Node ${me.config?.nodeName} status is now: ${event}`);
    if (condition.type === 'Ready' && condition.status === 'False')
      klog(
        io,
        'I',
        'setters.go:618',
        `"Node became not ready" node="${me.config?.nodeName}" condition=${JSON.stringify({ ...condition, lastHeartbeatTime: formatTime(io.wallMs()) })}`,
      );
  }
  return conditions;
}

/** @source pkg/kubelet/nodestatus/setters.go MachineInfo */
function recordReboot(me: KubeletMemory, io: Io): void {
  const [known, own] = [me.node?.status?.nodeInfo?.bootID, me.machine?.bootId];
  if (!known || known === own || me.hasToldReboot === true || me.copy !== undefined) return;
  me.hasToldReboot = true;
  recordNodeEvent(me, io, 'Warning', 'Rebooted', `Node ${me.config?.nodeName} has been rebooted, boot id: ${own}`);
}

const CONDITION_EVENTS: Readonly<Record<string, readonly [string, string]>> = {
  MemoryPressure: ['NodeHasInsufficientMemory', 'NodeHasSufficientMemory'],
  DiskPressure: ['NodeHasDiskPressure', 'NodeHasNoDiskPressure'],
  PIDPressure: ['NodeHasInsufficientPID', 'NodeHasSufficientPID'],
  Ready: ['NodeReady', 'NodeNotReady'],
};

/** Cached, because thousands of requests carry the same tags. */
const TAGS = new Map<string, NodeTag>();
function tagOf(node: NodeTag['node']): NodeTag {
  let tag = TAGS.get(node);
  if (tag === undefined) {
    tag = Object.freeze({ for: 'node', node });
    TAGS.set(node, tag);
  }
  return tag;
}

export const NODE_PERIOD_US = 10 * SECOND;

/** Time between two rounds, in each of which the kubelet looks at its node. */
export function roundUs(me: KubeletMemory): number {
  return Math.min(NODE_PERIOD_US, (me.config?.statusUpdateMs ?? Infinity) * MILLISECOND, leasePeriodUs(me));
}

function leasePeriodUs({ config }: KubeletMemory): number {
  return ((config?.leaseSeconds ?? 40) * SECOND) / 4;
}

export function renewLeaseIfDue(me: KubeletMemory, io: Io): void {
  if (io.now < (me.leaseDueAt ?? 0)) return;
  if (leasePeriodUs(me) > roundUs(me)) me.leaseDueAt = io.now + leasePeriodUs(me);
  renewLease(me, io);
}
