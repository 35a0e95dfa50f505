/** Lays out pods as hexagons that fill as they start. */
import { glyphs } from '../../tutor/health.ts';
import { isTrouble, type PodLifecycle, type PodTile } from '../../tutor/panorama/panorama.ts';
import { fitted, type Label, type Rectangle } from './drawing.ts';
import { plainShape, type Sketch, shapeOf } from './sketch.ts';

export const largeTile = { width: 44, height: 50 };
export const smallTile = { width: 24, height: 27 };
const captionLine = 12;
const narrowestCell = 54;

export const fills: Readonly<Record<PodLifecycle, number>> = {
  gone: 0,
  waiting: 0,
  starting: 0.3,
  running: 0.65,
  ready: 1,
  leaving: 0.3,
  done: 0,
};

export interface PodGrid {
  readonly inRow: number;
  readonly tile: typeof largeTile;
  readonly rowHeight: number;
  readonly height: number;
}

/** One grid for all nodes, so that their tiles line up. @param lists  the pods of each node */
export function gridFor(lists: readonly (readonly PodTile[])[], width: number): PodGrid {
  const most = Math.max(1, ...lists.map(({ length }) => length));
  const inRow = Math.max(1, Math.floor(width / narrowestCell));
  if (most <= 2 * inRow) {
    const cell = (pods: readonly PodTile[]) => width / Math.min(inRow, pods.length);
    const lines = Math.max(1, ...lists.flatMap((pods) => pods.map((pod) => captionsOf(pod, cell(pods)).length)));
    const rowHeight = largeTile.height + 6 + lines * captionLine;
    return { inRow, tile: largeTile, rowHeight, height: Math.ceil(most / inRow) * rowHeight };
  }
  const inSmallRow = Math.max(1, Math.floor(width / (smallTile.width + 4)));
  const rowHeight = smallTile.height + 4;
  return { inRow: inSmallRow, tile: smallTile, rowHeight, height: Math.ceil(most / inSmallRow) * rowHeight };
}

/** Its group, or what is wrong with it; then its detail. A long word such as `CrashLoopBackOff` breaks before a capital. */
function captionsOf(pod: PodTile, width: number): Pick<Label, 'font' | 'text' | 'tone'>[] {
  const { detail, group, health, name, restarts, word } = pod;
  const fits = (text: string) => fitted(width, 'small', text) === text;
  const broken = (text: string) => {
    if (fits(text)) return [text];
    const at = [...text.matchAll(/(?<=[a-z])(?=[A-Z])|(?<=[ ,])/g)]
      .map(({ index }) => index)
      .findLast((index) => fits(text.slice(0, index)));
    return at === undefined ? [text] : [text.slice(0, at).trim(), text.slice(at)];
  };
  const isPlain = health === 'good' || word === '';
  const own = name.length > 6 ? name : group;
  const counted = broken(`${word} ↺${restarts}`);
  const state = restarts > 0 && counted.every(fits) ? counted : broken(word);
  return [
    ...(own !== '' && (isPlain || group === '') ? [{ text: own, font: 'small' as const }] : []),
    ...(isPlain ? [] : state).map((text) => ({ text, font: 'small' as const, tone: health })),
    ...(detail === '' ? [] : broken(detail)).map((text) => ({
      text,
      font: 'small' as const,
      tone: 'working' as const,
    })),
  ].map((caption) => ({ ...caption, text: fitted(width, 'small', caption.text) }));
}

export function drawPods(
  sketch: Sketch,
  pods: readonly PodTile[],
  area: Omit<Rectangle, 'height'>,
  grid: PodGrid,
): void {
  const { inRow, rowHeight, tile } = grid;
  for (const [index, pod] of pods.entries()) {
    const row = Math.floor(index / inRow);
    const count = Math.min(inRow, pods.length - row * inRow);
    const cell = tile === largeTile ? area.width / Math.min(inRow, pods.length) : tile.width + 4;
    const middle = area.x + area.width / 2 + ((index % inRow) - (count - 1) / 2) * cell;
    drawPod(
      sketch,
      pod,
      { ...tile, x: middle - tile.width / 2, y: area.y + row * rowHeight },
      tile === largeTile ? cell : 0,
    );
  }
}

/** @param captionWidth  0 for none */
export function drawPod(sketch: Sketch, pod: PodTile, area: Rectangle, captionWidth: number): void {
  const { group, health, isFenced, key, name, lifecycle } = pod;
  const [x, y] = [area.width / 2, area.height / 2];
  const sign = isTrouble(pod) && health !== 'working' ? glyphs[health] : '';
  const end = lifecycle === 'gone' ? '' : name.length > 6 ? `…${name.slice(-4)}` : name;
  const inside: Label[] =
    area.width < largeTile.width
      ? [{ x, y, text: sign, font: 'small', anchor: 'middle' }]
      : [
          { x, y: end === '' ? y : y - 13, text: sign, font: end === '' ? 'title' : 'small', anchor: 'middle' },
          { x, y, text: fitted(area.width, 'mono', end), font: 'mono', anchor: 'middle' },
        ];
  const captions = (captionWidth > 0 ? captionsOf(pod, captionWidth) : []).map(
    (caption, row): Label => ({ ...caption, x, y: area.height + 9 + row * captionLine, anchor: 'middle' }),
  );
  const shape = shapeOf(
    sketch,
    pod,
    'pod',
    area,
    [...inside, ...captions],
    `pod ${group === '' ? name : `${group}-${name}`}`,
  );
  if (isFenced) {
    const fence = { x: area.x - 6, y: area.y - 5, width: area.width + 12, height: area.height + 9 };
    sketch.shapes.push(plainShape(`fence ${key}`, 'fence', fence, { looks: 'around' }));
  }
  sketch.shapes.push({ ...shape, fill: fills[lifecycle], looks: `${shape.looks} ${lifecycle}` });
}
