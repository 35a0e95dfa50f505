/** Typing in the shell: completion, unfinished commands and input typed ahead. */

import { expect, test, vi } from 'vitest';
import type { TutorShell } from '../../../src/ui/cluster/tutor-shell.ts';
import { ShellPane } from '../../../src/ui/tutor/prompt/shell/shell-pane.ts';
import { placeAt } from '../../support/shell-place.ts';
import { fakeModel } from './fake-cluster.ts';
import { partsOf } from './work/parts.ts';

const soon = () => new Promise((resolve) => setTimeout(resolve, 0));

function open(changes: Partial<TutorShell> = {}) {
  const ran: string[] = [];
  let left = 0;
  const session: TutorShell = {
    prompt: () => 'you@laptop:~$ ',
    place: () => placeAt(session.prompt()),
    run: async (line) => {
      ran.push(line);
      return 0;
    },
    complete: async (line, cursor) => {
      const from = line.lastIndexOf(' ', cursor - 1) + 1;
      const names = ['node/node-1', 'node/node-2', 'node/node-3', 'pods'];
      return { from, candidates: names.filter((name) => name.startsWith(line.slice(from, cursor))) };
    },
    ...changes,
  };
  const pane = new ShellPane(session, [], {
    language: () => 'en',
    obey: () => false,
    words: () => [],
    onLeave: () => left++,
    onChange: () => {},
    onRun: () => {},
    onEnd: () => {},
  });
  return {
    ran,
    left: () => left,
    suggest: pane.suggest.bind(pane),
    line: () => pane.terminal.editor.line,
    type: (letters: string) => {
      for (const letter of letters) pane.press(letter === ' ' ? 'space' : letter, letter);
    },
    press: async (...names: string[]) => {
      for (const name of names) pane.press(name, '');
      await soon();
    },
    screen() {
      const { action, prompt, shell } = partsOf(fakeModel({}, { screen: 'sandbox', terminal: pane.terminal }));
      return [...shell, ...(pane.terminal.isBusy ? action : []), ...prompt].join('\n');
    },
  };
}

test('Tab completes the common prefix, shows the candidates, then selects them in turn', async () => {
  const shell = open();
  shell.type('get no');
  await shell.press('tab');
  expect(shell.line()).toBe('get node/node-');
  expect(shell.screen()).toMatch(/node-1 +node-2 +node-3.*\n.*get node\/node- *$/);
  await shell.press('tab', 'tab');
  expect(shell.line()).toBe('get node/node-2');
  await shell.press('shift+tab');
  expect(shell.line()).toBe('get node/node-1');
  shell.type(' ');
  expect(shell.screen()).not.toContain('node-3');
  shell.type('po');
  await shell.press('tab');
  expect(shell.line()).toBe('get node/node-1 pods ');
});

test('keys typed during a completion are handled after it; Ctrl-C cancels it', async () => {
  const shell = open({ complete: () => new Promise(() => {}) });
  shell.type('get ');
  await shell.press('tab');
  shell.type('pods');
  expect(shell.line()).toBe('get ');
  await shell.press('ctrl+c');
  shell.type('x');
  expect(shell.line()).toBe('get x');
});

test('an unfinished command shows `> `, can be cancelled with Ctrl-C, and is one history entry', async () => {
  let unfinished = false;
  const shell = open({
    prompt: () => (unfinished ? '> ' : 'you@laptop:~$ '),
    run: async (line, _write, signal) => {
      unfinished = !signal.aborted && line !== 'E';
      return 0;
    },
  });
  shell.type('cat <<E');
  await shell.press('enter');
  expect(shell.screen()).toMatch(/\n> *$/);
  await shell.press('ctrl+c');
  expect(shell.screen()).toMatch(/laptop:~\$ *$/);
  shell.type('cat <<E');
  await shell.press('enter');
  shell.type('E');
  await shell.press('enter', 'up');
  expect(shell.line()).toBe('cat <<E\nE');
});

test('a command inserted while another runs waits for it, and so does Enter', async () => {
  const ran: string[] = [];
  const ends: (() => void)[] = [];
  const shell = open({
    run: (line) =>
      new Promise((end) => {
        ran.push(line);
        ends.push(() => end(0));
      }),
  });
  shell.type('one');
  await shell.press('enter');
  shell.suggest('two');
  await shell.press('enter');
  expect([ran, shell.line()]).toEqual([['one'], '']);
  ends[0]?.();
  await soon();
  expect(ran).toEqual(['one', 'two']);
});

test('Ctrl-D first leaves the ssh session, then the shell', async () => {
  let host = 'laptop';
  const shell = open({
    prompt: () => `you@${host}:~$ `,
    run: async (line) => {
      host = line === 'exit' ? 'laptop' : 'node-1';
      return 0;
    },
  });
  shell.type('ssh node-1');
  await shell.press('enter');
  await shell.press('ctrl+d');
  expect([shell.left(), host]).toEqual([0, 'laptop']);
  await shell.press('ctrl+d');
  expect(shell.left()).toBe(1);
});

test('a long-running command shows how to stop it', async () => {
  vi.useFakeTimers();
  try {
    const shell = open({
      run: (_line, _write, signal) => new Promise((end) => signal.addEventListener('abort', () => end(130))),
    });
    shell.type('w');
    const pressed = shell.press('enter');
    await vi.advanceTimersByTimeAsync(1_000);
    await pressed;
    expect(shell.screen()).not.toContain('Ctrl-C');
    await vi.advanceTimersByTimeAsync(1_000);
    expect(shell.screen()).toContain('Ctrl-C stops it');
    const stopped = shell.press('ctrl+c');
    await vi.advanceTimersByTimeAsync(10);
    await stopped;
    expect(shell.screen()).toContain('you@laptop:~$');
  } finally {
    vi.useRealTimers();
  }
});
