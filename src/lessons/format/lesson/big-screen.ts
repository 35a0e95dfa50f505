/** A lesson as an audience reads it on the big screen: the sections `## opening` and `## slide STEP` replace the texts that address a learner. */

import { commandBlock, commandsIn } from '../../texts/commands-in.ts';
import type { Lesson, LessonText } from './lesson.ts';

/** @returns the same lesson if it has no such sections, or is such a version already */
export function bigScreenVersionOf<Whole extends Lesson>(lesson: Whole): Whole {
  const { en, es } = lesson.texts;
  if ([en, es].every(({ opening, slides }) => opening === undefined && slides === undefined)) return lesson;
  return { ...lesson, texts: { en: bigScreenTextOf(en), es: bigScreenTextOf(es) } };
}

/** A step keeps its commands. They come first, because a question must end its text. */
function bigScreenTextOf({ opening, slides = {}, ...text }: LessonText): LessonText {
  const replaced = Object.entries(slides).map(([id, slide]) => {
    const commands = commandsIn(text.steps[id] ?? '');
    return [id, commands.length > 0 ? `${commandBlock(commands)}\n\n${slide}` : slide];
  });
  return { ...text, summary: opening ?? text.summary, steps: { ...text.steps, ...Object.fromEntries(replaced) } };
}
