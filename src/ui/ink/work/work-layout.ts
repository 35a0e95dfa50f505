/** Measures the parts of the working screen, and lays them out. */

import { isTyping, screenContextOf } from '../../tutor/app/views/key-context.ts';
import { drawnTrialOf } from '../../tutor/modes/project/project-scene.ts';
import { projectOf } from '../../tutor/modes/project/project-view.ts';
import { latestOutputOf } from '../../tutor/prompt/shell/folding.ts';
import type { Note } from '../../tutor/prompt/shell/scrollback.ts';
import { footerRow } from '../parts/footer.ts';
import type { Row } from '../rows.ts';
import type { TerminalModel } from '../terminal-model.ts';
import { foldedHeights } from './folded-page.ts';
import { type Layout, layoutOf, type Needs, noScene, outputShareOf } from './layout.ts';
import { type Output, promptRows } from './output.ts';
import { outputIn, outputNeedsOf } from './output-pane.ts';
import { isSceneFirst, sceneNeedsOf, usualSceneRows } from './scene.ts';
import { isSideBySide, openPage } from './step-text.ts';
import { plannedToDoRows, toDoRows } from './to-do.ts';

type Lines = readonly (Note | string)[];

export interface WorkLayout extends Layout {
  /** What to do now has its short form, with one open goal instead of the checklist. */
  readonly isBrief: boolean;
  /** The output begins below the header. */
  readonly isZoomed: boolean;
}

/** Also true while the X-ray takes the rows of the text and the scene. */
export function isWorkScreen(model: TerminalModel): boolean {
  const place = screenContextOf(model.overlay === 'xray' ? { ...model, overlay: undefined } : model);
  return (place === 'prompt' || place === 'exam') && model.state.bigScreen.cover === undefined;
}

export function workLayout(model: TerminalModel): WorkLayout {
  return layoutFor(model, latestOutputOf(model.terminal?.scrollback, model.state.textTurn));
}

/** @param leastOutput  rows to make room for, even if the latest output has fewer */
function layoutFor(model: TerminalModel, latest: Lines, leastOutput = 0): WorkLayout {
  const isZoomed = model.state.isZoomed && !isSceneFirst(model);
  const measured = needsOf(model, latest);
  const output = { ...measured.output, latest: Math.max(measured.output.latest, leastOutput) };
  const needs: Needs = { ...measured, output, ...(isZoomed && { text: [0, 0], scene: noScene }) };
  const fits = (layout: Layout) => layout.output + layout.prompt - 1 >= output.latest;
  const whole = layoutOf(model.state, needs);
  if (!isZoomed && whole.cut !== 'text' && fits(whole)) return { ...whole, isBrief: false, isZoomed };
  const toDo = { ...needs.toDo, now: toDoRows(model, true).length };
  const layouts = keptRowsOf(model, needs, latest).map((kept) =>
    layoutOf(model.state, { ...needs, toDo, scene: { ...needs.scene, kept } }),
  );
  return { ...(layouts.find(fits) ?? layouts.at(-1) ?? whole), isBrief: true, isZoomed };
}

/** @returns the rows that the scene may keep on a crowded screen. The first number that leaves room for the latest output counts */
function keptRowsOf(model: TerminalModel, { scene: { kept } }: Needs, latest: Lines): number[] {
  if (kept !== 1) return [kept];
  if (isTrialFailure(model, latest) && drawnTrialOf(model)) return [usualSceneRows + 1, 1];
  return model.lesson?.question?.isOpen ? [1, 0] : [1];
}

/** The beginning of a trial's failure and its picture matter more than the task, which `goal` brings back. */
function isTrialFailure({ lesson }: TerminalModel, latest: Lines): boolean {
  const isVerdict = (line: Note | string) => typeof line !== 'string' && line.tone === 'wrong';
  return projectOf(lesson)?.hasFailed === true && latest.some(isVerdict);
}

function needsOf(model: TerminalModel, latest: Lines): Needs {
  const { lesson, state } = model;
  const last = latest.findLast((line) => line !== '');
  const note = typeof last === 'string' ? undefined : last;
  const [dense = 0, ...folded] = foldedHeights(model);
  const isTaskSpare = note?.repeatsText || isTrialFailure(model, latest);
  const { all, earlier, ...output } = outputNeedsOf(model, latest);
  const scene = sceneNeedsOf(model, note !== undefined);
  const share = 1 + outputShareOf(state);
  // A prediction may be about the picture as well as about the earlier output.
  const isHypothesis = lesson?.question?.seen !== undefined;
  const wanted = earlier <= share ? scene.wanted : isHypothesis ? 0 : Math.max(scene.wanted, usualSceneRows);
  return {
    isSideBySide: isSideBySide(model),
    text: [openPage(model).rows.length, dense, ...(note?.repeatsText ? [] : folded), ...(isTaskSpare ? [0] : [])],
    scene: { ...scene, wanted },
    output: { all, latest: output.latest, share: Math.max(share, earlier) },
    toDo: { now: toDoRows(model).length, planned: plannedToDoRows(model) },
    prompt: inputRows(model, state.height).length,
  };
}

/** Whether these lines and notes, as the latest output, leave the text whole. */
export function hasRoomFor(model: TerminalModel, lines: Lines): boolean {
  return !isWorkScreen(model) || layoutFor(model, lines).cut !== 'text';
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
