/** The pane without a screen, on a shell that only records its lines. */

import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { InputError } from '../../../../../src/platform/input-error.ts';
import { laptopPrompt } from '../../../../../src/shell/laptop/prompt/laptop-prompt.ts';
import { CLEAR_SCREEN } from '../../../../../src/shell/laptop/text/clean-text.ts';
import type { TutorShell } from '../../../../../src/ui/cluster/tutor-shell.ts';
import { laptopShell } from '../../../../../src/ui/tutor/prompt/shell/laptop-shell.ts';
import {
  copyLimit,
  type EndedLine,
  lineLimit,
  type ShellHost,
  ShellPane,
} from '../../../../../src/ui/tutor/prompt/shell/shell-pane.ts';
import { shellWords } from '../../../../../src/ui/tutor/prompt/shell/words.ts';
import { placeAt } from '../../../../support/shell-place.ts';

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

const home = 'me@laptop:~$ ';
const pass = (ms = 0) => vi.advanceTimersByTimeAsync(ms);

/** `wait` runs until it is interrupted, and `goal` and digits are the tutor's. */
function open(changes: Partial<TutorShell> = {}, host: Partial<ShellHost> = {}) {
  const calls: string[] = [];
  const ended: EndedLine[] = [];
  let prompt = home;
  const shell: TutorShell = {
    prompt: () => prompt,
    place: () => placeAt(prompt),
    async run(line, _write, signal) {
      calls.push(signal.aborted ? 'cancel' : `run ${line}`);
      if (line === 'wait') await new Promise((end) => signal.addEventListener('abort', end));
      return signal.aborted ? 130 : 0;
    },
    complete: async () => ({ from: 0, candidates: ['go1', 'go2'] }),
    ...changes,
  };
  const pane = new ShellPane(shell, [], {
    language: () => 'en',
    obey: (line) => /^ ?(goal|\d)$/.test(line) && calls.push(`obey ${line.trim()}`) > 0,
    words: (start) => ('goal'.startsWith(start) ? ['goal'] : []),
    onLeave: () => calls.push('leave'),
    onChange: () => {},
    onRun: () => {},
    onEnd: (line) => ended.push(line),
    ...host,
  });
  const moveTo = (other: string) => {
    prompt = other;
    pane.showPrompt();
  };
  const press = (...names: string[]) => names.map((name) => pane.press(name, name.length === 1 ? name : ''));
  return { pane, terminal: pane.terminal, calls, ended, moveTo, press };
}

test.each([
  [home, 'goal', ['obey goal']],
  [home, ' ', []],
  [home, 'ls; goal; pwd', ['run ls', 'obey goal', 'run  pwd']],
  ['root@node-1:~# ', 'goal', ['obey goal']],
  ['root@node-1:~# ', '', ['run ']],
  ['> ', 'goal', ['run goal']],
  ['db=# ', 'ls; goal', ['run ls; goal']],
])('at %j, the line %j leads to %j', async (prompt, line, expected) => {
  const { calls, moveTo, pane } = open();
  moveTo(prompt);
  pane.submit(line);
  await pass();
  expect(calls).toEqual(expected);
});

test.each([
  [home, false, true, 'leave'],
  [home, true, true, 'run exit'],
  ['me@laptop:/tmp$ ', false, true, 'leave'],
  ['root@node-1:~# ', true, false, 'run exit'],
  ['> ', false, false, 'cancel'],
])('at %j (nested: %s, at home: %s), Ctrl-D means %s', (prompt, isNested, isAtHome, call) => {
  const { calls, pane, press } = open();
  pane.terminal.place = Object.assign(placeAt(prompt), { isNested });
  press('ctrl+d');
  expect([pane.isAtHome, calls]).toEqual([isAtHome, [call]]);
});

test.each([
  [home, '', true, []],
  [home, 'ls', false, []],
  ['> ', '', false, ['cancel']],
])('at %j, Ctrl-C discards %j, and says how to quit: %s', (prompt, line, saysHow, expected) => {
  const { calls, moveTo, pane, press, terminal } = open();
  moveTo(prompt);
  pane.suggest(line);
  press('ctrl+c');
  const notes = saysHow ? [{ tone: 'info', markdown: shellWords.en.howToQuit }] : [];
  expect([terminal.scrollback.lines, calls]).toEqual([
    [prompt + line + shellWords.en.interrupted, ...notes, ''],
    expected,
  ]);
});

