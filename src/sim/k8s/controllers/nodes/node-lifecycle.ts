/**
 * Node lifecycle controller: marks nodes without heartbeats Unknown (node-health.ts) and turns node conditions into taints. The NoExecute
 * taints cause evictions (taint-eviction.ts) at the rate that node-zones.ts sets. Models
 * pkg/controller/nodelifecycle/node_lifecycle_controller.go.
 */
import { goQuote } from '../../../lib/go-quote.ts';
import { formatTime } from '../../../lib/time/time.ts';
import type { Node, Taint } from '../../api/types.ts';
import {
  defineController,
  type EventSpec,
  NOTHING_TO_DO,
  type ReconcileResult,
  type View,
  type Write,
} from '../controller.ts';
import { objectPath } from '../resources.ts';
import { checkLeases, type LeaseChecks } from './lease-checks.ts';
import { type Heartbeat, isSilent, markNotReady, markUnknown, readyOf } from './node-health.ts';
import { takeDueNodes, updateZones, type Zones, zoneNamed, zoneOf } from './node-zones.ts';

interface Own {
  readonly heartbeats: Map<string, Heartbeat>;
  readonly leaseChecks: LeaseChecks;
  /** Nodes with a RegisteredNode event: name → uid. */
  readonly known: Map<string, string>;
  readonly zones: Zones;
  /** Nodes whose NoExecute taint is to be added or removed when the node is reconciled. */
  readonly due: Map<string, 'taint' | 'clear'>;
}

const MONITOR = '(monitor)';
const EVICT = '(zone)';
const MARK = '(pods of)';
const POD = '(pod)';
const NOT_READY = 'node.kubernetes.io/not-ready';
const UNREACHABLE = 'node.kubernetes.io/unreachable';
const UNSCHEDULABLE = 'node.kubernetes.io/unschedulable';
const NO_SCHEDULE: Readonly<Record<string, Readonly<Record<string, string>>>> = {
  Ready: { False: NOT_READY, Unknown: UNREACHABLE },
  MemoryPressure: { True: 'node.kubernetes.io/memory-pressure' },
  DiskPressure: { True: 'node.kubernetes.io/disk-pressure' },
  NetworkUnavailable: { True: 'node.kubernetes.io/network-unavailable' },
  PIDPressure: { True: 'node.kubernetes.io/pid-pressure' },
};
const OURS: ReadonlySet<string> = new Set([
  UNSCHEDULABLE,
  ...Object.values(NO_SCHEDULE).flatMap((keys) => Object.values(keys)),
]);
const SKIPPING = '"Update health of Node from Controller error, Skipping - no pods will be evicted"';
const EXCLUDED = 'node.kubernetes.io/exclude-disruption';
/** Deprecated labels that mirror the current ones. */
const LABELS = [
  ['kubernetes.io/os', 'beta.kubernetes.io/os'],
  ['kubernetes.io/arch', 'beta.kubernetes.io/arch'],
] as const;

export const nodeLifecycleController = defineController({
  name: 'node-lifecycle-controller',
  account: 'node-controller',
  eventSource: 'node-controller',
  watches: ['nodes', 'leases', 'pods'],
  workers: 8,
  keysOf({ resource, key, type, object, old }, view) {
    if (resource === 'nodes') return [key];
    if (resource !== 'pods' || type === 'deleted') return [];
    // A pod was assigned to a node that is not ready.
    const node = object.spec.nodeName ?? '';
    if (node === '' || old?.spec.nodeName === node) return [];
    const ready = readyOf(view.get('nodes', node) ?? NO_NODE);
    return ready === undefined || ready.status === 'True' ? [] : [POD + key];
  },
  every: { periodMs: 5_000, flag: 'node-monitor-period', keys: () => [MONITOR] },
  createOwn: (): Own => ({
    heartbeats: new Map(),
    leaseChecks: { asked: '', doubts: new Map() },
    known: new Map(),
    zones: new Map(),
    due: new Map(),
  }),
  reconcile(key, view) {
    if (key === MONITOR) return monitor(view);
    if (key.startsWith(EVICT)) return evict(key.slice(EVICT.length), view);
    if (key.startsWith(MARK)) return markPodsOfNode(key.slice(MARK.length), view);
    if (key.startsWith(POD)) return markPod(key.slice(POD.length), view);
    return syncNode(key, view);
  },
});

