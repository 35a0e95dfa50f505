/** The panorama while it is being laid out from top to bottom. */
import type { Language } from '../../../sim/lib/language.ts';
import type { Switch } from '../../pictures/controls/control.ts';
import { isTrouble, type Thing } from '../../pictures/panorama/panorama.ts';
import { type Words, wordsIn } from '../../pictures/panorama/words.ts';
import { xrayOf } from '../frame/controls.ts';
import type { Label, Point, Rectangle, Shape, ShapeKind, Wire } from '../frame/drawing.ts';

export interface Sketch {
  readonly width: number;
  readonly isNarrow: boolean;
  /** The panorama is drawn for a talk. Elsewhere its font is smaller, and its pods carry the name of their workload. */
  readonly isBigScreen: boolean;
  readonly words: Words;
  /** Only the first page has any. */
  readonly switches: readonly Switch[] | undefined;
  readonly frames: Shape[];
  readonly wires: Wire[];
  readonly shapes: Shape[];
  /** By the keys of things. */
  readonly places: Map<string, Rectangle>;
  /** From a part, a node (`node/node-2`) or `laptop` to the API server. */
  readonly ways: Map<string, readonly Point[]>;
}

const narrowBelow = 560;
const smallestTarget = 28;

export function createSketch(
  width: number,
  language: Language,
  isBigScreen: boolean,
  switches?: readonly Switch[],
): Sketch {
  const empty = { frames: [], wires: [], shapes: [], places: new Map(), ways: new Map() };
  return { ...empty, width, isNarrow: width < narrowBelow, isBigScreen, words: wordsIn[language], switches };
}

/** The room that a switch takes from a line of text. */
export const switchRoom = 34;

export function toggleOf({ switches }: Sketch, { id = '' }: Pick<Thing, 'id'>): Shape['toggle'] {
  const control = switches?.find(({ at }) => at === id.replace(/^node\//, ''));
  return control && { id: control.at, name: control.label, isOn: control.isOn };
}

/** The shape of a thing: a click opens its close-up. @param title  what it is called, uncut */
export function shapeOf(
  sketch: Sketch,
  thing: Thing,
  kind: ShapeKind,
  area: Rectangle,
  labels: readonly Label[],
  title = thing.name,
): Shape {
  const { detail, health, id, isLit, key, word } = thing;
  sketch.places.set(key, area);
  return {
    ...area,
    key,
    kind,
    health,
    looks: !isLit ? 'dimmed' : isTrouble(thing) ? 'troubled' : '',
    labels: labels.filter(({ text }) => text !== ''),
    name: [title, word, detail].filter(Boolean).join(' '),
    // On a phone, small shapes are too close together for a finger.
    action: id === undefined || (sketch.isNarrow && area.height < smallestTarget) ? undefined : xrayOf(id),
    toggle: toggleOf(sketch, thing),
  };
}

/** A shape that only decorates another. */
export function plainShape(key: string, kind: ShapeKind, area: Rectangle, rest: Partial<Shape> = {}): Shape {
  return { ...area, key, kind, health: 'unrevealed', looks: '', labels: [], ...rest };
}
