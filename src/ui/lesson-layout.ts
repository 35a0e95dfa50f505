/** Which panes the lesson screen shows, and how large. */

import { moveTrace } from '../tutor/cluster/trace-scroll.ts';
import type { Scene } from '../tutor/scene.ts';
import { type PaneId, paneOrder, type UiState } from '../tutor/state.ts';
import type { LessonView } from '../tutor/view.ts';

/** Rows for the border, the command and the next prompt. */
const rowsAroundOutput = 4;
/** From this width on, the shell beside the text is still wide enough for kubectl's output. */
export const widestStack = 150;

/** @returns the scroll position `rows` below the visible one */
export function scrollOn({ scroll }: UiState, rows: number): number {
  scroll.drawn.lessonTop = Math.max(0, scroll.drawn.lessonTop + rows);
  return scroll.drawn.lessonTop;
}

/** Scrolls the trace down by `rows`. */
export function scrollTrace({ state, cluster }: Pick<Scene, 'cluster' | 'state'>, rows: number): void {
  state.scroll.trace = moveTrace(cluster, state.scroll.trace, state.scroll.drawn.traceRows, rows);
}

/** @returns the pane that gets the most space: the focused one or, in a presentation, that of the beat */
export function paneInUse({ focus, isPresented, stage }: UiState): PaneId {
  return isPresented && focus === 'lesson' ? stage.pane : focus;
}

/** @returns the available panes; the sandbox has no lesson text */
export function openPanes(scene: Pick<Scene, 'lesson'>): readonly PaneId[] {
  return scene.lesson ? paneOrder : paneOrder.filter((id) => id !== 'lesson');
}

/** Whether only the pane in use fits on the screen. */
export function hasOnePane({ height, isZoomed, width }: UiState): boolean {
  return width < 76 || height < 20 || isZoomed;
}

/** @returns the width of the pane with the lesson's text, except for a debrief or in large print */
export function lessonTextWidth(state: UiState): number {
  const { width } = state;
  if (hasOnePane(state)) return width;
  if (width >= widestStack) return Math.min(72, Math.floor(width * 0.38));
  return Math.floor(width * (width >= 110 ? 0.46 : 0.54));
}

/** @returns whether the lesson text with its goals is visible */
export function isTextInSight(state: UiState): boolean {
  if (state.screen !== 'lesson' || state.overlay) return false;
  return state.focus === 'lesson' || !(hasOnePane(state) || state.isLarge);
}

/** Whether the learner is reading a page of this kind, and no other pane is focused. */
export function isReading({ state, lesson }: Scene, kind: LessonView['kind']): boolean {
  return lesson?.kind === kind && paneInUse(state) === 'lesson';
}

/** The trace needs the full width, so it replaces the shell while it is focused or the step is about it, until the learner types. */
export function lowerPane({ state, lesson }: Scene): 'shell' | 'trace' {
  const used = paneInUse(state);
  return used === 'trace' || (used !== 'shell' && lesson?.show.includes('trace')) ? 'trace' : 'shell';
}

/** Height of the shell. On a small terminal, the pane in use gets the space: a question, the debrief or the shell. */
export function shellRows(scene: Scene, height: number): number {
  const isInUse = paneInUse(scene.state) === 'shell' || lowerPane(scene) === 'trace' || !scene.lesson;
  if (height >= 34) return isInUse ? grown(scene, height, Math.floor(height * 0.4)) : Math.floor(height * 0.4);
  if (isReading(scene, 'debrief') || isReading(scene, 'predict')) return 0;
  return isInUse ? grown(scene, height, Math.max(9, Math.floor(height * 0.5))) : Math.max(7, Math.floor(height * 0.32));
}

/** The shell grows for long output, but leaves some rows to the text. */
function grown({ state }: Scene, height: number, usual: number): number {
  const { longestOutput } = state.terminal;
  return Math.max(usual, Math.min(longestOutput + rowsAroundOutput, Math.floor(height * 0.7)));
}

/** @param isShort  true if there is little space */
export function paneTitle(id: PaneId, { text, lesson }: Scene, isShort: boolean): string {
  if (id === 'trace') return isShort ? text.panes.traceShort : text.panes.trace;
  if (id !== 'lesson') return text.panes[id];
  if (lesson?.kind === 'predict' && !isShort && !lesson.question?.isTest)
    return lesson.question?.seen === undefined ? text.panes.question : text.learning.suspect;
  return lesson?.kind === 'debrief' && !isShort ? text.panes.debrief : text.panes.lesson;
}
