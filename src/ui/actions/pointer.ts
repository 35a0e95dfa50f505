/** Taps, clicks, swipes and the mouse wheel in the web page. */

import type { Session } from '../../tutor/session.ts';
import type { Input } from '../input/keys.ts';
import { type Tap, tappedOn } from '../input/taps.ts';
import type { Actions } from './actions.ts';

export interface Pointer {
  tap(tap: Tap): void;
  /** Scrolls the pane in use down by this many rows. */
  scroll(rows: number): void;
}

/** @param input  handles keys and draws a frame */
export function createPointer(session: Session, actions: Actions, input: (inputs: readonly Input[]) => void): Pointer {
  const { state } = session;
  let lastKey = '';
  const press = (name: string) => {
    lastKey = name;
    input([{ type: 'key', name, text: '' }]);
  };
  const openRow = (index: number) => {
    const { asking } = state.find;
    if (asking?.kind === 'palette') asking.row = index;
    else if (state.screen === 'menu') state.menu.row = index;
    else state.homeRow = index;
    press('enter');
  };
  return {
    tap(tap) {
      if (session.isPreparing) return;
      const messageTop = tap.rows.findLastIndex((line) => line.startsWith(' ▲ '));
      const isOnMessage = state.message !== '' && messageTop >= 0 && tap.row >= messageTop;
      // A message covers the footer: a tap confirms its question, or removes it.
      if (isOnMessage && state.asking && lastKey !== '') return press(lastKey);
      const tapped = isOnMessage ? undefined : tappedOn(session.scene(), tap);
      if (tapped?.kind === 'key') return press(tapped.name);
      if (tapped?.kind === 'row') return openRow(tapped.index);
      lastKey = '';
      state.message = '';
      state.asking = undefined;
      if (tapped?.kind === 'option') actions.answer(String(tapped.number));
      if (tapped?.kind === 'command') session.shell?.suggest(tapped.line);
      if (tapped?.kind === 'command' || tapped?.kind === 'prompt') state.focus = 'shell';
      input([]);
    },
    scroll(rows) {
      const key = rows > 0 ? 'down' : 'up';
      for (let row = 0; row < Math.abs(rows); row++) {
        // In the shell, the arrow keys would go through the history.
        if (state.screen === 'lesson' || state.screen === 'exam') actions[key](key);
        else press(key);
      }
      input([]);
    },
  };
}
