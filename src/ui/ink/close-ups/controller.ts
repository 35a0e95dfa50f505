/** Draws a controller's loop, the pods of each set, and its last actions. */
import type { ControllerCloseUp, PodSet } from '../../pictures/close-ups/controller/data.ts';
import { cells, ends, toWidth, wrap } from '../../words/line.ts';
import type { PaneSize } from '../pane.ts';
import { healthStyle, type Theme } from '../theme.ts';
import { drawLoop } from './controller-loop.ts';
import { firstFitting, flow, ink, more, podGlyph, podTile, widthOf } from './shapes.ts';

/** How much a pod shows: its name above its state, its name, only its glyph, or its glyph in the row of its set. */
const layouts = ['states', 'names', 'glyphs', 'inline'] as const;
type Tiles = (typeof layouts)[number];

export function drawController(controller: ControllerCloseUp, { width, height }: PaneSize, theme: Theme): string[] {
  const loop = [...drawLoop(controller.loop, width, height > 14, theme), ''];
  const forSets = height - loop.length - (controller.actions.length > 0 ? 3 : 0);
  const top = [...loop, ...setsLines(controller, { width, height: Math.max(2, forSets) }, theme)];
  return [...top, ...actionLines(controller, { width, height: height - top.length }, theme)];
}

export function setsLines({ sets }: ControllerCloseUp, { width, height }: PaneSize, theme: Theme): string[] {
  return firstFitting(layouts, height, (tiles) => sets.flatMap((set) => setLines(set, tiles, width, theme)));
}

function setLines({ name, about, count, isOld, pods }: PodSet, tiles: Tiles, width: number, theme: Theme): string[] {
  const titleBeside = (right: string) => {
    const short = ink(theme, isOld ? undefined : 'bold', name);
    const long = `${short}  ${ink(theme, 'dim', about)}`;
    const needed = cells(long) + cells(right) + 2;
    return ends(needed <= width - 2 ? long : short, right, Math.min(width - 2, Math.max(70, needed)));
  };
  const rest = pods.more > 0 ? [more(pods, theme).trim()] : [];
  const body = () => {
    if (tiles === 'glyphs') return flow([...pods.items.map((pod) => podGlyph(pod, theme)), ...rest], width - 2, 1);
    const blocks = pods.items.map((pod) => [
      podTile(pod, theme),
      ...(tiles === 'states' ? [`  ${ink(theme, pod.health === 'broken' ? 'bad' : 'dim', pod.state)}`] : []),
    ]);
    const column = Math.max(9, ...blocks.map(widthOf));
    const perRow = Math.max(1, Math.floor(width / (column + 2)));
    const rows = Array.from({ length: Math.ceil(blocks.length / perRow) }, (_, at) =>
      sideBySide(blocks.slice(at * perRow, (at + 1) * perRow), column),
    );
    return [...rows.flat(), ...rest];
  };
  const stem = theme.paint(isOld ? 'border' : 'info', '▌');
  if (tiles === 'inline') {
    const signs = pods.items.length > 12 ? count : pods.items.map((pod) => podGlyph(pod, theme)).join('');
    return [`${stem} ${titleBeside(signs)}`];
  }
  return [titleBeside(count), ...body()].map((line) => `${stem} ${line}`);
}

/** @param blocks  equally high */
function sideBySide(blocks: readonly (readonly string[])[], column: number): string[] {
  const cellsAt = (y: number) => blocks.map((lines) => toWidth(lines[y] ?? '', column));
  return (blocks[0] ?? []).map((_, y) => cellsAt(y).join('  ').trimEnd());
}

export function actionLines(
  { actions, actionsTitle }: ControllerCloseUp,
  { width, height }: PaneSize,
  theme: Theme,
): string[] {
  if (actions.length === 0) return [];
  const whenWidth = widthOf(actions.map(({ when }) => when));
  const rows = Math.max(1, height - 2);
  const wrapped = (text: string) =>
    wrap(text, width - whenWidth - 6).map((line, y, all) => (y === rows - 1 && all.length > rows ? `${line} …` : line));
  const lines = actions.flatMap(({ health, text, when }, at) => {
    const safe = ink(theme, undefined, text);
    const isFailure = health === 'broken';
    return (isFailure && at === 0 ? wrapped(safe) : [safe]).map((line, y) => {
      const start =
        y === 0
          ? `${theme.paint('dim', when.padStart(whenWidth))}  ${theme.paint(healthStyle[health], isFailure ? '✗' : '✓')}`
          : '';
      return `${toWidth(start, whenWidth + 3)} ${ink(theme, isFailure ? 'bad' : at > 0 ? 'dim' : undefined, line)}`;
    });
  });
  return ['', theme.paint('bold', actionsTitle), ...lines.slice(0, rows)];
}
