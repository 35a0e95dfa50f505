/** Keeps a file with a session that the tutor cannot continue from, before the tutor saves another under that name. */
import type { Files } from '../../../../platform/files.ts';
import { fileNameOf } from '../../../../platform/path.ts';
import type { OpenFailure } from '../../../../shell/laptop/sessions/session-text.ts';
import { setAside } from '../set-aside.ts';
import { momentName, saveMoment } from './sandbox-files.ts';

export interface KeptAside {
  readonly isNewer: boolean;
  /** Where it is damaged, if that is known. */
  readonly place: string | undefined;
  /** The exception, if a bug of ours is the reason. The file is then not renamed. */
  readonly bug: string | undefined;
  /** The file's new name; its path if it stays. */
  readonly file: string;
  /** The name of its cluster in the sandbox's menu, if that is whole. */
  readonly moment: string | undefined;
}

/** @param whole  the session in the file, if this version or a newer one can open it; it is added to the sandbox's folder */
export function keepAside(
  files: Files,
  path: string,
  { problem, place, error }: OpenFailure,
  whole?: { readonly directory: string; readonly name: string; readonly text: string },
): KeptAside {
  const isNewer = problem === 'newer';
  const bug = problem === 'bug' ? String(error) : undefined;
  const file = bug === undefined ? setAside(files, path, isNewer ? 'newer' : 'damaged') : path;
  const copy = whole && file !== fileNameOf(path) && saveMoment(files, whole.directory, whole.name, whole.text.trim());
  return { isNewer, place, bug, file, moment: typeof copy === 'string' ? momentName(copy) : undefined };
}
