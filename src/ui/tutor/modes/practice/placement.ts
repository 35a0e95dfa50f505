/** “I know some Kubernetes”: tasks that find the learner's level, as a series. */

import { type Attempt, hasOnlyRemarks } from '../../../../lessons/skills/attempt.ts';
import { DAY_MINUTES } from '../../../../lessons/skills/day.ts';
import {
  nextPlacementTask,
  PLACEMENT_TASKS,
  type PlacementOutcome,
  placementOutcome,
} from '../../../../lessons/skills/placement.ts';
import type { Skill } from '../../../../lessons/skills/skill.ts';
import type { Language } from '../../../../sim/lib/language.ts';
import { inQuotes } from '../../../words/in-quotes.ts';
import { isOpen } from '../course/lesson-order.ts';
import type { LessonSummary } from '../course/lesson-summary.ts';
import { routeOf } from '../course/route-progress.ts';
import type { Following } from '../course/text-page.ts';
import { courseWords } from '../course/words.ts';
import { PLACEMENT } from './ids.ts';
import type { PracticeOptions } from './options.ts';
import type { Page, Series } from './series.ts';
import { practiceWords } from './words.ts';

const MINUTE_MS = 60_000;

export function placementSeries(
  {
    heads,
    list,
    nextIncident,
    nowMs,
    place,
  }: Pick<PracticeOptions, 'heads' | 'list' | 'nextIncident' | 'nowMs' | 'place'>,
  skills: readonly Skill[],
): Series {
  const beganAtMs = nowMs();
  const without = (unproved: ReadonlySet<string>) =>
    skills.map((skill) => ({ ...skill, exercises: skill.exercises.filter(({ id }) => !unproved.has(id)) }));
  return {
    mode: 'placement',
    opening(language) {
      const { begin, opening, title } = practiceWords[language].placement;
      return { title, paragraphs: opening(PLACEMENT_TASKS), following: { id: PLACEMENT, title: begin } };
    },
    leadsToLessons: false,
    next(done, unproved) {
      const task = nextPlacementTask(without(unproved), done, beganAtMs);
      return task && minutesSpent(done, nowMs()) + task.minutes <= DAY_MINUTES ? task : undefined;
    },
    count: () => PLACEMENT_TASKS,
    counted(attempt, language) {
      const { outcome } = attempt;
      const { outcomes, placement } = practiceWords[language];
      if (outcome === 'unaided') return outcomes.unaided;
      if (outcome === 'hint' && hasOnlyRemarks(attempt)) return placement.corrected;
      return outcome === 'skipped' ? placement.skipped : placement.helped;
    },
    keep(done) {
      const { beginWith, isExperienced, placed } = placementOutcome(skills, heads, done);
      place(placed, beginWith === undefined ? undefined : { lesson: beginWith, isExperienced });
    },
    lastPage(done) {
      const outcome = placementOutcome(skills, heads, done);
      const incident = nextIncident();
      return (language) =>
        outcome.isExperienced
          ? endForExperienced(outcome, list(language), incident, language)
          : endForBeginner(outcome, list(language), language);
    },
  };
}

/** The learner may stay on the opening page, so the clock starts with the first task. */
function minutesSpent([first]: readonly Attempt[], nowMs: number): number {
  return first ? (first.minutes ?? 0) + Math.floor((nowMs - Date.parse(first.at)) / MINUTE_MS) : 0;
}

/** The advice is saved by now, so the recommended lesson is the one that the first screen offers too. */
function endForBeginner({ shown }: PlacementOutcome, lessons: readonly LessonSummary[], language: Language): Page {
  const words = practiceWords[language].placement;
  const first = lessons.find(({ isNext }) => isNext);
  const route = routeOf(lessons, language);
  const list = shown.map((skill) => `- ${skill.title[language]}`).join('\n');
  return {
    title: words.result,
    paragraphs: [
      ...(first ? [words.beginWith(first.title)] : []),
      shown.length === 0 ? words.noneShown : `${words.shown}\n\n${list}`,
      route && shown.length > 0 ? `${words.placed(route.label)} ${words.nothingLocked}` : words.nothingLocked,
    ],
    following: first && { id: first.id, title: courseWords[language].beginWith(first.title) },
  };
}

function endForExperienced(
  { gaps, shown }: PlacementOutcome,
  lessons: readonly LessonSummary[],
  incident: string,
  language: Language,
): Page {
  const words = practiceWords[language].placement;
  const titles = shown.map(({ title }) => inQuotes(title[language], language));
  const inside = lessons.find(({ isNext }) => isNext);
  const project = lessons.find((lesson) => lesson.stages !== undefined && lesson.level > 1 && isOpen(lesson));
  const review = lessons.filter((lesson) => isOpen(lesson) && gaps.some((skill) => skill.lessons[0] === lesson.id));
  const choice = (lesson: LessonSummary | undefined, describe: (title: string) => string): Following[] =>
    lesson ? [{ id: lesson.id, title: describe(lesson.title) }] : [];
  return {
    title: words.result,
    paragraphs: [words.experienced, `${words.shown} ${titles.join(', ')}.`],
    choices: {
      question: words.choose,
      options: [
        ...choice(inside, words.inside),
        { id: incident, title: words.incident },
        ...choice(project, words.project),
        ...review.flatMap((lesson) => choice(lesson, words.review)),
      ],
    },
    following: inside && { id: inside.id, title: courseWords[language].beginWith(inside.title) },
  };
}
