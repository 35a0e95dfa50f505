/** Connects a simulated world to the screens: advances its clock in real time and provides views and a shell. */

import { loadLazyFiles } from '../../../platform/lazy-files.ts';
import { isUp } from '../../../shell/boot/booted-world.ts';
import { createGateway, type Gateway } from '../../../shell/laptop/gateway.ts';
import { oneSlice } from '../../../shell/laptop/run-in-slices.ts';
import { isResumed, sessionWithState } from '../../../shell/laptop/sessions/exact-state.ts';
import { sessionWithJobs } from '../../../shell/laptop/sessions/save-session.ts';
import { why, whyAnything } from '../../../shell/why/why.lazy.ts';
import { nextFaultWord } from '../../../sim/cluster/faults/choices.ts';
import { compareStates } from '../../../sim/cluster/observe/compare.ts';
import type { TraceRow } from '../../../sim/cluster/observe/trace.ts';
import { traceRowsOf, wordsFor } from '../../../sim/cluster/observe/trace.ts';
import { describeFault, FAULTS, type World } from '../../../sim/cluster/world.ts';
import { factsOf } from '../coach/cluster-facts.ts';
import { createPictureReader, inThePast } from '../pictures/picture-reader.ts';
import type { Focus } from '../pictures/subjects/context.ts';
import { createSlowlyPlayer } from '../slowly/player.ts';
import type { TaskView } from '../task-view.ts';
import type { Language } from '../text/language.ts';
import type { Attached, ClusterProvider, MarkView, TutorShell } from '../view.ts';
import { inspect } from '../xray/inspect.ts';
import { xrayViewOf } from '../xray/machine.ts';
import { subjectsOf } from '../xray/subjects.ts';
import { createClusterReader } from './cluster-view.ts';
import { createHistory, type History, type TypedCommand } from './history.ts';
import { processesOf } from './processes.ts';
import { createTraffic } from './traffic.ts';

/** Virtual time that a command may use at once; ordinary commands finish within it. */
const freeUs = 2_000_000;
/** Minimum speed while a command waits, so that a paused clock does not block it. */
const slowestWaitingSpeed = 1;
/** A single step runs to the next event worth showing, but at most this far. */
const longestStepUs = 1_000_000;
/** `seek` gives up after this virtual time without a mark: nothing more will happen. */
const longestSeekUs = 600_000_000;
/** Take a keyframe for rewinding after this virtual time, and after `keepingShare` times the real time that the last one took. */
const keepEveryUs = 10_000_000;
const keepingShare = 30;
/** While the cluster boots, it may use this many times the normal time budget, because there are few keys to handle. */
const bootingShare = 2;
/** Virtual time after which a boot counts as failed. */
const bootLimitUs = 300_000_000;
/** Virtual time between two checks while a command waits for the boot. */
const bootStepMs = 250;
const interruptedStatus = 130;

/** Gives real clients access to the cluster. @returns an error message if that fails; undefined on Bun, which cannot */
export type Attach = (
  gateway: Gateway,
  directory: string,
  isShown: () => boolean,
) => Promise<Attached | string | undefined>;

export interface WorldProviderOptions {
  readonly world: World;
  /** An existing gateway, such as that of a prepared lesson; otherwise one is created. */
  readonly gateway?: Gateway | undefined;
  /** Called when the user first types. */
  readonly openShell: (gateway: Gateway) => TutorShell;
  readonly speed: number;
  /** True for a restored cluster: it is not fast-forwarded until it is up. */
  readonly hasBooted?: boolean;
  /** Earliest moment to rewind to. */
  readonly earliestUs: number;
  /** Commands typed before the world was saved. */
  readonly commands?: readonly TypedCommand[] | undefined;
  /** Gives real clients access to the cluster; absent in a browser. */
  readonly attach?: Attach | undefined;
  /** The open task, in a lesson. */
  readonly task?: (() => TaskView) | undefined;
  /** What the picture is about, in a lesson. */
  readonly focus?: ((language: Language) => Focus) | undefined;
}

