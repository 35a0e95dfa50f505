/** The link from a component to the lesson that explains how it works. */
import type { Language } from '../../../sim/lib/language.ts';
import { openerOf } from '../../pictures/scene/component-of.ts';
import type { Learner } from '../../tutor/modes/home/lists/row.ts';
import type { Button } from '../frame/controls.ts';
import { linkToLesson } from '../site/link.ts';

/** @returns no button or one */
export function openerButton(
  program: string,
  { allLessons }: Pick<Learner, 'allLessons'>,
  language: Language,
): Button[] {
  const opener = openerOf(program);
  const lesson = allLessons.find(({ id }) => id === opener);
  return lesson
    ? [{ label: `${lesson.title} ›`, action: { kind: 'open', link: linkToLesson(lesson.id, language) } }]
    : [];
}
