/**
 * Images that become stand-ins while a cluster runs, because the folder of `--files` names them or the user loads them. Their list is a file
 * on the laptop, so it enters the world as a logged input, and is saved and rewound with it.
 */
import type { CatalogueImage } from '../apps/catalogue/registry.ts';
import { parseImageReference } from '../k8s/api/pods/image-reference.ts';
import type { OwnImages } from '../k8s/api/protocols/own-image.ts';
import type { KernelState } from '../kernel/state.ts';
import type { ImageRegistry } from '../linux/containerd/images.ts';
import { registryOf } from './programs.ts';
import type { ClusterSpec } from './spec/spec.ts';

/** Each line has a repository that a file names, or the full name of a loaded image. */
export const STAND_IN_LIST = '/etc/k8s-descompuesto/stand-in-images';
/** With this line in the list, the stand-in of an own image is an expected limit. A demo sets it. */
export const EXPECTED_STAND_INS = '# expected';

export function standInListOf(state: KernelState): string {
  return state.hosts.get('laptop')?.files.get(STAND_IN_LIST)?.content ?? '';
}

/** @returns the kernel's hook `published` */
export function registryIn({ images }: ClusterSpec): (state: KernelState) => ImageRegistry<CatalogueImage> {
  let last = { list: '', registry: registryOf(images) };
  return (state) => {
    const list = standInListOf(state);
    if (list !== last.list) last = { list, registry: registryWith(list.split('\n'), images) };
    return last.registry;
  };
}

function registryWith(lines: readonly string[], images: OwnImages | undefined): ImageRegistry<CatalogueImage> {
  const names = lines.filter((name) => name !== '' && name !== EXPECTED_STAND_INS);
  const registry = registryOf({ ...Object.fromEntries(names.map((name) => [name, {}])), ...images });
  return {
    ...registry,
    expectsStandIns: lines.includes(EXPECTED_STAND_INS),
    lookUpForPull: (image) => (isOnlyLoaded(image, names) ? registryOf(images) : registry).lookUp(image),
  };
}

/** Nobody can push a name without a publisher. So once the user loads such a repository, no registry has any of its tags. */
function isOnlyLoaded(image: string, listed: readonly string[]): boolean {
  const parsed = parseImageReference(image);
  if (!parsed.ok) return false;
  const repository = `${parsed.reference.registry}/${parsed.reference.repository}`;
  return repository.startsWith('docker.io/library/') && listed.some((name) => name.startsWith(`${repository}:`));
}
