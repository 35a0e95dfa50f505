/** The watchers that a policy gives to the run of a lesson. To add a remark after a command, write a `Watcher` and list it here. */

import type { LessonPlay } from '../../../../../lessons/run/lesson-play.ts';
import { TimelineWatch } from '../../../../../lessons/run/timeline-watch.ts';
import type { Watcher } from '../../../../../lessons/run/watchers.ts';
import type { Policy } from '../../../core/policy.ts';
import type { WorldProvider } from '../../../live-cluster/provider.ts';
import type { GoalPredictor } from './goal-predictor.ts';
import { GoalWatch, type GoalWatchHost, watchLongChecks } from './goal-watch.ts';
import { RecheckWatch } from './recheck-watch.ts';
import { SetbackWatch } from './setback-watch.ts';
import { TimeLapse } from './time-lapse.ts';

export interface LessonWatchers {
  setbacks: SetbackWatch | undefined;
  timeLapse: TimeLapse | undefined;
  readonly rechecks: RecheckWatch | undefined;
  /** Stops the setbacks, the time lapse and the watch of the timeline, for a cluster that repeats a speaker's. */
  stopAids(): void;
}

interface Host extends GoalWatchHost {
  readonly policy: Policy;
  /** It lives longer than a run, because a cluster that replaces the learner's may have a change on its way. */
  readonly predictor: GoalPredictor;
  /** Saves the result and the cluster. */
  readonly records: Watcher;
}

export function watchRun(run: LessonPlay, cluster: WorldProvider, host: Host): LessonWatchers {
  const { records, policy, predictor } = host;
  const { history, pauses } = cluster;
  const goals = [new GoalWatch(run, history, host), watchLongChecks(run)];
  const timeline = policy.hasTimeline ? new TimelineWatch(run) : undefined;
  const setbacks = policy.findsSetbacks
    ? new SetbackWatch(run, () => (run.timeline.isAway ? [] : history.undoPoints()), policy.offersHelp)
    : undefined;
  const timeLapse = policy.watchesSleep ? new TimeLapse(run, cluster) : undefined;
  /** The clock stands while the learner reads a step about a timer. That must not begin during a command, which would stand too. */
  const holdClock = () => {
    if (!timeline?.holdsClock) pauses.release('step');
    else if (!run.watchers.isCommandRunning) pauses.hold('step');
  };
  const aids: readonly (Watcher | undefined)[] = [
    setbacks,
    timeline,
    timeLapse,
    { stepOpened: holdClock, goalsChecked: holdClock },
  ];
  // The audience of a talk sees no goals, and each of its beats takes time back.
  const { mode, requests } = run.lesson;
  const predicts = policy.grading !== 'none' || requests === undefined || mode === 'incident';
  // The end of an exercise, a project, a review or an incident tells its own result.
  const endsWithDebrief = policy.recordsProgress || policy.isVisit;
  const hasRecheck = endsWithDebrief && policy.grading === 'continuous' && !run.lesson.texts.en.ticket;
  const rechecks = hasRecheck ? new RecheckWatch(run, host.language) : undefined;
  for (const watcher of [...goals, ...aids, records, predicts && predictor, rechecks])
    if (watcher) run.watchers.add(watcher);
  return {
    setbacks,
    timeLapse,
    rechecks,
    stopAids() {
      for (const watcher of aids) if (watcher) run.watchers.remove(watcher);
      this.setbacks = undefined;
      this.timeLapse = undefined;
      pauses.release('step');
    },
  };
}
