/** Lays out the editor below the task that it was opened for. */
import { type Row, rowsFrom } from '../rows.ts';
import type { TerminalModel } from '../terminal-model.ts';
import { markedPage } from './marked-page.ts';
import { goalLines, openGoals, questionRows } from './task.ts';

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
  const most = Math.max(1, height - 1 - fewestRows);
  const goals = openGoals(model).flatMap((goal) => goalLines(goal, model, false, width - 2));
  const task = [...rowsFrom(goals), ...questionRows(model)].slice(0, most);
  const page = model.screen === 'sandbox' ? [] : markedPage(model);
  // Without checked goals, the text itself is the task.
  const isInView = model.policy.grading === 'atEnd' || page.length + task.length <= height * 0.5;
  const text = isInView ? page.slice(0, most) : [];
  const top = 1 + text.length + task.length;
  return { text, task, top, width, height: height - top };
}
