/** The command line editor with readline's keys, as pure functions: each key returns a new editor. */
import { changes, cuts, deletions, type Line, moves, replace, rowAway } from './line-edits.ts';

export interface Editor extends Line {
  /** Oldest first. */
  readonly history: readonly string[];
  /** Index of the shown history entry; `history.length` is the line being typed. */
  readonly position: number;
  /** The unfinished line, restored when the user leaves the history. */
  readonly draft: string;
  readonly killed: string;
  /** The Ctrl-R search: query and index of the found entry. */
  readonly search: { readonly query: string; readonly position: number } | undefined;
  /** Earlier versions of the line, newest last. */
  readonly undo: readonly Line[];
  /** The last action, if the next key may extend it: consecutive cuts, typing, repeated Alt-. */
  readonly last: 'cut' | 'type' | { readonly argumentOf: number; readonly from: number } | undefined;
}

export type Effect = 'clear' | 'complete' | 'end' | 'interrupt' | 'submit';
type Pressed = { readonly editor: Editor; readonly effect?: Effect };

const historyLimit = 1_000;
const undoLimit = 200;

export function createEditor(history: readonly string[] = []): Editor {
  const position = history.length;
  return {
    line: '',
    cursor: 0,
    history,
    position,
    draft: '',
    killed: '',
    search: undefined,
    undo: [],
    last: undefined,
  };
}

/**
 * @param name  the key's name as `keys.ts` gives it
 * @param text  the character that the key types; empty for control keys
 * @returns the new editor and a request to the shell; undefined if the key has no function
 */
export function pressKey(editor: Editor, name: string, text: string): Pressed | undefined {
  if (editor.search) {
    const found = searchKey(editor, name, text);
    if (found) return found;
    return pressKey(acceptSearch(editor), name, text);
  }
  if (name === 'ctrl+d' && editor.line === '') return { editor, effect: 'end' };
  const effect = effects[name];
  if (effect) return { editor: effect === 'interrupt' ? remember(editor, '') : editor, effect };
  const move = moves[name];
  if (move) return { editor: { ...editor, cursor: move(editor), last: undefined } };
  const cut = cuts[name];
  if (cut) return { editor: cutOut(editor, ...cut(editor)) };
  const deletion = deletions[name];
  if (deletion) {
    const [from, to] = deletion(editor);
    return { editor: change(editor, replace(editor, from, to, '')) };
  }
  const changed = changes[name]?.(editor);
  if (changed) return { editor: change(editor, changed) };
  const other = others[name];
  if (other) return { editor: other(editor) };
  if (text === '') return undefined;
  // Undo removes a whole word.
  const goesOn = editor.last === 'type' && text !== ' ';
  const { undo } = editor;
  const typed = change(editor, replace(editor, editor.cursor, editor.cursor, printable(text)));
  return { editor: { ...typed, undo: goesOn ? undo : typed.undo, last: 'type' } };
}

/** Inserts `text` at the cursor. Newlines are kept, except at the end, because a pasted heredoc is one command. */
export function insert(editor: Editor, text: string): Editor {
  const flat = printable(text.replace(/\r\n?/g, '\n').replace(/(?<!\n)\n+$/, ''));
  return change(editor, replace(editor, editor.cursor, editor.cursor, flat));
}

/** Adds `line` to the history and empties the editor. */
export function remember(editor: Editor, line: string): Editor {
  const isNew = line.trim() !== '' && editor.history.at(-1) !== line;
  const history = isNew ? [...editor.history, line].slice(-historyLimit) : editor.history;
  return { ...createEditor(history), killed: editor.killed };
}

/** Like `remember`, for the next row of an unfinished command: the history keeps it as one entry. */
export function rememberMore(editor: Editor, line: string): Editor {
  const whole = `${editor.history.at(-1) ?? ''}\n${line}`;
  return remember({ ...editor, history: editor.history.slice(0, -1) }, whole);
}

/** Replaces the text from `from` to the cursor. */
export function replaceWord(editor: Editor, from: number, replacement: string): Editor {
  return change(editor, replace(editor, from, editor.cursor, replacement));
}

/** @returns the history entry found by Ctrl-R, if any */
export function searchResult(editor: Editor): string | undefined {
  return editor.search ? editor.history[editor.search.position] : undefined;
}

const effects: Readonly<Record<string, Effect>> = {
  enter: 'submit',
  tab: 'complete',
  'ctrl+c': 'interrupt',
  'ctrl+l': 'clear',
};

