/** Loads the lessons for the UI, fast enough for the first frame. */
import type { Files } from '../../../platform/files.ts';
import { quotePath } from '../../../platform/path.ts';
import type { SchemaError } from '../../../sim/lib/schema/yaml-position.ts';
import { headOf, type LessonHead, type WrittenLesson } from '../lesson/lesson.ts';
import type { Projects } from '../lesson/project.ts';
import { withShortVersions } from '../lesson/short-version.ts';
import { indexLessons, type Relevance, relevanceIn } from '../search/search-index.ts';
import { builtInLesson, builtInLessonHeads, builtInSearchIndex } from './build-output.ts';

export interface OpenedLessons {
  readonly heads: readonly LessonHead[];
  readonly lessons: () => readonly WrittenLesson[];
  /** Reads only this lesson; also finds short versions. */
  readonly lessonOf: (id: string) => WrittenLesson | undefined;
  readonly relevance: Relevance;
  /** The projects that only `try --run` can use. They are not among the lessons. */
  readonly runOnly: readonly WrittenLesson[];
  /** The errors in the additional lessons. */
  readonly complaints: readonly SchemaError[];
  /** The first of them as a sentence; empty if there is none. */
  readonly complaint: string;
}

/**
 * Uses lessons prepared by the build, because parsing them would be the slowest part of the first frame. The data for the list is stored
 * separately, because the first frame needs only that.
 * @param extra    additional lesson folders
 * @param isFresh  reads the lessons from source, for authors who edit them
 */
export async function openLessons(files: Files, extra: readonly string[], isFresh = false): Promise<OpenedLessons> {
  if (extra.length === 0 && !isFresh) {
    const heads = builtInLessonHeads(files);
    const kept = new Map<string, WrittenLesson>();
    const lessonOf = withShortVersions((id) => {
      const head = heads?.find((each) => each.id === id);
      if (head && !kept.has(id)) kept.set(id, builtInLesson(files, head));
      return kept.get(id);
    });
    const lessons = () => heads?.flatMap(({ id }) => lessonOf(id) ?? []) ?? [];
    const relevance = relevanceIn(() => builtInSearchIndex(files) ?? indexLessons(lessons()));
    if (heads) return { heads, lessons, lessonOf, relevance, runOnly: [], complaints: [], complaint: '' };
  }
  const [{ loadLibrary }, { formatSchemaError }] = await Promise.all([
    import('./library.ts'),
    import('../../../sim/lib/schema/yaml-position.ts'),
  ]);
  const { lessons, runOnly, complaints } = loadLibrary(files, extra);
  const heads = lessons.map(headOf);
  const lessonOf = withShortVersions((id) => lessons.find((lesson) => lesson.id === id));
  return {
    heads,
    lessons: () => lessons,
    lessonOf,
    relevance: relevanceIn(() => indexLessons(lessons)),
    runOnly,
    complaints,
    complaint: complaints[0] ? formatSchemaError(complaints[0]) : '',
  };
}

/** What every command but `try --run` says about a project with `needsRun`. */
export function runOnlyText({ folder, id }: WrittenLesson): string {
  return `${id} has no solution and only tests a program of yours: use try ${id} --lessons ${quotePath(folder)} --run COMMAND.`;
}

export function projectsIn({ heads, lessonOf }: Pick<OpenedLessons, 'heads' | 'lessonOf'>): Projects {
  return { ids: heads.flatMap(({ id, stages }) => (stages ? id : [])), get: (id) => lessonOf(id)?.project };
}
