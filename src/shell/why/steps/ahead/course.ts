/** Runs a copy of the world ahead, and asks the rules there again and again, until it is clear which symptoms end for good. */

import type { World } from '../../../../sim/cluster/world.ts';
import { kindOf } from '../../../../sim/diagnosis/refs.ts';
import { SECOND } from '../../../../sim/lib/units.ts';
import { canAfford, priceIn, runWithin, shareFor } from '../../core/budget.ts';
import { causesOf, defined, type Finding, type Investigation, problemsOf } from '../../core/finding.ts';
import type { Question, Work } from '../../core/question.ts';
import { investigationOf } from '../../inquiry/investigation.ts';
import { isFlooding } from '../../readers/floods.ts';
import { hasLostApiServer } from '../../rules/control-plane/components.ts';
import {
  isFailingPod,
  isOtherWork,
  isSameProblem,
  isShortage,
  type Look,
  longestRunUs,
  progressOf,
  restartsOf,
  sightingIn,
  type Watch,
  watchOf,
} from './sightings.ts';
import { awaitsRetry, isUndecided, mayTakeMinutes, TIMER } from './waits.ts';

/** What becomes of a symptom. Times count from the start of the look ahead. */
export interface Course {
  readonly symptom: Finding;
  /** The forms in which it has shown, oldest first. */
  readonly sightings: readonly Sighting[];
  /** Undefined if it lasts, or comes and goes. */
  readonly endUs: number | undefined;
  /** Whether it outlasts the look ahead only because the work is slow. */
  readonly isSlowWork: boolean;
  /** Set if the budget ran out before its fate was clear. */
  readonly stoppedUs: number | undefined;
}

export interface Sighting {
  readonly afterUs: number;
  readonly found: Finding;
}

interface Track {
  readonly watch: Watch;
  readonly sightings: Sighting[];
  /** How long the symptom must stay away; longer than any of its containers has run before it ended. */
  quietUs: number;
  restarts: number;
  /** The statuses of its objects, and when they last changed. A stored object is replaced, never modified. */
  statuses: readonly unknown[];
  changedUs: number;
  /** The furthest that its workloads have come, and when. */
  progress: number;
  advancedUs: number;
  /** The last look without the symptom, and the number of sightings before it. */
  absence?: { readonly pods: ReadonlySet<string>; readonly sightings: number; readonly sinceUs: number };
}

/** A symptom that still shows after the longest back-off, and a start after it, does not end. */
const HORIZON_US = 330 * SECOND;
/** The longest back-off of a controller, and a start after it. */
const LONG_HORIZON_US = 1030 * SECOND;
/** By then the periodic work of all components has had its turn. */
const SHORT_HORIZON_US = 120 * SECOND;
/** How long a symptom must stay away: two rounds of whatever happens every minute. */
const QUIET_US = 130 * SECOND;
/** Asking the rules takes as long as this many events. */
const EVENTS_PER_LOOK = 600;
const MAX_PAUSE_US = 60 * SECOND;
/** If the events run out, this much time without a symptom has to do. */
const MIN_QUIET_US = 10 * SECOND;

export function* coursesOf(question: Question, symptoms: readonly Finding[]): Work<readonly Course[]> {
  const copy = question.world.fork();
  const startUs = copy.now;
  const { state } = copy.kernel;
  const tracks = symptoms.map((symptom): Track => {
    const watch = watchOf(question.context, symptom, symptoms);
    const sightings = [{ afterUs: 0, found: symptom }];
    return { watch, sightings, quietUs: QUIET_US, restarts: 0, statuses: [], changedUs: 0, progress: 0, advancedUs: 0 };
  });
  copy.stopKeyframes();
  const share = shareFor('ahead');
  let lookedUs = 0;
  let open = tracks;
  while (open.length > 0 && canAfford(share)) {
    const stepUs = copy.now - startUs < 30 * SECOND ? SECOND : 2 * SECOND;
    yield* runWithin(share, copy, copy.now + stepUs);
    const afterUs = copy.now - startUs;
    for (const track of open) noteChanges(track, copy, afterUs);
    const isLast = share.left <= 0 || (afterUs >= HORIZON_US && lookedUs < HORIZON_US);
    if (!isLast && !open.some((track) => isDue(track, lookedUs, afterUs))) continue;
    const look = lookAt(copy, question);
    for (const track of open) record(track, look, lookedUs, afterUs);
    share.left -= priceIn(state, EVENTS_PER_LOOK);
    lookedUs = afterUs;
    open = open.filter((track) => isOpen(track, look, afterUs));
  }
  const last = investigationOf(copy, question.context.examine, question.context.askedUs);
  return tracks.map((track) => {
    const endUs = endOf(track);
    const isSure = endUs !== undefined && lookedUs >= endUs + MIN_QUIET_US;
    return {
      symptom: track.watch.symptom,
      sightings: track.sightings,
      endUs: isSure ? endUs : undefined,
      isSlowWork: !isSure && isSlowWork(track, last),
      stoppedUs: !isSure && open.includes(track) ? lookedUs : undefined,
    };
  });
}

