/** The exercises of the day, of one skill or of the hardening path, as a series. */

import { type Attempt, hasOnlyRemarks } from '../../../../lessons/skills/attempt.ts';
import { daysUntilPractice, type PlannedExercise, planHardening, planSkill } from '../../../../lessons/skills/day.ts';
import { type Learner, learnerOf } from '../../../../lessons/skills/learner.ts';
import { dayOf } from '../../../../lessons/skills/memory.ts';
import { type PractisedSkill, practisedToday, SUCCESSES, type Success } from '../../../../lessons/skills/successes.ts';
import type { Language } from '../../../../sim/lib/language.ts';
import { similarTo } from '../../../../sim/lib/schema/did-you-mean.ts';
import { inQuotes } from '../../../words/in-quotes.ts';
import { promptWords } from '../../prompt/words.ts';
import type { Progress } from '../../saving/progress/progress-file.ts';
import { titleWithStage } from '../course/lesson-label.ts';
import type { LessonSummary } from '../course/lesson-summary.ts';
import { lessonToContinue } from '../course/project-route.ts';
import { routeOf } from '../course/route-progress.ts';
import { HARDENING, skillOfPractice, TODAY } from './ids.ts';
import type { PracticeOptions } from './options.ts';
import type { SkillsOverview } from './overview.ts';
import type { Page, Series } from './series.ts';
import { practiceWords } from './words.ts';

/** A link may name anything. */
const LONGEST_NAME = 60;

export function planOf(id: string, { learner, nowMs, today }: SkillsOverview): readonly PlannedExercise[] {
  const skill = skillOfPractice(id);
  if (skill === undefined) return today;
  return id === HARDENING ? planHardening(learner, nowMs) : planSkill(learner, skill, nowMs);
}

/** @returns one sentence on why the plan is empty, and what to do instead */
export function whyNoPlan(id: string, { learner, nowMs, skills }: SkillsOverview, language: Language): string {
  const { nothing, when } = practiceWords[language];
  if (id === HARDENING) return nothing.hardening;
  const name = skillOfPractice(id)?.slice(0, LONGEST_NAME);
  if (name === undefined) {
    const backInDays = daysUntilPractice(learner, nowMs);
    return backInDays === undefined ? nothing.yet : nothing.today(when(backInDays));
  }
  const ids = skills.map((skill) => skill.id);
  return ids.includes(name) ? nothing.skill(name) : nothing.unknown(name, similarTo(name, ids));
}

export function plannedSeries(
  id: string,
  { list, overview, progress }: Pick<PracticeOptions, 'list' | 'overview' | 'progress'>,
  plan = planOf(id, overview()),
): Series {
  // A plan may have an exercise twice, with different values.
  const left = (done: readonly Attempt[], unproved: ReadonlySet<string>) =>
    done
      .reduce((rest, result) => rest.slice(rest.findIndex((exercise) => exercise.id === result.id) + 1), plan)
      .filter((exercise) => !unproved.has(exercise.id));
  return {
    mode: 'exercise',
    leadsToLessons: true,
    next: (done, unproved) => left(done, unproved)[0],
    count: (done, unproved) => done.length + left(done, unproved).length,
    counted(attempt, language) {
      const words = practiceWords[language];
      const result = verdictOn(attempt, language);
      const { dueInDays, skill, state } =
        overview().standings.find((each) => each.skill.id === attempt.skills[0]) ?? {};
      if (skill === undefined || dueInDays === undefined) return result;
      return `${result} ${words[state === 'solid' ? 'isSolid' : 'comesBack'](skill.title[language], words.when(dueInDays))}`;
    },
    lastPage() {
      const after = overview();
      const practised = practisedToday(beforeToday(progress(), after), after.learner, after.nowMs);
      return (language) => endOfPlan(id, practised, after, list(language), language);
    },
  };
}

/** The day may have begun in an earlier run of the tutor. */
function beforeToday(progress: Progress, { learner, nowMs, skills }: SkillsOverview): Learner {
  const attempts = learner.attempts.filter(({ at }) => dayOf(at) !== dayOf(nowMs));
  return learnerOf({ ...progress, learner: { attempts } }, skills, nowMs);
}

function verdictOn(attempt: Attempt, language: Language): string {
  const { isCauseNamed, kind, outcome } = attempt;
  const words = practiceWords[language];
  if (outcome === 'hint' && hasOnlyRemarks(attempt)) return words.solved;
  if (kind === 'prediction') return outcome === 'unaided' ? words.rightAnswer : words.outcomes[outcome];
  return outcome === 'solution' && isCauseNamed ? words.causeNamed : words.outcomes[outcome];
}

/** What went well, and what comes next. */
function endOfPlan(
  id: string,
  practised: readonly PractisedSkill[],
  after: SkillsOverview,
  lessons: readonly LessonSummary[],
  language: Language,
): Page {
  const { end, when } = practiceWords[language];
  const { learner, nowMs, today } = after;
  const backInDays = daysUntilPractice(learner, nowMs);
  const drillsLeft = id === HARDENING && planOf(id, after).length > 0;
  const lesson = lessonToContinue(lessons);
  const route = lesson && !lesson.stages && routeOf(lessons, language, lesson.id);
  const isTodayLeft = id !== TODAY && today.length > 0;
  const [following] = [
    ...(drillsLeft ? [{ id, title: end.moreHardening }] : []),
    ...(isTodayLeft ? [{ id: TODAY, title: end.toToday }] : []),
    ...(lesson
      ? [
          {
            id: lesson.id,
            title: lesson.stages ? titleWithStage(lesson, language) : promptWords[language].nextLesson(lesson.title),
          },
        ]
      : []),
  ];
  const next = [
    ...(id === HARDENING ? [drillsLeft ? end.hardeningGoesOn : end.hardeningDone] : []),
    ...(isTodayLeft || backInDays === undefined ? [] : [end.comeBack(when(backInDays))]),
    ...(route && following?.id === lesson.id ? [end.goesOn(route.label, lesson.title, lesson.minutes)] : []),
  ];
  return {
    title: id === TODAY ? end.today : end.title,
    paragraphs: [describeSuccesses(practised, language), next.join(' ')],
    following,
  };
}

/** A day without a success names what the learner has worked on. */
function describeSuccesses(practised: readonly PractisedSkill[], language: Language): string {
  const { end } = practiceWords[language];
  const titlesWith = (wanted: Success | undefined) =>
    practised.filter(({ success }) => success === wanted).map(({ skill }) => inQuotes(skill.title[language], language));
  const items = SUCCESSES.filter((success) => titlesWith(success).length > 0).map(
    (success) => `- ${end.successes[success]}: ${titlesWith(success).join(', ')}`,
  );
  if (items.length > 0) return `${end.wentWell}\n\n${items.join('\n')}`;
  return practised.length > 0 ? end.workedOn(titlesWith(undefined).join(', ')) : '';
}
