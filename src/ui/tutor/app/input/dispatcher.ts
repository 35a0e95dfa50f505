/** Carries out keys and actions. A medium decodes its bytes or DOM events into them, and supplies its measures through `ViewPort`. */

import type { CommandId } from '../../../words/command-id.ts';
import { isAtPrompt } from '../../core/common-state.ts';
import { pasteInPager } from '../../prompt/pager/keys.ts';
import { scrollColumns, scrollRows, searchFor } from '../../prompt/pager/pager.ts';
import { changePager, pressInPager } from '../../prompt/paging.ts';
import { lineLimit } from '../../prompt/shell/shell-pane.ts';
import { moveCursor, pasteInDocument, pressInDocument, type TextDocument } from '../../prompt/text-editor/document.ts';
import type { Tutor } from '../tutor.ts';
import type { Action } from '../views/action.ts';
import { filterTarget } from '../views/filtered-model.ts';
import { hasViewBeside, isTyping, keyContextOf, screenContextOf } from '../views/key-context.ts';
import { type ActionId, type Binding, bindingFor, keymap, pagerKeyOf, type ViewAction } from '../views/keymap.ts';
import { paletteRows } from '../views/palette.ts';
import { compose } from './compose.ts';
import { cancelInputLine, clearFilter, replaceInputLine, togglePalette, typeInInputLine } from './input-line.ts';
import { chooseTab, type Distance, distanceOfKey, followLink, moveBy, nextPart, openTab } from './navigation.ts';
import { closeTopView, selectPaneTab, showPresent } from './pane.ts';
import { pasteTooLong } from './paste-size.ts';
import { commandInTalk } from './talk-keys.ts';
import { touch } from './touch.ts';

/** The tutor's keys that also work in the editor and the pager. */
const alwaysBoundKeys: ReadonlySet<string> = new Set(['f1', 'f2', 'ctrl+q']);

/** These commands choose what the audience sees, so the view that the speaker has opened gives way. */
const bigScreenCommands: ReadonlySet<CommandId> = new Set([
  'beatBack',
  'beatForward',
  'checkpoint',
  'parts',
  'previousPart',
  'bigScreenPane',
] as const);

/** The command that chooses the selected row of each list. */
const chooseCommands = { lessons: 'choose', menu: 'menuChoose', why: 'toRoot' } as const;

type ActionByKind = { [Each in Action as Each['kind']]: Each };

export class Dispatcher {
  readonly #tutor: Tutor;
  readonly #bindings: readonly Binding[];
  /** nano asks for the file's name after its question, so its users press Enter once more. */
  #hasConfirmedSaving = false;
  #lastKey = '';
  #lastClickedLine = '';
  /** The last key went to the X-ray beside the prompt. */
  #isInXRay = false;

