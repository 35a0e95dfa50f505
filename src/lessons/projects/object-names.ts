import { nameOf, readManifests } from './manifests.ts';
import type { ProjectFiles } from './project.ts';

/** @returns such as `deployment/cafe`. A file that kubectl cannot read has none */
export function objectNamesIn(files: ProjectFiles): string[] {
  return Object.entries(files).flatMap(([path, text]) => {
    const read = readManifests({ [path]: text }, true);
    return read.ok ? read.manifests.flatMap(({ objects }) => objects.map(nameOf)) : [];
  });
}
