/** The arrangement in one to three rows, which leave no room for frames. What does not fit is dropped whole, the least important first. */

import { isTrouble, type NodeBox } from '../../../../pictures/facts/thing.ts';
import { thingsOf } from '../../../../pictures/scene/cluster-scene.ts';
import { emphasisOf } from '../../../../pictures/scene/emphasis.ts';
import { total } from '../../parts/block.ts';
import { markOf, nameOf, stateOf } from '../../parts/look.ts';
import { noteRows, notesInRow } from '../../parts/notes.ts';
import {
  asManyAsFit,
  firstThatFits,
  isEmpty,
  type Phrase,
  separated,
  span,
  wideGap,
  widthOf,
} from '../../parts/phrase.ts';
import { signsOf } from '../../parts/pods.ts';
import { visitorInRow } from '../../parts/visitor.ts';
import type { NodeBrush } from '../sketch.ts';
import { askedDetailsOf } from './nodes.ts';
import { backlogOf, copiesOf, labelOf } from './plane.ts';
import { notesOf } from './symptoms.ts';
import { wayOf } from './way.ts';

const stripLength = 8;

export function inRows(brush: NodeBrush, width: number, height: number): Phrase[] {
  const { scene } = brush;
  const things = thingsOf(scene);
  const said = { componentWords: false, machines: false, waiting: false, details: 0, stateOf: () => height > 1 };
  const noted = { ...scene, notes: notesOf(brush, said) };
  if (height === 1) {
    const notes = notesInRow(noted, width, things);
    const visitor = scene.visitors.slice(0, 1).map((each) => visitorInRow(each, brush, stripLength, 0));
    const start = asManyAsFit([notes, ...visitor], width);
    const rest = nodesInRow(brush, width - (isEmpty(start) ? 0 : widthOf(start) + 3), false);
    return [separated([start, rest], wideGap)].filter((row) => !isEmpty(row));
  }
  const notes = noteRows(noted, { width, height: height - 1, things });
  const hasWay = scene.visitors.length > 0 && notes.length + 1 < height;
  const hasPlane = !scene.isClosed && notes.length + Number(hasWay) + 1 < height;
  const way = hasWay ? wayOf(brush, width, Math.floor(width / 2)).phrase : [];
  const rows = [way, nodesInRow(brush, width, true), hasPlane ? planeInRow(brush, width) : [], ...notes];
  return rows.filter((row) => !isEmpty(row));
}

/** `node-1 ●●   node-2 ✗ NotReady ◌`, or those of the nodes that have something to tell. */
function nodesInRow(brush: NodeBrush, width: number, hasWords: boolean): Phrase {
  const { scene } = brush;
  const phraseOf = (node: NodeBox, hasLoad: boolean) => {
    const load = hasLoad ? askedDetailsOf(node, brush).find(({ kind }) => kind === 'resource') : undefined;
    return separated([
      nameOf(node, scene),
      isTrouble(node) ? stateOf(hasWords ? node : { ...node, word: '' }) : markOf(node, scene),
      signsOf(node.pods, brush, { hasRevision: true }, span(''), 5),
      [span(load ? `${load.name} ${load.value}` : '', 'dim')],
    ]);
  };
  const all = [true, false].map((hasLoad) =>
    separated(
      scene.nodes.map((node) => phraseOf(node, hasLoad)),
      wideGap,
    ),
  );
  const telling = scene.nodes.filter((node) => isTrouble(node) || emphasisOf(node.key, scene));
  return firstThatFits(
    [
      ...all,
      asManyAsFit(
        telling.map((node) => phraseOf(node, false)),
        width,
      ),
    ],
    width,
  );
}

function planeInRow(brush: NodeBrush, width: number): Phrase {
  const phrases = (['scheduler', 'controllers', 'apiServer', 'etcd'] as const).map((role) => {
    const component = brush.scene.plane[role];
    return separated([labelOf(component, brush), copiesOf(component, brush), backlogOf(role, brush)]);
  });
  return total(phrases.map(widthOf), 3) <= width ? separated(phrases, wideGap) : [];
}
