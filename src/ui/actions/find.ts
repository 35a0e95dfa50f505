/** Filters and the command palette, and running the selected row of the palette or the help. */

import { type Asking, filtersInSight, filterTarget, startAsking } from '../../tutor/find.ts';
import { homeChoices } from '../../tutor/lessons/home-choices.ts';
import type { Session } from '../../tutor/session.ts';
import { createEditor, insert, pressKey } from '../../tutor/shell/editor.ts';
import { whyNot } from '../availability.ts';
import type { ActionId } from '../input/keymap.ts';
import { type Choice, type PaletteRow, paletteRows } from '../palette.ts';
import { helpRows, placeBelow } from '../parts/help.ts';
import { openXRay } from './xray.ts';

/** @param run  runs an action of the keymap, as its key would */
export function findActions(session: Session, run: (action: ActionId, key: string) => void) {
  const { state } = session;
  const { find } = state;
  const choose = (choice: Choice) => {
    switch (choice.kind) {
      case 'action':
        return run(choice.action, choice.key);
      case 'lesson':
        return session.begin(choice.id);
      case 'part':
        return openXRay(session, choice.id);
      case 'command':
        if (state.screen !== 'lesson') session.begin(undefined);
        state.focus = 'shell';
        session.shell?.suggest(choice.line);
        session.shell?.press('enter', '');
    }
  };
  const runPalette = (asking: Asking) => {
    const rows = paletteRows(session.scene(), asking);
    const row: PaletteRow | undefined = rows[Math.min(asking.row, rows.length - 1)];
    if (!row) return;
    if (row.whyNot !== '') return session.say(`${row.label}: ${row.whyNot}`);
    find.asking = undefined;
    state.overlay = undefined;
    choose(row.choice);
  };
  const runHelp = () => {
    const scene = session.scene();
    const rows = helpRows(scene, placeBelow(scene));
    const row = rows[Math.min(find.helpRow, rows.length - 1)];
    if (!row) return;
    const { action, keys, label } = row.binding;
    const why = whyNot(action, scene);
    if (why !== '') return session.say(`${session.text().keys[label]}: ${why}`);
    find.filters.help = '';
    state.overlay = undefined;
    run(action, keys[0] ?? '');
  };
  return {
    palette() {
      if (find.asking?.kind === 'palette') find.asking = undefined;
      // It would lead out of the exam, to the lessons that its tasks come from.
      else if (state.screen === 'exam') session.say(session.text().exam.noSearch);
      else startAsking(find, 'palette');
    },
    filter() {
      if (state.overlay === 'settings') return;
      // Lesson text is not filtered; the trace beside it is.
      if (state.screen === 'lesson' && !state.overlay && state.focus === 'lesson') state.focus = 'trace';
      find.filters[filterTarget(state)] = '';
      startAsking(find, 'filter');
    },
    cancelFind() {
      if (find.asking?.kind === 'filter') find.filters[filterTarget(state)] = '';
      find.asking = undefined;
    },
    runMarked() {
      const { asking } = find;
      if (asking?.kind === 'palette') return runPalette(asking);
      find.asking = undefined;
      if (asking?.onName) return asking.onName(asking.editor.line.trim());
      if (state.overlay === 'help') return runHelp();
      // After a search, Enter also opens the selected lesson.
      if (asking && state.screen === 'home' && homeChoices(session)[state.homeRow]) run('open', 'enter');
      if (asking && state.screen === 'menu') run('menuChoose', 'enter');
    },
  };
}

/** Keys without an action edit the input line of the filter or palette. */
export function typeFind(session: Session, name: string, text: string): void {
  const { asking } = session.state.find;
  if (!asking || name === 'tab') return;
  const pressed = pressKey(text === '' ? asking.editor : lineToWriteOn(asking), name, text);
  if (pressed) changeLine(session, asking, pressed.editor);
}

export function pasteFind(session: Session, text: string): void {
  const { asking } = session.state.find;
  if (asking) changeLine(session, asking, insert(lineToWriteOn(asking), text.split('\n', 1)[0] ?? ''));
}

function lineToWriteOn({ editor, isProposal }: Asking): Asking['editor'] {
  return isProposal ? createEditor() : editor;
}

function changeLine({ state }: Session, asking: Asking, editor: Asking['editor']): void {
  const isOther = editor.line !== asking.editor.line;
  asking.editor = { ...editor, search: undefined };
  asking.isProposal = false;
  if (!isOther) return;
  asking.row = 0;
  if (asking.kind !== 'filter') return;
  state.find.filters[filterTarget(state)] = editor.line.trim();
  state.find.helpRow = 0;
  if (state.screen === 'home') state.homeRow = 0;
  state.menu.row = 0;
}

/** Esc clears the filters first. @returns whether there were any */
export function clearFilters({ state }: Session): boolean {
  const kept = filtersInSight(state);
  for (const target of kept) state.find.filters[target] = '';
  return kept.length > 0;
}
