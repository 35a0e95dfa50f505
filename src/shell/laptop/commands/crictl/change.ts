/** `crictl stop`, `rm`, `stopp`, `rmp`, `exec`, `pull`, `rmi`. */

import type { ExecOutput } from '../../../../sim/k8s/api/protocols/cri.ts';
import type { GivenFlags } from '../../../../sim/lib/flags/read-flags.ts';
import { type CommandIo, fail } from '../../context/command.ts';
import {
  allContainers,
  allPods,
  CrictlError,
  callRuntime,
  containerOf,
  findEach,
  imageNamed,
  podOf,
} from './client.ts';
import { chosenContainers } from './filters.ts';

export async function stopContainers(flags: GivenFlags, io: CommandIo): Promise<number> {
  const isAll = flags.has('--all');
  if (isAll && flags.operands.length > 0) return fail(io, 'cannot specify CONTAINER-ID(s) when using --all');
  if (!isAll && flags.operands.length === 0) return fail(io, 'you must specify at least one CONTAINER-ID or use --all');
  const targets = isAll
    ? (await allContainers(io)).filter(({ state }) => state === 'CONTAINER_RUNNING')
    : await findEach(flags.operands, containerOf, io);
  if (targets.length === 0) io.stdout('No running containers found.\n');
  const timeoutSeconds = Number(flags.get('--timeout') ?? 0);
  for (const { id } of targets) {
    await callRuntime(io, 'StopContainer', { method: 'StopContainer', id, timeoutSeconds });
    io.stdout(`${id}\n`);
  }
  return 0;
}

export async function removeContainers(flags: GivenFlags, io: CommandIo): Promise<number> {
  if (!flags.has('--all') && flags.operands.length === 0) throw new CrictlError('ID cannot be empty');
  const targets = await (flags.has('--all') ? allContainers(io) : findEach(flags.operands, containerOf, io));
  const running = flags.has('--force') ? [] : targets.filter(({ state }) => state === 'CONTAINER_RUNNING');
  for (const { id, state } of targets.filter((target) => !running.includes(target))) {
    if (state === 'CONTAINER_RUNNING')
      await callRuntime(io, 'StopContainer', { method: 'StopContainer', id, timeoutSeconds: 0 });
    await callRuntime(io, 'RemoveContainer', { method: 'RemoveContainer', id });
    io.stdout(`${id}\n`);
  }
  return refuseRunning('container', running);
}

export async function stopPods(flags: GivenFlags, io: CommandIo): Promise<number> {
  for (const { id } of await findEach(flags.operands, podOf, io)) {
    await callRuntime(io, 'StopPodSandbox', { method: 'StopPodSandbox', id });
    io.stdout(`Stopped sandbox ${id}\n`);
  }
  return 0;
}

export async function removePods(flags: GivenFlags, io: CommandIo): Promise<number> {
  const targets = await (flags.has('--all') ? allPods(io) : findEach(flags.operands, podOf, io));
  const running = flags.has('--force') ? [] : targets.filter(({ state }) => state === 'SANDBOX_READY');
  for (const { id, state } of targets.filter((target) => !running.includes(target))) {
    if (state === 'SANDBOX_READY') await callRuntime(io, 'StopPodSandbox', { method: 'StopPodSandbox', id });
    await callRuntime(io, 'RemovePodSandbox', { method: 'RemovePodSandbox', id });
    io.stdout(`Removed sandbox ${id}\n`);
  }
  return refuseRunning('pod sandbox', running);
}

function refuseRunning(kind: string, running: readonly { readonly id: string }[]): number {
  if (running.length === 0) return 0;
  throw new CrictlError(running.map(({ id }) => `${kind} "${id}" is running, please stop it first`).join('\n'));
}

const EXEC_FILTERS = ['--name', '--pod', '--image', '--state', '--label', '--latest', '--last'];

/** With a filter, the command runs in every container that passes it. */
export async function exec(flags: GivenFlags, io: CommandIo): Promise<number> {
  const { operands } = flags;
  if (!EXEC_FILTERS.some(flags.has))
    return execIn((await containerOf(operands[0], io)).id, operands.slice(1), flags, io);
  const containers = await chosenContainers(flags, io);
  if (containers.length === 0) throw new CrictlError('no containers found per filter flags');
  for (const { id } of containers) {
    if (containers.length > 1 && !flags.has('--quiet')) io.stdout(`${id}:\n`);
    const status = await execIn(id, operands, flags, io);
    if (status !== 0) return status;
  }
  return 0;
}

async function execIn(id: string, words: readonly string[], flags: GivenFlags, io: CommandIo): Promise<number> {
  const command = words[0] === '--' ? words.slice(1) : words;
  if (command.length === 0) throw new CrictlError('execing command in container: command cannot be empty');
  if (flags.has('--tty') && !io.isPiped && command.length === 1 && /(^|\/)(ba|a)?sh$/.test(command[0] ?? ''))
    throw new CrictlError('a shell with a terminal in crictl exec; give it a command, or use kubectl exec -it', 64);
  const input = flags.has('--interactive') ? await io.readStdin() : '';
  const stdin = input === '' ? {} : { stdin: input };
  const request = { method: 'Exec', id, command, tty: false, ...stdin } as const;
  const { exitCode } = await callRuntime(io, 'Exec', request, (item) => {
    const output = item as ExecOutput;
    if ('stdout' in output) io.stdout(output.stdout);
    else io.stderr(output.stderr);
  });
  return exitCode === 0 || flags.has('--ignore-errors')
    ? 0
    : fail(io, `FATA[0000] execing command in container: command terminated with exit code ${exitCode}`);
}

export async function pull(flags: GivenFlags, io: CommandIo): Promise<number> {
  const [image = ''] = flags.operands;
  const { imageRef } = await callRuntime(io, 'PullImage', { method: 'PullImage', image });
  io.stdout(`Image is up to date for ${imageRef}\n`);
  return 0;
}

export async function removeImages(flags: GivenFlags, io: CommandIo): Promise<number> {
  const { images } = await callRuntime(io, 'ListImages', { method: 'ListImages' });
  const used = flags.has('--prune') ? (await allContainers(io)).map(({ config }) => config.imageRef) : undefined;
  const targets = images.filter(({ id, pinned }) =>
    used === undefined ? flags.has('--all') : !pinned && !used.includes(id),
  );
  for (const name of flags.operands) {
    const image = await imageNamed(name, io);
    if (image === undefined) throw new CrictlError(`unable to remove the image: no such image ${name}`);
    if (!targets.some(({ id }) => id === image.id)) targets.push(image);
  }
  for (const image of targets) {
    await callRuntime(io, 'RemoveImage', { method: 'RemoveImage', image: image.repoTags[0] ?? image.id });
    io.stdout(image.repoTags.map((tag) => `Deleted: ${tag}\n`).join(''));
  }
  return 0;
}
