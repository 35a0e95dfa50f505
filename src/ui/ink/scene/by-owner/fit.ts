/** Finds the richest layout of a scene that fits a room. */

import { allPodsOf } from '../../../pictures/scene/by-owner/members.ts';
import type { ByOwnerScene, Group } from '../../../pictures/scene/cluster-scene.ts';
import { type Level, levelsOf } from '../../../pictures/scene/levels.ts';
import { type Block, beside, lines, stacked } from '../parts/block.ts';
import { everFewer } from '../parts/controls.ts';
import type { SceneRoom } from '../parts/room.ts';
import { type Form, formsOf } from './form.ts';
import { groupBlock } from './group.ts';
import { groupsInRows } from './in-rows.ts';
import { type Outline, outlineOf } from './outline.ts';
import type { Pen } from './pen.ts';

export interface Layout {
  readonly block: Block;
  readonly pen: Pen;
  /** So many groups have boxes. The others follow as running text. */
  readonly boxedCount: number;
}

/** @returns undefined if this layout does not fit */
type Attempt = (level: Level, form: Form, boxedCount: number, height?: number) => Layout | undefined;

const groupGap = 3;
/** The groups without boxes get a row for so many of them, and three rows if they need more. */
const groupsInRow = 5;
const mostRowsOfRest = 3;
/** From these heights on, every pod gets a frame, and a pod in large print is tall. */
const cardsFrom = 12;
const tallFrom = 18;

/**
 * @param extraHeight  the rows that it may fill with what is not needed
 * @returns            undefined if no box fits
 */
export function layoutOf(scene: ByOwnerScene, room: SceneRoom, extraHeight: number): Layout | undefined {
  const { controls = [] } = room;
  if (!controls[0]?.isListed) return richestLayout(scene, room, extraHeight);
  const bare = richestLayout(scene, { ...room, controls: [] }, extraHeight);
  if (!bare) return undefined;
  for (const some of everFewer(controls)) {
    const layout = richestLayout(scene, { ...room, controls: some }, extraHeight);
    if (layout && showsAsMuch(layout, bare)) return layout;
  }
  return bare;
}

/** Details that only fill spare room do not count. */
function showsAsMuch({ boxedCount, pen }: Layout, bare: Layout): boolean {
  const { form, level, scene } = bare.pen;
  const asked = level.details.filter((kind) => scene.askedDetails.includes(kind));
  return (
    boxedCount === bare.boxedCount &&
    pen.level.pods === level.pods &&
    asked.every((kind) => pen.level.details.includes(kind)) &&
    (asked.length === 0 || level.isSpare || pen.level.mostOfKind >= level.mostOfKind) &&
    (['hasBus', 'hasFrames', 'isBrief', 'wraps'] as const).every((choice) => pen.form[choice] === form[choice])
  );
}

function richestLayout(scene: ByOwnerScene, room: SceneRoom, extraHeight: number): Layout | undefined {
  const outline = outlineOf(scene);
  const attempt = attempterOf(scene, outline, room);
  const levels = levelsOf(scene);
  const needed = levels.filter(({ isSpare }) => !isSpare);
  const all = scene.groups.length;
  const counts = [...new Set([all, 6, 4, 2, 1].map((count) => Math.min(all, count)))];
  // The first group keeps its details, and then its names, before the others keep their boxes.
  const ranks = [
    needed.filter(({ details }) => details.length > 0),
    needed.filter(({ details, pods }) => details.length === 0 && pods === 'names'),
    needed.filter(({ pods }) => pods !== 'names'),
  ];
  for (const rank of ranks) {
    const forms = formsOf(scene, outline, rank[0]?.pods === 'names');
    const compact = forms.filter((form) => isCompact(form, forms));
    for (const count of counts)
      for (const level of rank) {
        const first = (among: readonly Form[]) => firstOf(among, (form) => attempt(level, form, count));
        const plain = first(compact) && first(forms);
        if (plain)
          return withExtras(plain, level === needed[0] ? levels[0] : undefined, attempt, {
            ...room,
            height: Math.max(plain.block.height, extraHeight),
          });
      }
  }
  return undefined;
}

