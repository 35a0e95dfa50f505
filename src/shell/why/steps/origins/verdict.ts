/** Decides by experiments whether one change is the origin of a problem, only its trigger, or neither. */

import { areAlike, kindOf } from '../../../../sim/diagnosis/refs.ts';
import { deepEqual } from '../../../../sim/k8s/api/equal.ts';
import {
  apiRequestOf,
  areStepsOfOneCommand,
  haveOneTarget,
  isCreation,
  isOnWorkload,
  isRealChange,
  isRestricting,
} from '../../changes/changes.ts';
import { inputAt } from '../../changes/past-inputs.ts';
import { quotes } from '../../changes/quotes.ts';
import { notProven, trigger } from '../../changes/remarks.ts';
import { type Finding, type Investigation, proven } from '../../core/finding.ts';
import { objectsLike } from '../../core/object-refs.ts';
import type { Work } from '../../core/question.ts';
import { groupOf, isOnlyStatus, topicOf, topicsOf } from '../../core/topics.ts';
import { type Laboratory, type Outcome, outcomeOfRestart, outcomeWithout } from './laboratory.ts';
import { restartBy } from './restarts.ts';
import { createsSubject } from './subjects.ts';

/** A problem whose origin is wanted. */
export interface Case {
  readonly laboratory: Laboratory;
  /** The top of the tree of causes. */
  readonly symptom: Finding;
  /** The finding directly above the suspects. */
  readonly effect: Finding;
  /** The inputs that have turned out to be only triggers. */
  readonly triggers: number[];
}

/** A short value will do where an experiment confirms it. */
const SHORT_QUOTE = 4;

/** @returns the origin, a remark that it is a trigger or could not be tested, or undefined if it is none of these */
export function* verdictOn(problem: Case, suspect: Finding): Work<Finding | undefined> {
  const { laboratory, symptom, effect } = problem;
  const { context } = laboratory;
  const { input } = suspect;
  if (suspect.isProven === true) return suspect;
  if (input === undefined) return untested(effect, suspect);
  if (isBirth(context, symptom, effect, input)) return undefined;
  const outcome = yield* outcomeWithout(laboratory, input);
  if (outcome?.topics.has(topicOf(effect))) {
    const earlier = quotedBefore(context, effect, input);
    return earlier && (yield* verdictOn(problem, earlier));
  }
  const later = yield* laterCulprit(problem, suspect, input);
  if (later !== undefined) return later;
  if (outcome === undefined) return untested(effect, suspect);
  // An edit of a workload that fails without it too may have cured an earlier obstacle.
  const wasBroken = isOnlyStatus(effect) && groupOf(symptom) === 'lacks' && outcome.topics.has(topicOf(symptom));
  const isOwnEdit = isOnWorkload(context.inputs[input]!.input) && areAlike(symptom.subject, suspect.subject);
  if (wasBroken && isOwnEdit && !quotes(effect, suspect, SHORT_QUOTE)) return notProven(suspect);
  if (!isCure(context, outcome, symptom, input) || isOnlyUnseen(problem, outcome)) return undefined;
  const change = alone(context, input, effect) ?? suspect;
  if (!(yield* failsAfterRestart(problem, change, input))) return proven(change);
  // A change cannot have triggered a symptom that is there without it.
  if (outcome.topics.has(topicOf(symptom))) return undefined;
  problem.triggers.push(input);
  return trigger(change, true);
}

/**
 * Whether the faulty object has the same fault in the other history, where the symptom no longer leads to it. A pod may only be starting
 * there, and a change that sends a request to a faulty object is the origin of that request's failure.
 */
function isOnlyUnseen({ symptom, effect }: Case, { other }: Outcome): boolean {
  if (effect === symptom || kindOf(symptom.subject) === undefined || kindOf(effect.subject) === 'Pod') return false;
  const findings = objectsLike(other.state, effect.subject).map((object) => other.examine(other, object));
  return topicsOf(findings).has(topicOf(effect));
}

/**
 * A history without a change also lacks the later edits of the same object or file. So the problem must be there without these.
 * @returns undefined if it is, or else the verdict that replaces the one on the suspect
 */
function* laterCulprit(problem: Case, suspect: Finding, index: number): Work<Finding | undefined> {
  const { laboratory, symptom, effect } = problem;
  const { context } = laboratory;
  const isRemoval = suspect.kind === 'deleted' || suspect.kind === 'fileRemoved';
  const next = isRemoval ? undefined : nextEdit(context, effect, index);
  if (next?.input === undefined) return undefined;
  const outcome = yield* outcomeWithout(laboratory, next.input);
  if (outcome === undefined) return notProven(suspect);
  if (outcome.topics.has(topicOf(effect))) return undefined;
  const wasWell = !outcome.topics.has(topicOf(symptom)) && isCure(context, outcome, symptom, next.input);
  // The later edit may only have removed an obstacle that hid the suspect's effect.
  if (!wasWell && quotes(effect, suspect, SHORT_QUOTE) && !quotes(effect, next, SHORT_QUOTE)) return undefined;
  return (yield* verdictOn(problem, next)) ?? notProven(next);
}

