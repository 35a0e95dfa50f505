/** The output of the working screen, below a rule that says what is out of sight. */

import { memoizeLast } from '../../../sim/lib/memoize-last.ts';
import { hidesOldOutput } from '../../tutor/app/views/new-output.ts';
import { evidenceOf } from '../../tutor/modes/lesson/evidence.ts';
import { createScrollback, type Note, type Scrollback } from '../../tutor/prompt/shell/scrollback.ts';
import { cells } from '../../words/line.ts';
import { menuRows } from '../parts/completion-menu.ts';
import { controlsRow, listedLeftOut, moveBelowRule, sceneLabel } from '../parts/scene-label.ts';
import { button, joined, type Row, rowsFrom, toHeight } from '../rows.ts';
import type { TerminalModel } from '../terminal-model.ts';
import { type Layout, sideBySide } from './layout.ts';
import { type Output, outputOf } from './output.ts';
import { freeWidth, labelMargin, ruleRow } from './rule.ts';
import { sceneRows } from './scene.ts';
import { wordButton } from './words.ts';

/** The menu of completions takes half of the output, and up to this many rows of a small one. */
const menuRowsInSmallOutput = 6;
const noScrollback = createScrollback();
const lastOutput = memoizeLast<Output>();
const lastNeeds = memoizeLast<OutputNeeds>();
/** In a lower room, the rule says how to get a larger picture. */
const leastSceneRoom = 3;

type Lines = readonly (Note | string)[];

/** What the rule shows of the band above it. */
export interface BandEdge {
  readonly isDivided?: boolean;
  readonly hasWholeScene?: boolean;
  /** The room of the scene above the rule. */
  readonly sceneWidth?: number;
  readonly sceneHeight?: number;
  /** What is not in sight: a part that has given rows to the output, or a scene that the step leaves no room for. */
  readonly hidden?: Layout['cut'] | 'map';
}

/** Rows with the rule above them, or 0. */
interface OutputNeeds {
  readonly all: number;
  readonly latest: number;
  /** Printed before the open page appeared, and still to be read: what a question asks about, or the sandbox's greeting. */
  readonly earlier: number;
}

export function edgeOf({ cut, scene, width }: Layout): BandEdge {
  const isSmall = scene.rows > 0 && scene.room < leastSceneRoom;
  return {
    isDivided: scene.left > 0,
    hasWholeScene: scene.rows > 1,
    sceneWidth: width - scene.left,
    sceneHeight: scene.room,
    hidden: cut ?? (isSmall ? 'map' : undefined),
  };
}

/** While a question is open, the output of the step's earlier commands belongs to the latest. */
export function outputNeedsOf(model: TerminalModel, latest: Lines): OutputNeeds {
  const { state, theme } = model;
  const scrollback = shownScrollback(model);
  const { from, isOfStep } = evidenceOf(model) ?? {};
  const rowsOf = (lines: Lines) => {
    const alone: Scrollback = { ...noScrollback, lines: [...lines.slice(-state.height - 1)] };
    const { rows } = outputOf(alone, state.width - 2, state.height, theme, '', 'spaced');
    return lines.some((line) => line !== '') ? 1 + rows.length : 0;
  };
  return lastNeeds([scrollback, scrollback.revision, latest, from, isOfStep, state.width, state.height, theme], () => {
    const [own, evidence] = [rowsOf(latest), from === undefined ? 0 : rowsOf(scrollback.lines.slice(from))];
    const isLatest = isOfStep && own > 0;
    const all = rowsOf(scrollback.lines);
    if (model.screen === 'sandbox' && scrollback.lines.every((line) => typeof line !== 'string' || line === ''))
      return { all, latest: own, earlier: all };
    return isLatest ? { all, latest: Math.max(own, evidence), earlier: 0 } : { all, latest: own, earlier: evidence };
  });
}

