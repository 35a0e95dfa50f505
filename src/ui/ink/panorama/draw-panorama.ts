/** Draws the panorama in characters. */
import type { TrafficView } from '../../tutor/cluster/traffic-view.ts';
import { createMemo } from '../../tutor/memo.ts';
import type { Panorama } from '../../tutor/panorama/panorama.ts';
import { wordsIn } from '../../tutor/panorama/words.ts';
import { Canvas } from '../canvas.ts';
import { compactCloseUp } from '../close-ups/compose-close-up.ts';
import type { Theme } from '../theme.ts';
import { drawStrip } from './draw-requests.ts';
import { drawMessages, drawTrip } from './flights.ts';
import { drawLayout, heightOfPanorama, planPanorama, rowsWithNodes } from './layout.ts';
import type { Sketch } from './sketch.ts';

export interface DrawOptions {
  readonly width: number;
  /** The panorama takes no more rows than it can use. */
  readonly height: number;
  readonly theme: Theme;
  /** Without it nothing travels. */
  readonly traffic?: TrafficView | undefined;
}

/** @property from  the height of the smallest panorama that has one */
const closeUpRows = { from: 9, fewest: 7, most: 9 };

const lastDrawn = createMemo<readonly string[]>();

/** Most frames change only the clock or the prompt, and get the last result. */
export function drawPanorama(panorama: Panorama, options: DrawOptions): readonly string[] {
  const { height, theme, traffic, width } = options;
  return lastDrawn([panorama, height, theme, traffic, width], () => {
    if (!panorama.closeUp || height < closeUpRows.from) return draw(panorama, options);
    const rows = Math.max(closeUpRows.fewest, Math.min(closeUpRows.most, height - rowsWithNodes));
    const closeUp = compactCloseUp(panorama.closeUp, { width, height: rows }, theme);
    return [...draw(panorama, { ...options, height: height - rows }), ...closeUp];
  });
}

function draw(panorama: Panorama, { height, theme, traffic, width }: DrawOptions): string[] {
  const { language, requests, trips } = panorama;
  const words = wordsIn[language];
  const strip = (rows: number) => (requests ? drawStrip(requests, { width, height: rows }, theme, words) : []);
  if (height < (requests ? 2 : 1)) return strip(height);
  const rows = planPanorama(panorama, height);
  const canvas = new Canvas(width, heightOfPanorama(rows));
  const sketch: Sketch = { canvas, words, places: new Map(), ways: new Map(), wires: new Map() };
  drawLayout(sketch, panorama, rows);
  if (traffic) {
    drawMessages(sketch, traffic);
    drawTrip(sketch, trips.at(-1));
  }
  return [...strip(rows.requests), ...canvas.rows(theme).slice(rows.requests)];
}
