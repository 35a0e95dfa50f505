/** The effects of the exam's statechart, with a real run of made-up tasks and a tutor that only takes notes. */
import { expect, onTestFinished, test, vi } from 'vitest';
import type { ExamPlan } from '../../../../../src/lessons/exam/plan.ts';
import { ExamRun } from '../../../../../src/ui/tutor/modes/exam/exam-run.ts';
import type { ExamState } from '../../../../../src/ui/tutor/modes/exam/exam-view.ts';
import { OpenExam } from '../../../../../src/ui/tutor/modes/exam/open-exam.ts';
import { examWords } from '../../../../../src/ui/tutor/modes/exam/words.ts';
import { learningWords } from '../../../../../src/ui/tutor/modes/lesson/words/learning-words.ts';
import { ExamStore } from '../../../../../src/ui/tutor/saving/exam/exam-store.ts';
import { beginSaved, openSaved } from '../../../../../src/ui/tutor/saving/exam/sitting-saver.ts';
import { ProgressStore } from '../../../../../src/ui/tutor/saving/progress/progress-store.ts';
import { saveWords } from '../../../../../src/ui/tutor/saving/save-words.ts';
import { examTask, templateOf } from '../../../../lessons/exam/small-exam.ts';
import { memoryFiles } from '../../../../support/memory-platform.ts';

const words = examWords.en;
const plan: ExamPlan = { certificate: 'CKA', tasks: 2, seed: 1 };
const marks = [
  { isBegun: true, isFlagged: false },
  { isBegun: false, isFlagged: true },
];

function tutorOn(files = memoryFiles(), ids = ['first', 'second']) {
  const exams = new ExamStore(files, 'home', new ProgressStore(files, 'home'));
  const library = { heads: [], templates: ids.map((id) => templateOf(examTask(id))) };
  const open = (given?: ExamPlan) => {
    const saver = given ? beginSaved(exams, library, given) : openSaved(exams, library);
    return saver && new ExamRun(saver, { files, speed: 1 } as never);
  };
  const notes: unknown[] = [];
  const page = { screen: 'examStart', redraws: 0 };
  const state = { plan, marks, page: 0, top: 0, phase: 'planning' } as ExamState;
  const tutor = {
    state: { language: 'en', exam: state },
    model: () => page,
    onChange: () => page.redraws++,
    send: ({ type, ...rest }: { type: string }) => notes.push(Object.keys(rest).length === 0 ? type : rest),
    say: (sentence: string) => notes.push(sentence),
    fail: (error: unknown) => notes.push(error),
  };
  const workspaces = { openShell: () => ({ leave: () => notes.push('leaves a shell') }) };
  const exam = new OpenExam(tutor as never, { exams, loadExam: async () => open }, workspaces as never);
  /** @returns what the tutor is told by this action, in this state */
  const during = async (fields: Partial<ExamState>, action: () => unknown) => {
    Object.assign(state, fields);
    await action();
    return notes.splice(0);
  };
  const prepare = () => during({ phase: 'preparing' }, () => exam.prepare());
  const restore = () => during({ phase: 'restoring' }, () => exam.restore());
  return { during, exam, exams, files, page, prepare, restore, state };
}

test('an exam is prepared only if it has tasks and the learner still waits for it', async () => {
  expect(await tutorOn().prepare()).toEqual([{ taskCount: 2 }]);
  expect(await tutorOn(memoryFiles(), []).prepare()).toEqual(['exam.cancelled', learningWords.en.noLessonsFor('CKA')]);
  const { during, exam, exams, page, prepare } = tutorOn();
  expect(await during({ phase: 'planning' }, () => exam.prepare())).toEqual(['exam.cancelled']);
  page.screen = 'home';
  expect([await prepare(), exams.refresh(), exam.run]).toEqual([['exam.cancelled'], undefined, undefined]);
});

test('a second tutor continues with the saved flags and page, and the first one closes the exam', async () => {
  const first = tutorOn();
  expect(await first.restore()).toEqual(['exam.cancelled']);
  await first.prepare();
  expect(first.exam.warningBeforeQuit('q')).toBeUndefined();
  expect(await first.during({ phase: 'working', page: 1 }, () => first.exam.saveIfDue())).toEqual([]);
  expect(first.exam.warningBeforeQuit('q')).toBe(words.quitAgain('q'));

  const second = tutorOn(first.files);
  const start = { screen: 'examStart' };
  expect(await second.during({}, () => second.exam.show())).toEqual([start]);
  expect(await second.during({}, () => second.exam.show(true))).toEqual([start, 'exam.reopened']);
  expect(await second.during({ plan: { ...plan, seed: 2 } }, () => second.exam.show(true))).toEqual([start]);
  const saved = {
    plan: { certificate: 'CKA', tasks: 2 },
    page: 1,
    marks: [false, true].map((isFlagged) => ({ isBegun: false, isFlagged })),
  };
  expect(await second.restore()).toEqual([{ saved, isHandedIn: false }, words.continued]);

  expect(await first.during({ page: 0 }, () => first.exam.saveIfDue())).toEqual(['exam.taken', words.taken]);
  first.exams.notices.push({ kind: 'saved' });
  expect(await first.during({ phase: 'planning' }, () => first.exam.saveIfDue())).toEqual([saveWords.en.savedNow]);
});

test('each task has its own shell and cluster, and the result shows once the exam is graded', async () => {
  const { during, exam, files, page, prepare, state } = tutorOn();
  expect([exam.viewOf(state), await during({}, () => exam.openTask())]).toEqual([undefined, []]);
  await prepare();
  expect(await during({ phase: 'working' }, () => exam.openTask())).toEqual([{ screen: 'exam' }]);
  const [shell, cluster, view] = [exam.shell, await exam.run!.open(0), exam.viewOf(state)!];
  expect(view).toMatchObject({ tasks: marks, openTask: marks[0] });
  expect([view.contextOf(0), view.contextOf(1)]).toEqual([expect.stringContaining('admin'), undefined]);
  page.screen = 'exam';
  expect(await during({}, () => exam.openTask())).toEqual(['leaves a shell']);
  expect([exam.shell === shell, (await exam.run!.open(0)) === cluster]).toEqual([true, true]);

  await cluster.shell().run('kubectl create configmap one', () => {}, new AbortController().signal);
  expect(await during({ phase: 'grading' }, () => exam.grade())).toEqual([
    'leaves a shell',
    { screen: 'examResult' },
    'inputLine.closed',
    'exam.graded',
  ]);
  const grading = exam.viewOf(state)!;
  expect([grading.openTask, grading.gradedCount(), grading.result('en')]).toEqual([undefined, 2, undefined]);
  expect(exam.viewOf({ ...state, phase: 'result' })?.result('en')?.percent).toBe(50);
  expect(await during({}, () => exam.show())).toEqual([{ screen: 'examResult' }]);
  expect(await tutorOn(files).restore()).toMatchObject([{ isHandedIn: true }]);
});

test('the clock is drawn again once a second, and ends the exam at zero', async () => {
  vi.useFakeTimers({ toFake: ['Date'] });
  onTestFinished(() => void vi.useRealTimers());
  const { during, exam, page, prepare } = tutorOn();
  const after = async (ms: number) => {
    vi.advanceTimersByTime(ms);
    return [...(await during({}, () => exam.pass(ms, 0))), page.redraws];
  };
  expect(await after(0)).toEqual([0]);
  await prepare();
  expect([await after(1), await after(998), await after(15 * 60_000 - 1_000)]).toEqual([[1], [1], [2]]);
  expect(await after(1)).toEqual(['exam.timedOut', words.timeIsUp, 3]);
});
