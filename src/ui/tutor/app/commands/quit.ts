/** Commands that quit, or throw unfinished work away. They ask the exam, the talk and the progress what would be lost. */

import { folderOf } from '../../../../platform/path.ts';
import { shownAs } from '../../core/tutor-words.ts';
import type { OpenExam } from '../../modes/exam/open-exam.ts';
import type { Sandbox } from '../../modes/sandbox/sandbox.ts';
import { isGraded } from '../../saving/exam/sitting-file.ts';
import type { TutorOptions } from '../options.ts';
import type { AppChannel } from '../views/view-model.ts';

export function quitCommands(tutor: AppChannel, options: () => TutorOptions, exam: OpenExam, sandbox: Sandbox) {
  /** @param isStored  false if a browser could not store what was saved */
  const quitOrAsk = (how: string, hasSavedClusters: boolean, isStored: boolean) => {
    const { present, quitAgain, quitUnsaved, quitUnsavedCluster, quitUnstored } = tutor.model().text;
    const { lessons, onQuit, talk } = options();
    const key = shownAs(how);
    const usualWarning = lessons.saveProgress() ? quitAgain : quitUnsaved;
    const loss = !isStored ? quitUnstored(key) : hasSavedClusters ? undefined : quitUnsavedCluster(key);
    const warning = talk ? present.quitAgain : (exam.warningBeforeQuit(key) ?? loss);
    const isSlip = ['q', 'ctrl+c', 'ctrl+d'].includes(how);
    if ((warning === undefined && !isSlip) || tutor.confirms('quit', warning ?? usualWarning(key))) onQuit(0);
  };
  return {
    /** The word and Ctrl-Q quit at once, unless that interrupts a talk or an exam, or loses a cluster; a key that may be a slip asks first. */
    quit(how: string) {
      const { lessons, platform } = options();
      const hasSavedClusters = ![lessons.keep(), sandbox.keep()].some(Boolean);
      const storing = platform.files.flush?.();
      if (storing) storing.then((isStored) => quitOrAsk(how, hasSavedClusters, isStored)).catch(tutor.onBug);
      else quitOrAsk(how, hasSavedClusters, true);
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
