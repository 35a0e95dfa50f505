/**
 * The file of a sandbox is an ordinary session with the field `sandbox`. The tutor goes on saving to such a file, if it is in the sandbox's folder.
 * Any other session is a moment that must stay as it is, so changes to it get a file of their own.
 */
import type { Files } from '../../../../platform/files.ts';
import { folderOf } from '../../../../platform/path.ts';
import type { TutorPlatform } from '../../../../platform/platform.ts';
import type { SharedFolder } from '../../../../platform/shared-folder.ts';
import { typedCommands } from '../../../../shell/laptop/sessions/check/lesson.ts';
import { fields, optional, text } from '../../../../shell/laptop/sessions/json-shape.ts';
import type { OpenedSession } from '../../../../shell/laptop/sessions/open-session.ts';
import type { World } from '../../../../sim/cluster/world.ts';
import type { TypedCommand } from '../../../cluster/time/history-view.ts';
import type { KnownFile } from './own-moment.ts';

export interface SavedSandbox {
  /** For `undo`. */
  readonly commands: readonly TypedCommand[];
  /** The absolute path of the folder of `--files`. */
  readonly folder?: string | undefined;
}

type OwnFile = KnownFile & SavedSandbox;

/** How a cluster of the sandbox begins. */
export interface SandboxStart {
  /** By default a new small cluster. */
  readonly world?: World | undefined;
  /** True for a saved world, which need not boot. */
  readonly isOld?: boolean;
  /** A world that need not boot starts paused, unless this is set. */
  readonly isRunning?: boolean;
  /** Set if another version saved the world. */
  readonly continued?: OpenedSession['continued'];
  /** What ran when the world was saved, and does not continue. */
  readonly lost?: OpenedSession['lost'];
  /** The file from which the world was opened. */
  readonly path?: string | undefined;
  /** Set if the sandbox goes on saving to that file. */
  readonly own?: OwnFile | undefined;
  /** The real folder whose files the laptop shows. */
  readonly folder?: SharedFolder | undefined;
}

const shape = fields<{ sandbox: SavedSandbox }>({
  sandbox: fields({ commands: typedCommands, folder: optional(text) }),
});
const isSandbox = (value: unknown): value is { sandbox: SavedSandbox } => shape(value) === undefined;

/**
 * Call it before the session is opened: if another tutor saves meanwhile, that text is then not replaced.
 * @param directory  the sandbox's folder. @returns undefined for any other session
 */
export function readOwnSandbox(files: Files, directory: string, given: string): OwnFile | undefined {
  const absolute = files.absolutePath ?? String;
  const path = absolute(given);
  const text = folderOf(path) === absolute(directory) ? files.read(path) : undefined;
  try {
    const session: unknown = JSON.parse(text ?? '');
    return text !== undefined && isSandbox(session) ? { ...session.sandbox, path, text } : undefined;
  } catch {
    return undefined;
  }
}

/** A sandbox runs on, with its own folder if that is still there. A moment is paused, and gets the folder of `--files`. */
export async function startOfSaved(
  { openFolder, sharedFolder }: TutorPlatform,
  { continued, lost, world }: OpenedSession,
  path: string | undefined,
  own: OwnFile | undefined,
): Promise<SandboxStart> {
  const start = { world, continued, lost, path, isOld: true };
  if (!own) return { ...start, folder: sharedFolder };
  const folder = own.folder === undefined ? undefined : await openFolder?.(own.folder);
  return {
    ...start,
    isRunning: true,
    // The history before a saved state is gone, so its commands cannot be undone.
    own: continued ? { ...own, commands: [] } : own,
    folder: folder && 'files' in folder.read() ? folder : undefined,
  };
}
