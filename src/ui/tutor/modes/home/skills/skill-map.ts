/** The map of skills as data: the areas, the three skills to work on, and how much of the route and of each exam is solid. */

import { EXAMS } from '../../../../../lessons/exam/plan.ts';
import type { SkillStanding, SkillState } from '../../../../../lessons/skills/learner.ts';
import { SKILL_AREAS, type SkillArea } from '../../../../../lessons/skills/skill.ts';
import type { Language } from '../../../../../sim/lib/language.ts';
import { isOpen } from '../../course/lesson-order.ts';
import type { LessonSummary } from '../../course/lesson-summary.ts';
import { countSolid, type RouteProgress, routeOf, type SolidCount, solidOn } from '../../course/route-progress.ts';
import { practiceOf } from '../../practice/ids.ts';
import type { SkillsOverview } from '../../practice/overview.ts';
import type { HomeModel } from '../model.ts';

export interface MappedSkill extends Pick<SkillStanding, 'dueInDays' | 'misses' | 'state'> {
  readonly id: string;
  readonly area: SkillArea;
  readonly title: string;
  readonly lessons: readonly LessonSummary[];
  /** The skill's next lesson on the route, or else its first open lesson, or else its first lesson. */
  readonly nextLesson: LessonSummary | undefined;
  /** Set if what to do next is a lesson and not an exercise, because none of the skill's exercises has been taught. */
  readonly lessonFirst: LessonSummary | undefined;
}

export interface SkillMap extends SolidCount {
  /** The learner's route, and the skills of its lessons. */
  readonly route: { readonly progress: RouteProgress; readonly skills: SolidCount } | undefined;
  readonly areas: readonly ({ readonly area: SkillArea; readonly skills: readonly MappedSkill[] } & SolidCount)[];
  /** What went wrong today, the skills of today's practice in its order, and then the weakest. New ones fill the free places. */
  readonly weakest: readonly MappedSkill[];
  /** Counts the skills that each exam asks for. */
  readonly exams: readonly ({ readonly name: string } & SolidCount)[];
  readonly scores: SkillsOverview['scores'];
  /** What can be selected, in order: the weakest, then all skills by area. */
  readonly rows: readonly MappedSkill[];
}

export const SKILL_STATES: readonly SkillState[] = ['solid', 'learning', 'due', 'new'];

const weakestCount = 3;

export function skillMapOf(
  { scores, standings, today }: Pick<SkillsOverview, 'scores' | 'standings' | 'today'>,
  allLessons: readonly LessonSummary[],
  language: Language,
): SkillMap {
  const byId = new Map(allLessons.map((lesson) => [lesson.id, lesson]));
  const progress = routeOf(allLessons, language);
  const ahead = lessonsAhead(allLessons, progress);
  const mapped = ({ skill, state, dueInDays, misses }: SkillStanding): MappedSkill => {
    const lessons = skill.lessons.flatMap((id) => byId.get(id) ?? []);
    const nextLesson = ahead.find((lesson) => lessons.includes(lesson)) ?? lessons.find(isOpen) ?? lessons[0];
    const lessonFirst = dueInDays === undefined ? nextLesson : undefined;
    const { id, area, title } = skill;
    return { id, area, title: title[language], state, dueInDays, misses, lessons, nextLesson, lessonFirst };
  };
  const areas = SKILL_AREAS.map((area) => {
    const its = standings.filter(({ skill }) => skill.area === area);
    return { area, skills: its.map(mapped), ...countSolid(its) };
  }).filter(({ all }) => all > 0);
  const weakest = weakestOf(standings, today, ahead).map(mapped);
  const exams = EXAMS.map((name) => ({
    name,
    ...countSolid(standings.filter(({ skill }) => skill.certs.some((cert) => cert.startsWith(`${name}/`)))),
  }));
  const rows = [...weakest, ...areas.flatMap(({ skills }) => skills)];
  const route = progress && { progress, skills: solidOn(progress, standings) };
  return { ...countSolid(standings), route, areas, weakest, exams, scores, rows };
}

export function skillMapOn({ allLessons, overview, state }: HomeModel): SkillMap {
  return skillMapOf(overview(), allLessons, state.language);
}

export function selectedSkill(model: HomeModel): MappedSkill | undefined {
  return skillMapOn(model).rows[model.state.skills.row];
}

/** @returns the recommended lesson, and the open lessons that follow it on the route */
function lessonsAhead(allLessons: readonly LessonSummary[], route: RouteProgress | undefined): LessonSummary[] {
  const open = route?.lessons.filter(isOpen) ?? [];
  const later = open.slice(open.findIndex(({ isNext }) => isNext) + 1);
  return [...allLessons.filter(({ isNext }) => isNext), ...later];
}

/** Among the new skills, those of the lessons ahead come first, then those that build on nothing new. */
function weakestOf(
  standings: readonly SkillStanding[],
  today: SkillsOverview['today'],
  ahead: readonly LessonSummary[],
): SkillStanding[] {
  const planned = today.flatMap((exercise) => standings.filter(({ skill }) => skill.id === exercise.skill));
  const weak = standings.filter(({ weakness }) => weakness > 0);
  const fresh = standings.filter(({ state }) => state === 'new');
  const isNew = (id: string) => fresh.some(({ skill }) => skill.id === id);
  const distance = ({ skill }: SkillStanding) => {
    const place = ahead.findIndex(({ id }) => skill.lessons.includes(id));
    return place >= 0 ? place : ahead.length + Number(skill.buildsOn.some(isNew));
  };
  weak.sort((a, b) => b.weakness - a.weakness);
  fresh.sort((a, b) => distance(a) - distance(b));
  const missedToday = weak.filter(({ dueInDays = 0, misses }) => misses > 0 && dueInDays > 0);
  return [...new Set([...missedToday, ...planned, ...weak, ...fresh])].slice(0, weakestCount);
}

export function firstRowOf(area: SkillArea, { rows, weakest }: SkillMap): number {
  return rows.findIndex((skill, row) => row >= weakest.length && skill.area === area);
}

/** @returns the id that `Channel.begin` takes for what to do next with this skill */
export function nextStepOf({ id, lessonFirst }: MappedSkill): string {
  return lessonFirst?.id ?? practiceOf(id);
}
