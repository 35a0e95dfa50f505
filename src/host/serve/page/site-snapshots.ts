/** The snapshots from which the page opens lessons. They take seconds to make, so the site has only those of the package from the start. */
import type { Lesson, WrittenLesson } from '../../../lessons/format/lesson/lesson.ts';
import { lessonRecipe } from '../../../lessons/start/recipe.ts';
import { snapshotName } from '../../../platform/snapshot-name.ts';
import type { Bilingual } from '../../../sim/lib/language.ts';
import { activeCache, findCompressed } from '../../nodejs/snapshots/snapshot-places.ts';
import { createSnapshotThreads } from '../../nodejs/snapshots/snapshot-threads.ts';
import { obtainHighlight } from './preview/cached-highlight.ts';
import type { Highlight } from './preview/highlight.ts';

export interface SiteSnapshots {
  /** Reads the snapshot from the package or the cache, or makes it. @returns undefined if no lesson has it or it cannot be made; never rejects */
  get(path: string): Promise<Uint8Array | undefined>;
  /** Plays the lesson in the same threads, after the snapshots that were asked for. */
  highlightOf(lesson: WrittenLesson): Promise<Bilingual<Highlight> | undefined>;
  close(): void;
}

/** Outside the version's folder, so that editing one lesson does not change the addresses of all snapshots. */
export const SNAPSHOTS_FOLDER = 'images/';

export function snapshotPath(lesson: Lesson): string {
  return SNAPSHOTS_FOLDER + snapshotName(lessonRecipe(lesson));
}

export function createSiteSnapshots(lessons: readonly Lesson[], threadCount: number): SiteSnapshots {
  const byPath = new Map(lessons.map((lesson) => [snapshotPath(lesson), lesson]));
  const threads = createSnapshotThreads(threadCount);
  const snapshots = new Map<string, Promise<Uint8Array | undefined>>();
  const obtain = async (recipe: string) =>
    findCompressed(snapshotName(recipe)) ?? (activeCache() === undefined ? undefined : threads.make(recipe));
  return {
    async get(path) {
      const lesson = byPath.get(path);
      if (lesson && !snapshots.has(path)) snapshots.set(path, obtain(lessonRecipe(lesson)));
      return snapshots.get(path);
    },
    highlightOf: (lesson) => obtainHighlight(lesson, threads),
    close: threads.close,
  };
}
