/** Draws a controller's loop as a ring: the stations on its upper wire, and the API server on the way back. */
import { type Cell, isWriteLit, type Loop } from '../../pictures/close-ups/controller/data.ts';
import { cells, clip, ends, toWidth } from '../../words/line.ts';
import { healthStyle, type Theme } from '../theme.ts';
import { ink, podGlyph } from './shapes.ts';

/** Where each station ends in a ring of 66 cells, and how far that end moves for each further cell. */
const stationEnds = [
  [12, 0.17],
  [23, 0.33],
  [36, 0.42],
  [49, 0.83],
  [62, 1],
] as const;

/** @returns five rows, or six with the captions */
export function drawLoop(loop: Loop, width: number, hasCaptions: boolean, theme: Theme): string[] {
  const { stations, isHalted, lit } = loop;
  const edges = stationEnds.map(([end, share]) => end + Math.round(share * (width - 66)));
  const widths = edges.map((edge, at) => Math.max(1, edge - (edges[at - 1] ?? 0)));
  const side = theme.paint('border', isHalted ? '┆' : '│');
  const inside = (line: readonly (Cell | undefined)[]) => {
    const texts = widths.map((room, at) => {
      const text = painted(line[at], at === widths.length - 1 ? room : room - 1, theme);
      return toWidth(stations[at]?.id === lit ? theme.paint('bold', text) : text, room);
    });
    return `${side}  ${texts.join('')}${side}`;
  };
  return [
    titleOf(loop, width, theme),
    upperWire(loop, widths, theme),
    ...(hasCaptions ? [inside(stations.map(({ caption }) => ({ health: 'off', texts: [caption] })))] : []),
    ...[0, 1].map((row) => inside(stations.map(({ lines }) => lines[row]))),
    lowerWire(loop, width, theme),
  ];
}

/** The longest text that fits, or none. */
function painted(cell: Cell | undefined, width: number, theme: Theme): string {
  const text = cell?.texts.find((each) => cells(ink(theme, undefined, each)) <= width) ?? '';
  return ink(theme, !cell || cell.health === 'unrevealed' ? undefined : healthStyle[cell.health], text);
}

function titleOf({ controller, subject, status }: Loop, width: number, theme: Theme): string {
  const room = width - cells(controller) - 5;
  const right = painted(status, room, theme);
  // A fixed room for the status keeps the subject as it is while the seconds count up.
  const about = painted(subject, room - Math.max(cells(right), Math.min(26, room - 10)), theme);
  return ends([theme.paint('bold', controller), about].filter(Boolean).join(theme.paint('dim', ' · ')), right, width);
}

function wire({ isHalted }: Loop, length: number, isLit: boolean): string {
  return (isLit ? '━' : isHalted ? '╌' : '─').repeat(Math.max(0, length));
}

function upperWire(loop: Loop, widths: readonly number[], theme: Theme): string {
  const { stations, lit } = loop;
  const pieces = stations.map(({ id, label }, at) => {
    const next = stations[at + 1];
    const isLit = next ? lit === next.id : isWriteLit(loop);
    const line = wire(loop, (widths[at] ?? 0) - cells(label) - (next ? 3 : 1), isLit);
    const name = theme.paint(id === lit ? 'notice' : 'bold', ` ${label} `);
    return `${name}${theme.paint(isLit ? 'info' : 'border', `${line}${next ? '▸' : '╮'}`)}`;
  });
  return `${theme.paint(lit === 'watch' ? 'info' : 'border', '╭▸')}${pieces.join('')}`;
}

function lowerWire(loop: Loop, width: number, theme: Theme): string {
  const { api, lit } = loop;
  const pods = loop.pods.more > 0 ? [] : loop.pods.items;
  const room = width - 7;
  const text = painted(api, room, theme) || clip(painted(api, Number.POSITIVE_INFINITY, theme), room);
  const signs =
    pods.length > 0 && cells(text) + pods.length < room ? `${pods.map((pod) => podGlyph(pod, theme)).join('')} ` : '';
  const label = `${lit === 'api' ? theme.paint('selected', ` ${text} `) : ` ${text} `}${signs}`;
  const left = theme.paint(lit === 'watch' ? 'info' : 'border', `╰${wire(loop, 1, lit === 'watch')}`);
  const right = `◂${wire(loop, width - cells(label) - 4, isWriteLit(loop))}╯`;
  return `${left}${label}${theme.paint(isWriteLit(loop) ? 'info' : 'border', right)}`;
}
