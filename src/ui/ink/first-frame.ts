/**
 * The frame shown while the simulator is loading: the first screen with a still picture of its cluster. Loading Ink takes longer than starting Node, so
 * this frame is written as plain ANSI text; then Ink takes over.
 */

import { builtInLessonHeads } from '../../lessons/format/load/build-output.ts';
import type { Files } from '../../platform/files.ts';
import type { Language } from '../../sim/lib/language.ts';
import { createState, smallestScreen } from '../tutor/app/statechart/state.ts';
import { textFor } from '../tutor/app/text/text.ts';
import { POLICIES } from '../tutor/core/policy.ts';
import { listLessons } from '../tutor/modes/course/summaries.ts';
import { unfinishedIncidents } from '../tutor/modes/incident/incident-choice.ts';
import { emptyOverview } from '../tutor/modes/practice/empty-overview.ts';
import { stillWebsite } from '../tutor/modes/website/still-website.ts';
import { readUnfinishedExam } from '../tutor/saving/exam/sitting-file.ts';
import { type Progress, progressPath } from '../tutor/saving/progress/progress-file.ts';
import { readProgress } from '../tutor/saving/progress/progress-store.ts';
import { welcomeLines } from './parts/welcome.ts';
import type { TerminalModel } from './terminal-model.ts';
import { asciiLine, type Theme } from './theme.ts';

export interface FirstFrame {
  readonly files: Files;
  /** Directory of the progress file. */
  readonly directory: string;
  readonly theme: Theme;
  readonly language: Language;
}

/** @returns the lines of the first frame; none in a terminal that is too small */
export function firstFrame(options: FirstFrame, width: number, height: number): string[] {
  if (width < smallestScreen.width || height < smallestScreen.height) return [];
  const { progress } = readProgress(options.files, options.directory);
  // Planning the day takes too long for this frame, so it does not count today's exercises yet.
  const lines = welcomeLines(firstModel(options, progress, width, height));
  return options.theme.isAscii ? lines.map(asciiLine) : lines;
}

function firstModel(
  { files, directory, theme, language }: FirstFrame,
  progress: Progress,
  width: number,
  height: number,
): TerminalModel {
  const lessons = listLessons(builtInLessonHeads(files) ?? [], progress, language);
  const state = { ...createState(language), width, height };
  return {
    state,
    theme,
    text: textFor(language),
    screen: 'welcome',
    policy: POLICIES.browsing,
    step: undefined,
    isImprovising: false,
    overlay: undefined,
    window: undefined,
    isLoading: false,
    overview: () => emptyOverview,
    cluster: stillWebsite(files),
    found: () => [],
    allLessons: lessons,
    lesson: undefined,
    unfinishedExam: readUnfinishedExam(files, directory),
    unfinishedIncidents: unfinishedIncidents(progress),
    progressPath: progressPath(directory),
    savedMoments: () => [],
    sandboxPath: () => undefined,
  };
}
