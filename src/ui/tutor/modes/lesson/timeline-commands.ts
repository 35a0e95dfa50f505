/** The effects that switch between the clusters of a lesson's timeline. The shell, its output and its place stay. */
import type { Continuation } from '../../../../lessons/run/lesson-play.ts';
import { fileList } from '../../../../shell/laptop/text/name-list.ts';
import type { Channel } from '../../core/channel.ts';
import type { ShellPane } from '../../prompt/shell/shell-pane.ts';
import type { LessonRun } from './open/open-lesson.ts';
import type { LessonModel } from './step.ts';
import { learningWords } from './words/learning-words.ts';

type Tutor = Pick<Channel<LessonModel>, 'load' | 'model' | 'refresh' | 'say' | 'state'>;

/** Opens the next step, in the cluster that it speaks of. */
export function goOnVerified(tutor: Tutor, run: LessonRun, shell: ShellPane | undefined, open: () => void): void {
  if (tutor.model().isLoading) return;
  if (run.timeline.experiment) returnToLesson(tutor, run, shell);
  const preparing = run.prepareNext();
  if (!preparing) {
    open();
    return;
  }
  shell?.interrupt();
  const opening = preparing.then((continuation) => {
    open();
    if (!continuation) return;
    // A step opens without the remarks of the one before, so it must be open before the notice comes.
    tutor.refresh();
    sayWithCopies(tutor, continuation.after, continuation.copies);
  });
  void tutor.load(opening, '');
}

export function returnToLesson(tutor: Tutor, run: LessonRun, shell: ShellPane | undefined): void {
  const isOwn = run.timeline.experiment?.premise === undefined;
  shell?.interrupt();
  const copies = run.timeline.showOpenStep();
  if (isOwn) sayWithCopies(tutor, 'experiment', copies);
}

function sayWithCopies(tutor: Tutor, after: Continuation['after'] | 'experiment', copies: readonly string[]): void {
  const { language } = tutor.state;
  const words = learningWords[language].timeline;
  tutor.say(
    copies.length > 0 ? `${words.after[after]} ${words.copies(fileList(copies, language))}` : words.after[after],
  );
}
