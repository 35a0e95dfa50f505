/** The read-only data from which screens are drawn. */

import type { Place } from '../ui/input/keymap.ts';
import type { Theme } from '../ui/theme.ts';
import type { ExamRun } from './exam/exam-state.ts';
import type { SavedMoment } from './saving/sandbox-files.ts';
import type { UiState } from './state.ts';
import type { Text } from './text/en.ts';
import type { ClusterProvider, LessonSummary, LessonView } from './view.ts';

export interface Scene {
  readonly state: UiState;
  readonly theme: Theme;
  readonly text: Text;
  readonly cluster: ClusterProvider;
  readonly lessons: readonly LessonSummary[];
  /** All lessons, unfiltered, in the order of the tracks. */
  readonly allLessons: readonly LessonSummary[];
  /** The open lesson; undefined on the first screen and in the sandbox. */
  readonly lesson: LessonView | undefined;
  /** The practice exam, from its start until its result is closed. */
  readonly exam?: ExamRun | undefined;
  /** Where progress is kept, as shown in the settings. */
  readonly progressPath: string;
  /** @returns the clusters saved in the sandbox */
  savedMoments(): readonly SavedMoment[];
}

/** @returns the place in the keymap that currently applies */
export function placeOf({ state, lesson }: Pick<Scene, 'state' | 'lesson'>): Place {
  if (state.overlay) return 'overlay';
  if (state.screen === 'exam' && state.focus === 'shell') return 'examShell';
  if (state.screen !== 'lesson') return state.screen;
  if (state.focus === 'shell') return 'shell';
  if (state.isPresented && lesson) return 'presented';
  if (state.areLettersKeys) return 'lesson';
  return lesson?.question?.isOpen ? 'question' : 'reading';
}

/** @returns whether typed text goes to the shell */
export function isShellListening(place: Place): boolean {
  return place === 'shell' || place === 'examShell' || place === 'reading' || place === 'question';
}
