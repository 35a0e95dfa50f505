/** Questions with evidence (“What do you suspect, and what did you see?”) in a real lesson. */
import { fileURLToPath } from 'node:url';
import { beforeAll, describe, expect, test } from 'vitest';
import { nodeFiles } from '../../../../src/host/nodejs/files.ts';
import type { WrittenLesson } from '../../../../src/lessons/format/lesson/lesson.ts';
import { loadLessons } from '../../../../src/lessons/format/load/load.ts';
import type { LessonPlay } from '../../../../src/lessons/run/lesson-play.ts';
import { createRun } from '../../../../src/lessons/run/run.ts';
import { enter, type Prepared, prepare } from '../../../../src/lessons/start/prepare.ts';
import { canBeSeen } from '../../../../src/lessons/verify/prove-texts.ts';
import { typistsFor } from '../../../../src/lessons/verify/typist.ts';
import { notesOn } from '../../../../src/ui/tutor/modes/lesson/notes/notes.ts';
import { viewOf } from '../../../../src/ui/tutor/modes/lesson/view/lesson-view.ts';
import { fakeLesson } from '../fake-cluster.ts';

let lesson: WrittenLesson;
let start: Prepared;

beforeAll(async () => {
  const { lessons } = loadLessons(nodeFiles, [
    fileURLToPath(new URL('../../../../lessons-content/tour', import.meta.url)),
  ]);
  lesson = lessons.find(({ id }) => id === 'first-look')!;
  start = await prepare(lesson);
}, 60_000);

const atTheQuestion = () => {
  const run = createRun(lesson, enter(start.world.fork()));
  run.next();
  return run;
};
const reads = (run: LessonPlay) =>
  notesOn({ ...fakeLesson, ...viewOf(run, run.state.stepIndex, 'en') }, 'en')
    .flatMap(({ markdown, output = [] }) => [markdown, ...output])
    .join('\n');
const type = (run: LessonPlay, line: string) => run.prepared.shell.run(line, () => {}, new AbortController().signal);

describe('a hypothesis', () => {
  test('without evidence asks the learner to look first, and is confirmed once it was printed', async () => {
    const run = atTheQuestion();
    run.answer('wanted');
    expect(reads(run)).toContain('no output shows it yet');
    await type(run, 'kubectl get deployment web');
    expect(reads(run)).toMatch(/✓ Right: .*\nNAME +READY\nweb +0\/0$/);
    expect(viewOf(run, 1, 'en').question?.isOpen).toBe(false);
  });

  test('that contradicts the evidence gets the right answer at once', async () => {
    const run = atTheQuestion();
    await type(run, 'kubectl get deployment web');
    run.answer('nodes');
    expect(reads(run)).toMatch(/^✗ You chose “the machines are down”\. .*\nThe right answer: nobody asked for pods$/);
    expect(viewOf(run, 1, 'en').question).toMatchObject({ answer: 'wanted', isOpen: false });
  });

  test('can be skipped', () => {
    const run = atTheQuestion();
    run.next();
    expect(viewOf(run, 2, 'en').stepIndex).toBe(2);
  });

  test('passes verify only if a command of the lesson prints its evidence', async () => {
    const newTypist = typistsFor(() => enter(start.world.fork()));
    expect(await canBeSeen(newTypist, lesson, 'suspect', ['0/0'], 'es')).toBe(true);
    expect(await canBeSeen(newTypist, lesson, 'suspect', ['CrashLoopBackOff'], 'es')).toBe(false);
  });
});
