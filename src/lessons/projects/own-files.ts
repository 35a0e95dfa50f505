/** The one rule that says which files of a folder are a project's. Trials, `solution use` and exports take these, and leave the others alone. */
import { fileNameOf, folderOf } from '../../platform/path.ts';
import type { SharedFile } from '../../platform/shared-folder.ts';
import { withoutByteOrderMark } from '../../sim/lib/bytes.ts';
import { isWithin } from '../../sim/lib/paths.ts';
import type { Project, Projects } from '../format/lesson/project.ts';
import { isVisibleText } from './files.ts';
import { hasManifestEnding, isManifest } from './manifests.ts';
import { pathOf, withStandIns } from './sources.ts';

export interface FileRule {
  /** The paths of the starters, the solutions and the programs. */
  readonly names: readonly string[];
  /** The texts of the starters, which are no work of the learner. */
  readonly starters?: readonly string[];
  /** The project's own script that starts the files. It may read any of them. */
  readonly start?: string | undefined;
  /** The subfolders that belong to other projects. */
  readonly otherProjects?: readonly string[];
}

const SCRIPT_ENDING = /\.(sh|bash|jq|awk)$/;

export function fileRuleOf({ programs, sources, stages, start }: Project, projects?: Projects): FileRule {
  const solution = withStandIns(sources, stages.at(-1)?.solution ?? {});
  const names = new Set([...Object.keys(solution), ...programs.map(pathOf)]);
  const starters = stages.flatMap((stage) => Object.values(stage.starters));
  return { names: [...names], starters, start, otherProjects: projects?.ids ?? [] };
}

/**
 * A project's files are those that its stages name, all manifests if it has any, and the files that its scripts name.
 * @returns them in the order of their paths
 */
export function ownFiles<File extends SharedFile>(
  { names, otherProjects = [], start }: FileRule,
  files: ReadonlyMap<string, File>,
): Map<string, File> {
  const texts = [...files].filter(([path, { text }]) => isVisibleText(path, text));
  const isIn = (folders: readonly string[], path: string) => folders.some((folder) => isWithin(path, folder));
  // Helm's templates look like manifests, but kubectl cannot apply them.
  const templates = texts.flatMap(([path]) =>
    fileNameOf(path) === 'Chart.yaml' ? path.replace(/Chart\.yaml$/, 'templates') : [],
  );
  const takesManifests = names.some(hasManifestEnding);
  const isOwn = (path: string, { isPrivate, text }: File) => {
    if (names.includes(path)) return true;
    if (isIn(otherProjects, path)) return false;
    if (start !== undefined && (!isPrivate || mentions(start, fileNameOf(path)))) return true;
    return takesManifests && !isIn(templates, path) && isManifest(path, text);
  };
  const own = new Map(texts.filter(([path, file]) => isOwn(path, file)));
  const projectOf = (path: string) => otherProjects.find((folder) => isWithin(path, folder));
  // The loop also visits the files that it adds.
  for (const [caller, { text }] of own) {
    if (!names.includes(caller) && !SCRIPT_ENDING.test(caller) && !text.startsWith('#!')) continue;
    if (hasManifestEnding(caller) && start === undefined) continue;
    const script = withoutByteOrderMark(text);
    for (const [path, file] of texts)
      if (projectOf(path) === projectOf(caller) && uses(script, folderOf(caller), path)) own.set(path, file);
  }
  return new Map([...own].sort(([a], [b]) => (a < b ? -1 : 1)));
}

/** A script can name another script with a wildcard or a variable, as in `*.sh` and `lib/$name.sh`. */
function uses(script: string, scriptFolder: string, path: string): boolean {
  const folder = folderOf(path);
  const ending = SCRIPT_ENDING.exec(path)?.[0];
  if (folder !== scriptFolder && folder !== '.' && !mentions(script, fileNameOf(folder))) return false;
  if (mentions(script, fileNameOf(path))) return true;
  return ending !== undefined && script.includes(folder === scriptFolder ? `*${ending}` : `${fileNameOf(folder)}/`);
}

function mentions(script: string, name: string): boolean {
  for (let at = script.indexOf(name); at >= 0; at = script.indexOf(name, at + 1))
    if (!/[\w.$-]/.test(script.charAt(at - 1) + script.charAt(at + name.length))) return true;
  return false;
}
