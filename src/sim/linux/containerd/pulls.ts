/** Pulls and imports images. The time of a pull depends on their size and the node's bandwidth; calls for the same image share one download. */

import type { CallId, Io } from '../../kernel/io.ts';
import { MILLISECOND, SECOND } from '../../lib/units.ts';
import type { ContainerdEvent, ContainerdMemory } from './containerd.machine.ts';
import { log } from './containerd-log.ts';
import { containerdDisk, imageOf, storeImage } from './containerd-state.ts';
import { failed, ok } from './cri-responses.ts';
import { imageRegistry, type LookupResult } from './images.ts';
import { connectIfBlocked, connectionError, connectToRegistry, type RegistryReply } from './registry-connection.ts';
import { digestLimits } from './start-limits.ts';

/** Time to get a token and the manifest from a public registry. */
const RESOLVE_US = 900 * MILLISECOND;

export function pullImage(me: ContainerdMemory, io: Io, call: CallId, image: string): void {
  const waiting = me.pulls.get(image);
  if (waiting !== undefined) {
    waiting.push(call);
    return;
  }
  me.pulls.set(image, [call]);
  const server = imageRegistry(io).serverOf(image);
  if (server === undefined || !connectToRegistry(io, image, server)) download(me, io, image);
}

export function registryAnswered(me: ContainerdMemory, io: Io, reply: RegistryReply): void {
  const server = imageRegistry(io).serverOf(reply.tag);
  const error = server && connectionError(server, reply);
  if (error !== undefined) failPull(me, io, reply.tag, error);
  else if (server === undefined || !connectIfBlocked(io, reply.tag, server)) download(me, io, reply.tag);
}

function download(me: ContainerdMemory, io: Io, image: string): void {
  const found = lookUpForPull(io, image);
  let delayUs = RESOLVE_US;
  if (found.ok && !containerdDisk(io).images.has(found.image.id))
    delayUs += Math.round((found.image.sizeBytes / me.registryBytesPerSecond) * SECOND);
  io.setTimer(`pull/${image}`, delayUs, { type: 'PULLED', image } satisfies ContainerdEvent);
}

export function pulled(me: ContainerdMemory, io: Io, image: string): void {
  const found = lookUpForPull(io, image);
  if (!found.ok) {
    failPull(me, io, image, found.error);
    return;
  }
  if (io.diskIsFull()) {
    const error = `failed to pull and unpack image "${found.image.name}": failed to extract layer: write /var/lib/containerd: no space left on device`;
    failPull(me, io, image, `code = Unknown desc = ${error}`);
    return;
  }
  const stored = storeImage(containerdDisk(io), found.image);
  for (const text of digestLimits(found.image)) io.meetLimit(text);
  log(io, 'info', `PullImage "${image}" returns image reference "${stored.id}"`);
  for (const call of takeCalls(me, image)) ok(io, call, { imageRef: stored.id, image: imageOf(io, stored) });
}

export function importImage(io: Io, call: CallId, image: string): void {
  const found = imageRegistry(io).lookUp(image);
  if (!found.ok) failed(io, call, 'InvalidArgument', 'unrecognized image format');
  else if (io.diskIsFull()) failed(io, call, 'Unknown', 'write /var/lib/containerd: no space left on device');
  else {
    storeImage(containerdDisk(io), found.image);
    log(io, 'info', `ImageCreate event name:"${found.image.name}"`);
    ok(io, call, {});
  }
}

function lookUpForPull(io: Io, image: string): LookupResult {
  const registry = imageRegistry(io);
  return registry.lookUpForPull?.(image) ?? registry.lookUp(image);
}

function failPull(me: ContainerdMemory, io: Io, image: string, error: string): void {
  log(io, 'error', `PullImage "${image}" failed: ${error.replace(/^.*? desc = /, '')}`);
  for (const call of takeCalls(me, image)) io.reply(call, { ok: false, error: `rpc error: ${error}` });
}

function takeCalls({ pulls }: ContainerdMemory, image: string): readonly CallId[] {
  const calls = pulls.get(image) ?? [];
  pulls.delete(image);
  return calls;
}
