/**
 * Plays a replay, whether the user or a lesson's step has asked for it. Each hop waits for the reader, and the cluster stands still meanwhile.
 * A film then rests on its last hop until the mechanism has news, and ← opens the last replay again. A touch without a replay gets a motion.
 */

import { parseEntry } from '../../../lessons/run/picture-entry.ts';
import { oneSlice } from '../../../shell/laptop/gateway/run-in-slices.ts';
import { runAllSteps } from '../../../sim/cluster/world.ts';
import type { Language } from '../../../sim/lib/language.ts';
import { SECOND } from '../../../sim/lib/units.ts';
import type { TrafficView } from '../../cluster/time/traffic-view.ts';
import type { PictureControl } from '../controls/control.ts';
import { DrawingMemo } from '../drawing-memo.ts';
import type { Typed } from '../mechanism/change.ts';
import { mechanismOf, sceneWith } from '../scene/mechanism-of.ts';
import type { Scene } from '../scene/scene.ts';
import type { Subject } from '../subject/subject.ts';
import { keepsChanging } from '../watched.ts';
import { Motion } from './motion.ts';
import { Playback } from './playback.ts';
import { type Film, filmOfLast, findReplay, mayHaveFilm, motionOfLast, type Replay, sentenceOf } from './replay.ts';
import { sceneAtHop, unplacedAt } from './scene-at-hop.ts';
import { flightMs, trafficAt } from './traffic.ts';

export interface ReplayRequest {
  language(): Language;
  /** A lesson's step asks for the film of the last command. The user has not seen its outcome, so the cluster follows the hops. */
  readonly isOfStep?: boolean;
  /** The script of a talk moves the cluster, so the replay neither holds nor advances it. */
  readonly leavesClock?: boolean;
  /** Nobody presses keys, so each hop leaves after the time that its sentence takes to read. */
  readonly isAuto?: boolean;
  /** A screen reader gets only the sentences, so a film does not rest on its last hop. */
  readonly isSpoken?: boolean;
  /** These replace the entries of the lesson's picture. */
  readonly entries?: readonly string[] | undefined;
  /** Called whenever `isPlaying` changes. */
  onPlaying?(isPlaying: boolean): void;
  /** Called when a hop is shown for the first time. */
  onHop?(replay: Replay, index: number): void;
  /** Called once, when the last hop is over. @param replay  undefined if there was nothing to play */
  onEnd?(replay: Replay | undefined): void;
}

/** What the tutor sees of the player. */
export type Slowly = Omit<
  SlowlyPlayer,
  'controls' | 'holdAgain' | 'holdsClock' | 'pass' | 'revision' | 'scene' | 'shown' | 'still' | 'traffic'
>;

interface Source {
  subject(language: Language): Subject;
  scene(language: Language): Scene;
  controls(language: Language): readonly PictureControl[];
  typed(): readonly Typed[];
  isSecret(): boolean;
  /** Simulated seconds per real second; 0 during a pause. */
  speed(): number;
  /** Lets the cluster's time pass at once. */
  skipTo(atUs: number): void;
}

/** What follows a command: the replay that its step asks for, or the motion of a touch. */
export type Sequel = 'motion' | 'replay';

/** A command that is running, with the picture and the controls from before it. */
interface Expected {
  readonly sequel: Sequel;
  readonly subject: Subject;
  readonly scene: Scene;
  readonly controls: readonly PictureControl[];
  readonly typedBefore: number;
  waitedMs: number;
}

interface Play {
  readonly request: ReplayRequest;
  readonly subject: Subject;
  readonly search: Generator<number, Replay | undefined, void>;
  playback?: Playback;
  farthest: number;
  /** `resting` shows the last hop of a film, and `closed` the present. */
  state: 'closed' | 'playing' | 'resting';
  /** It has ended or was skipped before, so the user knows the outcome. */
  isRepeated: boolean;
  /** A step's film was skipped, and the cluster has yet to reach its last hop. */
  isBehind?: boolean;
  /** The headline that the live picture had when the rest began. */
  atRest?: { readonly headline: string | undefined } | undefined;
}

