/** Lays out the editor below the task that it was opened for. */
import type { Row } from '../rows.ts';
import type { TerminalModel } from '../terminal-model.ts';
import { geometryOf } from './geometry.ts';
import { indented, textRows } from './panes.ts';
import { taskRows } from './pinned.ts';

/** The editor's title, its keys and a few lines. */
const fewestRows = 7;

export interface EditorPanes {
  readonly text: readonly Row[];
  readonly task: readonly Row[];
  readonly top: number;
  readonly width: number;
  readonly height: number;
}

export function editorPanes(model: TerminalModel): EditorPanes {
  const { height, width } = model.state;
  const { mainWidth } = geometryOf(model);
  const task = taskRows(model, mainWidth).slice(0, Math.max(1, height - 1 - fewestRows));
  const page = textRows(model);
  const used = page.slice(0, page.findLastIndex(({ text }) => text !== '') + 1);
  // Without checked goals nothing is pinned, so the text itself is the task.
  const isInView = model.policy.grading === 'atEnd' || used.length + task.length <= height * 0.5;
  const above = isInView ? used.slice(0, Math.max(1, height - 1 - fewestRows)) : [];
  const top = 1 + above.length + task.length;
  return { text: indented(above), task: indented(task), top, width, height: height - top };
}
