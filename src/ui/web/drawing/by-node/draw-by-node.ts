/** Draws the arrangement by node, from top to bottom: the visitors with what they call, the nodes, and the control plane. */

import { memoizeLast } from '../../../../sim/lib/memoize-last.ts';
import { networkFaultsOf } from '../../../pictures/scene/by-node/links.ts';
import type { ByNodeScene } from '../../../pictures/scene/cluster-scene.ts';
import { levelsOf } from '../../../pictures/scene/levels.ts';
import { type Drawing, type Shape, type Size, stateWords, type Wire } from '../../frame/drawing.ts';
import type { DrawingRoom } from '../room.ts';
import type { Context } from '../shapes/context.ts';
import { type Choice, drawingOf, type Fitted, fitScene, type Layout } from '../shapes/fit.ts';
import { withLeftOut } from '../shapes/left-out.ts';
import { flow, loose, type Piece, row, space, stack, text } from '../shapes/piece.ts';
import { shapeAt, wiringOf } from '../shapes/wires.ts';
import { fontsOf, type NodeContext } from './form.ts';
import { planeWiringOf } from './messages.ts';
import { nodesPiece } from './nodes.ts';
import { isOneBox, planePiece } from './plane.ts';
import { objectsPiece, wayPiece, wideStripPiece } from './way.ts';

/** A wider drawing would only have emptier boxes. */
const widest = 860;
/** From this spare width on, the objects stand beside the cluster. */
const sideWidth = 250;
/** The usual size of the stage before it is enlarged. */
const stage = { width: 620, height: 400 };

/** From this enlargement on, the pods' names can be read on a projector. */
const readableZoom = 1.2;

/** The messages travel in many frames of one scene, and each frame from the worker brings a copy of it. */
const lastFitted = memoizeLast<Fitted>();

export function drawByNode(scene: ByNodeScene, room: DrawingRoom): Drawing {
  const { controls, height, isLarge = false, traffic, width } = room;
  const layout: Layout = (context, size) => firstThatFits(context, scene, size, isLarge);
  const { context, piece, zoom } = lastFitted([JSON.stringify([scene, controls]), width, height, isLarge], () =>
    fitScene(scene, room, layout, isLarge ? stageChoices(scene, room) : undefined),
  );
  // The wires of settings and claims would cross the whole drawing. Each pod has their values and mounts among its details.
  const requests = wiringOf(
    context,
    piece.shapes,
    scene.links.filter(({ kind }) => kind === 'traffic'),
  );
  const plane = planeWiringOf(scene, piece.shapes, traffic);
  const shapes = [...withArrivals(scene, piece.shapes), ...requests.signs, ...plane.signs];
  return {
    ...drawingOf({ ...piece, shapes }),
    zoom,
    wires: [...plane.wires, ...requests.wires.map((wire) => quietOnStage(scene, wire))],
    flights: [...requests.flights, ...plane.flights],
  };
}

/** Only the first visitor's strip, above something that needs the screen. */
export function drawStrip(scene: ByNodeScene, width: number): Drawing | undefined {
  const [[visitor], [level]] = [scene.visitors, levelsOf(scene)];
  if (!visitor || !level || visitor.visits.length === 0) return undefined;
  return drawingOf(wideStripPiece({ scene, controls: [], level, isTight: false }, visitor, width));
}

/** The print depends on the room, so that nothing jumps from beat to beat. It shrinks only for a scene that would lose its pods' names. */
function stageChoices(scene: ByNodeScene, { height, width }: DrawingRoom): Choice[] {
  const levels = levelsOf(scene).filter(({ isSpare }) => !isSpare);
  const largest = height === undefined ? 1 : Math.max(1, Math.min(width / stage.width, height / stage.height));
  const sizesOf = (isTight: boolean, shares: readonly number[]) =>
    shares
      .map((share) => ({ isTight, zoom: Math.max(1, share * largest) }))
      .filter(({ zoom }) => zoom === 1 || (height !== undefined && width / zoom >= stage.width));
  // Below a command, the room is low and wide. The last row reads the small forms in large print better than the large forms in small print.
  const low = largest < readableZoom ? sizesOf(true, [1.45 / largest, readableZoom / largest]) : [];
  const sizes = [...low, ...sizesOf(false, [1, 0.9, 0.8]), ...sizesOf(true, [1.3, 1.15, 1, 0.8, 0])];
  return levels.flatMap((level) => sizes.map((size) => ({ ...size, level })));
}

