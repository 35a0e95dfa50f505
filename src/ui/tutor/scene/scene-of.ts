/** The one function from a cluster to its scene. */
import type { World } from '../../../sim/cluster/world.ts';
import type { Language } from '../text/language.ts';
import type { Focus } from './focus.ts';
import { emptyScene, type Scene } from './scene.ts';

/** @param focus  undefined outside a lesson */
export function sceneOf(_world: World, _focus: Focus | undefined, language: Language, _isSwitched = false): Scene {
  return emptyScene(language);
}
