/** A workload is a box around what it owns: its pods, or its ReplicaSets or Jobs with theirs. */

import { isFault, type Owner } from '../../../pictures/facts/thing.ts';
import { allPodsOf, isNested } from '../../../pictures/scene/by-owner/members.ts';
import { withTally } from '../../../pictures/scene/tally.ts';
import { stateWords } from '../../frame/drawing.ts';
import { boxPiece, marginOf, titlePiece } from '../shapes/card.ts';
import { type Context, hueOf, outlineOf } from '../shapes/context.ts';
import { controlsPiece } from '../shapes/controls.ts';
import { detailsPiece } from '../shapes/details.ts';
import { enclosed, flow, nothing, type Piece, padded, paragraph, row, stack, text, within } from '../shapes/piece.ts';
import { podsPiece, roomForPods } from '../shapes/pod.ts';
import { laneGap } from '../shapes/wires.ts';
import type { OwnerContext } from './form.ts';

export interface OwnerRoom {
  /** The bounds of its width. */
  readonly least: number;
  readonly most: number;
  readonly isListed: boolean;
  /** Wires come from the side, and run below the row of pods. */
  readonly hasLane: boolean;
}

const leastPodsWidth = 52;

export function ownerPiece(context: OwnerContext, owner: Owner, room: OwnerRoom): Piece {
  if (context.form.owners === 'lines') return linePiece(context, owner, room.most);
  const margins = 2 * marginOf(context);
  const inner = { ...room, least: room.least - margins, most: room.most - margins };
  const content =
    context.form.owners === 'nested' && isNested(owner, context.scene)
      ? stack([innerOwners(context, owner.owners, inner), podsPiece(context, owner.key, owner.pods, inner.most)], 8)
      : stack([allPods(context, owner, inner), innerNames(context, owner, inner.most)], 0);
  const corner = row([tallyPiece(context, owner), controlsPiece(context, owner)], 14);
  const most = inner.most - corner.width - 12;
  const title = stack([titlePiece(context, owner, most, 0), ownDetails(context, owner, most)], 2, 0);
  return boxPiece(context, owner, content, {
    width: room.least,
    isTitleBelow: true,
    title,
    corner,
    looks: hueOf(owner.revision),
  });
}

function linePiece(context: OwnerContext, owner: Owner, most: number): Piece {
  const { tiers } = context.form;
  const title = titlePiece(context, tiers === 'across' ? owner : { ...owner, kind: '' }, 0, 0);
  const full = row([countPiece(context, owner), controlsPiece(context, owner)], 8);
  // On a phone, the other tiers of an application matter more than this one's buttons.
  const isCrowded = tiers === 'down' && title.width + leastPodsWidth + full.width + 30 > most;
  const corner = isCrowded ? countPiece(context, owner) : full;
  const between = most - title.width - corner.width - 30;
  const pods = (width: number) => podsPiece(context, owner.key, allPodsOf(owner), width);
  const line = row([title, pods(Math.max(leastPodsWidth, between)), corner], 8);
  // Pods that would take several short rows get the whole width.
  const whole = line.height > 60 ? stack([pods(most - 14), row([title, corner], 16)], 4) : line;
  const narrow = stack([title, row([pods(Math.max(leastPodsWidth, title.width)), corner], 8)], 0);
  const names = tiers === 'across' && context.level.pods !== 'counts' ? innerNames(context, owner, most - 44) : nothing;
  return enclosed(
    padded(stack([tiers === 'layers' ? narrow : whole, names], 0), 7, 3),
    outlineOf(context, owner, 'card'),
  );
}

function allPods(context: Context, owner: Owner, { hasLane, isListed, most }: OwnerRoom): Piece {
  const pods = podsPiece(context, owner.key, allPodsOf(owner), most, { isListed });
  return isListed ? pods : padded(within(pods, roomForPods(context)), 0, 0, hasLane ? laneGap : 0);
}

