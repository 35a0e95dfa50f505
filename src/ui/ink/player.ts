/** Plays an asciicast recording. @source https://docs.asciinema.org/manual/asciicast/v2/ */

import { restoreModes } from '../../platform/terminal.ts';
import { isRecord } from '../../sim/lib/is-record.ts';

export interface Recording {
  readonly columns: number;
  readonly rows: number;
  /** Terminal output with its time in seconds. */
  readonly outputs: readonly { readonly atSeconds: number; readonly text: string }[];
}

/** Also reads a recording that was truncated by a crash. @returns undefined if `content` is not a recording */
export function readRecording(content: string): Recording | undefined {
  const [header, ...events] = content.split('\n').map(parse);
  if (!isRecord(header)) return undefined;
  const { height, version, width } = header;
  if (version !== 2 || typeof width !== 'number' || typeof height !== 'number') return undefined;
  const outputs = events.flatMap((event) => {
    if (!Array.isArray(event)) return [];
    const [atSeconds, kind, text]: readonly unknown[] = event;
    if (typeof atSeconds !== 'number' || kind !== 'o' || typeof text !== 'string') return [];
    // The player keeps the last screen, and restores the terminal itself.
    return text.startsWith(restoreModes) ? [] : [{ atSeconds, text }];
  });
  return { columns: width, rows: height, outputs };
}

function parse(line: string): unknown {
  try {
    return JSON.parse(line);
  } catch {
    return undefined;
  }
}

/** At a pause of at least this length, when the speaker was talking, the player waits for a key. */
const pauseSeconds = 2;

export interface Player {
  /** Continues after a pause, or skips to the next one. */
  forward(): void;
  /** Returns to the previous pause. */
  back(): void;
  stop(): void;
}

/** Plays at the recorded speed, but waits at each pause for `forward`. */
export function createPlayer({ outputs }: Recording, write: (text: string) => void, onEnd: () => void): Player {
  let next = 0;
  let timer: ReturnType<typeof setTimeout> | undefined;
  const gapBefore = (index: number) => (outputs[index]?.atSeconds ?? 0) - (outputs[index - 1]?.atSeconds ?? 0);
  const isPause = (index: number) => index > 0 && index < outputs.length && gapBefore(index) >= pauseSeconds;
  const writeNext = () => write(outputs[next++]?.text ?? '');
  const play = () => {
    timer = undefined;
    writeNext();
    if (next >= outputs.length) onEnd();
    else if (!isPause(next)) timer = setTimeout(play, 1_000 * gapBefore(next));
  };
  play();
  return {
    forward() {
      if (next >= outputs.length) return;
      if (timer === undefined) return play();
      clearTimeout(timer);
      timer = undefined;
      while (next < outputs.length && !isPause(next)) writeNext();
      if (next >= outputs.length) onEnd();
    },
    back() {
      clearTimeout(timer);
      timer = undefined;
      let target = next - 1;
      while (target > 0 && !isPause(target)) target--;
      // Replay all output from the start to restore the screen.
      write('\x1b[0m\x1b[2J\x1b[H');
      for (next = 0; next < Math.max(1, target); ) writeNext();
    },
    stop: () => clearTimeout(timer),
  };
}
