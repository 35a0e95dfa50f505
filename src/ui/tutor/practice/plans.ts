/** The exercises of the day, of one skill or of the hardening path, as a series. */

import { similarTo } from '../../../lessons/schema/did-you-mean.ts';
import type { Attempt } from '../../../lessons/skills/attempt.ts';
import { endOfDay, type PlannedExercise, planHardening, planSkill } from '../../../lessons/skills/day.ts';
import { type Learner, learnerOf } from '../../../lessons/skills/learner.ts';
import { dayOf } from '../../../lessons/skills/memory.ts';
import type { Progress } from '../saving/progress-file.ts';
import { type Language, textFor } from '../text/language.ts';
import { HARDENING, skillOfPractice, TODAY } from './ids.ts';
import type { SkillsOverview } from './overview.ts';
import type { Page, Series } from './series.ts';

/** A link may name anything. */
const LONGEST_NAME = 60;

export function planOf(id: string, { learner, nowMs, today }: SkillsOverview): readonly PlannedExercise[] {
  const skill = skillOfPractice(id);
  if (skill === undefined) return today;
  return id === HARDENING ? planHardening(learner, nowMs) : planSkill(learner, skill, nowMs);
}

/** @returns one sentence on why the plan is empty, and what to do instead */
export function whyNoPlan(id: string, { learner, nowMs, skills }: SkillsOverview, language: Language): string {
  const { nothing, when } = textFor(language).practice;
  if (id === HARDENING) return nothing.hardening;
  const name = skillOfPractice(id)?.slice(0, LONGEST_NAME);
  if (name === undefined) {
    const { backInDays } = endOfDay(learner, learner, nowMs);
    return backInDays === undefined ? nothing.yet : nothing.today(when(backInDays));
  }
  const ids = skills.map((skill) => skill.id);
  return ids.includes(name) ? nothing.skill(name) : nothing.unknown(name, similarTo(name, ids));
}

export function plannedSeries(id: string, overview: () => SkillsOverview, progress: () => Progress): Series {
  const plan = planOf(id, overview());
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
      const words = textFor(language).practice;
      const result = verdictOn(attempt, language);
      const { dueInDays, skill, state } =
        overview().standings.find((each) => each.skill.id === attempt.skills[0]) ?? {};
      if (skill === undefined || dueInDays === undefined) return result;
      return `${result} ${words[state === 'solid' ? 'isSolid' : 'comesBack'](skill.title[language], words.when(dueInDays))}`;
    },
    lastPage(done) {
      const after = overview();
      const before = beforeToday(progress(), after);
      return (language) => endOfPlan(id, done, before, after, language);
    },
  };
}

/** The day may have begun in an earlier run of the tutor. */
function beforeToday(progress: Progress, { learner, nowMs, skills }: SkillsOverview): Learner {
  const attempts = learner.attempts.filter(({ at }) => dayOf(at) !== dayOf(nowMs));
  return learnerOf({ ...progress, learner: { attempts } }, skills, nowMs);
}

function verdictOn({ isCauseNamed, kind, outcome }: Attempt, language: Language): string {
  const words = textFor(language).practice;
  if (kind === 'prediction') return outcome === 'unaided' ? words.rightAnswer : words.outcomes[outcome];
  return outcome === 'solution' && isCauseNamed ? words.causeNamed : words.outcomes[outcome];
}

function endOfPlan(
  id: string,
  done: readonly Attempt[],
  before: Learner,
  after: SkillsOverview,
  language: Language,
): Page {
  const { end, when } = textFor(language).practice;
  const { backInDays, becameSolid } = endOfDay(before, after.learner, after.nowMs);
  const solid = becameSolid.map(({ title }) => `- ${title[language]}`).join('\n');
  const unaided = done.filter(({ outcome }) => outcome === 'unaided').length;
  const drillsLeft = id === HARDENING && planOf(id, after).length > 0;
  const today = id !== TODAY && after.today.length > 0 ? { id: TODAY, title: end.toToday } : undefined;
  return {
    title: id === TODAY ? end.today : end.title,
    paragraphs: [
      ...(unaided > 0 ? [end.played(done.length, unaided)] : []),
      solid === '' ? end.noneSolid : `${end.solid}\n\n${solid}`,
      ...(id === HARDENING ? [drillsLeft ? end.hardeningGoesOn : end.hardeningDone] : []),
      ...(today || backInDays === undefined ? [] : [end.comeBack(when(backInDays))]),
    ],
    following: drillsLeft ? { id, title: end.moreHardening } : today,
  };
}