/** Only the smaller pods come with the shorter forms, so a large room shows everything. */
function firstThatFits(context: Context, scene: ByNodeScene, room: Size, isLarge: boolean): Piece {
  const pieceIn = (form: NodeContext['form']) => {
    const piece = withObjects(
      { ...context, form, isLarge, fonts: fontsOf(context, isLarge, room.width) },
      scene,
      room.width,
    );
    const left = [...scene.objects, ...scene.entrances.flat()].filter(({ key }) => !shapeAt(piece.shapes, key));
    return withLeftOut(piece, left.length + (scene.furtherCount ?? 0), scene.language);
  };
  const fits = ({ height, width }: Piece) => width <= room.width && height <= room.height;
  if (!context.isTight || context.level.isSpare) return pieceIn('whole');
  // If the shortest form does not fit, no other does.
  const least = pieceIn('least');
  return fits(least) ? ([pieceIn('whole'), pieceIn('short')].find(fits) ?? least) : least;
}

function withObjects(context: NodeContext, scene: ByNodeScene, width: number): Piece {
  const gap = context.isTight ? 8 : 14;
  const own = Math.min(widest, width - sideWidth - 2 * gap);
  if (scene.objects.length > 0 && own >= stage.width)
    return row(
      [objectsPiece(context, scene, Math.min(2 * sideWidth, width - own - 2 * gap)), clusterPiece(context, scene, own)],
      2 * gap,
      0,
    );
  return stack([objectsPiece(context, scene, width), clusterPiece(context, scene, Math.min(widest, width))], gap);
}

function clusterPiece(context: NodeContext, scene: ByNodeScene, width: number): Piece {
  const way = wayPiece(context, scene, width);
  const wired = scene.entrances.length > 0 ? (context.isTight ? 18 : 26) : 10;
  const captions = networkFaultsOf(scene).map((fault) =>
    text(stateWords(fault), 'title', { tone: fault.health, most: width }),
  );
  return stack(
    [
      way,
      space(0, way.height > 0 ? wired : 0),
      nodesPiece(context, scene, width),
      space(0, isOneBox(context, scene) ? 24 : 5),
      planePiece(context, scene, width),
      space(0, captions.length > 0 ? 6 : 0),
      loose('network faults', flow(captions, width, [16, 0])),
    ],
    0,
  );
}

/** On the stage, the wires of a Service that is no subject are grey. */
function quietOnStage({ attention: { solid }, entrances }: ByNodeScene, wire: Wire): Wire {
  const isBackdrop = solid !== undefined && !entrances.flat().some(({ key }) => solid.includes(key));
  return isBackdrop && wire.health === 'good' ? { ...wire, health: 'unrevealed', looks: '' } : wire;
}

/** The scheduler places a pod faster than a frame is drawn, so a new one is seen leaving it. */
function withArrivals({ nodes, plane }: ByNodeScene, shapes: readonly Shape[]): Shape[] {
  const from = shapeAt(shapes, plane.scheduler.key) ?? shapeAt(shapes, plane.apiServer.key);
  const starting = nodes.flatMap(({ pods }) => pods.listed.filter(({ lifecycle }) => lifecycle === 'starting'));
  return shapes.map((shape) =>
    from && starting.some(({ key }) => key === shape.key) ? { ...shape, from: [from.x, from.y] } : shape,
  );
}
