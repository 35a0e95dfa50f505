/** Recipes say what an image holds. Whoever makes the image gets nothing else, so that it cannot depend on anything that its name does not cover. */
import { type Booted, type ClusterSpec, NAMED_CLUSTERS, readBootImage } from '../../cluster/world.ts';
import type { Images } from '../../platform/images.ts';

export interface Recipe {
  readonly spec: ClusterSpec;
  readonly seed: number;
}

/** Equal for clusters that boot in the same way. */
export function bootRecipe(spec: ClusterSpec, seed: number): string {
  const { images = {}, ...others } = spec;
  // Without optional add-ons, a boot pulls only from this registry, so the user's images elsewhere cannot change it.
  const isPlain =
    spec.copy === undefined &&
    JSON.stringify(spec.addons) === JSON.stringify(NAMED_CLUSTERS.small.addons) &&
    !Object.keys(images).some((name) => name.startsWith('registry.k8s.io'));
  return JSON.stringify({ spec: isPlain ? others : spec, seed } satisfies Recipe);
}

/** @returns undefined if there is no such image, or if it is not one */
export async function imageOf(recipe: string, images: Images | undefined): Promise<Booted | undefined> {
  const text = await images?.read(recipe);
  try {
    return text === undefined ? undefined : readBootImage(text);
  } catch {
    return undefined;
  }
}
