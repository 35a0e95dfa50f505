/**
 * Every lesson as a learner meets it. Staging its cluster is the expensive part, so one test checks all that needs it: its snapshot, its picture, and a
 * play at 80×24 from the list to the end. `verify` proves the solutions and decoys.
 */
import { expect, onTestFinished, test, vi } from 'vitest';
import { prepare } from '../../../../src/lessons/start/prepare.ts';
import { lessonRecipe } from '../../../../src/lessons/start/recipe.ts';
import { standaloneTask } from '../../../../src/lessons/tasks.ts';
import { textFor } from '../../../../src/ui/tutor/text/language.ts';
import { lessons } from '../../../lessons/all-lessons.ts';
import { checkedSnapshot } from '../../../lessons/same-run.ts';
import {
  expectPictureHidesAnswer,
  expectPictureShowsProblem,
  readingOf,
} from '../../tutor/panorama/before-and-after.ts';
import { openTutor } from '../open-tutor.ts';
import { playByScreen } from '../screen-player.ts';
import { expectWholeScreen } from '../work/whole-screen.ts';

const speed = 100;

for (const [index, lesson] of lessons.entries())
  test(`${lesson.id}: opens from its snapshot, is drawn right, and can be finished with what the screen shows`, async () => {
    const staged = await prepare(lesson);
    const snapshot = checkedSnapshot(staged.world);
    if (standaloneTask(lesson)) await expectPictureShowsProblem(lesson, staged);

    // The tutor measures its own work and rests after it, which would make the play depend on the machine.
    vi.useFakeTimers({ toFake: ['performance'] });
    onTestFinished(() => void vi.useRealTimers());
    const language = index % 2 === 0 ? 'en' : 'es';
    const read = async (recipe: string) => (recipe === lessonRecipe(lesson) ? snapshot : undefined);
    const played = await openTutor(speed, language, {}, {}, { snapshots: { read } });
    played.close();
    played.press(...`:${lesson.texts[language].title}`, 'enter');
    await played.sees(textFor(language).lesson.step(1, lesson.steps.length));
    await played.settled();

    await played.tutor.run?.observe();
    const atStart = readingOf(played.tutor.cluster);
    const seen = new Set<number | undefined>();
    const troubled = new Set<number | undefined>();
    await playByScreen(played, language, (frame) => {
      const { cluster, state } = played.tutor;
      const step = state.lesson?.stepIndex;
      if (state.lesson) expectPictureHidesAnswer(lesson, state.lesson, cluster);
      expectWholeScreen(played, frame, !seen.has(step));
      if (!seen.has(step) && lesson.presenter.freshParts && readingOf(cluster).problems.length > 0) troubled.add(step);
      seen.add(step);
    });
    expect(played.tutor.state.lesson).toMatchObject({ id: lesson.id, isFinished: true });
    expect(seen).toContain(lesson.steps.length - 1);
    const atEnd = readingOf(played.tutor.cluster);
    // Fresh parts leave the cluster as they found it, so their changes show on the way.
    if (lesson.presenter.freshParts) expect(troubled.size).toBeGreaterThanOrEqual(lesson.presenter.checkpoints.length);
    else expect(atEnd.sentences).not.toEqual(atStart.sentences);
    // A repair may leave a part broken for good, such as a machine that is lost, but it ends a problem.
    if (standaloneTask(lesson)) expect(atEnd.problems).not.toEqual(expect.arrayContaining(atStart.problems));
    expect(played.bug()).toBeUndefined();
  }, 300_000);
