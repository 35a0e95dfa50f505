/** Lifecycle of pod sandboxes: each has a shim and a network namespace with an address. */

import { COPIED_NODE_FILE } from '../../k8s/api/protocols/copied-node.ts';
import type { SandboxConfig } from '../../k8s/api/protocols/cri.ts';
import { sharedMemoryOf } from '../../kernel/files/disks.ts';
import type { CallId, Io } from '../../kernel/io.ts';
import { MILLISECOND } from '../../lib/units.ts';
import { addToNetwork, removeFromNetwork } from '../cni/chain.ts';
import { passReservation } from '../cni/host-local.ts';
import { mapPorts } from '../cni/portmap.ts';
import { containerConfigOf } from '../container/container-process.ts';
import type { ContainerdEvent, ContainerdMemory } from './containerd.machine.ts';
import {
  type ContainerdDisk,
  containerdDisk,
  newId,
  type StoredContainer,
  type StoredSandbox,
  sandboxesOfPod,
  sandboxOf,
} from './containerd-state.ts';
import { containerLost, removeContainer } from './containers.ts';
import { failed, notify, ok } from './cri-responses.ts';
import { execDone } from './exec.ts';
import { release, stopSandboxIfEmpty } from './sandbox-end.ts';
import { removeSandboxFiles } from './sandbox-files.ts';
import type { ShimEvent } from './shim.machine.ts';

/** Time to start a shim and run the CNI plugins. */
const SETUP_US = 120 * MILLISECOND;

export function runSandbox(me: ContainerdMemory, io: Io, call: CallId, config: SandboxConfig): void {
  const { runtimeHandler } = config;
  const id = newId(io);
  if (runtimeHandler !== undefined && runtimeHandler !== 'runc' && !me.runtimes.includes(runtimeHandler)) {
    const error = `no runtime for "${runtimeHandler}" is configured`;
    failed(io, call, 'Unknown', `unable to get OCI runtime for sandbox "${id}": ${error}`);
    return;
  }
  const disk = containerdDisk(io);
  const taken = config.isManual && nameProblem(disk, config);
  if (taken) {
    failed(io, call, 'Unknown', taken);
    return;
  }
  let ips: readonly string[] = [];
  if (!config.hostNetwork) {
    if (io.readFile(COPIED_NODE_FILE) !== undefined) passReservation(io, config.uid, id);
    const address = addToNetwork(io, me.cni, id, config.annotations);
    if (!address.ok) {
      failed(io, call, 'Unknown', `failed to setup network for sandbox "${id}": ${address.error}`);
      return;
    }
    ips = address.ips;
  }
  const [ip = '', ...additionalIps] = ips;
  const name = shimName(id);
  const shim = io.spawn({
    name,
    program: 'containerd-shim',
    args: ['-namespace', 'k8s.io', '-id', id],
    log: 'containerd.service',
    config: { sandbox: id, containerd: io.self, ip },
    ...(ip === '' ? {} : { ip }),
  });
  if (!shim.ok) {
    if (ip !== '') removeFromNetwork(io, ip);
    failed(io, call, 'Unknown', `failed to start sandbox "${id}": ${shim.error}`);
    return;
  }
  const hasHostPorts =
    ip !== '' && config.portMappings.length > 0 && me.cni.ok && me.cni.plugins.some(({ type }) => type === 'portmap');
  const sandbox: StoredSandbox = {
    id,
    config: Object.freeze(config),
    ready: true,
    ip,
    ...(additionalIps.length > 0 && { additionalIps }),
    ...(hasHostPorts && { hasHostPorts }),
    createdAtMs: io.wallMs(),
    shim: shim.process,
  };
  disk.sandboxes.set(id, sandbox);
  if (hasHostPorts) mapPorts(io, sandbox);
  const known = disk.byPod.get(config.uid);
  if (known === undefined) disk.byPod.set(config.uid, new Set([id]));
  else known.add(id);
  me.shims.add(id);
  me.sandboxStarts.set(id, call);
  io.setTimer(`sandbox/${id}`, SETUP_US, { type: 'SANDBOX_NETWORK', sandbox: id } satisfies ContainerdEvent);
}

