/** What the tutor says between the lines of the shell: hints, replies to answers, remarks. Every view prints the same notes. */

import { remarksOf } from '../../../../../lessons/run/step-remarks.ts';
import type { Language } from '../../../../../sim/lib/language.ts';
import { literal, quoted } from '../../../../words/markdown.ts';
import type { Note } from '../../../prompt/shell/scrollback.ts';
import type { LessonView } from '../view/step-view.ts';
import type { QuestionView, VerdictView } from '../view/task-view.ts';
import { learningWords } from '../words/learning-words.ts';
import { lessonWords } from '../words/lesson-words.ts';
import { reviewWords } from '../words/review-words.ts';

export interface LessonNote extends Note {
  readonly key: string;
  /** It is taken off the screen when it no longer applies, as after `undo`. */
  readonly isTakenBack?: true;
}

/** @returns all that there is to say about the lesson now, oldest first; a note's key tells whether it was said already */
export function notesOn(lesson: LessonView, language: Language): readonly LessonNote[] {
  const { hints, question, solution, ticket, verdicts } = lesson;
  const learning = learningWords[language];
  return [
    ...(lesson.holdsClock ? [{ key: 'clock', tone: 'info', markdown: learning.clockHeld } as const] : []),
    ...hints.map(
      (hint): LessonNote => ({ key: `hint ${hint}`, tone: 'hint', markdown: titled(lessonWords[language].hint, hint) }),
    ),
    ...(solution.length > 0 ? [solutionNote(lesson, language)] : []),
    ...verdicts.map((verdict) => verdictNote(verdict, language)),
    ...(question ? replyNotes(question, lesson.stepIndex, language) : []),
    ...(ticket?.news ? [{ key: `news ${ticket.news}`, tone: 'right', markdown: ticket.news } as const] : []),
    ...remarksOf(lesson, 'aside').map(
      (remark): LessonNote => ({
        key: `remark ${remark}`,
        tone: 'remark',
        markdown: titled(learning.remark, remark),
        isTakenBack: true,
      }),
    ),
  ];
}

export function changesNote(entries: readonly string[], language: Language): LessonNote {
  const list = entries.map(literal).join('  \n');
  return {
    key: 'changes',
    tone: 'info',
    markdown: `**${lessonWords[language].changeLog}:**${entries.length > 1 ? '  \n' : ' '}${list}`,
  };
}

export function solutionNote({ offersRestart, solution: commands }: LessonView, language: Language): LessonNote {
  if (offersRestart)
    return { key: 'solution after restart', tone: 'hint', markdown: reviewWords[language].needsRestart };
  const markdown = `**${learningWords[language].solution}:**\n\n${commandBlock(commands)}`;
  return { key: `solution ${commands.join('; ')}`, tone: 'hint', markdown };
}

function commandBlock(commands: readonly string[]): string {
  return `\`\`\`\`sh\n${commands.map((command) => `$ ${command}`).join('\n')}\n\`\`\`\``;
}

function titled(title: string, markdown: string): string {
  return `**${title}:**${/^(```|~~~|[-*>] |\d+\. )/.test(markdown) ? '\n\n' : ' '}${markdown}`;
}

function verdictNote(verdict: VerdictView, language: Language): LessonNote {
  const learning = learningWords[language];
  const { isPrediction, chosen, answer, isRight, question, reply, seen, step, unmarked } = verdict;
  const key = `verdict ${step} ${chosen} ${answer}`;
  const asked = question === undefined ? '' : `${question}  \n`;
  if (unmarked) return { key, tone: 'info', markdown: `${asked}${learning.unmarked[unmarked](answer)}` };
  const words = learning.verdict[isPrediction ? 'prediction' : 'hypothesis'];
  const correction = reply === undefined ? words.wrong(chosen, answer) : words.replied(chosen, reply, answer);
  const marked = isRight ? `✓ ${words.right(chosen)}` : `✗ ${correction}`;
  const markdown = `${asked}${marked}`;
  const hasEvidence = seen !== '' && reply === undefined;
  const said = hasEvidence ? withEvidence(markdown, seen, language) : { markdown };
  return { key, tone: isRight ? 'right' : 'wrong', ...said };
}

/** A line is quoted in the note. The row of a table stands below the note, with its header. */
function withEvidence(
  markdown: string,
  seen: string,
  language: Language,
): Pick<Note, 'isQuoting' | 'markdown' | 'output'> {
  const output = seen.split('\n');
  if (output.length > 1) return { markdown, output, isQuoting: true };
  return { markdown: `${markdown}  \n${learningWords[language].inOutput} ${quoted(seen)}` };
}

function replyNotes(
  { answer, chosen, options, reply, seen }: QuestionView,
  step: number,
  language: Language,
): readonly LessonNote[] {
  const learning = learningWords[language];
  const textOf = (option: string) => options.find(({ id }) => id === option)?.text ?? '';
  if (chosen === undefined) return [];
  if (answer !== undefined) {
    const verdict = { step, isPrediction: seen === undefined, chosen: textOf(chosen), answer: textOf(answer) };
    return [verdictNote({ ...verdict, isRight: chosen === answer, reply, seen: seen ?? '' }, language)];
  }
  if (seen === undefined) return [];
  return [{ key: `doubt ${textOf(chosen)}`, tone: 'remark', markdown: learning.noWitness, isTakenBack: true }];
}
