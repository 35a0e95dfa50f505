/** Lays out the machines: kubectl, the API server and etcd at the top, and below them the boxes that hang on the API server. */

import { machineWordsIn } from '../../pictures/scene/machines/words.ts';
import {
  type Component,
  isTrouble,
  type MachinesScene,
  type NodePlace,
  type Note,
} from '../../pictures/scene/scene.ts';
import { toneSigns } from '../../pictures/scene/signs.ts';
import { stripOf } from './columns.ts';
import { withNotes } from './notes.ts';
import { boxOf, figuresOf, jointOf, lookOf, nameOf, pillOf, signsOf, toneStyles, wireOf } from './shapes.ts';
import { type Cell, type Phrase, Sheet, sceneSize, separated, span, widthOf } from './sheet.ts';

type Holder = NodePlace & Partial<Component>;

const boxRow = 2;
const noteRow = 5;
/** The column of a box's joint, and that of the API server's. */
const [jointColumn, apiColumn] = [3, 7];
/** A node has room for four pods, if the other names leave it. */
const nodeWidths = [11, 0];
/** A node with its CPU has room for a bar beside its name, or at least for spaces around its figures. */
const [widthWithBar, widthWithSpaces] = [15, 13];
const barWidth = 4;

export function drawMachines(scene: MachinesScene): Sheet {
  const sheet = new Sheet();
  const anchors = new Map<string, Cell>();
  const { head, joint } = headOf(scene);
  sheet.write({ x: 0, y: 0 }, head);
  const { boxes, gap, hidden } = boxesThatFit(scene);
  const joints: number[] = [];
  let x = 0;
  for (const { key, rows } of boxes) {
    for (const [down, row] of rows.entries()) sheet.write({ x, y: boxRow + down }, row);
    anchors.set(key, { x, y: noteRow });
    joints.push(x + jointColumn);
    x += widthOf(rows[0] ?? []) + gap;
  }
  sheet.write({ x: jointColumn, y: 1 }, [span(busOf(joints, joint) + (hidden > 0 ? ` +${hidden}` : ''), 'border')]);
  const noted = (on: Sheet, notes: readonly Note[]) =>
    withNotes({ sheet: on, anchors, spareRows: [noteRow, 0], sharesRow: true }, { ...scene, notes }).sheet;
  const writeInCorner = (on: Sheet, phrase: Phrase) => {
    const corner = { x: Math.max(widthOf(head) + 3, x - gap - widthOf(phrase)), y: 0 };
    if (on.isFree(corner, widthOf(phrase))) on.write(corner, phrase);
  };
  const { visitor } = scene;
  if (visitor) writeInCorner(sheet, separated([[span(visitor.name)], stripOf(visitor)]));
  if (!hasCpu(scene)) return noted(sheet, scene.notes);
  // The legend matters less than a symptom, and more than a fact.
  const facts = scene.notes.filter(({ moment }) => moment === 'fact');
  const drawn = noted(
    sheet,
    scene.notes.filter((note) => !facts.includes(note)),
  );
  writeInCorner(drawn, [span(machineWordsIn[scene.language].cpuLegend, 'dim')]);
  return noted(drawn, facts);
}

function hasCpu({ nodes }: MachinesScene): boolean {
  return nodes.some(({ cpu }) => cpu);
}

/** Each copy of a component is a sign, and the leader's is `◆`. */
export function copiesOf({ copies = [] }: Partial<Component>): Phrase {
  return copies.map(({ isLeader, tone }) => span(isLeader ? '◆' : toneSigns[tone] || '○', toneStyles[tone]));
}

function headOf({ apiServer, etcd, notes, you }: MachinesScene): { head: Phrase; joint: number } {
  const pill = (component: Component) => {
    const look = lookOf(component, notes);
    return pillOf(component, look, component.copies.length > 0 ? copiesOf(component) : [span(look.sign, look.style)]);
  };
  const start = separated([nameOf(you, lookOf(you, notes)), wireOf(you.tone === 'failing' ? 'broken' : 'meant', 2)]);
  const head = separated([start, pill(apiServer), wireOf('meant', 2), pill(etcd)]);
  return { head, joint: widthOf(start) + 1 + apiColumn };
}

/** If the nodes are too wide, the last one that has nothing to tell is left out. */
function boxesThatFit(scene: MachinesScene) {
  const { controllers, nodes, notes, scheduler } = scene;
  // The CPU takes the room of the real controllers, which are not the subject then.
  const components = hasCpu(scene) && !controllers.isProgram ? [scheduler] : [controllers, scheduler];
  const widths = hasCpu(scene) ? [widthWithBar, widthWithSpaces, ...nodeWidths] : nodeWidths;
  const forms = widths.map((narrowest) => ({ narrowest, gap: 1 }));
  // A scheduler chooses among all nodes, so the boxes touch before one is left out.
  if (hasCpu(scene)) forms.push({ narrowest: 0, gap: 0 });
  const tells = (node: Holder) => isTrouble(node) || notes.some(({ at }) => at === node.key);
  for (
    let shown = [...nodes];
    ;
    shown = shown.toSpliced(
      shown.findLastIndex((node) => !tells(node)),
      1,
    )
  )
    for (const { gap, narrowest } of forms) {
      const boxes = [...components, ...shown].map((each) => ({
        key: each.key,
        rows: boxRows(each, notes, narrowest),
      }));
      const width = boxes.reduce((sum, { rows }) => sum + widthOf(rows[0] ?? []) + gap, -gap);
      if (width <= sceneSize.width || shown.length === 0) return { boxes, gap, hidden: nodes.length - shown.length };
    }
}

function boxRows(holder: Holder, notes: readonly Note[], narrowest: number): Phrase[] {
  const look = lookOf(holder, notes);
  const isDashed = holder.isMissing === true || holder.tone === 'failing';
  const { bar, figures } = gaugeOf(holder, narrowest);
  const label = separated([nameOf(holder, look), bar]);
  const copies = copiesOf(holder);
  const title = [
    ...jointOf(look, isDashed),
    ...figures,
    ...(copies.length > 0 ? [span(' '), ...copies, span(' ')] : []),
  ];
  const spaced = signsOf(holder.pods);
  const fits = widthOf(spaced) <= Math.max(narrowest - 4, widthOf(label));
  return boxOf({ title, inside: [fits ? spaced : signsOf(holder.pods, '')], label, isDashed, narrowest });
}

function gaugeOf({ cpu }: Holder, width: number): { bar: Phrase; figures: Phrase } {
  if (!cpu) return { bar: [], figures: [] };
  const taken = Math.min(barWidth, Math.round((barWidth * cpu.requested) / Math.max(1, cpu.allocatable)));
  const free = barWidth - taken;
  return {
    bar: width < widthWithBar ? [] : [span('█'.repeat(taken)), span('·'.repeat(free), 'dim')],
    figures: width < widthWithSpaces ? figuresOf(cpu) : [span(' '), ...figuresOf(cpu), span(' ')],
  };
}

/** The wire from the API server to the joint of every box. */
function busOf(joints: readonly number[], apiJoint: number): string {
  const [first = 0, last = 0] = [joints[0], joints.at(-1)];
  return Array.from({ length: last - first + 1 }, (_, offset) => {
    const x = first + offset;
    if (x === first || x === last) return x === first ? '╭' : '╮';
    if (x === apiJoint) return joints.includes(x) ? '┼' : '┴';
    return joints.includes(x) ? '┬' : '─';
  }).join('');
}
