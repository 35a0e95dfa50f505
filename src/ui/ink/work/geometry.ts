/** The sizes of the work screen's panes that follow from the size of the terminal alone, so that no page breaks anew while the learner works. */
import type { TerminalModel } from '../terminal-model.ts';

/** Longer lines are hard to read. */
const widestText = 100;
/** The header, the footer, two rules and the prompt. */
const fixedRows = 5;

export interface Geometry {
  /** Widths without the margins. */
  readonly textWidth: number;
  readonly mainWidth: number;
  /** The picture keeps these rows, however long the output is. */
  readonly pictureRows: number;
  /** Empty rows between the text and the picture below it. */
  readonly gap: number;
  /** Rows for the text, which shares them with the output and the pinned rows. */
  readonly roomForText: number;
}

export function geometryOf({ policy, state }: Pick<TerminalModel, 'policy' | 'state'>): Geometry {
  const { width, height, isZoomed } = state;
  const pictureRows = policy.hasScene ? pictureRowsFor(height) : 0;
  const gap = height >= 22 && pictureRows > 0 && !isZoomed ? 1 : 0;
  return {
    textWidth: Math.min(width - 2, widestText),
    mainWidth: width - 2,
    pictureRows,
    gap,
    roomForText: height - fixedRows - pictureRows - gap,
  };
}

function pictureRowsFor(height: number): number {
  const [, rows = 0] =
    [
      [50, 10],
      [36, 6],
      [28, 3],
      [20, 2],
      [14, 1],
    ].find(([from = 0]) => height >= from) ?? [];
  return rows;
}
