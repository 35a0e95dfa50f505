/** The built-in editor's state, and what each key does to it. The keys are nano's. */

import { editProblems } from '../../../../lessons/run/manifests/refusals.ts';
import type { Problem } from '../../../../lessons/run/manifests/syntax.ts';
import { cuts, deletions, type Line, moves } from '../shell/line-edits.ts';
import { looksLikeYaml } from './yaml-lines.ts';

/** Replaces the range `from`…`to` of the text. */
interface Edit {
  readonly from: number;
  readonly to: number;
  readonly text: string;
  /** The cursor after the edit. */
  readonly cursor: number;
}

/** What the foot asks for: whether to save before leaving, a text to find, or a vi command after Esc and a colon. */
type Prompt = { readonly kind: 'leave' } | { readonly kind: 'search' | 'vi'; readonly typed: string };

export interface TextDocument {
  readonly path: string;
  /** If every line of the file ends in CRLF, this has LF instead, and `newline` restores it on saving. */
  readonly text: string;
  readonly newline: '\n' | '\r\n';
  /** Index into `text`, in UTF-16 units. */
  readonly cursor: number;
  /** The column that Up and Down return to after a shorter line. */
  readonly column: number;
  /** First visible line, from 0. */
  readonly top: number;
  /** The file as it was opened or last saved, and `text` at that moment. */
  readonly saved: { readonly file: string; readonly text: string };
  readonly isYaml: boolean;
  readonly problems: readonly Problem[];
  readonly undo: readonly Edit[];
  readonly redo: readonly Edit[];
  readonly cutLines: string;
  readonly searched: string;
  /** Name of the previous key; `typing` for any character. */
  readonly lastKey: string;
  readonly prompt?: Prompt | undefined;
  /** Shown until the next key. */
  readonly notice?: 'notFound' | 'saved' | { readonly refused: string } | undefined;
  /** A key has asked to write this file. The caller does so before the next key, and reports it with `afterSaving`. */
  readonly saving?: { readonly file: string; readonly closes: boolean } | undefined;
  /** Set when the user has left: the file's content. */
  readonly closed?: { readonly text: string };
}

interface Key {
  readonly name: string;
  readonly text: string;
}

const undoKept = 500;

export function openDocument(file: string, path: string): TextDocument {
  const newline = file.includes('\r\n') && !/(?<!\r)\n/.test(file) ? '\r\n' : '\n';
  const text = withFinalNewline(file.replaceAll(newline, '\n'));
  const problems = editProblems(text);
  const document: TextDocument = {
    path,
    text,
    newline,
    cursor: 0,
    column: 0,
    top: 0,
    saved: { file, text },
    isYaml: looksLikeYaml(text, path),
    problems: [],
    undo: [],
    redo: [],
    cutLines: '',
    searched: '',
    lastKey: problems.length > 0 ? 'reopened' : '',
  };
  return withProblems(document, problems);
}

/** Puts the cursor at the first problem. */
export function withProblems(document: TextDocument, problems: readonly Problem[]): TextDocument {
  const { text } = document;
  const cursor = problems.find(({ at }) => at !== undefined)?.at ?? 0;
  return {
    ...document,
    problems,
    cursor,
    column: cursor - lineStart(text, cursor),
    top: Math.max(0, lineOf(text, cursor) - 4),
  };
}

/** @param rows  number of visible text rows */
export function pressInDocument(document: TextDocument, key: Key, rows: number): TextDocument {
  if (document.closed) return document;
  const before = { ...document, notice: undefined, top: topFor(document, rows) };
  const after = before.prompt ? answer(before, before.prompt, key) : press(before, key, rows);
  return { ...after, top: topFor(after, rows), lastKey: key.text === '' || before.prompt ? key.name : 'typing' };
}

