/** The words for a paste that is too long. */
import { lineLimit } from '../../prompt/shell/shell-pane.ts';
import type { Text } from '../text/text.ts';

/** @param size  of the paste, in characters */
export function pasteTooLong(size: number, { shell }: Text): string {
  return shell.pasteTooLong(formatSize(size), formatSize(lineLimit));
}

export function formatSize(characters: number): string {
  return characters >= 1_000_000 ? `${(characters / 1_000_000).toFixed(1)} MB` : `${Math.round(characters / 1024)} KB`;
}
