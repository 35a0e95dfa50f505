/** Creates the `ClusterView` of the screens: machines and processes from the simulation, nodes and pods from etcd's store. */

import { createStoreReader } from '../../sim/cluster/observe/changes.ts';
import { clusterStore, type EtcdStore, leaseHolderOf } from '../../sim/cluster/observe/etcd.ts';
import { memoryOf } from '../../sim/cluster/observe/processes.ts';
import { hasOnlyFailed } from '../../sim/cluster/observe/trace.ts';
import { allHostsOf, type KernelState, type Process, type World } from '../../sim/cluster/world.ts';
import { summarizePod } from '../../sim/k8s/api/pods/pod-row.ts';
import type { KubeObject, Node, Pod } from '../../sim/k8s/api/types.ts';
import type { Health } from '../words/health.ts';
import type { ClusterView, LinkView, NodeView, PartView, PodView, TaskView } from './parts-view.ts';

/** Programs shown as parts of a machine, in display order. */
const controlPlaneParts = ['etcd', 'kube-apiserver', 'kube-scheduler', 'kube-controller-manager'];
const nodeParts = ['kubelet', 'kube-proxy', 'containerd'];
const balancerParts = ['haproxy'];

const youngUs = 30_000_000;

/** States of a part that is still starting or temporarily not serving. */
const startingStates =
  /^(starting|waiting\w*|syncing|loading\w*|restoring|registering|connecting|activating|discovering|joining|checkingData|preCandidate|candidate|campaigning|resting|applying)$/;

const noTask: TaskView = { isSecret: false, isOpen: false };

/** Within this time every kubelet has sent at least one request to its API server. */
const answersUs = 5_000_000;

/**
 * Creates a function that returns the current view. Unchanged parts are the same objects as in the previous view.
 * @param taskNow  the lesson's open task, which limits what the view may reveal; none in a sandbox
 */
export function createClusterReader(shown: () => World, taskNow: () => TaskView = () => noTask): () => ClusterView {
  const { secondCluster } = shown().spec;
  const readers = createReaders();
  const secondReaders = createReaders();
  const joinPods = createJoin<PodView>();
  const all = allHostsOf(shown().spec).filter(({ role }) => role !== 'laptop' && role !== 'cloud');
  /** Parts that have run before: if missing, they are down; the others have not started yet. */
  const known = new Set<string>();
  let last: ClusterView | undefined;

  return () => {
    const world = shown();
    const { state } = world.kernel;
    const store = clusterStore(state);
    const secondStore = secondCluster === undefined ? undefined : clusterStore(state, secondCluster);
    const nodes = new Map(
      [...readers.nodes.read(store), ...secondReaders.nodes.read(secondStore)].map((node) => [
        node.metadata.name,
        node,
      ]),
    );
    const running = runningParts(state);
    for (const id of running.keys()) known.add(id);
    const isYoung = nodes.size === 0 || world.now < youngUs;
    const task = taskNow();
    const { isSecret } = task;
    const hosts = all.filter(({ name }) => state.hosts.get(name)?.files.size !== 0);
    const views = hosts.map(({ name, role: ownRole, cluster }, index): NodeView => {
      // The control plane on the map is that of the first cluster.
      const role = cluster !== undefined && ownRole === 'controlPlane' ? 'worker' : ownRole;
      const isPowered = state.hosts.get(name)?.powered !== false;
      // The control plane of a copied managed cluster is no node, so it has no kube-proxy.
      const isHidden = world.spec.copy?.machines.find((machine) => machine.name === name)?.isHidden === true;
      const ownParts = nodeParts.filter((program) => !isHidden || program !== 'kube-proxy');
      const expected =
        role === 'balancer' ? balancerParts : role === 'worker' ? nodeParts : [...controlPlaneParts, ...ownParts];
      // On a bare machine, nothing starts before kubeadm has configured its kubelet.
      const isExpected =
        world.spec.machines !== 'bare' || state.hosts.get(name)?.files.has('/var/lib/kubelet/config.yaml') === true;
      const parts = expected.map((program): PartView => {
        const id = `${name}/${program}`;
        if (isSecret) return { id, name: program, host: name, health: 'unrevealed', state: 'unrevealed' };
        const part = partView(name, program, running.get(id), isPowered, isExpected && (!isYoung || known.has(id)));
        if (program === 'kube-apiserver' && part.health === 'good' && !isYoung && refuses(world, running.get(id)))
          return { ...part, health: 'broken', state: 'refuses', chartState: undefined };
        return { ...part, isLeader: isPowered && leads(program, name, part, store) };
      });
      const health =
        role === 'balancer' || isHidden
          ? balancerHealth(isPowered, isSecret)
          : nodeHealth(nodes.get(name), isPowered || isSecret);
      const view: NodeView = { name, role: role === 'worker' ? 'worker' : 'control-plane', ...health, parts };
      const before = last?.nodes[index];
      return before && isSameNode(before, view) ? before : view;
    });
    const view: ClusterView = {
      name: world.spec.name,
      nodes:
        last?.nodes.length === views.length && views.every((node, index) => node === last?.nodes[index])
          ? last.nodes
          : views,
      pods: isSecret
        ? joinPods(readers.phases.read(store), secondReaders.phases.read(secondStore))
        : joinPods(readers.pods.read(store), secondReaders.pods.read(secondStore)),
      services: readers.services.read(store).length + secondReaders.services.read(secondStore).length,
      links: isSecret ? [] : linksOf(state),
      term: termOf(running),
      task,
    };
    if (!last || !isSameCluster(last, view)) last = view;
    return last;
  };
}

