/**
 * The two files that a talk shares with the command `notes` in the speaker's second terminal. They are beside the progress file. The presenting process
 * writes the board, `presentation.json`, at every beat. `rehearsals.json` has the times of the last rehearsal, by step.
 */

import type { Files } from '../../../../../platform/files.ts';
import { joinPath } from '../../../../../platform/path.ts';
import type { Language } from '../../../../../sim/lib/language.ts';
import { readJson } from '../../../saving/read-json.ts';
import { setAside } from '../../../saving/set-aside.ts';

export interface Presentation {
  readonly version: 2;
  /** Id of the presenting process; when it exits, `notes` stops the clock. */
  readonly pid: number;
  readonly language: Language;
  readonly title: string;
  readonly step: number;
  readonly stepCount: number;
  readonly beat: number;
  readonly beatCount: number;
  /** Speaker notes, Markdown. */
  readonly notes: string;
  /** What the next keypress shows: a command, or the first sentence of a step. */
  readonly next: string;
  /** Real time in epoch milliseconds; undefined before the first keypress. */
  readonly startedAtMs?: number | undefined;
  readonly stepAtMs: number;
  /** Time already spent on this step earlier. */
  readonly stepSeconds: number;
  /** The audience in the room, if there is one; `solved` is absent on steps without goals. */
  readonly room?: { readonly followers: number; readonly solved?: number | undefined } | undefined;
  /** Planned time; undefined before the first rehearsal. */
  readonly plan?: Plan | undefined;
}

export interface Plan {
  /** Planned time of all earlier steps. */
  readonly beforeSeconds: number;
  readonly stepSeconds: number;
  readonly totalSeconds: number;
  /** Whether the rehearsed times were scaled to the length of the talk. */
  readonly isStretched: boolean;
}

export function boardPath(directory: string): string {
  return joinPath(directory, 'presentation.json');
}

/** @returns undefined if there is no presentation, or the file cannot be read */
export function readBoard(files: Files, directory: string): Presentation | undefined {
  const value = readJson(files, boardPath(directory));
  return isPresentation(value) ? value : undefined;
}

/** @returns when the file was last written, in epoch milliseconds */
export function boardTime(files: Files, directory: string): number {
  return files.stat(boardPath(directory))?.changedAtMs ?? 0;
}

/** Written atomically; errors are ignored, so as not to disturb the presentation. */
export function writeBoard(files: Files, directory: string, presentation: Presentation): void {
  files.save(boardPath(directory), JSON.stringify(presentation), true);
}

/** @returns seconds per step; empty before the first rehearsal */
export function rehearsalOf(files: Files, directory: string, lesson: string): readonly number[] {
  const seconds = rehearsals(files, directory)[lesson];
  return Array.isArray(seconds) && seconds.every((value) => typeof value === 'number') ? seconds : [];
}

export function keepRehearsal(files: Files, directory: string, lesson: string, seconds: readonly number[]): void {
  const path = joinPath(directory, 'rehearsals.json');
  if (files.stat(path) !== undefined && readJson(files, path) === undefined) setAside(files, path, 'damaged');
  files.save(path, JSON.stringify({ ...rehearsals(files, directory), [lesson]: seconds }), true);
}

function rehearsals(files: Files, directory: string): Readonly<Record<string, unknown>> {
  const value = readJson(files, joinPath(directory, 'rehearsals.json'));
  return typeof value === 'object' && value !== null ? { ...value } : {};
}

function isPresentation(value: unknown): value is Presentation {
  if (typeof value !== 'object' || value === null) return false;
  const fields: Readonly<Record<string, unknown>> = { ...value };
  return (
    fields['version'] === 2 &&
    ['title', 'notes', 'next'].every((name) => typeof fields[name] === 'string') &&
    ['pid', 'step', 'stepCount', 'beat', 'beatCount', 'stepAtMs', 'stepSeconds'].every(
      (name) => typeof fields[name] === 'number',
    )
  );
}
