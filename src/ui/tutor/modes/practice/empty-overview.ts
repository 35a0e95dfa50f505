/** For a screen that is drawn before the skills and their scheduler are loaded. */
import type { SkillsOverview } from './overview.ts';

export const emptyOverview: SkillsOverview = {
  skills: [],
  learner: { skills: [], attempts: [], done: [], placed: [], memories: new Map(), taught: new Map(), fresh: [] },
  standings: [],
  today: [],
  scores: [],
  nowMs: 0,
};