const NO_NODE: Node = Object.freeze({ apiVersion: 'v1', kind: 'Node', metadata: Object.freeze({ name: '' }) });

/** Every node-monitor-period. @source monitorNodeHealth */
function monitor(view: View<Own>): ReconcileResult {
  const { heartbeats, leaseChecks, zones, due } = view.own;
  const writes: Write[] = [];
  const keys: string[] = [];
  const ready = new Map<string, boolean[]>();
  const nodes = [...view.list('nodes')];
  const isNewlySilent = (node: Node) => isSilent(heartbeats, node, view) && readyOf(node)?.status !== 'Unknown';
  const silent = new Set(nodes.filter(isNewlySilent).map(({ metadata }) => metadata.name));
  const read = checkLeases(leaseChecks, [...silent], view);
  if (read !== undefined) return { writes: [], read };
  const events = registrationEvents(nodes, view);
  let error: ReconcileResult['error'];
  for (const node of nodes) {
    const { name, labels } = node.metadata;
    let status = readyOf(node)?.status;
    if (silent.has(name)) {
      const doubt = leaseChecks.doubts.get(name);
      if (doubt !== undefined) {
        error ??= {
          source: 'node_lifecycle_controller.go:741',
          text: `${SKIPPING} err=${goQuote(doubt)} node="${name}"`,
        };
        continue;
      }
      writes.push({ ...markUnknown(node, view), continueOnError: true });
      if (status === 'True') keys.push(MARK + name);
      status = 'Unknown';
    }
    const zone = zoneOf(node);
    if (labels?.[EXCLUDED] === undefined) {
      const known = ready.get(zone);
      if (known === undefined) ready.set(zone, [status === 'True']);
      else known.push(status === 'True');
    }
    if (status === undefined) continue;
    const wanted = status === 'True' ? undefined : status === 'False' ? NOT_READY : UNREACHABLE;
    const waiting = zoneNamed(zones, zone, view).waiting;
    if (wanted === undefined || hasNoExecute(node, wanted)) waiting.delete(name);
    else waiting.add(name);
  }
  const disruption = updateZones(zones, ready, view);
  // All nodes are silent, so our own network is probably at fault: remove the taints now, and restart every grace period once nodes
  // respond.
  if (disruption === 'entered') {
    for (const { metadata } of nodes) {
      due.set(metadata.name, 'clear');
      keys.push(metadata.name);
    }
  }
  if (disruption === 'left') for (const heartbeat of heartbeats.values()) heartbeat.probeMs = view.monotonicMs;
  for (const [name, zone] of zones) if (zone.waiting.size > 0) keys.push(EVICT + name);
  return { writes, events, error, alsoKeys: keys };
}

function registrationEvents(nodes: readonly Node[], view: View<Own>): EventSpec[] {
  const { heartbeats, known } = view.own;
  const events: EventSpec[] = [];
  const say = (name: string, uid: string, reason: string, what: string) =>
    events.push({
      about: { apiVersion: 'v1', kind: 'Node', name, uid },
      type: 'Normal',
      reason,
      message: `Node ${name} event: ${what}`,
    });
  for (const { metadata } of nodes) {
    if (known.has(metadata.name)) continue;
    known.set(metadata.name, metadata.uid ?? '');
    say(metadata.name, metadata.uid ?? '', 'RegisteredNode', `Registered Node ${metadata.name} in Controller`);
  }
  for (const [name, uid] of [...known]) {
    if (view.get('nodes', name) !== undefined) continue;
    known.delete(name);
    heartbeats.delete(name);
    say(name, uid, 'RemovingNode', `Removing Node ${name} from Controller`);
  }
  return events;
}

/** Adds NoExecute taints to as many nodes of a zone as its eviction rate allows. @source doNoExecuteTaintingPass */
function evict(name: string, view: View<Own>): ReconcileResult {
  const zone = view.own.zones.get(name);
  if (zone === undefined) return NOTHING_TO_DO;
  const { nodes, againMs } = takeDueNodes(zone, view.monotonicMs);
  for (const node of nodes) view.own.due.set(node, 'taint');
  return { writes: [], alsoKeys: nodes, requeueAfterMs: againMs };
}

