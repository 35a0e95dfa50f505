/** What stands below the control plane: the notes, the pods that wait for a node, and the objects that are on no node. */
import { isFault, type Thing } from '../../../../pictures/facts/thing.ts';
import { type Note, thingsOf } from '../../../../pictures/scene/cluster-scene.ts';
import { plainLevel } from '../../../../pictures/scene/levels.ts';
import { withTally } from '../../../../pictures/scene/tally.ts';
import { detailRows } from '../../parts/details.ts';
import { noteRows, rowsForMoments } from '../../parts/notes.ts';
import {
  asManyAsFit,
  firstThatFits,
  flowed,
  isEmpty,
  type Phrase,
  separated,
  span,
  twoSpaces,
  wideGap,
  widthOf,
} from '../../parts/phrase.ts';
import { podWord } from '../../parts/pods.ts';
import { headingOf, isRound, pillOf } from '../../parts/things.ts';
import { visitorInRow } from '../../parts/visitor.ts';
import { partWordsIn } from '../../parts/words.ts';
import type { NodeBrush } from '../sketch.ts';
import { nameOfPod } from './pods.ts';
import { entranceOf } from './way.ts';

export interface FootRoom {
  readonly width: number;
  readonly height: number;
  /** The first visitor and its entrance have their row above the nodes. */
  readonly hasWay: boolean;
  /** The column at which a component begins, for a note that stands below it. */
  readonly columnOf: (key: string) => number | undefined;
}

const stripLength = 12;
const widestAnswer = 24;

/** @returns the rows of the causes and repairs, and of a pod that finds no node where no scheduler is drawn */
export function rowsNeededBelow({ scene }: NodeBrush, width: number): number {
  return rowsForMoments(scene, width) + Number(scene.isClosed && scene.plane.waiting.listed.some(isFault));
}

/**
 * The notes keep the first row, and the objects stand below them. Where they must share a row, the objects begin it and leave its end to the troubles.
 * A neutral note takes only the room that is left, so that what a command has read moves nothing.
 */
export function footOf(brush: NodeBrush, notes: readonly Note[], room: FootRoom): Phrase[] {
  const { columnOf, height, width } = room;
  const { scene } = brush;
  const things = thingsOf(scene);
  const rowsOf = (some: readonly Note[], most: number, within = width, isBelow = true) =>
    noteRows({ ...scene, notes: some }, { width: within, height: most, things, ...(isBelow && { columnOf }) });
  const [urgent, neutral] = [
    notes.filter(({ moment }) => moment !== 'fact'),
    notes.filter(({ moment }) => moment === 'fact'),
  ];
  const moments = Math.min(height, rowsForMoments(scene, width));
  const waiting = moments < height ? waitingRowsOf(brush, width, height) : [];
  const free = height - waiting.length;
  const hasShelf = shelfOf(brush, room, width, 1).length > 0;
  if (free <= 0 || !hasShelf || (free > 1 && moments >= free)) return [...waiting, ...rowsOf(notes, free)];
  if (free > 1) {
    const kept = Math.max(1, rowsOf(urgent, free - 1).length);
    const above = rowsOf(notes, kept);
    const blank = Array.from({ length: kept - above.length }, (): Phrase => []);
    return [...waiting, ...above, ...blank, ...shelfOf(brush, room, width, free - kept)];
  }
  const widthBeside = (phrase: Phrase) => width - (isEmpty(phrase) ? 0 : widthOf([...phrase, wideGap]));
  const [trouble = []] = rowsOf(urgent, 1, width, false);
  // Beside its note, an object needs no mark.
  const unmarked = { ...brush, scene: { ...scene, notes: [] } };
  // Its note names it, so its name alone would only repeat that.
  const isRepeated = (thing: Thing) =>
    urgent.some(({ at }) => at === thing.key) &&
    widthOf(headingOf(thing, unmarked, { isBrief: true, hasKind: true })) > widthBeside(trouble);
  const objects = scene.objects.filter((thing) => !isRepeated(thing));
  const [shelf = []] = shelfOf({ ...unmarked, scene: { ...unmarked.scene, objects } }, room, widthBeside(trouble), 1);
  const start = separated([shelf, trouble], wideGap);
  const [rest = []] = rowsOf(neutral, 1, widthBeside(start), false);
  return [...waiting, separated([start, rest], wideGap)];
}

