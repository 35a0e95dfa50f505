/** How a thing looks at this moment: its state, and its emphasis by the scene's attention and notes. */

import { isFault, isTrouble, type Revision, type State, type Thing } from '../../../pictures/facts/thing.ts';
import type { Arranged } from '../../../pictures/scene/cluster-scene.ts';
import { type Emphasis, emphasisOf, isSolid } from '../../../pictures/scene/emphasis.ts';
import type { Level } from '../../../pictures/scene/levels.ts';
import { glyphs, type Health } from '../../../words/health.ts';
import { shortened } from '../../../words/shortened.ts';
import { healthStyle, hueStyle, type Style } from '../../theme.ts';
import { type Edge, plainEdge } from './block.ts';
import { opening, type Phrase, separated, span } from './phrase.ts';

/** What every part is drawn with. */
export interface Brush {
  readonly scene: Arranged;
  readonly level: Level;
}

/** In a scene, all that waits is yellow. */
export const stateStyles: Readonly<Record<Health, Style>> = { ...healthStyle, working: 'warn' };

const longestName = 28;

/** @returns undefined while it is the only revision */
export function styleOfRevision(revision: Revision | undefined, isFilled = false): Style | undefined {
  return revision?.hue === undefined ? undefined : hueStyle(revision.hue, isFilled);
}

/** A thing that was read has a heavy frame, and one that is missing a dashed one. @param hue  of its revision */
export function edgeOf(thing: Thing, scene: Arranged, hue?: Style): Edge {
  const emphasis = emphasisOf(thing.key, scene);
  const line = thing.isMissing ? 'dashed' : emphasis === undefined || emphasis === 'named' ? 'thin' : 'heavy';
  if (emphasis === 'cause') return { line, style: 'bad' };
  if (emphasis === 'mended') return { line, style: 'good' };
  if (line === 'heavy') return { line, style: hue ?? 'accent' };
  return { line, style: isFault(thing) ? stateStyles[thing.health] : (hue ?? plainEdge.style) };
}

export interface NameForm {
  /** Of its revision. */
  readonly hue?: Style | undefined;
  /** It stands in a frame, which shows that it was read. */
  readonly isFramed?: boolean | undefined;
  /** In the place of the thing's own name. */
  readonly text?: string | undefined;
}

/**
 * A click on a name opens the X-ray. A name that is too long shows its gap.
 * No emphasis takes a cell, so none moves a thing. The sign of a cause or a repair stands in its note.
 */
export function nameOf(thing: Thing, scene: Arranged, { hue, isFramed, text = thing.name }: NameForm = {}): Phrase {
  const emphasis = emphasisOf(thing.key, scene);
  const styles: Readonly<Partial<Record<Emphasis, readonly (Style | undefined)[]>>> = {
    beat: ['bold', 'selected'],
    cause: ['bold', 'bad', 'selected'],
    mended: ['bold', 'good', 'selected'],
    changed: ['bold', hue ?? 'accent', 'selected'],
    read: ['bold', hue ?? 'accent', isFramed ? undefined : 'selected'],
    named: ['bold', hue ?? 'code', hue && 'term'],
  };
  const isFaint = thing.isMissing || thing.health === 'off' || !isSolid(thing, scene);
  const plain = isFaint ? [hue ?? 'dim'] : (['bold', hue] as const);
  return [opening(thing.id, span(shortened(text, longestName), ...((emphasis && styles[emphasis]) ?? plain)))];
}

/** `▲ Pending`. A state that is no trouble has only its word. */
export function stateOf(state: State): Phrase {
  if (!isTrouble(state)) return [span(state.word, 'dim')];
  const style = stateStyles[state.health];
  return separated([[span(glyphs[state.health], style)], [span(state.word, style)]]);
}
