/** The scheduler as a table: the pod in the header, and for each node its requests, its verdict and its score. Spare rows get details. */
import type { Load, NodeFacts, SchedulerCloseUp } from '../../../tutor/close-ups/scheduler/data.ts';
import { listOf, type NodeRow, rowsOf, sizeOf } from '../../../tutor/close-ups/scheduler/rows.ts';
import { cells, clip, ends, neutraliseLine, toWidth, wrap } from '../../../tutor/line.ts';
import { shortened } from '../../../tutor/shortened.ts';
import type { PaneSize } from '../../parts/pane.ts';
import { healthStyle, solidStyle, type Theme } from '../../theme.ts';
import { ink, more, podGlyph, podTile, widthOf } from '../shapes.ts';

/** Widths in cells. `left` holds `name`, `bar` and `figures`, and `right` holds `score`. */
type Columns = Readonly<Record<'left' | 'name' | 'bar' | 'figures' | 'right' | 'score', number>>;

export function schedulerInScene(closeUp: SchedulerCloseUp, { width, height }: PaneSize, theme: Theme): string[] {
  const rows = rowsOf(closeUp, Math.max(4, Math.ceil(height * 0.6)));
  const columns = columnsOf(rows, width);
  const best = Math.max(1, ...rows.map(({ total = 0 }) => total));
  const explanation = paragraph(closeUp.explanation, columns.right, height - 1);
  const body = Array.from({ length: Math.max(rows.length, explanation.length) }, (_, at) => {
    const row = rows[at];
    const left = row ? nodeCells(row, closeUp.pod?.owner ?? '', columns, theme) : '';
    return `${toWidth(left, columns.left)} ${explanation[at] ?? (row ? verdictCells(row, best, columns, theme) : '')}`;
  });
  const table = [header(closeUp, columns, theme), ...body];
  const below = height > table.length ? details(closeUp, rows, width, theme) : [];
  const gap = below.length > 0 && height - table.length > 3 ? [''] : [];
  return [...table, ...gap, ...below].slice(0, height).map((line) => clip(line.trimEnd(), width));
}

function columnsOf(rows: readonly NodeRow[], width: number): Columns {
  const right = Math.min(Math.floor(width / 2), Math.max(30, Math.floor(width * 0.44)));
  const left = width - right - 1;
  const name = Math.min(Math.floor(left / 3), Math.max(6, widthOf(rows.map(({ node }) => node?.name ?? ''))));
  const figures = Math.max(14, widthOf(rows.map(({ node }) => node?.load?.text ?? '')));
  const bar = Math.min(Math.floor((left - name - 18) * 0.5), left - name - figures - 3);
  return { left, name, bar, figures, right, score: Math.max(2, right - 29) };
}

/** @returns the first text that fits, or else the last */
function fitting(texts: readonly string[], width: number): string {
  return texts.find((text) => cells(text) <= width) ?? texts.at(-1) ?? '';
}

function paragraph(text: string, width: number, height: number): string[] {
  const lines = text === '' ? [] : wrap(neutraliseLine(text), width - 2);
  return lines.length > height ? [...lines.slice(0, height - 1), `${lines[height - 1]} …`] : lines;
}

function header({ pod, trouble, status, age, step }: SchedulerCloseUp, { left, right }: Columns, theme: Theme): string {
  const component = trouble ? `scheduler ${theme.state(trouble.health, trouble.text)}` : 'scheduler';
  const room = left - cells(component) - 2;
  const name = shortened(pod?.shortName ?? '', room);
  const asks = fitting([` ${pod?.asks}`, ` +${pod?.amount}`, ''], room - cells(name));
  const title = pod
    ? `${component}: ${ink(theme, step?.at === 'queue' ? 'notice' : 'bold', name)}${ink(theme, 'accent', asks)}`
    : component;
  const state = ink(theme, healthStyle[status.health], status.text);
  return `${toWidth(title, left)} ${cells(state) + cells(age) < right ? ends(state, theme.paint('dim', age), right) : state}`;
}

function nodeCells({ names, node, choice }: NodeRow, owner: string, columns: Columns, theme: Theme): string {
  if (!node)
    return ink(
      theme,
      undefined,
      fitting(
        [4, 3, 2, 1].map((most) => listOf(names, most)),
        columns.left,
      ),
    );
  const name = toWidth(ink(theme, choice && 'bold', shortened(node.name, columns.name)), columns.name);
  if (!node.load) return name;
  const start = `${name} ${loadBar(node.load, columns.bar, theme)} ${toWidth(ink(theme, undefined, node.load.text), columns.figures)}`;
  return start + fitting([...present(node, owner, theme).map((text) => ` ${text}`), ''], columns.left - cells(start));
}

