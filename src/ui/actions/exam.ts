/** Keys of the practice exam. */
import { EXAMS, MOST_TASKS } from '../../lessons/exam-plan.ts';
import type { Session } from '../../tutor/session.ts';
import { shownAs } from '../input/keymap.ts';
import { endQuestion } from '../parts/exam-pages.ts';

export function examActions(session: Session) {
  const { exam, state } = session;
  const countBy = (step: 1 | -1) => {
    const { plan } = state.exam;
    state.exam.plan = { ...plan, tasks: Math.max(1, Math.min(MOST_TASKS, plan.tasks + step)) };
  };
  return {
    exam: () => exam.show(),
    examBegin: () => exam.begin(),
    examOther() {
      const { plan } = state.exam;
      state.exam.plan = { ...plan, certificate: EXAMS.find((name) => name !== plan.certificate) ?? plan.certificate };
    },
    examLonger: () => countBy(1),
    examShorter: () => countBy(-1),
    examNext: () => exam.turnTo(state.exam.page + 1),
    examPrevious: () => exam.turnTo(state.exam.page - 1),
    examFlag: () => exam.run?.toggleFlag(state.exam.page),
    examEnd(key: string) {
      if (session.confirms('examEnd', endQuestion(exam.run?.tasks ?? [], shownAs(key), session.text()))) exam.end();
    },
    examRepeat() {
      const task = exam.run?.result(state.language)?.tasks[state.exam.page - 1];
      if (task) session.begin(task.lesson);
      else session.say(session.text().exam.chooseTask);
    },
    examClose(key: string) {
      if (!exam.run || session.confirms('examClose', session.text().exam.closeAgain(shownAs(key)))) exam.close();
    },
  };
}
