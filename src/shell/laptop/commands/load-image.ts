/** What `kind load` and `minikube image load` share. The laptop has no Docker, so every valid name counts as built. */

import { isKnownImage, STAND_IN_LIST, standInListOf } from '../../../sim/cluster/observe/images.ts';
import { registryIn } from '../../../sim/cluster/world.ts';
import { formatImageReference, parseImageReference } from '../../../sim/k8s/api/pods/image-reference.ts';
import { type CommandIo, notSimulated } from '../context/command.ts';
import { ownWords } from '../text/own-words.ts';
import { CrictlError, callRuntime } from './crictl/client.ts';

/** Elsewhere, a stand-in would cure the wrong image of a lesson. @returns the exit status, if the command is refused */
export function refuseWithoutFolder(io: CommandIo, command: string): number | undefined {
  if (io.memory.home.hasFolder) return undefined;
  return notSimulated(io, `${command}\n${ownWords(io.memory.language()).images.needsFolder}`);
}

export function refuseArchive(io: CommandIo, command: string): number {
  return notSimulated(io, `${command}\n${ownWords(io.memory.language()).images.noArchive}`);
}

/** Makes a stand-in of an image that the simulator does not know. @returns the image's id; undefined for an invalid name */
export function provideImage(io: CommandIo, image: string): string | undefined {
  const parsed = parseImageReference(image);
  if (!parsed.ok) return undefined;
  const { world } = io.gateway;
  const name = formatImageReference(parsed.reference);
  const lookUp = () => registryIn(world.spec)(world.kernel.state).lookUp(name);
  if (!isKnownImage(world.spec, name) && !standInListOf(world.kernel.state).split('\n').includes(name)) {
    if (!lookUp().ok) io.stderr(`k8s-descompuesto: ${ownWords(io.memory.language()).images.standIns(image)}\n`);
    io.gateway.inject({ type: 'append-file', host: 'laptop', path: STAND_IN_LIST, content: `${name}\n` });
  }
  const found = lookUp();
  return found.ok ? found.image.id : undefined;
}

export async function hasImage({ gateway, signal }: CommandIo, host: string, image: string): Promise<boolean> {
  const call = callRuntime({ gateway, host, signal }, 'ImageStatus', { method: 'ImageStatus', image });
  const answer = await call.catch(problemOf);
  return typeof answer !== 'string' && answer.image !== undefined;
}

/** @returns containerd's error, if the import fails */
export function importImage({ gateway, signal }: CommandIo, host: string, image: string): Promise<string | undefined> {
  const call = callRuntime({ gateway, host, signal }, 'ImportImage', { method: 'ImportImage', image });
  return call.then(() => undefined, problemOf);
}

function problemOf(error: unknown): string {
  if (!(error instanceof CrictlError)) throw error;
  return error.message.replace(/^.*?rpc error: code = \w+ desc = /, '');
}
