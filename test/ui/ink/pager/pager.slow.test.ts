/** `less`, `more` and PgUp, with a real shell and cluster. */
import { afterAll, afterEach, beforeAll, describe, expect, test } from 'vitest';
import { cells } from '../../../../src/ui/words/line.ts';
import { VARIATION } from '../../../support/sweep.ts';
import { type OpenTutor, openTutor } from '../open-tutor.ts';

let app: OpenTutor;
const rows = () =>
  app
    .screen()
    .split('\n')
    .map((row) => row.trimEnd());
const top = () => rows()[0];
const status = () => rows().at(-1);
const isOpen = () => app.tutor.model().overlay === 'pager';
const scrollback = () => app.tutor.shell?.terminal.scrollback.lines.filter((line) => typeof line === 'string') ?? [];
const topAfter = (...keys: string[]) => {
  app.press(...keys);
  return top();
};

beforeAll(async () => {
  app = await openTutor(50);
  app.tutor.begin(undefined);
  await app.settled();
}, 120_000);
afterEach(async () => {
  app.resize(80, 24);
  if (isOpen()) app.press('q');
  await app.settled();
  await app.run('clear');
  expect(app.bug()).toBeUndefined();
});
afterAll(() => app.close());

describe('less', { timeout: 120_000 }, () => {
  test('shows the top on the whole screen, and q leaves nothing behind', async () => {
    await app.run('seq 100 | less');
    expect(rows().slice(0, -1)).toEqual(Array.from({ length: 23 }, (_, index) => `${index + 1}`));
    expect(status()).toMatch(/^ less {2}lines 1–23 of 100 .* \/ search {2}q quit$/);
    app.press('f2');
    expect(status()).toMatch(/líneas 1–23 de 100 .* \/ buscar {2}q salir$/);
    app.press('f2', 'q');
    expect([isOpen(), scrollback().includes('1'), app.tutor.shell?.terminal.editor.line]).toEqual([false, false, '']);
  });

  test('moves as its manual says', VARIATION, async () => {
    await app.run('seq 100 | less');
    const moves = { ' ': 24, f: 47, b: 24, d: 36, u: 24, j: 25, enter: 26, down: 27, k: 26, up: 25, pagedown: 48 };
    for (const [key, line] of Object.entries({ ...moves, pageup: 25, G: 78, g: 1, end: 78, home: 1 }))
      expect([key, topAfter(key)]).toEqual([key, `${line}`]);
    expect([topAfter('k'), topAfter('4', '0', 'g'), topAfter('G', ' ', 'j')]).toEqual(['1', '40', '78']);
    expect(status()).toContain('lines 78–100 of 100 · end');
    app.input([{ kind: 'wheel', rows: -3 }]);
    expect(top()).toBe('75');
    app.press('h');
    expect(app.screen()).toContain('half a page down');
    expect(topAfter('q')).toBe('75');
  });

  test.each(['esc', 'ctrl+c', 'a click'])('%s leaves it', async (way) => {
    await app.run('echo short | less');
    expect([top(), isOpen()]).toEqual(['short', true]);
    if (way === 'a click') app.click('q quit');
    else app.press(way);
    expect([isOpen(), app.quits()]).toEqual([false, 0]);
  });

  test('searches in both directions, and marks every match', VARIATION, async () => {
    await app.run('seq 200 | less');
    expect(topAfter(...'/^1?5.$', 'enter')).toBe('50');
    expect(app.frame().filter((row) => row.includes('\x1b[7m')).length).toBe(10);
    expect([topAfter('n'), topAfter('N'), topAfter(...'/199', 'enter')]).toEqual(['51', '50', '199']);
    expect([topAfter(...'?77', 'enter'), topAfter('n'), topAfter('n')]).toEqual(['177', '77', '77']);
    expect(status()).toContain('Pattern not found');
    app.press(...'/q(', 'enter');
    expect(status()).toContain('Invalid pattern');
    expect([topAfter(...'/12', 'esc'), isOpen()]).toEqual(['77', true]);
  });

  test.each([
    ['seq 100 | less -N', '      1 1'],
    ['seq 100 | less +G', '78'],
    ['seq 100 | less +/42', '42'],
    ['seq 100 | less +7', '7'],
    ['(seq 50; echo Needle) | less -i +/needle', 'Needle'],
    ['(seq 50; echo needle) | less -i +/Needle', '1'],
    ['(seq 50; echo needle) | less -I +/Needle', 'needle'],
    ["printf '\\e[31mred\\a\\e[2J\\n' | less", '␛[31mred␇␛[2J'],
    ["printf '\\e[31mred\\a\\e[2J\\n' | less -R", 'red␇␛[2J'],
    ['seq 100 | less -F', '1'],
    ['seq 100 | sudo less', '1'],
    ['ssh -t node-1 less /etc/hostname', 'node-1'],
  ])('%s begins with %j', async (line, first) => {
    await app.run(line);
    expect([top(), isOpen()]).toEqual([first, true]);
  });

  test.each([
    ['seq 3 | less -F', ['1', '2', '3']],
    ['seq 3 | more', ['1', '2', '3']],
    ['seq 100 | less -N | tail -n 1', ['100']],
    ['echo $(seq 3 | less)', ['1 2 3']],
    ['ssh node-1 less /etc/hostname', ['node-1']],
    ['ssh -t node-1 less /etc/hostname | cat', ['node-1']],
    ['seq 3 | less -J', ['not simulated: less -J']],
    ['seq 3 | less --mouse', ['not simulated: less --mouse']],
    ['seq 3 | less +v', ['not simulated: less +v']],
    ['seq 3 | more -d', ['not simulated: more -d']],
    ['less', ['Missing filename ("less --help" for help)']],
    ['cat absent | less', ['cat: absent: No such file or directory']],
    ['less absent', ['absent: No such file or directory']],
  ])('%s prints without the pager', async (line, output) => {
    await app.run(line);
    expect([scrollback().slice(1, -1), isOpen()]).toEqual([output, false]);
  });

  test('-S cuts long lines, and the arrows and a search show the rest', VARIATION, async () => {
    await app.run("seq -s ' ' 100 | less -S");
    expect(rows().slice(0, 2)).toEqual([expect.stringMatching(/^1 2 3 .*>$/), '']);
    expect(topAfter(...Array(20).fill('right'))).toMatch(/ 99 100$/);
    expect(topAfter(...'/ 50 ', 'enter')).toContain(' 49 50 51 ');
    app.press(...Array(20).fill('left'), '-', 'S');
    expect(rows()[3]).toMatch(/ 100$/);
  });

  test('-X leaves its last page in the output', VARIATION, async () => {
    await app.run('seq 100 | less -X');
    app.press(' ', 'q');
    expect([scrollback()[1], scrollback().at(-2)]).toEqual(['24', '46']);
  });

  test('shows several files one at a time', async () => {
    await app.run('echo one > a; : > b; less a b');
    expect([top(), status()]).toEqual(['one', expect.stringMatching(/^ a {2}file 1 of 2 .* :n next file/)]);
    app.press(':', 'n');
    expect(status()).toMatch(/^ b {2}file 2 of 2 · empty/);
    expect(topAfter(':', 'p')).toBe('one');
  });

  test('keeps its place and its last row in a window of any size', VARIATION, async () => {
    await app.run("for i in $(seq 60); do echo $i $(printf '漢字%.0s' {1..40}); done | less -N +30");
    for (const [width, height] of [
      [40, 10],
      [200, 20],
      [41, 50],
    ] as const) {
      app.resize(width, height);
      expect([top(), status()]).toEqual([expect.stringMatching(/^ +30 30 漢/), expect.stringContaining('q quit')]);
      expect([rows().length, rows().filter((row) => cells(row) > width)]).toEqual([height, []]);
    }
  });

  test('takes the keys that were typed before it opened', async () => {
    app.type('seq 100 | less\r ');
    await app.settled();
    expect(top()).toBe('24');
  });

  test('shows a stream as it grows, and leaving it ends the command', async () => {
    app.type('kubectl get pods -A -w | less\r');
    await app.sees(/^NAMESPACE .*still running/s);
    app.press('q');
    await app.settled();
    expect(isOpen()).toBe(false);
  });

  test('Ctrl-C stops a stream, and keeps its text', VARIATION, async () => {
    app.type('while sleep 1; do echo tick; done | less\r');
    await app.sees(/^tick *\ntick/);
    app.press('ctrl+c');
    await app.settled();
    expect([top(), isOpen()]).toEqual(['tick', true]);
  });

  test.each(['yes | less', 'less /dev/zero'])('%s stops at a limit, and says so', VARIATION, async (line) => {
    await app.run(line);
    app.press('G');
    expect(status()).toContain('the rest is cut off');
  });

  test('survives a pattern that takes exponential time', VARIATION, async () => {
    await app.run("printf 'a%.0s' {1..5000} | less");
    app.press(...'/(a+)+b', 'enter');
    expect(status()).toMatch(/not found|takes too long/);
  });

  test('pages on another machine, and in a container', async () => {
    await app.run('ssh node-1');
    await app.run('seq 100 | less');
    expect(topAfter(' ')).toBe('24');
    app.press('q');
    await app.run('exit');
    await app.run('kubectl run box --image=busybox -it --restart=Never -- sh');
    await app.run('echo before; seq 100 | less -N; echo after');
    expect(topAfter('G')).toBe('     78 78');
    app.press('q');
    expect([scrollback().slice(-3, -1), app.tutor.shell?.terminal.prompt]).toEqual([['before', 'after'], '/ # ']);
    await app.run('seq 2 | less; sleep 1; exit');
    app.press('q');
    await app.run('kubectl logs box --tail=2');
    expect([scrollback().slice(-3, -1), isOpen()]).toEqual([['1', '2'], false]);
  });
});

