/** Lays out a visitor's requests, and chains of cards in rows. */
import { isTrouble, type Outcome, type Requests, type Thing } from '../../pictures/panorama/panorama.ts';
import {
  arrowhead,
  bottomOf,
  elbow,
  type Font,
  fitted,
  type Label,
  leftOf,
  lineHeight,
  pathOf,
  type Rectangle,
  rightOf,
  type Shape,
  stateWords,
  targetSize,
  topOf,
  widthOf,
} from '../frame/drawing.ts';
import { plainShape, type Sketch, shapeOf, switchRoom, toggleOf } from './sketch.ts';

export interface Card extends Thing {
  /** A `pill` passes requests on, a `part` is a program, and a `tag` is a stored object. */
  readonly shape: 'part' | 'pill' | 'tag' | 'visitor';
  /** `Service`; empty if the name says it. */
  readonly kind: string;
}

const rowGap = 16;

/** @returns the y below the strip */
export function drawRequests(sketch: Sketch, { count, name, seconds }: Requests, isLarge = false): number {
  const { isNarrow, shapes, width, words } = sketch;
  const [size, step] = isNarrow ? [12, 14] : isLarge ? [22, 25] : [17, 20];
  const font = isLarge ? 'large' : 'title';
  const title = fitted(width / 5, font, name);
  const left = widthOf(title, font) + 8;
  const okWidth = widthOf(words.answered(99), font);
  const right = okWidth + widthOf(words.lost(99), font);
  const slots = Math.floor((width - left - right - 8) / step);
  const shown = seconds.slice(-slots);
  const countOf = (outcome: Outcome) => shown.filter((each) => each === outcome).length;
  const [answered, lost] = [countOf('answered'), countOf('failed')];
  const y = 11;
  const last: Pick<Label, 'text' | 'tone'> =
    shown.at(-1) === 'silent'
      ? { text: words.silent, tone: 'warning' }
      : { text: words.lost(lost), tone: lost > 0 ? 'broken' : 'off' };
  const labels: Label[] = [
    { x: 0, y, text: title, font },
    { x: width - right, y, text: words.answered(answered), font, tone: answered > 0 ? 'good' : 'off' },
    { x: width, y, ...last, font, anchor: 'end' },
  ];
  shapes.push(plainShape('requests', 'row', { x: 0, y: 0, width, height: 2 * y }, { labels, looks: 'requests' }));
  const cross: Label = { x: size / 2, y: size / 2, text: '✗', font: isLarge ? 'medium' : 'text', anchor: 'middle' };
  const marks: Readonly<Record<Outcome, Partial<Shape>>> = {
    answered: { health: 'good' },
    failed: { health: 'broken', labels: [cross] },
    silent: { health: 'off', looks: 'silent' },
  };
  for (const [index, outcome] of shown.entries()) {
    const area = { x: left + (slots - shown.length + index) * step, y: y - size / 2, width: size, height: size };
    shapes.push(plainShape(`request ${count - shown.length + index}`, 'mark', area, marks[outcome]));
  }
  return 2 * y + 14;
}

type Line = readonly [text: string, font: Font, tone?: Card['health']];

function linesOf(card: Card): Line[] {
  const { detail = '', health, kind, name } = card;
  const lines: Line[] = [
    [`${kind} ${name}`.trim(), 'title'],
    [stateWords(card), 'text', health],
    [detail, 'mono'],
  ];
  return lines.filter(([text]) => text !== '');
}

/** Round ends and a folded corner need more room. */
const marginOf = ({ isNarrow }: Sketch) => (isNarrow ? 13 : 17);

function cardWidth(sketch: Sketch, card: Card): number {
  // kube-proxy keeps its width while it is frozen, so that its switch stays under the finger.
  const least = card.shape === 'part' ? widthOf(sketch.words.writesRules, 'mono') : 0;
  const text = Math.max(least, ...linesOf(card).map(([line, font]) => widthOf(line, font)));
  const toggle = toggleOf(sketch, card) ? switchRoom : 0;
  return Math.min(
    sketch.isNarrow ? sketch.width : sketch.width * 0.6,
    Math.max(targetSize, text) + toggle + 2 * marginOf(sketch),
  );
}

/** An arrow leads from each card of a chain to the next. @returns the y below the cards */
export function drawCards(sketch: Sketch, chains: readonly (readonly Card[])[], top: number): number {
  const gap = sketch.isNarrow ? 18 : 36;
  const widthOfRow = (cards: readonly Card[]) => cards.reduce((sum, card) => sum + cardWidth(sketch, card) + gap, -gap);
  const rows: Card[][] = [];
  for (const chain of chains)
    for (const [index, card] of chain.entries()) {
      const row = rows.at(-1);
      if (row && widthOfRow([...row, ...(index === 0 ? chain : [card])]) <= sketch.width) row.push(card);
      else rows.push([card]);
    }

  let y = top;
  let previous: Rectangle | undefined;
  for (const row of rows) {
    const heightOf = (card: Card) =>
      Math.max(sketch.switches ? targetSize + 2 : 0, 14 + lineHeight * linesOf(card).length);
    const rowHeight = Math.max(...row.map(heightOf));
    let x = (sketch.width - widthOfRow(row)) / 2;
    for (const card of row) {
      const area = {
        x,
        y: y + (rowHeight - heightOf(card)) / 2,
        width: cardWidth(sketch, card),
        height: heightOf(card),
      };
      drawCard(sketch, card, area);
      if (previous && !chains.some(([first]) => first === card)) {
        const way =
          card === row[0] ? elbow(bottomOf(previous), topOf(area), y - rowGap / 2) : [rightOf(previous), leftOf(area)];
        sketch.wires.push({ kind: 'request', health: 'unrevealed', path: pathOf(way) });
        sketch.wires.push({ kind: 'head', health: 'unrevealed', path: arrowhead(way) });
      }
      previous = area;
      x += area.width + gap;
    }
    y += rowHeight + rowGap;
  }
  return rows.length === 0 ? top : y - rowGap;
}

function drawCard(sketch: Sketch, card: Card, area: Rectangle): void {
  const lines = linesOf(card);
  const room = area.width - (toggleOf(sketch, card) ? switchRoom : 0);
  const labels = lines.map(
    ([text, font, tone], row): Label => ({
      x: room / 2,
      y: area.height / 2 + (row - (lines.length - 1) / 2) * lineHeight,
      text: fitted(room - marginOf(sketch), font, text),
      font,
      tone,
      anchor: 'middle',
    }),
  );
  const title = card.kind === 'kube-proxy' ? card.kind : `${card.kind} ${card.name}`.trim();
  const shape = shapeOf(sketch, card, card.shape, area, labels, title);
  sketch.shapes.push({ ...shape, looks: `${isTrouble(card) ? 'troubled' : ''}${card.isRemoved ? ' dashed' : ''}` });
}
