/** Keys of the input line of a filter, of the palette, and of the question for a name. */
import { filterTarget, type InputLine, withFilter, withInputLine } from '../../tutor/find.ts';
import type { Action } from '../../tutor/input/action.ts';
import { keymap } from '../../tutor/input/keymap.ts';
import { createEditor, insert, pressKey } from '../../tutor/shell/line-editor.ts';
import type { Tutor } from '../../tutor/tutor.ts';
import { paletteRows } from '../parts/palette.ts';
import type { TerminalModel } from '../terminal-model.ts';

/** @param bindings  the keys that the palette lists */
export function findActions(
  tutor: Tutor,
  look: () => TerminalModel,
  follow: (click: Action) => void,
  bindings = keymap,
) {
  const closeLine = () => tutor.move({ find: { ...tutor.state.find, asking: undefined } });
  return {
    palette() {
      const { find } = tutor.state;
      if (find.asking?.kind === 'palette') closeLine();
      else if (!look().policy.canNavigate) tutor.say(tutor.text().exam.noSearch);
      else tutor.move({ find: withInputLine(find, 'palette') });
    },
    cancelFind() {
      if (tutor.state.find.asking?.kind === 'filter') clearFilter(tutor);
      closeLine();
    },
    runMarked() {
      const model = look();
      const { asking } = model.state.find;
      const row = asking?.kind === 'palette' ? paletteRows(model, asking, bindings)[asking.row] : undefined;
      if (!asking || (asking.kind === 'palette' && !row)) return;
      closeLine();
      if (row) {
        tutor.send({ type: 'window.close' });
        follow(row.click);
      } else if (asking.kind === 'name') tutor.give('saveAs', '', asking.editor.line.trim());
      // After a search, Enter also opens what is selected.
      else if (filterTarget(model) === 'lessons') tutor.give('choose');
      else if (filterTarget(model) === 'menu') tutor.give('menuChoose');
    },
  };
}

/** Keys without an action, and pasted text, edit the line. */
export function typeFind(tutor: Tutor, asking: InputLine, name: string, text: string): void {
  const before = text !== '' && asking.isProposal ? createEditor() : asking.editor;
  const editor = name === 'paste' ? insert(before, text.split('\n', 1)[0] ?? '') : pressKey(before, name, text)?.editor;
  if (!editor) return;
  const isOther = editor.line !== asking.editor.line;
  const changed = { kind: asking.kind, editor: { ...editor, search: undefined }, row: isOther ? 0 : asking.row };
  if (isOther) changeInputLine(tutor, changed);
  else tutor.move({ find: { ...tutor.state.find, asking: changed } });
}

/** Shows an input line with another text. A filter applies at once, and its view goes to the first match. */
export function changeInputLine(tutor: Tutor, asking: InputLine | undefined): void {
  const find = { ...tutor.state.find, asking };
  const target = filterTarget(tutor.model());
  const firstMatch = {
    windowTop: 0,
    menu: { ...tutor.state.menu, row: 0 },
    ...(target === 'lessons' && { homeRow: 0 }),
  };
  if (asking?.kind === 'filter')
    tutor.move({ find: withFilter(find, target, asking.editor.line.trim()), ...firstMatch });
  else tutor.move({ find });
}

/** @returns whether the view on top had a filter */
export function clearFilter(tutor: Tutor): boolean {
  const { find } = tutor.state;
  const target = filterTarget(tutor.model());
  if (!find.filters[target]) return false;
  tutor.move({ find: withFilter(find, target, '') });
  return true;
}