/** @param refused  why the file was not written; the editor then stays open, with the text */
export function afterSaving({ saving, ...document }: TextDocument, refused: string | undefined): TextDocument {
  if (!saving) return document;
  if (refused !== undefined) return { ...document, notice: { refused } };
  const saved: TextDocument = { ...document, saved: { file: saving.file, text: document.text }, notice: 'saved' };
  return saving.closes ? close(saved) : saved;
}

/** Inserts the text as it is. */
export function pasteInDocument(document: TextDocument, pasted: string): TextDocument {
  const { prompt, closed } = document;
  if (closed || prompt?.kind === 'leave') return document;
  // Terminals send a pasted line break as CR.
  const text = pasted.replace(/\r\n?/g, '\n');
  if (prompt) return { ...document, prompt: { ...prompt, typed: prompt.typed + text.split('\n', 1).join('') } };
  return { ...insert(document, text), notice: undefined, lastKey: 'paste' };
}

/** Both count from 0, the column in UTF-16 units. A position outside the text means the nearest one inside. */
export function moveCursor(document: TextDocument, line: number, column: number): TextDocument {
  const { text } = document;
  let start = 0;
  for (let passed = 0; passed < line && lineEnd(text, start) < text.length; passed++) start = lineEnd(text, start) + 1;
  const cursor = Math.min(start + Math.max(0, column), lineEnd(text, start));
  const splitsPair = (text.codePointAt(cursor - 1) ?? 0) > 0xffff;
  return { ...document, cursor: splitsPair ? cursor - 1 : cursor, column, lastKey: '' };
}

export function isModified({ text, saved }: TextDocument): boolean {
  return text !== saved.text;
}

/** @returns the line, from 0, that contains this index */
export function lineOf(text: string, index: number): number {
  let line = 0;
  for (let end = lineEnd(text, 0); end < index; end = lineEnd(text, end + 1)) line++;
  return line;
}

export function lineStart(text: string, index: number): number {
  return index === 0 ? 0 : text.lastIndexOf('\n', index - 1) + 1;
}

function lineEnd(text: string, index: number): number {
  const end = text.indexOf('\n', index);
  return end === -1 ? text.length : end;
}

/** @returns the first visible line, moved as little as needed to show the cursor and to fill the rows */
export function topFor({ text, cursor, top }: TextDocument, rows: number): number {
  const line = lineOf(text, cursor);
  return Math.max(0, line - Math.max(1, rows) + 1, Math.min(top, line, lineOf(text, text.length) + 1 - rows));
}

type Action = (document: TextDocument, rows: number) => TextDocument;

const bindings: readonly (readonly [keys: string, action: Action])[] = [
  ['ctrl+s ctrl+o', (document) => save(document, false)],
  ['ctrl+x ctrl+c ctrl+q esc', leave],
  ['ctrl+w ctrl+f', (document) => ({ ...document, prompt: { kind: 'search', typed: '' } })],
  ['alt+w', (document) => search(document, document.searched)],
  // Esc and a colon in quick succession arrive as one key.
  ['alt+:', startViCommand],
  ['ctrl+k', cutLine],
  ['ctrl+u', (document) => insert(document, document.cutLines)],
  ['alt+u ctrl+_ ctrl+z', (document) => revert(document, 'undo', 'redo')],
  ['alt+e ctrl+r', (document) => revert(document, 'redo', 'undo')],
  ['enter', breakLine],
  ['tab', (document) => insert(document, '  ')],
  ['shift+tab', unindent],
  ['up ctrl+p', (document) => moveDown(document, -1)],
  ['down ctrl+n', (document) => moveDown(document, 1)],
  ['pageup ctrl+y', (document, rows) => turnPage(document, -Math.max(1, rows - 2))],
  ['pagedown ctrl+v', (document, rows) => turnPage(document, Math.max(1, rows - 2))],
  ['home ctrl+a', (document) => moveTo(document, lineStart(document.text, document.cursor))],
  ['end ctrl+e', (document) => moveTo(document, lineEnd(document.text, document.cursor))],
  ['ctrl+home alt+\\', (document) => moveTo(document, 0)],
  ['ctrl+end alt+/', (document) => moveTo(document, document.text.length)],
];

