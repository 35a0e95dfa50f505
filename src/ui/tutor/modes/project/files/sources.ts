/** Gives a project the learner's programs from the projects that they have finished, and says whose each program is. */

import type { Project, ProjectFiles, Stage } from '../../../../../lessons/format/lesson/project.ts';
import { fileRuleOf, ownFiles } from '../../../../../lessons/projects/own-files.ts';
import { pathOf, standIns, withStandIns } from '../../../../../lessons/projects/sources.ts';
import { passedIn } from '../../../saving/progress/progress-file.ts';
import { progressOf } from '../../../saving/progress/progress-recorder.ts';
import type { ProgressStore } from '../../../saving/progress/progress-store.ts';
import type { FileChange } from '../../../saving/projects/changes.ts';
import { workOf } from '../../../saving/projects/project-work.ts';
import { RecordFile } from '../../../saving/projects/record-file.ts';
import { remark, type Telling } from '../notes.ts';
import type { FilesOptions } from './learner-files.ts';

type SourceOptions = Omit<FilesOptions, 'series'> & { readonly progress: ProgressStore };

/** @returns the changes that give each finished project its folder, unless `files` has that already */
export async function finishedSources(
  { sources }: Project,
  files: ProjectFiles,
  options: SourceOptions,
): Promise<FileChange[]> {
  const { directory, progress, projects } = options;
  const changes: FileChange[] = [];
  for (const { id, lastStage } of standIns(sources, files)) {
    const project = projects.get(id);
    if (!project || !passedIn(progressOf(progress, id)).includes(lastStage)) continue;
    const rule = fileRuleOf(project, projects);
    const work = await workOf(new RecordFile(options.files, directory, id).read(), rule, options);
    const own = ownFiles(rule, work.files);
    // A learner who has finished with --run has written no script.
    const scripts = project.programs.map(({ file }) => own.get(file)?.text);
    if (scripts.some((text) => text === undefined || rule.starters?.includes(text))) continue;
    for (const [path, after] of own) changes.push({ path: `${id}/${path}`, after, cause: 'starter' });
  }
  return changes;
}

/** @returns the files of our stand-ins that this stage or an earlier one asks the learner to improve */
export function standInsToEdit({ sources }: Project, stage: Stage | undefined, files: ProjectFiles): ProjectFiles {
  const unchanged = standIns(sources, stage?.solution ?? {});
  const toEdit = standIns(sources, files).filter((source) => !unchanged.includes(source));
  return withStandIns(toEdit, {});
}

/** @returns no note if the project runs only its own programs */
export function ownersNotes({ programs, sources }: Project, files: ProjectFiles): Telling[] {
  const missing = standIns(sources, files).map(({ id }) => id);
  const yours = programs.filter(({ from }) => from !== undefined && !missing.includes(from)).map(pathOf);
  const listed = (names: readonly string[]) => names.map((name) => `\`${name}\``).join(', ');
  return [
    ...(yours.length > 0 ? [remark((words) => words.yourPrograms(listed(yours)))] : []),
    ...(missing.length > 0 ? [remark((words) => words.ourPrograms(listed(missing)))] : []),
  ];
}
