/**
 * Images that become stand-ins while a cluster runs, because the folder of `--files` names them. Their list is a file on the laptop, so it enters the
 * world as a logged input, and is saved and rewound with it.
 */
import type { CatalogueImage } from '../apps/catalogue/registry.ts';
import type { OwnImages } from '../k8s/api/protocols/own-image.ts';
import type { KernelState } from '../kernel/state.ts';
import type { ImageRegistry } from '../linux/containerd/images.ts';
import { registryOf } from './programs.ts';
import type { ClusterSpec } from './spec/spec.ts';

/** A repository on each line. */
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
    if (list !== last.list) {
      const expectsStandIns = list.split('\n').includes(EXPECTED_STAND_INS);
      last = { list, registry: { ...registryOf({ ...standInsOf(list), ...images }), expectsStandIns } };
    }
    return last.registry;
  };
}

function standInsOf(list: string): OwnImages {
  const names = list.split('\n').filter((name) => name !== '' && name !== EXPECTED_STAND_INS);
  return Object.fromEntries(names.map((name) => [name, {}]));
}