/** Whether a form makes every saving that costs neither width nor height. If none of these fits, no form does. */
function isCompact(form: Form, forms: readonly Form[]): boolean {
  return (['hasBus', 'hasFrames', 'isBrief', 'nest', 'wraps'] as const).every(
    (choice) => form[choice] === forms.at(-1)?.[choice],
  );
}

function firstOf(forms: readonly Form[], attempt: (form: Form) => Layout | undefined): Layout | undefined {
  for (const form of forms) {
    const layout = attempt(form);
    if (layout) return layout;
  }
  return undefined;
}

/**
 * Spends the room that is left: on further details, on frames, and on air.
 * @param richest  undefined if some of the subject's details are left out
 */
function withExtras(plain: Layout, richest: Level | undefined, attempt: Attempt, room: SceneRoom): Layout {
  const { form, level, scene } = plain.pen;
  let best = plain;
  const improve = (change: Partial<Form>, richer = best.pen.level) => {
    best = attempt(richer, { ...best.pen.form, hasSpare: true, ...change }, plain.boxedCount, room.height) ?? best;
  };
  const hasColumns = form.pods === 'columns' && level.pods === 'names';
  if (room.isLarge && hasColumns) improve({ pods: 'tiles', hasSpare: false });
  if (richest && !room.isLarge)
    for (const kind of richest.details.filter((each) => !level.details.includes(each)))
      improve({}, { ...richest, details: [...best.pen.level.details, kind] });
  const pods = scene.groups.flatMap(({ tiers }) => tiers.flatMap((tier) => allPodsOf(tier).listed));
  const hasInside = pods.some(
    ({ details }) => details.filter(({ kind }) => best.pen.level.details.includes(kind)).length > 1,
  );
  if (hasColumns && !room.isLarge && (hasInside || room.height >= cardsFrom)) improve({ pods: 'cards' });
  if (form.nest === 'bracket' && form.hasBus) improve({ nest: 'frame' });
  if (form.lead === 'column' || (!room.isLarge && room.width >= 110)) improve({ lead: 'card' });
  if (richest) improve({ isAiry: true, hasSpare: best.pen.form.hasSpare });
  return best;
}

function attempterOf(scene: ByOwnerScene, outline: Outline, room: SceneRoom): Attempt {
  const { controls = [], isLarge = false, width } = room;
  const tileHeight = room.height >= tallFrom ? 5 : 3;
  const madeAt = new Map<Level, Pen['made']>();
  const wires: Pen['wires'] = [];
  return (level, form, boxedCount, height = room.height) => {
    const made = madeAt.get(level) ?? new Map();
    madeAt.set(level, made);
    const pen: Pen = { scene, outline, level, form, controls, isLarge, tileHeight, width, wires, made };
    const rest = scene.groups.slice(boxedCount);
    const restHeight = Math.min(Math.ceil(rest.length / groupsInRow), mostRowsOfRest);
    const boxes = packed(scene.groups.slice(0, boxedCount), pen, height - restHeight);
    if (!boxes || rest.length === 0) return boxes && { block: boxes, pen, boxedCount };
    const gap = Number(form.isAiry && boxes.height + 1 + rest.length <= height);
    const text = lines(groupsInRows(rest, scene, { width, height: height - boxes.height - gap }));
    return { block: stacked([boxes, text], gap), pen, boxedCount };
  };
}

/** Groups stand side by side as far as they fit, and then further down. */
function packed(groups: readonly Group[], pen: Pen, height: number): Block | undefined {
  const rows: Block[] = [];
  let last: Block[] = [];
  const gap = Number(pen.form.isAiry);
  for (const group of groups) {
    const block = groupBlock(group, pen, height);
    if (!block || block.width > pen.width) return undefined;
    const isBeside = last.length > 0 && beside([...last, block], groupGap).width <= pen.width;
    last = isBeside ? [...last, block] : [block];
    rows[rows.length - Number(isBeside)] = beside(last, groupGap);
    if (stacked(rows, gap).height > height) return undefined;
  }
  return stacked(rows, gap);
}