/** `without a node: ○ …bv8tx Pending`. An open control plane has these pods at its scheduler, so they get a row only if they are stuck and the notes keep one. */
function waitingRowsOf(brush: NodeBrush, width: number, height: number): Phrase[] {
  const { isClosed, plane } = brush.scene;
  const { listed, total } = plane.waiting;
  const first = listed.find(isFault) ?? listed[0];
  if (!first || !(isClosed || (isFault(first) && height > 2))) return [];
  const names =
    total <= listed.length
      ? [
          separated(
            listed.map((pod) => nameOfPod(pod, brush)),
            twoSpaces,
          ),
        ]
      : [];
  const count = separated([nameOfPod(first, brush).slice(0, 1), [span(brush.words.pods(total))]]);
  const details = detailRows(first, brush);
  const forms = [details, details.slice(0, 1), []].flatMap((shown) =>
    [...names, count].map((pods) =>
      separated([separated([[span(brush.words.withoutNode, 'dim')], pods, podWord(first)]), ...shown], twoSpaces),
    ),
  );
  return [firstThatFits(forms, width)];
}

/** The objects with their details, or else without; or else as many names as fit, and the number of the others. */
function shelfOf(brush: NodeBrush, { hasWay }: FootRoom, width: number, height: number): Phrase[] {
  const { dns, entrances, furtherCount = 0, language, objects, proxy, visitors } = brush.scene;
  const things = [objects, proxy ?? [], dns ?? []].flat();
  const plain = { ...brush, level: plainLevel };
  const more = (count: number) => [span(count > 0 ? partWordsIn[language].more(count) : '', 'dim')];
  const callers = visitors
    .slice(Number(hasWay))
    .filter(({ isMissing }) => !isMissing)
    .map((visitor) => visitorInRow(visitor, plain, stripLength, widestAnswer));
  const ways = entrances
    .slice(Number(hasWay))
    .map((way) => firstThatFits([entranceOf(way, plain), entranceOf(way, plain, true)], width));
  // What a passing request has brought takes only the room that is left.
  const [lasting, passing] = hasWay ? [[...ways, ...callers], []] : [[], [...callers, ...ways]];
  const rowsOf = (phrases: readonly Phrase[], left: number) => flowed([...phrases, more(left)], width, wideGap);
  const brief = [...things.map((thing) => inRow(thing, plain, width, 'brief')), ...lasting];
  const forms = [
    ...[brush, plain].flatMap((own) =>
      (['whole', 'terse'] as const).map((form) =>
        rowsOf([...things.map((thing) => inRow(thing, own, width, form)), ...lasting], furtherCount),
      ),
    ),
    ...brief.map((_, left) => rowsOf(brief.slice(0, brief.length - left), furtherCount + left)),
  ];
  const rows = forms.find((form) => form.length <= height && form.every((row) => widthOf(row) <= width)) ?? [];
  const own = rows.length < height ? [] : rows.splice(-1);
  return [...rows, asManyAsFit([...own, ...passing], width)].filter((row) => !isEmpty(row));
}

/** An object, and after it as many of its details as fit. A `terse` workload says `2/3` for its tally. */
function inRow(thing: Thing, brush: NodeBrush, width: number, form: 'brief' | 'terse' | 'whole'): Phrase {
  const isBrief = form === 'brief';
  const named = thing.isMissing || isRound(thing) ? pillOf : headingOf;
  const said = form === 'whole' ? withTally(thing, brush.scene.language) : thing;
  const [head, details] = [named(said, brush, { isBrief, hasKind: true }), detailRows(thing, brush)];
  const forms = details.map((_, left) => separated([head, ...details.slice(0, details.length - left)], twoSpaces));
  return [...forms, head].find((row) => widthOf(row) <= width) ?? (isBrief ? named(thing, brush, { isBrief }) : head);
}
