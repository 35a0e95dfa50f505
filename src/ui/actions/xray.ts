/** X-ray actions: switch tabs, move between rows, open a row's subject and return. */

import type { Session } from '../../tutor/session.ts';
import { startOver } from '../../tutor/xray/place.ts';
import { openedId, openIndex, openTab } from '../parts/xray/open-tab.ts';
import { beginning, moveBy, pageBy, windowOf } from '../parts/xray/tab-lines.ts';

export function xrayActions(session: Session) {
  const { state } = session;
  const choose = (index: number) => {
    const tab = openTab(session.scene())?.inspection.tabs[index];
    if (!tab) return;
    state.xray.tab = tab;
    state.xray.reading = beginning;
  };
  const chooseBy = (step: number) => {
    const inspection = openTab(session.scene())?.inspection;
    if (!inspection) return;
    const { length } = inspection.tabs;
    choose((openIndex(inspection) + step + length) % length);
  };
  return {
    tab: (key: string) => choose(Number(key) - 1),
    nextTab: () => chooseBy(1),
    previousTab: () => chooseBy(-1),
  };
}

/**
 * Opens the X-ray of a part (`cp-1/etcd`), a node (`node/node-1`) or an object (`pod/default/web-…`) from any screen.
 * `back` returns to that screen.
 */
export function openXRay(session: Session, id: string): void {
  const { state } = session;
  if (state.screen === 'xray') {
    const { tab, reading } = state.xray;
    state.xray.opened.push({ id: openedId(session.scene()), tab, reading });
    state.xray.reading = beginning;
  } else session.go('xray');
  state.partId = id;
}

/** Opens the X-ray of the selected row's subject. */
export function openMarked(session: Session): void {
  const open = openTab(session.scene());
  if (!open) return;
  const { marked } = windowOf(open.tab, session.state.xray.reading, open.rows);
  const id = marked === undefined ? undefined : open.tab.links?.get(marked);
  if (id !== undefined) openXRay(session, id);
}

/** Returns to the previous subject. @returns false if there was none */
export function leaveOpened({ state }: Session): boolean {
  const before = state.screen === 'xray' && !state.overlay ? state.xray.opened.pop() : undefined;
  if (!before) return false;
  state.partId = before.id;
  state.xray.tab = before.tab;
  state.xray.reading = before.reading;
  return true;
}

export function readOn(session: Session, rows: number): void {
  const open = openTab(session.scene());
  if (!open) return;
  const { xray } = session.state;
  const move = Math.abs(rows) > 1 ? pageBy : moveBy;
  xray.reading = move(open.tab, xray.reading, open.rows, rows > 0 ? 1 : -1);
}

/** The next part, node or object of the same kind. */
export function nextSubject(session: Session, step: 1 | -1): void {
  const id = openedId(session.scene());
  const all = session.cluster.subjects(id);
  if (all.length === 0) return;
  session.state.partId = all[(all.indexOf(id) + step + all.length) % all.length] ?? id;
  startOver(session.state.xray);
}
