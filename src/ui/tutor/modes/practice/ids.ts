/** The ids under which a series of exercises is opened, in the place of a lesson's id. */

export const TODAY = 'practice';
export const PLACEMENT = 'placement';
/** The path of hardening drills takes the id of the skill of the same name. */
export const HARDENING = 'practice:hardening';

const SKILL_PREFIX = `${TODAY}:`;

export function practiceOf(skill: string): string {
  return `${SKILL_PREFIX}${skill}`;
}

/** @returns undefined unless the id names one skill */
export function skillOfPractice(id: string): string | undefined {
  return id.startsWith(SKILL_PREFIX) ? id.slice(SKILL_PREFIX.length) : undefined;
}

export function isSeries(id: string): boolean {
  return id === TODAY || id === PLACEMENT || id.startsWith(SKILL_PREFIX);
}
