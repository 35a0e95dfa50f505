/** Says which things are solid in large print. */

import type { Thing } from '../../../../pictures/facts/thing.ts';
import type { ByNodeScene } from '../../../../pictures/scene/cluster-scene.ts';
import { emphasisOf, isSolid } from '../../../../pictures/scene/emphasis.ts';
import type { Look } from '../../../shapes.ts';
import { healthStyle, type Style, solidStyle } from '../../../theme.ts';

export function isLit(thing: Thing, scene: ByNodeScene): boolean {
  return isSolid(thing, scene) || thing.isMissing === true;
}

/** A cause is red even if its thing claims to be well, and all that waits is yellow. */
export function lookOf(thing: Thing, scene: ByNodeScene): Look {
  const { health, isMissing, key } = thing;
  if (emphasisOf(key, scene) === 'cause') return { health: 'broken', isLit: true, isMissing };
  return { health: health === 'working' ? 'warning' : health, isLit: isLit(thing, scene), isMissing };
}

/** For a word that stands in a frame's edge. */
export function labelStyleOf({ health }: Look): Style {
  return solidStyle[health] ?? healthStyle[health];
}
