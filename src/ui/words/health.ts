/** How an item of the cluster is doing; each medium chooses its colour. `unrevealed`: not revealed to the learner yet. */
export type Health = 'good' | 'working' | 'warning' | 'broken' | 'off' | 'unknown' | 'unrevealed';

/** Whether an item needs no highlighting: it is healthy, or its health is not revealed yet. */
export function isPlain(health: Health): boolean {
  return health === 'good' || health === 'unrevealed';
}

/** The sign of each state, in every medium. `views/help.ts` has the legend of all signs. */
export const glyphs: Readonly<Record<Health, string>> = {
  good: '●',
  working: '◐',
  warning: '▲',
  broken: '✗',
  off: '⊘',
  unknown: '?',
  unrevealed: '•',
};
