/** A catalogue that leaves a seed no choice of system or causes, so that a test does not depend on what else the catalogue has. */
import { nodeFiles } from '../../../src/host/nodejs/files.ts';
import { lessonAssets } from '../../../src/lessons/format/load/build-output.ts';
import { CATALOGUE_ASSET, openCatalogue } from '../../../src/lessons/incidents/catalogue.ts';
import type { Catalogue } from '../../../src/lessons/incidents/incident.ts';
import type { Files } from '../../../src/platform/files.ts';
import { lessons } from '../all-lessons.ts';

export const wholeCatalogue = openCatalogue(nodeFiles);

export function fixedCatalogue(system: string, ...causes: readonly string[]): Catalogue {
  return {
    ...wholeCatalogue,
    systems: wholeCatalogue.systems.filter(({ id }) => id === system),
    causes: wholeCatalogue.causes.filter(({ id }) => causes.includes(id)),
    innocent: wholeCatalogue.innocent.filter(({ id }) => id === 'budget' || id === 'read-access'),
  };
}

/** The files of a tutor whose built-in catalogue is this one. */
export function filesWith(catalogue: Catalogue): Partial<Files> {
  const assets = { ...lessonAssets(lessons), [CATALOGUE_ASSET]: JSON.stringify(catalogue) };
  return { asset: (name) => new Map(Object.entries(assets)).get(name), lessonSources: undefined };
}
