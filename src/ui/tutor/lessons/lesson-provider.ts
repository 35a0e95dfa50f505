/** Loads lessons, starts them on a new cluster and saves progress after every step. */

import { freshSeed, incidentId, planOfId } from '../../../lessons/incidents/plan.ts';
import type { Lesson, LessonHead } from '../../../lessons/lesson.ts';
import type { LessonPlay } from '../../../lessons/lesson-play.ts';
import { seedOf } from '../../../lessons/seeds.ts';
import type { Attempt } from '../../../lessons/skills/attempt.ts';
import { loadSkills } from '../../../lessons/skills/load-skills.ts';
import { dayOf } from '../../../lessons/skills/memory.ts';
import type { Skill } from '../../../lessons/skills/skill.ts';
import type { Prepared } from '../../../lessons/start/prepare.ts';
import { lessonRecipe } from '../../../lessons/start/recipe.ts';
import type { Files } from '../../../platform/files.ts';
import { withLazyFilesIfNeeded } from '../../../platform/lazy-files.ts';
import { nextTurn } from '../../../platform/next-turn.ts';
import type { Gateway } from '../../../shell/laptop/gateway.ts';
import type { Attach } from '../cluster/provider.ts';
import { createMemo } from '../memo.ts';
import { isSeries } from '../practice/ids.ts';
import { overviewOf, type SkillsOverview } from '../practice/overview.ts';
import { emptyProgress, explainedIn, type Progress } from '../saving/progress-file.ts';
import type { ProgressStore } from '../saving/progress-store.ts';
import type { OpenedLesson } from '../saving/saved-lesson.ts';
import type { LessonProvider, LessonRun, SeriesRequest, TutorShell } from '../view.ts';
import { nextIncident } from './incident-choice.ts';
import type { Incidents } from './incidents.ts';
import { listLessons } from './lesson-list.ts';
import type { Watch } from './lesson-reload.ts';
import { type OpenLesson, type OpenLessonOptions, openLesson } from './open-lesson.ts';

export interface LessonProviderOptions {
  readonly files: Files;
  /** Metadata for the list of lessons. */
  readonly heads: readonly LessonHead[];
  /** The full lessons, loaded only when they are needed. */
  readonly lessons: () => readonly Lesson[];
  readonly lessonOf: (id: string) => Lesson | undefined;
  /** Undefined for presentations: every lesson starts from the beginning, and nothing is saved. */
  readonly store: ProgressStore | undefined;
  readonly progressPath: string;
  /** Initial speed of a lesson, in simulated seconds per real second. */
  readonly speed: number;
  /** Boots the lesson's cluster and prepares the lesson, or restores it from `left`. */
  readonly begin: (lesson: Lesson, seed: number, left?: OpenedLesson) => Promise<LessonPlay>;
  /** Loads the code of incidents. */
  readonly incidents?: () => Promise<Incidents>;
  /** Loads the code of exercises. */
  readonly practice?: (options: PracticeOptions) => Promise<Practice>;
  /** Gives real clients access to the cluster; absent in a browser. */
  readonly attach?: Attach | undefined;
  readonly openShell: (gateway: Gateway, prepared: Prepared) => TutorShell;
  /** For authors: reloads an open lesson when its files change. */
  readonly watch?: Watch | undefined;
  /** Current real time in RFC 3339, to schedule reviews. */
  readonly now: () => string;
}

/** What a series of exercises needs from the provider. */
export interface PracticeOptions {
  readonly files: Files;
  readonly heads: readonly LessonHead[];
  readonly nowMs: () => number;
  readonly progress: () => Progress;
  readonly overview: () => SkillsOverview;
  readonly open: (lesson: Lesson, own: OwnOptions) => Promise<OpenLesson>;
  /** Saves the ids of lessons that may be skipped. */
  readonly place: (lessons: readonly string[]) => void;
}

export interface Practice {
  /** @returns the next exercise or page of the series. @throws InputError with what to do instead, if it has no exercise */
  next(id: string, request: SeriesRequest): Promise<LessonRun>;
  /** Proves its first exercise in the background. */
  prepare(id: string): void;
}

/** What differs between a lesson, an incident and an exercise. */
type OwnOptions = Partial<Pick<OpenLessonOptions, 'begin' | 'exercise' | 'onShare' | 'watch'>>;