function press(document: TextDocument, key: Key, rows: number): TextDocument {
  if (key.text === ':' && document.lastKey === 'esc') return startViCommand(document);
  if (key.text !== '') return insert(document, key.text, document.lastKey === 'typing');
  const action = bindings.find(([keys]) => keys.split(' ').includes(key.name))?.[1];
  if (action) return action(document, rows);
  const whole: Line = { line: document.text, cursor: document.cursor };
  const move = moves[key.name];
  if (move) return moveTo(document, move(whole));
  const [from, to] = (deletions[key.name] ?? cuts[key.name])?.(whole) ?? [0, 0];
  return change(document, { from, to, text: '', cursor: from }, document.lastKey === key.name);
}

function answer(asking: TextDocument, prompt: Prompt, { name, text }: Key): TextDocument {
  const document = { ...asking, prompt: undefined };
  if (name === 'esc' || name === 'ctrl+c') return document;
  if (prompt.kind === 'leave') {
    if (/^([ys]|ctrl\+[so])$/i.test(name)) return save(document, true);
    if (/^n$/i.test(name)) return close(document);
    return name === ':' || name === 'alt+:' ? startViCommand(document) : asking;
  }
  if (name === 'enter')
    return prompt.kind === 'vi' ? runViCommand(document, prompt.typed) : search(document, prompt.typed);
  if (['ctrl+s', 'ctrl+o', 'ctrl+x'].includes(name)) return press(document, { name, text }, 0);
  if (name === 'ctrl+y' || name === 'ctrl+v') return moveTo(document, name === 'ctrl+y' ? 0 : document.text.length);
  const typed = name === 'backspace' ? prompt.typed.replace(/.$/su, '') : prompt.typed + text;
  return { ...document, prompt: { ...prompt, typed } };
}

function startViCommand(document: TextDocument): TextDocument {
  return { ...document, prompt: { kind: 'vi', typed: '' } };
}

/** An unknown command is treated like `:q`, which asks before it discards anything. */
function runViCommand(document: TextDocument, command: string): TextDocument {
  if (/^(wqa?|x)!?$/i.test(command)) return save(document, true);
  if (/^w!?$/i.test(command)) return save(document, false);
  return /^qa?!$/i.test(command) ? close(document) : leave(document);
}

function save(document: TextDocument, closes: boolean): TextDocument {
  const text = textToSave(document.text, document.saved.text);
  return { ...document, text, saving: { file: text.replaceAll('\n', document.newline), closes } };
}

function leave(document: TextDocument): TextDocument {
  return isModified(document) ? { ...document, prompt: { kind: 'leave' } } : close(document);
}

function close(document: TextDocument): TextDocument {
  return { ...document, closed: { text: document.saved.file } };
}

/**
 * Like nano, the editors end a last line that was typed. If only the newline after it was deleted, as from a password, it stays deleted.
 * @param before  the text as it was opened or last saved
 */
export function textToSave(text: string, before: string): string {
  const lastLineBefore = before.split('\n').findLast((line) => line !== '');
  return text.slice(lineStart(text, text.length)) === lastLineBefore ? text : withFinalNewline(text);
}

function withFinalNewline(text: string): string {
  return text === '' || text.endsWith('\n') ? text : `${text}\n`;
}

/** Ignores case and continues at the start of the file. Without a text, it repeats the last search. */
function search(document: TextDocument, typed: string): TextDocument {
  const searched = typed || document.searched;
  if (searched === '') return document;
  // İ is the only letter whose lower case is longer, which would shift the index.
  const lower = (text: string) => text.replaceAll('İ', 'i').toLowerCase();
  const [text, wanted] = [lower(document.text), lower(searched)];
  const ahead = text.indexOf(wanted, document.cursor + 1);
  const found = ahead === -1 ? text.indexOf(wanted) : ahead;
  return found === -1 ? { ...document, searched, notice: 'notFound' } : { ...moveTo(document, found), searched };
}

