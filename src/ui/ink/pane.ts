/** Draws a box with a title around lines. */
import { block, cells, clip } from '../words/line.ts';
import type { Theme } from './theme.ts';

export interface PaneSize {
  readonly width: number;
  readonly height: number;
}

export interface PaneFrame extends PaneSize {
  readonly title: string;
  readonly isFocused?: boolean;
}

export interface PaneView extends PaneFrame {
  /** Short text at the right end of the top border. */
  readonly remark?: string;
  readonly lines: readonly string[];
}

/** @returns the inner size of a pane: without the border and a column of padding on each side */
export function inside(width: number, height: number): PaneSize {
  return { width: Math.max(0, width - 4), height: Math.max(0, height - 2) };
}

/** @returns the inner size of a pane that fills the screen between its header and its footer */
export function screenRoom(screen: PaneSize): PaneSize {
  return inside(screen.width, screen.height - 2);
}

/** @returns the pane from this line on, with a mark if more follows */
export function scrolled(pane: PaneView, top: number): PaneView {
  const { height } = inside(pane.width, pane.height);
  const first = Math.max(0, Math.min(top, pane.lines.length - height));
  const below = pane.lines.length - first - height;
  return { ...pane, lines: pane.lines.slice(first, first + height), remark: below > 0 ? `↓ ${below}` : '' };
}

/** Draws the pane without Ink's boxes. @returns exactly `height` lines of `width` cells */
export function plainPane({ lines, ...frame }: PaneView, theme: Theme): string[] {
  const { width, height, isFocused = false } = frame;
  const border = borderPainter(theme, isFocused);
  const room = inside(width, height);
  const [left, right] = [border('│ '), border(' │')];
  return [
    titleBorder(frame, theme),
    ...block(lines, room.width, room.height).map((line) => `${left}${line}${right}`),
    bottomBorder(width, isFocused, theme),
  ].slice(0, height);
}

export function borderPainter({ paint }: Theme, isFocused: boolean): (characters: string) => string {
  return (characters) => paint(isFocused ? 'borderFocused' : 'border', characters);
}

export function bottomBorder(width: number, isFocused: boolean, theme: Theme): string {
  return borderPainter(theme, isFocused)(`╰${'─'.repeat(Math.max(0, width - 2))}╯`);
}

/** @returns the top border with the title and the remark */
export function titleBorder(frame: Omit<PaneView, 'lines'>, theme: Theme): string {
  const { width, isFocused = false, remark = '' } = frame;
  const border = borderPainter(theme, isFocused);
  const title = clip(frame.title, width - 6);
  const painted = theme.paint(isFocused ? 'heading' : 'bold', title);
  const room = width - 6 - cells(title);
  const hasRemark = remark !== '' && room >= cells(remark) + 4;
  const line = '─'.repeat(Math.max(0, hasRemark ? room - cells(remark) - 3 : room));
  const end = hasRemark ? `${border(`${line} `)}${theme.paint('dim', remark)}${border(' ─')}` : border(line);
  return `${border('╭─')} ${painted} ${end}${border('─╮')}`;
}
