/** The pods of one box, in the form's manner. */

import { isFault, isTrouble, type Pod, type Pods } from '../../../pictures/facts/thing.ts';
import { emphasisOf } from '../../../pictures/scene/emphasis.ts';
import { type Block, beside, keyed, largest, lines, stacked } from '../parts/block.ts';
import { controlsOn } from '../parts/controls.ts';
import { detailRows } from '../parts/details.ts';
import { firstThatFits, isEmpty, type Phrase, padded, separated, span, twoSpaces, widthOf } from '../parts/phrase.ts';
import {
  countsBeyond,
  countsOf,
  orState,
  type PodForm,
  podCard,
  podName,
  podRows,
  podSign,
  podTile,
  podWord,
} from '../parts/pods.ts';
import { partWordsIn } from '../parts/words.ts';
import type { Pen } from './pen.ts';

const mostNamed = 12;
const mostSigns = 12;
/** Of a detail below a name, and beside it. */
const widestBelow = 40;
const widestBeside = 56;
/** A column grows to this width, so that the usual words of its pod move no neighbour. */
const widestColumn = 13;
/** The cells before a row, for the wire that leads to it. */
export const trunkWidth = 3;

export interface Seating extends PodForm {
  /** Wires may lead to these pods. */
  readonly isWired: boolean;
  /** They stand in no box, so each has a frame if there is room for one. */
  readonly isLoose: boolean;
}

/** A pod that a wire can reach on its own is recorded under its key. */
export function podsBlock(pods: Pods, pen: Pen, seating: Seating): Block {
  const { form, level } = pen;
  if (level.pods !== 'names') return signsBlock(pods, pen, seating);
  const named = namedOf(pods, pen);
  const others = countsOf(countsBeyond(pods, named));
  const rest = isEmpty(others) ? [] : [lines([separated([[span(named.length > 0 ? '+' : '', 'dim')], others])])];
  const isCard = seating.isLoose && !seating.isWired && pods.total === 1 && !form.isBrief;
  if (form.pods === 'rows' && !isCard) return stacked([...rowsOf(named, pen, seating), ...rest]);
  const cells = named.map((pod) => cellOf(pod, pen, seating));
  if (form.pods !== 'grid')
    return beside([...named.map((pod, at) => keyed(pod.key, cells[at] ?? lines([]))), ...rest], 2);
  const width = largest(cells.map((cell) => cell.width));
  const equal = [...cells.map((cell) => ({ ...cell, width, widest: width })), ...rest];
  const across = Math.ceil(equal.length / 2);
  return stacked([beside(equal.slice(0, across), 2), beside(equal.slice(across), 2)]);
}

/** A pod that does not exist yet has no name. Of many pods, those in trouble and those that the last command has touched keep their names. */
function namedOf({ listed, total }: Pods, { form, outline, scene }: Pen): readonly Pod[] {
  const isCounted = ({ key, lifecycle }: Pod) => form.countsGone && lifecycle === 'gone' && !outline.called.has(key);
  const nameable = listed.filter((pod) => pod.name !== '' && !isCounted(pod));
  if (total <= mostNamed) return nameable;
  const weight = (pod: Pod) => Number(isTrouble(pod)) * 2 + Number(emphasisOf(pod.key, scene) !== undefined);
  const kept = nameable.toSorted((a, b) => weight(b) - weight(a)).slice(0, 4);
  return listed.filter((pod) => kept.includes(pod));
}

function signsBlock({ counts, listed, total }: Pods, pen: Pen, seating: Seating): Block {
  if (pen.level.pods === 'counts') return lines([countsOf(counts)]);
  const isCounted = total > Math.min(mostSigns, listed.length);
  const signs = isCounted
    ? [lines([countsOf(counts)])]
    : listed.map((pod) => keyed(pod.key, lines([podSign(pod, pen, seating)])));
  const troubled = listed.find(isFault);
  return beside([...signs, lines(troubled ? [podWord(troubled)] : [])]);
}

