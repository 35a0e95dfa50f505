/** The map of skills in words: the totals, the skills to work on next, and all skills by area. */

import type { SkillState } from '../../../../../lessons/skills/learner.ts';
import type { Language } from '../../../../../sim/lib/language.ts';
import { type LessonOffer, lessonOffer } from '../../../../words/offer.ts';
import type { SolidCount } from '../../course/route-progress.ts';
import { type CertificateScores, scoresByDomain } from '../../exam/scores.ts';
import { examWords } from '../../exam/words.ts';
import { practiceOf } from '../../practice/ids.ts';
import { type LessonCard, lessonCardOf } from './lesson-card.ts';
import { firstRowOf, type MappedSkill, SKILL_STATES, type SkillMap } from './skill-map.ts';
import { type SkillsWords, skillsWords } from './words.ts';

export interface SkillsView {
  readonly title: string;
  /** Says when a skill is solid. */
  readonly rule: string;
  /** `First steps 6 of 21 · 4 of 20 skills solid`: the route's lessons, and their skills. */
  readonly progress: string;
  readonly legend: readonly { readonly state: SkillState; readonly label: string; readonly count: number }[];
  readonly exams: readonly Tally[];
  readonly scores: readonly CertificateScores[];
  /** `none` replaces an empty list. */
  readonly weakest: { readonly title: string; readonly skills: readonly SkillView[]; readonly none: string };
  readonly areasTitle: string;
  readonly areas: readonly AreaView[];
  readonly lessonsTitle: string;
}

/** How many skills of a group are solid. */
export interface Tally extends SolidCount {
  readonly name: string;
  /** `9 of 44 solid` */
  readonly remark: string;
  /** `9/44` */
  readonly fraction: string;
}

export interface AreaView extends Tally {
  readonly skills: readonly SkillView[];
}

export interface SkillView extends Pick<MappedSkill, 'area' | 'state' | 'title'> {
  /** The skill's index in `SkillMap.rows`, by which it is selected. */
  readonly row: number;
  readonly stateName: string;
  /** The skill's state and when it is due, such as `learning · due tomorrow`. */
  readonly remark: string;
  /** The practice, or the lesson if that comes first. */
  readonly next: LessonOffer;
  readonly practise: LessonOffer;
  /** `next` on Enter, and the other offer on its own key. */
  readonly keys: readonly (readonly [key: string, label: string])[];
  readonly lessons: readonly LessonCard[];
}

export function skillsViewOf(map: SkillMap, language: Language): SkillsView {
  const words = skillsWords[language];
  const tally = (name: string, { all, solid }: SolidCount): Tally => ({
    name,
    solid,
    all,
    remark: words.solid(solid, all),
    fraction: `${solid}/${all}`,
  });
  const viewsOf = (skills: readonly MappedSkill[], firstRow: number) =>
    skills.map((skill, index) => skillViewOf(skill, firstRow + index, language));
  const all = map.areas.flatMap(({ skills }) => skills);
  return {
    title: words.title,
    rule: words.rule,
    progress: describeProgress(map, words),
    legend: SKILL_STATES.map((state) => ({
      state,
      label: words.states[state],
      count: all.filter((skill) => skill.state === state).length,
    })),
    exams: map.exams.map((exam) => tally(exam.name, exam)),
    scores: scoresByDomain(map.scores, examWords[language]),
    weakest: { title: words.weakest, skills: viewsOf(map.weakest, 0), none: map.all > 0 ? words.allSolid : '' },
    areasTitle: words.byArea,
    areas: map.areas.map((group) => ({
      ...tally(words.areas[group.area], group),
      skills: viewsOf(group.skills, firstRowOf(group.area, map)),
    })),
    lessonsTitle: words.lessons,
  };
}

function describeProgress({ all, route, solid }: SkillMap, words: SkillsWords): string {
  if (!route) return words.solid(solid, all);
  const { progress, skills } = route;
  return skills.all > 0 ? `${progress.label} · ${words.solidSkills(skills.solid, skills.all)}` : progress.label;
}

function skillViewOf(skill: MappedSkill, row: number, language: Language): SkillView {
  const { area, id, lessonFirst, lessons, nextLesson, state, title } = skill;
  const words = skillsWords[language];
  const practise = { ...lessonOffer(words.practise, practiceOf(id)), isPrimary: !lessonFirst };
  const study = nextLesson && lessonOffer(words.lesson(nextLesson.title), nextLesson.id);
  const next = lessonFirst && study ? study : practise;
  const keys: [string, string][] = [['enter', next.label]];
  if (study) keys.push(next === study ? ['p', practise.label] : ['n', study.label]);
  return {
    area,
    state,
    title,
    row,
    stateName: words.states[state],
    remark: describeState(skill, words),
    next,
    practise,
    keys,
    lessons: lessons.map((lesson) => ({
      ...lessonCardOf({ ...lesson, isNext: false }, language),
      isPrimary: lesson === nextLesson && lesson.standing !== 'solved',
    })),
  };
}

function describeState({ dueInDays, misses, state }: MappedSkill, words: SkillsWords): string {
  if (dueInDays === undefined) return words.states[state];
  const when = dueInDays > 0 ? words.back(dueInDays) : words.dueToday;
  return [...(state === 'due' ? [] : [words.states[state]]), ...(misses > 0 ? [words.missed] : []), when].join(' · ');
}
