/** Draws a controller's loop in a large room: a box for each station, in a ring that the API server closes at the bottom. */
import { type Cell, isWriteLit, type Loop, type Station } from '../../pictures/close-ups/controller/data.ts';
import { glyphs } from '../../words/health.ts';
import { cells, neutraliseLine } from '../../words/line.ts';
import type { Canvas } from '../canvas.ts';
import { type Area, columnsIn, middleOf, writeCentred, writeLabel } from '../shapes.ts';
import { healthStyle, type Style } from '../theme.ts';

const boxHeight = 5;
const apiHeight = 4;
export const leastRing = { width: 80, height: 2 * boxHeight + apiHeight + 2 };

/** The column and the row of each station. */
const places: Readonly<Record<Station['id'], readonly [number, number]>> = {
  watch: [0, 1],
  cache: [0, 0],
  queue: [1, 0],
  reconcile: [2, 0],
  write: [2, 1],
};

export function drawRing(canvas: Canvas, loop: Loop, area: Area): void {
  const { controller, subject, status, stations, isHalted, lit } = loop;
  const [across, down] = [
    Math.floor(area.width / 12),
    Math.min(3, 1 + Math.floor((area.height - leastRing.height) / 2)),
  ];
  const column = columnsIn(area, 3, 30, across);
  const boxAt = (x: number, y: number): Area => ({
    ...column(x),
    y: area.y + y * (boxHeight + down),
    height: boxHeight,
  });
  const wireStyle = (to: Loop['lit']): Style => ((to === 'api' ? isWriteLit(loop) : to === lit) ? 'info' : 'border');
  const upright = (box: Area, tip: '▴' | '▾', to: Loop['lit']) => {
    for (let row = 0; row < down; row++) {
      const sign = row === (tip === '▴' ? 0 : down - 1) ? tip : isHalted ? '┆' : '│';
      canvas.write(middleOf(box), box.y + boxHeight + row, sign, wireStyle(to));
    }
  };
  const rightwards = ({ x, y, width }: Area, to: Loop['lit']) =>
    canvas.write(x + width, y + 2, `${(isHalted ? '╌' : '─').repeat(across - 1)}▸`, wireStyle(to));
  for (const station of stations) drawStation(canvas, station, boxAt(...places[station.id]), station.id === lit);
  upright(boxAt(0, 1), '▴', 'watch');
  upright(boxAt(0, 0), '▴', 'cache');
  rightwards(boxAt(0, 0), 'queue');
  rightwards(boxAt(1, 0), 'reconcile');
  upright(boxAt(2, 0), '▾', 'write');
  upright(boxAt(2, 1), '▾', 'api');
  const { x, y, width } = boxAt(1, 1);
  const centre = { x: x - across + 1, width: width + 2 * across - 2 };
  writeCentred(canvas, { ...centre, y: y + 1 }, 'bold', controller);
  writeCell(canvas, subject, { ...centre, y: y + 2 });
  writeCell(canvas, status, { ...centre, y: y + 3 });
  drawApi(canvas, loop, { ...boxAt(0, 2), width: 3 * width + 2 * across, height: apiHeight });
}

function drawStation(canvas: Canvas, { label, caption, lines }: Station, box: Area, isLit: boolean): void {
  canvas.frame(box.x, box.y, box.width, box.height, isLit ? 'info' : 'border');
  writeLabel(canvas, box, isLit ? 'notice' : 'bold', label);
  const inside = { x: box.x + 1, width: box.width - 2 };
  writeCentred(canvas, { ...inside, y: box.y + 1 }, 'dim', caption);
  for (const [row, line] of lines.entries()) writeCell(canvas, line, { ...inside, y: box.y + 2 + row });
}

function drawApi(canvas: Canvas, { api, pods, lit }: Loop, box: Area): void {
  canvas.frame(box.x, box.y, box.width, box.height, lit === 'api' ? 'info' : 'border');
  const inside = { x: box.x + 2, width: box.width - 4 };
  writeCell(canvas, api, { ...inside, y: box.y + 1 });
  const place = columnsIn(inside, pods.items.length + Math.sign(pods.more), 10);
  for (const [at, { health, isMissing, label }] of pods.items.entries()) {
    const glyph = isMissing ? '◌' : glyphs[health];
    writeCentred(canvas, { ...place(at), y: box.y + 2 }, healthStyle[health], `${glyph} ${label}`, glyph);
  }
  if (pods.more > 0) writeCentred(canvas, { ...place(pods.items.length), y: box.y + 2 }, 'dim', `+${pods.more}`);
}

function writeCell(canvas: Canvas, { health, texts }: Cell, { x, y, width }: Omit<Area, 'height'>): void {
  const text = texts.map(neutraliseLine).find((each) => cells(each) <= width) ?? '';
  const style = health === 'unrevealed' ? undefined : healthStyle[health];
  canvas.write(x + Math.floor((width - cells(text)) / 2), y, text, style);
}
