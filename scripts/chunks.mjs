// Decides which modules share a file of dist/. Each file costs a request in the page and about a millisecond in Node, so there are few.
import { join } from 'node:path';

const PROGRAM = ['cli/main.ts', 'library/index.ts'];
const FRAME = ['cli/commands/tutor.ts', 'ui/lesson-preview.ts'];
const CLUSTER = ['cluster/world.ts'];
const COMMAND = ['cli/commands/shell.ts', 'library/create-cluster.lazy.ts'];
const SHELL = ['terminal/shell.ts'];
const TUTOR = ['tutor/set-up.ts', 'ui/tutor.ts', 'lessons/run.ts', 'lessons/start/prepare.ts', 'cli/commands/learn.ts'];
const APPS = ['apps/apps.lazy.ts'];

/** A module goes to the first file whose lists of sources all import it. So no file imports one below it. Rolldown places all other modules. */
const FILES = [
  ['basics', [...PROGRAM, ...FRAME], [...CLUSTER, ...SHELL, 'library/create-cluster.lazy.ts']],
  ['program', PROGRAM],
  ['texts', FRAME, COMMAND],
  ['frame', FRAME],
  ['cluster', CLUSTER],
  ['gateway', [...TUTOR, ...SHELL], ['library/create-cluster.lazy.ts']],
  ['sessions', TUTOR, [...SHELL, ...COMMAND]],
  ['tutor', TUTOR],
  ['sh', SHELL, APPS],
  ['shell', SHELL],
  ['apps', APPS],
  ['addons', ['addons/addons.lazy.ts']],
];

/** @returns Rolldown's option `codeSplitting` */
export function codeSplitting(root) {
  const importsOf = (paths, graph) =>
    withImports(
      paths.map((path) => join(root, 'src', path)),
      graph,
    );
  let files;
  const name = (id, graph) => {
    files ??= FILES.map(([name, ...lists]) => ({ name, sets: lists.map((paths) => importsOf(paths, graph)) }));
    const file = files.find(({ sets }) => sets.every((set) => set.has(id)));
    // An entry point keeps a file of its own.
    if (file === undefined || graph.getModuleInfo(id).importers.length === 0) return undefined;
    // The page cannot load a file that needs Node.
    const needsNode = [...withImports([id], graph)].some((imported) => imported.startsWith('node:'));
    return needsNode ? `${file.name}-node` : file.name;
  };
  return { includeDependenciesRecursively: false, groups: [{ name, debugName: 'files' }] };
}

function withImports(ids, graph) {
  const all = new Set(ids);
  for (const id of all) for (const imported of graph.getModuleInfo(id)?.importedIds ?? []) all.add(imported);
  return all;
}
