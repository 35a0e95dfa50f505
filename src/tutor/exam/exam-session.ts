/** Leads through a practice exam: the page before it, the tasks with one shell each, and the result. */

import type { ExamPlan } from '../../lessons/exam-plan.ts';
import { endQuestion, taskListLines } from '../../ui/parts/exam-pages.ts';
import { laptopShell } from '../shell/laptop-shell.ts';
import { createShellPane, type ShellPane } from '../shell/shell-pane.ts';
import type { UiState } from '../state.ts';
import type { Text } from '../text/en.ts';
import type { ShellSession } from '../view.ts';
import { examWordOf, isForbiddenAid } from './exam-commands.ts';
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

/** What an exam needs from the tutor. */
export interface ExamHost {
  readonly state: UiState;
  /** @returns undefined in a tutor that has no exams */
  readonly begin: (plan: ExamPlan) => Promise<ExamRun | undefined>;
  readonly text: () => Text;
  readonly draw: () => void;
  readonly leaveShell: () => void;
  readonly onBug: (error: unknown) => void;
}

export function createExamSession(host: ExamHost): ExamSession {
  const { draw, leaveShell, onBug, state, text } = host;
  let run: ExamRun | undefined;
  let isBeginning = false;
  let shownSeconds = 0;
  const shells = new Map<number, ShellPane>();
  const openShell = () => (state.screen === 'exam' ? shells.get(state.exam.page) : undefined);

  const openTask = (its: ExamRun, index: number) => {
    const opening = its.open(index);
    opening.then(draw, onBug);
    const laptop = () =>
      withExamCommands(
        laptopShell(async () => (await opening).shell()),
        exam,
        host,
      );
    // The welcome of other shells suggests a first command.
    const words = () => ({ ...text(), shell: { ...text().shell, welcome: () => text().exam.commands } });
    const shell =
      shells.get(index) ?? createShellPane(laptop(), state.terminal.editor.history, words, draw, leaveShell);
    shells.set(index, shell);
    state.terminal = shell.terminal;
    state.focus = 'shell';
  };

  const exam: ExamSession = {
    get run() {
      return run;
    },
    get shell() {
      return openShell();
    },
    show() {
      state.screen = run ? 'examResult' : 'examStart';
    },
    begin() {
      if (isBeginning) return;
      isBeginning = true;
      const enter = (begun: ExamRun | undefined) => {
        isBeginning = false;
        if (state.screen !== 'examStart') return;
        if (!begun?.tasks.length) {
          state.message = text().learning.noLessonsFor(state.exam.plan.certificate);
          return;
        }
        run = begun;
        state.screen = 'exam';
        exam.turnTo(0);
      };
      host.begin(state.exam.plan).then(enter).then(draw, onBug);
    },
    turnTo(page) {
      if (!run) return;
      const count = run.tasks.length + (state.screen === 'examResult' ? 1 : 0);
      openShell()?.interrupt();
      state.exam.page = (page + count) % count;
      state.exam.top = 0;
      if (state.screen === 'exam') openTask(run, state.exam.page);
    },
    end() {
      openShell()?.interrupt();
      shells.clear();
      state.screen = 'examResult';
      state.overlay = undefined;
      state.find.asking = undefined;
      exam.turnTo(0);
      run?.end().then(draw, onBug);
    },
    close() {
      // The next exam has other tasks.
      if (run) state.exam.plan = { ...state.exam.plan, seed: undefined };
      run = undefined;
      state.exam.top = 0;
      state.screen = 'home';
    },
    pass(elapsedMs, budgetMs) {
      if (!run) return;
      run.clusterOf(state.exam.page)?.pass(elapsedMs, budgetMs);
      const seconds = Math.ceil(run.leftMs() / 1_000);
      if (seconds === 0) {
        exam.end();
        state.message = text().exam.timeIsUp;
      }
      if (seconds !== shownSeconds) draw();
      shownSeconds = seconds;
    },
  };
  return exam;
}

/** Adds the command `exam`, for keyboards without function keys, and takes away the commands that give the answer. */
function withExamCommands(shell: ShellSession, exam: ExamSession, { state, text }: ExamHost): ShellSession {
  let isEnding = false;
  /** @returns the lines to print */
  const obey = (word: string, run: ExamRun): readonly string[] => {
    const { page } = state.exam;
    if (word === '') return taskListLines(run.tasks, page, text());
    if (word === 'end' && !isEnding) return [endQuestion(run.tasks, 'exam end', text())];
    if (word === 'end') exam.end();
    else if (word === 'flag') run.toggleFlag(page);
    else if (word === 'task') state.focus = 'lesson';
    else if (word === 'next') exam.turnTo(page + 1);
    else if (run.tasks[Number(word) - 1]) exam.turnTo(Number(word) - 1);
    else return [text().exam.noTask(run.tasks.length)];
    return [];
  };
  return {
    ...shell,
    async run(line, write, signal) {
      const word = examWordOf(line);
      if (word !== undefined && exam.run) for (const answer of obey(word, exam.run)) write(`${answer}\n`);
      isEnding = word === 'end';
      if (word !== undefined) return 0;
      if (!isForbiddenAid(line)) return shell.run(line, write, signal);
      write(`${text().exam.noAid}\n`);
      return 1;
    },
  };
}
