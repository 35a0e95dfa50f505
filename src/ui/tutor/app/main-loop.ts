/** Starts the tutor: opens its first screen, lets real time pass in the cluster on screen, and checks the goals. */

import { prepareAhead } from '../modes/home/lessons-ahead.ts';
import type { Talk } from '../modes/talk/talk.ts';
import { describeNotice } from '../saving/progress/progress-notices.ts';
import type { Tutor } from './tutor.ts';

/** The cluster runs every `passEveryMs` for at most `passBudgetMs`; the rest of the time is for keys and drawing. */
export const passEveryMs = 50;
export const passBudgetMs = 15;
/** How often the tutor tries again to save progress that it could not save. */
const saveAgainEveryMs = 3_000;

/** @returns a function that stops the clock */
export function startClock(tutor: Tutor): () => void {
  let passedAt = performance.now();
  let savedAt = passedAt;
  let seen = -1;
  const clock = setInterval(() => {
    const now = performance.now();
    const { isLoading, policy } = tutor.model();
    if (now - savedAt > saveAgainEveryMs) {
      savedAt = now;
      tutor.options.lessons.saveProgress?.();
    }
    tutor.exam.saveIfDue();
    if (!isLoading) sayNews(tutor);
    tutor.workspaces.replaceIfRefused();
    // While a lesson is being opened, the cluster on the screen stands still, so that the new one boots as fast as possible.
    // After a suspend (Ctrl-Z, a sleeping laptop), do not catch up.
    const running = policy.clock === 'countdown' ? tutor.exam : tutor.cluster;
    if (!isLoading && !tutor.view.hidesCluster?.(tutor.model()))
      running.pass(Math.min(now - passedAt, 4 * passEveryMs), passBudgetMs);
    passedAt = now;
    tutor.run?.tick(tutor.onChange).catch(tutor.onBug);
    // Shell commands can also change the cluster between two ticks, and a real program has news while the cluster is paused.
    const revision = tutor.cluster.revision + (tutor.project?.revision ?? 0);
    if (revision !== seen) tutor.view.onChange();
    seen = revision;
  }, passEveryMs);
  const stopPreparing = prepareAhead(tutor, tutor.options.lessons, tutor.options.talk?.lessons);
  return () => {
    clearInterval(clock);
    stopPreparing();
  };
}

function sayNews(tutor: Tutor): void {
  for (const sentence of tutor.takeCopies()) tutor.say(sentence);
  for (const notice of tutor.options.lessons.takeNotices?.() ?? [])
    tutor.say(describeNotice(notice, tutor.state.language));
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
    nextIncident: () => lessons.nextIncident?.(1),
    actor: () => tutor.talk,
    overflow: () => tutor.view.overflow?.(tutor.model()),
  });
}
