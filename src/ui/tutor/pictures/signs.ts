/** The signs of pods that the terminal's scene draws and the help explains. */
import type { PodStage } from './picture.ts';

export const stageSigns: Partial<Record<PodStage, string>> = {
  waiting: '○',
  starting: '◐',
  running: '◕',
  leaving: '◑',
};
export const missingSign = '◌';