/** A sandbox keeps its name until it is removed, also when it has stopped. */
function nameProblem(disk: ContainerdDisk, config: SandboxConfig): string | undefined {
  const nameOf = ({ name, namespace, uid, attempt }: SandboxConfig) => `${name}_${namespace}_${uid}_${attempt}`;
  const name = nameOf(config);
  const owner = sandboxesOfPod(disk, config.uid).find((other) => nameOf(other.config) === name);
  return owner && `failed to reserve sandbox name "${name}": name "${name}" is reserved for "${owner.id}"`;
}

export function shimName(sandbox: string): string {
  return `shim-${sandbox.slice(0, 12)}`;
}

export function sandboxStarted(me: ContainerdMemory, io: Io, id: string): void {
  const call = me.sandboxStarts.get(id);
  const sandbox = containerdDisk(io).sandboxes.get(id);
  me.sandboxStarts.delete(id);
  if (call !== undefined && sandbox !== undefined) ok(io, call, { sandbox: sandboxOf(sandbox) });
  if (sandbox?.config.isManual) notify(me, io, { type: 'MANUAL_SANDBOX_STARTED', podUid: sandbox.config.uid, id });
}

/** Kills the running containers and releases the address. The call is answered when all have exited. */
export function stopSandbox(me: ContainerdMemory, io: Io, call: CallId, id: string): void {
  const disk = containerdDisk(io);
  const sandbox = disk.sandboxes.get(id);
  if (sandbox === undefined || !sandbox.ready) {
    if (sandbox !== undefined) release(io, sandbox);
    ok(io, call, {});
    return;
  }
  const waiting = me.sandboxStops.get(id);
  if (waiting === undefined) me.sandboxStops.set(id, [call]);
  else waiting.push(call);
  for (const container of disk.bySandbox.get(id) ?? []) {
    if (disk.containers.get(container)?.state === 'CONTAINER_RUNNING')
      io.send(sandbox.shim, { type: 'KILL_TASK', container, signal: 'SIGKILL' } satisfies ShimEvent);
  }
  stopSandboxIfEmpty(me, io, id);
}

/** A shim that dies takes the pod's network and processes with it. */
export function shimDied(me: ContainerdMemory, io: Io, process: string): void {
  const disk = containerdDisk(io);
  for (const sandbox of disk.sandboxes.values()) {
    if (sandbox.shim !== process || !sandbox.ready) continue;
    sandbox.ready = false;
    release(io, sandbox);
    const ids = [...(disk.bySandbox.get(sandbox.id) ?? [])];
    if (ids.some((id) => outlivesPause(disk.containers.get(id))))
      io.meetLimit(
        'not simulated: the grace period of containers whose pause process or shim has died. They are killed at once.',
      );
    for (const id of ids) containerLost(me, io, id);
    endCommands(me, io, sandbox);
    notify(me, io, { type: 'SANDBOX_STOPPED', podUid: sandbox.config.uid, id: sandbox.id });
  }
}

/** A real container dies with the pause process only if it shares its PID namespace. */
function outlivesPause(container: StoredContainer | undefined): boolean {
  return container?.state === 'CONTAINER_RUNNING' && container.config.pids !== 'POD';
}

/** Kills the commands of `kubectl exec` and of probes, and reports their end in place of the shim that has died. */
function endCommands(me: ContainerdMemory, io: Io, { id, shim }: StoredSandbox): void {
  for (const process of io.processes())
    if (containerConfigOf(process.config)?.shim === shim) io.kill(process.id, 'SIGKILL');
  const { containers } = containerdDisk(io);
  for (const [number, { container }] of me.execs)
    if (containers.get(container)?.sandboxId === id) execDone(me, io, number, 137);
}

export function removeSandbox(me: ContainerdMemory, io: Io, id: string): void {
  const disk = containerdDisk(io);
  const sandbox = disk.sandboxes.get(id);
  if (sandbox === undefined) return;
  for (const container of [...(disk.bySandbox.get(id) ?? [])]) removeContainer(me, io, container);
  io.removeTree(sharedMemoryOf(id));
  removeSandboxFiles(io, id);
  disk.bySandbox.delete(id);
  disk.sandboxes.delete(id);
  me.shims.delete(id);
  const ofPod = disk.byPod.get(sandbox.config.uid);
  ofPod?.delete(id);
  if (ofPod?.size === 0) disk.byPod.delete(sandbox.config.uid);
}
