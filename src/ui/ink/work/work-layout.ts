/** Measures the parts of the working screen, and lays them out. */

import { memoizeLast } from '../../../sim/lib/memoize-last.ts';
import { isTyping, screenContextOf } from '../../tutor/app/views/key-context.ts';
import { drawnTrialOf } from '../../tutor/modes/project/project-scene.ts';
import { projectOf } from '../../tutor/modes/project/project-view.ts';
import { latestOutputOf } from '../../tutor/prompt/shell/folding.ts';
import type { Note } from '../../tutor/prompt/shell/scrollback.ts';
import { withoutColours } from '../../words/line.ts';
import { footerRow } from '../parts/footer.ts';
import type { Row } from '../rows.ts';
import type { TerminalModel } from '../terminal-model.ts';
import { foldedHeights } from './folded-page.ts';
import { isSideBySide, type Layout, layoutOf, type Needs, type Shape, wideBand } from './layout.ts';
import { type Output, promptRows } from './output.ts';
import { outputIn, rowsOfOutput } from './output-pane.ts';
import { isSceneFirst, requestRowsOf, sceneRowOf, wholeSceneOf } from './scene.ts';
import { openPage } from './step-text.ts';
import { toDoRows } from './to-do.ts';

type Lines = readonly (Note | string)[];
type OutputNeeds = Pick<Needs, 'output' | 'sceneAtOutput'>;

/** While a trial runs, the text folds to make this room for its requests and their heading. */
const leastRequestRows = 4;

const lastNeeds = memoizeLast<OutputNeeds>();

/** Also true while the X-ray takes the rows of the text and the scene. */
export function isWorkScreen(model: TerminalModel): boolean {
  const place = screenContextOf(model.overlay === 'xray' ? { ...model, overlay: undefined } : model);
  return (place === 'prompt' || place === 'exam') && model.state.bigScreen.cover === undefined;
}

export function workLayout(model: TerminalModel): Layout {
  return layoutFor(model, latestOutputOf(model.terminal?.scrollback, model.state.textTurn));
}

/** @param leastOutput  rows to make room for, even if the latest output has fewer */
function layoutFor(model: TerminalModel, latest: Lines, leastOutput = 0): Layout {
  const shape = shapeOf(model);
  const measured = needsOf(model, shape, latest);
  const needs = { ...measured, output: Math.max(measured.output, leastOutput) };
  const layout = layoutOf(model.state, shape, needs);
  const isCrowded = layout.isTextCut || layout.output + layout.prompt - 1 < needs.output;
  if (shape !== 'stacked' || !isCrowded || needs.output === 0) return layout;
  return layoutOf(model.state, 'folded', { ...needs, toDo: toDoRows(model, 'folded').length });
}

function needsOf(model: TerminalModel, shape: Shape, latest: Lines): Needs {
  const { lesson, state, theme } = model;
  const page = openPage(model);
  const last = latest.findLast((line) => line !== '');
  const note = typeof last === 'string' ? undefined : last;
  // The learner watches a trial, and the scene is the reward for a stage that has just passed.
  const { hasFailed = true, trying } = projectOf(lesson) ?? {};
  const isWatched = !hasFailed && (trying !== undefined || (lesson?.isStepDone === true && note !== undefined));
  const isFirst = isSceneFirst(model) || isWatched;
  // After `goal`, an incident's ticket and its goals need the rows of the scene.
  const isBriefed = shape === 'stacked' && state.band === 'briefing' && lesson?.ticket && !isFirst && !last;
  const scene = shape === 'zoomed' || isBriefed ? [] : wholeSceneOf(model);
  const requests = scene.length > 0 ? requestRowsOf(model).length : 0;
  const watchedRequests = isWatched && trying ? Math.min(requests, leastRequestRows) : 0;
  const drawnScene =
    watchedRequests > 0
      ? scene.length + watchedRequests
      : Math.max(2, scene.findLastIndex(({ text }) => withoutColours(text).trim() !== '') + 1);
  // The beginning of a trial's failure and its picture matter more than the task, which `goal` brings back.
  const isFailure =
    projectOf(lesson)?.hasFailed && latest.some((line) => typeof line !== 'string' && line.tone === 'wrong');
  const folds = isFailure ? [...foldedHeights(model), 0] : foldedHeights(model);
  return {
    text: page.rows.length,
    foldedTexts: note?.repeatsText ? [...folds.slice(0, 1), 0] : folds,
    isTextAlone: page.isAlone === true,
    scene: scene.length,
    sceneRow: Number(shape !== 'zoomed' && sceneRowOf(model, state.width - 2) !== undefined),
    belowScene: requests,
    drawnScene,
    isSceneFirst: isFirst,
    isSceneBeforeText: isFailure === true && drawnTrialOf(model) !== undefined,
    ...lastNeeds([latest, scene.length, state.width, state.height, theme], () => ({
      output: last === undefined ? 0 : 1 + rowsOfOutput(latest, model),
      sceneAtOutput: drawnScene,
    })),
    toDo: toDoRows(model, shape).length,
    prompt: inputRows(model, state.height).length,
  };
}

function shapeOf(model: TerminalModel): Shape {
  const { lesson, state } = model;
  if (state.isZoomed && !isSceneFirst(model)) return 'zoomed';
  const { isAlone, rows } = openPage(model);
  const needsWidth =
    projectOf(lesson)?.showsPanorama || (isAlone && (rows.length > wideBand.rows || isSceneFirst(model)));
  return isSideBySide(model) && !needsWidth ? 'wide' : 'stacked';
}

/** Whether these lines and notes, as the latest output, leave the text whole. */
export function hasRoomFor(model: TerminalModel, lines: Lines): boolean {
  return !isWorkScreen(model) || !layoutFor(model, lines).isTextCut;
}

type Scroll = Omit<Output, 'rows'> & { readonly height: number };

/** @returns the rows of the output's pane, and its scroll position */
export function workScroll(model: TerminalModel, { output }: Layout = workLayout(model)): Scroll {
  const height = Math.max(0, output - 1);
  return { ...outputIn(model, height), height };
}

/** The same for a screen that is folded as far as it goes. */
export function foldedScroll(model: TerminalModel): Scroll {
  return workScroll(model, layoutFor(model, [], model.state.height));
}

/** @returns the prompt, or the line in which the learner types a filter or a name */
export function inputRows(model: TerminalModel, height: number): Row[] {
  const { state, terminal } = model;
  const { asking } = state.find;
  if (asking && asking.kind !== 'palette') return [{ text: footerRow(model).text.slice(1).trimEnd() }];
  return terminal ? promptRows(terminal, isTyping(model), state.width - 2, height, model) : [{ text: '' }];
}
