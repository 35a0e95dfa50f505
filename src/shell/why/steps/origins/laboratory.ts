/** Runs the experiments of one answer within its budget, and keeps their results. */

import type { Findings } from '../../../../sim/diagnosis/finding.ts';
import { areAlike } from '../../../../sim/diagnosis/refs.ts';
import { canAfford, priceIn, priceSince, type Share } from '../../core/budget.ts';
import { defined, type Finding, type Investigation, isTooLargeToFork } from '../../core/finding.ts';
import type { Question, Work } from '../../core/question.ts';
import { hasWorkingRequest, topicOf, topicsOf } from '../../core/topics.ts';
import { investigationOf } from '../../inquiry/investigation.ts';
import { hasLostApiServer } from '../../rules/control-plane/components.ts';
import { lookAhead } from '../ahead/look-ahead.ts';
import { worldWithout } from './other-history.ts';
import { restartBy } from './restarts.ts';

/** Copying a world and examining it take as long as this many events. */
const EVENTS_PER_COPY = 7_000;
/** A look ahead has its own limit, and usually takes this many. */
const EVENTS_PER_LOOK = 15_000;

/** The present of another history, and its problems by topic. */
export interface Outcome {
  readonly other: Investigation;
  readonly topics: ReadonlyMap<string, Finding>;
  readonly requestWorks: boolean;
}

export interface Laboratory extends Question {
  /** The topics of all that the rules find in the world, also of what is only unfinished. Set at its first use. */
  present?: ReadonlyMap<string, Finding>;
  /** By the index of the omitted input; undefined if the experiment shows nothing. */
  readonly results: Map<number, Outcome | undefined>;
  /** The same for restarts, by index and symptom. */
  readonly restarts: Map<string, Outcome | undefined>;
  /** The omitted inputs whose experiments are paid for. */
  readonly granted: Set<number>;
}

export function laboratoryFor(question: Question): Laboratory {
  return { ...question, results: new Map(), restarts: new Map(), granted: new Set() };
}

/** The history without an input and without the later changes of the same object or file. */
export function* outcomeWithout(laboratory: Laboratory, index: number): Work<Outcome | undefined> {
  const { world, context, inquiry, results } = laboratory;
  if (!results.has(index) && grant(laboratory, index)) {
    const copy = yield* worldWithout(world, index);
    const other = copy && investigationOf(copy, context.examine);
    results.set(index, other && outcomeOf(context, other, inquiry(other)));
  }
  return results.get(index);
}

/** The same history with plain restarts in place of those changes. The outcome holds only the lasting faults of the symptom's subject. */
export function* outcomeOfRestart(laboratory: Laboratory, index: number, symptom: Finding): Work<Outcome | undefined> {
  const { context, restarts } = laboratory;
  const key = `${index} ${topicOf(symptom)}`;
  if (!restarts.has(key) && pay(context, context.budget.trials, index))
    restarts.set(key, yield* tryRestart(laboratory, index, symptom));
  return restarts.get(key);
}

function* tryRestart(laboratory: Laboratory, index: number, symptom: Finding): Work<Outcome | undefined> {
  const { context, inquiry } = laboratory;
  const world = yield* worldWithout(laboratory.world, index, (omitted) => restartBy(context, omitted));
  if (world === undefined) return undefined;
  const other = investigationOf(world, context.examine);
  const findings = defined(inquiry(other)).filter(
    (found) =>
      found.isRemark === true || topicOf(found) === topicOf(symptom) || areAlike(found.subject, symptom.subject),
  );
  if (findings.length > 0) context.budget.trials.left -= priceIn(other.state, EVENTS_PER_LOOK);
  // The restart may still be under way.
  const { faults, doubt } = yield* lookAhead({ ...laboratory, world, context: other }, findings);
  return doubt === undefined ? outcomeOf(context, other, faults) : undefined;
}

function outcomeOf(context: Investigation, other: Investigation, findings: Findings): Outcome | undefined {
  if (hasLostApiServer(context, other)) return undefined;
  return { other, topics: topicsOf(findings), requestWorks: hasWorkingRequest(findings) };
}

/** Sets the events for `outcomeWithout` aside. @returns false if too few are left */
export function grant({ context, granted }: Laboratory, index: number): boolean {
  if (!granted.has(index) && pay(context, context.budget.origins, index)) granted.add(index);
  return granted.has(index);
}

function pay({ state, inputs }: Investigation, share: Share, index: number): boolean {
  const cost = priceSince(state, inputs[index]!) + priceIn(state, EVENTS_PER_COPY);
  if (isTooLargeToFork(state) || !canAfford(share, cost)) return false;
  share.left -= cost;
  return true;
}
