/** Navigation: screens, panes, rows, windows, quit. */

import { homeChoices } from '../../tutor/lessons/home-choices.ts';
import type { Session } from '../../tutor/session.ts';
import { isExamScreen } from '../../tutor/state.ts';
import { openPanes, scrollOn, scrollTrace } from '../lesson-layout.ts';
import { paletteRows } from '../palette.ts';
import { glossaryLines } from '../parts/glossary.ts';
import { helpRows, placeBelow } from '../parts/help.ts';
import { inside } from '../parts/pane.ts';
import { leavePath, openPath } from './learning.ts';
import { markNext, markTowards } from './map.ts';
import { leaveOpened, nextSubject, openMarked, readOn } from './xray.ts';

export function placeActions(session: Session) {
  const { state } = session;
  const focusBy = (step: 1 | -1) => {
    if (state.screen === 'map') return markNext(session, step);
    if (state.screen === 'xray') return nextSubject(session, step);
    const panes = openPanes(session.scene());
    const at = panes.indexOf(state.focus);
    state.focus = panes[(at + step + panes.length) % panes.length] ?? 'shell';
  };
  const moveBy = (rows: number) => {
    const { asking } = state.find;
    if (asking?.kind === 'palette') {
      const last = paletteRows(session.scene(), asking).length - 1;
      asking.row = Math.max(0, Math.min(last, asking.row + rows));
    } else if (state.overlay) {
      const scene = session.scene();
      const isGlossary = state.overlay === 'glossary';
      const room = inside(state.width, state.height - 2);
      const last = isGlossary
        ? glossaryLines(scene, room.width).length - room.height
        : helpRows(scene, placeBelow(scene)).length - 1;
      state.find.helpRow = Math.max(0, Math.min(last, state.find.helpRow + rows));
    } else if (state.screen === 'home') {
      const last = homeChoices(session).length - 1;
      state.homeRow = Math.max(0, Math.min(last, state.homeRow + rows));
    } else if (state.screen === 'map') markTowards(session, rows > 0 ? 'down' : 'up');
    else if (state.screen === 'xray') readOn(session, rows);
    else if (isExamScreen(state.screen) && placeBelow(session.scene()) !== 'examShell')
      state.exam.top = Math.max(0, state.exam.top + rows);
    else if (state.focus === 'shell') session.shell?.scroll(-rows);
    else if (state.focus === 'trace') scrollTrace(session.scene(), rows);
    else state.scroll.lesson = scrollOn(state, rows);
  };
  const page = () => Math.max(1, Math.floor(state.height / 2));
  return {
    back: () => leaveOpened(session) || session.back(),
    down: () => moveBy(1),
    up: () => moveBy(-1),
    pageDown: () => moveBy(page()),
    pageUp: () => moveBy(-page()),
    toStart: () => moveBy(-Number.MAX_SAFE_INTEGER),
    toEnd: () => moveBy(Number.MAX_SAFE_INTEGER),
    focusNext: () => focusBy(1),
    focusPrevious: () => focusBy(-1),
    focusPane(key: string) {
      const pane = openPanes(session.scene())[Number(key.slice(-1)) - 1];
      if (pane) state.focus = pane;
    },
    sideways(key: string) {
      const { scrollback } = state.terminal;
      scrollback.column += (key.endsWith('left') ? -1 : 1) * Math.floor(state.width / 3);
    },
    focusShell() {
      state.focus = 'shell';
    },
    leaveShell: () => session.leaveShell(),
    help() {
      state.overlay = state.overlay === 'help' ? undefined : 'help';
      state.find.helpRow = 0;
      state.find.asking = undefined;
    },
    glossary() {
      state.overlay = 'glossary';
      state.find.helpRow = 0;
    },
    settings() {
      state.overlay = 'settings';
    },
    language: () => session.setLanguage(state.language === 'en' ? 'es' : 'en'),
    map: () => session.go('map'),
    xray: () => session.go('xray'),
    zoom() {
      state.isZoomed = !state.isZoomed;
    },
    sandbox: () => session.begin(undefined),
    open() {
      if (state.screen === 'map') return session.go('xray');
      if (state.screen === 'xray') return openMarked(session);
      const choice = homeChoices(session)[state.homeRow];
      if (choice?.kind === 'path') openPath(session, choice.path);
      else if (choice?.kind === 'exam') session.exam.show();
      else session.begin(choice?.kind === 'lesson' ? choice.lesson.id : undefined);
    },
    quit(key: string) {
      const { exam, present, quitAgain } = session.text();
      if (key === 'q' && state.screen === 'home' && state.arrangement !== 'start') return leavePath(session);
      const warning = state.isPresented ? present.quitAgain : state.screen === 'exam' ? exam.quitAgain : undefined;
      const isAtOnce = warning === undefined && key === 'ctrl+q';
      if (isAtOnce || session.confirms('quit', warning ?? quitAgain)) session.options.onQuit(0);
    },
  };
}
