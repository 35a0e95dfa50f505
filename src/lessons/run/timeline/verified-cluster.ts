/** Makes the cluster for which the next step was verified, if the learner has skipped a command or has solved a task in another way. */

import { isLaptopsOwn } from '../../../platform/shared-folder.ts';
import { HOME } from '../../../shell/laptop/home/real-files.ts';
import type { LoggedInput, World } from '../../../sim/cluster/world.ts';
import { SECOND } from '../../../sim/lib/units.ts';
import type { Lesson, Step } from '../../format/lesson/lesson.ts';
import { type LessonTask, stepsBetween } from '../../format/lesson/tasks.ts';
import { enter, type Prepared } from '../../start/prepare.ts';
import { type Piece, piecesAt } from '../commands/pieces.ts';
import { type PlaceInLesson, writesIn } from '../commands/writes.ts';
import type { ClusterMoment } from '../rewinds.ts';
import { copyAt } from '../rewinds.ts';
import { afterText, followedCommandsAt, movesShell, opensEditor, readingSeconds } from '../script/demonstration.ts';
import { playStep } from '../script/play-step.ts';
import { typeLine } from '../script/type-line.ts';
import { type Branch, momentOf, type TypedAt } from './branch.ts';

const LONGEST_LOOK_US = 2.5 * SECOND;
const OPENS_POD_SHELL = /^kubectl exec -it .* -- (ba)?sh$/;

/** @returns the lesson's cluster after these pieces; undefined if they neither change anything nor wait */
export async function afterSkipped(
  { lesson, step }: PlaceInLesson,
  { past, world }: Branch,
  due: readonly Piece[],
): Promise<Branch | undefined> {
  const pieces = piecesAt(lesson, step).filter((piece) => due.includes(piece) || isMove(piece.text));
  const lines = pieces.map(({ text }) => text).filter((line) => !opensEditor(line));
  const script = await typeScript(await enterAt(world.fork(), lesson, step), { lesson, step }, lines);
  if (script.writes.size === 0 && !script.hasWaited) return undefined;
  await playStep(script.prepared, lesson, step, []);
  return { world: script.prepared.world, past: { ...past, commands: [...past.commands, ...script.commands] } };
}

/** The solutions of a task as they are typed, each with the commands of the text that it builds on. */
export function scriptsOf(lesson: Lesson, task: LessonTask): string[][] {
  return task.solutions.map((fix) => afterText(lesson, task.step, fix, 'en').filter((line) => !opensEditor(line)));
}

interface Attempt {
  readonly task: LessonTask;
  readonly start: ClusterMoment;
  /** Its goals are met, or will be without further action. */
  readonly isDone: boolean;
}

/** @returns the cluster of the task's first solution; undefined if the learner has written the same as a solution, or if none works any more */
export async function afterSolution(
  place: PlaceInLesson,
  { past, world }: Branch,
  { isDone, start, task }: Attempt,
): Promise<Branch | undefined> {
  const { lesson, step } = place;
  const own = lastingWrites(place, world, start.inputs);
  let first: Script | undefined;
  for (const lines of scriptsOf(lesson, task).slice(0, isDone ? undefined : 1)) {
    const prepared = await enterAt(copyAt(world, start), lesson, task.needsEarlierSteps ? step : 0);
    const script = await typeScript(prepared, place, lines);
    if (isDone && script.writes.size === own.size && [...own].every((each) => script.writes.has(each)))
      return undefined;
    first ??= script;
  }
  if (!first || !(await playStep(first.prepared, lesson, step, []))) return undefined;
  const earlier = past.commands.filter(({ inputs }) => inputs < start.inputs);
  return { world: first.prepared.world, past: { commands: [...earlier, ...first.commands] } };
}

interface Script {
  readonly prepared: Prepared;
  readonly commands: readonly TypedAt[];
  readonly writes: ReadonlySet<string>;
  /** A line has waited for something that has come, as `sleep` and `kubectl rollout status` do. */
  readonly hasWaited: boolean;
}

async function typeScript(prepared: Prepared, place: PlaceInLesson, lines: readonly string[]): Promise<Script> {
  const { world } = prepared;
  const [{ inputCount }, commands] = [world, [] as TypedAt[]];
  let hasWaited = false;
  for (const line of lines) {
    const before = momentOf(world);
    commands.push({ line, ...before });
    const { stopped } = await typeLine(prepared, line);
    hasWaited ||= !stopped && world.now - before.atUs > readingSeconds * SECOND + LONGEST_LOOK_US;
  }
  return { prepared, commands, hasWaited, writes: lastingWrites(place, world, inputCount) };
}

/** A file on the laptop matters only if a later step names it, or if it is a setting. */
function lastingWrites(place: PlaceInLesson, world: World, since: number): Set<string> {
  const { goals, solutions, steps, texts } = place.lesson;
  const partsOf = (step: Step) => [step, texts.en.steps[step.id], step.goals.map((id) => goals[id])];
  const later = JSON.stringify([solutions, steps.slice(place.step + 1).map(partsOf)]);
  const matters = ({ input }: LoggedInput) => {
    if (!('path' in input) || input.host !== 'laptop' || !input.path.startsWith(HOME)) return true;
    const path = input.path.slice(HOME.length);
    return isLaptopsOwn(path) || later.includes(path.split('/')[0] ?? '');
  };
  return writesIn(place, world.kernel.state, world.inputsSince(since).filter(matters));
}

/** @returns a shell with the machine, the directory and the variables that the steps before this one lead to */
async function enterAt(world: World, lesson: Lesson, step: number): Promise<Prepared> {
  const prepared = enter(world);
  const earlier = stepsBetween(-1, step).flatMap((index) => followedCommandsAt(lesson, index));
  for (const line of earlier.filter(isMove)) await typeLine(prepared, line, 0);
  return prepared;
}

function isMove(line: string): boolean {
  return movesShell(line) || OPENS_POD_SHELL.test(line);
}
