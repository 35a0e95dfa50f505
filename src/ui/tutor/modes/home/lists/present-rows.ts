/** The list behind "Present": the user's own demos and lessons, the talk in two lengths, and each chapter's opener as a demo. */
import { MECHANISMS, TALK } from '../../../../../lessons/format/lesson/course.ts';
import type { Text } from '../../../app/text/text.ts';
import type { LessonSummary } from '../../course/lesson-summary.ts';
import { type Choice, inSections, type ListRow } from './row.ts';

export function presentRows(allLessons: readonly LessonSummary[], { course, home }: Text): ListRow[] {
  const rowsFor = (id: string, name: string, note: string, minutes?: number) =>
    allLessons
      .filter((lesson) => lesson.id === id && !lesson.isFromPack)
      .map(
        (lesson): Choice => ({
          kind: 'choice',
          name,
          note,
          about: `${lesson.summary} ${home.talk.command(minutes ? `${id} --minutes ${minutes}` : id)}`,
          figure: home.minutes(minutes ?? lesson.minutes),
          leadsTo: { kind: 'talk', id, ...(minutes && { minutes }) },
        }),
      );
  const { demo, short, whole } = home.talk;
  const own = allLessons
    .filter(({ isFromPack, stages }) => isFromPack && !stages)
    .map(
      ({ id, minutes, subject, summary, title }): Choice => ({
        kind: 'choice',
        name: title,
        note: subject,
        about: summary,
        figure: home.minutes(minutes),
        leadsTo: { kind: 'talk', id },
      }),
    );
  return inSections(
    own,
    [...rowsFor(TALK.id, whole.name, whole.note), ...rowsFor(TALK.id, short.name, short.note, TALK.shortMinutes)],
    MECHANISMS.flatMap((chapter) => rowsFor(chapter.id, demo(course.title(chapter)), course.idea(chapter))),
  );
}
