/** The practice exam in the tutor, from the first screen to the result. */

import { mkdtempSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test, vi } from 'vitest';
import { nodeFiles } from '../../../../src/host/nodejs/files.ts';
import { composeExam } from '../../../../src/lessons/exam/composition.ts';
import { openExamLibrary } from '../../../../src/lessons/exam/library.ts';
import type { Language } from '../../../../src/sim/lib/language.ts';
import { KeyReader } from '../../../../src/ui/ink/input/keys.ts';
import type { TutorOpening } from '../../../../src/ui/tutor/app/set-up.ts';
import { words } from '../../../../src/ui/tutor/core/tutor-words.ts';
import { examWordOf } from '../../../../src/ui/tutor/modes/exam/typed-commands.ts';
import { cells, withoutColours } from '../../../../src/ui/words/line.ts';
import { VARIATION } from '../../../support/sweep.ts';
import { expectNoRemarks } from '../careless-lines.ts';
import { openTutor } from '../open-tutor.ts';

const [F6, F7, F9] = ['\x1b[17~', '\x1b[18~', '\x1b[20~'];
const { templates } = openExamLibrary(nodeFiles, { heads: [], lessonOf: () => undefined });

/** @returns an exam that begins with the repair of a Service, and that task */
function examOf(tasks: number) {
  for (let seed = 0; ; seed++) {
    const task = composeExam(templates, 'CKA', tasks, seed)[0]?.task;
    if (task?.id === 'exam-repair-service') return { exam: { certificate: 'CKA', tasks, seed } as const, task };
  }
}

async function open(language: Language, opening: TutorOpening, environment = {}) {
  const app = await openTutor(1, language, opening, environment);
  onTestFinished(app.close);
  const reader = new KeyReader();
  const screen = () => withoutColours(app.frame().join('\n'));
  const type = (bytes: string) => app.input([...reader.push(bytes), ...reader.flush()]);
  const sees = (words: string) =>
    vi.waitFor(() => expect(screen()).toContain(words), { timeout: 100_000, interval: 200 });
  /** Checks that the frame fills a terminal of each size and shows these words. */
  const fitsEverywhere = async (words: string) => {
    for (const [width, height] of [
      [40, 10],
      [60, 16],
      [120, 40],
      [80, 24],
    ] as const) {
      app.resize(width, height);
      expect(app.frame()).toHaveLength(height);
      // The last column may be a margin.
      expect([width - 1, width]).toContain(Math.max(...app.frame().map(cells)));
      expect(screen()).toContain(words);
    }
  };
  return { app, screen, type, sees, fitsEverywhere };
}

test('an exam tells nothing before its end, then gives the score, the solutions and the lessons', async () => {
  const { exam, task } = examOf(3);
  const { fitsEverywhere, screen, sees, app, type } = await open('en', { exam });
  await fitsEverywhere('This is not the real exam');
  await fitsEverywhere('v1.37');
  type('\r');
  await sees('Cluster 1 · context kubernetes-admin@kubernetes');
  expect(screen()).toMatch(/0:2\d:\d\d left/);
  expect(screen()).toContain(`Weight 40 % · on host laptop · in namespace ${task.namespace}`);
  await fitsEverywhere('laptop:~$');
  await fitsEverywhere('Weight 40 %');
  type('why\r');
  await sees('not available in an exam');
  await expectNoRemarks(app);
  type(`${task.solutions[0]!.join('\n').replaceAll('\n', '\r')}\recho fixed $?\r`);
  await sees('fixed 0');
  expect(screen()).not.toMatch(new RegExp(`${task.texts.en.title}|Solved|✓`));

  type(F7 + F6);
  await sees('Task 2 of 3');
  expect(screen()).not.toContain('fixed 0');
  await app.run('exam');
  expect(screen()).toMatch(/1 +flagged.*\n.*▸ +2 +begun.*\n.*3 +not begun/);
  type('back\r');
  await sees('Task 1 of 3 · flagged');
  expect(screen()).toContain('fixed 0');

  type(F9);
  await sees('Not begun: 1. Flagged: 1. F9 again ends the exam.');
  type(F9);
  await sees('40 %. The real exam asks for 66 %');
  expect(screen()).toMatch(/100 % {2}Services and networking/);
  await fitsEverywhere('Result');
  type('n');
  await sees(`100 % · Task 1: ${task.texts.en.title}`);
  expect(screen()).toMatch(
    /40 of 40 points[\s\S]*✓ The request must succeed[\s\S]*set selector[\s\S]*learn service-selector/,
  );
  type('o');
  await sees(' 1/5 · ');
  type('lessons\rE');
  await sees('100 % · Task 1');
  type('q');
  await sees('· Course');
  expect(app.bug()).toBeUndefined();
}, 600_000);

