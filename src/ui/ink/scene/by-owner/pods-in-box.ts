/** The pods of one box. A box has equal seats, whose number and size depend on no status and on nothing that a command has only read. */
import { longestResultIn } from '../../../pictures/facts/pods/words.ts';
import { isFault, isTrouble, type Pod, type Pods } from '../../../pictures/facts/thing.ts';
import { type Block, largest, lines } from '../parts/block.ts';
import { detailRows, hanging } from '../parts/details.ts';
import { isEmpty, type Phrase, padded, separated, space, span, widthOf } from '../parts/phrase.ts';
import { countsBeyond, type PodForm, podName, podTile, podWord, totalOf } from '../parts/pods.ts';
import type { Area, Sheet } from '../parts/sheet.ts';
import { partWordsIn } from '../parts/words.ts';
import type { Pen } from './pen.ts';

/** Of a detail below a name, and beside it. */
const widestBelow = 40;
const widestBeside = 56;
/** `● …bv8tx` */
const narrowestName = 8;
const gap = 2;
/** A seat grows to this width, which holds `CrashLoopBackOff` below a name. */
const wideSeat = 20;
const wideTile = 26;
/** The cells before a row, for the wire that leads to it. */
export const trunkWidth = 3;

export interface Seating extends PodForm {
  readonly manner: 'columns' | 'rows' | 'tiles';
  /** Wires may lead to these pods. */
  readonly isWired: boolean;
  /** The number of pods that the box is made for. */
  readonly planned: number;
  /** A seat grows no wider, with the gap after it. */
  readonly widestSeat?: number | undefined;
}

/** Every pod that has a seat is recorded under its key, and one that is counted under the place of the count. */
export function podsBlock(pods: Pods, pen: Pen, seating: Seating): Block {
  const seats = Math.max(1, Math.min(seating.planned, pen.form.mostSeats));
  return seating.manner === 'rows' ? inRows(pods, seats, pen, seating) : inColumns(pods, seats, pen, seating);
}

/** A pod that does not exist yet has no name. */
function nameOf(pod: Pod, pen: Pen, seating: Seating): Phrase {
  return podName(pod.name === '' ? { ...pod, name: partWordsIn[pen.scene.language].missing } : pod, pen, seating);
}

/** The mark of a cause or a repair stands in the gap, so it is not measured. */
function nameWidthOf({ listed }: Pods, pen: Pen, seating: Seating): number {
  const unmarked = { ...pen, scene: { ...pen.scene, notes: [] } };
  return largest([narrowestName, ...listed.map((pod) => widthOf(nameOf(pod, unmarked, seating)))]);
}

function withLongestResults(pod: Pod, { scene }: Pen): Pod {
  const word = longestResultIn(scene.language);
  const details = pod.details.map((each) => (each.kind === 'probe' && each.name !== '' ? { ...each, word } : each));
  return { ...pod, details };
}

function inColumns(pods: Pods, seats: number, pen: Pen, seating: Seating): Block {
  const isTile = seating.manner === 'tiles';
  const detailsOf = (pod: Pod, brush = pen) => detailRows(pod, brush, widestBelow).map(hanging);
  // A selector may bring any label into view.
  const unlimited = { ...pen, level: { ...pen.level, mostOfKind: Number.POSITIVE_INFINITY } };
  const details = pods.listed.map((pod) => detailsOf(pod));
  const roomiest = pods.listed.map((pod) => detailsOf(withLongestResults(pod, pen), unlimited));
  const widths = [...details, ...roomiest].flat().map(widthOf);
  const least = largest([nameWidthOf(pods, pen, seating) + (isTile ? 4 : 0), ...widths]) + gap;
  const widest = Math.max(least, seating.widestSeat ?? (isTile ? wideTile : wideSeat));
  // Deleted pods keep their seats beside the pods that replace them.
  const taken = Math.max(seating.planned, presentIn(pods), pods.listed.length);
  const headHeight = isTile ? pen.tileHeight : 1;
  const height = headHeight + largest(details.map(({ length }) => length)) + Number(pen.form.hasStatusRow);
  return {
    width: seats * least - gap,
    widest: Math.max(seats, taken) * widest - gap,
    height,
    draw(sheet, area) {
      const room = area.width + gap;
      const pitch = Math.max(least, Math.min(widest, Math.floor(room / taken)));
      const seatAt = (index: number): Area => ({ ...area, x: area.x + index * pitch, width: pitch - gap });
      const count = Math.floor(room / pitch);
      const seated = seatedOf(pods, count, pen);
      for (const [index, pod] of seated.entries()) {
        const seat = seatAt(index);
        const below = detailsOf(pod);
        const name = nameOf(pod, pen, seating);
        if (isTile) podTile(pod, pen, seating, headHeight).draw(sheet, { ...seat, height: headHeight });
        else sheet.phrase(seat.x, seat.y, name);
        for (const [down, row] of below.entries()) {
          const left = isTile ? Math.max(0, Math.floor((seat.width - widthOf(row) - 2) / 2)) : 0;
          sheet.phrase(seat.x + left, seat.y + headHeight + down, row);
        }
        sheet.areas.set(pod.key, seat);
        const down = headHeight + below.length;
        const from = (indent: number, y: number) => ({ x: seat.x + indent, y, width: seat.width + 1 - indent });
        const places =
          down < area.height
            ? (isTile ? [0] : [2, 1, 0]).map((indent) => from(indent, seat.y + down))
            : [from(widthOf(name) + 1, seat.y)];
        const over = isTile ? undefined : { ...from(2, seat.y), width: seat.width - 2 };
        pen.statuses.push({ pod, places, isCentred: isTile, name: over });
      }
      drawCount(sheet, pods, seated, seated.length < count ? seatAt(seated.length) : edgeAbove(area), pen);
    },
  };
}

