/** What is wrong, without the experiments that look for origins and cures. */

import type { World } from '../../../sim/cluster/world.ts';
import { hostOf, keyOf } from '../../../sim/diagnosis/refs.ts';
import { causesOf, defined, type Finding, type Investigation, type Kind, problemsOf, remark } from '../core/finding.ts';
import { objectsLike } from '../core/object-refs.ts';
import { finish, type Inquiry, type Question, type Verdict, type Work } from '../core/question.ts';
import { investigationOf } from '../inquiry/investigation.ts';
import { isSystemObject, LAYERS } from '../inquiry/layers.ts';
import { whyObject } from '../inquiry/objects.ts';
import { lookAhead } from '../steps/ahead/look-ahead.ts';
import { isPart } from '../steps/ahead/sightings.ts';
import { subjectCalled } from '../steps/subjects/named-subject.ts';

export interface Survey extends Verdict {
  /** Its inquiry asks the layers that have found something. */
  readonly question: Question;
  /** A remark, if a fault has kept the later layers from being examined. */
  readonly stop?: Finding | undefined;
}

/** The findings of each layer, up to the first that has any. */
export function firstLayersOf(context: Investigation): readonly (readonly Finding[])[] {
  const results: (readonly Finding[])[] = [];
  for (const layer of LAYERS) if (results.flat().length === 0) results.push(defined(layer(context)));
  return results;
}

/**
 * Examines the layers of the whole cluster, up to the first with a fault that affects all. One look ahead serves all layers, unless such a
 * finding must be judged before the search can go on.
 */
export function* survey(world: World, context: Investigation, first = firstLayersOf(context)): Work<Survey> {
  const questionOf = (parts: readonly Part[]): Question => ({
    world,
    context,
    inquiry: (other) => parts.flatMap(({ layer }) => layer(other)),
  });
  const parts: Part[] = [];
  const verdicts: Verdict[] = [];
  let judged = 0;
  let isStopped = false;
  for (const [index, layer] of LAYERS.entries()) {
    const known = new Set(parts.flatMap(({ found }) => found).flatMap(subjectsIn));
    const found = defined(first[index] ?? layer(context)).filter(
      (each) => !subjectsIn(each).some((one) => known.has(one)),
    );
    if (found.length > 0) parts.push({ layer, found });
    const isLast = layer === LAYERS.at(-1);
    if (!isLast && !found.some((each) => affectsAll(context, each))) continue;
    const open = parts.slice(judged);
    const findings = open.flatMap((part) => part.found);
    const verdict = yield* lookAhead(questionOf(open), findings);
    verdicts.push(verdict);
    judged = parts.length;
    isStopped = !isLast && verdict.faults.some((each) => affectsAll(context, each));
    if (isStopped) break;
  }
  return {
    question: questionOf(parts),
    faults: withoutEchoes(verdicts),
    // While the cluster itself is at work, the later layers only see the effects of that.
    unfinished: verdicts.find(({ unfinished }) => unfinished.length > 0)?.unfinished ?? [],
    doubt: verdicts.find(({ doubt }) => doubt !== undefined)?.doubt,
    // Without a cluster, nothing else is there to be hidden.
    stop: isStopped && parts[0]?.layer !== LAYERS[0] ? remark({ kind: 'searchStopped' }) : undefined,
  };
}

interface Part {
  readonly layer: Inquiry;
  readonly found: readonly Finding[];
}

/** Components also log the errors of broken pods, so beside other findings an error needs a cause of its own. */
function withoutEchoes(verdicts: readonly Verdict[]): readonly Finding[] {
  const faults = verdicts.flatMap((each) => each.faults);
  const isLogged = (found: Finding) => found.kind === 'keepsSaying';
  const isAlone = faults.every(isLogged) && verdicts.every(({ unfinished }) => unfinished.length === 0);
  return isAlone ? faults : faults.filter((each) => !isLogged(each) || causesOf(each).length > 0);
}

/** The objects and components that a finding and its causes are about. Later layers only find more symptoms of the same fault in them. */
function subjectsIn(found: Finding): readonly string[] {
  return problemsOf(found)
    .map(({ subject }) => subject)
    .filter(isPart)
    .map(keyOf);
}

/** Findings without an object for a subject, whose fault stays with some pods or users. */
const CONFINED = new Set<Kind>([
  'denied',
  'nodeCordoned',
  'notDrained',
  'outOfMemory',
  'pulls',
  'pullWaits',
  'releaseStuck',
  'oldManifest',
]);

/** Whether it is a fault of a machine, a component, an add-on or the network, on which everything else depends. */
function affectsAll(context: Investigation, fault: Finding): boolean {
  return problemsOf(fault).some((each) => {
    if (CONFINED.has(each.kind)) return false;
    const objects = objectsLike(context.state, each.subject);
    return objects.length === 0 ? each === fault || hostOf(each.subject) !== undefined : objects.some(isSystemObject);
  });
}

/**
 * @param name  of a subject, as `why` takes it; without it, the whole cluster is judged
 * @returns undefined if there is no such subject
 */
export function verdictOn(world: World, name?: string): Verdict | undefined {
  const context = investigationOf(world, whyObject);
  if (name === undefined) return finish(survey(world, context));
  const subject = subjectCalled(context, name);
  if (subject === undefined) return undefined;
  const { inquiry, object } = subject;
  return finish(lookAhead({ world, context, inquiry, object }, inquiry(context)));
}
