/** The top row in usual print: the visitor, what it calls, and the wires from there to the nodes. */

import { isTrouble, type NodeBox, type Thing, unrevealed } from '../../../../pictures/facts/thing.ts';
import { endsBetween, isUnknownBetween, podCalledBy, wiresOf } from '../../../../pictures/scene/by-node/links.ts';
import { signOfLink } from '../../../../pictures/scene/signs.ts';
import { glyphs } from '../../../../words/health.ts';
import type { Point } from '../../../canvas.ts';
import { type Area, middleOf } from '../../../shapes.ts';
import { stateStyles } from '../../parts/look.ts';
import { firstThatFits, isEmpty, type Phrase, separated, span, widthOf } from '../../parts/phrase.ts';
import { pillOf } from '../../parts/things.ts';
import { answerOf, stripOf, visitorName } from '../../parts/visitor.ts';
import { wayAlong } from '../flights.ts';
import type { NodeBrush, Sketch } from '../sketch.ts';

export interface Way {
  readonly phrase: Phrase;
  /** The column at which the wires leave the Service. */
  readonly door: number;
}

const shortestStrip = 8;
const wordsFrom = 100;

/** `( Ingress shop ) ─▸ ( Service web )` */
export function entranceOf(things: readonly Thing[], brush: NodeBrush, isBrief = false): Phrase {
  return separated(
    things.flatMap((thing, index) => [
      arrowBetween(things[index - 1], thing, brush),
      pillOf(thing, brush, { isBrief }),
    ]),
  );
}

function arrowBetween(from: Thing | undefined, to: Thing | undefined, { scene }: NodeBrush): Phrase {
  if (!from || !to) return [];
  const isLinked = scene.links.some((link) => link.from === from.key && link.to === to.key);
  if (from.shape === 'route' && !isLinked) return [span('  ')];
  const pod = from.shape === 'visitor' && !isLinked ? podCalledBy(scene, from) : undefined;
  if (pod) return [span('─▸ ', 'border'), span(`${pod.name}  `)];
  if (isUnknownBetween(scene, from, to)) return [span('?▸', 'dim')];
  return [endsBetween(scene, from, to) ? span('╌✗', 'bad') : span('─▸', 'border')];
}

/** `visitor ■■■✗■■ ─▸ ( Service web ) "Menu 2.0"`, with the middle of the Service at `centre` if there is room. It is empty if nothing fits. */
export function wayOf(brush: NodeBrush, width: number, centre: number): Way {
  const [[visitor], [whole = []]] = [brush.scene.visitors, brush.scene.entrances];
  if (!visitor && whole.length === 0) return { phrase: [], door: centre };
  const name = visitor ? visitorName(visitor, brush) : [];
  const hasStrip = visitor !== undefined && visitor.visits.length > 0;
  // The strip needs the room more than the word of a Service that is well.
  const quiet = whole.map((thing) =>
    hasStrip && width < wordsFrom && !isTrouble(thing) ? { ...thing, word: '' } : thing,
  );
  const forms = [quiet, quiet.slice(-1)].flatMap((things) => [false, true].map((isBrief) => ({ things, isBrief })));
  for (const { isBrief, things } of [...forms, { things: [], isBrief: true }]) {
    const called = separated([arrowBetween(visitor, things[0], brush), entranceOf(things, brush, isBrief)]);
    const free = width - widthOf(name) - widthOf(called) - (visitor ? 2 : 0);
    if (free < (hasStrip ? shortestStrip : 0)) continue;
    // The word of the Service comes and goes, so its name stands in the middle, and the word grows to the right.
    const wordless = things.slice(-1).map((thing) => ({ ...thing, ...unrevealed, key: '' }));
    const half =
      widthOf(entranceOf(things.slice(-1), brush, isBrief)) -
      Math.floor(widthOf(entranceOf(wordless, brush, isBrief)) / 2);
    const wanted = centre + half - widthOf(called) - widthOf(name) - (visitor ? 2 : 0);
    const length = Math.min(
      free,
      hasStrip ? Math.max(shortestStrip, wanted) : isEmpty(called) ? 0 : Math.max(0, wanted),
    );
    const filler = hasStrip
      ? stripOf(visitor, length)
      : [span((isEmpty(name) || isEmpty(called) ? ' ' : '─').repeat(length), 'border')];
    const start = hasStrip
      ? separated([name, filler, called])
      : [...name, span(visitor && !isEmpty(called) ? '  ' : ''), ...filler, ...called];
    // The answer comes last, so that its length moves nothing.
    const answer = visitor ? answerOf(visitor, width - widthOf(start) - 2, brush.scene.language) : [];
    return { phrase: separated([start, answer], span('  ')), door: widthOf(start) - half };
  }
  return { phrase: firstThatFits([name], width), door: centre };
}

/** The Service has a wire to each node to which its rules lead. Where they lead to only some of the node's pods, those have an arrow. */
export function drawWires({ scene, sheet, wires }: Sketch, start: Point, node: NodeBox, area: Area): void {
  const own = wiresOf(scene).filter(({ to }) => node.pods.listed.some(({ key }) => key === to));
  if (own.length === 0) return;
  const door = { x: middleOf(area), y: area.y };
  const way = wayAlong(area.y - 1, start, door);
  sheet.line(way);
  for (const { to } of own) wires.set(to, way);
  const fault = own.find(isTrouble);
  if (fault)
    sheet.put(
      door.x,
      sheet.hasLine(door) ? door.y : door.y - 1,
      signOfLink(fault) ?? glyphs.broken,
      stateStyles[fault.health],
    );
  for (const wire of own.length < node.pods.listed.length ? own : []) {
    const pod = sheet.areas.get(wire.to);
    if (pod?.x === area.x + 2) sheet.put(pod.x - 1, pod.y, '▸', isTrouble(wire) ? stateStyles[wire.health] : 'border');
  }
}
