/** Replays a change in a fork of the world, because the trace forgets, and collects what it set off. */
import { createConsequenceReader } from '../../../sim/cluster/observe/consequences/consequences.ts';
import type { Fact } from '../../../sim/cluster/observe/consequences/fact.ts';
import { createTraceReader } from '../../../sim/cluster/observe/trace.ts';
import { followInPieces, type InputLog, type World } from '../../../sim/cluster/world.ts';
import { SECOND } from '../../../sim/lib/units.ts';
import type { Change } from '../mechanism/change.ts';
import type { Subject } from '../subject/subject.ts';
import { createHops, type Hop } from './hops.ts';
import { outlineOf } from './outline.ts';
import { commandsOfPrograms, requestsOfPrograms } from './program-facts.ts';

export interface Story {
  readonly kind: 'story';
  readonly change: Change;
  readonly hops: readonly Hop[];
  /** Some consequences are left out, because they might give the cause of a task away. */
  readonly isPartial: boolean;
  /** It names no component (`outline.ts`). */
  readonly isOutline: boolean;
  /** The world just before the change, and the inputs with which it goes on. */
  readonly start: World;
  readonly inputs: InputLog;
  /** The time of the real world. Later hops have not happened in it yet. */
  readonly nowUs: number;
}

/** The story is over after this long without news. It is more than a pod's grace period and a kubelet's sync period. */
const quietUs = 95 * SECOND;
/** The pods of a lost node are evicted after five minutes. */
const evictionUs = 320 * SECOND;
/** The learner's programs do not run in a fork. For longer than this, their silence would have consequences of its own. */
const withoutProgramsUs = 20 * SECOND;
/** Bounds the work in a large or busy cluster. */
const mostSteps = 150_000;

/** @returns undefined if the command has changed nothing */
export function* storyOf(
  { focus, world }: Subject,
  change: Change,
  isSecret: boolean,
): Generator<number, Story | undefined, void> {
  const inputs = { inputs: [...world.inputs], forgotten: world.forgotten };
  const nowUs = world.now;
  const hasPrograms = inputs.inputs.some(({ command }) => command?.program !== undefined);
  const latestUs = hasPrograms ? nowUs + withoutProgramsUs : Number.POSITIVE_INFINITY;
  const start = yield* world.forkInPieces(Math.max(0, change.atUs - 1));
  const all = yield* hopsAfter(change, start.fork(), inputs, { isSecret, latestUs });
  if (all.length === 0) return undefined;
  const isOutline = focus?.isFirstStep === true;
  const hops = isOutline ? outlineOf(all) : all;
  return { kind: 'story', change, hops, isPartial: isSecret, isOutline, start, inputs, nowUs };
}

function* hopsAfter(
  change: Change,
  fork: World,
  inputs: InputLog,
  { isSecret, latestUs }: { readonly isSecret: boolean; readonly latestUs: number },
): Generator<number, readonly Hop[], void> {
  fork.stopKeyframes();
  const { state, trace } = fork.kernel;
  const reader = createTraceReader();
  reader.skip(trace);
  const factsOf = createConsequenceReader(change.hosts, requestsOfPrograms(inputs, change.atUs));
  const commands = commandsOfPrograms(inputs, change.atUs);
  const commandsUntil = (atUs: number) => commands.splice(0, commands.findLastIndex((fact) => fact.atUs <= atUs) + 1);
  const hops = createHops(change);
  const lastStep = state.steps + mostSteps;
  let endUs = change.endUs + quietUs;
  const read = () => {
    const facts = reader.read(trace).flatMap((traced) => [...commandsUntil(traced.row.at), ...factsOf(traced, state)]);
    for (const fact of facts) {
      const isNews = !(isSecret && mayTellCause(fact)) && hops.add(fact);
      const isNodeLost = fact.kind === 'unready' && fact.subject.kind === 'Node';
      if (isNews) endUs = Math.max(endUs, fact.atUs + (isNodeLost ? evictionUs : quietUs));
    }
  };
  while (fork.now < Math.min(endUs, latestUs) && state.steps < lastStep) {
    for (const share of followInPieces(fork, inputs, fork.now + SECOND)) {
      read();
      yield share;
    }
    read();
    yield 0;
  }
  return hops.all();
}

/** Whether it says more than `kubectl get` would. */
function mayTellCause({ kind }: Fact): boolean {
  return !/^(asked|stored|refused|unanswered|created|deleted|removed|scaled|bound|started|stopping|ready)$/.test(kind);
}
