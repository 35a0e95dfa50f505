/** Commands that quit, or throw unfinished work away. They ask the exam, the talk and the progress what would be lost. */
import { folderOf } from '../../../../platform/path.ts';
import { shownAs } from '../../core/tutor-words.ts';
import { isGraded } from '../../saving/exam/sitting-file.ts';
import type { Tutor } from '../tutor.ts';

export function quitCommands(tutor: Tutor) {
  return {
    /** The word and Ctrl-Q quit at once, unless that interrupts a talk or an exam; a key that may be a slip asks first. */
    quit(how: string) {
      const { present, quitAgain, quitUnsaved } = tutor.text();
      const usualWarning = tutor.options.lessons.saveProgress() ? quitAgain : quitUnsaved;
      const warning = tutor.options.talk ? present.quitAgain : tutor.exam.warningBeforeQuit(shownAs(how));
      const isSlip = ['q', 'ctrl+c', 'ctrl+d'].includes(how);
      if ((warning === undefined && !isSlip) || tutor.confirms('quit', warning ?? usualWarning(shownAs(how))))
        tutor.options.onQuit(0);
    },
    /** Throws away an unfinished exam or an interrupted talk. It has its own key, because Enter is easily pressed twice. */
    discard() {
      if (tutor.model().screen === 'examStart') replaceExam(tutor);
      else discardTalk(tutor).catch((error) => tutor.fail(error));
    },
  };
}

function replaceExam(tutor: Tutor): void {
  const last = tutor.options.exams?.refresh();
  if (!last || isGraded(last) || tutor.confirms('discard', tutor.text().exam.askToDiscard))
    tutor.send({ type: 'exam.started' });
}

async function discardTalk(tutor: Tutor): Promise<void> {
  const { forgetTalk, recentTalk } = await import('../../modes/talk/player/saved-talk.ts');
  const { askToDiscard, discarded, noneInterrupted } = tutor.text().present;
  const [{ files }, directory] = [tutor.options.platform, folderOf(tutor.options.progressPath)];
  if (!recentTalk(files, directory, Date.now())) return tutor.say(noneInterrupted);
  if (!tutor.confirms('discard', askToDiscard)) return;
  forgetTalk(files, directory);
  tutor.say(discarded);
}
