/** Commands that quit, or throw unfinished work away. They ask the exam, the talk and the progress what would be lost. */

import { folderOf } from '../../../../platform/path.ts';
import { shownAs } from '../../core/tutor-words.ts';
import type { OpenExam } from '../../modes/exam/open-exam.ts';
import { isGraded } from '../../saving/exam/sitting-file.ts';
import type { TutorOptions } from '../options.ts';
import type { AppChannel } from '../views/view-model.ts';

export function quitCommands(tutor: AppChannel, options: () => TutorOptions, exam: OpenExam) {
  return {
    /** The word and Ctrl-Q quit at once, unless that interrupts a talk or an exam; a key that may be a slip asks first. */
    quit(how: string) {
      const { present, quitAgain, quitUnsaved } = tutor.model().text;
      const usualWarning = options().lessons.saveProgress() ? quitAgain : quitUnsaved;
      const warning = options().talk ? present.quitAgain : exam.warningBeforeQuit(shownAs(how));
      const isSlip = ['q', 'ctrl+c', 'ctrl+d'].includes(how);
      if ((warning === undefined && !isSlip) || tutor.confirms('quit', warning ?? usualWarning(shownAs(how))))
        options().onQuit(0);
    },
    /** Throws away an unfinished exam or an interrupted talk. It has its own key, because Enter is easily pressed twice. */
    discard() {
      if (tutor.model().screen === 'examStart') replaceExam(tutor, options());
      else discardTalk(tutor, options()).catch((error) => tutor.fail(error));
    },
  };
}

function replaceExam(tutor: AppChannel, { exams }: TutorOptions): void {
  const last = exams?.refresh();
  if (!last || isGraded(last) || tutor.confirms('discard', tutor.model().text.exam.askToDiscard))
    tutor.send({ type: 'exam.started' });
}

async function discardTalk(tutor: AppChannel, { platform, progressPath }: TutorOptions): Promise<void> {
  const { forgetTalk, recentTalk } = await import('../../modes/talk/player/saved-talk.ts');
  const { askToDiscard, discarded, noneInterrupted } = tutor.model().text.present;
  const [{ files }, directory] = [platform, folderOf(progressPath)];
  if (!recentTalk(files, directory, Date.now())) return tutor.say(noneInterrupted);
  if (!tutor.confirms('discard', askToDiscard)) return;
  forgetTalk(files, directory);
  tutor.say(discarded);
}
