/** Finds the instances of a statechart in the cluster, and makes a token of each. */

import type { Entry } from '../../../lessons/run/picture-entry.ts';
import {
  ballotOf,
  departuresIn,
  innerMachines,
  pathOfContainer,
  pathOfPod,
  reconcileStateOf,
} from '../../../sim/cluster/observe/instances.ts';
import { memoryOf, workerOfPod } from '../../../sim/cluster/observe/processes.ts';
import { allHostsOf, type KernelState, type Process, type World } from '../../../sim/cluster/world.ts';
import type { Pod } from '../../../sim/k8s/api/types.ts';
import { memoizeLast } from '../../../sim/lib/memoize-last.ts';
import { SECOND } from '../../../sim/lib/units.ts';
import { actingCopy } from '../close-ups/pieces.ts';
import type { Condition, Token } from './chart.ts';
import { chosenKeys, chosenPods, podNames } from './chosen.ts';
import { completed, type Machine, machineOf, withWayIn } from './graph.ts';

export interface Source {
  readonly machine: Machine;
  /** The program that runs the statechart. */
  readonly program: string;
  /** The statechart is not the program's own, but runs inside it. */
  readonly isInner: boolean;
  /** Those that moved last come first. */
  tokens(): Token[];
}

/** Of older transitions, only an instance's last one is shown. */
const recentUs = 60 * SECOND;
/** The kubelet keeps the times of starts, but not of transitions. This bonus makes what is still on its way count as the latest. */
const stillMovingMs = 1e13;
const onEveryNode = ['kubelet', 'kube-proxy', 'containerd'];
const onControlPlane = [...onEveryNode, 'etcd', 'kube-apiserver', 'kube-scheduler', 'kube-controller-manager'];

/**
 * @param name     `pod`, `container`, `reconcile`, or a program
 * @param entries  of `picture`; they choose the pods and the workloads
 * @param cluster  the second cluster, if the program's copies there are meant
 */
export function sourceOf(world: World, name: string, entries: readonly Entry[], cluster?: string): Source | undefined {
  if (name === 'pod' || name === 'container') {
    const machine = machineOf(innerMachines[name]);
    const tokens = () =>
      chosenPods(world, entries)
        .flatMap((pod) => podTokens(world, machine, pod))
        .sort(byLastMove);
    return { machine, program: 'kubelet', isInner: true, tokens };
  }
  if (name === 'reconcile') {
    const machine = machineOf(innerMachines.reconcile);
    return {
      machine,
      program: 'kube-controller-manager',
      isInner: true,
      tokens: () => keyTokens(world, machine, entries),
    };
  }
  const found = world.kernel.programs.get(name)?.machine;
  if (!found) return undefined;
  const machine = machineOf(found);
  return { machine, program: name, isInner: false, tokens: () => copyTokens(world, machine, name, cluster) };
}

function byLastMove(a: Token, b: Token): number {
  return (b.movedAt ?? 0) - (a.movedAt ?? 0);
}

function conditionOf({ hosts }: KernelState, host: string, process: Process | undefined): Condition {
  if (process) return process.paused ? 'frozen' : 'running';
  return hosts.get(host)?.powered === false ? 'off' : 'stopped';
}

const lastCopies = memoizeLast<readonly Process[]>();

function copiesOf(state: KernelState, program: string, cluster: string | undefined): readonly Process[] {
  return lastCopies([state, state.nextLife, state.processes.size, program, cluster], () =>
    [...state.processes.values()].filter(
      (each) => each.program === program && state.hosts.get(each.host)?.cluster === cluster,
    ),
  );
}

