/** The signs of the scene, in every medium. A state never has a colour alone. */
import type { Lifecycle, Note, Tone } from './scene.ts';

export const podSigns: Readonly<Record<Lifecycle, string>> = {
  wanted: '◌',
  waiting: '○',
  unready: '◕',
  ready: '●',
  failing: '✗',
  leaving: '◑',
  done: '⊘',
};

export const toneSigns: Readonly<Record<Tone, string>> = { failing: '✗', waiting: '▲', well: '●', plain: '' };

export function signOfNote({ moment, tone }: Note): string {
  if (moment === 'mended') return '✓';
  return moment === 'fact' || moment === 'beat' ? '' : toneSigns[tone];
}
