/** Folds a list. Only one group is open at each depth, so that a list stays about as long as a screen. */
import type { Choice, ListRow } from './row.ts';

/** The index of a row in its list or its group, after those of the groups around it. */
export type RowPath = readonly number[];

export interface VisibleRow {
  readonly row: ListRow;
  readonly path: RowPath;
  readonly isUnfolded: boolean;
}

/** @param unfolded  the path of the innermost open group */
export function visibleRows(rows: readonly ListRow[], unfolded: RowPath, above: RowPath = []): VisibleRow[] {
  return rows.flatMap((row, index) => {
    const path = [...above, index];
    const isUnfolded = row.kind === 'group' && unfolded[above.length] === index;
    return [{ row, path, isUnfolded }, ...(isUnfolded ? visibleRows(row.rows, unfolded, path) : [])];
  });
}

/** @returns the path of the first wanted row, also inside a group */
export function pathTo(rows: readonly ListRow[], isWanted: (row: Choice) => boolean): RowPath | undefined {
  for (const [index, row] of rows.entries()) {
    const inside = row.kind === 'group' ? pathTo(row.rows, isWanted) : isWanted(row) && [];
    if (inside) return [index, ...inside];
  }
  return undefined;
}

/** @returns the groups to open for this row, and its index among the rows that are then visible */
export function positionOf(path: RowPath): { readonly unfolded: RowPath; readonly row: number } {
  const unfolded = path.slice(0, -1);
  return { unfolded, row: path.reduce((sum, index) => sum + index, unfolded.length) };
}
