/** What a medium calls to start the tutor: it opens the first screen, and starts the clock or a talk. */

import { prepareAhead } from '../modes/home/lessons-ahead.ts';
import type { Talk } from '../modes/talk/talk.ts';
import { startMainLoop } from './main-loop.ts';
import type { Tutor } from './tutor.ts';

/** @returns a function that stops the clock */
export function startClock(tutor: Tutor): () => void {
  const stopLoop = startMainLoop(tutor, {
    exam: tutor.exam,
    workspaces: tutor.workspaces,
    lessons: () => tutor.options.lessons,
    sandbox: tutor.sandbox,
    takeSavingNews: () => tutor.takeSavingNews(),
    hidesCluster: () => tutor.view.hidesCluster?.(tutor.model()) === true,
    onSecond: () => tutor.noteSecond(),
  });
  const stopPreparing = prepareAhead(tutor, tutor.options.lessons, tutor.options.talk?.lessons);
  return () => {
    stopLoop();
    stopPreparing();
  };
}

/** Opens what the command line or the link named. */
export function openFirstScreen(tutor: Tutor): void {
  const { exam, isSandbox, lessonId, linkedStep, message, sharedMark, talk } = tutor.options;
  if (exam) {
    tutor.send({ type: 'exam.planned', plan: exam });
    tutor.exam.show(true);
  }
  if (talk) tutor.send({ type: 'talk.requested', cover: talk.firstSlide ?? 'black' });
  if (isSandbox) tutor.begin(undefined);
  if (message !== '') tutor.say(message);
  if (lessonId === undefined) return;
  if (linkedStep !== undefined) void tutor.workspaces.loadLesson(lessonId, undefined, linkedStep);
  else
    tutor.begin(lessonId === 'next' ? tutor.model().allLessons.find(({ isNext }) => isNext)?.id : lessonId, sharedMark);
}

/** Loads the code of a talk, and starts the talk. */
export async function startTalk(tutor: Tutor, talk: Talk): Promise<void> {
  const { present } = await import('../modes/talk/presenter.ts');
  const { lessons, platform } = tutor.options;
  present(tutor, talk, {
    platform,
    workspaces: tutor.workspaces,
    nextIncident: () => lessons.nextIncident(1),
    actor: () => tutor.talk,
    overflow: () => tutor.view.overflow?.(tutor.model()),
  });
}