  readonly #actions: { readonly [Kind in keyof ActionByKind]: (action: ActionByKind[Kind], tutor: Tutor) => void } = {
    key: ({ name }) => this.press(name, name.length === 1 ? name : ''),
    viewKey: ({ name }) => this.#pressInView(name),
    command: ({ command, how, argument }) => this.#give(command, how, argument),
    lesson: ({ id }, tutor) => tutor.begin(id),
    enter: (_, tutor) => tutor.send({ type: 'enter.pressed' }),
    line: ({ line }) => this.#runLine(line),
    touch: ({ key }, tutor) => touch(tutor, key, { run: tutor.run, shell: tutor.shell, talk: tutor.talk }),
    type: ({ text }) => this.#type(text),
    setLine: ({ line, cursor }, tutor) => this.#fitsInLine(line) && tutor.shell?.suggest(line, cursor),
    compose: ({ line }, tutor) => this.#fitsInLine(line) && compose(tutor.model(), line, tutor.shell, tutor.run),
    paste: ({ text }) => this.#paste(text),
    cursor: ({ line, column }) => this.#edit((document) => moveCursor(document, line, column)),
    field: ({ text }, tutor) => replaceInputLine(tutor, text),
    submit: () => this.#submitInputLine(),
    close: (_, tutor) => closeTopView(tutor),
    scroll: ({ rows }) => this.#scroll(rows),
    pagerKeys: ({ names }) => {
      for (const name of names) this.perform({ kind: 'key', name });
    },
    pagerShift: ({ columns }, tutor) => changePager(tutor, (pager) => scrollColumns(pager, columns)),
    pagerSearch: ({ pattern, step }, tutor) => changePager(tutor, (pager) => searchFor(pager, pattern, step)),
    pagerSize: ({ columns, rows }, tutor) =>
      changePager(tutor, (pager) => {
        pager.size = { columns, rows };
      }),
    row: ({ list, index }, tutor) => {
      tutor.send({ type: 'row.selected', list, row: index });
      if (list === 'palette' || tutor.state.find.asking) this.#act('runMarked', 'enter');
      else tutor.give(chooseCommands[list]);
    },
    examPage: ({ index }, tutor) => tutor.send({ type: 'exam.turned', page: index }),
    tab: ({ tab }, tutor) => openTab(tutor, tab),
    paneTab: ({ tab }, tutor) => selectPaneTab(tutor, tab, tutor.view.showsTraceAsScene),
    newest: (_, tutor) => tutor.send({ type: 'trace.scrolled', top: undefined }),
    lookAt: ({ atUs }, { cluster }) => cluster.history.look(Math.max(atUs, cluster.clock().earliestUs)),
  };

  readonly #viewActions: Readonly<Record<ViewAction, (tutor: Tutor, key: string) => void>> = {
    cancelFind: cancelInputLine,
    escape: escapeAtPrompt,
    followLink: (tutor) => followLink(tutor, tutor.view.measures?.markedLink()),
    move: (_, key) => this.#move(distanceOfKey(key)),
    pagerKey: (tutor, key) => pressInPager(tutor, tutor.shell, pagerKeyOf(key)),
    nextPart,
    palette: togglePalette,
    runMarked: () => this.#submitInputLine(),
    tab: chooseTab,
  };

  /** @param bindings  the part of the keymap that works in this medium */
  constructor(tutor: Tutor, bindings = keymap) {
    this.#tutor = tutor;
    this.#bindings = bindings;
  }

  /** A message stays until the next input, so a medium calls this before each one. */
  dismissMessage(): void {
    if (this.#tutor.state.message !== '') this.#tutor.send({ type: 'message.dismissed' });
  }

  perform<Kind extends keyof ActionByKind>(action: ActionByKind[Kind] & { readonly kind: Kind }): void {
    this.#actions[action.kind](action, this.#tutor);
  }

  /**
   * Gives a key to the first that takes it: the editor or the pager, the shell's search, the X-ray or a replay beside an empty prompt, the keymap, the input line, the prompt.
   * @param text  what the key types
   * @returns whether the key has a meaning here
   */
  press(name: string, text: string): boolean {
    const tutor = this.#tutor;
    const model = tutor.model();
    const { asking } = model.state.find;
    const place = keyContextOf(model);
    const shell = isTyping(model) ? tutor.shell : undefined;
    const isLeftOver = name === 'enter' && this.#hasConfirmedSaving;
    this.#hasConfirmedSaving = false;
    // Ctrl-P Ctrl-Q detaches the real kubectl from a container. So inside a pod, Ctrl-Q after Ctrl-P does not quit the tutor.
    const detaches = this.#lastKey === 'ctrl+p' && name === 'ctrl+q';
    this.#lastKey = name;
    if (detaches && shell?.refuseDetaching()) return true;
    if (isLeftOver || (shell?.isSearching && shell.press(name, text))) return true;
    const isBlank = !shell?.terminal.editor.line;
    if (name === 'enter' && !isBlank) showPresent(tutor);
    const inXRay = shell && isBlank && model.overlay === 'xray' ? this.#actionInXRay(name) : undefined;
    this.#isInXRay = inXRay !== undefined;
    const inReplay = shell && isBlank ? this.#actionInReplay(name) : undefined;
    const action = inXRay ?? inReplay ?? bindingFor(name, place, this.#bindings)?.action;
    const inTalk = commandInTalk(model, tutor.talk, place, name);
    if (inTalk) this.#give(inTalk, name);
    else if (place === 'editor' && !alwaysBoundKeys.has(name)) this.#pressInEditor(name, text);
    else if (place === 'pager' && !alwaysBoundKeys.has(name)) pressInPager(tutor, tutor.shell, pagerKeyOf(name, text));
    else if (name === 'esc' && !asking && clearFilter(tutor)) return true;
    else if (name === 'esc' && !asking && isBlank && hasViewBeside(model)) closeTopView(tutor);
    else if (action) this.#act(action, name);
    else if (asking) typeInInputLine(tutor, asking, name, text);
    else return shell?.press(name, text) === true;
    return true;
  }

  /** ↑ recalls the last command unless the learner is just reading the X-ray, and Enter is the prompt's unless a link is selected. */
  #actionInXRay(name: string): ActionId | undefined {
    if (name === 'up' && !this.#isInXRay) return undefined;
    if (name === 'enter' && this.#tutor.view.measures?.markedLink() === undefined) return undefined;
    return bindingFor(name, 'xray', this.#bindings)?.action;
  }

  /** After its end, a replay keeps only the arrows. */
  #actionInReplay(name: string): ActionId | undefined {
    const { cluster, state } = this.#tutor;
    const action = bindingFor(name, 'replay', this.#bindings)?.action;
    const isReopening = action === 'stepReplay' && cluster.slowly?.hasHops && state.overlays.length === 0;
    return state.isSlowly || isReopening ? action : undefined;
  }

  #pressInView(name: string): void {
    const binding = bindingFor(name, screenContextOf(this.#tutor.model()), this.#bindings);
    if (binding) this.#act(binding.action, name);
  }

  /** Carries out what a key is bound to. */
  #act(action: ActionId, key: string): void {
    if (this.#isViewAction(action)) {
      // Esc is its own confirmation, so it leaves the question open.
      if (action !== 'escape') this.#dropConfirmation();
      this.#viewActions[action](this.#tutor, key);
    } else this.#give(action, key);
  }

  #isViewAction(action: ActionId): action is ViewAction {
    return action in this.#viewActions;
  }

  /** Like a command, an action of the view ends a question for confirmation. */
  #dropConfirmation(): void {
    if (this.#tutor.state.asking !== undefined) this.#tutor.send({ type: 'confirmation.dropped' });
  }

  #give(command: CommandId, how?: string, argument?: string): void {
    if (bigScreenCommands.has(command) && this.#tutor.model().overlay) this.#tutor.send({ type: 'overlays.closed' });
    this.#tutor.give(command, how, argument);
  }

  /** Neither a presenter's stray click nor a second click on a command that has not ended runs anything. */
  #runLine(line: string): void {
    const tutor = this.#tutor;
    const isRepeated = line === this.#lastClickedLine && tutor.shell?.terminal.isBusy;
    this.#lastClickedLine = line;
    if (isRepeated || !isAtPrompt(tutor.model())) return;
    showPresent(tutor);
    tutor.shell?.submit(line);
  }

  #type(text: string): void {
    if (!this.#fitsInLine(text)) return;
    if (text.includes('\n')) this.#tutor.shell?.paste(text);
    else this.#tutor.shell?.press('', text);
  }

  #paste(text: string): void {
    const tutor = this.#tutor;
    const model = tutor.model();
    const { asking } = model.state.find;
    if (keyContextOf(model) === 'editor') this.#edit((document) => pasteInDocument(document, text));
    else if (keyContextOf(model) === 'pager') changePager(tutor, (pager) => pasteInPager(pager, text));
    else if (!this.#fitsInLine(text)) return;
    else if (asking) typeInInputLine(tutor, asking, 'paste', text);
    else if (isTyping(model)) tutor.shell?.paste(text);
  }

  /** Tells the user if the text is too long. */
  #fitsInLine(text: string): boolean {
    if (text.length > lineLimit) this.#tutor.say(pasteTooLong(text.length, this.#tutor.text()));
    return text.length <= lineLimit;
  }

  /** The editor and the timeline move by their arrow keys, once for each row. */
  #scroll(rows: number): void {
    const place = keyContextOf(this.#tutor.model());
    if (place === 'pager') changePager(this.#tutor, (pager) => scrollRows(pager, rows));
    else if (place === 'editor' || place === 'timeline') {
      const [back, forward] = place === 'timeline' ? ['left', 'right'] : ['up', 'down'];
      for (let row = 0; row < Math.abs(rows); row++) this.press(rows > 0 ? forward : back, '');
    } else {
      this.#dropConfirmation();
      this.#move(() => rows);
    }
  }

  #move(distance: Distance): void {
    const { shell, view } = this.#tutor;
    if (view.measures) moveBy(this.#tutor, distance, view.measures, shell);
  }

  #pressInEditor(name: string, text: string): void {
    const tutor = this.#tutor;
    const wasAskedToSave = tutor.state.document?.prompt?.kind === 'leave';
    this.#edit((document) => pressInDocument(document, { name, text }, tutor.view.measures?.editorRows() ?? 1));
    this.#hasConfirmedSaving = text !== '' && wasAskedToSave && !tutor.state.document?.prompt;
  }

  #edit(change: (document: TextDocument) => TextDocument): void {
    const tutor = this.#tutor;
    const { document } = tutor.state;
    if (document) tutor.send({ type: 'document.changed', document: change(document) });
    if (tutor.state.document?.saving) tutor.give('saveDocument');
  }

  #submitInputLine(): void {
    const tutor = this.#tutor;
    const model = tutor.model();
    const { asking } = model.state.find;
    const row = asking?.kind === 'palette' ? paletteRows(model, asking, this.#bindings)[asking.row] : undefined;
    if (!asking || (asking.kind === 'palette' && !row)) return;
    tutor.send({ type: 'inputLine.closed' });
    if (row) {
      tutor.send({ type: 'window.closed' });
      this.perform(row.action);
    } else if (asking.kind === 'name') tutor.give('saveAs', '', asking.editor.line.trim());
    else {
      // After a search, Enter also chooses the selected row.
      const target = filterTarget(model);
      if (target === 'lessons' || target === 'menu') tutor.give(chooseCommands[target]);
    }
  }
}

/** Esc brings back the picture. Otherwise, on an empty prompt, it leaves the lesson. */
function escapeAtPrompt(tutor: Tutor): void {
  const { shell } = tutor;
  if (tutor.view.isPictureAway?.()) tutor.longOutput.askForPicture();
  else if (!shell?.press('esc', '') && shell?.terminal.editor.line === '') tutor.give('lessons', 'esc');
}
