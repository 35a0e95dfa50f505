/** Turns keys, pasted text and the mouse into commands of the tutor, or passes them to the shell or the editor. */

import type { Device } from '../../../platform/terminal.ts';
import type { Action } from '../../tutor/input/action.ts';
import { isTyping, keyContextOf } from '../../tutor/input/key-context.ts';
import { type ActionId, bindingFor, type ViewAction } from '../../tutor/input/keymap.ts';
import { lineLimit } from '../../tutor/shell/shell-pane.ts';
import { smallestScreen } from '../../tutor/state.ts';
import type { Text } from '../../tutor/text/en.ts';
import { pasteInDocument, pressInDocument, type TextDocument } from '../../tutor/text-editor/document.ts';
import { editorWords } from '../../tutor/text-editor/words.ts';
import type { Tutor } from '../../tutor/tutor.ts';
import type { TerminalModel } from '../terminal-model.ts';
import { documentRows } from '../text-editor/draw-document.ts';
import { editorPanes } from '../work/editor-panes.ts';
import { followClick } from './click.ts';
import { clearFilter, findActions, typeFind } from './find.ts';
import { type Input, pasteLimit } from './keys.ts';
import { navigationActions } from './navigation.ts';
import { clickOn } from './pointer.ts';
import { xrayActions } from './xray.ts';

/** The tutor's keys that also work in the editor. */
const besideEditor: ReadonlySet<string> = new Set(['f1', 'f2', 'ctrl+q']);

/** @returns the handler of one input */
export function createInput(
  tutor: Tutor,
  look: () => TerminalModel,
  device: () => Device | undefined,
): (input: Input) => void {
  const { scrollBy, ...navigation } = navigationActions(tutor, look);
  const viewActions: Readonly<Record<ViewAction, (key: string) => void>> = {
    ...navigation,
    ...findActions(tutor, look, (click) => follow(click)),
    ...xrayActions(tutor, look),
    escape() {
      const { shell } = tutor;
      if (!shell?.press('esc', '') && shell?.terminal.editor.line === '') tutor.give('lessons', 'esc');
    },
  };
  const isViewAction = (action: ActionId): action is ViewAction => action in viewActions;
  /** nano asks for the file's name after its question, so its users press Enter once more. */
  let hasConfirmedSaving = false;
  let pressedAt: { readonly row: number; readonly column: number } | undefined;

  const edit = (change: (document: TextDocument) => TextDocument): void => {
    const { document } = tutor.state;
    if (document) tutor.send({ type: 'document.change', document: change(document) });
    if (tutor.state.document?.saving) tutor.give('saveDocument');
  };

  /** Like a command, an action of the view ends a question for confirmation. */
  const actInView = (action: () => void): void => {
    if (tutor.state.asking !== undefined) tutor.send({ type: 'ask', command: undefined });
    action();
  };

  const press: (name: string, text: string) => void = (name, text) => {
    const model = look();
    const { asking } = model.state.find;
    const place = keyContextOf(model);
    const isLeftOver = name === 'enter' && hasConfirmedSaving;
    hasConfirmedSaving = false;
    if (isLeftOver) return;
    if (place === 'editor' && !besideEditor.has(name)) {
      edit((document) => pressInDocument(document, { name, text }, documentRows(editorPanes(model).height)));
      const hasAnswered = model.state.document?.prompt?.kind === 'leave' && !tutor.state.document?.prompt;
      hasConfirmedSaving = text !== '' && hasAnswered;
      return;
    }
    if (name === 'ctrl+z') return device()?.suspend();
    if (isTyping(model) && tutor.shell?.isSearching && tutor.shell.press(name, text)) return;
    if (name === 'esc' && !asking && clearFilter(tutor)) return;
    const action = bindingFor(name, place)?.action;
    // Esc is its own confirmation, so it leaves the question open.
    if (action === 'escape') return viewActions.escape(name);
    if (action) return isViewAction(action) ? actInView(() => viewActions[action](name)) : tutor.give(action, name);
    if (asking) return typeFind(tutor, asking, name, text);
    if (isTyping(model) && tutor.shell?.press(name, text)) return;
    // On a busy machine, Esc and the next key arrive together and look like Alt.
    if (/^alt\+.$/.test(name)) {
      if (place === 'prompt') tutor.shell?.press('esc', '');
      else press('esc', '');
      press(name.slice(-1), name.slice(-1));
    } else if (place === 'presented') tutor.say(model.text.present.noKey);
  };

  const follow = (click: Action): void =>
    click.kind === 'key' ? press(click.name, click.name.length === 1 ? click.name : '') : followClick(tutor, click);

  const refusePaste = (size: number): void =>
    tutor.say(
      keyContextOf(look()) === 'editor'
        ? editorWords[tutor.state.language].pasteTooLong(sizeOf(size), sizeOf(pasteLimit))
        : pasteTooLong(size, tutor.text()),
    );

  const paste = (text: string): void => {
    const model = look();
    const { asking } = model.state.find;
    if (keyContextOf(model) === 'editor') edit((document) => pasteInDocument(document, text));
    else if (text.length > lineLimit) refusePaste(text.length);
    else if (asking) typeFind(tutor, asking, 'paste', text);
    else if (isTyping(model)) tutor.shell?.paste(text);
  };

  const scroll = (rows: number) => {
    const place = keyContextOf(look());
    const key = place === 'timeline' ? (rows > 0 ? 'right' : 'left') : rows > 0 ? 'down' : 'up';
    if (place !== 'editor' && place !== 'timeline' && place !== 'xray') return actInView(() => scrollBy(rows));
    for (let row = 0; row < Math.abs(rows); row++) press(key, '');
  };

  const release = (row: number, column: number) => {
    const from = pressedAt;
    pressedAt = undefined;
    if (!from) return;
    // The user dragged, to select text.
    if (from.row !== row || Math.abs(from.column - column) > 1)
      return tutor.send({ type: 'say', message: tutor.text().prompt.toSelect });
    const click = clickOn(tutor, look(), row, column);
    if (click) follow(click);
  };

  return (input) => {
    const { message, width, height } = tutor.state;
    if (message !== '') tutor.send({ type: 'say', message: '' });
    if (width < smallestScreen.width || height < smallestScreen.height) {
      if (input.kind === 'key' && ['q', 'ctrl+c', 'ctrl+q'].includes(input.name)) tutor.give('quit', input.name);
    } else if (input.kind === 'key') press(input.name, input.text);
    else if (input.kind === 'paste') paste(input.text);
    else if (input.kind === 'pasteTooLong') refusePaste(input.size);
    else if (input.kind === 'wheel') scroll(input.rows);
    // A click on a message only removes it.
    else if (input.kind === 'press') pressedAt = message !== '' && input.row >= height - 1 ? undefined : input;
    else release(input.row, input.column);
  };
}

export function pasteTooLong(size: number, { shell }: Text): string {
  return shell.pasteTooLong(sizeOf(size), sizeOf(lineLimit));
}

function sizeOf(characters: number): string {
  return characters >= 1_000_000 ? `${(characters / 1_000_000).toFixed(1)} MB` : `${Math.round(characters / 1024)} KB`;
}
