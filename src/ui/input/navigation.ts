/** Moves the selection or scrolls, in whichever view is on top. */
import { moveTrace } from '../../tutor/cluster/trace-scroll.ts';
import { homeChoices } from '../../tutor/lessons/home-choices.ts';
import { menuRows } from '../../tutor/menu.ts';
import type { Session } from '../../tutor/session.ts';
import { nodeOf } from '../map/close-up.ts';
import { walk } from '../map/walk.ts';
import { examPage } from '../parts/exam.ts';
import { homeLayout } from '../parts/home.ts';
import { markedPart, pictureOf } from '../parts/map.ts';
import { paletteRows } from '../parts/palette.ts';
import { inside } from '../parts/pane.ts';
import { windowLines } from '../parts/window.ts';
import type { Scene } from '../scene.ts';
import { workPanes } from '../work/panes.ts';
import { nextSubject, readOn } from './xray.ts';

const within = (value: number, last: number) => Math.max(0, Math.min(last, value));

export function navigationActions(session: Session, look: () => Scene) {
  /** @param distance  given the rows in view, how many to move down */
  const moveBy = (distance: (rowsInView: number) => number) => {
    const scene = look();
    const { overlay, screen, state, window } = scene;
    const { asking } = state.find;
    const room = inside(state.width, state.height - 2);
    const rows = distance(room.height);
    if (asking?.kind === 'palette') {
      const row = within(asking.row + rows, paletteRows(scene, asking).length - 1);
      session.move({ find: { ...state.find, asking: { ...asking, row } } });
    } else if (window)
      session.move({ windowTop: within(state.windowTop + rows, windowLines(scene).length - room.height) });
    else if (overlay === 'map')
      session.move({ partId: walk(pictureOf(scene).items, markedPart(scene), rows > 0 ? 'down' : 'up') });
    else if (overlay === 'xray') readOn(session, scene, rows);
    // A row of the trace may take two lines.
    else if (overlay === 'trace')
      session.move({ trace: moveTrace(scene.cluster, state.trace, room.height >> 1, distance(room.height >> 1)) });
    else if (overlay === 'why')
      session.move({ why: { ...state.why, row: within(state.why.row + rows, state.why.lines.length - 1) } });
    else if (overlay === 'menu')
      session.move({ menu: { ...state.menu, row: within(state.menu.row + rows, menuRows(scene).length - 1) } });
    else if (screen === 'list')
      session.move({
        homeRow: within(state.homeRow + distance(homeLayout(scene).list.height - 3), homeChoices(scene).length - 1),
      });
    else if (screen === 'examStart' || screen === 'examResult') {
      const { lines, height } = examPage(scene);
      session.move({
        exam: { ...state.exam, top: within(state.exam.top + distance(height - 2), lines.length - height + 2) },
      });
    } else if (screen !== 'welcome' && !overlay) {
      const { column, height, offset } = workPanes(scene).scroll;
      session.shell?.scrollTo(Math.max(0, offset - distance(height)), column);
    }
  };
  return {
    scrollBy: (rows: number) => moveBy(() => rows),
    move(key: string) {
      const sign = /up|^k$|home|\+p/.test(key) ? -1 : 1;
      if (key === 'left' || key === 'right')
        session.move({ partId: walk(pictureOf(look()).items, markedPart(look()), key) });
      else if (key === 'home' || key === 'end') moveBy(() => sign * Number.MAX_SAFE_INTEGER);
      else moveBy((rowsInView) => sign * (key.startsWith('page') ? Math.max(1, rowsInView - 1) : 1));
    },
    sideways(key: string) {
      const { column, offset } = workPanes(look()).scroll;
      session.shell?.scrollTo(offset, column + (key.endsWith('left') ? -1 : 1) * Math.floor(session.state.width / 3));
    },
    nextPart(key: string) {
      const scene = look();
      const step = key === 'tab' ? 1 : -1;
      if (scene.overlay === 'xray') return nextSubject(session, scene, step);
      const { items } = pictureOf(scene);
      const at = items.findIndex(({ id }) => id === markedPart(scene));
      session.move({ partId: items[(at + step + items.length) % items.length]?.id ?? '' });
    },
    closeUp() {
      const node = nodeOf(session.cluster.cluster(), markedPart(look()));
      if (session.state.closeUp === '' && !node) return session.say(session.text().map.noNode);
      session.move({ closeUp: session.state.closeUp === '' ? (node?.name ?? '') : '' });
    },
  };
}