/** Nothing has failed, and it waits for a timer, or is a rollout that still advances and has left no pod behind. */
function isSlowWork({ sightings, advancedUs }: Track, context: Investigation): boolean {
  const lastUs = sightings.at(-1)?.afterUs ?? 0;
  const late = sightings.filter(({ afterUs }) => afterUs >= lastUs / 2).map(({ found }) => problemsOf(found));
  const [first = [], last = []] = [late[0], late.at(-1)];
  const hasFailed = (found: Finding) => isFlooding(found) || isShortage(found) || awaitsRetry(context, found);
  if (lastUs < MIN_QUIET_US || late.flat().some(hasFailed)) return false;
  const isTimed = (found: Finding) => problemsOf(found).some((each) => TIMER.has(each.kind));
  const leaves = last.filter((each) => causesOf(each).every(({ atUs }) => atUs !== undefined));
  const stays = (found: Finding) => kindOf(found.subject) === 'Pod' && first.some((each) => isSameProblem(each, found));
  return leaves.every(isTimed) || (advancedUs > lastUs / 2 && last.filter(stays).every(isTimed));
}

/** A symptom that waits for nothing slow is judged early. */
function isOpen(track: Track, { context }: Look, afterUs: number): boolean {
  const endUs = endOf(track);
  if (endUs !== undefined) return afterUs < endUs + track.quietUs;
  const forms = [track.watch.symptom, ...track.sightings.slice(-1).map(({ found }) => found)];
  const isSlow = () => forms.flatMap(problemsOf).some((each) => mayTakeMinutes(context, each));
  // The rules suspect a container for minutes after a single restart.
  const awaitsRestart = forms.some((each) => each.mustRecur === true && isFailingPod(each));
  if (afterUs < HORIZON_US) return afterUs < SHORT_HORIZON_US || awaitsRestart || isSlow();
  return afterUs < LONG_HORIZON_US && forms.flatMap(problemsOf).some((each) => isUndecided(context, each));
}

function endOf({ absence, sightings }: Track): number | undefined {
  return absence?.sightings === sightings.length ? absence.sinceUs : undefined;
}

function noteChanges(track: Track, copy: World, afterUs: number): void {
  const objects = track.watch.objectsIn(copy.kernel.state);
  const statuses = objects.map(({ status }) => status);
  if (statuses.length === track.statuses.length && statuses.every((each, i) => each === track.statuses[i])) return;
  const restarts = restartsOf(objects);
  // The first restart of a container comes at once, so no look sees it down.
  if (restarts > track.restarts && endOf(track) !== undefined)
    track.sightings.push({ afterUs, found: track.watch.symptom });
  if (progressOf(objects) > track.progress) [track.progress, track.advancedUs] = [progressOf(objects), afterUs];
  track.quietUs = Math.max(track.quietUs, longestRunUs(objects) + MIN_QUIET_US);
  [track.statuses, track.restarts, track.changedUs] = [statuses, restarts, afterUs];
}

/** Looks become rarer with time. While a symptom is away, each change of its objects may be its return. */
function isDue(track: Track, lookedUs: number, afterUs: number): boolean {
  const [endUs, pauseUs] = [endOf(track), afterUs - lookedUs];
  const hasChanged = track.changedUs > lookedUs;
  if (endUs !== undefined && (hasChanged || afterUs >= endUs + track.quietUs)) return true;
  return pauseUs >= Math.min(hasChanged ? lookedUs / 3 : lookedUs, MAX_PAUSE_US);
}

function lookAt(copy: World, { context, inquiry }: Question): Look {
  const other = investigationOf(copy, context.examine, context.askedUs);
  return { context: other, answers: defined(inquiry(other)), isBlind: hasLostApiServer(context, other) };
}

function record(track: Track, look: Look, lookedUs: number, afterUs: number): void {
  const { watch, sightings, absence, changedUs } = track;
  const found = sightingIn(look, watch, endOf(track) !== undefined);
  if (found !== undefined) return void sightings.push({ afterUs, found });
  const relapse = sightings.slice(absence?.sightings).map((each) => each.found);
  const wasAway = absence !== undefined && relapse.every((each) => isOtherWork(look, each, absence.pods));
  if (wasAway) sightings.length = absence.sightings;
  const goneUs = changedUs > lookedUs ? changedUs : afterUs;
  track.absence = {
    pods: new Set(look.context.objects('pods').map(({ metadata }) => `${metadata.namespace}/${metadata.name}`)),
    sightings: sightings.length,
    sinceUs: wasAway ? absence.sinceUs : goneUs,
  };
}
