/** Ends a sandbox when all of its containers have exited. */

import { nodeMemory } from '../../k8s/api/protocols/node-memory.ts';
import type { Io } from '../../kernel/io.ts';
import { endPod } from '../cgroups/oom-killer.ts';
import { removeFromNetwork } from '../cni/chain.ts';
import { mapPorts } from '../cni/portmap.ts';
import type { ContainerdMemory } from './containerd.machine.ts';
import { containerdDisk, type StoredSandbox } from './containerd-state.ts';
import { notify, ok } from './cri-responses.ts';
import type { ShimEvent } from './shim.machine.ts';

/** Stops the sandbox if StopPodSandbox was called and no container runs any more. */
export function stopSandboxIfEmpty(me: ContainerdMemory, io: Io, id: string): void {
  const calls = me.sandboxStops.get(id);
  const disk = containerdDisk(io);
  const sandbox = disk.sandboxes.get(id);
  if (calls === undefined || sandbox === undefined) return;
  for (const container of disk.bySandbox.get(id) ?? [])
    if (disk.containers.get(container)?.state === 'CONTAINER_RUNNING') return;
  me.sandboxStops.delete(id);
  sandbox.ready = false;
  release(io, sandbox);
  io.send(sandbox.shim, { type: 'SHUTDOWN' } satisfies ShimEvent);
  for (const call of calls) ok(io, call, {});
  notify(me, io, { type: 'SANDBOX_STOPPED', podUid: sandbox.config.uid, id });
}

/** Releases the sandbox's memory and its IP address. */
export function release(io: Io, sandbox: StoredSandbox): void {
  endPod(nodeMemory(io), sandbox.shim);
  if (sandbox.ip === '') return;
  removeFromNetwork(io, sandbox.ip);
  sandbox.ip = '';
  if (sandbox.hasHostPorts) mapPorts(io, sandbox);
}