/** Handles keys typed while the cluster booted before the lesson opens, because they were meant for the previous screen. */
const keysRead = () => new Promise<void>((resolve) => setTimeout(resolve, 0)).then(nextTurn);

export function createLessonProvider(options: LessonProviderOptions): LessonProvider {
  const { store } = options;
  const progress = () => store?.progress ?? emptyProgress;
  let open: OpenLesson | undefined;
  const copies: string[] = [];
  const isKnown = ({ id }: LessonHead) => progress().lessons[id]?.done === true || progress().placed?.includes(id);
  const firstSeed = freshSeed(Date.parse(options.now()));
  /** A pack may have a lesson with the id of an incident. */
  const incidentPlanOf = (id: string) => (options.lessonOf(id) ? undefined : planOfId(id));
  const nowMs = () => Date.parse(options.now());
  let skills: readonly Skill[] | undefined;
  const lastOverview = createMemo<SkillsOverview>();
  const overview = () =>
    lastOverview([progress(), dayOf(nowMs())], () => {
      skills ??= loadSkills(options.files);
      return overviewOf(progress(), skills, nowMs());
    });
  const record = (attempts: readonly Attempt[]) => store?.record(attempts);
  const openWith = async (lesson: Lesson, own: OwnOptions): Promise<OpenLesson> => {
    open = await openLesson(lesson, {
      ...options,
      onShare: () => {},
      knownTerms: new Set(options.heads.filter(isKnown).flatMap(({ glossaryTerms }) => glossaryTerms)),
      onCopy: (name) => copies.push(name),
      standings: () => overview().standings,
      ...own,
    });
    const opened = open;
    // The lesson is shown before the lazy files are loaded, unless its first screen needs one.
    await withLazyFilesIfNeeded(() => [opened.run.view('en'), opened.run.cluster.cluster()]);
    await keysRead();
    return opened;
  };
  let practice: Promise<Practice> | undefined;
  const loadPractice = () => {
    practice ??= options.practice?.({
      ...{ files: options.files, heads: options.heads, nowMs, overview, progress },
      open: (lesson, own) => openWith(lesson, { ...own, watch: undefined }),
      place: (lessons) => store?.add('placed', lessons),
    });
    return practice;
  };
  return {
    nextIncident: (level) => incidentId(nextIncident(progress(), level, firstSeed)),
    overview,
    record,
    explained: () => explainedIn(progress()),
    keepExplained: (id) => store?.add('explained', [id]),
    async practise(id, request) {
      open?.keep();
      // Another tutor may have practised meanwhile.
      store?.refresh();
      return (await loadPractice())?.next(id, request);
    },
    list: (language) => listLessons(options.heads, progress(), language),
    async start(id, onShare = () => {}) {
      const plan = incidentPlanOf(id);
      open?.keep();
      const incident = plan && (await (await options.incidents?.())?.open(plan));
      const lesson = incident?.lesson ?? options.lessonOf(id);
      if (!lesson) return undefined;
      const own =
        incident && ({ begin: (_lesson, _seed, left) => incident.begin(left), watch: undefined } satisfies OwnOptions);
      return (await openWith(lesson, { ...own, onShare })).run;
    },
    prepare(ids) {
      const plan = ids.map(incidentPlanOf).at(-1);
      if (plan)
        options.incidents?.().then(
          (incidents) => incidents.prepare(plan),
          () => {},
        );
      const series = ids.find((id) => isSeries(id) && !options.lessonOf(id));
      if (series)
        loadPractice()?.then(
          (loaded) => loaded.prepare(series),
          () => {},
        );
      const lessons = ids.flatMap((id) => options.lessonOf(id) ?? []);
      void options.files.snapshots?.prepare?.(
        lessons.map((lesson) => lessonRecipe(lesson, seedOf(lesson, progress().lessons[lesson.id]))),
      );
    },
    keep() {
      const problem = open?.keep();
      store?.save();
      return problem;
    },
    saveProgress() {
      if (store?.problem) store.save();
      return store?.problem === undefined;
    },
    takeNotices: () => store?.takeNotices() ?? [],
    takeCopies: () => copies.splice(0),
  };
}
