/** Plays a series of exercises one after the other, and proves the next exercise in the background. */

import type { Attempt, Outcome } from '../../../../lessons/skills/attempt.ts';
import type { PlannedExercise } from '../../../../lessons/skills/day.ts';
import { type Depth, type DrawnExercise, drawExercise } from '../../../../lessons/skills/draw.ts';
import { previewOfExercise } from '../../../../lessons/skills/preview.ts';
import type { Skill } from '../../../../lessons/skills/skill.ts';
import type { OnPreview } from '../../../../lessons/texts/preview.ts';
import { InputError } from '../../../../platform/input-error.ts';
import type { ShellOptions } from '../../../../shell/laptop/prompt/shell.ts';
import { memoizeLast } from '../../../../sim/lib/memoize-last.ts';
import type { ClusterProvider } from '../../live-cluster/cluster-provider.ts';
import type { TextPage, TextPageView } from '../course/text-page.ts';
import type { LessonRun, OpenLesson } from '../lesson/open/open-lesson.ts';
import { type BegunSeries, keepBegun, readBegun, resultsOf } from './begun-series.ts';
import { type ExerciseFrame, OpenExercise } from './exercise-view.ts';
import { PLACEMENT } from './ids.ts';
import type { PracticeOptions } from './options.ts';
import { placementSeries } from './placement.ts';
import { plannedSeries, planOf, whyNoPlan } from './plans.ts';
import { type ChooseExercise, createProofs, type ProvedExercise } from './proofs.ts';
import type { PageIn, Series, SeriesRequest } from './series.ts';
import { practiceWords } from './words.ts';

/** A series that is being played. */
interface Sitting extends BegunSeries {
  readonly series: Series;
  /** The results of the exercises before the open exercise. */
  readonly done: Attempt[];
  open?: OpenLesson | undefined;
}

const FAILED_STATUS = 1;

export class PracticeSeries {
  readonly #options: PracticeOptions;
  readonly #shellOptions: ShellOptions;
  readonly #skills: readonly Skill[];
  readonly #proofs = createProofs((planned, depth) => this.#draw(planned, depth));
  #sitting: Sitting | undefined;
  #onPreview: OnPreview | undefined;

  constructor(options: PracticeOptions, shellOptions: ShellOptions) {
    this.#options = options;
    this.#shellOptions = shellOptions;
    this.#skills = options.overview().skills;
  }

