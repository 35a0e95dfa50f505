/** A folder with a kustomization: what a base holds, what an overlay changes in it, and whether the cluster has the result. */
import type { Described } from '../../../../lessons/goals/manifest-file.ts';
import { differencesOf } from '../../../../lessons/run/moments/differences.ts';
import { fileOn } from '../../../../sim/cluster/observe/machines.ts';
import type { World } from '../../../../sim/cluster/world.ts';
import { baseName } from '../../../../sim/lib/paths.ts';
import { targetsOfEntries } from '../../subject/entries.ts';
import type { Subject } from '../../subject/subject.ts';
import { type Detail, emptyPlace, type Thing, warning } from '../thing.ts';
import { builtFolderAt } from './built-folder.ts';
import { excerptOf, firstRows, publicExcerptOf } from './excerpt.ts';
import { comparedWithCluster, describedIn, pathOfFile, summaryOf, worstOf } from './manifest.ts';
import { neutral } from './status.ts';
import { objectWordsIn } from './words.ts';

const FILE_NAME = /\/kustomization\.ya?ml$/;

/** @param target  such as `file/prod/kustomization.yaml` */
export const isKustomization = (target: string) => target.startsWith('file/') && FILE_NAME.test(target);

const folderOf = (world: World, target: string) => pathOfFile(world, target)?.replace(FILE_NAME, '');

export function kustomizationThingOf(subject: Subject, target: string): Thing {
  const { entries, language, world } = subject;
  const words = objectWordsIn[language];
  const folder = folderOf(world, target);
  const name = excerptOf(baseName(folder ?? target.replace(FILE_NAME, '')));
  const names = { key: target, shape: 'file', kind: '', name, details: [] } as const;
  if (folder === undefined) return { ...names, ...emptyPlace(words.notYet) };
  const built = builtFolderAt(world, folder);
  if (built.kind !== 'built') return { ...names, ...(built.kind === 'failed' ? warning(words.noBuild) : neutral('')) };
  const objects = describedIn(world, built.manifests);
  const worst = worstOf(comparedWithCluster(subject, objects));
  if (!worst) return { ...names, ...warning(words.noManifest) };
  const isOverlay = built.bases.length > 0;
  const originals = built.bases.flatMap((base) => describedIn(world, builtFolderAt(world, base).manifests ?? ''));
  // Nobody is meant to apply a base by itself.
  const isOnlyBase = !worst.exists && targetsOfEntries(entries).some((other) => isBaseOf(world, target, other));
  return {
    ...names,
    kind: isOverlay ? 'overlay' : '',
    ...(isOnlyBase
      ? neutral('')
      : { health: worst.health, word: worst.health === 'warning' ? words.notApplied : worst.word }),
    details: firstRows(isOverlay ? changesOf(world, originals, objects) : contentsOf(objects), words),
  };
}

/** Whether `overlay` is a kustomization that lists the folder of `base` among its resources. */
export function isBaseOf(world: World, base: string, overlay: string): boolean {
  const [own, other] = [base, overlay].map((each) => (isKustomization(each) ? folderOf(world, each) : undefined));
  return own !== undefined && other !== undefined && builtFolderAt(world, other).bases?.includes(own) === true;
}

/**
 * It reads the file and not the build, so that an overlay keeps its namespace while it has a mistake.
 * @returns the target of the namespace that a kustomization sets
 */
export function namespaceOfOverlay(world: World, target: string): string | undefined {
  const text = fileOn(world.kernel.state, 'laptop', pathOfFile(world, target) ?? '') ?? '';
  const name = /(?:^|^\{[^{}\n]*?)namespace: *["']?([a-z\d-]{1,63})/m.exec(text)?.[1];
  return name && `namespace/default/${name}`;
}

/** The values that overlays usually change, or else the objects' kinds and names. */
function contentsOf(objects: readonly Described[]): Detail[] {
  const fields = objects.flatMap(({ object }) => summaryOf(object));
  const values = fields.filter(({ name }) => name === 'replicas' || name === 'image');
  return values.length > 0 ? values.map((row) => ({ ...row, value: baseName(row.value) })) : fields;
}

/** Each changed value once, the namespace first. A prefix or a suffix may have changed an object's name. */
function changesOf(world: World, originals: readonly Described[], objects: readonly Described[]): Detail[] {
  const rows = objects.flatMap(({ written, object: { kind, metadata } }): Detail[] => {
    const alike = originals.filter(
      ({ object }) => object.kind === kind && metadata.name.includes(object.metadata.name),
    );
    const original = alike.find(({ object }) => object.metadata.name === metadata.name) ?? alike[0];
    if (!original) return [{ kind: 'field', name: excerptOf(kind), value: excerptOf(metadata.name) }];
    if (kind === 'Secret') return [];
    const [before, after] = [original.written, written].map((each) => JSON.stringify(each));
    return differencesOf({ kind: 'object', id: '', at: '', name: metadata.name, before, after }).map(
      ({ after: value = '', before: old = '', label }) => ({
        kind: 'field',
        name: excerptOf(label),
        value: publicExcerptOf(world, label === 'image' ? shortImage(old, value) : value),
      }),
    );
  });
  const distinct = [...new Map(rows.map((row) => [`${row.name} ${row.value}`, row])).values()];
  return distinct.sort((a, b) => Number(b.name === 'namespace') - Number(a.name === 'namespace'));
}

/** Three folders must fit a row, so an image has its registry only if that has changed. */
function shortImage(old: string, image: string): string {
  const registryOf = (each: string) => each.slice(0, each.lastIndexOf('/') + 1);
  return registryOf(old) === registryOf(image) ? baseName(image) : image;
}
