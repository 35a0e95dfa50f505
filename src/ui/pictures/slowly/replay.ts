/** Finds what `slowly` plays: the steps of the mechanism on the screen, or else the story of a change from component to component. */
import type { Language } from '../../../sim/lib/language.ts';
import { type Change, changesIn, type Typed } from '../mechanism/change.ts';
import { stillsOf, stillsUntil, type TimedStill } from '../mechanism/stills.ts';
import { mechanismOf, type Picture } from '../scene/mechanism-of.ts';
import type { Subject } from '../subject/subject.ts';
import { sentenceAt } from './sentences.ts';
import { type Story, storyOf } from './story.ts';

export type Replay = Film | Story;

/** The steps of a close-up or a statechart. */
export interface Film {
  readonly kind: 'film';
  readonly change: Change;
  readonly hops: readonly TimedStill<Picture>[];
  readonly language: Language;
  /** The time of the real world. Later hops have not happened in it yet. */
  readonly nowUs: number;
}

/** Commands such as `kubectl exec` may change something, but mostly do not. This many are tried. */
const mostTries = 5;

/** @returns the replay of the latest command that has one */
export function* findReplay(
  subject: Subject,
  typed: readonly Typed[],
  isSecret: boolean,
): Generator<number, Replay | undefined, void> {
  const films = filmableIn(subject, typed).map((change) => ({ change, search: filmOf(subject, change) }));
  const stories = changesOf(subject, typed).map((change) => ({
    change,
    search: storyOf(subject, change, isSecret),
  }));
  // The sort is stable, so a command's film comes before its story.
  for (const { search } of [...films, ...stories].sort((a, b) => b.change.endUs - a.change.endUs)) {
    const replay = yield* search;
    if (replay) return replay;
  }
  return undefined;
}

/** @returns undefined unless the mechanism on the screen has steps for the very last command */
export function* filmOfLast(subject: Subject, typed: readonly Typed[]): Generator<number, Film | undefined, void> {
  const [change] = filmableIn(subject, typed.slice(-1));
  const film = change && (yield* filmOf(subject, change));
  // The cluster follows this film, so none of its hops is announced as still to come.
  return film && { ...film, nowUs: Number.POSITIVE_INFINITY };
}

/** @returns the steps that the mechanism on the screen has for the very last command, up to `untilUs` */
export function* motionOfLast(
  subject: Subject,
  typed: readonly Typed[],
  untilUs: number,
): Generator<number, Film['hops'], void> {
  const [change] = filmableIn(subject, typed.slice(-1));
  const mechanism = mechanismOf(subject.entries);
  return change && mechanism ? yield* stillsUntil(mechanism, subject, change, untilUs) : [];
}

/** Whether `filmOfLast` has a command to follow. It may still find no step. */
export function mayHaveFilm(subject: Subject, typed: readonly Typed[]): boolean {
  return filmableIn(subject, typed.slice(-1)).length > 0;
}

export function sentenceOf(replay: Replay, index: number, language: Language): string {
  return replay.kind === 'story' ? sentenceAt(replay, index, language) : (replay.hops[index]?.sentence ?? '');
}

function changesOf({ world }: Subject, typed: readonly Typed[], withReads = false): Change[] {
  return changesIn(world, typed, [...world.kernel.state.hosts.keys()], withReads).slice(0, mostTries);
}

/** A narrator tells of the real component. Where a program replaces that, and beside the real one in another cluster, a story is told. */
function filmableIn(subject: Subject, typed: readonly Typed[]): Change[] {
  const mechanism = mechanismOf(subject.entries);
  const isReplaced = subject.focus?.programs?.some(({ replaces }) => replaces);
  return mechanism && !isReplaced ? changesOf(subject, typed, mechanism.followsReads) : [];
}

function* filmOf(subject: Subject, change: Change): Generator<number, Film | undefined, void> {
  const { entries, language, world } = subject;
  const mechanism = mechanismOf(entries);
  const hops = mechanism ? yield* stillsOf(mechanism, subject, change) : [];
  return hops.length > 0 ? { kind: 'film', change, hops, language, nowUs: world.now } : undefined;
}
