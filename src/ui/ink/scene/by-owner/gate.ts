/** The gate of Pod Security is the left edge of its namespace's frame. Its rules and the pods that it refuses stand outside. */
import type { Gate } from '../../../pictures/scene/cluster-scene.ts';
import { podSigns } from '../../../pictures/scene/signs.ts';
import { type Block, largest, widestOf } from '../parts/block.ts';
import { detailRows } from '../parts/details.ts';
import { nameOf } from '../parts/look.ts';
import { type Phrase, separated, span, widthOf } from '../parts/phrase.ts';
import { partWordsIn } from '../parts/words.ts';
import type { Pen } from './pen.ts';
import { linksBetween } from './wires.ts';

/** It holds the longest rule, so that the frame stays in place when the rules change or a pod is refused. */
const leastWidth = 22;
/** ` ╌╌` */
const leastWire = 3;

/** They are the gate's subject, so every form has them. */
function withRules(pen: Pen): Pen {
  return { ...pen, level: { ...pen.level, details: ['rule'], mostOfKind: 3 } };
}

/** `Pod Security gate`, and `enforce → restricted` for each mode. */
export function signOfGate({ barrier }: Gate, pen: Pen): Phrase[] {
  return [nameOf({ ...barrier, health: 'good' }, pen.scene), ...detailRows(barrier, withRules(pen))];
}

function namesOf({ refused }: Gate, { scene }: Pen): Phrase[] {
  return refused.map((pod) => separated([[span(podSigns.wanted, 'bad')], nameOf(pod, scene)]));
}

/** @returns the cells before the frame */
export function widthBefore(gate: Gate, pen: Pen): number {
  const names = namesOf(gate, pen).map((name) => widthOf(name) + leastWire);
  return largest([leastWidth, ...names, ...signOfGate(gate, pen).map((row) => widthOf(row) + 1)]);
}

export function gated(gate: Gate, frame: Block, pen: Pen): Block {
  const { barrier, refused } = gate;
  const [sign, names, left] = [signOfGate(gate, pen), namesOf(gate, pen), widthBefore(gate, pen)];
  // A refused pod has a row, and the word below it is level with the lower edge.
  const height = Math.max(frame.height, sign.length + 2);
  return {
    width: left + frame.width,
    widest: left + widestOf(frame),
    height,
    draw(sheet, { width, x, y }) {
      const edge = x + left;
      frame.draw(sheet, { x: edge, y, width: width - left, height });
      for (let row = y + 1; row < y + height - 1; row++)
        sheet.put(edge, row, barrier.health === 'good' ? '║' : '┆', 'plain');
      for (const [down, row] of sign.entries()) sheet.phrase(edge - 1 - widthOf(row), y + down, row);
      sheet.areas.set(barrier.key, { x, y, width: left, height: sign.length });
      const shown = refused.slice(0, height - sign.length - 1);
      const top = y + height - 1 - shown.length;
      for (const [down, pod] of shown.entries()) {
        const [name = [], row] = [names[down], top + down];
        sheet.phrase(x, row, name);
        sheet.areas.set(pod.key, { x, y: row, width: widthOf(name), height: 1 });
        const points = [x + widthOf(name) + 1, edge].map((column) => ({ x: column, y: row }));
        pen.wires.push({ links: linksBetween(pen.scene.links, [pod.key], [barrier.key]), head: '▸', points });
      }
      const more = refused.length - shown.length;
      const count = more > 0 ? [span(partWordsIn[pen.scene.language].more(more), 'dim')] : [];
      sheet.phrase(x + 2, y + height - 1, separated([[span(shown[0]?.word ?? '', 'bad')], count]));
    },
  };
}
