/** What the learner is to do now in a project, and the words that help. All media say the same. */

import type { Language } from '../../../../sim/lib/language.ts';
import { literal } from '../../../words/markdown.ts';
import type { WordCommand } from '../../core/tutor-words.ts';
import type { Mode } from '../lesson/mode.ts';
import type { LessonModel } from '../lesson/step.ts';
import type { LessonView } from '../lesson/view/step-view.ts';
import { type ProjectMode, type ProjectView, projectOf } from './project-view.ts';
import { type ProjectWords, projectWords } from './words.ts';

/** @returns the fields of the lesson's view that follow from the project's */
export function partOfLesson({ policy }: Mode, project: ProjectView, language: Language) {
  const words = projectWords[language];
  const { faultyLine, hasFailed, isBeforeTry, isLooking, runsCommand, stageId, trying } = project;
  const mode: ProjectMode = { kind: 'project', policy, project };
  return {
    mode,
    faultyLine,
    // In a stage, a faulty file is corrected before the next draft is written.
    holdsCommands: faultyLine !== undefined && stageId !== undefined,
    isBeforeTry,
    ownComputer: project,
    wording: {
      advice: adviceOf(project, words),
      yourTurn: isBeforeTry ? words.tryFirst : adviceOnTask(project, words),
      hidesSuccess: hasFailed || isLooking || trying !== undefined,
      goalMet: words.stagePassed,
      complete: words.complete,
      lastHint: runsCommand ? words.lastHintForCommand : words.lastHint,
      askRestart: words.askRestart,
    },
  } satisfies Partial<LessonView>;
}

function adviceOf({ isLooking, offersFolder, trying }: ProjectView, words: ProjectWords): string | undefined {
  if (offersFolder) return words.answerOffer;
  if (isLooking) return words.looking;
  return trying && words.trying(literal(trying.stage), literal(trying.doing));
}

function adviceOnTask(project: ProjectView, words: ProjectWords): string {
  const { faultyLine, file, hasFailed, hasFolder, isFileOutside } = project;
  const needsFix = hasFailed || faultyLine !== undefined;
  if (file === undefined) return needsFix ? words.fixProgram : words.writeProgram;
  if (hasFolder || isFileOutside) return (needsFix ? words.fixOutside : words.writeOutside)(file);
  return (needsFix ? words.fix : words.write)(asArgument(file));
}

/** @returns the path as the shell takes it */
export function asArgument(path: string): string {
  return /^[\w./-]+$/.test(path) ? path : `'${path.replaceAll("'", `'\\''`)}'`;
}

/** @returns the most useful first */
export function projectWordsOf({ lesson, step }: LessonModel): WordCommand[] {
  const project = projectOf(lesson);
  if (!project || project.offersFolder || step === 'slowly') return [];
  const output: WordCommand[] = project.hasPrograms ? ['output'] : [];
  if (project.isLooking) return [...output, 'slowly'];
  const look: WordCommand[] = project.canLook ? ['look'] : [];
  if (project.trying) return look;
  if (!lesson?.needsHelp || project.isBeforeTry) return [...look, ...output];
  return [...look, project.hasPrograms ? 'output' : 'try', 'hint'];
}
