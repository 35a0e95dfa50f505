/** Puts a Go module into a folder of the learner's. Go compiles all files of a folder together, and obeys a `go.work` above it. */
import { dirname, join, resolve } from 'node:path';
import type { ProjectFiles } from '../../../lessons/format/lesson/project.ts';
import type { GoSolution } from '../../../lessons/projects/outside-command.ts';
import type { Files } from '../../../platform/files.ts';
import type { Starter } from './starter-files.ts';

const SOLUTION_FOLDER = 'go-solution';

/** @returns a file of another Go program in the folder. An earlier starter of this project is none, however much it has changed */
export function otherGoFile(files: Files, folder: string, starter: Starter): string | undefined {
  const names = files.list(folder) ?? [];
  const isStarter =
    files.read(join(folder, 'main.go')) === starter.files['main.go'] ||
    ['main.go', starter.file].every((name) => names.includes(name));
  return isStarter ? undefined : names.find((name) => name === 'go.mod' || name.endsWith('.go'));
}

/** Below a workspace that does not list it, Go refuses to build a new module. So that gets a workspace of its own. */
export function withWorkspace(files: Files, folder: string, module: ProjectFiles): ProjectFiles {
  const version = /^go .*$/m.exec(module['go.mod'] ?? '')?.[0];
  if (!version || files.stat(join(folder, 'go.mod')) || !isInWorkspace(files, resolve(folder))) return module;
  return { ...module, 'go.work': `${version}\n\nuse .\n` };
}

function isInWorkspace(files: Files, folder: string): boolean {
  const above = dirname(folder);
  return files.stat(join(folder, 'go.work')) !== undefined || (above !== folder && isInWorkspace(files, above));
}

/** @param folder  that of the command. The solution goes into a subfolder, where it is a module of its own and changes no program of the learner's */
export function goSolution(files: Files, folder: string, { file, files: given, solution }: Starter): GoSolution {
  const module: ProjectFiles = { ...given, [file]: solution };
  const isUsable = (path: string) =>
    files.stat(path) === undefined ||
    Object.entries(module).every(([name, text]) => files.read(join(path, name)) === text);
  return {
    file,
    text: solution,
    write() {
      let subfolder = SOLUTION_FOLDER;
      for (let number = 2; !isUsable(join(folder, subfolder)); number++) subfolder = `${SOLUTION_FOLDER}-${number}`;
      const path = join(folder, subfolder);
      for (const [name, text] of Object.entries(withWorkspace(files, path, module))) {
        const problem = files.save(join(path, name), text);
        if (problem) return { subfolder, problem };
      }
      return { subfolder };
    },
  };
}
