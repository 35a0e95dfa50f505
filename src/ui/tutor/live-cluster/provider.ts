/** Connects a simulated world to the screens: advances its clock in real time and provides views and a shell. */

import { createGateway, type Gateway } from '../../../shell/laptop/gateway/gateway.ts';
import { oneSlice } from '../../../shell/laptop/gateway/run-in-slices.ts';
import { copiedFilesIn } from '../../../shell/laptop/home/real-files.ts';
import { isResumed, type KeyFolder, sessionWithState } from '../../../shell/laptop/sessions/exact-state.ts';
import { sessionWithJobs } from '../../../shell/laptop/sessions/save-session.ts';
import { revealedBy, sharedSession } from '../../../shell/laptop/sessions/shared-session.ts';
import { firstTroubled, why, whyAnything } from '../../../shell/why/answer/why.lazy.ts';
import type { WhyWords } from '../../../shell/why/words/words-en.ts';
import { nextFaultWord } from '../../../sim/cluster/faults/choices.ts';
import { compareStates } from '../../../sim/cluster/observe/compare.ts';
import { type TraceRow, traceRowsOf } from '../../../sim/cluster/observe/trace.ts';
import { describeFault, FAULTS, type World } from '../../../sim/cluster/world.ts';
import type { Language } from '../../../sim/lib/language.ts';
import { memoizeLast } from '../../../sim/lib/memoize-last.ts';
import { type ClusterFacts, factsOf } from '../../cluster/cluster-facts.ts';
import { createClusterReader } from '../../cluster/cluster-view.ts';
import { reproOf } from '../../cluster/crash-report.ts';
import type { TaskView } from '../../cluster/parts-view.ts';
import { type ClockView, ClusterClock, hurriedShare } from '../../cluster/time/cluster-clock.ts';
import { History } from '../../cluster/time/history.ts';
import type { Moment, TypedCommand } from '../../cluster/time/history-view.ts';
import type { Leader, SpeakerMoment } from '../../cluster/time/leader.ts';
import { Mirror } from '../../cluster/time/mirror.ts';
import { PauseHolders } from '../../cluster/time/pause-holders.ts';
import { Recorder } from '../../cluster/time/recorder.ts';
import { Traffic } from '../../cluster/time/traffic.ts';
import { bringBackTexts } from '../../cluster/time/typed-files.ts';
import type { TutorShell } from '../../cluster/tutor-shell.ts';
import { type PictureControl, stillUsable } from '../../pictures/controls/control.ts';
import { DrawingMemo } from '../../pictures/drawing-memo.ts';
import { Footprints } from '../../pictures/scene/attention/footprints.ts';
import type { ByNodeScene } from '../../pictures/scene/cluster-scene.ts';
import { controlsOf } from '../../pictures/scene/controls-of.ts';
import type { Scene } from '../../pictures/scene/scene.ts';
import { asksForStage, sceneOf, stageOf } from '../../pictures/scene/scene-of.ts';
import { SlowlyPlayer } from '../../pictures/slowly/player.ts';
import type { Focus } from '../../pictures/subject/focus.ts';
import { type Subject, subjectOf } from '../../pictures/subject/subject.ts';
import { copyThatMatters } from '../../pictures/xray/copy-that-matters.ts';
import { inspect } from '../../pictures/xray/inspect.ts';
import type { TabId } from '../../pictures/xray/inspection.ts';
import { xrayViewOf } from '../../pictures/xray/machine.ts';
import { subjectsOf } from '../../pictures/xray/subjects.ts';
import type { Attached, ClusterProvider, FaultProvider } from './cluster-provider.ts';

const interruptedStatus = 130;
const noReplay = { controls: undefined, heldScene: undefined, shown: undefined, still: undefined };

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
  /** What the scene is about, in a lesson. */
  readonly focus?: ((language: Language) => Focus) | undefined;
}

