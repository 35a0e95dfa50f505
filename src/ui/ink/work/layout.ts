/** The sizes of the working screen's parts. The components lay out with them, and a click is found with them. */
import { sceneSize } from '../scene/draw-scene.ts';

export interface ScreenSize {
  readonly width: number;
  readonly height: number;
  readonly isLarge: boolean;
}

/** The rows that each part would like to have. */
export interface Needs {
  readonly text: number;
  /** The page was laid out without room for the scene. */
  readonly isTextAlone: boolean;
  /** Of the whole scene, and of its short form. */
  readonly scene: number;
  readonly sceneRow: number;
  /** The scene keeps its size, even if the text must go. */
  readonly isSceneFirst: boolean;
  /** With the rule above it. */
  readonly toDo: number;
  readonly prompt: number;
}

/** `folded`: the output begins below the header. `stacked`: the text stands above the scene. `wide`: they stand side by side. */
export type Shape = 'folded' | 'stacked' | 'wide';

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

export const wideBand = { rows: 10, textWidth: 48, divider: 49, sceneLeft: 51 };
const wideFrom = { width: 120, height: 32 };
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

export function fitsScene({ width }: ScreenSize): boolean {
  return width - 2 >= sceneSize.width;
}

/** The to-do rows and the prompt get their room first. The output gets the rows that the band leaves. */
export function layoutOf(size: ScreenSize, shape: Shape, needs: Needs): Layout {
  const below = size.height - 1;
  const toDo = Math.min(needs.toDo, below - 1);
  const prompt = Math.min(needs.prompt, Math.max(1, Math.min(Math.ceil(below / 2), below - toDo)));
  const room = below - toDo - prompt;
  const band = bandOf(size, shape, needs, Math.max(0, room - leastOutput));
  return { shape, width: size.width - 2, ...band, output: room - band.band, toDo, prompt };
}

function bandOf(size: ScreenSize, shape: Shape, needs: Needs, room: number): Band {
  if (shape === 'folded') return { band: 0, text: nowhere, scene: nowhere, isDivided: false };
  return shape === 'wide' ? sideBySide(needs, Math.min(wideBand.rows, room)) : stacked(size, needs, room);
}

function sideBySide(needs: Needs, band: number): Band {
  const placed = (rows: number, left: number): Area => ({ top: Number(rows < band), left, rows: Math.min(rows, band) });
  const text = placed(needs.isTextAlone && needs.isSceneFirst ? 0 : needs.text, 0);
  if (!needs.isTextAlone || needs.isSceneFirst)
    return { band, text, scene: placed(needs.scene, wideBand.sceneLeft), isDivided: true };
  const rows = text.top + text.rows < band ? needs.sceneRow : 0;
  return { band, text, scene: { top: band - rows, left: 0, rows }, isDivided: false };
}

function stacked(size: ScreenSize, needs: Needs, room: number): Band {
  const whole = needs.scene > 1 && fitsScene(size) ? needs.scene : Number.POSITIVE_INFINITY;
  const isTextDropped = needs.isSceneFirst && needs.text + whole > room && whole <= room;
  const text = isTextDropped ? 0 : Math.min(needs.text, room);
  const reserve = needs.isTextAlone && !needs.isSceneFirst ? roomyOutput : 0;
  const scene = text + whole + reserve <= room ? whole : Math.min(needs.sceneRow, room - text);
  // Spare rows go to the output, the gap between text and scene, the output again, and the gap below the header.
  const spare = size.height >= spaciousFrom ? room - text - scene : 0;
  const between = Number(text > 0 && scene > 0 && spare >= 2);
  const top = Number(text + scene > 0 && spare >= 3 + between);
  return {
    band: top + text + between + scene,
    text: { top, left: 0, rows: text },
    scene: { top: top + text + between, left: 0, rows: scene },
    isDivided: false,
  };
}
