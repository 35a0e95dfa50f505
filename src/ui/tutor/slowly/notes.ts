/** The notes in which a story stays in the scrollback, as Markdown. */

import type { LessonLanguage } from '../../../lessons/lesson.ts';
import { clip } from '../line.ts';
import { literal } from '../notes.ts';
import { sentenceAt } from './sentences.ts';
import type { Story } from './story.ts';
import { slowlyWords } from './words.ts';

const longestCommand = 64;
/** An event that is due within this time gets no remark that it is still to come. */
const soonUs = 10_000_000;

/** The beat's sentence, after the title or the remark that belongs before it. */
export function notesAt(story: Story, index: number, language: LessonLanguage): string[] {
  const { beats, change, nowUs } = story;
  const words = slowlyWords[language];
  const isAhead = (at: number) => (beats[at]?.facts[0]?.atUs ?? 0) > nowUs + soonUs;
  return [
    ...(index === 0 ? [`**${words.title}** ${literal(clip(change.line.replace(/\s+/g, ' '), longestCommand))}`] : []),
    ...(isAhead(index) && !beats.slice(0, index).some((_, at) => isAhead(at)) ? [`*${words.ahead}*`] : []),
    `**${index + 1}/${beats.length}** ${literal(sentenceAt(story, index, language))}`,
  ];
}

export function notesAtEnd(story: Story | undefined, language: LessonLanguage): string[] {
  const words = slowlyWords[language];
  return story ? (story.isPartial ? [`*${words.partial}*`] : []) : [words.nothing];
}

export function allNotes(story: Story | undefined, language: LessonLanguage): string[] {
  const beats = story?.beats.flatMap((_, index) => notesAt(story, index, language)) ?? [];
  return [...beats, ...notesAtEnd(story, language)];
}
