/** Copies the content in view to the clipboard. Nothing is ever copied automatically. */

import { bytesToBase64 } from '../../../sim/lib/base64.ts';
import { utf8Bytes } from '../../../sim/lib/utf8.ts';
import { textInSight } from '../../tutor/app/views/text-in-sight.ts';
import type { AppChannel } from '../../tutor/app/views/view-model.ts';
import { copyLimit } from '../../tutor/prompt/shell/shell-pane.ts';
import { withoutColours } from '../../words/line.ts';
import type { TerminalModel } from '../terminal-model.ts';
import { openTab } from '../xray/open-tab.ts';

/** @param write  writes directly to the terminal, outside the frame; undefined if the terminal cannot copy */
export function copyInSight(tutor: AppChannel, model: TerminalModel, write: ((sequence: string) => void) | undefined) {
  const { copied, nothing, refused, tooLong } = model.text.copy;
  const text = textInSight(model, () => openTab(model)?.tab.lines.map(withoutColours) ?? []);
  if (text === '') return tutor.say(nothing);
  if (!write) return tutor.say(refused);
  const sequence = copySequence(text);
  if (sequence === undefined) return tutor.say(tooLong(Math.floor(copyLimit / 1_000)));
  write(sequence);
  const lines = text.trimEnd().split('\n');
  tutor.say(copied(lines.length === 1 ? `«${lines[0] ?? ''}»` : lines.length));
}

/**
 * The terminal's OSC 52 sequence works over ssh without other programs, but not every terminal supports it.
 * @returns undefined if the text is too long
 */
export function copySequence(text: string): string | undefined {
  const bytes = utf8Bytes(text);
  return bytes.length > copyLimit ? undefined : `\x1b]52;c;${bytesToBase64(bytes)}\x07`;
}
