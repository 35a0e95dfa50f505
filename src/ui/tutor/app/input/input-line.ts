/** Opens, edits and closes the input line of a filter, of the palette, and of the question for a name. */

import { showList } from '../../modes/home/show-list.ts';
import { createInputLine, type InputLine } from '../../prompt/find.ts';
import { createEditor, insert, pressKey } from '../../prompt/shell/line-editor.ts';
import { filterTarget } from '../views/filtered-model.ts';
import type { AppChannel } from '../views/view-model.ts';

export function togglePalette(tutor: AppChannel): void {
  const { policy, state, text } = tutor.model();
  if (state.find.asking?.kind === 'palette') tutor.send({ type: 'inputLine.closed' });
  else if (!policy.canNavigate) tutor.say(text.exam.noSearch);
  else tutor.send({ type: 'inputLine.opened', kind: 'palette' });
}

export function cancelInputLine(tutor: AppChannel): void {
  if (tutor.state.find.asking?.kind === 'filter') clearFilter(tutor);
  tutor.send({ type: 'inputLine.closed' });
}

/** Edits the line by a key that has no binding, or by a paste. */
export function typeInInputLine(tutor: AppChannel, line: InputLine, name: string, text: string): void {
  const before = text !== '' && line.isProposal ? createEditor() : line.editor;
  const editor = name === 'paste' ? insert(before, text.split('\n', 1)[0] ?? '') : pressKey(before, name, text)?.editor;
  if (!editor) return;
  const edited = { kind: line.kind, editor: { ...editor, search: undefined }, row: line.row };
  if (editor.line === line.editor.line) tutor.send({ type: 'inputLine.edited', line: edited });
  else changeText(tutor, { ...edited, row: 0 });
}

/** For a medium that edits the text itself. */
export function replaceInputLine(tutor: AppChannel, text: string): void {
  changeText(tutor, createInputLine(tutor.state.find.asking?.kind ?? 'filter', text));
}

/** A filter applies at once. */
function changeText(tutor: AppChannel, line: InputLine): void {
  tutor.send({ type: 'inputLine.edited', line });
  if (line.kind === 'filter')
    tutor.send({ type: 'filter.typed', target: filterTarget(tutor.model()), query: line.editor.line.trim() });
}

/** A search that began on the first screen ends there. @returns whether the view on top had a filter */
export function clearFilter(tutor: AppChannel): boolean {
  const target = filterTarget(tutor.model());
  const { filters, startRow } = tutor.state.find;
  if (target === 'lessons' && startRow !== undefined) showList(tutor, 'start', [startRow]);
  else if (filters[target]) tutor.send({ type: 'filter.changed', target, query: '' });
  else return false;
  return true;
}
