/** What every piece of a scene is drawn with, and the emphasis that a thing gets from it. */

import type { PictureControl } from '../../../pictures/controls/control.ts';
import { isFault, type Pod, type Revision, type Thing } from '../../../pictures/facts/thing.ts';
import type { Arranged } from '../../../pictures/scene/cluster-scene.ts';
import { emphasesOf, isPassedOver, isSolid } from '../../../pictures/scene/emphasis.ts';
import type { Level } from '../../../pictures/scene/levels.ts';
import { xrayOf } from '../../frame/controls.ts';
import type { ShapeKind } from '../../frame/drawing.ts';
import type { Outline } from './piece.ts';

export interface Context {
  readonly scene: Arranged;
  readonly controls: readonly PictureControl[];
  readonly level: Level;
  /** Pods are small, margins are narrow, and words are few. */
  readonly isTight: boolean;
  /** The pods that stand side by side without the boxes of their revisions. */
  readonly comparedPods?: readonly Pod[];
}

export function hueOf(revision: Revision | undefined): string {
  return revision?.hue === undefined ? '' : `hued hue-${revision.hue}`;
}

/** The shape of a thing has the thing's key, so it glides to its next place. A click opens the X-ray. */
export function outlineOf(context: Context, thing: Thing, kind: ShapeKind, looks = '', name = thing.name): Outline {
  const { health, id, key, word } = thing;
  return {
    key,
    kind,
    health,
    looks: ['thing', `a-${thing.shape}`, looks, ...looksOf(context, thing)].filter(Boolean).join(' '),
    name: [thing.kind, name, word].filter(Boolean).join(' '),
    action: id === undefined ? undefined : xrayOf(id),
  };
}

function looksOf({ scene }: Context, thing: Thing): string[] {
  const looks = {
    missing: thing.isMissing,
    faulty: isFault(thing),
    solid: scene.attention.solid?.includes(thing.key),
    faded: isPassedOver(thing, scene) || !isSolid(thing, scene),
  };
  return [
    ...Object.entries(looks).flatMap(([name, isSet]) => (isSet ? [name] : [])),
    ...emphasesOf(thing.key, scene).map((emphasis) => (emphasis === 'beat' ? 'read' : emphasis)),
  ];
}
