/** Tells faults from work in progress: what ends by itself in a copy of the world is no fault, and has no origin. */

import type { Findings } from '../../../../sim/diagnosis/finding.ts';
import { hostOf, keyOf, kindOf, machineRef, type Ref } from '../../../../sim/diagnosis/refs.ts';
import { SECOND } from '../../../../sim/lib/units.ts';
import { isCreation } from '../../changes/changes.ts';
import {
  causesOf,
  defined,
  type Finding,
  type Investigation,
  isTooLargeToFork,
  type Kind,
  problemsOf,
  remark,
  type Statement,
} from '../../core/finding.ts';
import { objectOf } from '../../core/object-refs.ts';
import type { Question, Verdict, Work } from '../../core/question.ts';
import { groupOf, topicOf, topicsOf } from '../../core/topics.ts';
import { type Course, coursesOf } from './course.ts';
import type { Goal } from './kinds.ts';
import { haveOneSubject, isEvicted, isExaminable, isPart, isSameProblem, isShortage } from './sightings.ts';
import { awaitsRetry, hasKnownEnd, PROGRESS } from './waits.ts';

/** @param all  what the question's inquiry finds in the present */
export function* lookAhead(question: Question, all: Findings): Work<Verdict> {
  const { context } = question;
  const waits = defined(all).filter(hasKnownEnd);
  const findings = defined(all).filter((each) => !hasKnownEnd(each));
  // A refusal is in the past, so waiting cannot change it.
  const symptoms = findings.filter((each) => each.isRemark !== true && each.kind !== 'denied');
  if (symptoms.length === 0 || isTooLargeToFork(context.state))
    return { faults: findings.filter(({ mustRecur }) => mustRecur !== true), unfinished: waits };
  const courses = yield* coursesOf(question, [...new Set(symptoms)]);
  const ended = courses.filter(({ endUs }) => endUs !== undefined).map(({ symptom }) => symptom);
  const faults = findings.flatMap((found) => {
    const course = courses.find(({ symptom }) => symptom === found);
    if (course === undefined) return found;
    if (course.endUs !== undefined || course.isSlowWork) return [];
    // The failure that recurs may be another than the last one so far.
    const again = course.sightings.findLast((each) => each.found.mustRecur === true)?.found;
    return again ?? withVerdict(withLastingCauses(context, found, course, ended), course);
  });
  // A passing effect of a lasting fault is no work in progress.
  const blamed = new Set(faults.filter((each) => !isEviction(each)).flatMap(suspectsIn));
  const others = courses.filter(({ symptom }) => !suspectsIn(symptom).some((input) => blamed.has(input)));
  const [stoppedUs] = courses.flatMap((course) => (course.isSlowWork ? [] : (course.stoppedUs ?? [])));
  const doubt = stoppedUs === undefined ? undefined : remark({ kind: 'lookStopped', seconds: secondsOf(stoppedUs) });
  return { faults, unfinished: [...waits, ...remarksOn(context, others)], doubt };
}

/** The count of updated pods reads the same in a healthy rollout, so only this remark calls it a fault. */
function withVerdict(fault: Finding, { sightings, stoppedUs }: Course): Finding {
  if (fault.kind !== 'isRenewed' || stoppedUs !== undefined) return fault;
  const seconds = secondsOf(sightings.at(-1)?.afterUs ?? 0);
  return { ...fault, because: [remark({ kind: 'rolloutStuck', seconds }), ...fault.because] };
}

/** An evicted pod stays, even if its cause has been cured. */
function isEviction(found: Finding): boolean {
  return isEvicted(found) && problemsOf(found).length === 1;
}

function suspectsIn(found: Finding): readonly number[] {
  return found.input === undefined ? causesOf(found).flatMap(suspectsIn) : [found.input];
}

/**
 * Drops the causes that pass. Where none is left, it tells what follows them.
 * @param ended  the symptoms that end; a machine that gets well, however late, is no lasting cause
 */
