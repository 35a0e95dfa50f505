/** Loads the systems and causes: the built-in ones, and those in the folders `systems` and `causes` of packs. */
import type { Files } from '../../platform/files.ts';
import { InputError } from '../../platform/input-error.ts';
import { joinPath } from '../../platform/path.ts';
import {
  formatSchemaError,
  readYaml,
  type SchemaError,
  type YamlPosition,
} from '../../sim/lib/schema/yaml-position.ts';
import { readBuildOutput } from '../format/load/build-output.ts';
import { readText } from '../format/load/load.ts';
import { readEntries, readSystem, sourceOfSystem } from './catalogue-shapes.ts';
import { lackedRoles } from './draft.ts';
import type { Catalogue, Cause, Entry, Origin, SystemSource } from './incident.ts';

export const CATALOGUE_ASSET = 'incidents.json';

const empty: Catalogue = { systems: [], causes: [], innocent: [], sources: {} };

/** @throws InputError with the first error in a pack */
export function openCatalogue(files: Files, packs: readonly string[] = []): Catalogue {
  const complaints: SchemaError[] = [];
  const catalogue = loadCatalogue(files, packs, complaints);
  const [first] = complaints;
  if (first !== undefined) throw new InputError(formatSchemaError(first));
  return catalogue;
}

/**
 * Files with errors are left out. An entry of a pack replaces a built-in one with its id.
 * @param checkCause  may find more errors in a cause that is read from a file
 */
export function loadCatalogue(
  files: Files,
  packs: readonly string[],
  complaints: SchemaError[],
  checkCause: (cause: Cause, place: YamlPosition) => void = () => {},
): Catalogue {
  const { lessonSources } = files;
  const built = lessonSources === undefined ? (readBuildOutput(files, CATALOGUE_ASSET) as Catalogue) : undefined;
  const roots = [...(lessonSources === undefined ? [] : [lessonSources]), ...packs];
  let { systems, causes, innocent } = built ?? empty;
  const before = complaints.length;
  const sources = new Map<string, SystemSource>();
  const originOf = (folder: string): Origin => (folder === lessonSources ? 'built-in' : 'pack');
  const own = roots.flatMap((folder) =>
    readFolder(files, joinPath(folder, 'systems'), complaints, (root, id) => {
      if (folder !== lessonSources) sources.set(id, sourceOfSystem(root));
      return { ...readSystem(root, id), origin: originOf(folder) };
    }),
  );
  systems = byId([...systems, ...own]);
  const areSystemsWhole = complaints.length === before;
  const checkRoles = (place: YamlPosition, entry: Entry) => {
    const [lacked = []] = systems.map((system) => lackedRoles(system, entry)).sort((a, b) => a.length - b.length);
    // The role may belong to a system that was left out.
    if (lacked.length > 0 && areSystemsWhole)
      place.at(entry.id).complain(`fits no system; the nearest lacks the role ${lacked[0]}`);
  };
  const readChecked = (root: YamlPosition, origin: Origin) => {
    const entries = readEntries(root);
    for (const field of ['causes', 'innocent'] as const)
      for (const entry of entries[field]) checkRoles(root.at(field), entry);
    for (const cause of entries.causes) checkCause(cause, root.at('causes').at(cause.id));
    const withOrigin = <T>(read: readonly T[]) => read.map((entry) => ({ ...entry, origin }));
    return { causes: withOrigin(entries.causes), innocent: withOrigin(entries.innocent) };
  };
  const added = roots.flatMap((folder) =>
    readFolder(files, joinPath(folder, 'causes'), complaints, (root) => readChecked(root, originOf(folder))),
  );
  causes = byId([...causes, ...added.flatMap((each) => each.causes)]);
  innocent = byId([...innocent, ...added.flatMap((each) => each.innocent)]);
  const builtIn = packs.length > 0 ? loadCatalogue(files, [], []) : undefined;
  return { systems, causes, innocent, sources: Object.fromEntries(sources), ...(builtIn && { builtIn }) };
}

function readFolder<T>(
  files: Files,
  folder: string,
  complaints: SchemaError[],
  read: (root: YamlPosition, id: string) => T,
): T[] {
  const names = (files.list(folder) ?? []).filter((name) => /^[^.].*\.ya?ml$/.test(name));
  // A pack may have a lesson of this name.
  if (names.includes('lesson.yaml')) return [];
  return names.flatMap((name) => {
    const [path, before] = [joinPath(folder, name), complaints.length];
    const text = readText(files, path, complaints);
    const root = text === undefined ? undefined : readYaml(path, text, complaints);
    const value = root && read(root, name.replace(/\.ya?ml$/, ''));
    return value === undefined || complaints.length > before ? [] : [value];
  });
}

function byId<T extends { readonly id: string }>(items: readonly T[]): T[] {
  return [...new Map(items.map((item) => [item.id, item])).values()];
}