/** Without room for their boxes, the ReplicaSets are named below the pods, each in the hue of its own. */
function innerNames({ scene }: OwnerContext, owner: Owner, most: number): Piece {
  const named = isNested(owner, scene) ? owner.owners.filter(({ revision }) => revision) : [];
  const names = named.map(({ kind, revision }) =>
    text(`${kind} · ${revision?.name}`, 'text', { looks: `strong ${hueOf(revision)}` }),
  );
  return flow(names, most, [14, 0]);
}

/** They stand side by side, have one height, and share the spare width. */
function innerOwners(context: Context, owners: readonly Owner[], room: OwnerRoom): Piece {
  const gap = context.isTight ? 6 : 10;
  const free = room.most - gap * (owners.length - 1);
  const measured = (most: number) => owners.map((owner) => innerOwner(context, owner, { ...room, most, least: 0 }));
  const widthOf = (pieces: readonly Piece[]) => pieces.reduce((sum, { width }) => sum + width, 0);
  const inOneRow = measured(free);
  const most = widthOf(inOneRow) <= free ? free : free / owners.length;
  const pieces = most === free ? inOneRow : measured(most);
  const spare = Math.floor(Math.max(0, room.least - (room.most - free) - widthOf(pieces)) / owners.length);
  const height = Math.max(...pieces.map((piece) => piece.height));
  return row(
    owners.map((owner, index) =>
      innerOwner(context, owner, { ...room, most, least: (pieces[index]?.width ?? 0) + spare }, height),
    ),
    gap,
  );
}

/** A ReplicaSet is known by its version, and a Job by its name. */
function innerOwner(context: Context, owner: Owner, room: OwnerRoom, height = 0): Piece {
  const { kind, name, revision } = owner;
  const hue = hueOf(revision);
  const inner = { ...room, most: room.most - 2 * marginOf(context) };
  const corner = countPiece(context, owner);
  const most = Math.max(90, inner.most - corner.width - 12);
  const which = revision ? `· ${revision.image || revision.name}` : name;
  const title = stack(
    [paragraph(`${kind} ${which}`, 'text', { most, looks: 'name' }, 0), ownDetails(context, owner, most)],
    1,
    0,
  );
  const options = { width: room.least, height, isTitleBelow: true, title, corner, looks: `inner ${hue}` };
  return boxPiece(context, owner, allPods(context, owner, inner), options);
}

/** Of its containers, a workload shows the images. */
function ownDetails(context: Context, owner: Owner, most: number): Piece {
  const isShown = !context.isTight || context.level.details.includes('container');
  const isInTitle = (image: string) =>
    owner.kind === 'ReplicaSet' && image.replace(/.*\//, '') === owner.revision?.image;
  const images = owner.details
    .filter(({ kind, value }) => isShown && kind === 'container' && !isInTitle(value))
    .slice(0, 2);
  const others = { ...owner, details: owner.details.filter(({ kind }) => kind !== 'container') };
  const options = { most: Math.max(most, 160), looks: `strong ${hueOf(owner.revision) || 'quiet'}` };
  return stack(
    [...images.map(({ value }) => text(value, 'mono', options)), detailsPiece(context, others, most, 0)],
    1,
    0,
  );
}

/** `wants 3, has 2`, in a place that is wide enough for any state. Where room is short, it is `2/3`. */
function tallyPiece(context: Context, owner: Owner): Piece {
  if (context.isTight || !owner.tally) return countPiece(context, owner);
  const [present = nothing, longest = nothing] = [false, true].map((isLongest) =>
    countPiece(context, withTally(owner, context.scene.language, isLongest)),
  );
  return within(present, longest);
}

function countPiece({ isTight }: Context, owner: Owner): Piece {
  const { health, revision, word } = owner;
  if (word === '' || owner.isMissing) return text(word, 'text');
  const font = isTight || word.length > 8 ? 'title' : 'medium';
  if (isFault(owner)) return paragraph(stateWords(owner), font, { most: 170, tone: health }, 1);
  return paragraph(word, font, { most: 170, looks: hueOf(revision) }, 1);
}
