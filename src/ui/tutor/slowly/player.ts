/** Plays a story beat by beat in a fork of the world. The world itself stands still meanwhile. */

import type { LessonLanguage } from '../../../lessons/lesson.ts';
import { oneSlice } from '../../../shell/laptop/run-in-slices.ts';
import { followInPieces, runAllSteps, type World } from '../../../sim/cluster/world.ts';
import type { TrafficView } from '../cluster/traffic-view.ts';
import { actorsOf } from './beats.ts';
import type { Typed } from './change.ts';
import { sentenceAt } from './sentences.ts';
import { findStory, type Story } from './story.ts';

export interface Listener {
  language(): LessonLanguage;
  onBeat(story: Story, index: number): void;
  /** @param story  undefined if there was nothing to play */
  onEnd(story: Story | undefined): void;
  /** Called if the playback is stopped before its last beat was over. */
  onStop(): void;
}

/** Plays what the user's last change has set off. */
export interface Slowly {
  play(listener: Listener): void;
  /** Goes on to the next beat at once. */
  next(): void;
  stop(): void;
  /** @returns the whole story at once, for a view without a picture */
  story(): Story | undefined;
}

export interface SlowlyPlayer extends Slowly {
  readonly isPlaying: boolean;
  /** Grows with each visible change. */
  readonly revision: number;
  /** The world at the current beat. */
  readonly shown: World | undefined;
  /** The beat on screen. */
  readonly beat: { readonly story: Story; readonly index: number } | undefined;
  traffic(): TrafficView | undefined;
  /** Works until `endMs` at most (`performance.now()`). */
  pass(elapsedMs: number, endMs: number): void;
}

/** The time that a message travels, and the time to read a sentence. */
const flightMs = 1_200;
const readingMs = { least: 1_200, perCharacter: 45 };
const noneBusy: ReadonlySet<string> = new Set();

interface Play {
  readonly listener: Listener;
  /** The search for the story, or the replay to the next beat. */
  work: Generator<number, void, void> | undefined;
  story: Story | undefined;
  /** The beat on screen; -1 before the first. */
  index: number;
  shownMs: number;
  /** How often the user has asked for the next beat while one was being prepared. */
  skips: number;
}

export function createSlowlyPlayer(world: World, typed: () => readonly Typed[], isSecret: () => boolean): SlowlyPlayer {
  let play: Play | undefined;
  let revision = 0;
  const search = () => findStory(world, typed(), isSecret());

  function* toNextBeat(now: Play): Generator<number, void, void> {
    now.story ??= yield* search();
    const { story, listener } = now;
    const beat = story?.beats[now.index + 1];
    if (!story || !beat) {
      play = undefined;
      return listener.onEnd(story);
    }
    yield* followInPieces(story.start, story.inputs, beat.atUs);
    now.index++;
    now.shownMs = 0;
    listener.onBeat(story, now.index);
  }
  const stop = () => {
    const stopped = play;
    if (!stopped) return;
    play = undefined;
    revision++;
    stopped.listener.onStop();
  };

  return {
    get isPlaying() {
      return play !== undefined;
    },
    get revision() {
      return revision;
    },
    get shown() {
      return play && play.index >= 0 ? play.story?.start : undefined;
    },
    get beat() {
      return play?.story && play.index >= 0 ? { story: play.story, index: play.index } : undefined;
    },
    play(listener) {
      play = { listener, work: undefined, story: undefined, index: -1, shownMs: 0, skips: 1 };
    },
    next() {
      // A key that is pressed before the first beat shows must not skip it.
      if (play && play.index >= 0) play.skips++;
    },
    stop,
    story: () => runAllSteps(search()),
    traffic() {
      const beat = play?.story?.beats[play.index];
      if (!play?.story || !beat) return undefined;
      const { story, index, listener, shownMs } = play;
      const hops = new Map(beat.facts.flatMap(({ hop }) => (hop ? [[`${hop.from}>${hop.to}`, hop] as const] : [])));
      return {
        flying: beat.kind === 'again' ? [] : [...hops.values()],
        progress: Math.min(1, shownMs / flightMs),
        arrived: [],
        busy: noneBusy,
        beat: {
          index,
          count: story.beats.length,
          sentence: sentenceAt(story, index, listener.language()),
          actors: actorsOf(beat, story.change),
          targets: beat.facts.map(
            ({ subject }) => `${subject.kind.toLowerCase()}/${subject.namespace}/${subject.name}`,
          ),
        },
      };
    },
    pass(elapsedMs, endMs) {
      const now = play;
      if (!now) return;
      if (now.index >= 0 && now.shownMs < flightMs) revision++;
      now.shownMs += elapsedMs;
      const { length } = now.story ? sentenceAt(now.story, now.index, now.listener.language()) : '';
      if (!now.work && (now.skips > 0 || now.shownMs >= readingMs.least + length * readingMs.perCharacter)) {
        now.skips = Math.max(0, now.skips - 1);
        now.work = toNextBeat(now);
      }
      if (!now.work || oneSlice(now.work, endMs).done !== true) return;
      now.work = undefined;
      revision++;
    },
  };
}