/** `ClusterProvider` describes the public members. */
export class WorldProvider implements ClusterProvider {
  readonly world: World;
  readonly gateway: Gateway;
  readonly history: History;
  readonly pauses: PauseHolders = new PauseHolders(this);
  readonly slowly: SlowlyPlayer;
  readonly facts: ClusterFacts;
  readonly faults: FaultProvider;
  readonly cluster: ClusterProvider['cluster'];
  readonly attach: ClusterProvider['attach'];
  readonly #options: WorldProviderOptions;
  readonly #clock: ClusterClock;
  readonly #traffic: Traffic;
  readonly #recorder: Recorder;
  readonly #footprints: Footprints;
  readonly #scene = new DrawingMemo<Scene>();
  readonly #presentScene = new DrawingMemo<Scene>();
  readonly #controls = new DrawingMemo<readonly PictureControl[]>();
  readonly #shownControls = new DrawingMemo<readonly PictureControl[]>();
  readonly #stage = new DrawingMemo<ByNodeScene>();
  readonly #wholeStage = new DrawingMemo<ByNodeScene>();
  readonly #pastFocus = memoizeLast<Focus>();
  /** Undo and a talk's step back cannot show progress, so a resumed cluster's past is rebuilt a little in each pass. */
  readonly #missingPast: ReturnType<World['rebuildPast']> | undefined;
  #shell: TutorShell | undefined;
  #mirror: Mirror | undefined;
  /** Set while the speaker's cluster moves this one, instead of the clock. */
  #mirrored: SpeakerMoment | undefined;
  /** Counts the jumps in time, and the passes that have replayed the past. */
  #timeTravels = 0;
  /** The last trace rows, kept because a quiet cluster may send nothing for minutes. */
  #recentTrace: { readonly of: World; readonly byCount: Map<number, readonly TraceRow[]> } | undefined;

