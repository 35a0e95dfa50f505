/** The sizes of the working screen's parts. The components lay out with them, and a click is found with them. */

import type { LessonView } from '../../tutor/modes/lesson/view/step-view.ts';
import { sceneSize } from '../scene/sheet.ts';

/** The rows of a standard terminal. The text and the scene share any rows beyond these. */
export const usualHeight = 24;

export interface ScreenSize {
  readonly width: number;
  readonly height: number;
  readonly isLarge: boolean;
}

/** The rows that each part would like to have. */
export interface Needs {
  readonly text: number;
  /** The heights to which the text can fold, descending: from all its rows that are not empty, to only its task. */
  readonly foldedTexts: readonly number[];
  /** The page was laid out without room for the scene. */
  readonly isTextAlone: boolean;
  /** Of the whole scene, and of its short form. */
  readonly scene: number;
  readonly sceneRow: number;
  /** Of the whole scene without the empty rows at its end: now, and when the output was printed. */
  readonly drawnScene: number;
  readonly sceneAtOutput: number;
  /** Rows below the whole scene that it gets only if neither the text nor the latest output needs them. */
  readonly belowScene?: number;
  /** The scene keeps its size, even if the text must fold to its task. */
  readonly isSceneFirst: boolean;
  /** The same, as long as the latest output fits below the scene. */
  readonly isSceneBeforeText?: boolean;
  /** Of the latest output, and of what to do now. Each counts the rule above it. */
  readonly output: number;
  readonly toDo: number;
  readonly prompt: number;
}

/**
 * `stacked`: the text stands above the scene. `folded`: the same, but the text and what to do now give rows to the output.
 * `wide`: the text and the scene stand side by side. `zoomed`: the output begins below the header.
 */
export type Shape = 'folded' | 'stacked' | 'wide' | 'zoomed';

/** From top to bottom: the header, the band, the output, what to do now, and the prompt. All widths are without the margins. */
export interface Layout {
  readonly shape: Shape;
  readonly width: number;
  /** Rows of the band, which holds the text and the scene. */
  readonly band: number;
  readonly text: Area;
  readonly scene: Area;
  /** A vertical line stands between the text and the scene. */
  readonly isDivided: boolean;
  /** Some words of the open page are out of sight. */
  readonly isTextCut: boolean;
  /** These two count the rule above them. */
  readonly output: number;
  readonly toDo: number;
  readonly prompt: number;
}

/** A place in the band. */
export interface Area {
  readonly top: number;
  readonly left: number;
  readonly rows: number;
}

type Band = Pick<Layout, 'band' | 'isDivided' | 'scene' | 'text'>;

/** The rows that the band can have at most, and those that the latest output leaves to it, which may be fewer than none. */
interface Room {
  readonly most: number;
  readonly left: number;
}

/** The band grows beyond `rows` for a longer text or a higher scene. */
export const wideBand = { rows: 10, textWidth: 48, divider: 49, sceneLeft: 51 };
const wideFrom = { width: 120, height: 32 };
const mechanismBesideFrom = 150;
/** A lower screen has no empty rows between its parts. */
const spaciousFrom = 20;
/** The rule and one row. */
const leastOutput = 2;
/** A page without room for the scene shows it only if the output keeps this many rows more. */
const roomyOutput = 4;
const nowhere: Area = { top: 0, left: 0, rows: 0 };

/** Large print needs the rows for the text's empty lines, so it is always stacked. */
export function isWide({ width, height, isLarge }: ScreenSize): boolean {
  return width >= wideFrom.width && height >= wideFrom.height && !isLarge;
}

/** A mechanism shows more with each column, so it stands beside the text only where that leaves it enough. */
export function isSideBySide({
  lesson,
  state,
}: {
  readonly lesson: Pick<LessonView, 'hasMechanism'> | undefined;
  readonly state: ScreenSize;
}): boolean {
  return isWide(state) && (!lesson?.hasMechanism || state.width >= mechanismBesideFrom);
}

export function fitsScene({ width }: ScreenSize): boolean {
  return width - 2 >= sceneSize.width;
}

