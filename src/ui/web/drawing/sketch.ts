/** The panorama while it is being laid out from top to bottom. */
import { isTrouble, type Thing } from '../../tutor/panorama/panorama.ts';
import { type Words, wordsIn } from '../../tutor/panorama/words.ts';
import type { Language } from '../../tutor/text/language.ts';
import { xrayOf } from '../frame/parts.ts';
import type { Label, Point, Rectangle, Shape, ShapeKind, Wire } from './drawing.ts';

/** The switches of the first page. */
export interface Switches {
  /** The parts and machines that have a switch: `cp-1/etcd`, `node-1`. */
  readonly all: readonly string[];
  readonly off: readonly string[];
}

export interface Sketch {
  readonly width: number;
  readonly isNarrow: boolean;
  /** The panorama is drawn for a talk. Elsewhere its font is smaller, and its pods carry the name of their workload. */
  readonly isStage: boolean;
  readonly words: Words;
  readonly switches: Switches | undefined;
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

export function createSketch(width: number, language: Language, isStage: boolean, switches?: Switches): Sketch {
  const empty = { frames: [], wires: [], shapes: [], places: new Map(), ways: new Map() };
  return { ...empty, width, isNarrow: width < narrowBelow, isStage, words: wordsIn[language], switches };
}

/** The room that a switch takes from a line of text. */
export const switchRoom = 34;

export function toggleOf({ switches }: Sketch, { id = '' }: Pick<Thing, 'id'>, name: string): Shape['toggle'] {
  const own = id.replace(/^node\//, '');
  if (!switches?.all.includes(own)) return undefined;
  return { name, isOn: !switches.off.includes(own), action: { kind: 'flip', id: own } };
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
    toggle: toggleOf(sketch, thing, title),
  };
}

/** A shape that only decorates another. */
export function plainShape(key: string, kind: ShapeKind, area: Rectangle, rest: Partial<Shape> = {}): Shape {
  return { ...area, key, kind, health: 'unrevealed', looks: '', labels: [], ...rest };
}
