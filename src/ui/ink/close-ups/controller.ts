/** Draws a controller's sum of wanted minus found, the pods of each set, and its last actions. */
import type { ControllerCloseUp, PodSet } from '../../tutor/close-ups/controller/data.ts';
import { cells, ends, toWidth, wrap } from '../../tutor/line.ts';
import type { PaneSize } from '../parts/pane.ts';
import { healthStyle, type Theme } from '../theme.ts';
import { box, firstFitting, flow, ink, more, podGlyph, podTile, row, widthOf } from './shapes.ts';

/** How much a pod shows: its name above its state, its name, or only its glyph. */
type Tiles = 'states' | 'names' | 'glyphs';

const layouts: readonly (readonly [Tiles, isBoxed: boolean])[] = [
  ['states', true],
  ['states', false],
  ['names', false],
  ['glyphs', false],
];

export function drawController(controller: ControllerCloseUp, { width, height }: PaneSize, theme: Theme): string[] {
  const { sum, sets, actions } = controller;
  if (sum.length === 0) return [];
  const top = firstFitting(layouts, height - (actions.length > 0 ? 3 : 0), ([tiles, isBoxed]) => [
    ...sumLines(controller, isBoxed && width >= 60, theme),
    ...sets.flatMap((set, at) => [...(at === 0 || isBoxed ? [''] : []), ...setLines(set, tiles, width, theme)]),
  ]);
  return [...top, ...actionLines(controller, { width, height: height - top.length }, theme)];
}

function sumLines({ sum }: ControllerCloseUp, isBoxed: boolean, theme: Theme): string[] {
  const terms = sum.flatMap(({ count, health, text }, at) => {
    const style = health === 'unrevealed' ? undefined : healthStyle[health];
    const term = `${theme.paint('bold', ink(theme, style, String(count)))} ${ink(theme, style, text)}`;
    const sign = ['-', '='][at] ?? '';
    return isBoxed ? [box([` ${term} `], style ?? 'border', theme), ['', sign]] : [[term], [sign]];
  });
  return row(terms, 2);
}

function setLines({ name, about, count, isOld, pods }: PodSet, tiles: Tiles, width: number, theme: Theme): string[] {
  const title = `${ink(theme, isOld ? undefined : 'bold', name)}  ${ink(theme, 'dim', about)}`;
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
      blocks.slice(at * perRow, (at + 1) * perRow),
    );
    return [
      ...rows.flatMap((each) =>
        row(
          each.map((lines) => lines.map((line) => toWidth(line, column))),
          2,
        ),
      ),
      ...rest,
    ];
  };
  const stem = theme.paint(isOld ? 'border' : 'info', '▌');
  return [ends(title, count, Math.min(width - 2, Math.max(70, cells(title) + cells(count) + 2))), ...body()].map(
    (line) => `${stem} ${line}`,
  );
}

function actionLines(
  { actions, actionsTitle }: ControllerCloseUp,
  { width, height }: PaneSize,
  theme: Theme,
): string[] {
  if (actions.length === 0) return [];
  const whenWidth = widthOf(actions.map(({ when }) => when));
  const lines = actions.flatMap(({ health, text, when }, at) => {
    const safe = ink(theme, undefined, text);
    const isFailure = health === 'broken';
    return (isFailure && at === 0 ? wrap(safe, width - whenWidth - 4) : [safe]).map((line, y) => {
      const start =
        y === 0
          ? `${theme.paint('dim', when.padStart(whenWidth))}  ${theme.paint(healthStyle[health], isFailure ? '✗' : '✓')}`
          : '';
      return `${toWidth(start, whenWidth + 3)} ${ink(theme, isFailure ? 'bad' : at > 0 ? 'dim' : undefined, line)}`;
    });
  });
  return ['', theme.paint('bold', actionsTitle), ...lines.slice(0, Math.max(1, height - 2))];
}
