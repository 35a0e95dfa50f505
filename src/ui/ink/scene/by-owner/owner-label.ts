/** The words in the lower edge of an owner's box: `Deployment menu · 2/3`, or `ReplicaSet menu:2.0 · 1 → 2`. */

import { type DetailKind, isTrouble, type Owner } from '../../../pictures/facts/thing.ts';
import { allPodsOf } from '../../../pictures/scene/by-owner/members.ts';
import type { Style } from '../../theme.ts';
import { type Block, keyed, widestOf, widthInEdge, writeInEdge } from '../parts/block.ts';
import { detailRows } from '../parts/details.ts';
import { nameOf, stateOf, stateStyles, styleOfRevision } from '../parts/look.ts';
import { asManyAsFit, dot, firstThatFits, type Phrase, separated, span } from '../parts/phrase.ts';
import { kindOf, titleOf } from '../parts/things.ts';
import { partWordsIn } from '../parts/words.ts';
import type { Pen } from './pen.ts';

/**
 * The name and the first detail of the subject decide the least width. More is written as far as it fits.
 * @param isPart  it is a ReplicaSet or a Job inside its owner
 */
export function labelled(block: Block, owner: Owner, pen: Pen, isPart = false): Block {
  const { form, level, scene } = pen;
  const hue = isPart ? styleOfRevision(owner.revision) : undefined;
  const names = namesOf(owner, pen, isPart, hue);
  const asked = isPart || form.isBrief ? [] : level.details.filter((kind) => scene.askedDetails.includes(kind));
  const [detail = []] = detailsOf(owner, pen, asked);
  const unmarked = namesOf(owner, { ...pen, scene: { ...scene, notes: [] } }, isPart, hue);
  const least = separated([unmarked.at(-1) ?? [], detail], dot);
  return keyed(owner.key, {
    width: Math.max(block.width, widthInEdge(least)),
    widest: Math.max(widestOf(block), widthInEdge(separated([unmarked[0] ?? [], detail], dot))),
    height: block.height,
    draw(sheet, area) {
      block.draw(sheet, area);
      const room = area.width - 4;
      const details = detailsOf(owner, pen, [...scene.askedDetails, ...scene.furtherDetails], hue);
      const name = firstThatFits([...names, ...unmarked], room);
      const label = asManyAsFit([name, ...details], room, dot);
      writeInEdge(sheet, { ...area, y: area.y + area.height - 1 }, label);
    },
  });
}

/** `Deployment menu wants 3`, below the boxes of its ReplicaSets or Jobs. */
export function captionOf(owner: Owner, pen: Pen): Phrase {
  const { scene } = pen;
  const wants = owner.wanted === undefined ? [] : [span(`${partWordsIn[scene.language].wants} ${owner.wanted}`)];
  const title = separated([titleOf(owner, pen), wants]);
  const state = owner.wanted === undefined ? stateOf(owner) : [];
  const remarks = detailsOf(owner, pen, ['remark', ...scene.askedDetails.filter((kind) => kind !== 'remark')]);
  return asManyAsFit([title, state, ...remarks], pen.width, dot);
}

/** @returns the longest first */
function namesOf(owner: Owner, { form, scene }: Pen, isPart: boolean, hue: Style | undefined): Phrase[] {
  const text = isPart && owner.revision ? owner.revision.image || owner.revision.name : owner.name;
  const name = nameOf(owner, scene, { hue, text, isFramed: true });
  // The pods in it have the signs of its state.
  const style = isTrouble(owner) ? stateStyles[owner.health] : hue;
  const word = allPodsOf(owner).total > 0 ? [span(owner.word, style)] : stateOf(owner);
  return [
    separated([separated([[span(kindOf(owner), hue ?? 'dim')], name]), word], dot),
    ...(isPart || form.isBrief ? [separated([name, word])] : []),
  ];
}

/** What its pods show is not repeated. Of a container it has the image, which tells one revision from another. */
function detailsOf(owner: Owner, pen: Pen, kinds: readonly DetailKind[], hue?: Style): Phrase[] {
  const { listed } = allPodsOf(owner);
  const isShownByPods = (kind: DetailKind) =>
    pen.level.details.includes(kind) && listed.some(({ details }) => details.some((each) => each.kind === kind));
  const own = kinds.filter((kind) => !isShownByPods(kind));
  const level = { ...pen.level, details: own.filter((kind) => kind !== 'container'), mostOfKind: 2 };
  const containers = own.includes('container') ? owner.details.filter(({ kind }) => kind === 'container') : [];
  const images = containers.map(({ value }) => value.replace(/.*\//, ''));
  const versions = images.filter((image) => owner.kind !== 'ReplicaSet' || image !== owner.revision?.image);
  return [...detailRows(owner, { ...pen, level }), ...versions.map((text) => [span(text, hue ?? 'dim')])];
}
