/** Orders processes as a tree, for `ps --forest` and `lsns`. */

interface Relative {
  readonly pid: number;
  readonly parent: number;
}

export interface Branch<Row> {
  readonly row: Row;
  /** For each level from below the root down to the row: whether a sibling follows there. Empty for a root. */
  readonly hasSibling: readonly boolean[];
}

/** The rows whose parent is not among them. */
export function rootsOf<Row extends Relative>(rows: readonly Row[]): Row[] {
  const pids = new Set(rows.map(({ pid }) => pid));
  return rows.filter(({ parent }) => !pids.has(parent));
}

/** Each root, followed by its descendants. Siblings keep their order. */
export function treeOf<Row extends Relative>(rows: readonly Row[], roots = rootsOf(rows)): Branch<Row>[] {
  const children = new Map<number, Row[]>();
  for (const row of rows) children.set(row.parent, [...(children.get(row.parent) ?? []), row]);
  const branches: Branch<Row>[] = [];
  function add(row: Row, hasSibling: readonly boolean[]): void {
    branches.push({ row, hasSibling });
    const below = children.get(row.pid) ?? [];
    // A pid may be listed twice, and its children must not be.
    children.delete(row.pid);
    for (const child of below) add(child, [...hasSibling, child !== below.at(-1)]);
  }
  for (const root of roots) add(root, []);
  return branches;
}
