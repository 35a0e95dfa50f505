/** Keeps the pictures of a running cluster, so that a screen is drawn again only when its picture has changed. */

import type { World } from '../../../sim/cluster/world.ts';
import type { ClusterView } from '../cluster/parts-view.ts';
import { createMemo } from '../memo.ts';
import type { Focus } from '../scene/focus.ts';
import type { Language } from '../text/language.ts';
import type { ClusterProvider } from '../view.ts';
import type { Panorama } from './panorama.ts';
import { pictureOf } from './panorama-of.ts';

/**
 * @param shown  the world on screen, which may be a past one
 * @returns      a function that gives the same object while nothing in the picture changes
 */
export function createPictureReader(
  shown: () => World,
  viewNow: () => ClusterView,
  focusNow: (language: Language) => Focus | undefined,
): ClusterProvider['panorama'] {
  const [ofSubject, ofWhole] = [createKeeper(), createKeeper()];
  return (language, isWhole = false) => {
    const [focus, world, view] = [focusNow(language), shown(), viewNow()];
    const { kernel, inputCount, now } = world;
    // Heartbeats change nothing that cannot wait for the clock's next second.
    const moment = [kernel, Math.floor(now / 1_000_000), kernel.trace.notableCount, inputCount];
    const keep = isWhole || !focus ? ofWhole : ofSubject;
    return keep([...moment, view, focus, language], () => pictureOf(world, view, focus, { language, isWhole }));
  };
}

const lastPast = createMemo<Focus>();

/** The goals' requests were sent in the present, and say nothing about an earlier moment. */
export function inThePast(focus: Focus): Focus {
  return lastPast([focus], () => ({ ...focus, goals: {} }));
}

function createKeeper(): (inputs: readonly unknown[], make: () => Panorama) => Panorama {
  const [byInputs, byContent] = [createMemo<Panorama>(), createMemo<Panorama>()];
  return (inputs, make) =>
    byInputs(inputs, () => {
      const picture = make();
      return byContent([JSON.stringify(picture)], () => picture);
    });
}