function nameWithControls(pod: Pod, pen: Pen, seating: Seating): Phrase {
  return separated([podName(pod, pen, seating), pen.form.isBrief ? [] : controlsOn(pod, pen)]);
}

function cellOf(pod: Pod, pen: Pen, seating: Seating): Block {
  const { pods } = pen.form;
  if (pods === 'cards' || ((pods === 'columns' || pods === 'rows') && seating.isLoose)) {
    const card = podCard(pod, pen, { ...seating, widest: widestBelow, isNeverEmpty: true });
    // The upper edge keeps room for a wire's head.
    const width = Math.max(card.width, widthOf(nameWithControls(pod, pen, seating)) + 7);
    return { ...card, width, widest: Math.max(width, seating.isLoose ? 30 : 22) };
  }
  if (pods === 'tiles') {
    const rows = podRows(isPassing(pod) ? { ...pod, word: shortWordOf(pod, pen) } : pod, pen, widestBelow);
    const below = (rows.length > 0 ? rows : [[]]).map((row) => centred(lines([row])));
    return { ...stacked([podTile(pod, pen, seating, pen.tileHeight), ...below]), widest: 24 };
  }
  const name = nameWithControls(pod, pen, seating);
  if (pods === 'columns') return columnOf(pod, name, pen);
  const details = detailRows(pod, pen, widestBelow).map(indented);
  const word = isPassing(pod) && pen.form.isBrief ? [] : podWord(pod);
  return { ...lines([separated([name, word]), ...details]), widest: widestColumn };
}

/** A state that ends by itself, as in a rollout. Its sign is enough, so its word never decides a layout. */
function isPassing(pod: Pod): boolean {
  return !isFault(pod) && pod.word !== '' && ['starting', 'leaving', 'gone'].includes(pod.lifecycle);
}

function shortWordOf({ lifecycle, word }: Pod, { scene }: Pen): string {
  return partWordsIn[scene.language].shortStates[lifecycle] ?? word;
}

function columnOf(pod: Pod, name: Phrase, pen: Pen): Block {
  const rows = orState(pod, podRows(pod, pen, widestBelow)).map(indented);
  const whole = lines([name, ...rows]);
  if (!isPassing(pod)) return { ...whole, widest: widestColumn };
  const [word = [], ...details] = rows;
  const shortWord = indented(podWord({ ...pod, word: shortWordOf(pod, pen) }));
  return {
    ...lines([name, [], ...details]),
    widest: Math.max(whole.width, widestColumn),
    draw: (sheet, area) => lines([name, firstThatFits([word, shortWord], area.width), ...details]).draw(sheet, area),
  };
}

function centred(block: Block): Block {
  return {
    ...block,
    draw: (sheet, area) => block.draw(sheet, { ...area, x: area.x + Math.floor((area.width - block.width) / 2) }),
  };
}

/** Words begin below the name, and a sign stands below the pod's sign. */
function indented(row: Phrase): Phrase {
  return row[0]?.text.length === 1 && row[1]?.text === ' ' ? row : [twoSpaces, ...row];
}

function rowsOf(pods: readonly Pod[], pen: Pen, seating: Seating): Block[] {
  const names = pods.map((pod) => nameWithControls(pod, pen, seating));
  const nameWidth = largest(names.map(widthOf));
  const indent = seating.isWired ? trunkWidth : 0;
  const { isBrief } = pen.form;
  const rows = pods.map((pod, index): Block => {
    const more = separated([...detailRows(pod, pen, widestBeside), isBrief ? [] : podWord(pod)], twoSpaces);
    const name = names[index] ?? [];
    const row = keyed(pod.key, lines([isEmpty(more) ? name : [...padded(name, nameWidth), twoSpaces, ...more]]));
    return {
      width: row.width + indent,
      height: 1,
      draw: (sheet, area) => row.draw(sheet, { ...area, x: area.x + indent, width: area.width - indent }),
    };
  });
  // In a narrow box, the word of a trouble stands once below all pods.
  const troubled = isBrief ? (pods.find(isFault) ?? pods.find(isTrouble)) : undefined;
  return troubled ? [...rows, lines([podWord(troubled)])] : rows;
}
