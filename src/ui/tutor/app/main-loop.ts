/** Lets real time pass in the cluster on screen, and gives the watchers of the open lesson their ticks. */

import type { Channel } from '../core/channel.ts';
import type { OpenExam } from '../modes/exam/open-exam.ts';
import type { Sandbox } from '../modes/sandbox/sandbox.ts';
import type { LessonProvider } from '../modes/workspaces/lesson-provider.ts';
import type { Workspaces } from '../modes/workspaces/workspaces.ts';
import { saveAgainMs } from '../saving/clusters/save-pace.ts';
import { describeNotice } from '../saving/progress/progress-notices.ts';

/** The cluster runs every `passEveryMs` for at most `passBudgetMs`; the rest of the time is for keys and drawing. */
export const passEveryMs = 50;
export const passBudgetMs = 15;

interface LoopParts {
  readonly exam: OpenExam;
  readonly workspaces: Workspaces;
  readonly lessons: () => LessonProvider;
  readonly sandbox: Pick<Sandbox, 'place' | 'saveIfDue'>;
  /** @returns a sentence for each cluster that was not saved as usual since the last call */
  readonly takeSavingNews: () => readonly string[];
  readonly hidesCluster: () => boolean;
  /** Called when the cluster has reached another second, and has no other news. */
  readonly onSecond: () => void;
}

/** @returns a function that stops it */
export function startMainLoop(
  tutor: Channel,
  { exam, hidesCluster, lessons, onSecond, sandbox, takeSavingNews, workspaces }: LoopParts,
): () => void {
  const sayNews = () => {
    for (const sentence of takeSavingNews()) tutor.say(sentence);
    for (const notice of lessons().takeNotices()) tutor.say(describeNotice(notice, tutor.state.language));
  };
  let passedAt = performance.now();
  let savedAt = passedAt;
  let seen = { revision: '', second: 0 };
  const clock = setInterval(() => {
    const now = performance.now();
    const { isLoading, policy } = tutor.model();
    if (now - savedAt > saveAgainMs) {
      savedAt = now;
      lessons().saveProgress();
    }
    exam.saveIfDue();
    sandbox.saveIfDue(!workspaces.open?.run && workspaces.open?.shell.terminal.isBusy === true);
    if (!isLoading) sayNews();
    workspaces.replaceIfRefused();
    // While a lesson is being opened, the cluster on the screen stands still, so that the new one boots as fast as possible.
    // After a suspend (Ctrl-Z, a sleeping laptop), do not catch up.
    const running = policy.clock === 'countdown' ? exam : tutor.cluster;
    if (!isLoading && !hidesCluster()) running.pass(Math.min(now - passedAt, 4 * passEveryMs), passBudgetMs);
    passedAt = now;
    const { run } = workspaces.open ?? {};
    run?.tick(tutor.onChange).catch(tutor.onBug);
    // Shell commands can also change the cluster between two ticks, and a real program has news while the cluster is paused.
    // The page's address names the sandbox's file, which a paused cluster gets without any other change.
    const revision = [tutor.cluster.revision, run?.extension?.revision, sandbox.place.path].join();
    const { second } = tutor.cluster;
    if (revision !== seen.revision) tutor.onChange();
    else if (second !== seen.second) onSecond();
    seen = { revision, second };
  }, passEveryMs);
  return () => clearInterval(clock);
}
