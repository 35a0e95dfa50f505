/**
 * The frame shown while the simulator is loading: the list of lessons and a cluster that is still off. Loading Ink takes longer than starting Node, so
 * this frame is written as plain ANSI text; then Ink takes over.
 */
import { builtInLessonHeads, readBuildOutput } from '../lessons/build-output.ts';
import type { Files } from '../platform/files.ts';
import { staticCluster } from '../tutor/cluster/static-cluster.ts';
import { listLessons } from '../tutor/lessons/lesson-list.ts';
import { arrange } from '../tutor/lessons/lesson-order.ts';
import { beside } from '../tutor/line.ts';
import { loadProgress, progressPath } from '../tutor/saving/progress-file.ts';
import type { Scene } from '../tutor/scene.ts';
import { createState, smallestScreen } from '../tutor/state.ts';
import { type Language, textFor } from '../tutor/text/language.ts';
import type { ClusterView } from '../tutor/view.ts';
import { headerLine, keysLine } from './parts/frame-ends.ts';
import { homePanes } from './parts/home.ts';
import { plainPane } from './parts/pane.ts';
import { asciiLine, type Theme } from './theme.ts';

export interface FirstFrame {
  readonly files: Files;
  /** Directory of the progress file. */
  readonly directory: string;
  readonly theme: Theme;
  readonly language: Language;
}

/** Speed of the cluster on the first screen: fast enough to show activity, slow enough to follow. */
export const homeSpeed = 10;

const noCluster: ClusterView = { name: '', nodes: [], pods: [], services: 0 };

/** @returns the lines of the first frame; none in a terminal that is too small */
export function firstFrame(options: FirstFrame, width: number, height: number): string[] {
  if (width < smallestScreen.width || height < smallestScreen.height) return [];
  const lines = plainHome(firstScene(options, width, height));
  return options.theme.isAscii ? lines.map(asciiLine) : lines;
}

/** Draws what `<HomeScreen>` shows, without Ink. */
export function plainHome(scene: Scene): string[] {
  const { state, text, theme } = scene;
  const { list, about, cluster } = homePanes(scene);
  const listLines = plainPane(list, theme);
  return [
    headerLine(theme.paint('dim', text.tagline), state.language.toUpperCase(), state.width, theme),
    ...(about ? beside(listLines, plainPane(about, theme)) : listLines),
    ...(cluster ? plainPane(cluster, theme) : []),
    keysLine('home', state.width, theme, text),
  ];
}

function firstScene({ files, directory, theme, language }: FirstFrame, width: number, height: number): Scene {
  const path = progressPath(directory);
  const { progress } = loadProgress(files, path, { putAside: false });
  const lessons = listLessons(builtInLessonHeads(files) ?? [], progress, language, Date.now());
  const view = (readBuildOutput(files, 'first-cluster.json') as ClusterView | undefined) ?? noCluster;
  const state = { ...createState(language, ''), width, height };
  return {
    state,
    theme,
    text: textFor(language),
    cluster: {
      ...staticCluster(() => view),
      clock: () => ({ atUs: 0, isPaused: false, speed: homeSpeed, earliestUs: 0 }),
    },
    lessons: arrange(lessons, state.arrangement, textFor(language)),
    allLessons: lessons,
    lesson: undefined,
    progressPath: path,
    savedMoments: () => [],
  };
}
