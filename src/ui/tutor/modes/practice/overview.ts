/** What the learner can do, and what is left to practise today. */
import { type PlannedExercise, planDay } from '../../../../lessons/skills/day.ts';
import { type Learner, learnerOf, type SkillStanding, standingsOf } from '../../../../lessons/skills/learner.ts';
import type { Skill } from '../../../../lessons/skills/skill.ts';
import { type ExamScore, scoresIn } from '../../saving/progress/exam-scores.ts';
import type { Progress } from '../../saving/progress/progress-file.ts';

export interface SkillsOverview {
  readonly skills: readonly Skill[];
  readonly learner: Learner;
  /** In the order of the skills. */
  readonly standings: readonly SkillStanding[];
  /** Empty if the day is done, or nothing is due. */
  readonly today: readonly PlannedExercise[];
  /** Of exams and drills, the newest first. */
  readonly scores: readonly ExamScore[];
  readonly nowMs: number;
}

export function overviewOf(progress: Progress, skills: readonly Skill[], nowMs: number): SkillsOverview {
  const learner = learnerOf(progress, skills, nowMs);
  return {
    skills,
    learner,
    standings: standingsOf(learner, nowMs),
    today: planDay(learner, nowMs),
    scores: scoresIn(progress),
    nowMs,
  };
}
