/** Commands of the practice exam, and the effects that its statechart asks for. */

import { curricula } from '../../../../lessons/exam/certificates.ts';
import { EXAMS, type ExamPlan, MAX_TASKS, usualTasksOf } from '../../../../lessons/exam/plan.ts';
import { shownAs } from '../../core/tutor-words.ts';
import type { ExamStore } from '../../saving/exam/exam-store.ts';
import { isGraded, planToContinue } from '../../saving/exam/sitting-file.ts';
import type { Workspaces } from '../workspaces/workspaces.ts';
import type { ExamChannel } from './exam.machine.ts';
import type { OpenExam } from './open-exam.ts';
import { reviewTexts } from './sentences.ts';
import { endWarning } from './typed-commands.ts';
import { examWords } from './words.ts';

export function examCommands(tutor: ExamChannel, open: OpenExam, exams: ExamStore | undefined, workspaces: Workspaces) {
  const words = () => examWords[tutor.state.language];
  const exam = () => tutor.state.exam;
  const replan = (change: Partial<ExamPlan>) =>
    tutor.send({ type: 'exam.planned', plan: { ...exam().plan, ...change } });
  /** A number of tasks that the learner has not changed follows the kind of exam. */
  const choose = (certificate: ExamPlan['certificate'], domain?: string) => {
    const { plan } = exam();
    replan({
      certificate,
      domain,
      tasks: plan.tasks === usualTasksOf(plan.domain) ? usualTasksOf(domain) : plan.tasks,
    });
  };
  const unfinished = () => {
    const last = exams?.refresh();
    return last && !isGraded(last) ? last : undefined;
  };
  return {
    exam(_how: string, name: string) {
      const certificate = EXAMS.find((each) => each === name);
      const last = unfinished();
      if (last && (certificate ?? last.certificate) === last.certificate)
        tutor.send({ type: 'exam.planned', plan: planToContinue(last) });
      else if (certificate)
        choose(certificate, certificate === exam().plan.certificate ? exam().plan.domain : undefined);
      open.show(certificate !== undefined);
    },
    examOther: () => choose(EXAMS.find((name) => name !== exam().plan.certificate) ?? 'CKA'),
    /** @param word  of a domain, or `all`. A key gives none, and chooses the next domain */
    examDomain(_how: string, word: string) {
      const { certificate, domain = '' } = exam().plan;
      const domains = curricula[certificate].map(({ words: [first] }) => first);
      choose(certificate, word ? domains.find((each) => each === word) : domains[domains.indexOf(domain) + 1]);
    },
    examLonger: () => replan({ tasks: Math.min(MAX_TASKS, exam().plan.tasks + 1) }),
    examShorter: () => replan({ tasks: Math.max(1, exam().plan.tasks - 1) }),
    /** An unfinished exam continues, whatever the plan says. Only `discard` replaces it. */
    examBegin: () => tutor.send({ type: unfinished() ? 'exam.reopened' : 'exam.started' }),
    examLast() {
      if (exams?.refresh()) tutor.send({ type: 'exam.reopened' });
      else tutor.say(words().noneSaved);
    },
    examNext: () => tutor.send({ type: 'exam.turned', page: exam().page + 1 }),
    examPrevious: () => tutor.send({ type: 'exam.turned', page: exam().page - 1 }),
    examFlag: () => tutor.send({ type: 'exam.flagged' }),
    examEnd(key: string) {
      const warning = endWarning(tutor.model().exam?.tasks ?? [], shownAs(key), words());
      if (tutor.confirms('examEnd', warning)) tutor.send({ type: 'exam.handedIn' });
    },
    examReview() {
      const { exam: view, isLoading, state } = tutor.model();
      const graded = view?.result(state.language)?.tasks[exam().page - 1];
      const sat = open.run?.tasks[exam().page - 1];
      if (isLoading) return;
      if (!graded || !sat) return tutor.say(words().chooseTask);
      const wereMet = graded.parts.map(({ isMet }) => isMet);
      const request = { sat, isBegun: graded.isBegun, wereMet, words: reviewTexts(sat, graded.task) };
      const { page } = exam();
      const isWanted = () => tutor.model().screen === 'examResult' && exam().page === page;
      void tutor.load(workspaces.loadReview(request, isWanted), words().preparing);
    },
    endReview: () => workspaces.leave(),
    examRepeat() {
      const task = tutor.model().exam?.result(tutor.state.language)?.tasks[exam().page - 1];
      if (task) tutor.begin(task.lesson);
      else tutor.say(words().chooseTask);
    },
    examClose(key: string) {
      const problem = open.run?.saver.save();
      if (!problem || tutor.confirms('examClose', words().closeAgain(shownAs(key))))
        tutor.send({ type: 'exam.closed' });
    },

    examPrepare: () => void open.prepare(),
    examRestore: () => void open.restore(),
    examOpenTask: () => open.openTask(),
    examGrade: () => void open.grade(),
    examDiscard: () => open.discard(),
  };
}
