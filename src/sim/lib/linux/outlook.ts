/** Whether a running command will end by itself, as far as it can tell. A player without a person decides by it how long to wait. */

/**
 * From best to worst. `ends`: its work or its time will run out. `polls`: it repeats until something holds, like `until curl …`.
 * `blocked`: it is refused each time and has no timeout, like a drain. `endless`: only a person ends it, like `watch` or an editor.
 */
const OUTLOOKS = ['ends', 'polls', 'blocked', 'endless'] as const;

export type Outlook = (typeof OUTLOOKS)[number];

export function worstOf(outlooks: readonly Outlook[]): Outlook {
  return OUTLOOKS.findLast((outlook) => outlooks.includes(outlook)) ?? 'ends';
}