test.each([
  ['esc', '', true, 1],
  ['esc', 'ls', false, 1],
  ['ctrl+c', '', true, 1],
  ['ctrl+c', 'ls', true, 2],
  ['f9', '', false, 1],
])('the tutor cancels something by %s on the line %j', (key, line, isUsed, lineCount) => {
  const { pane, press, terminal } = open({}, { onCancel: () => true });
  pane.suggest(line);
  expect([...press(key), terminal.scrollback.lines.length]).toEqual([isUsed, lineCount]);
});

test('an answer stays out of the history, and the rows of a command are joined', async () => {
  const { moveTo, pane, terminal } = open();
  for (const line of ['goal', '2', 'cat <<E']) pane.submit(line);
  await pass();
  moveTo('> ');
  pane.submit('E');
  expect([terminal.editor.history, terminal.unfinished]).toEqual([['goal', 'cat <<E\nE'], 'cat <<E\nE']);
});

test('Ctrl-C drops the keys that were typed ahead, and the rest of the line', async () => {
  const { calls, ended, pane, press, terminal } = open();
  const flags = () => [pane.hasWaitingKeys, pane.isInterrupted];
  pane.submit('wait; goal');
  press('x');
  expect(flags()).toEqual([true, false]);
  press('ctrl+c');
  expect(flags()).toEqual([false, true]);
  await pass(2_000);
  expect([calls, terminal.editor.line, terminal.isWaiting]).toEqual([['run wait'], '', false]);
  expect(ended).toEqual([{ line: 'wait; goal', place: placeAt(home), output: '', exitCode: 130, isTouched: false }]);
});

test('keys that were typed ahead go to a pager that has opened, or to the next pane', async () => {
  const [first, next] = [open({}, { pressInPager: (name) => name === 'q' }), open()];
  first.pane.submit('ls');
  first.press('q', 'a');
  await pass();
  expect(first.terminal.editor.line).toBe('a');
  first.pane.submit('wait');
  first.press('b');
  first.pane.leave(next.pane);
  first.pane.leave();
  await pass();
  expect([first.terminal.isBusy, first.terminal.editor.line, next.terminal.editor.line]).toEqual([false, '', 'b']);
});

test('a line for the user keeps their draft, and gives way to the next one after a while', async () => {
  const { calls, ended, pane, terminal } = open();
  pane.suggest('draft', 2);
  pane.runForUser(() => undefined);
  pane.runForUser(() => 'wait');
  await pass(2_000);
  expect(terminal.isBusy).toBe(true);
  pane.runForUser(() => 'wait');
  pane.runForUser(() => 'ls');
  await pass(1_400);
  expect(calls).toEqual(['run wait', 'run wait']);
  await pass(100);
  expect(ended.map(({ isTouched, line }) => isTouched && line)).toEqual(['wait', 'wait', 'ls']);
  expect(terminal.editor).toMatchObject({ line: 'draft', cursor: 2 });
  pane.submit('wait');
  pane.runForUser(() => 'ls');
  await pass(2_000);
  expect([terminal.isBusy, ended.length]).toEqual([true, 3]);
});

const piece = { program: 'less', options: '', start: '', file: '', order: 'last', text: 'b' } as const;

test.each([
  ['plain output is added', ['\x1b[1mb'], [`${home}x`, 'a\x1b[1mb', ''], 'ab'],
  ['clear empties the screen', [CLEAR_SCREEN], [''], 'a'],
  ['a new screen forgets the output', ['', 'redraw'], [`${home}x`, 'a', ''], ''],
  ['the pager takes its text', ['b', piece], [`${home}x`, 'a', ''], 'a'],
  ['a text that the pager refuses is printed', ['b', { ...piece, file: 'no' }], [`${home}x`, 'ab', ''], 'ab'],
] as const)('%s', async (_, [output, how], lines, lastOutput) => {
  const run: TutorShell['run'] = async (_line, write) => {
    write('a');
    write(output, how);
    return 0;
  };
  const { pane, terminal } = open({ run }, { page: ({ file }) => file === '' });
  pane.submit('x');
  await pass();
  expect([terminal.scrollback.lines, terminal.lastOutput]).toEqual([lines, lastOutput]);
});

