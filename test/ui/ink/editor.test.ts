import { expect, test } from 'vitest';
import {
  createEditor,
  type Editor,
  type Effect,
  insert,
  pressKey,
  remember,
  rememberMore,
  replaceWord,
  searchResult,
} from '../../../src/ui/tutor/prompt/shell/line-editor.ts';

/** Types text; names in angle brackets are keys. */
function type(editor: Editor, story: string): { editor: Editor; effects: Effect[] } {
  const effects: Effect[] = [];
  let now = editor;
  for (const [, name, text] of story.matchAll(/<([^>]+)>|(.)/gs)) {
    const pressed = pressKey(now, name ?? (text === ' ' ? 'space' : (text ?? '')), text ?? '');
    if (!pressed) continue;
    now = pressed.editor;
    if (pressed.effect) effects.push(pressed.effect);
  }
  return { editor: now, effects };
}
const line = (story: string, history: readonly string[] = []) => {
  const { editor } = type(createEditor(history), story);
  return `${editor.line.slice(0, editor.cursor)}|${editor.line.slice(editor.cursor)}`;
};

test('keys move and edit as in readline', () => {
  expect(line('kubectl get pods<ctrl+a>x')).toBe('x|kubectl get pods');
  expect(line('one two<alt+b>new <ctrl+e>!')).toBe('one new two!|');
  expect(line('one two three<ctrl+w><ctrl+w>')).toBe('one |');
  expect(line('one two<ctrl+left><ctrl+k><ctrl+a><ctrl+y> ')).toBe('two |one ');
  expect(line('abc<left><left><ctrl+d>')).toBe('a|c');
  expect(line('ab<ctrl+t>')).toBe('ba|');
  expect(line('mañana 👍<backspace><backspace>')).toBe('mañana|');
});

test('Up and Down go through the history and back to the unfinished line', () => {
  const history = ['first', 'second'];
  expect(line('dra<up>', history)).toBe('second|');
  expect(line('dra<up><up><up>', history)).toBe('first|');
  expect(line('dra<up><up><down><down>', history)).toBe('dra|');
});

test('the typed prefix filters the history', () => {
  const history = ['kubectl get pods', 'ls', 'kubectl get nodes', 'ls', 'kubectl get nodes'];
  expect(line('kub<up>', history)).toBe('kubectl get nodes|');
  expect(line('kub<up><up>', history)).toBe('kubectl get pods|');
  expect(line('kub<up><up><down><down>', history)).toBe('kub|');
  expect(line('kub<ctrl+p><ctrl+p>', history)).toBe('ls|');
});

test('Alt-. inserts earlier last arguments; words and letters can be swapped and change case', () => {
  const history = ['kubectl get node node-1', 'ssh node-2'];
  expect(line('ping <ctrl+o>', history)).toBe('ping node-2|');
  expect(line('ping <alt+.>', history)).toBe('ping node-2|');
  expect(line('ping <alt+.><alt+.>', history)).toBe('ping node-1|');
  expect(line('pods get<alt+t>')).toBe('get pods|');
  expect(line('web api<alt+b><alt+u>')).toBe('web API|');
  expect(line('one<alt+b><alt+c>')).toBe('One|');
});

test('undo reverts words, cuts and pastes; consecutive cuts are restored together', () => {
  expect(line('one two<ctrl+_>')).toBe('one|');
  expect(line('one two<ctrl+w><ctrl+w><ctrl+_>')).toBe('one |');
  expect(line('one two<ctrl+w><ctrl+w><ctrl+_><ctrl+_>')).toBe('one two|');
  expect(line('one two<ctrl+w><ctrl+w>x<ctrl+y>')).toBe('xone two|');
  expect(line('a<ctrl+_><ctrl+_><ctrl+_>')).toBe('|');
});

test('a command of several rows is one history entry, and the cursor moves through its rows', () => {
  let editor = remember(createEditor(), "cat <<'E'");
  editor = rememberMore(rememberMore(editor, 'body'), 'E');
  expect(editor.history).toEqual(["cat <<'E'\nbody\nE"]);
  expect(line('<up><up>x', editor.history)).toBe("cat <<'E'\nbxody\nE".replace('bx', 'bx|'));
});

test('Ctrl-R searches backwards, again finds older entries, and Enter runs the result', () => {
  const history = ['kubectl get pods', 'ls', 'kubectl get nodes'];
  const once = type(createEditor(history), '<ctrl+r>get').editor;
  expect(searchResult(once)).toBe('kubectl get nodes');
  expect(searchResult(type(once, '<ctrl+r>').editor)).toBe('kubectl get pods');
  expect(searchResult(type(once, 'zzz').editor)).toBeUndefined();
  const taken = type(once, '<ctrl+r><enter>');
  expect(taken.editor.line).toBe('kubectl get pods');
  expect(taken.effects).toEqual(['submit']);
  expect(type(once, '<ctrl+g>').editor.line).toBe('');
});

test('Ctrl-C starts a new line; Ctrl-D leaves only if the line is empty', () => {
  const { editor, effects } = type(createEditor(), 'half<ctrl+c><ctrl+d>');
  expect(editor.line).toBe('');
  expect(effects).toEqual(['interrupt', 'end']);
});

test('the history skips blank lines and consecutive duplicates', () => {
  let editor = createEditor();
  for (const entered of ['ls', 'ls', '  ', 'pwd']) editor = remember(editor, entered);
  expect(editor.history).toEqual(['ls', 'pwd']);
});

test('a pasted heredoc keeps its newlines and tabs; other control characters are removed', () => {
  expect(insert(createEditor(), "cat <<'E'\r\na\tb\r\nE\n").line).toBe("cat <<'E'\na\tb\nE");
  expect(insert(createEditor(), 'x\x1b]52;c;aGk=\x07y').line).toBe('x ]52;c;aGk= y');
});

test('completion replaces the word before the cursor', () => {
  const { editor } = type(createEditor(), 'kubectl ge pods<alt+b><left>');
  const done = replaceWord(editor, 8, 'get');
  expect(done.line).toBe('kubectl get pods');
  expect(done.cursor).toBe(11);
});
