/** Carries out the effects of the exam's statechart, and holds what is not plain data: the clusters and a shell for each task. */

import type { ExamPlan } from '../../../../lessons/exam/plan.ts';
import { memoizeLast } from '../../../../sim/lib/memoize-last.ts';
import { laptopShell } from '../../prompt/shell/laptop-shell.ts';
import type { ShellPane } from '../../prompt/shell/shell-pane.ts';
import type { Editors } from '../../prompt/text-editor/editors.ts';
import type { ExamStore } from '../../saving/exam/exam-store.ts';
import { isContinuedBy } from '../../saving/exam/sitting-file.ts';
import { returnToList } from '../course/list-state.ts';
import { learningWords } from '../lesson/words/learning-words.ts';
import type { Workspaces } from '../workspaces/workspaces.ts';
import type { ExamChannel } from './exam.machine.ts';
import type { ExamRun } from './exam-run.ts';
import { withExamCommand } from './exam-shell.ts';
import type { ExamState, ExamView } from './exam-view.ts';
import { describeExamNotice } from './sentences.ts';
import { examWords } from './words.ts';

export interface ExamOptions {
  readonly exams?: ExamStore | undefined;
  /** @returns a function that begins a practice exam, or without a plan opens the saved one */
  readonly loadExam?: () => Promise<(plan: ExamPlan | undefined) => ExamRun | undefined>;
  /** The editors that the shells open. */
  readonly editors?: Editors | undefined;
}

export class OpenExam {
  readonly #tutor: ExamChannel;
  readonly #options: ExamOptions;
  readonly #workspaces: Workspaces;
  #run: ExamRun | undefined;
  readonly #shells = new Map<number, ShellPane>();
  #shell: ShellPane | undefined;
  #shownSeconds = 0;
  readonly #lastView = memoizeLast<ExamView>();

  constructor(tutor: ExamChannel, options: ExamOptions, workspaces: Workspaces) {
    this.#tutor = tutor;
    this.#options = options;
    this.#workspaces = workspaces;
  }

  /** Undefined before an exam begins and after its result is closed. */
  get run(): ExamRun | undefined {
    return this.#run;
  }

  /** The shell of the open task. */
  get shell(): ShellPane | undefined {
    return this.#shell;
  }

  get #words() {
    return examWords[this.#tutor.state.language];
  }

