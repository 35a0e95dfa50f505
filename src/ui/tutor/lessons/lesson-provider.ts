/** Loads lessons, starts them on a new cluster and saves progress after every step. */

import { freshSeed, incidentId, planOfId } from '../../../lessons/incidents/plan.ts';
import type { Lesson, LessonHead } from '../../../lessons/lesson.ts';
import type { LessonPlay } from '../../../lessons/run.ts';
import { seedOf } from '../../../lessons/seeds.ts';
import type { Prepared } from '../../../lessons/start/prepare.ts';
import { lessonRecipe } from '../../../lessons/start/recipe.ts';
import type { Files } from '../../../platform/files.ts';
import { withLazyFilesIfNeeded } from '../../../platform/lazy-files.ts';
import { nextTurn } from '../../../platform/next-turn.ts';
import type { SaveProblem } from '../../../platform/save-problem.ts';
import type { Gateway } from '../../../shell/laptop/gateway.ts';
import type { Attach } from '../cluster/provider.ts';
import { joinProgress } from '../saving/portable-progress.ts';
import { type LessonProgress, loadProgress, type Progress, saveProgress } from '../saving/progress-file.ts';
import type { OpenedLesson } from '../saving/saved-lesson.ts';
import type { LessonProvider, ShellSession } from '../view.ts';
import { nextIncident } from './incident-choice.ts';
import type { Incidents } from './incidents.ts';
import { listLessons } from './lesson-list.ts';
import type { Watch } from './lesson-reload.ts';
import { type OpenLesson, openLesson } from './open-lesson.ts';

export interface LessonProviderOptions {
  readonly files: Files;
  /** Metadata for the list of lessons. */
  readonly heads: readonly LessonHead[];
  /** The full lessons, loaded only when they are needed. */
  readonly lessons: () => readonly Lesson[];
  readonly lessonOf: (id: string) => Lesson | undefined;
  readonly progress: Progress;
  readonly progressPath: string;
  /** False for presentations: every lesson starts from the beginning, and nothing is saved. */
  readonly keepsProgress?: boolean | undefined;
  /** Initial speed of a lesson, in simulated seconds per real second. */
  readonly speed: number;
  /** Boots the lesson's cluster and prepares the lesson, or restores it from `left`. */
  readonly begin: (lesson: Lesson, seed: number, left?: OpenedLesson) => Promise<LessonPlay>;
  /** Loads the code of incidents. */
  readonly incidents?: () => Promise<Incidents>;
  /** Gives real clients access to the cluster; absent in a browser. */
  readonly attach?: Attach | undefined;
  readonly openShell: (gateway: Gateway, prepared: Prepared) => ShellSession;
  /** For authors: reloads an open lesson when its files change. */
  readonly watch?: Watch | undefined;
  /** Current real time in RFC 3339, to schedule reviews. */
  readonly now: () => string;
}

/** Handles keys typed while the cluster booted before the lesson opens, because they were meant for the previous screen. */
const keysRead = () => new Promise<void>((resolve) => setTimeout(resolve, 0)).then(nextTurn);

export function createLessonProvider(options: LessonProviderOptions): LessonProvider {
  let { progress } = options;
  let open: OpenLesson | undefined;
  let isSaved = true;
  const copies: string[] = [];
  const write = (next: Progress): SaveProblem | undefined => {
    progress = next;
    const problem = saveProgress(options.files, options.progressPath, progress);
    isSaved = problem === undefined;
    return problem;
  };
  /** Reads the file again before saving, so as not to overwrite progress of a second running tutor. */
  const readAgain = () => {
    const { progress: saved, state } = loadProgress(options.files, options.progressPath);
    if (state !== 'read') return;
    progress = isSaved
      ? { ...saved, lessons: { ...progress.lessons, ...saved.lessons } }
      : joinProgress(progress, saved);
  };
  /** @returns the problem if saving failed */
  const save = (id: string, change: Partial<LessonProgress>): SaveProblem | undefined => {
    if (options.keepsProgress === false) return undefined;
    readAgain();
    const { [id]: before = { step: 0, done: false, unaided: [] }, ...others } = progress.lessons;
    // The most recent lesson comes last.
    return write({ ...progress, lessons: { ...others, [id]: { ...before, ...change } } });
  };
  const isKnown = ({ id }: LessonHead) => progress.lessons[id]?.done === true || progress.placed?.includes(id);
  const firstSeed = freshSeed(Date.parse(options.now()));
  /** A pack may have a lesson with the id of an incident. */
  const incidentPlanOf = (id: string) => (options.lessonOf(id) ? undefined : planOfId(id));
  return {
    nextIncident: (level) => incidentId(nextIncident(progress, level, firstSeed)),
    async placement(cluster) {
      const [{ loadPlacement }, { createPlacementRun }] = await Promise.all([
        import('../../../lessons/placement.ts'),
        import('./placement-run.ts'),
      ]);
      return createPlacementRun({
        test: loadPlacement(options.files),
        lessons: options.lessons(),
        cluster,
        save(placed) {
          readAgain();
          return write({ ...progress, placed });
        },
      });
    },
    list: (language) => listLessons(options.heads, progress, language),
    async start(id, onShare = () => {}) {
      const plan = incidentPlanOf(id);
      open?.keep();
      const incident = plan && (await (await options.incidents?.())?.open(plan));
      const lesson = incident?.lesson ?? options.lessonOf(id);
      if (!lesson) return undefined;
      open = await openLesson(lesson, {
        ...options,
        ...(incident && { begin: (_lesson, _seed, left) => incident.begin(left), watch: undefined }),
        onShare,
        knownTerms: new Set(options.heads.filter(isKnown).flatMap(({ glossaryTerms }) => glossaryTerms)),
        known() {
          if (options.keepsProgress !== false) readAgain();
          return progress.lessons[id];
        },
        onCopy: (name) => copies.push(name),
        save: (change) => save(id, change),
      });
      const { run } = open;
      // The lesson is shown before the lazy files are loaded, unless its first screen needs one.
      await withLazyFilesIfNeeded(() => [run.view('en'), run.cluster.cluster()]);
      await keysRead();
      return run;
    },
    prepare(ids) {
      const plan = ids.map(incidentPlanOf).at(-1);
      if (plan)
        options.incidents?.().then(
          (incidents) => incidents.prepare(plan),
          () => {},
        );
      const lessons = ids.flatMap((id) => options.lessonOf(id) ?? []);
      void options.files.snapshots?.prepare?.(
        lessons.map((lesson) => lessonRecipe(lesson, seedOf(lesson, progress.lessons[lesson.id]))),
      );
    },
    keep: () => open?.keep(),
    takeCopies: () => copies.splice(0),
  };
}
