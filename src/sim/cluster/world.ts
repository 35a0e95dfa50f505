/**
 * The public API of the simulation. A world is defined by seed, spec and input log. It can be stepped, queried, broken, rewound and forked,
 * because any moment can be recomputed from the nearest keyframe.
 */

import { cloneState } from '../kernel/clone.ts';
import { isEvent, type ReplyEvent, type StreamEvent } from '../kernel/events.ts';
import { hashPlain, hex } from '../kernel/hash.ts';
import type { CallId } from '../kernel/io.ts';
import { addHost, createKernel, createKernelState, type Kernel, type KernelHooks } from '../kernel/kernel.ts';
import { createNetwork } from '../kernel/network/network.ts';
import type { OutsideCall } from '../kernel/outside-calls.ts';
import type { Call, KernelState, Process } from '../kernel/state.ts';
import { copyTrace, createTrace, snapshotTrace, type Trace } from '../kernel/trace.ts';
import { handshake } from '../lib/certificates/certificate.ts';
import type { Us } from '../lib/units.ts';
import { uncheckedPort, uncheckedRead } from '../linux/containerd/unenforced.ts';
import { installEtcdMembers } from './bootstrap/etcd-members.ts';
import { installCopy } from './copy/install.ts';
import { type ActiveFault, activeFaults } from './faults/active-faults.ts';
import {
  countBefore,
  countOfOld,
  type Forgotten,
  forgetInputs,
  type InputLog,
  indexOfInput,
  inputCountOf,
  inputsBetween,
  isByUser,
  REPLAYABLE_INPUTS,
  weightOf,
} from './input-log.ts';
import { applyInput, type Input, type InputResult, type LoggedInput, type TypedCommand } from './inputs.ts';
import { isAfter, type Keyframe, thinKeyframes } from './keyframes.ts';
import { examineSocket, hasMusl, keepSocketOpen, routeConnection, wireNetwork } from './network.ts';
import { revisionOf } from './observe/etcd.ts';
import { isWorthKeeping } from './observe/trace.ts';
import { changeMachine, installFiles, powerOn, startKubeadm } from './power.ts';
import { isUserOrApplication, programs } from './programs.ts';
import { savedInput } from './save/as-saved.ts';
import type { Booted } from './save/boot-snapshot.ts';
import { openSavedState } from './save/open-state.ts';
import type { SavedState } from './save/saved-state.ts';
import { type Session, sessionOf } from './save/session.ts';
import { allHostsOf, clustersOf } from './spec/hosts.ts';
import type { ClusterSpec } from './spec/spec.ts';
import { registryIn } from './stand-in-images.ts';