test('an exam opens from the first screen, and ends when its time is up', {
  ...VARIATION,
  timeout: 600_000,
}, async () => {
  const { sees, app, type } = await open('es', {});
  type('EC--');
  await sees('Práctica para CKAD: 14 tareas, 105 min');
  type('\r');
  await sees('Tarea 1 de 14');
  type('\x11');
  await sees('El examen está guardado');
  expect(app.quits()).toBe(0);
  const now = Date.now.bind(Date);
  const clock = vi.spyOn(Date, 'now').mockImplementation(() => now() + 105 * 60_000);
  onTestFinished(() => clock.mockRestore());
  await sees('Se acabó el tiempo.');
  await sees('Por dominio:');
  expect(app.bug()).toBeUndefined();
});

test('an exam continues after a kill, is not replaced unasked, and its result opens again', {
  ...VARIATION,
  timeout: 600_000,
}, async () => {
  const home = { XDG_STATE_HOME: mkdtempSync(join(tmpdir(), 'k8sd-exam-')) };
  const { exam } = examOf(2);
  const first = await open('en', { exam }, home);
  first.app.press('enter');
  await first.sees('Cluster 1 · context');
  first.app.press('f7');
  await first.app.run('kubectl create configmap kept');

  const other = await open('en', { exam: { certificate: 'CKAD', tasks: 2 } }, home);
  await other.sees('You have an unfinished exam: CKA, 2 tasks');
  other.app.press('D');
  await other.sees('Delete your unfinished exam');
  other.app.press('q');
  await other.sees('Practice for CKA, ');
  other.app.close();
  first.app.tutor.exam.saveIfDue();

  const { app, screen, sees } = await open('en', { exam: { ...exam, seed: undefined } }, home);
  await sees('Task 1 of 2 · flagged');
  await first.sees('Another tutor has continued');
  await app.run('kubectl get configmap kept -o name; $(echo why)');
  expect(screen()).toMatch(/configmap\/kept[\s\S]*not available in an exam/);
  app.press('f9', 'f9');
  await sees('was interrupted once');
  app.press('q', 'E');
  app.resize(100, 70);
  await app.sees(/Earlier scores.*\n.*CKA, 2 tasks · 0 % · interrupted[\s\S]*0 % {2}Troubleshooting/);
  app.press('r');
  await sees('was interrupted once');
  expect([first.app.bug(), app.bug()]).toEqual([undefined, undefined]);
});

test('no word and no key gives an aid', async () => {
  const { exam } = examOf(2);
  const { screen, sees, app } = await open('en', { exam });
  app.press('enter');
  await sees('Cluster 1 · context');
  const expectNoAid = () => {
    const { lesson, overlay, screen: name, state, window } = app.tutor.model();
    expect([name, lesson, overlay, window, state.find.asking]).toEqual(['exam', ...Array(4).fill(undefined)]);
    expect(screen()).not.toMatch(/Hint|One solution|set selector/);
  };
  const allowed = ['next', 'back', 'copy', 'filter', 'zoom', 'mouse', 'language', 'help', 'quit'];
  for (const name of words
    .filter((word) => !allowed.includes(word.en) && !('isLocal' in word))
    .flatMap(({ en, es }) => [en, es])) {
    for (const line of [`true; ${name}`, name]) {
      await app.run('clear');
      await app.run(line);
      expect(screen()).toContain(`${name} does not work here`);
    }
    expectNoAid();
  }
  for (const line of ['1', 'xray service/web', 'trace web', 'word service']) await app.run(line);
  for (const line of ['$(echo why)', 'ssh cp-1 explain pod a', 'rewind 1m']) {
    await app.run('clear');
    await app.run(line);
    expect(screen()).toContain('is not available in an exam');
  }
  await app.run('cat <<EOF | tr a-z A-Z\nwhy not\nEOF');
  expect(screen()).toContain('WHY NOT');
  app.press('f3', 'f5', 'f8', 'f10', 'enter');
  expectNoAid();
  app.press('f1', 'f3', ':', 'W', 'm', 'q');
  expectNoAid();
  expect(app.tutor.exam.run?.clusterOf(0)?.clock().isPaused).toBe(false);
  await app.run('siguiente');
  await sees('Task 2 of 2');
  await app.run('next');
  await sees('Task 1 of 2');
});

