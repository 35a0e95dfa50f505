/** Turns the terminal's keys, pastes and mouse reports into keys and actions for the tutor's dispatcher. */
import type { Device } from '../../../platform/terminal.ts';
import { Dispatcher } from '../../tutor/app/input/dispatcher.ts';
import { formatSize, pasteTooLong } from '../../tutor/app/input/paste-size.ts';
import { smallestScreen } from '../../tutor/app/statechart/state.ts';
import type { Tutor } from '../../tutor/app/tutor.ts';
import { keyContextOf } from '../../tutor/app/views/key-context.ts';
import { editorWords } from '../../tutor/prompt/text-editor/words.ts';
import { strayPressMs } from '../../words/offer.ts';
import type { TerminalModel } from '../terminal-model.ts';
import { type Input, pasteLimit } from './keys.ts';
import { actionAt } from './pointer.ts';
import { TypedWord } from './typed-word.ts';

interface Cell {
  readonly row: number;
  readonly column: number;
}

export class TerminalInput {
  readonly #tutor: Tutor;
  readonly #look: () => TerminalModel;
  readonly #device: () => Device | undefined;
  readonly #dispatcher: Dispatcher;
  readonly #typedWord: TypedWord;
  /** Where the mouse button went down. */
  #pressedAt: Cell | undefined;
  /** The last click on the keys of a replay. */
  #replayClick: { readonly row: number; readonly atMs: number } | undefined;

  constructor(tutor: Tutor, look: () => TerminalModel, device: () => Device | undefined) {
    this.#tutor = tutor;
    this.#look = look;
    this.#device = device;
    this.#dispatcher = new Dispatcher(tutor);
    this.#typedWord = new TypedWord(tutor);
  }

  handle(input: Input): void {
    const { message, width, height } = this.#tutor.state;
    this.#dispatcher.dismissMessage();
    if (width < smallestScreen.width || height < smallestScreen.height) {
      if (input.kind === 'key' && ['q', 'ctrl+c', 'ctrl+q'].includes(input.name)) this.#tutor.give('quit', input.name);
    } else if (input.kind === 'key') this.#press(input.name, input.text);
    else if (input.kind === 'paste') this.#dispatcher.perform(input);
    else if (input.kind === 'pasteTooLong') this.#refusePaste(input.size);
    else if (input.kind === 'wheel') this.#dispatcher.perform({ kind: 'scroll', rows: input.rows });
    // A click on a message only removes it.
    else if (input.kind === 'press') this.#pressedAt = message !== '' && input.row >= height - 1 ? undefined : input;
    else this.#release(input);
  }

  #press(name: string, text: string): void {
    const place = keyContextOf(this.#look());
    if (name === 'ctrl+z' && place !== 'editor') this.#device()?.suspend();
    else if (this.#typedWord.takes(name, text) || this.#dispatcher.press(name, text)) return;
    // On a busy machine, Esc and the next key arrive together and look like Alt.
    else if (/^alt\+.$/.test(name)) {
      if (place === 'prompt') this.#tutor.shell?.press('esc', '');
      else this.#press('esc', '');
      this.#press(name.slice(-1), name.slice(-1));
    } else if (place === 'presented') this.#tutor.say(this.#tutor.text().present.noKey);
  }

  #refusePaste(size: number): void {
    const model = this.#look();
    this.#tutor.say(
      keyContextOf(model) === 'editor'
        ? editorWords[model.state.language].pasteTooLong(formatSize(size), formatSize(pasteLimit))
        : pasteTooLong(size, model.text),
    );
  }

  #release({ row, column }: Cell): void {
    const from = this.#pressedAt;
    this.#pressedAt = undefined;
    if (!from) return;
    const hasDragged = from.row !== row || Math.abs(from.column - column) > 1;
    const action = hasDragged ? undefined : actionAt(this.#look(), row, column);
    const [{ isSlowly }, last, atMs] = [this.#tutor.state, this.#replayClick, performance.now()];
    if (!isSlowly && last?.row === row && atMs - last.atMs < strayPressMs) return;
    this.#replayClick = isSlowly && (action?.kind === 'enter' || action?.kind === 'key') ? { row, atMs } : undefined;
    if (action) this.#dispatcher.perform(action);
    else if (hasDragged) this.#tutor.send({ type: 'message.shown', message: this.#tutor.text().prompt.toSelect });
  }
}
