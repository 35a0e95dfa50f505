/** The incidents in a learner's progress, and which one comes next without a seed. */
import { type IncidentPlan, incidentId, LEVELS, planAfter, planOfId } from '../../../../lessons/incidents/plan.ts';
import { attemptsIn } from '../../../../lessons/skills/attempt.ts';
import { visitedIn } from '../../saving/progress/advice.ts';
import type { Progress } from '../../saving/progress/progress-file.ts';

/** @returns the incident that was opened last, of this level and area if they are given, unless it is solved */
export function unfinishedIncident(
  { lessons }: Progress,
  { level, area }: Partial<IncidentPlan>,
): IncidentPlan | undefined {
  const plans = Object.keys(lessons).flatMap((id) => planOfId(id) ?? []);
  const last = plans.findLast((plan) => plan.level === (level ?? plan.level) && plan.area === (area ?? plan.area));
  return last && !lessons[incidentId(last)]?.done ? last : undefined;
}

export interface UnfinishedIncident extends IncidentPlan {
  /** The learner has opened no lesson or project since. */
  readonly isLatest: boolean;
}

/** @returns at most one for each level */
export function unfinishedIncidents(progress: Progress): UnfinishedIncident[] {
  const latest = visitedIn(progress).at(-1);
  const plans = LEVELS.flatMap((level) => unfinishedIncident(progress, { level }) ?? []);
  return plans.map((plan) => ({ ...plan, isLatest: incidentId(plan) === latest }));
}

/** An old incident is only among the attempts. */
export function solvedCounts(progress: Progress): { readonly lessons: number; readonly incidents: number } {
  const done = Object.keys(progress.lessons).filter((id) => progress.lessons[id]?.done);
  const recorded = attemptsIn(progress).flatMap(({ id, kind }) => (kind === 'incident' ? [id] : []));
  const incidents = [...new Set([...done, ...recorded])].filter(planOfId);
  return { lessons: done.filter((id) => !planOfId(id)).length, incidents: incidents.length };
}

/** @returns the ids of the solved lessons, which should have taught the causes of a first incident; none after that incident */
export function lessonsBeforeFirstIncident({ lessons }: Progress): string[] {
  const ids = Object.keys(lessons);
  return ids.some(planOfId) ? [] : ids.filter((id) => lessons[id]?.done);
}

/** @param seed  for a learner who has played none */
export function nextIncident(progress: Progress, level: number | undefined, seed: number): IncidentPlan {
  return (
    unfinishedIncident(progress, level === undefined ? {} : { level }) ??
    newIncident(progress, { seed, level: level ?? 1 })
  );
}

/** The successor of the learner's last incident, which the tutor has prepared meanwhile. @param fresh  the level and area, and the seed for a first incident */
export function newIncident({ lessons }: Progress, fresh: IncidentPlan): IncidentPlan {
  const plans = Object.keys(lessons).flatMap((id) => planOfId(id) ?? []);
  const last = plans.at(-1);
  let plan = last ? planAfter({ ...fresh, seed: last.seed }) : fresh;
  // The bound is for a sequence of seeds that comes back to its beginning.
  for (let left = plans.length; left > 0 && lessons[incidentId(plan)]; left--) plan = planAfter(plan);
  return plan;
}
