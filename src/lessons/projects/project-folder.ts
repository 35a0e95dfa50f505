/** One folder can hold the whole series of projects: the first project is in the folder itself, and each other one in a subfolder with its id. */
import type { SharedFiles, SharedFolder } from '../../platform/shared-folder.ts';
import type { Project, Projects } from '../format/lesson/project.ts';
import { fileRuleOf, ownFiles } from './own-files.ts';

/**
 * @param given      the folder of `--files`
 * @param residents  the ids of the projects that this computer remembers in that folder itself
 * @returns the folder of this project. A subfolder may not exist yet
 */
export function folderOfProject(
  given: SharedFolder,
  id: string,
  projects: Projects,
  residents: readonly string[] = [],
): SharedFolder {
  const content = given.read();
  if ('cause' in content || content.files.size === 0) return given;
  return needsSubfolder(content.files, id, projects, residents) ? given.open(id) : given;
}

function needsSubfolder(files: SharedFiles, id: string, projects: Projects, residents: readonly string[]): boolean {
  const project = projects.get(id);
  const hasAny = (names: readonly string[]) => names.some((name) => files.has(name));
  const hasSubfolder = (name: string) => [...files.keys()].some((path) => path.startsWith(`${name}/`));
  const filesOfAll = (ids: readonly string[]) => ids.flatMap((each) => mainFilesOf(projects.get(each)));
  // 1.2.0 put all projects side by side.
  if (project === undefined || hasAny(programsOf(project))) return false;
  if (hasSubfolder(id)) return true;
  if (residents.includes(id)) return false;
  const { names } = fileRuleOf(project);
  // Without the program, a file such as tools.sh is not the project's, and would keep the starter out.
  if (programsOf(project).length > 0 && hasAny(names)) return true;
  // Two projects may begin with a file of the same name. Then the other files tell whose it is, except those in a project's subfolder.
  const isTelling = (name: string) =>
    !names.includes(name) && !projects.ids.some((each) => name.startsWith(`${each}/`));
  const hasOtherFilesOf = (other: Project | undefined) =>
    other && hasAny(Object.keys(other.stages.at(-1)?.solution ?? {}).filter(isTelling));
  const taken = filesOfAll([...residents, ...projects.ids.filter((other) => hasOtherFilesOf(projects.get(other)))]);
  if (hasAny(mainFilesOf(project).filter((name) => !taken.includes(name)))) return false;
  if (residents.length > 0 || hasAny(filesOfAll(projects.ids))) return true;
  // A project that runs the programs of others finds them in their subfolders.
  const isNew = project.sources.length === 0 && ownFiles(fileRuleOf(project, projects), files).size === 0;
  return isNew && projects.ids.some(hasSubfolder);
}

function programsOf({ programs }: Project): string[] {
  return programs.flatMap(({ file, from }) => (from === undefined ? file : []));
}

/** The files by which a project is recognised. */
export function mainFilesOf(project: Project | undefined): string[] {
  const programs = project ? programsOf(project) : [];
  return programs.length > 0 ? programs : Object.keys(project?.stages[0]?.solution ?? {});
}
