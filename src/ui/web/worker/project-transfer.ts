/** Moves the files of the open project into and out of the browser. It opens the record as a second tutor would, so the tutor takes the changes in at its next command. */

import { isVisibleText } from '../../../lessons/projects/files.ts';
import type { Files } from '../../../platform/files.ts';
import { fileOfText, type SharedFiles } from '../../../platform/shared-folder.ts';
import { fileList } from '../../../shell/laptop/text/name-list.ts';
import { ARCHIVE_END, memberHeader, memberPadding } from '../../../sim/lib/archive/tar.ts';
import { byteLength, bytesOf, textOf } from '../../../sim/lib/bytes.ts';
import type { Language } from '../../../sim/lib/language.ts';
import { importWork } from '../../tutor/saving/projects/portable-projects.ts';
import { describeProjectNotice } from '../../tutor/saving/projects/project-notices.ts';
import { RecordFile } from '../../tutor/saving/projects/record-file.ts';
import type { Dropped, ToPage } from '../frame/messages.ts';
import { pageWords } from '../words/page-words.ts';

export interface OpenProject {
  readonly files: Files;
  readonly directory: string;
  readonly id: string;
}

/** A dropped file gets its name. The text that it replaces is kept in a copy. @returns what to tell the learner */
export async function takeDropped(
  dropped: Dropped,
  { directory, files, id }: OpenProject,
  language: Language,
): Promise<string> {
  const { ignoreTest } = await import('../../../platform/ignore-rules.ts');
  const all = dropped.map(([path, bytes]) => [path, textOf(bytes)] as const);
  const ignoreFiles = all
    .filter(([path]) => /(^|\/)\.gitignore$/.test(path))
    .map(([path, text]) => ({ prefix: path.replace(/\.gitignore$/, ''), text }))
    .sort((a, b) => a.prefix.length - b.prefix.length);
  const texts = all.filter(([path, text]) => isVisibleText(path, text));
  const ignored = texts.map(([path]) => path).filter(ignoreTest(ignoreFiles, true));
  const taken = new Map(
    texts
      .filter(([path]) => !ignored.includes(path))
      .map(([path, text]) => [path, { ...fileOfText(text), changedAtMs: Date.now() }]),
  );
  const notices = importWork({ files: taken, ancestors: new Map() }, files, directory, id);
  const words = pageWords[language].folder;
  return [
    words.taken(taken.size),
    ...(ignored.length > 0 ? [words.ignored(fileList(ignored, language))] : []),
    ...notices.map((notice) => describeProjectNotice(notice, language)),
  ].join(' ');
}

export function downloadOf({ directory, files, id }: OpenProject): ToPage {
  const archive = archiveOf(id, new RecordFile(files, directory, id).read().files);
  return { type: 'download', name: `${id}.tar`, text: bytesOf(archive) };
}

function archiveOf(folder: string, files: SharedFiles): string {
  const members = [...files].map(([path, { mode, text }]) => {
    const size = byteLength(text);
    const member = { name: `${folder}/${path}`, mode, uid: 0, gid: 0, size, modifiedMs: Date.now(), target: '' };
    return memberHeader({ ...member, kind: 'file' }) + text + memberPadding(size);
  });
  return members.join('') + ARCHIVE_END;
}
