/**
 * Saves an unfinished lesson to disk, so that its cluster and progress survive quitting or a crash. The file is an ordinary saved session with the
 * learner's progress added.
 */

import { planOfId } from '../../../../lessons/incidents/plan.ts';
import type { RunState, SavedRun } from '../../../../lessons/run/run-state.ts';
import type { KeptExperiment } from '../../../../lessons/run/timeline/branch.ts';
import type { Files } from '../../../../platform/files.ts';
import { folderOf, joinPath } from '../../../../platform/path.ts';
import type { SaveProblem } from '../../../../platform/save-problem.ts';
import { keyFolderBeside, sessionWithState } from '../../../../shell/laptop/sessions/exact-state.ts';
import { type OpenFailure, type ReadSession, sessionFromJson } from '../../../../shell/laptop/sessions/session-text.ts';
import { tryToOpen } from '../../../../shell/laptop/sessions/try-session.ts';
import { isChange, type World } from '../../../../sim/cluster/world.ts';
import { memoizeLast } from '../../../../sim/lib/memoize-last.ts';
import type { TypedCommand } from '../../../cluster/time/history-view.ts';
import { readOwnFile } from '../set-aside.ts';
import { OwnMoment } from './own-moment.ts';
import { momentName, sandboxDirectory, saveMoment } from './sandbox-files.ts';
import { type SharedFile, shareFile } from './shared-file.ts';
import { type KeptAside, keepAside } from './unopened-session.ts';

/** `shell/laptop/sessions/check/lesson.ts` checks these fields. */
export interface SavedLesson {
  readonly seed: number;
  /** Hash of the lesson's `world` when its cluster was made, to tell the learner when that has changed. */
  readonly describedAs: string;
  /** The `hashOfSteps` of the lesson. Absent in older files. */
  readonly stepsAs?: string | undefined;
  /** When the learner started: virtual time, and number of earlier inputs. */
  readonly beganAtUs: number;
  readonly inputsBefore: number;
  readonly run: SavedRun;
  readonly commands: readonly TypedCommand[];
  /** The time of the attempt that solved it, RFC 3339, to find that attempt in the progress. Absent in older files. */
  readonly solvedAt?: string | undefined;
  /** The commands that define the shell's variables, functions and aliases. Absent in older files. */
  readonly settings?: string | undefined;
  readonly experiment?: SavedExperiment | undefined;
}

export interface Experiment extends KeptExperiment {
  /** The learner was in it. Otherwise `undo` brings it back. */
  readonly isOpen: boolean;
}

interface SavedExperiment extends Pick<Experiment, 'afterUs' | 'isOpen'> {
  readonly session: unknown;
  readonly commands: readonly TypedCommand[];
}

/** Without an exact state, sessions with more events are opened from their saved state, without undo, because replaying them takes more than a few seconds. */
export const MAX_ROWS = 500_000;

/** @returns the path of the saved lesson, beside the progress file */
function savedLessonPath(progressPath: string, id: string): string {
  return joinPath(folderOf(progressPath), 'lessons', `${id}.json`);
}

export interface LessonFile extends Pick<SharedFile, 'isTaken' | 'leaveCopy' | 'remove'> {
  /** Call once the lesson is open, before the learner acts. */
  begin(world: World, state: RunState, experiment?: Experiment): void;
  /** @returns the problem if saving failed */
  save(world: World, lesson: SavedLesson, experiment?: Experiment): SaveProblem | undefined;
}

/** @param onCopy  called with the name of this cluster in the sandbox's menu, if another tutor has continued the lesson */
export function shareLessonFile(
  files: Files,
  progressPath: string,
  id: string,
  onCopy: (name: string) => void,
): LessonFile {
  /** What this tutor began with, or has saved since. */
  let known = '';
  const keyFolder = keyFolderBeside(files, progressPath);
  const copyOfExperiment = new OwnMoment(files, sandboxDirectory(progressPath), `${id}-experiment`);
  const lastSession = memoizeLast<unknown>();
  const savedExperiment = ({ afterUs, isOpen, past: { commands }, world }: Experiment): SavedExperiment => {
    // An experiment that was left stands still.
    const session = lastSession([world, world.kernel, world.now, world.inputCount], () =>
      sessionWithState(world, keyFolder),
    );
    return { session, commands, afterUs, isOpen };
  };
  const { isTaken, leaveCopy, remove, save } = shareFile({
    files,
    path: savedLessonPath(progressPath, id),
    copy: { directory: sandboxDirectory(progressPath), name: id },
    onCopy,
    // A tutor also saves when it is only left open, hidden or closed.
    addsNothing(text) {
      const read = sessionFromJson(text);
      const lesson = lessonIn(read);
      return (
        read.ok && lesson !== undefined && workIn(read.session, lesson.run.state, lesson.experiment?.commands) === known
      );
    },
  });
  return {
    isTaken,
    leaveCopy,
    remove,
    begin(world, state, experiment) {
      known = workIn(world, state, experiment?.past.commands);
    },
    save(world, own, experiment) {
      const lesson = { ...own, experiment: experiment && savedExperiment(experiment) };
      const problem = save(`${JSON.stringify({ ...sessionWithState(world, keyFolder), lesson })}\n`);
      if (problem === undefined) known = workIn(world, lesson.run.state, lesson.experiment?.commands);
      // The sandbox opens only the first session of a copy.
      if (problem || !lesson.experiment || !isTaken()) return problem;
      return copyOfExperiment.save(`${JSON.stringify(lesson.experiment.session)}\n`);
    },
  };
}