  /** @returns the next exercise or page of the series. @throws InputError with what to do instead, if it has no exercise */
  async next(id: string, { cluster, isContinued, language, onPreview }: SeriesRequest): Promise<LessonRun | TextPage> {
    this.#onPreview = onPreview;
    if (!isContinued || this.#sitting?.id !== id) {
      const overview = this.#options.overview();
      if (id !== PLACEMENT && planOf(id, overview).length === 0)
        throw new InputError(whyNoPlan(id, overview, language), FAILED_STATUS);
      this.#sitting = this.#sittingOf(id);
      const { done, series } = this.#sitting;
      if (done.length > 0) series.keep?.(done);
      else if (series.opening) {
        this.#proofs.prepare([after(series, [])]);
        return textPage(this.#sitting, series.opening, cluster());
      }
    }
    const sitting = this.#sitting;
    const { done, open, series } = sitting;
    if (open) {
      done.push(open.giveUp());
      series.keep?.(done);
    }
    sitting.open = undefined;
    // If its late proof fails, the sitting begins again, which must lose nothing.
    const isFirst = done.length === 0 && !series.opening;
    const exercise = await this.#proofs[isFirst ? 'firstPlayable' : 'first'](after(series, done));
    if (exercise) return this.#play(sitting, exercise);
    this.#sitting = undefined;
    if (!open) throw new InputError(practiceWords[language].nothing.proved, FAILED_STATUS);
    return textPage(sitting, series.lastPage(done), open.cluster);
  }

  /** Proves its first exercise in the background. */
  prepare(id: string): void {
    const { done, series } = this.#sittingOf(id);
    this.#proofs.prepare([after(series, done)]);
  }

  /** Continues the series if it was left today between its first result and its last. Otherwise it is planned anew. */
  #sittingOf(id: string): Sitting {
    const { overview, nowMs } = this.#options;
    const begun = readBegun(this.#options, this.#skills).find((each) => each.id === id);
    if (begun) {
      const series = this.#seriesOf(begun);
      const done = resultsOf(series, overview().learner.attempts, begun.beganAtMs);
      if (done.length > 0 && series.next(done, this.#proofs.unproved)) return { ...begun, series, done };
    }
    const fresh = { id, beganAtMs: nowMs(), plan: id === PLACEMENT ? [] : planOf(id, overview()) };
    return { ...fresh, series: this.#seriesOf(fresh), done: [] };
  }

  #seriesOf({ id, plan }: BegunSeries): Series {
    return id === PLACEMENT ? placementSeries(this.#options, this.#skills) : plannedSeries(id, this.#options, plan);
  }

  async #draw(planned: PlannedExercise, depth: Depth): Promise<DrawnExercise> {
    const { id, seed, skill: skillId } = planned;
    const { files } = this.#options;
    const skill = this.#skills.find((each) => each.id === skillId);
    if (!skill) throw new InputError(`there is no skill ${skillId}`, FAILED_STATUS);
    if (depth === 'playable') this.#onPreview?.(previewOfExercise(files, skill, planned));
    return drawExercise(files, skill, id, seed, depth);
  }

  async #play(sitting: Sitting, { begin, isRefused, lesson, planned }: ProvedExercise): Promise<LessonRun> {
    const { done, series } = sitting;
    const { nowMs, open } = this.#options;
    keepBegun(this.#options, { ...sitting, plan: sitting.plan.filter(({ id }) => !this.#proofs.unproved.has(id)) });
    sitting.open = await open(lesson, {
      begin: async () => begin(this.#shellOptions),
      extension: new OpenExercise(planned, this.#frameOf(sitting, planned)),
      isRefused,
    });
    const outcomes = likelyOutcomes(done);
    const following = outcomes.map((outcome) => after(series, [...done, imagined(planned, outcome, nowMs())]));
    this.#proofs.prepare([(unproved) => (unproved.has(planned.id) ? undefined : planned), ...following]);
    return sitting.open;
  }

  #frameOf({ done, id, series }: Sitting, planned: PlannedExercise): ExerciseFrame {
    const { unproved } = this.#proofs;
    const lesson = series.leadsToLessons ? this.#options.heads.find((head) => head.id === planned.lesson) : undefined;
    return {
      place: { series: id, mode: series.mode, index: done.length, count: series.count(done, unproved) },
      explainedBy: lesson?.id,
      end(result, language) {
        const words = practiceWords[language];
        const isLast = series.next([...done, result], unproved) === undefined;
        return {
          counted: series.counted(result, language),
          study: lesson ? words.study(lesson.texts[language].title) : '',
          following: { id, title: isLast ? words.toEnd : words.next },
        };
      },
    };
  }
}

function after(series: Series, done: readonly Attempt[]): ChooseExercise {
  return (unproved) => series.next(done, unproved);
}

function textPage({ id }: Sitting, pageIn: PageIn, cluster: ClusterProvider): TextPage {
  const lastView = memoizeLast<TextPageView>();
  return {
    series: id,
    cluster,
    view: (language) =>
      lastView([language], () => {
        const { paragraphs, ...page } = pageIn(language);
        return { ...page, series: id, text: paragraphs.join('\n\n') };
      }),
  };
}

/** A learner who has missed the last exercise will more likely miss this exercise too. */
function likelyOutcomes(done: readonly Attempt[]): Outcome[] {
  return (done.at(-1)?.outcome ?? 'unaided') === 'unaided' ? ['unaided', 'skipped'] : ['skipped', 'unaided'];
}

function imagined({ id, kind, minutes, skill }: PlannedExercise, outcome: Outcome, nowMs: number): Attempt {
  return { id, kind, minutes, outcome, skills: [skill], at: new Date(nowMs).toISOString() };
}
