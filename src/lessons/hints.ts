/**
 * Gradual hints: where to look, which component, which command. Hints that match the situation, such as "you
 * restarted the pods, but the rules are still the old ones", come first. After the lesson's own hints, each open goal tells all that it found.
 */

import type { World } from '../sim/cluster/world.ts';
import { disclosed } from './goals/findings.ts';
import type { GoalState } from './goals/goal-state.ts';
import { check, checkPassive } from './goals/goals.ts';
import type { Hint, HintCondition, PassivePredicate, Predicate, WeakCondition } from './task/goal.ts';
import type { Work } from './task/task.ts';
import type { LocalizedText } from './texts/localized-text.ts';
import { matchesCommand } from './texts/same-command.ts';

/** State that hint conditions can use. */
export interface Situation {
  /** Keys of the hints shown so far. */
  readonly given: readonly string[];
  /** Whether a predicate holds in the cluster. */
  finds(predicate: PassivePredicate): boolean;
  /** The same for any predicate, which may need requests. */
  tries(predicate: Predicate): Promise<boolean>;
  /** Commands the learner has typed. */
  readonly typed: readonly string[];
  /** Whether the goal holds now, even if not yet for long enough. */
  isMet(goal: string): boolean;
}

/** The part of a situation that a simulated cluster gives. */
export function findingIn(world: World): Pick<Situation, 'finds' | 'tries'> {
  return {
    finds: (predicate) => checkPassive(world, predicate).met,
    tries: async (predicate) => (await check(world, predicate)).met,
  };
}

/** @returns the next hint; undefined when the lesson has no more */
export function nextHint({ hints = [] }: Work, situation: Situation): Hint | undefined {
  const left = hints.filter(
    (hint) => !hint.unasked && !situation.given.includes(hint.say) && !isOutdated(hint, situation),
  );
  const fits = left.find(({ when }) => when.length > 0 && allHold(when, situation));
  return fits ?? left.find(({ when }) => when.length === 0);
}

/** The finding of an open goal at the time when the learner asked for a hint. */
export interface FindingHint {
  /** The key of this hint among the hints that were given. */
  readonly say: string;
  readonly goal: string;
  readonly finding: LocalizedText;
  readonly look?: string | undefined;
}

/**
 * @param changes  how often the learner has changed something; each open goal gives one hint after each change
 * @returns        undefined when only the solution is left
 */
export function nextFindingHint(
  { goals }: Work,
  states: Readonly<Record<string, GoalState>>,
  given: readonly string[],
  changes: number,
): FindingHint | undefined {
  for (const goal of Object.keys(goals)) {
    const [state, say] = [states[goal], `finding ${goal} ${changes}`];
    // The remark on a weak fix is already on the screen.
    if (!state || state.reason !== undefined || given.includes(say)) continue;
    const finding = disclosed(state, 'compared');
    if (finding.en !== '') return { say, goal, finding, look: state.look };
  }
  return undefined;
}

/** @returns the keys of the hints given so far, without those about something that is repaired by now */
export function currentHints({ hints = [] }: Work, situation: Situation): readonly string[] {
  return situation.given.filter((say) => hints.some((hint) => hint.say === say && !isOutdated(hint, situation)));
}

function isOutdated({ goals, until, when }: Hint, situation: Situation): boolean {
  return (
    goals?.every(situation.isMet) === true ||
    (until !== undefined && allHold(until, situation)) ||
    when.some((condition) => 'met' in condition && !holds(condition, situation))
  );
}

export function allHold(conditions: readonly HintCondition[], situation: Situation): boolean {
  return conditions.every((condition) => holds(condition, situation));
}

/** @returns hints for the current situation that are shown without being requested */
export function unaskedHints({ hints = [] }: Work, situation: Situation): readonly string[] {
  return hints
    .filter((hint) => hint.unasked && allHold(hint.when, situation) && !isOutdated(hint, situation))
    .map(({ say }) => say);
}

/** @returns keys of the remarks on a working but weak solution */
export async function weakFixRemarks({ weak = [] }: Work, situation: Situation): Promise<readonly string[]> {
  const left: string[] = [];
  for (const { say, when, keepsOpen } of weak) {
    let conditionHolds = keepsOpen === undefined;
    for (const condition of when) conditionHolds &&= await isTrue(condition, situation);
    if (conditionHolds && !left.includes(say)) left.push(say);
  }
  return left;
}

async function isTrue(condition: WeakCondition, situation: Situation): Promise<boolean> {
  return condition.kind === 'tried' ? situation.tries(condition.predicate) : holds(condition, situation);
}

function holds(condition: HintCondition, { finds, typed, isMet }: Situation): boolean {
  switch (condition.kind) {
    case 'run':
      return typed.some((line) => matchesCommand(line, condition.text));
    case 'notRun':
      return !typed.some((line) => matchesCommand(line, condition.text));
    case 'goal':
      return isMet(condition.goal) === condition.met;
    case 'world':
      return finds(condition.predicate) === condition.met;
  }
}
