/** Plays a series of exercises one after the other, and proves the next while one is open. */
import type { Attempt, Outcome } from '../../../lessons/skills/attempt.ts';
import type { PlannedExercise } from '../../../lessons/skills/day.ts';
import { drawExercise } from '../../../lessons/skills/draw.ts';
import { InputError } from '../../../platform/input-error.ts';
import type { ShellOptions } from '../../../shell/laptop/shell.ts';
import type { Practice, PracticeOptions } from '../lessons/lesson-provider.ts';
import type { OpenLesson } from '../lessons/open-lesson.ts';
import { type Language, textFor } from '../text/language.ts';
import type { LessonRun } from '../view.ts';
import { createExerciseRun } from './exercise-run.ts';
import { PLACEMENT } from './ids.ts';
import { createPageRun } from './page-run.ts';
import { placementSeries } from './placement.ts';
import { plannedSeries, planOf, whyNoPlan } from './plans.ts';
import { type ChooseExercise, createProofs, type ProvedExercise } from './proofs.ts';
import type { Series } from './series.ts';

/** A series that is being played. */
interface Sitting {
  readonly id: string;
  readonly series: Series;
  /** The results of the exercises before the open one. */
  readonly done: Attempt[];
  open?: OpenLesson | undefined;
}

const FAILED_STATUS = 1;

export function createPractice(options: PracticeOptions, shellOptions: ShellOptions): Practice {
  const { files, heads, nowMs, overview } = options;
  const { skills } = overview();
  const proofs = createProofs(async ({ id, seed, skill: skillId }) => {
    const skill = skills.find((each) => each.id === skillId);
    if (!skill) throw new InputError(`there is no skill ${skillId}`, FAILED_STATUS);
    return drawExercise(files, skill, id, seed);
  });
  let sitting: Sitting | undefined;

  const seriesOf = (id: string) =>
    id === PLACEMENT ? placementSeries({ ...options, skills }) : plannedSeries(id, overview, options.progress);
  const after =
    (series: Series, done: readonly Attempt[]): ChooseExercise =>
    (unproved) =>
      series.next(done, unproved);

  const play = async (current: Sitting, { begin, lesson, planned }: ProvedExercise): Promise<LessonRun> => {
    const { done, id, series } = current;
    const open = await options.open(lesson, {
      begin: async () => begin(shellOptions),
      exercise: { ...planned, ...(id === PLACEMENT && { isPlacement: true }) },
    });
    current.open = open;
    const outcomes = likelyOutcomes(done);
    proofs.prepare(outcomes.map((outcome) => after(series, [...done, imagined(planned, outcome, nowMs())])));
    const explaining = series.leadsToLessons ? heads.find((head) => head.id === planned.lesson) : undefined;
    return createExerciseRun(lesson, open, {
      series: id,
      place: { index: done.length, count: series.count(done, proofs.unproved) },
      explainedBy: explaining?.id,
      end(result: Attempt, language: Language) {
        const words = textFor(language).practice;
        const isLast = series.next([...done, result], proofs.unproved) === undefined;
        return {
          counted: series.counted(result, language),
          study: explaining ? words.study(explaining.texts[language].title) : '',
          following: { id, title: isLast ? words.toEnd : words.next },
        };
      },
    });
  };

  return {
    async next(id, { cluster, isContinued, language }) {
      if (!isContinued || sitting?.id !== id) {
        if (id !== PLACEMENT && planOf(id, overview()).length === 0)
          throw new InputError(whyNoPlan(id, overview(), language), FAILED_STATUS);
        const series = seriesOf(id);
        sitting = { id, series, done: [] };
        if (series.opening) {
          proofs.prepare([after(series, [])]);
          return createPageRun(id, series.opening, cluster());
        }
      }
      const current = sitting;
      const { done, open, series } = current;
      if (open) {
        done.push(open.giveUp());
        series.keep?.(done);
      }
      current.open = undefined;
      const exercise = await proofs.first(after(series, done));
      if (exercise) return play(current, exercise);
      sitting = undefined;
      if (!open) throw new InputError(textFor(language).practice.nothing.proved, FAILED_STATUS);
      return createPageRun(id, series.lastPage(done), open.run.cluster);
    },
    prepare: (id) => proofs.prepare([after(seriesOf(id), [])]),
  };
}

/** Whoever has missed the last exercise will more likely miss this one too. */
function likelyOutcomes(done: readonly Attempt[]): Outcome[] {
  return (done.at(-1)?.outcome ?? 'unaided') === 'unaided' ? ['unaided', 'skipped'] : ['skipped', 'unaided'];
}

function imagined({ id, kind, minutes, skill }: PlannedExercise, outcome: Outcome, nowMs: number): Attempt {
  return { id, kind, minutes, outcome, skills: [skill], at: new Date(nowMs).toISOString() };
}