function withLastingCauses(
  context: Investigation,
  symptom: Finding,
  { sightings }: Course,
  ended: readonly Finding[],
): Finding {
  const lastUs = sightings.at(-1)?.afterUs ?? 0;
  const passes = (found: Finding) =>
    found.subject?.type === 'machine' && ended.some((each) => isSameProblem(each, found));
  const late = sightings.filter(({ afterUs }) => afterUs >= lastUs / 2).flatMap(({ found }) => problemsOf(found));
  const topics = topicsOf(late);
  const lasts = (found: Finding) => topics.has(topicOf(found)) && !passes(found);
  // Looks can miss a detail of a fault that comes and goes. So only progress passes, and what is about a subject that gets well.
  const goesOn = (found: Finding) => {
    const isStillIll = isPart(found.subject) && late.some((each) => haveOneSubject(each, found));
    return lasts(found) || isStillIll || !(PROGRESS.has(found.kind) || isExaminable(found.subject));
  };
  const later = sightings
    .slice(1)
    .flatMap(({ afterUs, found }) => problemsOf(found).map((each) => ({ afterUs, each: untestable(context, each) })));
  const revised = (found: Finding): Finding => {
    const successor = later.find(({ each }) => isNextObstacle(each, found));
    if (successor !== undefined && !late.some((each) => missedIn(each) === missedIn(found)))
      return foreseen(successor.each, successor.afterUs);
    const causes = causesOf(found).filter(({ atUs }) => atUs === undefined);
    // A workload whose pods do not exist yet has no cause to show.
    const isExplained = causes.length === 0 ? groupOf(found) !== 'lacks' : causes.some(goesOn);
    if (lasts(found) && isExplained)
      return {
        ...found,
        because: found.because
          .filter((each) => !causes.includes(each) || goesOn(each))
          .map((each) => (causes.includes(each) ? revised(each) : each))
          .concat(causes.length === 0 ? otherEndOf(found, late, later) : []),
      };
    const next = later.find(({ each }) => haveOneSubject(each, found) && problemsOf(each).every(lasts));
    if (next === undefined || (causes.length === 0 && lasts(found) && problemsOf(next.each).length === 1)) return found;
    const isSame = lasts(found) && (evidenceOf(next.each) === evidenceOf(found) || problemsOf(next.each).length > 1);
    return {
      ...found,
      because: (isSame ? next.each.because : [next.each]).map((each) => foreseen(each, next.afterUs)),
    };
  };
  return revised(symptom);
}

/** A container whose next runs all end in another way than its last one. */
function otherEndOf(
  found: Finding,
  late: readonly Finding[],
  later: readonly { readonly afterUs: number; readonly each: Finding }[],
): readonly Finding[] {
  if (found.kind !== 'containerEnds') return [];
  const formOf = (each: Finding) => evidenceOf(each).replace(/\d+/g, '');
  const forms = new Set(late.filter((each) => isSameProblem(each, found)).map(formOf));
  const next = forms.size === 1 && !forms.has(formOf(found)) && later.find(({ each }) => forms.has(formOf(each)));
  return next ? [{ ...foreseen(next.each, next.afterUs), because: [], isRemark: true }] : [];
}

/** A key that is equal for findings that state the same, whatever their causes. */
function evidenceOf(found: Finding): string {
  return JSON.stringify({ ...found, because: undefined, command: undefined });
}

/** What a pod lacks: `secret "db" not found`. An error names only the first such thing. */
function missedIn(found: Finding): string | undefined {
  return /\w+ "[^"]+" not found|find key \S+/.exec(found.error ?? '')?.[0];
}

function isNextObstacle(later: Finding, found: Finding): boolean {
  if ((found.kind !== 'podWaits' && found.kind !== 'podsRefused') || !isSameProblem(later, found)) return false;
  return missedIn(found) !== undefined && missedIn(later) !== missedIn(found);
}

function foreseen(found: Finding, afterUs: number): Finding {
  if (problemsOf(found).length === 0) return found;
  return { ...found, inSeconds: secondsOf(afterUs) };
}

/** An experiment ends in the present, so it cannot test the suspects of what is yet to come. They stay unproven. */
function untestable(context: Investigation, found: Finding): Finding {
  const because = found.because.flatMap((cause) => {
    const { input, ...rest } = cause;
    if (input === undefined) return untestable(context, cause);
    if (cause.isProven === true) return cause;
    return isCreation(context.inputs, input) ? [] : rest;
  });
  return { ...found, because };
}

const MAX_REMARKS = 6;
/** What ends much later than the work that it waits for gets a remark of its own. */
const SAME_END_US = 30 * SECOND;

