/** The control plane below the nodes: one box while its components are no subject, and otherwise a card for each. */

import {
  type Component,
  type ControlPlane,
  type Copy,
  isTrouble,
  type Pods,
  type Thing,
} from '../../../pictures/facts/thing.ts';
import { componentsOf } from '../../../pictures/scene/by-node/signs.ts';
import { byNodeWords } from '../../../pictures/scene/by-node/words.ts';
import type { ByNodeScene } from '../../../pictures/scene/cluster-scene.ts';
import { leaderSign } from '../../../pictures/scene/signs.ts';
import { glyphs } from '../../../words/health.ts';
import { stateWords } from '../../frame/drawing.ts';
import { outlineOf } from '../shapes/context.ts';
import { controlsPiece } from '../shapes/controls.ts';
import {
  apart,
  enclosed,
  flow,
  loose,
  nothing,
  type Piece,
  padded,
  paragraph,
  row,
  space,
  stack,
  text,
  within,
} from '../shapes/piece.ts';
import { podsPiece } from '../shapes/pod.ts';
import { isPointedAt, type NodeContext } from './form.ts';
import { partPiece } from './nodes.ts';

const stageStationHeight = 84;

/** The closed box has the key of the API server, with which everybody talks. */
export function planePiece(context: NodeContext, scene: ByNodeScene, width: number): Piece {
  return isOneBox(context, scene) ? closedPiece(context, scene.plane, width) : openPiece(context, scene.plane, width);
}

export function isOneBox(context: NodeContext, { isClosed, plane }: ByNodeScene): boolean {
  const matters = (thing: Thing) => isTrouble(thing) || thing.isMissing || isPointedAt(context, thing.key);
  return isClosed || (context.form === 'least' && !componentsOf(plane).some(matters));
}

function closedPiece(context: NodeContext, plane: ControlPlane, width: number): Piece {
  const { apiServer, machines, missingCount, waiting, you } = plane;
  const words = byNodeWords[context.scene.language];
  const title = text(words.controlPlane, context.fonts.name, { looks: 'name' });
  const hosts = machines.map((machine) => partPiece(context, machine, 0));
  const lacking = missingCount > 0 ? text(words.lacksPods(missingCount), 'text', { tone: 'working' }) : nothing;
  const face = padded(stack([row([title, ...hosts], 8), lacking], 2), 14, context.isTight ? 5 : 9);
  const box = enclosed(face, outlineOf(context, { ...apiServer, name: words.controlPlane, word: '' }, 'capsule'));
  const pods = podsPiece(context, 'waiting', waiting, width, { showsGroup: true });
  const kubectl = row([partPiece(context, you, 0), space(context.isTight ? 16 : 50, 1)], 0);
  const side = (width - box.width) / 2;
  const fitsBeside = kubectl.width <= side && pods.width + 16 <= side;
  if (!fitsBeside) return stack([row([kubectl, box], 0), pods], 8);
  return row([within(kubectl, { width: side }, 1), box, within(pods, { width: side })], 0);
}

/** A narrow room has two rows, with the API server and etcd in the first. */
function openPiece(context: NodeContext, plane: ControlPlane, width: number): Piece {
  const { apiServer, controllers, etcd, machines, missingCount, scheduler, waiting, you } = plane;
  const gap = width < 480 && context.form !== 'whole' ? 5 : context.isTight ? 8 : 14;
  const columns = width < 480 && context.form === 'whole' ? 2 : 4;
  const share = Math.floor((width - gap * (columns - 1)) / columns);
  const lacking: Pods = {
    listed: [],
    counts: [{ lifecycle: 'wanted', health: 'warning', count: missingCount }],
    total: missingCount,
  };
  // On the stage, a card keeps the room for the pods that may wait for it.
  const least = context.isLarge && !context.isTight && context.controls.length === 0 ? stageStationHeight : 0;
  const stations = [[scheduler, waiting], [controllers, lacking], [apiServer], [etcd]] as const;
  const sized = (height: number) =>
    stations.map(([component, pods]) => stationPiece(context, component, pods, { width: share, height }));
  const cards = sized(columns === 4 ? Math.max(least, ...sized(0).map(({ height }) => height)) : 0);
  const rows = columns === 4 ? [cards] : [cards.slice(2), cards.slice(0, 2)];
  const hosts = machines.filter((machine) => isTrouble(machine) || controlsPiece(context, machine).width > 0);
  const ends = apart(
    row(
      hosts.map((machine) => partPiece(context, machine, 0)),
      4,
    ),
    partPiece(context, you, 0),
    width,
  );
  const above = hosts.length > 0 ? ends : within(partPiece(context, you, 0), { width }, 1);
  return stack(
    [
      above,
      stack(
        rows.map((some) => row(some, gap, 0)),
        gap + 4,
      ),
    ],
    5,
  );
}

/** A component, with its copies or with the pods that wait for it. */
function stationPiece(
  context: NodeContext,
  component: Component,
  pods: Pods | undefined,
  size: { width: number; height: number },
): Piece {
  const isSmall = size.width < 100;
  const margin = isSmall ? 2 : context.isTight ? 6 : 10;
  const inner = size.width - 2 * margin;
  const font = isSmall ? 'text' : context.fonts.name;
  const title = text(component.name, font, { looks: isSmall ? 'name strong' : 'name' });
  const controls = controlsPiece(context, component);
  const head = controls.width === 0 ? title : isSmall ? stack([title, controls], 2) : apart(title, controls, inner, 4);
  const copies =
    component.copies.length > 1
      ? flow(
          component.copies.map((copy) => copyPiece(context, copy)),
          inner,
          [6, 4],
        )
      : nothing;
  const state = context.form === 'whole' || isTrouble(component) ? wordPiece(context, component, inner) : nothing;
  const backlog = backlogPiece(context, component, pods, inner);
  const face = stack([head, backlog.height > 0 ? nothing : copies, state, backlog], 2);
  return enclosed(
    within(padded(face, margin, context.isTight || context.isLarge ? 5 : 8), size),
    outlineOf(context, component, 'card'),
  );
}

function wordPiece({ fonts }: NodeContext, component: Component, most: number): Piece {
  const tone = isTrouble(component) ? component.health : undefined;
  return paragraph(tone ? stateWords(component) : component.word, fonts.state, { most, tone }, 0.5);
}

function backlogPiece(context: NodeContext, { key }: Component, pods: Pods | undefined, width: number): Piece {
  if (!pods || pods.total === 0) return nothing;
  const [first] = pods.listed;
  const isMissing = first === undefined;
  const words = isMissing ? byNodeWords[context.scene.language].lacksPods(pods.total) : `${pods.total} ${first.word}`;
  const small: NodeContext = {
    ...context,
    level: { ...context.level, pods: pods.total > 4 ? 'counts' : 'signs' },
  };
  const caption = loose(`backlog ${key}`, text(words, 'title', { tone: 'warning', most: width }));
  return flow([isMissing ? nothing : podsPiece(small, key, pods, width), caption], width, [5, 2]);
}

/** The leader has a diamond. */
function copyPiece(context: NodeContext, copy: Copy): Piece {
  const { health, isLeader, isMissing } = copy;
  const sign =
    isMissing || health === 'unrevealed' ? '' : health !== 'good' ? glyphs[health] : isLeader ? leaderSign : '';
  const size = context.isTight ? 20 : 26;
  const face = within(text(sign, 'title', { looks: 'face' }), { width: size, height: size });
  return enclosed(face, outlineOf(context, copy, 'capsule', 'copy', `${copy.key.split('/')[1]} ${copy.name}`));
}