function inRows(pods: Pods, seats: number, pen: Pen, seating: Seating): Block {
  const nameWidth = nameWidthOf(pods, pen, seating);
  const indent = seating.isWired ? trunkWidth : 0;
  const detailsOf = (pod: Pod) => separated(detailRows(pod, pen, widestBeside).map(hanging));
  const detailWidth = largest(pods.listed.map((pod) => widthOf(detailsOf(pod))));
  const width = indent + nameWidth + (detailWidth > 0 ? detailWidth + 1 : 0);
  return {
    width,
    // A value that replaces a `?` finds its room kept.
    widest: width + (detailWidth > 0 ? Math.max(0, wideSeat - detailWidth) : 0) + wideTile + gap,
    height: seats,
    draw(sheet, area) {
      const seatAt = (index: number) => ({
        x: area.x + indent,
        y: area.y + index,
        width: area.width - indent,
        height: 1,
      });
      const count = area.height;
      const seated = seatedOf(pods, count, pen);
      for (const [index, pod] of seated.entries()) {
        const seat = seatAt(index);
        const [name, details] = [nameOf(pod, pen, seating), detailsOf(pod)];
        const row = details.length > 0 ? [...padded(name, nameWidth), space, ...details] : name;
        sheet.phrase(seat.x, seat.y, row);
        sheet.areas.set(pod.key, seat);
        const taken = Math.max(nameWidth + 1, widthOf(row)) + gap;
        const after = { x: seat.x + taken, y: seat.y, width: seat.width - taken };
        const below = isFault(pod) && index + 1 < area.height ? [{ ...seat, x: seat.x + 2, y: seat.y + 1 }] : [];
        const over = { ...seat, x: seat.x + 2, width: nameWidth - 2 };
        pen.statuses.push({ pod, places: [after, ...below], name: over });
      }
      drawCount(sheet, pods, seated, seated.length < count ? seatAt(seated.length) : edgeAbove(area), pen);
    },
  };
}

/** A deleted pod only leaves a trace, unless it is in trouble or a wire still leads to it. */
function isTrace(pod: Pod, { outline }: Pen): boolean {
  return pod.lifecycle === 'gone' && !isTrouble(pod) && !outline.called.has(pod.key);
}

function presentIn({ counts }: Pods): number {
  return totalOf(counts.filter(({ lifecycle }) => lifecycle !== 'gone'));
}

/** Faults get their seats first, and pods that leave or have left get theirs last. The count of the others takes a seat. */
function seatedOf(pods: Pods, seats: number, pen: Pen): readonly Pod[] {
  const { listed } = pods;
  const rankOf = (pod: Pod) => (isFault(pod) ? 0 : isTrace(pod, pen) ? 3 : pod.lifecycle === 'leaving' ? 2 : 1);
  const ranked = listed.toSorted((a, b) => rankOf(a) - rankOf(b));
  const hasCount = uncountedOf(pods, ranked.slice(0, seats)).length > 0;
  const kept = ranked.slice(0, hasCount && seats > 1 ? seats - 1 : seats);
  return listed.filter((pod) => kept.includes(pod));
}

function uncountedOf(pods: Pods, seated: readonly Pod[]) {
  return countsBeyond(pods, seated).filter(({ lifecycle }) => lifecycle !== 'gone');
}

/** The count of a box with a single seat stands in its upper edge. */
function edgeAbove({ width, x, y }: Area): Area {
  return { x: x + width - narrowestName, y: y - 1, width: narrowestName, height: 1 };
}

/** `+3 more`. Their state stands below it if they share one that needs a word. */
function drawCount(sheet: Sheet, pods: Pods, seated: readonly Pod[], seat: Area, { scene }: Pen): void {
  const counts = uncountedOf(pods, seated);
  const total = totalOf(counts);
  const more = [span(partWordsIn[scene.language].more(total), 'dim')];
  if (total === 0) return;
  const sample = pods.listed.find((pod) => !seated.includes(pod) && pod.lifecycle === counts[0]?.lifecycle);
  const word = sample && counts.length === 1 && seat.height > 1 ? podWord(sample) : [];
  lines(isEmpty(word) || widthOf(word) > seat.width + 1 ? [more] : [more, word]).draw(sheet, seat);
  for (const { key } of pods.listed.filter((pod) => !seated.includes(pod) && pod.lifecycle !== 'gone')) {
    sheet.areas.set(key, seat);
    sheet.counted.add(key);
  }
}
