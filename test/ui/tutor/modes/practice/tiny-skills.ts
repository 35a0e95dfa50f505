/** A few skills with one drill each. The drill of `secrets` is on the hardening path. */
import type { Attempt, Outcome } from '../../../../../src/lessons/skills/attempt.ts';
import { overviewOf } from '../../../../../src/ui/tutor/modes/practice/overview.ts';
import type { Progress } from '../../../../../src/ui/tutor/saving/progress/progress-file.ts';
import { attempt, head, msOn, skillOf } from '../../../../lessons/skills/small-skills.ts';

export const nowMs = msOn(0);

const LESSONS = {
  pods: 'first-pod',
  logs: 'inside-a-pod',
  rollouts: 'rolling-update',
  services: 'first-service',
  resources: 'requests-and-limits',
  secrets: 'first-secret',
};

export const tinySkills = Object.entries(LESSONS).map(([id, lesson]) =>
  skillOf([head(`exercise-${id}`, { skill: id, minutes: 1, lesson, ...(id === 'secrets' && { hardening: 1 }) })], {
    area: 'workloads',
    title: { en: `Skill ${id}`, es: id },
    lessons: [lesson],
  }),
);

export const attemptOn = (skill: string, outcome: Outcome, inDays = 0) =>
  attempt(`exercise-${skill}`, inDays, outcome, { skills: [skill], minutes: 1 });

export const progressAfter = (attempts: readonly Attempt[]): Progress => ({
  version: 1,
  lessons: {},
  learner: { attempts },
});

export const overviewAfter = (attempts: readonly Attempt[]) => overviewOf(progressAfter(attempts), tinySkills, nowMs);
