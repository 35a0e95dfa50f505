/** Reads the files that `try` gives to the trials. A verdict on a part of them would mislead, so one that cannot be read is an error. */

import type { Project, ProjectFiles } from '../../../lessons/format/lesson/project.ts';
import { projectsIn } from '../../../lessons/format/load/open-lessons.ts';
import { textsOf } from '../../../lessons/projects/files.ts';
import { givenManifests, type OutsideCommand, takesCommand } from '../../../lessons/projects/outside-command.ts';
import { fileRuleOf, ownFiles } from '../../../lessons/projects/own-files.ts';
import { folderOfProject } from '../../../lessons/projects/project-folder.ts';
import { joinPath } from '../../../platform/path.ts';
import { describeFolderProblem, isHidden, MAX_FILE_BYTES } from '../../../platform/shared-folder.ts';
import { misuse, type ProjectRequest } from './own-program.ts';
import { TRY_TEXT } from './words.ts';

interface TriedFiles {
  readonly files: ProjectFiles;
  /** The paths of all visible files, also those that are not the project's. */
  readonly present?: readonly string[];
}

/** Without `--run`. @throws InputError */
export function readProject(id: string, project: Project, { context, language, library }: ProjectRequest): TriedFiles {
  const { files, sharedFolder } = context.platform;
  const words = TRY_TEXT[language];
  if (!sharedFolder) throw misuse(takesCommand(project) ? words.nameProgram : words.nameFolder);
  const projects = projectsIn(library);
  const planned = folderOfProject(sharedFolder, id, projects);
  const used = files.stat(planned.path) ? planned : sharedFolder;
  const found = used.read();
  if ('cause' in found) throw misuse(describeFolderProblem(found, language));
  const unreadable = found.unreadable.find((path) => !isHidden(path));
  if (unreadable !== undefined)
    throw misuse(describeFolderProblem({ cause: 'unreadable', path: joinPath(used.path, unreadable) }, language));
  return {
    files: textsOf(ownFiles(fileRuleOf(project, projects), found.files)),
    present: [...found.files.keys()].filter((path) => !isHidden(path)),
  };
}

/** With `--run`: only the learner's versions of the manifests that the project gives. @throws InputError */
export function readNamedManifests(
  command: OutsideCommand,
  project: Project,
  { context, language }: ProjectRequest,
): TriedFiles {
  const names = Object.keys(givenManifests(project));
  const files = command.read(names);
  for (const name of names) {
    const path = joinPath(command.folder, name);
    const found = context.platform.files.stat(path);
    if (found && found.bytes > MAX_FILE_BYTES)
      throw misuse(TRY_TEXT[language].largeManifest(path, MAX_FILE_BYTES / 2 ** 20));
    if (found && files[name] === undefined)
      throw misuse(describeFolderProblem({ cause: 'unreadable', path }, language));
  }
  return { files };
}
