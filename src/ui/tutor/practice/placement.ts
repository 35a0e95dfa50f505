/** “I know some Kubernetes”: drills that find the learner's level, as a series. */
import type { LessonHead } from '../../../lessons/lesson.ts';
import type { Attempt } from '../../../lessons/skills/attempt.ts';
import { DAY_MINUTES } from '../../../lessons/skills/day.ts';
import {
  nextPlacementDrill,
  PLACEMENT_DRILLS,
  type PlacementOutcome,
  placementOutcome,
} from '../../../lessons/skills/placement.ts';
import type { Skill } from '../../../lessons/skills/skill.ts';
import { type Language, textFor } from '../text/language.ts';
import { PLACEMENT } from './ids.ts';
import type { Page, Series } from './series.ts';

export interface PlacementOptions {
  readonly skills: readonly Skill[];
  readonly heads: readonly LessonHead[];
  readonly nowMs: () => number;
  /** Saves the ids of lessons that may be skipped. */
  readonly place: (lessons: readonly string[]) => void;
}

const MINUTE_MS = 60_000;

export function placementSeries({ heads, nowMs, place, skills }: PlacementOptions): Series {
  const beganAtMs = nowMs();
  const without = (unproved: ReadonlySet<string>) =>
    skills.map((skill) => ({ ...skill, exercises: skill.exercises.filter(({ id }) => !unproved.has(id)) }));
  return {
    mode: 'placement',
    opening(language) {
      const { begin, opening, title } = textFor(language).practice.placement;
      return { title, paragraphs: opening(PLACEMENT_DRILLS), following: { id: PLACEMENT, title: begin } };
    },
    leadsToLessons: false,
    next(done, unproved) {
      const drill = nextPlacementDrill(without(unproved), done, beganAtMs);
      return drill && minutesSpent(done, nowMs()) + drill.minutes <= DAY_MINUTES ? drill : undefined;
    },
    count: () => PLACEMENT_DRILLS,
    counted({ outcome }, language) {
      const { outcomes, placement } = textFor(language).practice;
      if (outcome === 'unaided') return outcomes.unaided;
      return outcome === 'skipped' ? placement.skipped : placement.helped;
    },
    keep: (done) => place(placementOutcome(skills, heads, done).placed),
    lastPage(done) {
      const outcome = placementOutcome(skills, heads, done);
      const first = heads.find(({ id }) => id === outcome.beginWith);
      return (language) => endOfPlacement(outcome, first, language);
    },
  };
}

/** The learner may stay on the opening page, so the clock starts with the first drill. */
function minutesSpent([first]: readonly Attempt[], nowMs: number): number {
  return first ? (first.minutes ?? 0) + Math.floor((nowMs - Date.parse(first.at)) / MINUTE_MS) : 0;
}

function endOfPlacement(
  { implied, placed, shown }: PlacementOutcome,
  first: LessonHead | undefined,
  language: Language,
): Page {
  const { home, practice } = textFor(language);
  const words = practice.placement;
  const title = first?.texts[language].title ?? '';
  const list = shown.map((skill) => `- ${skill.title[language]}`).join('\n');
  return {
    title: words.result,
    paragraphs: [
      ...(first ? [words.beginWith(title)] : []),
      shown.length === 0 ? words.noneShown : `${words.shown}\n\n${list}`,
      [
        ...(implied.length > 0 ? [words.implied(implied.length)] : []),
        ...(placed.length > 0 ? [words.placed(placed.length)] : []),
        words.nothingLocked,
      ].join(' '),
    ],
    following: first && { id: first.id, title: home.begin(title) },
  };
}
