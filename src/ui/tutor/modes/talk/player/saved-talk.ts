/** Saves a presentation between beats, so that it can continue after a crash with its clock and cluster. */

import type { Files } from '../../../../../platform/files.ts';
import { joinPath } from '../../../../../platform/path.ts';
import {
  count,
  fields,
  flag,
  invalidPath,
  listOf,
  mapOf,
  number,
  oneOf,
  optional,
  text,
  texts,
} from '../../../../../shell/laptop/sessions/json-shape.ts';
import type { OpenedSession } from '../../../../../shell/laptop/sessions/open-session.ts';
import { type OpenFailure, sessionFromJson } from '../../../../../shell/laptop/sessions/session-text.ts';
import { tryToOpen } from '../../../../../shell/laptop/sessions/try-session.ts';
import { isRecord } from '../../../../../sim/lib/is-record.ts';
import { momentName, sandboxDirectory, saveMoment } from '../../../saving/clusters/sandbox-files.ts';
import { type KeptAside, keepAside } from '../../../saving/clusters/unopened-session.ts';
import { progressPath } from '../../../saving/progress/progress-file.ts';
import { readJson } from '../../../saving/read-json.ts';
import { readOwnFile } from '../../../saving/set-aside.ts';
import type { SpentSeconds } from '../notes/talk-clock.ts';
import type { Progress } from './bookmarks.ts';

export interface SavedTalk {
  readonly version: 1;
  /** The lessons given on the command line, each by its `savedNameOf`. */
  readonly lessons: readonly string[];
  /** When it was saved, in epoch milliseconds. */
  readonly keptAtMs: number;
  readonly startedAtMs?: number | undefined;
  readonly spent: SpentSeconds;
  /** Id of the current lesson. */
  readonly lesson: string;
  /** The `hashOfLesson` of that lesson. Absent in older files. */
  readonly describedAs?: string | undefined;
  readonly progress: Progress;
  /** The id of each beat's step, to find the place again after the lesson was edited. Absent in older files. */
  readonly steps?: readonly string[];
  /** Output in the shell pane. */
  readonly screen: readonly string[];
  /** The cluster, as a saved session. */
  readonly session: string;
}

const shape = fields<SavedTalk>({
  version: oneOf(1),
  lessons: texts,
  keptAtMs: number,
  startedAtMs: optional(number),
  spent: mapOf(listOf(number)),
  lesson: text,
  describedAs: optional(text),
  progress: fields({
    beat: count,
    bookmarks: listOf(
      fields({
        atUs: number,
        inputs: count,
        lines: count,
        running: optional(texts),
        canRestart: optional(flag),
      }),
    ),
    votes: optional(mapOf(mapOf(count))),
  }),
  steps: optional(texts),
  screen: texts,
  session: text,
});

/** After this time, the user is assumed to give a new talk. */
const maxAgeMs = 60 * 60_000;

const pathIn = (directory: string) => joinPath(directory, 'talk.json');

export interface TalkFile {
  /** Errors are ignored, so as not to disturb the presentation. */
  save(talk: SavedTalk): void;
  /** Removes the file at the end of the talk, unless it is another tutor's. */
  forget(): void;
  /** Call at the exit. @returns the name of this talk's cluster in the sandbox's menu, if another tutor has replaced the file */
  keepIfReplaced(): string | undefined;
}

/**
 * Unlike a lesson, the talk that went on last gets the file: that talk has an audience, and must be able to continue after a crash.
 * @param onCopy  called with the name in the sandbox's menu of another tutor's cluster that was in the file
 */
export function shareTalkFile(files: Files, directory: string, onCopy: (name: string) => void): TalkFile {
  const path = pathIn(directory);
  let known = files.read(path);
  let own: SavedTalk | undefined;
  const otherTalk = () => {
    const text = files.read(path);
    const talk = text === known ? undefined : readJson(files, path);
    return isTalk(talk) ? talk : undefined;
  };
  const copyOf = (talk: SavedTalk) => copyTalkToSandbox(files, directory, talk);
  return {
    save(talk) {
      const other = otherTalk();
      const copy = other && copyOf(other);
      if (copy !== undefined) onCopy(copy);
      else if (other) return;
      const text = JSON.stringify(talk);
      if (files.save(path, text, true) === undefined) known = text;
      own = talk;
    },
    forget() {
      own = undefined;
      if (!otherTalk()) files.remove(path);
    },
    keepIfReplaced: () => own && otherTalk() && copyOf(own),
  };
}

