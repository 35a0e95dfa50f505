/** Reads keys from the terminal, with timeouts: a lone Esc and the start of an escape sequence are the same byte. */
import type { Device } from '../../../platform/terminal.ts';
import { type Input, KeyReader } from './keys.ts';

/** Wait this long for the rest of an escape sequence before treating Esc as a key. */
const escapeWaitMs = 40;
/** End a paste after this long without data: if its end marker is lost, every key would count as pasted. */
const pasteWaitMs = 1_500;

export function listenForKeys(device: Pick<Device, 'onTyped'>, onInput: (inputs: readonly Input[]) => void): void {
  const reader = new KeyReader();
  /** A long paste arrives in many pieces, of which only the last completes an input. */
  const tell = (inputs: readonly Input[]) => {
    if (inputs.length > 0) onInput(inputs);
  };
  let timer: ReturnType<typeof setTimeout> | undefined;
  device.onTyped((text) => {
    clearTimeout(timer);
    tell(reader.push(text));
    if (reader.isWaiting || reader.isPasting)
      timer = setTimeout(() => tell(reader.flush()), reader.isPasting ? pasteWaitMs : escapeWaitMs);
  });
}