export interface World {
  readonly spec: ClusterSpec;
  readonly seed: number;
  /** The running kernel. Replaced by a rewind, so do not keep a reference. */
  readonly kernel: Kernel;
  /** Oldest first. To remember a place in the history, use `inputCount`, because old inputs are forgotten. */
  readonly inputs: readonly LoggedInput[];
  /** Set once the history has become too long; rewinds and forks then go back only to its `untilUs`. */
  readonly forgotten: Forgotten | undefined;
  /** Number of all inputs so far, including the forgotten ones. */
  readonly inputCount: number;
  /** The inputs between two values of `inputCount`; by default up to now. */
  inputsSince(from: number, to?: number): readonly LoggedInput[];
  /** Image from which its history starts, saved by another version; undefined = a new cluster. */
  readonly origin: SavedState | undefined;
  /** Virtual time, microseconds since the world began. */
  readonly now: Us;
  /** Executes the next event; false when none is left. */
  step(): boolean;
  /** Advances virtual time by this much. */
  advance(us: Us): void;
  /** Runs until `time`, or until `until` (called after each event) returns true. */
  runUntil(time: Us, until?: () => boolean): void;
  /** Applies an external input now. @param command  that has caused it, for the log */
  inject(input: Input, command?: TypedCommand): InputResult;
  /** Calls `listener` for the stream items and the reply of a call that an input opened. Returns the unsubscribe function; `cancel` also unsubscribes. */
  onAnswer<Body = unknown, Item = unknown>(
    call: CallId,
    listener: (event: AnswerEvent<Body, Item>) => void,
  ): () => void;
  /** Offers the calls to the user's own machine to `listener`, which takes one by injecting `accept` at once. Replays and forks offer none. */
  onOutsideCall(listener: (call: OutsideCall) => void): void;
  /** The same for the calls of containers to their node's shell. @returns a function that stops listening */
  onShellCall(listener: (call: Call) => void): () => void;
  /** Saves a keyframe, which makes rewinding to this moment fast. */
  keyframe(): void;
  /** Stops saving keyframes as time passes. That saves memory and time; a rewind then runs everything again. */
  stopKeyframes(): void;
  /**
   * Rewinds to `time` and discards everything later.
   * @param inputs  how many inputs to keep; by default none at exactly `time` or later
   */
  rewind(time: Us, inputs?: number): void;
  /**
   * A world that began with a saved state runs the history before that when a rewind or fork first goes there. This does so in steps, beforehand.
   * @param time  does nothing if this moment is within reach
   */
  rebuildPast(time: Us): Generator<number, void, void>;
  /** A copy of this world, now or at an earlier time. */
  fork(time?: Us): World;
  /** Like `fork`, but in steps; `time` defaults to the time of the first step. */
  forkInPieces(time?: Us): WorldInSteps;
  /** Replaces this world by another one, with its history; the other one must not be used afterwards. */
  become(other: World): void;
  /** Processes ended by an exception in the simulator itself (our bugs), oldest first. Each exception ends only its process. */
  readonly crashes: readonly Crash[];
  /** Hash of all executed events: the same for the same seed, spec and inputs, on every platform. */
  hashChain(): string;
  /** Hash of the whole current state; slow. */
  hashState(): string;
  /** Persistent faults that were injected and not healed, oldest first. */
  broken(): readonly ActiveFault[];
  /** The session as plain data. */
  save(): Session;
}

/** The caller knows the types of what it has asked for. */
export type AnswerEvent<Body = unknown, Item = unknown> = ReplyEvent<unknown, Body> | StreamEvent<unknown, Item>;

export interface Crash {
  /** `cp-1/kube-scheduler`, or `input packet` if the input failed before it reached a process. */
  readonly process: string;
  /** Virtual time, microseconds. */
  readonly at: Us;
  /** The error with its stack. */
  readonly error: string;
}

/** Minimum number of events between two keyframes. They are further apart if copying would cost more than running. */
const KEYFRAME_STEPS = 10_000;
/** The same before a user's change. Undo and the experiments of `why` go back to exactly there. */
const KEYFRAME_STEPS_BEFORE_CHANGE = 2_000;
const TRACE_ROWS = 20_000;
/** Limit for recorded crashes: a failing process is restarted and fails again. */
const MAX_CRASHES = 20;

export function createWorld(spec: ClusterSpec, seed = 1): World {
  return createWorldFrom(Object.freeze(spec), seed, initialState(spec, seed), { inputs: [] });
}

/**
 * Continues a copy of a world that has this spec and seed.
 * @param booted  becomes the first keyframe, so it must not change any more; many worlds may share it
 */
export function worldAfterBoot(spec: ClusterSpec, seed: number, booted: Booted): World {
  const { state, size } = cloneState(booted.state);
  const { inputs = [] } = booted;
  return createWorldFrom(
    Object.freeze(spec),
    seed,
    state,
    { inputs },
    [{ ...booted, size, inputs: inputs.length }],
    copyTrace(booted.trace),
  );
}

/** Creates a world from a saved state. `lost`: programs that had to end, or to start again without their memory. */
export function worldFromSavedState(
  spec: ClusterSpec,
  seed: number,
  origin: SavedState,
): { readonly world: World; readonly lost: readonly string[] } {
  const { state, lost } = openSavedState(spec, seed, origin);
  return { world: createWorldFrom(Object.freeze(spec), seed, state, { inputs: [] }, [], undefined, origin), lost };
}

/** A long computation in small steps: each `next()` does one and yields the progress, 0…1; the last returns the world. */
export type WorldInSteps = Generator<number, World, void>;

/** The part of a session needed for a replay. */
type Replay = Omit<Session, 'image'>;

