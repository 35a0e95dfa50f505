/** When the pager opens, and what it leaves in the output. Its pages have 4 rows. */
import { expect, test } from 'vitest';
import type { PagedPiece } from '../../../../src/sim/lib/linux/paged-output.ts';
import { pagerKeyOf } from '../../../../src/ui/tutor/app/views/keymap.ts';
import { rowsInView } from '../../../../src/ui/tutor/prompt/pager/pager.ts';
import { endPagedInput, pagerCommands, pressInPager, takePaged } from '../../../../src/ui/tutor/prompt/paging.ts';
import { createScrollback } from '../../../../src/ui/tutor/prompt/shell/scrollback.ts';
import { stubTutor } from '../stub-tutor.ts';

const lines = (count: number) => Array.from({ length: count }, (_, index) => `${index + 1}\n`).join('');

function open(terminal: object = {}) {
  const overlays: string[] = [];
  const { calls, tutor } = stubTutor((spy) => ({
    state: { width: 10, height: 5, overlays },
    shell: { terminal, addOutput: spy('print'), interrupt: spy('interrupt'), scrollTo: () => {} },
    send({ type }: { type: string }) {
      if (type === 'overlay.opened') overlays.push('pager');
      if (type === 'overlay.closed' && overlays.pop()) commands.endPaging();
    },
  }));
  const commands = pagerCommands(tutor, () => shell);
  const shell = tutor.shell!;
  const take = (order: PagedPiece['order'], text: string, call: Partial<PagedPiece> = {}) =>
    takePaged(tutor, shell, { program: 'less', options: '', start: '', file: '', order, text, ...call });
  const press = (keys: string) => [...keys].map((key) => pressInPager(tutor, shell, pagerKeyOf(key, key)));
  return { calls, commands, overlays, press, shell, take, tutor };
}

test.each<[Partial<PagedPiece>, number, string, string[], boolean]>([
  [{}, 2, '', [], true],
  [{}, 9, 'jq', [], false],
  [{ options: 'F' }, 4, '', ['print 1\n2\n', 'print 3\n4\n'], false],
  [{ options: 'X' }, 9, 'jq', ['print 2\n3\n4\n5\n'], false],
  [{ program: 'more' }, 2, '', ['print 1\n2\n'], false],
  [{ program: 'more' }, 9, 'jq', ['print 1\n2\n', 'print 3\n4\n5\n'], false],
])('%j with %i lines and the keys %j prints %j', (call, count, keys, printed, isOpen) => {
  const { calls, overlays, press, take } = open();
  take('first', lines(2), call);
  take('last', lines(count).slice(4), call);
  press(keys);
  expect([calls, overlays]).toEqual([printed, isOpen ? ['pager'] : []]);
});

test.each([
  ['cat: no such file\n', '', false],
  ['cat: no such file\n', 'a', true],
  ['', '', true],
])('after the output %j, a pager with the text %j stays open: %s', (lastOutput, text, isOpen) => {
  const { overlays, shell, take, tutor } = open({ lastOutput });
  take('first', text);
  expect(overlays).toEqual(['pager']);
  endPagedInput(tutor, shell);
  expect(overlays.length > 0).toBe(isOpen);
});

test('the files of one line share a pager, and a text after its end is dropped', () => {
  const { shell, take } = open();
  take('first', 'a\n', { file: 'a' });
  take('first', 'b\n', { file: 'b' });
  take('last', '');
  take('next', 'late\n');
  expect(shell.terminal.pager?.texts).toMatchObject([
    { name: 'a', lines: ['a'], input: 'complete' },
    { name: 'b', lines: ['b'], input: 'complete' },
  ]);
});

test.each([
  ['next', ['q'], ['interrupt'], false],
  ['next', ['ctrl+c'], ['interrupt'], true],
  ['next', ['/', 'ctrl+c'], [], true],
  ['last', ['ctrl+c'], [], false],
  ['last', ['h'], ['give help h'], true],
  ['last', ['/', 'h'], [], true],
] as const)('after the %s piece, the keys %j lead to %j', (order, keys, expected, isOpen) => {
  const { calls, overlays, shell, take, tutor } = open();
  take('first', 'a\n');
  take(order, '');
  for (const key of keys) pressInPager(tutor, shell, pagerKeyOf(key, key.length === 1 ? key : ''));
  expect([calls, overlays.length > 0]).toEqual([expected, isOpen]);
});

test('a command that writes too much is interrupted, and a pager under another view stays', () => {
  const { calls, commands, shell, take } = open();
  take('first', '');
  shell.terminal.pager!.text.characters = 8_000_000;
  take('next', 'a');
  commands.endPaging();
  expect([calls, shell.terminal.pager?.text.input]).toEqual([['interrupt'], 'cut']);
});

test.each([
  ['pageup', 1, 1, 0],
  ['pageup', 6, 6, 0],
  ['pageup', 7, 5, 0],
  ['shift+right', 7, 5, 5],
])('%s, with the last command on the line %i of 9, opens the output at the line %i', (key, commandAt, top, column) => {
  const scrollback = { ...createScrollback(), lines: [...'abcdefgh', 'NAME  READY  STATUS', ''], commandAt };
  const { commands, overlays, shell } = open({ scrollback });
  commands.pageOutput(key);
  const pager = shell.terminal.pager!;
  expect([rowsInView(pager)[0]?.line, pager.column, overlays]).toEqual([top, column, ['pager']]);
});

test('an empty output opens no pager', () => {
  const { commands, overlays } = open({ scrollback: createScrollback() });
  commands.pageOutput('pageup');
  expect(overlays).toEqual([]);
});

test('+/pattern is searched in the text that arrives, and a pager under another view takes no keys', () => {
  const { overlays, press, shell, take } = open();
  take('first', lines(9), { start: '/3' });
  overlays.push('xray');
  expect([press('j'), rowsInView(shell.terminal.pager!)[0]?.line]).toEqual([[false], 2]);
});
