/** How the simulation refuses work that is too large for it. docs/LIMITS.md lists the limits. */

/** Commands print its message and exit with status 64. */
export class LimitError extends Error {
  /** @param what  the unit and the place: `steps in a template` */
  constructor(most: number | string, what: string) {
    super(`not simulated: more than ${typeof most === 'number' ? figure(most) : most} ${what}`);
  }
}

/** A whole number as messages about limits write it, in every locale: `1,000,000`. */
export function figure(count: number): string {
  return String(count).replace(/\B(?=(\d{3})+$)/g, ',');
}

/** @throws LimitError */
export function checkLimit(count: number | bigint, most: number, what: string): void {
  if (count > most) throw new LimitError(most, what);
}
