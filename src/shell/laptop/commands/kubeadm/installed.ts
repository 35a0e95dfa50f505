/** Versions of the programs on a machine. */

import { KUBERNETES_VERSION } from '../../../../sim/cluster/spec/releases.ts';
import { installedVersion } from '../../../../sim/lib/linux/packages.ts';
import type { CommandIo } from '../../context/command.ts';
import { machineOf } from '../../context/machine-state.ts';

/** @returns `v1.36.2` */
export function versionOf(io: CommandIo, name: 'kubeadm' | 'kubectl' | 'kubelet'): string {
  return installedVersion((path) => machineOf(io).files.get(path)?.content, name) ?? KUBERNETES_VERSION;
}
