/** Draws a pod's way through the scheduler, from top to bottom: the filters strike nodes out, and the scores rank the others. */
import type { RankedNode, Refusal, SchedulerCloseUp } from '../../tutor/close-ups/scheduler/data.ts';
import { cells, toWidth } from '../../tutor/line.ts';
import type { PaneSize } from '../parts/pane.ts';
import type { Style, Theme } from '../theme.ts';
import { box, firstFitting, flow, ink, more, podTile, row, widthOf } from './shapes.ts';

/** A plugin has a pattern as well as a colour, for terminals without colours. */
const fills: readonly (readonly [string, Style])[] = [
  ['░', 'info'],
  ['▒', 'accent'],
  ['█', 'good'],
  ['▓', 'warn'],
  ['█', 'info'],
  ['░', 'good'],
  ['▓', 'accent'],
  ['▒', 'warn'],
];

type Density = 'airy' | 'boxes' | 'lines';

export function drawScheduler(scheduler: SchedulerCloseUp, { width, height }: PaneSize, theme: Theme): string[] {
  const { pod, queue, refusals, unjudged, filterTitle, scoreTitle } = scheduler;
  const dim = (text: string) => theme.paint('dim', text);
  const densities: Density[] = width < 60 ? ['lines'] : ['airy', 'boxes', 'lines'];
  return firstFitting(densities, height, (density) => {
    const air = density === 'airy' ? [''] : [];
    const stem = (isLast: boolean) => (line: string) => `${dim(isLast ? ' ' : '│')}  ${line}`;
    const isLast = scoreTitle === '';
    const struck = refusals.map((refusal) => nodesOf(refusal, density, theme));
    const column = Math.max(0, ...struck.map(widthOf));
    const filtered = [
      ...refusals.flatMap((refusal, at) => {
        const nodes = (struck[at] ?? []).map((line) => toWidth(line, column));
        const why = ink(theme, 'bad', refusal.why);
        if (density === 'lines') {
          const [short, plugin] = [`${nodes[0]}  ${why}`, ` ${ink(theme, 'dim', refusal.plugin)}`];
          return cells(stem(isLast)(short + plugin)) <= width ? short + plugin : short;
        }
        return row([nodes, [ink(theme, 'dim', refusal.plugin), why, ink(theme, 'dim', refusal.reason)]], 2);
      }),
      ...row([
        ...unjudged.items.map((name) => box([ink(theme, 'dim', name)], 'border', theme)),
        unjudged.more > 0 ? ['', more(unjudged, theme)] : [],
      ]),
    ];
    return [
      ...(pod
        ? [
            `${podTile(pod, theme)}  ${ink(theme, 'dim', `${pod.state && `${pod.state} · `}${pod.asks}`)}`,
            ...air.map(stem(false)),
          ]
        : []),
      `${dim(pod ? (isLast ? '╰─' : '├─') : '  ')} ${theme.paint('bold', filterTitle)}`,
      ...[...filtered, ...(isLast ? [] : air)].map(stem(isLast)),
      ...(isLast
        ? []
        : [
            `${dim('╰─')} ${theme.paint('bold', scoreTitle)}`,
            ...ranking(scheduler, width - 3, density, theme).map(stem(true)),
          ]),
      ...(queue.items.length > 0
        ? [
            ...air,
            `${dim(queue.title)}  ${queue.items.map((each) => podTile(each, theme)).join('  ')}${more(queue, theme)}`,
          ]
        : []),
    ];
  });
}

function nodesOf({ nodes }: Refusal, density: Density, theme: Theme): string[] {
  const names = nodes.items.map((name) => `${theme.paint('bad', '✗')} ${ink(theme, undefined, name)}`);
  if (density === 'lines') return [`${names.join(' ')}${more(nodes, theme)}`];
  return row([...names.map((name) => box([name], 'border', theme)), ['', more(nodes, theme)]], 0);
}

function ranking(
  { ranking: nodes, plugins }: SchedulerCloseUp,
  width: number,
  density: Density,
  theme: Theme,
): string[] {
  const nameOf = ({ name, isWinner }: RankedNode) =>
    isWinner ? `${theme.paint('good', '✓')} ${ink(theme, 'bold', name)}` : `  ${ink(theme, undefined, name)}`;
  const nameWidth = widthOf(nodes.items.map(nameOf));
  const best = Math.max(1, ...nodes.items.map(({ total }) => total ?? 0));
  const scale = Math.max(0, width - nameWidth - 10) / best;
  const lines = nodes.items.flatMap((node) => {
    const style = node.isWinner ? 'good' : 'border';
    const score = `${barOf(node, scale, theme)} ${theme.paint(node.isWinner ? 'bold' : 'dim', String(node.total ?? ''))}`;
    if (density === 'airy' || (density === 'boxes' && node.isWinner))
      return row([box([nameOf(node)], style, theme, nameWidth), ['', score]]);
    return `  ${toWidth(nameOf(node), nameWidth)}   ${score}`;
  });
  const legend = plugins.map(({ name, about }, at) => {
    const label =
      density === 'airy'
        ? `${ink(theme, undefined, name)} ${theme.paint('dim', about)}`
        : ink(theme, 'dim', about || name);
    return `${fill(at, 2, theme)} ${label}`;
  });
  const keys =
    density === 'airy' ? legend.map((item) => toWidth(item, Math.max(cells(item), Math.floor(width / 2) - 2))) : legend;
  return [...lines, ...(nodes.more > 0 ? [`   ${more(nodes, theme)}`] : []), ...flow(keys, width)];
}

/** The ends of the parts are rounded, not their lengths, so that equal totals have equal bars. */
function barOf({ scores }: RankedNode, scale: number, theme: Theme): string {
  let sum = 0;
  return scores
    .map((score, at) => {
      const start = Math.round(sum * scale);
      sum += score;
      return fill(at, Math.round(sum * scale) - start, theme);
    })
    .join('');
}

function fill(plugin: number, length: number, theme: Theme): string {
  const [pattern, style] = fills[plugin % fills.length] ?? ['█', 'info'];
  return theme.paint(style, pattern.repeat(Math.max(0, length)));
}
