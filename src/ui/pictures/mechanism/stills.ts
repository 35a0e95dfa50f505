/** Replays a command in a fork of the world, and collects the steps that a picture has for it. */
import { createTraceReader } from '../../../sim/cluster/observe/trace.ts';
import { followInPieces } from '../../../sim/cluster/world.ts';
import type { Subject } from '../subject/subject.ts';
import type { Change } from './change.ts';
import type { Mechanism, Still } from './mechanism.ts';

/** The narrator is asked this often whether it still waits. */
const sliceUs = 100_000;
/** These bound the work in a large or busy cluster. */
const mostEvents = 150_000;
const mostStills = 16;

export interface TimedStill<Picture> extends Still<Picture> {
  readonly atUs: number;
}

export function* stillsOf<Picture>(
  mechanism: Mechanism<Picture>,
  subject: Subject,
  change: Change,
): Generator<number, TimedStill<Picture>[], void> {
  const { world } = subject;
  const inputs = { inputs: [...world.inputs], forgotten: world.forgotten };
  const fork = yield* world.forkInPieces(Math.max(0, change.atUs - 1));
  fork.stopKeyframes();
  const { state, trace } = fork.kernel;
  const narrator = mechanism.narrate({ ...subject, world: fork }, change);
  const reader = createTraceReader();
  reader.skip(trace);
  const stills: TimedStill<Picture>[] = [];
  const timed = (atUs: number) => (still: Still<Picture>) => ({ atUs, ...still });
  let latestUs = change.endUs;
  const watch = () => {
    const events = reader.read(trace);
    for (const event of events.length > 0 ? events : [undefined]) {
      const added = stills.length < mostStills ? narrator.after(event) : [];
      if (added.length > 0) latestUs = Math.max(latestUs, fork.now);
      if (added[0] && added[0].sentence === stills.at(-1)?.sentence) stills.pop();
      stills.push(...added.map(timed(fork.now)));
    }
  };
  const lastEvent = state.steps + mostEvents;
  while (fork.now <= latestUs + narrator.patienceUs()) {
    if (state.steps >= lastEvent || stills.length >= mostStills) return stills;
    yield* followInPieces(fork, inputs, fork.now + sliceUs, { watch });
    yield 0;
  }
  return [...stills, ...(narrator.end?.() ?? []).map(timed(latestUs))];
}
