/** Commands of the practice exam, and the effects that its statechart asks for. */

import { EXAMS, type ExamPlan, MAX_TASKS } from '../../../../lessons/exam/plan.ts';
import { textFor } from '../../app/text/text.ts';
import type { Tutor } from '../../app/tutor.ts';
import { shownAs } from '../../core/tutor-words.ts';
import { isGraded, planToContinue } from '../../saving/exam/sitting-file.ts';
import { endWarning, reviewWords } from './typed-commands.ts';

export function examCommands(tutor: Tutor) {
  const exam = () => tutor.state.exam;
  const replan = (change: Partial<ExamPlan>) =>
    tutor.send({ type: 'exam.planned', plan: { ...exam().plan, ...change } });
  const unfinished = () => {
    const last = tutor.options.exams?.refresh();
    return last && !isGraded(last) ? last : undefined;
  };
  return {
    exam(_how: string, name: string) {
      const certificate = EXAMS.find((each) => each === name);
      const last = unfinished();
      if (last && (certificate ?? last.certificate) === last.certificate)
        tutor.send({ type: 'exam.planned', plan: planToContinue(last) });
      else if (certificate) replan({ certificate });
      tutor.exam.show(certificate !== undefined);
    },
    examOther: () => replan({ certificate: EXAMS.find((name) => name !== exam().plan.certificate) ?? 'CKA' }),
    examLonger: () => replan({ tasks: Math.min(MAX_TASKS, exam().plan.tasks + 1) }),
    examShorter: () => replan({ tasks: Math.max(1, exam().plan.tasks - 1) }),
    /** An unfinished exam continues, whatever the plan says. Only `discard` replaces it. */
    examBegin: () => tutor.send({ type: unfinished() ? 'exam.reopened' : 'exam.started' }),
    examLast() {
      if (tutor.options.exams?.refresh()) tutor.send({ type: 'exam.reopened' });
      else tutor.say(tutor.text().exam.noneSaved);
    },
    examNext: () => tutor.send({ type: 'exam.turned', page: exam().page + 1 }),
    examPrevious: () => tutor.send({ type: 'exam.turned', page: exam().page - 1 }),
    examFlag: () => tutor.send({ type: 'exam.flagged' }),
    examEnd(key: string) {
      const warning = endWarning(tutor.model().exam?.tasks ?? [], shownAs(key), tutor.text());
      if (tutor.confirms('examEnd', warning)) tutor.send({ type: 'exam.handedIn' });
    },
    examReview() {
      const { exam: view, isLoading, state, text } = tutor.model();
      const graded = view?.result(state.language)?.tasks[exam().page - 1];
      const sat = tutor.exam.run?.tasks[exam().page - 1];
      if (isLoading) return;
      if (!graded || !sat) return tutor.say(text.exam.chooseTask);
      const wereMet = graded.parts.map(({ isMet }) => isMet);
      const shellSettings = tutor.exam.run?.saver.sitting.shared.script();
      const words = reviewWords(sat, graded.task, textFor);
      const request = { sat, isBegun: graded.isBegun, shellSettings, wereMet, words };
      void tutor.load(tutor.workspaces.loadReview(request), text.exam.preparing);
    },
    endReview: () => tutor.workspaces.leave(),
    examRepeat() {
      const task = tutor.model().exam?.result(tutor.state.language)?.tasks[exam().page - 1];
      if (task) tutor.begin(task.lesson);
      else tutor.say(tutor.text().exam.chooseTask);
    },
    examClose(key: string) {
      const problem = tutor.exam.run?.saver.save();
      if (!problem || tutor.confirms('examClose', tutor.text().exam.closeAgain(shownAs(key))))
        tutor.send({ type: 'exam.closed' });
    },

    examPrepare: () => void tutor.exam.prepare(),
    examRestore: () => void tutor.exam.restore(),
    examOpenTask: () => tutor.exam.openTask(),
    examGrade: () => void tutor.exam.grade(),
    examDiscard: () => tutor.exam.discard(),
  };
}
