/** A workload as a box around its pods. A Deployment or a CronJob stands around the boxes of what it owns. */
import { isTrouble, type Owner, type PodCount, type Pods } from '../../../pictures/facts/thing.ts';
import type { Style } from '../../theme.ts';
import {
  type Block,
  beside,
  boxed,
  type Edge,
  keyed,
  largest,
  lines,
  stacked,
  widthInEdge,
  writeInEdge,
} from '../parts/block.ts';
import { controlsOn } from '../parts/controls.ts';
import { detailRows } from '../parts/details.ts';
import { edgeOf, markOf, nameOf, stateOf, stateStyles, styleOfRevision } from '../parts/look.ts';
import { asManyAsFit, firstThatFits, isEmpty, type Phrase, separated, span, widthOf } from '../parts/phrase.ts';
import type { Area, Sheet } from '../parts/sheet.ts';
import { titleOf } from '../parts/things.ts';
import { partWordsIn } from '../parts/words.ts';
import type { Pen } from './pen.ts';
import { podsBlock } from './pods-in-box.ts';

const dot = span(' · ', 'dim');
/** A box grows by so many cells for each pod that it wants. */
const cellsForPod = 24;
/** A rollout adds a pod that starts and keeps one that ends. */
const podsOfRollout = 2;

/** @param hasBusRow  its frame begins with an empty row for wires */
export function ownerBox(owner: Owner, pen: Pen, isWired: boolean, hasBusRow: boolean): Block {
  const isNested = owner.owners.length > 0 && pen.form.nest !== 'merged';
  const block = isNested ? nestedBox(owner, pen, isWired, hasBusRow) : podBox(owner, pen, isWired);
  const count = owner.wanted ?? allPodsOf(owner).total;
  const width = Math.max(block.width, pen.form.hasSpare ? widthInRollout(owner, pen) : 0);
  const widest = pen.level.pods === 'names' ? cellsForPod * (Math.max(1, count) + 1) : cellsForPod * 1.5;
  return { ...block, width, widest };
}

/** Its own pods and those of its ReplicaSets or Jobs. */
export function allPodsOf(owner: Owner): Pods {
  if (owner.owners.length === 0) return owner.pods;
  const all = [owner.pods, ...owner.owners.map(allPodsOf)];
  const counts = new Map<string, PodCount>();
  for (const each of all.flatMap((pods) => pods.counts)) {
    const kind = `${each.lifecycle} ${each.health}`;
    counts.set(kind, { ...each, count: each.count + (counts.get(kind)?.count ?? 0) });
  }
  const total = all.reduce((sum, pods) => sum + pods.total, 0);
  return { listed: all.flatMap(({ listed }) => listed), counts: [...counts.values()], total };
}

function widthInRollout(owner: Owner, pen: Pen): number {
  const ready = allPodsOf(owner).listed.find(({ lifecycle }) => lifecycle === 'ready');
  if (!ready || (owner.revision === undefined && owner.owners.length === 0)) return 0;
  if (pen.form.pods === 'rows' || pen.form.pods === 'grid' || pen.level.pods !== 'names') return 0;
  const one = podsBlock({ listed: [ready], counts: [], total: 1 }, pen, { isLoose: false, isWired: false });
  return Math.min(10, (owner.wanted ?? 0) + podsOfRollout) * (one.width + 2) + 8;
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
    pen.level.pods === 'names' ? { columns: 2, cards: 3, tiles: 4, line: 1, grid: 1, rows: 1 }[pen.form.pods] : 1;
  const inside = { ...content, height: Math.max(content.height, least) };
  return labelled(owner, boxed({ edge: edgeOfOwner(owner, pen, hue), inside }), labelOf(owner, pen, isPart, hue));
}