/** Replays a saved session that has forgotten nothing, up to the point where it was saved or an earlier time. A simulator that takes other steps than the one that recorded it ends with another hash. */
export function replaySession(session: Replay, until: Us = session.at): World {
  return runAllSteps(replayInPieces(session, until));
}

export function* replayInPieces(session: Replay, until: Us = session.at): WorldInSteps {
  const world = beginningOf(session);
  yield* replayInputs(world, session.inputs, until, session.step, { mayDiffer: true });
  return world;
}

/**
 * Gives what `replayInPieces` gives, from a state on the way.
 * @param inputs  number of the session's inputs before that state
 */
export function* resumeInPieces(session: Replay, saved: Booted, inputs: number): WorldInSteps {
  const { spec, seed, origin, forgotten } = session;
  const { state, size } = cloneState(saved.state);
  const log = { inputs: session.inputs.slice(0, inputs), forgotten };
  const count = inputCountOf(log);
  // Without its first inputs, no earlier moment than this state can be computed again.
  const earlier = forgotten === undefined ? log : forgetInputs(log, count, state.now);
  const keyframes = [{ ...saved, size, inputs: count, isBeginning: forgotten !== undefined }];
  const world = createWorldFrom(Object.freeze(spec), seed, state, earlier, keyframes, copyTrace(saved.trace), origin);
  yield* replayInputs(world, session.inputs.slice(inputs), session.at, session.step, { mayDiffer: true });
  return world;
}

/**
 * Runs a fork on to `until`, with the inputs that its original got after the fork.
 * @param log    of the original
 * @param watch  called after each event and each input
 * @param steps  the number of events at which it stops, even if more are due at `until`
 */
export function followInPieces(
  fork: World,
  log: InputLog,
  until: Us,
  { watch, steps = Number.POSITIVE_INFINITY }: { readonly watch?: () => void; readonly steps?: number } = {},
): Generator<number, void, void> {
  return replayInputs(fork, inputsBetween(log, fork.inputCount), until, steps, { watch });
}

/** The world before the first input of a session. */
export function beginningOf({ spec, seed, origin }: Pick<Replay, 'spec' | 'seed' | 'origin'>): World {
  return origin === undefined ? createWorld(spec, seed) : worldFromSavedState(spec, seed, origin).world;
}

/** Runs a world's history from its beginning up to a keyframe. @returns the keyframes on the way */
function* keyframesBefore(world: World, { state, inputs }: Keyframe): Generator<number, readonly Keyframe[], void> {
  const past = beginningOf(world);
  yield* replayInputs(past, world.inputs.slice(0, inputs), state.now, state.steps);
  return (past as Replayable).keyframes;
}

export function runAllSteps<Result>(steps: Generator<number, Result, void>): Result {
  for (;;) {
    const { done, value } = steps.next();
    if (done === true) return value;
  }
}

function initialState(spec: ClusterSpec, seed: number): KernelState {
  const { networkUs, jitterUs, fsyncUs } = spec.latencies;
  const state = createKernelState(seed, createNetwork(networkUs, jitterUs), spec.startMs);
  const hosts = allHostsOf(spec);
  for (const { name, ip, zone, cluster, isSpare } of hosts) {
    const host = addHost(state, name, ip, zone, cluster);
    host.fsyncUs = fsyncUs;
    if (isSpare === true) host.powered = false;
    else installFiles(state, spec, name);
  }
  if (spec.copy !== undefined) installCopy(state, spec.copy);
  for (const cluster of clustersOf(spec)) installEtcdMembers(state, cluster);
  const kernel = createKernel(state, programs, { published: registryIn(spec) });
  wireNetwork(kernel, spec);
  for (const { name, powered } of state.hosts.values()) if (powered) powerOn(kernel, name);
  if (spec.machines !== 'bare') startKubeadm(kernel, spec);
  return state;
}

function textOf(error: unknown): string {
  return error instanceof Error ? (error.stack ?? error.message) : String(error);
}

interface Replayable extends World {
  /** Replays an input from a log. */
  replay(logged: LoggedInput): void;
  readonly keyframes: readonly Keyframe[];
}