test('the line and the kept output have limits', () => {
  const { pane, press, terminal } = open();
  press('a');
  pane.paste('b'.repeat(lineLimit));
  press('c', 'backspace', 'd');
  expect([terminal.editor.line.length, terminal.editor.line.at(-1)]).toEqual([lineLimit, 'd']);
  pane.addOutput('x\n'.repeat(copyLimit / 2));
  pane.addOutput('more');
  expect(terminal.lastOutput?.length).toBe(copyLimit + 1);
});

test('a shell that throws is reported, and Ctrl-L clears that', async () => {
  const { pane, press, terminal } = open({ run: () => Promise.reject(new Error('broken')) });
  pane.submit('x');
  await pass();
  expect([terminal.scrollback.lines[1], terminal.isBusy]).toEqual([shellWords.en.crashed('broken'), false]);
  press('ctrl+l');
  expect(terminal.scrollback.lines).toEqual(['']);
});

test.each([
  [home, ' go', 1, ['goal', 'go1', 'go2']],
  [home, ' x', 0, ['go1', 'go2']],
  [home, '', 0, ['go1', 'go2']],
  ['> ', 'go', 0, ['go1', 'go2']],
])('at %j, only the start of a word of the tutor completes to it: %j', async (prompt, line, from, candidates) => {
  const { moveTo, pane } = open();
  moveTo(prompt);
  expect(await pane.complete(`${line}zz`, line.length)).toEqual({ from, candidates });
});

test('Esc closes the menu of completions, and a completion that takes too long is given up', async () => {
  const { pane, press } = open();
  press('tab');
  await pass();
  expect([pane.isSearching, ...press('esc'), pane.isSearching]).toEqual([true, true, false]);
  press('ctrl+r');
  expect(pane.isSearching).toBe(true);
  const slow = open({ complete: () => new Promise(() => {}) });
  slow.press('tab', 'a');
  await pass(1_500);
  expect(slow.terminal.editor.line).toBe('a');
});

test.each([
  ['x', 'x', true],
  ['x', 'esc', true],
  ['', 'x', true],
  ['', 'esc', false],
  ['x', 'enter', false],
  ['x', 'ctrl+c', false],
])('the choices for %j outlast %s: %s', async (line, key, stay) => {
  const { pane, press, terminal } = open();
  pane.compose(line, []);
  await pass();
  press(key);
  expect(terminal.choices?.line).toBe(stay ? line : undefined);
});

test("the laptop's shell answers before it is loaded, and loads itself once", async () => {
  const loaded = {
    prompt: () => '> ',
    place: () => placeAt('> '),
    outlook: () => 'endless' as const,
    run: async () => 3,
    complete: async () => ({ from: 1, candidates: ['a'] }),
    warmUp: vi.fn(async () => {}),
  };
  const load = vi.fn(async () => loaded);
  const shell = laptopShell(load);
  const answers = () => [shell.prompt(), shell.place().kind, shell.outlook?.()];
  expect(answers()).toEqual([laptopPrompt, 'machine', 'ends']);
  await pass(400);
  expect(answers()).toEqual(['> ', 'unfinished', 'endless']);
  expect(await shell.run('x', () => {}, AbortSignal.abort())).toBe(3);
  expect([load.mock.calls.length, loaded.warmUp.mock.calls.length]).toEqual([1, 1]);
});

test("if the laptop's shell cannot be loaded, a command prints bad input and throws any other error", async () => {
  const written: string[] = [];
  const failing = (error: Error) => laptopShell(() => Promise.reject(error));
  const run = (error: Error) => failing(error).run('ls', (output) => written.push(output), AbortSignal.abort());
  const bad = new InputError('no such file', 2);
  expect([await run(bad), written]).toEqual([2, ['no such file\n']]);
  await expect(run(new Error('bug'))).rejects.toThrow('bug');
  expect(await failing(bad).complete('ls', 2)).toEqual({ from: 2, candidates: [] });
});

test('Ctrl-P Ctrl-Q in a pod leaves the line as it was', async () => {
  const { pane, terminal, moveTo, press } = open();
  press('a', 'enter');
  await pass();
  expect(pane.refuseDetaching()).toBe(false);
  moveTo('/ # ');
  press('b', 'ctrl+p');
  expect([pane.refuseDetaching(), terminal.editor.line]).toEqual([true, 'b']);
});
