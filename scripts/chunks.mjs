// Decides which modules share a file of dist/. Each file costs a request in the page and about a millisecond in Node, so there are few.
import { join } from 'node:path';

const PROGRAM = ['host/cli/main.ts', 'host/library/index.ts'];
const FRAME = ['host/cli/commands/tutor.ts'];
/** Its first frame shows the lesson's text, and must not wait for the simulation. It imports FRAME. */
const LESSON = ['host/cli/commands/learn.ts'];
/** Their first frames show the task, and must not wait for the tutor's code. */
const PREVIEW = ['host/cli/commands/incident.ts', 'host/cli/commands/practice.ts'];
const WORKER = ['ui/web/worker/worker.ts'];
const PAGE = [
  ...WORKER,
  'ui/web/worker/page-tutor.ts',
  'lessons/run/run.ts',
  'ui/plain/plain.ts',
  'ui/tutor/modes/incident/incidents.ts',
];
const CLUSTER = ['sim/cluster/world.ts'];
const LIBRARY = ['host/library/create-cluster.lazy.ts'];
const SHELL = ['shell/laptop/prompt/shell.lazy.ts'];
const TUTOR = [
  'ui/tutor/app/set-up.ts',
  'ui/ink/terminal-app.ts',
  'lessons/run/run.ts',
  'lessons/start/prepare.ts',
  ...LESSON,
];
const APPS = ['sim/apps/apps.lazy.ts'];
const ADDONS = ['sim/addons/addons.lazy.ts'];
/** What runs without the tutor. */
const COMMANDS = [
  ...['shell', 'check', 'serve'].map((name) => `host/cli/commands/${name}.ts`),
  ...SHELL,
  ...LIBRARY,
  ...APPS,
  ...ADDONS,
  'shell/why/answer/why.ts',
];

/** A module goes to the first file whose lists of sources all import it. So no file imports one below it. Rolldown places all other modules. */
const FILES = [
  ['basics', [...PROGRAM, ...LESSON], [...CLUSTER, ...SHELL, ...LIBRARY]],
  ['basics', [...PROGRAM, ...TUTOR], WORKER],
  ['basics', PROGRAM, PAGE],
  ['program', PROGRAM],
  ['texts', LESSON, COMMANDS],
  ['frame', LESSON, PAGE],
  ['start', FRAME],
  ['learn', LESSON],
  ['cluster', CLUSTER],
  ['formats', PREVIEW, COMMANDS],
  ['tasks', PREVIEW, [...TUTOR, ...PAGE]],
  ['gateway', [...TUTOR, ...SHELL], LIBRARY],
  ['sessions', TUTOR, COMMANDS],
  ['tutor', TUTOR, PAGE],
  ['terminal-view', TUTOR],
  ['transport', SHELL, ['host/cli/commands/serve.ts']],
  ['sh', SHELL, APPS],
  ['shell', SHELL],
  ['apps', APPS],
  ['addons', ADDONS],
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
