/** Moves the selection or scrolls, in whichever view is on top. A medium without measures scrolls by itself. */

import type { TabId } from '../../../pictures/xray/inspection.ts';
import { moveTrace, traceInSight } from '../../live-cluster/trace-scroll.ts';
import { rowsInSight } from '../../modes/home/lists/list.ts';
import { skillMapOn } from '../../modes/home/skills/skill-map.ts';
import { menuRows } from '../../modes/sandbox/menu.ts';
import type { ShellPane } from '../../prompt/shell/shell-pane.ts';
import type { TutorEvent } from '../statechart/events.ts';
import type { ViewEvent } from '../statechart/view-events.ts';
import { paletteRows } from '../views/palette.ts';
import type { AppChannel, ViewModel } from '../views/view-model.ts';
import type { Measures } from '../views/view-port.ts';

/** Given the number of items in view, how many to move down. */
export type Distance = (inView: number) => number;

const within = (value: number, last: number) => Math.max(0, Math.min(last, value));

export function distanceOfKey(key: string): Distance {
  const sign = /up|^k$|home|\+p/.test(key) ? -1 : 1;
  if (key === 'home' || key === 'end') return () => sign * Number.MAX_SAFE_INTEGER;
  return (inView) => sign * (key.startsWith('page') ? Math.max(1, inView - 1) : 1);
}

export function moveBy(tutor: AppChannel, distance: Distance, measures: Measures, shell: ShellPane | undefined): void {
  const model = tutor.model();
  const event = eventOfMove(model, measures, distance);
  if (event) tutor.send(event);
  else if (!model.overlay || model.overlay === 'map') {
    const { height, offset } = measures.output();
    shell?.scrollTo(Math.max(0, offset - distance(height)));
  }
}

/** @returns undefined if the view on top has neither a selection nor a scroll position in the tutor's state */
function eventOfMove(model: ViewModel, measures: Measures, distance: Distance): TutorEvent | undefined {
  const { overlay, screen, state, window } = model;
  const { asking } = state.find;
  const paneRows = measures.paneRows();
  const rows = distance(paneRows);
  const select = (list: ViewEvent<'row.selected'>['list'], row: number, count: number) =>
    ({ type: 'row.selected', list, row: within(row, count - 1) }) as const;
  if (asking?.kind === 'palette')
    return select('palette', asking.row + distance(measures.paletteRows(asking)), paletteRows(model, asking).length);
  if (window)
    return {
      type: 'window.scrolled',
      top: within(state.windowTop + rows, measures.windowLines() - paneRows),
    };
  if (overlay === 'xray') return { type: 'tab.scrolled', reading: measures.tabPositionAfter(distance) };
  if (overlay === 'trace') return { type: 'trace.scrolled', top: scrolledTrace(model, measures, distance) };
  if (overlay === 'why') {
    const { row } = state.why;
    const heights = measures.whyHeights();
    const ahead = rows > 0 ? heights.slice(row) : heights.slice(0, row).toReversed();
    return select('why', row + distance(fitting(ahead, paneRows)), heights.length);
  }
  if (overlay === 'menu') return select('menu', state.menu.row + rows, menuRows(model).length);
  if (screen === 'welcome') return select('lessons', state.homeRow + rows, rowsInSight(model).length);
  if (screen === 'list') return { type: 'row.selected', list: 'lessons', row: movedInList(model, measures, distance) };
  if (screen === 'skills') return select('skills', state.skills.row + rows, skillMapOn(model).rows.length);
  if (screen !== 'examStart' && screen !== 'examResult') return undefined;
  const { lines, inView } = measures.examPage();
  return { type: 'exam.scrolled', top: within(state.exam.top + distance(inView), lines - inView) };
}

/** @param heights  the rows that each item takes. @returns how many of the first items fit whole */
function fitting(heights: readonly number[], rows: number): number {
  const owners = heights.flatMap((height, index) => Array<number>(height).fill(index));
  return owners[rows] ?? heights.length;
}

/** The rows of the trace differ in height, so a page is as many as fit in the direction of the move. */
function scrolledTrace({ cluster, state }: ViewModel, measures: Measures, distance: Distance) {
  const height = measures.paneRows();
  const atEnd = fitting(measures.traceHeights(cluster.trace(height).toReversed()), height);
  const fromTop = state.trace ? traceInSight(cluster, state.trace, 0).below : atEnd;
  const ahead =
    distance(height) > 0
      ? cluster.trace(fromTop).slice(0, height)
      : cluster
          .trace(fromTop + height)
          .toReversed()
          .slice(fromTop);
  return moveTrace(cluster, state.trace, atEnd, distance(fitting(measures.traceHeights(ahead), height)));
}

/** The gaps between sections take rows too, so a page ends before it would leave out a choice. */
function movedInList(model: ViewModel, measures: Measures, distance: Distance): number {
  const { homeRow } = model.state;
  const rowAfter = (inView: number) => within(homeRow + distance(inView), rowsInSight(model).length - 1);
  const before = measures.choicesInView(homeRow);
  const skips = (row: number) =>
    !measures.choicesInView(row).some((index) => before.some((seen) => Math.abs(seen - index) <= 1));
  let inView = before.length;
  while (inView > 1 && skips(rowAfter(inView))) inView--;
  return rowAfter(inView);
}

/** Opens the X-ray of the next or the previous subject of the same kind. */
export function nextPart(tutor: AppChannel, key: string): void {
  const partId = shownSubject(tutor);
  const ids = tutor.cluster.subjects(partId);
  const id = ids.at((ids.indexOf(partId) + (key === 'tab' ? 1 : -1)) % ids.length);
  tutor.send({ type: 'part.selected', id: id ?? partId });
}

/** Opens the X-ray's tab on the left or on the right. */
export function chooseTab(tutor: AppChannel, key: string): void {
  const model = tutor.model();
  const inspection = model.cluster.inspect(model.state.partId, model.state.xray.tab);
  if (!inspection) return;
  const { tabs, view } = inspection;
  const tab = tabs.at((tabs.indexOf(view.kind) + (key === 'left' ? -1 : 1)) % tabs.length);
  if (tab) openTab(tutor, tab);
}

/** The X-ray stays with the copy on screen from now on, so that a log does not change its machine while it is read. */
export function openTab(tutor: AppChannel, tab: TabId): void {
  tutor.send({ type: 'tab.chosen', tab, id: shownSubject(tutor) });
}

function shownSubject({ cluster, state }: AppChannel): string {
  return cluster.inspect(state.partId, state.xray.tab)?.id ?? state.partId;
}

export function followLink(tutor: AppChannel, id: string | undefined): void {
  if (id !== undefined) tutor.give('xray', '', id);
}
