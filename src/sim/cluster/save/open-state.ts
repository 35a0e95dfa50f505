/**
 * Starts a cluster from a saved state: restores files, disks and network of every machine, lets the programs in containers continue, and restarts
 * the components as after an update. The clock advances a few seconds until all are connected again.
 */

import { deepFreeze } from '../../kernel/clone.ts';
import { putFile } from '../../kernel/files/disk-files.ts';
import { memoryDirectories } from '../../kernel/files/disks.ts';
import { MOUNTS } from '../../kernel/files/mounts.ts';
import { addHost, createKernel, createKernelState, type Kernel, wallMs } from '../../kernel/kernel.ts';
import { keepLimit } from '../../kernel/limits.ts';
import { createNetwork, impair } from '../../kernel/network/network.ts';
import type { Host, KernelState, LogLine } from '../../kernel/state.ts';
import { handshake } from '../../lib/certificates/certificate.ts';
import { SECOND } from '../../lib/units.ts';
import { UPLINK } from '../../linux/network/host.ts';
import { EDITED_OBJECTS } from '../faults/edit-object.ts';
import { examineSocket, hasMusl, keepSocketOpen, routeConnection } from '../network.ts';
import { changeMachine, startKubeadm } from '../power.ts';
import { programs } from '../programs.ts';
import { allHostsOf } from '../spec/hosts.ts';
import type { ClusterSpec } from '../spec/spec.ts';
import { registryIn } from '../stand-in-images.ts';
import { restoreCountdowns } from './countdowns.ts';
import { etcdDisk } from './etcd-data.ts';
import { resumableExecs } from './execs.ts';
import { restoreKubelet } from './kubelet-data.ts';
import { restoreNetwork } from './network-data.ts';
import { prepareVolumes, restoreNodes } from './node-data.ts';
import { prepareEtcd } from './prepare-etcd.ts';
import { createResumer } from './resume-processes.ts';
import { restoreRuntime, startContainers } from './runtime-data.ts';
import type { SavedHost, SavedState } from './saved-state.ts';

export interface OpenedState {
  readonly state: KernelState;
  /** Programs that have ended, containers whose image this version does not know, programs that have lost their memory, and unfinished hooks. */
  readonly lost: readonly string[];
}

/** Servers on which the others depend; they start first. */
const isServer = (process: string) => /\/(etcd|kube-apiserver)$/.test(process);
/** Time in which shims and systemd have started their processes. */
const START_US = SECOND / 10;
/** Maximum time for the servers to start. */
const PATIENCE_US = 10 * SECOND;
/** Time that a load balancer needs after its start to know which servers are up: three health checks that time out. */
const CHECKS_US = 8.5 * SECOND;
/** Time for the other components to connect. */
const SETTLING_US = 2 * SECOND;

export function openSavedState(spec: ClusterSpec, seed: number, saved: SavedState): OpenedState {
  const image = prepareVolumes(prepareEtcd(saved));
  const { networkUs, jitterUs } = spec.latencies;
  // A different random sequence than the one that generated the existing names and UIDs.
  const state = createKernelState(seed + image.atUs, createNetwork(networkUs, jitterUs), image.startMs ?? spec.startMs);
  state.now = image.atUs;
  state.nextCall = image.nextCall ?? 1;
  const clusters = new Map(allHostsOf(spec).map(({ name, cluster }) => [name, cluster]));
  for (const [name, host] of Object.entries(image.hosts))
    restoreHost(state, addHost(state, name, host.ip, host.zone, clusters.get(name)), host);
  for (const limit of image.limits ?? []) keepLimit(state, { ...limit });
  const resumer = createResumer(image);
  const kernel: Kernel = createKernel(state, programs, {
    route: routeConnection,
    examine: examineSocket,
    keepOpen: keepSocketOpen,
    hasMusl,
    handshake,
    published: registryIn(spec),
    changeMachine: (on, host, change) => changeMachine(on, spec, host, change),
    resume(process) {
      if (process.program === 'kubelet') restoreKubelet(process, image);
      restoreCountdowns(kernel, process, image);
      return resumer.resume(kernel, process);
    },
  });
  const running = [...state.hosts.values()].filter(({ powered }) => powered);
  const [nodes, others] = [true, false].map((isNode) =>
    running.filter(({ name }) => (image.hosts[name]?.runtime !== undefined) === isNode),
  ) as [Host[], Host[]];
  const startUnits = ({ name }: Host) => {
    const config = { units: image.hosts[name]?.units ?? {} };
    kernel.processes.spawn(name, { name: 'systemd', program: 'systemd', args: [], log: 'systemd', config });
  };

  // Links between nodes are cut later, because an API server without etcd still needs its caches.
  const cutLinks = (wanted: (ends: readonly string[]) => boolean) => {
    for (const [name, link] of Object.entries(image.links)) {
      const ends = name.split('>');
      if (wanted(ends)) impair(state.network, ends[0]!, ends[1]!, link);
    }
  };
  const isBetweenNodes = (ends: readonly string[]) => ends.every((end) => image.hosts[end]?.runtime !== undefined);

  // Earlier versions also listed the shims of a cluster that was itself opened from a saved state.
  const lost = running
    .flatMap(({ name }) => image.hosts[name]?.started ?? [])
    .filter((line) => !line.startsWith('containerd-shim '));
  const execs = resumableExecs(kernel, image);
  cutLinks((ends) => !isBetweenNodes(ends));
  others.forEach(startUnits);
  lost.push(...nodes.flatMap((host) => startContainers(kernel, host, execs, isServer)));
  const hasNewBalancer = (program: string) =>
    [...state.listeners.values()].some(({ process }) => process.program === program && !resumer.isResumed(process));
  run(kernel, PATIENCE_US, () => state.now > image.atUs + START_US && areServing(state));
  if (hasNewBalancer('haproxy')) run(kernel, image.atUs + CHECKS_US - state.now, () => false);
  cutLinks(isBetweenNodes);
  const freeze = freezer(kernel, image);
  freeze();
  lost.push(...nodes.flatMap((host) => startContainers(kernel, host, execs, (process) => !isServer(process))));
  nodes.forEach(startUnits);
  if (image.isInitializing === true) startKubeadm(kernel, spec);
  run(kernel, hasNewBalancer('cloud-balancer') ? CHECKS_US : SETTLING_US, () => {
    freeze();
    return false;
  });
  // Restore the logs last, which discards the messages of the restart. Containers that have started since keep theirs.
  for (const host of state.hosts.values()) restoreLogs(state, host, image.hosts[host.name]!);
  // A component that continues does not read its settings again, but it still has them.
  for (const limit of state.limits.values()) {
    const process = limit.setting && state.processes.get(limit.process);
    if (process && resumer.isResumed(process)) keepLimit(state, { ...limit, at: state.now });
  }
  resumer.release(kernel);
  return { state, lost: [...lost, ...resumer.lost(), ...(image.hooks ?? [])] };
}

