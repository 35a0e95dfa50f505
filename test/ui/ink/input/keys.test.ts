import { expect, test } from 'vitest';
import { type Input, KeyReader, pasteLimit } from '../../../../src/ui/ink/input/keys.ts';

const names = (inputs: readonly Input[]) =>
  inputs.map((input) => (input.kind === 'key' ? input.name : `${input.kind}`));

test('terminal input is converted to key names', () => {
  const reader = new KeyReader();
  expect(names(reader.push('a ñ\r\t\x7f\x03\x12'))).toEqual([
    'a',
    'space',
    'ñ',
    'enter',
    'tab',
    'backspace',
    'ctrl+c',
    'ctrl+r',
  ]);
  expect(names(reader.push('\x1b[A\x1bOB\x1b[1;5C\x1b[Z\x1b[3~\x1b[15~\x1bOP\x1bb\x1b[5~'))).toEqual([
    'up',
    'down',
    'ctrl+right',
    'shift+tab',
    'delete',
    'f5',
    'f1',
    'alt+b',
    'pageup',
  ]);
});

test('an escape sequence split at any byte is one key', () => {
  const bytes = 'x\x1b[1;5Dy\x1bOQ\x1b[200~pasted\x1b[201~z';
  for (let at = 1; at < bytes.length; at++) {
    const reader = new KeyReader();
    const inputs = [...reader.push(bytes.slice(0, at)), ...reader.push(bytes.slice(at))];
    expect([at, names(inputs)]).toEqual([at, ['x', 'ctrl+left', 'y', 'f2', 'paste', 'z']]);
    expect(inputs.find((input) => input.kind === 'paste')).toEqual({ kind: 'paste', text: 'pasted' });
  }
});

test('a report of the mouse is one input, wherever it is split and however late its rest arrives', () => {
  const bytes = '\x1b[<0;120;7M\x1b[<0;120;7m\x1b[<64;1;1M\x1b[<65;1;1M';
  const wanted = [
    { kind: 'press', row: 6, column: 119 },
    { kind: 'release', row: 6, column: 119 },
    { kind: 'wheel', rows: -2 },
    { kind: 'wheel', rows: 2 },
  ];
  for (let at = 1; at < bytes.length; at++) {
    const reader = new KeyReader();
    const first = reader.push(bytes.slice(0, at));
    // After a pause, Esc and Alt-[ are keys.
    const late = /\x1b\[?$/.test(bytes.slice(0, at)) ? [] : reader.flush();
    expect([at, [...first, ...late, ...reader.push(bytes.slice(at))]]).toEqual([at, wanted]);
  }
});

test('other buttons, and the reports of terminals without the SGR mode, type nothing', () => {
  expect(names(new KeyReader().push('\x1b[<2;5;5M\x1b[<1;5;5m\x1b[<32;5;5M\x1b[M q!a'))).toEqual(['a']);
});

test('Ctrl-C gets through a sequence whose end was lost', () => {
  expect(names(new KeyReader().push('\x1b[<0;1\x03a'))).toEqual(['ctrl+c', 'a']);
});

test('Esc is a key if nothing follows', () => {
  const reader = new KeyReader();
  expect(reader.push('\x1b')).toEqual([]);
  expect(reader.isWaiting).toBe(true);
  expect(names(reader.flush())).toEqual(['esc']);
  expect(names(reader.push('q'))).toEqual(['q']);
});

test('a paste without an end marker ends after a timeout, and keys work again', () => {
  const reader = new KeyReader();
  expect(reader.push('\x1b[200~half')).toEqual([]);
  expect(reader.isPasting).toBe(true);
  expect(reader.flush()).toEqual([{ kind: 'paste', text: 'half' }]);
  expect(names(reader.push('q'))).toEqual(['q']);
});

test('unknown sequences are ignored', () => {
  expect(names(new KeyReader().push('\x1b[?1;2c\x1b[99~a'))).toEqual(['a']);
});

test('a paste of 3 MB is discarded, and the following keys are read', () => {
  const reader = new KeyReader();
  const inputs: Input[] = [...reader.push('\x1b[200~')];
  for (let sent = 0; sent < 3_000_000; sent += 4_096) inputs.push(...reader.push('x'.repeat(4_096)));
  inputs.push(...reader.push('\x1b[201~ok'));
  expect(inputs[0]).toMatchObject({ kind: 'pasteTooLong' });
  expect(names(inputs)).toEqual(['pasteTooLong', 'o', 'k']);
});

test('a paste of the maximum length is complete, however it is split', () => {
  const body = 'y'.repeat(pasteLimit);
  const bytes = `\x1b[200~${body}\x1b[201~`;
  for (const size of [1_000, 4_099, 65_536, 70_000]) {
    const reader = new KeyReader();
    const inputs: Input[] = [];
    for (let at = 0; at < bytes.length; at += size) inputs.push(...reader.push(bytes.slice(at, at + size)));
    expect(inputs.map((input) => (input.kind === 'paste' ? input.text.length : input.kind))).toEqual([pasteLimit]);
  }
});

test('Esc and an arrow in one piece are Option and that arrow, wherever they are split', () => {
  const bytes = '\x1b\x1b[D\x1b\x1bOC\x1b\x1b[15~\x1b\x1bx';
  for (let at = 1; at < bytes.length; at++) {
    const reader = new KeyReader();
    const inputs = [...reader.push(bytes.slice(0, at)), ...reader.push(bytes.slice(at))];
    expect([at, names(inputs)]).toEqual([at, ['alt+left', 'alt+right', 'esc', 'f5', 'esc', 'alt+x']]);
  }
  const reader = new KeyReader();
  expect(names([...reader.push('\x1b\x1b'), ...reader.flush()])).toEqual(['esc', 'esc']);
});

test('CR LF is one Enter, also in two chunks', () => {
  const reader = new KeyReader();
  const inputs = ['a\r\nb\r', '\nc\r', '\r'].flatMap((chunk) => reader.push(chunk));
  expect(names(inputs)).toEqual(['a', 'enter', 'b', 'enter', 'c', 'enter', 'enter']);
});
