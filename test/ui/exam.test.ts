/** The practice exam in the tutor, from the first screen to the result. */
import { expect, onTestFinished, test, vi } from 'vitest';
import { composeExam } from '../../src/lessons/exam.ts';
import { loadLibrary } from '../../src/lessons/library.ts';
import { nodeFiles } from '../../src/node/files.ts';
import { examWordOf, isForbiddenAid } from '../../src/tutor/exam/exam-commands.ts';
import { cells, withoutColours } from '../../src/tutor/line.ts';
import type { TutorOpening } from '../../src/tutor/set-up.ts';
import type { Language } from '../../src/tutor/text/language.ts';
import { createKeyReader } from '../../src/ui/input/keys.ts';
import { rowStrip } from '../../src/ui/parts/exam.ts';
import { createTheme } from '../../src/ui/theme.ts';
import { openTutor } from './open-tutor.ts';

const [F6, F7, F9, ESC] = ['\x1b[17~', '\x1b[18~', '\x1b[20~', '\x1b'];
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
      const size = () => [Math.max(...tutor.frame().map(cells)), tutor.frame().length];
      await vi.waitFor(() => expect(size()).toEqual([width, height]), { timeout: 10_000 });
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
  type('why\r');
  await sees('not available in an exam');
  type(`${lesson.solutions[0]!.join('\r')}\recho fixed $?\r`);
  await sees('fixed 0');
  expect(screen()).not.toMatch(new RegExp(`${lesson.texts.en.title}|Solved|✓`));

  type(F7 + F6);
  await sees('Task 2 of 3');
  expect(screen()).toContain('1▲▸2◐ 3○');
  expect(screen()).not.toContain('fixed 0');
  type('exam 1\r');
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
  type(ESC);
  type('qE');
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

test('the line of tasks always shows the open one', () => {
  const theme = createTheme({ hasColour: false, isAscii: false });
  const rows = Array.from({ length: 20 }, (_, index) => ({ short: `${index + 1}○`, about: '', style: 'dim' as const }));
  for (const [index, { short }] of rows.entries()) expect(rowStrip(rows, index, 40, theme)).toContain(`▸${short}`);
});

test('only whole commands are taken for those of the exam or the simulator', () => {
  expect(['exam', ' exam  next ', 'example', 'echo exam'].map(examWordOf)).toEqual(['', 'next', undefined, undefined]);
  const aids = ['why', 'ls; fault heal 1', 'echo $(trace)', 'ls\nwhy web'];
  expect([...aids, 'traceroute web', 'echo why', 'kubectl get pods | grep default'].filter(isForbiddenAid)).toEqual(
    aids,
  );
});