function markPodsOfNode(nodeName: string, view: View): ReconcileResult {
  const node = view.get('nodes', nodeName);
  // Wait until the cache shows the node as not ready; it may have recovered.
  if (node === undefined || readyOf(node)?.status === 'True') return NOTHING_TO_DO;
  return { writes: markNotReady(view.byIndex('pods', 'byNode', nodeName), view) };
}

function markPod(key: string, view: View): ReconcileResult {
  const pod = view.get('pods', key);
  const node = view.get('nodes', pod?.spec.nodeName ?? '');
  const ready = node === undefined ? undefined : readyOf(node);
  if (pod === undefined || ready === undefined || ready.status === 'True') return NOTHING_TO_DO;
  return { writes: markNotReady([pod], view) };
}

/** On each node change: sets the NoSchedule taints from its conditions, and the deprecated labels from the current ones. */
function syncNode(name: string, view: View<Own>): ReconcileResult {
  const node = view.get('nodes', name);
  if (node === undefined) return NOTHING_TO_DO;
  const current = node.spec?.taints ?? [];
  const wanted = noScheduleTaints(node);
  const isWanted = (taint: Taint) => wanted.includes(taint.key);
  let taints = current.filter((taint) => taint.effect !== 'NoSchedule' || !OURS.has(taint.key) || isWanted(taint));
  const timeAdded = formatTime(view.nowMs);
  for (const key of wanted)
    if (!taints.some((taint) => taint.key === key && taint.effect === 'NoSchedule'))
      taints.push({ key, effect: 'NoSchedule', timeAdded });
  taints = noExecute(node, taints, timeAdded, view.own);
  return { writes: [...retaint(node, taints), ...relabel(node)] };
}

/** The NoExecute taint follows the Ready condition, but is added only when the zone's eviction rate allows. */
function noExecute(node: Node, taints: Taint[], timeAdded: string, { due, zones }: Own): Taint[] {
  const { name } = node.metadata;
  const ready = readyOf(node)?.status;
  const left = taints.filter(({ key, effect }) => effect !== 'NoExecute' || (key !== NOT_READY && key !== UNREACHABLE));
  if (ready === 'True' || due.get(name) === 'clear') {
    due.delete(name);
    for (const zone of zones.values()) zone.waiting.delete(name);
    return left;
  }
  if (ready === undefined) return taints;
  const [right, wrong] = ready === 'False' ? [NOT_READY, UNREACHABLE] : [UNREACHABLE, NOT_READY];
  if (hasNoExecute(node, right)) {
    due.delete(name);
    return taints;
  }
  // Switching between not-ready and unreachable needs no second wait.
  const isDue = due.get(name) === 'taint' || hasNoExecute(node, wrong);
  return isDue ? [...left, { key: right, effect: 'NoExecute', timeAdded }] : taints;
}

function noScheduleTaints(node: Node): string[] {
  const keys: string[] = [];
  for (const { type, status } of node.status?.conditions ?? []) {
    const key = NO_SCHEDULE[type]?.[status];
    if (key !== undefined) keys.push(key);
  }
  if (node.spec?.unschedulable === true) keys.push(UNSCHEDULABLE);
  return keys;
}

function hasNoExecute(node: Node, key: string): boolean {
  return node.spec?.taints?.some((taint) => taint.key === key && taint.effect === 'NoExecute') === true;
}

/** Updates the taints if they differ. A conflict is ignored: the change that caused it enqueues the node again. */
function retaint(node: Node, taints: readonly Taint[]): Write[] {
  const current = node.spec?.taints ?? [];
  if (taints.length === current.length && taints.every((taint, i) => taint === current[i])) return [];
  const body = { ...node, spec: { ...node.spec, taints: taints.length === 0 ? undefined : taints } };
  return [{ request: { method: 'PUT', path: objectPath('nodes', node), body }, tolerate: [404, 409] }];
}

function relabel(node: Node): Write[] {
  const labels = node.metadata.labels ?? {};
  const missing = LABELS.filter(([newer, older]) => labels[newer] !== undefined && labels[older] !== labels[newer]);
  if (missing.length === 0) return [];
  const body = { metadata: { labels: Object.fromEntries(missing.map(([newer, older]) => [older, labels[newer]])) } };
  const contentType = 'application/strategic-merge-patch+json';
  return [{ request: { method: 'PATCH', path: objectPath('nodes', node), body, contentType }, tolerate: [404] }];
}
