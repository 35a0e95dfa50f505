/** Measures the places of the working screen, and says when a long output needs the picture's rows. */

import { isTyping, screenContextOf } from '../../tutor/app/views/key-context.ts';
import { isPictureAway } from '../../tutor/prompt/shell/long-output.ts';
import { footerRow } from '../parts/footer.ts';
import type { Row } from '../rows.ts';
import type { TerminalModel } from '../terminal-model.ts';
import { actionRows } from './action.ts';
import { type Away, columnsOf, givingWayIn, isWide, type Layout, layoutOf } from './layout.ts';
import { dueTaskRows, wordsRows } from './lesson-words.ts';
import { promptRows } from './output.ts';
import { isWatched, picturePlaceOf } from './picture-place.ts';
import { remarkRows } from './remark.ts';
import { answerRowsOf } from './shell-place.ts';
import { openPage } from './step-text.ts';

interface WorkLayout extends Layout {
  /** What has given its rows to a long output. */
  readonly away: Away;
}

const layouts = new WeakMap<TerminalModel, WorkLayout>();

/** Also true while the X-ray takes the rows of the picture and the words. */
export function isWorkScreen(model: TerminalModel): boolean {
  const place = screenContextOf(model.overlay === 'xray' ? { ...model, overlay: undefined } : model);
  return (place === 'prompt' || place === 'exam') && model.state.bigScreen.cover === undefined;
}

/** @returns the same object for the same frame */
export function workLayout(model: TerminalModel): WorkLayout {
  const known = layouts.get(model);
  if (known) return known;
  const usual = layoutFor(model);
  const layout = needsMoreRows(model, usual) ? layoutFor(model, givingWayIn(usual)) : usual;
  layouts.set(model, layout);
  return layout;
}

/** A remark is never cut for the picture's sake, unless the learner has asked for the picture or has just repaired what it shows. */
function needsMoreRows(model: TerminalModel, { shell }: Layout): boolean {
  const { lesson, state, terminal } = model;
  if (isWatched(model)) return false;
  if (isPictureAway(terminal?.scrollback, state.textTurn)) return true;
  const isPictureFirst = terminal?.scrollback.isPictureAsked || (lesson?.kind === 'do' && lesson.isStepDone);
  return !isPictureFirst && remarkRows(model, shell.width).length > shell.height - 1;
}

function layoutFor(model: TerminalModel, away?: Away): WorkLayout {
  const { state } = model;
  const isZoomed = state.isZoomed && !isWatched(model);
  const hasColumns = isWide(state) && !isZoomed;
  const width = hasColumns ? columnsOf(state).shell : state.width - 2;
  const needs = {
    picture: away || isZoomed ? 0 : picturePlaceOf(model, !openPage(model).isAlone),
    words: (away === 'text' || isZoomed ? dueTaskRows : wordsRows)(model).length,
    action: actionRows(model, width, away).length,
    prompt: inputRows(model, width, state.height).length,
  };
  return { ...layoutOf(state, needs, hasColumns), away };
}

/** Whether the answer to the learner's last line needs the picture's rows. It is asked between two frames, so it cannot use a frame's layout. */
export function isAnswerLong(model: TerminalModel): boolean {
  if (!isWorkScreen(model)) return false;
  const usual = layoutFor(model);
  return givingWayIn(usual) !== undefined && answerRowsOf(model, usual.shell.width) > usual.shell.height - 1;
}

/** @returns the prompt, or the line in which the learner types a filter or a name */
export function inputRows(model: TerminalModel, width: number, height: number): Row[] {
  const { state, terminal } = model;
  const { asking } = state.find;
  if (asking && asking.kind !== 'palette') return [{ text: footerRow(model).text.slice(1).trimEnd() }];
  return terminal ? promptRows(terminal, isTyping(model), width, height, model) : [{ text: '' }];
}
