/** The sizes of the working screen's parts. The components lay out with them, and a click is found with them. */

/** The rows of a standard terminal. */
export const usualHeight = 24;

export interface ScreenSize {
  readonly width: number;
  readonly height: number;
  readonly isLarge: boolean;
}

/** The rows that each part would like to have. Those of the output and of what to do now count the rule above them. */
export interface Needs {
  readonly isSideBySide: boolean;
  /** The heights that the text can have, descending: whole, without its empty rows, and so on down to its task. */
  readonly text: readonly [whole: number, dense: number, ...folded: number[]];
  readonly scene: SceneNeeds;
  /** `share` is set aside when the step opens. `latest` must be in sight, and `all` is shown where rows would stay empty. */
  readonly output: Readonly<Record<'all' | 'latest' | 'share', number>>;
  /** The scene's room follows from `planned`, so that a message or a long finding does not resize the scene. */
  readonly toDo: Readonly<Record<'now' | 'planned', number>>;
  readonly prompt: number;
}

export interface SceneNeeds {
  /** @returns the rows that the scene fills in a room of this height */
  readonly rowsIn: (room: number) => number;
  /** It takes up to this many rows even from the output's share, while no output needs them. */
  readonly wanted: number;
  /** It keeps this many rows even if the text must fold, and the output does not fit. */
  readonly kept: number;
}

/** From top to bottom: the header, the band, the output, what to do now, and the prompt. All widths are without the margins. */
export interface Layout {
  readonly width: number;
  /** Rows of the band, which holds the text and the scene. */
  readonly band: number;
  readonly text: Area;
  /** `room` is the height for which the scene is drawn. The output may cover the rows that it leaves empty. */
  readonly scene: Area & { readonly room: number };
  /** The part that has given rows to the output. The text does so only after the scene. */
  readonly cut: 'scene' | 'text' | undefined;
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

/** The rows of the band's parts. The first gap is below the header, and the second between the text and the scene. */
interface Band {
  readonly text: number;
  readonly scene: number;
  readonly sceneRoom: number;
  readonly gaps: number;
}

/** The text has the width that it has in a standard terminal. */
export const sideBySide = { textWidth: 78, divider: 79, sceneLeft: 81 };
/** A close-up shows more with each column up to this width. */
const mechanismWidth = 104;
const highFrom = 30;
const headerAndPrompt = 2;
/** The rule and one row. */
const leastOutput = 2;
/** Each gap is made only if the scene keeps this many rows, or those that it wants. */
const sceneRowsAfterGap = { usual: [7, 9], high: [5, 8] };

export const noScene: SceneNeeds = { rowsIn: () => 0, wanted: 0, kept: 0 };

export function fitsSideBySide({ width }: ScreenSize, hasMechanism = false): boolean {
  return width - 2 - sideBySide.sceneLeft >= (hasMechanism ? mechanismWidth : sideBySide.textWidth);
}

export function isHigh({ height }: ScreenSize): boolean {
  return height >= highFrom;
}

/** @returns the rows that are set aside for output, without its rule: five in a standard terminal, and a third of a higher one */
export function outputShareOf({ height }: ScreenSize): number {
  const usual = Math.round(Math.min(height, usualHeight) / 5);
  return Math.max(usual, Math.min(usual + height - usualHeight, Math.round(height / 3)));
}

/** What to do now and the prompt get their rows first, then the band, and the output gets the rest. */
export function layoutOf(size: ScreenSize, needs: Needs): Layout {
  const below = size.height - 1;
  const toDo = Math.min(needs.toDo.now, below - 1);
  const prompt = Math.min(needs.prompt, Math.max(1, Math.min(Math.ceil(below / 2), below - toDo)));
  const room = below - toDo - prompt;
  const most = Math.max(0, room - leastOutput);
  // A line that grows while it is typed scrolls the output, and resizes nothing.
  const left = Math.min(most, below - toDo - 1 - needs.output.latest);
  const planned = plannedBand(size, needs);
  const band = heightOf(planned, needs) <= left ? planned : shrunkBand(planned, needs, left, most);
  // The rule stays below the scene's room, so that a growing scene moves no output.
  const reserved = band === planned && band.scene > 0 ? below - needs.toDo.planned - 1 - needs.output.share : 0;
  const rows = Math.max(heightOf(band, needs), Math.min(reserved, left, room - needs.output.all));
  const between = Number(!needs.isSideBySide && band.text > 0 && band.scene > 0 && band.gaps > 0);
  const top = band.gaps - between;
  const place = needs.isSideBySide ? { top, left: sideBySide.sceneLeft } : { top: band.gaps + band.text, left: 0 };
  return {
    width: size.width - 2,
    band: rows,
    text: { top, left: 0, rows: band.text },
    scene: { ...place, rows: band.scene, room: band.sceneRoom },
    cut: band.text < needs.text[1] ? 'text' : band.sceneRoom < planned.scene ? 'scene' : undefined,
    output: room - rows,
    toDo,
    prompt,
  };
}

function heightOf({ gaps, scene, text }: Band, { isSideBySide }: Needs): number {
  return gaps + (isSideBySide ? Math.max(text, scene) : text + scene);
}

/** The band when the step opens. */
function plannedBand(size: ScreenSize, { isSideBySide, output, scene, text: [text], toDo }: Needs): Band {
  const beside = size.height - headerAndPrompt - toDo.planned - (isSideBySide ? 0 : text);
  const afterGaps = sceneRowsAfterGap[isHigh(size) ? 'high' : 'usual'].slice(0, isSideBySide || text === 0 ? 1 : 2);
  const wanted = scene.wanted + (scene.wanted > 0 && isHigh(size) ? afterGaps.length : 0);
  const free = Math.max(beside - output.share, Math.min(wanted, beside - leastOutput - 1), scene.kept, 1);
  const sceneGaps = afterGaps.filter((least, gap) => free - gap > Math.max(scene.wanted || least, scene.kept)).length;
  const rows = scene.rowsIn(free - sceneGaps);
  const gaps = rows > 0 ? sceneGaps : Number(text > 0 && beside > output.share);
  return { text, scene: rows, sceneRoom: free - sceneGaps, gaps };
}

/**
 * The output takes the empty rows first, then the scene's, and then the text around the task.
 * @param left  the rows that the latest output leaves to the band, which may be fewer than none
 * @param most  the rows that the band can have at all
 */
function shrunkBand(planned: Band, needs: Needs, left: number, most: number): Band {
  const { isSideBySide, scene, text: heights } = needs;
  const gaps = left - heightOf({ ...planned, gaps: 0 }, needs);
  if (gaps >= 0) return { ...planned, gaps };
  const [dense, task] = [heights[1], Math.min(...heights)];
  const above = (rows: number) => (isSideBySide ? 0 : rows);
  // In a tiny window the scene's last row is worth less than a line of text.
  const kept = Math.min(scene.kept, most - above(scene.kept > 1 ? task : dense));
  const besideTask = isSideBySide ? Math.min(task, most) : 0;
  const sceneRoom = Math.max(0, Math.min(planned.sceneRoom, Math.max(kept, left - above(dense), besideTask)));
  const rows = sceneRoom > 0 ? scene.rowsIn(sceneRoom) : 0;
  const textRoom = isSideBySide ? Math.max(left, rows) : left - rows;
  const text = Math.min(heights.find((height) => height <= textRoom) ?? task, most - above(rows));
  return { text, scene: rows, sceneRoom, gaps: 0 };
}
