/** Versions of the programs on a machine. */

import { installedVersion } from '../../../../sim/lib/linux/packages.ts';
import type { CommandIo } from '../../context/command.ts';
import { machineOf } from '../../context/machine-state.ts';

/** @returns `vX.Y.Z` */
export function versionOf(io: CommandIo, name: 'kubeadm' | 'kubectl' | 'kubelet' | 'cri-tools'): string {
  return installedVersion((path) => machineOf(io).files.get(path)?.content, name);
}