  constructor(options: WorldProviderOptions) {
    const { attach, earliestUs, world, gateway = createGateway(world) } = options;
    this.#options = options;
    this.world = world;
    this.gateway = gateway;
    this.slowly = new SlowlyPlayer({
      subject: (language) => subjectOf(world, options.focus?.(language), language),
      scene: (language) => this.scene(language),
      controls: (language) => this.controls(language),
      typed: () => this.history.commands,
      isSecret: () => this.#isSecret,
      speed: () => (this.#clock.isPaused ? 0 : this.#clock.speed),
      skipTo: (atUs) => {
        // A follower's cluster gets its time from the speaker.
        if (!this.#mirror) this.#clock.skipTo(atUs);
      },
    });
    const history = new History(world, {
      earliestUs,
      onBranchChange: () => this.#afterJump(),
      playedWorld: () => this.slowly.shown?.world,
      commands: options.commands,
    });
    this.history = history;
    this.#recorder = new Recorder(world, history);
    this.#footprints = new Footprints(gateway, history);
    this.#missingPast = isResumed(world) ? world.rebuildPast(earliestUs) : undefined;
    this.#traffic = new Traffic(() => history.shown);
    // A lesson's cluster has always booted, even if it is broken by now.
    const hasBooted = options.hasBooted === true || earliestUs > 0;
    this.#clock = new ClusterClock({ world, gateway, history, traffic: this.#traffic }, options.speed, hasBooted);
    this.cluster = createClusterReader(() => history.shown, options.task);
    this.facts = factsOf(world);
    this.faults = faultsOf(world);
    this.attach = attach && ((directory, isShown) => attach(gateway, directory, isShown));
  }

  get name(): string {
    return this.world.spec.name;
  }

  get revision(): number {
    const ofWorld = this.world.kernel.trace.notableCount;
    return ofWorld + this.#timeTravels + this.#clock.revision + this.slowly.revision + this.#footprints.revision;
  }

  get second(): number {
    return Math.floor(this.world.now / 1_000_000);
  }

  get repro(): string {
    return reproOf(this.world);
  }

  get revealed() {
    return revealedBy(this.world);
  }

  shared() {
    return sharedSession(this.world);
  }

  get crashes() {
    return this.world.crashes;
  }

  stage(language: Language, isWhole = false): ByNodeScene {
    const [{ shown }, focus] = [this.history, this.#focus(language)];
    const memo = isWhole ? this.#wholeStage : this.#stage;
    const { unplaced } = this.slowly;
    return memo.read(shown, [focus, language, this.#footprints.revision, unplaced.join()], () =>
      stageOf(this.#subjectOf(shown, focus, language), isWhole, unplaced),
    );
  }

  asksForStage(language: Language): boolean {
    return asksForStage(subjectOf(this.world, this.#focus(language), language));
  }

  scene(language: Language, isSwitched = false): Scene {
    const [{ lookingAtUs, shown: world }, focus] = [this.history, this.#focus(language)];
    const { heldScene, shown: played, still } = isSwitched || lookingAtUs !== undefined ? noReplay : this.slowly;
    if (heldScene) return heldScene;
    if (!played && !still && world === this.world) return this.#sceneOfPresent(language, isSwitched);
    return this.#scene.read(
      world,
      [focus, language, isSwitched, played, played?.index, still],
      () =>
        ((played || still) && this.slowly.scene({ world, language, focus })) ??
        sceneOf(this.#subjectOf(world, focus, language), isSwitched),
    );
  }

  controls(language: Language, isSwitched = false): readonly PictureControl[] {
    const [{ world }, focus] = [this, this.#options.focus?.(language)];
    const scene = this.#sceneOfPresent(language, isSwitched);
    return this.#controls.read(world, [focus, scene], () => controlsOf(subjectOf(world, focus, language), scene));
  }

  shownControls(language: Language, isSwitched = false): readonly PictureControl[] {
    const [{ shown: world }, present] = [this.history, this.controls(language, isSwitched)];
    const { controls } = isSwitched ? noReplay : this.slowly;
    if (!controls && world === this.world) return present;
    const [focus, scene] = [this.#focus(language), this.scene(language, isSwitched)];
    return this.#shownControls.read(world, [controls, present, focus, scene], () =>
      stillUsable(controls ?? controlsOf(subjectOf(world, focus, language), scene), present),
    );
  }

  trace(count: number): readonly TraceRow[] {
    const { shown } = this.history;
    if (this.#recentTrace?.of !== shown) this.#recentTrace = { of: shown, byCount: new Map() };
    const rows = traceRowsOf(shown, count);
    const before = this.#recentTrace.byCount.get(count);
    const [newest, known] = [rows.at(-1), before?.at(-1)];
    if (before && (!newest || (newest.atUs === known?.atUs && newest.what === known.what))) return before;
    this.#recentTrace.byCount.set(count, rows);
    return rows;
  }

  traffic() {
    return this.slowly.traffic() ?? this.#traffic.view(this.#clock.isPaused ? 0 : this.#clock.speed);
  }

  clock(): ClockView {
    const { isLent, isSeeking, speed } = this.#clock;
    const { isPaused } = this.#mirrored ?? this.#clock;
    const atUs = this.history.lookingAtUs ?? this.history.shown.now;
    const earliestUs = Math.max(this.#options.earliestUs, this.world.forgotten?.untilUs ?? 0);
    return { atUs, isPaused, isSeeking, isLent, speed, earliestUs };
  }

  xray(partId: string) {
    return xrayViewOf(this.history.shown, partId);
  }

  inspect(id: string, tab?: TabId) {
    const { shown } = this.history;
    const copy = id.includes('/') ? undefined : copyThatMatters(id, this.cluster(), shown.kernel.state);
    return inspect(shown, copy ?? id, tab, this.#isSecret);
  }

  subjects(like?: string) {
    return subjectsOf(this.history.shown, like);
  }

  why(names: readonly string[], words: WhyWords) {
    const { shown } = this.history;
    const name = firstTroubled(shown, names);
    return { name: name ?? '', lines: name === undefined ? whyAnything(shown, words) : why(shown, name, words) };
  }

  save(keyFolder?: KeyFolder, beside?: object): string {
    const session = keyFolder ? sessionWithState(this.world, keyFolder) : sessionWithJobs(this.world);
    return JSON.stringify({ ...session, ...beside });
  }

  recording() {
    return this.#recorder.recording();
  }

  shell(): TutorShell {
    this.#shell ??= this.#openShell();
    return this.#shell;
  }

  pass(elapsedMs: number, budgetMs: number): void {
    const startMs = performance.now();
    const hurriedEndMs = startMs + budgetMs * hurriedShare;
    const { holdsClock } = this.slowly;
    this.slowly.pass(elapsedMs, hurriedEndMs);
    if (this.#clock.skipOn(hurriedEndMs) || holdsClock) return;
    if (this.history.travel(hurriedEndMs)) this.#timeTravels++;
    else {
      if (this.#missingPast) oneSlice(this.#missingPast, startMs + budgetMs / 2);
      if (!this.#passWithSpeaker(hurriedEndMs)) this.#clock.pass(elapsedMs, startMs, budgetMs);
    }
  }

  /** @param demonstrate  runs a replay of the speaker's inputs */
  follow(leader: Leader, demonstrate: (replay: () => void) => void): void {
    const { earliestUs, world } = this.#options;
    this.#mirror = new Mirror({ world, earliestUs, leader, demonstrate, returnTo: (moment) => this.returnTo(moment) });
  }

  readonly setPaused = (isPaused: boolean) => this.#clock.setPaused(isPaused);
  readonly setSpeed = (speed: number) => this.#clock.setSpeed(speed);
  readonly step = () => this.#clock.step();
  readonly seek: ClusterProvider['seek'] = (onArrival) => this.#clock.seek(onArrival);
  readonly letPass = (us: number) => this.#clock.letPass(us);
  readonly arrive = () => this.#clock.arrive();

  rewind(byUs: number): void {
    this.#rewindTo(Math.max(this.#options.earliestUs, this.world.now - byUs));
  }

  moment(): Moment {
    return { atUs: this.world.now, inputs: this.world.inputCount };
  }

  returnTo({ atUs, inputs }: Moment): void {
    if (atUs === this.world.now && inputs === this.world.inputCount) this.#afterJump();
    else this.#rewindTo(atUs, inputs);
  }

  undo(clock: 'paused' | 'asBefore' = 'paused', keepsTexts = true) {
    const command = this.history.lastChange();
    if (!command) return undefined;
    const { state } = this.world.kernel;
    const { isPaused } = this.clock();
    // The next command brings the files of `--files` back.
    const copied = new Set(copiedFilesIn(this.world.inputsSince(command.inputs)));
    const undone = keepsTexts ? this.world.inputsSince(command.inputs) : [];
    this.#rewindTo(command.atUs, command.inputs);
    const kept = bringBackTexts(this.world, undone, state);
    if (clock === 'asBefore') this.setPaused(isPaused);
    const changes = compareStates(state, this.world.kernel.state).filter(({ subject }) => !copied.has(subject));
    return { line: command.line, changes, kept };
  }

  get #isSecret(): boolean {
    return this.#options.task?.().isSecret === true;
  }

  /** A follower's own command gets the time that it needs. @returns false if the clock must move the cluster */
  #passWithSpeaker(endMs: number): boolean {
    const before = this.#mirrored;
    this.#mirrored = this.#clock.hasCommand ? undefined : this.#mirror?.pass(endMs);
    if (this.#mirrored?.isPaused !== before?.isPaused) this.#clock.setPaused(false);
    if (this.#mirrored) this.history.catchUp();
    return this.#mirrored !== undefined;
  }

  #sceneOfPresent(language: Language, isSwitched: boolean): Scene {
    const [{ world }, focus] = [this, this.#options.focus?.(language)];
    return this.#presentScene.read(world, [focus, language, isSwitched, this.#footprints.revision], () =>
      sceneOf(this.#subjectOf(world, focus, language), isSwitched),
    );
  }

  #subjectOf(world: World, focus: Focus | undefined, language: Language): Subject {
    const looks = this.#footprints.looksIn(world, focus?.isSecret === true);
    return { ...subjectOf(world, focus, language), lastCommand: this.#footprints.lastIn(world), looks };
  }

  /** The goals' requests were sent in the present, and say nothing about an earlier moment. */
  #focus(language: Language): Focus | undefined {
    const focus = this.#options.focus?.(language);
    return focus && this.history.shown !== this.world
      ? this.#pastFocus([focus], () => ({ ...focus, goals: {} }))
      : focus;
  }

  #rewindTo(atUs: number, inputs?: number): void {
    this.world.rewind(atUs, inputs);
    this.history.wentBack();
    this.#afterJump();
  }

  /** Call after the world was rewound or replaced. */
  #afterJump(): void {
    this.slowly.stop();
    this.#recentTrace = undefined;
    this.#clock.pauseAfterJump();
    // More than the world's part of the revision can have shrunk, so that no earlier revision returns.
    this.#timeTravels += 1_000_000;
  }

  #openShell(): TutorShell {
    const opened = this.#options.openShell(this.gateway);
    const isBare = this.world.spec.machines === 'bare';
    return {
      ...(isBare && { firstCommand: 'ssh cp-1 kubeadm init --pod-network-cidr=10.244.0.0/16' }),
      ...opened,
      run: async (line, write, signal) => {
        if (this.#clock.mustWaitForBoot || this.#clock.isSkipping) {
          await (this.#clock.isSkipping ? this.#clock.finishSkip(signal) : this.#clock.finishBoot(signal));
          if (signal.aborted) return interruptedStatus;
          this.slowly.holdAgain();
        }
        // A follower who has just arrived must not query a cluster that is still catching up.
        this.#passWithSpeaker(Number.POSITIVE_INFINITY);
        const run = (print: (text: string) => void) => {
          const writeBoth: typeof write = (text, ...rest) => {
            print(text);
            return write(text, ...rest);
          };
          return this.#clock.lendTo(() => opened.run(line, writeBoth, signal));
        };
        return this.#recorder.record(line, opened, () => this.#footprints.record(opened, run, this.#isSecret));
      },
    };
  }
}

function faultsOf(world: World): FaultProvider {
  return {
    broken: () => world.broken().map(({ fault, number }) => ({ number, name: describeFault(fault) })),
    next: (words) => nextFaultWord(world.kernel.state, words),
    about: (kind, language) => FAULTS.find((fault) => fault.kind === kind)?.words[language].what ?? '',
  };
}
