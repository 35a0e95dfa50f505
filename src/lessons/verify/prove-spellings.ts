/** Plays a lesson in other spellings, under the tutor's own watch: no line may begin an experiment, and no prediction may lose its verdict. */

import { advanceInPieces } from '../../shell/boot/booted-world.ts';
import type { World } from '../../sim/cluster/world.ts';
import type { Lesson } from '../format/lesson/lesson.ts';
import type { LessonPlay } from '../run/lesson-play.ts';
import { premisesAt, settlePremises } from '../run/premises.ts';
import { createRun } from '../run/run.ts';
import { unsolved } from '../run/run-state.ts';
import { awaitedAt } from '../run/script/awaited.ts';
import { followedCommandsAt } from '../run/script/demonstration.ts';
import { playLines } from '../run/script/play-step.ts';
import { typeLine } from '../run/script/type-line.ts';
import { openWithoutScreen } from '../run/timeline/timeline.ts';
import { hasExperiment, observedAt, verdictsAt } from '../run/verdicts.ts';
import type { Prepared } from '../start/prepare.ts';
import { letPass } from '../start/unseen.ts';
import { respelledLines, withCreate } from './general/respell-lines.ts';
import { type CheckResult, result } from './proving.ts';
import { type Copier, copyAt } from './trial.ts';

interface PlayedStep {
  readonly typed: readonly string[];
  readonly problems: ReadonlySet<string>;
}

/** How a learner types the lines of a step. */
interface Spelling {
  lines(written: readonly string[]): readonly string[];
  /** Fits a line to the cluster in which it is about to run. */
  adapt(line: string, prepared: Prepared): Promise<string>;
}

const AS_WRITTEN: Spelling = { lines: (written) => written, adapt: async (line) => line };
/** The tutor checks goals that send requests only now and then, so it may see them later than the script does. */
const GRADING_SECONDS = 30;

/** @param start  the proof only copies this world */
export async function proveSpellings(lesson: Lesson, start: World, copyOf: Copier): Promise<CheckResult[]> {
  const isWatched = lesson.steps.some(({ premise }, index) => premise || hasExperiment(lesson, index));
  const isRespelled = (index: number) =>
    followedCommandsAt(lesson, index).some((line) => respelledLines(line)[0] !== line);
  if (!isWatched || !lesson.steps.some((_, index) => isRespelled(index))) return [];
  const respelled = await play(lesson, copyOf(start), otherSpelling(copyOf));
  // What also happens to a learner who types the text's own lines is not due to the spelling.
  const written = respelled.some(({ problems }) => problems.size > 0)
    ? await play(lesson, copyOf(start), AS_WRITTEN)
    : [];
  return respelled.flatMap(({ problems }, index) => {
    const known = [...written.slice(index, index + 1), ...respelled.slice(0, index)];
    const own = [...problems].filter((problem) => !known.some((step) => step.problems.has(problem)));
    if (own.length === 0 && !isRespelled(index)) return [];
    const { typed = [] } = respelled.slice(0, index + 1).findLast((step) => step.typed.length > 0) ?? {};
    const problem = `${own.join(', and ')} after: ${typed.join(' ⏎ ')}. Let goals and shownBy describe the effect, or put commands that must run at once in { …; }`;
    return result(`step ${lesson.steps[index]?.id}: works in other spellings`, own.length === 0, problem);
  });
}

function otherSpelling(copyOf: Copier): Spelling {
  return {
    lines: (written) => written.flatMap(respelledLines),
    async adapt(line, prepared) {
      const creating = withCreate(line);
      if (creating === undefined) return line;
      const { exitCode } = await typeLine(await copyAt(prepared, copyOf), creating, 0);
      return exitCode === 0 ? creating : line;
    },
  };
}

/** @returns the steps up to the first whose goals are not met, because each further step would fail for the same reason */
async function play(lesson: Lesson, prepared: Prepared, spelling: Spelling): Promise<PlayedStep[]> {
  const run = createRun(lesson, prepared);
  openWithoutScreen(run.timeline);
  const played: PlayedStep[] = [];
  for (const { goals } of lesson.steps) {
    played.push(await playOpenStep(run, spelling));
    if (unsolved(goals, run.state).length > 0) break;
    run.next();
  }
  return played;
}

async function playOpenStep(run: LessonPlay, spelling: Spelling): Promise<PlayedStep> {
  const { lesson, prepared, watchers } = run;
  const [{ world }, index] = [prepared, run.state.stepIndex];
  const { ask, goals = [] } = lesson.steps[index] ?? {};
  const typed: string[] = [];
  const problems = new Set<string>();
  const look = async () => {
    await run.observe();
    watchers.goalsChecked();
    await watchers.tick(() => {});
    if (!run.timeline.experiment) return;
    problems.add('the tutor takes it for an experiment');
    run.timeline.adoptExperiment();
  };
  await look();
  await settlePremises(world, lesson, premisesAt(lesson, index));
  await look();
  if (ask) run.answer(ask.answer);
  await playLines(world, spelling.lines(followedCommandsAt(lesson, index)), awaitedAt(lesson, index), {
    async type(planned, pauseSeconds) {
      const [line, inputsBefore] = [await spelling.adapt(planned, prepared), world.inputCount];
      typed.push(line);
      watchers.commandBegan(line);
      await typeLine(prepared, line, 0);
      watchers.commandEnded({ line, inputsBefore });
      await look();
      for (let second = 0; second < pauseSeconds; second++) await letPass(world, 1).then(look);
    },
    wait: (us) => advanceInPieces(world, us).then(look),
  });
  const open = () => unsolved(goals, run.state);
  for (let second = 0; second < GRADING_SECONDS && open().length > 0; second++) await letPass(world, 1).then(look);
  for (const goal of open()) problems.add(`the goal ${goal} stays open`);
  for (const id of missingVerdicts(run)) problems.add(`the prediction ${id} gets no verdict`);
  return { typed, problems };
}

/** A verdict is due at the step that shows its outcome, and again at the last step. @returns the ids of the questions' steps */
function missingVerdicts(run: LessonPlay): string[] {
  const { lesson, state } = run;
  const marked = verdictsAt(run, state.stepIndex).flatMap(({ stepId, unmarked }) => (unmarked ? [] : stepId));
  return lesson.steps.slice(0, state.stepIndex).flatMap(({ id }, askedAt) => {
    const isDue = [observedAt(lesson, askedAt), lesson.steps.length - 1].includes(state.stepIndex);
    return hasExperiment(lesson, askedAt) && isDue && !marked.includes(id) ? id : [];
  });
}
