/** The rows of the picture's place. They do not depend on the cluster, so the place holds still and the pages break where they did. */
import { drawnTrialOf } from '../../tutor/modes/project/project-scene.ts';
import { projectOf } from '../../tutor/modes/project/project-view.ts';
import type { TerminalModel } from '../terminal-model.ts';
import { hasRoomForPicture, pictureRowsOf, usualPictureRows } from './layout.ts';

/** The sandbox has no words, so its picture gets some of their rows. */
const furtherInSandbox = 3;
/** The drawing before and after a project's stages takes the rows of the shell too. */
const stageRows = 14;
/** For the requests of a trial's program, with their heading. */
export const leastRequestRows = 4;

/** The learner watches a replay or a trial, so no output takes the picture's rows. */
export function isWatched({ cluster, lesson, state }: TerminalModel): boolean {
  const showsFilm = cluster.slowly?.shownKind === 'film' && !state.isZoomed;
  return state.isSlowly || showsFilm || projectOf(lesson)?.trying !== undefined;
}

/** An exercise has no picture until it is solved. */
export function expectsPicture({ lesson, policy }: TerminalModel): boolean {
  return policy.hasScene && (!policy.canSkip || lesson?.isSolved === true || lesson?.kind === 'debrief');
}

/** @returns the rows that the pages of the step leave to the picture */
export function plannedPictureRows({ lesson, screen, state }: TerminalModel): number {
  const rows = pictureRowsOf(state);
  if (!hasRoomForPicture(state)) return rows;
  if (screen === 'sandbox') return rows + furtherInSandbox;
  return projectOf(lesson)?.showsStage ? Math.max(rows, stageRows) : rows;
}

/** @param isPlanned  false in a mode without a picture, and on a page that needs the whole screen. They show one only for `map` or a replay */
export function picturePlaceOf(model: TerminalModel, isPlanned: boolean): number {
  const { state } = model;
  if (!isPlanned && !isWatched(model) && !state.overlays.includes('map')) return 0;
  const rows = plannedPictureRows(model);
  const hasRequests = drawnTrialOf(model)?.requests !== undefined && hasRoomForPicture(state);
  return hasRequests ? Math.max(rows, usualPictureRows + leastRequestRows) : rows;
}