  /** @returns the same object for the same state; undefined before an exam begins and after its result is closed */
  viewOf({ marks, page, phase }: ExamState): ExamView | undefined {
    const run = this.#run;
    if (!run) return undefined;
    return this.#lastView([marks, page, phase, run], () => {
      const tasks = run.tasks.map(({ task, weight }, index) => {
        const { isBegun = false, isFlagged = false } = marks[index] ?? {};
        return { task, weight, isBegun, isFlagged };
      });
      return {
        tasks,
        skills: run.skills,
        openTask: phase === 'working' ? tasks[page] : undefined,
        leftMs: () => run.leftMs(),
        gradedCount: () => run.gradedCount,
        contextOf: (index) => run.contextOf(index),
        result: (language) => (phase === 'result' ? run.result(language) : undefined),
      };
    });
  }

  /**
   * Shows the page before an exam, or the last result if it was not closed.
   * @param mayContinue  an unfinished exam continues at once, if the plan asks for nothing else
   */
  show(mayContinue = false): void {
    const tutor = this.#tutor;
    const last = this.#options.exams?.refresh();
    tutor.send({ type: 'screen.opened', screen: this.#run ? 'examResult' : 'examStart' });
    if (mayContinue && last && isContinuedBy(last, tutor.state.exam.plan)) tutor.send({ type: 'exam.reopened' });
  }

  async prepare(): Promise<void> {
    const tutor = this.#tutor;
    const { plan } = tutor.state.exam;
    const run = await this.#load('preparing');
    if (run && run.tasks.length > 0) {
      this.#run = run;
      tutor.send({ type: 'exam.prepared', taskCount: run.tasks.length });
      if (plan.domain !== undefined && run.tasks.length < plan.tasks)
        tutor.say(this.#words.onlyTasks(run.tasks.length));
      return;
    }
    tutor.send({ type: 'exam.cancelled' });
    if (run) tutor.say(learningWords[tutor.state.language].noLessonsFor(plan.certificate));
  }

  async restore(): Promise<void> {
    const tutor = this.#tutor;
    const run = await this.#load('restoring');
    if (!run) return tutor.send({ type: 'exam.cancelled' });
    this.#run = run;
    const { isHandedIn, sitting } = run.saver;
    const plan = { certificate: sitting.certificate, domain: sitting.domain, tasks: sitting.tasks.length };
    const marks = sitting.tasks.map(({ isBegun, isFlagged }) => ({ isBegun, isFlagged }));
    tutor.send({ type: 'exam.restored', saved: { plan, marks, page: sitting.openIndex }, isHandedIn });
    if (!isHandedIn) tutor.say(this.#words.continued);
  }

  /** @returns undefined if the learner has left the page while the code was loading; no file has changed then */
  async #load(phase: 'preparing' | 'restoring'): Promise<ExamRun | undefined> {
    const tutor = this.#tutor;
    try {
      const open = await this.#options.loadExam?.();
      if (tutor.model().screen !== 'examStart' || tutor.state.exam.phase !== phase) return undefined;
      return open?.(phase === 'preparing' ? tutor.state.exam.plan : undefined);
    } catch (error) {
      tutor.fail(error);
      return undefined;
    }
  }

  /** Also tells the learner what has happened to the exam's files. */
  saveIfDue(): void {
    const [tutor, saver] = [this.#tutor, this.#run?.saver];
    this.#copyMarks();
    saver?.saveIfDue();
    if (saver?.isTaken && tutor.state.exam.phase === 'working') {
      this.#closeShells();
      tutor.send({ type: 'exam.taken' });
      tutor.say(this.#words.taken);
    }
    for (const notice of this.#options.exams?.notices.splice(0) ?? [])
      tutor.say(describeExamNotice(notice, tutor.state.language));
  }

  /** Saves the exam. @returns undefined unless its clock runs */
  warningBeforeQuit(how: string): string | undefined {
    if (this.#tutor.state.exam.phase !== 'working') return undefined;
    const { quitAgain, quitUnsaved } = this.#words;
    this.#copyMarks();
    return this.#run?.saver.save() ? quitUnsaved(how) : quitAgain(how);
  }

  /** The statechart has the flags and the open task, and the sitting is what gets saved. */
  #copyMarks(): void {
    const { marks, page, phase } = this.#tutor.state.exam;
    const sitting = this.#run?.saver.sitting;
    if (!sitting || phase !== 'working') return;
    sitting.openIndex = page;
    for (const [index, task] of sitting.tasks.entries()) task.isFlagged = marks[index]?.isFlagged === true;
  }

  openTask(): void {
    const tutor = this.#tutor;
    const { exam } = tutor.state;
    const opening = this.#run?.open(exam.page);
    if (!opening) return;
    opening.then(tutor.onChange, (error) => tutor.fail(error));
    const onCommand = () => this.#run?.saver.noticeCommand();
    const laptop = () => laptopShell(async () => (await opening).shell());
    const before = this.#shell;
    this.#shell =
      this.#shells.get(exam.page) ?? this.#workspaces.openShell(withExamCommand(laptop(), tutor, onCommand), []);
    this.#shells.set(exam.page, this.#shell);
    before?.leave(this.#shell);
    if (tutor.model().screen === 'examStart') tutor.send({ type: 'screen.opened', screen: 'exam' });
  }

  async grade(): Promise<void> {
    const [tutor, run] = [this.#tutor, this.#run];
    this.#closeShells();
    tutor.send({ type: 'screen.opened', screen: 'examResult' });
    tutor.send({ type: 'inputLine.closed' });
    await run?.grade(tutor.onChange).catch((error) => tutor.fail(error));
    if (run === this.#run) tutor.send({ type: 'exam.graded' });
    tutor.onChange();
  }

  #closeShells(): void {
    this.#options.editors?.closeOutside();
    this.#shell?.leave();
    this.#shell = undefined;
    this.#shells.clear();
  }

  discard(): void {
    this.#options.exams?.refresh();
    this.#run = undefined;
    returnToList(this.#tutor);
  }

  /** Lets real time pass in the exam and in the cluster of the open task. */
  pass(elapsedMs: number, budgetMs: number): void {
    const tutor = this.#tutor;
    if (!this.#run) return;
    this.#run.clusterOf(tutor.state.exam.page)?.pass(elapsedMs, budgetMs);
    const seconds = Math.ceil(this.#run.leftMs() / 1_000);
    if (seconds === 0) {
      tutor.send({ type: 'exam.timedOut' });
      tutor.say(this.#words.timeIsUp);
    }
    if (seconds !== this.#shownSeconds) tutor.onChange();
    this.#shownSeconds = seconds;
  }
}