/** @param height  with the rule. @returns exactly `height` rows */
export function outputPaneRows(model: TerminalModel, height: number, edge: BandEdge = {}): Row[] {
  const { hasWholeScene, hidden, isDivided, sceneHeight = 0, sceneWidth = 0 } = edge;
  const { state, terminal, theme } = model;
  const width = state.width - 2;
  const room = Math.max(0, height - 1);
  const menuRoom = Math.max(Math.ceil(room / 2), Math.min(room, menuRowsInSmallOutput));
  const menu = terminal?.menu ? rowsFrom(menuRows(terminal.menu, width, menuRoom, theme)).slice(0, room) : [];
  const output = outputIn(model, room - menu.length);
  const right = labelOf(output, model);
  const free = freeWidth(width, right);
  const leftOut = listedLeftOut(model, () => sceneRows(model, { width: sceneWidth, height: sceneHeight }));
  const forControls = cells(controlsRow(leftOut, model, free)?.text ?? '');
  const left = hidden && wayBackTo(hidden, model, free - (forControls && forControls + labelMargin));
  const from = Math.max(isDivided ? sideBySide.divider + 1 : 0, left ? cells(left.text) + labelMargin : 0);
  const ofScene =
    controlsRow(leftOut, model, free - from) ?? (hasWholeScene ? sceneLabel(model, free - from) : undefined);
  const middle = ofScene && { from, label: ofScene };
  const taken = ofScene ? from + cells(ofScene.text) + labelMargin : from;
  const earlier = output.firstLine > 0 ? pagerButton(model.text.shell.earlier, model) : undefined;
  const end = right ?? (taken < freeWidth(width, earlier) ? earlier : undefined);
  const labels = { left, middle, right: end, joint: isDivided ? sideBySide.divider : undefined };
  const move = hasWholeScene && room - menu.length > 2 ? moveBelowRule(model, free - from) : undefined;
  const indent = ' '.repeat(Math.min(from + labelMargin - 1, width - cells(move?.text ?? '')));
  const rows = move ? [joined(indent, move), ...output.rows.slice(1 + menu.length - room)] : output.rows;
  // A question stands directly below the output that it asks about.
  const gap = toHeight([], model.lesson?.question && !move ? Math.max(0, room - menu.length - rows.length) : 0);
  return [ruleRow(labels, width, theme), ...toHeight([...gap, ...rows], room - menu.length), ...menu].slice(0, height);
}

/** A typed letter does not change the output, so it is not drawn again. */
export function outputIn(model: TerminalModel, rows: number): Output {
  const { state, theme } = model;
  const scrollback = shownScrollback(model);
  const filter = state.find.filters.shell;
  return lastOutput([scrollback, scrollback.revision, scrollback.offset, state.width, rows, theme, filter], () =>
    outputOf(scrollback, state.width - 2, rows, theme, filter, 'spaced'),
  );
}

function shownScrollback(model: TerminalModel): Scrollback {
  return model.terminal && !hidesOldOutput(model) ? model.terminal.scrollback : noScrollback;
}

/** @returns what to type for the part that is hidden; undefined if it does not fit */
function wayBackTo(hidden: NonNullable<BandEdge['hidden']>, model: TerminalModel, width: number): Row | undefined {
  const { exam, policy, text, theme } = model;
  const line = exam?.openTask ? 'exam task' : policy.words.includes('goal') ? undefined : 'clear';
  const toStep = line ? button(theme.paint('code', line), { kind: 'line', line }) : wordButton('goal', model);
  const word = hidden === 'map' ? wordButton('map', model) : toStep;
  const what = hidden === 'text' ? text.lesson.wholeText : text.lesson.largerPicture;
  return [joined(theme.paint('dim', `${what} `), word), word].find((row) => cells(row.text) <= width);
}

function pagerButton(label: string, { theme }: TerminalModel): Row {
  return button(theme.paint('dim', label), { kind: 'key', name: 'pageup' });
}

function labelOf({ firstLine, hiddenColumns, offset, ...output }: Output, model: TerminalModel): Row | undefined {
  const { state, text, theme } = model;
  const filter = state.find.filters.shell;
  if (filter) {
    const label = `${theme.paint('bold', `/ ${text.find.filters.shell}: ${filter}`)}  Esc ${text.find.clear}`;
    return button(label, { kind: 'key', name: 'esc' });
  }
  if (offset > 0) return { text: theme.paint('warn', text.shell.scrolled(offset)) };
  const above = Math.max(output.above, firstLine - 1 - (evidenceOf(model)?.from ?? firstLine));
  const label = above > 0 ? text.shell.above(above) : hiddenColumns > 0 ? text.shell.wider(hiddenColumns) : undefined;
  return label === undefined ? undefined : pagerButton(label, model);
}
