/** The scene in sentences, for screen readers and tests. */
import type { Scene } from './scene.ts';

export function describeScene({ notes }: Scene): string[] {
  return notes.map(({ text }) => text);
}