/** One remark for each piece of work, with the first symptom that leads to it. */
function remarksOn(context: Investigation, courses: readonly Course[]): readonly Finding[] {
  const told = new Map<string, number>();
  const remarks = courses.flatMap(({ symptom, sightings, isSlowWork, ...course }) => {
    const endUs = isSlowWork ? sightings.at(-1)?.afterUs : course.endUs;
    // The components of a machine start together.
    const own = machineOf(context, symptom.subject) ?? symptom.subject;
    const below = problemsOf(symptom)
      .slice(1)
      .filter((each) => isPart(each.subject) || isShortage(each))
      .flatMap(({ subject }) => subject ?? []);
    const subjects = [own === undefined ? topicOf(symptom) : keyOf(own), ...below.map(keyOf)];
    // A failure that does not recur has ended before the question.
    if (endUs === undefined || symptom.mustRecur === true) return [];
    if (subjects.some((each) => endUs < (told.get(each) ?? Number.NEGATIVE_INFINITY) + SAME_END_US)) return [];
    // Lost packets and failed requests are effects of work that has been told.
    if (told.size > 0 && !isExaminable(own)) return [];
    for (const subject of subjects) told.set(subject, endUs);
    return remarkOn(context, symptom, secondsOf(endUs), isSlowWork);
  });
  return remarks.slice(0, MAX_REMARKS);
}

/** `cp-1`, of `cp-1/etcd` and of the static pod `pod/etcd-cp-1`. */
function machineOf({ state }: Investigation, subject: Ref | undefined): Ref | undefined {
  const owners = objectOf(state, subject)?.metadata.ownerReferences;
  const host = hostOf(subject) ?? owners?.find(({ kind }) => kind === 'Node')?.name;
  return host === undefined ? undefined : machineRef(host);
}

const GOING = new Set<Kind>(['isGoing', 'podGoing', 'podStops', 'notReclaimed']);
const ROLLING_OUT = new Set<Kind>(['isRenewed', 'oneMoreFails', 'provesItself', 'notActedUpon']);

function isJob(subject: Ref | undefined): boolean {
  return kindOf(subject) === 'Job' || kindOf(subject) === 'CronJob';
}

function goalOf({ kind, subject }: Finding): Goal {
  if (GOING.has(kind)) return 'gone';
  return ROLLING_OUT.has(kind) || isJob(subject) || !isPart(subject) ? 'finished' : 'ready';
}

function outlookOf(context: Investigation, symptom: Finding, seconds: number, isSlow: boolean): Statement {
  // The name of a machine alone does not tell what it waits for.
  const subject = isPart(symptom.subject) ? symptom.subject : undefined;
  const goal = goalOf(symptom);
  if (isSlow) return { kind: 'takesLong', subject, goal, seconds };
  if (problemsOf(symptom).some((each) => awaitsRetry(context, each))) return { kind: 'recovers', subject, seconds };
  if (subject === undefined) return { kind: 'passes', seconds };
  // The rules have nothing to say about a Job that runs, so its end is unknown.
  if (isJob(subject) && goal !== 'gone') return { kind: 'startsToRun', subject, seconds };
  return { kind: 'unfinished', subject, goal, seconds };
}

function remarkOn(context: Investigation, symptom: Finding, seconds: number, isSlow: boolean): Finding {
  const outlook = outlookOf(context, symptom, seconds, isSlow);
  const details = [
    outlook.subject === undefined ? symptom : undefined,
    problemsOf(symptom).findLast(({ kind }) => PROGRESS.has(kind)),
    ...problemsOf(symptom).filter(isShortage),
  ];
  return {
    ...remark(outlook),
    because: [...new Set(defined(details))].map(asDetail),
  };
}

const OF_MEMORY = new Set<Kind>(['takesMemory', 'tookMemory', 'wasEvicted']);

/** Of the causes of what passes, only those of a node's lack of memory are worth telling. */
function asDetail(found: Finding): Finding {
  return {
    ...found,
    because: found.because.filter(({ kind }) => OF_MEMORY.has(kind)).map(asDetail),
    isRemark: true,
  };
}

function secondsOf(us: number): number {
  const coarse = us <= 60 * SECOND ? 5 : 10;
  const unit = us <= 20 * SECOND ? 1 : coarse;
  return Math.max(1, Math.round(us / SECOND / unit)) * unit;
}
