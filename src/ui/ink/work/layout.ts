/**
 * The four places of the working screen: the picture, the lesson's words, the shell, and the rows above the prompt.
 * The first two depend only on the window and the open page, never on the output or the cluster.
 */
import type { PageSize } from './pages.ts';

/** The rows of a standard terminal. */
const usualHeight = 24;

export interface ScreenSize {
  readonly width: number;
  readonly height: number;
  readonly isLarge: boolean;
}

/** In cells from the corner of the screen, without its margin. */
export interface Area {
  readonly top: number;
  readonly left: number;
  readonly width: number;
  readonly height: number;
}

export interface Layout {
  readonly picture: Area;
  readonly words: Area;
  /** The rule, the output and the tutor's remark. */
  readonly shell: Area;
  /** What Enter does. */
  readonly action: Area;
  readonly prompt: Area;
}

/** Each column of a wide window has at least the width of a standard terminal's text. */
const leastColumn = 78;
const widestColumn = 112;
/** The line between the columns, with a space on each side. */
export const dividerWidth = 3;
/** Longer lines are hard to read. */
const widestText = 100;
/** The header, the rule, what Enter does, and the prompt. */
const fixedRows = 4;
/** A multiplexer takes a row or two of a standard terminal. */
const lowestWithPicture = 22;
/** The last row of the picture's place has its controls, or else is empty. */
export const usualPictureRows = 8;
const mostPictureRows = 18;
/** The rows that the longest page leaves to the shell in a standard terminal. Below a picture, the shell can get its rows too. */
const leastShellRows = { belowPicture: 2, alone: 7 };
/** Words that do not fit lose their first rows down to this many, before the picture loses any. */
const leastWordsRows = 5;
/** The words get an empty row below them only while the shell keeps this many. */
const shellRowsAfterGap = 5;
/** The rows below a goal's aim, for its finding. */
export const findingRows = 2;
/** From this height on, the words also get an empty row above them. */
const airyFrom = 28;
/** A shell of this many rows only scrolls. */
const roomyShellRows = 15;

export function isWide({ width }: ScreenSize): boolean {
  return width - 2 >= 2 * leastColumn + dividerWidth;
}

/** @returns the widths of the picture with the words, and of the shell with the prompt */
export function columnsOf(size: ScreenSize): Record<'shell' | 'words', number> {
  const whole = size.width - 2;
  if (!isWide(size)) return { words: whole, shell: whole };
  const words = Math.min(widestColumn, Math.floor((whole - dividerWidth) / 2));
  return { words, shell: whole - dividerWidth - words };
}

export function textWidthOf(size: ScreenSize): number {
  return Math.min(columnsOf(size).words, widestText);
}

export function hasRoomForPicture({ height, width }: ScreenSize): boolean {
  return width - 2 >= leastColumn && height >= lowestWithPicture;
}

/** The picture gets half of the rows that a window has beyond the standard. A smaller window has one row, which says why it has no picture. */
export function pictureRowsOf(size: ScreenSize): number {
  if (!hasRoomForPicture(size)) return 1;
  const further = Math.max(0, size.height - usualHeight);
  return Math.min(usualPictureRows + Math.floor(further / 2), mostPictureRows);
}

function gapAboveWords({ height }: ScreenSize): number {
  return Number(height >= airyFrom);
}

/** What shares the screen with a step's text. */
interface Surroundings {
  readonly pictureRows: number;
  /** The text leaves no row to the shell, as the ending does. */
  readonly fillsScreen?: boolean;
  /** What the question or the goals take from the last page. */
  readonly taskRows: number;
}

/** It needs no cluster, so a preview can break its text at the same places. */
export function pageSizeIn(size: ScreenSize, { fillsScreen, pictureRows, taskRows }: Surroundings): Required<PageSize> {
  const least = pictureRows > 0 || size.height < lowestWithPicture ? leastShellRows.belowPicture : leastShellRows.alone;
  const further = Math.floor(Math.max(0, size.height - usualHeight) / 4);
  const below = isWide(size) ? 1 : fixedRows + (fillsScreen ? 0 : least + further);
  const room = size.height - pictureRows - gapAboveWords(size) - below;
  const rows = Math.max(2, room);
  // The shell can have the picture's rows when it needs some, so a step rather takes its last ones than a second page.
  const borrowed = pictureRows >= usualPictureRows && !fillsScreen && !isWide(size) ? least : 0;
  return { width: textWidthOf(size), rows, lastRows: taskRows === 0 ? rows : room - taskRows, borrowed };
}

/** The rows that each place asks for. */
export type Needs = Readonly<Record<'action' | 'picture' | 'prompt' | 'words', number>>;

/** The shell gets what the others leave. A long command or prompt takes rows from the shell, and from the words only in a tiny window. */
export function layoutOf(size: ScreenSize, needs: Needs, hasColumns = isWide(size)): Layout {
  const whole = size.width - 2;
  const columns = hasColumns ? columnsOf(size) : { words: whole, shell: whole };
  const action = Math.min(needs.action, size.height - 2);
  const prompt = Math.max(1, Math.min(needs.prompt, Math.floor(size.height / 2), size.height - 1 - action));
  const end = size.height - action - prompt;
  const bottom = hasColumns ? size.height : end;
  const picture = Math.min(needs.picture, Math.max(0, bottom - 1 - Math.min(needs.words, leastWordsRows)));
  const above = 1 + picture + (needs.words > 0 ? gapAboveWords(size) : 0);
  const wordsTop = Math.max(1 + picture, Math.min(above, bottom - needs.words));
  const words = Math.min(needs.words, bottom - wordsTop);
  const hasGapBelow = words > 0 && size.height - wordsTop - words >= fixedRows + shellRowsAfterGap;
  const shellTop = hasColumns ? 1 : Math.min(end, wordsTop + words + Number(hasGapBelow));
  const left = { left: 0, width: columns.words };
  const right = { left: whole - columns.shell, width: columns.shell };
  return {
    picture: { ...left, top: 1, height: picture },
    words: { ...left, top: wordsTop, height: words },
    shell: { ...right, top: shellTop, height: end - shellTop },
    action: { ...right, top: end, height: action },
    prompt: { ...right, top: end + action, height: prompt },
  };
}

export type Away = 'picture' | 'text' | undefined;

/**
 * A low shell gets the picture's rows for a long output. Without a picture, only a text that fills the screen, such as a ticket, gives way.
 * @returns undefined if the output only scrolls
 */
export function givingWayIn({ picture, shell }: Layout): Away {
  const rows = shell.height - 1;
  if (shell.left > 0 || rows >= roomyShellRows) return undefined;
  if (picture.height >= usualPictureRows) return 'picture';
  return rows < shellRowsAfterGap ? 'text' : undefined;
}
