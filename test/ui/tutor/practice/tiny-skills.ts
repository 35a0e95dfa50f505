/** A few skills with one drill each. The drill of `secrets` is on the hardening path. */
import type { Attempt, Outcome } from '../../../../src/lessons/skills/attempt.ts';
import type { Skill } from '../../../../src/lessons/skills/skill.ts';
import { overviewOf } from '../../../../src/ui/tutor/practice/overview.ts';
import type { Progress } from '../../../../src/ui/tutor/saving/progress-file.ts';

export const nowMs = new Date(2027, 0, 4, 9).getTime();

const LESSONS = {
  pods: 'first-pod',
  logs: 'inside-a-pod',
  rollouts: 'rolling-update',
  services: 'first-service',
  resources: 'requests-and-limits',
  secrets: 'first-secret',
};

export const tinySkills = Object.entries(LESSONS).map(
  ([id, lesson]): Skill => ({
    ...{ id, area: 'workloads', title: { en: `Skill ${id}`, es: id }, buildsOn: [], lessons: [lesson], certs: [] },
    exercises: [
      { id: `exercise-${id}`, skill: id, kind: 'drill', minutes: 1, lesson, ...(id === 'secrets' && { hardening: 1 }) },
    ],
  }),
);

export function attemptOn(skill: string, outcome: Outcome, inDays = 0): Attempt {
  const at = new Date(nowMs + inDays * 86_400_000).toISOString();
  return { id: `exercise-${skill}`, kind: 'drill', skills: [skill], minutes: 1, outcome, at };
}

export const progressAfter = (attempts: readonly Attempt[]): Progress => ({
  version: 1,
  lessons: {},
  learner: { attempts },
});

export const overviewAfter = (attempts: readonly Attempt[]) => overviewOf(progressAfter(attempts), tinySkills, nowMs);