function nestedBox(owner: Owner, pen: Pen, isWired: boolean, hasBusRow: boolean): Block {
  const own = owner.pods.total > 0 ? [podsBlock(owner.pods, pen, { isWired, isLoose: true })] : [];
  const parts = owner.owners.map((part) => ({ ...podBox(part, pen, isWired, true), widest: pen.width }));
  const inside = beside([...parts, ...own]);
  const edge = edgeOfOwner(owner, pen);
  const label = labelOf(owner, pen, false);
  if (pen.form.nest === 'frame')
    return labelled(owner, boxed({ edge, inside: stacked([lines(hasBusRow ? [[]] : []), inside]) }), label);
  const bracket: Block = {
    width: inside.width,
    height: inside.height + 1,
    draw(sheet, area) {
      inside.draw(sheet, { ...area, height: inside.height });
      drawBracket(sheet, { ...area, y: area.y + inside.height }, edge);
    },
  };
  return labelled(owner, bracket, label);
}

function drawBracket(sheet: Sheet, { width, x, y }: Area, { line, style }: Edge): void {
  const [left, middle = '', right] = { thin: '╰─╯', dashed: '╰╌╯', heavy: '┗━┛' }[line];
  sheet.phrase(x, y, [span(`${left}${middle.repeat(width - 2)}${right}`, style)]);
}

/** The pods show the state of their box, so its frame has only its emphasis. */
function edgeOfOwner(owner: Owner, { scene }: Pen, hue?: Style): Edge {
  return edgeOf(allPodsOf(owner).total > 0 ? { ...owner, health: 'good' } : owner, scene, hue);
}

interface Label {
  /** The longest first. The last one must fit. */
  readonly names: readonly Phrase[];
  /** They follow the name as far as they fit. */
  readonly details: readonly Phrase[];
  /** At the right end. */
  readonly tail: Phrase;
  readonly width: number;
}

function labelled(owner: Owner, block: Block, { details, names, tail, width }: Label): Block {
  return keyed(owner.key, {
    width: Math.max(block.width, width),
    height: block.height,
    draw(sheet, area) {
      block.draw(sheet, area);
      const room = area.width - widthInEdge([], tail) - 2;
      const label = asManyAsFit([firstThatFits(names, room), ...details], room, dot);
      writeInEdge(sheet, { ...area, y: area.y + area.height - 1 }, label, tail);
    },
  });
}

/** `Deployment menu · 2/3 ─── wants [−] 3 [+]`, or `ReplicaSet #2 · 1 → 2 · menu:2.0` */
function labelOf(owner: Owner, pen: Pen, isPart: boolean, hue?: Style): Label {
  const { form, level, scene } = pen;
  const text = isPart && owner.revision ? `#${owner.revision.number}` : owner.name;
  const name = separated([nameOf(owner, scene, { hue, text, isFramed: true }), markOf(owner, scene)]);
  const full = isPart
    ? separated([[span(owner.kind, hue ?? 'dim')], name])
    : separated([titleOf(owner, pen, {}, true), markOf(owner, scene)]);
  const word =
    allPodsOf(owner).total > 0
      ? [span(owner.word, isTrouble(owner) ? stateStyles[owner.health] : hue)]
      : stateOf(owner);
  const isShort = isPart || form.isBrief;
  const names = [
    separated([full, word], dot),
    ...(isShort ? [separated([name, word])] : []),
    ...(form.isBrief && level.pods !== 'names' ? [name] : []),
  ];
  const tag = hue && owner.revision?.tag ? [[span(owner.revision.tag, hue)]] : [];
  const details = detailRows(owner, pen);
  const asked = detailRows(owner, {
    ...pen,
    level: { ...level, details: level.details.filter((kind) => scene.askedDetails.includes(kind)) },
  });
  const controls = controlsOn(owner, pen);
  const wants = isEmpty(controls) || form.isBrief ? [] : [span(partWordsIn[scene.language].wants, 'dim')];
  const tail = separated([owner.wanted === undefined ? [] : wants, controls]);
  const least = separated([names.at(-1) ?? [], isShort ? [] : (asked[0] ?? [])], dot);
  const isTagSaid = details.some((detail) => detail.some((each) => each.text.endsWith(`:${owner.revision?.tag}`)));
  return {
    names,
    details: [...(isTagSaid ? [] : tag), ...details],
    tail,
    width: largest([widthInEdge(least, tail), widthOf(name) + 4]),
  };
}
