/** Has the lessons that the learner will probably open next prepared in the background. */

import { incidentId, planAfter, planOfId } from '../../../../lessons/incidents/plan.ts';
import { lessonAfter, nextLesson } from '../course/next-lesson.ts';
import { TODAY } from '../practice/ids.ts';
import type { LessonProvider } from '../workspaces/lesson-provider.ts';
import { rowsInSight } from './lists/list.ts';
import { type HomeChannel, type HomeModel, openSeriesOf } from './model.ts';

/** A lesson is prepared when it has been the likely one at two looks, so not while the learner scrolls past it. */
const lookEveryMs = 500;

/** @param talk  the lessons of the talk, if one is being given. @returns a function that stops it */
export function prepareAhead(tutor: HomeChannel, lessons: LessonProvider, talk?: readonly string[]): () => void {
  let seen = '';
  let looks = 0;
  const timer = setInterval(() => {
    const ids = lessonsAhead(tutor.model(), lessons.nextIncident, talk);
    looks = ids.join() === seen ? looks + 1 : 1;
    seen = ids.join();
    if (looks === 2) lessons.prepare(ids);
  }, lookEveryMs);
  return () => clearInterval(timer);
}

export function lessonsAhead(
  model: HomeModel,
  incidentOf: LessonProvider['nextIncident'],
  talk: readonly string[] = [],
): readonly string[] {
  const { isLoading, lesson, screen, state } = model;
  if (isLoading) return [];
  if (screen === 'welcome' || screen === 'list') {
    const row = rowsInSight(model)[state.homeRow]?.row;
    const to = row?.kind === 'choice' ? row.leadsTo : undefined;
    const today = screen === 'welcome' && model.overview().today.length > 0 ? [TODAY] : [];
    if (to?.kind === 'incident') return [incidentOf(to.level)];
    return to?.kind === 'lesson' || to?.kind === 'talk' ? [to.id, ...today] : today;
  }
  // A series prepares its own exercises.
  const series = openSeriesOf(model);
  if (series !== undefined) return model.following && model.following.id !== series ? [model.following.id] : [];
  if (lesson === undefined || lesson.mode.policy.isAfterExam) return [];
  const plan = planOfId(lesson.id);
  // Each proof plays a whole night, so the next incident waits until this one is solved.
  if (plan) return [lesson.isSolved ? incidentId(planAfter(plan)) : lesson.id];
  const later = talk.slice(talk.indexOf(lesson.id) + 1);
  const next = model.policy.isScripted ? later[0] : (model.following?.id ?? afterSolving(model, lesson.id));
  // The open one too, for the next time that it starts from its beginning.
  return next === undefined ? [lesson.id] : [lesson.id, next];
}

function afterSolving({ allLessons, state }: HomeModel, id: string): string | undefined {
  const solved = allLessons.map((each) => (each.id === id ? { ...each, standing: 'solved' as const } : each));
  const recommended = nextLesson(solved, [id]);
  const lessons = solved.map((each) => ({ ...each, isNext: each === recommended }));
  return lessonAfter(lessons, id, state.arrangement)?.id;
}
