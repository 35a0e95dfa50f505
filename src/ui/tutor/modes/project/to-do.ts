/** What the learner is to do now in a project, and the words that help. All media say the same. */

import { literal } from '../../../words/markdown.ts';
import type { Onward, ViewModel } from '../../app/views/view-model.ts';
import type { WordCommand } from '../../core/tutor-words.ts';

/** @returns Markdown; undefined where the row says what Enter does, as in any lesson */
export function projectAdviceOf({ lesson, step, text: { project: words } }: ViewModel): string | undefined {
  if (!lesson?.project || step === 'slowly') return undefined;
  const { faultyLine, file, hasFailed, hasFolder, isBeforeTry, isLooking, offersFolder, trying } = lesson.project;
  if (offersFolder) return words.answerOffer;
  if (isLooking) return words.looking;
  if (trying) return words.trying(literal(trying.stage), literal(trying.doing));
  if (step !== 'task') return undefined;
  if (isBeforeTry) return words.tryFirst;
  const needsFix = hasFailed || faultyLine !== undefined;
  if (file === undefined) return needsFix ? words.fixProgram : words.writeProgram;
  if (hasFolder || lesson.project.isFileOutside) return (needsFix ? words.fixOutside : words.writeOutside)(file);
  return (needsFix ? words.fix : words.write)(asArgument(file));
}

/** @returns the word that declines the turn of the route that Enter takes now */
export function decliningWordOf({ following, step }: ViewModel): Onward['declinedBy'] {
  return step === 'finished' || step === 'solved' ? following?.declinedBy : undefined;
}

/** @returns the path as the shell takes it */
export function asArgument(path: string): string {
  return /^[\w./-]+$/.test(path) ? path : `'${path.replaceAll("'", `'\\''`)}'`;
}

/** @returns the most useful first */
export function projectWordsOf({ lesson, step }: ViewModel): WordCommand[] {
  const { needsHelp, project } = lesson ?? {};
  if (!project || project.offersFolder || step === 'slowly') return [];
  const output: WordCommand[] = project.hasPrograms ? ['output'] : [];
  if (project.isLooking) return [...output, 'slowly'];
  const look: WordCommand[] = project.canLook ? ['look'] : [];
  if (project.trying) return look;
  if (!needsHelp || project.isBeforeTry) return [...look, ...output];
  return [...look, project.hasPrograms ? 'output' : 'try', 'hint'];
}
