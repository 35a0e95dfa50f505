/** The options that all lessons of a tutor share. */
import type { Lesson } from '../../../../lessons/format/lesson/lesson.ts';
import type { LessonPlay } from '../../../../lessons/run/lesson-play.ts';
import type { Prepared } from '../../../../lessons/start/prepare.ts';
import type { Files } from '../../../../platform/files.ts';
import type { Gateway } from '../../../../shell/laptop/gateway.ts';
import type { TutorShell } from '../../../cluster/tutor-shell.ts';
import type { Attach } from '../../live-cluster/provider.ts';
import type { OpenedLesson } from '../../saving/clusters/saved-lesson.ts';
import type { ProgressStore } from '../../saving/progress/progress-store.ts';
import type { Watch } from './lesson-reload.ts';

export interface LessonServices {
  readonly files: Files;
  /** Undefined for presentations: every lesson starts from the beginning, and nothing is saved. */
  readonly store: ProgressStore | undefined;
  readonly progressPath: string;
  /** Initial speed of a lesson, in simulated seconds per real second. */
  readonly speed: number;
  /** Boots the lesson's cluster and prepares the lesson, or restores it from `left`. */
  readonly begin: (lesson: Lesson, seed: number, left?: OpenedLesson) => Promise<LessonPlay>;
  /** Gives real clients access to the cluster; absent in a browser. */
  readonly attach?: Attach | undefined;
  readonly openShell: (gateway: Gateway, prepared: Prepared) => TutorShell;
  /** For authors: reloads an open lesson when its files change. */
  readonly watch?: Watch | undefined;
  /** A follower's lesson begins as the speaker's does: with the lesson's own seed, and without a saved cluster. */
  readonly startsAnew?: boolean | undefined;
  /** Current real time in RFC 3339, to schedule reviews. */
  readonly now: () => string;
}
