/** Copies text with the terminal's OSC 52 sequence: it works over ssh without other programs, but not every terminal supports it. */
import { bytesToBase64, utf8Bytes } from '../../../sim/lib/base64.ts';
import { copyLimit } from '../../tutor/prompt/shell/shell-pane.ts';

/** @returns the escape sequence; undefined if the text is too long */
export function copySequence(text: string): string | undefined {
  const bytes = utf8Bytes(text);
  return bytes.length > copyLimit ? undefined : `\x1b]52;c;${bytesToBase64(bytes)}\x07`;
}
