/** Loads lessons, starts them on a new cluster and saves progress after every step. */

import type { ReviewRequest, TaskReview } from '../../../../lessons/exam/review.ts';
import type { Lesson, LessonHead } from '../../../../lessons/format/lesson/lesson.ts';
import type { Project } from '../../../../lessons/format/lesson/project.ts';
import { seedOf } from '../../../../lessons/format/lesson/seeds.ts';
import type { Relevance } from '../../../../lessons/format/search/search-index.ts';
import { freshSeed, type IncidentPlan, incidentId, planOfId } from '../../../../lessons/incidents/plan.ts';
import { sentenceToKeep } from '../../../../lessons/run/recheck.ts';
import { loadSkills } from '../../../../lessons/skills/load-skills.ts';
import { dayOf } from '../../../../lessons/skills/memory.ts';
import type { Skill } from '../../../../lessons/skills/skill.ts';
import { lessonRecipe } from '../../../../lessons/start/recipe.ts';
import type { Files } from '../../../../platform/files.ts';
import { nextTurn } from '../../../../platform/next-turn.ts';
import type { Language } from '../../../../sim/lib/language.ts';
import { memoizeLast } from '../../../../sim/lib/memoize-last.ts';
import { emptyProgress, explainedIn, type Progress } from '../../saving/progress/progress-file.ts';
import { listLessons } from '../course/summaries.ts';
import {
  lessonsBeforeFirstIncident,
  nextIncident,
  type UnfinishedIncident,
  unfinishedIncidents,
} from '../incident/incident-choice.ts';
import type { Incidents, OpenedIncident } from '../incident/incidents.ts';
import type { Watch } from '../lesson/open/lesson-reload.ts';
import { type OpenLesson, openLesson } from '../lesson/open/open-lesson.ts';
import type { LessonServices } from '../lesson/open/options.ts';
import { previewOfLesson } from '../lesson/view/lesson-preview.ts';
import { soloVersionOf } from '../lesson/view/own-demo.ts';
import { isSeries } from '../practice/ids.ts';
import type { OwnOptions, PracticeOptions } from '../practice/options.ts';
import { overviewOf, type SkillsOverview } from '../practice/overview.ts';
import type { PracticeSeries } from '../practice/practice.ts';
import type { OpenProject } from '../project/open-project.ts';
import type { LessonProvider } from './lesson-provider.ts';

type Practice = Pick<PracticeSeries, 'next' | 'prepare'>;

export interface LessonProviderOptions extends LessonServices {
  /** Metadata for the list of lessons. */
  readonly heads: readonly LessonHead[];
  readonly relevance?: Relevance;
  /** Loads a full lesson. */
  readonly lessonOf: (id: string) => Lesson | undefined;
  /** Loads the code of incidents. */
  readonly incidents?: () => Promise<Incidents>;
  /** Loads the code of projects, and reads the learner's files. Without it, a project is only its text. */
  readonly openProject?: ((id: string, project: Project) => Promise<OpenProject>) | undefined;
  /** Loads the code that opens a task of a graded exam. */
  readonly review?: (request: ReviewRequest) => Promise<TaskReview>;
  /** Loads the code of exercises. */
  readonly practice?: (options: PracticeOptions) => Promise<Practice>;
}

/** An incident has no files to watch, and is a follower's own work, which a reload must not lose. */
function asIncident({ begin, isRedrawn, isRefused }: OpenedIncident): OwnOptions {
  return { begin: (_lesson, _seed, left) => begin(left), isRefused, startsAnew: isRedrawn, watch: undefined };
}

/** Handles keys typed while the cluster booted before the lesson opens, because they were meant for the previous screen. */
const keysRead = () => new Promise<void>((resolve) => setTimeout(resolve, 0)).then(nextTurn);

