/** Replays a change in a fork of the world, because the trace forgets, and collects what it set off. */
import { createConsequenceReader } from '../../../sim/cluster/observe/consequences/consequences.ts';
import type { Fact } from '../../../sim/cluster/observe/consequences/fact.ts';
import { createTraceReader } from '../../../sim/cluster/observe/trace.ts';
import { followInPieces, type InputLog, type World } from '../../../sim/cluster/world.ts';
import { type Beat, createBeats } from './beats.ts';
import { type Change, changesIn, type Typed } from './change.ts';

export interface Story {
  readonly change: Change;
  readonly beats: readonly Beat[];
  /** Some consequences are left out, because they might give the cause of a task away. */
  readonly isPartial: boolean;
  /** The world just before the change, and the inputs with which it goes on. */
  readonly start: World;
  readonly inputs: InputLog;
  /** The time of the real world. Later beats have not happened in it yet. */
  readonly nowUs: number;
}

const SECOND = 1_000_000;
/** The story is over after this long without news. It is more than a pod's grace period and a kubelet's sync period. */
const quietUs = 95 * SECOND;
/** The pods of a lost node are evicted after five minutes. */
const evictionUs = 320 * SECOND;
/** Bounds the work in a large or busy cluster. */
const mostSteps = 150_000;
/** Commands such as `kubectl exec` may change something, but mostly do not. This many are tried. */
const mostTries = 5;

/** @returns undefined if none of the commands has changed anything */
export function* findStory(
  world: World,
  typed: readonly Typed[],
  isSecret: boolean,
): Generator<number, Story | undefined, void> {
  const inputs = { inputs: [...world.inputs], forgotten: world.forgotten };
  const nowUs = world.now;
  const changes = changesIn(inputs, typed, [...world.kernel.state.hosts.keys()]);
  for (const change of changes.slice(0, mostTries)) {
    const start = yield* world.forkInPieces(Math.max(0, change.atUs - 1));
    start.stopKeyframes();
    const beats = yield* beatsAfter(change, start.fork(), inputs, isSecret);
    if (beats.length > 0) return { change, beats, isPartial: isSecret, start, inputs, nowUs };
  }
  return undefined;
}

function* beatsAfter(
  change: Change,
  fork: World,
  inputs: InputLog,
  isSecret: boolean,
): Generator<number, readonly Beat[], void> {
  fork.stopKeyframes();
  const { state, trace } = fork.kernel;
  const reader = createTraceReader();
  reader.skip(trace);
  const factsOf = createConsequenceReader(change.hosts);
  const beats = createBeats(change);
  const lastStep = state.steps + mostSteps;
  let endUs = change.endUs + quietUs;
  const read = () => {
    for (const fact of reader.read(trace).flatMap((row) => factsOf(row, state))) {
      const isNews = !(isSecret && mayTellCause(fact)) && beats.add(fact);
      const isNodeLost = fact.kind === 'unready' && fact.subject.kind === 'Node';
      if (isNews) endUs = Math.max(endUs, fact.atUs + (isNodeLost ? evictionUs : quietUs));
    }
  };
  while (fork.now < endUs && state.steps < lastStep) {
    for (const share of followInPieces(fork, inputs, fork.now + SECOND)) {
      read();
      yield share;
    }
    read();
    yield 0;
  }
  return beats.all();
}

/** Whether it says more than `kubectl get` would. */
function mayTellCause({ kind }: Fact): boolean {
  return !/^(asked|stored|refused|unanswered|created|deleted|removed|scaled|bound|started|stopping|ready)$/.test(kind);
}
