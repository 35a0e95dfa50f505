/** The limits of the simulator that the start of a container meets: where a real runtime would do something else, or where we cannot know. */

import type { ContainerConfig } from '../../k8s/api/protocols/cri.ts';
import { isWithin } from '../../lib/paths.ts';
import { commandOf, isShell, isStandIn } from './command.ts';
import type { RegistryImage } from './images.ts';

/** runc itself needs more than this to start a container. */
const MIN_MEMORY_BYTES = 256 * 1_024;

type Config = Pick<ContainerConfig, 'command' | 'args' | 'mounts' | 'memoryLimitBytes'>;

/** @param error  why the container cannot start, if it cannot */
export function startLimits(config: Config, image: RegistryImage, error: string | undefined): string[] {
  const { mounts, memoryLimitBytes } = config;
  const isMounted = (volume: string) => mounts.some(({ containerPath }) => trimmed(containerPath) === volume);
  const isCovered = (volume: string) => mounts.some(({ containerPath }) => isWithin(volume, trimmed(containerPath)));
  return [
    ...digestLimits(image),
    ...programLimits(image, commandOf(config, image)[0] ?? '', error),
    ...image.volumes
      .filter((volume) => isCovered(volume) && !isMounted(volume))
      .map(
        (volume) =>
          `not simulated: the VOLUME ${volume} of ${image.name}. Really it hides that part of the volume above it, and its data is lost with the container.`,
      ),
    ...(memoryLimitBytes > 0 && memoryLimitBytes < MIN_MEMORY_BYTES
      ? ['not simulated: a memory limit below 256Ki. This container starts and is killed; a real one never starts.']
      : []),
  ];
}

export function digestLimits({ isDigestUnchecked, name }: RegistryImage): string[] {
  return isDigestUnchecked === true
    ? [`not simulated: the digests of real registries. The one of ${name.replace(/@.*/, '')} was not checked.`]
    : [];
}

/** Only the usual tools are known of an image whose program is a stand-in. Whether it has a shell is known. */
export function programLimits(image: RegistryImage, program: string, error: string | undefined): string[] {
  const isMissing = error?.endsWith('not found in $PATH') === true && !isShell(program);
  return isMissing && Object.hasOwn(image.binaries, 'sh') && Object.values(image.binaries).some(isStandIn)
    ? [`not simulated: most programs of ${image.name}. The real image may have ${program}.`]
    : [];
}

function trimmed(path: string): string {
  return path.replace(/(?<=.)\/+$/, '');
}