export function createLessonProvider(options: LessonProviderOptions): LessonProvider {
  const { files, heads, store } = options;
  const progress = () => store?.progress ?? emptyProgress;
  // A speaker and the followers have the same steps.
  const isAlone = store !== undefined && !options.startsAnew;
  const asPlayed = <Whole extends Lesson>(lesson: Whole) => (isAlone ? soloVersionOf(lesson) : lesson);
  const watch: Watch = (lesson, onRead) =>
    options.watch?.(lesson, (read) => onRead(typeof read === 'string' ? read : asPlayed(read)));
  let open: OpenLesson | undefined;
  const copies: string[] = [];
  const isKnown = ({ id }: LessonHead) => progress().lessons[id]?.done === true || progress().placed?.includes(id);
  const firstSeed = freshSeed(Date.parse(options.now()));
  const nowMs = () => Date.parse(options.now());
  const overview = rememberOverview(files, progress, nowMs);
  const list = (language: Language) => listLessons(heads, progress(), language, options.relevance);
  const incidentOf = (level?: number) => incidentId(nextIncident(progress(), level, firstSeed));
  /** The lists offer a first incident with `firstSeed`. Its real seed is chosen later, because that needs the code of incidents. */
  const withTaughtCauses = (plan: IncidentPlan, incidents: Incidents) => {
    const done = plan.seed === firstSeed ? lessonsBeforeFirstIncident(progress()) : [];
    return done.length > 0 ? incidents.taught(plan, done) : plan;
  };
  const lastIncidents = memoizeLast<readonly UnfinishedIncident[]>();
  const timesOpened = new Map<string, number>();
  const openWith = async (lesson: Lesson, own: OwnOptions): Promise<OpenLesson> => {
    const times = (timesOpened.get(lesson.id) ?? 0) + 1;
    timesOpened.set(lesson.id, times);
    open = await openLesson(asPlayed(lesson), {
      ...options,
      watch: options.watch && watch,
      onShare: () => {},
      isReopened: () => timesOpened.get(lesson.id) !== times,
      knownTerms: new Set(heads.filter(isKnown).flatMap(({ glossaryTerms }) => glossaryTerms)),
      onCopy: (name) => copies.push(name),
      standings: () => overview().standings,
      list,
      ...own,
    });
    const opened = open;
    await keysRead();
    return opened;
  };
  let practice: Promise<Practice> | undefined;
  const loadPractice = () => {
    practice ??= options.practice?.({
      files,
      progressPath: store && options.progressPath,
      heads,
      list,
      nextIncident: incidentOf,
      nowMs,
      overview,
      progress,
      open: (lesson, own) => openWith(lesson, { ...own, watch: undefined }),
      place(lessons, advice) {
        store?.add('placed', lessons);
        if (advice) store?.advise(advice);
      },
    });
    return practice;
  };
  return {
    nextIncident: incidentOf,
    unfinishedIncidents: () => lastIncidents([progress()], () => unfinishedIncidents(progress())),
    overview,
    record: (attempts) => store?.record(attempts),
    explained: () => explainedIn(progress()),
    keepExplained: (id) => store?.add('explained', [id]),
    async practise(id, request) {
      open?.keep();
      // Another tutor may have practised meanwhile.
      store?.refresh();
      return (await loadPractice())?.next(id, request);
    },
    async review(request) {
      const review = await options.review?.(request);
      return review && openWith(review.lesson, { begin: review.begin, watch: undefined });
    },
    list,
    keepOf(id, language) {
      const lesson = options.lessonOf(id);
      return lesson ? sentenceToKeep(lesson.texts[language]) : '';
    },
    previewOf(id) {
      const lesson = options.lessonOf(id);
      return lesson && isAlone ? previewOfLesson(lesson, store.progress) : undefined;
    },
    async start(id, onShare = () => {}, onPreview = () => {}, linkedStep = undefined) {
      const plan = incidentPlanOf(id, options);
      open?.keep();
      const incidents = plan && (await options.incidents?.());
      const incident = plan && incidents && (await incidents.open(withTaughtCauses(plan, incidents), onPreview));
      const lesson = incident?.lesson ?? options.lessonOf(id);
      if (!lesson) return undefined;
      const own = incident && asIncident(incident);
      return openWith(lesson, { ...own, ...(await asProject(lesson, options)), linkedStep, onShare });
    },
    prepare: (ids) => prepareInBackground(ids, options, loadPractice, withTaughtCauses),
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

/** @returns no options for a lesson that is no project */
async function asProject({ id, project: data }: Lesson, { openProject }: LessonProviderOptions): Promise<OwnOptions> {
  const project = data && (await openProject?.(id, data));
  return data && project
    ? { extension: project, begin: (lesson) => project.begin(lesson, lesson.project ?? data) }
    : {};
}

/** A pack may have a lesson with the id of an incident. */
function incidentPlanOf(id: string, { lessonOf }: LessonProviderOptions): IncidentPlan | undefined {
  return lessonOf(id) ? undefined : planOfId(id);
}

/** @returns a function that gives the same overview until the progress or the day changes */
function rememberOverview(files: Files, progress: () => Progress, nowMs: () => number): () => SkillsOverview {
  let skills: readonly Skill[] | undefined;
  const lastOverview = memoizeLast<SkillsOverview>();
  return () =>
    lastOverview([progress(), dayOf(nowMs())], () => {
      skills ??= loadSkills(files);
      return overviewOf(progress(), skills, nowMs());
    });
}

/** Errors are ignored here, and show when the learner opens the lesson. */
function prepareInBackground(
  ids: readonly string[],
  options: LessonProviderOptions,
  loadPractice: () => Promise<Practice> | undefined,
  choose: (plan: IncidentPlan, incidents: Incidents) => IncidentPlan,
): void {
  const { files, lessonOf, store } = options;
  const ignore = () => {};
  const plans = ids.flatMap((id) => incidentPlanOf(id, options) ?? []);
  // Each list of recipes replaces the one before.
  if (plans.length > 0)
    return void options
      .incidents?.()
      .then((incidents) => incidents.prepare(plans.map((plan) => choose(plan, incidents))))
      .catch(ignore);
  const series = ids.find((id) => isSeries(id) && !lessonOf(id));
  if (series) loadPractice()?.then((practice) => practice.prepare(series), ignore);
  const lessons = ids.flatMap((id) => lessonOf(id) ?? []);
  void files.snapshots?.prepare?.(
    lessons.map((lesson) => lessonRecipe(lesson, seedOf(lesson, store?.progress.lessons[lesson.id]))),
  );
}