/** What the map shows of one cluster's objects. */
function createReaders() {
  return {
    nodes: createStoreReader('nodes', (object) => object as Node & KubeObject),
    pods: createStoreReader('pods', (object) => podView(object as Pod & KubeObject)),
    phases: createStoreReader('pods', (object) => phaseView(object as Pod & KubeObject)),
    services: createStoreReader('services', (object) => object.metadata.name),
  };
}

/** Joins two lists. While both stay the same, so does the result. */
function createJoin<Item>(): (first: readonly Item[], second: readonly Item[]) => readonly Item[] {
  let last: readonly (readonly Item[])[] = [];
  let joined: readonly Item[] = [];
  return (first, second) => {
    if (second.length === 0) return first;
    if (last[0] !== first || last[1] !== second) joined = [...first, ...second];
    last = [first, second];
    return joined;
  };
}

function isSameNode(a: NodeView, b: NodeView): boolean {
  return (
    a.name === b.name &&
    a.health === b.health &&
    a.state === b.state &&
    a.parts.every((part, index) => {
      const other = b.parts[index];
      return (
        part.state === other?.state &&
        part.chartState === other.chartState &&
        part.health === other.health &&
        part.isLeader === other.isLeader
      );
    })
  );
}

function isSameCluster(a: ClusterView, b: ClusterView): boolean {
  return (
    a.nodes === b.nodes &&
    a.pods === b.pods &&
    a.services === b.services &&
    a.term === b.term &&
    a.task?.isSecret === b.task?.isSecret &&
    a.task?.isOpen === b.task?.isOpen &&
    JSON.stringify(a.links) === JSON.stringify(b.links)
  );
}

/** Whether the part is the etcd leader or holds its program's leader-election lease. */
function leads(program: string, host: string, part: PartView, store: EtcdStore | undefined): boolean {
  if (program === 'etcd') return part.chartState === 'leader';
  if (!store || (program !== 'kube-scheduler' && program !== 'kube-controller-manager')) return false;
  return leaseHolderOf(store, program)?.startsWith(`${host}_`) === true;
}

function termOf(running: ReadonlyMap<string, Process>): number {
  let term = 0;
  for (const process of running.values()) term = Math.max(term, memoryOf(process, 'etcd')?.server?.raft.term ?? 0);
  return term;
}

/** Merges both directions of a network link. */
function linksOf({ network }: KernelState): readonly LinkView[] {
  const links = new Map<string, LinkView>();
  for (const [name, { cut, extraUs, loss }] of network.links) {
    const [from = '', to = ''] = name.split('>');
    const pair = from < to ? `${from}>${to}` : `${to}>${from}`;
    const other = links.get(pair);
    links.set(pair, {
      from,
      to,
      isCut: cut || other?.isCut === true,
      extraMs: Math.max(extraUs / 1_000, other?.extraMs ?? 0),
      loss: Math.max(loss, other?.loss ?? 0),
    });
  }
  return [...links.values()];
}

