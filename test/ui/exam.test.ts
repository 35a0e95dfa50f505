/** The practice exam in the tutor, from the first screen to the result. */
import { expect, onTestFinished, test, vi } from 'vitest';
import { composeExam } from '../../src/lessons/exam.ts';
import { loadLibrary } from '../../src/lessons/library.ts';
import { nodeFiles } from '../../src/node/files.ts';
import { examWordOf, isForbiddenAid } from '../../src/tutor/exam/exam-commands.ts';
import { cells, withoutColours } from '../../src/tutor/line.ts';
import type { TutorOpening } from '../../src/tutor/set-up.ts';
import type { Language } from '../../src/tutor/text/language.ts';
import { words } from '../../src/tutor/words.ts';
import { createKeyReader } from '../../src/ui/input/keys.ts';
import { openTutor } from './open-tutor.ts';

const [F6, F7, F9] = ['\x1b[17~', '\x1b[18~', '\x1b[20~'];
const { lessons } = loadLibrary(nodeFiles);

/** @returns a seed whose exam begins with this lesson */
function seedWith(id: string, tasks: number): number {
  let seed = 0;
  while (composeExam(lessons, 'CKA', tasks, seed)[0]?.lesson.id !== id) seed++;
  return seed;
}

async function open(language: Language, opening: TutorOpening) {
  const tutor = await openTutor(1, language, opening);
  onTestFinished(tutor.close);
  const reader = createKeyReader();
  const screen = () => withoutColours(tutor.frame().join('\n'));
  const type = (bytes: string) => tutor.input([...reader.push(bytes), ...reader.flush()]);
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
      tutor.resize(width, height);
      expect(tutor.frame()).toHaveLength(height);
      // The last column may be a margin.
      expect([width - 1, width]).toContain(Math.max(...tutor.frame().map(cells)));
      expect(screen()).toContain(words);
    }
  };
  return { tutor, screen, type, sees, fitsEverywhere };
}

test('an exam tells nothing before its end, then gives the score, the debriefs and the lessons', async () => {
  const lesson = lessons.find(({ id }) => id === 'service-selector')!;
  const exam = { certificate: 'CKA', tasks: 3, seed: seedWith(lesson.id, 3) } as const;
  const { fitsEverywhere, screen, sees, tutor, type } = await open('en', { exam });
  await fitsEverywhere('This is not the real exam');
  type('\r');
  await sees('Cluster 1 · context kubernetes-admin@kubernetes');
  expect(screen()).toMatch(/0:2\d:\d\d left/);
  expect(screen()).toContain('pod/client → http://web');
  await fitsEverywhere('laptop:~$');
  await fitsEverywhere('http://web/)');
  type('why\r');
  await sees('not available in an exam');
  type(`${lesson.solutions[0]!.join('\r')}\recho fixed $?\r`);
  await sees('fixed 0');
  expect(screen()).not.toMatch(new RegExp(`${lesson.texts.en.title}|Solved|✓`));

  type(F7 + F6);
  await sees('Task 2 of 3');
  expect(screen()).not.toContain('fixed 0');
  await tutor.run('exam');
  expect(screen()).toMatch(/1 +flagged.*\n.*▸ +2 +begun.*\n.*3 +not begun/);
  type('back\r');
  await sees('Task 1 of 3 · flagged');
  expect(screen()).toContain('fixed 0');

  type(F9);
  await sees('Not begun: 1. Flagged: 1. F9 again ends the exam.');
  type(F9);
  await sees('33 %. The real exam asks for 66 %');
  expect(screen()).toMatch(/100 % {2}Service types and endpoints/);
  await fitsEverywhere('Result');
  type('n');
  await sees(`100 % · Task 1: ${lesson.texts.en.title}`);
  type('\r');
  await sees('step 1 of');
  type('lessons\rE');
  await sees('100 % · Task 1');
  type('qq');
  await sees('For you now');
  expect(tutor.bug()).toBeUndefined();
}, 600_000);

