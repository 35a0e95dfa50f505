/**
 * Tries small edits in copies of the world, for faults that no past change explains. The likely and small ones run first, and the first that
 * cures is reported.
 */

import { isOver } from '../../../../sim/cluster/observe/objects.ts';
import { kindOf, refersTo } from '../../../../sim/diagnosis/refs.ts';
import type { KubeObject, Pod } from '../../../../sim/k8s/api/types.ts';
import { canAfford } from '../../core/budget.ts';
import {
  causesOf,
  defined,
  type Finding,
  type Investigation,
  isKind,
  isTooLargeToFork,
  remark,
  type Statement,
} from '../../core/finding.ts';
import { refTo } from '../../core/object-refs.ts';
import type { Question, Work } from '../../core/question.ts';
import { isOnlyStatus } from '../../core/topics.ts';
import { isSystemObject } from '../../inquiry/layers.ts';
import { shownBy } from '../../readers/places.ts';
import { cluesOf, showsAny } from '../evidence/clues.ts';
import { controlOf, type Plan, planOf } from './apply.ts';
import { commandEdits } from './commands.ts';
import { endsWithPlacebo, isRequest, subjectOfFault, type Trial, tryPlan, works } from './cure.ts';
import { type Change, type Edit, labelOf, podSpecPath, valueAt } from './edit.ts';
import { nearEdits } from './near.ts';
import { removals } from './removals.ts';
import { type Scope, scopeOf, writtenObjects } from './scope.ts';
import { withRepeats } from './together.ts';
import { usualEdits } from './usual.ts';

const MAX_TRIALS = 20;
/** Edits at which nothing in the error points. */
const MAX_GUESSES = 6;

interface Cure {
  readonly plan: Plan;
  readonly seconds: number;
}

/** Yields each edit that cures one of the faults, and undefined after each small piece of work. */
export function* trials(question: Question, faults: readonly Finding[]): Generator<Finding | undefined, void> {
  const { context } = question;
  const open = faults.filter((fault) => fault.isRemark !== true && !isBeyondEdits(fault) && canRecur(context, fault));
  if (open.length === 0 || isTooLargeToFork(context.state)) return;
  const written = writtenObjects(question);
  let subjects: readonly string[] | undefined;
  const budget = context.budget.trials;
  const cures = new Set<string>();
  let failures = 0;
  for (const [index, fault] of open.entries()) {
    const scope = scopeOf(question, written, fault);
    const plans = plansFor(scope, fault);
    yield;
    // One mistake can show as several faults.
    if (plans.length === 0 || plans.some((plan) => cures.has(keyOf(plan)))) continue;
    subjects ??= isRequest(fault) ? [] : defined(question.inquiry(context)).map(subjectOfFault);
    const others = new Set(subjects.filter((subject) => subject !== subjectOfFault(fault)));
    const reserved = budget.left * (1 - 1 / (open.length - index));
    const trial = { question, scope, fault, others, budget };
    const outcome = yield* firstCure(trial, plans, reserved);
    if (typeof outcome === 'number') failures += endsInStatus(fault) ? outcome : 0;
    else {
      cures.add(keyOf(outcome.plan));
      yield report(trial, outcome);
    }
  }
  if (failures > 0 && cures.size === 0) yield remark({ kind: 'noCure', count: failures });
}

/** Below a known mechanism, edits that have not helped are no news. */
export function endsInStatus(found: Finding): boolean {
  const causes = causesOf(found).filter(({ atUs }) => atUs === undefined);
  return causes.length === 0 ? isOnlyStatus(found) : causes.some(endsInStatus);
}

/** It has a proven origin, or comes from a machine, a component, an outdated Job, an overload or a limit of the simulator. */
function isBeyondEdits(found: Finding): boolean {
  if (found.atUs !== undefined) return found.isProven === true;
  const { subject, because } = found;
  // The change that has filled the nodes did no harm until a rollout needed room, so undoing it is not the way out.
  const hasTrigger = found.kind === 'podUnscheduled' && because.some(({ kind }) => kind === 'trigger');
  return (
    subject?.type === 'machine' ||
    subject?.type === 'component' ||
    kindOf(subject) === 'Node' ||
    found.kind === 'oldJob' ||
    showsAny(cluesOf([found]), ['queuesUp', 'settingsNotSimulated', /not simulated/]) ||
    causesOf(found).some((cause) => !(hasTrigger && cause.atUs !== undefined) && isBeyondEdits(cause))
  );
}

/** A request whose client has ended is only a record, which no edit changes. */
function canRecur(context: Investigation, fault: Finding): boolean {
  if (!isKind(fault, 'requestBreaks') || fault.client.type === 'machine') return true;
  return context.objects<Pod>('pods').some((pod) => refersTo(fault.client, pod) && !isOver(pod));
}

function plansFor(scope: Scope, fault: Finding): readonly Plan[] {
  // The manifest of an add-on works elsewhere, so only a restart is tried.
  const editsOf = (object: KubeObject) =>
    isSystemObject(object)
      ? []
      : withRepeats([nearEdits, commandEdits, usualEdits, removals].flatMap((find) => find(scope, object)));
  const ofRelated = scope.related.flatMap(editsOf).filter(({ likelihood }) => likelihood > 1);
  const edits = [
    ...scope.named.flatMap((object) => [...editsOf(object), ...restartOf(scope, fault, object)]),
    ...ofRelated.map((edit) => ({ ...edit, likelihood: edit.likelihood - 1 })),
  ].sort((one, other) => other.likelihood - one.likelihood);
  const plans = new Map<string, Plan>();
  for (const edit of edits) {
    const guesses = [...plans.values()].filter((plan) => plan.edit.likelihood < 1);
    if (plans.size === MAX_TRIALS || guesses.length === MAX_GUESSES) break;
    const plan = planOf(scope.context, edit);
    if (plan !== undefined && !plans.has(keyOf(plan))) plans.set(keyOf(plan), plan);
  }
  return [...plans.values()];
}

