/** Remembers that a program has ended by itself. It is started again and may pass its trial, and by then the log may have lost the error. */
import type { ScriptLogEntry } from '../../shell/laptop/background/script-log.ts';
import { excerpt } from '../goals/lack.ts';
import type { LocalizedText } from '../texts/localized-text.ts';
import { MAX_QUOTED, said } from './words.ts';

export class Crashes {
  readonly #countsEveryEnd: boolean;
  /** Of the present run of each program. */
  readonly #lastErrors = new Map<string, string>();
  readonly #ends: { readonly file: string; readonly status: number; readonly error: string | undefined }[] = [];

  /** @param countsEveryEnd  also one with status 0. A script may do one pass and leave the loop to its restarts */
  constructor(countsEveryEnd: boolean) {
    this.#countsEveryEnd = countsEveryEnd;
  }

  notice(entry: ScriptLogEntry): void {
    const { file } = entry;
    if (entry.kind === 'started') this.#lastErrors.delete(file);
    if (entry.kind === 'line' && entry.isError) this.#lastErrors.set(file, entry.text);
    if (entry.kind === 'ended' && (entry.status !== 0 || this.#countsEveryEnd))
      this.#ends.push({ file, status: entry.status, error: this.#lastErrors.get(file) });
  }

  /** Names the first. */
  get text(): LocalizedText | undefined {
    const [first] = this.#ends;
    if (!first) return undefined;
    const { error, file, status } = first;
    const count = this.#ends.filter((end) => end.file === file).length;
    return said((words) => words.crashed(file, count, status, excerpt(error ?? '', MAX_QUOTED)));
  }
}
