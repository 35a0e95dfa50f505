/** What stands on no node, below the control plane: the pods that wait for one, and the other objects. */
import type { Thing } from '../../../../pictures/facts/thing.ts';
import type { Level } from '../../../../pictures/scene/levels.ts';
import { type Block, beside, lines, stacked } from '../../parts/block.ts';
import { controlsOn } from '../../parts/controls.ts';
import { detailRows } from '../../parts/details.ts';
import {
  firstThatFits,
  flowed,
  type Phrase,
  separated,
  span,
  twoSpaces,
  wideGap,
  widthOf,
} from '../../parts/phrase.ts';
import { podName, podWord, signsOf } from '../../parts/pods.ts';
import { cardOf, headingOf, pillOf } from '../../parts/things.ts';
import { visitorInRow } from '../../parts/visitor.ts';
import { partWordsIn } from '../../parts/words.ts';
import type { NodeBrush } from '../sketch.ts';
import { rowsOfCards } from './pods.ts';
import { entranceOf } from './way.ts';

export interface Shelf extends Block {
  readonly kind: 'asked' | 'plain' | 'spare';
}

const stripLength = 12;
const widestAnswer = 24;

/** `without a node: ○ web-…bv8tx Pending` */
export function waitingRowOf(brush: NodeBrush, level: Level, width: number): Phrase {
  const { waiting } = brush.scene.plane;
  const [first] = waiting.listed;
  if (!first) return [];
  const names = waiting.listed.map((pod) => podName(pod, brush, { hasGroup: true, hasRevision: true }));
  const every = waiting.total <= names.length ? [separated(names, twoSpaces)] : [];
  const details = detailRows(first, { ...brush, level });
  const forms = [details, details.slice(0, 1), []].flatMap((shown) =>
    [...every, signsOf(waiting, brush)].map((pods) =>
      separated([[span(brush.words.withoutNode, 'dim')], pods, podWord(first), separated(shown, twoSpaces)]),
    ),
  );
  return firstThatFits(forms, width);
}

/** @returns the forms of all things that have no other place, the richest first; none if there are no such things */
export function shelvesOf(brush: NodeBrush, levels: readonly Level[], width: number): Shelf[] {
  const { dns, entrances, objects, proxy, visitors } = brush.scene;
  const things = [objects, proxy ?? [], dns ?? []].flat();
  const ways = [
    ...visitors
      .slice(1)
      .filter(({ isMissing }) => !isMissing)
      .map((visitor) => visitorInRow(visitor, brush, stripLength, widestAnswer)),
    ...entrances.slice(1).map((way) => firstThatFits([entranceOf(way, brush), entranceOf(way, brush, true)], width)),
  ];
  if (things.length + ways.length === 0) return [];
  const listed = [...ways.filter((way) => widthOf(way) <= width), ...moreOf(brush, 0)];
  const inRows = (level: Level, isBrief = false) => {
    const phrases = things.map((thing) => inRow(thing, { ...brush, level }, width, isBrief));
    return flowed([...phrases, ...listed], width, wideGap);
  };
  const named = levels.filter(({ pods }) => pods === 'names');
  const shelves = named.flatMap((level): Shelf[] => {
    const kind = level.isSpare ? 'spare' : level.details.length > 0 ? 'asked' : 'plain';
    const hasDetails = things.some((thing) => detailRows(thing, { ...brush, level }).length > 0);
    const cards =
      hasDetails && stacked([cardsOf(things, { ...brush, level }, width), lines(flowed(listed, width, wideGap))]);
    const forms = [...(cards && cards.width <= width ? [cards] : []), lines(inRows(level))];
    return kind === 'plain' || hasDetails ? forms.map((form) => ({ ...form, kind })) : [];
  });
  const brief = things.map((thing) => inRow(thing, brush, width, true));
  return [
    ...shelves,
    { ...lines(inRows(brush.level, true)), kind: 'plain' },
    { ...lines([counted([...brief, ...ways], brush, width)]), kind: 'plain' },
  ];
}

/** A pill, and after it as many of its details as fit. */
function inRow(thing: Thing, brush: NodeBrush, width: number, isBrief: boolean): Phrase {
  const details = detailRows(thing, brush);
  const controls = controlsOn(thing, brush);
  // Brackets around buttons would look like one more button.
  const pill =
    controls.length > 0
      ? separated([headingOf(thing, brush, { isBrief }), controls])
      : pillOf(thing, brush, { isBrief });
  const forms = details.map((_, dropped) =>
    separated([pill, separated(details.slice(0, details.length - dropped), twoSpaces)]),
  );
  return firstThatFits([...forms, pill, pillOf(thing, brush, { isBrief: true })], width);
}

function cardsOf(things: readonly Thing[], brush: NodeBrush, width: number): Block {
  const cards = things.map((thing) => cardOf(thing, brush));
  return stacked(rowsOfCards(cards, width).map((row) => beside(row)));
}

/** The first phrases in one row, and the number of the others. */
function counted(phrases: readonly Phrase[], brush: NodeBrush, width: number): Phrase {
  const forms = phrases.map((_, dropped) =>
    separated([...phrases.slice(0, phrases.length - dropped), ...moreOf(brush, dropped)], twoSpaces),
  );
  return firstThatFits(forms, width);
}

function moreOf({ scene: { furtherCount = 0, language } }: NodeBrush, dropped: number): Phrase[] {
  return dropped + furtherCount > 0 ? [[span(partWordsIn[language].more(dropped + furtherCount), 'dim')]] : [];
}
