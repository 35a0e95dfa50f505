/** Leads through a practice exam: the page before it, the tasks with one shell each, and the result. */

import { laptopShell } from '../shell/laptop-shell.ts';
import type { ShellPane } from '../shell/shell-pane.ts';
import type { Tutor } from '../tutor.ts';
import type { TutorShell } from '../view.ts';
import { endCommandOf, endQuestion, examWordOf, taskListLines } from './exam-commands.ts';
import type { ExamRun } from './exam-state.ts';

export interface ExamSession {
  /** Undefined before an exam begins and after its result is closed. */
  readonly run: ExamRun | undefined;
  /** The shell of the open task. */
  readonly shell: ShellPane | undefined;
  /** Shows the page before an exam, or the last result if it was not closed. */
  show(): void;
  /** Starts the clock and opens the first task. */
  begin(): void;
  /** Opens a task or a page of the result; after the last one comes the first. */
  turnTo(page: number): void;
  end(): void;
  /** Forgets the result and returns to the first screen. */
  close(): void;
  /** Lets real time pass in the exam and in the cluster of the open task; the other clusters stand still. */
  pass(elapsedMs: number, budgetMs: number): void;
}

export function createExamSession(tutor: Tutor, onError: (error: unknown) => void): ExamSession {
  let run: ExamRun | undefined;
  let isBeginning = false;
  let shownSeconds = 0;
  const shells = new Map<number, ShellPane>();
  let shell: ShellPane | undefined;
  const draw = () => tutor.view.onChange();

  const shellOfTask = (its: ExamRun, index: number) => {
    const opening = its.open(index);
    opening.then(draw, onError);
    const laptop = laptopShell(async () => (await opening).shell());
    const opened = shells.get(index) ?? tutor.openShell(withExamCommands(laptop, tutor));
    shells.set(index, opened);
    return opened;
  };

  const exam: ExamSession = {
    get run() {
      return run;
    },
    get shell() {
      return shell;
    },
    show: () => tutor.send({ type: 'screen.opened', screen: run ? 'examResult' : 'examStart' }),
    begin() {
      const { plan } = tutor.state.exam;
      const enter = (begun: ExamRun) => {
        isBeginning = false;
        if (tutor.model().screen !== 'examStart') return;
        if (begun.tasks.length === 0) return tutor.say(tutor.text().learning.noLessonsFor(plan.certificate));
        run = begun;
        tutor.send({ type: 'screen.opened', screen: 'exam' });
        exam.turnTo(0);
      };
      const { beginExam, lessons } = tutor.options;
      if (!isBeginning) beginExam?.(plan, lessons.record).then(enter).catch(onError);
      isBeginning = true;
    },
    turnTo(wanted) {
      if (!run) return;
      const isResult = tutor.model().screen === 'examResult';
      const count = run.tasks.length + (isResult ? 1 : 0);
      const page = (wanted + count) % count;
      shell?.interrupt();
      shell = isResult ? undefined : shellOfTask(run, page);
      tutor.send({ type: 'exam.turned', page });
    },
    end() {
      shells.clear();
      tutor.send({ type: 'screen.opened', screen: 'examResult' });
      tutor.send({ type: 'inputLine.closed' });
      exam.turnTo(0);
      run?.end().then(draw, onError);
    },
    close() {
      const { plan } = tutor.state.exam;
      // The next exam has other tasks.
      const next = run ? { ...plan, seed: undefined } : plan;
      run = undefined;
      tutor.send({ type: 'screen.opened', screen: 'list' });
      tutor.send({ type: 'exam.planned', plan: next });
      tutor.send({ type: 'exam.turned', page: 0 });
    },
    pass(elapsedMs, budgetMs) {
      if (!run) return;
      run.clusterOf(tutor.state.exam.page)?.pass(elapsedMs, budgetMs);
      const seconds = Math.ceil(run.leftMs() / 1_000);
      if (seconds === 0) {
        exam.end();
        tutor.say(tutor.text().exam.timeIsUp);
      }
      if (seconds !== shownSeconds) draw();
      shownSeconds = seconds;
    },
  };
  return exam;
}

/** Adds the command `exam`. */
function withExamCommands(shell: TutorShell, tutor: Tutor): TutorShell {
  const { exam, text } = tutor;
  let isEnding = false;
  /** @returns the lines to print */
  const obey = (word: string, line: string, run: ExamRun): readonly string[] => {
    const { page } = tutor.state.exam;
    if (word === '') return taskListLines(run.tasks, page, text());
    if (word === 'end' && !isEnding) return [endQuestion(run.tasks, endCommandOf(line), text())];
    if (word === 'end') exam.end();
    else if (word === 'flag') run.toggleFlag(page);
    else if (word === 'task') tutor.send({ type: 'zoom.changed', isZoomed: false });
    else if (word === 'next') exam.turnTo(page + 1);
    else if (word === 'back') exam.turnTo(page - 1);
    else if (run.tasks[Number(word) - 1]) exam.turnTo(Number(word) - 1);
    else return [text().exam.noTask(run.tasks.length)];
    return [];
  };
  return {
    ...shell,
    async run(line, write, signal) {
      const word = examWordOf(line, shell.isNested?.() !== true && shell.prompt() !== '> ');
      if (word !== undefined && exam.run) for (const answer of obey(word, line, exam.run)) write(`${answer}\n`);
      isEnding = word === 'end';
      return word === undefined ? shell.run(line, write, signal) : 0;
    },
  };
}
