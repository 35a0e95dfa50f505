/** A pod as a sign, as a sign with its name, and as a tile. */

import type { Pod, PodCount, Pods } from '../../../pictures/facts/thing.ts';
import { emphasisOf, isSolid } from '../../../pictures/scene/emphasis.ts';
import { drawnNameOf, needsWord, podSigns } from '../../../pictures/scene/signs.ts';
import { type Style, solidStyle } from '../../theme.ts';
import { type Block, boxed, keyed, lines } from './block.ts';
import { type Brush, edgeOf, nameOf, stateStyles, styleOfRevision } from './look.ts';
import { opening, type Phrase, restyled, separated, span, widthOf } from './phrase.ts';

export interface PodForm {
  /** It does not stand in the box of its workload, so its name begins with that of the workload. */
  readonly hasGroup?: boolean | undefined;
  /** It does not stand in the box of its revision, so it has the revision's sign while there are two. */
  readonly hasRevision?: boolean | undefined;
}

/** `●`. While there are two versions, a Ready pod is the sign of its revision, as in the visitor's strip. */
export function podSign(pod: Pod, { scene }: Brush): Phrase {
  const hue = pod.lifecycle === 'ready' ? styleOfRevision(pod.revision) : undefined;
  const sign = hue && pod.revision ? pod.revision.sign : podSigns[pod.lifecycle];
  const emphasis = emphasisOf(pod.key, scene);
  const isLit = emphasis === 'read' || emphasis === 'changed' || emphasis === 'beat';
  return [opening(pod.id, span(sign, hue ?? stateStyles[pod.health], isLit ? 'selected' : undefined))];
}

/** `● …bv8tx`, or `● menu-…bv8tx ◆` */
export function podName(pod: Pod, { scene }: Brush, form: PodForm = {}, isFramed = false): Phrase {
  const hue = styleOfRevision(pod.revision);
  const text = drawnNameOf(pod, form.hasGroup);
  return separated([
    [opening(pod.id, span(podSigns[pod.lifecycle], stateStyles[pod.health]))],
    nameOf(pod, scene, { hue, isFramed, text }),
    form.hasRevision && hue ? [span(pod.revision?.sign ?? '', hue)] : [],
  ]);
}

/** The state of a pod in words, if it needs any. */
export function podWord(pod: Pod): Phrase {
  return needsWord(pod) ? [span(pod.word, stateStyles[pod.health])] : [];
}

/** @returns the style of a pod that the last row of a hall can see; undefined if it is only an outline */
function solidStyleOf(pod: Pod, { scene }: Brush): Style | undefined {
  if (!isSolid(pod, scene) || pod.lifecycle === 'gone' || pod.lifecycle === 'wanted') return undefined;
  const hue = pod.lifecycle === 'ready' ? styleOfRevision(pod.revision, true) : undefined;
  return hue ?? solidStyle[pod.health === 'working' ? 'warning' : pod.health];
}

/** A solid block of colour with the pod's name, for the big screen. */
export function podTile(pod: Pod, brush: Brush, form: PodForm, height: number): Block {
  const name = podName(pod, brush, form, true);
  const style = solidStyleOf(pod, brush);
  if (!style) {
    const isMissing = pod.isMissing || pod.lifecycle === 'gone' || pod.lifecycle === 'wanted';
    const edge = edgeOf({ ...pod, isMissing }, brush.scene, styleOfRevision(pod.revision));
    return { ...boxed({ edge, title: name, inside: lines([]) }), height };
  }
  const shown = restyled(name, style);
  return keyed(pod.key, {
    width: widthOf(name) + 2,
    height,
    draw(sheet, { width, x, y }) {
      for (let row = y; row < y + height; row++) sheet.phrase(x, row, [span(' '.repeat(width), style)]);
      sheet.phrase(x + Math.floor((width - widthOf(name)) / 2), y + Math.floor((height - 1) / 2), shown);
    },
  });
}

export function totalOf(counts: readonly PodCount[]): number {
  return counts.reduce((sum, { count }) => sum + count, 0);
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
