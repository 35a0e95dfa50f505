/** Finds the richest layout of a scene that fits a room. */
import type { ByOwnerScene, Group } from '../../../pictures/scene/cluster-scene.ts';
import { type Level, levelsOf } from '../../../pictures/scene/levels.ts';
import { type Block, beside, lines, stacked, total } from '../parts/block.ts';
import type { SceneRoom } from '../parts/room.ts';
import { podsOfTier } from './core.ts';
import { type Form, formsOf } from './form.ts';
import { groupBlock } from './group.ts';
import { groupsInRows } from './in-rows.ts';
import type { Pen } from './pen.ts';

export interface Layout {
  readonly block: Block;
  readonly pen: Pen;
  /** So many groups have boxes. The others follow as running text. */
  readonly boxedCount: number;
}

type Attempt = (level: Level, form: Form, boxedCount: number, height?: number) => Layout | undefined;

const groupGap = 3;
const mostRowsOfRest = 3;
/** From this height on, the extras leave a row to the notes that come and go. */
const roomyFrom = 10;

/** @returns undefined if no box fits */
export function layoutOf(scene: ByOwnerScene, room: SceneRoom): Layout | undefined {
  const attempt = attempterOf(scene, room);
  const levels = levelsOf(scene);
  const needed = levels.filter(({ isSpare }) => !isSpare);
  const all = scene.groups.length;
  const counts = [...new Set([all, Math.min(all, 4), Math.min(all, 2), 1])];
  for (const hasNames of [true, false]) {
    const forms = formsOf(scene, hasNames);
    const compact = forms.filter((form) => isCompact(form, forms));
    for (const count of counts)
      for (const level of needed.filter(({ pods }) => (pods === 'names') === hasNames)) {
        const first = (among: readonly Form[]) => firstOf(among, (form) => attempt(level, form, count));
        const plain = first(compact) && first(forms);
        if (plain)
          return withExtras(plain, level === needed[0] ? levels.filter(({ isSpare }) => isSpare) : [], attempt, room);
      }
  }
  return undefined;
}

/** Whether a form makes every saving that costs neither width nor height. If none of these fits, no form does. */
function isCompact({ hasBus, isBrief, nest, wraps }: Form, forms: readonly Form[]): boolean {
  const last = forms.at(-1);
  return isBrief && hasBus === last?.hasBus && nest === last.nest && wraps === last.wraps;
}

function firstOf<T>(items: readonly T[], attempt: (item: T) => Layout | undefined): Layout | undefined {
  for (const item of items) {
    const layout = attempt(item);
    if (layout) return layout;
  }
  return undefined;
}

/** Spends the room that is left: on further details, on a frame for each pod, and on air. */
function withExtras(plain: Layout, spareLevels: readonly Level[], attempt: Attempt, room: SceneRoom): Layout {
  const height = room.height >= roomyFrom && !room.isLarge ? room.height - 1 : room.height;
  let best = plain;
  const improve = (change: Partial<Form>, levels: readonly Level[] = [best.pen.level]) => {
    const form = { ...best.pen.form, ...change, hasSpare: true };
    best = firstOf(levels, (level) => attempt(level, form, plain.boxedCount, height)) ?? best;
  };
  const { lead, nest, pods } = plain.pen.form;
  const hasColumns = pods === 'columns' && plain.pen.level.pods === 'names';
  if (room.isLarge) {
    if (hasColumns) best = attempt(plain.pen.level, { ...plain.pen.form, pods: 'tiles' }, plain.boxedCount) ?? best;
  } else {
    improve({}, spareLevels);
    // A frame for each pod is worth all but two of the further details.
    const richest = spareLevels.indexOf(best.pen.level);
    const hasInside = plain.pen.scene.groups.some(({ tiers }) =>
      tiers
        .flatMap(podsOfTier)
        .some(({ details }) => details.some(({ kind }) => best.pen.level.details.includes(kind))),
    );
    if (hasColumns && hasInside)
      improve(
        { pods: 'cards' },
        richest === -1 ? [best.pen.level] : spareLevels.slice(richest, Math.max(richest + 1, spareLevels.length - 1)),
      );
  }
  if (nest === 'bracket') improve({ nest: 'frame' });
  if (lead === 'column' || (!room.isLarge && room.width >= 110)) improve({ lead: 'card' });
  improve({ isAiry: true });
  return best;
}

function attempterOf(scene: ByOwnerScene, room: SceneRoom): Attempt {
  const { controls = [], isLarge = false, width } = room;
  const made = new Map<Level, Pen['made']>();
  const rests = new Map<string, Block>();
  const wires: Pen['wires'] = [];
  const restOf = (boxedCount: number, height: number): Block => {
    const name = `${boxedCount} ${height}`;
    const rest = rests.get(name) ?? lines(groupsInRows(scene.groups.slice(boxedCount), scene, { width, height }));
    rests.set(name, rest);
    return rest;
  };
  return (level, form, boxedCount, height = room.height) => {
    made.set(level, made.get(level) ?? new Map());
    const pen: Pen = { scene, level, form, controls, isLarge, width, wires, made: made.get(level) ?? new Map() };
    const restCount = scene.groups.length - boxedCount;
    const boxes = packed(
      scene.groups.slice(0, boxedCount),
      pen,
      height - Math.min(Math.ceil(restCount / 5), mostRowsOfRest),
    );
    if (!boxes || restCount === 0) return boxes && { block: boxes, pen, boxedCount };
    const gap = Number(form.isAiry && boxes.height + 1 + restCount <= height);
    return { block: stacked([boxes, restOf(boxedCount, height - boxes.height - gap)], gap), pen, boxedCount };
  };
}

/** Groups stand side by side as far as they fit, and then further down. */
function packed(groups: readonly Group[], pen: Pen, height: number): Block | undefined {
  const rows: Block[][] = [];
  const gap = Number(pen.form.isAiry);
  for (const group of groups) {
    const block = groupBlock(group, pen, height);
    if (!block || block.width > pen.width) return undefined;
    const last = rows.at(-1);
    if (
      last &&
      total(
        [...last, block].map(({ width }) => width),
        groupGap,
      ) <= pen.width
    )
      last.push(block);
    else rows.push([block]);
    if (
      total(
        rows.map((row) => Math.max(...row.map((each) => each.height))),
        gap,
      ) > height
    )
      return undefined;
  }
  return stacked(
    rows.map((row) => beside(row, groupGap)),
    gap,
  );
}
