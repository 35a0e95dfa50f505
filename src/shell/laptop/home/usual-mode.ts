/** The modes of a machine's files before anybody has set them. */

import type { FileNode } from '../../../sim/kernel/state.ts';
import { defaultMode } from '../../../sim/sh/files.ts';

/** Files that only root may read, unless their mode has been set. */
export const PRIVATE = /\.(key|conf)$|\.kube\/config$|\/pki\/kubelet-[\w-]+\.pem$|\/calico-kubeconfig$/;

export const PLAIN: FileNode = { kind: 'file', mode: 0o644, uid: 0, gid: 0, target: '', modifiedMs: 0 };

/** The mode of a file or directory whose mode has never been set. */
export function usualMode(path: string, kind: 'directory' | 'file' = 'file'): number {
  if (kind === 'directory') return defaultMode(path);
  return PRIVATE.test(path) ? 0o600 : PLAIN.mode;
}
