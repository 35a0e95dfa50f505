/** The pods of a node in each of their forms: cards, rows with details, names, and signs. */
import type { Pod, Pods } from '../../../../pictures/facts/thing.ts';
import type { Level } from '../../../../pictures/scene/levels.ts';
import { shortened } from '../../../../words/shortened.ts';
import { type Block, beside, keyed, lines, stacked } from '../../parts/block.ts';
import { controlsOn } from '../../parts/controls.ts';
import { detailRows } from '../../parts/details.ts';
import { firstThatFits, flowed, type Phrase, separated, space, span, twoSpaces, widthOf } from '../../parts/phrase.ts';
import { countsOf, podCard, podName, podWord, signsOf } from '../../parts/pods.ts';
import { worstOf } from '../signs.ts';
import type { NodeBrush } from '../sketch.ts';

/** @returns undefined if these pods are too many or too wide for the form */
export type PodForm = (pods: Pods, brush: NodeBrush, width: number) => Block | undefined;

/** More pods than this are counted. */
const mostNamed = 12;
const shortestGroup = 8;
const indent = span('  ');

function areNamed({ listed, total }: Pods): boolean {
  return total <= listed.length && listed.length <= mostNamed;
}

function ifFits(block: Block, width: number): Block | undefined {
  return block.width <= width ? block : undefined;
}

/** @returns the whole name, and the short one */
function namesOf(pod: Pod, brush: NodeBrush, width: number): Phrase[] {
  return [podName(pod, brush, { hasGroup: true, hasRevision: true }), shortNameOf(pod, brush, width)];
}

/** Among the pods of several workloads, the workload says more than a random suffix. */
function shortNameOf(pod: Pod, brush: NodeBrush, width: number): Phrase {
  const pods = brush.scene.nodes.flatMap((node) => node.pods.listed);
  const isMixed = pod.group !== '' && pods.some(({ group }) => group !== '' && group !== pod.group);
  const named = (name: string) => podName({ ...pod, name }, brush, { hasRevision: true });
  const room = width - widthOf(named('x')) + 1;
  return named(isMixed && room >= shortestGroup ? shortened(pod.group, room) : pod.name);
}

/** Fills rows of `width` cells with the cards, in their order. */
export function rowsOfCards(cards: readonly Block[], width: number): Block[][] {
  const rows: Block[][] = [];
  for (const card of cards) {
    const row = rows.at(-1);
    if (row && beside([...row, card]).width <= width) row.push(card);
    else rows.push([card]);
  }
  return rows;
}

/** Cards stand side by side where they fit, and one alone takes the whole width. */
export const asCards =
  (level: Level): PodForm =>
  (pods, brush, width) => {
    if (!areNamed(pods)) return undefined;
    // The address stands in a card's edge, where it costs no row.
    const isFree = brush.scene.furtherDetails.includes('address') && !level.details.includes('address');
    const shown: Level = isFree ? { ...level, details: [...level.details, 'address'] } : level;
    const cardOf = (pod: Pod, hasGroup: boolean) =>
      podCard(pod, { ...brush, level: shown }, { hasGroup, hasRevision: true, widest: width - 4 });
    const cards = pods.listed.map((pod) => ifFits(cardOf(pod, true), width) ?? cardOf(pod, false));
    return ifFits(
      stacked(rowsOfCards(cards, width).map((row) => (row.length === 1 ? stacked(row) : beside(row)))),
      width,
    );
  };

/** A pod's word and details follow its name, and go on in the next rows. */
export const withDetails =
  (level: Level): PodForm =>
  (pods, brush, width) => {
    if (!areNamed(pods)) return undefined;
    const rowsOf = (pod: Pod): Phrase[] => {
      const rest = [podWord(pod), ...detailRows(pod, { ...brush, level }, width - 2)];
      const inOneRow = namesOf(pod, brush, width).flatMap((name) =>
        [controlsOn(pod, brush), []].map((controls) => separated([name, separated(rest, twoSpaces), controls])),
      );
      const row = firstThatFits(inOneRow, width);
      if (row.length > 0) return [row];
      const name = namesOf(pod, brush, width).find((each) => widthOf(each) <= width) ?? podName(pod, brush);
      return [name, ...flowed(rest, width - 2, twoSpaces).map((each) => [indent, ...each])];
    };
    return ifFits(stacked(pods.listed.map((pod) => keyed(pod.key, lines(rowsOf(pod))))), width);
  };

/** Several short names share a row. A pod whose word has no room beside its name keeps the word. */
export const asNames: PodForm = (pods, brush, width) => {
  if (!areNamed(pods)) return undefined;
  const entries = pods.listed.map((pod) => {
    const name = shortNameOf(pod, brush, width);
    const worded = [name, name.slice(0, 1)].map((start) => separated([start, podWord(pod)]));
    return worded.find((each) => widthOf(each) <= width) ?? name;
  });
  return ifFits(lines(flowed(entries, width, twoSpaces)), width);
};

/** The form that always fits: signs or counts, and the word of the pod that is worst off. */
export function asSigns(pods: Pods, brush: NodeBrush, width: number, height: number): Block {
  const worst = worstOf(pods.listed);
  const word = worst ? podWord(worst) : [];
  // Before a word, the number of a revision would read as a count.
  const forms = [
    ...[space, span('')].map((gap) => signsOf(pods, brush, { hasRevision: !worst }, gap)),
    ...pods.counts.map((_, dropped) => countsOf(pods.counts.slice(0, pods.counts.length - dropped))),
  ];
  if (height > 1) return lines([firstThatFits(forms, width), firstThatFits([word], width)]);
  return lines([firstThatFits([...forms.slice(0, 3).map((form) => separated([form, word])), ...forms], width)]);
}
