/** A workload as a box around its pods. A Deployment or a CronJob stands around the boxes of what it owns. */

import type { Owner } from '../../../pictures/facts/thing.ts';
import { allPodsOf } from '../../../pictures/scene/by-owner/members.ts';
import type { Style } from '../../theme.ts';
import { type Block, beside, boxed, type Edge, lines, stacked } from '../parts/block.ts';
import { edgeOf, styleOfRevision } from '../parts/look.ts';
import { span } from '../parts/phrase.ts';
import type { Area, Sheet } from '../parts/sheet.ts';
import { partWordsIn } from '../parts/words.ts';
import { labelled } from './owner-label.ts';
import type { Pen } from './pen.ts';
import { podsBlock } from './pods-in-box.ts';

/** A box grows by so many cells for each pod that it wants. */
const cellsForPod = 24;
/** A rollout adds a pod that starts and keeps one that ends. */
const podsOfRollout = 2;

/** @param hasBusRow  its frame begins with an empty row for wires */
export function ownerBox(owner: Owner, pen: Pen, isWired: boolean, hasBusRow: boolean): Block {
  const isNested = pen.outline.nested.has(owner.key) && pen.form.nest !== 'merged';
  const block = isNested ? nestedBox(owner, pen, isWired, hasBusRow) : podBox(owner, pen, isWired);
  const count = owner.wanted ?? allPodsOf(owner).total;
  const width = Math.max(block.width, pen.form.hasSpare ? widthInRollout(owner, pen) : 0);
  const widest = pen.level.pods === 'names' ? cellsForPod * (Math.max(1, count) + 1) : cellsForPod * 1.5;
  return { ...block, width, widest };
}

function widthInRollout(owner: Owner, pen: Pen): number {
  const ready = allPodsOf(owner).listed.find(({ lifecycle }) => lifecycle === 'ready');
  if (!ready || (owner.revision === undefined && owner.owners.length === 0)) return 0;
  if (pen.form.pods === 'rows' || pen.form.pods === 'grid' || pen.level.pods !== 'names') return 0;
  const one = podsBlock({ listed: [ready], counts: [], total: 1 }, pen, { isLoose: false, isWired: false });
  return Math.min(10, (owner.wanted ?? 0) + podsOfRollout) * (one.width + 2) + (pen.form.nest === 'frame' ? 16 : 12);
}

/** @param isPart  it is a ReplicaSet or a Job inside its owner */
function podBox(owner: Owner, pen: Pen, isWired: boolean, isPart = false): Block {
  const pods = allPodsOf(owner);
  const hue = isPart ? styleOfRevision(owner.revision) : undefined;
  const seating = { isWired, isLoose: false, hasRevision: !isPart };
  const empty = lines([[span(partWordsIn[pen.scene.language].noPods, 'dim')]]);
  const content = pods.total > 0 || pods.listed.length > 0 ? podsBlock(pods, pen, seating) : empty;
  // A box keeps its height while it has no pods.
  const least =
    pen.level.pods === 'names'
      ? { columns: 2, cards: 3, tiles: pen.tileHeight + 1, line: 1, grid: 1, rows: 1 }[pen.form.pods]
      : 1;
  const inside = { ...content, height: Math.max(content.height, least) };
  return labelled(boxed({ edge: edgeOfOwner(owner, pen, hue), inside }), owner, pen, isPart);
}

function nestedBox(owner: Owner, pen: Pen, isWired: boolean, hasBusRow: boolean): Block {
  const own = owner.pods.total > 0 ? [podsBlock(owner.pods, pen, { isWired, isLoose: true })] : [];
  const parts = owner.owners.map((part) => ({ ...podBox(part, pen, isWired, true), widest: pen.width }));
  const inside = beside([...parts, ...own]);
  const edge = edgeOfOwner(owner, pen);
  if (pen.form.nest === 'frame')
    return labelled(boxed({ edge, inside: stacked([lines(hasBusRow ? [[]] : []), inside]) }), owner, pen);
  const bracket: Block = {
    width: inside.width,
    height: inside.height + 1,
    draw(sheet, area) {
      inside.draw(sheet, { ...area, height: inside.height });
      drawBracket(sheet, { ...area, y: area.y + inside.height }, edge);
    },
  };
  return labelled(bracket, owner, pen);
}

function drawBracket(sheet: Sheet, { width, x, y }: Area, { line, style }: Edge): void {
  const [left, middle = '', right] = { thin: '╰─╯', dashed: '╰╌╯', heavy: '┗━┛' }[line];
  sheet.phrase(x, y, [span(`${left}${middle.repeat(width - 2)}${right}`, style)]);
}

/** The pods show the state of their box, so its frame has only its emphasis. */
function edgeOfOwner(owner: Owner, { scene }: Pen, hue?: Style): Edge {
  return edgeOf(allPodsOf(owner).total > 0 ? { ...owner, health: 'good' } : owner, scene, hue);
}