/** @returns the name of its cluster in the sandbox's menu; undefined if it cannot be saved there */
export function copyTalkToSandbox(files: Files, directory: string, { session }: SavedTalk): string | undefined {
  const saved = saveMoment(files, sandboxDirectory(progressPath(directory)), 'talk', session);
  return typeof saved === 'string' ? momentName(saved) : undefined;
}

export function forgetTalk(files: Files, directory: string): void {
  files.remove(pathIn(directory));
}

/** @returns the recently interrupted talk with these lessons, if any */
export function readTalk(
  files: Files,
  directory: string,
  savedNames: readonly string[],
  nowMs: number,
): SavedTalk | undefined {
  const talk = recentTalk(files, directory, nowMs);
  return talk?.lessons.join() === savedNames.join() ? talk : undefined;
}

/** @returns the recently interrupted talk, whatever its lessons are */
export function recentTalk(files: Files, directory: string, nowMs: number): SavedTalk | undefined {
  const talk = readJson(files, pathIn(directory));
  return isTalk(talk) && nowMs - talk.keptAtMs < maxAgeMs ? talk : undefined;
}

function isTalk(value: unknown): value is SavedTalk {
  return shape(value) === undefined;
}

export interface OpenedTalk {
  readonly talk: SavedTalk;
  /** Undefined if the talk continues in a fresh cluster. */
  readonly opened?: OpenedSession;
  /** The saved cluster no longer fits the lesson. This is its name in the sandbox's menu. */
  readonly movedTo?: string;
}

/**
 * Opens the cluster of the talk that is to continue. If the saved talk is damaged or newer, it is set aside, also when another talk is given.
 * @returns undefined if there is nothing to continue or to tell
 */
export async function openTalk(
  files: Files,
  directory: string,
  resumed: SavedTalk | undefined,
  hasFreshParts = false,
): Promise<OpenedTalk | KeptAside | undefined> {
  if (resumed && hasFreshParts) return { talk: resumed };
  const path = pathIn(directory);
  if (resumed === undefined && readOwnFile(files, path) === undefined) return undefined;
  const saved = resumed ?? readJson(files, path);
  const { version, session } = isRecord(saved) ? { version: saved['version'], session: saved['session'] } : {};
  const read = sessionFromJson(typeof session === 'string' ? session : '');
  const refuse = (why: OpenFailure, isWhole: boolean) => {
    const copy = { directory: sandboxDirectory(progressPath(directory)), name: 'talk', text: String(session) };
    return keepAside(files, path, why, isWhole ? copy : undefined);
  };
  const isWhole = read.ok || read.problem === 'newer';
  if (typeof version === 'number' && version > 1) return refuse({ ok: false, problem: 'newer' }, isWhole);
  if (!isTalk(saved))
    return refuse({ ok: false, problem: 'damaged', place: invalidPath(shape, saved) || undefined }, isWhole);
  if (!read.ok && read.problem !== 'bug') return refuse(read, isWhole);
  if (resumed === undefined) return undefined;
  const opened = await tryToOpen(read, { keyFolder: { files, directory } });
  return opened.ok ? { talk: withReachableBookmarks(resumed, opened), opened } : refuse(opened, false);
}

/** If the moment of a beat is not in the cluster's history, going back to that beat keeps the cluster as it is now. */
function withReachableBookmarks(talk: SavedTalk, { world, continued }: OpenedSession): SavedTalk {
  const now = { atUs: world.now, inputs: world.inputCount };
  const bookmarks = talk.progress.bookmarks.map((mark) =>
    continued || mark.atUs > now.atUs || mark.inputs > now.inputs
      ? { ...mark, ...now, running: mark.canRestart ? mark.running : undefined }
      : mark,
  );
  return { ...talk, progress: { ...talk.progress, bookmarks } };
}