const others: Readonly<Record<string, (editor: Editor) => Editor>> = {
  'ctrl+y': (editor) => insert(editor, editor.killed),
  'ctrl+_': stepBack,
  'ctrl+o': lastArgument,
  'alt+.': lastArgument,
  'alt+_': lastArgument,
  up: (editor) => acrossRows(editor, -1),
  down: (editor) => acrossRows(editor, 1),
  'ctrl+p': (editor) => recall(editor, -1, ''),
  'ctrl+n': (editor) => recall(editor, 1, ''),
  'alt+<': (editor) => show(editor, 0),
  'alt+>': (editor) => show(editor, editor.history.length),
  'ctrl+r': (editor) => ({ ...editor, search: { query: '', position: editor.history.length } }),
};

function change(editor: Editor, { line, cursor }: Line): Editor {
  if (line === editor.line) return { ...editor, cursor, last: undefined };
  const undo = [...editor.undo, { line: editor.line, cursor: editor.cursor }].slice(-undoLimit);
  return { ...editor, line, cursor, undo, last: undefined };
}

function stepBack(editor: Editor): Editor {
  const before = editor.undo.at(-1);
  return before ? { ...editor, ...before, undo: editor.undo.slice(0, -1), last: undefined } : editor;
}

/** Consecutive cuts are joined, so that Ctrl-Y restores them together. */
function cutOut(editor: Editor, from: number, to: number): Editor {
  const gone = editor.line.slice(from, to);
  if (gone === '') return editor;
  const before = editor.last === 'cut' ? editor.killed : '';
  const killed = to === editor.cursor ? gone + before : before + gone;
  return { ...change(editor, replace(editor, from, to, '')), killed, last: 'cut' };
}

/** Alt-.: inserts the last word of the previous command; repeated, that of the one before. */
function lastArgument(editor: Editor): Editor {
  const { last, history, cursor } = editor;
  const again = typeof last === 'object' ? last : undefined;
  const argumentOf = (again?.argumentOf ?? history.length) - 1;
  const word = history[argumentOf]?.trim().split(/\s+/).at(-1);
  if (word === undefined) return editor;
  const from = again?.from ?? cursor;
  return { ...change(editor, replace(editor, from, cursor, word)), last: { argumentOf, from } };
}

/** Moves between the rows of a long command, and from its first or last row through the history, to commands with the typed prefix. */
function acrossRows(editor: Editor, direction: -1 | 1): Editor {
  const cursor = rowAway(editor, direction);
  if (cursor !== undefined) return { ...editor, cursor, last: undefined };
  const typed = draftOf(editor);
  return recall(editor, direction, editor.history.some((entry) => entry.startsWith(typed)) ? typed : '');
}

function recall(editor: Editor, direction: -1 | 1, start: string): Editor {
  const { history, line } = editor;
  let position = editor.position + direction;
  while (position >= 0 && position < history.length) {
    const entry = history[position] ?? '';
    if (entry.startsWith(start) && entry !== line) break;
    position += direction;
  }
  return position < 0 || position > history.length ? editor : show(editor, position);
}

function show(editor: Editor, position: number): Editor {
  const draft = draftOf(editor);
  const line = position === editor.history.length ? draft : (editor.history[position] ?? '');
  return { ...editor, line, cursor: line.length, position, draft, last: undefined };
}

function draftOf(editor: Editor): string {
  return editor.position === editor.history.length ? editor.line : editor.draft;
}

function searchKey(editor: Editor, name: string, text: string): Pressed | undefined {
  const { query, position } = editor.search ?? { query: '', position: 0 };
  const { history } = editor;
  const search = (next: string, from: number, step: -1 | 1 = -1) => ({
    editor: { ...editor, search: { query: next, position: findFrom(history, next, from, step) } },
  });
  if (name === 'ctrl+r') return search(query, position - 1);
  if (name === 'ctrl+s') return search(query, position + 1, 1);
  if (name === 'backspace') return search(query.slice(0, -1), history.length - 1);
  if (name === 'ctrl+g' || name === 'ctrl+c') return { editor: { ...editor, search: undefined } };
  if (name === 'esc') return { editor: acceptSearch(editor) };
  if (text !== '') return search(query + text, Math.min(position, history.length - 1));
  return undefined;
}

function findFrom(history: readonly string[], query: string, from: number, step: -1 | 1): number {
  if (query === '') return history.length;
  for (let position = from; position >= 0 && position < history.length; position += step) {
    if (history[position]?.includes(query)) return position;
  }
  return -1;
}

function acceptSearch(editor: Editor): Editor {
  const found = searchResult(editor);
  const closed = { ...editor, search: undefined };
  return found === undefined ? closed : change(closed, { line: found, cursor: found.length });
}

function printable(text: string): string {
  return text.replace(/[\x00-\x08\x0b-\x1f\x7f-\x9f]/g, ' ');
}
