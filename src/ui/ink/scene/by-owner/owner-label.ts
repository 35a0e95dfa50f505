/** The words in the lower edge of an owner's box: `Deployment menu · wants 3, has 2`, or `Deployment menu · 2/3` in a narrow one. */

import { type DetailKind, isTrouble, type Owner } from '../../../pictures/facts/thing.ts';
import { allPodsOf } from '../../../pictures/scene/by-owner/members.ts';
import { talliesOf, withTally } from '../../../pictures/scene/tally.ts';
import type { Style } from '../../theme.ts';
import { type Block, keyed, widestOf, widthInEdge, writeInEdge } from '../parts/block.ts';
import { detailRows } from '../parts/details.ts';
import { nameOf, stateOf, stateStyles, styleOfRevision } from '../parts/look.ts';
import { asManyAsFit, dot, firstThatFits, isEmpty, type Phrase, separated, span, widthOf } from '../parts/phrase.ts';
import { kindOf, titleOf } from '../parts/things.ts';
import type { Pen } from './pen.ts';

/** An owner's box stands by `itself`, or is a ReplicaSet or a Job inside its owner. The tally of an `onlyPart` would repeat that of its owner. */
export type Standing = 'itself' | 'onlyPart' | 'part';

/** The name and the first detail of the subject decide the least width. More is written as far as it fits. */
export function labelled(block: Block, owner: Owner, pen: Pen, standing: Standing = 'itself'): Block {
  const { form, level, scene } = pen;
  const isPart = standing !== 'itself';
  const hue = isPart ? styleOfRevision(owner.revision) : undefined;
  const asked = isPart || form.isBrief ? [] : level.details.filter((kind) => scene.askedDetails.includes(kind));
  const [detail = []] = detailsOf(owner, pen, asked);
  const unmarked = { ...pen, scene: { ...scene, notes: [] } };
  const least = namesOf(owner, unmarked, standing, hue).at(-1) ?? [];
  // The boxes of a rollout divide the room evenly, so only a box that stands by itself grows for its tally.
  const measured = isPart ? owner : withTally(owner, scene.language, true);
  const [longest = []] = namesOf({ ...measured, tally: undefined }, unmarked, standing, hue);
  return keyed(owner.key, {
    width: Math.max(block.width, widthInEdge(separated([least, detail], dot))),
    widest: Math.max(widestOf(block), widthInEdge(separated([longest, detail], dot))),
    height: block.height,
    draw(sheet, area) {
      block.draw(sheet, area);
      const room = area.width - 4;
      const details = detailsOf(owner, pen, [...scene.askedDetails, ...scene.furtherDetails], hue);
      const names = [pen, unmarked].flatMap((each) => namesOf(owner, each, standing, hue));
      const name = firstThatFits(names, room - (isEmpty(detail) ? 0 : widthOf([dot, ...detail])));
      const label = asManyAsFit([name, ...details], room, dot);
      writeInEdge(sheet, { ...area, y: area.y + area.height - 1 }, label);
    },
  });
}

/** `Deployment menu · wants 3, has 3`, below the boxes of its ReplicaSets or Jobs. */
export function captionOf(owner: Owner, pen: Pen): Phrase {
  const { scene } = pen;
  const [tally] = talliesOf(owner, scene.language);
  const state = tally === undefined ? stateOf(owner) : [span(tally)];
  const remarks = detailsOf(owner, pen, ['remark', ...scene.askedDetails.filter((kind) => kind !== 'remark')]);
  return asManyAsFit([titleOf(owner, pen), state, ...remarks], pen.width, dot);
}

/** @returns the longest first. A ReplicaSet gives up the name of its image for its tally, and keeps the tag. */
function namesOf(owner: Owner, { form, scene }: Pen, standing: Standing, hue: Style | undefined): Phrase[] {
  const isPart = standing !== 'itself';
  const revision = isPart ? owner.revision : undefined;
  const named = (text: string) => nameOf(owner, scene, { hue, text, isFramed: true });
  const name = named(revision ? revision.image || revision.name : owner.name);
  // The pods in it have the signs of its state.
  const style = isTrouble(owner) ? stateStyles[owner.health] : hue;
  const said = (word: string) => (allPodsOf(owner).total > 0 ? [span(word, style)] : stateOf({ ...owner, word }));
  const whole = (own: Phrase, state: Phrase) =>
    separated([separated([[span(kindOf(owner), hue ?? 'dim')], own]), state], dot);
  if (standing === 'onlyPart') return [whole(name, []), name];
  const shorter = revision ? [named(revision.name)] : [];
  return [
    ...talliesOf(owner, scene.language).flatMap((tally) => [name, ...shorter].map((each) => whole(each, said(tally)))),
    whole(name, said(owner.word)),
    ...(isPart || form.isBrief ? [separated([name, said(owner.word)])] : []),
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
