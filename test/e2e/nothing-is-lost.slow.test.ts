/** Random work in each mode is found again, however the tutor has ended, and although another one has run since. */
import { existsSync, mkdirSync, mkdtempSync, readdirSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import fc from 'fast-check';
import { expect, test } from 'vitest';
import { isRunning } from '../../src/host/nodejs/is-running.ts';
import { sweep, VARIATION } from '../support/sweep.ts';
import { openProgram, type TerminalUser } from './terminal.ts';

const WAIT_MS = 90_000;
const PROMPT = /laptop:~\$/;
const open = (home: string, args: readonly string[]) => openProgram(home, { width: 200, height: 50 }, ...args);
const sandboxesIn = (home: string) => {
  const folder = join(home, 'k8s-descompuesto/sandbox');
  return existsSync(folder)
    ? readdirSync(folder)
        .filter((name) => name.endsWith('.k8sd'))
        .map((name) => join(folder, name))
    : [];
};

interface Mode {
  readonly args: (folder: string) => string[];
  /** What the screen shows before the prompt takes commands, and the key that leads on. */
  readonly gate?: readonly [RegExp, string];
  readonly isSandbox?: true;
  /** A project keeps its files, and makes its cluster anew. */
  readonly hasOnlyFiles?: true;
}

const MODES: Record<string, Mode> = {
  sandbox: { args: () => ['--cluster', 'single'], isSandbox: true },
  folder: { args: (folder) => ['--files', folder, '--cluster', 'single'], isSandbox: true },
  'plain sandbox': { args: () => ['--cluster', 'single', '--screen-reader'], isSandbox: true },
  lesson: { args: () => ['learn', 'first-configmap'] },
  incident: { args: () => ['incident', '--seed', '1', '--level', '1'] },
  project: { args: () => ['learn', 'my-cafe'], hasOnlyFiles: true },
  exam: { args: () => ['exam', 'ckad', '--tasks', '1', '--seed', '1'], gate: [/⏎ (begin|continue|start)/, 'enter'] },
};

const ENDINGS: Record<string, (app: TerminalUser, isExam: boolean) => Promise<unknown> | unknown> = {
  async quit(app, isExam) {
    app.enters('quit');
    if (isExam) await app.sees('again quits').then(() => app.enters('quit'));
  },
  'a closed terminal': (app) => app.close(),
  async 'kill -9 after a pause'(app) {
    await new Promise((resolve) => setTimeout(resolve, 4_000));
    process.kill(app.pid, 'SIGKILL');
  },
};

/** Each has a command, and one that prints its result. */
function workOf(seed: number, { hasOnlyFiles }: Mode) {
  const piece = fc.tuple(fc.nat(hasOnlyFiles ? 1 : 3), fc.stringMatching(/^[a-z]{8}$/));
  const [pieces = []] = fc.sample(fc.array(piece, { minLength: 3, maxLength: 5 }), { seed, numRuns: 1 });
  return pieces.map(([kind, word], index) => {
    const name = `w${index}${word}`;
    const [make, show] = [
      [`echo ${name} > ${index}.txt`, `cat ${index}.txt`],
      [`echo ${name} >> notes.txt`, 'cat notes.txt'],
      [`kubectl create configmap ${name}`, 'kubectl get configmaps -o name'],
      [`kubectl create namespace ${name}`, 'kubectl get namespaces -o name'],
    ][kind]!;
    return { make: make!, check: `${show} | grep -c ${name}` };
  });
}

async function enter(home: string, args: readonly string[], mode?: Mode): Promise<TerminalUser> {
  const app = open(home, args);
  if (mode?.gate) await app.sees(mode.gate[0], WAIT_MS).then(() => app.press(mode.gate![1]));
  await app.sees(PROMPT, WAIT_MS);
  return app;
}

let marks = 0;
/** @returns what the line has printed, on one line */
async function run(app: TerminalUser, line: string): Promise<string> {
  const mark = ++marks;
  app.enters(`echo "<$((${mark})):" $(${line}) ">"`);
  const printed = new RegExp(`<${mark}: (.*)>`);
  return printed.exec(await app.sees(printed, WAIT_MS))![1]!.trim();
}

const cases = Object.keys(MODES).flatMap((mode) => Object.keys(ENDINGS).map((ending) => ({ mode, ending })));
const SAMPLE = [
  'folder quit',
  'sandbox a closed terminal',
  'lesson a closed terminal',
  'sandbox kill -9 after a pause',
];

test.each(sweep(cases, ({ ending, mode }) => SAMPLE.includes(`${mode} ${ending}`)))(
  'the work in $mode is there again after $ending',
  async (each) => {
    const mode = MODES[each.mode]!;
    const home = mkdtempSync(join(tmpdir(), 'k8sd-work-'));
    const folder = join(home, 'my-app');
    mkdirSync(folder);
    writeFileSync(join(folder, 'notes.txt'), 'real\n');
    const work = workOf(cases.indexOf(each) + 1, mode);
    const app = await enter(home, mode.args(folder), mode);
    for (const { make } of work) await run(app, make);
    await ENDINGS[each.ending]!(app, each.mode === 'exam');
    const { screen } = await app.ended();
    const [saved = '', ...more] = sandboxesIn(home);
    expect([saved !== '', more]).toEqual([mode.isSandbox === true, []]);
    if (saved) expect(statSync(saved).mode & 0o777).toBe(0o600);

    const other = await enter(home, MODES['sandbox']!.args(folder));
    await run(other, 'kubectl create namespace tuesday');
    other.enters('quit');
    await other.ended();

    const comeBack = /To come back: node \S+ (.*)/.exec(screen)?.[1]?.split(' ');
    const again = mode.isSandbox ? (each.ending === 'quit' ? comeBack! : ['--state', saved]) : mode.args(folder);
    writeFileSync(join(folder, 'later.txt'), 'later\n');
    const back = await enter(home, again, mode);
    const found = await run(back, work.map(({ check }) => check).join('; '));
    expect(found).toBe(work.map(() => '1').join(' '));
    if (each.mode === 'folder') expect(await run(back, 'cat later.txt')).toBe('later');
    expect(readFileSync(join(folder, 'notes.txt'), 'utf8')).toBe('real\n');
  },
  400_000,
);

test('a closed terminal ends the program that --run has started', { timeout: 200_000 }, async () => {
  const home = mkdtempSync(join(tmpdir(), 'k8sd-work-'));
  const file = join(home, 'pid');
  mkdirSync(join(home, 'mine'));
  const line = `trap '' HUP; echo $$ > ${file}; exec sleep 600`;
  const app = await enter(home, ['learn', 'my-scheduler', '--files', join(home, 'mine'), '--run', line]);
  const pid = () => Number(existsSync(file) && readFileSync(file, 'utf8'));
  await expect.poll(() => pid() > 0 && isRunning(pid()), { timeout: WAIT_MS }).toBe(true);
  app.close();
  await app.ended();
  await expect.poll(() => isRunning(pid()), { timeout: 10_000 }).toBe(false);
});

test('a sandbox that cannot be saved says so, asks before it quits, and can be taken along', {
  ...VARIATION,
  timeout: 200_000,
}, async () => {
  const home = mkdtempSync(join(tmpdir(), 'k8sd-work-'));
  mkdirSync(join(home, 'k8s-descompuesto'));
  writeFileSync(join(home, 'k8s-descompuesto/sandbox'), 'a file, where the folder belongs');
  const app = await enter(home, ['--cluster', 'single']);
  await run(app, 'kubectl create configmap mine');
  await app.sees(/single\.k8sd cannot be saved[\s\S]*prints this cluster/);
  expect(await run(app, 'share | cut -c1-6')).toBe('k8sd6.');
  app.enters('quit');
  await app.sees('Your cluster could not be saved');
  app.enters('quit');
  const { screen } = await app.ended();
  expect([screen.includes('cannot be saved'), screen.includes('To come back')]).toEqual([true, false]);
});
