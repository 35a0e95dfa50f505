/**
 * Gradual hints: where to look, which component, which command. Hints that match the situation, such as "you
 * restarted the pods, but the rules are still the old ones", come first. Before all of them comes the learner's own command, if it keeps a goal open (`own-cause.ts`).
 */

import type { World } from '../../sim/cluster/world.ts';
import type { Lesson } from '../format/lesson/lesson.ts';
import type { Hint, HintCondition, PassivePredicate, Predicate } from '../format/task/goal.ts';
import type { Work } from '../format/task/task.ts';
import { check, checkPassive } from '../goals/goals.ts';
import { matchesCommand } from '../texts/same-command.ts';
import type { CommandsRun } from './activity.ts';

/** State that hint conditions can use. */
export interface Situation extends CommandsRun {
  /** Keys of the hints shown so far in this task. */
  readonly given: readonly string[];
  /** Whether a predicate holds in the cluster. */
  finds(predicate: PassivePredicate): boolean;
  /** The same for any predicate, which may need requests. */
  tries(predicate: Predicate): Promise<boolean>;
  /** Whether the goal holds now, even if not yet for long enough. */
  isMet(goal: string): boolean;
}

/** The part of a situation that a simulated cluster gives. */
export function checksIn(world: World): Pick<Situation, 'finds' | 'tries'> {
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

/** A pack that was written before the condition `failed` existed may describe a refused command with `run`, and keeps that meaning. */
export function commandsSeenBy(lesson: Lesson, commands: CommandsRun): CommandsRun {
  const { hints = [], isFromPack } = lesson;
  const knowsFailed = !isFromPack || hints.some(({ when }) => when.some(({ kind }) => kind === 'failed'));
  return knowsFailed ? commands : { ...commands, typed: [...commands.typed, ...(commands.failed ?? [])] };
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
    for (const condition of when)
      conditionHolds &&=
        condition.kind === 'tried' ? await situation.tries(condition.predicate) : holds(condition, situation);
    if (conditionHolds && !left.includes(say)) left.push(say);
  }
  return left;
}

function holds(condition: HintCondition, { failed = [], finds, typed, isMet }: Situation): boolean {
  switch (condition.kind) {
    case 'run':
      return typed.some((line) => matchesCommand(line, condition.text));
    case 'notRun':
      return !typed.some((line) => matchesCommand(line, condition.text));
    case 'failed':
      return failed.some((line) => matchesCommand(line, condition.text));
    case 'goal':
      return isMet(condition.goal) === condition.met;
    case 'world':
      return finds(condition.predicate) === condition.met;
  }
}