/** What is on the node now, the longest form first. */
function present({ replicas, load }: NodeFacts, owner: string, theme: Theme): string[] {
  const now = load?.now.map((text) => ink(theme, 'dim', text)) ?? [];
  if (replicas.items.length === 0) return now;
  const dots = replicas.more > 0 ? `${sizeOf(replicas)}×` : replicas.items.map((pod) => podGlyph(pod, theme)).join('');
  return now.length > 0
    ? [...now.map((text) => `${dots} ${text}`), ...now]
    : [`${dots} ${ink(theme, 'dim', owner)}`, dots];
}

/** The pod's share gets at least one cell. An arrow after the bar means that it does not fit. */
export function barCells({ requested, own, allocatable }: Load, width: number) {
  const cellsOf = (amount: number) => Math.min(width, Math.round((width * amount) / Math.max(1, allocatable)));
  const taken = Math.min(cellsOf(requested), width - Math.sign(own));
  const added = own > 0 ? Math.max(1, cellsOf(requested + own) - taken) : 0;
  return { taken, added, free: width - taken - added, overflows: own > 0 && requested + own > allocatable };
}

function loadBar(load: Load, width: number, theme: Theme): string {
  if (width < 3) return '';
  const { taken, added, free, overflows } = barCells(load, width - 1);
  const own = theme.paint(overflows ? 'bad' : 'accent', `${'▒'.repeat(added)}${overflows ? '▸' : ''}`);
  return toWidth(`${'█'.repeat(taken)}${own}${theme.paint('dim', '·'.repeat(free))}`, width);
}

function verdictCells(
  { verdict, total, choice, node, lit }: NodeRow,
  best: number,
  columns: Columns,
  theme: Theme,
): string {
  const style = choice && (lit === 'choice' ? solidStyle : healthStyle)[choice.health];
  const texts = !choice
    ? []
    : choice.because
      ? [`${choice.text}: ${choice.because}`, verdict?.fits ? choice.text : choice.because, choice.text]
      : [choice.text];
  const marks = choice ? texts.map((text) => ` ${ink(theme, style, `◂ ${text}`)}`) : [''];
  if (!verdict) return fitting(marks, columns.right).trimStart();
  const length = Math.floor((columns.score * (total ?? 0)) / best);
  const bar = toWidth(theme.paint(choice ? healthStyle[choice.health] : 'dim', '■'.repeat(length)), columns.score);
  const points = theme.paint(lit === 'score' ? 'notice' : choice ? 'bold' : 'dim', `${total}${node ? '' : ' max'}`);
  const starts = verdict.fits
    ? [`${theme.paint('good', '✓')}${total === undefined ? '' : ` ${bar} ${points}`}`]
    : verdict.why.map((why) => ink(theme, lit === 'filter' ? 'failure' : 'bad', `✗ ${why}`));
  const all = marks.flatMap((mark) => starts.map((start) => start + mark));
  return fitting([...all, ...(choice && !verdict.fits ? [theme.paint('bad', '✗') + marks.at(-1)] : [])], columns.right);
}

/** The most telling first. */
function details(
  { labels, plugins, queue, pod }: SchedulerCloseUp,
  rows: readonly NodeRow[],
  width: number,
  theme: Theme,
): string[] {
  const dim = (text: string) => ink(theme, 'dim', text);
  const own = pod ? `${theme.paint('accent', '▒')} ${dim(labels.own)}  ` : '';
  const scored = rows.flatMap(({ node, total }) => (node && total !== undefined ? node : []));
  const aboutWidth = widthOf(plugins.map(({ about }) => about));
  const points = (scored.length > 0 ? plugins : []).map(({ name, about }, at) => {
    const each = scored.map((node) => `${dim(node.name)} ${String(node.scores[at]).padStart(3)}`);
    const line = (most: number) =>
      [toWidth(ink(theme, undefined, about), aboutWidth), ...each.slice(0, most)].join('  ');
    return fitting([`${line(each.length)}  ${dim(name)}`, ...each.map((_, less) => line(each.length - less))], width);
  });
  const reasons = rows.flatMap(({ verdict }) =>
    verdict?.plugin ? `${verdict.plugin}: ${verdict.reasons.join(', ')}` : [],
  );
  const waiting = queue.items.map((each) => podTile(each, theme)).join('  ');
  return [
    ...(rows.some(({ node }) => node?.load) ? [`█ ${dim(labels.requested)}  ${own}${dim(`· ${labels.free}`)}`] : []),
    ...(waiting ? [`${dim(labels.queue)}  ${waiting}${more(queue, theme)}`] : []),
    ...points.reverse(),
    ...[...new Set(reasons)].flatMap((reason) => paragraph(reason, width, 1)).map(dim),
  ];
}