/** @returns a text that differs when the learner has changed the cluster, turned a page, answered or asked for a hint */
function workIn(
  { inputs, seed }: Pick<World, 'inputs' | 'seed'>,
  state: RunState,
  experiment: readonly TypedCommand[] = [],
): string {
  const changes = inputs.filter(({ input }) => isChange(input));
  return JSON.stringify([seed, changes, state.stepIndex, state.answers, state.hints, experiment]);
}

function lessonIn(read: ReadSession): SavedLesson | undefined {
  return read.ok && 'lesson' in read.session ? (read.session.lesson as SavedLesson) : undefined;
}

/** Reads the run without opening its cluster. @returns undefined if nothing is saved, or if the file is damaged */
export function savedRunOf(files: Files, progressPath: string, id: string): SavedRun | undefined {
  const text = readOwnFile(files, savedLessonPath(progressPath, id));
  return text === undefined ? undefined : lessonIn(sessionFromJson(text))?.run;
}

export interface OpenedLesson {
  readonly lesson: SavedLesson;
  readonly world: World;
  /** What could not be carried over from the saved cluster. */
  readonly lost: readonly string[];
  readonly experiment?: Experiment | undefined;
  /** The name in the sandbox's menu of an experiment that can no longer take the place of the lesson's cluster. */
  readonly movedExperiment?: string | undefined;
}

/**
 * The file needs none of the lesson's manifests, so it still opens after they have changed. A file that is damaged or newer is set aside.
 * @param onShare  called with the progress of opening it, 0…1
 * @returns undefined when nothing was saved
 */
export async function openSavedLesson(
  files: Files,
  progressPath: string,
  id: string,
  onShare: (share: number) => void,
): Promise<OpenedLesson | KeptAside | undefined> {
  const path = savedLessonPath(progressPath, id);
  const text = readOwnFile(files, path);
  if (text === undefined) return undefined;
  const read = sessionFromJson(text);
  const lesson = lessonIn(read);
  const refuse = (why: OpenFailure) => {
    const whole = why.problem === 'newer' ? text : why.place?.startsWith('lesson') && withoutLesson(text);
    const copy = whole ? { directory: sandboxDirectory(progressPath), name: id, text: whole } : undefined;
    return keepAside(files, path, why, copy);
  };
  if (lesson === undefined) return refuse(read.ok ? { ok: false, problem: 'damaged', place: 'lesson' } : read);
  if (planOfId(id) !== undefined && lesson.run.incident === undefined)
    return refuse({ ok: false, problem: 'damaged', place: 'lesson.run.incident' });
  const options = { onShare, maxRows: MAX_ROWS, keyFolder: keyFolderBeside(files, progressPath) };
  const opened = await tryToOpen(read, options);
  if (!opened.ok) return refuse(opened);
  const { world, continued, lost } = opened;
  // When restored from a saved state, earlier commands can no longer be undone. The shell's `rewind` may have gone back to before the start.
  const past = continued
    ? { beganAtUs: world.now, inputsBefore: 0, commands: [], run: { ...lesson.run, timeline: undefined } }
    : {
        beganAtUs: Math.min(lesson.beganAtUs, world.now),
        inputsBefore: Math.min(lesson.inputsBefore, world.inputCount),
      };
  const left = { lesson: { ...lesson, ...past, experiment: undefined }, world, lost };
  if (!lesson.experiment) return left;
  const { afterUs, commands, isOpen, session } = lesson.experiment;
  // The two clusters can take each other's place only if both have their whole history.
  const other = continued ? undefined : await tryToOpen(sessionFromJson(JSON.stringify(session)), options);
  return other?.ok && !other.continued
    ? { ...left, experiment: { world: other.world, past: { commands }, afterUs, isOpen } }
    : { ...left, movedExperiment: saveInSandbox(files, progressPath, id, JSON.stringify(session)) };
}

/** Its experiment is saved there too. @returns the name of the saved lesson's cluster in the sandbox's menu; undefined if it cannot be saved there */
export function copyToSandbox(
  files: Files,
  progressPath: string,
  id: string,
  { experiment }: OpenedLesson,
): string | undefined {
  const text = readOwnFile(files, savedLessonPath(progressPath, id));
  const name = text && saveInSandbox(files, progressPath, id, withoutLesson(text));
  if (name && experiment) saveInSandbox(files, progressPath, id, JSON.stringify(experiment.world.save()));
  return name;
}

function saveInSandbox(files: Files, progressPath: string, id: string, session: string): string | undefined {
  const path = saveMoment(files, sandboxDirectory(progressPath), id, session);
  return typeof path === 'string' ? momentName(path) : undefined;
}

function withoutLesson(text: string): string {
  return JSON.stringify({ ...JSON.parse(text), lesson: undefined });
}
