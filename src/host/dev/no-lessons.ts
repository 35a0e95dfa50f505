/** A provider without lessons or progress, for the benchmarks and tests of other parts. */

import { emptyOverview } from '../../ui/tutor/modes/practice/empty-overview.ts';
import type { LessonProvider } from '../../ui/tutor/modes/workspaces/lesson-provider.ts';

const noIncidents = [] as const;

export const noLessons: LessonProvider = {
  list: () => [],
  start: async () => undefined,
  previewOf: () => undefined,
  keepOf: () => '',
  nextIncident: () => 'incident-1-1',
  unfinishedIncidents: () => noIncidents,
  prepare() {},
  keep: () => undefined,
  saveProgress: () => true,
  takeNotices: () => [],
  takeCopies: () => [],
  overview: () => emptyOverview,
  explained: () => [],
  keepExplained() {},
  review: async () => undefined,
  record() {},
  practise: async () => undefined,
};
