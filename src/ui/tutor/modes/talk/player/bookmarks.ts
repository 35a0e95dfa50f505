/** Remembers the cluster and the output at the end of each beat, and returns to them. */
import { isInput } from '../../../../../shell/laptop/terminals/place.ts';
import type { World } from '../../../../../sim/cluster/world.ts';
import type { Moment } from '../../../../cluster/time/history-view.ts';
import type { WorldProvider } from '../../../live-cluster/provider.ts';
import { replaceLines, type Scrollback } from '../../../prompt/shell/scrollback.ts';
import type { VoteCounts } from '../big-screen/votes.ts';
import { freshBeatOf, type Script } from '../script/beats.ts';
import { keepsPids } from './restart.ts';

/** How far a lesson has been presented, as it is saved. */
export interface Progress {
  readonly beat: number;
  /** The moments at which the beats began, followed by the current moment, each with the number of shell lines. */
  readonly bookmarks: readonly (Moment & Pick<Bookmark, 'running' | 'canRestart'> & { readonly lines: number })[];
  /** Absent in older files. */
  readonly votes?: VoteCounts | undefined;
}

export interface Bookmark extends Moment {
  readonly output: Readonly<Scrollback['lines']>;
  /** With fresh parts, the moment may no longer be in the cluster's history. */
  readonly copy?: World | undefined;
  /** A pod's shell or a question was waiting for the next line. */
  readonly isInProgram?: boolean;
  /** The commands in the second terminal. Absent if there are none. */
  readonly running?: readonly string[] | undefined;
  /** They can be typed again. Otherwise the beats since the first of them must be played again. */
  readonly canRestart?: boolean | undefined;
}

export interface Bookmarks {
  /** Both return undefined if the beat has not been played. */
  before(beat: number): Bookmark | undefined;
  after(beat: number): Bookmark | undefined;
  /** Records the end of a beat: now, or the given bookmark. */
  keep(beat: number, bookmark?: Bookmark): void;
  /** Forgets the ends of this beat and all later beats. */
  forgetFrom(beat: number): void;
  /** False for a moment inside a program, or beside a command that cannot restart, that has gone on since, because a rewind does not bring a program back. */
  canRestore(bookmark: Bookmark | undefined): boolean;
  /** Whether the cluster and the second terminal are as they were then. */
  isNow(bookmark: Bookmark): boolean;
  /** Restores the cluster, which is then paused, and the output. */
  restore(bookmark: Bookmark): void;
  progressAt(beat: number): Progress;
}

export function runningIn(cluster: WorldProvider): readonly string[] {
  return cluster.shell().second?.()?.commands() ?? [];
}

/** @param saved  the bookmarks of an interrupted talk, whose output is in the scrollback */
export function createBookmarks(
  script: Script,
  cluster: WorldProvider,
  scrollback: Scrollback,
  saved: Progress['bookmarks'],
): Bookmarks {
  const { world } = cluster;
  const isInProgram = () => isInput(cluster.shell().place());
  const now = (): Bookmark => ({
    isInProgram: isInProgram(),
    ...(runningIn(cluster).length > 0 && {
      running: runningIn(cluster),
      canRestart: !keepsPids(script) && cluster.shell().second?.()?.canRestart(),
    }),
    ...cluster.moment(),
    output: [...scrollback.lines],
    copy: script.lesson.presenter.freshParts ? world.fork() : undefined,
  });
  const [start = now(), ...later] = saved.map(
    ({ lines, ...moment }): Bookmark => ({
      ...moment,
      output: [...scrollback.lines.slice(0, Math.min(lines, scrollback.lines.length) - 1), ''],
    }),
  );
  const ends = new Map(later.entries());
  /** The bookmark whose moment is in the cluster's history. */
  let latest = start;
  const before = (beat: number) => (freshBeatOf(script, beat) === beat ? start : ends.get(beat - 1));
  const isNow = (bookmark: Bookmark) =>
    bookmark === latest &&
    bookmark.atUs === world.now &&
    bookmark.inputs === world.inputCount &&
    (bookmark.running?.length ?? 0) === runningIn(cluster).length;
  return {
    before,
    isNow,
    after: (beat) => ends.get(beat),
    keep(beat, bookmark) {
      if (!bookmark) latest = now();
      ends.set(beat, bookmark ?? latest);
      // Copies are large, so only this part and the previous part keep their copies.
      const oldest = freshBeatOf(script, Math.max(0, freshBeatOf(script, beat) - 1));
      for (const each of ends.keys()) if (each < oldest) ends.delete(each);
    },
    forgetFrom(beat) {
      for (const each of ends.keys()) if (each >= beat) ends.delete(each);
    },
    canRestore: (bookmark) =>
      bookmark !== undefined &&
      (!bookmark.running || bookmark.canRestart === true || isNow(bookmark)) &&
      (!bookmark.isInProgram || (bookmark === latest && bookmark.inputs === world.inputCount && isInProgram())),
    restore(bookmark) {
      const { copy, output } = bookmark;
      cluster.history.look(undefined);
      if (copy && !isNow(bookmark)) world.become(copy.fork());
      cluster.returnTo(bookmark);
      latest = bookmark;
      replaceLines(scrollback, 0, output);
      Object.assign(scrollback, { offset: 0, column: 0 });
    },
    progressAt(beat) {
      const marks = Array.from({ length: beat + 2 }, (_, index) =>
        index > freshBeatOf(script, beat) ? (ends.get(index - 1) ?? start) : start,
      );
      const bookmarks = marks.map(({ atUs, inputs, output, running, canRestart }) => ({
        atUs,
        inputs,
        lines: output.length,
        ...(running && { running, canRestart }),
      }));
      return { beat, bookmarks };
    },
  };
}
