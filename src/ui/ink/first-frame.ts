/**
 * The frame shown while the simulator is loading: the first screen with a cluster that is still off. Loading Ink takes longer than starting Node, so
 * this frame is written as plain ANSI text; then Ink takes over.
 */
import { builtInLessonHeads, readBuildOutput } from '../../lessons/start/build-output.ts';
import type { Files } from '../../platform/files.ts';
import type { ClusterView } from '../tutor/cluster/parts-view.ts';
import { staticCluster } from '../tutor/cluster/static-cluster.ts';
import { listLessons } from '../tutor/lessons/lesson-list.ts';
import { POLICIES } from '../tutor/policy.ts';
import { emptyOverview } from '../tutor/practice/empty-overview.ts';
import { isEmpty, type Progress, progressPath } from '../tutor/saving/progress-file.ts';
import { readProgress } from '../tutor/saving/progress-store.ts';
import { createState, smallestScreen } from '../tutor/state.ts';
import { type Language, textFor } from '../tutor/text/language.ts';
import { welcomeLines } from './parts/home.ts';
import type { TerminalModel } from './terminal-model.ts';
import { asciiLine, type Theme } from './theme.ts';

export interface FirstFrame {
  readonly files: Files;
  /** Directory of the progress file. */
  readonly directory: string;
  readonly theme: Theme;
  readonly language: Language;
}

const noCluster: ClusterView = { name: '', nodes: [], pods: [], services: 0 };

/** @returns the lines of the first frame; none in a terminal that is too small */
export function firstFrame(options: FirstFrame, width: number, height: number): string[] {
  if (width < smallestScreen.width || height < smallestScreen.height) return [];
  const { progress } = readProgress(options.files, options.directory);
  // Planning the day takes too long for this frame, so for somebody who returns it does not say yet what Enter does.
  const lines = welcomeLines(firstModel(options, progress, width, height), isEmpty(progress));
  return options.theme.isAscii ? lines.map(asciiLine) : lines;
}

function firstModel(
  { files, directory, theme, language }: FirstFrame,
  progress: Progress,
  width: number,
  height: number,
): TerminalModel {
  const lessons = listLessons(builtInLessonHeads(files) ?? [], progress, language);
  const view = (readBuildOutput(files, 'first-cluster.json') as ClusterView | undefined) ?? noCluster;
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
    cluster: staticCluster(() => view),
    lessons: [],
    allLessons: lessons,
    lesson: undefined,
    progressPath: progressPath(directory),
    savedMoments: () => [],
  };
}
