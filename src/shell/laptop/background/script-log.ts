/** The last lines that some scripts have printed, and what has happened to them. */
import { cleanText } from '../text/clean-text.ts';
import type { Excess } from './allowance.ts';

const MAX_ENTRIES = 200;
const MAX_LINE_LENGTH = 500;

export type ScriptEvent =
  | { readonly kind: 'line'; readonly text: string; readonly isError: boolean }
  | { readonly kind: 'started' | 'paused' | 'resumed' }
  | { readonly kind: 'ended'; readonly status: number }
  /** `after` is the command whose write was its last. */
  | { readonly kind: 'killed'; readonly after?: string | undefined }
  /** A program outside the simulation has ended with this status, or has used up these real seconds, before its first request. */
  | {
      readonly kind: 'unconnected';
      readonly status?: number;
      readonly seconds?: number;
      /** Its code could not be compiled or loaded, so it has not used another cluster either. */
      readonly hasSourceError?: boolean;
    }
  /** It is not started again. */
  | { readonly kind: 'excess'; readonly excess: Excess };

export type ScriptLogEntry = ScriptEvent & { readonly atUs: number; readonly file: string; readonly host: string };

export function nameOfCopy(file: string, host: string): string {
  return host === 'laptop' ? file : `${file} (${host})`;
}

export class ScriptLog {
  readonly #entries: ScriptLogEntry[] = [];
  /** Called with each new entry. */
  onEntry: ((entry: ScriptLogEntry) => void) | undefined;

  /** Oldest first. */
  get entries(): readonly ScriptLogEntry[] {
    return this.#entries;
  }

  add(entry: ScriptLogEntry): void {
    if (this.#entries.push(entry) > MAX_ENTRIES) this.#entries.shift();
    this.onEntry?.(entry);
  }

  /** Call after time was taken back. */
  forgetAfter(atUs: number): void {
    const kept = this.#entries.filter((entry) => entry.atUs <= atUs);
    this.#entries.splice(0, this.#entries.length, ...kept);
  }
}

/** @returns a function that takes pieces of output, and passes on each line once it is whole */
export function lineSplitter(onLine: (line: string) => void): (piece: string) => void {
  let begun = '';
  return (piece) => {
    const lines = (begun + piece).split('\n');
    begun = (lines.pop() ?? '').slice(0, MAX_LINE_LENGTH);
    for (const line of lines) if (line.trim() !== '') onLine(cleanText(line.slice(0, MAX_LINE_LENGTH)));
  };
}
