/** Finds what a click on the working screen means. */
import type { Action } from '../../tutor/app/views/action.ts';
import { clickAt, type Row } from '../rows.ts';
import type { TerminalModel } from '../terminal-model.ts';
import { pageIn } from './folded-page.ts';
import { workHeader } from './header.ts';
import type { Area } from './layout.ts';
import { edgeOf, outputPaneRows } from './output-pane.ts';
import { sceneRows } from './scene.ts';
import { toDoRows } from './to-do.ts';
import { workLayout } from './work-layout.ts';

export function workClick(model: TerminalModel, row: number, column: number): Action | undefined {
  const layout = workLayout(model);
  const { band, output, isBrief, isZoomed, scene, text, toDo, width } = layout;
  const within = ({ left, rows, top }: Area, content: readonly Row[]) =>
    row - 1 - top < rows ? clickAt(content[row - 1 - top], column - 1 - left) : undefined;
  const click =
    within({ top: -1, left: 0, rows: 1 }, [workHeader(model, isZoomed)]) ??
    within(text, pageIn(model, text.rows)) ??
    within(scene, sceneRows(model, { width: width - scene.left, height: scene.room })) ??
    within({ top: band, left: 0, rows: output }, outputPaneRows(model, output, edgeOf(layout))) ??
    within({ top: band + output, left: 0, rows: toDo }, toDoRows(model, isBrief).slice(-toDo));
  return withoutTypedLine(click, model);
}

/** A row names what Enter does on an empty prompt; the key itself would run a half-typed command. */
export function withoutTypedLine(click: Action | undefined, { step }: TerminalModel): Action | undefined {
  return click?.kind === 'key' && click.name === 'enter' && step !== 'command' ? { kind: 'enter' } : click;
}
