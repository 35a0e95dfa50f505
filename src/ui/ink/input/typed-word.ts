/**
 * Notices a word that is typed on the first screen or in a list. Letters are short cuts there, so `help` would open the skills, change the language
 * and start an exercise. A short cut still acts at once; when its letter turns out to begin a word, the screen and the language are restored.
 */
import { cancelInputLine, typeInInputLine } from '../../tutor/app/input/input-line.ts';
import type { Tutor } from '../../tutor/app/tutor.ts';
import { keyContextOf } from '../../tutor/app/views/key-context.ts';
import { bindingFor } from '../../tutor/app/views/keymap.ts';
import { readWord, type WordCommand } from '../../tutor/core/tutor-words.ts';
import { returnToList } from '../../tutor/modes/course/list-state.ts';
import { showList } from '../../tutor/modes/home/show-list.ts';

interface Word {
  letters: string;
  lastAtMs: number;
  /** One of the letters is no short cut. */
  isText: boolean;
  /** The state before the first letter. */
  readonly before: Tutor['state'];
}

/** After a longer pause, a letter is a short cut again. */
const longestPauseMs = 1_000;
/** These words need no cluster, so they work as at a prompt. */
const homeWords: readonly WordCommand[] = ['help', 'lessons', 'quit', 'skills'];

export class TypedWord {
  readonly #tutor: Tutor;
  #word: Word | undefined;

  constructor(tutor: Tutor) {
    this.#tutor = tutor;
  }

  /** Call before each key. @returns true if the key was used for the word, and must not act */
  takes(name: string, text: string): boolean {
    if (/^\p{L}$/u.test(text)) return this.#add(name, text);
    const word = this.#word;
    this.#word = undefined;
    return word !== undefined && name === 'enter' && this.#run(word);
  }

  /** Starts a search for the word as soon as it cannot be a series of short cuts. */
  #add(name: string, letter: string): boolean {
    const tutor = this.#tutor;
    const place = keyContextOf(tutor.model());
    const isHome = place === 'welcome' || place === 'list';
    const hasShortCuts = isHome || place === 'skills';
    const nowMs = performance.now();
    if (hasShortCuts && this.#word && nowMs - this.#word.lastAtMs > longestPauseMs) this.#word = undefined;
    if (isHome) this.#word ??= { letters: '', lastAtMs: nowMs, isText: false, before: tutor.state };
    const word = this.#word;
    if (!word) return false;
    word.letters += letter;
    word.lastAtMs = nowMs;
    if (!hasShortCuts) return false;
    word.isText ||= bindingFor(name, place) === undefined;
    if (!word.isText || word.letters.length < 2) return false;
    if (!isHome) returnToList(tutor);
    if (tutor.state.language !== word.before.language) tutor.give('language');
    tutor.give('filter');
    const { asking } = tutor.state.find;
    if (asking) typeInInputLine(tutor, asking, 'paste', word.letters);
    return true;
  }

  /** Runs the word's command. The first letter of `ayuda` or `salir` has opened a prompt, which holds the rest. */
  #run({ before, letters }: Word): boolean {
    const tutor = this.#tutor;
    const command = readWord(letters)?.word.command;
    if (!command || !homeWords.includes(command)) return false;
    if (tutor.workspaces.open) {
      tutor.shell?.suggest('');
      tutor.workspaces.leave();
    } else cancelInputLine(tutor);
    showList(tutor, before.arrangement);
    tutor.give(command, letters);
    return true;
  }
}
