/** What went well on a day of practice, skill by skill. */
import { type Attempt, hasOnlyRemarks, isMiss } from './attempt.ts';
import { type Learner, standingsOf } from './learner.ts';
import { afterAttempt, dayOf, isProved } from './memory.ts';
import type { Skill } from './skill.ts';

/** The best first. `better`: it needed less help than last time. `nearlySolid`: one more exercise, on another day, makes it solid. `solved`: with remarks that nobody asked for. */
export const SUCCESSES = ['solid', 'better', 'nearlySolid', 'unaided', 'predicted', 'solved', 'withHint'] as const;
export type Success = (typeof SUCCESSES)[number];

export interface PractisedSkill {
  readonly skill: Skill;
  /** The best that can be said of it; undefined if its last exercise was missed. */
  readonly success: Success | undefined;
}

/** @param before  the learner without today's attempts */
export function practisedToday(before: Learner, after: Learner, nowMs: number): PractisedSkill[] {
  const today = after.attempts.filter(
    ({ at, isPlacement, minutes }) => minutes !== undefined && !isPlacement && dayOf(at) === dayOf(nowMs),
  );
  return standingsOf(after, nowMs).flatMap(({ skill, state }): PractisedSkill[] => {
    const last = today.findLast(({ skills }) => skills.includes(skill.id));
    if (!last) return [];
    const earlier = before.memories.get(skill.id);
    const becameSolid = state === 'solid' && !(earlier && isProved(earlier));
    return [{ skill, success: becameSolid ? 'solid' : successOf(last, skill, after) }];
  });
}

function successOf(attempt: Attempt, { id }: Skill, { attempts, memories }: Learner): Success | undefined {
  if (scoreOf(attempt) === 0) return undefined;
  const helped = hasOnlyRemarks(attempt) ? 'solved' : 'withHint';
  if (attempt.kind === 'prediction') return attempt.outcome === 'unaided' ? 'predicted' : helped;
  const previous = attempts
    .slice(0, attempts.indexOf(attempt))
    .findLast(({ kind, skills }) => kind !== 'lesson' && skills.includes(id));
  if (previous && scoreOf(previous) < scoreOf(attempt)) return 'better';
  if (attempt.outcome === 'hint') return helped;
  const memory = memories.get(id);
  const another = { ...attempt, id: `not ${attempt.id}` };
  const isNear = memory && !isProved(memory) && isProved(afterAttempt(memory, another, dayOf(attempt.at) + 1, true));
  return isNear ? 'nearlySolid' : 'unaided';
}

function scoreOf(attempt: Attempt): number {
  if (isMiss(attempt) || attempt.outcome === 'offered') return 0;
  return attempt.outcome === 'hint' ? 1 : 2;
}
