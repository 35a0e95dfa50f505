/** Whether the host has GNU's tools or busybox's. */
import type { Run } from '../shell/task.ts';

export function hasCoreutils(run: Run): boolean {
  return run.io.isGnu(run);
}