describe('more', { timeout: 120_000 }, () => {
  test('ends at the end, and leaves what was read', async () => {
    await app.run('seq 30 | more');
    expect([top(), topAfter(' ')]).toEqual(['1', '8']);
    app.press(' ');
    expect([isOpen(), scrollback().slice(1, -1).length]).toEqual([false, 30]);
  });

  test('names each of several files', async () => {
    await app.run('echo one > a; echo two > b; more a b');
    expect(scrollback().slice(1, -1).join(' ').replaceAll(/:{14}/g, ':')).toBe(': a : one : b : two');
  });
});

describe('PgUp', { timeout: 120_000 }, () => {
  test.each(['the key', 'a click'])(
    'by %s opens a long output at its beginning, below the earlier ones',
    async (way) => {
      await app.run('echo earlier');
      await app.run('seq 101 200');
      if (way === 'the key') app.press('pageup');
      else app.click('PgUp');
      expect(rows().slice(0, 2)).toEqual(['$ seq 101 200', '101']);
      expect(topAfter('k')).toBe('earlier');
    },
  );

  test(
    'begins at the top with an output that fills half of the screen, and else shows the last page',
    VARIATION,
    async () => {
      await app.run('seq 101 200');
      await app.run('seq 20');
      expect(topAfter('pageup')).toBe('$ seq 20');
      app.press('q');
      await app.run('echo last');
      expect([topAfter('pageup'), rows().at(-2)]).toEqual(['$ seq 20', 'last']);
    },
  );

  test('keeps the line that is being typed', async () => {
    await app.run('seq 100');
    app.press(...'ec', 'pageup', 'j', 'q', ...'ho');
    expect(app.tutor.shell?.terminal.editor.line).toBe('echo');
    app.press('ctrl+u');
  });

  test('is offered for the containers of a node, which keep their state and name', VARIATION, async () => {
    await app.run('ssh cp-1 crictl ps -a');
    expect(app.screen()).toMatch(/more columns · PgUp.*STATE +NAME.*Running +kube-controller-manager/s);
  });

  test('shows the columns that a table has lost', async () => {
    await app.run('kubectl get nodes -o wide > nodes.txt');
    await app.run('cat nodes.txt');
    expect(app.screen()).toMatch(/\d more columns · PgUp.*NAME +STATUS /s);
    expect(app.screen()).not.toContain('KERNEL-VERSION');
    app.press('pageup');
    expect(status()).toContain('→ more columns');
    app.press(...Array(3).fill('right'));
    expect(app.screen()).toContain('KERNEL-VERSION');
    app.press('q', ...Array(3).fill('shift+right'));
    expect(app.screen()).toContain('KERNEL-VERSION');
    app.press('q');
    app.resize(300, 40);
    expect(app.screen()).not.toContain('more column');
  });
});
