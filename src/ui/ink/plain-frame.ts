/** Writes a whole frame without Ink. */
import { neutralise } from '../words/line.ts';

/** @returns the ANSI text of the frame; each row is erased before it is written, so that nothing flickers */
export function plainFrame(lines: readonly string[]): string {
  return `\x1b[H${lines.map((line) => `\x1b[2K${neutralise(line, true)}`).join('\r\n')}`;
}
