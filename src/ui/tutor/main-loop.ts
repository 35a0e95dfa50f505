/** Starts a session: opens its first screen, lets real time pass in the cluster on screen, and checks the goals. */

import { areLazyFilesLoaded, loadLazyFiles } from '../../platform/lazy-files.ts';
import { prepareAhead } from './lessons/lessons-ahead.ts';
import type { Talk } from './present/talk.ts';
import { describeNotice } from './saving/progress-notices.ts';
import type { Session } from './session.ts';

/** The cluster runs every `passEveryMs` for at most `passBudgetMs`; the rest of the time is for keys and drawing. */
export const passEveryMs = 50;
export const passBudgetMs = 15;
/** How often the tutor tries again to save progress that it could not save. */
const saveAgainEveryMs = 3_000;

/** @returns a function that stops the clock */
export function startClock(session: Session): () => void {
  let passedAt = performance.now();
  let savedAt = passedAt;
  let seen = -1;
  const clock = setInterval(() => {
    const now = performance.now();
    const { isLoading, screen } = session.scene();
    if (now - savedAt > saveAgainEveryMs) {
      savedAt = now;
      session.options.lessons.saveProgress?.();
    }
    if (!isLoading) sayNews(session);
    // The first screen is shown before most programs are loaded. Time begins when they are.
    if (!areLazyFilesLoaded()) {
      if (!isLoading) loadLazyFiles().catch(session.options.onBug);
      return;
    }
    // While a lesson is being opened, the cluster on the screen stands still, so that the new one boots as fast as possible.
    // After a suspend (Ctrl-Z, a sleeping laptop), do not catch up.
    const running = screen === 'exam' ? session.exam : session.cluster;
    if (!isLoading && !session.view.hidesCluster?.(session.scene()))
      running.pass(Math.min(now - passedAt, 4 * passEveryMs), passBudgetMs);
    passedAt = now;
    session.run
      ?.observe()
      .then((hasChanged) => hasChanged && session.view.onChange())
      .catch(session.options.onBug);
    // Shell commands can also change the cluster between two ticks.
    if (session.cluster.revision !== seen) session.view.onChange();
    seen = session.cluster.revision;
  }, passEveryMs);
  const stopPreparing = prepareAhead(session);
  return () => {
    clearInterval(clock);
    stopPreparing();
  };
}

function sayNews(session: Session): void {
  for (const sentence of session.takeCopies()) session.say(sentence);
  for (const notice of session.options.lessons.takeNotices?.() ?? [])
    session.say(describeNotice(notice, session.text()));
}

/** Opens what the command line or the link named. */
export function openFirstScreen(session: Session): void {
  const { exam, isSandbox, lessonId, message, talk } = session.options;
  if (exam) {
    session.move({ exam: { ...session.state.exam, plan: exam } });
    session.exam.show();
  }
  if (talk) session.send({ type: 'stage.change', stage: { cover: talk.firstSlide ?? 'black' } });
  if (isSandbox) session.begin(undefined);
  if (message !== '') session.say(message);
  if (lessonId !== undefined)
    session.begin(lessonId === 'next' ? session.scene().allLessons.find(({ isNext }) => isNext)?.id : lessonId);
}

/** Loads the presenter, and lets it type and wait. */
export async function startTalk(session: Session, talk: Talk): Promise<void> {
  const [{ present }, { tickMs }] = await Promise.all([
    import('./present/talk.ts'),
    import('./present/presenter.ts'),
    loadLazyFiles(),
  ]);
  const presenter = present(session, talk);
  session.presenter = presenter;
  setInterval(() => presenter.tick() && session.view.onChange(), tickMs);
}