function nextEdit(context: Investigation, effect: Finding, index: number): Finding | undefined {
  const { inputs } = context;
  const own = inputs[index]!;
  for (let each = index + 1; each < inputs.length; each++) {
    const logged = inputs[each]!;
    if (!isRealChange(logged) || !haveOneTarget(inputs, index, each)) continue;
    if (logged.at === own.at || areStepsOfOneCommand(own, logged)) continue;
    // The shell writes a file in several steps.
    if (inputs[each + 1]?.at === logged.at && haveOneTarget(inputs, each, each + 1)) continue;
    const edit = inputAt(context, each, effect);
    if (edit !== undefined) return edit;
  }
  return undefined;
}

/** Whether a plain restart in place of the change gives the same fault. An error that quotes the change needs no experiment. */
function* failsAfterRestart({ laboratory, symptom, effect }: Case, change: Finding, index: number): Work<boolean> {
  if (quotes(effect, change) || restartBy(laboratory.context, index) === undefined) return false;
  const again = (yield* outcomeOfRestart(laboratory, index, symptom))?.topics.get(topicOf(effect));
  if (again === undefined) return false;
  const own = plainWordsOf(effect.error);
  const theirs = plainWordsOf(again.error);
  if (own.length === 0 || theirs.length === 0) return again.kind === effect.kind && own.length === theirs.length;
  return own.every((word) => theirs.includes(word)) || theirs.every((word) => own.includes(word));
}

/** Generated names, addresses and times differ between two histories. */
function plainWordsOf(error = ''): readonly string[] {
  return error.split(/\s+/).filter((word) => /^[^\d-]+$/.test(word));
}

/** Without the object that fails there is no symptom, whatever has broken it. So its creation is no origin. */
export function isBirth(context: Investigation, symptom: Finding, effect: Finding, index: number): boolean {
  if (createsSubject(context, index, symptom) || deletesPredecessor(context, index, symptom)) return true;
  return isOnlyStatus(effect) && createsSubject(context, index, effect);
}

/** An earlier workload of the same name leaves nothing behind, unlike a claim. A command that also creates the new one has changed it. */
function deletesPredecessor(context: Investigation, index: number, symptom: Finding): boolean {
  const { inputs } = context;
  const own = inputs[index]!;
  if (!isOnWorkload(own.input) || apiRequestOf(own.input)?.request.method !== 'DELETE') return false;
  const next = inputs.findIndex(
    (_, each) => each > index && haveOneTarget(inputs, index, each) && isCreation(inputs, each),
  );
  const isOneCommand = own.command !== undefined && deepEqual(own.command, inputs[next]?.command);
  return next >= 0 && !isOneCommand && createsSubject(context, next, symptom);
}

/** A problem that is gone together with an object that nobody has deleted proves nothing. Nor does a missing object that turns it into another problem. */
export function isCure(
  context: Investigation,
  { other, topics, requestWorks }: Outcome,
  symptom: Finding,
  index: number,
): boolean {
  const mustStay = objectsLike(context.state, symptom.subject).some(({ metadata }) => !metadata.deletionTimestamp);
  if (mustStay && objectsLike(other.state, symptom.subject).length === 0) return false;
  // Addresses may differ in the other history, and a request then breaks in another way.
  if (symptom.kind === 'requestBreaks') return requestWorks;
  const { input } = context.inputs[index]!;
  // Without a quota or a policy, the workload may still be starting.
  const isLimit = isRestricting(input) && apiRequestOf(input)?.resource !== 'services';
  return (
    isLimit ||
    !isCreation(context.inputs, index) ||
    ![...topics.values()].some(({ subject }) => areAlike(subject, symptom.subject))
  );
}

/** An earlier change of the same workload, whose value the error repeats. `search` tries workloads last, and may not get that far. */
function quotedBefore(context: Investigation, effect: Finding, index: number): Finding | undefined {
  const { inputs } = context;
  if (!isOnWorkload(inputs[index]!.input)) return undefined;
  for (let each = index - 1; each >= 0; each--) {
    const isOwn = isRealChange(inputs[each]!) && haveOneTarget(inputs, index, each);
    const change = isOwn ? inputAt(context, each, effect) : undefined;
    if (change !== undefined && quotes(effect, change, SHORT_QUOTE)) return change;
  }
  return undefined;
}

/** The rules tell everything that has ever changed in a file, but only this edit is proven. Of many fields, the effect tells which matter. */
function alone(context: Investigation, index: number, effect: Finding): Finding | undefined {
  const { input } = context.inputs[index]!;
  return 'content' in input || apiRequestOf(input) ? inputAt(context, index, effect) : undefined;
}

function untested(effect: Finding, suspect: Finding): Finding {
  return quotes(effect, suspect) ? proven(suspect) : notProven(suspect);
}
