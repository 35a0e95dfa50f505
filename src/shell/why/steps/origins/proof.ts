/**
 * Tests the inputs that the rules suspect. An input is an origin only if the problem is gone from a copy of the world in which it never
 * happened. Where the suspect fails that test or is only a trigger, the other recent changes take it.
 */

import { haveOneTarget, isCreation, isOnWorkload, suspectsIn } from '../../changes/changes.ts';
import { inputAt } from '../../changes/past-inputs.ts';
import { trigger } from '../../changes/remarks.ts';
import { causesOf, defined, type Finding, type Investigation, proven, remark } from '../../core/finding.ts';
import type { Question, Work } from '../../core/question.ts';
import { isOnlyStatus, topicOf, topicsOf } from '../../core/topics.ts';
import { grant, type Laboratory, laboratoryFor, type Outcome, outcomeOfRestart, outcomeWithout } from './laboratory.ts';
import { isRestart, restartBy } from './restarts.ts';
import { createsHarmlessService } from './subjects.ts';
import { type Case, isBirth, isCure, verdictOn } from './verdict.ts';

const MAX_SUSPECTS = 12;

/**
 * @param shown  the findings whose origins are wanted
 * @returns the work that tests the suspects of one of them
 */
export function originTests(question: Question, shown: readonly Finding[]): (symptom: Finding) => Work<Finding> {
  const { context } = question;
  const laboratory = laboratoryFor(question);
  // The rules' own suspects get the time first.
  for (const symptom of shown) for (const index of suspectsOf(context, symptom, symptom)) grant(laboratory, index);
  return (symptom) => tested(laboratory, symptom, symptom);
}

/** The beginning of a finding, as far as no experiment can change it: the steps of a request, and the first chain of causes. */
export function beforeTests(found: Finding): Finding {
  const hops = found.because.filter(({ hop }) => hop !== undefined);
  const others = found.because.filter(({ hop }) => hop === undefined);
  const at = others.findIndex(({ isRemark, atUs }) => isRemark !== true || atUs !== undefined);
  const cause = others[at];
  if (cause === undefined || cause.atUs !== undefined) return { ...found, because: hops };
  return { ...found, because: [...hops, ...others.slice(0, at), beforeTests(cause)] };
}

/** The suspects that need an experiment. */
function suspectsOf(context: Investigation, symptom: Finding, effect: Finding): readonly number[] {
  return causesOf(effect).flatMap((cause) => {
    if (cause.input === undefined) return suspectsOf(context, symptom, cause);
    return cause.isProven === true || isBirth(context, symptom, effect, cause.input) ? [] : cause.input;
  });
}

function* tested(laboratory: Laboratory, symptom: Finding, found: Finding): Work<Finding> {
  const problem: Case = { laboratory, symptom, effect: found, triggers: [] };
  const because: Finding[] = [];
  for (const cause of found.because) {
    if (cause.isRemark === true) because.push(cause);
    else if (cause.atUs === undefined) because.push(yield* tested(laboratory, symptom, cause));
    else because.push(...defined([yield* verdictOn(problem, cause)]));
  }
  const { inputs } = laboratory.context;
  const causes = causesOf({ ...found, because });
  // A rule's own proof needs no second look.
  const isOpen = causes.every((cause) => !found.because.includes(cause) && onlyStarts(problem, cause));
  const changes = found.isRemark !== true && isOpen ? yield* search(problem, causes) : [];
  if (changes.length > 0) {
    const remarks = because.filter(({ isRemark, kind }) => isRemark === true && kind !== 'notProven');
    return { ...found, because: [...changes, ...remarks] };
  }
  const cleared = causes.length === 0 && because.length < found.because.length ? causesOf(found) : [];
  // A mistake that an object has had since its creation is the cause itself.
  const isUnexplained = cleared.some(
    ({ input }) => isOnlyStatus(found) || input === undefined || !isCreation(inputs, input),
  );
  if (isUnexplained) return { ...found, because: [...because, remark({ kind: 'noOrigin' })] };
  const below = because.flatMap((cause) => cause.because).flatMap(inputsIn);
  return { ...found, because: because.filter(({ input }) => input === undefined || !below.includes(input)) };
}

function inputsIn({ input, because }: Finding): readonly number[] {
  return input === undefined ? because.flatMap(inputsIn) : [input];
}

/** A reboot or more replicas start programs, which then meet whatever was broken before. That is the origin only if no other is found. */
function onlyStarts({ laboratory: { context }, effect }: Case, { input }: Finding): boolean {
  if (input === undefined) return false;
  if (isRestart(context.inputs, input)) return true;
  return isOnlyStatus(effect) && isOnWorkload(context.inputs[input]!.input) && restartBy(context, input) === undefined;
}

/**
 * Tests the recent changes until one is the origin.
 * @param known  proven changes that only start programs
 * @returns the origin, if there is one, and the triggers that were met
 */
function* search(problem: Case, known: readonly Finding[]): Work<readonly Finding[]> {
  const { inputs } = problem.laboratory.context;
  const starts = [...known];
  const triggers: Finding[] = [];
  for (const index of suspectsIn(inputs, MAX_SUSPECTS)) {
    const isKnown = starts.some(
      ({ input }) => input !== undefined && (input === index || haveOneTarget(inputs, input, index)),
    );
    const verdict = isKnown ? undefined : yield* verdictOnAny(problem, index);
    if (verdict?.kind === 'trigger') triggers.push(verdict);
    if (verdict?.isProven !== true) continue;
    if (!onlyStarts(problem, verdict)) return [verdict, ...starts.map((each) => trigger(each, false)), ...triggers];
    if (starts.length === 0) starts.push(verdict);
  }
  return [...starts, ...triggers];
}

/** No rule suspects this change, so the test is stricter. */
function* verdictOnAny(problem: Case, index: number): Work<Finding | undefined> {
  const { laboratory, symptom, effect, triggers } = problem;
  const { context } = laboratory;
  if (isBirth(context, symptom, effect, index) || createsHarmlessService(context, index)) return undefined;
  const change = inputAt(context, index, effect);
  const ownTrigger = triggers.find((each) => each === index || haveOneTarget(context.inputs, each, index));
  if (change === undefined || (ownTrigger !== undefined && ownTrigger <= index)) return undefined;
  if (ownTrigger === undefined)
    return isWell(problem, yield* outcomeWithout(laboratory, index), index)
      ? yield* verdictOn(problem, change)
      : undefined;
  // The trigger is left out together with an earlier change of its object, so its restart must stay.
  return isWell(problem, yield* outcomeOfRestart(laboratory, index, symptom), index) ? proven(change) : undefined;
}

/** Whether both the symptom and its mechanism are gone, and nothing else is broken. */
function isWell({ laboratory, symptom, effect }: Case, outcome: Outcome | undefined, index: number): boolean {
  const { context, inquiry } = laboratory;
  if (outcome === undefined || !isCure(context, outcome, symptom, index)) return false;
  if (outcome.topics.has(topicOf(effect)) || outcome.topics.has(topicOf(symptom))) return false;
  laboratory.present ??= topicsOf(inquiry(context));
  const { present } = laboratory;
  return [...outcome.topics.keys()].every((topic) => present.has(topic));
}