export function partView(
  host: string,
  program: string,
  process: Process | undefined,
  isPowered: boolean,
  hasBooted: boolean,
): PartView {
  const part = { id: `${host}/${program}`, name: program, host };
  if (!isPowered) return { ...part, health: 'off', state: 'off' };
  if (!process) return { ...part, health: hasBooted ? 'broken' : 'off', state: hasBooted ? 'down' : 'notStarted' };
  if (process.paused) return { ...part, health: 'warning', state: 'frozen' };
  if (process.state === '') return { ...part, health: 'working', state: 'starting' };
  const health = startingStates.test(process.state) ? 'working' : 'good';
  return { ...part, health, state: 'running', chartState: process.state };
}

function balancerHealth(isPowered: boolean, isSecret: boolean): Pick<NodeView, 'health' | 'state'> {
  if (isSecret) return { health: 'unrevealed', state: 'unrevealed' };
  return isPowered ? { health: 'good', state: 'up' } : { health: 'off', state: 'off' };
}

/** Whether a running API server has lost etcd, or has recently answered only with errors. There is always traffic, at least from its kubelet. */
function refuses({ kernel, now }: World, server: Process | undefined): boolean {
  return server?.state === 'storageUnavailable' || hasOnlyFailed(kernel.trace, server?.id, now - answersUs);
}

const shownParts = new Set([...controlPlaneParts, ...nodeParts, ...balancerParts]);

/** The most recently started running process by `host/program`. */
function runningParts(state: KernelState): Map<string, Process> {
  const running = new Map<string, Process>();
  for (const process of state.processes.values()) {
    if (process.exitCode === undefined && !process.ownNetwork && shownParts.has(process.program))
      running.set(`${process.host}/${process.program}`, process);
  }
  return running;
}

export function nodeHealth(node: Node | undefined, isPowered: boolean): Pick<NodeView, 'health' | 'state'> {
  if (!isPowered) return { health: 'off', state: 'off' };
  if (!node) return { health: 'working', state: 'unregistered' };
  const ready = node.status?.conditions?.find((condition) => condition.type === 'Ready')?.status;
  const cordoned = node.spec?.unschedulable === true ? ',SchedulingDisabled' : '';
  if (ready === 'True') return { health: cordoned === '' ? 'good' : 'warning', state: `Ready${cordoned}` };
  return { health: ready === undefined ? 'working' : 'broken', state: `NotReady${cordoned}` };
}

/** The scene asks for every pod once a second. */
const podViews = new WeakMap<Pod, PodView>();

export function podView(pod: Pod): PodView {
  const view = podViews.get(pod) ?? readPod(pod);
  podViews.set(pod, view);
  return view;
}

function readPod(pod: Pod): PodView {
  const { ready, total, status, restarts } = summarizePod(pod);
  return {
    namespace: pod.metadata.namespace ?? '',
    name: pod.metadata.name,
    node: pod.spec?.nodeName ?? '',
    health: podHealth(status, ready === total),
    state: status,
    ready: `${ready}/${total}`,
    restarts,
  };
}

/** A pod's phase without the reason for a problem, so that a lesson's cause is not revealed. */
function phaseView({ metadata, spec, status }: Pod): PodView {
  return {
    namespace: metadata.namespace ?? '',
    name: metadata.name,
    node: spec?.nodeName ?? '',
    health: 'unrevealed',
    state: metadata.deletionTimestamp === undefined ? (status?.phase ?? 'Pending') : 'Terminating',
    ready: '',
    restarts: 0,
  };
}

export function podHealth(status: string, isReady: boolean): Health {
  if (status === 'Running') return isReady ? 'good' : 'working';
  if (status === 'Completed' || status === 'Succeeded') return 'off';
  if (/^(Pending|ContainerCreating|PodInitializing|Init:\d|Terminating|SchedulingGated)/.test(status)) return 'working';
  if (/BackOff|Err|Error|Failed|OOMKilled|Evicted|Invalid|Cannot/.test(status)) return 'broken';
  return 'warning';
}
