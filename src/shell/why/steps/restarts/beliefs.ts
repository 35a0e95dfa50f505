/**
 * The step of an answer that looks for a missing restart. It compares what each program believes with etcd and the disk, and restarts those
 * that differ in a copy. If that ends a fault, the old belief is its cause, and the change that the program has missed was a correction.
 */

import { areAlike, areSame, hostOf, keyOf, type Ref } from '../../../../sim/diagnosis/refs.ts';
import { text } from '../../../../sim/lib/fields.ts';
import {
  causesOf,
  defined,
  type Finding,
  type Investigation,
  isTooLargeToFork,
  machineOfNode,
  problemsOf,
  remark,
} from '../../core/finding.ts';
import { objectOf } from '../../core/object-refs.ts';
import type { Question, Work } from '../../core/question.ts';
import { topicOf } from '../../core/topics.ts';
import { shownBy } from '../../readers/places.ts';
import { oldCaches, serverFirst } from '../../rules/beliefs/caches.ts';
import { type Belief, type Holder, holdersIn } from '../../rules/beliefs/holders.ts';
import { oldSettingsOf } from '../../rules/beliefs/settings.ts';
import { type Cures, type Restart, restartOf, tryRestarts, WAIT_SECONDS } from './restart.ts';

const MAX_ATTEMPTS = 3;
const MAX_BELIEFS = 3;

/** Programs that are restarted together. */
interface Attempt {
  readonly beliefs: readonly Belief[];
  readonly restarts: readonly Restart[];
  /** Whether each of them has a stale cache. */
  readonly isForCaches: boolean;
}

type Test = (fault: Finding) => Work<Finding>;

/**
 * @param testOrigins  for the faults that a missing restart does not explain
 * @returns the work that explains one of the faults; they share their experiments
 */
export function restartTests(question: Question, faults: readonly Finding[], testOrigins: Test = untested): Test {
  const results = new Map<Attempt, Cures | undefined>();
  const reported = new Set<Attempt>();
  let attempts: readonly Attempt[] | undefined;
  return function* (fault) {
    if (fault.isRemark === true) return yield* testOrigins(fault);
    attempts ??= attemptsFor(question.context, faults);
    for (const attempt of isTooLargeToFork(question.context.state) ? [] : attempts) {
      if (!results.has(attempt)) results.set(attempt, yield* tryRestarts(question, faults, attempt.restarts));
      const seconds = results.get(attempt)?.get(fault);
      if (seconds === undefined) continue;
      const cure = cureBy(attempt, seconds, !reported.has(attempt));
      const rest = reported.size === 0 ? otherCaches(attempt, attempts) : undefined;
      reported.add(attempt);
      const isKnown = attempt.beliefs.some((belief) => isToldIn(fault, belief));
      return withMore(
        isKnown ? yield* testOrigins(fault) : causedBy(question.context, fault, attempt.beliefs),
        cure,
        rest,
      );
    }
    const remarks = attempts.map((attempt) => remarksOn(fault, attempt, results.get(attempt) !== undefined));
    return withMore(yield* testOrigins(fault), ...(remarks.find((each) => each.length > 0) ?? []));
  };
}

function* untested(fault: Finding): Work<Finding> {
  yield;
  return fault;
}

/** The old belief behind a fault, if a restart cures that in a copy. */
export function* beliefBehind(question: Question, fault: Finding): Work<Finding | undefined> {
  const found = yield* restartTests(question, [fault])(fault);
  const isBelief = ({ kind }: Finding) => kind === 'oldCache' || kind === 'oldFile' || kind === 'oldSettings';
  return isCuredByRestart(found) ? problemsOf(found).find(isBelief) : undefined;
}

export function isCuredByRestart({ because }: Finding): boolean {
  return because.some(({ kind }) => kind === 'restartCures');
}

/** Remarks on settings of components that have no effect yet. Nothing fails, so they are no faults. */
export function unreadSettings(context: Investigation, matches = (_holder: Holder) => true): readonly Finding[] {
  const beliefs = holdersIn(context)
    .filter((holder) => holder.subject.type === 'component' && matches(holder))
    .flatMap((holder) => oldSettingsOf(context, holder).find(({ isCertain }) => isCertain) ?? []);
  return beliefs.slice(0, MAX_BELIEFS).map(({ holder, found }) => ({
    ...withMore(withoutBlame(found), ...[restartOf(context, holder)].map((each) => each && howTo(each))),
    isRemark: true,
  }));
}

/** One for each missed change, the nearest to the faults first. The last restarts all, because a fault may need several. */
function attemptsFor(context: Investigation, faults: readonly Finding[]): readonly Attempt[] {
  const nearness = (belief: Belief) => Math.max(...faults.map((fault) => nearnessOf(context, fault, belief)));
  const all = [...oldCaches(context), ...holdersIn(context).flatMap((holder) => oldSettingsOf(context, holder))]
    .filter(({ isCertain, holder }) => isCertain || !hasCrashed(holder))
    .sort((one, other) => nearness(other) - nearness(one));
  const changes = [...new Set(all.map(({ missed }) => missed))].slice(0, MAX_ATTEMPTS);
  const attempts = new Map<string, Attempt>();
  // A restore leaves most caches stale, but the restart of the nearest may do.
  const nearestCache = all.slice(0, 1).filter(isCache);
  for (const group of [nearestCache, ...changes.map((change) => all.filter(({ missed }) => missed === change)), all]) {
    const holders = new Map(group.map(({ holder }) => [keyOf(holder.subject), holder]));
    const found = [...holders.values()].sort(serverFirst).flatMap((holder) => restartOf(context, holder) ?? []);
    const restarts = new Map(found.map((each) => [keyOf(each.subject), each]));
    // A restart renews all beliefs of a program, so any of them may be the one that matters.
    const beliefs = all.filter(({ holder }) => holders.has(keyOf(holder.subject)));
    if (restarts.size > 0)
      attempts.set([...restarts.keys()].sort().join(), {
        beliefs,
        restarts: [...restarts.values()],
        isForCaches: group.every(isCache),
      });
  }
  return [...attempts.values()];
}