function copyTokens(world: World, machine: Machine, program: string, cluster: string | undefined): Token[] {
  const { state, trace } = world.kernel;
  const history = departuresIn(trace);
  const copies = copiesOf(state, program, cluster);
  const running = copies.map((copy): Token => {
    const { host } = copy;
    const own = (history.get(copy.id) ?? []).filter(({ atUs }) => atUs >= copy.startedAt);
    const recent = own.filter(({ atUs }, index) => atUs >= world.now - recentUs || index === own.length - 1);
    const path = completed(
      machine,
      [...recent.map(({ from }) => from), copy.state].map((name) => name || machine.initial),
    );
    // A process in a pod is named `NAMESPACE/POD/CONTAINER`.
    const [, pod] = copy.name.split('/');
    const name = copy.ownNetwork && pod ? pod : pod || copy.name === program ? host : `${host}/${copy.name}`;
    const names = name === pod ? podNames(name) : { name };
    return {
      id: name,
      ...names,
      host,
      path,
      condition: conditionOf(state, host, copy),
      movedAt: own.at(-1)?.atUs ?? 0,
      ballot: name === host ? ballotOf(copy) : undefined,
    };
  });
  const present = new Set(copies.flatMap(({ host, ownNetwork }) => (ownNetwork ? [] : host)));
  const absent = allHostsOf(world.spec).flatMap(({ name, role, cluster: own }): Token[] => {
    if (present.has(name) || own !== cluster) return [];
    const isNode = state.hosts.get(name)?.files.has('/var/lib/kubelet/config.yaml');
    const isExpected = isNode && (role === 'controlPlane' ? onControlPlane : onEveryNode).includes(program);
    if (!isExpected && !history.has(`${name}/${program}`)) return [];
    return [{ id: name, name, host: name, path: [], condition: conditionOf(state, name, undefined) }];
  });
  return [...running.sort(byLastMove), ...absent];
}

/** A pod's statecharts are in the memory of its kubelet. Without the kubelet they are gone, even if the containers still run. */
function podTokens({ kernel: { state } }: World, machine: Machine, pod: Pod): Token[] {
  const {
    metadata: { name, uid: id = name },
    spec: { nodeName: host = '' },
  } = pod;
  const kubelet = state.processes.get(`${host}/kubelet`);
  const token = {
    id,
    ...podNames(name),
    host,
    runner: `${host}/kubelet`,
    condition: conditionOf(state, host, kubelet),
  };
  const worker = workerOfPod(memoryOf(kubelet, 'kubelet'), pod);
  const placed = (path: string[], sinceMs = worker?.startedAtMs ?? 0) => ({
    path: worker?.settled ? path.slice(-1) : withWayIn(machine, path),
    movedAt:
      sinceMs + (['Running', 'Completed', 'Error', 'Terminated'].includes(path.at(-1) ?? '') ? 0 : stillMovingMs),
  });
  if (machine.machine === 'pod') return [{ ...token, path: [], ...(worker && placed(pathOfPod(worker))) }];
  const containers = worker?.containers ?? [...(pod.spec.initContainers ?? []), ...pod.spec.containers];
  return containers.map(({ name: own }, index) => {
    const container = worker?.containers[index];
    return {
      ...token,
      ...(containers.length > 1 && { name: `${token.short}/${own}`, short: own }),
      id: `${id}/${own}`,
      path: [],
      ...(worker && container && placed(pathOfContainer(worker, container), container.current?.startedAtMs)),
    };
  });
}

function keyTokens(world: World, machine: Machine, entries: readonly Entry[]): Token[] {
  const manager = actingCopy(world.kernel.state, 'kube-controller-manager');
  const copies = copiesOf(world.kernel.state, 'kube-controller-manager', undefined);
  const condition = manager?.paused ? 'frozen' : copies.length > 0 ? 'running' : 'stopped';
  return chosenKeys(world, entries).map(({ controller, key, ...names }): Token => {
    const token = {
      id: `${controller}|${key}`,
      ...names,
      ...(manager && { host: manager.host }),
      runner: 'controller manager',
      condition,
    } as const;
    const state = manager && reconcileStateOf(manager.memory, controller, key);
    return { ...token, path: state ? withWayIn(machine, [state]) : [] };
  });
}
