/** The signs of pods that the terminal's scene draws and the help explains. */
import type { PodLifecycle } from './panorama.ts';

export const lifecycleSigns: Partial<Record<PodLifecycle, string>> = {
  waiting: '○',
  starting: '◐',
  running: '◕',
  leaving: '◑',
};
export const missingSign = '◌';