/** The to-do rows and the prompt get their room first. The output gets the rows that the band leaves. */
export function layoutOf(size: ScreenSize, shape: Shape, needs: Needs): Layout {
  const below = size.height - 1;
  const toDo = Math.min(needs.toDo, below - 1);
  const prompt = Math.min(needs.prompt, Math.max(1, Math.min(Math.ceil(below / 2), below - toDo)));
  const room = below - toDo - prompt;
  const most = Math.max(0, room - leastOutput);
  // A line that grows while it is typed scrolls the output, and folds nothing.
  const band = bandOf(size, shape, needs, { most, left: Math.min(most, room + prompt - 1 - needs.output) });
  const isTextCut = shape !== 'zoomed' && band.text.rows < (needs.foldedTexts[0] ?? 0);
  return { shape, width: size.width - 2, ...band, isTextCut, output: room - band.band, toDo, prompt };
}

function bandOf(size: ScreenSize, shape: Shape, needs: Needs, room: Room): Band {
  if (shape === 'zoomed') return { band: 0, text: nowhere, scene: nowhere, isDivided: false };
  return shape === 'wide' ? sideBySide(needs, room) : stacked(size, needs, room);
}

/** @returns the most rows of text that fit; those of its task even if they do not */
function textIn(rows: number, { foldedTexts, text }: Needs): number {
  return [text, ...foldedTexts].find((height) => height <= rows) ?? foldedTexts.at(-1) ?? 0;
}

/** The output takes only the band's empty rows, and those by which a long text has made it grow. */
function sideBySide(needs: Needs, { left, most }: Room): Band {
  const isDivided = !needs.isTextAlone;
  const [beside, below] = isDivided ? [needs.scene, 0] : [0, needs.sceneRow];
  const least = Math.max(beside, textIn(wideBand.rows, needs) + below);
  const tallest = beside + (isDivided ? (needs.belowScene ?? 0) : 0);
  const usual = Math.max(wideBand.rows, tallest, needs.text + below);
  const band = Math.min(most, usual, Math.max(least, left));
  const placed = (rows: number, left: number): Area => ({
    top: Number(band === usual && rows + below < band),
    left,
    rows: Math.min(rows, band - below),
  });
  const scene = isDivided ? placed(tallest, wideBand.sceneLeft) : { top: band - below, left: 0, rows: below };
  return { band, text: placed(textIn(band - below, needs), 0), scene, isDivided };
}

/** The output takes the empty rows first, then all but one row of the scene, and then the text around the task. */
function stacked(size: ScreenSize, needs: Needs, room: Room): Band {
  const { left, most } = room;
  const isWhole = keepsWholeScene(size, needs, room);
  const leastScene = isWhole ? needs.drawnScene : needs.sceneRow;
  const dense = needs.foldedTexts[0] ?? 0;
  // Only the output and a scene that comes first may take words of the text.
  const keepsWords = isWhole ? !needs.isSceneFirst && !needs.isSceneBeforeText : left === most;
  const text = Math.min(most, Math.max(textIn(left - leastScene, needs), keepsWords ? dense : 0));
  const tallest = needs.scene + (needs.belowScene ?? 0);
  const scene = Math.min(most - text, isWhole ? Math.max(leastScene, Math.min(tallest, left - text)) : leastScene);
  const isFolded = text < needs.text || (!isWhole && keepsWholeScene(size, needs, { most, left: most }));
  // Spare rows go to the output, the gap between text and scene, the output again, and the gap below the header.
  const spare = size.height >= spaciousFrom && !isFolded ? most - text - scene : 0;
  const between = Number(text > 0 && scene > 0 && spare >= 2 && text + scene < left);
  const top = Number(text + scene > 0 && spare >= 3 + between && text + between + scene < left);
  return {
    band: top + text + between + scene,
    text: { top, left: 0, rows: text },
    scene: { top: top + text + between, left: 0, rows: scene },
    isDivided: false,
  };
}

function keepsWholeScene(size: ScreenSize, needs: Needs, { left, most }: Room): boolean {
  if (needs.scene <= 1 || !fitsScene(size)) return false;
  if (needs.isSceneFirst) return textIn(0, needs) + needs.drawnScene <= most;
  if (needs.isSceneBeforeText) return textIn(0, needs) + needs.drawnScene <= left;
  const text = needs.foldedTexts[0] ?? 0;
  const reserve = needs.isTextAlone && !isWide(size) ? needs.text - text + roomyOutput : 0;
  // A scene that gains or loses a row later must not flip between its two sizes.
  return text + needs.scene + reserve <= most && text + needs.sceneAtOutput <= left;
}
