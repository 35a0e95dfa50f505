/** Tells whether a container was killed at a limit of its own, or because its node had too little memory. */

import { KERNEL_LOG } from '../../kernel/kernel-log.ts';
import type { Host } from '../../kernel/state.ts';
import { isNodeKillOf } from '../../linux/cgroups/oom-report.ts';

/**
 * Reads the kernel's log, because that outlasts a reboot and a saved session.
 * @param containerId  with or without `containerd://`
 */
export function wasKilledForNode(hosts: Iterable<Host>, containerId: string | null | undefined): boolean {
  const id = containerId?.replace('containerd://', '');
  return !!id && [...hosts].some(({ logs }) => logs.get(KERNEL_LOG)?.some(({ text }) => isNodeKillOf(text, id)));
}
