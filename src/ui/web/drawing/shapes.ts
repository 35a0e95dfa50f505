/** The shapes of the panorama in SVG. A running component is solid, and an absent component is a dashed outline. */

import { isTrouble, type PodLifecycle, type PodTile, type Thing } from '../../pictures/panorama/panorama.ts';
import { glyphs } from '../../words/health.ts';
import { type Font, fitted, type Label, type Rectangle, type ShapeKind } from '../frame/drawing.ts';
import { type Sketch, shapeOf, switchRoom, toggleOf } from './sketch.ts';

/** A pod fills as it starts. */
const fills: Readonly<Record<PodLifecycle, number>> = {
  gone: 0,
  waiting: 0,
  starting: 0.3,
  running: 0.65,
  ready: 1,
  leaving: 0.3,
  done: 0,
};

/** For names and for states. Only a projector is read from afar. */
export function fontsOf({ isNarrow, isBigScreen }: Sketch): readonly [name: Font, state: Font] {
  return isNarrow || !isBigScreen ? ['title', 'text'] : ['large', 'medium'];
}

/** On the big screen the subject is lit. Elsewhere only trouble stands out. */
export function looksOf({ isBigScreen }: Sketch, thing: Thing): string {
  if (thing.isRemoved) return 'panoramic removed';
  if (!isBigScreen) return isTrouble(thing) ? 'panoramic troubled' : 'panoramic';
  return thing.isLit ? 'panoramic lit' : 'panoramic dimmed';
}

/** One line in the middle of `area`: the first of the texts that fits. */
export function centred({ width, height }: Pick<Rectangle, 'width' | 'height'>, font: Font, ...texts: string[]): Label {
  return { x: width / 2, y: height / 2, text: fitted(width - 4, font, ...texts), font, anchor: 'middle' };
}

/** A thing that has only a name: a kubelet, the DNS, kubectl. */
export function drawBlock(sketch: Sketch, thing: Thing, kind: ShapeKind, area: Rectangle): void {
  const { health, isRemoved, name } = thing;
  const names = [name, name.replace('kube-', '')];
  const signed = (each: string) => (health === 'unrevealed' ? each : `${glyphs[health]} ${each}`);
  const texts = names.map(isRemoved ? sketch.words.without : signed);
  const room = { ...area, width: area.width - (toggleOf(sketch, thing) ? switchRoom : 0) };
  const label = centred(room, fontsOf(sketch)[1], ...texts, ...names);
  sketch.shapes.push({ ...shapeOf(sketch, thing, kind, area, [label]), looks: `${looksOf(sketch, thing)} solid` });
}

/** @returns a place for each of `count` hexagons, side by side in the middle of `area` */
export function tilesIn({ x, y, width, height }: Rectangle, count: number, gap = 3): Rectangle[] {
  const step = Math.min(width / count, 2 * height);
  const wide = Math.min(0.9 * height, step - gap);
  return Array.from({ length: count }, (_, index) => ({
    x: x + width / 2 + (index - (count - 1) / 2) * step - wide / 2,
    y: y + (height - wide / 0.9) / 2,
    width: wide,
    height: wide / 0.9,
  }));
}

export function drawPod(sketch: Sketch, pod: PodTile, area: Rectangle, isNamedBelow = false): void {
  const { group, health, name, lifecycle } = pod;
  const sign = centred(area, 'large', health === 'good' ? '' : glyphs[health]);
  const named = centred(area, area.width < 50 || !sketch.isBigScreen ? 'text' : 'medium', name);
  const isTooSmall = area.width < 40 || (named.text !== name && !sketch.isBigScreen);
  const label = lifecycle === 'gone' || isTooSmall || isNamedBelow ? sign : named;
  const shape = shapeOf(sketch, pod, 'pod', area, [label], `pod ${group === '' ? name : `${group}-${name}`}`);
  sketch.shapes.push({
    ...shape,
    fill: fills[lifecycle],
    looks: `${sketch.isBigScreen ? shape.looks : ''} panoramic ${lifecycle}`,
  });
}
