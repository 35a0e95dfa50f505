import { expect, it } from 'vitest';
import { typeInContainer } from '../apps/container-shell.ts';

it('supports line editing and history', () => {
  expect(typeInContainer(['echo hi\r', '\x1b[A', '\x01', 'x', '\x0b', 'echo tpyo\x7f\x7f\x7fypo\r'])).toEqual([
    'echo hi\r\nhi\r\n/ # ',
    '\r/ # echo hi\x1b[J',
    '\r/ # echo hi\x1b[J\x1b[7D',
    '\r/ # xecho hi\x1b[J\x1b[7D',
    '\r/ # x\x1b[J',
    expect.stringMatching(/\r\nsh: xecho: not found\r\n\/ # $/),
  ]);
});

it('prompts for more lines until a command is complete', () => {
  expect(typeInContainer(['for i in 1 2\r', 'do echo $i\r', 'done\r', 'cat <<EOF\r', 'a\r', 'EOF\r'])).toEqual([
    'for i in 1 2\r\n> ',
    'do echo $i\r\n> ',
    'done\r\n1\r\n2\r\n/ # ',
    'cat <<EOF\r\n> ',
    'a\r\n> ',
    'EOF\r\na\r\n/ # ',
  ]);
});

it('passes whole lines, Ctrl-D and Ctrl-C to programs', () => {
  expect(
    typeInContainer(['cat\r', 'ab\x7fc\r', '\x04', 'sleep 99\r', '\x03', 'read a; echo "[$a]"\r', 'hey\r']),
  ).toEqual([
    'cat\r\n',
    'ab\b \bc\r\nac\r\n',
    '/ # ',
    'sleep 99\r\n',
    '^C\r\n/ # ',
    'read a; echo "[$a]"\r\n',
    'hey\r\n[hey]\r\n/ # ',
  ]);
});

it('says that Ctrl-Z is not simulated, and leaves the program running', () => {
  expect(typeInContainer(['cat\r', '\x1a', 'a\r']).slice(1)).toEqual([
    '^Z\r\nnot simulated: stopping a program with Ctrl-Z\r\n',
    'a\r\na\r\n',
  ]);
});

it('continues after an error that would end a script', () => {
  expect(typeInContainer(['shift 3\r', 'echo on\r']).at(-1)).toBe('echo on\r\non\r\n/ # ');
});

it('shows the prompt defined by PS1', () => {
  expect(typeInContainer(['cd /tmp\r', "PS1='\\u@\\h:\\W\\$ '\r"])).toEqual([
    'cd /tmp\r\n/tmp # ',
    "PS1='\\u@\\h:\\W\\$ '\r\nroot@node-1:tmp# ",
  ]);
});
