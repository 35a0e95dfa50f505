/** Commands of the practice exam. */
import { endQuestion } from '../exam/exam-commands.ts';
import type { Tutor } from '../tutor.ts';
import { shownAs } from '../words.ts';

export function examCommands(tutor: Tutor) {
  const { exam } = tutor;
  const place = () => tutor.state.exam;
  return {
    exam: () => exam.show(),
    examBegin: () => exam.begin(),
    examNext: () => exam.turnTo(place().page + 1),
    examPrevious: () => exam.turnTo(place().page - 1),
    examFlag: () => exam.run?.toggleFlag(place().page),
    examEnd(key: string) {
      if (tutor.confirms('examEnd', endQuestion(exam.run?.tasks ?? [], shownAs(key), tutor.text()))) exam.end();
    },
    examRepeat() {
      const task = exam.run?.result(tutor.state.language)?.tasks[place().page - 1];
      if (task) tutor.begin(task.lesson);
      else tutor.say(tutor.text().exam.chooseTask);
    },
    examClose(key: string) {
      if (!exam.run || tutor.confirms('examClose', tutor.text().exam.closeAgain(shownAs(key)))) exam.close();
    },
  };
}
