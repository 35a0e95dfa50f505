/** Replays a command in a fork of the world, and collects the steps that a picture has for it. */
import { createTraceReader } from '../../../sim/cluster/observe/trace.ts';
import { followInPieces, type InputLog } from '../../../sim/cluster/world.ts';
import type { PictureControl } from '../controls/control.ts';
import type { Subject } from '../subject/subject.ts';
import type { Change } from './change.ts';
import type { Mechanism, Still } from './mechanism.ts';

/** The narrator is asked this often whether it still waits. */
const sliceUs = 100_000;
/** These bound the work in a large or busy cluster. */
const mostEvents = 150_000;
const mostStills = 16;
/** A command shifts the random latencies, so what happens without it too does not happen at exactly the same time. */
const sameTimeUs = 50_000;

export interface TimedStill<Picture> extends Still<Picture> {
  readonly atUs: number;
  /** The controls of that moment. */
  readonly controls: readonly PictureControl[];
}

/** What a narrator has told: the steps of each event, and those that say how things are left. */
export interface Narration<Picture> {
  readonly events: readonly (readonly TimedStill<Picture>[])[];
  readonly ending: readonly TimedStill<Picture>[];
}

/** @returns only the steps that the command has caused. A second fork, which does not get the command, shows which those are */
export function* stillsOf<Picture>(
  mechanism: Mechanism<Picture>,
  subject: Subject,
  change: Change,
): Generator<number, TimedStill<Picture>[], void> {
  const told = yield* narrate(mechanism, yield* forkBefore(subject, change), change, logOf(subject.world));
  if (told.events.length === 0 || change.inputs.length === 0) return [...told.events.flat(), ...told.ending];
  const without = yield* forkBefore(subject, change);
  return causedStills(told, yield* narrate(mechanism, without, { ...change, inputs: [] }, logOf(without.world)));
}

/** @returns the steps up to `untilUs`, whatever has caused them */
export function* stillsUntil<Picture>(
  mechanism: Mechanism<Picture>,
  subject: Subject,
  change: Change,
  untilUs: number,
): Generator<number, TimedStill<Picture>[], void> {
  const inFork = yield* forkBefore(subject, change);
  const { ending, events } = yield* narrate(mechanism, inFork, change, logOf(subject.world), untilUs);
  return [...events.flat(), ...ending];
}

/** @param anyway  what is told without the command. An event that is told alike in both, at the same time, is not the command's */
export function causedStills<Picture>(told: Narration<Picture>, anyway: Narration<Picture>): TimedStill<Picture>[] {
  const unmatched = [...anyway.events];
  const caused = told.events.filter((stills) => {
    const twin = unmatched.findIndex((others) => areAlike(stills, others));
    if (twin >= 0) unmatched.splice(twin, 1);
    return twin < 0;
  });
  const endsAlike = told.ending.every(({ sentence }) => anyway.ending.some((other) => other.sentence === sentence));
  return caused.length === 0 && endsAlike ? [] : [...caused.flat(), ...told.ending];
}

function areAlike(stills: readonly TimedStill<unknown>[], others: readonly TimedStill<unknown>[]): boolean {
  const isAlike = ({ atUs, sentence }: TimedStill<unknown>, other: TimedStill<unknown> | undefined) =>
    sentence === other?.sentence && Math.abs(atUs - other.atUs) <= sameTimeUs;
  return stills.length === others.length && stills.every((still, at) => isAlike(still, others[at]));
}

/** @param log  the inputs that the fork gets */
function* narrate<Picture>(
  mechanism: Mechanism<Picture>,
  inFork: Subject,
  change: Change,
  log: InputLog,
  untilUs = Number.POSITIVE_INFINITY,
): Generator<number, Narration<Picture>, void> {
  const fork = inFork.world;
  const { state, trace } = fork.kernel;
  const narrator = mechanism.narrate(inFork, change);
  const reader = createTraceReader();
  reader.skip(trace);
  const events: TimedStill<Picture>[][] = [];
  const timed = (atUs: number) => (still: Still<Picture>) => ({
    atUs,
    controls: mechanism.controlsOf(inFork, still.picture),
    ...still,
  });
  let latestUs = change.endUs;
  let count = 0;
  const watch = () => {
    const rows = reader.read(trace);
    for (const event of rows.length > 0 ? rows : [undefined]) {
      const added = count < mostStills ? narrator.after(event) : [];
      if (added.length === 0) continue;
      latestUs = Math.max(latestUs, fork.now);
      if (added[0]?.sentence === events.at(-1)?.at(-1)?.sentence) events.at(-1)?.pop();
      if (events.at(-1)?.length === 0) events.pop();
      events.push(added.map(timed(fork.now)));
      count = events.flat().length;
    }
  };
  const lastEvent = state.steps + mostEvents;
  while (fork.now <= latestUs + narrator.patienceUs()) {
    if (state.steps >= lastEvent || count >= mostStills) return { events, ending: [] };
    yield* followInPieces(fork, log, Math.min(fork.now + sliceUs, untilUs), { watch });
    if (fork.now >= untilUs) break;
    yield 0;
  }
  return { events, ending: (narrator.end?.() ?? []).map(timed(latestUs)) };
}

/** A replay stops the cluster at one of its events, so the next command may begin in the same microsecond as that event. */
function* forkBefore(subject: Subject, { atUs, inputs: [first] }: Change): Generator<number, Subject, void> {
  const { forgotten, inputs } = subject.world;
  const earlier = { inputs: inputs.slice(0, first && inputs.indexOf(first)), forgotten };
  const fork = yield* subject.world.forkInPieces(Math.max(0, atUs - 1));
  fork.stopKeyframes();
  if (first) yield* followInPieces(fork, earlier, first.at, { steps: first.step });
  return { ...subject, world: fork };
}

function logOf({ forgotten, inputs }: InputLog): InputLog {
  return { inputs: [...inputs], forgotten };
}
