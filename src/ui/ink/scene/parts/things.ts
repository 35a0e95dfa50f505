/** Any thing that is no pod, as a pill in one row or as a card with its details. */
import { chartMinutes } from '../../../pictures/facts/objects/load-history.ts';
import { objectWordsIn } from '../../../pictures/facts/objects/words.ts';
import { isTrouble, type Shape, type Thing } from '../../../pictures/facts/thing.ts';
import { showsWholeLoad } from '../../../pictures/scene/levels.ts';
import { type Block, boxed, keyed, lines } from './block.ts';
import { detailRows } from './details.ts';
import { type Brush, edgeOf, nameOf, stateOf } from './look.ts';
import { dot, type Phrase, separated, space, span } from './phrase.ts';

/** kubectl's short names. */
const shortKinds: Readonly<Record<string, string>> = {
  CustomResourceDefinition: 'CRD',
  HorizontalPodAutoscaler: 'HPA',
  PersistentVolume: 'PV',
  PersistentVolumeClaim: 'PVC',
  PodDisruptionBudget: 'PDB',
};

/** What a request or a reference passes through is round, and what holds something is square. */
const roundShapes: ReadonlySet<Shape> = new Set(['binding', 'claim', 'component', 'name', 'route', 'service', 'user']);

export function isRound({ shape }: Thing): boolean {
  return roundShapes.has(shape);
}

export function kindOf({ kind }: Thing): string {
  return shortKinds[kind] ?? kind;
}

export interface ThingForm {
  /** Leaves out its kind, and the word of a state that is no trouble. */
  readonly isBrief?: boolean | undefined;
  /** Keeps its kind although it is brief. */
  readonly hasKind?: boolean | undefined;
  /** Of a detail. */
  readonly widest?: number | undefined;
}

/** `ConfigMap today` */
export function titleOf(
  thing: Thing,
  { scene }: Brush,
  { hasKind, isBrief }: ThingForm = {},
  isFramed = false,
): Phrase {
  const kind = isBrief && !hasKind ? '' : kindOf(thing);
  return separated([[span(kind, 'dim')], nameOf(thing, scene, { isFramed })]);
}

function statusOf(thing: Thing, { isBrief }: ThingForm = {}): Phrase {
  return stateOf(isBrief && !isTrouble(thing) ? { ...thing, word: '' } : thing);
}

/** `Service menu · 2 endpoints`, or `Service menu ✗ no endpoints` */
export function headingOf(thing: Thing, brush: Brush, form: ThingForm = {}, isFramed = false): Phrase {
  return separated([titleOf(thing, brush, form, isFramed), statusOf(thing, form)], isTrouble(thing) ? space : dot);
}

/** `( Service menu )`, `│ ConfigMap today │`, or `┆ Secret key ┆` if it is missing. Square brackets are a control's. */
export function pillOf(thing: Thing, brush: Brush, form: ThingForm = {}): Phrase {
  const [left = '', right = ''] = thing.isMissing ? '┆┆' : isRound(thing) ? '()' : '││';
  const { style } = edgeOf(thing, brush.scene);
  return separated([[span(left, style)], headingOf(thing, brush, form), [span(right, style)]]);
}

export interface CardForm extends ThingForm {
  /** In the place of a row for each detail. */
  readonly rows?: readonly Phrase[] | undefined;
}

/** A frame with the thing's name above, its details inside, and its state below. */
export function cardOf(thing: Thing, brush: Brush, form: CardForm = {}): Block {
  const details = form.rows ?? detailRows(thing, brush, form.widest);
  const hasLoad = showsWholeLoad(thing, brush.level, brush.scene);
  const rows = hasLoad ? details.slice(0, -1) : details;
  const status = statusOf(thing, form);
  const period = hasLoad ? [span(objectWordsIn[brush.scene.language].lastMinutes(chartMinutes), 'dim')] : [];
  const card = boxed({
    edge: edgeOf(thing, brush.scene),
    title: separated([titleOf(thing, brush, form, true), period], dot),
    inside: lines(rows.length > 0 ? rows : [status]),
    label: hasLoad ? details.at(-1) : rows.length > 0 ? status : [],
  });
  return keyed(thing.key, card);
}
