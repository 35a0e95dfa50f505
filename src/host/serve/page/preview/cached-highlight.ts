/** Finds the highlights of a site's lessons in the threads that make snapshots. They are cached like those, so a lesson is played only once. */
import { gunzipSync } from 'node:zlib';
import type { WrittenLesson } from '../../../../lessons/format/lesson/lesson.ts';
import { snapshotName } from '../../../../platform/snapshot-name.ts';
import type { Bilingual } from '../../../../sim/lib/language.ts';
import { findCompressed } from '../../../nodejs/snapshots/snapshot-places.ts';
import type { SnapshotThreads } from '../../../nodejs/snapshots/snapshot-threads.ts';
import type { Highlight } from './highlight.ts';

export interface HighlightRecipe {
  readonly played: WrittenLesson;
}

/** @returns undefined if the lesson has no picture or cannot be played; never rejects */
export async function obtainHighlight(
  played: WrittenLesson,
  threads: SnapshotThreads,
): Promise<Bilingual<Highlight> | undefined> {
  const recipe = JSON.stringify({ played } satisfies HighlightRecipe);
  const compressed = findCompressed(snapshotName(recipe)) ?? (await threads.make(recipe));
  return (compressed && JSON.parse(gunzipSync(compressed).toString())) ?? undefined;
}