function restoreHost(state: KernelState, host: Host, image: SavedHost): void {
  host.powered = image.isOff !== true;
  host.clockSkewMs = image.clockSkewMs;
  host.fsyncUs = image.fsyncUs;
  host.diskFull = image.isDiskFull === true;
  for (const [path, bytes] of Object.entries(image.smallDisks ?? {})) host.smallDisks.set(path, bytes);
  for (const [path, file] of Object.entries(image.files)) {
    const [content, modifiedMs, size] = typeof file === 'string' ? [file, 0] : file;
    putFile(host.files, path, Object.freeze({ content, modifiedMs, ...(size !== undefined && { size }) }));
  }
  restoreNodes(host, image);
  restoreLogs(state, host, image);
  if (image.runtime !== undefined) restoreRuntime(host, image.runtime);
  if (image.network !== undefined) restoreNetwork(host, image.network);
  const ipv6 = image.network?.ipv6Interfaces?.[UPLINK];
  if (ipv6 !== undefined) state.hostByIp.set(ipv6, host.name);
  for (const [path, data] of Object.entries(image.etcd ?? {})) host.disks.set(path, etcdDisk(data));
  if (image.mounts !== undefined) host.linux.set(MOUNTS, new Map(Object.entries(deepFreeze(image.mounts))));
  for (const directory of image.tmpfs ?? []) memoryDirectories(host).add(directory);
  host.endedCpuUs = image.cpuUs ?? 0;
  if (image.undoneEdits !== undefined) host.linux.set(EDITED_OBJECTS, new Map(Object.entries(image.undoneEdits)));
}

function restoreLogs(state: KernelState, { name, logs }: Host, image: SavedHost): void {
  const { containers = {}, sandboxes = {} } = image.runtime ?? {};
  const known = new Set(
    Object.values(containers).map(
      ({ sandbox, config }) => `${sandboxes[sandbox]?.config.logDirectory}/${config.logPath}`,
    ),
  );
  for (const log of [...logs.keys()]) if (known.has(log) || !log.startsWith('/var/log/pods/')) logs.delete(log);
  for (const [log, lines] of Object.entries(image.logs)) logs.set(log, lines.map(readLine));

  function readLine(line: string): LogLine {
    const space = line.indexOf(' ');
    const savedUs = Number(line.slice(0, space));
    // A line that was written while the machine's clock was ahead keeps its timestamp, but it has already happened.
    // Subtracting whole milliseconds lets the line be saved again with the same number.
    const at = savedUs - 1_000 * Math.max(0, Math.ceil((savedUs - state.now) / 1_000));
    return Object.freeze({ at, wallMs: wallMs({ ...state, now: savedUs }, name), text: line.slice(space + 1) });
  }
}

/** Pauses or stalls each process again as soon as it has started. */
function freezer({ state, processes }: Kernel, { hosts }: SavedState): () => void {
  const waiting = Object.entries(hosts).flatMap(([host, { frozen = [], stalled = [] }]) => [
    ...frozen.map((name) => ({ id: `${host}/${name}`, act: processes.pause })),
    ...stalled.map((name) => ({ id: `${host}/${name}`, act: (id: string) => processes.stall(id, true) })),
  ]);
  return () => {
    for (const [index, { id, act }] of waiting.entries()) {
      if (state.processes.get(id)?.state === undefined || state.processes.get(id)?.state === '') continue;
      act(id);
      waiting.splice(index, 1);
    }
  };
}

function run(kernel: Kernel, maxUs: number, isDone: () => boolean): void {
  const end = kernel.state.now + maxUs;
  while ((kernel.nextAt() ?? end) < end && !isDone()) kernel.step();
}

function areServing({ processes }: KernelState): boolean {
  return [...processes.values()].every(({ program, state }) => program !== 'kube-apiserver' || state === 'ready');
}