test('an exam opens from the first screen, and ends when its time is up', async () => {
  const { sees, tutor, type } = await open('es', {});
  type('EC--');
  await sees('Práctica para CKAD: 14 tareas, 105 min');
  type('\r');
  await sees('Tarea 1 de 14');
  type('\x11');
  await sees('El examen no se guarda');
  expect(tutor.quits()).toBe(0);
  const now = Date.now.bind(Date);
  const clock = vi.spyOn(Date, 'now').mockImplementation(() => now() + 105 * 60_000);
  onTestFinished(() => clock.mockRestore());
  await sees('Se acabó el tiempo.');
  await sees('Por dominio:');
  expect(tutor.bug()).toBeUndefined();
}, 600_000);

test('no word and no key gives an aid', async () => {
  const exam = { certificate: 'CKA', tasks: 2, seed: seedWith('service-selector', 2) } as const;
  const { screen, sees, tutor } = await open('en', { exam });
  tutor.press('enter');
  await sees('Cluster 1 · context');
  const expectNoAid = () => {
    const { lesson, overlay, screen: name, state, window } = tutor.session.scene();
    expect([name, lesson, overlay, window, state.find.asking]).toEqual(['exam', ...Array(4).fill(undefined)]);
    expect(screen()).not.toMatch(/Hint|One way|wbe/);
  };
  const allowed = ['next', 'back', 'zoom', 'mouse', 'language', 'help', 'quit'];
  for (const name of words.filter(({ en }) => !allowed.includes(en)).flatMap(({ en, es }) => [en, es])) {
    await tutor.run('clear');
    await tutor.run(`true; ${name}`);
    await tutor.run(name);
    expect(screen().split(`${name} does not work here`)).toHaveLength(3);
    expectNoAid();
  }
  for (const line of ['1', 'xray service/web', 'trace web', 'word service']) await tutor.run(line);
  tutor.press('f3', 'f5', 'f8', 'f10', 'enter');
  expectNoAid();
  tutor.press('f1', 'f3', ':', 'W', 'm', 'q');
  expectNoAid();
  expect(tutor.session.exam.run?.clusterOf(0)?.clock().isPaused).toBe(false);
  await tutor.run('siguiente');
  await sees('Task 2 of 2');
  await tutor.run('next');
  await sees('Task 1 of 2');
});

test('the goals and the clock stay in view in the editor, and what is not saved when the time is up does not count', async () => {
  const exam = { certificate: 'CKA', tasks: 1, seed: seedWith('service-selector', 1) } as const;
  const { screen, sees, tutor, type } = await open('en', { exam });
  tutor.press('enter');
  await sees('Cluster 1 · context');
  type('kubectl edit service web\r');
  await sees('Ctrl-S save');
  expect(screen()).toMatch(/\d left[\s\S]*pod\/client → http:\/\/web[\s\S]*apiVersion/);
  type('\x17wbe\r\x1b[3~\x1b[3~\x1b[3~web');
  await sees('app: web');
  const now = Date.now.bind(Date);
  const clock = vi.spyOn(Date, 'now').mockImplementation(() => now() + 60 * 60_000);
  onTestFinished(() => clock.mockRestore());
  await sees('Time is up.');
  await sees(' 0 %. The real exam');
  expect(tutor.bug()).toBeUndefined();
});

test('the line of results always shows the open one', async () => {
  const { screen, sees, tutor } = await open('en', { exam: { certificate: 'CKA', tasks: 20, seed: 1 } });
  tutor.resize(40, 16);
  tutor.press('enter');
  await sees('Task 1 of 20');
  tutor.press('f9', 'f9');
  await sees('▸Result 1✗');
  for (let task = 1; task <= 20; task++) {
    tutor.press('right');
    expect(screen()).toContain(`▸${task}✗`);
  }
});

test('only whole commands are taken for those of the exam or the simulator', () => {
  expect(['exam', ' exam  next ', 'example', 'echo exam'].map(examWordOf)).toEqual(['', 'next', undefined, undefined]);
  expect(['back', 'siguiente', 'next week'].map(examWordOf)).toEqual(['back', 'next', undefined]);
  const aids = [
    'why',
    'ls; fault heal 1',
    'echo $(trace)',
    'ls\nwhy web',
    'echo "`why`"',
    "bash -c 'why'",
    'time why',
    'if true; then trace; fi',
  ];
  const others = ['traceroute web', 'echo why', 'kubectl get pods | grep default', "grep -E 'error|fault|why ' log"];
  expect([...aids, ...others].filter(isForbiddenAid)).toEqual(aids);
});