function keyOf({ requests }: Plan): string {
  return JSON.stringify(requests);
}

/**
 * A restart of pods that work erases the record from which their fault is read, and so seems to cure it. That is no danger for a request,
 * which is sent again, or for a rule that compares what a program has read with what there is now.
 */
function restartOf({ pods, kinds }: Scope, fault: Finding, object: KubeObject): readonly Edit[] {
  // The pods of the failed run may be gone.
  if (object.kind === 'CronJob') return fault.kind === 'lastJobFails' ? [{ object, changes: [], likelihood: 1 }] : [];
  const isOutdated = kinds.has('notReplaced');
  const hasStarted = pods.some(({ status }) => status?.phase === 'Running' || status?.phase === 'Failed');
  const canBeJudged = isOutdated || isRequest(fault) || !works(object);
  return hasStarted && canBeJudged && podSpecPath(object) !== undefined
    ? [{ object, changes: [], likelihood: isOutdated ? 6 : 1 }]
    : [];
}

/**
 * @param reserved  events for the faults after this one
 * @returns the cure, or else how many edits have not helped
 */
function* firstCure(trial: Trial, plans: readonly Plan[], reserved: number): Work<Cure | number> {
  for (const [index, plan] of plans.entries()) {
    if (!canAfford(trial.budget, reserved)) return index;
    const cure = yield* cureFrom(trial, plan, reserved);
    if (cure !== undefined) return (yield* confirmed(trial, cure)) ?? 0;
    // An interrupted trial has not failed.
    if (trial.budget.left <= 0) return index;
  }
  return plans.length;
}

/** A program ends at its first error, so an edit may only uncover the next. */
function* cureFrom(trial: Trial, plan: Plan, reserved: number): Work<Cure | undefined> {
  const { seconds, log } = yield* tryPlan(trial, plan);
  if (seconds !== undefined) return { plan, seconds };
  const larger = trial.budget.left > reserved ? plan.edit.extend?.(log) : undefined;
  const next = larger && planOf(trial.scope.context, larger);
  return next && (yield* cureFrom(trial, next, reserved));
}

/** A cure counts only if the copy fails without the edit. If the other steps of its plan are enough, they are the cure. */
function* confirmed(trial: Trial, cure: Cure): Work<Cure | undefined> {
  const { scope, fault } = trial;
  const { object } = cure.plan.edit;
  if (yield* endsWithPlacebo(trial, object, cure.seconds)) return undefined;
  const plan = controlOf(scope.context, cure.plan);
  if (plan === undefined) return cure;
  const { seconds } = yield* tryPlan(trial, plan);
  if (seconds === undefined) return canAfford(trial.budget) ? cure : undefined;
  return restartOf(scope, fault, object).length > 0 ? { plan, seconds } : undefined;
}

function report({ scope, fault }: Trial, { plan, seconds }: Cure): Finding {
  const { context, named } = scope;
  const { object, changes } = plan.edit;
  const subject = refTo(context, object);
  const cured = named.find((each) => refersTo(fault.subject, each));
  const restart: Statement = object.kind === 'CronJob' ? { kind: 'editNewRun' } : { kind: 'editRestart', subject };
  let edit = changes.length === 0 ? restart : changesIn(object, changes);
  if (changes.length > 0 && object !== cured) edit = { kind: 'editIn', edit, object: subject };
  const cure = remark({ kind: 'cures', subject, edit, result: resultOf(context, fault, cured), seconds });
  const how = plan.command === undefined ? [remark({ kind: 'mustBeReplaced', subject })] : [];
  return shownBy(plan.command, { ...cure, because: how });
}

function resultOf(context: Investigation, fault: Finding, cured: KubeObject | undefined): Statement {
  if (cured === undefined) return { kind: isRequest(fault) ? 'curedRequest' : 'curedFault' };
  const subject = refTo(context, cured);
  if (cured.kind.endsWith('Job')) return { kind: 'curedComplete', subject };
  const isKeptRunning = valueAt(cured, [...(podSpecPath(cured) ?? []), 'restartPolicy']) === 'Always';
  return { kind: isKeptRunning && !works(cured) ? 'curedReady' : 'curedWorks', subject };
}

/** `without a.b and with a.c: 1 and d: 2` */
function changesIn(object: KubeObject, changes: readonly Change[]): Statement {
  const shown = (field: string, value: unknown) => {
    if (field.endsWith('defaultMode') && typeof value === 'number') return `0${value.toString(8)}`;
    return typeof value === 'string' && value !== '' ? value : JSON.stringify(value);
  };
  const parts = changes.map(({ path, value }, index): Statement => {
    const [field, old, before] = [labelOf(object, path), valueAt(object, path), changes[index - 1]];
    if (value === undefined) return { kind: 'editWithout', field };
    const isSibling = before?.path.slice(0, -1).join() === path.slice(0, -1).join();
    const name = isSibling ? (path.at(-1) ?? '') : field;
    const setting: Statement = { kind: 'editSets', field: name, value: shown(field, value) };
    if (before?.value !== undefined) return setting;
    const edit: Statement = { kind: 'editWith', setting };
    return old !== undefined && changes.length === 1 ? { kind: 'editInstead', edit, old: shown(field, old) } : edit;
  });
  return parts.reduce((one, other) => ({ kind: 'editBoth', one, other }));
}
