/** What the two drawings of the scheduler share: the lengths of the blocks, and the words of the decision. */
import type { PodBlock, SchedulerCloseUp } from '../../../pictures/close-ups/scheduler/data.ts';
import { type NodeRow, scaleOf, sizeOf } from '../../../pictures/close-ups/scheduler/rows.ts';
import { glyphs } from '../../../words/health.ts';
import { cells } from '../../../words/line.ts';
import { shortened } from '../../../words/shortened.ts';
import type { Canvas } from '../../canvas.ts';
import type { RowSpace } from '../../shapes.ts';
import { healthStyle, type Style, solidStyle } from '../../theme.ts';

export interface Span {
  readonly start: number;
  readonly length: number;
}

/** A node in cells, counted from its floor. */
export interface Stack {
  readonly size: number;
  readonly blocks: readonly (Span & { readonly block: PodBlock })[];
  readonly used: number;
  /** It ends beyond `size` exactly if the pod does not fit. */
  readonly trial: Span | undefined;
}

/** Turns amounts into cells. All nodes share one, so that equal pods get equal blocks. */
export interface Gauge {
  readonly capacityOf: (allocatable: number) => number;
  readonly lengthOf: (amount: number) => number;
}

/**
 * A unit, such as one CPU, gets a whole number of cells. Blocks are rounded down if a node could not hold them otherwise.
 * @param most  the cells for the largest node
 */
export function gaugeOf({ unit }: SchedulerCloseUp, rows: readonly NodeRow[], most: number): Gauge {
  const exact = (most * unit) / scaleOf(rows);
  const cellsOf = (amount: number) => (amount * (Math.floor(exact) || exact)) / unit;
  const capacityOf = (allocatable: number) => Math.max(1, Math.round(cellsOf(allocatable)));
  const overflows = ({ node, trial }: NodeRow) => {
    const amounts = [...(node?.blocks ?? []), ...(trial?.fits ? [trial] : [])];
    return (
      amounts.reduce((sum, { amount }) => sum + Math.round(cellsOf(amount)), 0) >
      capacityOf(node?.load.allocatable ?? 0)
    );
  };
  const round = rows.some(overflows) ? Math.floor : Math.round;
  return { capacityOf, lengthOf: (amount) => round(cellsOf(amount)) };
}

/**
 * Each pod gets at least one cell, as long as the node has one left.
 * @param reach  where a block that sticks out is cut
 */
export function stackOf({ node, trial }: NodeRow, gauge: Gauge, reach: number): Stack {
  const size = gauge.capacityOf(node?.load.allocatable ?? 0);
  const top = trial?.fits ? size - 1 : size;
  let used = 0;
  const blocks = (node?.blocks ?? []).flatMap((block) => {
    const start = used;
    used = Math.min(top, start + Math.max(Number(block.id !== ''), gauge.lengthOf(block.amount)));
    return used > start ? { block, start, length: used - start } : [];
  });
  if (!trial) return { size, blocks, used, trial };
  const wanted = Math.max((trial.fits ? used : size) + 1, used + gauge.lengthOf(trial.amount));
  return { size, blocks, used, trial: { start: used, length: Math.min(trial.fits ? size : reach, wanted) - used } };
}

/** @returns the first text that fits, or else the last */
export function fitting(texts: readonly string[], width: number): string {
  return texts.find((text) => cells(text) <= width) ?? texts.at(-1) ?? '';
}

/** A node's mark takes the place of its figures. */
export function figuresOf({ node }: NodeRow): { readonly text: string; readonly style: Style | undefined } {
  if (!node?.mark) return { text: node?.load.text ?? '', style: undefined };
  return { text: `${glyphs[node.mark.health]} ${node.mark.text}`, style: healthStyle[node.mark.health] };
}

/** The scheduler, and the pod that waits. Without one, there is room to say what a block is. */
export function writeTitle(canvas: Canvas, closeUp: SchedulerCloseUp, { x, y, width }: RowSpace): void {
  const { pod, trouble, step, labels, queue } = closeUp;
  let used = 0;
  const add = (style: Style | undefined, ...texts: string[]) => {
    used += canvas.write(x + used, y, fitting(texts, width - used), style, width - used);
  };
  add(undefined, 'scheduler');
  if (trouble) add(healthStyle[trouble.health], ` ${glyphs[trouble.health]} ${trouble.text}`);
  if (pod && !pod.isBound) {
    add(undefined, ': ');
    add(step?.at === 'queue' ? 'notice' : 'bold', shortened(pod.shortName, width - used));
    add('accent', ` ${pod.asks}`, ` +${pod.amount}`, '');
  } else add('dim', `  [■] ${labels.legend}`, '');
  if (sizeOf(queue) > Number(pod?.isBound === false)) add('warn', ` · ${sizeOf(queue)} Pending`, '');
}

/** What the verdicts below it are: the last decision, or why the pod waits. */
export function statusOf({ status, pod, age }: SchedulerCloseUp, width: number): string {
  const names = pod?.isBound ? [pod.shortName, pod.label].map((name) => `${status.text}: ${name}`) : [];
  const texts = [...names, status.text];
  return fitting([...(age === '' ? [] : texts.map((text) => `${text} · ${age}`)), ...texts], width);
}

/** Each list has the longest wording first. A verdict that is out of date is dimmed, and says so. */
export function verdictOf({ verdict, total, choice, node, lit, isOutdated }: NodeRow, { labels }: SchedulerCloseUp) {
  const points = total === undefined ? [''] : [` ${total} ${labels.points}`, ` ${total}`];
  const passed = points.map((text) => `✓${text}${total === undefined || node ? '' : ' max'}`);
  const isRefused = verdict?.fits === false;
  const isLit = lit === 'filter' || lit === 'score';
  const health = isRefused ? 'broken' : 'good';
  return {
    prefix: isOutdated && verdict ? `${labels.earlier}: ` : '',
    texts: isRefused ? verdict.why.map((why) => `✗ ${why}`) : verdict ? passed : [''],
    free: isRefused ? (node?.free ?? '') : '',
    style: isOutdated ? 'dim' : (isLit ? solidStyle : healthStyle)[health],
    marks: !choice
      ? ['']
      : choice.because
        ? [`${choice.text}: ${choice.because}`, isRefused ? choice.because : choice.text, choice.text]
        : [choice.text],
    markStyle: choice && (isOutdated ? 'dim' : (lit === 'choice' ? solidStyle : healthStyle)[choice.health]),
  } as const;
}
