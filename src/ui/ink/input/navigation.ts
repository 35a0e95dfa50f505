/** Moves the selection or scrolls, in whichever view is on top. */

import type { TraceRow } from '../../../sim/cluster/observe/trace.ts';
import { markedPart, nodeOf } from '../../tutor/cluster/marked-part.ts';
import { moveTrace, traceInSight } from '../../tutor/cluster/trace-scroll.ts';
import { homeChoices } from '../../tutor/lessons/home-choices.ts';
import { menuRows } from '../../tutor/menu.ts';
import { skillMapOn } from '../../tutor/skills/skill-map.ts';
import type { Tutor } from '../../tutor/tutor.ts';
import { examPage } from '../parts/exam/exam.ts';
import { homeLayout } from '../parts/home.ts';
import { pictureOf } from '../parts/map.ts';
import { paletteLayout, paletteRows } from '../parts/palette.ts';
import { inside } from '../parts/pane.ts';
import { traceLines } from '../parts/trace.ts';
import { whyLines } from '../parts/why.ts';
import { windowLines } from '../parts/window.ts';
import { walk } from '../picture/walk.ts';
import { stageOf } from '../stage/stage.ts';
import type { TerminalModel } from '../terminal-model.ts';
import { workPanes } from '../work/panes.ts';
import { nextSubject, scrollTab } from './xray.ts';

const within = (value: number, last: number) => Math.max(0, Math.min(last, value));
const shown = (indexes: readonly (number | undefined)[]) => indexes.filter((index) => index !== undefined);
const outputScroll = (model: TerminalModel) => (model.screen === 'talk' ? stageOf : workPanes)(model).scroll;

/** Given the items in view, how many to move down. */
type Distance = (inView: number) => number;

/** @param items  the lines of each. @returns how many of the first ones fit whole */
function fitting(items: readonly (readonly string[])[], height: number): number {
  const owners = items.flatMap((lines, index) => lines.map(() => index));
  return owners[height] ?? items.length;
}

/** The rows of the trace differ in height, so a page is as many as fit in the direction of the move. */
function scrolledTrace({ cluster, state, text, theme }: TerminalModel, distance: Distance) {
  const { width, height } = inside(state.width, state.height - 2);
  const inPane = (rows: readonly TraceRow[]) => fitting(traceLines(rows, width, theme, text), height);
  const atEnd = inPane(cluster.trace(height).toReversed());
  const fromTop = state.trace ? traceInSight(cluster, state.trace, 0).below : atEnd;
  const ahead =
    distance(height) > 0
      ? cluster.trace(fromTop).slice(0, height)
      : cluster
          .trace(fromTop + height)
          .toReversed()
          .slice(fromTop);
  return moveTrace(cluster, state.trace, atEnd, distance(inPane(ahead)));
}

/** Headings take rows too, so a page ends before it would leave out a choice. */
function movedInList(model: TerminalModel, distance: Distance): number {
  const { state } = model;
  const shownAt = (homeRow: number) => shown(homeLayout({ ...model, state: { ...state, homeRow } }).indexes);
  const rowAfter = (inView: number) => within(state.homeRow + distance(inView), homeChoices(model).length - 1);
  const before = shownAt(state.homeRow);
  const skips = (row: number) => !shownAt(row).some((index) => before.some((seen) => Math.abs(seen - index) <= 1));
  let inView = before.length;
  while (inView > 1 && skips(rowAfter(inView))) inView--;
  return rowAfter(inView);
}

export function navigationActions(tutor: Tutor, look: () => TerminalModel) {
  const moveBy = (distance: Distance) => {
    const model = look();
    const { overlay, screen, state, window } = model;
    const { asking } = state.find;
    const room = inside(state.width, state.height - 2);
    const rows = distance(room.height);
    if (asking?.kind === 'palette') {
      const inView = shown(paletteLayout(model, asking).indexes).length;
      const row = within(asking.row + distance(inView), paletteRows(model, asking).length - 1);
      tutor.move({ find: { ...state.find, asking: { ...asking, row } } });
    } else if (window)
      tutor.move({ windowTop: within(state.windowTop + rows, windowLines(model).length - room.height) });
    else if (overlay === 'map')
      tutor.move({ partId: walk(pictureOf(model).items, markedPart(model), rows > 0 ? 'down' : 'up') });
    else if (overlay === 'xray') scrollTab(tutor, model, rows);
    else if (overlay === 'trace') tutor.move({ trace: scrolledTrace(model, distance) });
    else if (overlay === 'why') {
      const { row } = state.why;
      const all = whyLines(model, room.width);
      const ahead = rows > 0 ? all.slice(row) : all.slice(0, row).toReversed();
      tutor.move({ why: { ...state.why, row: within(row + distance(fitting(ahead, room.height)), all.length - 1) } });
    } else if (overlay === 'menu')
      tutor.move({ menu: { ...state.menu, row: within(state.menu.row + rows, menuRows(model).length - 1) } });
    else if (screen === 'list') tutor.move({ homeRow: movedInList(model, distance) });
    else if (screen === 'skills') {
      const row = within(state.skills.row + rows, skillMapOn(model).rows.length - 1);
      tutor.move({ skills: { ...state.skills, row } });
    } else if (screen === 'examStart' || screen === 'examResult') {
      const { lines, height } = examPage(model);
      tutor.move({
        exam: { ...state.exam, top: within(state.exam.top + distance(height - 2), lines.length - height + 2) },
      });
    } else if (screen !== 'welcome' && !overlay) {
      const { column, height, offset } = outputScroll(model);
      tutor.shell?.scrollTo(Math.max(0, offset - distance(height)), column);
    }
  };
  return {
    scrollBy: (rows: number) => moveBy(() => rows),
    move(key: string) {
      const sign = /up|^k$|home|\+p/.test(key) ? -1 : 1;
      if (key === 'left' || key === 'right')
        tutor.move({ partId: walk(pictureOf(look()).items, markedPart(look()), key) });
      else if (key === 'home' || key === 'end') moveBy(() => sign * Number.MAX_SAFE_INTEGER);
      else moveBy((rowsInView) => sign * (key.startsWith('page') ? Math.max(1, rowsInView - 1) : 1));
    },
    sideways(key: string) {
      const { column, offset } = outputScroll(look());
      tutor.shell?.scrollTo(offset, column + (key.endsWith('left') ? -1 : 1) * Math.floor(tutor.state.width / 3));
    },
    nextPart(key: string) {
      const model = look();
      const step = key === 'tab' ? 1 : -1;
      if (model.overlay === 'xray') return nextSubject(tutor, model, step);
      const { items } = pictureOf(model);
      const at = items.findIndex(({ id }) => id === markedPart(model));
      tutor.move({ partId: items[(at + step + items.length) % items.length]?.id ?? '' });
    },
    closeUp() {
      const node = nodeOf(tutor.cluster.cluster(), markedPart(look()));
      if (tutor.state.closeUp === '' && !node) return tutor.say(tutor.text().map.noNode);
      tutor.move({ closeUp: tutor.state.closeUp === '' ? (node?.name ?? '') : '' });
    },
  };
}
