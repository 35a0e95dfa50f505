/** The layout of the scene for SVG. */
import type { TrafficView } from '../../tutor/cluster/traffic-view.ts';
import { describePicture, describeRequests } from '../../tutor/panorama/describe-picture.ts';
import type { Card, Panorama, Requests } from '../../tutor/panorama/panorama.ts';
import type { Language } from '../../tutor/text/language.ts';
import { drawCards, drawRequests } from './card-band.ts';
import { bottomOf, type Drawing, elbow, pathOf, type Shape, topOf } from './drawing.ts';
import { drawWires, flightOfTrip, flightsOfMessages } from './flights.ts';
import { drawNodes, drawOtherNodes } from './node-band.ts';
import { drawPanorama } from './panorama/draw-panorama.ts';
import { drawPlane } from './plane-band.ts';
import { createSketch, type Sketch, type Switches } from './sketch.ts';

export interface DrawOptions {
  /** The drawing is scaled to its pane, so a smaller width gives larger print. */
  readonly width: number;
  /** Without it nothing travels. */
  readonly traffic?: TrafficView | undefined;
  readonly switches?: Switches | undefined;
}

/** Only a visitor's requests. */
export function drawStrip(requests: Requests, width: number, language: Language): Drawing {
  const sketch = createSketch(width, language);
  const height = drawRequests(sketch, requests);
  const description = describeRequests(requests, sketch.words);
  return { width, height, description, frames: [], wires: [], shapes: sketch.shapes, flights: [] };
}

export function drawPicture(picture: Panorama, { switches, traffic, width }: DrawOptions): Drawing {
  const { chains, language, plane, trips } = picture;
  const sketch = createSketch(width, language, switches);
  const { height, nodesTop } = (picture.isPanorama ? drawPanorama : drawBands)(sketch, picture);
  const wired = picture.isPanorama ? chains.flat().map(withDimmedWires) : chains.flat();
  drawWires(sketch, wired, nodesTop);

  const flights = traffic
    ? [...trips.flatMap((trip) => flightOfTrip(sketch, chains, trip, nodesTop)), ...flightsOfMessages(sketch, traffic)]
    : [];
  const ends = new Set(
    traffic?.beat
      ? traffic.flying.flatMap(({ from, to }) => [from, to].flatMap((id) => [id, `frame ${id.split('/')[1]}`]))
      : [],
  );
  const tray = sketch.places.get(plane.scheduler.key);
  const finished = (shape: Shape): Shape => ({
    ...shape,
    ...(ends.has(shape.key) && { looks: `${shape.looks} active` }),
    // The scheduler places a pod faster than a frame is drawn, so a new one is seen leaving it.
    ...(tray &&
      shape.kind === 'pod' &&
      /starting|running/.test(shape.looks) && { from: [tray.x + tray.width - shape.width, tray.y] }),
  });
  return {
    width,
    height: Math.ceil(height) + 2,
    description: describePicture(picture).join(' '),
    caption: traffic?.beat && `${traffic.beat.index + 1}/${traffic.beat.count} · ${traffic.beat.sentence}`,
    frames: sketch.frames.map(finished),
    wires: sketch.wires,
    shapes: withOwnKeys(sketch.shapes.map(finished)),
    flights,
  };
}

function drawBands(sketch: Sketch, { access, chains, nodes, otherNodes, plane, requests }: Panorama) {
  const cardsBottom = drawCards(sketch, chains, requests ? drawRequests(sketch, requests) : 0);
  const nodesTop = chains.length === 0 ? cardsBottom : cardsBottom + (sketch.isNarrow ? 24 : 42);
  const nodesBottom = drawOtherNodes(sketch, otherNodes, drawNodes(sketch, nodes, nodesTop));
  const planeBottom = drawPlane(sketch, plane, nodes, nodesBottom);
  const height = access.length === 0 ? planeBottom : drawCards(sketch, access, planeBottom + 22);
  const [verb, hub] = [access[0]?.at(-1), plane.apiServer].map((thing) => sketch.places.get(thing?.key ?? ''));
  if (verb && hub)
    sketch.wires.push({
      kind: 'request',
      health: access[0]?.at(-1)?.health ?? 'unrevealed',
      path: pathOf(elbow(topOf(verb), [hub.x + hub.width - 8, bottomOf(hub)[1]], planeBottom + 11)),
    });
  return { height, nodesTop };
}

function withDimmedWires(card: Card): Card {
  return card.isLit ? card : { ...card, wires: card.wires?.map(({ to }) => ({ to, health: 'unrevealed' })) };
}

/** Two chains may begin with the same visitor, and the laptop is also "you". React would leave a copy of such a shape behind. */
function withOwnKeys(shapes: readonly Shape[]): Shape[] {
  const counts = new Map<string, number>();
  return shapes.map((shape) => {
    const before = counts.get(shape.key) ?? 0;
    counts.set(shape.key, before + 1);
    return before === 0 ? shape : { ...shape, key: `${shape.key} ${before}` };
  });
}