/** A new pod seems to cure a program that crashes now and then. */
function hasCrashed({ place }: Holder): boolean {
  return place?.pod.status?.containerStatuses?.some(({ restartCount = 0 }) => restartCount > 1) === true;
}

function nearnessOf(context: Investigation, fault: Finding, belief: Belief): number {
  const machineOf = (subject: Ref | undefined) =>
    hostOf(subject) ?? machineOfNode(context, text(objectOf(context.state, subject), 'spec', 'nodeName'));
  const isOnMachine = problemsOf(fault).some(({ subject }) => machineOf(subject) === hostOf(belief.holder.subject));
  return [belief.isCertain, isOnMachine, isAbout(fault, belief), isToldIn(fault, belief)].filter(Boolean).length;
}

function isAbout(fault: Finding, { holder }: Belief): boolean {
  return problemsOf(fault).some(({ subject }) => areAlike(subject, holder.subject));
}

function isToldIn(fault: Finding, { found }: Belief): boolean {
  return problemsOf(fault).some((each) => topicOf(each) === topicOf(found));
}

/** Puts the beliefs below the last line about their holder, or else at the end of the chain. They replace the suspects. */
function causedBy(context: Investigation, fault: Finding, beliefs: readonly Belief[]): Finding {
  const sorted = beliefs.toSorted((one, other) => nearnessOf(context, fault, other) - nearnessOf(context, fault, one));
  const [nearest] = sorted;
  const shown = sorted
    .filter((each) => each === sorted.find(({ missed }) => missed === each.missed))
    .filter(
      ({ isCertain, holder }) => isCertain === nearest?.isCertain || !areSame(holder.subject, nearest?.holder.subject),
    )
    .slice(0, MAX_BELIEFS);
  const problems = problemsOf(fault);
  const anchor = problems.findLast(({ subject }) => areAlike(subject, nearest?.holder.subject)) ?? problems.at(-1);
  const revised = (found: Finding): Finding => {
    const kept = found.because.filter(({ atUs, isProven }) => atUs === undefined || isProven === true).map(revised);
    return { ...found, because: found === anchor ? [...kept, ...shown.map((each) => withoutBlame(each.found))] : kept };
  };
  return revised(fault);
}

/** The missed change only tells since when the belief is out of date. */
function withoutBlame(found: Finding): Finding {
  const isSuspect = (each: Finding) => causesOf(found).includes(each) && each.isProven !== true;
  return { ...found, because: found.because.map((each) => (isSuspect(each) ? { ...each, isRemark: true } : each)) };
}

/** What is left to say about a failing program whose restart has not helped, or could not be tried. */
function remarksOn(fault: Finding, { beliefs, restarts: [restart] }: Attempt, wasTried: boolean): readonly Finding[] {
  const belief = beliefs.find((each) => each.isCertain && isAbout(fault, each));
  if (belief === undefined || restart === undefined) return [];
  const details = belief.found.because.filter(({ isRemark }) => isRemark);
  return defined([
    isToldIn(fault, belief) ? undefined : { ...belief.found, because: details, isRemark: true },
    wasTried ? remark({ kind: 'restartFails', subject: belief.holder.subject, seconds: WAIT_SECONDS }) : howTo(restart),
  ]);
}

function cureBy({ restarts }: Attempt, seconds: number, withCommands: boolean): Finding | undefined {
  const [first, ...others] = restarts;
  if (first === undefined) return undefined;
  const cure = remark({ kind: 'restartCures', subject: first.subject, others: others.length, seconds });
  if (!withCommands) return cure;
  return others.length === 0 && first.command ? shownBy(first.command, cure) : withMore(cure, ...restarts.map(howTo));
}

function otherCaches({ beliefs, restarts }: Attempt, attempts: readonly Attempt[]): Finding | undefined {
  const all = attempts.findLast((each) => each.isForCaches)?.restarts ?? [];
  const others = all
    .map(({ subject }) => subject)
    .filter((each) => !restarts.some(({ subject }) => areSame(subject, each)));
  return beliefs.some(isCache) && others.length > 0 ? remark({ kind: 'alsoStale', others }) : undefined;
}

function isCache({ found }: Belief): boolean {
  return found.kind === 'oldCache';
}

function howTo({ subject, command }: Restart): Finding {
  return shownBy(command, remark({ kind: command === undefined ? 'mustBeReplaced' : 'toRestart', subject }));
}

function withMore(found: Finding, ...more: readonly (Finding | undefined)[]): Finding {
  return { ...found, because: [...found.because, ...defined(more)] };
}