/** Events per step, a few milliseconds of work. */
export const PIECE_STEPS = 128;

interface ReplayOptions {
  /** Another simulator may have recorded the inputs: give up at the first one whose step and time do not match. */
  readonly mayDiffer?: boolean;
  readonly watch?: (() => void) | undefined;
}

function* replayInputs(
  world: World,
  inputs: readonly LoggedInput[],
  until: Us,
  steps: number,
  { mayDiffer, watch }: ReplayOptions = {},
): Generator<number, void, void> {
  const replayable = world as Replayable;
  const { state } = world.kernel;
  const from = state.now;
  const share = () => Math.min(1, (state.now - from) / Math.max(1, until - from));
  for (const logged of inputs) {
    if (logged.at > until || logged.step > steps) break;
    while (state.steps < logged.step && state.now <= logged.at && world.step()) {
      watch?.();
      if (state.steps % PIECE_STEPS === 0) yield share();
    }
    if (mayDiffer && (state.now > logged.at || (world.kernel.nextAt() ?? logged.at) < logged.at)) return;
    replayable.replay(logged);
    watch?.();
  }
  for (
    let at = world.kernel.nextAt();
    at !== undefined && at <= until && state.steps < steps;
    at = world.kernel.nextAt()
  ) {
    world.step();
    watch?.();
    if (state.steps % PIECE_STEPS === 0) yield share();
  }
  if (state.now < until) state.now = until;
}

