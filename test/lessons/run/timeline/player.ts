/** Plays a lesson on its timeline without a screen, as the tutor does. */
import type { Lesson } from '../../../../src/lessons/format/lesson/lesson.ts';
import { createRun } from '../../../../src/lessons/run/run.ts';
import { type SavedRun, unsolved } from '../../../../src/lessons/run/run-state.ts';
import { awaitedAt } from '../../../../src/lessons/run/script/awaited.ts';
import { followedCommandsAt } from '../../../../src/lessons/run/script/demonstration.ts';
import { playLines } from '../../../../src/lessons/run/script/play-step.ts';
import { typeLine } from '../../../../src/lessons/run/script/type-line.ts';
import { openWithoutScreen } from '../../../../src/lessons/run/timeline/timeline.ts';
import type { Prepared } from '../../../../src/lessons/start/prepare.ts';
import { letPass } from '../../../../src/lessons/start/unseen.ts';

export function playerOf(lesson: Lesson, prepared: Prepared, kept?: SavedRun) {
  const run = createRun(lesson, prepared, undefined, kept);
  const { timeline } = run;
  openWithoutScreen(timeline);
  const wait = async (seconds: number) => {
    for (let second = 0; second < seconds; second++) await letPass(timeline.shown, 1).then(() => run.observe());
  };
  const type = async (line: string, seconds = 1) => {
    const typed = await typeLine({ ...run.prepared, world: timeline.shown }, line, 0);
    await wait(seconds);
    return typed;
  };
  /** Types the open step's commands or its solution. @returns the lines that were taken for an experiment */
  const follow = async () => {
    const index = run.state.stepIndex;
    const strayed: string[] = [];
    await playLines(timeline.shown, followedCommandsAt(lesson, index), awaitedAt(lesson, index), {
      async type(line, seconds) {
        await type(line, seconds);
        if (timeline.experiment) strayed.push(line);
      },
      wait: async (us) => void (await letPass(timeline.shown, us / 1e6).then(() => run.observe())),
    });
    const isOpen = () => unsolved(lesson.steps[index]!.goals, run.state).length > 0;
    for (let second = 0; second < 30 && isOpen(); second++) await wait(1);
    return strayed;
  };
  const next = async () => {
    const continuation = await run.prepareNext();
    run.next();
    return continuation?.after;
  };
  /** Follows the lesson up to this step, and answers its questions. */
  const followTo = async (id: string) => {
    for (let step = lesson.steps[0]!; step.id !== id; step = lesson.steps[run.state.stepIndex]!) {
      if (step.ask) run.answer(step.ask.answer);
      await follow();
      await next();
    }
  };
  return { run, timeline, wait, type, follow, followTo, next };
}
