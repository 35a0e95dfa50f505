/** `crictl runp`, `create`, `start`. */

import type { GivenFlags } from '../../../../sim/lib/flags/read-flags.ts';
import type { CommandIo } from '../../context/command.ts';
import { allContainers, allPods, CrictlError, callRuntime, imageNamed } from './client.ts';
import { loadContainerConfig, loadSandboxConfig } from './config-files.ts';

export async function runPod(flags: GivenFlags, io: CommandIo): Promise<number> {
  const loaded = await within('load podSandboxConfig', loadSandboxConfig(flags.operands[0] ?? '', io));
  const runtimeHandler = flags.get('--runtime');
  const config = { ...loaded, ...(runtimeHandler && { runtimeHandler }) };
  const { sandbox } = await callRuntime(io, 'RunPodSandbox', { method: 'RunPodSandbox', config });
  io.stdout(`${sandbox.id}\n`);
  return 0;
}

export async function createContainer(flags: GivenFlags, io: CommandIo): Promise<number> {
  if (flags.has('--no-pull') && flags.has('--with-pull'))
    throw new CrictlError('conflict: no-pull and with-pull are both set');
  const [pod = '', containerFile = '', podFile = ''] = flags.operands;
  const loaded = await within('creating container', loadContainerConfig(containerFile, io));
  await within('creating container', loadSandboxConfig(podFile, io));
  if (flags.has('--with-pull')) await callRuntime(io, 'PullImage', { method: 'PullImage', image: loaded.imageRef });
  const config = { ...loaded, imageRef: (await imageNamed(loaded.imageRef, io))?.id ?? loaded.imageRef };
  const sandboxId = fullId(pod, await allPods(io));
  const { id } = await callRuntime(io, 'CreateContainer', { method: 'CreateContainer', sandboxId, config });
  io.stdout(`${id}\n`);
  return 0;
}

export async function startContainers(flags: GivenFlags, io: CommandIo): Promise<number> {
  if (flags.operands.length === 0) throw new CrictlError('ID cannot be empty');
  for (const given of flags.operands) {
    const doing = `starting the container "${given}"`;
    if (given === '') throw new CrictlError(`${doing}: ID cannot be empty`);
    const id = fullId(given, await allContainers(io));
    await within(doing, callRuntime(io, 'StartContainer', { method: 'StartContainer', id }));
    io.stdout(`${given}\n`);
  }
  return 0;
}

/** An unknown or ambiguous prefix stays as it is, and containerd refuses it. */
function fullId(prefix: string, items: readonly { readonly id: string }[]): string {
  const [first, second] = items.filter(({ id }) => id.startsWith(prefix));
  return prefix === '' || first === undefined || second !== undefined ? prefix : first.id;
}

/** Puts what crictl was doing before the error of `work`. */
async function within<T>(doing: string, work: Promise<T>): Promise<T> {
  try {
    return await work;
  } catch (error) {
    throw error instanceof CrictlError && error.status !== 64 ? new CrictlError(`${doing}: ${error.message}`) : error;
  }
}