function createWorldFrom(
  spec: ClusterSpec,
  seed: number,
  initial: KernelState,
  log: InputLog,
  earlier: readonly Keyframe[] = [],
  trace: Trace = createTrace(TRACE_ROWS, isWorthKeeping),
  origin: SavedState | undefined = undefined,
): World {
  const listeners = new Map<CallId, { listener(event: AnswerEvent): void }>();
  const crashes: Crash[] = [];
  let offerOutside: ((call: OutsideCall) => void) | undefined;
  let shells = new Set<(call: Call) => void>();
  const hooks: KernelHooks = {
    crashed: ({ id }, error) => crashed(id, error),
    route: routeConnection,
    examine: examineSocket,
    keepOpen: keepSocketOpen,
    hasMusl,
    uncheckedRead,
    uncheckedPort,
    isRecorded: ({ program }) => isUserOrApplication(program),
    handshake,
    published: registryIn(spec),
    changeMachine: (on, host, change) => changeMachine(on, spec, host, change),
    offer: (call) => offerOutside?.(call),
    offerToShell(call) {
      for (const listener of shells) listener(call);
    },
    external: (_process: Process, event) => {
      if (isEvent(event, 'REPLY') || isEvent(event, 'STREAM')) listeners.get(event.call)?.listener(event);
    },
  };
  let kernel = createKernel(initial, programs, hooks, trace);
  let inputs = [...log.inputs];
  let { forgotten } = log;
  /** Weight of the inputs since the last keyframe. */
  let newWeight = 0;
  let keyframes: Keyframe[] = [...earlier];
  let savesKeyframes = true;
  let rebuilding: ReturnType<typeof keyframesBefore> | undefined;
  if (earlier.length === 0) takeKeyframe();

  function crashed(process: string, error: unknown): void {
    const at = kernel.state.now;
    // Replaying from an earlier moment repeats the same crash; record it once.
    if (crashes.length === MAX_CRASHES || crashes.some((known) => known.process === process && known.at === at)) return;
    crashes.push({ process, at, error: textOf(error) });
  }

  function takeKeyframe(): void {
    const { state, size } = cloneState(kernel.state);
    const isBeginning = keyframes.length === 0;
    keyframes.push({
      state,
      size,
      inputs: inputCountOf({ inputs, forgotten }),
      trace: snapshotTrace(kernel.trace),
      isBeginning,
    });
    newWeight = 0;
    forgetOldHistory();
    thinKeyframes(keyframes);
  }

  /** The newest keyframe before the inputs that must stay replayable becomes the beginning. */
  function forgetOldHistory(): void {
    const old = countOfOld({ inputs, forgotten });
    const index = keyframes.findLastIndex((keyframe) => keyframe.inputs <= old);
    const first = keyframes[index];
    if (first === undefined || first.inputs <= (forgotten?.count ?? 0)) return;
    ({ inputs, forgotten } = forgetInputs({ inputs, forgotten }, first.inputs, first.state.now));
    keyframes = [{ ...first, isBeginning: true }, ...keyframes.slice(index + 1)];
    rebuilding = undefined;
  }

  /** Old inputs can be forgotten only up to a keyframe, so these are taken even after `stopKeyframes`. */
  function hasManyNewInputs(): boolean {
    return newWeight >= REPLAYABLE_INPUTS / 2;
  }

  function keyframeIfDue(): void {
    const last = keyframes.at(-1)!;
    const sinceThen = kernel.state.steps - last.state.steps;
    const isDue = sinceThen >= KEYFRAME_STEPS && sinceThen >= 4 * last.size;
    if ((savesKeyframes && isDue) || hasManyNewInputs()) takeKeyframe();
  }

  /** Other requests may come from clients that write all the time, and in the middle of an event. */
  function keyframeBefore(input: Input, command: TypedCommand | undefined): void {
    const last = keyframes.at(-1)!;
    const isDue = kernel.state.steps - last.state.steps >= Math.max(KEYFRAME_STEPS_BEFORE_CHANGE, last.size / 4);
    if (((savesKeyframes && isDue) || hasManyNewInputs()) && isByUser({ input, command })) takeKeyframe();
  }

  /** Several callers may be at it in turns, so they share one run. */
  function* rebuildPast(time: Us, count = countBefore(world, time)): Generator<number, void, void> {
    while (keyframes[0]!.isBeginning !== true && isAfter(keyframes[0]!, time, count)) {
      rebuilding ??= keyframesBefore(world, keyframes[0]!);
      const piece = rebuilding.next();
      if (piece.done === true) keyframes.unshift(...piece.value);
      else yield piece.value;
    }
  }

  function restore(keyframe: Keyframe): void {
    kernel = createKernel(cloneState(keyframe.state).state, programs, hooks, copyTrace(keyframe.trace));
    inputs = inputs.slice(0, indexOfInput(world, keyframe.inputs));
    newWeight = 0;
  }

  function record(given: Input, command?: TypedCommand): InputResult {
    const input = savedInput(given);
    keyframeBefore(input, command);
    const result = attempt(input);
    const logged = { step: kernel.state.steps, at: kernel.state.now, input };
    const typed = command && { command, ...(input.type === 'request' && { revision: revisionOf(kernel.state) }) };
    inputs.push(result.ok ? { ...logged, ...typed } : { ...logged, refused: true });
    newWeight += weightOf(logged);
    if (input.type === 'cancel') listeners.delete(input.call);
    return result;
  }

  function attempt(input: Input): InputResult {
    try {
      return applyInput(kernel, spec, input);
    } catch (error) {
      crashed(`input ${input.type}`, error);
      return { ok: false, error: 'internal error: this is a bug in k8s-descompuesto' };
    }
  }

  const world: Replayable = {
    spec,
    seed,
    origin,
    get kernel() {
      return kernel;
    },
    get inputs() {
      return inputs;
    },
    get forgotten() {
      return forgotten;
    },
    get inputCount() {
      return inputCountOf(world);
    },
    inputsSince: (from, to) => inputsBetween(world, from, to),
    get now() {
      return kernel.state.now;
    },
    step() {
      const stepped = kernel.step();
      keyframeIfDue();
      return stepped;
    },
    advance(us) {
      world.runUntil(kernel.state.now + us);
    },
    runUntil(time, until) {
      while (kernel.state.now < time) {
        const next = kernel.nextAt();
        if (next === undefined || next > time) break;
        kernel.step();
        if (until?.() === true) return;
        keyframeIfDue();
      }
      if (time < Number.MAX_SAFE_INTEGER) kernel.runUntil(time);
    },
    inject: record,
    replay(logged) {
      if (kernel.state.now < logged.at) kernel.state.now = logged.at;
      record(logged.input, logged.command);
    },
    onAnswer(call, listener) {
      listeners.set(call, { listener });
      return () => listeners.delete(call);
    },
    onOutsideCall(listener) {
      offerOutside = listener;
    },
    onShellCall(listener) {
      shells.add(listener);
      return () => shells.delete(listener);
    },
    keyframe: takeKeyframe,
    stopKeyframes() {
      savesKeyframes = false;
    },
    rewind(time, count = countBefore(world, time)) {
      const { steps } = kernel.state;
      const past = { inputs, forgotten };
      runAllSteps(rebuildPast(time, count));
      while (keyframes.length > 1 && isAfter(keyframes.at(-1)!, time, count)) keyframes.pop();
      const keyframe = keyframes.at(-1)!;
      restore(keyframe);
      listeners.clear();
      const listener = offerOutside;
      const attached = shells;
      offerOutside = undefined;
      shells = new Set();
      runAllSteps(
        replayInputs(world, inputsBetween(past, keyframe.inputs, count), Math.max(time, keyframe.state.now), steps),
      );
      offerOutside = listener;
      shells = attached;
    },
    rebuildPast,
    fork: (time) => runAllSteps(world.forkInPieces(time)),
    *forkInPieces(time = kernel.state.now) {
      const { steps, now } = kernel.state;
      if (time >= now) {
        return createWorldFrom(
          spec,
          seed,
          cloneState(kernel.state).state,
          world,
          keyframes,
          copyTrace(kernel.trace),
          origin,
        );
      }
      yield* rebuildPast(time);
      const count = countBefore(world, time);
      const earlier = keyframes.filter((keyframe) => !isAfter(keyframe, time, count));
      const last = earlier.at(-1) ?? keyframes[0]!;
      const past = { inputs: inputs.slice(0, indexOfInput(world, last.inputs)), forgotten };
      const copy = createWorldFrom(
        spec,
        seed,
        cloneState(last.state).state,
        past,
        earlier,
        copyTrace(last.trace),
        origin,
      );
      yield* replayInputs(copy, inputsBetween(world, last.inputs, count), time, steps);
      return copy;
    },
    get keyframes() {
      return keyframes;
    },
    become(other) {
      const { state, trace } = other.kernel;
      kernel = createKernel(state, programs, hooks, trace);
      inputs = [...other.inputs];
      ({ forgotten } = other);
      keyframes = [...(other as Replayable).keyframes];
      rebuilding = undefined;
      listeners.clear();
    },
    crashes,
    hashChain: () => hex(kernel.state.hashLow, kernel.state.hashHigh),
    hashState: () => hashPlain(kernel.state),
    broken: () => activeFaults(inputs, origin?.faults),
    save: () => sessionOf(world),
  };
  return world;
}

