/** Reads the files of a project's stages from the lesson's folder: `<step>/starter/` and `<step>/solution/`. */
import type { Files } from '../../../platform/files.ts';
import { joinPath } from '../../../platform/path.ts';
import type { SchemaError } from '../../../sim/lib/schema/yaml-position.ts';
import type { Program, Project, ProjectFiles, Source } from '../lesson/project.ts';
import type { ProjectData } from '../schema/lesson-yaml.ts';
import type { TaskWorld } from '../task/task.ts';

const MAX_DEPTH = 8;

export interface ProjectFolder {
  readonly files: Files;
  readonly folder: string;
  readonly complaints: SchemaError[];
  readonly earlier: readonly { readonly id: string; readonly project?: Project | undefined }[];
  /** Complains if it cannot. */
  read(file: string): string | undefined;
}

/** A stage's folder holds only the files that change, so they are laid over those of the stages before. */
export function loadProject(source: ProjectFolder, { stages, ...settings }: ProjectData): Project {
  let solution: ProjectFiles = {};
  return {
    ...settings,
    sources: sourcesOf(source, [...settings.programs, ...stages.flatMap(({ programs = [] }) => programs)]),
    stages: stages.map((stage) => {
      const starters = filesBelow(source, stage.id, 'starter');
      const changed = filesBelow(source, stage.id, 'solution');
      if (Object.keys(changed).length === 0 && !settings.needsRun) {
        const file = joinPath(source.folder, stage.id, 'solution');
        source.complaints.push({
          file,
          line: 0,
          field: '',
          message:
            'must be a folder with the files that pass the stage; a pack for try --run alone sets project.needsRun',
        });
      }
      solution = { ...starters, ...solution, ...changed };
      return { ...stage, starters, solution };
    }),
  };
}

function sourcesOf({ complaints, earlier, folder }: ProjectFolder, programs: readonly Program[]): Source[] {
  const sources = new Map<string, Source>();
  const complain = (message: string) =>
    complaints.push({ file: joinPath(folder, 'lesson.yaml'), line: 1, field: 'programs', message });
  for (const { file, from: id } of programs) {
    if (id === undefined) continue;
    const last = earlier.find((lesson) => lesson.id === id)?.project?.stages.at(-1);
    if (last === undefined) complain(`from: there is no earlier project '${id}'`);
    else if (!Object.hasOwn(last.solution, file)) complain(`the solution of ${id} has no file '${file}'`);
    else sources.set(id, { id, lastStage: last.id, solution: last.solution });
  }
  return [...sources.values()];
}

function filesBelow(source: ProjectFolder, ...parts: readonly string[]): ProjectFiles {
  const { files, folder } = source;
  const isFolder = (path: readonly string[]) => files.stat(joinPath(folder, ...path))?.kind === 'folder';
  // A link could lead anywhere on the machine.
  if (parts.length > MAX_DEPTH || !isFolder(parts) || !isFolder(parts.slice(0, 1))) return {};
  const names = (files.list(joinPath(folder, ...parts)) ?? []).filter((name) => !name.startsWith('.'));
  return Object.fromEntries(
    names.flatMap((name) => {
      const path = [...parts, name];
      if (isFolder(path)) return Object.entries(filesBelow(source, ...path));
      return [[path.slice(2).join('/'), source.read(joinPath(folder, ...path)) ?? '']];
    }),
  );
}

/** The home is the learner's folder, so the manifests that have set up the cluster do not stay in it. */
export function withEmptyHome(world: TaskWorld): TaskWorld {
  if (world.manifests.length === 0) return world;
  const names = world.manifests.map(({ name }) => `'${name.replaceAll("'", `'\\''`)}'`);
  return { ...world, timeline: [...world.timeline, { atSeconds: 0, run: `rm -f -- ${names.join(' ')}` }] };
}