/** The time to read a sentence. */
const readingMs = { least: 1_200, perCharacter: 45 };
/** A motion shows what happens within this time after its command. */
const motionUs = 2 * SECOND;
/** The command of a touch that takes longer gets no motion, so that the picture does not freeze. */
const longestTouchMs = 4_000;
/** The picture of a film's last hop shows the answers to that hop's requests too, which take up to this long. */
const aftermathUs = SECOND / 2;

export class SlowlyPlayer {
  /** Grows with each visible change. */
  revision = 0;
  readonly #source: Source;
  readonly #headline = new DrawingMemo<string | undefined>();
  #expected: Expected | undefined;
  #play: Play | undefined;
  #motion: Motion | undefined;

  constructor(source: Source) {
    this.#source = source;
  }

  get isPlaying(): boolean {
    return this.#play?.state === 'playing';
  }

  /** The next hop, or the end, is being prepared. */
  get isMoving(): boolean {
    const { shown } = this;
    return this.isPlaying && (!shown || shown.isMoving || shown.isOver);
  }

  get isAtLastHop(): boolean {
    const { shown } = this;
    return shown !== undefined && shown.index === shown.replay.hops.length - 1;
  }

  /** Whether `step` has a replay to go through, also a closed one. */
  get hasHops(): boolean {
    return (this.#play?.playback?.index ?? -1) >= 0;
  }

  get isOfStep(): boolean {
    return this.#play?.request.isOfStep === true;
  }

  /** From the first effect of a step's command until its film has ended or was skipped. */
  get isBeforeOutcome(): boolean {
    return this.#held?.sequel === 'replay' || (this.isOfStep && this.isPlaying && !this.#play?.isRepeated);
  }

  /** The picture from before a command, until the first hop of its replay or its motion. */
  get heldScene(): Scene | undefined {
    return this.#held?.scene;
  }

  get expected(): Sequel | undefined {
    return this.#expected?.sequel;
  }

  /** Those of the held picture, of a film's hop or of a motion's step. */
  get controls(): readonly PictureControl[] | undefined {
    return (this.#held ?? this.still)?.controls;
  }

  /** The step of a film or a motion that is on screen. */
  get still(): Film['hops'][number] | undefined {
    const { shown } = this;
    return shown?.replay.kind === 'film' ? shown.replay.hops[shown.index] : this.#motion?.still;
  }

  get holdsClock(): boolean {
    return this.isPlaying && !this.#play?.request.leavesClock;
  }

  /** The playback, while it has a hop on screen. */
  get shown(): Playback | undefined {
    return this.hasHops && this.#play?.state !== 'closed' ? this.#play?.playback : undefined;
  }

  /** The keys of the pods that must not stand on their nodes yet. */
  get unplaced(): readonly string[] {
    const { shown } = this;
    return shown?.replay.kind === 'story' ? unplacedAt(shown.replay, shown.index) : [];
  }

  get shownKind(): Replay['kind'] | undefined {
    return this.shown?.replay.kind;
  }

  /** Call before a command that `play` or `move` will follow. */
  expect(language: Language, sequel: Sequel): void {
    const source = this.#source;
    this.stop();
    const [subject, scene, controls] = [source.subject(language), source.scene(language), source.controls(language)];
    this.#expected = { sequel, subject, scene, controls, typedBefore: source.typed().length, waitedMs: 0 };
  }

  /** Call if time has passed between `expect` and its command. */
  holdAgain(): void {
    if (this.#expected) this.expect(this.#expected.subject.language, this.#expected.sequel);
  }

  /** Starts the motion of the command that has just ended. */
  move(language: Language): void {
    const source = this.#source;
    const subject = source.subject(language);
    const untilUs = subject.world.now + Math.floor(motionUs * Math.min(1, source.speed()));
    this.#motion = new Motion(motionOfLast(subject, source.typed(), untilUs));
  }

  /** @returns the whole replay at once, for a view that cannot go through it */
  find(request: ReplayRequest): Replay | undefined {
    this.stop();
    return runAllSteps(this.#playOf(request).search);
  }

  play(request: ReplayRequest): void {
    const play = this.#playOf(request);
    const isEmpty = request.isOfStep && !mayHaveFilm(play.subject, this.#source.typed());
    if (isEmpty || !request.isOfStep) this.stop();
    if (isEmpty) return;
    this.#play = play;
    this.#enter(play, 'playing');
  }

  /** Goes on to the next hop at once, or ends after the last. A key that is pressed before the first hop shows does not skip it. */
  next(): void {
    if (this.isPlaying) this.shown?.move(1);
  }

  /** Goes to a neighbouring hop, and waits there. After the end, ← opens the replay again. @returns false if there is no such hop */
  step(by: -1 | 1): boolean {
    const play = this.#play;
    if (!play?.playback || !this.hasHops || (play.state !== 'playing' && by > 0)) return false;
    const { playback, state } = play;
    if (state === 'resting' && playback.index === 0) return false;
    playback.isStepped = true;
    if (state === 'closed') playback.stay();
    const hasMoved = state === 'closed' || playback.move(by);
    this.#enter(play, 'playing');
    return hasMoved;
  }

  /** Goes to any hop of the replay on screen, and waits there. */
  goTo(index: number): void {
    const [{ shown }, play] = [this, this.#play];
    if (!play || !shown) return;
    shown.isStepped = true;
    shown.moveTo(index);
    this.#enter(play, 'playing');
  }

  /** Shows the present again. @returns false if it was shown already */
  skip(): boolean {
    const play = this.#play;
    if (!play || play.state === 'closed') return false;
    play.isBehind ||= isHoldingBack(play);
    this.#enter(play, 'closed');
    return true;
  }

  /** Forgets the replay or the motion, because the user has gone on to something else. The rest of a step's film does not run into the next command. */
  stop(): void {
    const play = this.#play;
    const last = play?.playback?.replay.hops.at(-1);
    if (play && last && (play.isBehind || isHoldingBack(play))) this.#source.skipTo(last.atUs + aftermathUs);
    if (this.#expected || this.#motion) this.revision++;
    this.#expected = undefined;
    this.#motion = undefined;
    this.#play = undefined;
    if (play) this.#enter(play, 'closed');
  }

  scene(subject: Omit<Subject, 'entries'>): Scene | undefined {
    const motion = this.#motion;
    if (motion?.still)
      return { ...sceneWith(motion.still.picture, subject), moving: { index: motion.index, ms: motion.stepMs } };
    if (!this.shown) return undefined;
    const { index, replay } = this.shown;
    if (replay.kind === 'story') return sceneAtHop(subject, replay, index);
    const still = replay.hops[index];
    if (!still) return undefined;
    return {
      ...sceneWith(still.picture, subject),
      // The visitor's strip is that of the present.
      visits: [],
      replayed: { index, count: replay.hops.length, sentence: still.sentence },
    };
  }

  traffic(): TrafficView | undefined {
    const [{ shown }, play] = [this, this.#play];
    return play && shown?.replay.kind === 'story' ? trafficAt(shown.replay, shown, play.request.language()) : undefined;
  }

  /** Works until `endMs` at most (`performance.now()`). */
  pass(elapsedMs: number, endMs: number): void {
    if (this.#motion || this.expected === 'motion') this.#moveOn(elapsedMs, endMs);
    const play = this.#play;
    if (!play) return;
    const { replay } = play.playback ?? {};
    // A film has its words in one language.
    if (replay?.kind === 'film' && replay.language !== play.request.language()) this.stop();
    else if (play.state === 'playing') this.#playOn(play, elapsedMs, endMs);
    else if (play.isBehind) this.#catchUp(play, endMs);
    else if (play.state === 'resting' && this.#hasNews(play)) this.#enter(play, 'closed');
  }

  /** A command without a film, such as a watch, leaves the picture alive. */
  get #held(): Expected | undefined {
    const expected = this.#expected;
    return expected && mayHaveFilm(expected.subject, this.#source.typed().slice(expected.typedBefore))
      ? expected
      : undefined;
  }

  #moveOn(elapsedMs: number, endMs: number): void {
    const [expected, motion] = [this.#expected, this.#motion];
    if (expected) expected.waitedMs += elapsedMs;
    if (motion?.pass(elapsedMs, endMs)) {
      this.#expected = undefined;
      this.revision++;
      // The present that follows the motion must not be earlier than its steps.
      if (motion.still) this.#source.skipTo(motion.still.atUs);
    }
    if (motion ? motion.isOver : expected && expected.waitedMs > longestTouchMs) this.stop();
  }

  #playOf(request: ReplayRequest): Play {
    const source = this.#source;
    const shown = source.subject(request.language());
    const subject = { ...shown, entries: request.entries?.map(parseEntry) ?? shown.entries };
    const search = request.isOfStep
      ? filmOfLast(subject, source.typed())
      : findReplay(subject, source.typed(), source.isSecret());
    return { request, subject, search, farthest: -1, state: 'closed', isRepeated: false };
  }

  #playOn(play: Play, elapsedMs: number, endMs: number): void {
    const playback = play.playback ?? this.#search(play, endMs);
    if (!playback) return;
    const { request } = play;
    if (this.shownKind === 'story' && playback.shownMs < flightMs) this.revision++;
    playback.shownMs += elapsedMs;
    if (isNextDue(playback, request)) playback.move(1);
    if (playback.travel(endMs)) this.revision++;
    if (playback.index > play.farthest) {
      this.#expected = undefined;
      if (movesClock(request)) this.#source.skipTo(timeOfHop(play));
    }
    while (play.farthest < playback.index) {
      play.farthest++;
      request.onHop?.(playback.replay, play.farthest);
    }
    if (playback.isOver) this.#end(play);
  }

  /** The cluster, and so the goals, get where the whole film would have brought them. */
  #catchUp(play: Play, endMs: number): void {
    const { done, value } = play.playback ? { done: true, value: play.playback.replay } : oneSlice(play.search, endMs);
    if (!done) return;
    play.isBehind = false;
    const last = value?.hops.at(-1);
    if (last) this.#source.skipTo(last.atUs);
  }

  #search(play: Play, endMs: number): Playback | undefined {
    const { done, value } = oneSlice(play.search, endMs);
    if (done && value) play.playback = new Playback(value);
    else if (done) this.#end(play);
    return play.playback;
  }

  #end(play: Play): void {
    const replay = play.playback?.replay;
    if (!play.isRepeated) play.request.onEnd?.(replay);
    this.#enter(play, replay?.kind === 'film' && !play.request.isSpoken ? 'resting' : 'closed');
  }

  #enter(play: Play, state: Play['state']): void {
    const wasPlaying = play.state === 'playing';
    play.state = state;
    play.atRest = undefined;
    this.revision++;
    if (wasPlaying === (state === 'playing')) return;
    if (wasPlaying) {
      play.isRepeated = true;
      this.#expected = undefined;
    }
    play.request.onPlaying?.(!wasPlaying);
  }

  /** What the cluster does on its way to the last hop of a step's film is no news. */
  #hasNews(play: Play): boolean {
    const { request, subject } = play;
    if (request.isOfStep && subject.world.now < timeOfHop(play)) return false;
    const headline = this.#headline.read(subject.world, [subject], () => {
      keepsChanging(subject.world);
      return mechanismOf(subject.entries)?.pictureOf(subject)?.headline.text;
    });
    play.atRest ??= { headline };
    return play.atRest.headline !== headline;
  }
}

function movesClock({ isOfStep, leavesClock }: ReplayRequest): boolean {
  return isOfStep === true && !leavesClock;
}

/** The cluster waits at a hop of a step's film that the user has not seen to its end. */
function isHoldingBack({ isRepeated, request, state }: Play): boolean {
  return state === 'playing' && movesClock(request) && !isRepeated;
}

function timeOfHop({ playback }: Play): number {
  return playback?.replay.hops[playback.index]?.atUs ?? 0;
}

function isNextDue(playback: Playback, { isAuto, language }: ReplayRequest): boolean {
  const { index, isMoving, isOver, isStepped, replay, shownMs } = playback;
  if (isMoving || isOver) return false;
  if (index < 0) return true;
  if (isStepped || !isAuto) return false;
  return shownMs >= readingMs.least + sentenceOf(replay, index, language()).length * readingMs.perCharacter;
}
