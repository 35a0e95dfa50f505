/** Decides for one command of a script what the room gets: a text, a shown command, a hidden one, or nothing. */
import type { Command as Call } from 'unbash';
import { type DryResult, PAUSE, printable } from '../../../../shell/laptop/dry-run/dry-shell.ts';
import type { KnownState } from '../../../../shell/laptop/dry-run/known-state.ts';
import { assignedIn, callsIn } from '../../../../shell/laptop/dry-run/names.ts';
import { quote } from '../../../../shell/laptop/text/bash-text.ts';
import type { Command } from '../pieces.ts';
import { definitionOf, type Kit, type Role } from './kits.ts';
import { markdownOfArgument, markdownOfPrinted } from './printed-text.ts';
import { Recording } from './recording.ts';
import { commandOf, hasGaps, joinedWords, shownWordsOf, wordOf } from './shown-words.ts';
import type { Source } from './syntax.ts';

/** `work` is shown in a plain script, and hidden in one that says itself what to show. */
export type Visibility = 'shown' | 'work' | 'quiet';

export class Stage {
  readonly recording = new Recording();
  /** The functions that present. */
  readonly roles = new Map<string, Role>();
  /** The action of `trap … EXIT`. */
  onExit: { readonly text: string; readonly line: number } | undefined;
  readonly #state: KnownState;
  readonly #kit: Kit | undefined;
  /** By variable, the line that has last assigned it. */
  readonly #lines = new Map<string, number>();
  /** The last line of the output, while it has no end. */
  #unfinished = '';

  constructor(state: KnownState, kit: Kit | undefined) {
    this.#state = state;
    this.#kit = kit;
  }

  /** The talk takes the place of the author's definition. */
  define(name: string, role: Role): void {
    this.roles.set(name, role);
    this.#state.run(definitionOf(name, role));
  }

  /** Whether the text, or a function that it calls, may call a function that presents. */
  presents(text: string): boolean {
    return callsIn(this.#state.withFunctions(text)).some((name) => this.roles.has(name));
  }

  /** Runs the text now, and shows what it prints. @returns undefined if it depends on the talk */
  runNow(text: string, line: number): DryResult | undefined {
    const result = this.presents(text) ? undefined : this.#state.run(text);
    if (!result) return undefined;
    for (const name of assignedIn(text)) this.#lines.set(name, line);
    this.#print(result.output);
    const seconds = Math.round(result.sleptSeconds * 10) / 10;
    if (seconds > 0) this.recording.addCommand({ kind: 'command', text: `sleep ${seconds}`, line, isQuiet: true }, []);
    return result;
  }

  /** Makes the text a command of the talk. @param word  see `Command.word` */
  play(text: string, line: number, visibility: Visibility, word?: string): void {
    this.endLine();
    // The speaker talks between two commands, so a look-up finds the pods of the last one.
    if (this.#kit && visibility === 'quiet' && /\$\(|`/.test(text)) this.recording.endCommands();
    const trap = this.onExit && this.#state.callsOf(text).includes('exit') ? this.onExit.text : undefined;
    const definitions = [
      ...this.#state.leaveToTalk(trap === undefined ? text : `${text}\n${trap}`),
      ...(trap === undefined ? [] : [{ name: '', text: `trap ${quote(trap)} EXIT` }]),
    ].map(
      (each): Command => ({
        kind: 'command',
        text: each.text,
        line: this.#lines.get(each.name) ?? line,
        isQuiet: true,
      }),
    );
    const isOffstage = visibility === 'work' && this.#kit !== undefined;
    const how = { ...(isOffstage && { isOffstage }), ...(visibility === 'quiet' && { isQuiet: true }) };
    this.recording.addCommand(
      { kind: 'command', text, line, ...how, ...(word !== undefined && { word }) },
      definitions,
    );
  }

  /** Does what a function that presents does. @returns false if its arguments cannot be expanded */
  present(role: Role, source: Source, call: Call, line: number): boolean {
    const shown = shownWordsOf(this.#state, source, call);
    if (!shown) return false;
    const { gaps, words } = shown;
    const say = (text: string) => this.#say(text, gaps, line);
    if (role.kind === 'text') say(words.join(' '));
    else {
      for (const text of words.slice(0, role.texts)) say(text);
      const rest = words.slice(role.texts);
      const text = (role.isShellText ? rest.join(' ') : joinedWords(rest)).trim();
      if (/^\s*#.*$/.test(printable(text))) say(text);
      else if (text === 'clear') this.recording.pause();
      else if (text !== '')
        this.play(commandOf(text, gaps), line, 'shown', hasGaps(text) ? wordOf(text, gaps) : undefined);
    }
    return true;
  }

  /** Call it before anything else is shown. */
  endLine(): void {
    if (this.#unfinished !== '') this.#print('\n');
  }

  #say(text: string, gaps: readonly string[], line: number): void {
    this.endLine();
    if (!hasGaps(text)) this.recording.addText(markdownOfArgument(printable(text)));
    else this.play(`echo ${wordOf(printable(text).replace(/^#+ */, ''), gaps)}`, line, 'shown');
  }

  #print(output: string): void {
    const parts = (this.#unfinished + output).split(PAUSE);
    const last = parts.pop() ?? '';
    for (const part of parts) {
      this.recording.addText(markdownOfPrinted(part));
      this.recording.pause();
    }
    const end = last.lastIndexOf('\n') + 1;
    this.recording.addText(markdownOfPrinted(last.slice(0, end)));
    this.#unfinished = last.slice(end);
  }
}