test(
  'the task and the clock stay in view in the editor, and what is not saved when the time is up does not count',
  VARIATION,
  async () => {
    const { exam, task } = examOf(1);
    const [, service, label] = /service (\w+) app=(\w+)/.exec(task.solutions[0]!.join('\n')) ?? [];
    const { screen, sees, app, type } = await open('en', { exam });
    app.press('enter');
    await sees('Cluster 1 · context');
    type(`kubectl -n ${task.namespace} edit service ${service}\r`);
    await sees('Ctrl-S save');
    expect(screen()).toMatch(/\d left[\s\S]*Weight 100 %[\s\S]*The request must succeed[\s\S]*apiVersion/);
    type(`\x17selector:\r\x1b[B\x1b[F${'\x7f'.repeat(service!.length)}${label}`);
    await sees(`app: ${label}`);
    const now = Date.now.bind(Date);
    const clock = vi.spyOn(Date, 'now').mockImplementation(() => now() + 60 * 60_000);
    onTestFinished(() => clock.mockRestore());
    await sees('Time is up.');
    await sees(' 0 %. The real exam');
    expect(app.bug()).toBeUndefined();
  },
);

test('the line of results always shows the open one', VARIATION, async () => {
  const { screen, sees, app } = await open('en', { exam: { certificate: 'CKA', tasks: 20, seed: 1 } });
  app.resize(40, 16);
  app.press('enter');
  await sees('Task 1 of 20');
  app.press('f9', 'f9');
  await sees('▸Result 1✗');
  for (let task = 1; task <= 20; task++) {
    app.press('right');
    expect(screen()).toContain(`▸${task}✗`);
  }
});

test('only whole commands are taken for those of the exam', () => {
  expect(['exam', ' exam  next ', 'example', 'echo exam'].map((line) => examWordOf(line, true))).toEqual([
    '',
    'next',
    undefined,
    undefined,
  ]);
  expect(['back', 'siguiente', 'next week'].map((line) => examWordOf(line, true))).toEqual(['back', 'next', undefined]);
});

test('exit leaves a nested shell, and asks before it ends the exam; so does Ctrl-D', {
  ...VARIATION,
  timeout: 600_000,
}, async () => {
  const { sees, app } = await open('en', { exam: examOf(2).exam });
  app.press('enter');
  await sees('Cluster 1 · context');
  for (const line of ['export A=kept', 'next', 'bash', 'echo "<$A>"']) await app.run(line);
  await sees('<>');
  app.press('ctrl+d');
  await app.run('exit');
  await sees('exit again ends the exam');
  expect(app.tutor.model().screen).toBe('exam');
  app.press('ctrl+d');
  await sees('By domain:');
});

test(
  'lines that are typed ahead of a change of task run in the new task, and none runs after the end',
  VARIATION,
  async () => {
    const { screen, sees, type } = await open('en', { exam: examOf(2).exam });
    type('\r');
    await sees('Task 1 of 2');
    type('touch one\rexam 2\rtouch two\rback\recho first: *\r');
    await sees('first: one');
    expect(screen()).not.toContain('two');
    type('true\rexam end\rexam end\rtouch late\r');
    await sees('The real exam asks');
    type('n\r');
    await sees('as you left it');
    type('echo left: *\r');
    await sees('left: one');
    expect(screen()).not.toContain('late');
  },
);
