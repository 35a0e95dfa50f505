/** Draws the panorama for SVG. */
import type { Language } from '../../../sim/lib/language.ts';
import type { TrafficView } from '../../cluster/time/traffic-view.ts';
import type { Switch } from '../../pictures/controls/control.ts';
import { describePanorama, describeRequests } from '../../pictures/panorama/describe-panorama.ts';
import type { Panorama, Requests } from '../../pictures/panorama/panorama.ts';
import type { Drawing, Shape } from '../frame/drawing.ts';
import { drawRequests } from './cards.ts';
import { drawWires, flightOfTrip, flightsOfMessages } from './flights.ts';
import { layOut } from './layout.ts';
import { createSketch } from './sketch.ts';

export interface DrawOptions {
  readonly width: number;
  /** The panorama is drawn for a talk, where it is scaled to its place. */
  readonly isBigScreen?: boolean;
  /** Without it nothing travels. */
  readonly traffic?: TrafficView | undefined;
  readonly switches?: readonly Switch[] | undefined;
  /** Further classes for some boxes, by their keys. */
  readonly marks?: ReadonlyMap<string, string>;
}

/** Only a visitor's requests. */
export function drawStrip(requests: Requests, width: number, language: Language): Drawing {
  const sketch = createSketch(width, language, true);
  const height = drawRequests(sketch, requests);
  const description = describeRequests(requests, language);
  return { width, height, description, frames: [], wires: [], shapes: sketch.shapes, flights: [] };
}

export function drawPanorama(panorama: Panorama, options: DrawOptions): Drawing {
  const { isBigScreen = false, marks, switches, traffic, width } = options;
  const { beat, language, plane, service, trips } = panorama;
  const sketch = createSketch(width, language, isBigScreen, switches);
  const { height, nodesTop } = layOut(sketch, panorama);
  if (service) drawWires(sketch, service, nodesTop);

  const flights = traffic
    ? [
        ...trips.flatMap((trip) => flightOfTrip(sketch, panorama, trip, nodesTop)),
        ...flightsOfMessages(sketch, traffic),
      ]
    : [];
  const ends = new Set(
    traffic?.replayed
      ? traffic.flying.flatMap(({ from, to }) => [from, to].flatMap((id) => [id, `frame ${id.split('/')[1]}`]))
      : [],
  );
  const tray = sketch.places.get(plane.scheduler.key);
  const finished = (shape: Shape): Shape => ({
    ...shape,
    looks: [shape.looks, ends.has(shape.key) && 'active', marks?.get(shape.key.replace(/^frame /, ''))]
      .filter(Boolean)
      .join(' '),
    // The scheduler places a pod faster than a frame is drawn, so a new one is seen leaving it.
    ...(tray &&
      shape.kind === 'pod' &&
      /starting|running/.test(shape.looks) && { from: [tray.x + tray.width - shape.width, tray.y] }),
  });
  return {
    width,
    height: Math.ceil(height) + 2,
    description: describePanorama(panorama),
    caption: beat && `${beat.index + 1}/${beat.count} · ${beat.sentence}`,
    frames: sketch.frames.map(finished),
    wires: sketch.wires,
    shapes: sketch.shapes.map(finished),
    flights,
  };
}
