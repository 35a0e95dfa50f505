/** Draws the panorama in characters. */

import { memoizeLast } from '../../../sim/lib/memoize-last.ts';
import type { TrafficView } from '../../cluster/time/traffic-view.ts';
import type { Panorama } from '../../pictures/panorama/panorama.ts';
import { wordsIn } from '../../pictures/panorama/words.ts';
import { Canvas } from '../canvas.ts';
import type { Theme } from '../theme.ts';
import { drawStrip } from './draw-requests.ts';
import { drawMessages, drawTrip } from './flights.ts';
import { drawLayout, heightOfPanorama, planPanorama } from './layout.ts';
import type { Sketch } from './sketch.ts';

export interface DrawOptions {
  readonly width: number;
  /** The panorama takes no more rows than it can use. */
  readonly height: number;
  readonly theme: Theme;
  /** Without it nothing travels. */
  readonly traffic?: TrafficView | undefined;
}

/** The strip stands out for this long after a request was lost. */
const recentSeconds = 10;

const lastDrawn = memoizeLast<readonly string[]>();

/** Most frames change only the clock or the prompt, and get the last result. */
export function drawPanorama(panorama: Panorama, options: DrawOptions): readonly string[] {
  const { height, theme, traffic, width } = options;
  return lastDrawn([panorama, height, theme, traffic, width], () => draw(panorama, options));
}

function draw(panorama: Panorama, { height, theme, traffic, width }: DrawOptions): string[] {
  const { language, requests, trips, visitor } = panorama;
  const isLit = visitor?.isLit !== false || requests?.seconds.slice(-recentSeconds).some((each) => each !== 'answered');
  const strip = (rows: number) => drawStrip(panorama, { width, height: rows }, theme, isLit);
  if (height < (requests ? 2 : 1)) return strip(height);
  const rows = planPanorama(panorama, height);
  const canvas = new Canvas(width, heightOfPanorama(rows));
  const sketch: Sketch = { canvas, words: wordsIn[language], ways: new Map(), wires: new Map() };
  drawLayout(sketch, panorama, rows);
  if (traffic) {
    drawMessages(sketch, traffic);
    // In slow motion, only the message of the hop moves.
    if (!traffic.replayed) drawTrip(sketch, trips.at(-1));
  }
  return [...strip(rows.requests), ...canvas.rows(theme).slice(rows.requests)];
}
