/** A pod as a sign, as a sign with its name, and as a card; and many pods as a count. */

import { isTrouble, type Pod, type PodCount, type Pods } from '../../../pictures/facts/thing.ts';
import { emphasisOf, isSolid } from '../../../pictures/scene/emphasis.ts';
import { podSigns } from '../../../pictures/scene/signs.ts';
import { type Style, solidStyle } from '../../theme.ts';
import { type Block, boxed, keyed, lines } from './block.ts';
import { controlsOn } from './controls.ts';
import { detailOf, detailRows } from './details.ts';
import { type Brush, edgeOf, markOf, nameOf, stateStyles, styleOfRevision } from './look.ts';
import { isEmpty, opening, type Phrase, restyled, separated, space, span, widthOf } from './phrase.ts';

export interface PodForm {
  /** It does not stand in the box of its workload, so its name begins with that of the workload. */
  readonly hasGroup?: boolean | undefined;
  /** It does not stand in the box of its revision, so it has the revision's sign while there are two. */
  readonly hasRevision?: boolean | undefined;
  /** A card without details has the word of its state inside. */
  readonly isNeverEmpty?: boolean | undefined;
  /** Of a detail. */
  readonly widest?: number | undefined;
}

/** `●`. With `hasRevision`, a Ready pod is the sign of its revision, as in the visitor's strip. */
export function podSign(pod: Pod, { scene }: Brush, { hasRevision }: PodForm = {}): Phrase {
  const hue = hasRevision && pod.lifecycle === 'ready' ? styleOfRevision(pod.revision) : undefined;
  const sign = hue && pod.revision ? pod.revision.sign : podSigns[pod.lifecycle];
  const emphasis = emphasisOf(pod.key, scene);
  const isLit = emphasis === 'read' || emphasis === 'changed' || emphasis === 'beat';
  return [opening(pod.id, span(sign, hue ?? stateStyles[pod.health], isLit ? 'selected' : undefined))];
}

/** `● bv8tx`, or `● menu-…-bv8tx ◆` */
export function podName(pod: Pod, { scene }: Brush, form: PodForm = {}, isFramed = false): Phrase {
  const hue = styleOfRevision(pod.revision);
  const text = form.hasGroup && pod.group !== '' && pod.name !== '' ? `${pod.group}-…${pod.name}` : pod.name;
  return separated([
    [opening(pod.id, span(podSigns[pod.lifecycle], stateStyles[pod.health]))],
    nameOf(pod, scene, { hue, isFramed, text }),
    form.hasRevision && hue ? [span(pod.revision?.sign ?? '', hue)] : [],
    pod.lifecycle === 'failing' && emphasisOf(pod.key, scene) === 'cause' ? [] : markOf(pod, scene),
  ]);
}

/** The state of a pod in words. It is empty for a Ready pod, whose sign says it. */
export function podWord(pod: Pod): Phrase {
  return pod.lifecycle === 'ready' && !isTrouble(pod) && !pod.isUnreported
    ? []
    : [span(pod.word, stateStyles[pod.health])];
}

/** The rows below a pod's name. The word of its state takes the row of its node or address, so that the pod keeps its height. */
export function podRows(pod: Pod, brush: Brush, widest?: number): Phrase[] {
  const word = podWord(pod);
  if (isEmpty(word)) return detailRows(pod, brush, widest);
  const spare = brush.level.details.findLast(
    (kind) => !brush.scene.askedDetails.includes(kind) && pod.details.some((detail) => detail.kind === kind),
  );
  return [word, ...detailRows({ ...pod, details: pod.details.filter(({ kind }) => kind !== spare) }, brush, widest)];
}

/** A row that is kept for the word of a state is not left empty. */
export function orState(pod: Pod, rows: readonly Phrase[]): readonly Phrase[] {
  return rows.length > 0 ? rows : [[span(pod.word, 'dim')]];
}

/** A frame with the pod's name above, its containers and other details inside, and its address below. */
export function podCard(pod: Pod, brush: Brush, form: PodForm = {}): Block {
  const address = brush.level.details.includes('address')
    ? pod.details.find(({ kind }) => kind === 'address')
    : undefined;
  const inside = podRows({ ...pod, details: pod.details.filter((detail) => detail !== address) }, brush, form.widest);
  const isAbsent = pod.lifecycle === 'gone' || pod.lifecycle === 'wanted';
  const card = boxed({
    edge: edgeOf({ ...pod, isMissing: pod.isMissing || isAbsent }, brush.scene, styleOfRevision(pod.revision)),
    title: podName(pod, brush, form, true),
    corner: controlsOn(pod, brush),
    inside: lines(form.isNeverEmpty ? orState(pod, inside) : inside),
    label: address && detailOf(address, brush),
  });
  return keyed(pod.key, card);
}

/** @returns the style of a pod that the last row of a hall can see; undefined if it is only an outline */
export function solidStyleOf(pod: Pod, { scene }: Brush): Style | undefined {
  if (!isSolid(pod, scene) || pod.lifecycle === 'gone' || pod.lifecycle === 'wanted') return undefined;
  const hue = pod.lifecycle === 'ready' ? styleOfRevision(pod.revision, true) : undefined;
  return hue ?? solidStyle[pod.health === 'working' ? 'warning' : pod.health];
}

/** A solid block of colour with the pod's name, for the big screen. */
export function podTile(pod: Pod, brush: Brush, form: PodForm = {}, height = 3): Block {
  const name = podName(pod, brush, form, true);
  const style = solidStyleOf(pod, brush);
  if (!style && height > 1) return { ...podCard({ ...pod, details: [], word: '' }, brush, form), height };
  const shown = style ? restyled(name, style) : name;
  return keyed(pod.key, {
    width: widthOf(name) + 2,
    height,
    draw(sheet, { width, x, y }) {
      for (let row = y; row < y + height; row++) sheet.phrase(x, row, [span(' '.repeat(width), style)]);
      sheet.phrase(x + Math.floor((width - widthOf(name)) / 2), y + Math.floor((height - 1) / 2), shown);
    },
  });
}

/** `●×12 ✗×2` */
export function countsOf(counts: readonly PodCount[]): Phrase {
  return separated(
    counts.map(({ count, health, lifecycle }) => [
      span(podSigns[lifecycle] + (count > 1 ? `×${count}` : ''), stateStyles[health]),
    ]),
  );
}

/** The counts of the pods that are not among those drawn. */
export function countsBeyond({ counts }: Pods, drawn: readonly Pod[]): PodCount[] {
  const isIn = (pod: Pod, { health, lifecycle }: PodCount) =>
    pod.lifecycle === lifecycle &&
    (pod.health === health || counts.filter((each) => each.lifecycle === lifecycle).length === 1);
  return counts
    .map((each) => ({ ...each, count: each.count - drawn.filter((pod) => isIn(pod, each)).length }))
    .filter(({ count }) => count > 0);
}

/** `● ● ✗` for a few pods, and counts for more than `most` or at the level of counts. */
export function signsOf(pods: Pods, brush: Brush, form: PodForm = {}, gap = space, most = 8): Phrase {
  const { counts, listed, total } = pods;
  if (total > Math.min(most, listed.length) || (brush.level.pods === 'counts' && total > 1)) return countsOf(counts);
  return separated(
    listed.map((pod) => podSign(pod, brush, form)),
    gap,
  );
}