export interface WorldProvider extends ClusterProvider {
  readonly world: World;
  readonly gateway: Gateway;
  readonly history: History;
}

export function createWorldProvider(options: WorldProviderOptions): WorldProvider {
  const { attach, world } = options;
  const gateway = options.gateway ?? createGateway(world);
  let speed = options.speed;
  let isPaused = false;
  /** The clock was paused while a command was running, so the command waits too. Commands typed later still get the time they need. */
  let isHeld = false;
  let changes = 0;
  let shell: TutorShell | undefined;
  let running = 0;
  let seeking: Seeking | undefined;
  /** Virtual time at which the clock pauses automatically. */
  let stopAtUs: number | undefined;
  /** Target of the virtual clock; a busy world may lag behind it. */
  let targetUs = world.now;

  gateway.pace = {
    // In slow motion, commands run slowly too, so that their messages are visible.
    limit(from, until) {
      if (isSlow() || isHeld) return 0;
      return until < Number.MAX_SAFE_INTEGER ? until : Math.max(from + freeUs, targetUs);
    },
    turn: () => new Promise((resolve) => setTimeout(resolve, 15)),
  };

  const isSlow = () => !isPaused && speed < 1;

  // A lesson's cluster has always booted, even if it is broken by now.
  let hasBooted = options.hasBooted === true || options.earliestUs > 0;
  let keptAtUs = 0;
  let untilKeepingMs = 0;
  /** Takes keyframes regularly, so that a rewind has little to replay. */
  const keepMoment = (elapsedMs: number) => {
    untilKeepingMs -= elapsedMs;
    if (world.now - keptAtUs < keepEveryUs || untilKeepingMs > 0) return;
    const start = performance.now();
    world.keyframe();
    keptAtUs = world.now;
    untilKeepingMs = keepingShare * (performance.now() - start);
  };
  /** The last trace rows, kept because a quiet cluster may send nothing for minutes. */
  let traceCache: { readonly of: World; readonly byCount: Map<number, readonly TraceRow[]> } | undefined;
  const recentRows = (shown: World, count: number): readonly TraceRow[] => {
    if (traceCache?.of !== shown) traceCache = { of: shown, byCount: new Map() };
    const rows = traceRowsOf(shown, count);
    const before = traceCache.byCount.get(count);
    const [newest, known] = [rows.at(-1), before?.at(-1)];
    if (before && (!newest || (newest.atUs === known?.atUs && newest.what === known.what))) return before;
    traceCache.byCount.set(count, rows);
    return rows;
  };
  /** Call after the world was rewound or replaced. */
  const onWorldChanged = () => {
    slowly.stop();
    traceCache = undefined;
    isPaused = true;
    seeking = undefined;
    stopAtUs = undefined;
    targetUs = world.now;
    keptAtUs = world.now;
    changes += 1_000_000;
  };
  const slowly = createSlowlyPlayer(
    world,
    (): readonly TypedCommand[] => history.commands,
    () => options.task?.().isSecret === true,
  );
  const history = createHistory(world, options.earliestUs, onWorldChanged, () => slowly.shown, options.commands);
  /** Undo and a talk's step back cannot show progress, so a resumed cluster's past is rebuilt a little in each pass. */
  const missingPast = isResumed(world) ? world.rebuildPast(options.earliestUs) : undefined;
  const traffic = createTraffic(() => history.shown);
  const cluster = createClusterReader(() => history.shown, options.task);
  const picture = createPictureReader(
    () => history.shown,
    cluster,
    (language) => {
      const focus = options.focus?.(language);
      return focus && history.shown !== world ? inThePast(focus) : focus;
    },
  );
  const goTo = (atUs: number, inputs?: number) => {
    world.rewind(atUs, inputs);
    history.wentBack();
    onWorldChanged();
  };
  /** @param found  the first new mark since the last pass */
  const seekOn = ({ untilUs, onArrival }: Seeking, endMs: number, found: MarkView | undefined) => {
    let mark = found;
    const isThere = () => {
      mark ??= history.catchUp();
      return mark !== undefined;
    };
    if (!isThere()) runFor(world, untilUs, endMs, isThere);
    changes++;
    if (mark === undefined && world.now < untilUs) return;
    seeking = undefined;
    isPaused = true;
    targetUs = world.now;
    onArrival(mark);
  };
  const stopThere = () => {
    if (stopAtUs === undefined || world.now < stopAtUs) return;
    stopAtUs = undefined;
    isPaused = true;
  };
  const isBooting = () => {
    hasBooted ||= world.now >= bootLimitUs || isUp(world);
    return !hasBooted;
  };
  /** A user who has paused the boot wants to look at it, so commands then run at once. */
  const mustWaitForBoot = () => !isPaused && isBooting();
  const finishBoot = async (signal: AbortSignal) => {
    await loadLazyFiles();
    while (mustWaitForBoot() && !signal.aborted) await gateway.skip(bootStepMs, signal);
    targetUs = Math.max(targetUs, world.now);
  };

  return {
    world,
    gateway,
    get revision() {
      // Heartbeats, probes and leases change nothing on the screen that cannot wait for the clock's next second.
      return Math.floor(world.now / 1_000_000) + world.kernel.trace.notableCount + changes + slowly.revision;
    },
    get repro() {
      const { spec, seed, now, inputs } = world;
      return `cluster ${spec.name}, seed ${seed}, at ${now} µs, inputs ${JSON.stringify(inputs.slice(-20))}`;
    },
    get crashes() {
      return world.crashes;
    },
    cluster,
    // A change that is played slowly may reach every part of the cluster.
    picture: (language, isWhole) => picture(language, isWhole || slowly.isPlaying),
    trace: (count) => recentRows(history.shown, count),
    processes(host) {
      const processes = processesOf(history.shown.kernel.state, host);
      return options.task?.().isSecret === true
        ? processes.map((process) => ({ ...process, health: 'unrevealed', state: '' }))
        : processes;
    },
    traffic: () => slowly.traffic() ?? traffic.view(isPaused ? 0 : speed),
    clock: () => ({
      atUs: history.lookingAtUs ?? history.shown.now,
      isPaused,
      isSeeking: seeking !== undefined,
      isLent: isPaused && running > 0 && !isHeld,
      speed,
      earliestUs: Math.max(options.earliestUs, world.forgotten?.untilUs ?? 0),
    }),
    xray: (partId) => xrayViewOf(history.shown, partId),
    history,
    slowly,
    inspect: (id, tab) => inspect(history.shown, id, tab, options.task?.().isSecret),
    subjects: (like) => subjectsOf(history.shown, like),
    facts: factsOf(world),
    faults: {
      broken: () => world.broken().map(({ fault }) => describeFault(fault)),
      next: (words) => nextFaultWord(world.kernel.state, words),
      about: (kind, language) => FAULTS.find((fault) => fault.kind === kind)?.words[language].what ?? '',
    },
    save: (keyFolder) => JSON.stringify(keyFolder ? sessionWithState(world, keyFolder) : sessionWithJobs(world)),
    attach: attach && ((directory, isShown) => attach(gateway, directory, isShown)),
    lesson: async (id) =>
      (await import('../../../lessons/from-session.ts')).lessonFromSession(id, world, history.commands),
    why: (name, words) => (name === undefined ? whyAnything(history.shown, words) : why(history.shown, name, words)),
    shell() {
      if (!shell) {
        const opened = options.openShell(gateway);
        shell = {
          ...(world.spec.machines === 'bare' && {
            firstCommand: 'ssh cp-1 kubeadm init --pod-network-cidr=10.244.0.0/16',
          }),
          ...opened,
          async run(line, write, signal) {
            if (mustWaitForBoot()) {
              await finishBoot(signal);
              if (signal.aborted) return interruptedStatus;
            }
            running++;
            history.typed(line);
            try {
              return await opened.run(line, write, signal);
            } finally {
              running--;
              isHeld &&= running > 0;
              // A paused clock stops where the command has ended.
              targetUs = isPaused ? world.now : Math.max(targetUs, world.now);
            }
          },
        };
      }
      return shell;
    },
    pass(elapsedMs, budgetMs) {
      const start = performance.now();
      const end = start + budgetMs;
      if (slowly.isPlaying) return slowly.pass(elapsedMs, start + budgetMs * bootingShare);
      if (history.travel(start + budgetMs * bootingShare)) {
        changes++;
        return;
      }
      if (missingPast) oneSlice(missingPast, start + budgetMs / 2);
      const mark = history.catchUp();
      // Show a booting cluster at full speed.
      if (isBooting() && !isPaused) {
        runFor(world, Number.MAX_SAFE_INTEGER, start + budgetMs * bootingShare, () => world.now - targetUs > 1_000_000);
        targetUs = world.now;
        return;
      }
      keepMoment(elapsedMs);
      if (seeking) return seekOn(seeking, start + budgetMs * bootingShare, mark);
      if (isSlow()) {
        traffic.live(elapsedMs, speed);
        targetUs = world.now;
        stopThere();
        changes++;
        return;
      }
      const rate = isPaused ? (running > 0 && !isHeld ? slowestWaitingSpeed : 0) : speed;
      // If the cluster is busy, let it fall behind instead of blocking the screen.
      targetUs = Math.min(
        targetUs + elapsedMs * 1_000 * rate,
        world.now + 1_000_000 * Math.max(1, rate),
        stopAtUs ?? Number.POSITIVE_INFINITY,
      );
      if (running > 0 || targetUs <= world.now) return;
      runFor(world, Math.floor(targetUs), end, () => false);
      stopThere();
      if (isPaused) changes++;
    },
    setPaused(paused) {
      seeking = undefined;
      stopAtUs = undefined;
      isHeld = paused && running > 0 && (isHeld || !isPaused);
      isPaused = paused;
      targetUs = world.now;
      changes++;
    },
    setSpeed(next) {
      speed = next;
      targetUs = world.now;
      changes++;
    },
    step() {
      isPaused = true;
      const before = world.now;
      const latest = before + longestStepUs;
      while ((world.kernel.nextAt() ?? Number.POSITIVE_INFINITY) <= latest && world.step()) {
        const newest = world.kernel.trace.rows.at(-1);
        if (traffic.hasArrived() || (newest && wordsFor(newest, world.kernel.state))) break;
      }
      if (world.now === before) world.advance(longestStepUs);
      targetUs = world.now;
      changes++;
    },
    seek(onArrival) {
      history.catchUp();
      isPaused = false;
      seeking = { untilUs: world.now + longestSeekUs, onArrival };
    },
    rewind: (byUs) => goTo(Math.max(options.earliestUs, world.now - byUs)),
    moment: () => ({ atUs: world.now, inputs: world.inputCount }),
    returnTo: ({ atUs, inputs }) => {
      if (atUs === world.now && inputs === world.inputCount) onWorldChanged();
      else goTo(atUs, inputs);
    },
    letPass(us) {
      seeking = undefined;
      isPaused = false;
      stopAtUs = world.now + us;
      targetUs = world.now;
      changes++;
    },
    arrive() {
      if (stopAtUs === undefined) return;
      world.runUntil(stopAtUs);
      targetUs = world.now;
      stopThere();
      changes++;
    },
    undo() {
      const command = history.lastChange();
      if (!command) return undefined;
      const { state } = world.kernel;
      goTo(command.atUs, command.inputs);
      return { line: command.line, changes: compareStates(state, world.kernel.state) };
    },
  };
}

/** State of a running `seek`. */
interface Seeking {
  readonly untilUs: number;
  readonly onArrival: (mark: MarkView | undefined) => void;
}

function runFor(world: World, until: number, endMs: number, isEnough: () => boolean): void {
  world.runUntil(until, () => performance.now() > endMs || isEnough());
}
