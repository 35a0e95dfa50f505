/** Measures the parts of the working screen, and lays them out. */
import { isTyping, screenContextOf } from '../../tutor/input/key-context.ts';
import type { Note } from '../../tutor/shell/scrollback.ts';
import { footerRow } from '../parts/footer.ts';
import type { Row } from '../rows.ts';
import type { TerminalModel } from '../terminal-model.ts';
import { isWide, type Layout, layoutOf, type Shape, wideBand } from './layout.ts';
import { type Output, promptRows } from './output.ts';
import { fitsIn, outputIn } from './output-pane.ts';
import { isSceneFirst, sceneRowOf, wholeSceneOf } from './scene.ts';
import { openPage } from './step-text.ts';
import { toDoRows } from './to-do.ts';

/** Also true while the X-ray takes the rows of the text and the scene. */
export function isWorkScreen(model: TerminalModel): boolean {
  const place = screenContextOf(model.overlay === 'xray' ? { ...model, overlay: undefined } : model);
  return (place === 'prompt' || place === 'exam') && model.state.stage.cover === undefined;
}

export function workLayout(model: TerminalModel): Layout {
  const { state } = model;
  const shape = shapeOf(model);
  const page = openPage(model);
  const hasBand = shape !== 'folded';
  // After `goal`, an incident's ticket and its goals need the rows of the scene.
  const isBriefed = shape === 'stacked' && state.band === 'briefing' && model.lesson?.ticket && !isSceneFirst(model);
  return layoutOf(state, shape, {
    text: page.rows.length,
    isTextAlone: page.isAlone === true,
    scene: hasBand && !isBriefed ? wholeSceneOf(model).length : 0,
    sceneRow: Number(hasBand && sceneRowOf(model, state.width - 2) !== undefined),
    isSceneFirst: isSceneFirst(model),
    toDo: toDoRows(model, shape).length,
    prompt: inputRows(model, state.height).length,
  });
}

function shapeOf(model: TerminalModel): Shape {
  const { state } = model;
  const fitsSideBySide = isWide(state) && openPage(model).rows.length <= wideBand.rows;
  const unfolded = fitsSideBySide && !model.lesson?.project?.showsPanorama ? 'wide' : 'stacked';
  if (state.isZoomed && !isSceneFirst(model)) return 'folded';
  return state.band === 'folded' && unfolded === 'stacked' && !state.isSlowly ? 'folded' : unfolded;
}

/** A wide screen has room for everything, because it never folds. */
export function hasRoomFor(model: TerminalModel, lines: readonly (Note | string)[]): boolean {
  if (!isWorkScreen(model) || shapeOf(model) !== 'stacked' || model.state.isSlowly) return true;
  return fitsIn(lines, workLayout(model).output - 1, model);
}

/** @returns the rows of the output's pane, and its scroll position */
export function workScroll(model: TerminalModel): Omit<Output, 'rows'> & { readonly height: number } {
  const height = Math.max(0, workLayout(model).output - 1);
  return { ...outputIn(model, height), height };
}

/** @returns the prompt, or the line in which the learner types a filter or a name */
export function inputRows(model: TerminalModel, height: number): Row[] {
  const { state, terminal } = model;
  const { asking } = state.find;
  if (asking && asking.kind !== 'palette') return [{ text: footerRow(model).text.slice(1).trimEnd() }];
  return terminal ? promptRows(terminal, isTyping(model), state.width - 2, height, model) : [{ text: '' }];
}