function moveTo(document: TextDocument, cursor: number): TextDocument {
  return { ...document, cursor, column: cursor - lineStart(document.text, cursor) };
}

function moveDown(document: TextDocument, lines: number): TextDocument {
  return moveCursor(document, lineOf(document.text, document.cursor) + lines, document.column);
}

function turnPage(document: TextDocument, lines: number): TextDocument {
  return { ...moveDown(document, lines), top: document.top + lines };
}

/** The new line starts at the left edge, as in nano, so that a text that is typed with its spaces comes out as typed. */
function breakLine(document: TextDocument): TextDocument {
  const { text, cursor, lastKey } = document;
  // nano asks for the file's name when it saves, so its users press Enter after Ctrl-O and after Y.
  if (lastKey === 'ctrl+o' || lastKey === 'reopened') return document;
  const from = lineStart(text, cursor);
  const head = text.slice(from, cursor);
  // Within the indentation, the whole line moves down and leaves an empty one.
  if (head.trim() === '') return change(document, { from, to: from, text: '\n', cursor: cursor + 1 });
  return insert(document, '\n');
}

function unindent(document: TextDocument): TextDocument {
  const from = lineStart(document.text, document.cursor);
  const count = /^(?: {1,2}|\t)/.exec(document.text.slice(from, from + 2))?.[0].length ?? 0;
  return change(document, { from, to: from + count, text: '', cursor: Math.max(from, document.cursor - count) });
}

/** Lines that are cut one after another are pasted together. */
function cutLine(document: TextDocument): TextDocument {
  const { text, cursor, lastKey } = document;
  const [from, to] = [lineStart(text, cursor), Math.min(text.length, lineEnd(text, cursor) + 1)];
  if (from === to) return document;
  const cutLines = (lastKey === 'ctrl+k' ? document.cutLines : '') + withFinalNewline(text.slice(from, to));
  return { ...change(document, { from, to, text: '', cursor: from }), cutLines };
}

function insert(document: TextDocument, text: string, continues = false): TextDocument {
  const { cursor } = document;
  return change(document, { from: cursor, to: cursor, text, cursor: cursor + text.length }, continues);
}

/** @param continues  true if the edit is adjacent to the previous one and is undone together with it */
function change(document: TextDocument, edit: Edit, continues = false): TextDocument {
  if (edit.from === edit.to && edit.text === '') return document;
  const [changed, inverse] = apply(document, edit);
  const last = document.undo.at(-1);
  if (!continues || last === undefined || last.to !== document.cursor)
    return { ...changed, undo: [...document.undo.slice(-undoKept), inverse], redo: [] };
  const text = edit.from < last.from ? inverse.text + last.text : last.text + inverse.text;
  const both = { from: Math.min(last.from, inverse.from), to: inverse.to, text, cursor: last.cursor };
  return { ...changed, undo: [...document.undo.slice(0, -1), both], redo: [] };
}

function revert(document: TextDocument, source: 'undo' | 'redo', target: 'undo' | 'redo'): TextDocument {
  const edit = document[source].at(-1);
  if (edit === undefined) return document;
  const [changed, inverse] = apply(document, edit);
  return { ...changed, [source]: document[source].slice(0, -1), [target]: [...document[target], inverse] };
}

/** @returns the changed document, in which each problem stays with its line, and the edit that reverts the change */
function apply(document: TextDocument, { from, to, text, cursor }: Edit): [TextDocument, Edit] {
  const problems = document.problems.map((problem) =>
    problem.at === undefined || problem.at <= from
      ? problem
      : { ...problem, at: Math.max(problem.at, to) - (to - from) + text.length },
  );
  const changed = { ...document, problems, text: document.text.slice(0, from) + text + document.text.slice(to) };
  const inverse = { from, to: from + text.length, text: document.text.slice(from, to), cursor: document.cursor };
  return [moveTo(changed, cursor), inverse];
}
