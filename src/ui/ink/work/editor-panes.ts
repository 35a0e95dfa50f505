/** The editor takes the places of the picture and the shell, and the lesson's words stay above it. */
import type { Row } from '../rows.ts';
import type { TerminalModel } from '../terminal-model.ts';
import { markedPage } from './marked-page.ts';
import { taskRows } from './task.ts';

/** The editor's title, its keys and a few lines. */
const fewestRows = 7;

export interface EditorPanes {
  readonly words: readonly Row[];
  readonly top: number;
  readonly width: number;
  readonly height: number;
}

export function editorPanes(model: TerminalModel): EditorPanes {
  const { height, width } = model.state;
  const words = [...markedPage(model), ...taskRows(model)].slice(-Math.max(1, height - 1 - fewestRows));
  const top = 1 + words.length;
  return { words, top, width, height: height - top };
}