export { deepFreeze } from '../kernel/clone.ts';
export { wallMs } from '../kernel/hosts.ts';
export type { CallId } from '../kernel/io.ts';
export type { Kernel } from '../kernel/kernel.ts';
export type { OutsideAnswer, OutsideCall } from '../kernel/outside-calls.ts';
export type { Host, KernelState, Process } from '../kernel/state.ts';
export type { Trace } from '../kernel/trace.ts';
export { rememberKubeadmFiles } from './bootstrap/files.ts';
export { watchForRest } from './copy/rest.ts';
export { type ActiveFault, activeFaults } from './faults/active-faults.ts';
export type { Fault } from './faults/faults.ts';
export { describeFault, FAULTS } from './faults/faults.ts';
export { isCacheWrite, isChange } from './input-effect.ts';
export { type InputLog, indexOfInput, inputsBetween } from './input-log.ts';
export type { Input, InputResult, LoggedInput, Signal, TypedCommand } from './inputs.ts';
export { afterTrial, type Booted, readBootSnapshot, TRIAL_SEED, writeBootSnapshot } from './save/boot-snapshot.ts';
export type { SavedState } from './save/saved-state.ts';
export type { Session } from './save/session.ts';
export { SIMULATOR_ID } from './save/simulator-id.ts';
export { allHostsOf } from './spec/hosts.ts';
export { NAMED_CLUSTERS } from './spec/named-clusters.ts';
export { parseClusterSpec, parseOwnImages } from './spec/parse.ts';
export type { ClusterSpec } from './spec/spec.ts';
export { registryIn } from './stand-in-images.ts';
