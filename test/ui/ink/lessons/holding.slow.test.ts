/**
 * Fixes a lesson and presses random keys while its goal still has to hold: the lesson must be solved all the same. K8SD_MONKEY_SEED sets the random seed.
 * This tests the tutor, not the lessons, and takes ten seconds of real time for each. So it plays a few with different kinds of goals.
 */
import { afterAll, expect, test } from 'vitest';
import { lessons } from '../../../lessons/all-lessons.ts';
import { sweep } from '../../../support/sweep.ts';
import { bytesOf, createWanderer } from '../monkey.ts';
import { openTutor } from '../open-tutor.ts';

const seed = Number(process.env['K8SD_MONKEY_SEED'] ?? 1);
/** Their goals send requests, read objects, and need pods that stay ready. */
const played = ['service-selector', 'first-look', 'quiet-crash'];
/** Slow enough to press keys while a goal has to hold. */
const speed = 5;
const keysPressed = 20;

const app = await openTutor(speed);
afterAll(app.close);
app.resize(200, 60);

const pause = (ms: number) => new Promise((resolve) => setTimeout(resolve, ms));
const step = () => app.tutor.state.lesson?.stepIndex ?? 0;
const pressNext = () => {
  app.press('f6');
  return app.settled();
};

for (const id of sweep(played, (each) => each === 'first-look')) {
  const lesson = lessons.find((each) => each.id === id)!;
  test(`${lesson.id}: is solved, whatever keys are pressed while the goal has to hold`, async () => {
    app.tutor.begin(lesson.id);
    await app.settled();
    const task = lesson.steps.findIndex(({ goals }) => goals.length > 0);
    while (step() < task) await pressNext();
    for (const line of lesson.solutions[0] ?? []) await app.run(line);
    const wander = createWanderer(seed);
    for (let press = 0; press < keysPressed && !app.tutor.state.lesson?.isFinished; press++) {
      for (const key of wander()) app.type(bytesOf(key));
      // PgUp opens the pager on a long output, and F6 does not work there.
      if (app.tutor.model().overlay === 'pager') app.press('q');
      await pause(50);
    }
    while (step() < lesson.steps.length - 1) await pressNext();
    await app.sees('✓ Lesson complete');
    expect(app.bug()).toBeUndefined();
  }, 400_000);
}
