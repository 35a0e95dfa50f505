/** The speaker notes of a user's own demo or pack. Those of the built-in lessons are public. */
import { LANGUAGES } from '../../../sim/lib/language.ts';
import { commandBlock, commandsIn } from '../../texts/commands-in.ts';
import type { WrittenLesson, WrittenText } from './lesson.ts';

export function hasOwnNotes({ demo, isFromPack, texts }: WrittenLesson): boolean {
  return Boolean(demo ?? isFromPack) && LANGUAGES.some((language) => Object.keys(texts[language].notes).length > 0);
}

/** The commands in a pack's notes stay, because the presenter types them on the big screen. */
export function withoutOwnNotes(lesson: WrittenLesson): WrittenLesson {
  const { en, es } = lesson.texts;
  return hasOwnNotes(lesson) ? { ...lesson, texts: { en: withoutNotes(en), es: withoutNotes(es) } } : lesson;
}

function withoutNotes(text: WrittenText): WrittenText {
  const played = Object.entries(text.notes).flatMap(([id, note]) => {
    const commands = commandsIn(note);
    return commands.length > 0 ? [[id, commandBlock(commands)]] : [];
  });
  return { ...text, notes: Object.fromEntries(played) };
}
