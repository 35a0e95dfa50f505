/** A workload is a box around what it owns: its pods, or its ReplicaSets or Jobs with theirs. */
import { isFault, type Owner } from '../../../pictures/facts/thing.ts';
import { stateWords } from '../../frame/drawing.ts';
import { boxPiece, marginOf, titlePiece } from '../shapes/card.ts';
import { type Context, hueOf } from '../shapes/context.ts';
import { controlsPiece } from '../shapes/controls.ts';
import { detailsPiece } from '../shapes/details.ts';
import { flow, nothing, type Piece, row, stack, text, within } from '../shapes/piece.ts';
import { podsPiece, roomForPods } from '../shapes/pod.ts';
import { drawingWords } from '../shapes/words.ts';

export interface OwnerRoom {
  /** The bounds of its width. */
  readonly least: number;
  readonly most: number;
  readonly isListed: boolean;
}

export function ownerPiece(context: Context, owner: Owner, room: OwnerRoom): Piece {
  const margins = 2 * marginOf(context);
  const inner = { ...room, least: room.least - margins, most: room.most - margins };
  const content =
    owner.owners.length > 0
      ? stack([innerOwners(context, owner.owners, inner), podsOf(context, owner, inner)], 8)
      : ownPods(context, owner, inner);
  const corner = row([countPiece(context, owner), controlsPiece(context, owner)], 14);
  const most = inner.most - corner.width - 12;
  const title = stack([titlePiece(context, owner, most, 0), detailsPiece(context, owner, most, 0)], 2, 0);
  return boxPiece(context, owner, content, {
    width: room.least,
    isTitleBelow: true,
    title,
    corner,
    looks: hueOf(owner.revision),
  });
}

function podsOf(context: Context, { key, pods }: Owner, { isListed, most }: OwnerRoom): Piece {
  return podsPiece(context, key, pods, most, { isListed });
}

function ownPods(context: Context, owner: Owner, room: OwnerRoom): Piece {
  return within(podsOf(context, owner, room), room.isListed ? {} : roomForPods(context));
}

/** They have one height, and share the spare width. */
function innerOwners(context: Context, owners: readonly Owner[], room: OwnerRoom): Piece {
  const gap = context.isTight ? 6 : 10;
  const [only] = owners;
  // In a small room, the only ReplicaSet gives its frame to the pods.
  if (only && owners.length === 1 && context.isTight && !isSubject(context, only)) return ownPods(context, only, room);
  if (room.isListed) {
    const least = Math.max(
      room.least,
      ...owners.map((owner) => innerOwner(context, owner, { ...room, least: 0 }).width),
    );
    return stack(
      owners.map((owner) => innerOwner(context, owner, { ...room, least })),
      gap,
    );
  }
  const gaps = gap * (owners.length - 1);
  const widthsIn = (most: number) =>
    owners.map((owner) => innerOwner(context, owner, { ...room, most, least: 0 }).width);
  const sumOf = (widths: readonly number[]) => widths.reduce((sum, width) => sum + width, gaps);
  const most =
    [room.most, (room.most - gaps) / owners.length].find((each) => sumOf(widthsIn(each)) <= room.most) ?? room.most;
  const widths = widthsIn(most);
  const spare = Math.floor(Math.max(0, room.least - sumOf(widths)) / owners.length);
  const sized = (height: number) =>
    owners.map((owner, index) =>
      innerOwner(context, owner, { ...room, most, least: (widths[index] ?? 0) + spare }, height),
    );
  return flow(sized(Math.max(...sized(0).map(({ height }) => height))), room.most, [gap, gap]);
}

function isSubject({ scene: { attention, links, notes } }: Context, { key }: Owner): boolean {
  return (
    attention.named.includes(key) ||
    notes.some(({ at }) => at === key) ||
    links.some(({ from, to }) => from === key || to === key)
  );
}

/** A ReplicaSet is known by its revision, and a Job by its name. */
function innerOwner(context: Context, owner: Owner, room: OwnerRoom, height = 0): Piece {
  const { kind, name, revision } = owner;
  const hue = hueOf(revision);
  const inner = { ...room, most: room.most - 2 * marginOf(context) };
  const corner = countPiece(context, owner);
  const most = Math.max(90, inner.most - corner.width - 12);
  const numbered =
    revision &&
    (context.isTight ? `#${revision.number}` : `· ${drawingWords[context.scene.language].revision(revision.number)}`);
  const heading = flow(
    [text(kind, 'text', { looks: 'name' }), numbered ? text(numbered, 'text') : text(name, 'code')],
    most,
    [3, 0],
    0,
  );
  const title = stack([heading, detailsPiece(context, owner, most, 0)], 1, 0);
  const options = { width: room.least, height, isTitleBelow: true, title, corner, looks: `inner ${hue}` };
  return boxPiece(context, owner, ownPods(context, owner, inner), options);
}

/** `2/3`, or `3 → 2`. */
function countPiece({ isTight }: Context, owner: Owner): Piece {
  const { health, revision, word } = owner;
  if (word === '') return nothing;
  const font = isTight || word.length > 8 ? 'title' : 'medium';
  if (isFault(owner)) return text(stateWords(owner), font, { tone: health });
  return text(word, font, { looks: hueOf(revision) });
}
