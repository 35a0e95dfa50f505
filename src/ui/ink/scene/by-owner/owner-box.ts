/** A workload is a box around its pods, or a frame or a name for the boxes of its ReplicaSets or Jobs. */

import type { Owner } from '../../../pictures/facts/thing.ts';
import { allPodsOf, isNested } from '../../../pictures/scene/by-owner/members.ts';
import { type Block, beside, boxed, keyed, lines, stacked, widestOf } from '../parts/block.ts';
import { edgeOf, styleOfRevision } from '../parts/look.ts';
import { span } from '../parts/phrase.ts';
import { totalOf } from '../parts/pods.ts';
import { partWordsIn } from '../parts/words.ts';
import { captionOf, labelled, type Standing } from './owner-label.ts';
import type { Pen } from './pen.ts';
import { podsBlock, type Seating } from './pods-in-box.ts';

type Manner = Pick<Seating, 'isWired' | 'manner'>;

/** Three such seats fill half of the usual room. */
const seatOfPart = 12;

/** @param reach  where there is room, its box is at least this wide */
export function ownerBox(owner: Owner, pen: Pen, manner: Manner, reach: number): Block {
  if (hasParts(owner, pen)) return partsOf(owner, pen, manner);
  const { kind, wanted = 0 } = owner;
  const { counts, total } = allPodsOf(owner);
  const staying = counts.filter(({ lifecycle }) => lifecycle !== 'gone' && lifecycle !== 'leaving');
  // The only pod of a Deployment is always seen beside the one that is to replace it. A Job keeps the pods that have failed.
  const rolling = Math.max(wanted + Number(pen.form.hasSpareSeat), Math.min(2, totalOf(staying)));
  const planned = kind === 'Deployment' ? rolling : Math.max(wanted, total);
  const box = podBox(owner, pen, { ...manner, planned, hasRevision: true });
  return { ...box, widest: Math.max(widestOf(box), reach) };
}

export function hasParts(owner: Owner, { form, scene }: Pen): boolean {
  return !form.isBrief && isNested(owner, scene);
}

function podBox(owner: Owner, pen: Pen, seating: Seating, standing: Standing = 'itself'): Block {
  const pods = allPodsOf(owner);
  const seats = podsBlock(pods, pen, seating);
  const empty = lines([[span(partWordsIn[pen.scene.language].noPods, 'dim')]]);
  const hasPods = pods.total > 0 || pods.listed.length > 0;
  // The pods show the state of their box, so its frame has only its emphasis.
  const hue = standing !== 'itself' ? styleOfRevision(owner.revision) : undefined;
  const edge = edgeOf(pods.total > 0 ? { ...owner, health: 'good' } : owner, pen.scene, hue);
  return labelled(boxed({ edge, inside: hasPods ? seats : { ...seats, draw: empty.draw } }), owner, pen, standing);
}

/** A ReplicaSet takes half of the room, so that it stays as it is when the next one comes. */
function partsOf(owner: Owner, outer: Pen, manner: Manner): Block {
  // The box of a ReplicaSet tells what its pods run, and half of the room has no seats for more.
  const details = outer.level.details.filter((kind) => kind === 'node' || outer.scene.askedDetails.includes(kind));
  const pen = { ...outer, level: { ...outer.level, details } };
  const half = Math.floor((pen.width - (pen.form.isFramed ? 5 : 1)) / 2);
  const widestSeat = manner.manner === 'tiles' ? undefined : Math.max(seatOfPart, Math.floor(half / 4));
  const parts = owner.owners.map((part): Block => {
    const { listed, total } = part.pods;
    const seating = {
      ...manner,
      planned: Math.max(total, listed.length, part.revision ? (owner.wanted ?? 0) : 0),
      widestSeat,
    };
    const standing = owner.owners.length === 1 && part.tally ? 'onlyPart' : 'part';
    const whole = podBox(part, pen, seating, standing);
    // The boxes of a rollout share the room, and count the pods that find no seat.
    const least = podBox(part, { ...pen, form: { ...pen.form, mostSeats: 2 } }, seating, standing);
    return { ...whole, width: least.width, widest: Math.max(widestOf(whole), part.revision ? half : 0) };
  });
  const own =
    owner.pods.total > 0 ? [podBox({ ...owner, owners: [] }, pen, { ...manner, planned: owner.pods.total })] : [];
  const boxes = beside([...parts, ...own]);
  if (pen.form.isFramed)
    return labelled(boxed({ edge: edgeOf({ ...owner, health: 'good' }, pen.scene), inside: boxes }), owner, pen);
  if (owner.key === pen.outline.soleOwner?.key) return boxes;
  return keyed(owner.key, stacked([boxes, lines([captionOf(owner, pen)])]));
}
